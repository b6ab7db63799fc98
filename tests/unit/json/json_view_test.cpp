// JSON as a view into its text: checked by JsonView, and unchecked by JsonCursor.

#include "json/json_view.h"

#include <string>
#include <string_view>

#include "json/json_cursor.h"
#include "support/test.h"

namespace raftarium::json {

namespace {

// "name=value|" for each value that the cursor finds, "~" after a cut one, and "." if the closing bracket came.
std::string walked(std::string_view text) {
  JsonCursor cursor(text);
  std::string found;
  const bool is_closed = cursor.each([&](std::string_view name) {
    const JsonCursor::Value value = cursor.take_value();
    found.append(name).append("=").append(value.raw).append(value.is_cut ? "~" : "|");
    return !value.is_cut;
  });
  return is_closed ? found + '.' : found;
}

}  // namespace

TEST_CASE("a view finds fields and items, whatever white space is around them") {
  const JsonView view = view_of(" {\"a\" :\r\n1\n, \"b\":[true\t,\"]\",{\"c\":\"}\\\\\"},2], \"d\":{}}\n");
  EXPECT(view["a"].raw() == "1");
  const auto items = view["b"].fields();
  REQUIRE(items.size() == 4);
  EXPECT(items[0].value.is_true());
  EXPECT(items[1].value.text() == "]");
  EXPECT(items[2].value["c"].text() == "}\\");
  EXPECT(items[3].value.raw() == "2");
  EXPECT(view["d"].is_object());
  EXPECT(view["d"].fields().empty());
  EXPECT(view["e"].is_missing());
  EXPECT(view["a"].fields().empty());
}

TEST_CASE("a view refuses what is not JSON, and names the column") {
  const auto why = [](std::string_view text) { return JsonView::parse(text).error().message; };
  EXPECT(why(R"({"a":1,})") == "column 8: expected a name in double quotes");
  EXPECT(why(R"({"a":yes})") == "column 6: expected a value");
  EXPECT(why(R"("\x41")") == "column 3: expected an escape of JSON");
  EXPECT(why(R"("\u12")") == "column 3: expected an escape of JSON");
  EXPECT(why("1 2") == "column 3: expected the end of the line");
  EXPECT(why(std::string(65, '[')) == "column 65: expected at most 64 levels");
}

TEST_CASE("a cursor reads what there is of a cut or invalid text") {
  EXPECT(walked(R"({"a":1,"b":"x"} and more)") == R"(a=1|b="x"|.)");
  EXPECT(walked(R"({"a":map[x],"b":NaN})") == "a=map[x]|b=NaN|.");
  EXPECT(walked(R"({"a":1,"b":"cut he)") == R"(a=1|b="cut he~)");
  EXPECT(walked(R"({"a":[1,{"b":)") == R"(a=[1,{"b":~)");
  EXPECT(walked(R"({"a":12)") == "a=12~");
  EXPECT(walked(R"({"a":1,"b)") == "a=1|");
  EXPECT(walked(R"({"a" 1})").empty());
}

TEST_CASE("escapes become their characters") {
  EXPECT(unescaped(R"(a\"\\\/\b\f\n\r\t)") == "a\"\\/\b\f\n\r\t");
  EXPECT(unescaped(R"(\u00e9\uD83D\ude00)") == "é😀");
  EXPECT(unescaped(R"(\ud83d\u0041\ude00)") == "\uFFFDA\uFFFD");
  EXPECT(unescaped(R"(\q\u12\)") == "qu12\\");
}

}  // namespace raftarium::json
