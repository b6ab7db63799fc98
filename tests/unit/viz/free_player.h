#pragma once
// FreePlayer: a visitor who has pressed "Play freely" under the first leader, and reads the caption.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/caption.h"

namespace raftarium::viz {

class FreePlayer : public Screen {
 public:
  static constexpr double kFrameS = 0.1;
  static constexpr double kNeverS = 1e9;

  explicit FreePlayer(Vec2 size = {1280, 800}, Host host = {}, Controls controls = Controls::AsStored)
      : Screen(size, std::move(host), controls) {
    app().welcome();
    app().ui().set_reads(true);
    while (draw(1, kLongPictureS), current_leader(frame()) == nullptr) {
    }
    click("card.leave");
  }

  std::string caption() const {
    const Caption shown = caption_for(frame(), nullptr, true);
    return kept(shown.what + " " + shown.why);
  }
  // Lets time run as it does by itself. Returns the real seconds until `holds` did, or kNeverS after `most_s`.
  template <class Holds>
  double seconds_until(const Holds& holds, double most_s = 30) {
    for (int frames = 0; frames * kFrameS <= most_s; ++frames, draw(1, kFrameS)) {
      if (captions.empty() || captions.back() != caption()) {
        captions.push_back(caption());
        if (std::getenv("RAFTARIUM_TRACE") != nullptr)
          std::printf("%5.1f %s\n", frames * kFrameS, caption().c_str());
      }
      if (holds()) return frames * kFrameS;
    }
    return kNeverS;
  }
  double seconds_until_caption(const std::string& words, double most_s = 30) {
    return seconds_until([&] { return caption().contains(words); }, most_s);
  }
  void expect_caption(const std::string& words, double most_s = 30) {
    REQUIRE_MESSAGE(seconds_until_caption(words, most_s) <= most_s, "no caption says \"", words,
                    "\"; the last: ", caption());
  }
  void wait(double seconds) {
    seconds_until([] { return false; }, seconds);
  }
  void act(const sim::Command& command) {
    app().act(command);
    draw(2);
  }
  raft::NodeId leader() const { return current_leader(frame())->id; }
  raft::NodeId follower() const { return raft::NodeId(leader().value() % frame().members.size() + 1); }

  std::vector<std::string> captions;
};

}  // namespace raftarium::viz
