#pragma once
// Replay: a shared run plays by itself, from its start or its first action up to the position at which it was shared.
// It stops at each note, and gives way to free play as soon as the viewer acts, changes the document, or goes past that
// moment.

#include <optional>
#include <string>

#include "viz/actions/link_view.h"
#include "viz/app/activities/free_play.h"

namespace raftarium::viz {

class Replay : public FreePlay {
 public:
  Replay(Workbench& bench, ReplayLink link, const lab::Position& end)
      : FreePlay(bench), link_(std::move(link)), end_(end) {}

  void trim(Frame& frame) const override;
  void begin() override;
  void next() override;
  void hint() override;
  void greet(const std::string& /*summary*/) override {}
  void begin_picture(double /*real_s*/) override {}
  std::int64_t stop_us() const override { return end_.time_us; }
  void play(std::int64_t to_us) override;
  void moved() override;
  void acted(const sim::Command& command, bool on_new_branch) override;
  void follow() override;

 private:
  void restart();
  void stop_at_end();
  bool has_reached_end() const;
  bool is_past_end() const;
  bool shows_end() const;

  ReplayLink link_;
  lab::Position end_;
  lab::BranchId branch_ = 0;
  std::uint64_t end_card_ = 0;  // id of the last card that was shown at the end; 0: none
};

// The replay that leads to the present moment, with the suggested title. Returns nullopt if the user has not acted
// before this moment, or if the run belongs to a task that has a link of its own.
std::optional<ReplayLink> replay_to_share(Workbench& bench);

}  // namespace raftarium::viz
