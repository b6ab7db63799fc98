#include "viz/app/activities/task_runner.h"

#include <algorithm>
#include <memory>
#include <ranges>
#include <utility>

#include "base/encoding.h"
#include "classroom/catalog/former.h"
#include "embedded/lessons.h"
#include "viz/app/activities/assigned_scenario_activity.h"
#include "viz/app/activities/exercise_activity.h"
#include "viz/app/activities/lesson_activity.h"
#include "viz/app/activities/level_activity.h"
#include "viz/app/activities/question_activity.h"
#include "viz/app/activities/submission_activity.h"
#include "viz/app/activities/welcome_activity.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// With its second line, the error stays in a pop-up until the teacher has read it.
base::Result<classroom::Reading> playable_chapter(const std::string& file, const std::string& markdown) {
  auto reading = classroom::own_reading(file, markdown);
  if (!reading) return base::Error{reading.error().message + "\nThe chapter was not opened."};
  return reading;
}

}  // namespace

TaskRunner::TaskRunner(const Host& host, Workbench& bench, SessionManager& sessions, Catalog& catalog,
                       StudentWork& work, AnswerRunner& answers, ChapterChecker& checker)
    : host_(host),
      bench_(bench),
      sessions_(sessions),
      catalog_(catalog),
      work_(work),
      answers_(answers),
      checker_(checker) {
  bench_.set_navigator(*this);
}

void TaskRunner::welcome(bool waits) {
  sessions_.leave();
  bench_.begin(std::make_unique<WelcomeActivity>(bench_, waits, sessions_.to_continue()));
}

void TaskRunner::go_home(bool waits) {
  const std::optional<Card>& card = bench_.chrome().card;
  if (card && card->shape == Card::Shape::Welcome) return;
  sessions_.bookmark(false);
  welcome(waits);
  if (host_.opened) host_.opened({"home", ""});
}

bool TaskRunner::is_reading(const std::string& name) const {
  const classroom::OwnTask* own = catalog_.imported().find(name);
  return own != nullptr ? own->is_lesson && lab::is_chapter(own->text) : classroom::names_reading(name);
}

base::Status TaskRunner::open_reading(const std::string& name, const lab::LinkParts& link) {
  const classroom::OwnTask* own = catalog_.imported().find(name);
  auto reading =
      own != nullptr ? playable_chapter(name + ".md", own->text) : classroom::built_in_reading(name);
  if (!reading) return reading.error();
  reading->name = name;
  base::Status opened = answers_.open(std::move(*reading), link);
  if (own != nullptr) checker_.check(*own, false);
  return opened;
}

base::Status TaskRunner::open_chapter_file(const std::string& file, const std::string& markdown,
                                           const lab::LinkParts& link) {
  auto reading = playable_chapter(file, markdown);
  const auto name = reading ? catalog_.import_file(file, markdown) : reading.error();
  if (!name) return name.error();
  reading->name = *name;
  base::Status opened = answers_.open(std::move(*reading), link);
  checker_.check(*catalog_.imported().find(*name), true);
  return opened;
}

base::Status TaskRunner::open_lesson(const std::string& name, int version) {
  if (is_reading(name)) {
    const std::string id = work_.answer_to_continue(name);
    return open_reading(name, {id.empty() ? "" : "answer=" + base::query_encoded(id), {}});
  }
  if (const classroom::OwnTask* own = catalog_.imported().find(name); own != nullptr && own->is_lesson) {
    begin_lesson(lab::parse_lesson(name + ".md", own->text).value());
    return {};
  }
  if (const auto text = classroom::former_lesson(name, version)) {
    auto former = lab::parse_lesson(name + ".md", *text);
    if (!former) return former.error();
    begin_lesson(classroom::at_version(std::move(*former), version));
    return {};
  }
  std::string known;
  for (const embedded::File& file : embedded::lessons::files()) {
    const std::string_view stem = file.name.substr(0, file.name.find('.'));
    if (stem == name) {
      begin_lesson(
          classroom::at_version(lab::parse_lesson(std::string(file.name), file.text()).value(), version));
      return {};
    }
    known += (known.empty() ? "" : ", ") + std::string(stem);
  }
  return base::Error{"unknown lesson \"" + name + "\"; expected one of: " + known};
}

void TaskRunner::begin_lesson(lab::Lesson lesson) {
  if (const lab::Scenario* scenario = classroom::assigned_scenario(lesson)) {
    sessions_.leave();
    bench_.load(lesson.name, *scenario);
    bench_.begin(std::make_unique<AssignedScenarioActivity>(bench_, work_, std::move(lesson)));
    return sessions_.announce();
  }
  if (lesson.steps.front().opens_scenario()) {
    sessions_.leave();
  } else {
    // The lesson changes the user's cluster and may replace it, so it must not write over their session.
    sessions_.keep();
    sessions_.set_place({});
  }
  bench_.begin(std::make_unique<LessonActivity>(bench_, work_, std::move(lesson)));
  sessions_.announce();
}

void TaskRunner::lesson_left(bool finished) {
  bench_.set_finished_lesson(finished);
  if (host_.lesson_left) host_.lesson_left();
}

bool TaskRunner::open_next_lesson(const std::string& after) {
  if (after.empty()) {
    bench_.steer(cmd::OpenLesson{classroom::kTourLesson});
    return true;
  }
  catalog_.refresh();
  const auto is_lesson = [](const ScenarioInfo& info) {
    return info.kind == ScenarioInfo::Kind::Lesson && !classroom::names_reading(info.name);
  };
  const auto& all = bench_.chrome().scenarios;
  auto at = std::ranges::find_if(
      all, [&](const ScenarioInfo& info) { return is_lesson(info) && info.name == after; });
  if (at != all.end()) at = std::find_if(at + 1, all.end(), is_lesson);
  if (at == all.end()) return false;
  bench_.steer(cmd::OpenLesson{at->name});
  return true;
}

base::Status TaskRunner::open_exercise(const std::string& name, bool anew) {
  const auto exercise = find_exercise(catalog_.imported(), name);
  if (!exercise) {
    std::string known;
    for (const classroom::Exercise& one : classroom::exercises())
      known += (known.empty() ? "" : ", ") + one.name;
    return base::Error{"unknown exercise \"" + name + "\"; expected one of: " + known};
  }
  start_exercise(as_begun(*exercise), false, anew);
  return {};
}

// A student who has worked on the exercise at an earlier scenario version stays with it, so that their answers count.
classroom::Exercise TaskRunner::as_begun(const classroom::Exercise& exercise) {
  const classroom::SubmittedWork* before = work_.find(exercise.name);
  if (before == nullptr || before->revision == exercise.revision ||
      catalog_.imported().find(exercise.name) != nullptr)
    return exercise;
  for (classroom::Exercise& earlier : classroom::at_earlier_versions(exercise)) {
    if (earlier.revision == before->revision) return std::move(earlier);
  }
  return exercise;
}

void TaskRunner::start_exercise(const classroom::Exercise& exercise, bool stays, bool anew,
                                std::uint32_t round) {
  classroom::Work from = exercise.has_rounds() ? work_.next_attempt(exercise) : classroom::Work();
  if (from.round < round) from = {"", std::nullopt, "", round};
  sessions_.leave();
  if (exercise.kind() == classroom::ExerciseKind::Level) {
    classroom::Exercise own = classroom::exercise_for(exercise, work_.student(), from.round);
    bench_.load(own.name, own.scenario);
    bench_.begin(
        std::make_unique<LevelActivity>(bench_, host_, work_, std::move(own), std::move(from.recording)));
    return sessions_.announce(stays);
  }
  Exercising progress(exercise, work_.student(), from);
  bench_.load(progress.exercise().name, progress.exercise().scenario);
  auto begun = std::make_unique<ExerciseActivity>(bench_, work_, catalog_.imported(), std::move(progress));
  ExerciseActivity& activity = *begun;
  bench_.begin(std::move(begun));
  sessions_.announce(stays);
  if (!anew && !bench_.selection().presenting && bench_.chrome().is_done(exercise.name))
    activity.show_solved();
}

void TaskRunner::begin_exercise(const classroom::Exercise& exercise, bool stays) {
  start_exercise(exercise, stays, false);
}

void TaskRunner::repeat_exercise(const classroom::Exercise& exercise, std::uint32_t round) {
  const SessionStore::Place same = sessions_.place();
  start_exercise(exercise, true, true, round);
  sessions_.set_place(same);
}

void TaskRunner::open_next_exercise(const std::string& after) {
  if (bench_.chrome().set) {
    open_next_task(after);
    return;
  }
  // Exercises that are done are passed over.
  const auto& all = classroom::exercises();
  const auto here = std::ranges::find_if(
      all, [&](const classroom::Exercise& one) { return one.name == classroom::present_name(after); });
  // A teacher's own exercise has no next one.
  for (std::size_t i = 1; here != all.end() && i <= all.size(); ++i) {
    const classroom::Exercise& next = all[(static_cast<std::size_t>(here - all.begin()) + i) % all.size()];
    const auto& done = bench_.chrome().done;
    if (!std::ranges::contains(done, next.name)) return start_exercise(next, false);
  }
  bench_.selection().wanted_popup = "hand_in";
}

void TaskRunner::close_cluster() { sessions_.open(kNewClusterName, new_cluster(), true); }

base::Status TaskRunner::play_as(raft::NodeId server, const sim::WorldConfig& cluster) {
  if (!bench_.activity().allows_edits()) return base::Error{"This works only in free play."};
  if (std::string why = classroom::why_unplayable(cluster); !why.empty())
    return base::Error{std::move(why)};
  bench_.set_view(View::Watch);
  bench_.begin(std::make_unique<GameActivity>(bench_, host_, server));
  return {};
}

bool TaskRunner::reopen_exercise(const std::string& name, const lab::Scenario& scenario) {
  const auto known = find_exercise(catalog_.imported(), name);
  if (!known) return false;
  const auto starts = [&](const classroom::Exercise& exercise) {
    const bool is_it = !exercise.has_rounds() &&
                       lab::to_json(classroom::exercise_for(exercise, work_.student()).scenario, false) ==
                           lab::to_json(scenario, false);
    if (is_it) start_exercise(exercise, false);
    return is_it;
  };
  if (starts(*known)) return true;
  // The session may have begun before the exercise was revised.
  const std::vector<classroom::Exercise> former = classroom::former_versions(name);
  return std::ranges::any_of(former | std::views::reverse, starts);
}

void TaskRunner::open_task(const std::string& name) {
  const auto info = std::ranges::find_if(bench_.chrome().scenarios, [&](const ScenarioInfo& one) {
    return one.is_task() && one.name == name;
  });
  bench_.steer(opening(*info));
}

void TaskRunner::open_previous_task(const std::string& before) {
  catalog_.refresh();
  const TaskSet& set = *bench_.chrome().set;
  if (set.place(before) > 1) open_task(set.names[set.place(before) - 2]);
}

bool TaskRunner::open_next_task(const std::string& after) {
  catalog_.refresh();
  work_.catch_up();
  const std::vector<std::string>& names = bench_.chrome().set->names;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string& name = names[(bench_.chrome().set->place(after) + i) % names.size()];
    // A lecture goes in order, even if it was rehearsed.
    const bool is_next_in_lecture = bench_.chrome().set->place(after) + i < names.size();
    if (bench_.selection().presenting ? !is_next_in_lecture
                                      : name == after || bench_.chrome().is_done(name))
      continue;
    open_task(name);
    return true;
  }
  const bool hands_in = !bench_.selection().presenting && work_.to_submission().has_work();
  bench_.open_popup(hands_in ? "hand_in" : "gallery");
  return false;
}

base::Status TaskRunner::review(classroom::Submission submission) {
  if (!submission.has_work())
    return base::Error{"the submission of " + submission.student + " has no exercises"};
  sessions_.keep();
  sessions_.set_place({});
  SubmissionActivity::Exercises exercises;
  for (const classroom::SubmittedWork& one : submission.exercises) {
    auto known = find_exercise(catalog_.imported(), one.exercise);
    if (known && known->revision != one.revision) {
      for (classroom::Exercise& former : classroom::former_versions(one.exercise)) {
        if (former.revision == one.revision) known = std::move(former);
      }
    }
    exercises.push_back(
        known ? std::optional(classroom::exercise_for(*known, submission.student, one.work.round))
              : std::nullopt);
  }
  std::vector<classroom::AssignedRound> rounds;
  if (!submission.turns.empty()) rounds = classroom::turns_of(classroom::kStoryTask);
  for (const classroom::OwnTask& own : catalog_.imported().all()) {
    for (classroom::AssignedRound& round : classroom::turns_of(own.name, own.is_lesson ? own.text : ""))
      rounds.push_back(std::move(round));
  }
  bench_.begin(std::make_unique<SubmissionActivity>(bench_, std::move(exercises), std::move(rounds),
                                                    std::move(submission)));
  return {};
}

void TaskRunner::ask_question() {
  bench_.playback().pause();
  bench_.set_view(View::Watch);
  auto question = classroom::ask_anything(bench_.timeline().world(), ++questions_);
  if (!question) return bench_.say(text::kNoQuestion, false);
  bench_.begin(std::make_unique<QuestionActivity>(bench_, std::move(*question)));
}

// The first screen keeps its entry in the browser's history, so the new entry must exist before the session is stored.
void TaskRunner::leave_welcome() {
  lesson_left(false);
  bench_.begin_free_play();
  sessions_.announce();
  sessions_.keep_fresh();
}

void TaskRunner::leave_activity(bool own_session) {
  bench_.begin_free_play();
  if (!own_session) return;
  sessions_.store().clear(sessions_.place());  // the gallery does not lead back into the activity
  sessions_.set_place({});
  sessions_.note_work();
  sessions_.keep();
  sessions_.announce(true);
}

}  // namespace raftarium::viz
