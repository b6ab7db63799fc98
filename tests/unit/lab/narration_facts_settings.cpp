// Checks of the sentences about actions that set the links of one member, or only some settings.

#include <cstdint>
#include <string>
#include <vector>

#include "narration_facts.h"
#include "sim/fields.h"

namespace raftarium::lab::facts {

namespace {

const sim::Command& setting_action(const Said& s) { return *s.after.events().front().command; }

// One command for each link, disk or process, with its settings in `world`.
std::vector<sim::Command> settings_in(const sim::World& world, sim::Command::Kind kind) {
  std::vector<sim::Command> all;
  for (const NodeId node : world.members()) {
    for (const NodeId peer : world.members()) {
      if (peer == node) continue;
      all.push_back({.kind = kind,
                     .node = node,
                     .peer = peer,
                     .link = world.network().link(node, peer),
                     .disk = world.disk_settings(node),
                     .process = world.process_settings(node)});
    }
  }
  return all;
}

bool changes_only_links_of(const Said& s, NodeId sim::Command::*end) {
  const auto before = settings_in(s.before, sim::Command::Kind::SetLink);
  const auto after = settings_in(s.after, sim::Command::Kind::SetLink);
  for (std::size_t i = 0; i < after.size(); ++i) {
    if (after[i].*end != s.who() && after[i].link != before[i].link) return false;
  }
  return acted(s.after, sim::Command::Kind::SetLink) && setting_action(s).*end == s.who();
}

bool changes_only_listed(const Said& s) {
  const sim::Command::Kind kind = setting_action(s).kind;
  const auto before = settings_in(s.before, kind);
  const auto after = settings_in(s.after, kind);
  const std::string listed = " " + s.words.text.front() + ",";
  for (std::size_t i = 0; i < after.size(); ++i) {
    for (const sim::ActionField& has : sim::fields_of(kind)) {
      const sim::Field& field = *has.field;
      if (field.get == nullptr || field.get(before[i]) == field.get(after[i])) continue;
      const std::int64_t now = field.get(after[i]);
      const std::string truth = now != 0 ? "true" : "false";
      const std::string value = field.type == sim::FieldType::Truth ? truth : std::to_string(now);
      if (listed.find(std::string(" ") + field.name + " " + value + ",") == std::string::npos) return false;
    }
  }
  return true;
}

const Sentence kSettingSentences[] = {
    {"Every link from {S} changes.",
     [](const Said& s) { return changes_only_links_of(s, &sim::Command::node); }},
    {"Every link to {S} changes.",
     [](const Said& s) { return changes_only_links_of(s, &sim::Command::peer); }},
    {"Every process changes.",
     [](const Said& s) { return acted(s.after, sim::Command::Kind::SetProcess); }},
    {"Only these settings change: {*}.", changes_only_listed},
};

}  // namespace

std::span<const Sentence> of_settings() { return kSettingSentences; }

}  // namespace raftarium::lab::facts
