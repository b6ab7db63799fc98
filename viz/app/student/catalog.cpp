#include "viz/app/student/catalog.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/check.h"
#include "classroom/catalog/library.h"
#include "classroom/catalog/reading.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

void Catalog::refresh() {
  std::vector<ScenarioInfo>& all = chrome_.scenarios;
  if (all.empty()) all = library();
  // Stored sessions and imported tasks may have changed.
  std::erase_if(all, [&](const ScenarioInfo& info) {
    return info.group == text::kYours || (info.is_task() && imported_.find(info.name) != nullptr);
  });
  std::vector<ScenarioInfo> mine;
  const std::vector<SessionStore::Entry> entries = sessions_.store().entries();
  for (const SessionStore::Entry& entry : entries) {
    if (entry.place.number == sessions_.place().number || entry.is_over() || !entry.is_for(chrome_.student))
      continue;
    mine.push_back({ScenarioInfo::Kind::Kept, std::to_string(entry.place.number), entry.title, text::kKept,
                    text::kYours, entry.line});
  }
  // The sessions of other students and the open one are nothing to manage.
  if (std::ranges::any_of(entries, [&](const SessionStore::Entry& entry) {
        return entry.place.number != sessions_.place().number && entry.is_for(chrome_.student);
      })) {
    mine.push_back({ScenarioInfo::Kind::Kept, "0", "Manage sessions", text::kKept, text::kYours,
                    "Save them as files, or delete them."});
  }
  for (ScenarioInfo& own : imported_.offers()) {
    own.group = text::kYours;
    mine.push_back(std::move(own));
  }
  all.insert(all.begin(), mine.begin(), mine.end());
}

void Catalog::add_readings() {
  if (!is_listed()) refresh();
  if (std::exchange(has_readings_, true)) return;
  for (classroom::Reading& reading : classroom::built_in_readings()) {
    chrome_.scenarios.push_back({ScenarioInfo::Kind::Lesson, std::move(reading.name),
                                 std::move(reading.title), reading.description, "Course",
                                 short_description(reading.description)});
    chrome_.scenarios.back().has_turns = chrome_.scenarios.back().name == classroom::kStoryTask;
  }
}

bool Catalog::add_miniature() {
  for (ScenarioInfo& info : chrome_.scenarios) {
    if (info.kind != ScenarioInfo::Kind::Scenario || !info.picture.members.empty()) continue;
    const auto scenario =
        info.name == kNewClusterName ? new_cluster() : classroom::built_in_scenario(info.name);
    CHECK(scenario.ok(), scenario.error().message);
    info.picture = miniature_of(*scenario);
    return true;
  }
  return false;
}

base::Result<std::string> Catalog::import_file(const std::string& file, std::string_view text) {
  auto task = classroom::read_own_task(file, text);
  if (!task) return task.error();
  std::string name = task->name;
  imported_.add(std::move(*task));
  if (is_listed()) refresh();
  work_.catch_up();
  return name;
}

base::Status Catalog::import_link(std::string_view link) {
  auto tasks = classroom::tasks_in(link);
  if (!tasks) return tasks.error();
  for (classroom::OwnTask& task : *tasks) imported_.add(std::move(task));
  refresh();
  work_.catch_up();
  return {};
}

}  // namespace raftarium::viz
