#pragma once
// CaptureOptions: what a picture or a video shows, and how. Pure.

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "viz/actions/tabs.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// The subject of a picture: the stage, a panel, or the stage above a panel.
struct CaptureTarget {
  const char* name;  // on the command line
  const char* label;
  bool stage;
  bool panel;
  Tab tab = Tab::Logs;
  bool is_sequence = false;  // the stage's arrangement
};

inline constexpr std::array<CaptureTarget, 10> kCaptureTargets = {{
    {"stage", "Stage", true, false},
    {"stage_and_logs", "Stage and logs", true, true},
    {"logs", "Logs", false, true},
    {kSequenceAsTab, "Sequence", true, false, Tab::Logs, true},
    {"story", "Story", false, true, Tab::Story},
    {"server", "Server", false, true, Tab::Member},
    {"rules", "Rules", false, true, Tab::Rules},
    {"disk", "Disk", false, true, Tab::Disk},
    {"clients", "Clients", false, true, Tab::Clients},
    {"metrics", "Metrics", false, true, Tab::Metrics},
}};
// Returns null if there is none of this name.
const CaptureTarget* capture_target_named(std::string_view name);

// A video has at most this many pictures, and a picture at most this many pixels on each side.
inline constexpr int kMostPictures = 6000;
inline constexpr int kMaxPixels = 4096;

struct AnswerVideo;

struct CaptureOptions {
  std::string target = "stage";
  std::string view{};  // the selection, as in a link (link_view.h); "range=3-7" gives a video these moves
  int width = 800;     // px of the interface
  int height = 450;
  int scale = 1;  // pixels of the file for each of them
  // Equal for a still picture.
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
  double speed = 0.2;  // virtual seconds per real second
  int rate = 20;       // pictures per real second
  bool captions = false;
  bool dark = true;
  bool is_auto = false;  // the screen's automatic speed takes the place of `speed`
  struct Paced {
    lab::Position position;  // it is at an event if the picture shows a move
    PlayClock clock;
  };
  std::shared_ptr<const std::vector<Paced>>
      pace{};                                   // of each picture, once CaptureRenderer::plan() has set it
  std::shared_ptr<const AnswerVideo> answer{};  // if set, it replaces the target, the view and the times

  bool is_video = false;  // even if no time passes, because moves take none

  bool plays() const { return is_video || from_us < to_us; }
  // REQUIRES for the following: check() has succeeded.
  int pictures() const;
  std::int64_t time_of(int picture) const;  // the last one is at to_us
};

// Sets the view to `moment` (Host::film). The video of a replay leaves the selection off its stage.
// REQUIRES: the target and the times are set.
void set_view(CaptureOptions& capture, const std::string& moment);

// The error names the field, and what was expected and found.
base::Status check(const CaptureOptions& capture);

// Reads a time as people type it: "150ms", or "1.5" and "1,5" for seconds. Returns microseconds.
// `name` is for the error.
base::Result<std::int64_t> parse_seconds(const std::string& name, std::string text);

}  // namespace raftarium::viz
