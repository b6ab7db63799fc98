// Sequences of faults that random single faults seldom hit upon. Each aims at a mistake that implementations of Raft
// are known to make. No call has two arguments that draw random numbers, because compilers evaluate arguments in
// different orders.

#include <algorithm>
#include <cstdint>
#include <vector>

#include "hunt/random_runs/generators.h"
#include "hunt/random_runs/profile.h"

namespace raftarium::hunt {

using raft::NodeId;

NodeId await_leader(FaultInjector& injector, NodeId old) {
  const auto is_new = [&] { return injector.leader() != raft::kNone && injector.leader() != old; };
  if (!is_new()) injector.wait(3 * injector.timeout_us(), [&](const sim::Event&) { return is_new(); });
  return is_new() ? injector.leader() : raft::kNone;
}

namespace {

using Act = sim::Command::Kind;

// One run of a sequence.
class Sequence {
 public:
  explicit Sequence(FaultInjector& injector) : s_(injector), timeout_us_(injector.min_timeout_us()) {}

  // Each leader is cut off early, with an entry of its own or right after its first commit (Raft paper, Figure 8).
  bool depose_leaders() {
    NodeId leader = await_leader(s_);
    if (leader == raft::kNone) return false;
    for (std::uint32_t round = 0, rounds = 3 + s_.below(3); round < rounds && leader != raft::kNone;
         ++round) {
      const bool at_once = round < 2 ? !s_.one_in(5) : s_.one_in(4);
      if (!at_once) {
        s_.wait(timeout_us_ / 2 + up_to(timeout_us_), [](const sim::Event& event) {
          return event.kind == sim::Event::Kind::Raft &&
                 event.raft.kind == raft::Event::Kind::CommitAdvanced;
        });
      }
      set_apart(leader);
      if (at_once) write(leader);
      leader = await_leader(s_, leader);
    }
    s_.serve_clients(timeout_us_);
    return true;
  }

  // Reads from the new leader before it has committed anything, and from the old one after the new one has.
  bool read_after_change() {
    const NodeId old = leader_or_any();
    const std::uint32_t key = s_.any_key();
    s_.act(s_.request(Act::Put, old, key));
    await_reply();
    set_apart(old);
    const NodeId next = await_leader(s_, old);
    s_.act(s_.request(Act::Read, next, key));
    s_.wait(timeout_us_ / 4);
    s_.act(s_.request(Act::Put, next, key));
    await_reply();
    s_.wait(2000);
    s_.act(s_.request(Act::Read, old, key));
    s_.wait(timeout_us_ / 2);
    return true;
  }

  // Messages to one server arrive terms later.
  bool hold_messages() {
    const NodeId to = s_.victim();
    for (const NodeId from : others(to)) {
      if (!s_.one_in(4)) clog(from, to);
    }
    if (s_.one_in(2)) s_.act({.kind = Act::Timeout, .node = to});
    s_.serve_clients(up_to(6 * timeout_us_));
    return true;
  }

  // Followers get old appends again while their replies wait. Then the leader commits, and is cut off.
  bool repeat_appends() {
    const NodeId leader = leader_or_any();
    s_.act({.kind = Act::SetLink, .link = {.latency_min_us = 2000, .replay_per_million = 1'000'000}},
           {.kind = Act::SetLink, .link = sim::usual_link(s_.cluster())});
    for (const NodeId node : others(leader)) clog(node, leader);
    for (int i = 0; i < 2; ++i) {
      write(leader);
      s_.wait(timeout_us_ / 12);
    }
    for (const NodeId node : others(leader)) {
      cut(leader, node);
      s_.act({.kind = Act::Heal, .node = node, .peer = leader});
    }
    s_.wait(timeout_us_ / 10);
    set_apart(leader);
    s_.act({.kind = Act::SetLink, .link = sim::usual_link(s_.cluster())});
    await_leader(s_, leader);
    return true;
  }

  // One follower acknowledges entries that are then replaced. Its replies arrive when the same server leads again.
  bool reply_terms_later() {
    if (s_.cluster().members < 5) return false;
    const NodeId leader = leader_or_any();
    const NodeId follower = s_.any_but(leader);
    partition({leader, follower});
    clog(follower, leader);
    for (int i = 0; i < 5; ++i) write(leader);
    const NodeId third = await_leader(s_, leader);
    if (third == raft::kNone) return true;
    write(third);
    s_.act(
        {.kind = Act::Partition, .groups = {s_.members()}});  // unlike a heal, this keeps the link clogged
    s_.wait(timeout_us_);
    s_.act({.kind = Act::Timeout, .node = leader});
    s_.wait(timeout_us_ / 3);
    partition({leader, follower, third});
    cut(leader, follower);
    write(leader);
    s_.wait(timeout_us_ / 10);
    s_.act({.kind = Act::Heal, .node = follower, .peer = leader});
    s_.wait(timeout_us_ / 5);
    partition({leader, third});
    await_leader(s_, leader);
    return true;
  }

  // Voters get the request of a second candidate after the first has won.
  bool rival_candidates() {
    const NodeId second = s_.any_but(leader_or_any());
    const NodeId first = start_two_elections(second);
    if (s_.one_in(2)) isolate(first);
    s_.wait(up_to(timeout_us_ / 4));
    let_second_through(first, second);
    return true;
  }

  // The same, after the voters have restarted.
  bool crash_voters() {
    const NodeId second = s_.any_but(leader_or_any());
    const NodeId first = start_two_elections(second);
    isolate(first);
    for (const NodeId voter : others(first)) {
      if (voter != second && s_.act({.kind = Act::Crash, .node = voter}))
        s_.act({.kind = Act::Restart, .node = voter});
    }
    let_second_through(first, second);
    return true;
  }

  // A server with an old log and a fast clock asks for votes again and again.
  bool hurry_laggard() {
    const NodeId leader = leader_or_any();
    const NodeId laggard = s_.any_but(leader);
    cut(leader, laggard);
    write(leader);
    s_.wait(timeout_us_ / 2);
    isolate(leader);
    s_.act({.kind = Act::Drift, .node = laggard, .drift_ppm = 1'000'000},
           {.kind = Act::Drift, .node = laggard});
    s_.wait(timeout_us_ + up_to(2 * timeout_us_));
    return true;
  }

  // Some disks are slow. The power fails as soon as a write is acknowledged, and one server returns late.
  bool fail_power() {
    enum class Slow : std::uint8_t { All, Leader, Followers };
    const NodeId leader = leader_or_any();
    const auto slow = static_cast<Slow>(s_.below(3));
    for (const NodeId node : s_.members()) {
      if (slow != Slow::All && (node == leader) != (slow == Slow::Leader)) continue;
      s_.act({.kind = Act::SetDisk, .node = node, .disk = {std::min(timeout_us_ / 3, sim::kMaxSyncUs)}},
             {.kind = Act::SetDisk, .node = node, .disk = usual_disk(s_.cluster().of(node))});
    }
    const NodeId late = slow == Slow::Leader ? s_.any_but(leader) : leader;
    for (const NodeId node : others(leader)) {
      if (slow == Slow::Leader && node != late && s_.cluster().members == 3) cut(leader, node);
    }
    write(leader);
    await_reply();
    for (const NodeId node : s_.members()) {
      s_.act({.kind = Act::Crash, .node = node}, {.kind = Act::Restart, .node = node});
      if (node != late) s_.act({.kind = Act::Restart, .node = node});
    }
    await_leader(s_);
    s_.serve_clients(up_to(2 * timeout_us_));
    return true;
  }

 private:
  sim::TimeUs up_to(sim::TimeUs time_us) { return s_.prng().between(0, time_us); }
  NodeId leader_or_any() { return s_.leader() != raft::kNone ? s_.leader() : s_.any(); }
  std::vector<NodeId> others(NodeId node) const {
    std::vector<NodeId> all = s_.members();
    std::erase(all, node);
    return all;
  }

  void write(NodeId through) { s_.act(s_.request(Act::Put, through, s_.any_key())); }
  // Waits until the newest request has its result.
  void await_reply() {
    const std::uint64_t newest = s_.target().requests();
    s_.wait(2 * timeout_us_, [&](const sim::Event& event) {
      return event.kind == sim::Event::Kind::RequestDone && event.request == newest;
    });
  }

  void break_links(const sim::Command& command) { s_.act(command, {.kind = Act::HealAll}); }
  void cut(NodeId from, NodeId to) { break_links({.kind = Act::Cut, .node = from, .peer = to}); }
  void clog(NodeId from, NodeId to) { break_links(clogged(s_, from, to)); }
  void isolate(NodeId node) { break_links({.kind = Act::Isolate, .node = node}); }
  void partition(const std::vector<NodeId>& group) {
    break_links({.kind = Act::Partition, .groups = {group, {sim::kTheOthers}}});
  }
  // Leaves `node` with a minority, and connects all others.
  void set_apart(NodeId node) {
    std::vector<NodeId> group{node};
    if (s_.cluster().members > 4 && s_.one_in(2)) group.push_back(s_.any_but(node));
    partition(group);
  }

  // Two servers campaign in the same term. The requests of the second wait, and the first wins. Returns the first.
  NodeId start_two_elections(NodeId second) {
    NodeId first = s_.any_but(second);
    if (first == s_.leader()) first = s_.any_but(second);
    cut(first, second);
    for (const NodeId to : others(second)) clog(second, to);
    s_.act({.kind = Act::Timeout, .node = first});
    s_.act({.kind = Act::Timeout, .node = second});
    s_.wait(timeout_us_ / 2, [&](const sim::Event&) { return s_.leader() == first; });
    return first;
  }
  void let_second_through(NodeId first, NodeId second) {
    for (const NodeId to : others(second)) {
      if (to != first) s_.act({.kind = Act::Heal, .node = second, .peer = to});
    }
    s_.wait(timeout_us_ / 2);
  }

  FaultInjector& s_;
  sim::TimeUs timeout_us_;
};

// Repairs the cluster first, because other faults would derail the steps.
template <bool (Sequence::*kSteps)()>
bool play_sequence(FaultInjector& injector) {
  injector.undo_all();
  if (!injector.one_in(4)) await_leader(injector);
  injector.serve_clients(injector.about(injector.min_timeout_us()));
  bool done = false;
  injector.without_undoing([&] {
    Sequence sequence(injector);
    done = (sequence.*kSteps)();
  });
  return done;
}

constexpr FaultGenerator kSequences[] = {
    {"depose_leaders", kNetwork, kLinks, play_sequence<&Sequence::depose_leaders>, 7},
    // Figure 8 needs several elections to go its way, so a cluster with writes gets it twice as often.
    {"depose_writing_leaders", kNetwork, kLinks | kWrites, play_sequence<&Sequence::depose_leaders>, 7},
    {"read_after_change", kNetwork, kLinks | kWrites | kReads, play_sequence<&Sequence::read_after_change>,
     7},
    {"hold_messages", kNetwork, kLinks, play_sequence<&Sequence::hold_messages>, 7},
    // Only targets in virtual time have kTimers, and only those may see old messages again.
    {"repeat_appends", kNetwork, kLinks | kTimers | kWrites, play_sequence<&Sequence::repeat_appends>, 7},
    {"reply_terms_later", kNetwork, kLinks | kTimers | kWrites, play_sequence<&Sequence::reply_terms_later>,
     7},
    {"rival_candidates", kProcesses, kLinks | kTimers, play_sequence<&Sequence::rival_candidates>, 7},
    {"crash_voters", kProcesses, kCrashes | kTimers, play_sequence<&Sequence::crash_voters>, 7},
    {"hurry_laggard", kClocks, kLinks | kTimers, play_sequence<&Sequence::hurry_laggard>, 7},
    {"fail_power", kDisks, kCrashes | kSlowDisks, play_sequence<&Sequence::fail_power>, 7},
};

}  // namespace

std::span<const FaultGenerator> fault_sequences() { return kSequences; }

}  // namespace raftarium::hunt
