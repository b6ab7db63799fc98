#pragma once
// RoundActivity: a round of Invent Raft. To an answer's player it adds an opening, the options that the reader has
// tried, and the search that attacks the finished protocol.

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

 private:
  Card make_card() const override;
  void arrive() override;
  void describe_attack(Card& card) const;
  std::vector<std::size_t> options() const;  // the variants with which they begin
  bool offers_attack() const;
  bool asks_class() const;
  bool has_failed(std::size_t variant) const;

  const Host& host_;
  std::vector<std::string> tried_;       // the words of the options that have failed
  std::size_t highlighted_ = 0;          // index in options()
  std::optional<std::string> progress_;  // of the search, while it runs
  std::optional<lab::RuleVerdict> verdict_;
};

}  // namespace raftarium::viz
