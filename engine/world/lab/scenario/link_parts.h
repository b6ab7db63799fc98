#pragma once
// Splits a link into its query and its fragment. link.h has the format of fragments.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace raftarium::lab {

// The parts of a link, which may be a whole address: the text between "?" and "#", and from "#" on.
struct LinkParts {
  std::string query;
  std::string fragment;

  bool has(std::string_view name) const;
  std::string value(std::string_view name) const;  // empty if the query does not have it
  base::Result<std::int64_t> time_us() const;      // the value of "t", or 0
};
LinkParts parts_of_link(std::string_view link);
// Web servers refuse long addresses, but never see the fragment. So long parts of the query go there, after "#q=".
// parts_of_link() puts them back.
std::string with_short_query(const std::string& link);
// Returns whether this is a link, even one with mistakes, and not the content or name of a file.
bool is_any_link(std::string_view text);
// Sentences for a link that may be too long for an LMS once the page's address is added. Otherwise empty.
std::string length_warning(std::string_view link);

}  // namespace raftarium::lab
