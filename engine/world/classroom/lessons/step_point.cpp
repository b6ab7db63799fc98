#include "classroom/lessons/step_point.h"

#include <algorithm>
#include <charconv>

namespace raftarium::lab {

std::optional<StepPoint> parse_step_point(std::string_view text, const Servers& servers) {
  // A name may contain brackets and dots.
  const std::size_t end =
      std::min(text.find_first_of("[.>", servers.names.length_at_start(text)), text.size());
  StepPoint point{servers.find(text.substr(0, end))};
  text.remove_prefix(end);
  if (text.starts_with('>')) point.to = servers.find(text.substr(1));
  const auto index_after = [&](char sign) {
    std::uint64_t number = 0;
    if (text.starts_with(sign))
      text.remove_prefix(static_cast<std::size_t>(
          std::from_chars(text.data() + 1, text.data() + text.size(), number).ptr - text.data()));
    return raft::Index(number);
  };
  point.is_value = text == ".value";
  point.first = index_after('[');
  point.last = std::max(point.first, index_after('-'));
  const bool is_whole =
      point.is_value || point.to != raft::kNone || text == (point.first.is_zero() ? "" : "]");
  return point.server != raft::kNone && is_whole ? std::optional(point) : std::nullopt;
}

}  // namespace raftarium::lab
