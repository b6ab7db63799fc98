#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "base/check.h"
#include "check/record/exports.h"
#include "fuzz/targets.h"
#include "json/json_view.h"

namespace raftarium::fuzz {

namespace {

// The library is stricter about Unicode and large numbers, but we must accept what it does, with the same strings.
void compare_with_library(std::string_view line) {
  const auto ours = json::JsonView::parse(line);
  const auto theirs = nlohmann::json::parse(line, nullptr, false);
  if (theirs.is_discarded() || line.starts_with('\xef') || line.contains('\0')) return;
  CHECK(ours || ours.error().message.ends_with("levels"), line);
  if (ours && theirs.is_string()) CHECK(ours->text() == theirs.get<std::string>(), line);
}

}  // namespace

void recording(Input input) {
  const std::string_view bytes(reinterpret_cast<const char*>(input.data()), input.size());
  compare_with_library(bytes.substr(0, bytes.find('\n')));
  const auto read = check::parse_recording("fuzz.ndjson", bytes);
  if (!read) return;
  for (const std::string& word : lab::export_format_words())
    static_cast<void>(check::exported(*read, {*lab::parse_export_format(word)}));
  const auto again = check::parse_recording("again.ndjson", to_ndjson(*read));
  CHECK(again && again->lines.size() == read->lines.size(), again ? "other lines" : again.error().message);
}

}  // namespace raftarium::fuzz
