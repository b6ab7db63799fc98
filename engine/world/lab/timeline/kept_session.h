#pragma once
// KeptSession: everything that a person did in a scenario, on every branch, as a text that their device keeps until
// they return. A recording, in contrast, is a single branch for others.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "lab/timeline/run.h"

namespace raftarium::lab {

inline constexpr int kKeptVersion = 1;
inline constexpr std::size_t kMaxKeptBranches = 500;

// The parts of a timeline that cannot be computed again: what was done on each branch, and the current position.
struct KeptBranches {
  struct Branch {
    std::uint32_t id = 0;    // its id when it was kept
    std::size_t parent = 0;  // its position in `all`, before this one; the first branch is the root
    std::string name;
    Journal acts;            // only those that the parent does not have; at least one if it forked
    sim::TimeUs end_us = 0;  // how far it was played
    std::uint64_t end_event = 0;
    std::optional<Scenario> scenario{};  // of a revised branch
    // Of another branch whose texts are not its parent's. It has no actions.
    std::optional<Scenario> texts{};
  };
  std::vector<Branch> all;
  std::size_t at = 0;  // the current branch
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;
  std::uint64_t digest = 0;  // at the current position
  bool is_at_event = false;  // see Position

  sim::TimeUs simulated_us() const;  // see TimelineState
  bool has_acts() const { return all.size() > 1 || !all.front().acts.empty(); }
};

// The position in a lesson: the current step, and where each step so far began.
struct KeptLesson {
  std::string name;  // empty if no lesson is open
  std::size_t at = 0;
  struct Begin {
    std::size_t branch = 0;  // its position in KeptBranches::all
    std::uint64_t event = 0;
  };
  std::vector<Begin> begins;
};

// A free game of "Be the server", or a counterexample, whose runs are the session's A and B.
struct KeptActivity {
  std::uint64_t player = 0;  // the server that the user plays; 0 for a counterexample
  std::string phase{};       // of a game: "waiting", "asking", "judged" or "harm"
  std::size_t branch = 0;    // position of the game's branch in KeptBranches::all
  // How a counterexample's runs differ, or what a wrong decision breaks, with a line for each sentence.
  std::string explanation{};
  std::uint64_t origin =
      0;  // identifies the stored session from which a counterexample was opened; 0 in links
};

struct KeptSession {
  std::string name;       // of what was opened
  bool built_in = false;  // the name is then enough to open it again
  bool playing = false;
  Scenario scenario;  // of the first branch
  KeptBranches branches;
  KeptLesson lesson;
  std::string exercise{};  // the current one, or empty
  std::string brings{};    // a link to that lesson or exercise, if a user made it
  // The second run of a comparison: its position in KeptBranches::all. It is B, unless `other_is_a`.
  std::optional<std::size_t> other{};
  bool other_is_a = false;
  // The screen reads these three. Each may be empty.
  std::string question{};  // the JSON of an experiment
  std::string table{};     // the link of a table of logs
  std::string view{};      // "measure"
  std::optional<KeptActivity> activity{};
  std::string release{};  // that computed the digest of `branches`; empty if unknown
};

std::string to_json(const KeptSession& session);
// How many bytes to_json() gains by these actions, at most.
std::size_t bytes_in_json(const Scenario& scenario, const Journal& acts);
// The error says what is wrong. Newer versions are refused.
base::Result<KeptSession> read_session(const std::string& file, std::string_view json);

}  // namespace raftarium::lab
