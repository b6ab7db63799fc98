#include <algorithm>
#include <filesystem>
#include <memory>
#include <ostream>
#include <sstream>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answers/played_answer.h"
#include "classroom/catalog/content_runs.h"
#include "classroom/catalog/event_budget.h"
#include "classroom/catalog/former.h"
#include "classroom/catalog/library.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/catalog/reading.h"
#include "classroom/submissions/submission.h"
#include "classroom/submissions/task_set.h"
#include "cli/commands.h"
#include "json/did_you_mean.h"
#include "json/given_text.h"
#include "lab/scenario/link.h"
#include "lab/scenario/link_parts.h"
#include "lab/timeline/document_link.h"
#include "lab/timeline/replay_settings.h"
#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"
#include "measure/plan.h"
#include "search/gallery.h"
#include "tables/table_link.h"

namespace raftarium::cli {

namespace {

using classroom::ContentKind;

// A file, or else the name of a built-in lesson, exercise, chapter or answer, which has no bytes.
base::Result<classroom::Content> content_to_share(const std::string& given) {
  auto content = classroom::read_content(given);
  if (content) return content;
  std::vector<std::string> names;
  for (const search::GalleryEntry& entry : search::gallery_entries()) {
    const bool is_lesson = entry.kind == search::Kind::Lesson;
    if (!is_lesson && entry.kind != search::Kind::Exercise) continue;
    if (entry.name == given)
      return classroom::Content{given, "", is_lesson ? ContentKind::Lesson : ContentKind::Exercise};
    names.push_back(entry.name);
  }
  for (const classroom::Reading& reading : classroom::built_in_readings()) {
    const std::string bare = reading.name.substr(reading.name.find(':') + 1);
    if (reading.name == given || bare == given)
      return classroom::Content{reading.name, "", ContentKind::Lesson};
    names.push_back(bare);
  }
  if (const lab::Answer* round = classroom::find_answer(given.substr(given.find(':') + 1)).answer) {
    return base::Error{
        base::text("share: ", round->id, " is a part of Invent Raft, which is one task: share ",
                   classroom::invent_raft().name, " instead, or link to ?answer=", round->id)};
  }
  if (classroom::names_reading(given)) return classroom::built_in_reading(given).error();
  return base::Error{content.error().message + "; no built-in task has this name either" +
                     json::did_you_mean(given, names)};
}

// A link to one task opens it directly; several tasks make a set. `set` has the options, and no names yet.
base::Result<std::string> link_to_tasks(const std::vector<classroom::Content>& files,
                                        classroom::TaskSet set, bool has_counting_option) {
  if (files.size() > classroom::TaskSet::kMaxTasks)
    return base::Error{base::text("share: expected at most ", classroom::TaskSet::kMaxTasks, " tasks, got ",
                                  files.size())};
  std::vector<classroom::OwnTask> tasks;
  for (const classroom::Content& file : files) {
    const bool is_built_in = file.bytes.empty() && file.kind != ContentKind::Unknown;
    if (!is_built_in) {
      auto task = classroom::read_own_task(file.name, file.bytes);
      if (!task) return task.error();
      tasks.push_back(std::move(*task));
    }
    const std::string& name = is_built_in ? file.name : tasks.back().name;
    if (set.place(name) > 0) return base::Error{file.name + ": two tasks are called \"" + name + "\""};
    set.toggle(name);
  }
  const auto brings = tasks.empty() ? std::string() : classroom::to_link(tasks);
  if (!brings) return brings.error();
  if (files.size() > 1 || !set.title.empty() || has_counting_option) return to_link(set) + *brings;
  const std::string& name = set.names.front();
  if (tasks.empty() ? files.front().kind == ContentKind::Lesson : tasks.front().is_lesson)
    return "?lesson=" + base::query_encoded(name) + *brings;
  const classroom::Exercise exercise =
      tasks.empty() ? *classroom::find_exercise(name)
                    : classroom::read_exercise(name + ".json", tasks.front().text).value();
  return classroom::link_to_assign(name, exercise) + *brings;
}

base::Result<std::string> link_to_experiment(const classroom::Content& file) {
  auto experiment = measure::open_experiment({file.name, file.bytes});
  if (!experiment) return experiment.error();
  const auto plan = measure::plan_of(std::move(*experiment));
  const auto link = plan ? measure::to_link(plan->experiment) : plan.error();
  return link ? link : base::Error{file.name + ": " + link.error().message};
}

base::Result<tables::Reading> table_in(const classroom::Content& content) {
  const auto text = json::GivenText::whole(content.name, content.bytes, tables::kMaxTextBytes);
  return text ? tables::read_table(text->text()) : text.error();
}

// For content that no option can change.
base::Result<std::string> link_as_it_is(const classroom::Content& content) {
  if (!content.link.empty()) {
    const lab::LinkParts parts = lab::parts_of_link(content.link);
    return (parts.query.empty() ? "" : '?' + parts.query) + parts.fragment;
  }
  if (content.kind == ContentKind::Document) {
    const auto document = classroom::document_in(content);
    auto link = document ? lab::with_document("", *document) : document.error();
    if (!link) return link;
    lab::Timeline timeline(document->scenario);
    if (std::int64_t left = classroom::EventBudget::kMaxEvents;
        !timeline.restore(document->branches).advance(left))
      return base::Error{"link: " + classroom::EventBudget().refusal() + "; send the file instead"};
    return link;
  }
  if (content.kind == ContentKind::Submission) {
    const auto submission = classroom::read_submission(content.name, content.bytes);
    return submission ? classroom::to_link(*submission) : submission.error();
  }
  if (content.kind != ContentKind::Table) return content.instead_of("something that a link can contain");
  const auto reading = table_in(content);
  if (!reading) return reading.error();
  return tables::link_of(reading->table);
}

// What the page would say of a name that it does not know.
base::Status check_names(const std::string& link) {
  const lab::LinkParts parts = lab::parts_of_link(link);
  std::vector<std::string> known;
  for (const search::GalleryEntry& entry : search::gallery_entries()) {
    if (entry.kind == search::Kind::Lesson || entry.kind == search::Kind::Exercise)
      known.push_back(entry.name);
  }
  for (const classroom::Reading& reading : classroom::built_in_readings()) known.push_back(reading.name);
  if (classroom::brings_tasks(link)) {
    const auto tasks = classroom::tasks_in(link);
    if (!tasks) return tasks.error();
    for (const classroom::OwnTask& task : *tasks) known.push_back(task.name);
  }
  for (const char* part : {"set", "lesson", "exercise"}) {
    if (!parts.has(part)) continue;
    const std::string set =
        *part == 's' ? '?' + parts.query : "?set=" + base::query_encoded(parts.value(part));
    if (std::string wrong = classroom::read_task_set(set, known).wrong; !wrong.empty())
      return base::Error{wrong};
  }
  if (parts.has("scenario")) {
    if (const auto scenario = classroom::linked_scenario(parts.query); !scenario) return scenario.error();
  }
  if (!parts.has("answer") || parts.has("lesson")) return {};
  const lab::Answer* answer = classroom::find_answer(parts.value("answer")).answer;
  if (answer == nullptr) return classroom::unknown_answer(parts.value("answer"));
  const auto position = classroom::position_in_link(*answer, parts);
  if (!position || !answer->run) return position ? base::Status() : position.error();
  const auto played = classroom::play_answer(*answer, *position);
  return played ? base::Status() : played.error();
}

void warn_of_failures(const std::string& link, std::ostream& err) {
  if (const base::Status known = check_names(link); !known)
    err << "warning: " << base::printable(known.error().message) << '\n';
  std::ostringstream lessons;
  const bool fails = check_lessons({link}, lessons, lessons) == 1;
  if (fails || lessons.str().find("  warning: ") != std::string::npos)
    err << "warning: a lesson or chapter in this link " << (fails ? "fails" : "gets warnings from")
        << " `raftarium lesson check`:\n"
        << lessons.str();
  std::ostringstream exercises;
  if (check_exercises({link}, 0, exercises, exercises) == 1)
    err << "warning: an exercise in this link fails `raftarium exercise check`:\n" << exercises.str();
}

base::Result<std::string> link_to(const std::vector<std::string>& paths, const std::string& title,
                                  std::optional<bool> counts_first, const lab::GivenSettings& settings,
                                  std::ostream& err) {
  std::vector<classroom::Content> files;
  for (const std::string& path : paths) {
    auto content = content_to_share(path);
    if (!content) return content.error();
    files.push_back(std::move(*content));
  }
  const classroom::Content& first = files.front();
  const auto is_exercise = [](const classroom::Content& file) {
    return file.kind == ContentKind::Exercise && file.link.empty();
  };
  const bool has_exercise = std::any_of(files.begin(), files.end(), is_exercise);
  if (counts_first.has_value() && !has_exercise)
    return base::Error{base::text("share: ", *counts_first ? "--count-first" : "--count-retries",
                                  " has no effect without the file or the name of an exercise")};
  const bool is_task = first.kind == ContentKind::Lesson || first.kind == ContentKind::Exercise;
  if (files.size() > 1 || (is_task && first.link.empty())) {
    if (settings.empty())
      return link_to_tasks(files, {title, {}, {}, counts_first.value_or(has_exercise)},
                           counts_first.has_value());
    return base::Error{
        "share: --set and --preset have no effect on lessons and exercises; they are for one scenario"};
  }
  if (first.kind == ContentKind::Experiment) {
    if (settings.empty() && title.empty()) return link_to_experiment(first);
    return base::Error{
        "share: --set, --preset and --title have no effect on an experiment; use measure --link"};
  }
  const lab::LinkParts parts = lab::parts_of_link(first.link);
  const bool opens_dialog = parts.has("course") || parts.has("gallery") || parts.has("grade");
  const bool is_scenario =
      first.kind == ContentKind::Scenario || (first.kind == ContentKind::Unknown && !opens_dialog);
  if (!is_scenario && settings.empty() && title.empty()) return link_as_it_is(first);
  const auto scenario = with_settings_of_options(classroom::scenario_in(first), settings, err);
  if (!scenario) return scenario.error();
  if (!title.empty())
    return base::Error{"share: --title has no effect on a scenario; change \"title\" in " + first.name};
  const auto link = lab::to_link(*scenario);
  if (!link) return base::Error{first.name + ": " + link.error().message};
  return "#s=" + *link;
}

// Separates several files as `head` does.
std::string files_of(const std::vector<classroom::OwnTask>& tasks) {
  std::string all;
  for (const classroom::OwnTask& task : tasks) {
    if (tasks.size() > 1) all += "==> " + task.name + (task.is_lesson ? ".md" : ".json") + " <==\n";
    all += task.is_lesson ? task.text : nlohmann::json::parse(task.text).dump(2);
    if (all.back() != '\n') all += '\n';
  }
  return all;
}

template <class Value, class Write>
base::Result<std::string> as_file(const base::Result<Value>& read, const Write& write) {
  if (!read) return read.error();
  return write(*read);
}

base::Result<std::string> files_in_link(const classroom::Content& content) {
  const auto indented = [](const auto& value) { return to_json(value, true); };
  if (content.kind == ContentKind::Unknown) return as_file(lab::from_link(content.bytes), indented);
  if (content.link.empty()) return content.instead_of("a link");
  if (classroom::brings_tasks(content.link)) return as_file(classroom::tasks_in(content.link), files_of);
  if (content.has(ContentKind::Experiment))
    return as_file(measure::open_experiment({.text = content.link}), indented);
  if (content.links_scenario()) return as_file(classroom::scenario_in(content), indented);
  if (content.kind == ContentKind::Document)
    return as_file(classroom::document_in(content),
                   [](const auto& all) { return base::printable_json(to_json(all)) + '\n'; });
  if (content.kind == ContentKind::Submission)
    return as_file(classroom::read_submission(content.name, content.bytes),
                   [](const auto& all) { return to_json(all); });
  if (content.kind == ContentKind::Table)
    return as_file(table_in(content), [](const auto& read) { return tables::to_text(read.table) + '\n'; });
  return content.instead_of("a link that contains files");
}

}  // namespace

base::Result<lab::Scenario> open_scenario(const std::string& given, std::ostream& err) {
  return with_settings_of_options(classroom::open_scenario(given), {}, err);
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

base::Result<lab::Scenario> replayed_with_options(const base::Result<lab::Scenario>& scenario,
                                                  const lab::GivenSettings& settings, std::ostream& err) {
  auto changed = with_settings_of_options(scenario, settings, err);
  if (!changed || changed->recording || !scenario->recording) return changed;
  // If the settings leave the run as it was, the recording still says at which event of its last instant it ends.
  changed->recording = scenario->recording;
  lab::Run replay(std::make_shared<const lab::Scenario>(*changed));
  replay.stop_telling();
  replay.run_until(changed->end_us(), {});
  if (replay.world().digest() == scenario->recording->digest) return changed;
  changed->recording.reset();
  if (changed->end_us() == scenario->end_us()) return changed;
  changed->duration_us = scenario->end_us();
  // As in the recording, it is no failure that an action has not taken place by then.
  lab::Run run(std::make_shared<const lab::Scenario>(*changed));
  run.run_until(changed->duration_us, {});
  for (const lab::ActionOutcome& undone : run.undone())
    changed->actions[undone.action - 1].skip = undone.why;
  std::erase_if(changed->actions, [](const lab::Action& action) { return !action.skip.empty(); });
  return changed;
}

int share(const std::vector<std::string>& files, const std::string& title, std::ostream& out,
          std::ostream& err, const lab::GivenSettings& settings, std::optional<bool> counts_first) {
  const auto link = link_to(files, title, counts_first, settings, err);
  (link ? out << *link : err << link.error().message) << '\n';
  if (!link) return 2;
  warn_of_failures(*link, err);
  if (const auto practice = base::query_value(*link, "practice"))
    err << "note: these exercises have the same answer for all students, so they are practice and earn no point: "
        << base::printable(*practice) << '\n';
  if (const std::string warning = lab::length_warning(*link); !warning.empty())
    err << "warning: " << warning << '\n';
  return 0;
}

int open(const std::string& link, std::ostream& out, std::ostream& err) {
  auto content = classroom::read_content(link);
  std::error_code ignored;
  if (!content && link != "-" && !std::filesystem::exists(link, ignored))
    content = classroom::Content{"link", link};  // it may be a fragment without "#s="
  const auto files = content ? files_in_link(*content) : content.error();
  (files ? out << *files : err << files.error().message << '\n');
  return files ? 0 : 2;
}

}  // namespace raftarium::cli
