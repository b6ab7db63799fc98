#pragma once
// Recognises formats that people provide where JSON is expected, so that one error can name the format. Private to
// json/.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::json {

struct OtherFormat {
  std::size_t offset = 0;  // where it shows
  std::string error;       // "expected JSON, got YAML; ..."
};

// Archives, documents and images, by their first bytes.
std::optional<OtherFormat> binary_format(std::string_view bytes);
// YAML, TOML, XML and others. JSON with mistakes or with prose around it is none of them. REQUIRES: `text` is UTF-8,
// and not valid JSON.
std::optional<OtherFormat> text_format(std::string_view text);

}  // namespace raftarium::json
