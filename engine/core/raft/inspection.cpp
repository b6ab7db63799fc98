#include "raft/inspection.h"

#include <algorithm>

#include "raft/core.h"

namespace raftarium::raft {

std::optional<OpenReadRound> oldest_read_round(const RawNode& node) {
  const Core& core = node.core();
  if (core.read_only().empty()) return std::nullopt;
  const ReadOnly::Round& oldest = core.read_only().oldest();
  OpenReadRound round{oldest.read_index, oldest.number, {}};
  for (const Progress& peer : core.tracker().progress) {
    if (peer.id == core.id() || peer.heard >= oldest.number) round.confirmed.push_back(peer.id);
  }
  return round;
}

std::vector<std::pair<NodeId, std::uint64_t>> unconfirmed_forwarded_reads(const RawNode& node) {
  std::vector<std::pair<NodeId, std::uint64_t>> reads;
  for (const auto& [position, round] : node.core().read_only().rounds()) {
    const PendingRead& read = round.read;
    if (read.from != kNone && read.from != node.core().id()) reads.emplace_back(read.from, read.context);
  }
  return reads;
}

int lease_ticks_left(const RawNode& node) { return node.core().lease_ticks_left(); }

bool is_changing_members(const RawNode& node) { return node.core().is_changing_members(); }

ElectionTimer election_timer(const RawNode& node) {
  const Core& core = node.core();
  return {core.timer_starts(),
          core.role() != Role::Leader && core.election_elapsed() >= core.randomized_election_timeout() - 1};
}

bool Core::is_held_off(const Message& message) const {
  return Rules().ignores_candidate(message, leader_may_be_alive(message)) &&
         !config_.bugs.contains(Bug::VoteInsideLease);
}

bool upholds_lease(const RawNode& voter, const RawNode& leader) {
  const Message request{.type = MessageType::MsgVote,
                        .term = std::max(voter.term(), leader.term() + 1),
                        .context = static_cast<std::uint64_t>(CampaignType::Election),
                        .epoch = leader.core().epoch()};
  return voter.core().is_held_off(request) || voter.core().is_for_predecessor(request);
}

bool is_installing_snapshot(const RawNode& node) { return node.core().log().tail().has_snapshot(); }

}  // namespace raftarium::raft
