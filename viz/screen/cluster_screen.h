#pragma once
// ClusterScreen: the one screen for every frame source. It holds what the user looks at and whether time runs, lays out
// the panels, and turns the transport's commands into calls of the source.

#include <optional>
#include <utility>

#include "base/result.h"
#include "viz/actions/chrome.h"
#include "viz/actions/keyboard.h"
#include "viz/actions/playback.h"
#include "viz/actions/selection.h"
#include "viz/drawing/layout.h"
#include "viz/screen/command_queue.h"
#include "viz/screen/frame_source.h"
#include "viz/screen/full_screen_view.h"
#include "viz/screen/panel_set.h"

namespace raftarium::viz {

inline constexpr const char* kOnlyInTheLaboratory = "This works only in the laboratory.";
// For a screen that has only the pop-ups of every screen (panel_set.h).
void refuse_other_popups(const Selection& selection, DrawResult& result);

class ClusterScreen {
 public:
  // REQUIRES: both outlive this.
  ClusterScreen(FrameSource& source, Chrome& chrome) : source_(&source), chrome_(chrome) {}
  // Shows another source from now on. REQUIRES: it outlives this.
  void show(FrameSource& source) { source_ = &source; }

  Selection& selection() { return selection_; }
  const Selection& selection() const { return selection_; }
  Playback& playback() { return playback_; }
  const Playback& playback() const { return playback_; }
  Sight& sight() { return sight_; }
  CommandQueue& commands() { return commands_; }
  // For a screen whose inspector explains violations: they do not take the side panel by themselves.
  void keep_side_panel() { keeps_side_panel_ = true; }
  // The ring or the rows are the user's choice, so the stage keeps them at any height.
  void keep_arrangement() { arrangement_ = Arrangement::Chosen; }
  // The user knows the violations of the next frame, so they do not take the side panel.
  void mark_violations_seen() { was_broken_ = true; }

  // The source's frame, with the parts that the open tab and the selection need.
  const Frame& frame();

  // Call before Ui::begin().
  void handle_keys(Ui& ui, KeyScope keys = KeyScope::All);
  // Fills the window. What the user asks for waits in commands().
  void draw(PanelSet& panels, Ui& ui);
  // For a screen with no commands of its own: carries out everything in commands(). Sets `moves` and `notice`.
  void carry_out_commands(DrawResult& result);

  // The parts of carry_out_commands(), for a screen that adds commands and rules.
  //
  // Pauses, and changes the source's position.
  base::Status move(const cmd::Move& move);
  void control_playback(const cmd::Pace& pace);
  base::Status act(const sim::Command& command);
  void note_act(const sim::Command& command, bool is_done);  // that the source was given directly

 private:
  enum class Arrangement : unsigned char { Default, RowsWhileLow, Chosen };

  RulesLooking rules_looking() const;
  Sight arrange(PanelSet& panels, const Frame& frame, const Ui& ui) const;
  void follow_violations(const Frame& frame);
  void follow_moves(const Frame& frame, const Ui& ui);
  void fit_arrangement(const Frame& frame, const Sight& sight, const Layout& layout);

  FrameSource* source_;
  Chrome& chrome_;
  Selection selection_;
  Playback playback_;
  Sight sight_;
  CommandQueue commands_;
  std::optional<std::pair<std::uint64_t, std::int64_t>>
      frozen_at_;  // the event and time at which the user paused
  Arrangement arrangement_ = Arrangement::Default;
  bool had_rows_ = false;
  Rect side_;                     // in the last layout
  std::size_t seen_actions_ = 0;  // by follow_moves()
  bool was_broken_ = false;
  bool keeps_side_panel_ = false;
};

}  // namespace raftarium::viz
