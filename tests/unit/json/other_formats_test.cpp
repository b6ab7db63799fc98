// Files in other formats are refused, and numbers mean the same in every spelling.

#include <string>
#include <utility>
#include <vector>

#include "json/json_text.h"
#include "json/json_view.h"
#include "support/test.h"

namespace raftarium::json {

namespace {

std::string refusal_of(const std::string& text) {
  const auto parsed = JsonText::read("f", text);
  return parsed ? "" : parsed.error().message;
}

}  // namespace

TEST_CASE("a file in another format gets one error, which names a binary format") {
  const std::vector<std::pair<std::string, std::string>> formats{
      {"raftarium: 6\ntitle: t\n", R"(JSON, which begins with "{", got "raftarium")"},
      {"raftarium = 6\ntitle = \"t\"\n", R"(JSON, which begins with "{", got "raftarium")"},
      {"---\nraftarium: 6\n", R"(JSON, which begins with "{", got "-")"},
      {"<!DOCTYPE html>\n<p>{}</p>", R"(JSON, which begins with "{", got "<")"},
      {"PK\x03\x04\xff", "JSON, got a ZIP archive"},
      {"\x1f\x8b\x08", "JSON, got a gzip file"},
      {"%PDF-1.7\n", "JSON, got a PDF"},
      {"\x89PNG\r\n", "JSON, got a PNG"}};
  for (const auto& one : formats) {
    CAPTURE(one.first);
    EXPECT(refusal_of(one.first).starts_with("f:1:1: expected " + one.second));
    EXPECT(!refusal_of(one.first).contains('\n'));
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
    EXPECT(JsonText::read("f", one.first)->root().dump() == one.second);
    EXPECT(view_of(one.first).number() == std::stoll(one.second));
  }
  for (const char* other : {"1.5", "1.0000000000000000000001", "1e-400", "1.8446744073709551616e19"})
    EXPECT(JsonText::read("f", other)->root().is_number_float());
  EXPECT(view_of("1e-05").number() == 1);  // a view rounds up
  EXPECT_FALSE(view_of("1e18").number().has_value());
  EXPECT_FALSE(view_of("\"1\"").number().has_value());
}

}  // namespace raftarium::json
