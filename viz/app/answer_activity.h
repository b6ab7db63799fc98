#pragma once
// AnswerActivity: the user reads an answer, and watches its run step by step. classroom/answer_moves.h has the rules.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>

#include "classroom/answer_moves.h"
#include "viz/actions/answer_card.h"
#include "viz/app/step_player.h"
#include "viz/app/student_work.h"

namespace raftarium::viz {

class AnswerActivity : public StepPlayer {
 public:
  // REQUIRES: its runs can be played: a test has done so, or classroom::own_reading().
  AnswerActivity(Workbench& bench, StudentWork& work, const AnswerCard& card)
      : StepPlayer(bench), work_(work), card_(card) {}

  Task task() const override;
  void begin() override;
  void end() override;

  void next() override;
  void back() override;
  // A presenter's remote stays at the last step, instead of opening the table of contents.
  void next_moment() override;
  // It also goes back to the run with the rule, and to the question before.
  void previous_moment() override;
  void leave() override { bench().steer(cmd::OpenLaboratory{}); }
  void hint() override;                       // plays the run again, from its first step
  void choose(std::size_t variant) override;  // with the switch or the slider
  void acted(const sim::Command& command, bool on_new_branch) override;
  void reverted() override;

  void begin_picture(double real_s) override;
  void follow() override;
  // Its own sentences tell the story, and a round may not have invented terms yet.
  bool shows_focus() const override { return false; }
  void trim(Frame& frame) const override;

  bool shares_cluster() const override { return false; }
  std::size_t step() const override { return at_; }
  void skip_to(std::size_t step) override { stand_at({stop().variant, step}); }
  std::string position_in_link() const override;

 protected:
  const AnswerCard& answer_card() const { return card_; }
  StudentWork& work() const { return work_; }
  // These REQUIRE that the answer has a run.
  const lab::AnswerRunSpec& spec() const { return card_.spec(); }
  virtual classroom::AnswerRun run_of_variant(std::size_t variant) const;
  // Replaces spec(). Call run_to() or stand_at() next.
  void set_own_run(std::shared_ptr<const lab::AnswerRunSpec> run, std::optional<lab::Moves> moves = {});
  classroom::NextMove next_move() const;
  void run_to(classroom::AnswerStop to);
  void stand_at(classroom::AnswerStop at);
  void wait_at_start();

  classroom::AnswerStop stop() const { return {card_.position.variant, at_}; }
  std::string answer_in_link() const;  // empty unless its reading has another one first
  virtual Card make_card() const;
  void arrive() override;
  void show_step() override;
  void watch_user() override;

 private:
  classroom::CourseItem item() const { return {classroom::CourseItem::Kind::Answer, card_.answer->id}; }
  classroom::StepEnd target() const override { return run_.ends[at_]; }
  void open_run(std::size_t variant);
  bool is_open(std::size_t variant) const;
  const char* label_of_finish() const;
  void finish();
  void open_previous();

  StudentWork& work_;
  AnswerCard card_;
  bool had_rows_ = false;     // the user's own arrangement
  classroom::AnswerRun run_;  // has no steps if the answer is only text
  bool is_outdated_ = false;  // run_ is of another spec()
  std::size_t at_ = 0;
  bool presents_ = false;  // when the card was made
};

}  // namespace raftarium::viz
