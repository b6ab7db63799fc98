#pragma once
// SheetRule: the rules that a round can invent, so that its line on the sheet lights up while a server applies it.

#include <array>
#include <bitset>
#include <cstdint>

#include "raft/decision.h"

namespace raftarium::lab {

enum class SheetRule : std::uint8_t {
  Copy,
  Commit,
  Timeout,
  Vote,
  Term,
  Stale,
  Mismatch,
  Behind,
  OldEntry,
  Restart
};
// In the order of SheetRule.
inline constexpr std::array kSheetRuleNames{"copy",  "commit",   "timeout", "vote",      "term",
                                            "stale", "mismatch", "behind",  "old_entry", "restart"};

struct SheetRules {
  std::bitset<kSheetRuleNames.size()> bits{};

  bool has(SheetRule rule) const { return bits.test(static_cast<std::size_t>(rule)); }
  void add(SheetRule rule, bool applies = true) {
    if (applies) bits.set(static_cast<std::size_t>(rule));
  }
  void add(const raft::Decision& decision);
};

inline void SheetRules::add(const raft::Decision& decision) {
  using raft::Rule;
  if (decision.ruling) return;
  const auto is = [&](Rule rule, bool taken) { return decision.rule == rule && decision.taken == taken; };
  const bool is_old_entry = is(Rule::Commit, false) && !decision.holds[0] && decision.holds[1];
  const bool is_behind = is(Rule::Vote, false) && !decision.holds[1];
  add(SheetRule::Copy, is(Rule::AppendNew, true));
  add(SheetRule::Commit,
      decision.rule == Rule::Commit && !is_old_entry && (decision.taken || !decision.holds[1]));
  add(SheetRule::Timeout, is(Rule::StartElection, true));
  add(SheetRule::Vote, (decision.rule == Rule::Vote && !is_behind) || is(Rule::CountVotes, true));
  add(SheetRule::Term, is(Rule::HigherTerm, true));
  add(SheetRule::Stale, is(Rule::AppendStaleTerm, true) || is(Rule::VoteStaleTerm, true));
  add(SheetRule::Mismatch, is(Rule::AppendConsistency, false) || is(Rule::AppendConflict, true));
  add(SheetRule::Behind, is_behind);
  add(SheetRule::OldEntry, is_old_entry);
}

}  // namespace raftarium::lab
