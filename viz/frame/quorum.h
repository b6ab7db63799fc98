#pragma once
// Quorum: how many voters a member has, and how many it needs. Every text uses these counts, so that the stage, the
// inspector and the story agree at every moment. Pure.

#include <algorithm>

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// Counts of voters, including the member itself. In a joint configuration: of the half that lacks most (§6).
struct Share {
  std::size_t have = 0;
  std::size_t of = 0;
  std::size_t quorum = 0;  // of a changed rule; 0: a majority

  std::size_t needed() const { return quorum > 0 ? quorum : of / 2 + 1; }
  bool decides() const { return have >= needed(); }
};

// The voters for which `has` is true.
template <class Has>
Share share_among(const std::vector<raft::NodeId>& voters, const Has& has) {
  return {static_cast<std::size_t>(std::ranges::count_if(voters, has)), voters.size()};
}
// The half that lacks more. `old` may have no voters.
Share weaker_of(const Share& now, const Share& old);
template <class Has>
Share share_of(const raft::ConfState& configuration, const Has& has) {
  return weaker_of(share_among(configuration.voters, has), share_among(configuration.voters_outgoing, has));
}

// Whether `to` is running and the links between the two are open in both directions.
bool reaches(const Frame& frame, raft::NodeId from, raft::NodeId to);
// Voters that the member can exchange messages with. A leader needs them to commit, and any other member to win.
Share reached_by(const Frame& frame, const MemberView& member);
// The verb for reached_by(): "reaches", or "gets replies from" if some members get its messages but cannot reply.
const char* verb_of_reach(const Frame& frame, const MemberView& member);
// Whether so many voters are in a later term that this leader can never get a majority again.
bool is_deposed(const Frame& frame, const MemberView& leader);
// Voters that count at a leader's next quorum check: those heard since the last check, and those it will hear until
// then.
Share counted_by(const Frame& frame, const MemberView& leader);
// Votes that a candidate has received.
Share votes_for(const Frame& frame, const MemberView& candidate);

// "2 of 5"
Words in_words(const Share& share);
// "2 of 5, 3 needed"
Words with_need(const Share& share);

// Fate of a leader that reaches no quorum: "S1 reaches 2 of 5, 3 needed: it steps down when it checks its
// quorum in 340 ms.". `when`: time until that check, in words.
Words fate_of_minority(const Frame& frame, const MemberView& leader, const Words& when);

}  // namespace raftarium::viz
