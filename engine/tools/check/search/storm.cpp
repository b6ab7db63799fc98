#include "check/search/storm.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "check/record/words.h"

namespace raftarium::check {

namespace {

using Do = sim::Command::Kind;

constexpr unsigned kClients = kWrites | kReads;
constexpr unsigned kEverything = kClients | kNetwork | kClocks | kCrashes | kDisks;
constexpr Profile kProfiles[] = {{"calm", kClients},
                                 {"network", kClients | kNetwork},
                                 {"clocks", kClients | kNetwork | kClocks},
                                 {"disks", kClients | kCrashes | kDisks},
                                 {"storm", kEverything},
                                 {"liveness", kEverything, true}};
constexpr TimeUs kStormTimeouts = 40;
constexpr TimeUs kStormTimeoutsInRealTime = 20;

// Each blow strikes, lets time pass, and leaves the repair to calm().
class Storm {
 public:
  Storm(Run& run, const StormPlan& plan, std::uint64_t seed)
      : run_(run),
        areas_(plan.profile.areas & (plan.real_time ? ~unsigned{kClocks} : ~0U)),
        leaves_broken_(plan.profile.leaves_broken),
        prng_(seed, 7),
        timeout_us_(run.timeout_us()),
        requests_per_timeout_(plan.real_time ? 10 : (areas_ == kClients ? 4 : 1)),
        keys_(1 + below(3)) {}

  void run(TimeUs end_us) {
    struct Generator {
      void (Storm::*strike)();
      unsigned needs;
    };
    static constexpr Generator kGenerators[] = {{&Storm::cut_off_leader, kNetwork},
                                                {&Storm::split, kNetwork},
                                                {&Storm::cut_links, kNetwork},
                                                {&Storm::spoil_links, kNetwork},
                                                {&Storm::pause, kNetwork},
                                                {&Storm::depose_leaders, kNetwork},
                                                {&Storm::depose_leaders, kNetwork | kWrites},
                                                {&Storm::read_after_change, kNetwork | kClients},
                                                {&Storm::hold_messages, kNetwork},
                                                {&Storm::repeat_appends, kNetwork | kClocks | kWrites},
                                                {&Storm::answer_terms_later, kNetwork | kClocks | kWrites},
                                                {&Storm::rival_candidates, kNetwork | kClocks},
                                                {&Storm::hurry_laggard, kNetwork | kClocks},
                                                {&Storm::move_clock, kClocks},
                                                {&Storm::crash, kCrashes},
                                                {&Storm::crash_voters, kCrashes | kClocks},
                                                {&Storm::fail_power, kCrashes | kDisks}};
    std::vector<const Generator*> chosen;
    for (const Generator& generator : kGenerators) {
      if (has(generator.needs) && servers() > 1) chosen.insert(chosen.end(), 1U << below(3), &generator);
    }
    await_leader();
    pass(timeout_us_);
    while (!run_.is_over() && run_.now_us() < end_us) {
      calm();
      if (!one_in(4)) await_leader();
      pass(about(timeout_us_));
      if (!chosen.empty()) (this->*chosen[below(chosen.size())]->strike)();
    }
    if (!leaves_broken_ && one_in(2)) calm();
    wait(1000);
  }

 private:
  bool has(unsigned areas) const { return (areas_ & areas) == areas; }
  std::uint32_t below(std::size_t bound) { return prng_.below(static_cast<std::uint32_t>(bound)); }
  bool one_in(std::uint32_t many) { return below(many) == 0; }
  // Whole milliseconds, from none to twice the time.
  TimeUs about(TimeUs time_us) { return 1000 * prng_.between(0, 2 * time_us / 1000); }
  std::size_t servers() const { return run_.cluster().members; }
  NodeId any() { return NodeId(1 + below(servers())); }
  NodeId any_but(NodeId node) { return NodeId((node.value() + below(servers() - 1)) % servers() + 1); }
  NodeId leader_or_any() { return run_.leader() != raft::kNone ? run_.leader() : any(); }

  void act(const sim::Command& command) { static_cast<void>(run_.act(command)); }
  void act(const sim::Command& command, const sim::Command& undo) {
    if (run_.act(command) && std::find(undo_.begin(), undo_.end(), undo) == undo_.end())
      undo_.push_back(undo);
  }
  void calm() {
    for (const sim::Command& command : std::exchange(undo_, {})) act(command);
  }
  void wait(TimeUs time_us, Run::Stop stop = {}) { run_.run_before(run_.now_us() + time_us, stop); }

  // Lets time pass while clients work.
  void pass(TimeUs time_us) {
    const TimeUs end_us = run_.now_us() + time_us;
    while (!run_.is_over() && run_.now_us() < end_us) {
      const TimeUs pause_us = 1000 + about(timeout_us_ / requests_per_timeout_);
      wait(std::min(pause_us, end_us - run_.now_us()));
      if (run_.now_us() < end_us) request(one_in(4) ? any() : raft::kNone);
    }
  }

  void write(NodeId through, std::uint32_t key) {
    if (!has(kWrites)) return;
    written_[key] = ++value_;
    act({.kind = Do::Put, .node = through, .key = base::text(key + 1), .value = base::text(value_)});
  }
  void read(NodeId through, std::uint32_t key) {
    if (has(kReads)) act({.kind = Do::Read, .node = through, .key = base::text(key + 1)});
  }
  void request(NodeId through) {
    const std::uint32_t key = below(keys_);
    const std::uint32_t what = below(5);
    if (what < 2 && has(kReads)) return read(through, key);
    if (what < 4 || !has(kWrites)) return write(through, key);
    const std::uint32_t expected = std::exchange(written_[key], ++value_);
    act({.kind = Do::Swap,
         .node = through,
         .key = base::text(key + 1),
         .value = base::text(value_),
         .expected = base::text(expected)});
  }

  // Waits for another leader than `old`. Returns kNone if there is none in time.
  NodeId await_leader(NodeId old = raft::kNone) {
    const auto is_new = [&] { return run_.leader() != raft::kNone && run_.leader() != old; };
    if (!is_new()) wait(6 * timeout_us_, [&](const Line&) { return is_new(); });
    return is_new() ? run_.leader() : raft::kNone;
  }
  void await_answer() {
    wait(2 * timeout_us_,
         [](const Line& line) { return line.kind == Line::Kind::Sent && client_named(line.to) != 0; });
  }

  // Leaves `node` with a minority, and connects all others.
  void set_apart(NodeId node) {
    std::vector<NodeId> group{node};
    if (servers() > 4 && one_in(2)) group.push_back(any_but(node));
    act({.kind = Do::Partition, .groups = {group, {sim::kTheOthers}}}, {.kind = Do::HealAll});
  }
  void clog(NodeId from, NodeId to) {
    sim::LinkSettings link = run_.usual_link();
    link.clogged = true;
    act({.kind = Do::SetLink, .node = from, .peer = to, .link = link}, {.kind = Do::HealAll});
  }

  void cut_off_leader() {
    const NodeId old = leader_or_any();
    set_apart(old);
    for (std::uint32_t writes = below(4); writes > 0; --writes) request(old);
    pass(timeout_us_ + about(2 * timeout_us_));
  }

  void split() {
    act({.kind = Do::Partition, .size = 1 + below(servers() / 2)}, {.kind = Do::HealAll});
    pass(about(3 * timeout_us_));
  }

  void cut_links() {
    for (std::uint32_t cuts = 1 + below(3); cuts > 0; --cuts) {
      const NodeId from = one_in(2) ? leader_or_any() : any();
      act({.kind = Do::Cut, .node = from, .peer = any_but(from)}, {.kind = Do::HealAll});
    }
    pass(about(3 * timeout_us_));
  }

  void spoil_links() {
    sim::LinkSettings link = run_.usual_link();
    if (one_in(2)) link.latency_mean_us = about(timeout_us_ / 2);
    if (one_in(2)) link.loss_per_million = 100'000 * (1 + below(4));
    if (one_in(2) && !run_.recording().real_time)
      link.duplicate_per_million = link.replay_per_million = 150'000;
    act({.kind = Do::SetLink, .link = link}, {.kind = Do::SetLink, .link = run_.usual_link()});
    pass(about(3 * timeout_us_));
  }

  void pause() {
    const NodeId node = one_in(2) ? leader_or_any() : any();
    act({.kind = Do::Pause, .node = node}, {.kind = Do::Resume, .node = node});
    pass(about(3 * timeout_us_));
    request(node);
  }

  // Each leader is cut off early, with an entry of its own or right after its first commit (Raft paper, Figure 8).
  void depose_leaders() {
    NodeId leader = await_leader();
    for (std::uint32_t round = 0, rounds = 3 + below(3); round < rounds && leader != raft::kNone; ++round) {
      const bool at_once = round < 2 ? !one_in(5) : one_in(4);
      if (!at_once) {
        wait(timeout_us_ / 2 + about(timeout_us_ / 2), [&](const Line& line) {
          return line.kind == Line::Kind::Reported &&
                 read_reported_event(line, servers()).event == "committed";
        });
      }
      set_apart(leader);
      if (at_once) write(leader, below(keys_));
      leader = await_leader(leader);
    }
    pass(timeout_us_);
  }

  // Reads from the new leader before it has committed anything, and from the old one after the new one has.
  void read_after_change() {
    const NodeId old = leader_or_any();
    const std::uint32_t key = below(keys_);
    write(old, key);
    await_answer();
    set_apart(old);
    const NodeId next = await_leader(old);
    read(next, key);
    wait(timeout_us_ / 4);
    write(next, key);
    await_answer();
    wait(2000);
    read(old, key);
    wait(timeout_us_ / 2);
  }

  // Messages to one server arrive terms later.
  void hold_messages() {
    const NodeId to = one_in(2) ? leader_or_any() : any();
    for (NodeId from(1); from.value() <= servers(); ++from) {
      if (from != to && !one_in(4)) clog(from, to);
    }
    if (has(kClocks) && one_in(2)) act({.kind = Do::Timeout, .node = to});
    pass(about(3 * timeout_us_));
  }

  // Followers get old appends again while their answers wait. Then the leader commits, and is cut off.
  void repeat_appends() {
    const NodeId leader = leader_or_any();
    const auto with_each_follower = [&](auto does) {
      for (NodeId node(1); node.value() <= servers(); ++node) {
        if (node != leader) does(node);
      }
    };
    act({.kind = Do::SetLink, .link = {.latency_min_us = 2000, .replay_per_million = 1'000'000}},
        {.kind = Do::SetLink, .link = run_.usual_link()});
    with_each_follower([&](NodeId node) { clog(node, leader); });
    for (int i = 0; i < 2; ++i) {
      write(leader, below(keys_));
      wait(timeout_us_ / 12);
    }
    with_each_follower([&](NodeId node) {
      act({.kind = Do::Cut, .node = leader, .peer = node});
      act({.kind = Do::Heal, .node = node, .peer = leader});
    });
    wait(timeout_us_ / 10);
    set_apart(leader);
    await_leader(leader);
  }

  // One follower confirms entries that are then replaced. Its answers arrive when the same server leads again.
  void answer_terms_later() {
    if (servers() < 5) return;
    const NodeId leader = leader_or_any();
    const NodeId follower = any_but(leader);
    const sim::Command apart{.kind = Do::Partition, .groups = {{leader, follower}, {sim::kTheOthers}}};
    act(apart, {.kind = Do::HealAll});
    clog(follower, leader);
    for (int i = 0; i < 5; ++i) write(leader, below(keys_));
    if (await_leader(leader) == raft::kNone) return;
    const NodeId third = run_.leader();
    write(third, below(keys_));
    act({.kind = Do::Partition, .groups = {{sim::kTheOthers}}});
    wait(timeout_us_);
    act({.kind = Do::Timeout, .node = leader});
    wait(timeout_us_ / 3);
    act({.kind = Do::Partition, .groups = {{leader, follower, third}, {sim::kTheOthers}}});
    act({.kind = Do::Cut, .node = leader, .peer = follower});
    write(leader, below(keys_));
    wait(timeout_us_ / 10);
    act({.kind = Do::Heal, .node = follower, .peer = leader});
    wait(timeout_us_ / 5);
    act({.kind = Do::Partition, .groups = {{leader, third}, {sim::kTheOthers}}});
    await_leader(leader);
  }

  // Two servers stand for the same term. The requests of the second wait, and the first wins. Returns the first.
  NodeId let_two_stand(NodeId second) {
    NodeId first = any_but(second);
    if (first == run_.leader()) first = any_but(second);
    act({.kind = Do::Cut, .node = first, .peer = second}, {.kind = Do::HealAll});
    for (NodeId to(1); to.value() <= servers(); ++to) {
      if (to != second) clog(second, to);
    }
    act({.kind = Do::Timeout, .node = first});
    act({.kind = Do::Timeout, .node = second});
    wait(timeout_us_ / 2, [&](const Line&) { return run_.leader() == first; });
    return first;
  }
  void let_second_through(NodeId first, NodeId second) {
    for (NodeId to(1); to.value() <= servers(); ++to) {
      if (to != first && to != second) act({.kind = Do::Heal, .node = second, .peer = to});
    }
    wait(timeout_us_ / 2);
  }

  void rival_candidates() {
    const NodeId second = any_but(leader_or_any());
    const NodeId first = let_two_stand(second);
    if (one_in(2)) act({.kind = Do::Isolate, .node = first});
    wait(about(timeout_us_ / 8));
    let_second_through(first, second);
  }

  void crash_voters() {
    const NodeId second = any_but(leader_or_any());
    const NodeId first = let_two_stand(second);
    act({.kind = Do::Isolate, .node = first});
    for (NodeId voter(1); voter.value() <= servers(); ++voter) {
      if (voter == first || voter == second) continue;
      act({.kind = Do::Crash, .node = voter});
      act({.kind = Do::Restart, .node = voter});
    }
    let_second_through(first, second);
  }

  // A server with an old log and a fast clock asks for votes again and again.
  void hurry_laggard() {
    const NodeId leader = leader_or_any();
    const NodeId laggard = any_but(leader);
    act({.kind = Do::Cut, .node = leader, .peer = laggard}, {.kind = Do::HealAll});
    write(leader, below(keys_));
    wait(timeout_us_ / 2);
    act({.kind = Do::Isolate, .node = leader});
    act({.kind = Do::Drift, .node = laggard, .drift_ppm = 1'000'000}, {.kind = Do::Drift, .node = laggard});
    wait(timeout_us_ + about(timeout_us_));
  }

  void move_clock() {
    const NodeId node = any();
    if (one_in(2)) {
      act({.kind = Do::Timeout, .node = node});
    } else {
      act({.kind = Do::Drift, .node = node, .drift_ppm = 100'000 * prng_.between(-5, 10)},
          {.kind = Do::Drift, .node = node});
    }
    pass(about(2 * timeout_us_));
  }

  void crash() {
    const NodeId node = one_in(2) ? leader_or_any() : any();
    act({.kind = Do::Crash, .node = node, .unsynced = static_cast<member::Unsynced>(below(3))},
        {.kind = Do::Restart, .node = node});
    pass(about(2 * timeout_us_));
  }

  // Some disks are slow. The power fails as soon as a write is answered, and one server may return late.
  void fail_power() {
    const NodeId leader = leader_or_any();
    const std::uint32_t which = below(3);
    for (NodeId node(1); node.value() <= servers(); ++node) {
      if (which != 0 && (node == leader) != (which == 1)) continue;
      act({.kind = Do::SetDisk, .node = node, .disk = {timeout_us_ / 3}},
          {.kind = Do::SetDisk, .node = node, .disk = run_.server(node).disk});
    }
    const NodeId late = which == 1 ? any_but(leader) : leader;
    for (NodeId node(1); which == 1 && node.value() <= servers(); ++node) {
      if (node != leader && node != late && servers() == 3)
        act({.kind = Do::Cut, .node = leader, .peer = node}, {.kind = Do::HealAll});
    }
    write(leader, below(keys_));
    await_answer();
    for (NodeId node(1); node.value() <= servers(); ++node) {
      act({.kind = Do::Crash, .node = node}, {.kind = Do::Restart, .node = node});
      if (node != late) act({.kind = Do::Restart, .node = node});
    }
    await_leader();
    pass(about(timeout_us_));
  }

  Run& run_;
  unsigned areas_;
  bool leaves_broken_;
  base::Prng prng_;
  TimeUs timeout_us_;
  TimeUs requests_per_timeout_;
  std::uint32_t keys_;
  std::uint32_t value_ = 0;                         // each write has its own
  std::map<std::uint32_t, std::uint32_t> written_;  // the last value by key
  std::vector<sim::Command> undo_;
};

}  // namespace

std::span<const Profile> profiles() { return kProfiles; }

lab::Scenario cluster_of(const StormPlan& plan, std::uint64_t seed) {
  constexpr std::size_t kSizes[] = {3, 5, 3, 4, 3, 5};
  base::Prng prng(seed, 6);
  lab::Scenario scenario;
  scenario.name = "storm";
  scenario.title = base::text("Profile ", plan.profile.name, ", seed ", seed);
  sim::WorldConfig& cluster = scenario.cluster;
  cluster.seed = seed;
  cluster.members = kSizes[prng.below(std::size(kSizes))];
  if (plan.servers != 0) cluster.members = plan.servers;
  const TimeUs timeout_us = 1000 * (plan.election_ms != 0 ? plan.election_ms : plan.real_time ? 1000 : 150);
  cluster.election_ticks = static_cast<int>(timeout_us / cluster.tick_us);
  cluster.heartbeat_ticks = cluster.election_ticks / 3;
  cluster.request_timeout_us = std::max(cluster.request_timeout_us, timeout_us);
  cluster.request_deadline_us = 4 * cluster.request_timeout_us;
  cluster.ordered_links = prng.below(2) == 0;
  cluster.latency_min_us = 1000 * prng.between(2, 6);
  cluster.latency_mean_us = 1000 * prng.between(0, 5);
  if ((plan.profile.areas & kDisks) != 0) cluster.sync_mean_us = 1000 * prng.between(0, 3);
  return scenario;
}

Played play_storm(const Setup& setup, const StormPlan& plan, std::uint64_t seed) {
  Run run(setup, cluster_of(plan, seed));
  Storm(run, plan, seed)
      .run(run.timeout_us() * (plan.real_time ? kStormTimeoutsInRealTime : kStormTimeouts));
  return run.finish();
}

}  // namespace raftarium::check
