#include "viz/frame/log_past.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "kv/command.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// Leaves out entries that the log has got back, or that its snapshot now covers.
void add_ghosts(const lab::LogChange& loss, const sim::WorldConfig& cluster, MemberView& member) {
  LogPast& past = member.past;
  past.loss = loss.kind;
  past.lost_us = loss.time_us;
  past.first_lost = loss.first;
  for (const raft::Entry& entry : loss.entries) {
    const EntryView* now = entry_at(member, entry.index);
    const bool is_back = now != nullptr && now->term == entry.term;
    const bool is_out_of_frame = now == nullptr && entry.index <= member.status.last_index;
    if (is_back || entry.index <= member.snapshot_index) {
      past.first_lost = entry.index + 1;
    } else if (!is_out_of_frame) {
      past.ghosts.push_back(view_of_entry(entry, cluster));
    }
  }
}

// Whether the member now has the leader's entry at an index that it rejected. The rejection would then read as a fault.
bool has_caught_up(const Frame& frame, const MemberView& member, raft::Index rejected) {
  const MemberView* leader = current_leader(frame);
  const EntryView* wanted = leader != nullptr ? entry_at(*leader, rejected) : nullptr;
  const EntryView* own = entry_at(member, rejected);
  return wanted != nullptr && own != nullptr && own->term == wanted->term;
}

// Each leader has its own nextIndex, so a predecessor's probe would read as a rejection of the new leader.
bool has_new_leader_since(const lab::History& history, const Frame& frame, std::uint64_t event) {
  return std::ranges::any_of(history.leaders | std::views::reverse, [&](const lab::LeaderTerm& term) {
    return term.voters.any() && event < term.from_event && term.from_event <= frame.event;
  });
}

// The simulator gives each request a session. Without sessions, these bits of the client's id count the attempts.
constexpr std::uint64_t kAttemptBits = 0xFFF0'0000;

// Null if the entry is not from a client of this run.
const sim::Request* request_of(const sim::World& world, const EntryView& entry) {
  const sim::RequestList& all = world.requests();
  if (all.empty() || entry.client == 0) return nullptr;
  const std::uint64_t position = (entry.client & ~kAttemptBits) - (all[0].command.client & ~kAttemptBits);
  return position < all.size() ? &all[static_cast<std::size_t>(position)] : nullptr;
}

// The event at which the leader of `term` first rejected the request or let it time out; UINT64_MAX if it has not.
std::uint64_t end_of_attempt(const lab::Timeline& timeline, const sim::Request& request, raft::Term term) {
  const std::vector<lab::LeaderTerm>& leaders = timeline.history().leaders;
  const auto leader = std::ranges::find(leaders, term, &lab::LeaderTerm::term);
  if (leader == leaders.end()) return UINT64_MAX;
  const lab::Records<lab::StoryLine> story = timeline.story(SIZE_MAX);
  auto line = std::ranges::partition_point(story, [&](const lab::StoryLine& one) {
    return one.time_us < std::max(request.sent_us, leader->from_us);
  });
  for (; line != story.end() && (request.done_us == 0 || line->time_us <= request.done_us); ++line) {
    if (line->request == request.id && line->topic == lab::Topic::Retry && line->peer == leader->node &&
        line->event >= leader->from_event)
      return line->event;
  }
  return UINT64_MAX;
}

bool is_retry(const lab::Timeline& timeline, const Frame& frame, const EntryView& entry) {
  const sim::Request* request = request_of(timeline.world(), entry);
  if (request == nullptr || request->attempts <= 1) return false;
  // Attempts within a session are equal. A retry may reach an old leader, so a lower term is not always earlier.
  const auto is_earlier_attempt = [&](std::uint64_t client, raft::EntryId id) {
    if ((client & ~kAttemptBits) != (entry.client & ~kAttemptBits)) return false;
    if (client != entry.client || id.term == entry.term)
      return std::pair(client, id.index) < std::pair(entry.client, entry.index);
    return std::pair(end_of_attempt(timeline, *request, id.term), id.term) <
           std::pair(end_of_attempt(timeline, *request, entry.term), entry.term);
  };
  const auto is_in_log = [&](const MemberView& member) {
    return std::ranges::any_of(member.entries, [&](const EntryView& other) {
      return is_earlier_attempt(other.client, {other.term, other.index});
    });
  };
  if (std::ranges::any_of(frame.members, is_in_log)) return true;
  const auto was_lost = [&](const raft::Entry& lost) {
    if (lost.type != raft::EntryType::Normal || lost.data.empty()) return false;
    const auto command = kv::decode(lost.data);
    return command.ok() && is_earlier_attempt(command->client, lost.id());
  };
  const lab::Records<lab::LogChange>& changes = timeline.history().log_changes;
  for (auto at = changes.rbegin(); at != changes.rend() && at->time_us >= request->sent_us; ++at) {
    if (at->event <= frame.event && std::ranges::any_of(at->entries, was_lost)) return true;
  }
  return false;
}

}  // namespace

void mark_retries(const lab::Timeline& timeline, raft::Index from, Frame& frame) {
  for (MemberView& member : frame.members) {
    for (auto entry = member.entries.rbegin(); entry != member.entries.rend() && entry->index >= from;
         ++entry)
      entry->is_retry = entry->is_retry || is_retry(timeline, frame, *entry);
  }
}

void add_log_past(const lab::History& history, Frame& frame) {
  using Kind = lab::LogChange::Kind;
  constexpr std::ptrdiff_t kLookedBack = 400;
  constexpr std::size_t kMaxProbes = 12;
  const lab::Records<lab::LogChange>& all = history.log_changes;
  auto at = std::ranges::partition_point(
      all, [&](const lab::LogChange& change) { return change.event <= frame.event; });
  for (const auto oldest = at - std::min(kLookedBack, at - all.begin()); at != oldest;) {
    const lab::LogChange& change = *--at;
    MemberView& member = frame.members[static_cast<std::size_t>(change.node.value() - 1)];
    LogPast& past = member.past;
    const std::int64_t age_us = frame.time_us - change.time_us;
    if (change.is_loss()) {
      const bool waits_for_restart = member.process == Process::Crashed && change.kind != Kind::Overwritten;
      if (past.lost_us < 0 && (age_us < kGhostUs || waits_for_restart))
        add_ghosts(change, *frame.cluster, member);
    } else if (change.kind == Kind::ProbeRejected) {
      if (age_us < kRejectedProbeUs && past.probes.size() < kMaxProbes &&
          !has_caught_up(frame, member, change.last) && !has_new_leader_since(history, frame, change.event))
        past.probes.push_back({change.last, change.first});
    } else if (age_us < kNewSnapshotUs && !past.snapshot) {
      past.snapshot = change.kind;
    }
  }
}

}  // namespace raftarium::viz
