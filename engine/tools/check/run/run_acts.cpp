// Carries out commands: resolves stand-ins, refuses what makes no sense now, and executes the rest.

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "check/record/words.h"
#include "check/run/fit.h"
#include "check/run/run.h"
#include "sim/fields.h"

namespace raftarium::check {

namespace {

using Act = sim::Command::Kind;

constexpr std::size_t kMostActsOfARun = 5000;  // their scenario must fit into a file

// The states in which a server can take a command. Commands without a row need no server, or take it in any state.
struct Needs {
  Act kind;
  std::initializer_list<Server::State> states;
  const char* otherwise;
};
const Needs kNeeds[] = {
    {Act::Crash,
     {Server::State::Starting, Server::State::Running, Server::State::Paused},
     "is crashed already"},
    {Act::Restart, {Server::State::Crashed}, "is not crashed"},
    {Act::Wipe, {Server::State::Crashed}, "is not crashed"},
    {Act::Pause, {Server::State::Running}, "does not run"},
    {Act::Resume, {Server::State::Paused}, "is not paused"},
    {Act::Timeout, {Server::State::Running}, "does not run"},
    {Act::Jump, {Server::State::Running}, "does not run"},
};

}  // namespace

base::Result<sim::Command> Run::resolve(sim::Command command) {
  const auto first = [&](auto suits) {
    const auto found = std::find_if(servers_.begin(), servers_.end(), suits);
    return found == servers_.end() ? raft::kNone : found->id;
  };
  const NodeId the_leader = leader();
  const NodeId a_follower = first(
      [&](const Server& one) { return one.runs() && one.id != the_leader && the_leader != raft::kNone; });
  const NodeId the_crashed = first([](const Server& one) { return one.state == Server::State::Crashed; });
  std::string missing;
  const auto stand_for = [&](NodeId& node) {
    if (node != sim::kTheLeader && node != sim::kAFollower && node != sim::kTheCrashed) return;
    const NodeId real = node == sim::kTheLeader   ? the_leader
                        : node == sim::kAFollower ? a_follower
                                                  : the_crashed;
    if (real == raft::kNone) missing = sim::name(node);
    node = real;
  };
  stand_for(command.node);
  stand_for(command.peer);
  std::vector<NodeId> others;
  for (const Server& one : servers_) others.push_back(one.id);
  for (auto& group : command.groups) {
    for (NodeId& node : group) {
      stand_for(node);
      std::erase(others, node);
    }
  }
  if (!missing.empty())
    return base::Error{base::text(sim::describe(command.kind), ": no server is ", missing)};
  if (command.kind == Act::Partition && command.size > 0 && command.size < others.size()) {
    command.groups = {{}, {sim::kTheOthers}};
    for (; command.size > 0; --command.size) {
      const auto chosen = others.begin() + fault_chance_.below(static_cast<std::uint32_t>(others.size()));
      command.groups.front().push_back(*chosen);
      others.erase(chosen);
    }
  }
  for (auto& group : command.groups) {
    if (std::erase(group, sim::kTheOthers) > 0) group.insert(group.end(), others.begin(), others.end());
    std::sort(group.begin(), group.end());
  }
  std::erase(command.groups, std::vector<NodeId>());
  return command;
}

base::Status Run::check(const sim::Command& command) const {
  const auto refuse = [&](const std::string& why) {
    return base::Error{base::text(sim::describe(command.kind), ": ", why)};
  };
  if (auto fit = check_fit(command, recording_.real_time); !fit) return fit;
  if (auto fields = sim::check_fields(command); !fields) return refuse(fields.error().message);
  if (recording_.scenario.actions.size() >= kMostActsOfARun && !recording_.ending_us)
    return refuse(base::text("a run has at most ", kMostActsOfARun, " actions"));
  std::vector<NodeId> named;
  for (const auto& group : command.groups) named.insert(named.end(), group.begin(), group.end());
  for (const NodeId node : {command.node, command.peer}) {
    if (node != raft::kNone) named.push_back(node);
  }
  for (const NodeId node : named) {
    if (node.value() > servers_.size()) return refuse("there is no server " + sim::name(node));
    if (std::count(named.begin(), named.end(), node) > 1)
      return refuse("it names " + server_name(node) + " twice");
  }
  if (command.size > 0) return refuse("expected a size below the number of servers");
  for (const Needs& needs : kNeeds) {
    if (needs.kind == command.kind &&
        std::count(needs.states.begin(), needs.states.end(), server(command.node).state) == 0)
      return refuse(server_name(command.node) + " " + needs.otherwise);
  }
  if (command.kind < Act::Drop || command.kind > Act::Deliver) return {};
  const auto flight = flights_.find(command.message);
  if (flight != flights_.end() && flight->second.from != raft::kNone && flight->second.to != raft::kNone &&
      flight->second.from != flight->second.to)
    return {};
  return refuse(base::text("message ", command.message, " is not on its way between two servers"));
}

base::Status Run::act(const sim::Command& command) {
  if (is_over()) return base::Error{"the run is over"};
  const auto resolved = resolve(command);
  if (!resolved) return resolved.error();
  if (auto status = check(*resolved); !status) return status;
  if (resolved->kind != Act::Nemesis) {  // its strikes are recorded instead
    recording_.scenario.actions.push_back({*resolved, now_us_, std::nullopt, std::nullopt});
    add({Line::Kind::Act, 0, recording_.scenario.actions.size() - 1});
  }
  execute(*resolved);
  return {};
}

void Run::carry_out(const Planned& planned) {
  const base::Status done = act(planned.command);
  if (done && planned.action != 0) played_.effective.push_back(planned.action);
  if (done || planned.action == 0) return;
  // A stand-in for the leader or a follower waits for a leader.
  if (planned.command.node != sim::kTheCrashed && !resolve(planned.command))
    return void(plan_.insert({now_us_ + cluster().tick_us, planned}));
  remark(base::text("actions[", planned.action - 1, "] did not take place: ", done.error().message));
}

void Run::execute(const sim::Command& command) {
  switch (command.kind) {
    case Act::Put:
    case Act::Read:
    case Act::Swap:
      return void(open_request(command));
    case Act::Load:
      return begin_load(command);
    case Act::Nemesis:
      nemeses_.push_back(command.nemesis);
      return agenda_.add(now_us_ + sim::exponential(fault_chance_, command.nemesis.between_us),
                         sim::Due::Kind::Strike, nemeses_.size() - 1, 0);
    case Act::Crash:
      return stop(at(command.node), command.unsynced);
    case Act::Restart:
      judge_.restarted(recording_.lines.size() - 1, command.node);
      start(at(command.node));
      if (!recording_.real_time) return await_start(at(command.node));
      return agenda_.add(now_us_ + setup_.program.answer_seconds * 1'000'000, sim::Due::Kind::Turn,
                         command.node.value(), server(command.node).life);
    case Act::Wipe: {
      std::error_code ignored;
      std::filesystem::remove_all(folder_of(server(command.node)), ignored);
      at(command.node).saved.clear();
      at(command.node).saved_bytes = 0;
      return judge_.wiped(command.node);
    }
    case Act::Pause:
    case Act::Resume: {
      Server& one = at(command.node);
      one.state = command.kind == Act::Pause ? Server::State::Paused : Server::State::Running;
      if (recording_.real_time) one.process->set_paused(!one.runs());
      for (const std::uint64_t message : std::exchange(one.held, {})) give(one, message);
      if (one.runs() && !recording_.real_time && !is_over()) tick(one, {});
      return;
    }
    case Act::Timeout:
    case Act::Jump:
    case Act::Drift: {
      Server& one = at(command.node);
      if (command.kind == Act::Drift) one.clock.set_drift(now_us_, command.drift_ppm);
      one.clock.jump(command.kind == Act::Timeout ? 2 * timeout_us() : command.delay_us);
      one.wake_us.reset();
      if (one.runs()) tick(one, {});
      return;
    }
    case Act::SetDisk:
      for (Server& one : servers_) {
        if (command.node == raft::kNone || command.node == one.id) one.disk = command.disk;
      }
      return;
    case Act::Drop:
      return lose(command.message, sim::describe(sim::LossReason::TakenOff));
    case Act::Delay:
      return reschedule(command.message,
                        std::max(flights_.at(command.message).due_us, now_us_) + command.delay_us);
    case Act::Deliver:
      return reschedule(command.message, now_us_);
    case Act::Duplicate:
      return launch(recording_.message(command.message));
    default:  // check_fit() has left only the commands for links
      return change_network(command);
  }
}

void Run::pull_triggers(const Line& line) {
  const auto event = event_of(recording_, line);
  for (Waiting& one : waiting_) {
    if (!event || one.left == 0 || !one.action.when->matches(*event) || --one.left > 0) continue;
    Planned planned{one.action.command, one.number};
    if (planned.command.message == 0 && planned.command.kind >= Act::Drop &&
        planned.command.kind <= Act::Deliver)
      planned.command.message = event->message_id;
    plan_.insert({now_us_ + std::max<TimeUs>(one.action.at_us, 1), std::move(planned)});
  }
}

// The faults of assets/docs/authors/scenario_format.md, "Nemesis".
void Run::strike(std::size_t number) {
  using Fault = sim::NemesisFault;
  sim::Nemesis& nemesis = nemeses_[number];
  if (recording_.ending_us || nemesis.strikes == 0 || nemesis.faults.empty()) return;
  --nemesis.strikes;
  agenda_.add(now_us_ + 1 + sim::exponential(fault_chance_, nemesis.between_us), sim::Due::Kind::Strike,
              number, 0);
  const auto below = [&](std::size_t bound) {
    return fault_chance_.below(static_cast<std::uint32_t>(std::max<std::size_t>(bound, 1)));
  };
  const Fault fault = nemesis.faults[below(nemesis.faults.size())];
  const TimeUs lasts_us = 1 + sim::exponential(fault_chance_, nemesis.lasts_us);
  const NodeId node(1 + below(servers_.size()));
  const NodeId peer((node.value() + below(servers_.size() - 1)) % servers_.size() + 1);
  const auto plan = [&](sim::Command does, std::optional<sim::Command> undoes) {
    plan_.insert({now_us_ + 1, {std::move(does)}});
    if (undoes) plan_.insert({now_us_ + 1 + lasts_us, {std::move(*undoes)}});
  };
  const auto running =
      std::count_if(servers_.begin(), servers_.end(), [](const Server& s) { return s.runs(); });
  const bool may_stop = server(node).runs() && std::cmp_greater(running, servers_.size() / 2 + 1);
  const sim::Command heal{.kind = Act::Heal, .node = node, .peer = peer};
  if (fault == Fault::Crash && may_stop) {
    plan({.kind = Act::Crash, .node = node, .unsynced = static_cast<member::Unsynced>(below(3))},
         {{.kind = Act::Restart, .node = node}});
  } else if (fault == Fault::Pause && may_stop) {
    plan({.kind = Act::Pause, .node = node}, {{.kind = Act::Resume, .node = node}});
  } else if (fault == Fault::Partition) {
    plan({.kind = Act::Partition, .size = 1 + below(servers_.size() - 1)}, {{.kind = Act::HealAll}});
  } else if (fault == Fault::Cut) {
    plan({.kind = Act::Cut, .node = node, .peer = peer}, heal);
  } else if (fault == Fault::Clog) {
    sim::Command clog{.kind = Act::SetLink, .node = node, .peer = peer};
    clog.link = static_cast<const sim::LinkSettings&>(network_.link(node, peer));
    clog.link.clogged = true;
    plan(clog, heal);
  } else if (fault == Fault::Delay && !flights_.empty()) {
    plan({.kind = Act::Delay,
          .message = std::next(flights_.begin(), below(flights_.size()))->first,
          .delay_us = lasts_us},
         std::nullopt);
  } else if (fault == Fault::Drift) {
    plan({.kind = Act::Drift, .node = node, .drift_ppm = fault_chance_.between(-200'000, 200'000)},
         {{.kind = Act::Drift, .node = node}});
  } else if (fault == Fault::Jump) {
    plan({.kind = Act::Jump, .node = node, .delay_us = fault_chance_.between(1, timeout_us())},
         std::nullopt);
  }
}

}  // namespace raftarium::check
