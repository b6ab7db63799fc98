// Finds leaders whose process was paused and then continued, as their own logs show.

#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

struct Stalls {
  std::vector<Outage> all;
  SpanIndex index;
};

void add_stall(Stalls& found, MemberId member, TimeUs from_us, TimeUs until_us, Lines signs) {
  const auto same = [&](const Outage& other) {
    return other.has(member) && touches(other, from_us - kSecondUs + 1, until_us - 1);
  };
  if (any_of(found.index.find(found.all, from_us - kSecondUs + 1, until_us - 1), same)) return;
  found.all.push_back({Outage::Kind::StoodStill, {member}, from_us, until_us, std::move(signs), true});
  found.index.add(found.all.back());
}

// Whether the member reports a sync that lasted from before its successor's election until it continued.
bool waited_for_disk(const History& history, const Event& elected, const Event& again) {
  return any_of(history.slow_syncs(again.time_us - kSecondUs, again.time_us + kSecondUs),
                [&](const Event* sync) {
                  return sync->self == again.self && sync->time_us - sync->duration_us <= elected.time_us;
                });
}

// Finds leaders that sent heartbeats far too late although their disk was not slow.
void find_late_heartbeats(const History& history, Stalls& found) {
  const TimeUs timeout_us = history.timeout_us();
  for (const Event& event : history.events()) {
    if (!event.is(Kind::LateHeartbeat) || event.duration_us < timeout_us / 5) continue;
    const TimeUs from_us = event.time_us - event.duration_us - history.process(event).heartbeat_us;
    const bool slow_disk =
        any_of(history.between(from_us, event.time_us + kSecondUs + kGapUs), [&](const Event& sync) {
          return sync.is(Kind::SlowSync) && sync.self == event.self &&
                 sync.time_us - sync.duration_us <= event.time_us + kSecondUs;
        });
    // etcd reports only syncs of a second or more, so a short delay may well come from the disk.
    const bool missed =
        event.duration_us >= 2 * timeout_us || any_of(history.between(from_us, event.time_us), seeks_votes);
    if (!slow_disk && (missed || is_generic(event.dialect)))
      add_stall(found, event.self, from_us, event.time_us, {&event});
  }
}

// A running leader hears of its successor at once. A leader that is cut off soon loses its majority. If neither
// happened, and it learns of its successor much later, it was paused, unless it waited for its disk.
void find_silent_leaders(const History& history, Stalls& found) {
  struct Speech {
    bool leads = false;
    const Event* last = nullptr;
    const Event* pause = nullptr;   // the last line before a burst that includes `last`
    const Event* before = nullptr;  // the last line before its silence
    TimeUs again_us = 0;            // when it continued to write
  };
  const TimeUs timeout_us = history.timeout_us();
  std::vector<Speech> all(history.members().size());
  const Event* elected = nullptr;
  for (const Event& event : history.events()) {
    const MemberId member = event.self;
    const auto add = [&](const Event* before) {
      if (waited_for_disk(history, *elected, event)) return;
      // The elections of hashicorp/raft may take several rounds. The first candidate shows when the leader was missed.
      const Event* missed = first_of(std::span<const Event>(before, elected), [&](const Event& other) {
        return other.is(Kind::TimedOut) && other.self != member && is_hashicorp(event);
      });
      const TimeUs from_us = (missed == nullptr ? elected : missed)->time_us - timeout_us * 3 / 2;
      add_stall(found, member, std::max(before->time_us, from_us), event.time_us, {elected, &event});
    };
    Speech& self = all[member];
    const TimeUs silent_us = self.last == nullptr ? 0 : event.time_us - self.last->time_us;
    if (silent_us > kAwakeUs) self.pause = self.last;
    if (silent_us > 2 * timeout_us) {
      self.before = self.last;
      self.again_us = event.time_us;
    }
    self.last = &event;
    if (self.leads && elected != nullptr) {
      const bool awake = self.before != nullptr && event.time_us - self.again_us < kAwakeUs;
      if (event.is(Kind::HigherTerm) && awake && elected > self.before &&
          self.again_us - elected->time_us > timeout_us)
        add(self.before);
      // In hashicorp/raft, a running leader steps down long before others miss it.
      const bool late =
          self.pause != nullptr && elected > self.pause && event.time_us - elected->time_us > kAwakeUs;
      if (event.is(Kind::NoQuorum) && is_hashicorp(event) && late) add(self.pause);
    }
    if (event.is(Kind::Leader)) elected = &event;
    self.leads = event.is(Kind::Leader) || (self.leads && !event.is(Kind::Follower, Kind::NoQuorum));
  }
}

}  // namespace

std::vector<Outage> find_stalls(const History& history) {
  Stalls found;
  find_late_heartbeats(history, found);
  find_silent_leaders(history, found);
  return std::move(found.all);
}

}  // namespace raftarium::logs
