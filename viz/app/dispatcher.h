#pragma once
// Dispatcher: after each picture, passes every command of the panels to the part of the program that carries it out.

#include <functional>

#include "viz/actions/moves.h"
#include "viz/app/appearance.h"
#include "viz/app/document/opener.h"
#include "viz/app/document/sharing.h"
#include "viz/app/editors/exercise_maker.h"
#include "viz/app/editors/rule_runner.h"
#include "viz/app/editors/scenario_editor.h"

namespace raftarium::viz {

class Dispatcher {
 public:
  // REQUIRES: all of them outlive the dispatcher.
  struct Parts {
    const Host& host;
    Chrome& chrome;
    Appearance& appearance;
    Workbench& bench;
    SessionManager& sessions;
    TaskRunner& tasks;
    SubmissionDesk& desk;
    ScenarioEditor& editor;
    SettingsEditor& settings;
    Comparer& comparer;
    ViewManager& views;
    Opener& opener;
    Sharing& sharing;
    RuleRunner& rules;
    AnswerRunner& answers;
    ExerciseMaker& maker;
    std::function<void()> show_sessions;
  };
  explicit Dispatcher(const Parts& parts) : to_(parts) {}

  // Empties the screen's queue of commands, or else goes on with "Deliver all".
  void run(double real_s);

 private:
  void dispatch(const Steering& steering);
  void open(const cmd::Opening& command);
  base::Status open_built_in(const std::string& name);
  // REQUIRES for the following: a cluster is open.
  void act(const std::vector<sim::Command>& commands, lab::Press press = lab::Press::Own);
  void act_by_hand(cmd::ByHand move);
  void deliver_more(double real_s);
  void move(const std::function<void()>& go);
  void seek(const cmd::Move& wanted);
  void travel(Direction direction);
  void press_card(const cmd::CardCommand& command);

  Parts to_;
  Deliveries deliveries_;
  // The notice after "Deliver all", which goes as soon as the run is elsewhere.
  struct Summary {
    std::string text;
    std::uint64_t digest = 0;
  } summary_;
};

}  // namespace raftarium::viz
