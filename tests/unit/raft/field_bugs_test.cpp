// Bugs that other implementations had in production. Each test shows that this one does not have the bug.

#include <vector>

#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft {

using testing::Cluster;
using testing::id;
using testing::Options;

TEST_CASE("etcd 7331: no read index before the leader commits in its term") {
  Cluster cluster;
  cluster.elect(1);
  cluster.filter = [](const Message& m) { return m.type != MessageType::MsgAppResp; };
  cluster[2].campaign();
  cluster.settle();
  REQUIRE(cluster[2].role() == Role::Leader);
  cluster[2].read_index(9);
  cluster.settle();
  EXPECT(cluster.member(2).reads.empty());
  cluster.filter = [](const Message&) { return true; };
  cluster.tick_all();
  cluster.tick_all();
  REQUIRE(cluster.member(2).reads.size() == 1);
  EXPECT(cluster.member(2).reads[0].index >= cluster[2].commit() - 1);
}

TEST_CASE("etcd 20418: a late acknowledgement of an earlier read confirms no retry") {
  Cluster cluster;
  cluster.elect(1);
  std::vector<Message> late;
  cluster.filter = [&late](const Message& m) {
    if (m.type != MessageType::MsgHeartbeatResp) return true;
    late.push_back(m);
    return false;
  };
  cluster[1].read_index(5);
  cluster.settle();
  REQUIRE(late.size() == 2);
  cluster.isolate(1);
  cluster.elect(2);  // a new leader, which then writes
  cluster.propose(2, "newer");
  cluster.settle();
  cluster[1].read_index(5);  // the client tries again with the same context
  cluster.pump(1);
  // The answers of members 2 and 3 to the first attempt arrive now. They were sent before the new leader.
  for (const Message& m : late) cluster[1].step(m);
  cluster.pump(1);
  EXPECT(cluster[1].role() == Role::Leader);
  EXPECT(cluster.member(1).reads.empty());
}

TEST_CASE("etcd-io/raft 99: no lease read while leadership is handed over") {
  Options options;
  options.configure = [](Config& c) {
    c.check_quorum = true;
    c.read_only = ReadOnlyMode::LeaseBased;
  };
  Cluster cluster(options);
  cluster.elect(1);
  cluster.isolate(1);
  cluster[1].transfer_leadership(id(2));
  cluster[1].read_index(3);
  cluster.settle();
  EXPECT(cluster.member(1).reads.empty());
}

TEST_CASE("etcd 7280, 11284: a configuration takes effect when it is applied, not when it is appended") {
  Cluster cluster;
  cluster.elect(1);
  cluster.isolate(1);
  ConfChange change;
  change.changes = {{ConfChangeType::AddNode, id(4)}};
  cluster[1].propose_conf_change(change);
  cluster.settle();
  EXPECT(cluster[1].status().conf_state.voters.size() == 3);
}

TEST_CASE("etcd 14370: a sole member acknowledges only what is durable") {
  Options options;
  options.voters = {1};
  Cluster cluster(options);
  cluster.elect(1);
  cluster.propose(1, "x");
  const Index commit = cluster[1].commit();
  const Ready ready = cluster[1].ready();
  EXPECT(!ready.entries.empty());
  EXPECT(ready.committed_entries.empty());
  EXPECT(cluster[1].commit() == commit);
  cluster.member(1).storage->append(ready.entries);
  cluster[1].advance();
  EXPECT(cluster[1].commit() == commit + 1);
}

TEST_CASE("etcd-io/raft 80, 354: a refused configuration change is an error, and nothing is appended") {
  Cluster cluster;
  cluster.elect(1);
  const Index last = cluster[1].last_index();
  EXPECT(cluster[1].propose_conf_change({}) == Refusal::NotInJoint);
  EXPECT(cluster[1].last_index() == last);
}

TEST_CASE("etcd 12136: a joint configuration is left even if a transfer was in progress") {
  Cluster cluster;
  cluster.elect(1);
  ConfChange change;
  change.transition = ConfChangeTransition::JointImplicit;
  change.changes = {{ConfChangeType::AddLearnerNode, id(3)}};
  cluster[1].propose_conf_change(change);
  // Applied together with the change, so that no later entry triggers leaving.
  cluster.propose(1, "with it");
  cluster.filter = [](const Message& m) { return m.type != MessageType::MsgTimeoutNow; };
  cluster[1].transfer_leadership(id(2));  // during a transfer even the leader's own proposals are refused
  cluster.settle();
  REQUIRE(cluster[1].status().conf_state.voters_outgoing.size() == 3);
  for (int i = 0; i < 11; ++i) cluster[1].tick();  // the transfer fails, and there are no more writes
  cluster.settle();
  EXPECT(cluster[1].status().conf_state.voters_outgoing.empty());
  EXPECT(cluster[2].status().conf_state.learners == std::vector<NodeId>{id(3)});
}

TEST_CASE("etcd 12136: a joint configuration is left by the next leader, and past a full proposal queue") {
  Options options;
  options.voters = {1, 2, 3, 4};
  options.configure = [](Config& c) { c.max_uncommitted_size = 1; };
  Cluster cluster(options);
  cluster.elect(1);
  ConfChange change;
  change.transition = ConfChangeTransition::JointImplicit;
  change.changes = {{ConfChangeType::RemoveNode, id(4)}};
  cluster[1].propose_conf_change(change);
  // All members apply the joint configuration, and then the leader can no longer send.
  bool silent = false;
  cluster.filter = [&](const Message& m) {
    const bool leaves =
        m.type == MessageType::MsgApp && !m.entries.empty() && m.entries.back().data.empty();
    silent = silent || (m.from == id(1) && leaves);
    return !(silent && (m.from == id(1) || m.to == id(1)));
  };
  cluster.settle();
  REQUIRE(cluster[2].status().conf_state.voters_outgoing.size() == 4);
  // When the next leader could leave the joint configuration, its uncommitted entries exceed the limit.
  const auto isolated = cluster.filter;
  cluster.filter = [&](const Message& m) { return isolated(m) && m.type != MessageType::MsgAppResp; };
  cluster.elect(2);
  REQUIRE(cluster.propose(2, "more than one byte") == Refusal::None);
  REQUIRE(cluster.propose(2, "one more") == Refusal::UncommittedLimit);
  cluster.filter = isolated;
  for (int i = 0; i < 3; ++i) cluster.tick_all();
  EXPECT(cluster[2].status().conf_state.voters_outgoing.empty());
}

TEST_CASE("etcd 10308, raft 52: probing continues after a snapshot whose answer was lost") {
  Cluster cluster;
  cluster.elect(1);
  cluster.isolate(3);
  for (int i = 0; i < 5; ++i) cluster.propose(1, "x");
  cluster.settle();
  auto& storage = *cluster.member(1).storage;
  storage.create_snapshot(cluster[1].applied(), cluster[1].status().conf_state,
                          raftarium::base::Bytes("s"));
  storage.compact(cluster[1].applied());
  cluster.heal();
  bool answered = false;
  cluster.filter = [&](const Message& m) {
    const bool lose = !answered && m.from == id(3) && m.type == MessageType::MsgAppResp && !m.reject;
    answered = answered || lose;
    return !lose;
  };
  for (int i = 0; i < 3; ++i) cluster.tick_all();
  cluster[1].report_snapshot(id(3), true);
  cluster.propose(1, "more");
  for (int i = 0; i < 5; ++i) cluster.tick_all();
  EXPECT(cluster[3].commit() == cluster[1].commit());
}

TEST_CASE(
    "etcd 8334: under PreVote and CheckQuorum a pre-candidate does not refuse votes because of an old leader") {
  Options options;
  options.configure = [](Config& c) {
    c.pre_vote = true;
    c.check_quorum = true;
  };
  Cluster cluster(options);
  cluster.elect(1);
  cluster.isolate(1);
  cluster[3].campaign();
  cluster.settle();
  REQUIRE(cluster[3].role() == Role::PreCandidate);  // member 2 has heard from the leader recently
  cluster[2].campaign();
  cluster.settle();
  EXPECT(cluster[2].role() == Role::Leader);
  EXPECT(cluster[3].leader() == id(2));
}

TEST_CASE("etcd 8243: a member left in a later term comes back although the leader has its lease") {
  Options options;
  options.configure = [](Config& c) {
    c.pre_vote = true;
    c.check_quorum = true;
  };
  Cluster cluster(options);
  cluster.elect(1);
  // Member 3 is told to take over, but its vote requests are lost.
  cluster.isolate(3);
  cluster[3].step(
      {.type = MessageType::MsgTimeoutNow, .to = id(3), .from = id(1), .term = cluster[1].term()});
  cluster.settle();
  REQUIRE(cluster[3].role() == Role::Candidate);
  REQUIRE(cluster[3].term() > cluster[1].term());
  cluster.heal();
  for (int i = 0; i < 60; ++i) cluster.tick_all();
  EXPECT(cluster[3].leader() != kNone);
  EXPECT(cluster[3].term() == cluster[1].term());
}

TEST_CASE("etcd 20269: a commit index beyond a lost log is refused with an explanation") {
  Cluster cluster;
  MemoryStorage storage;
  storage.set_hard_state({Term(3), id(1), Index(9)});
  Config config;
  config.id = id(1);
  const auto node = RawNode::create(config, storage);
  REQUIRE(!node.ok());
  EXPECT(node.error().message.find("commit 9") != std::string::npos);
  EXPECT(node.error().message.find("entries were lost") != std::string::npos);

  cluster.elect(1);
  cluster[2].step({.type = MessageType::MsgHeartbeat,
                   .to = id(2),
                   .from = id(1),
                   .term = cluster[1].term(),
                   .commit = Index(99)});
  EXPECT(cluster[2].commit() < Index(99));
  EXPECT(cluster.member(2).recorder->events.back().refusal == Refusal::CommitBeyondLog);
}

TEST_CASE("canonical 279: four members do not wedge when two restart under PreVote") {
  Options options;
  options.voters = {1, 2, 3, 4};
  options.configure = [](Config& c) { c.pre_vote = true; };
  Cluster cluster(options);
  cluster.elect(1);
  cluster.propose(1, "x");
  cluster.settle();
  cluster.isolate(2);
  for (int i = 0; i < 20; ++i) cluster.tick_all();
  cluster.isolate(1);
  cluster.restart(2);
  cluster.heal();
  cluster.isolate(1);
  for (int i = 0; i < 80; ++i) cluster.tick_all();
  int leaders = 0;
  for (const std::uint64_t n : {2, 3, 4}) leaders += cluster[n].role() == Role::Leader ? 1 : 0;
  EXPECT(leaders == 1);
}

TEST_CASE("etcd-io/raft 138: a follower learns the commit index without waiting for a heartbeat") {
  Cluster cluster;
  cluster.elect(1);
  // The leader is probing member 3, so it sends nothing more until the late answer arrives. The entry commits without
  // member 3.
  cluster[1].report_unreachable(id(3));
  std::vector<Message> late;
  cluster.filter = [&late](const Message& m) {
    if (m.from != id(3)) return true;
    late.push_back(m);
    return false;
  };
  cluster.propose(1, "x");
  cluster.settle();
  REQUIRE(cluster[2].commit() == cluster[1].commit());
  REQUIRE(cluster[3].commit() < cluster[1].commit());
  cluster.filter = [](const Message&) { return true; };
  for (const Message& m : late) cluster[1].step(m);
  cluster.settle();
  EXPECT(cluster[3].commit() == cluster[1].commit());
}

TEST_CASE("LogCabin 44: an entry of an older term does not commit because a majority has it") {
  Cluster cluster;
  cluster.elect(1);
  cluster.isolate(1);
  cluster.propose(1, "old");
  cluster.settle();
  const Index old_entry = cluster[1].last_index();
  // A leader of a later term comes and goes without reaching the other logs.
  cluster[3].campaign();
  cluster.pump(3);
  cluster.network.clear();
  cluster.heal();
  cluster[1].step({.type = MessageType::MsgVote, .to = id(1), .from = id(3), .term = cluster[3].term()});
  cluster.pump(1);
  cluster.network.clear();
  REQUIRE(cluster[1].role() == Role::Follower);
  // Member 1 leads again. Its old entry reaches member 2, its new one does not.
  cluster.isolate(3);
  cluster.filter = [&](const Message& m) { return !(m.type == MessageType::MsgApp && !m.entries.empty()); };
  cluster.elect(1);
  const auto old = cluster[1].entries(old_entry, old_entry + 1, kNoLimit);
  REQUIRE(old.error == StorageError::None);
  cluster[2].step({.type = MessageType::MsgApp,
                   .to = id(2),
                   .from = id(1),
                   .term = cluster[1].term(),
                   .log_term = cluster[1].term_of(old_entry - 1).term,
                   .index = old_entry - 1,
                   .entries = old.entries});
  cluster.settle();
  const auto progress = cluster[1].status().progress;
  REQUIRE(progress[1].match == old_entry);  // stored on two of three members
  EXPECT(cluster[1].commit() < old_entry);
  cluster.filter = [](const Message&) { return true; };
  for (int i = 0; i < 3; ++i) cluster.tick_all();
  EXPECT(cluster[1].commit() == old_entry + 1);  // committing the new entry commits the old one too
}

TEST_CASE("a removed leader does not answer reads as if it were the sole voter") {
  Options options;
  options.configure = [](Config& c) {
    c.fixes = c.fixes.without("see_successors_through");
  };  // so that it keeps leading
  options.voters = {1, 2};
  Cluster cluster(options);
  cluster.elect(1);
  ConfChange change;
  change.changes = {{ConfChangeType::RemoveNode, id(1)}};
  cluster[1].propose_conf_change(change);
  cluster.settle();
  REQUIRE(cluster[1].role() == Role::Leader);
  REQUIRE(cluster[1].status().conf_state.voters.size() == 1);
  cluster.isolate(1);
  cluster.elect(2);
  cluster.propose(2, "newer");
  cluster.settle();
  cluster[1].read_index(3);
  cluster.settle();
  EXPECT(cluster.member(1).reads.empty());
}

TEST_CASE("etcd-io/raft 83: a removed leader that steps down sends no more heartbeats") {
  Options options;
  options.configure = [](Config& c) { c.step_down_on_removal = true; };
  Cluster cluster(options);
  cluster.elect(1);
  ConfChange change;
  change.changes = {{ConfChangeType::RemoveNode, id(1)}};
  cluster[1].propose_conf_change(change);
  cluster.settle();
  for (int i = 0; i < 5; ++i) cluster[1].tick();
  cluster.pump(1);
  for (const Message& m : cluster.network) EXPECT(m.type != MessageType::MsgHeartbeat);
}

TEST_CASE(
    "etcd 5468: a learner in a later term than its leader hears it again, without PreVote and "
    "CheckQuorum") {
  Options options;
  options.voters = {1, 2};
  options.learners = {3};
  Cluster cluster(options);
  cluster.elect(1);
  // A candidate that is gone since has raised its term.
  const Term later = cluster[1].term() + 5;
  cluster[3].step({.type = MessageType::MsgVote, .to = id(3), .from = id(4), .term = later});
  cluster.settle();
  REQUIRE(cluster[3].term() == later);
  for (int i = 0; i < 60; ++i) cluster.tick_all();
  const std::uint64_t leader = cluster[3].leader().value();
  REQUIRE(leader != 0);
  cluster.propose(leader, "x");
  cluster.settle();
  EXPECT(cluster.applied_text(3) == "x ");
}

TEST_CASE("etcd-io/raft 349: an answer of a removed member does not count for the next one with its id") {
  for (const bool numbers : {false, true}) {
    Options options;
    options.configure = [numbers](Config& c) {
      if (!numbers) c.fixes = c.fixes.without("number_stays");
    };
    Cluster cluster(options);
    cluster.elect(1);
    std::vector<Message> late;
    cluster.filter = [&late](const Message& m) {
      if (m.from != id(3) || m.type != MessageType::MsgAppResp) return true;
      late.push_back(m);
      return false;
    };
    cluster.propose(1, "x");
    cluster.settle();
    REQUIRE_FALSE(late.empty());
    cluster.isolate(3);
    for (const ConfChangeType type : {ConfChangeType::RemoveNode, ConfChangeType::AddNode}) {
      ConfChange change;
      change.changes = {{type, id(3)}};
      REQUIRE(cluster[1].propose_conf_change(change) == Refusal::None);
      cluster.settle();
    }
    // It arrives twice.
    for (int i = 0; i < 2; ++i) cluster[1].step(late.back());
    // etcd's answers have no number.
    EXPECT(cluster[1].match(id(3)) == (numbers ? Index() : late.back().index));
    // The new member's answers do count.
    cluster.filter = [](const Message&) { return true; };
    cluster.heal();
    for (int i = 0; i < 3; ++i) cluster.tick_all();
    EXPECT(cluster[1].match(id(3)) == cluster[1].last_index());
  }
}

TEST_CASE("answers of followers that do not repeat the number of their stay count") {
  Options options;
  options.configure = [](Config& c) {
    if (c.id != id(1)) c.fixes = c.fixes.without("number_stays");
  };
  Cluster cluster(options);
  cluster.elect(1);
  cluster.propose(1, "x");
  cluster.settle();
  EXPECT(cluster[1].match(id(3)) == cluster[1].last_index());
  cluster.elect(2);
  cluster.propose(2, "y");
  cluster.settle();
  EXPECT(cluster.applied_text(1) == "x y ");
}

TEST_CASE("answers from before a rejection do not make the leader send its window again") {
  constexpr std::size_t kEntries = 20;
  for (const bool numbers : {false, true}) {
    Options options;
    options.configure = [numbers](Config& c) {
      if (!numbers) c.fixes = c.fixes.without("number_setbacks");
      c.max_size_per_msg = 0;
    };
    Cluster cluster(options);
    cluster.elect(1);
    std::vector<Message> appends;
    std::vector<Message> answers;
    cluster.filter = [&](const Message& m) {
      const bool is_append = m.to == id(3) && m.type == MessageType::MsgApp;
      if (is_append && !m.entries.empty()) appends.push_back(m);
      if (m.from == id(3)) answers.push_back(m);
      return !is_append && m.from != id(3);
    };
    for (std::size_t i = 0; i < kEntries; ++i) cluster.propose(1, "x");
    cluster.settle();
    REQUIRE(appends.size() == kEntries);
    // Late appends overtake early ones, so rejections and confirmations take turns.
    const std::vector<Message> window = std::exchange(appends, {});
    for (std::size_t i = 0; i < 5; ++i) {
      for (const std::size_t at : {kEntries - 1 - i, i}) {
        cluster[3].step(window[at]);
        cluster.settle();
      }
    }
    for (const Message& answer : std::exchange(answers, {})) {
      cluster[1].step(answer);
      cluster.settle();
    }
    EXPECT((numbers ? appends.size() <= 6 : appends.size() > 4 * kEntries));
    cluster.filter = [](const Message&) { return true; };
    for (int i = 0; i < 3; ++i) cluster.tick_all();
    EXPECT(cluster[1].match(id(3)) == cluster[1].last_index());
  }
}

TEST_CASE("reads that waited for the first commit share one round of heartbeats") {
  constexpr int kReads = 10;
  for (const bool shares : {false, true}) {
    Options options;
    options.configure = [shares](Config& c) {
      if (!shares) c.fixes = c.fixes.without("merge_held_reads");
    };
    Cluster cluster(options);
    cluster.elect(2);
    cluster.filter = [](const Message& m) { return m.type != MessageType::MsgApp; };
    cluster.elect(1);
    // Each is asked twice.
    for (int i = 0; i < 2 * kReads; ++i) {
      cluster[1].step({.type = MessageType::MsgReadIndex,
                       .to = id(1),
                       .from = id(2),
                       .context = static_cast<std::uint64_t>(1 + i % kReads)});
    }
    int heartbeats = 0;
    int answers = 0;
    cluster.filter = [&](const Message& m) {
      heartbeats += m.type == MessageType::MsgHeartbeat && m.to == id(2) ? 1 : 0;
      answers += m.type == MessageType::MsgReadIndexResp ? 1 : 0;
      return true;
    };
    cluster.tick_all();
    EXPECT(answers == kReads);
    EXPECT(heartbeats == 1 + (shares ? 1 : 2 * kReads));
  }
}

TEST_CASE("etcd-io/raft 349: a follower that has lost its log is not asked for it again and again") {
  Options options;
  Cluster cluster(options);
  cluster.elect(1);
  cluster.propose(1, "x");
  cluster.settle();
  Snapshot first{Index(1), Term(1), {}, {}};
  first.conf_state.voters = {id(1), id(2), id(3)};
  cluster.member(3).storage = std::make_unique<MemoryStorage>();
  cluster.member(3).storage->apply_snapshot(std::make_shared<const Snapshot>(first));
  cluster.restart(3);
  int rejections = 0;
  cluster.filter = [&](const Message& m) {
    rejections += m.from == id(3) && m.reject ? 1 : 0;
    return true;
  };
  cluster.propose(1, "y");
  cluster.settle();  // fails if the messages never end
  EXPECT(rejections == 3);
  cluster.propose(1, "z");
  cluster.settle();
  EXPECT(rejections == 3);
  EXPECT(cluster.applied_text(2) == "x y z ");
}

}  // namespace raftarium::raft
