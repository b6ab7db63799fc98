#include "base/strings.h"

#include <limits>

#include "support/test.h"

namespace raftarium::base {

TEST_CASE("Trimming removes only the ends") {
  EXPECT(trimmed(" \ta b\r\n") == "a b");
  EXPECT(trimmed(" \n").empty());
  EXPECT(trimmed("|a|b\n|", "|") == "a|b\n");
  EXPECT(trimmed("||", "|").empty());
  EXPECT(without_byte_order_mark("\xef\xbb\xbfx") == "x");
  EXPECT(without_byte_order_mark("\xef\xbb") == "\xef\xbb");
}

TEST_CASE("Only one thing is singular") {
  EXPECT(counted(0, "run") == "0 runs");
  EXPECT(counted(1, "entry", "entries") == "1 entry");
  EXPECT(counted(2, "entry", "entries") == "2 entries");
}

TEST_CASE("Decimals keep their sign and their leading zeros") {
  EXPECT(fixed_decimal(0, 3) == "0.000");
  EXPECT(fixed_decimal(-50, 3) == "-0.050");
  EXPECT(exact_decimal(-50, 3) == "-0.05");
  EXPECT(exact_decimal(0, 3) == "0");
  EXPECT(exact_decimal(std::numeric_limits<std::int64_t>::min(), 6) == "-9223372036854.775808");
}

TEST_CASE("Every percent escape is read back, and a broken one stays") {
  for (unsigned byte = 0; byte < 256; ++byte) {
    const std::string escape = percent_escape(static_cast<unsigned char>(byte));
    EXPECT(unescape_bytes(escape, '%') == std::string(1, static_cast<char>(byte)));
  }
  EXPECT(unescape_bytes("%2f%%zz%4", '%') == "/%%zz%4");
}

}  // namespace raftarium::base
