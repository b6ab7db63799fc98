#include "cluster/node.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace cluster {

namespace {

constexpr int kLongTicks = 10 * kElectionTicks;  // after which a missing leader is a problem

// The initial state of every member: index 1, with the first members and their addresses.
raft::Snapshot first_snapshot(const Plan& plan) {
  raft::Snapshot snapshot;
  snapshot.index = raft::Index(1);
  snapshot.term = raft::Term(1);
  for (std::size_t i = 0; i < plan.first; ++i) {
    const raft::NodeId id(plan.members[i].id);
    snapshot.conf_state.voters.push_back(id);
    snapshot.conf_state.addresses.push_back({id, plan.members[i].raft});
  }
  return snapshot;
}

raft::Config config_of(const Node::Start& start, raft::Epoch incarnation) {
  raft::Config config = raft::Config::recommended(raft::NodeId(start.id));
  config.seed = start.run;
  config.election_ticks = kElectionTicks;
  config.heartbeat_ticks = 1;
  config.incarnation = incarnation;
  return config;
}

member::Options options_of(const Node::Start& start, bool must_exist) {
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(first_snapshot(start.plan));
  options.cluster = start.plan.cluster;
  options.must_exist = must_exist;
  options.clock = {start.now_us, kTickUs};
  options.needs_admission = false;  // admission.h also finds out whether this is the first start
  options.request_timeout_ticks = 100;
  options.propose_again = true;
  options.tell_entries = false;
  options.snapshot.entries = 100'000;
  // With these limits, a member's log and memory follow the size of its store, not the number of writes. The disk has
  // two snapshots, and the log since the older one.
  options.snapshot.bytes = 16U << 20U;
  options.snapshot.whole_to = 256U << 20U;
  options.snapshot.keep_entries = 10'000;
  options.snapshot.keep_bytes = 8U << 20U;
  options.wal.segment_bytes = 32U << 20U;
  options.snapshot.beside = true;
  options.wal.syncs_beside = true;
  options.wal.waits_for_room = true;
  if (start.adjust) start.adjust(options);
  return options;
}

base::Result<member::Member> start_member(const Node::Start& start, raft::Epoch incarnation,
                                          bool must_exist, storage::Disk& disk) {
  return member::Member::start(config_of(start, incarnation), disk, options_of(start, must_exist));
}

// Peers will rely on what the file says, but its newest copy may be only in the cache: the last process may have ended
// before its sync. So this repeats that store. The first one has synced before it named the file.
base::Status store_again(MachineFile file, storage::Disk& disk) {
  if (file.stores < 2) return {};
  --file.stores;
  const base::Status status = file.store(disk);
  return disk.is_full() ? base::Status() : status;  // some file systems need room to overwrite
}

// Decides which machine a folder is. `stored`: its file, if it has one.
base::Result<MachineFile> identify(const Node::Start& start, const std::optional<MachineFile>& stored,
                                   storage::Disk& disk) {
  const raft::NodeId id(start.id);
  const MachineFile blank{.cluster = start.plan.cluster,
                          .self = {id, 0, std::max(start.token, kOlderToken + 1)},
                          .forced = start.plan.forced};
  MachineFile file = stored.value_or(blank);
  if (file.cluster != start.plan.cluster || file.self.id != id) {
    return base::Error{base::text(kMachineFileName, " belongs to another member: expected ",
                                  storage::describe(storage::Identity{start.plan.cluster, id}), ", got ",
                                  storage::describe(storage::Identity{file.cluster, file.self.id}))};
  }
  const auto has_log = storage::DurableStorage::exists(disk);
  if (!has_log) return has_log.error();
  if (!stored && *has_log) file.forced = 0;
  if (!file.self.is_admitted && !*has_log && file.forced != blank.forced)
    file = blank;  // it had an outdated plan
  // This release stores the file before it creates the log, and is admitted before it writes S1.starts.
  if (!file.self.is_admitted && (start.starts.has_run() || (*has_log && !stored))) {
    file.self = older_machine(id);
    file.self.is_admitted = true;
    file.incarnation = start.starts.incarnation;
  }
  if (!file.self.is_admitted) {
    file.self.generation = 0;  // the others say whether a claim still stands
    file.stores = 0;
  }
  if (file.self.token == kOlderToken) file.self.incarnation = file.incarnation;
  file.self.run = start.run;
  return file;
}

// Whether a new member would replay this log from another configuration than the one that it began with. An older
// release leaves such a log when it forces a new cluster, because that changes the plan's initial members.
bool begins_differently(const member::Member& member, const Plan& plan) {
  const raft::Snapshot first = first_snapshot(plan);
  const raft::Snapshot& own = *member.storage().snapshot().snapshot;
  return own.index == first.index && member.node().commit() > first.index &&
         !std::ranges::is_permutation(own.conf_state.voters, first.conf_state.voters);
}

// The voter with the most complete log after `least`, or kNone.
raft::NodeId successor(const raft::Status& leader, raft::Index least) {
  raft::NodeId best = raft::kNone;
  for (const raft::ProgressView& peer : leader.progress) {
    const bool can_lead =
        peer.id != leader.id && !peer.is_learner && peer.state == raft::ProgressState::Replicate;
    if (!can_lead || peer.match <= least) continue;
    best = peer.id;
    least = peer.match;
  }
  return best;
}

}  // namespace

base::Status may_begin(const Plan& plan, std::uint64_t id, const Starts& starts) {
  const bool is_first = plan.find(id) < plan.members.data() + plan.first;
  if (!plan.begun || !is_first || starts.has_file) return {};
  const std::string name = "S" + std::to_string(id);
  return base::Error{
      "expected " + name + " and " + name + ".starts in " + plan.directory +
      ": this cluster was started before, and a member without its log could break promises "
      "that it has made. Check --data. If the member ran on another machine, stop it there, and move both here. "
      "If they are lost, add a member with a new id. If this member has been removed and this machine replaces it, "
      "create an empty " +
      name + ".starts"};
}

base::Result<std::unique_ptr<Node>> Node::start(const Start& start, storage::Disk& disk) {
  const auto stored = MachineFile::load(disk);
  auto file = stored ? identify(start, *stored, disk) : stored.error();
  if (!file) return file.error();
  if (start.starts.had_machine_file && !*stored) {
    const auto has_log = storage::DurableStorage::exists(disk);
    if (has_log && *has_log)  // an empty folder gets its own error below
      return base::Error{
          base::text("this folder has lost its file ", kMachineFileName, ". ", kKeepTheData)};
  }
  if (file->forced != start.plan.forced) {
    const auto line = [](std::uint64_t forced) {
      return forced == 0 ? "none" : base::text("\"forced ", forced, '"');
    };
    return base::Error{base::text(
        "this folder and the plan are not from the same --force-new-cluster: ", start.plan.file(), " has ",
        line(start.plan.forced), ", and the folder has ", line(file->forced),
        ". If the plan is outdated, copy the current one. If forcing was interrupted, repeat it on a copy. "
        "Otherwise, this is a restored backup or an earlier disk. ",
        kKeepTheData)};
  }
  std::unique_ptr<Node> node(new Node(start, disk));
  const bool is_blank = !file->self.is_admitted;
  base::Status status = is_blank ? file->store(disk) : store_again(stored->value_or(*file), disk);
  if (is_blank) ++file->stores;
  auto member = status
                    ? start_member(start, file->incarnation, !is_blank, is_blank ? node->blank_disk_ : disk)
                    : status.error();
  if (!member) return member.error();
  if (begins_differently(*member, start.plan)) {
    status = member->replace_log_by_snapshot();
    if (status) status = member->restart();
    if (!status) return status.error();
  }
  node->member_ = std::move(*member);
  const bool is_upgrade = !is_blank && !(*stored && (*stored)->self.is_admitted);
  node->admission_.emplace(node->start_.plan, *file, is_upgrade, *node->member_);
  node->admission_->store_now(disk);
  if (node->failure() != nullptr) return *node->failure();
  node->know_addresses();
  return node;
}

// Each step can be repeated. From the first one until the plan is written, the member refuses to start.
base::Status Node::force_alone(const Start& start, std::uint64_t forced, storage::Disk& disk) {
  const auto stored = MachineFile::load(disk);  // may be damaged
  auto file = identify(start, stored ? *stored : std::nullopt, disk);
  if (!file) return file.error();
  if (!file->self.is_admitted)
    return base::Error{"expected its log, got a folder that has never taken part"};
  const auto has_log = storage::DurableStorage::exists(disk);
  if (!has_log) return has_log.error();
  file->roster = {};  // whatever this folder has lost, it is the truth now
  file->forced = forced;
  file->stores = 0;
  // Unlike a start, this accepts a log that has lost its end. That erases the proof, so the file comes first.
  base::Status status = disk.lock();
  if (status && *has_log) status = file->store(disk);
  if (status && *has_log) {
    const auto log = storage::DurableStorage::open(disk, {start.plan.cluster, file->self.id},
                                                   options_of(start, true).wal);
    if (!log) status = log.error();
  }
  auto member = status ? start_member(start, file->incarnation, true, disk) : status.error();
  if (!member) return member.error();
  status = member->force_alone();
  if (status) status = member->restart();
  // The new plan has other initial members. So a new member must begin with a snapshot, and not replay this log.
  return status ? member->replace_log_by_snapshot() : status;
}

bool Node::tick() {
  bool has_work = admission_->tick();
  if (!admission_->is_active()) return has_work;
  has_work = member_->tick() || has_work;
  // A machine that waits to be added, or has been removed, hears from no leader even if all is well.
  leaderless_ = member_->node().leader() == raft::kNone && admission_->is_member() ? leaderless_ + 1 : 0;
  // Another member may have room. It has it if its log is longer than this one.
  return (member_->no_room() && hand_over(member_->storage().last_index())) || has_work;
}

void Node::connected(raft::NodeId peer) {
  unreached_.erase(peer);
  admission_->set_connected(peer, true);
  member_->report_reconnected(peer);
}

void Node::disconnected(raft::NodeId peer, const std::string& why) {
  unreached_[peer] = why;
  admission_->set_connected(peer, false);
  member_->report_unreachable(peer);
}

// There are as many sessions as concurrent writes. That keeps them few, because the store remembers only the last
// 10,000 clients.
Node::Session Node::take_session() {
  if (idle_.empty()) idle_.push_back({start_.id * kOwnSessions | ++last_session_ % kOwnSessions});
  Session session = idle_.back();
  idle_.pop_back();
  ++session.sequence;
  return session;
}

member::Ticket Node::write(kv::Command& command) {
  if (command.client != 0 || member_->node().role() == raft::Role::Leader) return member_->submit(command);
  const Session session = take_session();
  command.client = session.client;
  command.sequence = session.sequence;
  command.since = member_->applied().value();
  const member::Ticket ticket = member_->submit(command);
  busy_[ticket] = session;
  return ticket;
}

member::Ticket Node::read(member::ReadMode mode, const kv::Range& range) {
  // A blank machine has no state of its own to show, and refuses a linearizable read.
  if (!admission_->is_active()) mode = member::ReadMode::Linearizable;
  return member_->read(mode, range);
}

bool Node::hand_over(raft::Index least) {
  if (member_->node().role() != raft::Role::Leader) return false;
  const raft::NodeId next = successor(member_->node().status(), least);
  if (next == raft::kNone) return false;
  member_->transfer_leadership(next);
  return true;
}

void Node::pump(Output& output) {
  member_->pump(output);
  for (const member::Finished& finished : output.finished) {
    const auto used = busy_.extract(finished.ticket);
    if (used && finished.end == member::RequestEnd::Committed) idle_.push_back(used.mapped());
  }
  know_addresses();
  if (!admission_->is_admitted()) admission_->store_now(disk_);
  admission_->pump(addresses_, output);
  if (!admission_->granted()) return;
  // An earlier process may have ended between creating the log and admit().
  const auto has_log = storage::DurableStorage::exists(disk_);
  auto member = has_log ? start_member(start_, *admission_->granted(), *has_log, disk_) : has_log.error();
  if (!member) return admission_->stop(member.error());
  *member_ = std::move(*member);
  admission_->admit(disk_);
  pump(output);
}

// Addresses change with the configuration and with received snapshots. Those in the plan take precedence, because a
// stopped cluster may have been moved.
void Node::know_addresses() {
  if (configured_ == member_->addresses()) return;
  addresses_ = configured_ = member_->addresses();
  for (raft::Address& address : addresses_) {
    const Place* place = start_.plan.find(address.node.value());
    if (place != nullptr) address.text = place->raft;
  }
}

bool Node::is_long_without_leader() const { return leaderless_ >= kLongTicks; }

std::string Node::problem() const {
  if (member_->no_room())
    return "waits for disk space, and writes nothing until then: " + member_->no_room()->message;
  if (std::string why = admission_->problem(); !why.empty()) return why;
  const bool leads = member_->node().role() == raft::Role::Leader;
  if (!leads && !is_long_without_leader()) return {};
  std::string why = leads ? member_->problem() : "there is no leader";
  if (why.empty()) return why;
  for (const auto& [peer, error] : unreached_) {
    const auto known = std::ranges::find_if(
        addresses_, [id = peer](const raft::Address& address) { return address.node == id; });
    if (known == addresses_.end()) continue;
    why += ", and member " + std::to_string(peer.value()) + " does not answer at " + known->text + " (" +
           error + ")";
  }
  return why + ". The members' addresses are in " + start_.plan.file();
}

}  // namespace cluster
