#pragma once
// Where a line of text may break.

#include <cstddef>
#include <string_view>

namespace raftarium::viz {

// True at a space, and between ideographs. A number stays with its unit ("1.37 s") and with its noun ("term 3").
// REQUIRES: at < text.size()
bool may_break_line(std::string_view text, std::size_t at);

}  // namespace raftarium::viz
