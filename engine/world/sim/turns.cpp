// Processes that wait for their disk or for their turn.
//
// A slow process does one thing at a time, in order of arrival, and each takes time. An item (a message, a tick, a
// request, the end of a sync) takes effect when its turn ends.
//
// Only ticks are lost by waiting: a tick is dropped while the previous one still waits. This bounds the queue:
// messages count as in flight, and requests that find a full queue get no answer.

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/check.h"
#include "sim/world.h"

namespace raftarium::sim {

using raft::NodeId;

namespace {

// Whether the log ends with an entry that is not durable. It may replace another one, so its index does not tell. A
// snapshot from the leader is not an entry.
bool has_unsynced_entry(const member::Member& member) {
  const raft::Index last = member.node().last_index();
  return last >= member.node().first_index() &&
         (last > member.storage().last_index() ||
          member.node().term_of(last).term != member.storage().term(last).term);
}

}  // namespace

// Disks. Most members continue while their disk syncs, and finish what depended on the sync when it ends. A member
// with blocking storage does nothing until then, and arriving work queues up.
//
// It then commits that work as a group, like one Ready of etcd's server: it takes every item, and syncs once. A leader
// sends its messages before that sync, and a follower after it.

void World::run(Replica& r, member::Output& output) {
  constexpr std::size_t kBacklog = 32;            // more than the replies to a single write
  constexpr TimeUs kShortestTornSyncUs = 50'000;  // long enough to be watched
  r.member().pump(output);
  while (r.member().wants_sync() && r.group_left == 0) {
    const storage::Wal::SyncTicket ticket = r.member().begin_sync();
    const bool is_torn = r.tears_next_write && has_unsynced_entry(r.member());
    const TimeUs disk_us = draw_sync_us(r, r.streams.sync);
    if (disk_us > 0) faults_.add(Fault::SlowSync);
    const TimeUs wait_us = std::max(disk_us, is_torn ? kShortestTornSyncUs : 0);
    if (r.blocks && r.waiting.size() >= kBacklog)
      checkers_.hit(KnownBug::NoGroupCommit, r.member().id(), now_us_);
    r.sync = {ticket, now_us_ + wait_us, is_torn};
    if (wait_us > 0) {
      r.blocks = config_.of(r.member().id()).blocking_storage;
      r.takes_turns = r.takes_turns || r.blocks;
      return push(r.sync->ends_us, Due::Kind::Sync, r.member().id().value(), r.start);
    }
    finish_sync(r);
    r.member().pump(output);
  }
}

void World::finish_sync(Replica& r) {
  const storage::Wal::SyncTicket ticket = r.sync->ticket;
  r.sync.reset();
  r.member().finish_sync(ticket, r.machine.disk().sync(ticket.file));
}

void World::on_sync(const Due& due) {
  Replica& r = replica(NodeId(due.subject));
  if (r.start != due.number || r.process == ProcessState::Crashed || !r.sync) return;
  if (r.process == ProcessState::Paused) return;  // resume() handles it
  if (r.sync->ends_us > now_us_) return;          // this is a newer sync
  if (r.sync->is_torn)
    return execute(
        {.kind = Command::Kind::Crash, .node = r.member().id(), .unsynced = member::Unsynced::Torn}, 0);
  if (r.takes_turns && !r.blocks) return wait_turn(r, due);
  sync_ended(r);
  if (r.blocks && r.process == ProcessState::Running) go_on(r);
}

void World::sync_ended(Replica& r) {
  finish_sync(r);
  send_unsent(r);
  if (r.blocks && config_.has("group_commit")) r.group_left = r.waiting.size();
  pump(r);
}

// Votes and acknowledgements wait for their sync anyway.
void World::hold_until_synced(Replica& r, std::vector<raft::Message>& messages) {
  constexpr raft::MessageTypes kHeld{raft::MessageType::MsgProp, raft::MessageType::MsgReadIndex,
                                     raft::MessageType::MsgHeartbeatResp};
  const auto is_held = [&](const raft::Message& message) { return kHeld.contains(message.type); };
  std::copy_if(messages.begin(), messages.end(), std::back_inserter(r.unsent), is_held);
  std::erase_if(messages, is_held);
}

void World::send_unsent(Replica& r) {
  for (raft::Message& message : r.unsent) traffic_.send(*this, std::move(message));
  r.unsent.clear();
}

void World::end_group(Replica& r) {
  r.group_left = 0;
  if (r.member().wants_sync()) pump(r);
  if (!r.sync) send_unsent(r);
}

// Turns.

void World::use_process(Replica& r, const ProcessSettings& settings) {
  r.pace = settings;
  r.takes_turns = settings.is_slow() || !r.waiting.empty() || r.waits_for_disk();
  // Current and queued work continues at the new pace.
  if (!r.waiting.empty() && r.process == ProcessState::Running) begin_turn(r);
}

void World::wait_turn(Replica& r, const Due& due) {
  const auto most = static_cast<std::size_t>(config_.max_messages_in_flight);
  if (due.kind == Due::Kind::Ask && r.waiting.size() >= most) return;  // the client will time out
  r.waiting.push_back(due);
  if (r.waiting.size() == 1) begin_turn(r);
}

void World::begin_turn(Replica& r) {
  if (r.waits_for_disk()) return;  // on_sync() continues
  TimeUs takes_us = r.pace.step_us;
  if (random(r.streams.process).chance(r.pace.stall_per_million)) takes_us += r.pace.stall_us;
  if (takes_us > 0) faults_.add(Fault::Slowed);
  push(now_us_ + takes_us, Due::Kind::Turn, r.member().id().value(), ++r.turn);
}

void World::on_turn(const Due& due) {
  Replica& r = replica(raft::NodeId(due.subject));
  if (r.turn != due.number || r.process != ProcessState::Running || r.waits_for_disk()) return;
  const Due first = r.waiting.front();
  r.waiting.erase(r.waiting.begin());
  take_turn(r, first);
  if (r.group_left > 0 && --r.group_left == 0) end_group(r);
  go_on(r);
}

void World::go_on(Replica& r) {
  if (!r.waiting.empty()) return begin_turn(r);
  r.takes_turns = r.pace.is_slow() || r.waits_for_disk();
}

void World::take_turn(Replica& r, const Due& due) {
  switch (due.kind) {
    case Due::Kind::Tick:
      if (r.life != due.number) return;
      // The clock keeps its phase and skips the missed ticks.
      if (!r.stands_still()) {
        const TimeUs late_us = now_us_ - due.time_us;
        const TimeUs periods = std::max<TimeUs>(1, (late_us + r.tick_period_us - 1) / r.tick_period_us);
        schedule_tick(r, periods * r.tick_period_us - late_us);
      }
      (void)tick(r);
      return;
    case Due::Kind::Delivery:
      return hand_over(due.subject);
    case Due::Kind::Ask:
      // The client may have given up in the meantime.
      if (clients_.arrived(due) != nullptr) take_request(r, due);
      return;
    case Due::Kind::Sync:
      // After a pause, the end of a sync may be reported twice. The second report must not finish the next sync.
      if (r.sync && r.start == due.number && r.sync->ends_us <= now_us_ && !r.sync->is_torn) sync_ended(r);
      return;
    case Due::Kind::Report:
      return report(r, due);
    default:
      CHECK(false, "nothing else waits for a process");
  }
}

void World::go_on_with_turns(Replica& r) {
  // Ticks and syncs are reported again after the pause.
  const auto again = [](const Due& due) {
    return due.kind == Due::Kind::Tick || due.kind == Due::Kind::Sync;
  };
  ++r.turn;
  r.waiting.erase(std::remove_if(r.waiting.begin(), r.waiting.end(), again), r.waiting.end());
  r.group_left = std::min(r.group_left, r.waiting.size());
  if (r.group_left == 0 && !r.sync) send_unsent(r);
  use_process(r, r.pace);
}

// Queued work is lost with the process.
void World::drop_turns(Replica& r) {
  ++r.turn;
  const std::vector<Due> waiting = std::move(r.waiting);
  r.waiting.clear();
  r.unsent.clear();
  r.group_left = 0;
  r.takes_turns = r.pace.is_slow();
  for (const Due& due : waiting) {
    if (due.kind == Due::Kind::Delivery) hand_over(due.subject);
  }
}

bool World::waits_for_turn(const Flight& flight) const {
  const auto& waiting = replica(flight.message.to).waiting;
  return std::any_of(waiting.begin(), waiting.end(), [&](const Due& due) {
    return due.kind == Due::Kind::Delivery && due.subject == flight.id;
  });
}

TimeUs World::tick_period_us(raft::NodeId node) const {
  const Replica& r = replica(node);
  const TimeUs period_us = r.tick_period_us;
  return std::max<TimeUs>(1, (r.pace.step_us + period_us - 1) / period_us) * period_us;
}

}  // namespace raftarium::sim
