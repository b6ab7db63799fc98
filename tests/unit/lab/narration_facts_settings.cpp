// Checks of the sentences about actions that set the links of one member, or only some settings.

#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <sstream>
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
                     .link = static_cast<const sim::LinkSettings&>(world.network().link(node, peer)),
                     .disk = world.disk_settings(node),
                     .process = world.process_settings(node)});
    }
  }
  return all;
}

bool changes_only_links_of(const Said& s, NodeId sim::Command::* end) {
  const auto before = settings_in(s.before, sim::Command::Kind::SetLink);
  const auto after = settings_in(s.after, sim::Command::Kind::SetLink);
  for (std::size_t i = 0; i < after.size(); ++i) {
    if (after[i].*end != s.who() && after[i].link != before[i].link) return false;
  }
  return acted(s.after, sim::Command::Kind::SetLink) && setting_action(s).*end == s.who();
}

// The words that show which setting a clause is about.
std::string keyword_of(const sim::Field& field) {
  static const std::map<std::string, std::string> kKeywords{{"latency_min_us", "minimum latency"},
                                                            {"latency_mean_us", "mean jitter"},
                                                            {"loss_per_million", " lost at "},
                                                            {"duplicate_per_million", "twice"},
                                                            {"replay_per_million", "again"},
                                                            {"clogged", "hold messages"},
                                                            {"bytes_per_second", "bytes a second"},
                                                            {"sync_min_us", "takes at least"},
                                                            {"sync_mean_us", "sync jitter"},
                                                            {"full", "full"},
                                                            {"syncs_lie", "sync"},
                                                            {"step_us", "each step"},
                                                            {"stall_per_million", " stall"},
                                                            {"stall_us", "lasts"}};
  for (const sim::DiskChance& chance : sim::kDiskChances) {
    if (std::string(chance.field) == field.name) return chance.many;
  }
  return kKeywords.at(field.name);
}

// The value that a clause states, in the unit of its field. A clause without a number affirms or denies.
std::int64_t value_in(const std::string& clause) {
  const std::size_t digit = clause.find_first_of("0123456789");
  if (digit == std::string::npos) {
    const bool denies = clause.starts_with("no ") || clause.contains(" not ") || clause.contains(" any ");
    return denies ? 0 : 1;
  }
  char* end = nullptr;
  const double number = std::strtod(clause.c_str() + digit, &end);
  const std::string unit = end;
  return std::llround(number * (unit.starts_with(" ms")  ? 1e3
                                : unit.starts_with(" s") ? 1e6
                                : unit.starts_with(" %") ? 1e4
                                                         : 1));
}

bool states(const std::string& list, const sim::Field& field, std::int64_t value) {
  std::istringstream clauses(list);
  for (std::string clause; std::getline(clauses >> std::ws, clause, ';');) {
    if (clause.contains(keyword_of(field)) && value_in(clause) == value) return true;
  }
  return false;
}

bool changes_only_listed(const Said& s) {
  const sim::Command::Kind kind = setting_action(s).kind;
  const auto before = settings_in(s.before, kind);
  const auto after = settings_in(s.after, kind);
  const std::string& listed = s.words.text.front();
  for (std::size_t i = 0; i < after.size(); ++i) {
    for (const sim::ActionField& has : sim::fields_of(kind)) {
      const sim::Field& field = *has.field;
      if (field.get == nullptr || field.get(before[i]) == field.get(after[i])) continue;
      if (!states(listed, field, field.get(after[i]))) return false;
    }
  }
  return !listed.contains('_');
}

const Sentence kSettingSentences[] = {
    {"Every link from {S} changes.",
     [](const Said& s) { return changes_only_links_of(s, &sim::Command::node); }},
    {"Every link to {S} changes.",
     [](const Said& s) { return changes_only_links_of(s, &sim::Command::peer); }},
    {"Every process changes.",
     [](const Said& s) { return acted(s.after, sim::Command::Kind::SetProcess); }},
    {"Only this changes: {*}.", changes_only_listed},
};

}  // namespace

std::span<const Sentence> of_settings() { return kSettingSentences; }

}  // namespace raftarium::lab::facts
