#include "lab/timeline/kept_session.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "json/field_reader.h"
#include "lab/scenario/link.h"
#include "lab/scenario/nested.h"
#include "lab/scenario/release.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/scenario_json.h"

namespace raftarium::lab {
namespace {

constexpr std::int64_t kMaxEvents = std::int64_t{1} << 53;
constexpr std::size_t kMaxName = 200;
constexpr std::size_t kMaxExplanation = 20'000;

// Writes the acts like the actions of a recording.
json::Json acts_json(const Scenario& scenario, const Journal& acts) {
  Scenario only;
  only.cluster = scenario.cluster;
  for (const JournalItem& act : acts) {
    only.actions.push_back({act.command, act.time_us, std::nullopt, act.step});
    only.actions.back().press = act.press;
  }
  json::Json json = json_of(only);
  return json.contains("actions") ? std::move(json["actions"]) : json::Json::array();
}

void read_lesson(json::FieldReader& fields, const json::Json& root, KeptSession& session) {
  const auto found = root.find("lesson");
  if (found == root.end()) return;
  if (!fields.is_object(*found, "lesson", {"name", "at", "begins"})) return;
  session.lesson.name = fields.text(*found, "lesson", "name", kMaxName, true);
  const json::Json* begins = fields.array(*found, "lesson", "begins", kMaxKeptBranches);
  for (std::size_t i = 0; begins != nullptr && i < begins->size(); ++i) {
    const std::string path = json::FieldReader::item("lesson.begins", i);
    if (!fields.is_object((*begins)[i], path, {"branch", "event"})) return;
    const auto last = static_cast<std::int64_t>(session.branches.all.size()) - 1;
    const auto branch = fields.integer((*begins)[i], path, "branch", 0, last);
    const auto event = fields.integer((*begins)[i], path, "event", 0, kMaxEvents);
    session.lesson.begins.push_back(
        {static_cast<std::size_t>(branch.value_or(0)), static_cast<std::uint64_t>(event.value_or(0))});
  }
  const auto last = static_cast<std::int64_t>(session.lesson.begins.size()) - 1;
  session.lesson.at = static_cast<std::size_t>(fields.integer(*found, "lesson", "at", 0, last).value_or(0));
}

json::Json activity_json(const KeptActivity& activity) {
  json::Json all = json::Json::object();
  if (activity.player != 0) all["player"] = activity.player;
  if (!activity.phase.empty()) all["phase"] = activity.phase;
  if (activity.branch != 0) all["branch"] = activity.branch;
  if (!activity.explanation.empty()) all["explanation"] = activity.explanation;
  if (activity.origin != 0) all["origin"] = activity.origin;
  return all;
}

void read_activity(json::FieldReader& fields, const json::Json& root, KeptSession& session) {
  const auto found = root.find("activity");
  if (found == root.end()) return;
  if (!fields.is_object(*found, "activity", {"player", "phase", "branch", "explanation", "origin"})) return;
  const auto number = [&](const char* name, std::uint64_t max) {
    return static_cast<std::uint64_t>(
        fields.integer(*found, "activity", name, 0, static_cast<std::int64_t>(max)).value_or(0));
  };
  session.activity = {
      number("player", sim::kMaxMembers), fields.text(*found, "activity", "phase", kMaxName, false),
      static_cast<std::size_t>(number("branch", session.branches.all.size() - 1)),
      fields.text(*found, "activity", "explanation", kMaxExplanation, false), number("origin", kMaxEvents)};
}

// Reads acts like the actions of a scenario with this cluster.
Journal read_acts(json::FieldReader& fields, const json::Json& branch, const std::string& path,
                  const sim::WorldConfig& cluster) {
  Journal acts;
  const Scenario frame{.cluster = cluster, .duration_us = kMaxDurationUs};
  for (const Action& action : read_nested_actions(fields, branch, path, "acts", frame)) {
    if (!action.step) fields.complain(path, "an action without its step");
    acts.push_back({action.step.value_or(0), action.at_us, action.command, 0, action.press});
  }
  return acts;
}

// The scenario that a branch plays: its own, or that of its nearest revised ancestor.
const Scenario& scenario_at(const KeptSession& session, std::size_t number) {
  for (; number > 0; number = session.branches.all[number].parent) {
    if (const auto& own = session.branches.all[number].scenario) return *own;
  }
  return session.scenario;
}

// The branch's cluster with room for the servers that its scenario and its ancestors add.
sim::WorldConfig grown_cluster(const KeptSession& session, std::size_t number) {
  sim::WorldConfig cluster = scenario_at(session, number).cluster;
  cluster.members = most_servers(scenario_at(session, number));
  while (number > 0) {
    number = session.branches.all[number].parent;
    for (const JournalItem& act : session.branches.all[number].acts) {
      if (act.command.kind == sim::Command::Kind::AddServer && cluster.members < sim::kMaxMembers)
        ++cluster.members;
    }
  }
  return cluster;
}

void read_branch(json::FieldReader& fields, const json::Json& value, KeptSession& session) {
  const std::size_t number = session.branches.all.size();
  KeptBranches::Branch& branch = session.branches.all.emplace_back();
  const std::string path = json::FieldReader::item("branches", number);
  if (!fields.is_object(value, path,
                        {"parent", "name", "end_ms", "end_us", "end_event", "acts", "scenario", "texts"}))
    return;
  const std::int64_t before = number == 0 ? 0 : static_cast<std::int64_t>(number) - 1;
  branch.id = static_cast<std::uint32_t>(number);
  branch.parent = static_cast<std::size_t>(fields.integer(value, path, "parent", 0, before).value_or(0));
  branch.name = fields.text(value, path, "name", kMaxName, true);
  branch.end_us = fields.time(value, path, "end", kMaxDurationUs).value_or(0);
  branch.end_event =
      static_cast<std::uint64_t>(fields.integer(value, path, "end_event", 0, kMaxEvents).value_or(0));
  if (number > 0 && value.contains("scenario"))
    branch.scenario = read_nested_scenario(fields, value["scenario"], path + ".scenario", session.name);
  if (value.contains("texts"))
    branch.texts = read_nested_scenario(fields, value["texts"], path + ".texts", session.name);
  branch.acts = read_acts(fields, value, path, grown_cluster(session, number));
  if (number > 0 && branch.acts.empty() && !value.contains("scenario"))
    fields.complain(path, "expected acts: a branch begins with one");
}

}  // namespace

sim::TimeUs KeptBranches::simulated_us() const {
  sim::TimeUs total_us = 0;
  for (const Branch& branch : all) {
    const bool forks = &branch != &all.front() && !branch.scenario;
    total_us += branch.end_us - (forks ? branch.acts.front().time_us : 0);
  }
  return total_us;
}

std::size_t bytes_in_json(const Scenario& scenario, const Journal& acts) {
  return json::dumped(acts_json(scenario, acts)).size();
}

std::string to_json(const KeptSession& session) {
  const KeptBranches& branches = session.branches;
  json::Json root = {{"session", kKeptVersion},
                     {"name", session.name},
                     {"built_in", session.built_in},
                     {"playing", session.playing},
                     {"scenario", json_of(session.scenario)},
                     {"branches", json::Json::array()},
                     {"at", branches.at},
                     {"time_us", std::min(branches.time_us, kMaxDurationUs)},
                     {"event", branches.event},
                     {"digest", base::hex(branches.digest)}};
  for (std::size_t number = 0; number < branches.all.size(); ++number) {
    const KeptBranches::Branch& branch = branches.all[number];
    root["branches"].push_back({{"parent", branch.parent},
                                {"name", branch.name},
                                {"end_us", std::min(branch.end_us, kMaxDurationUs)},
                                {"end_event", branch.end_event},
                                {"acts", acts_json(scenario_at(session, number), branch.acts)}});
    if (branch.scenario) root["branches"].back()["scenario"] = json_of(*branch.scenario);
    if (branch.texts) root["branches"].back()["texts"] = json_of(*branch.texts);
  }
  if (branches.is_at_event) root["at_event"] = true;
  if (!session.lesson.name.empty()) {
    json::Json lesson = {
        {"name", session.lesson.name}, {"at", session.lesson.at}, {"begins", json::Json::array()}};
    for (const KeptLesson::Begin& begin : session.lesson.begins)
      lesson["begins"].push_back({{"branch", begin.branch}, {"event", begin.event}});
    root["lesson"] = std::move(lesson);
  }
  if (!session.exercise.empty()) root["exercise"] = session.exercise;
  if (!session.brings.empty()) root["brings"] = session.brings;
  if (session.other) root[session.other_is_a ? "a" : "b"] = *session.other;
  if (!session.question.empty()) root["question"] = session.question;
  if (!session.table.empty()) root["table"] = session.table;
  if (!session.view.empty()) root["view"] = session.view;
  if (session.activity) root["activity"] = activity_json(*session.activity);
  if (!session.release.empty()) root["release"] = session.release;
  return json::dumped(root);
}

base::Result<KeptSession> read_session(const std::string& file, std::string_view json) {
  const auto text = json::JsonText::read(file, json);
  if (!text) return text.error();
  json::FieldReader fields(*text);
  const json::Json& root = text->root();
  if (!root.is_object() || !root.contains("session"))
    return text->error("", "expected \"session\": 1, the version of the format");
  if (const auto version = root.find("session"); version->is_number_integer() && *version > kKeptVersion)
    return text->error("session", "it was saved by a newer Raftarium: its version is " + version->dump());
  // Stored sessions may have "first_play", which has no effect.
  if (!fields.is_object(root, "", {"session",  "name",     "built_in", "playing",    "scenario", "branches",
                                   "at",       "time_ms",  "time_us",  "event",      "digest",   "lesson",
                                   "exercise", "brings",   "a",        "b",          "question", "table",
                                   "view",     "activity", "release",  "first_play", "at_event"}))
    return fields.error();
  KeptSession session;
  fields.integer(root, "", "session", 1, kKeptVersion);
  session.name = fields.text(root, "", "name", kMaxName, true);
  session.built_in = fields.truth(root, "", "built_in").value_or(false);
  session.playing = fields.truth(root, "", "playing").value_or(false);

  const json::Json* all = fields.array(root, "", "branches", kMaxKeptBranches);
  if (all == nullptr || all->empty() || !root.contains("scenario") || !root["scenario"].is_object()) {
    fields.complain("", "expected a scenario and its branches");
    return fields.error();
  }
  auto scenario = read_nested_scenario(fields, root["scenario"], "scenario", session.name);
  if (!scenario) return fields.error();
  session.scenario = std::move(*scenario);
  for (const json::Json& branch : *all) read_branch(fields, branch, session);
  if (fields.complaints() > 0) return fields.error();

  KeptBranches& branches = session.branches;
  const auto last = static_cast<std::int64_t>(branches.all.size()) - 1;
  branches.at = static_cast<std::size_t>(fields.integer(root, "", "at", 0, last).value_or(0));
  branches.time_us = fields.time(root, "", "time", kMaxDurationUs).value_or(0);
  branches.event = static_cast<std::uint64_t>(fields.integer(root, "", "event", 0, kMaxEvents).value_or(0));
  branches.digest = base::parse_hex(fields.text(root, "", "digest", 16, true)).value_or(0);
  branches.is_at_event = fields.truth(root, "", "at_event").value_or(false);
  read_lesson(fields, root, session);
  session.exercise = fields.text(root, "", "exercise", kMaxName, false);
  session.brings = fields.text(root, "", "brings", kMaxLinkBytes + 3, false);
  session.other_is_a = root.contains("a");
  if (session.other_is_a && root.contains("b")) fields.complain("b", R"(expected "a" or "b", got both)");
  if (const auto other = fields.integer(root, "", session.other_is_a ? "a" : "b", 0, last))
    session.other = static_cast<std::size_t>(*other);
  session.question = fields.text(root, "", "question", json::kMaxJsonBytes, false);
  session.table = fields.text(root, "", "table", json::kMaxJsonBytes, false);
  session.view = fields.text(root, "", "view", kMaxName, false);
  read_activity(fields, root, session);
  session.release = fields.text(root, "", "release", kMaxRelease, false);
  if (fields.complaints() > 0) return fields.error();
  return session;
}

}  // namespace raftarium::lab
