#include "viz/app/activities/submission_activity.h"

#include <algorithm>
#include <utility>

#include "classroom/exercises/start.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

constexpr const char* kOpenAssignmentFirst =
    "Open the assignment's link first, because it contains this exercise.";

}  // namespace

// Shows the first exercise that has a recording.
void SubmissionActivity::begin() {
  const auto& all = all_.exercises;
  const auto recorded = std::ranges::find_if(
      all, [](const classroom::SubmittedWork& one) { return one.work.recording.has_value(); });
  if (all.empty()) bench().load(kNewClusterName, new_cluster());
  choose(recorded == all.end() ? 0 : static_cast<std::size_t>(recorded - all.begin()));
  loader().add(judge_all());
}

lab::Resumable<> SubmissionActivity::judge_all() {
  for (std::size_t i = 0; i < exercises_.size(); ++i) {
    classroom::Judgement judgement;
    if (exercises_[i])
      judgement = co_await classroom::judge_in_parts(*exercises_[i], all_.exercises[i].work);
    judgements_.push_back(std::move(judgement));
  }
  for (const classroom::SubmittedTurn& turn : all_.turns) {
    base::Result<classroom::Attack> attack = base::Error{kOpenAssignmentFirst};
    if (const lab::Answer* round = round_of(turn))
      attack = co_await classroom::play_attack_in_parts(*round, turn.moves, std::nullopt);
    attacks_.push_back(std::move(attack));
  }
  if (chosen_ >= exercises_.size()) choose(chosen_);
  show();
}

const lab::Answer* SubmissionActivity::round_of(const classroom::SubmittedTurn& turn) const {
  const auto found = std::ranges::find(

      rounds_, turn.round, &classroom::AssignedRound::name);
  return found == rounds_.end() ? nullptr : found->answer;
}

void SubmissionActivity::too_long(const std::string& refusal) {
  unjudged_ = "This exercise was not graded: " + refusal + ". Grade the submission instead.";
  show();
}

void SubmissionActivity::choose(std::size_t submission) {
  if (submission >= exercises_.size() + all_.turns.size()) return;
  chosen_ = submission;
  if (submission >= exercises_.size()) {
    const std::size_t turn = submission - exercises_.size();
    if (turn < attacks_.size() && attacks_[turn])
      bench().load(all_.turns[turn].round, attacks_[turn]->run.scenario);
  } else if (const classroom::SubmittedWork& one = all_.exercises[submission]; one.work.recording) {
    bench().load(one.exercise, *one.work.recording);
  } else if (exercises_[submission]) {
    bench().load(one.exercise, exercises_[submission]->scenario);
  }
  if (!bench().has_cluster()) return;
  timeline().seek_event(0);
  classroom::go_to_start(timeline()).finish();
  bench().playback().play();
  show();
}

void SubmissionActivity::show() {
  if (!bench().has_cluster()) return;
  Card card;
  card.title = all_.student;
  card.part_of = text::kHandedInBy;
  for (std::size_t i = 0; i < exercises_.size(); ++i) {
    using Mark = Card::Choice::Mark;
    const classroom::SubmittedWork& one = all_.exercises[i];
    const std::optional<classroom::Exercise>& known = exercises_[i];
    const bool is_judged = i < judgements_.size();
    const auto judged = is_judged ? judgements_[i] : classroom::Judgement{.says = unjudged_};
    const auto& set = bench().chrome().set ? bench().chrome().set : all_.assignment;
    const bool is_late =
        judged.solved && set && set->counts_first && classroom::fails_at_first(*known, one);
    const Mark mark = !known || !is_judged        ? Mark::None
                      : judged.solved && !is_late ? Mark::Right
                                                  : Mark::Wrong;
    card.choices.push_back({mark, known ? known->title : one.exercise + " (unknown exercise)"});
    if (i != chosen_) continue;
    card.verdict = judged.refused.empty() ? judged.says : judged.refused;
    if (!known) card.verdict = kOpenAssignmentFirst;
    if (is_late) card.verdict += std::string(" ") + text::kNotAtFirst;
    card.is_good = mark == Mark::Right;
    const bool has_reason = one.work.answer == classroom::kCannotBeDone;
    if (!one.work.answer.empty())
      card.verdict =
          "\"" + one.work.answer + (has_reason ? ": " + one.work.reason : "") + "\" " + card.verdict;
  }
  add_turns(card);
  card.leave = text::kEnough;
  bench().show(std::move(card));
}

void SubmissionActivity::add_turns(Card& card) const {
  using Mark = Card::Choice::Mark;
  for (std::size_t i = 0; i < all_.turns.size(); ++i) {
    const classroom::SubmittedTurn& turn = all_.turns[i];
    const lab::Answer* round = round_of(turn);
    const bool is_judged = i < attacks_.size();
    const bool wins = is_judged && attacks_[i] && attacks_[i]->wins;
    const Mark mark = !is_judged || round == nullptr ? Mark::None
                      : wins && !turn.was_shown      ? Mark::Right
                                                     : Mark::Wrong;
    card.choices.push_back(
        {mark, round != nullptr ? round->question : turn.round + " (unknown challenge)"});
    if (exercises_.size() + i != chosen_) continue;
    card.is_good = mark == Mark::Right;
    card.verdict = !is_judged           ? unjudged_
                   : !attacks_[i]       ? attacks_[i].error().message
                   : turn.moves.empty() ? "No attack was submitted."
                   : !wins              ? "These moves do not reach the goal."
                   : turn.was_shown     ? "Show me was pressed first."
                                        : "Won without Show me.";
    if (!turn.moves.empty()) card.verdict.insert(0, lab::labels_of(turn.moves) + ". ");
  }
}

}  // namespace raftarium::viz
