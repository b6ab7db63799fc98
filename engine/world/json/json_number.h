#pragma once
// The exact value of a JSON number. JSON has one type of number, so 1500, 1500.0 and 1.5e3 are the same. Private to
// json/.

#include <cstdint>
#include <optional>
#include <string_view>

namespace raftarium::json {

struct IntegerPart {
  std::uint64_t magnitude = 0;
  bool is_negative = false;
  bool has_fraction = false;  // a digit after the point is not 0
};

// Returns nullopt if the magnitude needs more than 64 bits. REQUIRES: `number` follows RFC 8259 §6.
std::optional<IntegerPart> integer_part(std::string_view number);

}  // namespace raftarium::json
