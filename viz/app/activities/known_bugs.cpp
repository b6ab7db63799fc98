#include "viz/app/activities/known_bugs.h"

#include <utility>

#include "base/text.h"
#include "lab/timeline/replay_settings.h"
#include "sim/old_versions/known_bugs.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

Card known_bugs_card(const sim::World& world) {
  const bool is_one = world.known_bugs().size() == 1;
  Card card;
  card.title = is_one ? "This run hit a known bug" : "This run hit known bugs";
  for (const sim::KnownBugHit& hit : world.known_bugs()) {
    card.text.push_back(lab::paragraph(base::text(
        "In scenario version ", world.config().version, ", ", sim::explain(hit.bug), ". This affected ",
        world.name(hit.node), " at ", kept(text::seconds(hit.time_us)), " s.")));
  }
  card.text.push_back(lab::paragraph(is_one ? "The current engine fixes this bug."
                                            : "The current engine fixes these bugs."));
  card.button = "Use the current engine";
  card.leave = text::kEnough;
  return card;
}

base::Status use_current_engine(Workbench& bench) {
  // The moments of a built-in scenario tell of its own run.
  const auto keeps = [&](const lab::NamedMoment& /*moment*/) { return !bench.is_built_in(); };
  auto script = lab::replay_with_settings(bench.timeline(), "", keeps);
  if (!script) return script.error();
  script->cluster.version = lab::kScenarioVersion;
  // The newest version checks more than the earlier ones, and the branch must be readable when it is stored or shared.
  auto scenario = lab::parse_scenario(script->name + ".json", lab::to_json(*script, false));
  if (!scenario) return scenario.error();
  bench.revise(std::move(*scenario), "current engine");
  bench.say("Replayed with the current engine, on a new branch.", false);
  return {};
}

}  // namespace raftarium::viz
