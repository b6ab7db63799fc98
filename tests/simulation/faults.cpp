// The faults of a run, and the checks that nothing is left of them.

#include <algorithm>
#include <string>

#include "base/text.h"
#include "simulation/run.h"
#include "storage/snapshot_store.h"

namespace raftarium::simulation {

void Run::partition() {
  const std::uint32_t sides = dice.coin() ? dice.next() : 1U << any_host().value();
  cuts_.clear();
  for (const Host& from : hosts_) {
    for (const Host& to : hosts_) {
      if (((sides >> from.id.value() ^ sides >> to.id.value()) & 1U) != 0) cuts_.emplace(from.id, to.id);
    }
  }
}

void Run::cut_link() {
  const raft::NodeId from = any_host();
  cuts_.emplace(from, any_host());
}

void Run::heal() { cuts_.clear(); }

void Run::crash() {
  if (Host* host = any_running(); host != nullptr)
    host->process->end(dice.one_of({Ending::Killed, Ending::PowerFailure}));
}

void Run::crash_all() {
  for (Host& host : hosts_) {
    if (host.runs()) host.process->end(Ending::PowerFailure);
  }
}

// The host may be down, so this also strikes in the middle of a start.
void Run::plan_power_failure() { host(any_host()).calls_to_power_failure = 1 + dice.magnitude(100); }

void Run::fill_disk() {
  Host& drawn = host(any_host());
  drawn.capacity = drawn.used_bytes() + dice.magnitude(8000);
}

void Run::make_room() {
  for (Host& host : hosts_) {
    if (dice.coin()) host.capacity = raft::kNoLimit;
  }
}

void Run::fail_disk_call() {
  using Op = storage::DiskOp;
  const Op op = dice.one_of({Op::Write, Op::Sync, Op::Sync, Op::Create, Op::Rename, Op::SyncDirectory,
                             Op::Open, Op::Read, Op::List, Op::Truncate, Op::Preallocate});
  host(any_host()).disk.fail_next(op, {storage::DiskFault::Error});
}

void Run::pause() {
  referee.checkers.clocks_disagree();
  if (Host* host = any_running(); host != nullptr)
    host->paused_until = scheduler.now() + dice.magnitude(30 * kTick);
}

void Run::call_anything() {
  if (Host* host = any_running(); host != nullptr)
    host->process->call([&] { host->process->call_anything(); });
}

// A member joins within a few steps, so faults would hardly ever strike there by chance. This aims some at them.
void Run::disturb_joining(const Process& process, const member::Output& output) {
  if (!output.configurations.empty() && dice.one_in(climate_.cut_short_one_in)) {
    scheduler.after(0, [this] {
      if (is_calm_) return;
      partition();
      write_many();
    });
  }
  const raft::RawNode& node = process.state().node();
  const auto appends = [](const raft::Event& event) {
    return event.kind == raft::Event::Kind::EntriesAppended;
  };
  if (node.match(node.id()) || std::ranges::none_of(output.events, appends)) return;
  is_cut_short_ = dice.one_in(climate_.cut_short_one_in);
  if (!is_cut_short_) return;
  if (setup_.crashes) process.host().calls_to_power_failure = dice.below(6);
  scheduler.after(0, [this] { lose_leader(); });
}

// A member may wait for room for days, so it must not grow while the cluster is idle.
void Run::check_full_disks() {
  constexpr std::uint64_t kMaxGrowth = 1000;  // bytes
  const auto full = std::ranges::find_if(
      hosts_, [](const Host& host) { return host.runs() && host.process->waits_for_room(); });
  if (full == hosts_.end() || !dice.one_in(4)) return;
  heal();
  const std::shared_ptr<Process> process = full->process;
  // Late messages can still bring it entries, so only steady growth counts.
  int rounds = 0;
  for (; rounds < 6; ++rounds) {
    const std::uint64_t before = process->memory_bytes();
    scheduler.run_for(10 * setup_.election_timeout);
    if (process->memory_bytes() <= before + kMaxGrowth) return;
    // The guide has such a leader hand over. If it cannot commit, it holds each repetition of a read.
    if (process->state().node().role() == raft::Role::Leader) return;
  }
  referee.fail(full->id, "keeps growing while its disk is full");
}

void Run::check_at_rest(const Host& host) {
  constexpr int kFilesAtRest = 2;  // the last segment and the vote file
  const auto is_temporary = [](const std::string& name) {
    return name.ends_with(storage::kTemporarySuffix);
  };
  wait_until(host.id, "remove its temporary files", [&] {
    const std::vector<std::string> names = host.disk.names();
    return !host.runs() || std::ranges::none_of(names, is_temporary);
  });
  wait_until(host.id, "close its files",
             [&] { return !host.runs() || host.process->open_files() <= kFilesAtRest; });
  if (!host.runs()) return;
  host.process->check_machine();
  check_snapshots(host);
}

void Run::check_snapshots(const Host& host) {
  constexpr std::size_t kMaxOutdated =
      5;  // a transfer that comes too late leaves a file until the next snapshot
  wait_until(host.id, "remove its old snapshots", [&] {
    const std::vector<storage::Mark> files = storage::list_snapshots(host.disk.names());
    return !host.runs() || files.size() <= kMaxOutdated + 2;
  });
  wait_until(host.id, "make a snapshot for a new member",
             [&] { return !host.runs() || !snapshot_lacks_member(host); });
}

bool Run::snapshot_lacks_member(const Host& host) const {
  const sim::MemberState state = host.process->state();
  const raft::Snapshot& snapshot = *state.storage().snapshot().snapshot;
  if (snapshot.index == setup_.first->index) return false;  // the log is complete
  const raft::ConfState members = state.node().conf_state();
  return std::ranges::any_of(hosts_, [&](const Host& other) {
    return members.has(other.id) && !snapshot.conf_state.has(other.id);
  });
}

}  // namespace raftarium::simulation
