#pragma once
// EventBuffer: stores events and their texts in bounded memory. Similar events in a row are counted as one. Beyond a
// limit, the least important ones are dropped.

#include <cstddef>
#include <cstdint>
#include <map>
#include <tuple>

#include "logs/merge/collection.h"

namespace raftarium::logs {

class EventBuffer {
 public:
  static constexpr std::size_t kMaxEvents = std::size_t{1} << 20U;
  static constexpr std::size_t kMaxTextBytes = std::size_t{32} << 20U;
  static constexpr std::size_t kMaxQuoted = 300;  // bytes of one line

  explicit EventBuffer(Collection& found) : found_(found) {}

  // Completes the event from its line. Returns whether it has become the last of Collection::events.
  bool keep(Event event, const Record& record, const Reading& reading);

 private:
  using Like = std::tuple<std::uint32_t, Kind, Reason, Names::Id, Names::Id, Names::Id, bool>;

  bool count_in(Event& before, const Event& event) const;
  std::uint32_t keep_configuration(const Reading& reading);

  Collection& found_;
  std::map<Like, std::size_t> last_like_;
  std::map<Configuration, std::uint32_t> configurations_;
};

}  // namespace raftarium::logs
