#include "viz/frame/origin.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/telling/message_words.h"

namespace raftarium::viz {
namespace {

using ValueKind = ServerValue::Kind;

// Equal readings mean that the value has not been set in between.
struct ValueReading {
  std::array<std::uint64_t, 3> numbers{};
  raft::ConfState configuration{};
  bool exists = true;
  friend bool operator==(const ValueReading&, const ValueReading&) = default;
};

ValueReading peer_reading(const raft::Status& status, const ServerValue& value) {
  for (const raft::ProgressView& peer : status.progress) {
    if (peer.id != value.peer) continue;
    return {{status.hard_state.term.value(), value.kind == ValueKind::Match ? peer.match.value()
                                             : value.kind == ValueKind::Next
                                                 ? peer.next.value()
                                                 : static_cast<std::uint64_t>(peer.state)}};
  }
  return {.exists = false};
}

ValueReading reading_of(const sim::World& world, const ServerValue& value) {
  // The server may have been added later.
  if (value.server.value() > world.members().size()) return {.exists = false};
  const member::Member& member = world.member(value.server);
  if (value.kind == ValueKind::Key) {
    const kv::KeyValue* pair = member.running() ? member.store().find(value.key) : nullptr;
    return {{pair == nullptr ? 0 : static_cast<std::uint64_t>(pair->mod_revision)}};
  }
  raft::Status status = member.status();
  const std::uint64_t term = status.hard_state.term.value();
  const raft::Role role = status.soft_state.role;
  switch (value.kind) {
    case ValueKind::Role: {
      // The inspector shows "paused" and "crashed" instead of the role.
      const sim::ProcessState process = world.process(value.server);
      return {{static_cast<std::uint64_t>(process), static_cast<std::uint64_t>(role),
               role == raft::Role::Follower ? 0 : term}};
    }
    case ValueKind::Term:
      return {{term}};
    case ValueKind::Vote:
      return {{term, status.hard_state.vote.value()}};
    case ValueKind::Leader:
      return {{status.soft_state.leader == raft::kNone ? 0 : term, status.soft_state.leader.value()}};
    case ValueKind::LastIndex:
      return {{status.last_index.value(), status.last_term.value()}};
    case ValueKind::Commit:
      return {{status.hard_state.commit.value()}};
    case ValueKind::Applied:
      return {{status.applied.value()}};
    case ValueKind::Configuration:
      return {{}, std::move(status.conf_state)};
    default:
      return peer_reading(status, value);
  }
}

}  // namespace

std::string in_words(const ServerValue& value, const sim::Names& names) {
  static constexpr std::array kValueNames = {"role",       "currentTerm", "votedFor",    "leader",
                                             "last index", "commitIndex", "lastApplied", "configuration",
                                             "progress",   "matchIndex",  "nextIndex",   "key "};
  static_assert(kValueNames.size() == static_cast<std::size_t>(ValueKind::Key) + 1);
  std::string words = names.of(value.server) + "'s " + kValueNames.at(static_cast<std::size_t>(value.kind));
  if (value.peer != raft::kNone) words += " for " + names.of(value.peer);
  constexpr std::size_t kMaxKeyBytes = 40;
  return words.append(base::beginning(value.key, kMaxKeyBytes));
}

void seek_origin(lab::Timeline& timeline, const ServerValue& value) {
  const ValueReading now = reading_of(timeline.world(), value);
  // A value can return to an earlier content, so bisection would miss changes. This replays ever longer stretches,
  // the newest first.
  std::uint64_t stretch = 256;
  for (std::uint64_t end = timeline.event_count(); end > 0; stretch *= 4) {
    const std::uint64_t begin = end - std::min(end, stretch);
    std::uint64_t origin = 0;
    timeline.seek_event(begin);
    for (std::uint64_t event = begin; event < end; timeline.seek_event(++event)) {
      if (reading_of(timeline.world(), value) != now) origin = event + 1;
    }
    if (origin != 0) return timeline.seek_event(origin);
    end = begin;
  }
  timeline.seek_event(0);
}

std::string origin_in_words(const lab::Timeline& timeline, const ServerValue& value) {
  const sim::Names& names = timeline.world().config().names;
  const std::string subject = in_words(value, names);
  if (timeline.event_count() == 0) return subject + " has not changed since the start.";
  for (const sim::Event& event : timeline.world().events()) {
    if (event.kind == sim::Event::Kind::Delivered && event.node == value.server)
      return base::text(subject, " was set here, on ", lab::paper_name(event.message_type), " from ",
                        names.of(event.peer), ".");
  }
  return subject + " was set here.";
}

}  // namespace raftarium::viz
