#pragma once
// Finds where a run's violations show: in which log, which value, which reply.

#include <string>
#include <string_view>
#include <vector>

#include "viz/frame/frame.h"

namespace raftarium::viz {

// Harm::how of committed entries without which a server has become the leader.
inline constexpr std::string_view kMissing = "missing";

inline constexpr std::size_t kMaxLost = 10;  // entries in Harm::lost

// Sets MemberView::harm. REQUIRES: the frame has the members of the timeline's present moment.
void add_harm(const lab::Timeline& timeline, const std::vector<sim::Violation>& violations, Frame& frame);

// A write to the read's key that was acknowledged before the read was sent, but that its answer lacks: "x=6". Empty if
// there is none.
std::string missed_write(const sim::World& world, const sim::Request& read);

}  // namespace raftarium::viz
