#pragma once
// Clues: what the lines of a recording mean for the servers' terms and logs, and which steps depart from Figure 2 of
// the Raft paper. A clue only explains a finding. It never is one, because it rests on guesses about the messages.

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "check/record/steps.h"
#include "check/record/words.h"

namespace raftarium::check {

// Indexes of a log, both included. Empty if `first` is 0.
struct IndexRange {
  std::uint64_t first = 0;
  std::uint64_t last = 0;

  bool has(std::uint64_t index) const { return first != 0 && first <= index && index <= last; }
  void include(std::uint64_t index);
};

// A term and an index, ordered as voters order logs.
using EntryPosition = std::pair<std::uint64_t, std::uint64_t>;
// "ends at entry 4 of term 2", for the end of a log.
std::string position_in_words(const EntryPosition& end);

// A reported event, and what it has changed.
struct Change {
  std::size_t line = 0;
  NodeId server{};
  std::string event{};
  std::uint64_t term = 0;  // of the server afterwards
  std::uint64_t index = 0;
  NodeId peer{};
  bool leads = false;
  IndexRange written{};
  IndexRange removed{};
  IndexRange committed{};
  std::vector<NodeId> lacking{};  // a leader's commit without a majority: who does not hold the entry
};

// A message that a server gets from another one.
struct Delivery {
  std::size_t line = 0;
  NodeId from{};
  NodeId to{};
  Likeness likeness{};
  bool is_stale = false;  // of an older term than the receiver's
};

struct Clue {
  std::string note{};           // "removes entries 2 to 3"
  const char* cause = nullptr;  // the mistake that the step shows; null if a correct server may take it too
  std::vector<std::size_t> grounds{};  // earlier lines without which the note cannot be understood

  void add(const std::string& text, const char* mistake = nullptr);
};

struct Clues {
  std::vector<Change> changes;       // in order
  std::vector<Delivery> deliveries;  // in order
  std::map<std::size_t, Clue> by_line;
  std::map<std::size_t, std::uint64_t> entry_of_reply;  // by the Sent line of a reply to a client
  bool knows_logs = false;                              // followers report `appended` too
};

// REQUIRES: the recording has a finding.
Clues clues_of(const Recording& recording, const Steps& steps);

}  // namespace raftarium::check
