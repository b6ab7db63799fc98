// Writes a draft as an exercise file (assets/docs/teachers/exercise_format.md).

#include <algorithm>
#include <array>
#include <utility>

#include "base/encoding.h"
#include "base/hash.h"
#include "base/text.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "classroom/making/drafts.h"
#include "classroom/making/move_search.h"
#include "classroom/making/proofs.h"
#include "json/field_reader.h"
#include "lab/scenario/scenario_json.h"
#include "lab/telling/grounds.h"

namespace raftarium::classroom {
namespace {

using json::Json;

// The title, and the goal without a full stop. Lists show the same title to all students, so it has no name or value.
std::pair<std::string, std::string> words_of_goal(const lab::TypedGoal& goal) {
  using Typed = lab::TypedGoal::Kind;
  switch (goal.kind) {
    case Typed::EntryLost:
      return {"Can this entry be lost?",
              base::text("In place of ", goal.subject, ", another entry is committed at index ",
                         goal.entry.index)};
    case Typed::EntryCommitted:
      return {"Can this entry be committed?", base::text("A leader commits ", goal.subject, " of term ",
                                                         goal.entry.term, " at index ", goal.entry.index)};
    case Typed::Leads:
      return {"Can this server become the leader?", goal.subject + " wins an election"};
    case Typed::TwoLeadersInTerm:
      return {"Can two servers lead in one term?", "Two leaders have the latest term"};
    case Typed::StaleRead:
      return {"Can a read be stale?", "A linearizable read misses a write that was acknowledged before"};
    case Typed::AnyViolation:
    case Typed::Other:
      break;
  }
  std::string says = goal.subject.empty() ? lab::as_sentence(goal.what) : goal.subject;
  if (says.ends_with('.')) says.pop_back();
  return {"Can you reach the goal?", says};
}

Json file_of_goal(const Draft& draft, lab::Scenario& scenario) {
  const auto [title, says] = words_of_goal(*draft.goal);
  Json file{{"title", title},
            {"goals", Json::array({{{"when", draft.goal->reached.text()}, {"says", says}}})}};
  for (const sim::Command::Kind kind : kStudentMoves)
    file["allowed"][sim::describe(kind)] = lab::kMaxActions;
  if (draft.verdict == Draft::Verdict::Impossible) {
    file["impossible"] = draft.detail;
    return file;
  }
  file["par"] = count_moves(draft.solution);
  file["solution"]["do"] =
      lab::json_of({.cluster = scenario.cluster, .actions = draft.solution})["actions"];
  // Others may need longer than the teacher did.
  scenario.duration_us =
      std::min(lab::kMaxDurationUs, scenario.duration_us + 2 * (draft.solved_us - scenario.start->at_us));
  return file;
}

// In the order of QuestionKind.
constexpr std::array kQuestionTitles{"The next leader",
                                     "An entry at risk",
                                     "A request for a vote",
                                     "More failures",
                                     "A write to one server",
                                     "A local read",
                                     "The term after a timeout",
                                     "The log after a restart",
                                     "The commit index after a restart",
                                     "An AppendEntries in flight",
                                     "A leader that is cut off",
                                     "A write before a crash",
                                     "A leader with one follower"};
static_assert(kQuestionTitles.size() == kQuestionKinds);

// The scenario goes on with the engine's trial, which students can play after their answer.
Json file_of_question(const Question& question, const lab::Timeline& start, lab::Scenario& scenario) {
  lab::Timeline trial = start.copy();
  play(trial, question.shows);
  scenario = trial.script();
  scenario.start = start.scenario().start;
  const bool has_trial = trial.event_count() > start.event_count();
  const std::string because = question.because + (has_trial ? " Press Play to watch it." : "");
  Json file{{"title", kQuestionTitles.at(static_cast<std::size_t>(question.kind))},
            {"task", "Predict it from the picture."},
            {"because", "Right. " + because}};
  for (std::size_t i = 0; i < question.choices.size(); ++i) {
    file["answers"].push_back(
        {{"says", question.choices[i]},
         {"right", i == question.right},
         {"why", i == question.right ? "Right." : "No. Look at the servers and their logs again."}});
  }
  file["solution"]["answer"] = question.choices[question.right];
  return file;
}

Json file_of_moment(const Draft& draft, const lab::Timeline& start) {
  lab::Scenario scenario = start.scenario();
  Json file =
      draft.goal ? file_of_goal(draft, scenario) : file_of_question(*draft.question, start, scenario);
  scenario.title = file["title"].get<std::string>();
  file["exercise"] = kExerciseVersion;
  file["scenario"] = lab::json_of(scenario);
  return file;
}

std::string file_name_of(const std::string& title, const std::string& json) {
  base::Hasher hasher;
  hasher.add(json);
  return name_from_title(title) + '_' + base::hex(hasher.digest()).substr(0, 6) + ".json";
}

}  // namespace

base::Result<ExerciseFile> Drafts::file_of(const Draft& draft, const std::string& task,
                                           const std::vector<std::string>& hints) const {
  Json file =
      start_ && draft.table_file.empty() ? file_of_moment(draft, *start_) : Json::parse(draft.table_file);
  file[draft.question ? "question" : "task"] = task.empty() ? draft.task : task;
  file.erase("hints");
  for (const std::string& hint : hints) {
    if (!hint.empty()) file["hints"].push_back(hint);
  }
  const std::string text = json::dumped(file, 1) + '\n';
  ExerciseFile made{file_name_of(file["title"].get<std::string>(), text), text};
  const auto exercise = read_exercise(made.name, made.json);
  if (!exercise) return exercise.error();
  const Exercise own = exercise_for(*exercise, "student");
  const auto work = perform(own, own.samples.front());
  if (!work) return base::Error{"Its solution does not work for students: " + work.error().message};
  if (const Judgement judged = judge(own, *work); !judged.solved)
    return base::Error{"Its solution does not work for students: " +
                       (judged.refused.empty() ? judged.says : judged.refused)};
  return made;
}

}  // namespace raftarium::classroom
