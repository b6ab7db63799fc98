// Linearizable reads: paper §8, dissertation §6.4 (ReadIndex) and §6.4.1 (leases).

#include "base/prng.h"
#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft {

using testing::Cluster;
using testing::id;
using testing::Options;

TEST_CASE("a read index is answered after a round of heartbeats, also through a follower") {
  Cluster cluster;
  cluster.elect(1);
  cluster.propose(1, "x");
  cluster.settle();
  cluster[1].read_index(7);
  cluster[2].read_index(8);
  cluster.settle();
  REQUIRE(cluster.member(1).reads.size() == 1);
  EXPECT(cluster.member(1).reads[0].context == 7);
  EXPECT(cluster.member(1).reads[0].index == cluster[1].commit());
  REQUIRE(cluster.member(2).reads.size() == 1);
  EXPECT(cluster.member(2).reads[0].context == 8);
}

TEST_CASE("an isolated leader answers no read") {
  Cluster cluster;
  cluster.elect(1);
  cluster.isolate(1);
  cluster[1].read_index(7);
  cluster.settle();
  EXPECT(cluster.member(1).reads.empty());
}

TEST_CASE("one round confirms every read before it") {
  Cluster cluster;
  cluster.elect(1);
  cluster.isolate(1);
  for (std::uint64_t context = 1; context <= 3; ++context) cluster[1].read_index(context);
  cluster.settle();
  cluster.heal();
  cluster.tick_all();  // the heartbeat carries the newest round
  EXPECT(cluster.member(1).reads.size() == 3);
}

TEST_CASE("an answer to a heartbeat confirms all earlier rounds") {
  Options options;
  options.voters = {1, 2, 3, 4, 5};
  Cluster cluster(options);
  cluster.elect(1);
  std::vector<Message> answers;
  cluster.filter = [&answers](const Message& m) {
    if (m.type == MessageType::MsgHeartbeatResp) answers.push_back(m);
    return m.type != MessageType::MsgHeartbeatResp;
  };
  cluster[1].read_index(7);
  cluster.settle();
  cluster[1].read_index(8);
  cluster.settle();
  REQUIRE(answers.size() == 8);  // four to each
  REQUIRE(answers[0].from == id(2));
  REQUIRE(answers[5].from == id(3));
  cluster[1].step(answers[0]);
  cluster.pump(1);
  EXPECT(cluster.member(1).reads.empty());
  cluster[1].step(answers[5]);
  cluster.pump(1);
  REQUIRE(cluster.member(1).reads.size() == 1);
  EXPECT(cluster.member(1).reads[0].context == 7);
  Message invented = answers[4];
  invented.context = ~std::uint64_t{0};
  cluster[1].step(invented);
  cluster.pump(1);
  EXPECT(cluster.member(1).reads.size() == 1);
}

TEST_CASE("a sole voter whose commit index was reset by a crash answers no read before it commits again") {
  Options options;
  options.voters = {1};
  options.learners = {2};
  Cluster cluster(options);
  cluster.elect(1);
  cluster.propose(1, "x");
  cluster.settle();
  const Index last = cluster[1].commit();
  HardState old = cluster[1].status().hard_state;
  old.commit = last - 1;
  cluster.member(1).storage->set_hard_state(old);
  cluster.restart(1);
  cluster[1].campaign();
  while (cluster[1].role() != Role::Leader) {
    const Ready ready = cluster[1].ready();
    cluster.member(1).storage->set_hard_state(ready.hard_state);
    cluster[1].advance();
  }
  cluster[1].step({.type = MessageType::MsgReadIndex, .from = id(2), .context = 7});
  cluster.settle();
  cluster.tick_all();
  REQUIRE(cluster.member(2).reads.size() == 1);
  EXPECT(cluster.member(2).reads[0].index > last);
}

TEST_CASE("a lease read needs no message") {
  Options options;
  options.configure = [](Config& c) {
    c.check_quorum = true;
    c.read_only = ReadOnlyMode::LeaseBased;
  };
  Cluster cluster(options);
  cluster.elect(1);
  cluster.tick_all();
  cluster.isolate(1);
  cluster[1].read_index(7);
  cluster.settle();
  EXPECT(cluster.member(1).reads.size() == 1);
}

// A cluster in which leader 1 relies on its lease, and member 2 campaigns as soon as it can.
struct Leased : Cluster {
  Leased() : Cluster(options()) {
    elect(1);
    propose(1, "old");
    settle();
    tick_all();
  }
  static Options options() {
    Options options;
    options.configure = [](Config& c) {
      c.check_quorum = true;
      c.pre_vote = true;
      c.read_only = ReadOnlyMode::LeaseBased;
    };
    return options;
  }
  // Whether 1 answers a read that began after 2 had committed an entry that 1 does not have.
  bool reads_stale() {
    if ((*this)[2].role() != Role::Leader) return false;
    propose(2, "new");
    settle();
    REQUIRE((*this)[2].commit() > (*this)[1].commit());
    (*this)[1].read_index(7);
    settle();
    return !member(1).reads.empty();
  }
};

TEST_CASE(
    "a lease ends before another leader can be elected, not when the quorum check fails (etcd-io/raft 166)") {
  Leased cluster;
  for (int ticks = 0; ticks < 10; ++ticks) cluster.tick_all();
  cluster.isolate(1);
  cluster[2].set_randomized_election_timeout(10);
  EXPECT(cluster[1].has_lease());
  while (cluster[2].role() != Role::Leader) cluster.tick_all();
  REQUIRE(cluster[1].role() == Role::Leader);
  EXPECT_FALSE(cluster[1].has_lease());
  EXPECT_FALSE(cluster.reads_stale());
}

TEST_CASE(
    "a transfer's target may campaign late, so there is no lease until the term ends (etcd-io/raft 99)") {
  Leased cluster;
  std::vector<Message> late;
  cluster.filter = [&](const Message& m) {
    if (m.type != MessageType::MsgTimeoutNow) return true;
    late.push_back(m);
    return false;
  };
  cluster[1].transfer_leadership(id(2));
  for (int ticks = 0; ticks < 15; ++ticks) cluster.tick_all();
  REQUIRE(cluster[1].status().lead_transferee == kNone);
  REQUIRE(late.size() == 1);
  cluster.isolate(1);
  cluster[2].step(late[0]);
  cluster.settle();
  EXPECT_FALSE(cluster.reads_stale());
}

TEST_CASE("after a restart, a member grants no vote until old leases have ended") {
  Leased cluster;
  cluster.cut(1, 2);
  for (int ticks = 0; ticks < 30; ++ticks) cluster.tick_all();
  REQUIRE(cluster[1].role() == Role::Leader);  // 3 hears from it and refuses to vote for 2
  cluster.restart(3);
  cluster.cut(1, 3);
  for (int ticks = 0; ticks < 5 && !cluster.reads_stale(); ++ticks) {
    cluster[2].campaign();
    cluster.settle();
  }
  EXPECT(cluster.member(1).reads.empty());
}

TEST_CASE("a new leader has no lease before it knows what is committed") {
  Options options;
  options.configure = [](Config& c) { c.check_quorum = c.wait_after_restart = true; };
  Cluster cluster(options);
  cluster.elect(2);
  // Let member 3 forget the leader, so that it may vote.
  for (int ticks = 0; ticks < 10; ++ticks) cluster[3].tick();
  cluster.filter = [](const Message& m) { return m.type != MessageType::MsgApp; };
  EXPECT(cluster[1].campaign() == Refusal::LeaderLease);  // it has promised that to member 2
  cluster[1].time_out();
  cluster.settle();
  cluster.tick_all();
  REQUIRE(cluster[1].role() == Role::Leader);
  EXPECT_FALSE(cluster[1].has_lease());
  cluster.filter = [](const Message&) { return true; };
  cluster.tick_all();
  EXPECT(cluster[1].has_lease());
}

TEST_CASE("reads with has_lease() need voters that wait after a restart") {
  for (const bool waits : {false, true}) {
    CAPTURE(waits);
    Options options;
    options.configure = [&](Config& c) {
      c.check_quorum = true;
      c.pre_vote = true;
      c.wait_after_restart = waits;
    };
    Cluster cluster(options);
    cluster.elect(1);
    cluster.cut(1, 2);
    for (int ticks = 0; ticks < 30; ++ticks) cluster.tick_all();
    cluster.restart(3);
    cluster.cut(1, 3);
    cluster[2].campaign();
    cluster.settle();
    EXPECT(cluster[1].has_lease() == waits);
    EXPECT((cluster[2].role() == Role::Leader) == !waits);
  }
}

TEST_CASE("with batch_appends, reads between two Readies share a heartbeat") {
  for (const bool batch : {false, true}) {
    Options options;
    options.configure = [&](Config& c) { c.batch_appends = batch; };
    Cluster cluster(options);
    cluster.elect(1);
    std::size_t heartbeats = 0;
    cluster.filter = [&](const Message& m) {
      if (m.type == MessageType::MsgHeartbeat) ++heartbeats;
      return true;
    };
    for (std::uint64_t context = 1; context <= 5; ++context) cluster[1].read_index(context);
    cluster.settle();
    EXPECT(cluster.member(1).reads.size() == 5);
    EXPECT(heartbeats == (batch ? 2 : 10));
  }
}

TEST_CASE("an isolated leader drops old reads if there are many") {
  constexpr std::uint64_t kAtOnce = 17'000;
  Options options;
  options.configure = [](Config& c) { c.batch_appends = true; };
  Cluster cluster(options);
  cluster.elect(1);
  cluster.isolate(1);
  std::uint64_t context = 0;
  for (; context < kAtOnce; ++context) cluster[1].read_index(context + 1);
  for (int ticks = 0; ticks < 11; ++ticks) cluster[1].tick();
  cluster.settle();
  for (; context < 2 * kAtOnce; ++context) cluster[1].read_index(context + 1);
  cluster.heal();
  cluster.tick_all();
  // The last reads are all answered, however many there are.
  const std::vector<ReadState>& reads = cluster.member(1).reads;
  REQUIRE(reads.size() == kAtOnce);
  EXPECT(reads.front().context == context - kAtOnce + 1);
  EXPECT(reads.back().context == context);
}

// Members tick in turn, each at a fixed interval. In between, messages are delayed, repeated or lost, members are cut
// off or restarted, and leadership is transferred.
TEST_CASE("lease reads are never stale while all clocks run at the same speed") {
  std::size_t answered = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    CAPTURE(seed);
    base::Prng prng(seed);
    Options options = Leased::options();
    if (seed % 2 == 0) options.voters = {1, 2, 3, 4, 5};
    const std::size_t count = options.voters.size();
    Cluster cluster(options);
    const auto any = [&] { return prng.below(static_cast<std::uint32_t>(count)) + 1; };
    std::vector<Index> committed(1);  // by context: highest commit index of all members when the read began
    std::uint64_t cut_off = 0;
    for (std::uint64_t moment = 0; moment < 150 * count; ++moment) {
      cluster[moment % count + 1].tick();
      if (prng.below(40) == 0) cut_off = prng.below(3) == 0 ? 0 : any();
      if (prng.below(150) == 0) cluster.restart(any());
      if (prng.below(100) == 0) cluster[any()].transfer_leadership(id(any()));
      if (prng.below(4) == 0) cluster.propose(any(), "x");
      Index newest;
      for (std::uint64_t n = 1; n <= count; ++n) newest = std::max(newest, cluster[n].commit());
      cluster[any()].read_index(committed.size());
      committed.push_back(newest);
      for (std::uint64_t n = 1; n <= count; ++n) cluster.pump(n);
      for (std::uint32_t left = prng.below(30); left > 0 && !cluster.network.empty(); --left) {
        // Usually the oldest message.
        const std::size_t at =
            prng.below(5) == 0 ? prng.below(static_cast<std::uint32_t>(cluster.network.size())) : 0;
        const Message message = cluster.network[at];
        if (prng.below(50) > 0)
          cluster.network.erase(cluster.network.begin() + static_cast<std::ptrdiff_t>(at));
        const bool lost = message.from == id(cut_off) || message.to == id(cut_off) || prng.below(50) == 0;
        if (!lost) cluster[message.to.value()].step(message);
        cluster.pump(message.to.value());
      }
      for (std::uint64_t n = 1; n <= count; ++n) {
        for (const ReadState& read : std::exchange(cluster.member(n).reads, {})) {
          REQUIRE(read.index >= committed[read.context]);
          ++answered;
        }
      }
    }
  }
  EXPECT(answered > 10'000);
}

TEST_CASE("a waiting read is answered when this member becomes the only voter") {
  Options options;
  options.voters = {1, 2};
  Cluster cluster(options);
  cluster.elect(1);
  ConfChange change;
  change.changes = {{ConfChangeType::RemoveNode, id(2)}};
  cluster[1].propose_conf_change(change);
  cluster.filter = [](const Message& m) { return m.type != MessageType::MsgHeartbeat; };
  cluster[1].read_index(7);
  cluster.settle();
  REQUIRE(cluster[1].conf_state().voters.size() == 1);
  for (int ticks = 0; ticks < 30; ++ticks) cluster.tick_all();
  EXPECT(cluster.member(1).reads.size() == 1);
}

}  // namespace raftarium::raft
