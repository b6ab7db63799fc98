#pragma once
// Exercising: a student's progress in an exercise: the goals they have reached, the answer they have chosen, and the
// card that tells them so. classroom/exercises/exercise.h judges their work.

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "classroom/submissions/submission.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/chrome.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

class Exercising {
 public:
  // Begins the student's own variant. `student` may be empty (classroom::exercise_for).
  // `from`: the round and the right answers before it, if the exercise has rounds.
  Exercising(const classroom::Exercise& exercise, const std::string& student,
             const classroom::Work& from = {});

  const classroom::Exercise& exercise() const { return own_; }
  // The present state. Every function that is not const may change it.
  Card card() const;

  // True if time stands still until the student has predicted the result. A table stays until nothing more is
  // asked about it, because playing changes the logs.
  bool waits_for_answer() const {
    return own_.goals.empty() && !finds_bug() && !(own_.states_answers() ? is_settled() : has_answered());
  }
  void choose(std::size_t answer, const lab::Timeline& timeline);
  // Marks an answer without giving it. Returns true if that changes the card.
  bool pick(std::optional<std::size_t> answer) {
    if (shows_reasons()) answer.reset();
    return std::exchange(picked_, answer) != answer;
  }
  std::optional<std::size_t> picked() const { return picked_; }
  // Judges an expression for the rule to repair. A syntax error is explained, and is not an attempt. In an exercise by
  // hand, the text is the reason why it cannot be done.
  void write(const std::string& expression, const lab::Timeline& timeline);
  void hint() { ++hints_; }
  // Call after each step of the world. Returns true if there is something new to say.
  bool look(const lab::Timeline& timeline);
  // Judges the present state and makes a submission.
  void check(const lab::Timeline& timeline);
  // Call after a jump in time. Determines again which goals are reached.
  void look_again(const lab::Timeline& timeline);
  // Gives an earlier answer again, if it is still one of the choices.
  void answer_again(const classroom::Work& work, const lab::Timeline& timeline);
  // Returns why the exercise does not allow the command, or an empty text.
  std::string refusal(const lab::Timeline& timeline, const sim::Command& command) const;

  bool repairs() const { return own_.kind() == classroom::ExerciseKind::Repair; }
  bool solved() const { return judgement_ && judgement_->solved; }
  // True if the last check has found that a goal is not reached.
  bool lacks_goal() const { return judgement_ && !judgement_->solved && !all_reached(); }
  // True if this case takes no further answer. With rounds, each takes one.
  bool is_settled() const { return solved() || (own_.has_rounds() && judgement_); }
  // While true, messages that would answer the question are hidden, or the exercise's table replaces the logs.
  bool is_quiet() const {
    return ((!own_.unsaid.empty() || own_.states_answers()) && !is_settled()) || !own_.table.empty();
  }
  bool hides(const std::string& event) const;
  void keep_quiet(Frame& frame) const;
  // True if the hint button hands in: the exercise is solved, or it was tried with all hints.
  bool offers_submission() const { return is_settled() || (judgement_ && hints_ >= own_.hints.size()); }
  // Returns the submission of the last check or first answer, or nullopt if it was taken already.
  std::optional<classroom::SubmittedWork> take_submission();
  void spend(double real_s) { seconds_ += real_s; }

 private:
  bool finds_bug() const { return own_.kind() == classroom::ExerciseKind::FindBug || repairs(); }
  bool all_reached() const { return reached_ == own_.goals.size(); }
  bool shows_answers() const { return !own_.answers.empty() && all_reached(); }
  bool has_answered() const { return chosen_ && (own_.reasons.empty() || reason_); }
  // True if the card has the second question. It returns to the first one if that was answered wrongly.
  bool shows_reasons() const {
    return !own_.reasons.empty() && chosen_ &&
           (!judgement_ || judgement_->solved || judgement_->lacks_reason);
  }
  void submit(const lab::Timeline& timeline, std::uint32_t attempts);

  std::string question() const;
  void add_streak(Card& card) const;
  void add_claim(Card& card) const;

  classroom::Exercise own_;
  std::vector<std::string> streak_;    // right answers to the rounds before
  std::size_t hints_ = 0;              // shown
  std::size_t reached_ = 0;            // goals
  std::optional<std::size_t> chosen_;  // answer
  std::optional<std::size_t> picked_;  // on the stage, and not yet given
  classroom::AnswerSet ticked_ = 0;    // instead of `chosen_`, if there are several right answers
  std::optional<std::size_t> reason_;
  bool claims_ = false;       // the student has chosen "It cannot be done"
  std::string own_reason_;    // for that claim, once it has been given
  std::string expression_;    // the last one that was judged
  std::string syntax_error_;  // in the last one that was typed; empty if it has none
  std::string first_answer_;
  std::string first_reason_;
  std::uint32_t dropped_ = 0;  // answers that the student replaced before they were judged
  std::optional<classroom::Judgement> judgement_;
  std::optional<classroom::SubmittedWork> submission_;
  double seconds_ = 0;
};

// Sets the main button of a solved exercise: the next task, or Submit for a teacher's own exercise that came alone.
void offer_what_follows(const classroom::Exercise& solved, const Chrome& chrome, Card& card);

}  // namespace raftarium::viz
