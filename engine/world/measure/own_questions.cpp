// One run of `time`, `count` or `share`: the scenario with its actions and another seed.

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/timeline/run.h"
#include "measure/driver.h"
#include "measure/numbers.h"

namespace raftarium::measure {

namespace {

lab::Run first_run(const RunRequest& request) {
  auto scenario = std::make_shared<lab::Scenario>(request.row.scenario);
  scenario->cluster.seed = request.seed;
  for (sim::WorldConfig& own : scenario->cluster.own) own.seed = request.seed;
  lab::Run run(scenario);
  run.only_track_actions();
  return run;
}

// Calls `is_done` now and after each step. Returns true as soon as it does, or false at `end_us`. Steps without events
// count too, because a predicate may speak of the time.
template <class IsDone>
bool play(lab::Run& run, sim::TimeUs end_us, const IsDone& is_done) {
  for (; !is_done(run.world()); run.step()) {
    if (run.world().next_due_us() > end_us) return false;
  }
  return true;
}

void tell(const RunRequest& request, std::string story, sim::TimeUs moment_us) {
  constexpr sim::TimeUs kLeadUs = 20'000;
  request.detail->story = std::move(story);
  request.detail->begin_us = std::max<sim::TimeUs>(0, moment_us - kLeadUs);
}

Sample measure_time(const RunRequest& request, lab::Run& run) {
  const Plan& plan = request.plan;
  std::uint32_t from_left = plan.from ? plan.from->nth : 0;
  std::uint32_t until_left = plan.until->nth;
  sim::TimeUs from_us = 0;
  Elections elections;
  Sample sample;
  std::string story;
  play(run, request.row.limit_us, [&](const sim::World& world) {
    // The end is looked for from the step after the beginning on, so that both may be the same event.
    if (from_left > 0) {
      if (plan.from->pull(world, from_left)) from_us = world.now_us();
      return false;
    }
    for (const sim::Event& event : world.events()) elections.note(event);
    if (!plan.until->pull(world, until_left)) return false;
    sample.values[0] = world.now_us() - from_us;
    sample.causes[0] = elections.cause();
    if (request.detail != nullptr) story = elections.story(world);
    return true;
  });
  if (sample.values[0] == kUnfinished)
    sample.obstacle = from_left > 0 ? Obstacle::NoBeginning : Obstacle::NoEnd;
  if (request.detail != nullptr) tell(request, story, from_us);
  return sample;
}

// A predicate counts each time that it becomes true.
Sample measure_count(const RunRequest& request, lab::Run& run) {
  const lab::Trigger& counted = *request.plan.of;
  std::int64_t count = 0;
  sim::TimeUs first_us = 0;
  bool held = false;
  Elections elections;
  play(run, request.row.limit_us, [&](const sim::World& world) {
    if (count == 0) first_us = world.now_us();
    if (counted.predicate) {
      const bool holds = counted.predicate->holds(world);
      if (!std::exchange(held, holds) && holds) ++count;
    }
    for (const sim::Event& event : world.events()) {
      elections.note(event);
      if (!counted.predicate && counted.matches(event)) ++count;
    }
    return false;
  });
  if (request.detail != nullptr)
    tell(request,
         count == 0 ? "It never happened." : "It first happened at " + base::seconds(first_us) + '.',
         count == 0 ? 0 : first_us);
  Sample sample;
  sample.values[0] = count;
  sample.causes[0] = elections.cause();
  return sample;
}

// A cluster has started once it has a leader, or once an action disturbs it.
bool has_started(const sim::World& world) {
  using Kind = sim::Command::Kind;
  constexpr std::array kHarmless{Kind::Timeout, Kind::Put,  Kind::Delete,
                                 Kind::Swap,    Kind::Read, Kind::Load};
  return world.leader() != raft::kNone || std::ranges::any_of(world.events(), [&](const sim::Event& event) {
           return event.kind == sim::Event::Kind::Acted &&
                  !std::ranges::contains(kHarmless, event.command->kind);
         });
}

Sample measure_share(const RunRequest& request, lab::Run& run) {
  const lab::Scenario& scenario = request.row.scenario;
  sim::TimeUs end_us = request.row.limit_us;
  if (scenario.cluster.has("settled_start") && scenario.actions.empty()) {
    // Nothing is tied to the clock, so the whole duration follows the start. A cluster that cannot elect counts too.
    play(run, std::min(10 * scenario.cluster.longest_election_us(), kMaxLimitUs), has_started);
    end_us = std::min(end_us + run.world().now_us(), lab::kMaxDurationUs);
    if (request.detail != nullptr) request.detail->scenario.duration_us = end_us;
  } else if (scenario.cluster.has("settled_start") && !play(run, end_us - 1, has_started)) {
    return {.obstacle = Obstacle::NoLeader};
  }
  const sim::TimeUs begin_us = run.world().now_us();
  std::optional<sim::TimeUs> first_us;
  sim::TimeUs held_us = 0;
  bool has_failed = false;
  play(run, end_us, [&](const sim::World& world) {
    if (!request.plan.of->predicate->holds(world)) {
      has_failed = true;
      return false;
    }
    if (!first_us) first_us = world.now_us();
    held_us += std::min(world.next_due_us(), end_us) - world.now_us();
    return false;
  });
  if (request.detail != nullptr) {
    tell(request,
         first_us ? base::text("It held for ", value_text(held_us, Unit::Microseconds), ", first at ",
                               base::seconds(*first_us), '.')
                  : "It never held.",
         first_us.value_or(0));
  }
  Sample sample;
  sample.values[0] = held_us * 1'000'000 / std::max<sim::TimeUs>(1, end_us - begin_us);
  sample.causes[0] = !first_us    ? Cause::NeverHolds
                     : has_failed ? Cause::SometimesHolds
                                  : Cause::AlwaysHolds;
  return sample;
}

}  // namespace

Sample run_own_question(const RunRequest& request) {
  const Question question = request.plan.experiment.question;
  lab::Run run = first_run(request);
  Sample sample = question == Question::Time    ? measure_time(request, run)
                  : question == Question::Count ? measure_count(request, run)
                                                : measure_share(request, run);
  // A time ends before the scenario does, and has its own reasons if it does not.
  const std::vector<lab::ActionOutcome> undone = run.undone();
  if (question != Question::Time && sample.obstacle == Obstacle::Unknown && !undone.empty()) {
    sample.obstacle = Obstacle::Undone;
    const lab::ActionOutcome& first = undone.front();
    if (request.detail != nullptr)
      request.detail->story =
          base::text("Action ", first.action, " (", first.what, ") was left undone: ", first.why, '.');
  }
  // A bug's harm may come after the measured time.
  if (run.world().config().bugs.any())
    play(run, request.row.limit_us, [](const sim::World&) { return false; });
  note_violations(request, run.world(), sample);
  return sample;
}

}  // namespace raftarium::measure
