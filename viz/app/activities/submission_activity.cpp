#include "viz/app/activities/submission_activity.h"

#include <algorithm>
#include <utility>

#include "viz/drawing/text.h"

namespace raftarium::viz {

// Shows the first exercise that has a recording.
void SubmissionActivity::begin() {
  const auto& all = all_.exercises;
  const auto recorded = std::find_if(all.begin(), all.end(), [](const classroom::SubmittedWork& one) {
    return one.work.recording.has_value();
  });
  choose(recorded == all.end() ? 0 : static_cast<std::size_t>(recorded - all.begin()));
  bench().loader().add(judge_all());
}

lab::Resumable<> SubmissionActivity::judge_all() {
  for (std::size_t i = 0; i < exercises_.size(); ++i) {
    classroom::Judgement judgement;
    if (exercises_[i])
      judgement = co_await classroom::judge_in_parts(*exercises_[i], all_.exercises[i].work);
    judgements_.push_back(std::move(judgement));
  }
  show();
}

void SubmissionActivity::too_long(const std::string& refusal) {
  unjudged_ = "It was not judged: " + refusal + ". Grade the submission instead.";
  show();
}

void SubmissionActivity::choose(std::size_t submission) {
  if (submission >= exercises_.size()) return;
  chosen_ = submission;
  const classroom::SubmittedWork& one = all_.exercises[submission];
  if (one.work.recording) {
    bench().load(one.exercise, *one.work.recording);
  } else if (exercises_[submission]) {
    bench().load(one.exercise, exercises_[submission]->scenario);
  }
  if (!bench().has_cluster()) return;
  timeline().seek_event(0);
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
    if (!known) card.verdict = "Open the assignment's link first, because it contains this exercise.";
    if (is_late) card.verdict += std::string(" ") + text::kNotAtFirst;
    card.is_good = mark == Mark::Right;
    if (!one.work.answer.empty()) card.verdict = "\"" + one.work.answer + "\" " + card.verdict;
  }
  card.leave = text::kEnough;
  bench().show(std::move(card));
}

}  // namespace raftarium::viz
