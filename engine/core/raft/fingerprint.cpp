// The core's state as one number. A search takes members with equal numbers for the same.

#include "raft/core.h"

namespace raftarium::raft {

namespace {

void add_progress(const Progress& peer, base::Hasher& hasher) {
  hasher.add(peer.match.value(), peer.next.value());
  hasher.add(peer.sent_commit.value(), peer.pending_snapshot.value());
  hasher.add(peer.heard, peer.stamp());
  hasher.add(peer.heartbeat_before, static_cast<std::uint64_t>(peer.state));
  hasher.add(peer.flow_paused ? 1 : 0, peer.recent_active ? 1 : 0);
  hasher.add(peer.sent_through.value(), static_cast<std::uint64_t>(peer.unanswered));
  peer.inflights.add_to(hasher);
}

}  // namespace

void Inflights::add_to(base::Hasher& hasher) const {
  const auto count = static_cast<std::size_t>(count_);
  hasher.add(count, bytes_);
  for (std::size_t i = 0; i < count; ++i) hasher.add(ring_[wrapped(start_ + i)].last.value());
}

void ReadOnly::add_to(base::Hasher& hasher) const {
  hasher.add(last_);
  for (const auto* reads : {&rounds_, &held_}) {
    hasher.add(reads->all().size());
    for (const auto& [position, round] : reads->all()) {
      hasher.add(round.number, round.read_index.value());
      hasher.add(round.read.from.value(), round.read.context);
    }
  }
}

void Core::add_to(base::Hasher& hasher) const {
  hasher.add(id().value(), static_cast<std::uint64_t>(role_));
  hasher.add(term_.value(), vote_.value());
  hasher.add(leader_.value(), vote_holdoff_ticks_ > 0 ? 1 : 0);
  hasher.add(describe(tracker_.config));
  hasher.add(join_at_.value(), awaits_term_sync() ? 1 : 0);
  hasher.add(epoch_.value(), newest_epoch().value());
  hasher.add(std::max(durable_commit_, log_.applied()).value());
  if (first_deleted_ != Index(kNoLimit)) hasher.add(first_deleted_.value(), deletions_);
  if (is_below_floor()) hasher.add(vote_floor_.term.value(), vote_floor_.index.value());
  read_only_.add_to(hasher);

  hasher.add(log_.first_index().value(), log_.tail().offset().value());
  hasher.add(log_.committed().value(), log_.applied().value());
  hasher.add(log_.last_index().value(), log_.tail().has_snapshot() ? 1 : 0);
  for (const Entry& entry : log_.entries_from(log_.first_index(), kNoLimit).entries) {
    hasher.add(entry.term.value(), static_cast<std::uint64_t>(entry.type));
    hasher.add(entry.data.view());
  }

  // Each change of the role resets what the other roles use.
  if (role_ == Role::Follower) {
    hasher.add(leader_ != kNone && election_elapsed_ < config_.election_ticks ? 1 : 0);
  } else if (role_ == Role::Leader) {
    hasher.add(static_cast<std::uint64_t>(election_elapsed_),
               static_cast<std::uint64_t>(heartbeat_elapsed_));
    hasher.add(lead_transferee_.value(), has_given_way_ ? 1 : 0);
    hasher.add(pending_conf_index_.value(), farewell_.value());
    hasher.add(uncommitted_size_);
    for (const Progress& peer : tracker_.progress) add_progress(peer, hasher);
  } else {
    for (const Progress& peer : tracker_.progress) {
      const std::optional<bool> vote = tracker_.vote_of(peer.id);
      hasher.add(vote.has_value() ? 1 : 0, vote.value_or(false) ? 1 : 0);
    }
  }
}

std::uint64_t RawNode::fingerprint() const {
  base::Hasher hasher;
  raft_->add_to(hasher);
  return hasher.digest();
}

}  // namespace raftarium::raft
