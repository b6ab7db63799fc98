#pragma once
// EventCounter: the measure of all work that is done in parts or within a budget. A value of a megabyte, or a message
// with a thousand entries, takes the time and the memory of many heartbeats, so their bytes count as events too.

#include <cstddef>
#include <cstdint>
#include <utility>

#include "sim/world.h"

namespace raftarium::lab {

class EventCounter {
 public:
  explicit EventCounter(const sim::World& world)
      : steps_(world.steps()),
        entries_(world.message_counts().entries),
        requests_(world.requests().size()) {}

  // Returns the events since the last call. REQUIRES: the world has not gone back.
  std::uint64_t count(const sim::World& world) {
    constexpr std::uint64_t kBytesPerEvent = 256;
    constexpr std::uint64_t kBytesPerEntry = 64;  // not its sizeof, which differs in WebAssembly
    const std::uint64_t entries = world.message_counts().entries;
    std::uint64_t bytes = (entries - std::exchange(entries_, entries)) * kBytesPerEntry;
    for (; requests_ < world.requests().size(); ++requests_)
      bytes += world.requests()[requests_].command.value.size() * world.members().size();
    const std::uint64_t events =
        world.steps() - std::exchange(steps_, world.steps()) + bytes / kBytesPerEvent;
    total_ += events;
    return events;
  }
  std::uint64_t total() const { return total_; }

 private:
  std::uint64_t steps_;
  std::uint64_t entries_;
  std::size_t requests_;
  std::uint64_t total_ = 0;
};

}  // namespace raftarium::lab
