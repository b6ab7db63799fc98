#include "hunt/explore/rules.h"

#include <algorithm>

namespace raftarium::hunt {

using sim::Property;

Past::Past(const sim::World& world)
    : only_harm_(world.config().changed_rules != nullptr),
      checks_causes_(world.config().has("check_causes")),
      settled_(raft::kMaxIndex) {
  for (const raft::NodeId id : world.members()) {
    const raft::Status status = world.member(id).status();
    settled_ = std::min(settled_, status.hard_state.commit);
    if (status.soft_state.role == raft::Role::Leader) elections_.win(status.hard_state.term, {id});
    const raft::NodeId vote = status.hard_state.vote;
    if (vote != raft::kNone && vote != id) elections_.vote(id, status.hard_state.term, {vote});
  }
  for (const raft::NodeId id : world.members()) {
    if (!world.member(id).running()) continue;
    const raft::RawNode& node = world.member(id).node();
    const raft::Index from = std::max(settled_ + 1, node.first_index());
    if (from > node.applied()) continue;
    for (const raft::Entry& entry : node.entries(from, node.applied() + 1, raft::kNoLimit).entries) {
      // It was committed in this member's term at the latest.
      Committed& known = committed_.insert({entry.index, {mark_of(entry), node.term()}}).first->second;
      known.in_term = std::min(known.in_term, node.term());
    }
  }
  for (const sim::Request& request : world.requests()) {
    const bool waits = request.state == sim::RequestState::Waiting;
    if (!request.is_linearizable() || (!waits && request.state != sim::RequestState::Committed)) continue;
    // A waiting request has an index if its answer is on its way.
    acknowledged_ = std::max(acknowledged_, request.index);
    if (waits && !request.has_answer() && !request.is_read() && request.read_in_start != 0)
      open_writes_[static_cast<std::uint32_t>(request.id)] = request.at;
  }
}

void Past::note(const MemberState& state, Input input, const News& news) {
  const raft::NodeId id = state.member().id();
  if (news.broken) note_broken(*news.broken);
  // Under a changed rule, a leader can enter a term without an election.
  const bool claims_term = news.elected || (only_harm_ && state.leads);
  const auto winner = claims_term ? elections_.win(state.term, {id}) : std::nullopt;
  if (winner && (winner->node != id || (checks_causes_ && !only_harm_)))
    note_broken(Property::ElectionSafety);
  for (const auto& [term, candidate] : news.votes) {
    if (elections_.vote(id, term, {candidate})) note_broken(Property::OneVote);
  }
  note_applied(state, news);
  note_requests(state, input, news);
}

void Past::note_applied(const MemberState& state, const News& news) {
  for (const auto& [index, mark] : news.applied) {
    if (index <= settled_) continue;
    Committed& known = committed_.insert({index, {mark, state.term}}).first->second;
    if (known.mark != mark) note_broken(Property::StateMachineSafety);
    if (index != state.member().applied()) continue;
    const kv::Revision revision = state.member().store().revision();
    if (known.revision.value_or(revision) != revision) note_broken(Property::StateMachineSafety);
    known.revision = revision;
  }
}

void Past::note_requests(const MemberState& state, Input input, const News& news) {
  const raft::NodeId id = state.member().id();
  if (input.kind == Input::Kind::Write) open_writes_[input.number] = id;
  if (input.kind == Input::Kind::Read) open_reads_[{id, news.asked}] = acknowledged_;
  if (input.kind == Input::Kind::Crash) {
    std::erase_if(open_reads_, [&](const auto& read) { return read.first.first == id; });
    std::erase_if(open_writes_, [&](const auto& write) { return write.second == id; });
  }
  for (const auto& [index, request] : news.writes) {
    const auto write = open_writes_.find(request);
    if (write == open_writes_.end() || write->second != id) continue;
    open_writes_.erase(write);
    acknowledged_ = std::max(acknowledged_, index);
  }
  for (const auto& [ticket, as_of] : news.reads) {
    const auto read = open_reads_.find({id, ticket});
    if (read == open_reads_.end()) continue;  // it was asked before the search began
    if (as_of && !sim::is_in_order(true, *as_of, read->second)) note_broken(Property::Linearizability);
    acknowledged_ = std::max(acknowledged_, as_of.value_or(raft::Index()));
    open_reads_.erase(read);
  }
}

bool Past::is_durable(const MemberState& before, const MemberState& leader,
                      std::span<const MemberState* const> all) {
  const raft::RawNode& node = leader.member().node();
  return sim::is_on_quorum(before.member().node().conf_state(), node,
                           [&](raft::NodeId id, raft::EntryId entry) {
                             const MemberState& state =
                                 id == node.id() ? leader : *all[static_cast<std::size_t>(id.value() - 1)];
                             return sim::is_on_disk(state.member().storage(), entry);
                           });
}

bool Past::lacks_committed(const MemberState& leader) const {
  return std::ranges::any_of(committed_, [&](const auto& item) {
    const auto& [index, committed] = item;
    if (!sim::must_have_entry(leader.term, committed.in_term) || index < leader.first) return false;
    const Mark* own = leader.entry(index);
    return own == nullptr || *own != committed.mark;
  });
}

// Logs with the same term at an index are equal up to there.
bool Past::logs_match(const MemberState& a, const MemberState& b) const {
  bool differ = false;
  for (raft::Index index = std::max({settled_ + 1, a.first, b.first});; ++index) {
    const Mark* ours = a.entry(index);
    const Mark* theirs = b.entry(index);
    if (ours == nullptr || theirs == nullptr) return true;
    differ = differ || *ours != *theirs;
    if (differ && ours->term == theirs->term) return false;
  }
}

std::optional<Property> Past::broken(std::span<const MemberState* const> all) const {
  if (broken_) return broken_;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i]->leads && lacks_committed(*all[i])) return Property::LeaderCompleteness;
    for (std::size_t j = 0; j < i && !only_harm_; ++j) {
      if (!logs_match(*all[i], *all[j])) return Property::LogMatching;
    }
  }
  return std::nullopt;
}

std::uint64_t Past::fingerprint() const {
  base::Hasher hasher;
  hasher.add(broken_ ? 1 + static_cast<std::uint64_t>(*broken_) : 0, acknowledged_.value());
  hasher.add(elections_.leaders.size(), elections_.votes.size());
  hasher.add(committed_.size(), open_writes_.size());
  for (const auto& [term, leader] : elections_.leaders) hasher.add(term.value(), leader.node.value());
  for (const auto& [voter, candidate] : elections_.votes) {
    hasher.add(voter.first.value(), voter.second.value());
    hasher.add(candidate.node.value());
  }
  for (const auto& [index, entry] : committed_) {
    hasher.add(index.value(), entry.mark.hash);
    hasher.add(entry.in_term.value(), static_cast<std::uint64_t>(entry.revision.value_or(-1)));
  }
  for (const auto& [request, member] : open_writes_) hasher.add(request, member.value());
  for (const auto& [read, floor] : open_reads_) {
    hasher.add(read.first.value(), read.second);
    hasher.add(floor.value());
  }
  return hasher.digest();
}

std::uint64_t Past::bytes() const {
  constexpr std::uint64_t kOfANode = 100;  // of a map
  return sizeof(Past) + kOfANode * (elections_.leaders.size() + elections_.votes.size() +
                                    committed_.size() + open_writes_.size() + open_reads_.size());
}

}  // namespace raftarium::hunt
