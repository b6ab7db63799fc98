#include "sim/world.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "sim/event_digest.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/quorum.h"

namespace raftarium::sim {

namespace {

using raft::NodeId;

// Every member's disk starts with this snapshot, which holds the first configuration.
std::shared_ptr<const raft::Snapshot> first_snapshot(const WorldConfig& config) {
  raft::Snapshot snapshot;
  snapshot.index = config.first_index() - 1;
  for (std::size_t i = 1; i <= config.members; ++i) {
    const NodeId id(i);
    if (contains(config.spares, id)) continue;
    (contains(config.learners, id) ? snapshot.conf_state.learners : snapshot.conf_state.voters)
        .push_back(id);
  }
  return std::make_shared<const raft::Snapshot>(std::move(snapshot));
}

raft::Config core_config(const WorldConfig& config, NodeId id) {
  raft::Config core;
  core.id = id;
  core.election_ticks = config.election_ticks;
  core.election_max_ticks = config.election_max_ticks;
  core.heartbeat_ticks = config.heartbeat_ticks;
  core.pre_vote = config.pre_vote;
  core.check_quorum = config.check_quorum;
  if (config.lease_reads) core.read_only = raft::ReadOnlyMode::LeaseBased;
  core.max_size_per_msg = static_cast<std::uint64_t>(config.max_size_per_msg);
  core.max_committed_size_per_ready = 1U << 20U;
  core.max_inflight_msgs = config.max_inflight_msgs;
  if (config.max_inflight_bytes > 0) {
    core.max_inflight_bytes = static_cast<std::uint64_t>(config.max_inflight_bytes);
  }
  if (config.max_uncommitted_size > 0) {
    core.max_uncommitted_size = static_cast<std::uint64_t>(config.max_uncommitted_size);
  }
  core.step_down_on_removal = true;
  core.seed = Randomness(config.seed, config.has("separate_streams"))
                  .seed_for({StreamKind::ElectionTimer, id.value()});
  core.bugs = config.bugs;
  core.dialect = config.dialect;
  core.hook = config.changed_rules;
  core.no_op_entry = !config.has_no_op_on_demand();
  if (!config.no_op_entry && core.no_op_entry) core.bugs.insert(raft::Bug::NoOwnEntry);
  return core;
}

std::vector<raft::Entry> first_entries(raft::Index first, const std::vector<raft::Term>& log) {
  std::vector<raft::Entry> entries;
  for (const raft::Term term : log) {
    entries.push_back({term, first + entries.size(), raft::EntryType::Normal,
                       kv::encode(initial_write(term, entries.size() + 1))});
  }
  return entries;
}

raft::Term highest_initial_log_term(const WorldConfig& config) {
  raft::Term highest;
  for (const auto& log : config.logs) {
    if (!log.empty()) highest = std::max(highest, log.back());
  }
  return highest;
}

member::Options member_options(const WorldConfig& config) {
  member::Options options;
  options.first = first_snapshot(config);
  options.cluster = config.seed;
  options.wal.segment_bytes = static_cast<std::uint64_t>(config.wal_segment_bytes);
  options.snapshot.entries = static_cast<std::uint64_t>(config.snapshot_entries);
  options.snapshot.bytes = static_cast<std::uint64_t>(config.snapshot_bytes);
  options.snapshot.keep_entries = static_cast<std::uint64_t>(config.snapshot_keep_entries);
  options.snapshot.keep_bytes = 0;
  options.snapshot.in_proportion = false;
  options.request_timeout_ticks = 0;  // the world's clients have their own timeout
  options.fixes = raft::Fixes::from(config.fixes());
  return options;
}

member::MachineOptions machine_options(const WorldConfig& config, std::uint32_t life) {
  return {.life = life,
          .cache_from_bytes =
              16U << 10U,  // smaller snapshots are decoded, so that random runs test the decoder
          .recalls_former_self = config.has("recall_former_self")};
}

void add_initial_log(const WorldConfig& config, NodeId id, member::MachineOptions& options) {
  options.first_term =
      id.value() <= config.terms.size() ? config.terms[id.value() - 1] : highest_initial_log_term(config);
  if (id.value() <= config.logs.size())
    options.first_entries = first_entries(config.first_index(), config.logs[id.value() - 1]);
}

// The terms of the initial logs have had their leaders. A member that begins in an earlier term must not win one of
// them again, so those who begin in such a term have used their vote.
base::Status use_initial_vote(const WorldConfig& config, const member::Options& options,
                              const member::Machine::OpenDisk& open, member::Machine& machine) {
  raft::HardState state = machine.member().storage().hard_state();
  const auto is_behind = [&](raft::Term term) { return term < state.term; };
  if (state.vote != raft::kNone || state.term > highest_initial_log_term(config) ||
      std::none_of(config.terms.begin(), config.terms.end(), is_behind))
    return {};
  state.vote = machine.member().id();
  const auto save_on = [&](storage::Disk& disk) -> base::Status {
    auto log = storage::DurableStorage::open(disk, {options.cluster, state.vote}, options.wal,
                                             storage::DurableStorage::LostSaves::Report,
                                             machine.member().storage().vote_copy());
    return log ? log->save({.hard_state = state}) : log.error();
  };
  base::Prng unused(0);
  machine.crash(member::Unsynced::Kept, unused);
  if (open) {
    auto disk = open();
    if (!disk) return disk.error();
    if (auto status = save_on(**disk); !status) return status;
  } else if (auto status = save_on(*machine.simulated()); !status) {
    return status;
  }
  return machine.restart();
}

// The newest snapshot from which a member starts. Earlier entries are not checked.
raft::EntryId common_start(const std::vector<Replica>& replicas) {
  raft::EntryId newest;
  for (const Replica& r : replicas) {
    const auto snapshot = r.member().storage().snapshot().snapshot;
    if (snapshot->index > newest.index) newest = {snapshot->term, snapshot->index};
  }
  return newest;
}

}  // namespace

base::Result<World> World::create(const WorldConfig& config, const RealDisks& disks) {
  if (auto status = sim::check(config); !status) return status.error();
  CHECK(disks.run <= kMaxRuns, "run ", disks.run);
  std::vector<Replica> replicas;
  for (std::size_t i = 1; i <= config.members; ++i) {
    const NodeId id(i);
    member::Machine::OpenDisk open;
    if (disks.open) open = [open_of = disks.open, id] { return open_of(id); };
    const member::Options options = member_options(config.of(id));
    member::MachineOptions own = machine_options(config.of(id), disks.run << 16U);
    add_initial_log(config.of(id), id, own);
    // On real disks its writes take no virtual time, so recorded worlds play as before there, too.
    own.has_vote_file = disks.open != nullptr || config.has("vote_file");
    auto machine = member::Machine::start(core_config(config.of(id), id), options, own, open);
    if (!machine) return base::Error{config.names.of(id) + ": " + machine.error().message};
    if (auto status = use_initial_vote(config, options, open, *machine); !status)
      return base::Error{config.names.of(id) + ": " + status.error().message};
    replicas.push_back({std::move(*machine)});
  }
  const raft::EntryId first = common_start(replicas);
  return World(config, std::move(replicas), first, disks.run);
}

// Defined here, so that code that copies worlds need not compile their parts.
World::World(const World&) = default;
World::World(World&&) noexcept = default;
World& World::operator=(const World&) = default;
World& World::operator=(World&&) noexcept = default;
World::~World() = default;

World::World(const WorldConfig& config, std::vector<Replica> replicas, raft::EntryId first,
             std::uint32_t run)
    : Scene(config, std::move(replicas), first), traffic_(config), clients_(run) {
  digest_.add(config.seed);
  if (config.bugs.any()) checkers_.note_other_cause();
  if (config.changed_rules != nullptr) checkers_.report_only_harm();
  for (Replica& replica : replicas_) switch_on(replica);
  digest_events();
  events_.clear();
}

void World::switch_on(Replica& replica) {
  set_drift(replica, 0);
  replica.is_relied_on = replica.is_member =
      replica.member().node().conf_state().has(replica.member().id());
  checkers_.restarted(replica.member(), now_us_, moment());
  const std::uint64_t id = replica.member().id().value();
  replica.streams = {
      {StreamKind::Clock, id}, {StreamKind::Sync, id}, {StreamKind::Crash, id}, {StreamKind::Process, id}};
  const WorldConfig& own = config_.of(replica.member().id());
  use_disk(replica, {.sync_min_us = own.sync_min_us, .sync_mean_us = own.sync_mean_us});
  use_process(replica, {own.step_us, own.stall_per_million, own.stall_us});
  // Each clock has its own phase, so members do not tick in step.
  schedule_tick(replica, random(replica.streams.clock).between(1, own.tick_us));
  watch_priorities(replica.member().id());
  compare_lease_settings(replica.member().id());
  pump(replica);
}

member::Machine World::blank_machine(NodeId node, std::uint32_t life) const {
  member::MachineOptions own = machine_options(config_.of(node), life);
  own.has_vote_file = config_.has("vote_file");
  raft::Config core = core_config(config_.of(node), node);
  if (passive_hook_ != nullptr) core.hook = passive_hook_;
  auto machine = member::Machine::start(core, member_options(config_.of(node)), own);
  CHECK(machine.ok(), "settings were checked, but ", machine.error().message);
  return std::move(*machine);
}

// The new server is a spare, so the first configuration stays what it was.
void World::grow() {
  const NodeId added(++config_.members);
  config_.spares.push_back(added);
  if (!config_.own.empty()) {
    WorldConfig inherited = config_;
    inherited.own.clear();
    config_.own.push_back(std::move(inherited));
  }
  traffic_.grow();
  checkers_.grow();
  replicas_.push_back({blank_machine(added, 0)});
  // As at the start of a world, a server's first steps are not told.
  const auto told = static_cast<std::ptrdiff_t>(events_.size());
  switch_on(replicas_.back());
  events_.erase(events_.begin() + told, events_.end());
}

// A machine keeps its settings for life, so the disk moves to a new one.
base::Status World::take_new_settings(Replica& r) {
  // Each start uses at most two lives, and read requests of earlier lives must not be taken for new ones.
  member::Machine machine = blank_machine(r.member().id(), static_cast<std::uint32_t>(4 * (r.start + 1)));
  base::Prng unused(0);
  machine.crash(member::Unsynced::Kept, unused);
  if (r.was_wiped_to_join) {
    if (auto status = machine.wipe(true, r.member().config().incarnation); !status) return status;
  }
  *machine.simulated() = *r.machine.simulated();
  if (auto status = machine.restart(); !status) {
    *r.machine.simulated() = *machine.simulated();  // a planned fault is used up
    return status;
  }
  r.machine = std::move(machine);
  r.has_new_settings = false;
  r.settings_actions.clear();
  return {};
}

std::vector<NodeId> World::members() const {
  std::vector<NodeId> ids;
  for (const Replica& replica : replicas_) ids.push_back(replica.member().id());
  return ids;
}

bool World::reaches_quorum(NodeId node) const {
  return is_quorum(member(node).status().conf_state, [&](NodeId other) {
    if (other == node) return true;
    const bool up = is_member(other) && process(other) == ProcessState::Running;
    return up && network().connected(node, other) && network().connected(other, node);
  });
}

void World::set_tracer(raft::Observer* tracer) {
  for (Replica& replica : replicas_) replica.member().set_tracer(tracer);
}

NodeId World::leader() const {
  NodeId found;
  raft::Term term;
  for (const Replica& replica : replicas_) {
    if (replica.process != ProcessState::Running) continue;
    const raft::RawNode& node = replica.member().node();
    if (node.role() == raft::Role::Leader && node.term() >= term) {
      found = node.id();
      term = node.term();
    }
  }
  return found;
}

// Steps.

TimeUs World::next_due_us() const {
  if (!placed_.empty() && is_placed_next()) [[unlikely]]
    return placed_.back().time_us;
  return agenda_.empty() ? now_us_ + std::max<TimeUs>(config_.tick_us - idle_us_, 0) : agenda_.next_us();
}

void World::tell_violations() {
  const auto& violations = checkers_.violations();
  for (; violations_told_ < violations.size(); ++violations_told_) {
    const Violation& violation = violations[violations_told_];
    Event& event =
        tell(Event::Kind::Violated, violation.nodes.empty() ? raft::kNone : violation.nodes.front());
    const Property property = violation.property;
    event.text = base::text(wording_.is_frozen() ? frozen::describe(property) : describe(property), ": ",
                            violation.why);
    event.detail = digest_of_violation(violation);
    event.violation = static_cast<std::uint32_t>(violations_told_);
  }
}

void World::check_leases() {
  if (!checking_) return;
  checkers_.check_leases([this](NodeId node) { return is_member(node) ? member(node) : MemberState(); },
                         now_us_, moment());
}

void World::compare_lease_settings(NodeId node) {
  const auto timing = [](const WorldConfig& own) {
    return std::tuple(own.tick_us, own.election_ticks, own.check_quorum, own.lease_reads);
  };
  for (const WorldConfig& other : config_.own) {
    if (timing(other) != timing(config_.of(node))) checkers_.clocks_disagree();
  }
}

void World::digest_events() {
  for (const Event& event : events_) {
    if (!wording_.is_frozen()) {
      add_event(digest_, event);
    } else if (event.kind == Event::Kind::Violated) {
      add_violation_with_text(digest_, event, violations());
    } else {
      add_event_with_text(digest_, event);
    }
  }
}

inline bool World::on_tick(const Due& due) {
  Replica& r = replica(NodeId(due.subject));
  if (r.process != ProcessState::Running || r.life != due.number) return false;
  if (r.takes_turns) {
    checkers_.clocks_disagree();
    wait_turn(r, due);
    return false;
  }
  start_clock(r);
  return tick(r);
}

bool World::tick(Replica& r) {
  if (r.timer_lag_us > 0 && postpones_timeout(r)) [[unlikely]]
    return false;
  // Most ticks change nothing that could be noticed or checked.
  const bool something = r.member().tick();
  if (!something && r.settled) return false;
  r.settled = r.member().is_quiet() && (!checking_ || checkers_.is_as_seen(r.member()));
  if (!r.settled) pump(r);
  return !r.settled;
}

void World::step() {
  begin_step();
  if (tracks_places_ && step_placed()) [[unlikely]]
    return end_step();
  if (agenda_.empty()) {
    now_us_ = next_due_us();
    idle_us_ = 0;
    end_step();
    return;
  }
  if (agenda_.tick_is_next()) {
    const Due due = agenda_.take_tick();
    now_us_ = due.time_us;
    if (on_tick(due) || checkers_.may_have_lease()) end_step();
    return;
  }
  const Due due = agenda_.take();
  now_us_ = due.time_us;
  switch (due.kind) {
    case Due::Kind::Tick:  // taken above
      break;
    case Due::Kind::Delivery:
      on_delivery(due);
      break;
    case Due::Kind::Command:
      on_scheduled(due.subject);
      break;
    case Due::Kind::Ask:
      on_ask(due);
      break;
    case Due::Kind::Answer:
      clients_.on_answer(*this, due);
      break;
    case Due::Kind::Timeout:
      clients_.on_timeout(*this, due);
      // The timeout of a finished request does nothing, and no place may depend on its setting.
      if (tracks_places_ && !events_.empty()) note_place(due);
      break;
    case Due::Kind::Sync:
      on_sync(due);
      break;
    case Due::Kind::Report:
      on_report(due);
      break;
    case Due::Kind::Load:
      clients_.on_load(*this, due);
      break;
    case Due::Kind::Strike:
      on_strike(due.subject);
      break;
    case Due::Kind::Turn:
      on_turn(due);
      break;
    case Due::Kind::Operate:
      on_operate(static_cast<std::size_t>(due.subject));
      break;
    case Due::Kind::Prefer:
      on_prefer();
      break;
  }
  end_step();
}

void World::run_until(TimeUs time_us) {
  while (!is_idle() && next_due_us() <= time_us) step();
  now_us_ = std::max(now_us_, time_us);
}

void World::advance_to(TimeUs time_us) {
  CHECK(is_idle() || next_due_us() >= time_us, "something is due at ", next_due_us(), ", before ", time_us);
  if (is_idle()) idle_us_ += std::max<TimeUs>(time_us - now_us_, 0);
  now_us_ = std::max(now_us_, time_us);
}

// Members.

void World::set_drift(Replica& r, std::int64_t drift_ppm) const {
  constexpr std::int64_t kMillion = 1'000'000;
  r.drift_ppm = drift_ppm;
  if (!r.stands_still()) {
    const TimeUs tick_us = config_.of(r.member().id()).tick_us;
    r.tick_period_us = std::max<TimeUs>(1, tick_us * kMillion / (kMillion + drift_ppm));
  }
}

void World::schedule_tick(Replica& r, TimeUs wait_us) {
  r.next_tick_us = now_us_ + wait_us;
  push(r.next_tick_us, Due::Kind::Tick, r.member().id().value(), r.life);
}

void World::start_clock(Replica& r) {
  if (!r.stands_still()) schedule_tick(r, r.tick_period_us);
}

std::optional<TimeUs> World::sync_ends_us(NodeId node) const {
  const auto& sync = replica(node).sync;
  return sync ? std::optional(sync->ends_us) : std::nullopt;
}

// A disk has its server's tail unless an action has given it another sync time.
void World::choose_sync_tail(Replica& r) const {
  const WorldConfig& own = config_.of(r.member().id());
  const bool is_as_set_up =
      r.disk.sync_min_us == own.sync_min_us && r.disk.sync_mean_us == own.sync_mean_us;
  r.sync_tail = is_as_set_up ? own.sync_tail() : Tail();
}

void World::use_disk(Replica& r, const DiskSettings& settings) {
  r.disk = settings;
  choose_sync_tail(r);
  storage::MemoryDisk* disk = r.machine.simulated();
  if (disk == nullptr) return;
  disk->set_full(settings.full);
  disk->set_syncs_lie(settings.syncs_lie);
  if (settings.syncs_lie || settings.lying_sync_per_million > 0) checkers_.note_other_cause();
  storage::DiskFaultRates rates;
  for (const DiskChance& chance : kDiskChances) rates.*chance.rate = settings.*chance.per_million;
  const std::uint64_t id = r.member().id().value();
  disk->set_rates(rates, base::Prng(randomness_.seed_for({StreamKind::DiskFault, id}), 1000 + id));
}

// The member's disk failed, so it stops like a process that exits by itself.
void World::step_aside(Replica& r) {
  faults_.add(Fault::StorageFailed);
  tell(Event::Kind::StorageFailed, r.member().id()).text = r.member().failure()->message;
  std::string why = r.member().failure()->message;
  stop(r, member::Unsynced::Kept);
  r.stopped_by = std::move(why);
}

FaultCounts World::faults() const {
  FaultCounts all = faults_;
  constexpr std::array<std::pair<storage::DiskFault, Fault>, 7> kOfDisks{
      {{storage::DiskFault::Error, Fault::DiskError},
       {storage::DiskFault::NoSpace, Fault::DiskFull},
       {storage::DiskFault::ShortWrite, Fault::ShortWrite},
       {storage::DiskFault::LyingSync, Fault::LyingSync},
       {storage::DiskFault::Misdirected, Fault::Misdirected},
       {storage::DiskFault::BitFlip, Fault::Damaged},
       {storage::DiskFault::ZeroedSector, Fault::Zeroed}}};
  for (const Replica& r : replicas_) {
    if (r.machine.simulated() == nullptr) continue;
    for (const auto& [of_disk, fault] : kOfDisks) all.add(fault, r.machine.simulated()->fired(of_disk));
  }
  return all;
}

void World::pump(Replica& r, member::Output& output) {
  r.settled = false;
  run(r, output);
  if (!config_.uses(raft::DialectOption::CoarseTimers)) note_timer_start(r);
  if (checking_) {
    checkers_.observe(r.member(), output, now_us_, moment(),
                      [this](NodeId node) { return durable_log(node); });
  }
  if (r.group_left > 0) hold_until_synced(r, output.messages);
  if (!output.is_empty()) publish(r.member().id(), output);
  if (r.member().failure()) step_aside(r);
}

void World::note_mistakes(const Replica& r, const std::vector<raft::Mistake>& mistakes) {
  if (config_.hides_mistakes) return;
  // Not waiting for a sync changes nothing if the sync has taken no time.
  const bool is_synced = !r.sync && r.group_left == 0 && !r.member().failure();
  for (const raft::Mistake& mistake : mistakes) {
    if (mistake.bug == raft::Bug::NoOwnEntry && !config_.no_op_entry) continue;  // a setting, not a bug
    const bool skips_sync = mistake.bug == raft::Bug::AckBeforeSync ||
                            mistake.bug == raft::Bug::OwnNotDurable ||
                            mistake.bug == raft::Bug::CampaignBeforeSync;
    if (!skips_sync || !is_synced) mistakes_.push_back({mistake, now_us_});
  }
}

void World::publish(NodeId node, member::Output& output) {
  if (!output.mistakes.empty()) note_mistakes(replica(node), output.mistakes);
  if (!replica(node).stale_pre_votes.empty()) note_campaigns(replica(node), output.events);
  for (raft::Event& happened : output.events) {
    tell(Event::Kind::Raft, node, happened.peer).raft = std::move(happened);
  }
  for (const member::Compaction& made : output.compactions) {
    tell(Event::Kind::SnapshotMade, node).message_index = made.snapshot.index;
  }
  for (const std::string& why : output.refused_snapshots)
    tell(Event::Kind::SnapshotRefused, node).text = why;
  if (!output.configurations.empty() && config_.has("streams_end")) {
    for (const NodeId other : members()) {
      if (!output.configurations.back().configuration.has(other)) traffic_.end_streams(*this, node, other);
    }
  }
  for (const member::Configured& configured : output.configurations) follow_identities(node, configured);
  for (raft::Message& message : output.messages) traffic_.send(*this, std::move(message));
  clients_.note_applied(*this, node, output.applied);
  clients_.note_answers(*this, node, output.answers);
  output.clear();
}

}  // namespace raftarium::sim
