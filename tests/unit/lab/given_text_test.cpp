// Scenarios in the encodings and line ends of different editors and systems.

#include "json/given_text.h"

#include <string>
#include <vector>

#include "base/encoding.h"
#include "lab/scenario/link.h"
#include "lab/scenario/scenario.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

const std::string kWritten =
    "{\n  \"raftarium\": 1,\n  \"title\": \"é 😀\",\n  \"duration_ms\": 1000,\n  \"seed\": 7\n}\n";

// Encodes the text in units of this many bytes, with or without a byte order mark.
std::string encoded(const std::string& text, std::size_t unit, bool big_endian, bool mark) {
  std::vector<char32_t> units;
  if (mark) units.push_back(0xfeff);
  for (std::size_t at = 0; at < text.size();) {
    const base::Character c = base::character_at(text, at);
    at += c.bytes;
    if (unit == 4 || c.code < 0x10000) {
      units.push_back(c.code);
    } else {
      units.push_back(0xd800 + ((c.code - 0x10000) >> 10U));
      units.push_back(0xdc00 + ((c.code - 0x10000) & 0x3ffU));
    }
  }
  std::string bytes;
  for (const char32_t value : units) {
    for (std::size_t i = 0; i < unit; ++i) {
      bytes += static_cast<char>(value >> 8 * (big_endian ? unit - 1 - i : i) & 0xffU);
    }
  }
  return bytes;
}

std::string replaced(std::string text, const std::string& what, const std::string& by) {
  for (std::size_t at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size())) {
    text.replace(at, what.size(), by);
  }
  return text;
}

std::string told(const std::string& bytes) {
  const auto scenario = parse_scenario("s.json", bytes);
  return scenario ? "title " + scenario->title : scenario.error().message;
}

TEST_CASE("scenarios are read in every encoding, and errors keep their position") {
  const std::string wrong = replaced(kWritten, "1000", "\"é\"");
  const std::string where = "s.json:4:18: duration_ms: expected an integer from 0 to 3600000, got \"é\"";
  for (const std::string mark : {"", "\xef\xbb\xbf"}) {
    EXPECT(told(mark + kWritten) == "title é 😀");
    EXPECT(told(mark + wrong) == where);
  }
  for (const std::size_t unit : {2U, 4U}) {
    for (const bool big_endian : {false, true}) {
      for (const bool mark : {false, true}) {
        CAPTURE(unit);
        CAPTURE(big_endian);
        CAPTURE(mark);
        EXPECT(told(encoded(kWritten, unit, big_endian, mark)) == "title é 😀");
        EXPECT(told(encoded(wrong, unit, big_endian, mark)) == where);
      }
    }
  }
}

TEST_CASE("a second byte order mark and trailing zeros are ignored") {
  EXPECT(told("\xef\xbb\xbf\xef\xbb\xbf" + kWritten + std::string(100, '\0')) == "title é 😀");
}

TEST_CASE("line ends of all systems are accepted") {
  for (const std::string end : {"\r\n", "\r"}) {
    EXPECT(told(replaced(kWritten, "\n", end)) == "title é 😀");
    EXPECT(told(replaced(replaced(kWritten, "7", "-7"), "\n", end)).find("s.json:5:11: seed: expected") ==
           0);
  }
}

TEST_CASE("a scenario between Markdown fences is read, and errors keep their position") {
  const std::string wrong = replaced(kWritten, "7", "-7");
  const auto quoted = [](const std::string& text) { return "> " + replaced(text, "\n", "\n> "); };
  const std::vector<std::pair<std::string, std::string>> fences{
      {"José says:\n\n```json\n", "```\nIs it right? {}\n"},
      {"~~~~ json\n", "~~~~"},
      {"  ```\n", "\n  ```\n"},
      {"Try `{}`, or\n```sh\nraftarium run x\n```\n```json\n", "```"},
      {"```json\n", ""},
  };
  for (const auto& [one, after] : fences) {
    const auto& before = one;  // structured bindings cannot be captured
    CAPTURE(before);
    const std::string right = std::string(before).append(kWritten).append(after);
    const std::string mistaken = std::string(before).append(wrong).append(after);
    EXPECT(told(right) == "title é 😀");
    EXPECT(told(quoted(right)) == "title é 😀");
    const auto line = 5 + std::ranges::count(before, '\n');
    EXPECT(told(mistaken).find("s.json:" + std::to_string(line) + ":11: seed: expected") == 0);
    EXPECT(told(quoted(mistaken)).find("s.json:" + std::to_string(line) + ":13: seed: expected") == 0);
  }
  EXPECT(told("```" + kWritten.substr(0, kWritten.size() - 1) + "```") == "title é 😀");
  EXPECT(told("```\n" + kWritten + "```\n\n```\n" + kWritten + "```\n") ==
         "s.json:11:1: a second JSON object begins here, expected one");
}

TEST_CASE("bytes that fit no encoding are reported with their position") {
  EXPECT(told("{\n\"title\": \"\xe9\"}").find("s.json:2:11: expected UTF-8, got the byte 0xe9") == 0);
  const std::string utf16 = encoded(kWritten, 2, false, true);
  EXPECT(told(utf16.substr(0, utf16.size() - 1)) ==
         "s.json:6:2: the text ends in the middle of a character");
  EXPECT(told(replaced(utf16, std::string("7\0", 2), std::string("\0\xd8", 2))) ==
         "s.json:5:11: expected UTF-16, got 0xd800, which is no character");
  EXPECT(told(std::string(5'000'000, ' ')) == "s.json:1:1: expected at most 1048576 bytes, got 5000000");
}

TEST_CASE("a scenario opens from its text and from a link") {
  const auto scenario = parse_scenario("s.json", kWritten);
  REQUIRE(scenario.ok());
  const auto link = to_link(*scenario);
  REQUIRE(link.ok());
  const std::string wrapped = link->substr(0, 20) + "\r\n" + link->substr(20);
  for (const std::string& given :
       {kWritten, "#s=" + *link, "  https://example.org/lab/#s=" + wrapped + "\n",
        "\xef\xbb\xbf#s=" + *link + "\r\n", encoded("#s=" + *link + "\r\n", 2, false, true)}) {
    const auto opened = open_given("g.json", given);
    REQUIRE_MESSAGE(opened.ok(), opened.error().message);
    EXPECT(to_json(*opened, false) == to_json(*scenario, false));
  }
  const auto refused = open_given("g.json", "{\"title\": \"see #s=AQ\"}");
  REQUIRE_FALSE(refused.ok());
  EXPECT(refused.error().message.find("g.json:1:1: expected \"raftarium\"") == 0);
}

TEST_CASE("a text is recognised by the fields of its outermost object, in any order and despite errors") {
  const auto is_exercise = [](const std::string& json) { return json::has_field(json, "exercise"); };
  EXPECT(is_exercise(R"({"exercise": 1})"));
  EXPECT(
      is_exercise("{\"title\": \"\\\"exercise\\\": {\", \"answers\": [{\"if\": 1}],\n\"exercise\" : 1,"));
  for (const char* other :
       {"", "{", "exercise", R"("exercise": 1)", R"({"a": {"exercise": 1}})",
        R"({"a": "exercise", "b": 1})", R"({"exercises": 1, "a": "\)", R"([{"exercise": 1}])"})
    EXPECT_MESSAGE(!is_exercise(other), other);
}

TEST_CASE("user texts are shown without control characters") {
  EXPECT(base::printable("plain é 😀 \\n") == "plain é 😀 \\n");
  EXPECT(base::printable("\x1b[31m\n\x7f") == "␛[31m␊␡");
  EXPECT(base::printable("\xc2\x9b\xe2\x80\xae\xef\xbf\xbf\xff") == "\ufffd\ufffd\ufffd\ufffd");
  EXPECT(base::printable_json("{\"a\":\"\x7f\xc2\x9b\"}") == "{\"a\":\"\\u007f\\u009b\"}");
  EXPECT(base::beginning("aé", 2) == "a");
}

}  // namespace
}  // namespace raftarium::lab
