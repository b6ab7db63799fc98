#pragma once
// Exercise: a task with a cluster, stored in a file. There are five kinds: choose an answer (predict), bring the
// cluster into a state (construct), name the rule that the servers break (find the bug), type the right expression for
// a changed rule (repair a rule), or decide in a server's place (be the server).
// assets/docs/teachers/exercise_format.md describes the JSON format.
//
//   const auto exercise = exercise_for(*read_exercise(name, text), "ada@example.org");  // Ada's own variant
//   lab::Timeline timeline(exercise.scenario);                  // the cluster that she works with
//   judge(exercise, {answer, timeline.recording(false)});       // solved, or a helpful message
//
// Solutions are judged by playing them. Only experiments and questions about a table have their results in the file.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/game/decision_point.h"
#include "classroom/lessons/step_point.h"
#include "classroom/tasks/challenge.h"
#include "classroom/tasks/step.h"
#include "lab/timeline/resumable.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {

inline constexpr int kExerciseVersion = 1;
inline constexpr std::size_t kMaxExerciseHints = 3;

// The answer of a student who claims that the goal of an exercise by hand cannot be reached.
inline constexpr const char* kCannotBeDone = "It cannot be done";

enum class ExerciseKind : std::uint8_t { Predict, Construct, FindBug, Repair, Level };
const char* describe(ExerciseKind kind);  // "predict", "find the bug"

// A server's log as the question shows it, even if no cluster can hold it.
struct ShownLog {
  std::optional<std::vector<raft::Term>> terms;  // from index 1, with Term() for a hole; nullopt: unknown
  std::optional<raft::Term> current_term;
  bool crashed = false;
};

// A question that many runs answer. Every student gets the same seeds, so `winner` is the same for all who have this
// case. The file states it, which spares each grading a thousand runs, and `raftarium exercise check` measures it.
struct ExerciseExperiment {
  std::string
      json;  // an experiment without a scenario (measure/experiment.h); empty: the exercise has none
  std::string lowest;      // a key of the results, such as "p90_ms"
  std::size_t winner = 0;  // the first row with the lowest value, from 1
};

// A possible submission. Its actions run one after the other, each when its time has come or its condition holds.
struct Sample {
  std::vector<lab::Action> acts;
  std::string answer;
  std::string hears;  // part of the expected feedback; empty: this solves the exercise
  std::string reason{};
};

// Its challenge has no goals if it only asks a question.
struct Exercise : lab::Challenge {
  std::string name;      // the file's name without folder and extension
  std::string formerly;  // its name in earlier releases, which links and submissions may use; may be empty
  std::string title;
  std::string misconception;  // the wrong belief that the exercise disproves
  std::string refuted_by;     // a built-in scenario that disproves it too; may be empty
  std::string task;
  lab::Scenario scenario;  // includes `bugs` if there is a bug to find: do not show it
  std::string question;
  std::vector<lab::TaskChoice> answers;
  bool several = false;                // all right answers have to be chosen; see answer_of()
  bool indexes = false;                // the answers are log indexes, so a click on an entry picks one
  std::vector<lab::StepPoint> points;  // what shows why the answer is right, before the clock runs
  std::vector<ShownLog> table;         // for each server; empty: the screen shows the scenario's logs
  std::string generator;        // makes each student's logs and answers (generated_case.h); may be empty
  std::string second_question;  // asks why; empty if there is none
  std::vector<lab::TaskChoice> reasons;  // its answers
  std::string because;                   // explains the right answer; empty: its `why` does
  std::string repair;   // name of the changed rule to repair (repair.h); empty in other kinds
  std::string level;    // name of the level to play (level.h); empty in other kinds
  raft::NodeId player;  // in a variant of a level: the student's server
  std::vector<DecisionPoint> decisions;  // and its decisions
  std::string impossible;                // why the goals cannot be reached; empty if they can
  ExerciseExperiment experiment;
  std::vector<Sample> samples;        // the first one is the solution
  std::vector<sim::Property> unsaid;  // see leaves_unsaid()
  std::size_t cases = 1;              // see case_of()
  std::uint64_t revision = 0;         // hash of the file's text
  std::string text;                   // the file's text, from which each student's variant is made
  std::string student;                // whose variant this is; may be empty
  std::uint32_t round = 0;            // see has_rounds()

  ExerciseKind kind() const;
  // True if students make moves from the scenario's start, and may answer kCannotBeDone.
  bool is_by_hand() const { return scenario.start && !goals.empty() && answers.empty(); }
  // How many generated cases have to be answered correctly in a row. It is 1 for files of earlier releases.
  std::size_t in_a_row() const;
  // True if each attempt is made on a new case or game. They are numbered from 0.
  bool has_rounds() const { return in_a_row() > 1 || !level.empty(); }
  // True if it has a question that stays the same when the student answers again.
  bool has_fixed_question() const {
    return !has_rounds() && (!answers.empty() || !repair.empty() || is_by_hand());
  }
  // True if the file states which answers are right. The scenario then only illustrates them.
  bool states_answers() const { return !answers.empty() && answers.front().right.has_value(); }
  // True if a violation of `property` must stay hidden until the question is answered, because it would reveal the
  // answer.
  bool leaves_unsaid(sim::Property property) const;
};

// Reports all mistakes at once, like parse_scenario().
base::Result<Exercise> read_exercise(const std::string& file, std::string_view json);

// The built-in exercises by name (assets/exercises).
const std::vector<Exercise>& exercises();
// Also finds an exercise by its former name. Returns null if there is none.
const Exercise* find_exercise(std::string_view name);
// Today's name of a built-in exercise that was renamed. Any other name is returned unchanged.
std::string present_name(const std::string& name);
// The exercise as it was in some release. Returns null if no release had this revision.
const Exercise* find_exercise(std::string_view name, std::uint64_t revision);

// Normalizes an id: removes spaces around it and converts it to lower case.
std::string normal_id(std::string_view student);
// The student's own variant: its case, seed, names of servers, words and order of answers depend on `student`. A
// scenario with a start keeps its seed, so that it reaches the same moment, and gets other names and values. If
// `student` is empty, the first round stays as it is in the file. A level always gets a game.
Exercise exercise_for(const Exercise& exercise, std::string_view student, std::uint32_t round = 0);
// True if the same work solves every student's variant.
bool is_same_for_all(const Exercise& exercise);

// Cases differ in more than names, so that they have different solutions. Case 0 is the file itself; the others are
// the file with one entry of "cases" applied. REQUIRES: number < exercise.cases.
base::Result<Exercise> case_of(const Exercise& exercise, std::size_t number);
std::size_t case_for(const Exercise& exercise, std::string_view student);
// The student's variant with the solution of `neighbour`, translated to the student's servers and words. Returns an
// error if that solution needs a server or an answer that the variant lacks. REQUIRES: both ids are not empty.
base::Result<Exercise> with_solution_of(const Exercise& exercise, std::string_view student,
                                        std::string_view neighbour);

// The seed of that variant. It shows whose work a recording is.
std::uint64_t seed_for(const Exercise& exercise, std::string_view student, std::uint32_t round = 0);

// True if the recording was made with this student's variant.
bool is_work_of(const Exercise& exercise, std::string_view student, std::uint32_t round,
                const lab::Scenario& recording);

// A set of answers, with a bit for each lab::TaskChoice::place.
using AnswerSet = std::uint32_t;
// Their texts in the order of the file, separated by ", ".
std::string answer_of(const Exercise& exercise, AnswerSet chosen);
// The reverse of answer_of(), for an exercise with `several`. Returns 0 if `says` is not such a text.
AnswerSet chosen_in(const Exercise& exercise, std::string_view says);

// A submission for one exercise.
struct Work {
  std::string answer;  // lab::TaskChoice::says, answer_of() several, or a typed expression; may be empty
  std::optional<lab::Scenario>
      recording;  // lab::Timeline::recording() of the branch on which the goal is reached
  std::string
      reason{};  // the answer to the second question, or the student's own words after kCannotBeDone
  // If the exercise has rounds: the one that this is of, and the right answers to those just before it.
  std::uint32_t round = 0;
  std::vector<std::string> streak{};
};

struct Judgement {
  bool solved = false;
  std::string says{};       // feedback for the student
  std::size_t reached = 0;  // number of goals, of right decisions, or of right answers in a row
  std::uint32_t acts = 0;   // manual actions, counted as by acts_of()
  sim::TimeUs time_us = 0;  // virtual time at which the last goal was reached
  // Why the recording does not count, even if it reaches the goals: it was edited, or belongs to another exercise.
  std::string refused{};
  bool lacks_reason = false;  // the answer is right, but its reason is wrong or missing
};

// The refusal of a recording whose replay has another digest.
std::string replay_differs(const lab::Recording& recording);

// `exercise`: the student's variant, of any round.
Judgement judge(const Exercise& exercise, const Work& work);
lab::Resumable<Judgement> judge_in_parts(const Exercise& exercise, const Work& work);

// Where a student goes on after `last`: in the same round if it is not over, else in the next one. The result has no
// answer. REQUIRES: exercise.has_rounds().
Work next_attempt(const Exercise& exercise, std::string_view student, const Work& last);

// How many goals are reached, in order, if `before` were reached until this step. With a start, nothing counts during
// the setup or after the end.
std::size_t goals_reached(const Exercise& exercise, const sim::World& world, std::size_t before);

// The manual actions, as a person would count them: cutting or healing both directions of a link, one right after the
// other, is one action.
std::vector<sim::Command::Kind> acts_of(const lab::Journal& journal);
// Describes manual actions that exceed `allowed`. Returns an empty text if there are none. A link counts once, even
// if its directions are cut or healed at different times.
std::string beyond_allowed(const Exercise& exercise, const lab::Journal& journal);

// Plays a sample like a student would; the solution in as many rounds as it takes. The error names the action
// that makes no sense, and why.
base::Result<Work> perform(const Exercise& exercise, const Sample& sample);

// True if this is the right one of exercise.answers or exercise.reasons.
bool is_right(const Exercise& exercise, const lab::TaskChoice& answer);

// Tests each case of a new exercise, and `students` variants. Doing nothing must not solve it, the solution must solve
// it within par, each wrong sample must fail with the expected feedback, and exactly one answer must be right. Returns
// one line per problem.
std::vector<std::string> check(const Exercise& exercise, std::size_t students);

}  // namespace raftarium::classroom
