#include "classroom/catalog/former.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <span>
#include <utility>

#include "base/encoding.h"
#include "base/sort.h"
#include "classroom/catalog/library.h"
#include "embedded/former_exercises.h"
#include "embedded/former_lessons.h"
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

// "split_vote" for "split_vote.3.json"
std::string name_of_copy(const embedded::File& copy) {
  return std::string(copy.name.substr(0, copy.name.find('.')));
}

// The oldest copy that is not older than `version`. Returns nullptr if today's file is meant.
const embedded::File* find_copy(std::span<const embedded::File> copies, const std::string& name,
                                const char* ending, int version) {
  if (name.contains('.')) return nullptr;
  for (const Release& release : kReleases) {
    const std::string file = name + release.mark + ending;
    for (const embedded::File& copy : copies) {
      if (version <= release.version && copy.name == file) return &copy;
    }
  }
  return nullptr;
}

// A file that is newer than the third release has never had a version of that release.
int played_version(int of_file, int of_reference) {
  return std::min(of_file, std::max(of_reference, kFormerVersion + 1));
}

void play_at(int version, sim::WorldConfig& cluster) {
  cluster.version = played_version(cluster.version, version);
  for (sim::WorldConfig& own : cluster.own) own.version = cluster.version;
}

}  // namespace

base::Result<lab::Scenario> built_in_scenario(const std::string& name, int version) {
  const embedded::File* copy = find_copy(embedded::former_scenarios::files(), name, ".json", version);
  auto scenario =
      copy != nullptr ? lab::parse_scenario(name + ".json", copy->text()) : built_in_scenario(name);
  if (scenario) play_at(version, scenario->cluster);
  return scenario;
}

base::Result<lab::Scenario> scenario_beside(const lab::Scenario& open, const std::string& name) {
  return built_in_scenario(name, played_version(lab::kScenarioVersion, open.cluster.version));
}

base::Result<lab::Scenario> scenario_of(const lab::TaskStep& step) {
  return built_in_scenario(step.opens, step.version.value_or(kFormerVersion));
}

base::Result<int> version_in_link(std::string_view query) {
  const std::string link = "?" + std::string(query);
  if (const auto given = base::query_value(link, "v")) {
    constexpr std::size_t kMaxShown = 40;
    const char* end = given->data() + given->size();
    int version = 0;
    if (std::from_chars(given->data(), end, version).ptr == end && version >= 1) return version;
    return base::Error{"link: v: expected a scenario version, such as " +
                       std::to_string(lab::kScenarioVersion) + ", got \"" +
                       std::string(base::beginning(*given, kMaxShown)) + "\""};
  }
  const auto is_digit = [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; };
  int version = lab::kScenarioVersion;
  for (const char* part : kRunParts) {
    const auto value = base::query_value(link, part);
    if (!value) continue;
    if (value->empty() || !std::ranges::all_of(*value, is_digit)) return lab::kScenarioVersion;
    version = kFormerVersion;
  }
  return version;
}

base::Result<lab::Scenario> linked_scenario(std::string_view query) {
  const auto version = version_in_link(query);
  if (!version) return version.error();
  const std::string name = base::query_value("?" + std::string(query), "scenario").value_or("");
  if (name == kNewClusterName) return new_cluster();
  auto scenario = built_in_scenario(name, *version);
  if (scenario && hides_outcome(query)) {
    scenario->name = "prediction";  // a browser's tab shows it
    scenario->title = "Prediction";
    scenario->description.clear();
    scenario->moments.clear();
  }
  return scenario;
}

bool hides_outcome(std::string_view query) {
  return base::query_value("?" + std::string(query), "predict").has_value();
}

std::optional<std::string> former_lesson(const std::string& name, int version) {
  const embedded::File* copy = find_copy(embedded::former_lessons::files(), name, ".md", version);
  if (copy == nullptr) return std::nullopt;
  return std::string(copy->text());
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
    const embedded::File* copy =
        find_copy(embedded::former_exercises::files(), exercise.name, ".json", version);
    json::Json root =
        json::JsonText::read(exercise.name, copy != nullptr ? copy->text() : exercise.text)->root();
    root["scenario"]["raftarium"] = version;
    // It fails if the exercise needs a later version, and then no release had it.
    if (auto read = read_exercise(exercise.name + ".json", json::dumped(root)))
      versions.push_back(std::move(*read));
  }
  return versions;
}

std::vector<Exercise> former_versions(const std::string& exercise) {
  const auto all = embedded::former_exercises::files();
  std::vector<embedded::File> files(all.begin(), all.end());
  // By the number in NAME.NUMBER.json, because a renamed exercise has files with two names.
  const auto ending = [](const embedded::File& copy) { return copy.name.substr(copy.name.find('.')); };
  base::sort_stably(
      files, [&](const embedded::File& a, const embedded::File& b) { return ending(a) < ending(b); });
  std::vector<Exercise> versions;
  const auto add = [&](Exercise one) {
    const auto is_same = [&](const Exercise& known) {
      return known.name == one.name && known.revision == one.revision;
    };
    if (std::ranges::none_of(versions, is_same)) versions.push_back(std::move(one));
  };
  const auto add_earlier = [&](const Exercise& later) {
    for (Exercise& earlier : at_earlier_versions(later)) add(std::move(earlier));
  };
  for (const embedded::File& copy : files) {
    if (present_name(name_of_copy(copy)) != present_name(exercise)) continue;
    auto read = read_exercise(name_of_copy(copy) + ".json", copy.text());
    if (!read) continue;
    add_earlier(*read);
    add(std::move(*read));
  }
  if (const Exercise* present = find_exercise(exercise)) add_earlier(*present);
  return versions;
}

}  // namespace raftarium::classroom
