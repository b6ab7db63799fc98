#pragma once
// Reads JSON (RFC 8259) with nlohmann_json, and notes the position of each value. Use it through JsonText.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "json/limits.h"

namespace raftarium::json {

// Positions of a field's name and of its value. Both are the same for values without a name.
struct JsonPlace {
  std::size_t name = 0;
  std::size_t value = 0;
};
// By place_key() of json_path.h. The root's key is empty.
using JsonPlaces = std::map<std::string, JsonPlace, std::less<>>;

struct SyntaxError {
  std::size_t offset = 0;
  std::string what;
};

// Stops at the first error. A field that is there twice is one. REQUIRES: `text` is UTF-8.
std::optional<SyntaxError> read_json(std::string_view text, nlohmann::json& root, JsonPlaces& places);

}  // namespace raftarium::json
