#include "simulation/careless_run.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/text.h"
#include "member/basic_member_inl.h"
#include "raft/message.h"
#include "simulation/dice.h"
#include "simulation/scheduler.h"
#include "storage/memory_disk.h"

namespace raftarium::simulation {

namespace {

// The store, in a release that may not know the value "new". Each call of a member first says which release it is.
struct Release : member::StoreMachine {
  static inline bool is_outdated = false;
  static base::Result<Command> decode(const base::Bytes& bytes) {
    auto command = StoreMachine::decode(bytes);
    if (command && is_outdated && command->value == "new") return base::Error{"unknown command"};
    return command;
  }
  static base::Result<Release> load(base::PartSource& source) {
    auto store = StoreMachine::load(source);
    if (!store) return store.error();
    return Release{std::move(*store)};
  }
};

// Each write puts a key of its own. So a read of all keys shows what is lost, applied twice, or from elsewhere.
class CarelessRun {
 public:
  CarelessRun(std::uint64_t seed, Mistakes mistakes) : dice_(seed), mistakes_(mistakes) {
    for (std::size_t i = 0; i < (has_neighbour() ? 2 : 1) * kIds; ++i) {
      Server& server = servers_[i];
      server.site = i / kIds;
      server.id = raft::NodeId(i % kIds + 1);
      server.is_outdated = makes(Mistake::ForgetsUpgrade) && dice_.one_in(3);
      server.has_clock = makes(Mistake::HasSomeClocks) && !dice_.one_in(4);
      server.is_alone = makes(Mistake::StartsAlone) && i % kIds >= kFounders && dice_.coin();
    }
  }

  CarelessResult play() {
    for (auto& [place, server] : servers_) {
      start(server);
      keep_time(server);
    }
    scheduler_.run_for(Time{dice_.magnitude(40)} * kTick);
    const std::uint32_t pace = dice_.one_of({100U, 400U, 1500U});
    for (int step = 0; step < 300 && result_.failure.empty(); ++step) {
      act();
      scheduler_.run_for(dice_.magnitude(pace));
    }
    return result_;
  }

 private:
  using Member = member::BasicMember<Release>;
  static constexpr std::size_t kFounders = 3;
  static constexpr std::size_t kIds = 5;

  struct Write {
    std::size_t site = 0;
    kv::Command command;
    int open_attempts = 0;  // all but those that ended without effect
    std::optional<Time> acknowledged_at{};
  };
  struct Server {
    std::size_t site = 0;
    raft::NodeId id;
    storage::MemoryDisk disk;
    std::optional<Member> member;
    std::map<member::Ticket, std::string> writes;  // with their keys
    std::map<member::Ticket, Time> reads;          // with their beginnings
    Time paused_until = 0;
    bool is_first_start = true;
    bool is_outdated = false;
    bool has_clock = false;
    bool is_alone = false;
    bool is_replacement = false;
  };

  bool makes(Mistake mistake) const { return mistakes_[static_cast<std::size_t>(mistake)]; }
  bool has_neighbour() const { return makes(Mistake::SwapsFolders) || makes(Mistake::MisroutesMessages); }
  raft::NodeId any_id() { return raft::NodeId(1 + dice_.below(kIds)); }
  bool uses_leases() const { return makes(Mistake::ReadsByLease) || makes(Mistake::HasSomeClocks); }
  // A second first start is caught for sure only while there are three voters.
  bool changes_members() const {
    return (makes(Mistake::ReusesIds) || makes(Mistake::StartsAlone)) && !makes(Mistake::RepeatsFirstStart);
  }
  Server& server_at(std::size_t site, raft::NodeId id) { return servers_.at(site * kIds + id.value() - 1); }
  Server& any_server() { return servers_.at(dice_.below(static_cast<std::uint32_t>(servers_.size()))); }
  bool runs(const Server& server) const { return server.member && server.paused_until <= scheduler_.now(); }
  static bool is_traced() {
    static const bool kIsWanted = std::getenv("RAFTARIUM_TRACE") != nullptr;
    return kIsWanted;
  }
  void trace(const Server& server, const std::string& what) const {
    if (is_traced())
      std::cout << scheduler_.now() << " site " << server.site << " S" << server.id << ' ' << what << '\n';
  }
  void fail(const Server& server, const std::string& what) {
    if (result_.failure.empty())
      result_.failure =
          base::text("S", server.id, " of site ", server.site, ' ', what, " (at ", scheduler_.now(), ")");
  }

  // The program.

  void start(Server& server) {
    if (server.member) return;
    raft::Snapshot first{.conf_state = {.voters = {raft::NodeId(1), raft::NodeId(2), raft::NodeId(3)}}};
    if (server.is_alone) first.conf_state.voters = {server.id};
    member::Options options{.first = std::make_shared<const raft::Snapshot>(std::move(first))};
    if (std::exchange(server.is_first_start, false)) options.must_exist = false;
    options.first_start = member::FirstStart::Found;  // even a replacement
    options.cluster = 1;
    // Only sizes, so that short runs have snapshots and need little memory.
    options.wal.segment_bytes = 8000;
    options.snapshot = {.entries = snapshot_entries_, .keep_entries = 2, .in_proportion = false};
    if (server.has_clock) options.clock = {[this] { return scheduler_.now(); }, kTick};
    Release::is_outdated = server.is_outdated;
    auto started = Member::start(raft::Config::recommended(server.id), server.disk, options);
    trace(server, started ? "starts" : "does not start: " + started.error().message);
    if (!started) return server.disk.kill();
    server.member = std::move(*started);
    call(server, [&](Member& member) {
      if (campaigns_at_start_) member.campaign();
    });
  }

  void stop(Server& server) {
    trace(server, "stops");
    server.member.reset();
    server.disk.crash(dice_);
    server.writes.clear();
    server.reads.clear();
  }

  template <class Call>
  void call(Server& server, const Call& input) {
    if (!runs(server)) return;
    Release::is_outdated = server.is_outdated;
    Member& member = *server.member;
    input(member);
    Member::Output output;
    for (member.pump(output); member.wants_sync(); member.pump(output)) member.sync_now();
    if (member.node().role() == raft::Role::Leader && !server.is_alone)
      terms_.at(server.site) = std::max(terms_.at(server.site), member.node().term());
    for (const raft::Message& message : output.messages) send(server, message);
    for (const member::Finished& finished : output.finished) end_write(server, finished);
    for (const member::Answer& answer : output.answers) check_read(server, answer);
  }

  void keep_time(Server& server, int missed = 0) {
    scheduler_.after(kTick, [this, &server, missed] {
      if (!runs(server))
        return keep_time(server, server.member && makes(Mistake::HasSomeClocks) ? missed + 1 : 0);
      for (int tick = 0; tick <= missed; ++tick) call(server, [](Member& member) { member.tick(); });
      keep_time(server);
    });
  }

  void send(Server& sender, raft::Message message) {
    Server* receiver = &server_at(sender.site, message.to);
    // Members that are just founding two clusters with one number could be told apart by nothing.
    if (makes(Mistake::MisroutesMessages) && has_acknowledged_[0] && has_acknowledged_[1] &&
        dice_.one_in(20))
      receiver = &any_server();
    const bool arrives = !cuts_.contains({message.from, message.to}) && !dice_.one_in(loss_one_in_);
    if (message.snapshot != nullptr) sender.member->report_snapshot(message.to, arrives);
    if (!arrives) return;
    message = raft::decode_message(raft::encode(message)).value();
    const auto deliver = [this, receiver, message] {
      if (is_traced() && runs(*receiver)) trace(*receiver, "gets " + describe(message));
      call(*receiver, [&](Member& member) { member.step(message); });
    };
    scheduler_.after(1 + dice_.magnitude(max_latency_), deliver);
    if (dice_.one_in(30)) scheduler_.after(dice_.magnitude(100 * kTick), deliver);
  }

  // The clients.

  // A member that runs alone is a cluster of its own, until it follows a leader.
  static bool serves(const Server& server) {
    const raft::NodeId leader = server.member->node().leader();
    return !server.is_alone || (leader != raft::kNone && leader != server.id);
  }

  void write(Server& server) {
    if (!runs(server)) return;
    const std::string key = base::text('k', writes_.size());
    kv::Command command{.key = key,
                        .value = makes(Mistake::ForgetsUpgrade) && dice_.one_in(10) ? "new" : "v"};
    if (makes(Mistake::OmitsSequence) && dice_.one_in(3)) {
      command.client = 1;
    } else if (makes(Mistake::SharesClientId) && dice_.one_in(3)) {
      command.client = 2;
      command.sequence = ++shared_sequences_.at(dice_.below(2));
    } else if (makes(Mistake::RetriesLate) && dice_.coin()) {
      command.client = 3 + writes_.size();
      command.sequence = 1;
    }
    writes_[key] = {serves(server) ? server.site : kIds, command};
    submit(server, key);
  }

  void submit(Server& server, const std::string& key) {
    call(server, [&](Member& member) {
      ++writes_.at(key).open_attempts;
      server.writes[member.submit(writes_.at(key).command)] = key;
    });
  }

  void retry(Server& server) {
    const auto write =
        writes_.find(base::text('k', dice_.below(static_cast<std::uint32_t>(writes_.size() + 1))));
    if (write == writes_.end() || write->second.command.client == 0 || !runs(server)) return;
    if (write->second.site == server.site && serves(server)) submit(server, write->first);
  }

  void end_write(Server& server, const member::Finished& finished) {
    Write& write = writes_.at(server.writes.at(finished.ticket));
    trace(server, base::text("ends the write of ", write.command.key, ": ", describe(finished.end), ' ',
                             finished.why));
    if (finished.end == member::RequestEnd::Refused || finished.end == member::RequestEnd::Dropped)
      --write.open_attempts;
    if (finished.end != member::RequestEnd::Committed || write.acknowledged_at) return;
    write.acknowledged_at = scheduler_.now();
    has_acknowledged_.at(server.site) = has_acknowledged_.at(server.site) || !server.is_alone;
    ++result_.acknowledged_writes;
  }

  void read(Server& server) {
    if (!runs(server) || !serves(server)) return;
    const auto mode = uses_leases() ? member::ReadMode::Lease : member::ReadMode::Linearizable;
    call(server, [&](Member& member) { server.reads[member.read(mode, {})] = scheduler_.now(); });
  }

  void check_read(Server& server, const member::Answer& answer) {
    if (answer.end != member::RequestEnd::Committed) return;
    ++result_.answered_reads;
    if (server.is_replacement) ++result_.reads_at_replacements;
    std::set<std::string> keys;
    for (const kv::KeyValue& found : answer.result.found) {
      const Write& write = writes_.at(found.key);
      if (write.site != server.site) fail(server, "reads " + found.key + " of another cluster");
      if (write.open_attempts == 0) fail(server, "reads " + found.key + ", which was refused");
      if (found.version > 1) fail(server, "has applied " + found.key + " twice");
      keys.insert(found.key);
    }
    for (const auto& [key, write] : writes_) {
      const bool is_due = write.acknowledged_at && *write.acknowledged_at < server.reads.at(answer.ticket);
      if (is_due && write.site == server.site && !keys.contains(key)) fail(server, "misses " + key);
    }
  }

  // The operator.

  void act() {
    Server& server = any_server();
    switch (dice_.below(20)) {
      case 0:
        return stop(server);
      case 1:
      case 2:
        for (auto& [place, other] : servers_) {
          if (!dice_.one_in(3)) start(other);
        }
        return;
      case 3:
        return change_network();
      case 4:
      case 5:
      case 6:
        return make_mistake(server);
      case 7:
      case 8:
        return changes_members() ? change_members(server.site) : retry(server);
      case 9:
      case 10:
      case 11:
        return retry(server);
      case 12:
      case 13:
      case 14:
        for (auto& [place, other] : servers_) read(other);
        return;
      default:
        write(server);
        for (auto& [place, other] : servers_) {
          if (other.member && other.member->node().role() == raft::Role::Leader) write(other);
        }
    }
  }

  void change_network() {
    if (dice_.coin()) cuts_.clear();
    const std::uint32_t sides = dice_.one_in(3) ? 0 : dice_.next();
    split(sides, dice_.one_in(3));
  }

  // `sides` has a bit for each id.
  void split(std::uint32_t sides, bool is_partial) {
    for (std::uint32_t a = 1; a <= kIds; ++a) {
      for (std::uint32_t b = 1; b < a; ++b) {
        if (((sides >> a ^ sides >> b) & 1U) == 0 || (is_partial && !dice_.one_in(3))) continue;
        cuts_.insert({{raft::NodeId(a), raft::NodeId(b)}, {raft::NodeId(b), raft::NodeId(a)}});
      }
    }
  }

  void make_mistake(Server& server) {
    if (uses_leases() && dice_.coin()) {
      if (dice_.coin()) return call(server, [](Member& member) { member.campaign(); });
      server.paused_until = scheduler_.now() + dice_.magnitude(50 * kTick);
      scheduler_.after(server.paused_until - scheduler_.now(), [this, &server] { read(server); });
    } else if (server.is_outdated && dice_.one_in(4)) {
      stop(server);
      server.is_outdated = false;
    } else if (makes(Mistake::SwapsFolders) && dice_.one_in(3)) {
      swap_folders(swapped_ != raft::kNone ? swapped_ : server.id);
    } else if (makes(Mistake::WipesDisk) && dice_.one_in(12)) {
      wipe(server, false);
    } else if (makes(Mistake::RepeatsFirstStart) && dice_.one_in(6)) {
      wipe(server, true);
    } else if (changes_members()) {
      change_members(server.site);
    }
  }

  // If all founders had new disks, they would be a new cluster. So S1 never gets a second first start.
  void wipe(Server& server, bool is_first_start) {
    if (server.id == swapped_ || (is_first_start && server.id == raft::NodeId(1))) return;
    stop(server);
    trace(server, "is wiped");
    server.disk.wipe();
    server.is_first_start = server.is_replacement = is_first_start;
    start(server);
  }

  // One id at a time. A majority of another cluster's folders simply is that cluster.
  void swap_folders(raft::NodeId id) {
    Server& one = server_at(0, id);
    Server& other = server_at(1, id);
    if (!has_acknowledged_[0] || !has_acknowledged_[1] || one.is_alone || other.is_alone) return;
    // A folder that no cluster has admitted yet belongs to both.
    if (swapped_ == raft::kNone && (!has_applied(one) || !has_applied(other))) return;
    swapped_ = swapped_ == id ? raft::kNone : id;
    stop(one);
    stop(other);
    trace(one, "swaps its folder");
    std::swap(one.disk, other.disk);
    start(one);
    start(other);
  }
  static bool has_applied(const Server& server) {
    return server.member && !server.member->applied().is_zero();
  }

  void change_members(std::size_t site) {
    for (std::size_t id = 1; id <= kIds; ++id) {
      Server& leader = server_at(site, raft::NodeId(id));
      if (!runs(leader) || leader.is_alone || leader.member->node().role() != raft::Role::Leader) continue;
      const raft::ConfState now = leader.member->node().conf_state();
      Server& changed = server_at(site, any_id());
      if (!now.has(changed.id) && makes(Mistake::ReusesIds) && is_newest(leader) && dice_.coin())
        return reuse_id(changed);
      raft::ConfChange change{.changes = {change_of(changed.id, now)}};
      // With fewer than three voters, one swapped folder could be a majority.
      if (has_neighbour() && now.has_voter(changed.id) && now.voters.size() <= kFounders) return;
      if (const raft::NodeId second = any_id(); !has_neighbour() && second != changed.id && dice_.one_in(4))
        change.changes.push_back(change_of(second, now));
      trace(leader, "proposes " + describe(change));
      return call(leader, [&](Member& member) { member.propose_conf_change(change); });
    }
  }

  raft::ConfChangeSingle change_of(raft::NodeId id, const raft::ConfState& now) {
    using Type = raft::ConfChangeType;
    if (now.has_voter(id)) return {Type::RemoveNode, id};
    return {!now.has(id) && dice_.one_in(4) ? Type::AddLearnerNode : Type::AddNode, id};
  }

  // The new machine often meets the member that knows least, and nobody else.
  void reuse_id(Server& server) {
    wipe(server, true);
    if (dice_.coin()) return;
    const Server* outdated = &server;
    for (std::size_t id = 1; id <= kIds; ++id) {
      Server& other = server_at(server.site, raft::NodeId(id));
      start(other);
      if (!other.member || other.id == server.id || !other.member->node().conf_state().has(server.id))
        continue;
      if (outdated == &server || dice_.coin()) outdated = &other;
    }
    if (outdated == &server) return;
    cuts_.clear();
    split(1U << server.id.value() | 1U << outdated->id.value(), false);
    scheduler_.run_for(40 * kTick);
  }

  // Otherwise the id that it shows as removed may have been added again, and this would be the loss of a member's disk.
  bool is_newest(const Server& leader) const {
    const raft::RawNode& node = leader.member->node();
    return node.term() >= terms_.at(leader.site) && node.applied() == node.last_index();
  }

  Dice dice_;
  Mistakes mistakes_;
  const std::uint32_t max_latency_ = dice_.one_of({10U, 60U, 300U});
  const std::uint32_t loss_one_in_ = dice_.one_of({0U, 0U, 50U, 8U});
  const std::uint64_t snapshot_entries_ = dice_.one_of({0U, 0U, 8U});
  const bool campaigns_at_start_ = dice_.coin();
  Scheduler scheduler_;
  std::map<std::size_t, Server> servers_;
  std::set<std::pair<raft::NodeId, raft::NodeId>> cuts_;
  raft::NodeId swapped_;
  std::array<bool, 2> has_acknowledged_{};  // by site
  std::array<raft::Term, 2> terms_{};       // by site: of the newest leader
  std::array<std::uint64_t, 2> shared_sequences_{};
  std::map<std::string, Write> writes_;
  CarelessResult result_;
};

}  // namespace

CarelessResult play_careless_run(std::uint64_t seed, Mistakes mistakes) {
  return CarelessRun(seed, mistakes).play();
}

}  // namespace raftarium::simulation
