#pragma once
// Paths in a JSON document, such as "list[1].deep". Each step is a field's name, or an index such as "[1]".

#include <cstddef>
#include <string>
#include <string_view>

#include "base/encoding.h"

namespace raftarium::json {

// A value's key in JsonPlaces: the offset of the object or array around it, and the last step of its path. Whole paths
// would repeat a long name once for each value below it.
inline std::string place_key(std::size_t container_offset, std::string_view step) {
  return std::to_string(container_offset).append(":").append(step);
}

// A field's name as a message shows it.
inline std::string abbreviated_name(std::string_view name) {
  constexpr std::size_t kMaxBytes = 64;
  return std::string(base::beginning(name, kMaxBytes)) + (name.size() > kMaxBytes ? "…" : "");
}

}  // namespace raftarium::json
