#include "simulation/operator_run.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/text.h"
#include "member/member.h"
#include "raft/message.h"
#include "sim/quorum.h"
#include "simulation/dice.h"
#include "simulation/scheduler.h"
#include "storage/memory_disk.h"

namespace raftarium::simulation {

namespace {

class OperatorRun {
 public:
  explicit OperatorRun(std::uint64_t seed) : dice_(seed) {
    for (std::uint64_t id = 1; id <= kIds; ++id) servers_[raft::NodeId(id)].id = raft::NodeId(id);
    for (std::uint64_t id = dice_.one_of({1U, 2U, 3U, 3U, 3U, 4U, 5U}); id > 0; --id)
      committed_.configuration.voters.emplace(committed_.configuration.voters.begin(), id);
    first_ = std::make_shared<const raft::Snapshot>(raft::Snapshot{.conf_state = committed_.configuration});
  }

  OperatorResult play() {
    for (auto& [id, server] : servers_) keep_time(server);
    found();
    for (int round = 0; round < 12 && result_.failure.empty(); ++round) {
      has_faults_ = true;
      for (std::uint32_t steps = dice_.below(12); steps > 0; --steps) {
        act();
        scheduler_.run_for(dice_.magnitude(20 * kTick));
      }
      has_faults_ = false;
      cuts_.clear();
      if (check_progress() && dice_.coin()) check_changes();
    }
    return result_;
  }

 private:
  using Type = raft::ConfChangeType;
  static constexpr std::uint64_t kIds = 7;
  static constexpr int kPatience = 400;  // ticks

  struct Server {
    raft::NodeId id;
    storage::MemoryDisk disk;
    std::optional<member::Member> member;
    std::map<member::Ticket, std::string> writes;  // with their keys
    bool has_disk = false;
    bool has_run = false;  // also with an earlier disk
  };

  Server& any_server() { return servers_.at(raft::NodeId(1 + dice_.below(kIds))); }
  bool runs(raft::NodeId id) const { return id != raft::kNone && servers_.at(id).member.has_value(); }
  void trace(const Server& server, const std::string& what) const {
    if (is_traced_) std::cout << scheduler_.now() << " S" << server.id << ' ' << what << '\n';
  }
  void fail(const std::string& what) {
    if (!result_.failure.empty()) return;
    result_.failure =
        base::text(what, " (at ", scheduler_.now(), ", in ", describe(committed_.configuration), ")");
    for (const auto& [id, server] : servers_) {
      if (server.member) result_.failure += base::text("\nS", id, ": ", server.member->problem());
    }
  }

  // The program.

  void start(Server& server, member::FirstStart first_start = member::FirstStart::Join) {
    if (server.member) return;
    member::Options options{
        .first = first_, .must_exist = std::exchange(server.has_disk, true), .cluster = 1};
    if (!options.must_exist) options.first_start = first_start;
    if (!options.must_exist && std::exchange(server.has_run, true)) ++result_.reused_ids;
    // Only sizes, so that short runs have snapshots and need little memory.
    options.wal.segment_bytes = 8000;
    options.snapshot = {.entries = snapshot_entries_, .keep_entries = 2, .in_proportion = false};
    raft::Config config = raft::Config::recommended(server.id);
    config.seed = dice_.next();
    trace(server, options.must_exist ? "restarts" : "starts on a new disk");
    auto started = member::Member::start(config, server.disk, options);
    if (!started) return fail(base::text('S', server.id, " does not start: ", started.error().message));
    server.member = std::move(*started);
    call(server, [](member::Member&) {});
  }

  void stop(Server& server) {
    if (!server.member) return;
    trace(server, "dies");
    server.member.reset();
    server.disk.crash(dice_);
    server.writes.clear();
  }

  void wipe(Server& server) {
    stop(server);
    trace(server, "loses its disk");
    server.disk.wipe();
    server.has_disk = false;
  }

  template <class Call>
  void call(Server& server, const Call& input) {
    if (!server.member) return;
    member::Member& member = *server.member;
    input(member);
    member::Output output;
    for (member.pump(output); member.wants_sync(); member.pump(output)) member.sync_now();
    if (member.failure()) return fail(base::text('S', server.id, " stops"));
    for (const raft::Message& message : output.messages) send(server, message);
    for (const member::Configured& configured : output.configurations) note(server, configured);
    for (const member::Finished& finished : output.finished) {
      if (finished.end == member::RequestEnd::Committed)
        acknowledged_.insert(server.writes.at(finished.ticket));
    }
    for (const member::Answer& answer : output.answers) {
      if (answer.end == member::RequestEnd::Committed) read_ = answer.result.found;
    }
  }

  void note(const Server& server, const member::Configured& configured) {
    if (configured.index <= committed_.index) return;
    trace(server, "applies " + describe(configured.configuration));
    if (configured.configuration.voters != committed_.configuration.voters) ++result_.changes_of_voters;
    committed_ = configured;
  }

  void keep_time(Server& server) {
    scheduler_.after(kTick, [this, &server] {
      call(server, [](member::Member& member) { member.tick(); });
      keep_time(server);
    });
  }

  void send(Server& sender, const raft::Message& message) {
    const bool arrives = !cuts_.contains({message.from, message.to}) && !dice_.one_in(loss_one_in_);
    if (message.snapshot != nullptr) sender.member->report_snapshot(message.to, arrives);
    if (!arrives) return;
    const auto deliver = [this, message = raft::decode_message(raft::encode(message)).value()] {
      Server& receiver = servers_.at(message.to);
      if (is_traced_ && receiver.member) trace(receiver, "gets " + describe(message));
      const bool was_new = receiver.member && !receiver.member->is_admitted();
      call(receiver, [&](member::Member& member) { member.step(message); });
      if (was_new && receiver.member->is_admitted() && has_faults_ && dice_.one_in(3)) stop_longest_log();
    };
    scheduler_.after(1 + dice_.magnitude(max_latency_), deliver);
    if (dice_.one_in(30)) scheduler_.after(dice_.magnitude(100 * kTick), deliver);
  }

  Server* leader() {
    Server* newest = nullptr;
    for (auto& [id, server] : servers_) {
      if (!server.member || server.member->node().role() != raft::Role::Leader) continue;
      if (newest == nullptr || newest->member->node().term() < server.member->node().term())
        newest = &server;
    }
    return newest;
  }

  // Returns the key, which no other write has.
  std::string write() {
    std::string key = base::text('k', ++writes_);
    if (Server* at = leader())
      call(*at,
           [&](member::Member& member) { at->writes[member.submit({.key = key, .value = "v"})] = key; });
    return key;
  }

  // The operator.

  // One founder may lose its disk before the cluster has begun. It then gets another first start.
  void found() {
    const std::vector<raft::NodeId>& founders = first_->conf_state.voters;
    for (const raft::NodeId id : founders) start(servers_.at(id), member::FirstStart::Found);
    if (dice_.coin())
      call(servers_.at(dice_.one_of(founders)), [](member::Member& member) { member.campaign(); });
    scheduler_.run_for(dice_.magnitude(6 * max_latency_));
    if (founders.size() > 1 && dice_.coin()) {
      Server& replaced = servers_.at(dice_.one_of(founders));
      wipe(replaced);
      start(replaced, member::FirstStart::Found);
    }
    check_progress();
    scheduler_.run_for(60 * kTick);
    // If the lost disk had taken part already, problem() says to remove the member, and to add it again.
    for (const raft::NodeId id : founders) {
      Server& server = servers_.at(id);
      if (!server.member || server.member->is_admitted()) continue;
      if (!server.member->problem().contains("remove it and add it again"))
        fail("a founder is never admitted");
      wipe(server);
    }
  }

  void act() {
    Server& server = any_server();
    switch (dice_.below(13)) {
      case 0:
      case 1:
        return stop(leader() != nullptr && dice_.coin() ? *leader() : server);
      case 2:
      case 3:
        return restart_some();
      case 4:
        return cut_off(server);
      case 5:
        return can_spare(server) ? wipe(server) : void();
      case 6:
      case 7:
        return static_cast<void>(write());
      case 8:
        return outage();
      default:
        return change_members();
    }
  }

  void restart_some() {
    for (auto& [id, server] : servers_) {
      if (server.has_disk && dice_.coin()) start(server);
    }
  }

  // The leader is left alone with an entry that it cannot commit.
  void outage() {
    for (auto& [id, server] : servers_) {
      if (&server != leader()) stop(server);
    }
    write();
    scheduler_.run_for(30 * kTick);
    restart_some();
  }

  void stop_longest_log() {
    const auto length = [](const auto& entry) {
      return entry.second.member ? entry.second.member->node().last_index() : raft::Index();
    };
    stop(std::ranges::max_element(servers_, {}, length)->second);
  }

  void cut_off(const Server& server) {
    cuts_.clear();
    for (const auto& [id, other] : servers_) {
      if (!dice_.one_in(4)) cuts_.insert({{id, server.id}, {server.id, id}});
    }
  }

  // No protocol survives the loss of a majority's disks.
  bool can_spare(const Server& lost) const {
    return is_settled() && sim::is_quorum(committed_.configuration, [&](raft::NodeId voter) {
             return voter != lost.id && servers_.at(voter).has_disk;
           });
  }

  // Whether a majority has applied the newest configuration, and no log has a later one.
  bool is_settled() const {
    const auto has_applied = [&](raft::NodeId voter) {
      return runs(voter) && servers_.at(voter).member->applied() >= committed_.index;
    };
    const auto has_open_entries = [&](const auto& entry) {
      const Server& server = entry.second;
      return committed_.configuration.has(server.id) && server.has_disk &&
             (!server.member || server.member->applied() < server.member->node().last_index());
    };
    return sim::is_quorum(committed_.configuration, has_applied) &&
           std::ranges::none_of(servers_, has_open_entries);
  }

  // Returns nullopt if the guide allows nothing for this server now.
  std::optional<raft::ConfChangeSingle> prepare_change(Server& server) {
    const raft::ConfState& now = committed_.configuration;
    if (now.has(server.id)) {
      const bool promotes = !now.has_voter(server.id) && server.has_disk && !dice_.one_in(3);
      return raft::ConfChangeSingle{promotes ? Type::AddNode : Type::RemoveNode, server.id};
    }
    if (server.has_disk && dice_.coin() && is_settled()) wipe(server);
    if (!server.has_disk && server.has_run && !is_settled()) return std::nullopt;
    if (!server.has_disk) start(server);
    if (dice_.one_in(6)) stop(server);
    return raft::ConfChangeSingle{dice_.one_in(4) ? Type::AddLearnerNode : Type::AddNode, server.id};
  }

  void change_members() {
    raft::ConfChange change;
    for (const raft::NodeId id :
         std::set{any_server().id, dice_.one_in(3) ? any_server().id : raft::kNone}) {
      if (id == raft::kNone) continue;
      if (const auto one = prepare_change(servers_.at(id))) change.changes.push_back(*one);
    }
    Server* at = dice_.one_in(5) ? &any_server() : leader();
    if (at == nullptr || change.changes.empty()) return;
    call(*at, [&](member::Member& member) {
      const raft::Refusal refusal = member.propose_conf_change(change);
      trace(*at, base::text("proposes ", describe(change), ": ", describe(refusal)));
      if (refusal == raft::Refusal::TooFewRunningVoters) ++result_.refused_changes;
    });
  }

  // The checks.

  // A change takes effect when it is applied. If its leader dies before a survivor knows that it is committed, the
  // survivors still need a majority of the configuration before it.
  bool has_majority() const {
    const auto is_up = [&](raft::NodeId voter) { return runs(voter); };
    const member::Member* newest = nullptr;
    for (const auto& [id, server] : servers_) {
      if (!server.member || !committed_.configuration.has_voter(id)) continue;
      if (newest == nullptr || newest->applied() < server.member->applied()) newest = &*server.member;
    }
    return sim::is_quorum(committed_.configuration, is_up) &&
           sim::is_quorum(newest->node().conf_state(), is_up);
  }

  bool takes_write() {
    std::vector<std::string> keys;
    for (int tick = 0; tick < kPatience && result_.failure.empty(); tick += 5) {
      keys.push_back(write());
      scheduler_.run_for(5 * kTick);
      if (std::ranges::any_of(keys, [&](const auto& key) { return acknowledged_.contains(key); }))
        return true;
    }
    return false;
  }

  // Returns whether the cluster takes writes.
  bool check_progress() {
    if (!takes_write()) {
      if (has_majority()) fail("a majority runs, but no write succeeds");
      for (const auto& [id, server] : servers_) {
        const bool waits = server.member && !runs(server.member->node().leader());
        if (waits && server.member->problem().empty()) fail(base::text('S', id, " waits without a reason"));
      }
      return false;
    }
    const std::vector<raft::NodeId>& voters = committed_.configuration.voters;
    if (!std::ranges::all_of(voters, [&](raft::NodeId id) { return runs(id); }))
      ++result_.checks_with_losses;
    check_data();
    return true;
  }

  void check_data() {
    if (leader() == nullptr) return;
    std::set<std::string> missing = acknowledged_;
    read_.reset();
    call(*leader(), [](member::Member& member) { member.read(member::ReadMode::Linearizable, {}); });
    scheduler_.run_for(5 * kTick);
    if (!read_) return;
    for (const kv::KeyValue& found : *read_) missing.erase(found.key);
    if (!missing.empty()) fail("the acknowledged write of " + *missing.begin() + " is lost");
  }

  // Nothing fails here, except that a new member may not run when it is added.
  void check_changes() {
    scheduler_.run_for(20 * kTick);  // a change from before the last failure may still be under way
    if (!takes_write()) return;
    for (std::uint32_t changes = 1 + dice_.below(3); changes > 0; --changes) {
      change_members();
      scheduler_.run_for(dice_.magnitude(20 * kTick));
    }
    scheduler_.run_for(20 * kTick);
    if (!takes_write()) fail("a change of members has stopped the cluster");
  }

  const bool is_traced_ = std::getenv("RAFTARIUM_TRACE") != nullptr;
  Dice dice_;
  const std::uint32_t max_latency_ = dice_.one_of({10U, 60U, 150U});
  const std::uint32_t loss_one_in_ = dice_.one_of({0U, 0U, 50U, 12U});
  const std::uint64_t snapshot_entries_ = dice_.one_of({0U, 0U, 8U});
  Scheduler scheduler_;
  std::shared_ptr<const raft::Snapshot> first_;
  std::map<raft::NodeId, Server> servers_;
  std::set<std::pair<raft::NodeId, raft::NodeId>> cuts_;
  member::Configured committed_;  // the newest that any member has applied
  std::uint64_t writes_ = 0;
  bool has_faults_ = false;
  std::set<std::string> acknowledged_;
  std::optional<std::vector<kv::KeyValue>> read_;
  OperatorResult result_;
};

}  // namespace

OperatorResult play_operator_run(std::uint64_t seed) { return OperatorRun(seed).play(); }

}  // namespace raftarium::simulation
