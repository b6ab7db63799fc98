#include "viz/actions/offers.h"

#include <algorithm>
#include <array>

#include "storage/wal_format.h"
#include "viz/actions/acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/waiting.h"

namespace raftarium::viz {
namespace {

using sim::Command;
using CommandKind = sim::Command::Kind;

constexpr std::int64_t kSlowSyncUs = 200'000;
constexpr std::int64_t kFarUs = 100'000;  // latency of a slow link
constexpr std::int64_t kNearUs = 10'000;
constexpr std::uint32_t kSometimes = 300'000;  // per million
constexpr std::uint32_t kSeldom = 50'000;
constexpr std::int64_t kHeldUpUs = 300'000;
constexpr std::int64_t kJumpUs = 1'000'000;
constexpr std::int64_t kHalfPpm = 500'000;
constexpr std::int64_t kStormUs = 5'000;
constexpr sim::ProcessSettings kSlowProcess{.step_us = 10'000};
constexpr sim::ProcessSettings kStallingProcess{.stall_per_million = 20'000, .stall_us = 400'000};

Command crash(raft::NodeId node, member::Unsynced unsynced) {
  Command command = about(CommandKind::Crash, node);
  command.unsynced = unsynced;
  return command;
}

Command fail_next(raft::NodeId node, storage::DiskOp op) {
  Command command = about(CommandKind::FailDisk, node);
  command.disk_op = op;
  command.disk_fault = storage::DiskFault::Error;
  return command;
}

Command with_disk(const MemberView& member, const sim::DiskSettings& disk) {
  Command command = about(CommandKind::SetDisk, member.id);
  command.disk = disk;
  return command;
}

Command drift(raft::NodeId node, std::int64_t ppm) {
  Command command = about(CommandKind::Drift, node);
  command.drift_ppm = ppm;
  return command;
}

}  // namespace

std::vector<Offer> disk_offers(const MemberView& member) {
  std::vector<Offer> offers;
  sim::DiskSettings disk = member.disk;
  const bool slow = disk.sync_min_us + disk.sync_mean_us > 0;
  disk.sync_min_us = slow ? 0 : kSlowSyncUs;
  disk.sync_mean_us = 0;
  offers.push_back({"disk.slow", slow ? "Fast fsync" : "Slow fsync",
                    slow ? text::kQuickDisk : text::kSlowDisk, with_disk(member, disk)});
  disk = member.disk;
  disk.full = !disk.full;
  offers.push_back({"disk.full", disk.full ? "Disk full" : "Free space",
                    disk.full ? text::kFullDisk : text::kFreeDisk, with_disk(member, disk)});
  disk = member.disk;
  disk.syncs_lie = !disk.syncs_lie;
  offers.push_back({"disk.lie", disk.syncs_lie ? "fsync lies" : "Honest fsync",
                    disk.syncs_lie ? text::kLyingDisk : text::kHonestDisk, with_disk(member, disk)});
  disk = member.disk;
  const bool steady = disk.short_write_per_million == 0;
  disk.short_write_per_million = disk.no_space_per_million = disk.read_error_per_million =
      disk.lying_sync_per_million = steady ? kSeldom : 0;
  offers.push_back({"disk.flaky", steady ? "Flaky disk" : "Reliable disk",
                    steady ? text::kFlakyDisk : text::kSteadyDisk, with_disk(member, disk)});
  Command damage = about(CommandKind::Damage, member.id);
  damage.file = "00000001.wal";
  damage.offset = storage::kRecordHeaderBytes;
  offers.push_back(
      {"disk.set", "Disk settings …", text::kSetDisk, with_disk(member, member.disk), false, true});
  offers.push_back({"disk.damage_at", "Corrupt a file …", text::kDamageAt, damage, true, true});
  if (member.process == Process::Crashed) {
    offers.push_back({"disk.wipe", "Replace disk", text::kWipe, about(CommandKind::Wipe, member.id), true});
    return offers;
  }
  offers.push_back(
      {"disk.fail_sync", "Fail next fsync", text::kFailSync, fail_next(member.id, storage::DiskOp::Sync)});
  offers.push_back({"disk.fail_write", "Fail next write", text::kFailWrite,
                    fail_next(member.id, storage::DiskOp::Write)});
  if (member.process == Process::Running) {
    offers.push_back(
        {"disk.snapshot", "Take snapshot", text::kSnapshot, about(CommandKind::Snapshot, member.id)});
    offers.push_back({"disk.tear_write", "Tear a write",
                      "A client writes, and this server loses power while it stores the entry.",
                      about(CommandKind::TearWrite, member.id), true});
  }
  offers.push_back(
      {"disk.tear", "Power failure", text::kTear, crash(member.id, member::Unsynced::Torn), true});
  offers.push_back(
      {"disk.kill", "Kill process", text::kKill, crash(member.id, member::Unsynced::Kept), true});
  return offers;
}

std::vector<Offer> clock_offers(const MemberView& member) {
  std::vector<Offer> offers;
  if (member.drift_ppm != 0) {
    offers.push_back({"clock.right", "Normal clock", text::kRightClock, drift(member.id, 0)});
  } else {
    offers.push_back({"clock.fast", "Fast clock", text::kFastClock, drift(member.id, kHalfPpm)});
    offers.push_back({"clock.slow", "Slow clock", text::kSlowClock, drift(member.id, -kHalfPpm)});
    offers.push_back({"clock.stop", "Stop clock", text::kStopClock, drift(member.id, -2 * kHalfPpm)});
  }
  if (member.process == Process::Running) {
    Command jump = about(CommandKind::Jump, member.id);
    jump.delay_us = kJumpUs;
    offers.push_back({"clock.jump", "Clock jump of 1 s", text::kJumpClock, jump});
    offers.push_back({"clock.jump_by", "Clock jump …", text::kJumpClockBy, jump, false, true});
  }
  offers.push_back(
      {"clock.drift", "Clock drift …", text::kDriftClock, drift(member.id, member.drift_ppm), false, true});
  return offers;
}

namespace {

// For one process, or for all of them.
std::vector<Offer> pace_offers(raft::NodeId node, const sim::ProcessSettings& now,
                               const std::array<const char*, 4>& names) {
  const auto with = [&](const sim::ProcessSettings& pace) {
    Command command = about(CommandKind::SetProcess, node);
    command.process = pace;
    return command;
  };
  std::vector<Offer> offers;
  if (now.is_slow()) {
    offers.push_back({names[0], "Normal process", text::kQuickProcess, with({})});
  } else {
    offers.push_back({names[1], "Slow process", text::kSlowProcess, with(kSlowProcess)});
    offers.push_back({names[2], "Stalling process", text::kStallingProcess, with(kStallingProcess)});
  }
  offers.push_back({names[3], "Process settings …", text::kSetProcess, with(now), false, true});
  return offers;
}

}  // namespace

std::vector<Offer> process_offers(const MemberView& member) {
  return pace_offers(member.id, member.pace,
                     {"process.quick", "process.slow", "process.stall", "process.set"});
}

std::vector<Offer> every_process_offers(const Frame& frame) {
  if (frame.members.empty()) return {};
  return pace_offers(raft::kNone, frame.members.front().pace,
                     {"processes.quick", "processes.slow", "processes.stall", "processes.set"});
}

namespace {

// The pair that reads and other requests are about. It has the key of next_put() as soon as a client has written
// that, even if this member has not applied the write: its read is then stale. Before that, it is another pair of
// the store. Empty if the member has no such pair.
kv::KeyValue something_stored(const Frame& frame, raft::NodeId through) {
  const MemberView* member = find_member(frame, through);
  if (member == nullptr) member = current_leader(frame);
  if (member == nullptr || member->store.empty()) return {};
  for (const kv::KeyValue& pair : member->store) {
    if (pair.key == kClientKey) return pair;
  }
  const bool is_written =
      std::any_of(frame.requests.begin(), frame.requests.end(),
                  [](const RequestView& request) { return request.written && request.key == kClientKey; });
  return is_written ? kv::KeyValue() : member->store.back();
}

}  // namespace

Command next_read(const Frame& frame, raft::NodeId through) {
  Command command = about(CommandKind::Read, through);
  command.key = something_stored(frame, through).key;
  if (command.key.empty()) command.key = kClientKey;
  return command;
}

std::vector<Offer> client_offers(const Frame& frame, raft::NodeId through) {
  using member::ReadMode;
  const Command put = next_put(frame, through);
  const kv::KeyValue stored = something_stored(frame, through);
  const std::string key = next_read(frame, through).key;
  const auto on_key = [&](CommandKind kind) {
    Command command = about(kind, through);
    command.key = key;
    return command;
  };
  const auto read = [&](ReadMode mode) {
    Command command = on_key(CommandKind::Read);
    command.mode = mode;
    return command;
  };
  Command swap = on_key(CommandKind::Swap);
  swap.expected = stored.value;
  swap.value = put.value;
  Command load = about(CommandKind::Load, through);
  load.key = "k";
  load.load.clients = 5;
  load.load.count = 100;
  load.load.keys = 5;
  load.load.reads_per_million = 500'000;
  Command storm = load;
  storm.load.open = true;
  storm.load.clients = 1;
  storm.load.every_us = kStormUs;
  Command bare = put;
  bare.no_session = true;
  const MemberView* leader = current_leader(frame);
  const bool has_leases = leader != nullptr
                              ? leader->may_hold_lease
                              : std::any_of(frame.members.begin(), frame.members.end(),
                                            [](const MemberView& member) { return member.may_hold_lease; });
  std::vector<Offer> offers = {
      {"client.put", "Write " + put.key + "=" + put.value,
       through == raft::kNone ? text::kClient : text::kPropose, put},
      {"client.put_bare", "Write without a session", text::kPutBare, bare},
      {"client.read", "Read " + key + " (ReadIndex)", text::kRead, read(ReadMode::Linearizable)},
      {"client.read_lease", "Lease read of " + key + (has_leases ? "" : " (leases are off)"),
       has_leases ? text::kReadLease : text::kReadLeaseOff, read(ReadMode::Lease)},
      {"client.read_local", "Local read of " + key + " (may be stale)", text::kReadLocal,
       read(ReadMode::Serializable)},
      {"client.swap", "Compare-and-swap " + key, text::kSwap, swap},
      {"client.delete", "Delete " + key, text::kDelete, on_key(CommandKind::Delete)},
      {"client.load", "Load from five clients", text::kLoad, load},
      {"client.storm", "Load: a request every 5 ms", text::kStorm, storm}};
  if (!stored.key.empty()) {
    Command fenced = put;
    fenced.fence = stored.key;
    fenced.token = stored.mod_revision;
    offers.push_back({"client.put_fenced", "Fenced write on " + stored.key, text::kPutFenced, fenced});
  }
  const auto asks = [&](const char* name, const char* label, const Command& begin) {
    offers.push_back({name, label, text::kAskInFull, begin, false, true});
  };
  asks("client.put_as", "Write …", put);
  asks("client.read_as", "Read …", read(ReadMode::Linearizable));
  asks("client.swap_as", "Compare-and-swap …", swap);
  asks("client.delete_as", "Delete …", on_key(CommandKind::Delete));
  asks("client.load_as", "Client load …", load);
  return offers;
}

std::vector<Offer> link_offers(const LinkView& link) {
  const auto on = [&](CommandKind kind) {
    Command command = about(kind, link.from);
    command.peer = link.to;
    return command;
  };
  const auto set = [&](const sim::LinkSettings& as) {
    Command command = on(CommandKind::SetLink);
    command.link = as;
    return command;
  };
  std::vector<Offer> offers;
  if (link.cut) {
    offers.push_back({"link.heal", "Heal", text::kHealLink, on(CommandKind::Heal)});
  } else {
    offers.push_back({"link.cut", "Cut", text::kCutLink, on(CommandKind::Cut), true});
  }
  auto other = static_cast<const sim::LinkSettings&>(link);
  const bool slow = link.latency_min_us >= kFarUs;
  other.latency_min_us = slow ? kNearUs : kFarUs;
  offers.push_back({"link.slow", slow ? "Low latency" : "High latency",
                    slow ? text::kQuickLink : text::kSlowLink, set(other)});
  offers.push_back(reordering_offer("link.reorder", link, on(CommandKind::SetLink)));
  // Turns a random fault on or off.
  const auto chance = [&](const char* name, std::uint32_t sim::LinkSettings::* rate, const char* often,
                          const char* often_tip, const char* never, const char* never_tip) {
    const bool on_now = link.*rate > 0;
    auto as = static_cast<const sim::LinkSettings&>(link);
    as.*rate = on_now ? 0 : kSometimes;
    offers.push_back({name, on_now ? never : often, on_now ? never_tip : often_tip, set(as)});
  };
  chance("link.lossy", &sim::LinkSettings::loss_per_million, "Lose 30 %", text::kLossyLink, "No loss",
         text::kLosslessLink);
  chance("link.twice", &sim::LinkSettings::duplicate_per_million, "Duplicate 30 %", text::kTwiceLink,
         "No duplication", text::kOnceLink);
  chance("link.replay", &sim::LinkSettings::replay_per_million, "Replay 30 %", text::kReplayLink,
         "No replay", text::kNothingOldLink);
  other = static_cast<const sim::LinkSettings&>(link);
  other.clogged = !link.clogged;
  offers.push_back({"link.clog", link.clogged ? "Release messages" : "Hold messages",
                    link.clogged ? text::kUnclogLink : text::kClogLink, set(other)});
  offers.push_back({"link.set", "Latency, loss …", text::kSetLink, set(link), false, true});
  return offers;
}

namespace {

Command reconfigure(std::vector<sim::Change> changes, raft::ConfChangeTransition transition) {
  Command command = about(CommandKind::Reconfigure, raft::kNone);
  command.changes = std::move(changes);
  command.transition = transition;
  return command;
}

// For a voter: replaces it with another member, in one step or manually.
void add_replacements(const Frame& frame, raft::NodeId voter, std::vector<Offer>& offers) {
  using Transition = raft::ConfChangeTransition;
  for (const MemberView& other : frame.members) {
    const Standing standing = standing_of(frame.configuration, other.id);
    if (standing != Standing::Outside && standing != Standing::Learner) continue;
    const std::string id = std::to_string(other.id.value());
    const std::string name = frame.names.of(other.id);
    const std::vector<sim::Change> changes = {{sim::Change::Kind::Remove, voter},
                                              {sim::Change::Kind::Add, other.id}};
    offers.push_back({"members.replace." + id, "Replace with " + name, text::kReplace,
                      reconfigure(changes, Transition::Auto)});
    offers.push_back({"members.joint." + id, "Replace with " + name + ", stay joint", text::kStayJoint,
                      reconfigure(changes, Transition::JointExplicit)});
  }
}

}  // namespace

std::vector<Offer> membership_offers(const Frame& frame, const MemberView& member) {
  using Change = sim::Change::Kind;
  std::vector<Offer> offers;
  const auto add = [&](const char* name, const char* label, const char* tip, Change kind, bool danger) {
    offers.push_back(
        {name, label, tip, reconfigure({{kind, member.id}}, raft::ConfChangeTransition::Auto), danger});
  };
  if (member.process == Process::Crashed) {
    Command alone = about(CommandKind::Restart, member.id);
    alone.force_new_cluster = true;
    offers.push_back({"members.alone", "Force a new cluster", text::kForceNewCluster, alone, true});
  }
  if (!frame.configuration.voters_outgoing.empty()) {
    offers.push_back({"members.leave", "Leave joint configuration", text::kLeaveJoint,
                      about(CommandKind::LeaveJoint, raft::kNone)});
    offers.push_back({"members.leave_as", "Leave joint configuration …", text::kLeaveJoint,
                      about(CommandKind::LeaveJoint, raft::kNone), false, true});
    return offers;  // only one change at a time (§4.3)
  }
  switch (standing_of(frame.configuration, member.id)) {
    case Standing::Outside:
      add("members.add", "Add as voter", text::kAddMember, Change::Add, false);
      add("members.add_learner", "Add as learner", text::kAddLearner, Change::AddLearner, false);
      break;
    case Standing::Learner:
      add("members.promote", "Promote to voter", text::kPromote, Change::Promote, false);
      add("members.remove", "Propose removal", text::kRemoveMember, Change::Remove, true);
      break;
    default:
      add("members.demote", "Demote to learner", text::kDemote, Change::AddLearner, false);
      add("members.remove", "Propose removal", text::kRemoveMember, Change::Remove, true);
      add_replacements(frame, member.id, offers);
      break;
  }
  const raft::ConfState& now = frame.configuration;
  if (now.has(member.id) && (now.voters.size() > 1 || !now.has_voter(member.id))) {
    offers.push_back({"members.remove_server", "Remove " + frame.names.of(member.id),
                      text::kRemoveServerTip, about(CommandKind::RemoveServer, member.id), true});
  }
  offers.push_back({"members.change", "Change configuration …", text::kChangeMembers,
                    reconfigure({}, raft::ConfChangeTransition::Auto), false, true});
  return offers;
}

std::vector<Offer> side_offers(const Frame& frame, raft::NodeId member) {
  std::vector<Offer> offers;
  const auto side_of = [&](raft::NodeId id) {
    std::size_t side = 0;
    while (side < frame.islands.size() &&
           std::count(frame.islands[side].begin(), frame.islands[side].end(), id) == 0)
      ++side;
    return side;
  };
  const std::size_t own = side_of(member);
  if (own == frame.islands.size()) return offers;
  for (std::size_t side = 0; side < frame.islands.size(); ++side) {
    if (side == own) continue;
    const std::string names = kept(server_set(frame, frame.islands[side]));
    const std::string first = std::to_string(frame.islands[side].front().value());
    if (frame.islands[own].size() > 1)
      offers.push_back({"side.join." + first, "Join " + names, text::kJoinSide,
                        move_to_island(frame.islands, member, side)});
    offers.push_back({"side.heal." + first, "Reconnect with " + names, text::kHealSide,
                      heal_border(frame.islands, own, side)});
  }
  return offers;
}

std::vector<Offer> message_offers(const Frame& frame, const MessageView& message) {
  sim::Command deliver = move_for(CommandKind::Deliver, message);
  deliver.at_once = frame.cluster != nullptr;  // only a simulation can do that
  sim::Command delay = move_for(CommandKind::Delay, message);
  delay.delay_us = kHeldUpUs;
  return {{"message.deliver", "Deliver", text::kDeliver, deliver},
          {"message.drop", "Drop", text::kDrop, move_for(CommandKind::Drop, message), true},
          {"message.delay", "Delay", text::kDelay, delay},
          {"message.delay_by", "Delay by …", text::kDelayBy, delay, false, true},
          {"message.duplicate", "Duplicate", text::kDuplicate, move_for(CommandKind::Duplicate, message)}};
}

std::vector<Offer> client_message_offers(const sim::ClientMessage& message) {
  return {{"message.deliver", "Deliver", text::kDeliver, move_for(CommandKind::Deliver, message)},
          {"message.drop", "Drop", text::kDrop, move_for(CommandKind::Drop, message), true}};
}

Offer retry_offer(std::uint64_t request) {
  return {"retry",
          "Retry",
          "The client stops waiting for a reply, and sends its request again.",
          {.kind = CommandKind::Retry, .request = request}};
}

std::optional<Offer> offer_to_go_on(const Waiting& waiting) {
  if (waiting.next || (!waiting.has_operator && waiting.retries.empty())) return std::nullopt;
  return waiting.has_operator ? operator_offer() : retry_offer(waiting.retries.back());
}

Offer operator_offer() {
  return {"operate",
          "Continue",
          "The operator takes the next step of the change, if the cluster is ready for it.",
          {.kind = CommandKind::Operate}};
}

std::vector<Offer> timer_offers(const Frame& frame, const MemberView& member) {
  std::vector<Offer> offers;
  if (frame.cluster == nullptr) return offers;
  const bool runs = member.process == Process::Running;
  if (runs && is_leader(member))
    offers.push_back({"heartbeat", "Heartbeat",
                      "Sends heartbeats now. They tell the followers what is committed.",
                      about(CommandKind::Heartbeat, member.id)});
  if (runs && is_leader(member) && member.checks_quorum)
    offers.push_back({"check_quorum", "Check quorum",
                      "Steps down unless a majority has replied since its last check.",
                      about(CommandKind::CheckQuorum, member.id)});
  if (runs && is_leader(member) && member.status.lead_transferee != raft::kNone)
    offers.push_back({"abort_transfer", "Abort transfer",
                      "Gives up the transfer, as it would after an election timeout.",
                      about(CommandKind::AbortTransfer, member.id)});
  if (runs && member.sync_ends_us != 0)
    offers.push_back({"finish_sync", "Finish sync",
                      "Completes the fsync that is in progress on this server.",
                      about(CommandKind::FinishSync, member.id)});
  const auto retried =
      std::find_if(frame.requests.begin(), frame.requests.end(), [&](const RequestView& request) {
        return request.node == member.id &&
               std::count(frame.waiting.retries.begin(), frame.waiting.retries.end(), request.id) > 0;
      });
  if (retried != frame.requests.end()) offers.push_back(retry_offer(retried->id));
  return offers;
}

std::vector<Offer> damage_offers(raft::NodeId member, const RecordView& record) {
  Command command = about(CommandKind::Damage, member);
  command.file = record.file;
  const std::uint64_t said = record.bytes - storage::kRecordHeaderBytes;
  command.offset = record.offset + storage::kRecordHeaderBytes + said / 2;
  command.bit = 4;
  Command zero = command;
  zero.bit = 0;
  zero.zeroed = true;
  return {{"disk.damage", "Flip a bit", text::kDamage, std::move(command), true},
          {"disk.zero", "Zero a sector", text::kLoseSector, std::move(zero), true}};
}

}  // namespace raftarium::viz
