// Reads the parts of a Challenge.

#include "base/text.h"
#include "classroom/lessons/lesson_fields.h"

namespace raftarium::lab {
namespace {

// A goal and a piece of advice are both a condition with a sentence.
template <class Item>
std::optional<Item> read_condition(json::FieldReader& reader, const json::Json& value,
                                   const std::string& path, const char* field, const Servers& servers) {
  if (!reader.is_object(value, path, {field, "says", "say"})) return std::nullopt;
  const auto predicate = read_predicate(reader, value, path, field, true, servers);
  if (!predicate) return std::nullopt;
  return Item{*predicate, read_sentence(reader, value, path, "says")};
}

}  // namespace

std::optional<Goal> read_goal(json::FieldReader& reader, const json::Json& value, const std::string& path,
                              const Servers& servers) {
  return read_condition<Goal>(reader, value, path, "when", servers);
}

std::optional<Advice> read_advice(json::FieldReader& reader, const json::Json& value,
                                  const std::string& path, const Servers& servers) {
  return read_condition<Advice>(reader, value, path, "if", servers);
}

std::vector<Allowance> read_allowances(json::FieldReader& reader, const json::Json& value,
                                       const ActionWords& actions, std::int64_t max_times) {
  json::Words words;
  for (const auto& [word, kind] : actions) words.push_back(word);
  std::vector<Allowance> allowed;
  if (!reader.is_object(value, "allowed", words)) return allowed;
  for (const auto& [word, kind] : actions) {
    const auto times = reader.integer(value, "allowed", word.c_str(), 1, max_times);
    if (!times) continue;
    for (const Allowance& earlier : allowed) {
      if (earlier.kind == kind)
        reader.complain("allowed." + word, base::text("expected no \"", sim::describe(kind), "\" too"));
    }
    allowed.push_back({kind, static_cast<std::uint32_t>(*times)});
  }
  return allowed;
}

}  // namespace raftarium::lab
