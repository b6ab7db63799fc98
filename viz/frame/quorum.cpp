#include "viz/frame/quorum.h"

#include <algorithm>

#include "lab/scenario/changeable_rules.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

bool is_uncut(const LinkView* link) { return link != nullptr && !link->cut; }

// Whether `to` is running and the link to it is open, whatever happens to its replies.
bool gets_through(const Frame& frame, raft::NodeId from, raft::NodeId to) {
  if (from == to) return true;
  const MemberView* other = find_member(frame, to);
  return other != nullptr && other->process == Process::Running && is_uncut(find_link(frame, from, to));
}

Share under_rule(raft::Condition condition, const Frame& frame, Share share) {
  if (frame.cluster != nullptr) share.quorum = lab::quorum_for(condition, *frame.cluster, share.of);
  return share;
}

}  // namespace

Share weaker_of(const Share& now, const Share& old) {
  const auto lacks = [](const Share& share) {
    return static_cast<std::ptrdiff_t>(share.needed()) - static_cast<std::ptrdiff_t>(share.have);
  };
  return old.of > 0 && lacks(old) > lacks(now) ? old : now;
}

bool reaches(const Frame& frame, raft::NodeId from, raft::NodeId to) {
  return from == to || (gets_through(frame, from, to) && is_uncut(find_link(frame, to, from)));
}

const char* verb_of_reach(const Frame& frame, const MemberView& member) {
  const bool loses_replies = std::ranges::any_of(frame.members, [&](const MemberView& other) {
    return gets_through(frame, member.id, other.id) && !reaches(frame, member.id, other.id);
  });
  return loses_replies ? "gets replies from" : "reaches";
}

bool is_deposed(const Frame& frame, const MemberView& leader) {
  const auto may_follow = [&](raft::NodeId id) {
    const MemberView* voter = find_member(frame, id);
    return voter == nullptr || voter->status.hard_state.term <= leader.status.hard_state.term;
  };
  return !leader.status.conf_state.voters.empty() &&
         !share_of(leader.status.conf_state, may_follow).decides();
}

Share reached_by(const Frame& frame, const MemberView& member) {
  const bool leads = member.status.soft_state.role == raft::Role::Leader;
  return under_rule(
      leads ? raft::Condition::MayCommit : raft::Condition::WinsElection, frame,
      share_of(member.status.conf_state, [&](raft::NodeId id) { return reaches(frame, member.id, id); }));
}

Share counted_by(const Frame& frame, const MemberView& leader) {
  const auto heard = [&](raft::NodeId id) {
    const auto& all = leader.status.progress;
    return std::ranges::any_of(all, [&](const raft::ProgressView& progress) {
      return progress.id == id && progress.recent_active;
    });
  };
  return share_of(leader.status.conf_state,
                  [&](raft::NodeId id) { return heard(id) || reaches(frame, leader.id, id); });
}

Share votes_for(const Frame& frame, const MemberView& candidate) {
  const auto has_granted = [&](raft::NodeId id) { return contains(candidate.status.votes_granted, id); };
  return under_rule(raft::Condition::WinsElection, frame,
                    share_of(candidate.status.conf_state, has_granted));
}

Words in_words(const Share& share) { return digits(share.have) + " of " + digits(share.of); }

Words with_need(const Share& share) { return in_words(share) + ", " + digits(share.needed()) + " needed"; }

Words fate_of_minority(const Frame& frame, const MemberView& leader, const Words& when) {
  const Words reached = server_name(frame, leader.id) + " " + verb_of_reach(frame, leader) + " " +
                        with_need(reached_by(frame, leader)) + ": it ";
  if (!leader.checks_quorum)
    return reached + "commits nothing, but keeps leading, because it never checks its quorum.";
  if (const Share all = reached_by(frame, leader); Share{all.have, all.of}.decides())
    return reached + "commits nothing, but keeps leading, because a majority passes its quorum check.";
  if (!counted_by(frame, leader).decides())
    return reached + "steps down when it checks its quorum " + when + ".";
  return reached + "commits nothing. Its quorum check " + when +
         " still counts servers that it heard from earlier, but the following check does not.";
}

}  // namespace raftarium::viz
