// Runs the parts of a search, on threads or for the page's workers, and finds the guilty rules.

#include "hunt/whatif/verdicts.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "base/text.h"
#include "hunt/common/workers.h"

namespace raftarium::hunt {

namespace {

// A run may need a harmless rule only for its timing. So before several rules are blamed, each is searched alone.
void prefer_one_guilty_rule(const sim::WorldConfig& rules, const WhatIfLimits& limits, std::size_t part,
                            OnProgress go_on, PartResult& found) {
  constexpr std::size_t kMaxTries = 12;
  const auto guilty = guilty_rules(*found.run, found.is_stuck);
  for (std::size_t i = 0; guilty.size() > 1 && i < kMaxTries; ++i) {
    const std::size_t next = part + i / guilty.size();
    if (next >= count_parts(limits)) return;
    PartResult alone = search_part(with_only({&guilty[i % guilty.size()], 1}, rules), limits, next, go_on);
    if (!alone.run || alone.is_stuck != found.is_stuck) continue;
    alone.run->cluster.changed_rules = rules.changed_rules;  // another change may make up for this one
    if (!goes_wrong(*alone.run, found.is_stuck)) continue;
    found.run = std::move(alone.run);
    return;
  }
}

lab::RuleVerdict verdict_of_part(const sim::WorldConfig& rules, const WhatIfLimits& limits,
                                 std::size_t part, OnProgress go_on) {
  PartResult found = search_part(rules, limits, part, go_on);
  lab::RuleVerdict verdict;
  if (found.run) {
    prefer_one_guilty_rule(rules, limits, part, go_on, found);
    verdict = verdict_on_run(std::move(*found.run), found.is_stuck);
  }
  verdict.random_runs = found.coverage.random_runs;
  verdict.states = found.coverage.states;
  verdict.coverage = std::move(found.coverage);
  return verdict;
}

base::Result<lab::Scenario> scenario_in_request(std::string_view request) {
  return lab::parse_scenario("request", request.substr(lab::kVerdictRequest.size()));
}

}  // namespace

sim::WorldConfig with_only(std::span<const lab::ChangeableRule* const> kept, sim::WorldConfig cluster) {
  for (const lab::ChangeableRule* rule : lab::changed_rules(cluster)) {
    if (!std::ranges::contains(kept, rule)) static_cast<void>(lab::change_rule(*rule, "paper", cluster));
  }
  return cluster;
}

bool goes_wrong(const lab::Scenario& run, bool is_stuck) {
  return is_stuck ? stands_still(run, kStandstillUs) : replay(run, run.duration_us + 1).is_harmed();
}

std::vector<const lab::ChangeableRule*> guilty_rules(const lab::Scenario& run, bool is_stuck) {
  auto guilty = lab::changed_rules(run.cluster);
  if (guilty.size() < 2) return guilty;
  // A rule that never departs in this run is cleared first, even if it would do harm in place of the others.
  const std::vector<sim::Mistake> departures = replay(run, run.duration_us + 1).first_departures();
  std::ranges::stable_partition(guilty, [&](const lab::ChangeableRule* rule) {
    return std::ranges::none_of(departures, [&](const sim::Mistake& one) {
      return one.ruling && one.ruling->condition == rule->condition;
    });
  });
  lab::Scenario tried = run;
  for (std::size_t i = 0; guilty.size() > 1 && i < guilty.size();) {
    auto fewer = guilty;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i++));
    tried.cluster = with_only(fewer, run.cluster);
    if (!goes_wrong(tried, is_stuck)) continue;
    guilty = std::move(fewer);
    i = 0;
  }
  return guilty;
}

lab::RuleVerdict what_if(const sim::WorldConfig& cluster, const WhatIfLimits& limits, OnProgress go_on,
                         std::size_t jobs) {
  std::vector<lab::RuleVerdict> parts(count_parts(limits));
  std::mutex mutex;
  std::size_t needed = parts.size();  // up to the lowest part with a find
  std::size_t done = 0;
  bool is_stopped = false;
  in_parallel(parts.size(), jobs, [&](std::size_t part) {
    const auto is_wanted = [&](const std::string& /*progress*/) {
      const std::lock_guard lock(mutex);
      if (is_stopped || part >= needed) return false;
      is_stopped = go_on && !go_on(base::text("Searching: ", 100 * done / parts.size(), " % done"));
      return !is_stopped;
    };
    if (!is_wanted({})) return;
    parts[part] = verdict_of_part(cluster, limits, part, is_wanted);
    const std::lock_guard lock(mutex);
    ++done;
    if (parts[part].run) needed = std::min(needed, part + 1);
  });
  if (is_stopped) return {.headline = "The search was stopped."};
  return summarize_parts(cluster, limits, parts);
}

std::size_t count_request_parts(std::string_view request) {
  return request.starts_with(lab::kVerdictRequest) && scenario_in_request(request) ? count_parts({}) : 0;
}

std::string answer_part(std::string_view request, std::size_t part, const WhatIfLimits& limits) {
  return lab::to_json(verdict_of_part(scenario_in_request(request).value().cluster, limits, part, {}));
}

std::string answer_from_parts(std::string_view request, std::string_view lines,
                              const WhatIfLimits& limits) {
  std::vector<lab::RuleVerdict> parts;
  for (std::size_t at = 0; at < lines.size();) {
    const std::size_t end = std::min(lines.find('\n', at), lines.size());
    auto part = lab::parse_verdict(lines.substr(at, end - at));
    if (!part) return part.error().message;
    parts.push_back(std::move(*part));
    at = end + 1;
  }
  return lab::to_json(summarize_parts(scenario_in_request(request).value().cluster, limits, parts));
}

}  // namespace raftarium::hunt
