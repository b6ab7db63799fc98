#pragma once
// Tally: a majority by name, out of all voters. Votes, copies of an entry, ReadIndex and CheckQuorum are counted alike.

#include <algorithm>
#include <bitset>
#include <cstddef>

#include "viz/frame/quorum.h"

namespace raftarium::viz {

using ServerSet = std::bitset<64>;  // by id

enum class Counted : std::uint8_t { Votes, Copies, Read, Heard };

struct Tally {
  ServerSet voters;      // none: nothing is counted
  ServerSet old_voters;  // of a joint configuration
  ServerSet yes;         // their replies have arrived
  ServerSet no;

  Share share(const ServerSet& half) const { return {(half & yes).count(), half.count()}; }
};

inline ServerSet set_of(const std::vector<raft::NodeId>& ids) {
  ServerSet set;
  for (const raft::NodeId id : ids) {
    if (id.value() < set.size()) set.set(static_cast<std::size_t>(id.value()));
  }
  return set;
}

// CheckQuorum also counts a server that was added in this period, which has acknowledged nothing yet.
inline const char* title_of_check_quorum(const raft::Status& leader) {
  const auto may_be_new = [&](const raft::ProgressView& peer) {
    return peer.id != leader.id && peer.recent_active && peer.match.is_zero() &&
           !leader.hard_state.commit.is_zero();
  };
  return std::ranges::any_of(leader.progress, may_be_new) ? "replied, or new" : "replied";
}

// Counts the voters for which `has` is true.
template <class Has>
Tally tally_of(const raft::ConfState& configuration, const Has& has) {
  Tally tally{set_of(configuration.voters), set_of(configuration.voters_outgoing), {}, {}};
  const ServerSet all = tally.voters | tally.old_voters;
  for (std::size_t id = 1; (all >> id).any(); ++id) tally.yes[id] = all[id] && has(raft::NodeId(id));
  return tally;
}

}  // namespace raftarium::viz
