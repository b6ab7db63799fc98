#pragma once
// Figure: one cluster on its stage, for another person's article. It draws only the stage and, if asked, the logs.
// Its host shows the transport, the line of the story and the offers, as state_json() describes them.
//
// It stands still until it is told to play, and then plays at one speed to the end of its stretch.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/commands.h"
#include "viz/actions/playback.h"
#include "viz/actions/selection.h"
#include "viz/drawing/ui.h"
#include "viz/figure/figure_step.h"
#include "viz/frame/frame.h"
#include "viz/screen/side_by_side.h"

namespace raftarium::viz {

class Figure : private CommandSink {
 public:
  static constexpr std::int64_t kLatestUs = 600'000'000;  // as far as a link leads

  // REQUIRES: a current ImGui context, as for App.
  Figure() : ui_(load_fonts()) {}

  // `text`: a scenario or a link that contains one. `query`: t, event, moment, from, until, replay, logs, with,
  // compare, settings, answer_step (figure_step.h), and the selection (link_view.h). An error leaves the figure
  // unchanged.
  base::Status open(const std::string& name, std::string_view text, const std::string& query);
  bool is_open() const { return timeline_.has_value(); }

  // REQUIRES for the following: is_open().
  //
  // At the end of its stretch, it plays again from where it was opened.
  void set_playing(bool playing);
  // Takes the nearest slower one of kSpeeds. 0 follows the events.
  void set_speed(double factor);
  // A time outside the stretch makes it longer.
  void seek(std::int64_t time_us);
  // Goes to the end of this move; 0: to before the first one.
  void seek_move(int number);
  // Goes to the next or the previous move, or else line of the story, and pauses.
  void step(bool forward);
  // Carries out an action, written as in a scenario (lab/scenario/action.h).
  base::Status perform(std::string_view action);
  // Carries out this one of the offers, and plays. Any other number only clears the selection.
  void choose(std::size_t offer);
  // The session as the part of a link after "#s=".
  base::Result<std::string> link() const;
  std::string state_json() const;

  // Colours above 0xFFFFFF leave the theme's own.
  void set_colours(bool dark, Rgb ground, Rgb accent);
  void set_reduced_motion(bool reduced) { reduced_motion_ = reduced; }
  void say(const std::string& notice);

  // As those of App.
  void draw(double real_s);
  void wake() { settle_s_ = kSettleS; }
  bool wants_frame() const { return (is_open() && playback_.playing()) || settle_s_ > 0 || notice_s_ > 0; }
  Rgb ground() const { return theme_.ground; }
  const Frame& frame() const { return frame_; }
  const Ui& ui() const { return ui_; }

 private:
  static constexpr double kSettleS = 0.7;

  struct Offered {
    const char* label;
    sim::Command command;
  };

  void act(sim::Command command) override { acts_.push_back(std::move(command)); }
  void steer(Steering steering) override;
  base::Status carry_out(const sim::Command& command);
  std::vector<Offered> offers() const;
  base::Status change_setting(const std::string& lines);
  void open_step(const std::string& query);
  bool follows_step() const { return step_ && !touched_; }
  void seek(const lab::Position& position);
  void play_on(double real_s);
  void draw_panels(const Rect& window);
  void refresh();

  Ui ui_;
  Theme theme_ = dark_theme();
  bool reduced_motion_ = false;
  std::optional<lab::Timeline> timeline_;
  std::optional<SideBySide> side_by_side_;
  std::optional<FigureStep> step_;
  SettingsAccess settings_;
  std::vector<std::string> changes_;  // of settings, since the last picture
  std::int64_t from_us_ = 0;
  lab::Position opened_;
  std::int64_t until_us_ = 0;
  bool is_replay_ = false;
  bool logs_ = false;
  bool touched_ = false;  // something was done that the scenario does not contain
  bool offers_network_ = false;
  bool is_frozen_ = false;  // as in Ui
  Playback playback_;
  Selection selection_;
  Frame frame_;
  FocusTimer focus_timer_;
  std::vector<sim::Command> acts_;  // since the last picture
  std::string notice_;
  double notice_s_ = 0;
  double settle_s_ = 0;
};

}  // namespace raftarium::viz
