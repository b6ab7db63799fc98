#include "hunt/goals/goal_search.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "hunt/common/failure.h"
#include "hunt/explore/explore.h"
#include "hunt/random_runs/health.h"
#include "hunt/random_runs/random_run.h"
#include "hunt/random_runs/shorten.h"
#include "hunt/random_runs/trial.h"
#include "lab/scenario/typed_goal.h"

namespace raftarium::hunt {

namespace {

struct Goal {
  Target target;
  std::string what;  // these two as in lab::TypedGoal
  std::string note;
};

// A violation is a better target than its predicate, because the searches explain it.
base::Result<Goal> read_goal(std::string_view text, const sim::World& world) {
  using Typed = lab::TypedGoal::Kind;
  const auto typed = lab::read_typed_goal(text, world);
  if (!typed) return typed.error();
  Target target{.from_us = world.now_us()};
  if (typed->kind == Typed::TwoLeadersInTerm) {
    target.only = Reason{Reason::Kind::Violation, sim::Property::ElectionSafety};
  } else if (typed->kind == Typed::StaleRead) {
    target.only = Reason{Reason::Kind::Violation, sim::Property::Linearizability};
  } else if (typed->kind != Typed::AnyViolation) {
    target.goal = typed->reached;
  }
  return Goal{std::move(target), typed->what, typed->note};
}

using GoOn = base::FunctionRef<bool(const std::string&)>;

struct Find {
  std::vector<lab::Action> actions;  // with their steps
  Failure failure;
  bool is_explored = false;
};

// An exploration also stops clocks and moves each message by hand. Those actions would hide the few that matter.
bool matters_in_exploration(sim::Command::Kind kind) {
  using Kind = sim::Command::Kind;
  return kind == Kind::Timeout || kind == Kind::Crash || sim::is_of_clients(kind);
}

class GoalSearch {
 public:
  GoalSearch(lab::Scenario opening, Goal goal, GoOn go_on, const GoalSearchLimits& limits)
      : opening_(std::move(opening)), goal_(std::move(goal)), go_on_(go_on), limits_(limits) {}

  std::string run(sim::TimeUs scenario_end_us) {
    const sim::TimeUs calm_us = kCalmTimeouts * longest_timeout_us(opening_.cluster);
    const sim::TimeUs end_us = std::max(scenario_end_us, opening_.duration_us + calm_us);
    std::optional<Find> find = play(opening_, std::min(end_us, lab::kMaxDurationUs));
    if (!find) find = try_random_runs();
    if (!find) find = try_schedules({.timeouts = 1, .writes = 1});
    if (!find) find = try_schedules({.timeouts = 2, .writes = 1, .crashes = 1});
    if (find) return lab::to_json(as_scenario(*find), false);
    return base::text("Found no schedule in which ", goal_.what, ". Searched from ",
                      base::seconds(opening_.duration_us), ":", searched_,
                      "\nOther schedules may still do it.");
  }

 private:
  bool tell(const std::string& progress) {
    stopped_ = stopped_ || !go_on_(progress);
    return !stopped_;
  }

  // A cluster that makes no progress breaks no rule.
  static bool counts(const std::optional<Failure>& failure) {
    return failure &&
           (failure->reason.kind == Reason::Kind::Violation || failure->reason.kind == Reason::Kind::Goal);
  }

  // Does the actions that `scenario` adds to the opening as a user would. So a timeline repeats the find exactly.
  std::optional<Find> play(const lab::Scenario& scenario, sim::TimeUs end_us) const {
    Trial trial(opening_, goal_.target, Trial::Excuses::None);
    std::vector<lab::Action> done;
    for (std::size_t i = opening_.actions.size(); i < scenario.actions.size(); ++i) {
      lab::Action action = scenario.actions[i];
      trial.run_before(action.at_us);
      if (trial.is_over()) break;
      action.step = trial.world().steps();
      if (trial.act(action.command)) done.push_back(std::move(action));
    }
    if (!trial.is_over()) trial.run_before(end_us + 1);
    trial.finish(end_us + 1);
    if (!counts(trial.failure())) return std::nullopt;
    return Find{std::move(done), *trial.failure()};
  }

  std::optional<Find> shortened(const RandomRun& random_run) {
    const ShortenOptions options{goal_.target, opening_.actions.size(), limits_.shortening_steps};
    const Shortened shorter =
        shorten(random_run.scenario, *random_run.failure, options, [&](std::size_t actions) {
          return tell(base::text("Found one. Shrinking it: ", actions, " actions"));
        });
    if (auto find = play(shorter.scenario, shorter.failure.time_us)) return find;
    return play(random_run.scenario, random_run.failure->time_us);
  }

  // The seed of a session is fixed, so a find that needed much luck may not get short. A random run that fails after
  // fewer actions then gets its turn.
  std::optional<Find> try_random_runs() {
    // Replaced machines lose entries in a way that Raft does not claim to survive. Only the checkers allow for that.
    constexpr std::array kProfiles{"disks", "clocks", "members"};
    constexpr std::size_t kFewActions = 3;
    constexpr std::uint64_t kRandomRunsAfterAFind = 60;
    const std::size_t kinds = goal_.target.goal ? 2 : 3;
    std::uint64_t played = 0;
    std::uint64_t last = limits_.random_runs;
    std::optional<Find> best;
    std::size_t shortest_random_run = SIZE_MAX;
    while (played < last && (!best || best->actions.size() > kFewActions)) {
      if (!tell(best ? "Found one. Looking for a shorter one"
                     : base::text("Random run ", played + 1, " of ", last)))
        break;
      const RandomRunPlan plan{.profile = profile_named(kProfiles.at(played % kinds)),
                               .opening = opening_,
                               .target = goal_.target};
      const RandomRun random_run = play_random_run(plan, ++played);
      if (!counts(random_run.failure) || random_run.scenario.actions.size() >= shortest_random_run)
        continue;
      std::optional<Find> find = shortened(random_run);
      if (!find) continue;
      shortest_random_run = random_run.scenario.actions.size();
      last = std::min(last, played + kRandomRunsAfterAFind);
      if (!best || find->actions.size() < best->actions.size()) best = std::move(find);
    }
    if (best) return best;
    searched_ += base::text("\n", played, " random runs with faults of links, servers, disks",
                            kinds == 3 ? ", clocks and membership." : " and clocks.");
    return std::nullopt;
  }

  std::optional<Find> try_schedules(Budgets budgets) {
    constexpr std::uint64_t kMostBytes = 256U << 20U;
    if (stopped_) return std::nullopt;
    if (!goal_.target.goal && !reads_by_lease(opening_.cluster)) budgets.reads = 1;
    const Exploration exploration{goal_.target, budgets, {.most_bytes = kMostBytes}, true};
    const auto explored = explore(opening_, exploration, [&](const Searched& so_far) {
      return tell(base::text("Trying all short schedules: ", so_far.distinct, " states")) &&
             so_far.distinct < limits_.states;
    });
    if (!explored) return std::nullopt;  // the goal is about more than the members
    if (explored->scenario) {
      if (auto find = play(*explored->scenario, explored->failure->time_us)) {
        find->is_explored = true;
        return find;
      }
    }
    if (explored->failed_steps > 0) return std::nullopt;  // it has left out schedules of any length
    const Searched& searched = explored->searched;
    const std::string all = " (" + describe(budgets) + ").";
    if (searched.end == Searched::End::Finished) {
      searched_ += "\nAll schedules with stopped clocks" + all;
    } else if (searched.depth > 2) {
      searched_ +=
          base::text("\nAll schedules of up to ", searched.depth - 2, " moves with stopped clocks", all);
    }
    return std::nullopt;
  }

  // The story's sentence for each action that matters.
  std::vector<lab::NamedMoment> moments_of(const Find& find) const {
    constexpr std::size_t kMaxSaid = 400;
    lab::Scenario whole = opening_;
    whole.actions.append_range(find.actions);
    const lab::Journal journal = lab::journal_of(whole);
    lab::Run run(std::make_shared<const lab::Scenario>(whole));
    std::vector<lab::NamedMoment> moments;
    for (const lab::Action& action : find.actions) {
      if (find.is_explored && !matters_in_exploration(action.command.kind)) continue;
      while (run.world().steps() <= *action.step) run.step(journal);
      const std::vector<lab::StoryLine> lines = run.story();
      const std::string said =
          lines.empty() ? sim::describe(action.command, run.world().config().names) : lines.front().what;
      moments.push_back({action.at_us, std::nullopt, "Action",
                         at_most(base::seconds(action.at_us) + ": " + said, kMaxSaid)});
    }
    return moments;
  }

  lab::Scenario as_scenario(const Find& find) const {
    constexpr std::size_t kMaxInTitle = 60;
    constexpr std::size_t kMaxDescribed = 3000;
    const Failure& failure = find.failure;
    lab::Scenario found;
    found.cluster = opening_.cluster;
    found.title = at_most(goal_.target.goal ? goal_.what : describe(failure.reason), kMaxInTitle);
    found.duration_us = failure.time_us;
    found.actions = find.actions;
    found.moments = moments_of(find);
    std::string& says = found.description;
    says = base::text("At ", base::seconds(failure.time_us), ", ",
                      at_most(goal_.target.goal ? goal_.what : failure.why, kMaxDescribed), ".");
    if (!goal_.note.empty()) says += " " + goal_.note;
    if (find.actions.empty()) says += " That needs no further action.";
    if (find.is_explored)
      says += " Clocks are stopped on this branch, and each message is delivered explicitly.";
    if (found.moments.size() > lab::kMaxMoments) {
      says += base::text(" These are the first of ", found.moments.size(), " actions.");
      found.moments.resize(lab::kMaxMoments);
    }
    return found;
  }

  lab::Scenario opening_;
  Goal goal_;
  GoOn go_on_;
  GoalSearchLimits limits_;
  std::string searched_;  // a line for each search that found nothing
  bool stopped_ = false;
};

}  // namespace

std::string search_goal(std::string_view request, GoOn go_on, const GoalSearchLimits& limits) {
  const std::size_t line_end = std::min(request.find('\n'), request.size());
  auto session = lab::parse_scenario("session", request.substr(line_end));
  if (!session) return "The session cannot be searched: " + session.error().message;
  const sim::TimeUs from_us = session->end_us();
  if (from_us == 0) return "Let some time pass first.";
  lab::Scenario opening = std::move(*session);
  const sim::TimeUs scenario_end_us = std::exchange(opening.duration_us, from_us);
  opening.recording.reset();

  lab::Run run(std::make_shared<const lab::Scenario>(opening));
  run.stop_telling();
  run.run_until(from_us, lab::journal_of(opening));
  auto goal = read_goal(request.substr(0, line_end), run.world());
  if (!goal) return goal.error().message;
  if (goal->target.goal && goal->target.goal->holds(run.world()))
    return "Already true: " + goal->what + ". Go to another moment, or choose another goal.";
  if (const auto status = check_opening(opening, goal->target); !status)
    return "The search cannot begin here: " + status.error().message + ".";
  return GoalSearch(std::move(opening), std::move(*goal), go_on, limits).run(scenario_end_us);
}

}  // namespace raftarium::hunt
