#include "sim/checkers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "sim/old_versions/frozen_texts.h"

namespace raftarium::sim {

using base::text;

namespace {

std::uint64_t link(std::uint64_t before, const raft::Entry& entry) {
  base::Hasher hasher;
  hasher.add(before);
  hasher.add(entry.term.value());
  hasher.add(static_cast<std::uint64_t>(entry.type));
  hasher.add(entry.data.view());
  return hasher.digest();
}

}  // namespace

Checkers::Checkers(std::size_t members, raft::EntryId first, Fixes fixes, Wording wording)
    : first_(first), seen_(members + 1), fixes_(fixes), wording_(std::move(wording)) {}

void Checkers::grow() {
  seen_.emplace_back();
  for (Seen& seen : seen_) {
    if (!seen.matches.empty()) seen.matches.resize(seen_.size());
  }
}

void Checkers::violate(Property property, std::vector<raft::NodeId> nodes, std::uint64_t about,
                       std::string why, Fact earlier, Fact later, std::string corrected) {
  const bool is_reelected = property == Property::ElectionSafety && earlier.node == later.node;
  if (reports_only_harm_ && (!does_harm(property) || is_reelected)) return;
  // The other properties only warn that a new machine lacks what its predecessor had.
  const bool is_harm = property != Property::MonotonicTerm && property != Property::Durability &&
                       property != Property::OneVote;
  const bool has_known_cause =
      std::any_of(known_bugs_.begin(), known_bugs_.end(),
                  [](const KnownBugHit& known) { return breaks_safety(known.bug); });
  if (is_harm && is_unexplained() && !has_known_cause && seen_[later.node.value()].is_successor)
    hit(KnownBug::MistakenIdentity, later.node);
  Violation violation{property,           now_us_,         event_, std::move(nodes), std::move(why),
                      std::move(earlier), std::move(later)};
  violation.about = about;
  if (!corrected.empty()) violation.frozen_why = std::exchange(violation.why, std::move(corrected));
  violations_.add(std::move(violation));
}

void Checkers::restarted(const MemberState& member, TimeUs now_us, std::uint64_t event,
                         DurableLog durable) {
  now_us_ = now_us;
  event_ = event;
  const raft::NodeId node = member.id();
  Seen& seen = seen_[node.value()];
  seen.commit = raft::Index();
  seen.applied = member.storage().snapshot().snapshot->index;  // before it makes another
  seen.leads = raft::Term();
  seen.strayed = false;
  seen.term = member.node().term();
  seen.term_event = seen.commit_event = seen.applied_event = seen.log_event = event;
  seen.configuration_event = event;
  seen.configuration =
      std::make_shared<const raft::ConfState>(member.storage().snapshot().snapshot->conf_state);
  if (configuration_ == nullptr || seen.applied > configuration_index_) {
    configuration_ = seen.configuration;
    configuration_index_ = seen.applied;
    configured_by_ = {member.id(), event};
  }
  if (seen.replaced && durable) check_replaced(node, durable);
  seen.replaced = false;
  note_forgotten(member);
  if (seen.term < seen.promised) {
    violate(Property::MonotonicTerm, {node}, seen.promised.value(),
            wording_.say(frozen::kTermForgotten, "{0} replied in term {1} but restarts in term {2}", node,
                         seen.promised, seen.term),
            {node, seen.promised_event, text(name(node), " replies in term ", seen.promised)},
            {node, event_, text(name(node), " restarts in term ", seen.term)});
  }
  // The crash lost unsynced entries, and the synced entries they had overwritten are back.
  const storage::DurableStorage& storage = member.storage();
  const raft::Index base = std::max(first_.index, storage.snapshot().snapshot->index);
  seen.settled = base - first_.index;
  seen.tail.clear();
  const raft::Index last = storage.last_index();
  seen.behind = last < first_.index;
  if (last <= base) return;
  for (const raft::Entry& entry : storage.entries(base + 1, last + 1, raft::kNoLimit).entries) {
    seen.tail.push_back(link(link_before(seen, seen.size()), entry));
  }
}

Checkers::Chain Checkers::link_at(const Seen& seen, std::size_t at) const {
  return at < seen.settled ? committed_[at].chain : seen.tail[at - seen.settled];
}

Checkers::Chain Checkers::link_before(const Seen& seen, std::size_t at) const {
  return at == 0 ? first_.term.value() : link_at(seen, at - 1);
}

bool Checkers::has_diverged(raft::NodeId node, std::size_t at) const {
  const Seen& seen = seen_[node.value()];
  return at >= seen.size() || link_at(seen, at) != committed_[at].chain;
}

std::optional<raft::Term> Checkers::committed_term(raft::Index index) const {
  if (index <= first_.index || position(index) >= committed_.size()) return std::nullopt;
  return committed_[position(index)].term;
}

std::optional<Checkers::Known> Checkers::known(std::size_t at, raft::EntryId id) const {
  if (at < committed_.size() && committed_[at].term == id.term) {
    const Committed& committed = committed_[at];
    return Known{committed.chain, {committed.by, committed.event}};
  }
  const auto found = chains_.find({id.index, id.term});
  return found == chains_.end() ? std::nullopt : std::optional(found->second);
}

void Checkers::observe(const MemberState& member, const member::Output& output, TimeUs now_us,
                       std::uint64_t event, DurableLog durable) {
  using Kind = raft::Event::Kind;
  now_us_ = now_us;
  event_ = event;
  const raft::NodeId id = member.id();
  Seen& seen = seen_[id.value()];
  note_lease(member);
  if (output.is_only_messages() && is_as_seen(member)) {
    if (!output.messages.empty()) check_promises(member, output);
    check_matches(member, output);
    return;
  }
  if (seen.configuration == nullptr) {  // seen for the first time
    seen.applied = member.storage().snapshot().snapshot->index;
    seen.configuration =
        std::make_shared<const raft::ConfState>(member.storage().snapshot().snapshot->conf_state);
  }
  check_truncated(id, output);
  for (const raft::Event& e : output.events) {
    if (e.kind == Kind::SnapshotRestored) follow_snapshot(id, e.entry);
  }
  check_appended(id, output.appended);
  const auto begins_to_lead = [&](raft::Term led) {
    check_leader(id, led);
    check_complete(id, led);
    check_acknowledged(id, led);
    seen.leads = led;
    seen.leads_event = event_;
  };
  for (const raft::Event& e : output.events) {
    if (e.kind == Kind::BecameLeader) {
      check_won_once(id, e.term);
      begins_to_lead(e.term);
    } else if (e.kind == Kind::BecameFollower || e.kind == Kind::BecameCandidate ||
               e.kind == Kind::BecamePreCandidate) {
      seen.leads = raft::Term();
    }
  }
  // Under a changed rule, a leader can enter a term without an election.
  if (reports_only_harm_ && is_rival(member) && !seen.leads.is_zero() && seen.leads < member.node().term())
    begins_to_lead(member.node().term());
  // Checked even if no event says that it leads.
  if (is_rival(member)) check_leader(id, member.node().term());
  check_applied(member, output.committed);
  check_effects(member, output.applied);
  check_store(member, output.committed);
  check_promises(member, output);
  check_matches(member, output);

  const raft::Term term = member.node().term();
  const raft::Index commit = member.node().commit();
  if (term < seen.term) {
    violate(Property::MonotonicTerm, {id}, seen.term.value(),
            wording_.say(frozen::kTermFell, "{0} goes back from term {1} to term {2}", id, seen.term, term),
            {id, seen.term_event, text(name(id), " is in term ", seen.term)},
            {id, event_, text(name(id), " is in term ", term)});
  }
  if (commit < seen.commit) {
    violate(Property::MonotonicCommit, {id}, seen.commit.value(),
            wording_.say(frozen::kCommitFell, "{0} had commit index {1} and now has {2}", id, seen.commit,
                         commit),
            {id, seen.commit_event, text(name(id), " has committed ", seen.commit)},
            {id, event_, text(name(id), " has committed ", commit)});
  }
  if (durable && commit > seen.commit && member.node().role() == raft::Role::Leader) {
    check_durable(member, commit, durable);
  }
  if (term != seen.term) seen.term_event = event_;
  if (commit != seen.commit) seen.commit_event = event_;
  seen.term = term;
  seen.commit = commit;
  follow_configurations(member, output);
}

// Most ticks change nothing, so there is nothing to check.
bool Checkers::is_as_seen(const MemberState& member) const {
  const Seen& seen = seen_[member.id().value()];
  const raft::HardState now = member.node().hard_state();
  return seen.configuration != nullptr && now.term == seen.term && now.commit == seen.commit &&
         !is_rival(member);
}

// True if it leads a term and is not yet known as that term's first leader.
bool Checkers::is_rival(const MemberState& member) const {
  return member.node().role() == raft::Role::Leader &&
         seen_[member.id().value()].unrivalled != member.node().term();
}

// Checks both the core's events and what it makes durable while it leads.
void Checkers::check_truncated(raft::NodeId node, const member::Output& output) {
  using Kind = raft::Event::Kind;
  const Seen& seen = seen_[node.value()];
  bool still_leads = !seen.leads.is_zero();
  raft::Term term = seen.leads;
  raft::Index overwritten;
  for (const raft::Event& e : output.events) {
    if (e.kind == Kind::BecameFollower) still_leads = false;
    if (e.kind != Kind::LogTruncated) continue;
    if (const auto led = elections_.leaders.find(e.term);
        led != elections_.leaders.end() && led->second.node == node) {
      term = e.term;
      overwritten = e.entry.index;
    }
  }
  if (overwritten.is_zero() && still_leads && !output.appended.empty() &&
      output.appended.front().index <= first_.index + seen.size()) {
    overwritten = output.appended.front().index;
  }
  if (overwritten.is_zero()) return;
  violate(Property::LeaderAppendOnly, {node}, term.value(),
          wording_.say(frozen::kLeaderOverwrites, "{0} leads term {1} and overwrites its entry {2}", node,
                       term, overwritten),
          {node, seen.log_event, text(name(node), " has an entry ", overwritten)},
          {node, event_, text(name(node), " leads term ", term, " and overwrites it")});
}

// A snapshot must match a prefix of the committed entries.
void Checkers::follow_snapshot(raft::NodeId node, raft::EntryId last) {
  Seen& seen = seen_[node.value()];
  seen.applied = last.index;
  seen.applied_event = event_;
  if (last.index <= first_.index) return;
  const std::size_t at = position(last.index);
  if (at >= committed_.size() || committed_[at].term != last.term) {
    Fact applied{raft::kNone, 0, "no server has applied an entry"};
    if (!committed_.empty()) {
      const std::size_t nearest = std::min(at, committed_.size() - 1);
      const Committed& there = committed_[nearest];
      applied = {there.by, there.event,
                 text(name(there.by), " applies entry ", index_at(nearest), " of term ", there.term,
                      nearest == at ? "" : ", the highest that any server has applied")};
    }
    violate(Property::StateMachineSafety, {node}, last.index.value(),
            wording_.say(frozen::kUnknownSnapshot,
                         "{0} restores a snapshot of entry {1} of term {2}, which no server has applied",
                         node, last.index, last.term),
            std::move(applied),
            {node, event_,
             text(name(node), " restores a snapshot of entry ", last.index, " of term ", last.term),
             last.index});
    return;
  }
  seen.settled = at + 1;
  seen.tail.clear();
}

void Checkers::check_appended(raft::NodeId node, const std::vector<raft::Entry>& entries) {
  Seen& seen = seen_[node.value()];
  for (const raft::Entry& entry : entries) {
    if (entry.index <= first_.index && seen.behind) continue;
    seen.behind = false;
    if (entry.index <= first_.index || entry.index > first_.index + 1 + seen.size()) {
      violate(Property::LogMatching, {node}, entry.term.value(),
              wording_.say(frozen::kGapInLog, "{0} appends entry {1} to a log that ends at {2}", node,
                           entry.index, first_.index + seen.size()),
              {node, seen.log_event, text(name(node), " has a log up to ", first_.index + seen.size())},
              {node, event_, text(name(node), " appends entry ", entry.index)});
      continue;
    }
    const std::size_t at = position(entry.index);
    if (at < seen.settled) {
      seen.settled = at;
      seen.tail.clear();
    } else {
      seen.tail.resize(at - seen.settled);
    }
    const Chain chain = link(link_before(seen, at), entry);
    seen.tail.push_back(chain);
    if (const auto before = known(at, entry.id()); !before) {
      chains_.insert({{entry.index, entry.term}, {chain, {node, event_}}});
    } else if (before->chain != chain) {
      const raft::NodeId other = before->first.node;
      violate(
          Property::LogMatching, {node}, entry.term.value(),
          wording_.say(
              frozen::kLogsDiffer,
              "{0} has entry {1} of term {2}, but its log before that entry differs from another server's",
              node, entry.index, entry.term),
          {other, before->first.event,
           text(name(other), " has entry ", entry.index, " of term ", entry.term)},
          {node, event_, text(name(node), " has it too, but with different entries before it")});
    }
  }
  if (!entries.empty()) seen.log_event = event_;
}

void Checkers::check_leader(raft::NodeId node, raft::Term term) {
  const First first = elections_.win(term, {node, event_}).value_or(First{node, event_});
  Seen& seen = seen_[node.value()];
  const bool both_lead = seen_[first.node.value()].leads == term;
  // The violation is seen again only while both lead.
  if (first.node == node || (!both_lead && seen.leads == term)) {
    seen.unrivalled = term;
    return;
  }
  violate(Property::ElectionSafety, {first.node, node}, term.value(),
          wording_.say(frozen::kTwoLeaders, "{0} and {1} both lead term {2}", first.node, node, term),
          {first.node, first.event, text(name(first.node), " leads term ", term)},
          {node, event_, text(name(node), " leads term ", term)},
          both_lead
              ? ""
              : text(name(node), " leads term ", term, ", which ", name(first.node), " had led before"));
}

// A new leader's log must contain everything that was committed before its election.
void Checkers::check_complete(raft::NodeId node, raft::Term term) {
  const Seen& seen = seen_[node.value()];
  for (std::size_t at = committed_.size(); at-- > 0;) {
    const Committed& committed = committed_[at];
    if (!must_have_entry(term, committed.in_term)) continue;
    if (at >= seen.size() || link_at(seen, at) != committed.chain) {
      violate(Property::LeaderCompleteness, {node, committed.by}, term.value(),
              wording_.say(frozen::kLeaderLacksEntry,
                           "{0} leads term {1} without the entry {2} that {3} had committed in term {4}",
                           node, term, index_at(at), committed.by, committed.in_term),
              {committed.by, committed.event,
               text(name(committed.by), " commits entry ", index_at(at), " in term ", committed.in_term)},
              {node, event_, text(name(node), " leads term ", term, " without it"), index_at(at)});
    }
    return;
  }
}

void Checkers::check_applied(const MemberState& member, const std::vector<raft::Entry>& entries) {
  const raft::NodeId node = member.id();
  Seen& seen = seen_[node.value()];
  const std::size_t settled_before = seen.settled;
  std::size_t settled = seen.settled;
  for (const raft::Entry& entry : entries) {
    if (entry.index != seen.applied + 1) {
      violate(Property::StateMachineSafety, {node}, entry.index.value(),
              wording_.say(frozen::kAppliedOutOfOrder, "{0} applies entry {1} after entry {2}", node,
                           entry.index, seen.applied),
              {node, seen.applied_event, text(name(node), " has applied entry ", seen.applied)},
              {node, event_, text(name(node), " applies entry ", entry.index), entry.index});
    }
    seen.applied = entry.index;
    seen.applied_event = event_;
    if (entry.index <= first_.index) continue;
    const std::size_t at = position(entry.index);
    if (at >= seen.size()) {
      violate(Property::StateMachineSafety, {node}, entry.term.value(),
              wording_.say(frozen::kAppliedBeyondLog, "{0} applies entry {1}, but its log ends at {2}",
                           node, entry.index, first_.index + seen.size()),
              {node, seen.log_event, text(name(node), " has a log up to ", first_.index + seen.size())},
              {node, event_, text(name(node), " applies entry ", entry.index), entry.index});
      continue;
    }
    const Chain chain = link(link_before(seen, at), entry);
    if (chain != link_at(seen, at)) {
      violate(Property::StateMachineSafety, {node}, entry.term.value(),
              wording_.say(frozen::kAppliedOtherThanLog,
                           "{0} applies an entry at index {1} that differs from the one in its log", node,
                           entry.index),
              {node, seen.log_event, text(name(node), " has an entry ", entry.index)},
              {node, event_, text(name(node), " applies a different one"), entry.index});
      continue;
    }
    if (at == committed_.size()) commit(member, entry, chain);
    if (at >= committed_.size()) continue;  // out of order; reported above
    if (const Committed& before = committed_[at]; before.chain != chain) {
      // This entry may be the same, and only an earlier one differ.
      const bool may_be_same = before.term == entry.term;
      violate(Property::StateMachineSafety, {node, before.by}, entry.term.value(),
              wording_.say(frozen::kAppliedDifferently,
                           "{0} applies a different entry at index {1} than {2} did", node, entry.index,
                           before.by),
              {before.by, before.event,
               text(name(before.by), " applies an entry ", entry.index, " of term ", before.term)},
              {node, event_,
               text(name(node),
                    may_be_same ? " applies a different log up to that entry, of term "
                                : " applies a different one, of term ",
                    entry.term),
               entry.index},
              may_be_same ? text(name(node), " applies a different log up to index ", entry.index, " than ",
                                 name(before.by), " did")
                          : "");
    } else if (at == settled) {
      ++settled;
    }
  }
  seen.tail.erase(seen.tail.begin(),
                  seen.tail.begin() + static_cast<std::ptrdiff_t>(settled - settled_before));
  seen.settled = settled;
}

// Equal entries must lead to equal stores; compares their revisions.
void Checkers::check_store(const MemberState& member, const std::vector<raft::Entry>& entries) {
  if (member.store() == nullptr || entries.empty() || !store_known_ || entries.back().index <= first_.index)
    return;
  const raft::Index last = entries.back().index;
  const std::size_t at = position(last);
  Seen& seen = seen_[member.id().value()];
  // A member that applied other entries has been reported already.
  if (seen.strayed || at >= seen.settled || member.store()->applied() != last.value()) return;
  const kv::Revision revision = member.store()->revision();
  if (revision == committed_[at].revision) return;
  seen.strayed = true;
  const Committed& committed = committed_[at];
  violate(Property::StateMachineSafety, {member.id()}, last.value(),
          wording_.say(frozen::kStoreDiffers,
                       "{0} has a store of revision {1} after entry {2}; the log up to there yields {3}",
                       member.id(), revision, last, committed.revision),
          {committed.by, committed.event,
           text("the entries up to ", last, " make a store of revision ", committed.revision)},
          {member.id(), event_, text(name(member.id()), " has one of revision ", revision), last});
}

// Called when the first member applies the entry.
void Checkers::commit(const MemberState& member, const raft::Entry& entry, Chain chain) {
  const raft::Term in_term = member.node().term();
  const std::size_t at = committed_.size();
  Committed committed{chain, entry.term, in_term, member.id()};
  committed.event = event_;
  apply(entry, committed);
  if (entry.type != raft::EntryType::Normal) check_change_once(entry, member.id());
  committed_.append(committed);
  const auto open = chains_.find({entry.index, entry.term});
  if (open != chains_.end() && open->second.chain == chain) chains_.erase(open);
  // Leaders of later terms must have the entry already.
  for (auto later = elections_.leaders.upper_bound(in_term); later != elections_.leaders.end(); ++later) {
    const First& led = later->second;
    const Seen& leader = seen_[led.node.value()];
    if (at < leader.size() && link_at(leader, at) == chain) continue;
    // That leader's log is gone with its machine, and says nothing about what it had.
    if (checks_causes() && leader.is_successor && leader.leads_event == 0) continue;
    violate(Property::LeaderCompleteness, {led.node, member.id()}, later->first.value(),
            wording_.say(frozen::kLaterLeaderLacksEntry,
                         "{0} leads term {1} without the entry {2} that {3} commits in term {4}", led.node,
                         later->first, entry.index, member.id(), in_term),
            {led.node, led.event,
             text(name(led.node), " leads term ", later->first, " without entry ", entry.index)},
            {member.id(), event_, text(name(member.id()), " commits it in term ", in_term), entry.index},
            leader.leads == later->first
                ? ""
                : text(name(led.node), " led term ", later->first, ", and lacks the entry ", entry.index,
                       " that ", name(member.id()), " commits in term ", in_term));
  }
}

}  // namespace raftarium::sim
