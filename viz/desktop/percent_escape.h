#pragma once

#include <string>
#include <string_view>

namespace raftarium::viz {

// "%0A" for a line feed.
inline std::string percent_escape(unsigned char byte) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  return {'%', kDigits[byte / 16U], kDigits[byte % 16U]};
}

}  // namespace raftarium::viz
