// Judges work by replaying it.

#include <algorithm>
#include <bitset>
#include <ranges>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "classroom/catalog/event_budget.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "classroom/exercises/repair.h"
#include "classroom/exercises/start.h"
#include "classroom/game/game.h"
#include "classroom/game/level.h"
#include "classroom/making/move_search.h"
#include "classroom/tasks/interpreter.h"
#include "lab/scenario/release.h"
#include "lab/telling/action_words.h"
#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

namespace {

// Limit for one recording, so that none blocks a grader for ever.
constexpr std::uint64_t kMostSteps = 5'000'000;

std::string times(std::uint32_t count) { return count == 1 ? "once" : std::to_string(count) + " times"; }

// The scenario without manual actions, and without fields that do not affect the cluster.
std::string as_given(lab::Scenario scenario) {
  const auto by_hand = [](const lab::Action& action) { return action.step.has_value(); };
  std::erase_if(scenario.actions, by_hand);
  scenario.expectations.clear();
  scenario.moments.clear();
  scenario.sources.clear();
  scenario.title = "as given";
  scenario.description.clear();
  scenario.recording.reset();
  scenario.duration_us = 0;
  return lab::to_json(scenario, false);
}

std::string not_its_own(const Exercise& exercise, const lab::Scenario& recording) {
  const sim::WorldConfig& given = exercise.scenario.cluster;
  const sim::WorldConfig& got = recording.cluster;
  if (got.seed != given.seed)
    return base::text("it was played with the seed ", got.seed, ", and this student's is ", given.seed,
                      ": another student's work, or another exercise");
  if (exercise.scenario.start && !std::ranges::equal(got.names.given(), given.names.given()))
    return "it was played with other servers than this student's: another student's work, or another exercise";
  if (as_given(recording) != as_given(exercise.scenario))
    return "the scenario in the recording differs from the exercise: the file was edited";
  return {};
}

// Counts the goals that have been reached now, in order.
void look(const Exercise& exercise, const sim::World& world, Judgement& judgement) {
  const std::size_t before =
      std::exchange(judgement.reached, goals_reached(exercise, world, judgement.reached));
  if (judgement.reached > before && judgement.reached == exercise.goals.size())
    judgement.time_us = world.now_us();
}

// Plays `scenario` and notes the goals that it reaches. Refuses a recording that the replay does not match.
lab::Resumable<> play(const Exercise& exercise, const lab::Scenario& scenario, Judgement& judgement) {
  const lab::Journal journal = lab::journal_of(scenario);
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  look(exercise, run.world(), judgement);
  const sim::TimeUs end_us = scenario.end_us();
  lab::EventCounter events(run.world());
  for (std::uint64_t steps = 0; run.has_due(end_us, journal); ++steps) {
    if (steps == kMostSteps) {
      judgement.refused = "the recording is longer than any solution needs";
      co_return;
    }
    if (const lab::JournalItem* item = run.due(journal);
        item != nullptr && !has_started(scenario, run.world(), item->time_us)) {
      judgement.refused = "it has a move before the start of the exercise";
      co_return;
    }
    run.step(journal);
    if (!run.world().events().empty()) look(exercise, run.world(), judgement);
    co_yield events.count(run.world());
  }
  run.advance_to(end_us);
  if (run.world().digest() != scenario.recording->digest) {
    judgement.refused = replay_differs(*scenario.recording);
    co_return;
  }
  if (judgement.reached == exercise.goals.size()) co_return;
  judgement.says =
      exercise.advice_for(run.world(), "Not reached yet: " + exercise.goals[judgement.reached].says + ".");
}

// For each of `answers`, whether it is right.
std::vector<bool> right_answers(const Exercise& exercise, const std::vector<lab::TaskChoice>& answers) {
  TaskOutcome outcome{nullptr, exercise.scenario.cluster.bugs, exercise.experiment.winner};
  std::optional<lab::Run> run;
  std::vector<bool> right;
  for (const lab::TaskChoice& answer : answers) {
    if (answer.holds && !run) {
      run.emplace(std::make_shared<const lab::Scenario>(exercise.scenario));
      run->run_until(exercise.scenario.end_us(), {});
      outcome.world = &run->world();
    }
    right.push_back(is_right(answer, outcome));
  }
  return right;
}

bool fits_budget(const lab::Scenario& scenario, EventBudget& budget) {
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  run.stop_telling();
  for (lab::EventCounter events(run.world()); run.has_due(scenario.end_us(), {}); run.step()) {
    if (!budget.spend(events.count(run.world()))) return false;
  }
  return true;
}

// The promises that are broken by the end of `scenario`.
std::vector<sim::Property> broken_in(const lab::Scenario& scenario) {
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  run.run_until(scenario.end_us(), lab::journal_of(scenario));
  return run.world().violations() | std::views::transform(&sim::Violation::property) |
         std::ranges::to<std::vector<sim::Property>>();
}

// Students who look for a bug must see that there is one, but not which. Returns what is wrong with that, or an empty
// text.
std::string wrongly_told(const Exercise& exercise) {
  if (exercise.kind() == ExerciseKind::Repair) return nothing_to_repair(exercise);
  if (exercise.kind() != ExerciseKind::FindBug) return {};
  const auto is_told = [&](sim::Property property) { return !exercise.leaves_unsaid(property); };
  if (!exercise.goals.empty()) {
    const std::vector<sim::Property> by_itself = broken_in(exercise.scenario);
    const auto told = std::ranges::find_if(by_itself, is_told);
    if (told != by_itself.end())
      return std::string("\"") + sim::describe(*told) +
             "\" is broken before any action; should it be \"unsaid\"?";
  }
  const auto work = perform(exercise, exercise.samples.front());
  if (!work) return {};  // reported with the solution
  const std::vector<sim::Property> broken =
      broken_in(work->recording ? *work->recording : exercise.scenario);
  const bool all_unsaid = !broken.empty() && std::ranges::none_of(broken, is_told);
  return all_unsaid ? "all broken promises are \"unsaid\", so nothing shows the bug" : "";
}

constexpr const char* kNeedsStart =
    "students begin at time 0, before the saved run; give its scenario a \"start\", or use Make an exercise";

// As a teacher gets it by saving what she has played.
bool is_saved_run(const lab::Scenario& scenario) {
  const auto is_by_hand = [](const lab::Action& action) {
    return action.step || action.follows || sim::is_move(action.command);
  };
  return !scenario.start && (scenario.recording || std::ranges::any_of(scenario.actions, is_by_hand));
}

// Plays up to what the student sees first. Returns what is wrong with that, or an empty text.
std::string wrong_with_start(const Exercise& exercise, bool searches) {
  const lab::Scenario& scenario = exercise.scenario;
  // Time stands still until such a question is answered, so it is about what the screen shows then.
  if (exercise.states_answers() && exercise.table.empty() && scenario.cluster.logs.empty() &&
      is_saved_run(scenario))
    return base::text("the question is about an empty cluster: ", kNeedsStart);
  if (!scenario.start) return {};
  lab::Timeline timeline(scenario);
  go_to_start(timeline).finish();
  if (!has_started(scenario, timeline.world(), timeline.now_us()))
    return "the run never reaches its \"start\"";
  for (const lab::ActionMark& mark : *timeline.action_marks()) {
    if (mark.state == lab::ActionMark::State::Failed && mark.action.skip.empty() &&
        sim::is_move(mark.action.command))
      return "a move before the start does not fit: " + mark.why;
  }
  if (!searches || exercise.impossible.empty() || exercise.goals.size() > 1) return {};
  const MoveSearch found =
      search_moves(timeline.run(), {exercise.goals.front().reached}, kQuickSearch).finish().front();
  if (!found.solution) return {};
  const auto work = perform(exercise, {*found.solution, "", ""});
  if (!work || !judge(exercise, *work).solved)
    return {};  // it needs a move that the exercise does not allow
  return "the exercise is marked as impossible, but the goal can be reached in " +
         base::counted(count_moves(*found.solution), "move");
}

void judge_answer(const Exercise& exercise, const std::vector<lab::TaskChoice>& answers,
                  const std::string& says, Judgement& judgement) {
  const auto chosen = std::ranges::find(answers, says, &lab::TaskChoice::says);
  judgement.solved = false;
  if (says.empty()) {
    judgement.says = "Choose an answer.";
  } else if (chosen == answers.end()) {
    judgement.refused = "the answer is not one of this student's choices";
  } else {
    judgement.solved = is_right(exercise, *chosen);
    judgement.says = judgement.solved && !exercise.because.empty() ? exercise.because : chosen->why;
  }
}

// Explains one mistake at a time. A wrong choice comes before a missing one.
void judge_several(const Exercise& exercise, AnswerSet chosen, Judgement& judgement) {
  const lab::TaskChoice* mistake = nullptr;
  for (const lab::TaskChoice& answer : exercise.answers) {
    const bool is_chosen = (chosen >> answer.place & 1U) != 0;
    if (answer.right != is_chosen && (mistake == nullptr || is_chosen)) mistake = &answer;
  }
  judgement.solved = mistake == nullptr;
  judgement.says = mistake != nullptr         ? mistake->why
                   : exercise.because.empty() ? "Right."
                                              : exercise.because;
}

// True if `next` does to the opposite direction of the link what `command` did to this one.
bool is_way_back(const sim::Command& command, const sim::Command& next) {
  using Kind = sim::Command::Kind;
  const bool of_links =
      command.kind == Kind::Cut || command.kind == Kind::Heal || command.kind == Kind::SetLink;
  if (!of_links || next.kind != command.kind || next.node != command.peer || next.peer != command.node ||
      command.node == command.peer)
    return false;
  sim::Command back = command;
  std::swap(back.node, back.peer);
  return next == back;
}

// Actions that count towards the limit. Cutting both directions of a link counts once, even with other actions in
// between.
std::vector<sim::Command::Kind> counted_by_link(const lab::Journal& journal) {
  std::vector<sim::Command::Kind> kinds;
  std::vector<const sim::Command*> one_way;
  for (const auto& entry : journal) {
    const auto there = std::ranges::find_if(
        one_way, [&](const sim::Command* command) { return is_way_back(*command, entry.command); });
    if (there != one_way.end()) {
      one_way.erase(there);
      continue;
    }
    if (entry.command.peer != raft::kNone && !sim::is_move(entry.command))
      one_way.push_back(&entry.command);
    kinds.push_back(entry.command.kind);
  }
  return kinds;
}

}  // namespace

std::size_t goals_reached(const Exercise& exercise, const sim::World& world, std::size_t before) {
  const lab::Scenario& scenario = exercise.scenario;
  if (scenario.start &&
      (!has_started(scenario, world, world.now_us()) || world.now_us() > scenario.end_us()))
    return before;
  return exercise.goals_reached(world, before);
}

std::vector<sim::Command::Kind> acts_of(const lab::Journal& journal) {
  std::vector<sim::Command::Kind> acts;
  for (std::size_t i = 0; i < journal.size(); ++i) {
    acts.push_back(journal[i].command.kind);
    if (i + 1 < journal.size() && is_way_back(journal[i].command, journal[i + 1].command)) ++i;
  }
  return acts;
}

std::string beyond_allowed(const Exercise& exercise, const lab::Journal& journal) {
  const std::vector<sim::Command::Kind> acts = counted_by_link(journal);
  const auto starts_anew = [](const lab::JournalItem& item) { return item.command.force_new_cluster; };
  if (exercise.is_by_hand() && std::ranges::any_of(journal, starts_anew))
    return "Forcing a new cluster is not allowed in this exercise.";
  std::bitset<sim::kCommandKinds> seen;
  for (const sim::Command::Kind kind : acts) {
    if (seen[static_cast<std::size_t>(kind)]) continue;
    seen.set(static_cast<std::size_t>(kind));
    const auto used = static_cast<std::uint32_t>(std::ranges::count(acts, kind));
    const std::uint32_t limit = exercise.limit_of(kind);
    if (used <= limit) continue;
    const std::string what = "\"" + std::string(lab::action_name(kind)) + "\"";
    if (limit == 0) return what + " is not allowed in this exercise.";
    return what + " is allowed " + times(limit) + " here, and was used " + times(used) + ".";
  }
  return {};
}

std::string answer_of(const Exercise& exercise, AnswerSet chosen) {
  std::string says;
  for (std::size_t place = 0; place < exercise.answers.size(); ++place) {
    for (const lab::TaskChoice& answer : exercise.answers) {
      if (answer.place == place && (chosen >> place & 1U) != 0)
        says += (says.empty() ? "" : ", ") + answer.says;
    }
  }
  return says;
}

AnswerSet chosen_in(const Exercise& exercise, std::string_view says) {
  const std::string list = ", " + std::string(says) + ", ";
  AnswerSet chosen = 0;
  for (const lab::TaskChoice& answer : exercise.answers) {
    if (list.contains(", " + answer.says + ", ")) chosen |= AnswerSet{1} << answer.place;
  }
  // Each part has to be an answer, in any order.
  return answer_of(exercise, chosen).size() == says.size() ? chosen : 0;
}

bool is_right(const Exercise& exercise, const lab::TaskChoice& answer) {
  return right_answers(exercise, {answer}).front();
}

namespace {

// REQUIRES: `exercise` is of the work's round.
lab::Resumable<Judgement> judge_round(const Exercise& exercise, const Work& work) {
  if (exercise.kind() == ExerciseKind::Repair) co_return judge_repair(exercise, work.answer);
  Judgement judgement;
  if (exercise.is_by_hand() && work.answer == kCannotBeDone) {
    if (work.recording) judgement.refused = not_its_own(exercise, *work.recording);
    judgement.solved = !exercise.impossible.empty() && judgement.refused.empty();
    judgement.says = exercise.impossible.empty() ? "It can be done. Keep looking for the right moves."
                                                 : "Right. " + exercise.impossible;
    co_return judgement;
  }
  if (!exercise.goals.empty() || !exercise.level.empty()) {
    if (!work.recording || !work.recording->recording) {
      judgement.says = "Nothing was recorded.";
      co_return judgement;
    }
    judgement.refused = not_its_own(exercise, *work.recording);
    if (!judgement.refused.empty()) co_return judgement;
    if (!exercise.level.empty()) co_return judge_game(exercise, *work.recording);
    const lab::Journal journal = lab::journal_of(*work.recording);
    const auto is_press = [](const lab::JournalItem& item) { return item.press != lab::Press::Same; };
    judgement.acts = exercise.is_by_hand()
                         ? static_cast<std::uint32_t>(std::ranges::count_if(journal, is_press))
                         : static_cast<std::uint32_t>(acts_of(journal).size());
    co_await play(exercise, *work.recording, judgement);
    if (!judgement.refused.empty()) co_return judgement;
    if (const std::string why = beyond_allowed(exercise, journal); !why.empty()) {
      judgement.says = why;
      co_return judgement;
    }
    judgement.solved = judgement.reached == exercise.goals.size();
    if (!judgement.solved) co_return judgement;
    judgement.says = judgement.acts <= exercise.par || exercise.par == 0
                         ? "Solved."
                         : "Solved with " + std::to_string(judgement.acts) +
                               (exercise.is_by_hand() ? " moves" : " actions") + ". It can be done with " +
                               std::to_string(exercise.par) + ".";
  }
  if (const AnswerSet chosen = exercise.several ? chosen_in(exercise, work.answer) : 0; chosen != 0) {
    judge_several(exercise, chosen, judgement);
  } else if (!exercise.answers.empty()) {
    judge_answer(exercise, exercise.answers, work.answer, judgement);
  }
  if (judgement.solved && !exercise.reasons.empty()) {
    judge_answer(exercise, exercise.reasons, work.reason, judgement);
    judgement.lacks_reason = !judgement.solved;
    if (judgement.lacks_reason) judgement.says.insert(0, "The answer is right, but not the reason. ");
  }
  if (!judgement.refused.empty()) judgement.solved = false;
  co_return judgement;
}

Judgement judge_in_round(const Exercise& exercise, std::uint32_t round, const Work& work) {
  return judge_round(round == exercise.round ? exercise : exercise_for(exercise, exercise.student, round),
                     work)
      .finish();
}

}  // namespace

std::string replay_differs(const lab::Recording& recording) {
  return "the replay does not match the recording, so the file may have been edited. " +
         lab::explain_difference(recording.release);
}

Judgement judge(const Exercise& exercise, const Work& work) {
  if (!exercise.has_rounds()) return judge_round(exercise, work).finish();
  Judgement judgement = judge_in_round(exercise, work.round, work);
  if (!exercise.level.empty() || !judgement.solved) return judgement;
  judgement.reached = 1;
  for (auto answer = work.streak.rbegin(); answer != work.streak.rend(); ++answer, ++judgement.reached) {
    const auto before = static_cast<std::uint32_t>(judgement.reached);
    if (before > work.round ||
        !judge_in_round(exercise, work.round - before, {*answer, std::nullopt}).solved)
      return {.refused = "an earlier answer of this series is not right: the file was edited"};
  }
  judgement.solved = judgement.reached >= exercise.in_a_row();
  if (!judgement.solved)
    judgement.says =
        base::text(judgement.reached, " of ", exercise.in_a_row(), " right in a row. ", judgement.says);
  return judgement;
}

// The scenarios of exercises with rounds are our own, and short.
lab::Resumable<Judgement> judge_in_parts(const Exercise& exercise, const Work& work) {
  if (exercise.has_rounds()) co_return judge(exercise, work);
  co_return co_await judge_round(exercise, work);
}

Work next_attempt(const Exercise& exercise, std::string_view student, const Work& last) {
  if (!exercise.level.empty()) {
    const bool is_over = last.recording && lab::journal_of(*last.recording).size() >= kDecisionsOfALevel;
    return is_over ? Work{"", std::nullopt, "", last.round + 1} : last;
  }
  Work next{"", std::nullopt, "", last.round + 1};
  const Judgement judgement = judge(exercise_for(exercise, student, last.round), last);
  if (judgement.reached == 0 || judgement.solved) return next;
  next.streak = last.streak;
  next.streak.push_back(last.answer);
  return next;
}

base::Result<Work> perform(const Exercise& exercise, const Sample& sample) {
  Work work{sample.answer, std::nullopt, sample.reason, exercise.round};
  if (!exercise.level.empty()) {
    const auto choices =
        exercise.decisions | std::views::transform(&DecisionPoint::right) | std::ranges::to<std::vector>();
    work.recording = play_game(exercise, choices);
  }
  const bool is_solution = exercise.in_a_row() > 1 && sample.answer == exercise.samples.front().answer;
  while (is_solution && work.streak.size() + 1 < exercise.in_a_row()) {
    const Exercise next = exercise_for(exercise, exercise.student, ++work.round);
    work.streak.push_back(std::exchange(work.answer, next.samples.front().answer));
  }
  if (exercise.goals.empty()) return work;
  lab::Timeline timeline(exercise.scenario);
  go_to_start(timeline).finish();
  const sim::TimeUs end_us = exercise.scenario.end_us();
  std::size_t number = 0;
  for (const lab::Action& act : sample.acts) {
    ++number;
    sim::Command command = act.command;
    const auto fail = [&](const std::string& why) {
      return base::Error{"act " + std::to_string(number) + ", " +
                         sim::describe(command, exercise.scenario.cluster.names) + ": " + why};
    };
    if (act.when) {
      std::uint32_t left = act.when->nth;
      // A condition that holds already need not wait.
      const auto& predicate = act.when->predicate;
      while (left > 0 && !(predicate && predicate->holds(timeline.world()))) {
        if (timeline.now_us() >= end_us)
          return fail("its condition never became true: " + act.when->why_not(left));
        timeline.step_event();
        if (const auto message = act.when->pull(timeline.world(), left);
            message && !sim::names_message(command))
          command.message = *message;
      }
    }
    const sim::TimeUs at_us = act.when ? timeline.now_us() + act.at_us : act.at_us;
    if (at_us > timeline.now_us()) timeline.run_until(at_us);
    if (const auto done = timeline.act(command, act.press); !done) return fail(done.error().message);
  }
  // Students submit when the last goal is reached, or give up at the end of the scenario.
  lab::Scenario so_far = timeline.recording(false);
  const lab::Journal journal = lab::journal_of(so_far);
  so_far.recording.reset();
  lab::Run run(std::make_shared<const lab::Scenario>(std::move(so_far)));
  Judgement judgement;
  look(exercise, run.world(), judgement);
  while (run.has_due(end_us, journal)) {
    const bool done = judgement.reached == exercise.goals.size();
    if (done && run.world().moments() >= timeline.event_count()) break;
    run.step(journal);
    look(exercise, run.world(), judgement);
  }
  if (judgement.reached < exercise.goals.size()) {
    timeline.run_until(end_us);
  } else if (run.world().moments() > timeline.event_count()) {
    timeline.seek_event(run.world().moments());
  }
  work.recording = timeline.recording(false);
  return work;
}

std::vector<std::string> check(const Exercise& exercise, std::size_t students) {
  std::vector<std::string> wrong;
  if (!exercise.refuted_by.empty() && !built_in_scenario(exercise.refuted_by))
    wrong.push_back(exercise.name + ": refuted_by: there is no built-in scenario \"" + exercise.refuted_by +
                    "\"");
  for (std::size_t i = 0; i < exercise.cases + students && wrong.size() < 10; ++i) {
    const bool is_case = i < exercise.cases;
    std::string student = i == 0 ? "" : base::text("cases[", i - 1, "]");
    if (!is_case) student = base::text("student", i - exercise.cases + 1);
    const auto made =
        is_case && exercise.level.empty() ? case_of(exercise, i) : exercise_for(exercise, student);
    if (!made) return {made.error().message};
    const Exercise& own = *made;
    const auto complain = [&](const std::string& what) {
      const std::string whose = student.empty() ? std::string() : base::text(" for ", student);
      wrong.push_back(base::text(exercise.name, whose, ": ", what));
    };
    // Each check plays the scenario hundreds of times.
    if (EventBudget budget; is_case && !fits_budget(own.scenario, budget)) {
      complain("its scenario is too long: " + budget.refusal() + R"(; shorten its "duration")");
      return wrong;
    }
    for (const std::vector<lab::TaskChoice>* answers : {&own.answers, &own.reasons}) {
      if (answers->empty()) continue;
      const std::vector<bool> right = right_answers(own, *answers);
      const auto count = std::ranges::count(right, true);
      if (own.several ? count == 0 : count != 1)
        complain("expected one right answer, got " + std::to_string(count));
    }
    if (!own.goals.empty()) {
      const auto idle = perform(own, {});
      if (idle && judge(own, {"", idle->recording}).reached == own.goals.size())
        complain(base::text("the goals are reached without doing anything",
                            is_saved_run(own.scenario) ? base::text(": ", kNeedsStart) : ""));
    }
    if (const std::string wrong_start = wrong_with_start(own, is_case); !wrong_start.empty())
      complain(wrong_start);
    if (const std::string told = wrongly_told(own); !told.empty()) complain(told);
    for (std::size_t s = 0; s < own.samples.size(); ++s) {
      const Sample& sample = own.samples[s];
      const std::string name = s == 0 ? "the solution" : "wrong[" + std::to_string(s - 1) + "]";
      const auto work = perform(own, sample);
      if (!work) {
        complain(name + ": " + work.error().message);
        continue;
      }
      const Judgement judgement = judge(own, *work);
      if (!judgement.refused.empty()) {
        complain(name + " is refused: " + judgement.refused);
      } else if (s == 0 && !judgement.solved) {
        complain(name + " does not solve it: " + judgement.says);
      } else if (s == 0 && judgement.acts > own.par) {
        complain(name + " takes " + std::to_string(judgement.acts) + " actions, more than par");
      } else if (s > 0 && judgement.solved) {
        complain(name + " solves it");
      } else if (s > 0 && !judgement.says.contains(sample.hears)) {
        complain(name + " hears \"" + judgement.says + "\", expected \"" + sample.hears + "\"");
      }
    }
  }
  return wrong;
}

}  // namespace raftarium::classroom
