#pragma once
// ImportedTasks: the lessons and exercises that the user opened from files and links. Until the program ends, they are
// offered and found like the built-in ones.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/exercises/exercise.h"
#include "classroom/submissions/task_set.h"
#include "viz/actions/library.h"

namespace raftarium::viz {

class ImportedTasks {
 public:
  static constexpr std::size_t kMost = 60;

  // Replaces a task of the same name. If there are too many, the oldest is removed.
  // REQUIRES: it was read by classroom::read_own_task().
  void add(classroom::OwnTask task);
  // Returns null if there is none.
  const classroom::OwnTask* find(std::string_view name) const;
  // Returns the end of a link that brings those of `names` that are not built in. It is empty if all of them are.
  base::Result<std::string> link_to(const std::vector<std::string>& names) const;
  // The same for one task and the open set.
  base::Result<std::string> link_to(const std::string& task,
                                    const std::optional<classroom::TaskSet>& set) const;
  std::vector<ScenarioInfo> offers() const;
  const std::vector<classroom::OwnTask>& all() const { return all_; }

 private:
  std::vector<classroom::OwnTask> all_;
};

// The first sentence, cut to fit a card of the gallery.
std::string short_description(const std::string& text);

// Finds an imported or built-in exercise. Returns nullopt if there is none.
std::optional<classroom::Exercise> find_exercise(const ImportedTasks& imported, std::string_view name);

}  // namespace raftarium::viz
