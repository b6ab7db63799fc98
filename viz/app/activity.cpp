#include "viz/app/activity.h"

#include <algorithm>
#include <string_view>

#include "lab/telling/narration.h"

namespace raftarium::viz {

void Activity::acted(const sim::Command& command, bool on_new_branch) {
  if (!on_new_branch) return;
  const sim::Names& names = timeline().world().config().names;
  std::string what = lab::describe_last(timeline().world(), command);
  // "heal_all" becomes "heal all", but names keep their underscores.
  for (std::size_t at = 0; at < what.size(); ++at) {
    const std::size_t name_bytes = names.length_at_start(std::string_view(what).substr(at));
    if (name_bytes > 0) {
      at += name_bytes - 1;
    } else if (what[at] == '_') {
      what[at] = ' ';
    }
  }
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
