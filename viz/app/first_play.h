#pragma once
// FirstPlay: free play for a new user, who has taken over the welcome page's cluster. A card suggests the three things
// that everybody tries first, says what they have caused, and offers a next step. While it is open, the panels leave
// out their details (Guidance::basics()).

#include <bitset>
#include <cstddef>

#include "viz/app/free_play.h"

namespace raftarium::viz {

class FirstPlay : public FreePlay {
 public:
  using FreePlay::FreePlay;

  void begin() override;
  void end() override { bench().selection().guide.mode = Guidance::Mode::FreePlay; }
  void leave() override;
  void next() override;  // opens the answer to the card's question
  void hint() override;
  void choose(std::size_t suggestion) override;
  void acted(const sim::Command& command, bool on_new_branch) override;
  void follow() override;
  bool is_quiet() const override { return true; }
  bool shows_focus() const override { return true; }
  void trim(Frame& frame) const override;
  void keep(lab::KeptSession& session) const override;
  void restore(const lab::KeptSession& session) override;

 private:
  enum Suggestion : std::size_t { kWrite, kCrash, kSplit, kRestart };

  std::bitset<kRestart> tried_;  // a restart is offered whenever a server is down, so it gets no tick
};

}  // namespace raftarium::viz
