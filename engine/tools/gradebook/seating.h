#pragma once
// Seating: decides whose row a submission belongs in, and writes every doubt into the rows that it concerns. It has two
// witnesses: the id in the file, and the sender that the LMS names.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "gradebook/collector.h"
#include "gradebook/roster_search.h"

namespace raftarium::gradebook {

struct Seat {
  std::optional<std::size_t> row;  // nullopt without a roster, or if the student is unknown
  std::string refused{};           // why the submission does not count; empty if it does
};

class Seating {
 public:
  using Remarks = std::map<std::size_t, std::vector<std::string>>;  // by row

  // Without a roster, every submission counts. REQUIRES: both outlive this.
  Seating(const Roster* roster, Remarks& remarks);

  // Call this for all submissions before place(), because an unknown id that two students use belongs to neither.
  void note(const HandedIn& file, const std::string& id);
  Seat place(const HandedIn& file, const std::string& id);
  // Remarks on a file that could not be read. Returns false if its student is unknown.
  bool place_unread(const HandedIn& file, const std::string& why);
  void remark(std::size_t row, const std::string& text);

 private:
  using Rows = RosterSearch::Rows;
  Seat place_known(const std::string& id, const RosterSearch::Found& found, const Rows& senders);
  Seat place_unknown(const HandedIn& file, const std::string& id, const Rows& likely, const Rows& senders);
  void remark(const Rows& rows, const std::string& text);
  std::string called(const Rows& rows) const;

  const Roster* roster_;
  Remarks& remarks_;
  std::optional<RosterSearch> search_;
  std::map<std::string, Rows> senders_;  // by file
  std::map<std::string, std::set<Rows>> senders_of_id_;
};

}  // namespace raftarium::gradebook
