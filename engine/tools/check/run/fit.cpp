#include "check/run/fit.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"

namespace raftarium::check {

namespace {

using sim::Command;

constexpr const char* kByHand = "a program's timers, clients and network cannot be operated by hand";

// Why a program can take no action of this kind, or null if it can.
const char* misfit_of_kind(Command::Kind kind) {
  using Kind = Command::Kind;
  switch (kind) {
    case Kind::Delete:
      return "the workload lin-kv has only read, write and cas";
    case Kind::FailDisk:
    case Kind::Damage:
    case Kind::TearWrite:
      return "a program's files cannot be corrupted byte by byte";
    case Kind::Transfer:
    case Kind::Snapshot:
    case Kind::Reconfigure:
    case Kind::LeaveJoint:
      return "the protocol has no message that asks a program for this";
    case Kind::AddServer:
    case Kind::RemoveServer:
      return "a program's cluster always has the same servers";
    case Kind::Configure:
      return "a program has its own settings";
    case Kind::Decide:
      return "a program makes its own decisions";
    case Kind::DropAll:
    case Kind::Heartbeat:
    case Kind::CheckQuorum:
    case Kind::FinishSync:
    case Kind::Retry:
    case Kind::AbortTransfer:
    case Kind::Operate:
      return kByHand;
    case Kind::SetProcess:
      return "a program has its own speed; use pause or drift";
    case Kind::Put:
    case Kind::Read:
    case Kind::Swap:
    case Kind::Load:
    case Kind::Crash:
    case Kind::Restart:
    case Kind::Pause:
    case Kind::Resume:
    case Kind::Isolate:
    case Kind::Cut:
    case Kind::Heal:
    case Kind::Partition:
    case Kind::HealAll:
    case Kind::Nemesis:
    case Kind::Timeout:
    case Kind::SetLink:
    case Kind::Drop:
    case Kind::Delay:
    case Kind::Duplicate:
    case Kind::Deliver:
    case Kind::Drift:
    case Kind::Jump:
    case Kind::Wipe:
    case Kind::SetDisk:
      break;
  }
  return nullptr;
}

struct CommandMisfit {
  bool (*applies)(const Command&);
  const char* why;
  bool in_real_time_only = false;
};

template <Command::Kind... Kinds>
bool is_any(const Command& command) {
  return ((command.kind == Kinds) || ...);
}

bool has_disk_faults(const Command& command) {
  return command.disk != sim::DiskSettings{command.disk.sync_min_us, command.disk.sync_mean_us};
}

bool moves_clocks(const Command& command) {
  const auto moves = [](sim::NemesisFault fault) {
    return fault == sim::NemesisFault::Drift || fault == sim::NemesisFault::Jump;
  };
  return is_any<Command::Kind::Timeout, Command::Kind::Drift, Command::Kind::Jump>(command) ||
         std::ranges::any_of(command.nemesis.faults, moves);
}

constexpr CommandMisfit kCommandMisfits[] = {
    {sim::is_move, kByHand},
    {has_disk_faults, "a program's disk has only sync_min_us and sync_mean_us"},
    {[](const Command& command) { return !command.fence.empty(); }, "the workload lin-kv has no fence"},
    {[](const Command& command) { return command.mode != member::ReadMode::Linearizable; },
     "the workload lin-kv has only linearizable reads"},
    {[](const Command& command) { return command.force_new_cluster || command.joins; },
     "a program's cluster always has the same servers"},
    {moves_clocks, "a program in real time has the real clock", true},
};

struct ClusterMisfit {
  bool (*applies)(const sim::WorldConfig&);
  const char* what;
};
constexpr ClusterMisfit kClusterMisfits[] = {
    {[](const sim::WorldConfig& c) { return c.bugs.any(); },
     "bugs: they are switches of Raftarium's engine"},
    {[](const sim::WorldConfig& c) { return !c.logs.empty(); }, "logs: a program begins with an empty log"},
    {[](const sim::WorldConfig& c) {
       return !c.terms.empty() || (!c.no_op_entry && c.base_dialect == sim::BaseDialect::Etcd);
     },
     "terms, no_op_entry: a program decides these itself"},
    {[](const sim::WorldConfig& c) { return !c.learners.empty() || !c.spares.empty(); },
     "learners, spares: all servers of a program vote"},
    {[](const sim::WorldConfig& c) { return c.step_us > 0 || c.stall_per_million > 0; },
     "step_us, stall_per_million: a program has its own speed"},
};

bool can_be_seen(lab::Trigger::Kind kind) {
  using Kind = lab::Trigger::Kind;
  constexpr Kind kSeen[] = {Kind::LeaderElected,    Kind::CandidateStood,   Kind::Committed,
                            Kind::SnapshotSent,     Kind::SnapshotRestored, Kind::MessageSent,
                            Kind::MessageDelivered, Kind::MessageLost,      Kind::RequestDone,
                            Kind::Crashed,          Kind::Restarted};
  return std::ranges::contains(kSeen, kind);
}

}  // namespace

base::Status check_fit(const Command& command, bool real_time) {
  if (const char* why = misfit_of_kind(command.kind))
    return base::Error{base::text(sim::describe(command.kind), ": ", why)};
  for (const CommandMisfit& misfit : kCommandMisfits) {
    if ((real_time || !misfit.in_real_time_only) && misfit.applies(command))
      return base::Error{base::text(sim::describe(command.kind), ": ", misfit.why)};
  }
  return {};
}

base::Status check_fit(const lab::Scenario& scenario, bool real_time) {
  constexpr std::size_t kMaxListed = 20;
  std::vector<std::string> misfits;
  if (scenario.end_us() > kMaxRunUs)
    misfits.push_back(
        base::text("duration_ms: expected at most ", kMaxRunUs / 1000, ", got ", scenario.end_us() / 1000));
  for (const ClusterMisfit& misfit : kClusterMisfits) {
    if (misfit.applies(scenario.cluster)) misfits.push_back(base::text("cluster.", misfit.what));
  }
  for (std::size_t i = 0; i < scenario.actions.size() && misfits.size() < kMaxListed; ++i) {
    const lab::Action& action = scenario.actions[i];
    if (const auto fit = check_fit(action.command, real_time); !fit)
      misfits.push_back(base::text("actions[", i, "]: ", fit.error().message));
    if (action.when && !can_be_seen(action.when->kind))
      misfits.push_back(base::text("actions[", i,
                                   "].when: a program does not show this; expected an election, "
                                   "a commit, a snapshot, a message, a request, a crash or a restart"));
  }
  std::string all;
  for (const std::string& misfit : misfits)
    all += base::text(all.empty() ? "" : "\n", scenario.name, ": ", misfit);
  return all.empty() ? base::Status() : base::Error{all};
}

}  // namespace raftarium::check
