#pragma once
// AnswerActivity: the user reads an answer, and watches its run step by step, or plays a round.
//
// Its state is one classroom::AnswerPosition. Each button makes another position, and go() opens that as it would from
// a link. answer_rounds.cpp has the buttons of rounds, and round_card.h their card.

#include <cstddef>
#include <optional>
#include <string>

#include "classroom/answers/played_answer.h"
#include "viz/actions/answer_card.h"
#include "viz/app/activities/round_card.h"
#include "viz/app/activities/step_player.h"
#include "viz/app/host.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class AnswerActivity final : public StepPlayer {
 public:
  using Opening = lab::Resumable<classroom::NearestAnswer>;

  // `opening` plays the answer to the card's position; nullopt if it is only text.
  AnswerActivity(Workbench& bench, StudentWork& work, const Host& host, AnswerCard card,
                 std::optional<Opening> opening)
      : StepPlayer(bench), work_(work), host_(host), card_(std::move(card)), opening_(std::move(opening)) {}

  Task task() const override;
  void begin() override;
  void end() override;

  void next() override;  // in a presenter's puzzle, it shows the solution
  void back() override;  // in a puzzle, it takes back a move
  // A presenter's remote stays at the last step, instead of opening the table of contents.
  void next_moment() override;
  // It also goes back to the run with the rule, and to the question before. At a round's question, it moves the
  // highlight, and "next" plays that option.
  void previous_moment() override;
  void skip(Direction direction) override;
  bool takes_remote() override;
  void leave() override { bench().steer(cmd::OpenLaboratory{}); }
  void hint() override;  // outside of a puzzle, it plays the run again
  void choose(std::size_t number)
      override;  // a position of the switch or the slider, a button of a question, or a switch of the open board
  void start_over() override;
  void give_up() override;
  void student_changed(bool is_another) override;
  void record_changed() override { student_changed(false); }
  void show_solution() override;
  bool takes_command(const sim::Command& command) override;
  void too_long(const std::string& refusal) override;
  void searched(const std::string& report, bool done) override;

  void begin_picture(double real_s) override;
  void follow() override;
  // Its own sentences tell the story, and a round may not have invented terms yet.
  bool shows_focus() const override { return false; }
  void trim(Frame& frame) const override;

  bool shares_cluster() const override { return false; }
  std::size_t step() const override { return played_ ? played_->stop().step : 0; }
  void skip_to(std::size_t step) override;
  std::string position_in_link() const override;
  SharedPosition position_to_share() const override;
  SharedPosition position_to_dare() const override;

 private:
  enum class Arrival : std::uint8_t { Plays, AtOnce };

  classroom::CourseItem item() const { return {classroom::CourseItem::Kind::Answer, card_.answer->id}; }
  bool is_round() const { return played_ && played_->spec->is_round(); }
  bool is_open_board() const { return played_ && played_->is_open_board(); }
  // The open board that this answer follows, as the ending of its story. Null for other answers.
  const lab::Answer* board_before() const;
  // True until its run is ready, and for good if that cannot be played.
  bool lacks_run() const { return card_.answer->run && !played_; }
  lab::Resumable<> open_first_run();
  void show_without_run();
  void fail(const std::string& why);
  void open_cluster(lab::Timeline cluster);
  Card make_card() const;
  std::string link_to(const classroom::AnswerPosition& position) const;
  bool finishes_in_contents() const;
  const char* label_of_finish() const;
  void note_finished();
  void finish();
  void open_next();
  void open_previous();
  void arrive() override;
  void show_step() override;
  void watch_user() override;

  // Until the run is ready, it is where the answer was opened.
  const classroom::AnswerPosition& position() const { return played_ ? played_->position : card_.position; }
  AnswerCard card_at_position() const;

  // The rest REQUIRES that the answer has a run.
  // The only change of the position. `played`: its run, if that is not the open one.
  void set_position(classroom::AnswerPosition to, std::optional<classroom::PlayedAnswer> played = {});
  const lab::AnswerRunSpec& spec() const { return played_ ? *played_->spec : card_.spec(); }
  classroom::AnswerStop stop() const { return played_->stop(); }
  classroom::StepEnd target() const override { return played_->run.ends[stop().step]; }
  double longest_step_s() const override;
  double shortest_step_s() const override;
  classroom::NextMove next_move() const;
  // Stays, and says why, if a teacher's run cannot be played.
  void go(classroom::AnswerPosition to, Arrival arrival);
  void go(classroom::AnswerStop to, Arrival arrival);
  // These are jobs for the loader. The last run stays until the next one is ready.
  lab::Resumable<> play_to(classroom::AnswerPosition to, Arrival arrival);
  // `adds_moves`: its attack goes on from the one on the stage.
  lab::Resumable<> open_run(classroom::PlayedAnswer played, Arrival arrival, bool adds_moves = false);
  lab::Resumable<> approach(Arrival arrival);

  // answer_rounds.cpp. The functions that return a bool say whether they have dealt with the button.
  std::optional<RoundScene> scene() const;  // nullopt outside of a round
  bool has_won() const;
  bool offers_search() const;
  bool next_in_round();
  bool back_in_round();
  bool hint_in_round();
  void choose_option(std::size_t number);
  void flip_switch(std::size_t number);
  void begin_search(const sim::WorldConfig& cluster);
  bool is_stranger() const;  // who has played no round of Invent Raft
  // The turn with a single server, which is about what a crash does to the memory.
  bool is_first_turn() const;
  void open_next_rule();
  void arrive_in_round();
  void go_to_moves(classroom::AnswerPosition to, lab::Moves moves, std::size_t shown_from);
  lab::Resumable<> play_moves(classroom::AnswerPosition to, std::size_t shown_from);
  lab::Resumable<> play_solution();
  void play_consequences(double real_s);
  void show_promise();

  // answer_demonstration.cpp
  classroom::NextMove next_in_demonstration() const;
  const Mechanism* next_mechanism() const;  // null after the last
  void describe_demonstration(Card& card) const;
  void begin_reading();
  void play_demonstration(double real_s);

  StudentWork& work_;
  const Host& host_;
  AnswerCard card_;  // its position and its run are those with which the answer was opened
  std::optional<Opening> opening_;
  std::optional<classroom::PlayedAnswer> played_;
  bool is_unplayable_ = false;  // its first run
  bool had_rows_ = false;       // the user's own arrangement
  bool presents_ = false;       // when the card was made

  // Of a round. They are not part of its position.
  std::size_t highlighted_ = 0;                       // index in PlayedAnswer::options()
  std::optional<classroom::AnswerPosition> cleared_;  // before several moves were last taken away at once
  bool has_moved_ = false;                            // otherwise all moves came with a link
  std::size_t hints_seen_ = 0;
  double unread_s_ = 0;      // of the present caption
  bool is_holding_ = false;  // that caption, until the reader presses Play again
  std::optional<std::string> search_progress_;
  std::optional<lab::RuleVerdict> verdict_;
};

}  // namespace raftarium::viz
