// The tables in assets/docs/reference come from the tables in the code, and from the descriptions in the schema of
// scenarios. With RAFTARIUM_MAKE=1 these tests write them. The text around the tables is written by hand.

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "base/duration.h"
#include "base/text.h"
#include "generated_file.h"
#include "hunt/bugs/bug_hunt.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/scenario_words.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using TableRow = std::vector<std::string>;
using ReferenceTable = std::vector<TableRow>;  // the first row has the headings

std::string markdown_row(const TableRow& cells) {
  std::string line = "|";
  for (const std::string& cell : cells) line += cell.empty() ? " |" : " " + cell + " |";
  return line + "\n";
}

std::string markdown_table(const ReferenceTable& table) {
  std::string text = markdown_row(table.front()) + "|";
  for (std::size_t i = 0; i < table.front().size(); ++i) text += "---|";
  text += "\n";
  for (std::size_t i = 1; i < table.size(); ++i) text += markdown_row(table[i]);
  return text;
}

// Each table replaces the one in the page that has the same headings.
void expect_reference_page(const char* name, const std::vector<ReferenceTable>& tables) {
  const std::string path = base::text("assets/docs/reference/", name);
  std::string page = content_of(path);
  for (const ReferenceTable& table : tables) {
    const std::string headings = markdown_row(table.front());
    const std::size_t begin = page.find(headings);
    REQUIRE_MESSAGE(begin != std::string::npos, path, " has no table that begins with ", headings);
    const std::size_t last_newline = std::min(page.find("\n\n", begin), page.size() - 1);
    page.replace(begin, last_newline + 1 - begin, markdown_table(table));
  }
  expect_generated(path, page);
}

std::string as_code(std::string_view name) { return base::text("`", name, "`"); }

void append_item(std::string& list, const std::string& item) { list += list.empty() ? item : ", " + item; }

std::string range_cell(std::int64_t least, std::int64_t most, bool is_time) {
  if (is_time) return base::text(base::format_duration(least), "–", base::format_duration(most));
  return base::text(least, least < 0 ? " to " : "–", most);
}

nlohmann::ordered_json schema_definitions() {
  return nlohmann::ordered_json::parse(content_of(kScenarioSchemaPath)).at("$defs");
}

std::string description_in_schema(const nlohmann::ordered_json& definition, const std::string& name) {
  std::string description = definition.value("description", "");
  EXPECT_MESSAGE(!description.empty(), name, " needs a description in ", std::string(kScenarioSchemaPath));
  return description;
}

std::string values_of_setting(const SettingInfo& info) {
  const bool is_time = info.kind == SettingInfo::Kind::Time || info.kind == SettingInfo::Kind::TimeRange;
  if (info.kind == SettingInfo::Kind::Word) {
    std::string choices;
    for (const std::string& choice : info.choices) append_item(choices, as_code(choice));
    return choices;
  }
  const bool has_range = info.kind != SettingInfo::Kind::Switch && info.kind != SettingInfo::Kind::Sites;
  return has_range && info.most > 0 ? range_cell(info.least, info.most, is_time) : "";
}

TableRow setting_row(const SettingInfo& info, const std::string& meaning) {
  const std::string value = setting_value(default_cluster(), info.name);
  return {as_code(info.name) + (info.per_server ? "†" : ""), value, values_of_setting(info), meaning};
}

bool is_dialect_option(const std::string& name) {
  return std::ranges::any_of(raft::kDialectOptions,
                             [&](const raft::DialectRow& option) { return name == option.name; });
}

// The settings of the screen, and then the fields that only the schema describes.
ReferenceTable settings_reference() {
  ReferenceTable table{TableRow{"setting", "default", "range", "meaning"}};
  nlohmann::ordered_json others = schema_definitions().at("cluster").at("properties");
  for (const SettingInfo& info : setting_infos()) {
    others.erase(info.name);
    if (info.field != nullptr) others.erase(info.field->name);
    if (info.kind == SettingInfo::Kind::Rule || is_dialect_option(info.name)) continue;
    EXPECT_MESSAGE(!info.help.empty(), info.name, " needs a row in settings_table.cpp");
    table.push_back(setting_row(info, std::string(info.help)));
  }
  for (const auto& field : others.items()) {
    const std::string meaning = description_in_schema(field.value(), field.key());
    const SettingInfo* info = setting_named(field.key());
    table.push_back(info != nullptr ? setting_row(*info, meaning)
                                    : TableRow{as_code(field.key()), "", "", meaning});
  }
  return table;
}

ReferenceTable dialect_reference() {
  ReferenceTable table{TableRow{"option", "false: the paper", "true: etcd", "why etcd departs"}};
  for (const raft::DialectRow& option : raft::kDialectOptions)
    table.push_back({as_code(option.name), option.paper, option.etcd, option.why});
  return table;
}

// Empty for the usual ranges, which the page states once.
std::string values_of_field(const sim::Field& field) {
  constexpr std::int64_t kMinuteUs = 60'000'000;
  constexpr std::int64_t kPerMillion = 1'000'000;
  constexpr std::int64_t kPracticallyUnlimited = std::int64_t{1} << 40;
  std::string words;
  switch (field.type) {
    case sim::FieldType::Word:
      for (const sim::FieldWord& word : field.words) append_item(words, word.name);
      return words;
    case sim::FieldType::Time:
      return field.least == 0 && field.most == kMinuteUs ? "" : range_cell(field.least, field.most, true);
    case sim::FieldType::Chance:
      return field.least == 0 && field.most == kPerMillion ? ""
                                                           : range_cell(field.least, field.most, false);
    case sim::FieldType::Number:
      return field.most >= kPracticallyUnlimited ? "" : range_cell(field.least, field.most, false);
    default:
      return "";
  }
}

std::string fields_cell(sim::Command::Kind kind) {
  std::string cell;
  for (const sim::ActionField& has : sim::fields_of(kind)) {
    const std::string with_unit = name_with_unit(has.field->name);
    const std::string name = with_unit.empty() ? has.field->name : with_unit;
    const SettingInfo* setting = setting_named(name);
    // The table of settings marks these.
    if (kind == sim::Command::Kind::Configure && setting != nullptr && setting->per_server) continue;
    const std::string values = values_of_field(*has.field);
    append_item(cell, base::text(as_code(name), has.required ? "" : "?",
                                 values.empty() ? "" : " (" + values + ")"));
  }
  return cell;
}

ReferenceTable actions_reference() {
  const nlohmann::ordered_json definitions = schema_definitions();
  ReferenceTable table{TableRow{"`do`", "fields", "effect"}};
  for (const auto& action : definitions.at("action").at("properties").at("do").at("enum")) {
    const auto name = action.get<std::string>();
    for (std::size_t i = 0; i < sim::kCommandKinds; ++i) {
      const auto kind = static_cast<sim::Command::Kind>(i);
      if (name != sim::row_of(kind).name) continue;
      table.push_back(
          {as_code(name), fields_cell(kind), description_in_schema(definitions.at("do_" + name), name)});
    }
  }
  EXPECT(table.size() == 1 + sim::kCommandKinds);
  return table;
}

// Events with the same fields share a row.
ReferenceTable events_reference() {
  ReferenceTable table{TableRow{"event", "fields"}};
  for (const TriggerWord& event : trigger_words()) {
    std::string fields;
    for (const char* field : event.fields) append_item(fields, as_code(field));
    const auto same = std::ranges::find_if(table, [&](const TableRow& row) { return row[1] == fields; });
    if (same == table.end()) {
      table.push_back({as_code(event.name), fields});
    } else {
      append_item(same->front(), as_code(event.name));
    }
  }
  return table;
}

ReferenceTable changeable_rules_reference() {
  ReferenceTable table{TableRow{"rule", "the paper's version", "other values"}};
  for (const ChangeableRule& rule : changeable_rules()) {
    std::string words = base::text(" ", rule.standard, " ");
    std::ranges::replace_if(words, [](char c) { return c == '(' || c == ')' || c == ','; }, ' ');
    std::string others;
    for (const Variable& variable : rule.variables) {
      if (!words.contains(base::text(" ", variable.name, " "))) append_item(others, as_code(variable.name));
    }
    table.push_back({as_code(rule.name), base::text(rule.lead_in, " ", as_code(rule.standard)), others});
  }
  return table;
}

ReferenceTable rulebook_reference() {
  ReferenceTable table{TableRow{"name", "rule"}};
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    const RuleText& rule = rule_text(static_cast<raft::Rule>(i));
    const RuleSection& section = section_of(rule.rule);
    if (section.first == rule.rule) table.push_back({base::text("**", section.title, "**"), ""});
    table.push_back({as_code(rule.name), rule.says});
  }
  return table;
}

ReferenceTable bugs_reference() {
  ReferenceTable table{TableRow{"switch", "what servers do", "the rule's source", "breaks"}};
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    const RuleText& rule = rule_text(static_cast<raft::Rule>(i));
    for (const RuleSwitch& off : switches_of(rule.rule))
      table.push_back({as_code(raft::describe(off.bug)), off.label, rule.source,
                       hunt::find_by_direction(off.bug).rule});
  }
  EXPECT(table.size() == 1 + raft::kBugCount);
  return table;
}

TEST_CASE("reference: the tables of settings and dialect options agree with the code") {
  expect_reference_page("settings.md", {settings_reference(), dialect_reference()});
}

TEST_CASE("reference: the tables of actions and events agree with the code") {
  expect_reference_page("actions.md", {actions_reference(), events_reference()});
}

TEST_CASE("reference: the tables of rules agree with the code") {
  expect_reference_page("rules.md", {changeable_rules_reference(), rulebook_reference()});
}

TEST_CASE("reference: the table of bugs agrees with the code and with their scenarios") {
  expect_reference_page("bugs.md", {bugs_reference()});
}

}  // namespace
}  // namespace raftarium::lab
