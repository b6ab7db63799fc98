#include <filesystem>
#include <ostream>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/strings.h"
#include "classroom/former.h"
#include "classroom/own_tasks.h"
#include "classroom/task_set.h"
#include "cli/commands.h"
#include "json/given_file.h"
#include "json/given_text.h"
#include "lab/scenario/link.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/replay_settings.h"
#include "measure/plan.h"

namespace raftarium::cli {

namespace {

struct Given {
  std::string name;
  std::string text;
};

// A link to one task opens it directly; several tasks make a set.
base::Result<std::string> link_to_tasks(const std::vector<Given>& files, const std::string& title) {
  std::vector<classroom::OwnTask> tasks;
  classroom::TaskSet set{title, {}};
  for (const Given& file : files) {
    auto task = classroom::read_own_task(file.name, file.text);
    if (!task) return task.error();
    if (set.place(task->name) > 0)
      return base::Error{file.name + ": two tasks are called \"" + task->name + "\""};
    set.toggle(task->name);
    tasks.push_back(std::move(*task));
  }
  const auto brings = classroom::to_link(tasks);
  if (!brings) return brings.error();
  if (files.size() > 1 || !title.empty()) return to_link(set) + *brings;
  const char* kind = tasks.front().is_lesson ? "?lesson=" : "?exercise=";
  return kind + base::query_encoded(tasks.front().name) + *brings;
}

base::Result<std::string> link_to_experiment(const Given& file) {
  auto experiment = measure::open_experiment({file.name, file.text});
  if (!experiment) return experiment.error();
  const auto plan = measure::plan_of(std::move(*experiment));
  const auto link = plan ? measure::to_link(plan->experiment) : plan.error();
  return link ? link : base::Error{file.name + ": " + link.error().message};
}

base::Result<std::string> link_to(const std::vector<std::string>& paths, const std::string& title,
                                  const lab::GivenSettings& settings, std::ostream& err) {
  std::vector<Given> files;
  for (const std::string& path : paths) {
    auto text = read_scenario_file(path);
    if (!text) return text.error();
    files.push_back({json::given_name(path), std::move(*text)});
  }
  const Given& first = files.front();
  if (files.size() > 1 || classroom::is_own_task(first.text)) {
    if (settings.empty()) return link_to_tasks(files, title);
    return base::Error{
        "share: --set and --preset have no effect on lessons and exercises; they are for one scenario"};
  }
  if (json::has_field(first.text, "question")) {
    if (settings.empty() && title.empty()) return link_to_experiment(first);
    return base::Error{
        "share: --set, --preset and --title have no effect on an experiment; use measure --link"};
  }
  const auto scenario = with_settings_of_options(scenario_in(first.name, first.text), settings, err);
  if (!scenario) return scenario.error();
  if (!title.empty())
    return base::Error{"share: --title has no effect on a scenario; change \"title\" in " + first.name};
  const auto link = lab::to_link(*scenario);
  if (!link) return base::Error{first.name + ": " + link.error().message};
  return "#s=" + *link;
}

// Separates several files as `head` does.
void print(const std::vector<classroom::OwnTask>& tasks, std::ostream& out) {
  for (const classroom::OwnTask& task : tasks) {
    if (tasks.size() > 1) out << "==> " << task.name << (task.is_lesson ? ".md" : ".json") << " <==\n";
    out << (task.is_lesson ? task.text : nlohmann::json::parse(task.text).dump(2))
        << (task.text.back() == '\n' ? "" : "\n");
  }
}

}  // namespace

base::Result<std::string> read_scenario_file(const std::string& path) {
  std::error_code error;
  const bool is_link = path.find("#s=") != std::string::npos || base::query_value(path, "scenario");
  if (is_link && !std::filesystem::exists(path, error)) return path;
  return json::read_given_file(path);
}

std::string link_in(std::string_view text) {
  return std::string(base::trimmed(text.substr(0, text.find_first_of("{\""))));
}

base::Result<lab::Scenario> scenario_in(const std::string& name, const std::string& text) {
  const std::string link = link_in(text);
  const bool is_built_in = link.find("#s=") == std::string::npos && base::query_value(link, "scenario");
  const std::size_t query = link.find('?') + 1;
  auto scenario = is_built_in ? classroom::linked_scenario(link.substr(query, link.find('#') - query))
                              : lab::open_given(name, text);
  if (scenario) return lab::with_linked_settings(std::move(*scenario), link);
  if (!lab::is_kept_session(text)) return scenario;
  return base::Error{name +
                     ": expected a scenario, got a whole document; "
                     "open it in the page or the window, and save one of its runs there"};
}

base::Result<lab::Scenario> open_scenario(const std::string& path) {
  const auto text = read_scenario_file(path);
  return text ? scenario_in(json::given_name(path), *text) : text.error();
}

base::Result<lab::Scenario> with_settings_of_options(base::Result<lab::Scenario> scenario,
                                                     const lab::GivenSettings& settings,
                                                     std::ostream& err) {
  if (!scenario) return scenario;
  const std::string name = base::printable(scenario->name);
  for (const std::string& warning : std::exchange(scenario->warnings, {}))
    err << "warning: " << name << ": " << warning << '\n';
  if (settings.empty()) return scenario;
  auto changed = lab::with_given_settings(std::move(*scenario), settings);
  if (!changed) return base::Error{"settings for " + name + ": " + changed.error().message};
  for (const std::string& warning : changed->warnings)
    err << "warning: " << name << ": " << warning << '\n';
  return std::move(changed->scenario);
}

int share(const std::vector<std::string>& files, const std::string& title, std::ostream& out,
          std::ostream& err, const lab::GivenSettings& settings) {
  const auto link = link_to(files, title, settings, err);
  (link ? out << *link : err << link.error().message) << '\n';
  return link ? 0 : 2;
}

int open(const std::string& link, std::ostream& out, std::ostream& err) {
  const auto text = link == "-" ? json::read_given_file(link) : link;
  if (text && classroom::brings_tasks(*text)) {
    const auto tasks = classroom::tasks_in(*text);
    if (tasks) print(*tasks, out);
    if (!tasks) err << tasks.error().message << '\n';
    return tasks ? 0 : 2;
  }
  if (text && measure::is_link(*text)) {
    const auto experiment = measure::open_experiment({.text = *text});
    (experiment ? out << measure::to_json(*experiment, true) : err << experiment.error().message << '\n');
    return experiment ? 0 : 2;
  }
  const auto scenario = !text                                  ? text.error()
                        : text->find('?') != std::string::npos ? scenario_in("link", *text)
                                                               : lab::from_link(*text);
  if (!scenario) {
    err << scenario.error().message << '\n';
    return 2;
  }
  out << lab::to_json(*scenario, true);
  return 0;
}

}  // namespace raftarium::cli
