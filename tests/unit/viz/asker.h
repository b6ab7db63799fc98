#pragma once
// Asker: a student who reads answers, with reduced motion and a screen reader.

#include <string>
#include <utility>

#include "screen.h"
#include "support/test.h"
#include "text_faults.h"

namespace raftarium::viz {

class Asker : public Screen {
 public:
  explicit Asker(const std::string& link, Vec2 size = {1280, 800}, Host host = {})
      : Screen(size, std::move(host)) {
    app().ui().set_reads(true);
    app().set_reduced_motion(true);
    go(link);
  }

  void go(const std::string& link) {
    const base::Status opened = app().open_link(link);
    REQUIRE_MESSAGE(opened.ok(), opened.error().message);
    draw(3);
  }
  void ask(const std::string& question) {
    click("ask_raft");
    type(question);
    draw(3);
  }
  void push(const std::string& id) {
    REQUIRE_MESSAGE(app().ui().listing().stop(id) != nullptr, id);
    app().ui().press(id);
    draw(3);
  }
  const Card& card() { return *app().workbench().chrome().card; }
  // Lets the step play to its end, and returns the real seconds that it has taken.
  double watch_step() {
    int frames = 0;
    for (; frames < 200 && card().waits; ++frames) draw(1, 0.25);
    return frames * 0.25;
  }
  // Presses the main button up to the last step of the run.
  void watch_to_end() {
    for (watch_step(); card().step + 1 < card().steps; watch_step()) push("card.next");
  }
  void proofread() {
    for (const std::string& fault : text_faults(written())) EXPECT_MESSAGE(fault.empty(), fault);
    for (const std::string& fault : control_faults(app().ui())) EXPECT_MESSAGE(fault.empty(), fault);
  }
};

}  // namespace raftarium::viz
