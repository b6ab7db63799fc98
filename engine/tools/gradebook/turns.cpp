#include "gradebook/turns.h"

#include <algorithm>
#include <memory>

#include "classroom/open_board/puzzle.h"
#include "lab/timeline/run.h"

namespace raftarium::gradebook {

TurnJudge::Replay TurnJudge::replay(const lab::Answer& round, const lab::Moves& moves) {
  const auto attack = classroom::play_attack(round, moves);
  // The moves before an impossible one may have taken all the events that an attack can have.
  if (!attack) return {attack.error().message, lab::kMaxAnswerWorldSteps};
  if (attack->is_too_long) return {attack->failure, lab::kMaxAnswerWorldSteps};
  return {attack->wins ? ""
                       : "expected moves that reach the goal, got " +
                             lab::labels_of(moves, attack->run.scenario.cluster.names),
          attack->run.events};
}

std::vector<Grade> TurnJudge::grades_of(const classroom::Submission& submission,
                                        const std::vector<classroom::AssignedRound>& assigned,
                                        const Grade& blank) {
  std::vector<Grade> grades;
  classroom::EventBudget budget;
  for (const classroom::SubmittedTurn& turn : submission.turns) {
    const auto round = std::ranges::find(assigned, turn.round, &classroom::AssignedRound::name);
    if (round == assigned.end()) continue;
    Grade& grade = grades.emplace_back(blank);
    grade.exercise = column_of_turn(*round);
    grade.question = round->answer->question;
    if (grade.refused.empty() && budget.is_spent())
      grade.refused = "the turns of this file: " + budget.refusal();
    if (grade.refused.empty() && !turn.moves.empty()) {
      const auto [known, is_new] = replays_.try_emplace(turn.round + ' ' + lab::to_link(turn.moves));
      if (is_new) known->second = replay(*round->answer, turn.moves);
      budget.spend(known->second.events);
      grade.refused = known->second.refused;
    }
    if (!grade.refused.empty()) continue;
    grade.solved = turn.is_own_attack();
    grade.was_shown = turn.was_shown;
    grade.says = grade.solved      ? "Won without Show me."
                 : grade.was_shown ? "Show me was pressed first."
                                   : "No attack was submitted.";
    const lab::AnswerRunSpec& run = *round->answer->run;
    const auto is_wrong_choice = [&](const lab::AnswerVariant& option) {
      return option.name == turn.first_repair && !option.verdict.empty() && !option.is_partly_right &&
             option.name != run.right_option()->name;
    };
    if (std::ranges::any_of(run.variants, is_wrong_choice)) grade.mistakes.push_back(turn.first_repair);
  }
  return grades;
}

}  // namespace raftarium::gradebook
