// The schema and the documentation of scenarios agree with the rows of sim/fields.h. With RAFTARIUM_MAKE=1 the test
// writes missing parts into them: see CONTRIBUTING.md.

#include "sim/fields.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>

#include "lab/scenario/scenario_words.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using Json = nlohmann::ordered_json;
using Kind = sim::Command::Kind;
using Type = sim::FieldType;

std::string content_of(const char* path) {
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

// Checks that a file has the text that it should have. With RAFTARIUM_MAKE it writes the file instead.
void hold(const char* path, const std::string& is, const std::string& should) {
  const bool says_it = is == should;
  if (!says_it && std::getenv("RAFTARIUM_MAKE") != nullptr) {
    std::ofstream(path) << should;
    return;
  }
  const auto differ = std::mismatch(is.begin(), is.end(), should.begin(), should.end());
  const std::size_t begin =
      should.rfind('\n', static_cast<std::size_t>(differ.second - should.begin())) + 1;
  EXPECT_MESSAGE(says_it, std::string(path), " lacks, and RAFTARIUM_MAKE=1 would write: ",
                 should.substr(begin, should.find('\n', begin) - begin));
}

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
std::string explained(std::string words, const char* brace) {
  words.erase(0, words.find_first_not_of(".; "));
  if (!words.empty() && words.back() == '.') words.pop_back();
  if (!words.empty()) words.front() = static_cast<char>(std::tolower(words.front()));
  std::string text;
  for (const char c : words) text += c == '{' || c == '}' ? std::string(brace) : std::string(1, c);
  return text;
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
  return std::all_of(wanted.items().begin(), wanted.items().end(), [&](const auto& part) {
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

void hold_action(Json& schema, Kind kind) {
  const sim::ActionRow& row = sim::row_of(kind);
  const std::string name = row.name;
  const std::string place = "do_" + name;
  Json& defs = schema["$defs"];
  if (!defs.contains(place)) {
    defs[place] = {{"properties", {{"do", {{"const", name}}}}},
                   {"required", Json::array()},
                   {"additionalProperties", false}};
    for (const char* moment :
         {"at", "at_ms", "at_us", "step", "skip", "when", "after", "after_ms", "after_us"})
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
                  explained(has.story == nullptr ? "" : has.story, ""));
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
  Json old = action.value("required", Json::array());
  if (!std::is_permutation(old.begin(), old.end(), required.begin(), required.end()))
    action["required"] = required;
  if (required.empty()) action.erase("required");
  constexpr std::size_t kMoments = 10;  // fields of every action: its moment, "skip" and "do"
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

TEST_CASE("the schema has every action, field and setting with its range") {
  const std::string text = content_of(RAFTARIUM_SCHEMA);
  Json schema = Json::parse(text, nullptr, false);
  REQUIRE(schema.is_object());
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) hold_action(schema, static_cast<Kind>(i));
  for (const sim::Setting& setting : sim::settings()) hold_setting(schema, setting);
  hold(RAFTARIUM_SCHEMA, text, laid_out(schema) + "\n");
}

// The documentation gives times in their spelling with a unit.
std::string as_documented(const std::string& field) {
  const std::string with_unit = name_with_unit(field);
  return "`" + (with_unit.empty() ? field : with_unit) + "`";
}

// Returns the position of the row about an action, such as "| `cut`, `heal` | `from`, `to` | one direction of one
// link |".
std::size_t row_about(const std::string& readme, const std::string& action) {
  const std::string row = "\n| `";
  std::size_t at = readme.find(row, readme.find("\n| `do` |") + 1);
  for (; readme.compare(at, row.size(), row) == 0; at = readme.find('\n', at + 1)) {
    if (readme.find("`" + action + "`", at) < readme.find(" | ", at + row.size())) return at + 1;
  }
  return at + 1;  // not found: after the last row
}

TEST_CASE("the documentation names every action, its fields, and which of them are optional") {
  const std::string text = content_of(RAFTARIUM_LAB_README);
  REQUIRE(text.find("\n| `do` |") != std::string::npos);
  std::string readme = text;
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) {
    const auto kind = static_cast<Kind>(i);
    const sim::ActionRow& row = sim::row_of(kind);
    const std::size_t begin = row_about(readme, row.name);
    if (readme[begin] != '|')
      readme.insert(begin, std::string("| `") + row.name + "` | | " + explained(row.what, "`") + " |\n");
    for (const sim::ActionField& has : row.fields) {
      const std::string name = as_documented(has.field->name);
      const std::size_t cell = readme.find(" |", begin) + 2;  // the second cell has the fields
      const std::size_t end = readme.find(" |", cell);
      const std::size_t at = readme.find(name, cell);
      if (at < end) {
        const bool is_one_of_two = kind == Kind::Partition || kind == Kind::Damage;
        EXPECT_MESSAGE(((readme[at + name.size()] == '?') == !has.required || is_one_of_two), row.name,
                       " about ", name);
        continue;
      }
      readme.insert(end, (end == cell ? " " : ", ") + name + (has.required ? "" : "?"));
    }
  }
  hold(RAFTARIUM_LAB_README, text, readme);
  for (const sim::Setting& setting : sim::settings())
    EXPECT_MESSAGE(text.find(as_documented(setting.name)) != std::string::npos, setting.name);
}

}  // namespace
}  // namespace raftarium::lab
