#pragma once
// How much a step tells. The step buttons and automatic speed go to the next one that tells something, and a link shows
// the last one.

#include <cstdint>
#include <optional>

#include "lab/timeline/timeline.h"

namespace raftarium::viz {

// Takes one step. Returns 0 if it is routine, such as a heartbeat that changes nothing, and more the more it tells.
int weigh_next_step(lab::Run& run, const lab::Journal& journal);
// The weights from which a step is more than an acknowledgement, and from which it is a violation.
inline constexpr int kNotableStep = 2;
inline constexpr int kViolatingStep = 5;

// The nearest event after or before the present one that is more than routine. Returns nullopt if there is none within
// a few thousand events.
std::optional<std::uint64_t> next_change(const lab::Timeline& timeline);
std::optional<std::uint64_t> previous_change(const lab::Timeline& timeline);

}  // namespace raftarium::viz
