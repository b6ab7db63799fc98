// Lessons and exercises: opening them, alone or as a teacher's set, and handing in what was solved.

#include <algorithm>
#include <cctype>
#include <utility>

#include "embedded/viz_lessons.h"
#include "viz/app/app.h"
#include "viz/app/exercise_activity.h"
#include "viz/app/free_play.h"
#include "viz/app/hand_in_activity.h"
#include "viz/app/lesson_activity.h"
#include "viz/app/question_activity.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// Keeps letters of all languages, so that two students of a class do not get the same file name.
std::string in_file_name(std::string id) {
  for (char& c : id) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x80 && std::isalnum(byte) == 0) c = '_';
  }
  return id;
}

}  // namespace

// Adds a lesson or exercise from a file. Returns its name.
base::Result<std::string> App::bring(const std::string& file, std::string_view text) {
  auto task = classroom::read_own_task(file, text);
  if (!task) return task.error();
  std::string name = task->name;
  imported_.add(std::move(*task));
  if (!chrome_.scenarios.empty()) offer_scenarios();
  work_.catch_up();
  return name;
}

base::Status App::bring_linked(std::string_view link) {
  auto tasks = classroom::tasks_in(link);
  if (!tasks) return tasks.error();
  for (classroom::OwnTask& task : *tasks) imported_.add(std::move(task));
  offer_scenarios();
  work_.catch_up();
  return {};
}

base::Status App::open_lesson(const std::string& name) {
  if (const classroom::OwnTask* own = imported_.find(name); own != nullptr && own->is_lesson) {
    begin_lesson(lab::parse_lesson(name + ".md", own->text).value());
    return {};
  }
  std::string known;
  for (const embedded::File& file : embedded::viz_lessons::files()) {
    const std::string_view stem = file.name.substr(0, file.name.find('.'));
    if (stem == name) {
      begin_lesson(lab::parse_lesson(std::string(file.name), file.text()).value());
      return {};
    }
    known += (known.empty() ? "" : ", ") + std::string(stem);
  }
  return base::Error{"unknown lesson \"" + name + "\"; there are: " + known};
}

base::Status App::open_lesson_text(const std::string& name, const std::string& markdown) {
  const auto brought = bring(name, markdown);
  return brought ? open_lesson(*brought) : brought.error();
}

void App::begin_lesson(lab::Lesson lesson) {
  if (opens_cluster(lesson.steps.front())) leave_session();
  begin(std::make_unique<LessonActivity>(bench(), work_, std::move(lesson)));
  tell_opened();
}

base::Status App::reopen_lesson(const std::string& name, const std::string& markdown) {
  const std::size_t step = activity_->step();
  base::Status opened = open_lesson_text(name, markdown);
  if (opened.ok()) activity_->skip_to(step);
  return opened;
}

void App::lesson_left(bool finished) {
  is_lesson_done_ = finished;
  if (host_.lesson_left) host_.lesson_left();
}

bool App::open_next_lesson(const std::string& after) {
  if (after.empty()) {
    steer({Steering::Kind::OpenLesson, 0, "first_steps"});
    return true;
  }
  offer_scenarios();
  const auto is_lesson = [](const ScenarioInfo& info) { return info.kind == ScenarioInfo::Kind::Lesson; };
  const auto& all = chrome_.scenarios;
  auto at = std::find_if(all.begin(), all.end(),
                         [&](const ScenarioInfo& info) { return is_lesson(info) && info.name == after; });
  if (at != all.end()) at = std::find_if(at + 1, all.end(), is_lesson);
  if (at == all.end()) return false;
  steer({Steering::Kind::OpenLesson, 0, at->name});
  return true;
}

base::Status App::open_exercise(const std::string& name, bool anew) {
  const auto exercise = find_exercise(imported_, name);
  if (!exercise) {
    std::string known;
    for (const classroom::Exercise& one : classroom::exercises())
      known += (known.empty() ? "" : ", ") + one.name;
    return base::Error{"unknown exercise \"" + name + "\"; there are: " + known};
  }
  ExerciseActivity& begun = start_exercise(*exercise, false);
  if (!anew && !selection_.presenting && chrome_.is_done(exercise->name)) begun.show_solved();
  return {};
}

base::Status App::open_linked_exercise(const std::string& name) {
  base::Status opened = open_exercise(name);
  if (opened.ok() && !work_.has_chosen_student()) ask_for_student(name);
  // The question for the id says it too, and a notice would cover its field.
  if (opened.ok() && work_.has_chosen_student()) say(text::kOpenedWithoutWork, false);
  return opened;
}

base::Status App::open_exercise_text(const std::string& name, const std::string& json) {
  const auto brought = bring(name, json);
  base::Status opened = brought ? open_linked_exercise(*brought) : brought.error();
  if (opened.ok()) chrome_.notice.clear();  // it is about links
  return opened;
}

ExerciseActivity& App::start_exercise(const classroom::Exercise& exercise, bool stays) {
  work_.recall();
  Exercising progress(exercise, work_.student());
  leave_session();
  load(progress.exercise().name, progress.exercise().scenario);
  auto begun = std::make_unique<ExerciseActivity>(bench(), work_, imported_, std::move(progress));
  ExerciseActivity& activity = *begun;
  begin(std::move(begun));
  tell_opened(stays);
  return activity;
}

void App::begin_exercise(const classroom::Exercise& exercise, bool stays) {
  start_exercise(exercise, stays);
}

void App::repeat_exercise(const classroom::Exercise& exercise) {
  const SessionStore::Place same = place_;
  start_exercise(exercise, true);
  place_ = same;
}

// Returns false if the exercise no longer exists, or if the scenario is another student's variant.
bool App::open_own_exercise(const std::string& name, const lab::Scenario& scenario) {
  work_.recall();
  const auto known = find_exercise(imported_, name);
  if (!known) return false;
  const auto starts = [&](const classroom::Exercise& exercise) {
    const bool is_it = lab::to_json(classroom::exercise_for(exercise, work_.student()).scenario, false) ==
                       lab::to_json(scenario, false);
    if (is_it) start_exercise(exercise, false);
    return is_it;
  };
  if (starts(*known)) return true;
  // The session may have begun before the exercise was revised.
  const std::vector<classroom::Exercise> former = former_versions(name);
  return std::any_of(former.rbegin(), former.rend(), starts);
}

std::vector<classroom::Exercise> App::former_versions(const std::string& exercise) const {
  return classroom::versions_in(host_.former_exercises ? host_.former_exercises() : "", exercise);
}

// A teacher's exercises need the student's id first. Without it they could not be handed in.
bool App::asks_for_student(const std::string& exercise) {
  const bool is_in_set = chrome_.set && chrome_.set->place(exercise) > 0;
  if (!is_in_set || work_.has_chosen_student()) return false;
  ask_for_student(exercise);
  return true;
}

void App::ask_for_student(const std::string& exercise) {
  selection_.for_whom = exercise;
  selection_.wanted_popup = "hand_in";
  wake();
}

void App::set_student(const std::string& id) {
  work_.set_student(id);
  activity_->student_changed();
  selection_.student = work_.student();
  if (chrome_.card) show(chrome_.card);  // it names the student
}

base::Status App::open_task_set(const std::string& link) {
  offer_scenarios();
  work_.recall();
  std::vector<std::string> known;
  for (const ScenarioInfo& info : chrome_.scenarios) {
    if (info.is_task()) known.push_back(info.name);
  }
  classroom::LinkedTasks read = classroom::read_task_set(link, known);
  if (read.set.names.empty()) return base::Error{std::move(read.wrong)};
  chrome_.set = std::move(read.set);
  selection_.gallery_whole = false;
  selection_.making.on = false;
  if (timeline_) selection_.wanted_popup = "gallery";
  if (!read.wrong.empty()) say(read.wrong, true);
  wake();
  return {};
}

bool App::open_next_task(const std::string& after) {
  offer_scenarios();
  work_.catch_up();
  const std::vector<std::string>& names = chrome_.set->names;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string& name = names[(chrome_.set->place(after) + i) % names.size()];
    if (name == after || chrome_.is_done(name)) continue;
    const auto info =
        std::find_if(chrome_.scenarios.begin(), chrome_.scenarios.end(),
                     [&](const ScenarioInfo& one) { return one.is_task() && one.name == name; });
    steer({opening(info->kind), 0, name});
    return true;
  }
  const bool hands_in = !work_.to_hand_in().submissions.empty();
  selection_.wanted_popup = hands_in ? "hand_in" : "gallery";
  return false;
}

void App::hand_in(bool as_link) {
  work_.catch_up();
  const classroom::HandIn work = work_.to_hand_in();
  if (work.submissions.empty()) return say(text::kNothingToHandIn, true);
  if (work.student.empty()) return say(text::kSayWhoFirst, true);
  if (as_link) {
    const auto link = classroom::to_link(work);
    if (!link) return say(link.error().message, true);
    if (host_.share) host_.share(*link);
    return say(text::kLinkWithWork, false);
  }
  if (!host_.save) return;
  const auto saved =
      host_.save("exercises_of_" + in_file_name(work.student) + ".json", classroom::to_json(work));
  if (!saved.ok()) return say(saved.error().message, true);
  say("Saved " + *saved, false);
}

base::Status App::open_hand_in(classroom::HandIn hand_in) {
  if (hand_in.submissions.empty())
    return base::Error{"the hand-in of " + hand_in.student + " has no exercises"};
  keep_session();
  place_ = {};
  HandInActivity::Exercises exercises;
  for (const classroom::Submission& one : hand_in.submissions) {
    auto known = find_exercise(imported_, one.exercise);
    if (known && known->revision != one.revision) {
      for (classroom::Exercise& former : former_versions(one.exercise)) {
        if (former.revision == one.revision) known = std::move(former);
      }
    }
    exercises.push_back(known ? std::optional(classroom::exercise_for(*known, hand_in.student))
                              : std::nullopt);
  }
  begin(std::make_unique<HandInActivity>(bench(), std::move(exercises), std::move(hand_in)));
  return {};
}

void App::ask_question() {
  playback_.pause();
  auto question = classroom::ask_anything(timeline_->world(), ++questions_);
  if (!question) return say(text::kNoQuestion, false);
  begin(std::make_unique<QuestionActivity>(bench(), std::move(*question)));
}

void App::leave_activity(bool own_session) {
  begin(std::make_unique<FreePlay>(bench()));
  if (!own_session) return;
  store_.clear(std::exchange(place_, {}));  // the gallery does not lead back into the activity
  keep_session();
  tell_opened(true);
}

}  // namespace raftarium::viz
