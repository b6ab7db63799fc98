#pragma once
// WelcomeActivity: the first screen. A cluster elects leaders, replicates writes and survives crashes by itself, until
// the visitor chooses a way in or takes over.
//
// The writes and crashes are not actions of the scenario, so none is left to happen after the visitor has taken over.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "viz/actions/answer_card.h"
#include "viz/app/activities/activity.h"

namespace raftarium::viz {

// What was open when the user pressed the logo.
struct LeftForHome {
  std::optional<Steering> way_back{};
  std::string title{};
  std::shared_ptr<const AnswerCard> answer{};  // which that command needs; may be null
};

class WelcomeActivity : public Activity {
 public:
  // `waits`: time does not run until the visitor presses Play.
  WelcomeActivity(Workbench& bench, bool waits, LeftForHome left = {})
      : Activity(bench), waits_(waits), left_(std::move(left)) {}

  void begin() override;
  void end() override;

  void next() override;                   // continues, or else plays freely
  void choose(std::size_t way) override;  // 0: the open board; 1: the story
  void leave() override;

  void play(std::int64_t to_us) override;
  void next_moment() override {}
  void previous_moment() override {}
  void moved() override { leave(); }
  void acted(const sim::Command& command, bool on_new_branch) override;
  void follow() override;

  // A screen reader would read the endless story over the choices.
  bool is_quiet() const override { return true; }
  void trim(Frame& frame) const override { frame.story.clear(); }
  bool shares_cluster() const override { return false; }

 private:
  enum class Scene : std::uint8_t { Election, Leader, Restart, Write, Committed, Crash };

  void open_cluster();
  void hand_over();
  void enter(Scene scene);
  void show_card();
  bool is_scene_over() const;
  void next_scene();

  bool waits_;
  LeftForHome left_;
  // These open as soon as the page has the chapters.
  bool wants_course_ = false;
  const char* wanted_answer_ = nullptr;
  bool names_item_ = false;  // the button says where a returning reader goes on
  Scene scene_ = Scene::Election;
  std::int64_t since_us_ = 0;  // when the scene began
  std::size_t round_ = 0;      // leaders that have crashed
};

}  // namespace raftarium::viz
