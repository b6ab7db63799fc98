#include "viz/app/activities/activity.h"

#include <algorithm>
#include <string_view>

#include "lab/telling/narration.h"

namespace raftarium::viz {

void Activity::acted(const sim::Command& command, bool on_new_branch) {
  if (!on_new_branch) return;
  const std::string what = lab::describe_last(timeline().world(), command);
  bench_.say("New branch: " + what + ". The previous branch is kept.", false);
}

bool Activity::play_until(std::int64_t to_us, const std::function<bool()>& arrived) const {
  for (std::uint64_t left = kStepsPerFrame; left > 0; --left) {
    const std::int64_t next_us = std::min(to_us, timeline().world().next_due_us());
    timeline().run_until(next_us, kStepsPerFrame);
    if (arrived()) return true;
    if (next_us >= to_us) return false;
  }
  return false;
}

}  // namespace raftarium::viz
