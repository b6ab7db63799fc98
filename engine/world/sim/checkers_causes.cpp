// Checks the causes of lost writes and stale reads, which are far more frequent than the harm that they can do. The
// digests of older versions have none of these violations, so there the same evidence only names a known bug.

#include <algorithm>
#include <string>
#include <utility>

#include "base/text.h"
#include "raft/inspection.h"
#include "sim/checkers.h"
#include "sim/quorum.h"

namespace raftarium::sim {

using base::text;

namespace {

std::string what_leaves(const Departure& departure) {
  if (departure.rule.outgoing == Outgoing::Applied) return text("applies entry ", departure.index);
  if (departure.message == nullptr) return text("applies the membership change in entry ", departure.index);
  const raft::Message& message = *departure.message;
  if (message.type == raft::MessageType::MsgVote) return text("requests votes in term ", message.term);
  if (message.type == raft::MessageType::MsgHeartbeatResp)
    return text("replies to a heartbeat in term ", message.term);
  return text("acts as the leader of term ", message.term);
}

std::string what_is_missing(const Departure& departure) {
  if ((departure.missing & (kDurableTerm | kDurableAnyTerm)) != 0) return "that term";
  if ((departure.missing & kDurableVote) != 0) return "its vote for itself";
  return text((departure.missing & kDurableEntries) != 0 ? "entry " : "commit index ", departure.index);
}

}  // namespace

void Checkers::hit(KnownBug bug, raft::NodeId node, TimeUs now_us) {
  const auto is_it = [&](const KnownBugHit& known) { return known.bug == bug; };
  if (!is_fixed(bug, fixes_) && std::ranges::none_of(known_bugs_, is_it))
    known_bugs_.push_back({bug, now_us, node});
}

// A later violation may follow from the first one, and a lost disk or a bug switch can explain any.
bool Checkers::is_unexplained() const { return violations().empty() && !has_other_cause_; }

void Checkers::report_early(raft::NodeId node, const Departure& departure) {
  Seen& seen = seen_[node.value()];
  const raft::Message* message = departure.message;
  if (departure.rule.outgoing == Outgoing::Configuration) seen.unsynced_change = departure.index;
  if (message != nullptr && message->type == raft::MessageType::MsgVote) seen.unsynced_term = message->term;
  if (!checks_causes()) return;
  const std::string leaves = text(name(node), " ", what_leaves(departure));
  const std::string missing = what_is_missing(departure);
  violate(
      departure.rule.property, {node}, message == nullptr ? departure.index.value() : message->term.value(),
      text(leaves, " before ", missing, " is on its disk"),
      {node, event_, text("the disk of ", name(node), " does not have ", missing)}, {node, event_, leaves});
}

void Checkers::stopped(const MemberState& member) {
  Seen& seen = seen_[member.id().value()];
  seen.leads = raft::Term();
  const raft::HardState& synced = member.storage().hard_state();
  if (synced.term >= seen.unsynced_term) seen.unsynced_term = raft::Term();
  if (synced.commit >= seen.unsynced_change) seen.unsynced_change = raft::Index();
}

void Checkers::note_forgotten(const MemberState& member) {
  const raft::NodeId node = member.id();
  Seen& seen = seen_[node.value()];
  if (member.node().commit() < seen.unsynced_change) hit(KnownBug::ChangeBeforeSync, node);
  if (member.node().term() >= seen.unsynced_term) return;
  seen.forgotten_term = seen.unsynced_term;
  const auto led = elections_.leaders.find(seen.forgotten_term);
  if (led != elections_.leaders.end() && led->second.node == node) hit(KnownBug::CampaignBeforeSync, node);
}

// check_leader() reports a term that another member has won.
void Checkers::check_won_once(raft::NodeId node, raft::Term term) {
  if (seen_[node.value()].forgotten_term == term) hit(KnownBug::CampaignBeforeSync, node);
  const auto before = elections_.win(term, {node, event_});
  if (!before || before->node != node || !checks_causes()) return;
  violate(Property::ElectionSafety, {node}, term.value(),
          text(name(node), " wins term ", term, " a second time"),
          {node, before->event, text(name(node), " wins term ", term)},
          {node, event_, text(name(node), " wins it again")});
}

void Checkers::note_lease(const MemberState& member) {
  if (!member.node().has_lease() || !clocks_agree_ || !checks_causes()) return;
  if (!contains(lease_holders_, member.id())) lease_holders_.push_back(member.id());
}

void Checkers::check_leases(MemberOf member_of, TimeUs now_us, std::uint64_t event) {
  now_us_ = now_us;
  event_ = event;
  std::erase_if(lease_holders_, [&](raft::NodeId node) {
    return !clocks_agree_ || !member_of(node).running() || !member_of(node).node().has_lease();
  });
  for (const raft::NodeId holder : lease_holders_) {
    const raft::RawNode& leader = member_of(holder).node();
    const auto could_vote = [&](raft::NodeId voter) {
      const MemberState member = member_of(voter);
      return voter != holder && member.running() && !raft::upholds_lease(member.node(), leader);
    };
    if (!is_quorum(*seen_[holder.value()].configuration, could_vote)) continue;
    const std::string holds = text(name(holder), " holds a lease in term ", leader.term());
    constexpr const char* kCouldVote = "a majority could vote for another server";
    violate(Property::Lease, {holder}, leader.term().value(), text(holds, " while ", kCouldVote),
            {holder, seen_[holder.value()].leads_event, holds}, {holder, event_, kCouldVote});
  }
}

void Checkers::change_proposed(const raft::ConfChange& change) {
  // Leaders leave joint configurations by themselves too.
  if (!change.leave_joint()) ++proposed_changes_[raft::encode(change).str()].open;
}

void Checkers::check_change_once(const raft::Entry& entry, raft::NodeId node) {
  const auto known = proposed_changes_.find(entry.data.str());
  if (known == proposed_changes_.end()) return;
  ProposedChange& change = known->second;
  const raft::Index before = std::exchange(change.committed_as, entry.index);
  if (change.open > 0) {
    --change.open;
    return;
  }
  report_repeated(KnownBug::RepeatedChange, "a membership change", before, entry.index, node);
}

void Checkers::report_repeated(KnownBug bug, const std::string& what, raft::Index first, raft::Index again,
                               raft::NodeId node) {
  hit(bug, node);
  if (!checks_causes()) return;
  const Committed& before = committed_[position(first)];
  violate(
      Property::AppliedOnce, {node}, first.value(),
      text(name(node), " applies ", what, " again in entry ", again, "; it took effect in entry ", first),
      {before.by, before.event, text(what, " takes effect in entry ", first)},
      {node, event_, text(name(node), " applies it again in entry ", again)});
}

void Checkers::forced_alone() {
  proposed_changes_.clear();
  has_other_cause_ = true;
}

}  // namespace raftarium::sim
