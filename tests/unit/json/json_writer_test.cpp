#include "json/json_writer.h"

#include <limits>
#include <string>

#include "json/json_view.h"
#include "support/test.h"

namespace raftarium::json {

TEST_CASE("a quoted string is read back unchanged") {
  std::string text = "é😀";
  for (char c = 0; c < 127; ++c) text += c;
  EXPECT(view_of(json::quoted(text)).text() == text);
  EXPECT(json::quoted("a\"\\\n") == R"("a\"\\\u000a")");
}

TEST_CASE("the writer's output is valid JSON even if its input has no form in JSON") {
  JsonWriter writer;
  writer.open('{')
      .field("a\xff", "\xe2\x80")
      .field("b", std::numeric_limits<double>::infinity())
      .close('}');
  EXPECT(writer.text() == "{\"a\uFFFD\":\"\uFFFD\uFFFD\",\"b\":null}");
}

}  // namespace raftarium::json
