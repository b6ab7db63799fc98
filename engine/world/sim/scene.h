#pragma once
// Scene: the parts of a world that everything in it shares: members, time, randomness, the agenda and the events.
//
// A world is a scene and passes itself to its parts (Traffic, Clients) for the length of a call. They keep no
// reference to it, so a world can be copied and moved.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/agenda.h"
#include "sim/checkers.h"
#include "sim/event.h"
#include "sim/faults.h"
#include "sim/old_versions/wording.h"
#include "sim/replica.h"
#include "sim/streams.h"
#include "sim/world_config.h"

namespace raftarium::sim {

class Scene {
 public:
  const WorldConfig& config() const { return config_; }
  TimeUs now_us() const { return now_us_; }
  // Number of the current moment; 0: before the first.
  std::uint64_t moment() const { return steps_ == 0 ? 0 : moments_ + 1; }
  // The draws for the next occasion of `stream`.
  Dice random(Stream& stream) { return randomness_.next(stream); }
  // The time of one sync on the disk of `replica`.
  TimeUs draw_sync_us(const Replica& replica, Stream& stream) {
    if (replica.sync_tail.is_set()) return draw(replica.sync_tail, random(stream).generator());
    const DiskSettings& disk = replica.disk;
    return disk.sync_min_us + (disk.sync_mean_us > 0 ? random(stream).exponential(disk.sync_mean_us) : 0);
  }
  const Wording& wording() const { return wording_; }

  std::size_t size() const { return replicas_.size(); }  // number of members
  bool is_member(raft::NodeId node) const { return !node.is_zero() && node.value() <= replicas_.size(); }
  // REQUIRES: is_member(node).
  const Replica& replica(raft::NodeId node) const { return replicas_[node.value() - 1]; }

  // Adds to the agenda. A time in the past becomes now.
  void push(TimeUs time_us, Due::Kind kind, std::uint64_t subject, std::uint64_t number = 0) {
    agenda_.add(std::max(time_us, now_us_), kind, subject, number);
  }
  // Adds an event at the current time, in the term of `node` if it runs. The caller fills in the rest.
  Event& tell(Event::Kind kind, raft::NodeId node, raft::NodeId peer = raft::kNone) {
    Event& event = events_.emplace_back(kind, node, peer);
    event.time_us = now_us_;
    if (is_member(node) && replica(node).member().running())
      event.term = replica(node).member().node().term();
    return event;
  }
  void count(Fault fault) { faults_.add(fault); }
  // Returns null if checking is off.
  Checkers* checkers() { return checking_ ? &checkers_ : nullptr; }

 protected:
  // `first`: the entry that every log starts from.
  Scene(const WorldConfig& config, std::vector<Replica> replicas, raft::EntryId first)
      : config_(config),
        wording_(config),
        randomness_(config.seed, config.has("separate_streams")),
        replicas_(std::move(replicas)),
        checkers_(config.members, first, config.fixes(), wording_) {}

  WorldConfig config_;
  Wording wording_;
  Randomness randomness_;
  std::vector<Replica> replicas_;  // by member
  Checkers checkers_;
  bool checking_ = true;
  FaultCounts faults_;
  Agenda agenda_;
  TimeUs now_us_ = 0;
  std::uint64_t steps_ = 0;
  std::uint64_t moments_ = 0;
  std::vector<Event> events_;  // of the last step or command
};

}  // namespace raftarium::sim
