// Files in other formats are refused by the name of their format, and numbers mean the same in every spelling.

#include <string>
#include <utility>
#include <vector>

#include "json/json_text.h"
#include "json/json_view.h"
#include "support/test.h"

namespace raftarium::json {

namespace {

std::string refusal_of(const std::string& text) {
  const auto parsed = JsonText::parse("f", text);
  return parsed ? "" : parsed.error().message;
}

}  // namespace

TEST_CASE("YAML is called YAML, in one error") {
  const std::vector<std::pair<std::string, int>> lines_of_errors{
      {"---\n# my test\nraftarium: 6\ntitle: t\n", 1},
      {"# my test\r\n\r\nraftarium: 6\r\ncluster: {members: 3}\r\n", 3},
      {"\xef\xbb\xbfraftarium: 6", 1},
      {"%YAML 1.2\n---\na: 1", 1},
      {"--- !scenario\na: 1", 1},
      {"cluster:\n  members: 3\n", 1},
      {"cluster: {members: 3}\nraftarium: 6\n", 1},
      {"Title: Mine\nactions:\n  - {at: 1s, do: heal_all}\n", 1},
      {"\"raftarium\": 6\n\"title\": \"t\"\n", 1},
      {"- at: 1s\n  do: heal_all\n", 1},
      {"{raftarium: 6, title: Mine}", 1},
      {"Try this:\n\n```yaml\nraftarium: 6\n```\n", 3},
      {"```\nraftarium: 6\n```\n", 2}};
  for (const auto& one : lines_of_errors) {
    CAPTURE(one.first);
    EXPECT(refusal_of(one.first) ==
           "f:" + std::to_string(one.second) + ":1: expected JSON, got YAML; convert it to JSON first");
  }
}

TEST_CASE("other formats are named too") {
  const std::vector<std::pair<std::string, std::string>> formats{{"raftarium = 6\ntitle = \"t\"\n", "TOML"},
                                                                 {"[cluster]\nmembers = 3\n", "TOML"},
                                                                 {"[[actions]]\nat=\"1s\"\n", "TOML"},
                                                                 {"<?xml version=\"1.0\"?><a/>", "XML"},
                                                                 {"<!DOCTYPE html>\n<p>{}</p>", "HTML"},
                                                                 {"{\\rtf1\\ansi \\{\\}}", "rich text"},
                                                                 {"{:raftarium 6}", "EDN"},
                                                                 {"at,do,node\n1s,crash,S1\n", "a table"},
                                                                 {"PK\x03\x04\xff", "a ZIP archive"},
                                                                 {"\x1f\x8b\x08", "a gzip file"},
                                                                 {"%PDF-1.7\n", "a PDF"},
                                                                 {"\x89PNG\r\n", "a PNG"}};
  for (const auto& one : formats) {
    CAPTURE(one.first);
    EXPECT(refusal_of(one.first).starts_with("f:1:1: expected JSON, got " + one.second));
  }
}

TEST_CASE("JSON with mistakes or with prose around it is not taken for another format") {
  for (const char* text :
       {"{a: 1, b: true, c: 'x: y', d: \"x: y\"}", "{\"a\": put}", "# mine\n{\"a\": 1}", "Look: {\"a\": 1}",
        "From: ada\nSubject: mine\n\n{\"a\": 1}", "scenario = {\n  \"a\": 1\n}", "\"a\": 1,\n\"b\": 2}",
        "[a]", "https://example.org/a.json", "Note: see the attachment", "Hello, Ada,\nthanks, Ben,", "-",
        "-x"}) {
    CAPTURE(text);
    const std::string refusal = refusal_of(text);
    EXPECT((!refusal.empty() && refusal.find("expected JSON, got") == std::string::npos));
  }
}

TEST_CASE("an integer is an integer in every spelling, and nothing is rounded") {
  const std::vector<std::pair<std::string, std::string>> integers{
      {"1.5e3", "1500"},
      {"1500.0", "1500"},
      {"15000E-1", "1500"},
      {"-2.50e+3", "-2500"},
      {"0.0e99999999999999999999", "0"},
      {"-0.0", "0"},
      {"9.007199254740993e15", "9007199254740993"}};
  for (const auto& one : integers) {
    CAPTURE(one.first);
    EXPECT(JsonText::parse("f", one.first)->root().dump() == one.second);
    EXPECT(view_of(one.first).number() == std::stoll(one.second));
  }
  for (const char* other : {"1.5", "1.0000000000000000000001", "1e-400", "1.8446744073709551616e19"})
    EXPECT(JsonText::parse("f", other)->root().is_number_float());
  EXPECT(view_of("1e-05").number() == 1);  // a view rounds up
  EXPECT_FALSE(view_of("1e18").number().has_value());
  EXPECT_FALSE(view_of("\"1\"").number().has_value());
}

}  // namespace raftarium::json
