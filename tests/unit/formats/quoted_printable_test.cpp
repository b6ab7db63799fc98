#include "formats/quoted_printable.h"

#include "base/strings.h"
#include "support/test.h"

namespace raftarium::formats {

TEST_CASE("quoted-printable lines that end with = are joined") {
  EXPECT(decode_quoted_printable("Gr=C3=bc=\r\n=C3=9Fe \r\na= \t\nb\nc=20") == "Grüße\r\nab\nc ");
  EXPECT(decode_quoted_printable("a=3=\nDb") == "a=b");
}

TEST_CASE("invalid quoted-printable escapes stay") {
  EXPECT(base::unescape_bytes("a=b =-1 =4", '=') == "a=b =-1 =4");
  EXPECT(base::unescape_bytes("n%31=31", '%') == "n1=31");
}

}  // namespace raftarium::formats
