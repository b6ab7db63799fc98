#pragma once
// RoundActivity: a round of Invent Raft. To an answer's player it adds an opening, the options that the reader has
// tried, and the attack on the finished protocol: the chapter's turns once more, while the search runs.

#include <optional>
#include <string>
#include <vector>

#include "viz/app/answer_activity.h"
#include "viz/app/host.h"

namespace raftarium::viz {

class RoundActivity : public AnswerActivity {
 public:
  // REQUIRES: the answer is a round.
  RoundActivity(Workbench& bench, StudentWork& work, const Host& host, const AnswerCard& card)
      : AnswerActivity(bench, work, card), host_(host) {}

  void end() override;
  void next() override;
  void back() override;
  void choose(std::size_t option) override;
  // At a question, a presenter's remote moves the highlight with "previous", and plays that option with "next".
  void previous_moment() override;
  bool takes_remote() override;
  void searched(const std::string& report, bool done) override;
  void begin_picture(double real_s) override;
  std::string position_in_link() const override;

 protected:
  Card make_card() const override;
  void arrive() override;
  classroom::AnswerRun run_of_variant(std::size_t variant) const override;
  // Whether the steps follow each other without the reader. If so, play_on() is called when one has been read.
  virtual bool plays_by_itself() const { return is_replaying_; }
  virtual void play_on();
  bool is_halfway() const { return is_halfway_; }
  bool asks_second_question() const {
    return !first_answer_.empty() && phase() == Phase::Over && !answer_card().is_solved;
  }

 private:
  // An option, or all those that share their answer to the first question.
  struct Option {
    std::size_t variant;  // with which it begins
    bool asks_more;
  };

  double longest_step_s() const override;
  void replay_attacks();
  void describe_attack(Card& card) const;
  void describe_choice(Card& card) const;
  std::vector<Option> options() const;
  bool offers_attack() const;
  bool asks_class() const;
  bool has_failed(const Option& option) const;

  const Host& host_;
  std::vector<std::string> tried_;       // the words of the options that have failed
  std::size_t highlighted_ = 0;          // index in options()
  std::optional<std::string> progress_;  // of the search, while it runs
  std::optional<lab::RuleVerdict> verdict_;
  std::string first_answer_;                   // while the second question is asked
  std::vector<classroom::AnswerRun> replays_;  // of the variants after the first
  bool has_chosen_ = false;
  bool is_halfway_ = false;  // the first question is answered, and nothing has played since
  bool is_replaying_ = false;
  double unread_s_ = 0;  // of the present step
};

}  // namespace raftarium::viz
