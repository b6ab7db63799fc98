#include "member/membership_guard.h"

#include <algorithm>
#include <utility>

#include "storage/wal_format.h"

namespace raftarium::member {

using raft::NodeId;
using raft::Refusal;

namespace {

// A restart begins the log at the member's snapshot. So a change that waits is recorded again after the leader's
// snapshots, and for those of the others after this many entries.
constexpr std::uint64_t kEntriesPerRecord = 1000;

bool names(const raft::ConfChange& change, NodeId id) {
  return std::ranges::contains(change.changes, id, &raft::ConfChangeSingle::node);
}

// Such a change would leave the member in place, so the leader would go on counting on its earlier disk.
bool removes_and_adds(const raft::ConfChange& change) {
  std::vector<NodeId> removed;
  for (const raft::ConfChangeSingle& one : change.changes) {
    if (one.type == raft::ConfChangeType::RemoveNode) {
      removed.push_back(one.node);
    } else if (one.type != raft::ConfChangeType::UpdateNode && raft::contains(removed, one.node)) {
      return true;
    }
  }
  return false;
}

bool has_replied(const raft::RawNode& leader, NodeId peer) { return leader.match(peer) > raft::Index(); }

std::vector<NodeId> new_voters_of(const raft::ConfChange& change, const raft::RawNode& leader) {
  const std::vector<NodeId> before = leader.conf_state().voters;
  std::vector<NodeId> added = voters_after(change, before);
  std::erase_if(added, [&](NodeId id) { return raft::contains(before, id); });
  return added;
}

raft::ConfChange learner_for(const raft::ConfChange& change, NodeId id) {
  return {.changes = {{raft::ConfChangeType::AddLearnerNode, id}},
          .context = change.context,
          .v1 = change.v1,
          .prepares = raft::encode(raft::ConfChange{change.transition, change.changes})};
}

// The inverse of learner_for().
std::optional<raft::ConfChange> prepared_by(const raft::ConfChange& learner) {
  auto change = raft::decode_conf_change(learner.prepares, raft::EntryType::ConfChangeV2);
  if (!change || change->changes.empty()) return std::nullopt;
  return raft::ConfChange{change->transition, change->changes, learner.context, learner.v1};
}

// Refuses a change that is known to be in vain. A new voter that has never replied may still be starting.
Refusal check_running(const raft::ConfChange& change, const raft::RawNode& leader,
                      const Contacts& contacts) {
  const std::vector<NodeId> added = new_voters_of(change, leader);
  std::vector<NodeId> silent = voters_after(change, leader.conf_state().voters);
  const std::size_t voters = silent.size();
  std::erase_if(silent, [&](NodeId id) {
    return id == leader.id() || !contacts.is_silent(id) ||
           (raft::contains(added, id) && !has_replied(leader, id));
  });
  if (2 * silent.size() < voters) return Refusal::None;
  return std::find_first_of(silent.begin(), silent.end(), added.begin(), added.end()) != silent.end()
             ? Refusal::TooManyNewVoters
             : Refusal::TooFewRunningVoters;
}

}  // namespace

std::vector<NodeId> voters_after(const raft::ConfChange& change, std::vector<NodeId> voters) {
  for (const raft::ConfChangeSingle& one : change.changes) {
    if (one.type == raft::ConfChangeType::UpdateNode || one.node == raft::kNone) continue;
    std::erase(voters, one.node);
    if (one.type == raft::ConfChangeType::AddNode) voters.push_back(one.node);
  }
  return voters;
}

Refusal MembershipGuard::propose(const raft::ConfChange& change, raft::RawNode& leader,
                                 const raft::Storage& log, const Contacts& contacts) {
  resume(leader, log, contacts);
  if (leader.check_conf_change(change) != Refusal::None)
    return leader.propose_conf_change(change);  // says why
  if (removes_and_adds(change)) return Refusal::BadConfChange;
  for (const NodeId id : new_voters_of(change, leader)) {
    if (raft::encode(learner_for(change, id)).size() > storage::kMaxEntryBytes) return Refusal::Malformed;
  }
  for (const Held& held : held_) {
    if (!lets_pass(held, change, leader, contacts)) return Refusal::ConfChangePending;
  }
  const std::vector<NodeId> before = leader.conf_state().voters;
  const std::vector<NodeId> after = voters_after(change, before);
  const bool changes_voters = !std::ranges::is_permutation(before, after);
  const Refusal refusal =
      changes_voters ? check_running(change, leader, contacts) : leader.propose_conf_change(change);
  if (refusal != Refusal::None) return refusal;
  replace_earlier(held_, change);
  if (!changes_voters) return Refusal::None;
  std::vector<NodeId> to_add = new_voters_of(change, leader);
  // A silent learner is added again, because the context may correct its address.
  std::erase_if(to_add, [&](NodeId id) {
    return leader.match(id).has_value() && (change.context.empty() || !contacts.is_silent(id));
  });
  held_.push_back({change, leader.term(), contacts.now(), std::move(to_add)});
  return Refusal::None;
}

void MembershipGuard::replace_earlier(std::vector<Held>& earlier, const raft::ConfChange& change) {
  for (Held& held : earlier) {
    for (const raft::ConfChangeSingle& one : change.changes) {
      if (names(held.change, one.node)) held.change.changes.clear();
    }
  }
}

void MembershipGuard::resume(const raft::RawNode& node, const raft::Storage& log,
                             const Contacts& contacts) {
  if (node.role() != raft::Role::Leader || node.term() == resumed_in_) return;
  if (node.check_conf_change({}) == Refusal::ConfChangePending) return;  // the log is not yet applied
  resumed_in_ = node.term();
  if (node.conf_state().learners.empty()) return;
  std::vector<Held> begun;
  for (raft::Index index = log.first_index(); index <= log.last_index(); ++index) {
    const raft::Entry entry = log.entries(index, index + 1, raft::kNoLimit).entries.front();
    if (entry.type == raft::EntryType::Normal) continue;
    const auto change = raft::decode_conf_change(entry.data, entry.type);
    if (!change) continue;
    const std::optional<raft::ConfChange> prepared = prepared_by(*change);
    replace_earlier(begun, prepared.value_or(*change));
    std::erase_if(begun, [](const Held& held) { return held.change.changes.empty(); });
    if (prepared) begun.push_back({*prepared, node.term(), contacts.now(), {}, {}, index});
  }
  for (Held& held : begun) {
    held.to_add = new_voters_of(held.change, node);
    std::erase_if(held.to_add, [&](NodeId id) { return node.match(id).has_value(); });
    held_.push_back(std::move(held));
  }
}

bool MembershipGuard::lets_pass(const Held& held, const raft::ConfChange& next, const raft::RawNode& leader,
                                const Contacts& contacts) {
  const std::vector<NodeId> awaited = awaited_by(held, leader);
  return next != held.change && contacts.is_long_ago(held.since) &&
         std::ranges::any_of(awaited, [&](NodeId id) { return contacts.is_silent(id) || names(next, id); });
}

std::vector<NodeId> MembershipGuard::awaited_by(const Held& held, const raft::RawNode& leader) {
  const bool is_probing = !held.probe.is_zero();
  const auto has_probe = [&](NodeId id) {
    return id == leader.id() || (is_probing && leader.match(id) >= held.probe);
  };
  std::vector<NodeId> awaited = new_voters_of(held.change, leader);
  const bool waits_for_replies =
      !std::ranges::all_of(awaited, [&](NodeId id) { return has_replied(leader, id); });
  std::erase_if(awaited,
                [&](NodeId id) { return waits_for_replies ? has_replied(leader, id) : has_probe(id); });
  if (!awaited.empty()) return awaited;
  awaited = voters_after(held.change, leader.conf_state().voters);
  const std::size_t voters = awaited.size();
  std::erase_if(awaited, has_probe);
  if (2 * awaited.size() < voters) awaited.clear();
  return awaited;
}

std::optional<Refusal> MembershipGuard::step(Held& held, raft::RawNode& node, const raft::Storage& log,
                                             const Contacts& contacts) {
  if (node.role() != raft::Role::Leader || node.term() != held.term) return Refusal::NotLeader;
  if (held.change.changes.empty()) return Refusal::ConfChangeOutdated;
  Refusal refusal = node.check_conf_change(held.change);
  if (refusal == Refusal::ConfChangePending || refusal == Refusal::MustLeaveJointFirst ||
      refusal == Refusal::LeaderTransferring)
    return std::nullopt;
  if (refusal != Refusal::None) return refusal;
  const Refusal running = check_running(held.change, node, contacts);
  if (running != Refusal::None && held.recorded.is_zero()) return running;
  if (held.to_add.empty() && awaited_by(held, node).empty()) {
    if (running == Refusal::None) return node.propose_conf_change(held.change);
    held.probe = {};  // some have fallen silent since they stored it
  }
  const std::vector<NodeId> added = new_voters_of(held.change, node);
  const bool is_record_old = !held.recorded.is_zero() && node.last_index() > held.recorded &&
                             (held.recorded <= log.snapshot().snapshot->index ||
                              node.last_index() - held.recorded >= kEntriesPerRecord);
  if (held.to_add.empty() && is_record_old && !added.empty()) held.to_add.push_back(added.front());
  if (!held.to_add.empty()) {
    refusal = node.propose_conf_change(learner_for(held.change, held.to_add.front()));
    if (refusal != Refusal::None) return refusal;
    held.to_add.erase(held.to_add.begin());
    held.recorded = node.last_index();
    return std::nullopt;
  }
  // The probe follows the replies, so that it is beyond each new voter's vote floor (admission.h).
  const bool may_probe =
      held.probe.is_zero() && std::ranges::all_of(added, [&](NodeId id) { return has_replied(node, id); });
  if (may_probe && node.propose(base::Bytes()) == Refusal::None) held.probe = node.last_index();
  return std::nullopt;
}

void MembershipGuard::advance(raft::RawNode& node, const raft::Storage& log, const Contacts& contacts,
                              std::vector<raft::Event>& events) {
  resume(node, log, contacts);
  for (auto held = held_.begin(); held != held_.end();) {
    const std::optional<Refusal> end = step(*held, node, log, contacts);
    const bool passes_on = end == Refusal::NotLeader && !held->recorded.is_zero();
    if (end && *end != Refusal::None && !passes_on) {
      events.push_back({.kind = raft::Event::Kind::ConfChangeRefused,
                        .node = node.id(),
                        .term = node.term(),
                        .refusal = *end});
    }
    held = end ? held_.erase(held) : held + 1;
  }
}

std::string MembershipGuard::problem(const raft::RawNode& node, const Contacts& contacts) const {
  for (const Held& held : held_) {
    const std::vector<NodeId> awaited = awaited_by(held, node);
    if (awaited.empty() || !contacts.is_long_ago(held.since)) continue;
    return "a change of the voters waits for " + name_members(awaited) +
           " to catch up. Until then a new voter is a learner. Check that it runs, and its address, or remove it";
  }
  return {};
}

}  // namespace raftarium::member
