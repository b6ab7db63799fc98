#pragma once
// CounterexampleActivity: "Show what breaks". The open cluster, A, follows a rule. B plays the same scenario with the
// rule switched off. Both stand at the moment that shows the damage, and a card says what it is.

#include "raft/bugs.h"
#include "viz/app/free_play.h"

namespace raftarium::viz {

class CounterexampleActivity : public FreePlay {
 public:
  // `broken`: the open scenario with the bug. `can_return`: Undo leads to the session before this one.
  CounterexampleActivity(Workbench& bench, lab::Scenario broken, raft::Bug bug, bool can_return);

  void begin() override;
  void next() override;
  void back() override;
  void leave() override;
  void follow() override;

 private:
  lab::Scenario broken_;
  raft::Bug bug_;
  bool can_return_;
  std::int64_t mistake_us_ = 0;  // when B first breaks the rule
  std::int64_t damage_us_ = 0;
  bool replays_ = false;
};

}  // namespace raftarium::viz
