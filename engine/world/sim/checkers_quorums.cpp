// Checks what quorums rely on: votes and acknowledgements are durable before they are sent, leaders know other logs
// correctly, and successive configurations overlap.

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "sim/checkers.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/quorum.h"

namespace raftarium::sim {

using base::text;

namespace {

std::shared_ptr<const raft::ConfState> configuration_of(const MemberState& member) {
  return std::make_shared<const raft::ConfState>(member.node().status().conf_state);
}

// Returns a quorum of `a` without which `b` still has a quorum. Empty if there is none.
std::vector<raft::NodeId> disjoint_quorums(const raft::ConfState& a, const raft::ConfState& b) {
  if (a.voters == b.voters && a.voters_outgoing == b.voters_outgoing) return {};
  std::vector<raft::NodeId> all;
  for (const auto* voters : {&a.voters, &a.voters_outgoing, &b.voters, &b.voters_outgoing}) {
    all.insert(all.end(), voters->begin(), voters->end());
  }
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  CHECK(all.size() < 32, all.size(), " voters");
  // Try every set of members against the rest.
  for (std::uint32_t set = 0; set < std::uint32_t{1} << all.size(); ++set) {
    const auto is_in = [&](raft::NodeId node) {
      const auto at = std::lower_bound(all.begin(), all.end(), node) - all.begin();
      return (set >> static_cast<unsigned>(at) & 1U) != 0;
    };
    const auto is_out = [&](raft::NodeId node) { return !is_in(node); };
    if (!is_quorum(a, is_in) || !is_quorum(b, is_out)) continue;
    std::vector<raft::NodeId> quorum;
    std::copy_if(all.begin(), all.end(), std::back_inserter(quorum), is_in);
    return quorum;
  }
  return {};
}

std::string names(const std::vector<raft::NodeId>& nodes, const Wording& wording) {
  std::string all;
  for (const raft::NodeId node : nodes) all += (all.empty() ? "" : ", ") + wording.name(node);
  return all;
}

}  // namespace

void Checkers::check_promises(const MemberState& member, const member::Output& output) {
  visit_departures(member, output, [&](const Departure& departure) {
    if (!departure.rule.is_cause) {
      check_reply(member, departure);
    } else if (departure.missing != 0) {
      report_early(member.id(), departure);
    }
  });
}

// An answer is a promise: what it says must survive a crash.
void Checkers::check_reply(const MemberState& member, const Departure& reply) {
  const raft::Message& message = *reply.message;
  const raft::NodeId node = member.id();
  Seen& seen = seen_[node.value()];
  const storage::DurableStorage& storage = member.storage();
  if (message.term > seen.promised) {
    seen.promised = message.term;
    seen.promised_event = event_;
  }
  if ((reply.missing & kDurableTerm) != 0) {
    const raft::Term durable = storage.hard_state().term;
    violate(reply.rule.property, {node, message.to}, message.term.value(),
            wording_.say(frozen::kTermNotDurable,
                         "{0} replies to {1} in term {2}, but a crash would take it back to term {3}", node,
                         message.to, message.term, durable),
            {node, event_, text("the disk of ", name(node), " is in term ", durable)},
            {node, event_, text(name(node), " answers ", name(message.to), " in term ", message.term)});
  }
  if ((reply.missing & kDurableEntries) != 0) {
    violate(
        reply.rule.property, {node, message.to}, message.term.value(),
        wording_.say(frozen::kEntryNotDurable,
                     "{0} acknowledges entry {1} to {2}, but after a crash its log would end at {3}", node,
                     message.index, message.to, storage.last_index()),
        {node, event_, text("the disk of ", name(node), " holds a log up to ", storage.last_index())},
        {node, event_, text(name(node), " acknowledges entry ", message.index, " to ", name(message.to))});
  }
  if (!grants_vote(message)) return;
  const std::string vote_for_it =
      text(name(node), " votes in term ", message.term, " for ", name(message.to));
  if (const auto first = elections_.vote(node, message.term, {message.to, event_})) {
    violate(
        Property::OneVote, {node, first->node, message.to}, message.term.value(),
        wording_.say(frozen::kSecondVote, "{0} votes in term {1} for {2} after voting for {3}", node,
                     message.term, message.to, first->node),
        {node, first->event, text(name(node), " votes in term ", message.term, " for ", name(first->node))},
        {node, event_, vote_for_it});
  } else if ((reply.missing & kDurableVote) != 0) {
    violate(
        reply.rule.property, {node, message.to}, message.term.value(),
        wording_.say(frozen::kVoteNotDurable, "{0} votes in term {1} for {2}, but that vote is not durable",
                     node, message.term, message.to),
        {node, event_, text("the disk of ", name(node), " does not have that vote")},
        {node, event_, vote_for_it});
  }
}

void Checkers::check_durable(const MemberState& member, raft::Index commit, DurableLog durable) {
  const raft::Term term = member.node().term_of(commit).term;
  bool all_known = true;
  const raft::ConfState& before = *seen_[member.id().value()].configuration;
  const auto has = [&](raft::NodeId node, raft::EntryId entry) {
    // A leader that has not applied a removal yet may count a disk that has been replaced since. The rest of its quorum
    // still overlaps every quorum of the next configuration.
    const bool is_gone = checks_causes() && node.value() < seen_.size() &&
                         seen_[node.value()].is_successor && before.has(node) &&
                         (is_outside(node) || seen_[node.value()].awaits_removal);
    if (is_gone) return true;
    const storage::DurableStorage* storage = durable(node);
    all_known = all_known && storage != nullptr;
    return storage != nullptr && is_on_disk(*storage, entry);
  };
  if (is_on_quorum(before, member.node(), has) || !all_known) return;
  violate(Property::Durability, {member.id()}, term.value(),
          wording_.say(frozen::kCommitNotDurable,
                       "{0} commits entry {1} of term {2}, which is not on the disks of a quorum",
                       member.id(), commit, term),
          {member.id(), event_, text("entry ", commit, " is not on the disks of a quorum")},
          {member.id(), event_, text(name(member.id()), " commits entry ", commit, " of term ", term)});
}

void Checkers::wiped(raft::NodeId node, TimeUs now_us, std::uint64_t event, DurableLog durable, bool joins,
                     bool awaits_removal) {
  now_us_ = now_us;
  event_ = event;
  const Seen before = std::exchange(seen_[node.value()], Seen{});
  Seen& seen = seen_[node.value()];
  seen.behind = true;
  seen.awaits_removal = awaits_removal;
  seen.is_successor = joins && (awaits_removal || is_outside(node));
  if (!seen.is_successor) note_other_cause();
  if (seen.is_successor && checks_causes()) {
    std::erase_if(elections_.votes, [&](const auto& vote) { return vote.first.first == node; });
  } else {
    seen.replaced = true;
    // Entries it lost earlier and has not received again are still lost.
    seen.lost = std::max(before.lost, first_.index + before.settled);
    seen.lost_term = std::max(before.lost_term, before.term);
  }
  if (durable) check_last_copy(node, durable);
}

// A write that a client was told about must still be on some disk.
void Checkers::check_last_copy(raft::NodeId node, DurableLog durable) {
  if (acknowledged_ <= first_.index || position(acknowledged_) >= committed_.size()) return;
  const raft::EntryId last{committed_[position(acknowledged_)].term, acknowledged_};
  for (std::size_t i = 1; i < seen_.size(); ++i) {
    const storage::DurableStorage* storage = durable(raft::NodeId(i));
    if (storage == nullptr || is_on_disk(*storage, last)) return;
  }
  violate(Property::AcknowledgedWrite, {acknowledged_by_.node}, last.index.value(),
          wording_.say(
              frozen::kLastCopyGone,
              "{0} answered request {1} as of entry {2}, and its last copy is lost with the disk of {3}",
              acknowledged_by_.node, acknowledged_to_, last.index, node),
          {acknowledged_by_.node, acknowledged_by_.event,
           text(name(acknowledged_by_.node), " answers request ", acknowledged_to_, " as of entry ",
                last.index)},
          {node, event_, text(name(node), " loses its disk, the last that held it"), last.index});
}

// A member restarts on an empty disk. If a majority has lost acknowledged entries with their disks and not received
// them again, it can decide anew as if they had never existed: answers rely on stable storage (§5.1, §5.3).
void Checkers::check_replaced(raft::NodeId node, DurableLog durable) {
  const auto majority_that = [&](const auto& has_lost) {
    std::vector<raft::NodeId> nodes;
    for (std::size_t i = 1; i < seen_.size(); ++i) {
      const storage::DurableStorage* storage = durable(raft::NodeId(i));
      if (storage != nullptr && has_lost(seen_[i], *storage)) nodes.emplace_back(i);
    }
    const auto is_one = [&](raft::NodeId voter) { return contains(nodes, voter); };
    if (!is_quorum(*configuration_, is_one)) nodes.clear();
    return nodes;
  };
  const Fact starts{node, event_, text(name(node), " restarts with an empty disk")};

  const auto without_entry = majority_that([&](const Seen& seen, const auto& storage) {
    return seen.lost > first_.index &&
           !is_on_disk(storage, {committed_[position(seen.lost)].term, seen.lost});
  });
  if (!without_entry.empty()) {
    raft::Index entry = raft::kMaxIndex;  // all members in `without_entry` had it
    for (const raft::NodeId voter : without_entry) entry = std::min(entry, seen_[voter.value()].lost);
    const Committed& committed = committed_[position(entry)];
    violate(
        Property::Durability, without_entry, entry.value(),
        wording_.say(frozen::kMajorityLostEntry,
                     "entry {0} of term {1} was committed, but is lost with the disks of {2}: they are a "
                     "majority, and can elect a leader without it",
                     entry, committed.term, names(without_entry, wording_)),
        {committed.by, committed.event, text(name(committed.by), " commits entry ", entry)}, starts);
  }
  const auto without_term = majority_that(
      [](const Seen& seen, const auto& storage) { return storage.hard_state().term < seen.lost_term; });
  if (without_term.empty()) return;
  raft::Term term = seen_[without_term.front().value()].lost_term;
  for (const raft::NodeId voter : without_term) term = std::min(term, seen_[voter.value()].lost_term);
  const auto led = elections_.leaders.find(term);
  violate(
      Property::MonotonicTerm, without_term, term.value(),
      wording_.say(
          frozen::kMajorityLostTerm,
          "{0} were in term {1}, but lost that with their disks: they are a majority, and can repeat earlier terms",
          names(without_term, wording_), term),
      led == elections_.leaders.end()
          ? Fact{without_term.front(), 0, text(name(without_term.front()), " is in term ", term)}
          : Fact{led->second.node, led->second.event, text(name(led->second.node), " leads term ", term)},
      starts);
}

// A member that is added again starts with an empty log, so each configuration change resets the known matches.
void Checkers::check_matches(const MemberState& member, const member::Output& output) {
  if (member.node().role() != raft::Role::Leader) return;
  const raft::NodeId node = member.id();
  if (!output.configurations.empty()) seen_[node.value()].matches_in = raft::Term();
  const Seen& seen = seen_[node.value()];
  const raft::Term term = member.node().term();
  for (std::size_t i = 1; i < seen_.size(); ++i) {
    const auto match = member.node().match(raft::NodeId(i));
    const bool known = seen.matches_in == term && match == seen.matches[i].index;
    if (match && !known) matched(node, term, raft::NodeId(i), *match);
  }
}

void Checkers::matched(raft::NodeId leader, raft::Term term, raft::NodeId peer, raft::Index match) {
  Seen& seen = seen_[leader.value()];
  if (peer.value() >= seen_.size()) return;
  if (seen.matches_in != term) {
    seen.matches_in = term;
    seen.matches.assign(seen_.size(), {});
  }
  Seen::Match& known = seen.matches[peer.value()];
  if (match == known.index) return;
  if (match < known.index) {
    violate(Property::MonotonicMatch, {leader, peer}, term.value(),
            wording_.say(frozen::kMatchFell,
                         "{0}, the leader of term {1}, lowers its matchIndex for {2} from {3} to {4}",
                         leader, term, peer, known.index, match),
            {leader, known.event,
             text(name(leader), " knows that ", name(peer), " has its log up to ", known.index)},
            {leader, event_, text(name(leader), " lowers its matchIndex for ", name(peer), " to ", match)});
  }
  known = {match, event_};
}

// `configuration` is what `node` made of the newest change. After another violation, the entries themselves may differ.
void Checkers::compare_configurations(raft::NodeId node, const raft::ConfState& configuration) {
  if (!fixes_.has("compare_configurations") || configuration_index_ == first_.index ||
      !violations().empty())
    return;
  const std::string theirs = raft::describe(*configuration_);
  const std::string own = raft::describe(configuration);
  if (own == theirs) return;
  const raft::NodeId other = configured_by_.node;
  violate(Property::StateMachineSafety, {other, node}, configuration_index_.value(),
          wording_.say(frozen::kConfigurationsDiffer, "entry {0} leads {1} to {2}, but {3} to {4}",
                       configuration_index_, other, theirs, node, own),
          {other, configured_by_.event, text(name(other), " goes to ", theirs)},
          {node, event_, text(name(node), " goes to ", own), configuration_index_});
}

// Compares each new configuration of a member with the one before.
void Checkers::follow_configurations(const MemberState& member, const member::Output& output) {
  const raft::NodeId node = member.id();
  Seen& seen = seen_[node.value()];
  for (const member::Configured& next : output.configurations) {
    const raft::ConfState& old = *seen.configuration;
    if (const auto apart = disjoint_quorums(old, next.configuration); !apart.empty()) {
      violate(Property::QuorumOverlap, {node}, next.index.value(),
              wording_.say(
                  frozen::kDisjointQuorums,
                  "{0} goes from {1} to {2} in entry {3}: {4} form a quorum of the old configuration that "
                  "does not overlap a quorum of the new one",
                  node, raft::describe(old), raft::describe(next.configuration), next.index,
                  names(apart, wording_)),
              {node, seen.configuration_event, text(name(node), " is in ", raft::describe(old))},
              {node, event_, text(name(node), " goes to ", raft::describe(next.configuration))});
    }
    seen.configuration = std::make_shared<const raft::ConfState>(next.configuration);
    seen.configuration_event = event_;
    if (next.index > configuration_index_) {
      configuration_ = seen.configuration;
      configuration_index_ = next.index;
      configured_by_ = {node, event_};
      for (std::size_t i = 1; i < seen_.size(); ++i)
        seen_[i].awaits_removal &= !is_outside(raft::NodeId(i));
    } else if (next.index == configuration_index_) {
      compare_configurations(node, next.configuration);
    }
  }
  const bool restored = std::any_of(output.events.begin(), output.events.end(), [](const raft::Event& e) {
    return e.kind == raft::Event::Kind::SnapshotRestored;
  });
  if (!restored) return;
  seen.configuration = configuration_of(member);
  seen.configuration_event = event_;
}

}  // namespace raftarium::sim
