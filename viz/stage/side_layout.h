#pragma once
// A partition: each side gets a box of its own, with its servers in a small ring or in a line. Pure.

#include <vector>

#include "viz/stage/site_layout.h"

namespace raftarium::viz {

// `side[i]` is the side of server i, and the result has its seat at the same index. The boxes are in the order of the
// sides, `gap` px apart, and below the room's buttons. The radius is 0 if the plates do not fit.
// REQUIRES: sides are numbered from 0, and none is empty.
SiteLayout lay_out_sides(const RingRoom& room, const std::vector<int>& side, float gap);

// The lines in the middle of the gaps between neighbouring boxes.
std::vector<Border> borders_between(const std::vector<Rect>& boxes, float gap);

}  // namespace raftarium::viz
