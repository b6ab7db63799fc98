#include "lab/telling/backlogs.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "base/text.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"

namespace raftarium::lab {

namespace {

// A slow reply within this time after the previous one belongs to the same episode.
constexpr sim::TimeUs kEpisodeGapUs = 2'000'000;
// A follower with a slow disk lacks the last few entries most of the time.
constexpr std::uint64_t kMinEntriesBehind = 10;

bool is_held_back_by_window(const raft::Status& leader, raft::NodeId node) {
  return std::ranges::any_of(leader.progress, [&](const raft::ProgressView& peer) {
    return peer.id == node && peer.state == raft::ProgressState::Replicate && peer.inflight_full &&
           peer.next <= leader.last_index;
  });
}

// Returns an empty text if the lag is not worth a line.
std::string why_it_lags(const sim::World& world, const raft::RawNode& leader, raft::NodeId node,
                        raft::Index match) {
  const raft::Index commit = leader.commit();
  const bool is_syncing = world.sync_ends_us(node).has_value();
  const bool is_window_full = is_held_back_by_window(leader.status(), node);
  if (!is_window_full && (!is_syncing || commit - match < kMinEntriesBehind)) return "";
  if (has_on_disk(world, node, {leader.term_of(commit).term, commit})) return "";
  const std::string who = world.name(node);
  const std::string sender = world.name(leader.id());
  std::string why =
      base::text(sender, " has committed through index ", commit, ", but for more than ",
                 duration_text(kMinToldWaitUs), " ", who, " has acknowledged ",
                 match.is_zero() ? "no entry" : base::text("nothing beyond index ", match), ".");
  if (is_syncing) why += base::text(" ", who, " is waiting for its disk.");
  if (is_window_full)
    why += base::text(" ", sender, " has stopped sending it entries, because the window of unacknowledged ",
                      "AppendEntries is full.");
  return why;
}

}  // namespace

void Backlogs::look(const sim::World& world, raft::NodeId leader, std::vector<StoryLine>& lines) {
  for (std::size_t i = 1; i <= world.config().members; ++i) {
    const raft::NodeId node(i);
    look_at_store(world, node, lines);
    if (leader == node) lags_.erase(node);
    if (leader != node && leader != raft::kNone)
      look_at_follower(world, world.member(leader).node(), node, lines);
  }
}

void Backlogs::look_at_store(const sim::World& world, raft::NodeId node, std::vector<StoryLine>& lines) {
  const sim::ApplyQueue* queue = world.apply_queue(node);
  if (queue == nullptr || queue->replies.empty()) return;
  const sim::TimeUs now_us = world.now_us();
  const auto [leaves_us, position] = queue->replies.back();
  if (leaves_us - now_us <= std::min(kMinToldWaitUs, world.config().request_timeout_us)) return;
  const auto [last, is_first] = slow_replies_us_.try_emplace(node, leaves_us);
  if (std::exchange(last->second, leaves_us) + kEpisodeGapUs >= now_us && !is_first) return;
  const auto after = [&](sim::TimeUs time_us) {
    return std::ranges::upper_bound(queue->writes_us, time_us);
  };
  const auto writes = static_cast<std::uint64_t>(after(leaves_us) - after(now_us));
  const std::string who = world.name(node);
  lines.push_back(line_now(
      world, node, world.member(node).node().term(),
      base::text(who, "'s reply to ", request_text(world.requests()[static_cast<std::size_t>(position)]),
                 " has to wait for its store."),
      base::text(
          who, " must first apply ", counted(writes, "committed write", "committed writes"),
          ", which takes ", about_text(leaves_us - now_us), ".",
          sim::store_commits(world.config(), node) ? " The store applies nothing while it syncs." : "")));
}

void Backlogs::look_at_follower(const sim::World& world, const raft::RawNode& leader, raft::NodeId node,
                                std::vector<StoryLine>& lines) {
  const auto match = leader.match(node);
  if (!match || *match >= leader.commit()) {
    const auto lag = lags_.find(node);
    // A new leader does not know what is committed until it has committed an entry itself.
    if (lag == lags_.end() || (match && leader.term_of(leader.commit()).term != leader.term())) return;
    if (match && lag->second.is_told)
      lines.push_back(line_now(
          world, node, leader.term(), world.name(node) + " has caught up.",
          base::text("It has acknowledged every committed entry, through index ", leader.commit(), ".")));
    lags_.erase(lag);
    return;
  }
  Lag& lag = lags_[node];
  // The story has told these faults already.
  const bool is_away = world.process(node) != sim::ProcessState::Running ||
                       !delivers(world, leader.id(), node) || !delivers(world, node, leader.id());
  if (is_away || lag.term != leader.term() || lag.match != *match)
    lag = {leader.term(), *match, world.now_us(), lag.is_told};
  if (lag.is_told || world.now_us() - lag.since_us <= kMinToldWaitUs) return;
  lag.since_us = world.now_us();  // finding the reason is too slow for every step
  std::string why = why_it_lags(world, leader, node, *match);
  if (why.empty()) return;
  lag.is_told = true;
  lines.push_back(
      line_now(world, node, leader.term(), world.name(node) + " falls behind the leader.", std::move(why)));
}

}  // namespace raftarium::lab
