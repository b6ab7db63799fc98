#pragma once
// The view in a link: the open tab and the selection, as parts of its query: "tab=disk&server=S3". Defaults are left
// out to keep links short.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "viz/actions/selection.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

std::string view_in_link(const Selection& selection);
// The same after the scenario version and the time: "v=8&t=1200000&paused&tab=disk".
std::string moment_in_link(int version, std::int64_t time_us, bool playing, const Selection& selection);

// Applies the parts that describe the view, and ignores others. Invalid values change nothing; the error names them.
base::Status look_as_linked(std::string_view query, const Frame& frame, Selection& selection);

// The parts of a link, which may be a whole address: the text between "?" and "#", and from "#" on.
struct LinkParts {
  std::string query;
  std::string fragment;

  bool has(std::string_view name) const;
  std::string value(std::string_view name) const;  // empty if the query does not have it
  base::Result<std::int64_t> time_us() const;      // the value of "t", or 0
};
LinkParts parts_of_link(std::string_view link);
// Reads a whole number of at least 1. Returns nullopt if the text is anything else.
std::optional<std::uint64_t> number_in(std::string_view text);
// Returns whether this is a link, even one with mistakes, and not the content or name of a file.
bool is_any_link(std::string_view text);

}  // namespace raftarium::viz
