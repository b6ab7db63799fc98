#pragma once
// RosterSearch: finds the row of a submission, by the id that the student typed, and by the folder or file name that
// the LMS gave it.

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "gradebook/roster.h"

namespace raftarium::gradebook {

class RosterSearch {
 public:
  using Rows = std::vector<std::size_t>;  // ascending; each is a Roster::first_row()

  struct Found {
    Rows rows;              // more than one: the id is ambiguous
    bool is_exact = false;  // the roster has the id as it was typed
    Rows likely{};          // without `rows`: students with a similar id
    Rows also{};            // others who have this id only as the system's own number
  };

  // REQUIRES: `roster` outlives this.
  explicit RosterSearch(const Roster& roster);

  Found by_id(const std::string& id) const;
  // Finds the sender of the file at `path`, by the names that LMSs give to files and folders.
  // `told`: an id from another source, or empty. Returns no rows if unknown, and several for namesakes.
  Rows senders(const std::string& path, const std::string& told) const;

 private:
  using Index = std::map<std::string, Rows>;
  Rows named(const std::string& text) const;
  Rows described(const std::string& text) const;
  Rows in_moodle(const std::string& part) const;
  Rows in_blackboard(const std::string& part) const;
  Rows in_brightspace(const std::string& part) const;
  Rows in_canvas(const std::string& part) const;
  Rows in_github(const std::string& folder, const std::string& part) const;

  const Roster& roster_;
  Index exact_;
  Index plain_;
  Index inner_;  // plain
  Index logins_;
  Index typos_;  // by typo_keys() of the logins
  Index names_;
  Index spellings_;
  Index participants_;  // by Moodle's number
};

}  // namespace raftarium::gradebook
