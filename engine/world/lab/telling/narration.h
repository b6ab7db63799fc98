#pragma once
// Narration: says in one sentence what just happened, and in another one why, with the numbers that decided.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "lab/telling/memory.h"
#include "sim/world.h"

namespace raftarium::lab {

// What a line is about, for a screen that has room for only one line. The order means nothing, except that Violation is
// the last.
enum class Topic : std::uint8_t {
  Detail,  // such as a lost message or a refused vote
  // No line has these four, with which a screen sums up many lines.
  State,      // the last event is over, so the caption describes the cluster
  Load,       // clients send many requests
  Campaigns,  // servers start one election after another
  Churn,      // one leader follows another
  Action,     // of the scenario or the user, except those below
  TornWrite,  // a crash in the middle of a write
  Restart,
  Request,  // of a single client
  Retry,    // it was redirected, rejected or not answered
  Reply,    // it has ended, also without a reply
  StaleRead,
  Commit,
  PreVote,
  Election,
  Leader,
  StepDown,
  Overwrite,
  Recovery,  // a restart has repaired the log
  SnapshotTaken,
  SnapshotSent,
  SnapshotInstalled,
  CatchUp,   // a leader sends a follower the entries that it has missed
  CaughtUp,  // a follower is back, or has those entries
  Stall,     // the reason why nothing can happen
  Other,     // rare and notable: a membership change, a transfer, a disk failure, a mistake
  Violation,
};

struct StoryLine {
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;  // the moment it belongs to: World::moments() right after it
  raft::NodeId node;        // the server it is about, or kNone
  raft::Term term;
  std::string what;
  std::string why;          // may be empty
  const char* rule = "";    // the rule of the algorithm, with its section; may be empty
  bool turns = false;       // a turning point: later lines have other causes than earlier ones
  std::uint32_t times = 1;  // how often it happened, if equal lines are folded into one (narration_fold.h)
  sim::TimeUs last_us = 0;  // when it happened last; 0 if only once
  bool varies = false;      // the folded lines differ in their numbers
  sim::Names names{};  // of the servers, so that folding does not take the digits of "etcd-0" for a number
  bool begins_cycle = false;  // it explains why the lines before it repeat from here on
  bool is_lost_message = false;
  std::shared_ptr<const sim::Violation> violation{};  // null unless the line reports one
  Topic topic = Topic::Detail;
  // Commit: the entry. Overwrite: the first one. TornWrite: the first torn one.
  // Restart, CatchUp and snapshots: the last one.
  raft::Index index{};
  std::uint64_t request = 0;  // Request, Retry, Reply and StaleRead
  raft::NodeId peer{};  // CatchUp and SnapshotSent: the follower. Retry: the server that was asked before
  bool is_by_hand = false;  // its step is a command of the journal
  bool is_of_move = false;  // its step is a move by hand or a forced timeout, so it is never folded
  bool is_futile = false;   // PreVote and Election: the server reaches too few voters to win
};

// An event that the timeline marks.
struct Mark {
  enum class Kind : std::uint8_t { Leader, Crash, Restart, Network, Client, Commit, Violation, Mistake };
  Kind kind = Kind::Leader;
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;
  raft::NodeId node;
  raft::Term term;
  std::string text;
  std::shared_ptr<const sim::Command> command{};  // null if no command caused it
  const char* label = "";                         // of a mistake: "bug", "changed rule" or "your decision"
};

// These describe the last step of `world`: world.events() and the state after it. `memory` has noted all steps. Without
// it, the story leaves out what depends on earlier steps.
std::vector<StoryLine> narrate(const sim::World& world, const Memory& memory = {});
std::vector<Mark> marks_of(const sim::World& world);
// Describes the command that `world` has just carried out, like action_in_words(), and names its message if it has one.
std::string describe_last(const sim::World& world, const sim::Command& command);

}  // namespace raftarium::lab
