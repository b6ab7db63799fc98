#include "classroom/former.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <span>
#include <utility>

#include "base/encoding.h"
#include "base/sort.h"
#include "classroom/library.h"
#include "embedded/former_exercises.h"
#include "embedded/former_lessons.h"
#include "embedded/former_paths.h"
#include "embedded/former_scenarios.h"
#include "json/field_reader.h"
#include "json/json_text.h"

namespace raftarium::classroom {

namespace {

// Parts of a link that point into a run.
constexpr std::array kRunParts{"t", "from", "until", "moment", "entry", "message", "request"};

// An earlier release, by its newest scenario version. web/figure/releases.mjs has the same table.
struct Release {
  int version;
  const char* mark;  // in the names of its scenarios and lessons: "split_brain.4.json"
};
constexpr std::array kReleases{Release{kFormerVersion, ""}, Release{7, ".4"}};

struct Copy {
  std::string_view file;  // "split_vote.3.json"
  std::string_view json;

  std::string name() const { return std::string(file.substr(0, file.find('.'))); }
};

// Skips other lines, so the error page of a web server has no copies.
std::vector<Copy> copies_in(std::string_view all, std::string_view folder) {
  std::vector<Copy> found;
  while (!all.empty()) {
    const std::string_view line = all.substr(0, all.find('\n'));
    all.remove_prefix(std::min(line.size() + 1, all.size()));
    const std::size_t space = line.find(' ');
    if (space != std::string_view::npos && line.starts_with(folder))
      found.push_back({line.substr(folder.size(), space - folder.size()), line.substr(space + 1)});
  }
  return found;
}

std::string text_of(const FormerCopies& copies) { return copies ? copies() : std::string(); }

// The file of the oldest copy that is not older than `version`. Returns an empty text if today's file is meant.
std::string file_of_copy(const char* folder, const std::string& name, const char* ending, int version) {
  if (name.find_first_of(".\n") != std::string::npos) return {};
  const std::string_view paths = embedded::former_paths::files().front().text();
  for (const Release& release : kReleases) {
    std::string file = name + release.mark + ending;
    if (version <= release.version && paths.find(folder + file + '\n') != std::string_view::npos)
      return file;
  }
  return {};
}

// A file that is newer than the third release has never had a version of that release.
int played_version(int of_file, int of_reference) {
  return std::min(of_file, std::max(of_reference, kFormerVersion + 1));
}

void play_at(int version, sim::WorldConfig& cluster) {
  cluster.version = played_version(cluster.version, version);
  for (sim::WorldConfig& own : cluster.own) own.version = cluster.version;
}

base::Result<lab::Scenario> scenario_or_copy(const std::string& name, int version,
                                             const FormerCopies& copies) {
  const std::string file = file_of_copy("scenarios/", name, ".json", version);
  if (file.empty()) return built_in_scenario(name);
  const std::string all = text_of(copies);
  for (const Copy& copy : copies_in(all, "scenarios/")) {
    if (copy.file == file) return lab::parse_scenario(name + ".json", copy.json);
  }
  return base::Error{"The scenario \"" + name +
                     "\" of an earlier release could not be loaded. Check your network."};
}

}  // namespace

std::string former_copies() {
  std::string all;
  const auto add = [&](const char* folder, std::span<const embedded::File> files) {
    for (const embedded::File& file : files) {
      const std::string text(file.text());
      all.append(folder).append(file.name).append(" ");
      all.append(file.name.ends_with(".json") ? text : json::dumped(nlohmann::json(text))).append("\n");
    }
  };
  add("exercises/", embedded::former_exercises::files());
  add("lessons/", embedded::former_lessons::files());
  add("scenarios/", embedded::former_scenarios::files());
  return all;
}

base::Result<lab::Scenario> built_in_scenario(const std::string& name, int version,
                                              const FormerCopies& copies) {
  auto scenario = scenario_or_copy(name, version, copies);
  if (scenario) play_at(version, scenario->cluster);
  return scenario;
}

base::Result<lab::Scenario> scenario_beside(const lab::Scenario& open, const std::string& name,
                                            const FormerCopies& copies) {
  return built_in_scenario(name, played_version(lab::kScenarioVersion, open.cluster.version), copies);
}

base::Result<lab::Scenario> scenario_of(const lab::LessonStep& step, const FormerCopies& copies) {
  return built_in_scenario(step.opens, step.version.value_or(kFormerVersion), copies);
}

base::Result<int> version_in_link(std::string_view query) {
  const std::string link = "?" + std::string(query);
  if (const auto given = base::query_value(link, "v")) {
    constexpr std::size_t kMaxShown = 40;
    const char* end = given->data() + given->size();
    int version = 0;
    if (std::from_chars(given->data(), end, version).ptr == end && version >= 1) return version;
    return base::Error{"link: v: expected a scenario version, such as " +
                       std::to_string(lab::kScenarioVersion) + ", got \"" + given->substr(0, kMaxShown) +
                       "\""};
  }
  const auto is_digit = [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; };
  int version = lab::kScenarioVersion;
  for (const char* part : kRunParts) {
    const auto value = base::query_value(link, part);
    if (!value) continue;
    if (value->empty() || !std::all_of(value->begin(), value->end(), is_digit))
      return lab::kScenarioVersion;
    version = kFormerVersion;
  }
  return version;
}

base::Result<lab::Scenario> linked_scenario(std::string_view query, const FormerCopies& copies) {
  const auto version = version_in_link(query);
  if (!version) return version.error();
  const std::string name = base::query_value("?" + std::string(query), "scenario").value_or("");
  return built_in_scenario(name, *version, copies);
}

std::optional<std::string> former_lesson(const std::string& name, int version, const FormerCopies& copies) {
  const std::string file = file_of_copy("lessons/", name, ".md", version);
  if (file.empty()) return std::nullopt;
  const std::string all = text_of(copies);
  for (const Copy& copy : copies_in(all, "lessons/")) {
    if (copy.file != file) continue;
    const auto text = json::JsonText::parse(std::string(copy.file), copy.json);
    if (text && text->root().is_string()) return text->root().get<std::string>();
  }
  return std::nullopt;
}

lab::Lesson at_version(lab::Lesson lesson, int version) {
  for (lab::LessonStep& step : lesson.steps) {
    if (step.scenario) play_at(version, step.scenario->cluster);
    if (step.version) step.version = played_version(*step.version, version);
  }
  return lesson;
}

std::vector<Exercise> at_earlier_versions(const Exercise& exercise) {
  std::vector<Exercise> versions;
  for (int version = kFormerVersion + 1; version < exercise.scenario.cluster.version; ++version) {
    json::Json root = json::JsonText::read(exercise.name, exercise.text)->root();
    root["scenario"]["raftarium"] = version;
    // It fails if the exercise needs a later version, and then no release had it.
    if (auto read = read_exercise(exercise.name + ".json", json::dumped(root)))
      versions.push_back(std::move(*read));
  }
  return versions;
}

std::vector<Exercise> former_versions(const std::string& exercise, const FormerCopies& copies) {
  const std::string all = text_of(copies);
  std::vector<Copy> files = copies_in(all, "exercises/");
  // By the number in NAME.NUMBER.json, because a renamed exercise has files with two names.
  const auto ending = [](const Copy& copy) { return copy.file.substr(copy.name().size()); };
  base::sort_stably(files, [&](const Copy& a, const Copy& b) { return ending(a) < ending(b); });
  std::vector<Exercise> versions;
  const auto add_earlier = [&](const Exercise& later) {
    for (Exercise& earlier : at_earlier_versions(later)) versions.push_back(std::move(earlier));
  };
  for (const Copy& copy : files) {
    if (present_name(copy.name()) != present_name(exercise)) continue;
    auto read = read_exercise(copy.name() + ".json", copy.json);
    if (!read) continue;
    add_earlier(*read);
    versions.push_back(std::move(*read));
  }
  if (const Exercise* present = find_exercise(exercise)) add_earlier(*present);
  return versions;
}

}  // namespace raftarium::classroom
