// The schema of scenarios agrees with the rows of sim/fields.h, the changeable rules and the bugs. With
// RAFTARIUM_MAKE=1 the test writes missing parts into it: see engine/world/README.md.

#include "sim/fields.h"

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <string>

#include "generated_file.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/scenario_words.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using Json = nlohmann::ordered_json;
using Kind = sim::Command::Kind;
using Type = sim::FieldType;

// Formats JSON on one line, or on several if it is longer than 120 columns. `before`: columns already used on the
// first line.
std::string laid_out(const Json& value, std::size_t before = 0, const std::string& indent = "\n") {
  constexpr std::size_t kWidth = 120;
  if (!value.is_structured()) return value.dump();
  const bool on_one_line = indent.empty();
  if (!on_one_line) {
    std::string line = laid_out(value, 0, "");
    if (before + line.size() <= kWidth) return line;
  }
  const std::string deeper = on_one_line ? "" : indent + "  ";
  std::string parts;
  for (const auto& [key, part] : value.items()) {
    const std::string name = value.is_object() ? Json(key).dump() + ": " : "";
    if (!parts.empty()) parts += on_one_line ? ", " : ",";
    parts += deeper;
    parts += name;
    parts += laid_out(part, deeper.size() + name.size(), deeper);
  }
  const char* ends = value.is_object() ? "{}" : "[]";
  return ends[0] + parts + indent + ends[1];
}

// Makes a description of the words that a row has for the story: "it carries bytes_per_second bytes a second".
std::string explained(std::string words) {
  words.erase(0, words.find_first_not_of(".; "));
  if (!words.empty() && words.back() == '.') words.pop_back();
  if (!words.empty()) words.front() = static_cast<char>(std::tolower(words.front()));
  std::erase_if(words, [](char c) { return c == '{' || c == '}'; });
  return words;
}

Json range_of(std::int64_t least, std::int64_t most) {
  return {{"type", "integer"}, {"minimum", least}, {"maximum", most}};
}

Json words_of(std::span<const sim::FieldWord> words) {
  Json names = Json::array();
  for (const sim::FieldWord& word : words) names.push_back(word.name);
  return {{"enum", names}};
}

// Returns the schema of a field's values, or null if it is written by hand.
Json taken_by(const sim::Field& field) {
  switch (field.type) {
    case Type::Time:
    case Type::Chance:
    case Type::Number:
      return range_of(field.least, field.most);
    case Type::Truth:
      return {{"type", "boolean"}};
    case Type::Word:
      return words_of(field.words);
    case Type::Text:
      if (field.least == 0) return {{"type", "string"}, {"maxLength", field.most}};
      return {{"type", "string"}, {"minLength", field.least}, {"maxLength", field.most}};
    case Type::Member: {
      const bool crashed = std::string(field.words.front().name) == "crashed";
      return {{"$ref", crashed ? "#/$defs/crashed_or_member" : "#/$defs/target"}};
    }
    case Type::Changes:
      return {{"$ref", "#/$defs/changed"}};
    default:
      return nullptr;
  }
}

// Follows references, and drops the description.
Json meant(const Json& schema, Json value) {
  while (value.contains("$ref"))
    value = schema.at(Json::json_pointer(value["$ref"].get<std::string>().substr(1)));
  value.erase("description");
  return value;
}

// True if a property has the wanted schema. It may have more keywords.
bool takes(const Json& schema, const Json& property, const Json& taken) {
  const Json has = meant(schema, property);
  const Json wanted = meant(schema, taken);
  return std::ranges::all_of(wanted.items(), [&](const auto& part) {
    return has.contains(part.key()) && has[part.key()] == part.value();
  });
}

// Adds or corrects a property. A property that already accepts the same values stays as it is.
void hold_property(const Json& schema, Json& properties, const std::string& name, Json taken,
                   const std::string& words) {
  const Json old = properties.value(name, Json());
  if (taken.is_null() || (!old.is_null() && takes(schema, old, taken))) return;
  const std::string description = old.is_null() ? words : old.value("description", "");
  if (!description.empty()) taken["description"] = description;
  properties[name] = taken;
}

// If `field` is a time, adds its spelling with a unit to `object`, as an alternative. Returns false for other fields.
bool hold_unit(const Json& schema, Json& object, const std::string& field) {
  const std::string name = name_with_unit(field);
  if (name.empty()) return false;
  if (name == "election_timeout") {  // also takes a range
    EXPECT(object["properties"][name]["$ref"] == "#/$defs/cluster/properties/election_timeout");
  } else {
    hold_property(schema, object["properties"], name, {{"$ref", "#/$defs/time"}},
                  object["properties"][field].value("description", ""));
  }
  object["dependentSchemas"][name] = {{"properties", {{field, false}}}};
  return true;
}

Json requiring(const std::string& field) { return {{"required", Json::array({field})}}; }

// Alternatives for an action that must name at least one setting.
Json any_setting_of(const sim::ActionRow& row) {
  Json any = Json::array();
  for (const sim::ActionField& has : row.fields) {
    if (has.field->type == Type::Member) continue;
    any.push_back(requiring(has.field->name));
    const std::string with_unit = name_with_unit(has.field->name);
    if (!with_unit.empty()) any.push_back(requiring(with_unit));
  }
  return any;
}

void hold_action(Json& schema, Kind kind) {
  const sim::ActionRow& row = sim::row_of(kind);
  const std::string name = row.name;
  const std::string place = "do_" + name;
  Json& defs = schema["$defs"];
  if (!defs.contains(place)) {
    defs[place] = {{"properties", {{"do", {{"const", name}}}}},
                   {"required", Json::array()},
                   {"additionalProperties", false}};
    for (const char* moment : {"at", "at_ms", "at_us", "step", "follows", "skip", "press", "when", "after",
                               "after_ms", "after_us"})
      defs[place]["properties"][moment] = true;
    defs["action"]["allOf"].push_back(
        {{"if", {{"properties", {{"do", {{"const", name}}}}}}}, {"then", {{"$ref", "#/$defs/" + place}}}});
    defs["action"]["properties"]["do"]["enum"].push_back(name);
  }
  Json action = defs[place];
  Json required = Json::array();
  Json required_times = Json::array();
  std::size_t times = 0;
  for (const sim::ActionField& has : row.fields) {
    // Flags of damage are written by hand, because they can only be true or absent.
    const bool by_hand = kind == Kind::Damage && has.field->type == Type::Truth;
    hold_property(schema, action["properties"], has.field->name, by_hand ? Json() : taken_by(*has.field),
                  explained(has.story == nullptr ? "" : has.story));
    EXPECT_MESSAGE(action["properties"].contains(has.field->name), place, " lacks ", has.field->name);
    const bool is_time = hold_unit(schema, action, has.field->name);
    times += is_time ? 1 : 0;
    if (has.required && is_time) {
      required_times.push_back({{"anyOf", Json::array({requiring(name_with_unit(has.field->name)),
                                                       requiring(has.field->name)})}});
    } else if (has.required) {
      required.push_back(has.field->name);
    }
  }
  if (!required_times.empty()) action["allOf"] = required_times;
  if (kind == Kind::SetLink || kind == Kind::Configure) action["anyOf"] = any_setting_of(row);
  Json old = action.value("required", Json::array());
  if (!std::ranges::is_permutation(old, required)) action["required"] = required;
  if (required.empty()) action.erase("required");
  constexpr std::size_t kMoments = 12;  // fields of every action: its moment, "skip", "press" and "do"
  EXPECT_MESSAGE(action["properties"].size() == kMoments + row.fields.size() + times, place,
                 " has a field too many");
  defs[place] = action;
}

void hold_setting(Json& schema, const sim::Setting& setting) {
  Json taken = setting.type == Type::Word    ? words_of(setting.words)
               : setting.type == Type::Truth ? Json{{"type", "boolean"}}
                                             : range_of(setting.least, setting.most);
  const std::int64_t value = setting.get(sim::WorldConfig{});
  const std::string name = setting.name;
  // Its default depends on the version of the file.
  if (name != "ordered_links") {
    taken["default"] = setting.type == Type::Word    ? taken["enum"].at(static_cast<std::size_t>(value))
                       : setting.type == Type::Truth ? Json(value != 0)
                                                     : Json(value);
  }
  Json cluster = schema["$defs"]["cluster"];
  if (name == "members") {  // a number, or a list of names
    EXPECT(cluster["properties"][name]["anyOf"][0] == range_of(setting.least, setting.most));
    EXPECT(cluster["properties"][name]["anyOf"][1]["maxItems"] == setting.most);
    EXPECT(cluster["properties"][name]["default"] == value);
  } else {
    hold_property(schema, cluster["properties"], name, taken, "");
  }
  hold_unit(schema, cluster, name);
  Json& own = cluster["properties"]["own"]["additionalProperties"];
  if (setting.of_member) {
    own["properties"][name] = {{"$ref", "#/$defs/cluster/properties/" + name}};
    hold_unit(schema, own, name);
  }
  EXPECT_MESSAGE(own["properties"].contains(name) == setting.of_member, name);
  schema["$defs"]["cluster"] = cluster;
}

void hold_rules_and_bugs(Json& cluster) {
  Json rules = Json::object();
  for (const ChangeableRule& rule : changeable_rules()) rules[rule.name] = {{"type", "string"}};
  cluster["rules"]["properties"] = rules;
  Json bugs = Json::array();
  for (std::size_t i = 0; i < raft::kBugCount; ++i)
    bugs.push_back(raft::describe(static_cast<raft::Bug>(i)));
  cluster["bugs"]["maxItems"] = raft::kBugCount;
  cluster["bugs"]["items"]["enum"] = bugs;
}

TEST_CASE("the schema has every action, field and setting with its range, and every rule and bug") {
  Json schema = Json::parse(content_of(kScenarioSchemaPath), nullptr, false);
  REQUIRE(schema.is_object());
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) hold_action(schema, static_cast<Kind>(i));
  for (const sim::Setting& setting : sim::settings()) hold_setting(schema, setting);
  hold_rules_and_bugs(schema["$defs"]["cluster"]["properties"]);
  expect_generated(kScenarioSchemaPath, laid_out(schema) + "\n");
}

}  // namespace
}  // namespace raftarium::lab
