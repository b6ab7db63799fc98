#include "lab/timeline/action_tracker.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "lab/timeline/play.h"

namespace raftarium::lab {

namespace {

using EventKind = sim::Event::Kind;
using Act = sim::Command::Kind;

// Requests to a running member, which may refuse them.
bool is_request_to_member(const sim::Command& command) {
  return command.kind == Act::Reconfigure || command.kind == Act::LeaveJoint;
}

// Whether the event refuses an action. It happens in the same moment as the action.
bool is_refusal(const sim::Event& event) {
  if (event.kind == EventKind::ActRefused) return true;
  return event.kind == EventKind::Raft && (event.raft.kind == raft::Event::Kind::ConfChangeRefused ||
                                           event.raft.kind == raft::Event::Kind::CampaignRefused);
}

std::string reason_of(const sim::World& world, const sim::Event& event) {
  if (event.kind == EventKind::ActRefused) return event.text;
  return world.name(event.node) + " refuses it: " + raft::describe(event.raft.refusal);
}

Act kind_of_action(const Scenario& scenario, std::size_t action) {
  return scenario.actions[action - 1].command.kind;
}

}  // namespace

ActionTracker::ActionTracker(const Scenario& scenario)
    : scenario_(&scenario), actions_(scenario.actions.size()) {}

ActionOutcome ActionTracker::outcome(std::size_t action, const base::Error& why) const {
  return {action, sim::describe(scenario_->actions[action - 1].command, scenario_->cluster.names),
          why.message, why.reason()};
}

void ActionTracker::look(const sim::World& world) {
  std::size_t doing = 0;
  std::string what;  // with the members' names instead of "leader" and the like
  for (const sim::Event& event : world.events()) {
    if (event.kind == EventKind::Acted && event.message_entries > 0) {
      std::erase_if(disk_faults_, [&](const DiskFault& planned) {
        return planned.node == event.node && kind_of_action(*scenario_, planned.action) == Act::TearWrite;
      });
    }
    if (event.action == 0) {
      if (doing == 0 || !is_refusal(event)) continue;
      refused_.push_back({doing, what, reason_of(world, event)});
      doing = 0;
      continue;
    }
    State& state = actions_[event.action - 1];
    if (event.kind == EventKind::Acted) {
      state = State::Done;
      doing = event.action;
      what = event.text;
      if (event.command->kind == Act::FailDisk || event.command->kind == Act::TearWrite)
        plan(event.action, *event.command);
      continue;
    }
    const raft::NodeId node = event.command->node;
    const bool was_asked = is_request_to_member(*event.command) && node != raft::kNone &&
                           node.value() <= world.config().members &&
                           world.process(node) == sim::ProcessState::Running;
    state = was_asked ? State::Done : State::Senseless;
    if (was_asked) {
      refused_.push_back({event.action, sim::describe(*event.command, world.config().names), event.text});
    } else {
      senseless_.try_emplace(event.action, outcome(event.action, event.error()));
    }
  }
}

// A disk keeps one planned fault for each call, and one tear, so a new one replaces it.
void ActionTracker::plan(std::size_t action, const sim::Command& command) {
  std::erase_if(disk_faults_, [&](const DiskFault& earlier) {
    return earlier.node == command.node && earlier.call == command.disk_op &&
           kind_of_action(*scenario_, earlier.action) == command.kind;
  });
  disk_faults_.push_back({action, command.node, command.disk_op});
}

std::string ActionTracker::why_unused(const sim::World& world, std::size_t action) const {
  if (!world.config().has("disk_faults_must_happen")) return {};
  const auto fault = std::ranges::find(disk_faults_, action, &DiskFault::action);
  if (fault == disk_faults_.end()) return {};
  if (kind_of_action(*scenario_, action) == Act::TearWrite) {
    return world.name(fault->node) + (!world.tears_next_write(fault->node) ? " stopped without a torn entry"
                                      : world.sync_ends_us(fault->node)    ? " was still syncing at the end"
                                                                           : " wrote no entry after it");
  }
  const storage::MemoryDisk* disk = world.disk(fault->node);
  if (disk == nullptr || !disk->next_faults().contains(fault->call)) return {};
  const std::string call = storage::describe(fault->call);
  return world.name(fault->node) + "'s disk had no " + call + " after it" +
         (fault->call == storage::DiskOp::Read ? ": a disk is read only when its server starts" : "");
}

std::vector<ActionOutcome> ActionTracker::undone(const sim::World& world,
                                                 const PendingTriggers& triggers) const {
  std::vector<ActionOutcome> undone;
  std::map<std::size_t, std::string> unfinished;
  for (sim::UnfinishedOperation& operation : world.unfinished_operations())
    unfinished[operation.action] = std::move(operation.why);
  for (std::size_t i = 0; i < actions_.size(); ++i) {
    const lab::Action& asked = scenario_->actions[i];
    std::string why;
    if (actions_[i] == State::Done) {
      why = unfinished.contains(i + 1) ? unfinished[i + 1] : why_unused(world, i + 1);
      if (!why.empty()) undone.push_back(outcome(i + 1, {std::move(why)}));
      continue;
    }
    if (actions_[i] == State::Senseless) {
      undone.push_back(senseless_.at(i + 1));
      continue;
    }
    if (!asked.skip.empty()) {
      why = "it is skipped: " + asked.skip;
    } else if (asked.when && triggers.left(i) > 0) {
      why = asked.when->why_not(triggers.left(i));
    } else if (asked.step) {
      why = "there was nothing to apply it to at that step";
    } else if (const auto status = world.check(asked.command); !status) {
      ActionOutcome& waited = undone.emplace_back(outcome(i + 1, status.error()));
      for (std::string* words : {&waited.why, &waited.plain_why})
        *words = "it waited until the end: " + *words;
      continue;
    } else {
      why = "it is due after the end at " + base::seconds(world.now_us());
    }
    undone.push_back(outcome(i + 1, {std::move(why)}));
  }
  return undone;
}

}  // namespace raftarium::lab
