#include "hunt/common/failure.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/timeline/run.h"

namespace raftarium::hunt {

std::string at_most(std::string text, std::size_t bytes) {
  if (text.size() <= bytes) return text;
  std::size_t end = bytes - 3;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80) --end;
  return text.substr(0, end) + "...";
}

std::string describe(const Reason& reason) {
  static constexpr std::array kWords{
      "",           "goal",        "flood",        "no leader",     "no commit",
      "later term", "wrong match", "stays behind", "leader deposed"};
  if (reason.kind == Reason::Kind::Violation) return sim::describe(reason.property);
  return kWords.at(static_cast<std::size_t>(reason.kind));
}

Failure goal_met(const lab::Predicate& goal, sim::TimeUs time_us) {
  return {{Reason::Kind::Goal},
          time_us,
          "now " + goal.text(),
          lab::Expectation{lab::Expectation::Kind::Eventually, goal, time_us, time_us}};
}

lab::Scenario opening_of(const lab::Scenario& scenario, sim::TimeUs time_us) {
  lab::Scenario opening;
  opening.name = scenario.name;
  opening.cluster = scenario.cluster;
  opening.duration_us = time_us;
  if (time_us == 0) return opening;

  std::vector<bool> done(scenario.actions.size() + 1, false);
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  run.stop_telling();
  const lab::Journal journal = lab::journal_of(scenario);
  while (run.has_due(time_us, journal)) {
    run.step(journal);
    for (const sim::Event& event : run.world().events()) done[event.action] = true;
  }
  for (std::size_t i = 0; i < scenario.actions.size(); ++i) {
    if (done[i + 1]) opening.actions.push_back(scenario.actions[i]);
  }
  return opening;
}

base::Status check_opening(const lab::Scenario& opening, const Target& target) {
  constexpr sim::TimeUs kLatestUs = lab::kMaxDurationUs - 120'000'000;
  const std::string got = ", got " + base::seconds(target.from_us);
  if (target.from_us > kLatestUs)
    return base::Error{"expected a moment up to " + base::seconds(kLatestUs) +
                       ", because a scenario ends after an hour" + got};
  if (target.goal || target.from_us == 0) return {};
  lab::Run run(std::make_shared<const lab::Scenario>(opening));
  run.stop_telling();
  run.run_until(target.from_us, lab::journal_of(opening));
  if (run.world().violations().empty()) return {};
  const sim::Violation& first = run.world().violations().front();
  return base::Error{base::text("expected a moment before the first violation (",
                                sim::describe(first.property), " at ", base::seconds(first.time_us), ")",
                                got)};
}

bool reads_by_lease(const sim::WorldConfig& cluster) {
  return cluster.lease_reads || std::ranges::any_of(cluster.own, reads_by_lease);
}

void explain(lab::Scenario& scenario, const Failure& failure, const std::string& how_found) {
  constexpr std::size_t kMaxSaid = 400;
  constexpr std::size_t kMaxDescribed = 3000;
  const bool is_goal = failure.reason.kind == Reason::Kind::Goal;
  scenario.title = is_goal ? "The goal is met" : "Broken: " + describe(failure.reason);
  scenario.description = at_most(failure.why, kMaxDescribed) + ". " + how_found;
  scenario.expectations.clear();
  if (failure.expectation) scenario.expectations.push_back(*failure.expectation);
  scenario.moments = {
      {failure.time_us, std::nullopt, scenario.title, at_most(failure.why + ".", kMaxSaid)}};
}

}  // namespace raftarium::hunt
