#include "classroom/lessons/lesson_fields.h"

#include "base/writing_systems.h"

namespace raftarium::lab {

bool has_scenario(std::string_view block) {
  return block.contains("\"raftarium\"") || json::has_field(block, "raftarium");
}

std::optional<Predicate> read_predicate(json::FieldReader& reader, const json::Json& object,
                                        const std::string& path, const char* field, bool needed,
                                        const Servers& servers) {
  const std::string text = reader.text(object, path, field, kMaxPredicateBytes, needed);
  if (text.empty()) return std::nullopt;
  std::vector<PredicateMistake> mistakes;
  auto predicate = Predicate::read(text, servers.count, mistakes, servers.names);
  for (const PredicateMistake& mistake : mistakes)
    reader.complain_inside(json::FieldReader::join(path, field), mistake.offset, mistake.what);
  return predicate;
}

std::string read_sentence(json::FieldReader& reader, const json::Json& object, const std::string& path,
                          const char* usual) {
  const char* other = std::string_view(usual) == "say" ? "says" : "say";
  if (object.contains(usual) && object.contains(other))
    reader.complain(path, R"(expected "say" or "says", but not both)");
  return reader.text(object, path, object.contains(other) ? other : usual, kMaxWords, true);
}

std::vector<std::string> read_words(json::FieldReader& reader, const json::Json& root, const char* field,
                                    std::size_t most) {
  std::vector<std::string> all;
  const json::Json* list = reader.array(root, "", field, most);
  for (std::size_t i = 0; list != nullptr && i < list->size(); ++i) {
    const std::string path = json::FieldReader::item(field, i);
    if (!(*list)[i].is_string()) {
      reader.complain(path, "expected text, got " + json::kind_of((*list)[i]));
      continue;
    }
    all.push_back((*list)[i].get<std::string>());
    if (base::character_count(all.back()) > kMaxWords)
      reader.complain(path, "expected at most " + std::to_string(kMaxWords) + " characters");
  }
  return all;
}

}  // namespace raftarium::lab
