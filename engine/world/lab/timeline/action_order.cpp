#include "lab/timeline/action_order.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/sort.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/run.h"

namespace raftarium::lab {

namespace {

// Limits of the search, which runs between two frames of the screen.
constexpr std::uint64_t kMaxOrderingSteps = 200'000;  // of each run
constexpr int kMaxPostponements = 12;

using ActionTimes = std::vector<std::optional<sim::TimeUs>>;  // by action; nullopt: it did not take place

bool may_wait(const Action& action) {
  const auto needs_leader = [](raft::NodeId node) {
    return node == sim::kTheLeader || node == sim::kAFollower;
  };
  const sim::Command& command = action.command;
  const auto has_one = [&](const auto& group) { return std::ranges::any_of(group, needs_leader); };
  return action.when || needs_leader(command.node) || needs_leader(command.peer) ||
         command.kind == sim::Command::Kind::Reconfigure ||
         command.kind == sim::Command::Kind::LeaveJoint || std::ranges::any_of(command.groups, has_one);
}

// Plays until every action that may wait has taken place, or until ten election timeouts after the last timed one. The
// actions that are left then come on time.
ActionTimes times_of_actions(const Scenario& scenario, sim::TimeUs at_least_us = 0) {
  std::size_t left = 0;
  sim::TimeUs until_us = at_least_us;
  for (const Action& action : scenario.actions) {
    if (!action.skip.empty()) continue;
    left += may_wait(action) ? 1 : 0;
    until_us = std::max(until_us, action.at_us);
  }
  sim::TimeUs election_us = 0;
  for (raft::NodeId node(1); node.value() <= scenario.cluster.members; ++node)
    election_us = std::max(election_us, scenario.cluster.of(node).longest_election_us());
  until_us += 10 * election_us;

  ActionTimes times(scenario.actions.size());
  Run run(std::make_shared<const Scenario>(scenario));
  run.stop_telling();
  const sim::World& world = run.world();
  while (left > 0 && world.next_due_us() <= until_us && world.steps() < kMaxOrderingSteps) {
    run.step();
    for (const sim::Event& event : world.events()) {
      if (event.action == 0 || times[event.action - 1]) continue;
      times[event.action - 1] = event.time_us;
      left -= may_wait(scenario.actions[event.action - 1]) ? 1 : 0;
    }
  }
  for (std::size_t i = 0; i < times.size(); ++i) {
    const Action& action = scenario.actions[i];
    if (!times[i] && action.skip.empty() && !may_wait(action) && action.at_us >= world.now_us())
      times[i] = action.at_us;
  }
  return times;
}

bool has_only_other_settings(const Scenario& earlier, const Scenario& later) {
  const auto is_kept = [](const Action& a, const Action& b) { return a.command.kind == b.command.kind; };
  return std::ranges::equal(earlier.actions, later.actions, is_kept) && earlier.title == later.title &&
         !setting_differences(earlier.cluster, later.cluster).empty();
}

// The script as it was when its actions were last chosen.
Scenario script_as_planned(const Timeline& timeline) {
  Scenario plan = timeline.script();
  Scenario later = plan;
  const std::vector<BranchView> branches = timeline.branches();
  const auto find = [&](BranchId id) { return std::ranges::find(branches, id, &BranchView::id); };
  for (auto at = find(timeline.branch()); at->revised && at->parent != at->id;) {
    at = find(at->parent);
    if (at == branches.end()) break;
    Scenario earlier = timeline.cursor(at->id).script();
    if (!has_only_other_settings(earlier, later)) break;
    const auto is_no_later = [](const Action& a, const Action& b) { return a.at_us <= b.at_us; };
    if (std::equal(earlier.actions.begin(), earlier.actions.end(), plan.actions.begin(), is_no_later))
      plan = earlier;
    later = std::move(earlier);
  }
  return plan;
}

class ActionOrder {
 public:
  ActionOrder(ActionTimes planned, Scenario& changed) : planned_(std::move(planned)), changed_(changed) {
    for (std::size_t i = 0; i < planned_.size(); ++i) {
      if (planned_[i] && changed.actions[i].skip.empty()) order_.push_back(i);
    }
    base::sort_stably(order_, [&](std::size_t a, std::size_t b) { return planned_[a] < planned_[b]; });
  }

  // The position in the order of the first timed action that comes before an earlier one.
  std::optional<std::size_t> first_overtaker(const ActionTimes& times) const {
    sim::TimeUs latest_us = 0;
    for (std::size_t at = 0; at < order_.size(); ++at) {
      const sim::TimeUs time_us = times[order_[at]].value_or(kMaxDurationUs);
      if (time_us < latest_us && !changed_.actions[order_[at]].when) return at;
      latest_us = std::max(latest_us, time_us);
    }
    return std::nullopt;
  }

  // Moves the timed actions from this position on behind the earlier ones. They keep their distances.
  void postpone_from(std::size_t position) {
    std::vector<std::size_t> later(order_.begin() + static_cast<std::ptrdiff_t>(position), order_.end());
    std::erase_if(later, [&](std::size_t i) { return changed_.actions[i].when.has_value(); });
    Scenario held = changed_;
    for (const std::size_t i : later) held.actions[i].skip = "it is held back";
    const sim::TimeUs due_us = changed_.actions[later.front()].at_us;
    const ActionTimes times = times_of_actions(held, due_us);

    const std::span earlier(order_.data(), position);
    const std::size_t last = *std::ranges::max_element(
        earlier, [&](std::size_t a, std::size_t b) { return times[a] < times[b]; });
    const sim::TimeUs gap_us = planned_[later.front()].value_or(0) - planned_[last].value_or(0);
    const sim::TimeUs last_us = times[last].value_or(0);
    const sim::TimeUs by_us = last_us + std::max<sim::TimeUs>(gap_us, 1000) - due_us;
    if (last_us > due_us && changed_.duration_us + by_us <= kMaxDurationUs) {
      for (const std::size_t i : later) changed_.actions[i].at_us += by_us;
      changed_.duration_us += by_us;
    }
    const auto end = order_.begin() + static_cast<std::ptrdiff_t>(position);
    order_.erase(std::remove_if(order_.begin(), end, [&](std::size_t i) { return !times[i]; }), end);
  }

 private:
  ActionTimes planned_;
  Scenario& changed_;
  std::vector<std::size_t> order_;  // of the actions that can take place, as planned
};

std::vector<std::string> displacements_in(const Scenario& scenario) {
  const auto follows_event = [](const Action& action) {
    return action.follows && !action.follows->is_start() && action.skip.empty();
  };
  auto left = std::ranges::count_if(scenario.actions, follows_event);
  if (left == 0) return {};
  Run run(std::make_shared<const Scenario>(scenario));
  run.stop_telling();
  while (left > 0 && run.world().next_due_us() <= scenario.duration_us &&
         run.world().steps() < kMaxOrderingSteps) {
    run.step();
    for (const sim::Event& event : run.world().events())
      left -= event.action != 0 && follows_event(scenario.actions[event.action - 1]) ? 1 : 0;
  }
  std::vector<std::string> all;
  for (const std::uint32_t action : run.world().displaced_actions())
    all.push_back(displacement_of(scenario.actions[action - 1], scenario.cluster.names));
  return all;
}

}  // namespace

std::string displacement_warning(const Scenario& script, const Scenario& changed) {
  std::vector<std::string> fresh = displacements_in(changed);
  if (fresh.empty()) return {};
  for (const std::string& old : displacements_in(script)) {
    if (const auto same = std::ranges::find(fresh, old); same != fresh.end()) fresh.erase(same);
  }
  return fresh.empty() ? ""
                       : fresh.front() + (fresh.size() > 1 ? "; the story names more such actions" : "");
}

void keep_action_order(const Timeline& timeline, Scenario& changed) {
  std::vector<Action>& actions = changed.actions;
  if (std::ranges::none_of(actions, may_wait)) return;
  ActionTimes times = times_of_actions(changed);
  // A change that delays no action must not move any, whatever earlier branches have planned.
  if (times == times_of_actions(timeline.script())) return;
  const Scenario plan = script_as_planned(timeline);
  sim::TimeUs back_us = 0;
  for (std::size_t i = 0; i < actions.size(); ++i) {
    if (plan.actions[i].when) continue;
    back_us = std::max(back_us, actions[i].at_us - plan.actions[i].at_us);
    actions[i].at_us = plan.actions[i].at_us;
  }
  if (back_us > 0) times = times_of_actions(changed);
  const auto is_punctual = [](const Action& action, const std::optional<sim::TimeUs>& time_us) {
    return !action.skip.empty() || (!action.when && time_us == action.at_us);
  };
  if (std::equal(actions.begin(), actions.end(), times.begin(), is_punctual)) return;

  ActionOrder order(times_of_actions(plan), changed);
  for (int round = 0; round < kMaxPostponements; ++round) {
    const auto position = order.first_overtaker(times);
    if (!position) break;
    order.postpone_from(*position);
    times = times_of_actions(changed);
  }
  sim::TimeUs most_us = 0;
  for (std::size_t i = 0; i < actions.size(); ++i)
    most_us = std::max(most_us, actions[i].at_us - plan.actions[i].at_us);
  if (most_us > 0)
    changed.warnings.push_back("to keep their order, some actions now take place up to " +
                               base::seconds(most_us) + " later");
}

}  // namespace raftarium::lab
