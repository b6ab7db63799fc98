#include "simulation/run.h"

#include <algorithm>

#include "base/text.h"
#include "raft/message.h"
#include "sim/quorum.h"

namespace raftarium::simulation {

namespace {

constexpr int kPatience = 150;  // election timeouts

std::vector<Host> new_hosts(std::size_t count) {
  std::vector<Host> hosts;
  for (std::size_t id = 1; id <= count; ++id) hosts.push_back({raft::NodeId(id)});
  return hosts;
}

}  // namespace

Run::Run(std::uint64_t seed, const Setup& setup)
    : dice(seed),
      hosts_(new_hosts(setup.hosts)),
      referee(hosts_, scheduler, *setup.first, setup.fixes),
      setup_(setup),
      climate_(draw_climate()),
      sequences_(climate_.clients + 1) {}

// Ends the processes first, because their unfinished work refers to this run.
Run::~Run() {
  stop_all();
  scheduler.clear();
}

void Run::stop_all() {
  for (Host& host : hosts_) {
    if (host.runs()) host.process->end(Ending::Killed);
  }
  stop_strays();
}

void Run::stop_strays() {
  for (Host& stray : strays_) {
    if (stray.runs()) stray.process->end(Ending::Killed);
  }
}

Run::Climate Run::draw_climate() {
  Climate climate;
  climate.max_latency = dice.one_of({10U, 60U, 300U});
  climate.max_disk_time = dice.one_of({3U, 60U, 300U, 1500U});
  climate.max_thread_time = dice.one_of({0U, 10U, 80U});
  climate.max_downtime = dice.one_of({100U, 1000U, 10'000U});
  climate.max_value_bytes = dice.one_of({8U, 200U, 1400U});
  climate.loss_one_in = dice.one_of({0U, 0U, 50U, 6U});
  climate.duplicate_one_in = dice.one_of({0U, 0U, 50U, 8U});
  climate.interleave_one_in = dice.one_of({0U, 12U, 3U});
  climate.cut_short_one_in = setup_.loses_leader ? dice.one_of({0U, 1U, 2U, 6U}) : 0;
  climate.clients = dice.one_of({0U, 2U, setup_.has_one_key ? 4U : 9U});
  climate.keys = setup_.has_one_key ? 1 : dice.one_of({1U, 4U, 30U});
  const auto add = [&](std::initializer_list<void (Run::*)()> actions, std::uint32_t weight) {
    for (; weight > 0; --weight) climate.actions.insert(climate.actions.end(), actions);
  };
  const auto sometimes = [&] { return dice.one_of({0U, 0U, 1U, 2U}); };
  add({&Run::write}, dice.one_of({2U, 8U, 16U}));
  add({&Run::write_many}, sometimes());
  add({&Run::read}, dice.one_of({1U, 6U}));
  add({&Run::partition, &Run::cut_link, &Run::heal}, sometimes());
  add({&Run::call_anything}, 2 * sometimes());
  add({&Run::operate}, dice.one_of({0U, 3U, 6U, 30U}));
  if (setup_.pauses) add({&Run::pause}, sometimes());
  if (!setup_.crashes) return climate;
  add({&Run::crash}, sometimes());
  add({&Run::crash_all}, sometimes() / 2);
  add({&Run::plan_power_failure}, sometimes());
  add({&Run::fill_disk, &Run::make_room}, sometimes());
  add({&Run::fail_disk_call}, sometimes() / 2);
  return climate;
}

std::string Run::play() {
  for (Host& host : hosts_) start(host);
  const std::uint32_t pace = dice.one_of({60U, 200U, 600U});
  scheduler.run_for(dice.coin() ? 2 * setup_.election_timeout : 0);
  for (std::uint32_t actions = 5 + dice.below(200); actions > 0 && !is_cut_short_ && !referee.has_failed();
       --actions) {
    // As an event, so that it can happen while a background thread is stalled.
    scheduler.after(dice.below(pace), [this] {
      if (!is_calm_) (this->*dice.one_of(climate_.actions))();
    });
    scheduler.run_for(dice.magnitude(pace));
  }
  is_calm_ = true;
  if (!referee.has_failed()) finish();
  referee.check_dropped_writes();
  return referee.failure();
}

void Run::start(Host& host) {
  if (host.runs() || host.is_switched_off || host.is_gone || referee.has_failed()) return;
  const std::shared_ptr<Process> process = make_process(host);
  base::Status status;
  process->call([&] { status = process->start(); });
  if (!status || !process->is_alive()) {
    if (!process->may_fail()) referee.fail(host.id, "does not start: " + status.error().message);
    return process->end(Ending::Killed);
  }
  const std::shared_ptr<Process> before = std::exchange(host.process, process);
  referee.started(*process, before.get());
  process->keep_time(1 + dice.below(kTick));
}

void Run::on_end(Host& host) {
  host.paused_until = 0;
  scheduler.after(1 + dice.magnitude(is_calm_ ? kTick : climate_.max_downtime),
                  [this, &host] { start(host); });
}

void Run::empty_disk(Host& host) {
  host.disk.wipe();
  host.process = nullptr;
}

Host& Run::add_stray(raft::NodeId id, const storage::MemoryDisk& disk) {
  strays_.push_back({.id = id, .disk = disk.without_faults(), .is_gone = true});
  strays_.back().disk.kill();
  return strays_.back();
}

Host* Run::leader() {
  Host* newest = nullptr;
  for (Host& host : hosts_) {
    if (!host.runs() || host.process->state().node().role() != raft::Role::Leader) continue;
    if (newest == nullptr || newest->process->state().node().term() < host.process->state().node().term())
      newest = &host;
  }
  return newest;
}

Host* Run::any_running() {
  Host& drawn = host(any_host());
  return drawn.runs() && drawn.paused_until <= scheduler.now() ? &drawn : nullptr;
}

// The network.

void Run::publish(Process& process, const member::Output& output) {
  referee.observe(process.state(), output);
  if (!process.is_alive() || referee.has_failed()) return;
  for (const raft::Message& message : output.messages) send(process, message);
  end_requests(process, output);
  if (!is_calm_ && !is_cut_short_) disturb_joining(process, output);
}

bool Run::gets_through(const raft::Message& message) {
  return !cuts_.contains({message.from, message.to}) && (is_calm_ || !dice.one_in(climate_.loss_one_in));
}

void Run::send(Process& sender, const raft::Message& message) {
  if (message.snapshot != nullptr && message.snapshot->stored_bytes > 0)
    return sender.send_snapshot_file(message);
  const bool arrives = gets_through(message);
  if (message.snapshot != nullptr) {
    sender.after(latency(), [&sender, to = message.to, arrives] { sender.report_snapshot(to, arrives); });
  }
  if (!arrives) return;
  const base::Bytes bytes = raft::encode(message);
  deliver(bytes, message.snapshot == nullptr || is_calm_ ? latency() : dice.magnitude(30 * kTick));
  if (!is_calm_ && dice.one_in(climate_.duplicate_one_in)) deliver(bytes, dice.magnitude(100 * kTick));
}

void Run::deliver(const base::Bytes& bytes, Time delay) {
  auto message = raft::decode_message(bytes);
  if (!message) return referee.fail(raft::kNone, "sends what nobody can read: " + message.error().message);
  const std::weak_ptr<Process> connected = host(message->to).process;
  scheduler.after(delay, [this, connected, message = std::move(*message)] {
    const Host& receiver = host(message.to);
    if (!receiver.runs() || (setup_.has_connections && receiver.process != connected.lock())) return;
    receiver.process->after(0, [process = receiver.process.get(), message] { process->receive(message); });
  });
}

// Membership.

void Run::change_membership() {
  using Type = raft::ConfChangeType;
  using Transition = raft::ConfChangeTransition;
  Host* at = dice.one_in(4) ? any_running() : leader();
  if (at == nullptr || at->paused_until > scheduler.now()) return;
  raft::ConfChange change;
  if (at->process->state().node().conf_state().voters_outgoing.empty()) {
    for (std::uint32_t count = dice.one_of({1U, 1U, 2U, 3U}); count > 0; --count) {
      const Type type = dice.one_of({Type::AddNode, Type::AddNode, Type::AddLearnerNode, Type::RemoveNode});
      change.changes.push_back({type, any_host()});
    }
    if (dice.one_in(4))
      change.transition = dice.one_of({Transition::JointImplicit, Transition::JointExplicit});
    change.v1 = change.changes.size() == 1 && change.transition == Transition::Auto && dice.coin();
  }
  propose(*at->process, change);
}

void Run::propose(Process& process, const raft::ConfChange& change) {
  process.call([&] {
    if (process.propose_conf_change(change) != raft::Refusal::None) return;
    referee.checkers.change_proposed(change);
    for (const raft::ConfChangeSingle& one : change.changes) {
      if (one.type != raft::ConfChangeType::AddNode || !process.adds_learners_first()) continue;
      referee.checkers.change_proposed({.changes = {{raft::ConfChangeType::AddLearnerNode, one.node}},
                                        .context = change.context,
                                        .v1 = change.v1});
    }
  });
}

bool Run::may_switch_off(raft::NodeId id) {
  const member::Configured& newest = referee.configuration();
  return !newest.configuration.has(id) && sim::is_quorum(newest.configuration, [&](raft::NodeId voter) {
    return host(voter).runs() && host(voter).process->applied() >= newest.index;
  });
}

// The end.

void Run::finish() {
  if (setup_.loses_leader) lose_leader();
  check_full_disks();
  check_failover();
  // Before any further write, which would hide it.
  for (const Host& host : hosts_)
    wait_until(host.id, "notice that its disk has room",
               [&] { return !host.runs() || !host.process->waits_for_room(); });
  check_progress();
}

void Run::end_faults() {
  heal();
  for (Host& host : hosts_) {
    host.capacity = raft::kNoLimit;
    host.calls_to_power_failure = 0;
    if (!host.disk.next_faults().empty()) host.disk = host.disk.without_faults();
    start(host);
  }
}

void Run::lose_leader() {
  Host* lost = leader();
  if (lost == nullptr || lost_leader_ != nullptr) return;
  lost_leader_ = lost;
  lost_term_ = lost->process->state().node().term();
  lost->is_gone = true;
  lost->process->end(Ending::Killed);
}

void Run::check_failover() {
  if (lost_leader_ == nullptr) return end_faults();
  scheduler.run_for(climate_.max_disk_time + kTick);  // a power failure may be about to strike
  end_faults();
  // A voter with an outdated configuration may need the lost leader, although the newest one does not.
  const auto needs_lost_leader = [this](const raft::ConfState& configuration, raft::Index index) {
    return !sim::is_quorum(configuration, [&](raft::NodeId voter) {
      return host(voter).runs() && host(voter).process->is_admitted() &&
             host(voter).process->state().config().incarnation <= raft::epoch_at(index);
    });
  };
  const auto is_stranded = [&](const Host& voter) {
    if (!voter.runs()) return false;
    const raft::ConfState own = voter.process->state().node().conf_state();
    return own.has(voter.id) && needs_lost_leader(own, voter.process->applied());
  };
  wait_until(lost_leader_->id, "get a successor", [&] {
    const member::Configured& newest = referee.configuration();
    return (leader() != nullptr && leader()->process->state().node().term() > lost_term_) ||
           needs_lost_leader(newest.configuration, newest.index) ||
           std::ranges::any_of(hosts_, is_stranded);
  });
  lost_leader_->is_gone = false;  // for the remaining checks, which need all members
  start(*lost_leader_);
}

bool Run::wait_until(raft::NodeId node, const std::string& what, const std::function<bool()>& is_done) {
  const Time end = scheduler.now() + kPatience * setup_.election_timeout;
  while (!referee.has_failed() && !is_done()) {
    if (scheduler.now() > end) referee.fail(node, "does not " + what);
    // Without PreVote, a removed member that does not know of its removal would depose every leader.
    for (Host& host : hosts_) {
      const bool is_member = referee.configuration().configuration.has(host.id);
      host.is_switched_off = !is_member && (host.is_switched_off || may_switch_off(host.id));
      if (host.is_switched_off && host.runs()) host.process->end(Ending::Killed);
      if (is_member) start(host);
    }
    scheduler.run_for(kTick);
  }
  return !referee.has_failed();
}

void Run::check_progress() {
  const auto written = ask_leader(sim::Request::Kind::Put);
  if (!written || !ask_leader(sim::Request::Kind::Read)) return;
  // Without a no-op entry, a leader that was elected since then cannot commit that write before the next one (§5.4.2).
  const auto needs_another_write = [&] {
    if (leader() == nullptr || leader()->process->state().config().no_op_entry) return false;
    const raft::RawNode& node = leader()->process->state().node();
    return node.commit() < *written && node.term_of(node.last_index()).term < node.term();
  };
  for (const Host& host : hosts_) {
    const bool has_caught_up = wait_until(host.id, "catch up", [&] {
      const bool is_member = referee.configuration().configuration.has(host.id);
      return !is_member || (host.runs() && host.process->applied() >= *written) || needs_another_write();
    });
    if (!has_caught_up) return;
    if (needs_another_write()) return check_progress();
  }
  for (const Host& host : hosts_) check_at_rest(host);
}

}  // namespace raftarium::simulation
