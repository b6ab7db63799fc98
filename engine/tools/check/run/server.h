#pragma once
// Server: a foreign process with its clock and its disk, and what it has told.

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "check/record/reported_event.h"
#include "check/run/process.h"
#include "sim/streams.h"

namespace raftarium::check {

// A server's own time. It goes on while the server is paused or down.
class Clock {
 public:
  TimeUs at(TimeUs now_us) const { return base_us_ + (now_us - since_us_) * rate_ppm_ / kMillion; }
  // The first time at which it shows `own_us`. Returns nullopt if it stands still.
  std::optional<TimeUs> when(TimeUs own_us) const {
    if (rate_ppm_ == 0) return std::nullopt;
    return since_us_ + ((own_us - base_us_) * kMillion + rate_ppm_ - 1) / rate_ppm_;
  }
  std::int64_t drift_ppm() const { return rate_ppm_ - kMillion; }
  void set_drift(TimeUs now_us, std::int64_t drift_ppm) {
    base_us_ = at(now_us);
    since_us_ = now_us;
    rate_ppm_ = kMillion + drift_ppm;
  }
  void jump(TimeUs by_us) { base_us_ += by_us; }

 private:
  static constexpr std::int64_t kMillion = 1'000'000;
  TimeUs base_us_ = 0;
  TimeUs since_us_ = 0;
  std::int64_t rate_ppm_ = kMillion;
};

struct Server {
  enum class State : std::uint8_t { Starting, Running, Paused, Crashed };

  NodeId id{};
  std::string name{};
  sim::Stream sync_stream{};
  sim::Stream crash_stream{};
  State state = State::Crashed;
  std::unique_ptr<Process> process{};
  std::uint64_t life = 0;             // counts its starts
  std::uint64_t printed = 0;          // lines of this process
  std::size_t last_input = 0;         // index of that line in the recording
  std::vector<std::uint64_t> held{};  // messages that arrived during a pause

  Clock clock{};
  std::uint64_t ticks = 0;          // the msg_id of the last one
  std::optional<TimeUs> wake_us{};  // of the next tick without a message

  sim::DiskSettings disk{};
  TimeUs disk_free_us = 0;                     // saves end in their order
  std::map<std::string, std::string> saved{};  // the values are JSON
  std::size_t saved_bytes = 0;

  ObservedState observed{};
  std::set<NodeId> heard{};  // since it last became a candidate

  bool runs() const { return state == State::Running; }
};

}  // namespace raftarium::check
