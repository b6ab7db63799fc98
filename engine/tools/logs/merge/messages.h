#pragma once
// Messages: pairs each message that a member sent with its arrival at another one, if both logs mention it. No message
// can arrive before it is sent, so the pairs show differences between clocks. Private to logs/.

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "logs/merge/collection.h"

namespace raftarium::logs {

// An election and a follower that recognises the leader also count as a message.
struct Message {
  Event* sent = nullptr;
  Event* received = nullptr;
};
std::vector<Message> find_messages(Collection& found);

// Limits how far the clock of `first` is ahead of that of `second`.
struct Bounds {
  std::optional<TimeUs> least;
  std::optional<TimeUs> most;
  std::size_t messages = 0;

  // Adds a message between `first` and `second`, in either direction.
  void add(const Event& sent, const Event& received, bool to_second);
  void narrow(const Bounds& by);
  bool contains(TimeUs us) const { return least.value_or(us) <= us && us <= most.value_or(us); }
  // Returns the difference nearest to 0 within the limits.
  TimeUs nearest_us() const;
  TimeUs middle_us() const { return *least + (*most - *least) / 2; }  // REQUIRES: both limits
  // By how much the limits contradict each other. 0 if they do not.
  TimeUs contradiction_us() const { return least && most ? std::max<TimeUs>(0, *least - *most) : 0; }
};
inline Bounds exactly(TimeUs us) { return {us, us}; }
Bounds operator+(const Bounds& a, const Bounds& b);
Bounds operator-(const Bounds& bounds);

// The limits for the clocks of each pair of members, with the lower index first.
using Meetings = std::map<std::pair<MemberId, MemberId>, Bounds>;
Meetings meetings_in(const std::vector<Message>& messages);
// Returns how far the clock of `first` is ahead, whichever index is lower.
inline Bounds between(const Meetings& meetings, MemberId first, MemberId second) {
  const auto found = meetings.find({std::min(first, second), std::max(first, second)});
  return found == meetings.end() ? Bounds() : first < second ? found->second : -found->second;
}

}  // namespace raftarium::logs
