#include "cli/check_scope.h"

#include <span>
#include <utility>

#include "base/text.h"

namespace raftarium::cli {

namespace {

std::vector<std::string> stage_names(std::span<const check::Stage> stages) {
  std::vector<std::string> names;
  for (const check::Stage& stage : stages) names.emplace_back(stage.profile.name);
  return names;
}

// Removes the stages that `kept` lacks from scope.directed, and notes why.
void narrow_scope(CheckScope& scope, const std::vector<check::Stage>& kept, const char* kind,
                  const char* what, const std::string& why) {
  const std::vector<std::string> kept_names = stage_names(kept);
  std::vector<std::string> names = stage_names(scope.directed);
  for (const std::string& name : kept_names) std::erase(names, name);
  scope.directed = kept;
  if (names.empty()) return;
  const std::string which = names.size() == check::stages().size() ? "all stages" : base::listed(names);
  scope.skipped.push_back({kind, std::move(names), base::text(what, " of ", which, ": ", why)});
}

// A program that persists nothing can pass --profile network, so no scenario may crash it there.
std::vector<check::Stage> stages_within(const check::Profile& profile, bool is_lab) {
  const unsigned missing = ~profile.abilities & (is_lab ? check::kLabFaults : ~0U);
  std::vector<check::Stage> within;
  for (const check::Stage& stage : check::stages()) {
    if ((stage.profile.abilities & missing) == 0) within.push_back(stage);
  }
  return within;
}

}  // namespace

CheckScope scope_of(const CheckRequest& request, const std::optional<check::Stage>& stage,
                    const check::RandomRunPlan& plan) {
  CheckScope scope;
  scope.directed.assign_range(check::stages());
  scope.has_stage_rules = stage || request.has_lab();
  const auto keep_stages = [&](const std::vector<check::Stage>& kept, const std::string& why) {
    narrow_scope(scope, kept, "stages", "all runs", why);
    scope.random = kept;
  };
  const auto keep_scenarios = [&](const std::vector<check::Stage>& kept, const std::string& why) {
    narrow_scope(scope, kept, "scenarios", "the directed scenarios", why);
  };
  if (request.seed) {
    if (stage) keep_stages({*stage}, "--seed plays one run");
    keep_scenarios({}, "--seed plays one run");
    return scope;
  }
  if (stage) {
    keep_stages(check::stages_up_to(*stage), "not part of --stage " + request.stage);
    if (request.no_earlier_stages) keep_stages({*stage}, "--no-earlier-stages is given");
  }
  if (plan.real_time) {
    keep_scenarios({}, "they need virtual time");
  } else if (request.no_scenarios) {
    keep_scenarios({}, "--no-scenarios is given");
  } else if (!stage) {
    keep_scenarios(stages_within(plan.profile, request.has_lab()),
                   base::text("they have faults that the profile ", plan.profile.name, " lacks"));
  }
  if (stage || plan.real_time) return scope;
  const std::vector<std::string> all = stage_names(check::stages());
  scope.skipped.push_back({"stage_random_runs", all, "the stages' own random runs: --stage plays them"});
  if (!scope.has_stage_rules) {
    scope.skipped.push_back(
        {"stage_rules", all,
         "the rules on required events, a stable leader and log compaction: --stage applies them"});
  }
  return scope;
}

}  // namespace raftarium::cli
