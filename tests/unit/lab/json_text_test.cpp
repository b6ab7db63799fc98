#include "json/json_text.h"

#include <string>
#include <utility>
#include <vector>

#include "support/test.h"

namespace raftarium::lab {
namespace {

std::string json_complaint(std::string_view text) {
  const auto parsed = json::JsonText::read("a.json", text);
  return parsed.ok() ? "" : parsed.error().message;
}

TEST_CASE("an error names the line and column of the value it is about") {
  const auto text = json::JsonText::read("a.json", "{\n  \"list\": [\n    1,\n    {\"deep\": 2}\n  ]\n}");
  REQUIRE(text.ok());
  EXPECT(text->error("list[1].deep", "wrong").message == "a.json:4:14: list[1].deep: wrong");
  EXPECT(text->error("list", "wrong").message == "a.json:2:11: list: wrong");
  EXPECT(text->error("", "wrong").message == "a.json:1:1: wrong");
}

TEST_CASE("a missing field is reported at the object that lacks it") {
  const auto text = json::JsonText::read("a.json", "{\n\n\"list\": [\n{}\n]}");
  REQUIRE(text.ok());
  EXPECT(text->error("list[0].absent", "wrong").message == "a.json:4:1: list[0].absent: wrong");
}

TEST_CASE("strings with quotes, brackets and escapes do not confuse the lines") {
  const auto text =
      json::JsonText::read("a.json", "{\"a\": \"\\\"}],{[\\\\\",\n\"b\": \"\\n\",\n\"c\": [\"]\"]}");
  REQUIRE(text.ok());
  EXPECT(text->error("b", "x").message == "a.json:2:6: b: x");
  EXPECT(text->error("c[0]", "x").message == "a.json:3:7: c[0]: x");
}

TEST_CASE("invalid JSON is reported with its position, the text found and the text expected") {
  const std::vector<std::pair<std::string, std::string>> kWrong{
      {"{\n\"a\": 1,\n}", "a.json:2:7: expected no comma before the closing \"}\""},
      {"[1,, 2]", R"(a.json:1:4: expected a value, such as 5, true or "a string", got ",")"},
      {"{\"a\": 1 // lucky\n}", "a.json:1:9: JSON has no comments: remove this one"},
      {"{\"a\": /* x */ 1}", "a.json:1:7: JSON has no comments: remove this one"},
      {"{“a”: 1}", "a.json:1:2: expected straight double quotes (\"), got \"“\" (U+201C)"},
      {"{'a': 'it's'}", R"(a.json:1:2: expected straight double quotes ("), got "'")"},
      {"{\"a\": True}", R"(a.json:1:7: expected a value, such as 5, true or "a string", got "True")"},
      {"{\"a\": truer}", R"(a.json:1:11: expected "," or "}", got "r")"},
      {"{\"é\": 1,000, \"b\": 2}", R"(a.json:1:9: expected a name in double quotes, got "000")"},
      {"[007]", R"(a.json:1:3: expected "," or "]", got "07")"},
      {"[1-2]", R"(a.json:1:3: expected "," or "]", got "-")"},
      {"[1.]", R"(a.json:1:2: expected a value, such as 5, true or "a string", got "1.")"},
      {"[+5]", R"(a.json:1:2: expected a value, such as 5, true or "a string", got "+")"},
      {"[1e999]", "a.json:1:2: expected a smaller number, got 1e999"},
      {"{\"a\": 1\n\"b\": 2}", R"(a.json:2:1: expected "," or "}", got a quote ("))"},
      {"{\"a\": 1; \"b\": 2}", R"(a.json:1:8: expected "," or "}", got ";")"},
      {"{\"a\" = 1}", R"(a.json:1:6: expected ":", got "=")"},
      {"{\"a\": }", R"(a.json:1:7: expected a value, such as 5, true or "a string", got "}")"},
      {"{a: 1}", R"(a.json:1:2: expected a name in double quotes, got "a")"},
      {"{} {}", R"(a.json:1:4: expected the end of the text, got "{")"},
      {std::string("{}\0x", 4), R"(a.json:1:3: expected the end of the text, got "␀" (U+0000))"},
      {"Look: {}", R"(a.json:1:1: expected JSON, which begins with "{", got "Look")"},
      {"{}\nThanks", "a.json:2:1: expected the end of the text, got \"Thanks\""},
      {"{\n \"a\": [1, 2\n}", R"(a.json:3:1: expected "," or "]", got "}")"},
      {"{\n\"a\"", R"(a.json:2:4: expected ":", got the end of the text)"},
      {"[\"x", "a.json:1:2: this string is never closed: expected a quote (\"), got the end of the text"},
      {"[1, 2", "a.json:1:1: this \"[\" is never closed: expected \"]\""},
      {"{\"a\": \"x\n}",
       "a.json:1:7: this string is never closed: expected a quote (\") before the end of the line"},
      {"{\"a\": \"x, \"b\": 1}", R"(a.json:1:12: expected "," or "}", got "b")"},
      {"[\"C:\\data\"]", R"(a.json:1:5: expected an escape such as \\ or \u00e9 in a string, got \d)"},
      {"[\"\\udc00\"]", R"(a.json:1:3: expected an escape such as \\ or \u00e9 in a string, got \udc00)"},
      {"[\"a\tb\"]", R"(a.json:1:4: expected an escape such as \t in a string, got "␉" (U+0009))"},
      {"[\u00a01]",
       "a.json:1:2: expected a value, such as 5, true or \"a string\", got \"\u00a0\" (U+00A0)"},
      {"", "a.json:1:1: expected JSON, got an empty text"},
      {"[\xe9]",
       "a.json:1:2: expected UTF-8, got the byte 0xe9; save the file as UTF-8, not in a code page such as "
       "Windows-1252"},
  };
  for (const auto& [one, told] : kWrong) {
    const auto& text = one;  // structured bindings cannot be captured
    CAPTURE(text);
    EXPECT(json_complaint(text) == told);
  }
}

TEST_CASE("errors are reported in order, up to twenty, and one that repeats does not hide the others") {
  const auto text = json::JsonText::read("a.json", "[" + std::string(100, '\n') + "]");
  json::Mistakes different;
  json::Mistakes alike;
  for (std::size_t at = 25; at > 0; --at) {
    different.add(at, std::to_string(at));
    alike.add(at, at == 25 ? "other" : "same");
  }
  const std::string told = text->error(different).message;
  EXPECT((told.starts_with("a.json:1:2: 1\n") && told.ends_with(": 20\na.json: and 5 more")));
  EXPECT(
      text->error(alike).message.ends_with("a.json:3:1: same (and 21 more like it)\na.json:25:1: other"));
}

TEST_CASE("quoted texts cannot send control characters to a terminal") {
  const std::string told = json_complaint("{\"a\": \x1b[31m}");
  EXPECT(told.find('\x1b') == std::string::npos);
  EXPECT(told.find("got \"␛\" (U+001B)") != std::string::npos);
}

TEST_CASE("valid JSON is read like by any other parser") {
  for (const char* text :
       {"5", "\"x\"", "null", "[]", "{}", " [1, -2.505e+2, 0, -0, 18446744073709551615, true] ",
        "[-9223372036854775808, -9223372036854775809, 18446744073709551616, 0.1, 1e-400, 1E-3]",
        "[3.141592653589793, 0.000125, 1e22, 12.5E-3, 1000000000000000000000000, 1e-1000000000000]",
        "{\"a\\u00e9\\ud83d\\ude00\\n\\/\": [[{}], \"\\\\\"], \"\": false}"}) {
    CAPTURE(text);
    const auto parsed = json::JsonText::read("a.json", text);
    REQUIRE_MESSAGE(parsed.ok(), parsed.error().message);
    EXPECT(parsed->root() == nlohmann::json::parse(text));
    EXPECT(parsed->root().dump() == nlohmann::json::parse(text).dump());
  }
}

TEST_CASE("a duplicate field is refused") {
  EXPECT(json_complaint("{\"a\": 1, \"a\": 2}") == "a.json:1:10: a: this field is there twice");
  EXPECT(json_complaint("{\"a\": [\n{\"b\": 1,\n\"c\": 1,\n\"b\": 2}]}") ==
         "a.json:4:1: a[0].b: this field is there twice");
  EXPECT(json_complaint("{\"a\": 1, \"\\u0061\": 2}") == "a.json:1:10: a: this field is there twice");
  EXPECT(json_complaint("{\"a\": {\"b\": 1}, \"b\": 2}").empty());
}

TEST_CASE("depth, size and number of values are limited") {
  EXPECT(json_complaint(std::string(json::kMaxJsonDepth, '[') + std::string(json::kMaxJsonDepth, ']'))
             .empty());
  EXPECT(
      json_complaint(std::string(json::kMaxJsonDepth + 1, '[') + std::string(json::kMaxJsonDepth + 1, ']'))
          .find("32 levels") != std::string::npos);
  // Deep enough to overflow the stack of a recursive parser.
  EXPECT_FALSE(json_complaint(std::string(500'000, '[')).empty());
  EXPECT(json_complaint("\"" + std::string(json::kMaxJsonBytes, 'a') + "\"").find("bytes") !=
         std::string::npos);
  std::string many = "[0";
  for (std::size_t i = 0; i < json::kMaxJsonValues; ++i) many += ",0";
  EXPECT(json_complaint(many + "]").find("values") != std::string::npos);
}

TEST_CASE("every truncated document is refused without reading beyond its end") {
  const std::string whole = "{\"a\": [1, true, null, \"x\\u00e9\"], \"b\": {\"c\": -1.5e3}}";
  REQUIRE(json_complaint(whole).empty());
  for (std::size_t cut = 0; cut < whole.size(); ++cut) {
    CAPTURE(cut);
    EXPECT_FALSE(json_complaint(std::string_view(whole).substr(0, cut)).empty());
  }
}

}  // namespace
}  // namespace raftarium::lab
