#include "lab/scenario/action.h"

#include "lab/scenario/scenario_parts.h"
#include "sim/world_config.h"

namespace raftarium::lab {

std::optional<sim::Command> read_untimed(json::FieldReader& reader, const json::Json& action,
                                         const std::string& path, const Servers& servers) {
  if (!action.is_object()) {
    reader.complain(path, "expected an object, got " + json::kind_of(action));
    return std::nullopt;
  }
  const std::string timing =
      action.contains("when") ? "when" : json::FieldReader::time_field_in(action, "at");
  if (!timing.empty() && !path.empty()) {
    reader.complain(json::FieldReader::join(path, timing),
                    "these actions all happen at once; for timed actions, write a scenario block");
    return std::nullopt;
  }
  const std::string wanted = reader.text(action, path, "do", 40, true);
  json::Words all;
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) {
    const auto kind = static_cast<sim::Command::Kind>(i);
    all.emplace_back(sim::describe(kind));
    if (wanted != all.back()) continue;
    json::Words known{"do"};
    add_fields_of(kind, known);
    if (!reader.is_object(action, path, known)) return std::nullopt;
    return read_command(reader, action, path, kind, servers, sim::kNewestVersion);
  }
  if (!wanted.empty()) {
    reader.complain(json::FieldReader::join(path, "do"),
                    "unknown action \"" + wanted + "\"; known: " + json::list(all));
  }
  return std::nullopt;
}

base::Result<sim::Command> parse_action(std::string_view json, std::size_t members,
                                        const sim::Names& names) {
  const auto text = json::JsonText::read("action", json);
  if (!text) return text.error();
  json::FieldReader reader(*text);
  const std::optional<sim::Command> command = read_untimed(reader, text->root(), "", {members, names});
  if (!command || reader.complaints() > 0) return reader.error();
  return *command;
}

}  // namespace raftarium::lab
