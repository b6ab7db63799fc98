#pragma once
// Rules: everything that a program can be found to break, with words for its author.

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "sim/violations.h"

namespace raftarium::check {

enum class Rule : std::uint8_t {
  ElectionSafety,
  OneVote,
  MajorityElects,
  MonotonicTerm,
  MonotonicCommit,
  LeaderCompleteness,
  StateMachineSafety,
  Linearizability,
  NoLeader,
  NoProgress,
  StaysBehind,
  Exchange,
  Protocol,
  Silence,
  Death,
  Flood,
  Repeatable,
  CommittedEntriesStay,
  MajorityCommits,
  IndexesFromOne,
  Reports,
  SnapshotOfCommitted,
  SnapshotsForward,
  SnapshotsAgree,
  LogIsCompacted,
  AppliedInOrder,
};

struct RuleRow {
  enum class Kind : std::uint8_t {
    Reported,  // judged from the events that the program tells
    Clients,   // judged from the clients' results
    Ending,    // concerns progress
    Program,   // concerns the program, not Raft
  };
  Rule rule;
  Kind kind;
  const char* name;
  const char* says;
  const char* usually;  // mistakes that break it; may be empty
  std::optional<sim::Property> property{};
};

std::span<const RuleRow> rules();  // in the order of Rule
const RuleRow& row_of(Rule rule);
std::optional<Rule> rule_named(std::string_view name);

}  // namespace raftarium::check
