#include "lab/telling/campaigns.h"

#include <utility>

namespace raftarium::lab {

void Campaigns::note(const sim::Event& event) {
  if (event.kind == sim::Event::Kind::Raft) return note_core(event.raft);
  // A new machine under an old name has asked for no votes.
  if (event.kind == sim::Event::Kind::Acted && event.command->kind == sim::Command::Kind::Wipe) {
    running_.erase(event.node);
    finished_.erase(event.node);
  }
  if (event.kind != sim::Event::Kind::Sent) return;
  const bool pre_vote = event.message_type == raft::MessageType::MsgPreVoteResp;
  if (!pre_vote && event.message_type != raft::MessageType::MsgVoteResp) return;
  reactions_[{event.node, event.peer, pre_vote}].last =
      event.message_reject ? Reaction::Kind::Rejected : Reaction::Kind::Granted;
}

void Campaigns::note_core(const raft::Event& event) {
  using Kind = raft::Event::Kind;
  switch (event.kind) {
    case Kind::BecamePreCandidate:
    case Kind::BecameCandidate: {
      Round& round = running_[event.node];
      if (round.candidate != raft::kNone) finished_[event.node] = std::move(round);
      round = {event.node, event.kind == Kind::BecamePreCandidate, {}};
      for (auto& [key, reaction] : reactions_) {
        if (std::get<0>(key) == event.node) reaction.terms_adopted = 0;
      }
      return;
    }
    case Kind::VoteReceived: {
      const auto round = running_.find(event.node);
      if (round != running_.end() && event.granted && !raft::contains(round->second.yes, event.peer))
        round->second.yes.push_back(event.peer);
      return;
    }
    case Kind::VoteRefused: {
      Reaction& reaction =
          reactions_[{event.node, event.peer, event.message_type == raft::MessageType::MsgPreVote}];
      if (event.refusal == raft::Refusal::LeaderLease) reaction.last = Reaction::Kind::Ignored;
      reaction.log_too_old = event.refusal == raft::Refusal::LogBehind && event.entry != event.last;
      return;
    }
    case Kind::HigherTermSeen:
      if (event.message_type == raft::MessageType::MsgVote)
        ++reactions_[{event.node, event.peer, false}].terms_adopted;
      return;
    default:
      return;
  }
}

std::vector<Campaigns::Round> Campaigns::rounds() const {
  std::vector<Round> all;
  all.reserve(finished_.size() + running_.size());
  for (const auto* some : {&finished_, &running_}) {
    for (const auto& [candidate, round] : *some) all.push_back(round);
  }
  return all;
}

Campaigns::Reaction Campaigns::reaction(raft::NodeId voter, const Round& round) const {
  const auto found = reactions_.find({voter, round.candidate, round.pre_vote});
  return found == reactions_.end() ? Reaction{} : found->second;
}

}  // namespace raftarium::lab
