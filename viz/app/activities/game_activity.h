#pragma once
// GameActivity: the user plays one server of the open cluster. Time stops at each of its decisions
// (classroom/game/decision_point.h). The server always goes on by the rules; a wrong answer is played out on a branch
// of its own. If it does no harm there, that branch shows another run, in which a changed rule makes the same mistake
// (classroom/game/mistakes.h).

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "classroom/game/game.h"
#include "lab/telling/rule_verdict.h"
#include "viz/app/activities/free_play.h"
#include "viz/app/host.h"

namespace raftarium::viz {

class GameActivity : public FreePlay {
 public:
  // REQUIRES: classroom::why_unplayable() is empty for the open cluster.
  GameActivity(Workbench& bench, const Host& host, raft::NodeId player)
      : FreePlay(bench), host_(host), player_(player) {}

  void begin() override;
  void end() override;

  void next() override;
  void leave() override;
  void hint() override;
  void choose(std::size_t answer) override;
  void searched(const std::string& report, bool done) override;
  void ask() override {}

  void play(std::int64_t to_us) override;
  bool waits_for_answer() const override { return phase_ == Phase::Asking; }
  bool takes_remote() override;
  void begin_picture(double real_s) override;
  void follow() override;
  void keep(lab::KeptSession& session) const override;
  void restore(const lab::KeptSession& session) override;

  bool is_quiet() const override { return is_veiled(); }
  bool hides(const std::string& /*event*/) const override { return is_veiled(); }
  void trim(Frame& frame) const override;
  RuleAccess rule_access() const override { return is_veiled() ? RuleAccess::None : RuleAccess::Live; }
  // An earlier decision must not be taken for the one that the card is about.
  bool shows_decision() const override { return phase_ != Phase::Asking && phase_ != Phase::Judged; }
  bool allows_edits() const override { return false; }

 protected:
  enum class Phase : std::uint8_t {
    Waiting,  // for the next decision
    Asking,
    Judged,
    Harm,  // the branch on which the wrong answer does harm is shown
    Over,
  };
  Phase phase() const { return phase_; }
  bool is_veiled() const { return phase_ != Phase::Harm && phase_ != Phase::Over; }
  const std::vector<classroom::PlayedPoint>& played() const { return played_; }
  void enter(Phase phase);
  void show();
  // Runs to the next decision, and answers it without a card. Returns false if there is none until `until_us`.
  bool replay_decision(const sim::Choice& choice, sim::TimeUs until_us);

  virtual bool is_asked(const classroom::DecisionPoint& point) const;
  // Before and after an answer is recorded.
  virtual bool may_answer() { return true; }
  virtual void answered() {}
  // After the verdict.
  virtual void go_on();
  // Adds the progress, and the texts and buttons that depend on the kind of game.
  virtual void complete(Card& card) const;

 private:
  void stop_for(classroom::DecisionPoint point);
  void answer();
  bool follow_journal();
  void recall_decisions(const lab::Timeline& game);
  bool record();
  void look_for_harm();
  void start_search(const std::string& request);
  void stop_search();
  void show_harm();
  void replay_harm();
  void return_to_game();
  Card card() const;
  Card harm_card() const;
  void add_consequence(Card& card) const;
  bool is_at_decision() const;

  const Host& host_;
  raft::NodeId player_;
  Phase phase_ = Phase::Waiting;
  std::vector<classroom::PlayedPoint> played_;
  std::vector<classroom::PlayedPoint> undone_;  // Redo may bring them back

  // The present or last decision.
  std::optional<classroom::DecisionPoint> point_;
  sim::Choice choice_;
  sim::Choice outcome_;  // of `choice_`, as far as a server can do that
  lab::BranchId branch_ = 0;
  std::uint64_t step_ = 0;
  std::string progress_;  // of the search for harm; empty if none runs
  // Why this run shows no harm; empty until that is known. From then on, the search is for another run.
  std::string why_unharmed_;
  std::optional<lab::RuleVerdict> consequence_;  // of the last search
  std::optional<lab::BranchId> harm_branch_;

  std::uint64_t shown_event_ = 0;  // at which the card was made
  bool shown_playing_ = false;
  bool shown_presenting_ = false;
  int own_speed_ = kAutoSpeed;  // while the harm is shown
};

}  // namespace raftarium::viz
