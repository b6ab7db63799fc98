#pragma once
// CounterexampleActivity: "Show what breaks". The open cluster, A, follows a rule. B plays the same scenario with the
// rule switched off or changed. Both stand at the moment that shows the damage, and a card says
// what it is.

#include <string>

#include "viz/app/activities/free_play.h"

namespace raftarium::viz {

class CounterexampleActivity : public FreePlay {
 public:
  // `how`: a sentence on how A and B differ. `can_return`: Undo leads to the session before this one.
  // REQUIRES: both runs are open, and B has been played to its end.
  CounterexampleActivity(Workbench& bench, std::string how, bool can_return);
  std::int64_t damage_us() const { return damage_us_; }  // known after begin()

  void begin() override;
  void next() override;
  void back() override;
  void leave() override;
  void follow() override;
  void keep(lab::KeptSession& session) const override;

 private:
  std::string how_;
  bool can_return_;
  std::int64_t mistake_us_ = 0;  // when B first breaks the rule
  std::int64_t damage_us_ = 0;
  bool replays_ = false;
};

}  // namespace raftarium::viz
