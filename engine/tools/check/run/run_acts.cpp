// Carries out commands: resolves stand-ins, refuses what makes no sense now, and executes the rest.

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "check/record/words.h"
#include "check/run/fit.h"
#include "check/run/run.h"
#include "sim/fields.h"
#include "sim/kept_settings.h"

namespace raftarium::check {

namespace {

using Act = sim::Command::Kind;

constexpr std::size_t kMaxActsOfARun = 5000;  // their scenario must fit into a file

// The states in which a server can take a command. Commands without a row need no server, or take it in any state.
struct Needs {
  Act kind;
  std::initializer_list<Server::State> states;
  const char* otherwise;
};
const Needs kNeeds[] = {
    {Act::Crash,
     {Server::State::Starting, Server::State::Running, Server::State::Paused},
     "is already crashed"},
    {Act::Restart, {Server::State::Crashed}, "is not crashed"},
    {Act::Wipe, {Server::State::Crashed}, "is not crashed"},
    {Act::Pause, {Server::State::Running}, "is not running"},
    {Act::Resume, {Server::State::Paused}, "is not paused"},
    {Act::Timeout, {Server::State::Running}, "is not running"},
    {Act::Jump, {Server::State::Running}, "is not running"},
};

}  // namespace

base::Result<sim::Command> Run::resolve(sim::Command command) {
  const auto first = [&](auto suits) {
    const auto found = std::ranges::find_if(servers_, suits);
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
  auto others = servers_ | std::views::transform(&Server::id) | std::ranges::to<std::vector>();
  for (auto& group : command.groups) {
    for (NodeId& node : group) {
      stand_for(node);
      std::erase(others, node);
    }
  }
  if (!missing.empty())
    return base::Error{base::text(sim::describe(command.kind), ": no server is ", missing)};
  if (command.kind == Act::Partition && command.size > 0 && command.size < others.size()) {
    sim::Stream stream(sim::StreamKind::Partition, static_cast<std::uint64_t>(now_us_));
    sim::Dice dice = randomness_.of_faults(stream);
    command.groups = sim::draw_partition(others, std::exchange(command.size, 0), dice);
  }
  for (auto& group : command.groups) {
    if (std::erase(group, sim::kTheOthers) > 0) group.append_range(others);
    std::ranges::sort(group);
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
  if (recording_.scenario.actions.size() >= kMaxActsOfARun && !recording_.ending_us)
    return refuse(base::text("a run has at most ", kMaxActsOfARun, " actions"));
  std::vector<NodeId> named;
  for (const auto& group : command.groups) named.append_range(group);
  for (const NodeId node : {command.node, command.peer}) {
    if (node != raft::kNone) named.push_back(node);
  }
  for (const NodeId node : named) {
    if (node.value() > servers_.size()) return refuse("there is no server " + sim::name(node));
    if (std::ranges::count(named, node) > 1) return refuse("it names " + server_name(node) + " twice");
  }
  if (command.size > 0) return refuse("expected a size below the number of servers");
  for (const Needs& needs : kNeeds) {
    if (needs.kind == command.kind && !std::ranges::contains(needs.states, server(command.node).state))
      return refuse(server_name(command.node) + " " + needs.otherwise);
  }
  if (command.kind < Act::Drop || command.kind > Act::Deliver) return {};
  if (command.message_type != raft::MessageType::MsgHup)
    return refuse(R"(your program has no message types of etcd; expected "message" or a trigger)");
  const auto packet = network_.packets().find(command.message);
  if (packet == network_.packets().end())
    return refuse(base::text("message ", command.message, " is not in flight between two servers"));
  const bool moves = command.kind == Act::Delay || command.kind == Act::Deliver;
  if (moves && cluster().has("one_network") && network_.waits_at_clog(packet->second, now_us_))
    return refuse(base::text("message ", command.message, " has arrived, and its link is clogged"));
  return {};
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
  if (planned.command.node != sim::kTheCrashed && !resolve(planned.command)) {
    plan_.insert({now_us_ + cluster().tick_us, planned});
    return;
  }
  remark(base::text("actions[", planned.action - 1, "] did not take place: ", done.error().message));
}

void Run::execute(const sim::Command& command) {
  switch (command.kind) {
    case Act::Put:
    case Act::Read:
    case Act::Swap:
      open_request(command);
      return;
    case Act::Load:
      return begin_load(command);
    case Act::Nemesis: {
      const auto dice = [&](sim::Stream& stream) { return randomness_.of_faults(stream); };
      const TimeUs first_us = now_us_ + nemeses_.begin(command.nemesis, dice) - 1;  // see strike()
      return agenda_.add(first_us, sim::Due::Kind::Strike, nemeses_.size() - 1, 0);
    }
    case Act::Crash:
      return stop(at(command.node), command.unsynced);
    case Act::Restart:
      judge_.restarted(recording_.lines.size() - 1, command.node);
      log_judge_.restarted(command.node);
      audit_.restarted(command.node);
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
      const sim::WorldConfig& own = cluster().of(one.id);
      const TimeUs past_timeout_us = std::max(2 * timeout_us(), own.election_max_ticks * own.tick_us);
      if (command.kind == Act::Timeout && setup_.program.hides_log && cluster().has("one_lab_timeout"))
        return advance_until_active(one, 2 * past_timeout_us);
      one.clock.jump(command.kind == Act::Timeout ? past_timeout_us : command.delay_us);
      one.wake_us.reset();
      if (one.runs()) tick(one, {});
      return;
    }
    case Act::SetDisk:
      for (Server& one : servers_) {
        if (command.node == raft::kNone || command.node == one.id)
          one.disk = sim::settings_after(command, one.disk);
      }
      return;
    case Act::Isolate:
    case Act::Cut:
    case Act::Heal:
    case Act::Partition:
    case Act::HealAll:
    case Act::SetLink:
    case Act::Drop:
    case Act::Delay:
    case Act::Duplicate:
    case Act::Deliver:
      return act_on_network(command);
    case Act::Delete:
    case Act::FailDisk:
    case Act::Damage:
    case Act::Transfer:
    case Act::Snapshot:
    case Act::Reconfigure:
    case Act::LeaveJoint:
    case Act::AddServer:
    case Act::RemoveServer:
    case Act::Configure:
    case Act::Decide:
    case Act::TearWrite:
    case Act::DropAll:
    case Act::Heartbeat:
    case Act::CheckQuorum:
    case Act::FinishSync:
    case Act::Retry:
    case Act::AbortTransfer:
    case Act::Operate:
    case Act::SetProcess:
      CHECK(false, "check_fit() must refuse ", sim::describe(command.kind));
  }
}

// A lab solution lives through all the time that its clock skips. One large jump could start two elections, and two
// candidates that a scenario needs in the same term would miss each other.
void Run::advance_until_active(Server& server, TimeUs most_us) {
  const TimeUs step_us = timeout_us() / 4 + 1;
  const std::size_t sent = recording_.sent.size();
  for (; most_us > 0 && recording_.sent.size() == sent && !is_over(); most_us -= step_us) {
    server.clock.jump(step_us);
    server.wake_us.reset();
    tick(server, {});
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

// The commands are recorded as actions, and actions come first in their microsecond. So a strike is drawn one
// microsecond before its time.
void Run::strike(std::size_t number) {
  if (recording_.ending_us) return;
  sim::NemesisView view{cluster(), links()};
  for (const Server& one : servers_) {
    if (one.runs()) view.running.push_back(one.id);
  }
  for (const auto& [id, packet] : network_.packets()) view.messages.push_back(id);
  if (!cluster().has("one_network")) {  // it could pick these too, to no effect
    view.messages.append_range(local_messages_);
    std::ranges::sort(view.messages);
  }
  const sim::Strike strike =
      nemeses_.strike(number, view, [&](sim::Stream& stream) { return randomness_.of_faults(stream); });
  if (strike.next_after_us) agenda_.add(now_us_ + *strike.next_after_us, sim::Due::Kind::Strike, number, 0);
  if (strike.fault) plan_.insert({now_us_ + 1, {*strike.fault}});
  if (strike.undo) plan_.insert({now_us_ + 1 + strike.lasts_us, {*strike.undo}});
}

}  // namespace raftarium::check
