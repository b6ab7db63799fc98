#include "sim/safety_rules.h"

#include <algorithm>

#include "base/check.h"
#include "sim/quorum.h"

namespace raftarium::sim {

namespace {

const DurableFirst& rule_for(Outgoing outgoing, raft::MessageType type = {}) {
  const auto rule = std::ranges::find_if(kDurableFirst, [&](const DurableFirst& row) {
    return row.outgoing == outgoing && (outgoing != Outgoing::Message || row.types.contains(type));
  });
  CHECK(rule != kDurableFirst.end(), "no rule says what must be durable before ", raft::describe(type));
  return *rule;
}

unsigned missing_for(const MemberState& member, const raft::Message& message) {
  const storage::DurableStorage& disk = member.storage();
  const raft::HardState& durable = disk.hard_state();
  // A message is a promise for its own term. This one left late: the disk is already in a newer term, whose leader may
  // have removed entries. Logs are written in order, so they were on disk before the newer term was. It is as if the
  // message had been in flight for long. An old leader may count it, because any leader elected since without the
  // entries got its votes from a majority that had not taken them (§5.4.3).
  if (durable.term > message.term) return 0;
  unsigned missing = 0;
  if (durable.term < message.term) missing |= kDurableTerm;
  const raft::Config& config = member.config();
  if (durable.term.is_zero() &&
      (config.wait_after_restart || config.read_only == raft::ReadOnlyMode::LeaseBased))
    missing |= kDurableAnyTerm;
  if (message.reject) return missing;
  const bool campaigns = message.type == raft::MessageType::MsgVote;
  if (missing == 0 && durable.vote != (campaigns ? message.from : message.to)) missing |= kDurableVote;
  // A candidate that has lost may have replaced entries since.
  const bool has_entries = campaigns ? member.node().role() != raft::Role::Candidate ||
                                           member.node().term() != message.term ||
                                           is_on_disk(disk, {message.log_term, message.index})
                                     : message.index <= disk.last_index();
  if (!has_entries) missing |= kDurableEntries;
  return missing;
}

}  // namespace

void visit_departures(const MemberState& member, const member::Output& output,
                      base::FunctionRef<void(const Departure&)> visit) {
  for (const raft::Message& message : output.messages) {
    const DurableFirst& rule = rule_for(Outgoing::Message, message.type);
    visit({rule, &message, message.index, rule.parts & missing_for(member, message)});
  }
  const auto visit_report = [&](Outgoing outgoing, raft::Index index) {
    const storage::DurableStorage& disk = member.storage();
    unsigned missing = 0;
    if (index > disk.last_index()) missing |= kDurableEntries;
    if (index > disk.hard_state().commit && index >= disk.first_index()) missing |= kDurableCommit;
    const DurableFirst& rule = rule_for(outgoing);
    visit({rule, nullptr, index, rule.parts & missing});
  };
  if (!output.committed.empty()) visit_report(Outgoing::Applied, output.committed.back().index);
  if (!output.configurations.empty())
    visit_report(Outgoing::Configuration, output.configurations.back().index);
}

bool is_on_disk(const storage::DurableStorage& disk, raft::EntryId entry) {
  if (disk.snapshot().snapshot->index >= entry.index) return true;
  const auto found = disk.term(entry.index);
  return found.error == raft::StorageError::None && found.term == entry.term;
}

bool is_on_quorum(const raft::ConfState& before, const raft::RawNode& leader,
                  base::FunctionRef<bool(raft::NodeId, raft::EntryId)> has_on_disk) {
  const raft::EntryId entry{leader.term_of(leader.commit()).term, leader.commit()};
  const auto has = [&](raft::NodeId node) { return has_on_disk(node, entry); };
  return is_quorum(before, has) || is_quorum(leader.conf_state(), has);
}

std::optional<Elections::First> Elections::win(raft::Term term, First winner) {
  const auto [known, is_new] = leaders.insert({term, winner});
  return is_new ? std::nullopt : std::optional(known->second);
}

std::optional<Elections::First> Elections::vote(raft::NodeId voter, raft::Term term, First candidate) {
  const First& first = votes.insert({{voter, term}, candidate}).first->second;
  return first.node == candidate.node ? std::nullopt : std::optional(first);
}

}  // namespace raftarium::sim
