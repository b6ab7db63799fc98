// A timeline's branch as a recording.

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "lab/scenario/release.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

Scenario Timeline::recording(bool trail) const {
  Scenario out = scenario();
  out.expectations.clear();  // they are about the scenario, not about this session
  out.duration_us = std::max(out.duration_us, world().now_us());
  std::erase_if(out.actions, [](const Action& action) { return action.step.has_value(); });
  Journal past;
  for (const JournalItem& item : journal()) {
    if (item.step >= world().steps()) break;
    past.push_back(item);
    out.actions.push_back({item.command, item.time_us, std::nullopt, item.step});
    out.actions.back().press = item.press;
  }
  warn_of_changes(out, past);
  drop_later_notes(out);
  Recording recording{world().now_us(),  world().digest(),
                      world().moments(), {},
                      this_release(),    is_at_event() && !run().is_by_hand()};
  if (trail) {
    Run again(std::make_shared<const Scenario>(scenario()));
    constexpr std::size_t kAround = 10;  // for a line's quotes, comma and indentation
    std::size_t bytes = 0;
    while (again.world().steps() < world().steps()) {
      again.step(past);
      std::vector<std::string> lines = trail_of(again.world());
      for (const std::string& line : lines) bytes += line.size() + kAround;
      if (recording.trail.size() + lines.size() > kMaxTrail || bytes > kMaxTrailBytes) break;
      std::ranges::move(lines, std::back_inserter(recording.trail));
    }
  }
  out.recording = std::move(recording);
  return out;
}

}  // namespace raftarium::lab
