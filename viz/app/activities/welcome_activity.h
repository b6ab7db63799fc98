#pragma once
// WelcomeActivity: the first screen. A cluster elects leaders, replicates writes and survives crashes by itself, until
// the visitor chooses a way in or takes over.
//
// The writes and crashes are not actions of the scenario, so none is left to happen after the visitor has taken over.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "viz/app/activities/activity.h"
#include "viz/app/document/bookmark.h"

namespace raftarium::viz {

// Whether this pop-up opens over the first screen, so that closing it changes nothing.
bool is_welcome_dialog(std::string_view popup);

class WelcomeActivity : public Activity {
 public:
  // `waits`: time does not run until the visitor presses Play. `bookmark`: where Continue leads. Without one, it leads
  // to the next item of the course.
  WelcomeActivity(Workbench& bench, bool waits, std::optional<Bookmark> bookmark)
      : Activity(bench), waits_(waits), bookmark_(std::move(bookmark)) {}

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
  void open_wanted();
  void enter(Scene scene);
  void show_card();
  bool is_scene_over() const;
  void next_scene();

  bool waits_;
  std::optional<Bookmark> bookmark_;
  // It opens as soon as the page has the chapters.
  enum class Wanted : std::uint8_t { Nothing, Bookmark, Course, Board, Story } wanted_ = Wanted::Nothing;
  bool names_item_ = false;  // the button says where a returning reader goes on
  Scene scene_ = Scene::Election;
  std::int64_t since_us_ = 0;  // when the scene began
  std::size_t round_ = 0;      // leaders that have crashed
};

}  // namespace raftarium::viz
