#include "classroom/exercises/start.h"

#include <algorithm>

namespace raftarium::classroom {

lab::Scenario starting_here(const lab::Timeline& timeline) {
  const sim::TimeUs now_us = timeline.now_us();
  lab::Scenario setup{.title = timeline.scenario().title,
                      .cluster = timeline.scenario().cluster,
                      .duration_us = std::max<sim::TimeUs>(now_us, 1)};
  for (const lab::ActionMark& mark : *timeline.action_marks()) {
    if (mark.event != 0 && mark.event <= timeline.event_count()) setup.actions.push_back(mark.action);
  }
  setup.start = {now_us, std::nullopt, "", "", timeline.world().places().current(now_us)};
  return setup;
}

lab::Resumable<> go_to_start(lab::Timeline& timeline) {
  const std::optional<lab::NamedMoment> start = timeline.scenario().start;
  if (!start) co_return;
  co_await timeline.run_until_in_parts(start->at_us - 1);
  timeline.seek_moment({0, start->at_us, 0, start->follows});
}

bool has_started(const lab::Scenario& scenario, const sim::World& world, sim::TimeUs time_us) {
  if (!scenario.start || time_us > scenario.start->at_us) return true;
  return time_us == scenario.start->at_us &&
         (scenario.start->follows ? world.places().has_reached(time_us, *scenario.start->follows)
                                  : world.first_action_due(time_us) == 0);
}

}  // namespace raftarium::classroom
