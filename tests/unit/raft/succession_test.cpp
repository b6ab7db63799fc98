// Removal and demotion of leaders, and what the remaining voters must know (dissertation §4.2.2).

#include <algorithm>

#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft {

using testing::Cluster;
using testing::id;
using testing::Options;

namespace {

Options members(std::vector<std::uint64_t> voters, std::vector<std::uint64_t> learners = {}) {
  Options options;
  options.voters = std::move(voters);
  options.learners = std::move(learners);
  return options;
}

ConfChange change(ConfChangeType type, std::uint64_t node,
                  ConfChangeTransition transition = ConfChangeTransition::Auto) {
  ConfChange c;
  c.changes = {{type, id(node)}};
  c.transition = transition;
  return c;
}

// Loses all entries after `last` that leader 1 sends.
void lose_after(Cluster& cluster, Index last) {
  cluster.filter = [last](const Message& m) {
    return m.from != id(1) || m.type != MessageType::MsgApp || m.index + m.entries.size() <= last;
  };
}

// Removes leader 1 while a write is in flight. No other member learns that the change is committed.
void remove_unheard(Cluster& cluster) {
  cluster[1].propose_conf_change(change(ConfChangeType::RemoveNode, 1));
  lose_after(cluster, cluster[1].last_index());
  cluster.propose(1, "on its way");
  cluster.settle();
}

void lose_nothing(Cluster& cluster) {
  cluster.filter = [](const Message&) { return true; };
}

}  // namespace

TEST_CASE("a removed or demoted leader hands over once the others know about the change") {
  for (const ConfChangeType type : {ConfChangeType::RemoveNode, ConfChangeType::AddLearnerNode}) {
    for (const auto transition : {ConfChangeTransition::Auto, ConfChangeTransition::JointImplicit}) {
      Cluster cluster(members({1, 2, 3}));
      cluster.elect(1);
      REQUIRE(cluster[1].propose_conf_change(change(type, 1, transition)) == Refusal::None);
      cluster.settle();
      // Without any tick, so there is no time without a leader.
      EXPECT(cluster[1].role() == Role::Follower);
      EXPECT(cluster[2].role() == Role::Leader);
      EXPECT(cluster[3].leader() == id(2));
      const auto& events = cluster.member(1).recorder->events;
      const auto left = std::ranges::find(events, Event::Kind::LeaderLeft, &Event::kind);
      REQUIRE(left != events.end());
      EXPECT(left->peer == id(2));
      EXPECT(left->learner == (type == ConfChangeType::AddLearnerNode));
    }
  }
}

TEST_CASE("a leader that is removed leads on while its last word is lost, and takes nothing new") {
  Cluster cluster(members({1, 2}));
  cluster.elect(1);
  remove_unheard(cluster);
  EXPECT(cluster[1].role() == Role::Leader);
  EXPECT(cluster.member(1).recorder->count(Event::Kind::LeaderLeaves) == 1);
  EXPECT(cluster.propose(1, "late") == Refusal::NotMember);
  lose_nothing(cluster);
  for (int i = 0; i < 3; ++i) cluster.tick_all();
  EXPECT(cluster[1].role() == Role::Follower);
  EXPECT(cluster[2].role() == Role::Leader);
  EXPECT(cluster.applied_text(2) == "on its way ");
}

TEST_CASE("a leader that is removed gives up where nobody hears it") {
  Cluster cluster(members({1, 2}));
  cluster.elect(1);
  remove_unheard(cluster);
  cluster.isolate(1);
  for (int i = 0; i < 20; ++i) cluster[1].tick();
  EXPECT(cluster[1].role() == Role::Follower);
  // Its log is longer, so it refuses its vote. But its refusal tells the candidate that the change is committed.
  cluster.heal();
  cluster[2].campaign();
  cluster.settle();
  EXPECT(cluster[2].status().conf_state.voters == std::vector<NodeId>{id(2)});
  cluster.elect(2);
}

TEST_CASE("a removed leader that starts again tells what it knows") {
  Cluster cluster(members({1, 2}));
  cluster.elect(1);
  remove_unheard(cluster);
  cluster.restart(1);
  lose_nothing(cluster);
  cluster[2].campaign();
  cluster.settle();
  cluster.elect(2);
  EXPECT(cluster[1].campaign() == Refusal::NotPromotable);
  cluster.settle();
  EXPECT(cluster[1].role() == Role::Follower);
}

TEST_CASE("a voter that nobody told of another learns of it when that one asks for its vote") {
  Cluster cluster(members({1, 2}, {3}));
  cluster.elect(1);
  cluster[1].propose_conf_change(change(ConfChangeType::AddNode, 3));
  // 2 has the change and one more entry. Only 3 learns that the change is committed.
  const Index changed = cluster[1].last_index();
  cluster.filter = [changed](const Message& m) { return m.to != id(2) || m.commit < changed; };
  cluster.settle();
  REQUIRE(cluster[3].status().conf_state.voters.size() == 3);
  REQUIRE(cluster[2].status().conf_state.voters.size() == 2);
  lose_nothing(cluster);
  cluster.isolate(1);
  cluster[2].campaign();
  cluster.settle();
  REQUIRE(cluster[2].role() == Role::Candidate);
  cluster[3].campaign();
  cluster.settle();
  EXPECT(cluster[2].status().conf_state.voters.size() == 3);
  if (cluster[3].role() != Role::Leader) cluster.elect(2);
}

TEST_CASE("a voter that asks others for votes tells its term to who needs its own") {
  Cluster cluster(members({1, 3, 4}, {2}));
  cluster.elect(1);
  cluster.isolate(3);
  for (const ConfChange& next :
       {change(ConfChangeType::AddNode, 2), change(ConfChangeType::RemoveNode, 1)}) {
    REQUIRE(cluster[1].propose_conf_change(next) == Refusal::None);
    cluster.settle();
  }
  REQUIRE(cluster[2].role() == Role::Leader);
  REQUIRE(cluster[2].propose_conf_change(change(ConfChangeType::RemoveNode, 4)) == Refusal::None);
  cluster.settle();
  REQUIRE(cluster[2].status().conf_state.voters == std::vector<NodeId>{id(2), id(3)});
  // 3 knows nothing of this, and has lost several elections.
  for (int i = 0; i < 10; ++i) cluster[3].campaign();
  cluster.settle();
  cluster.restart(2);
  cluster.heal();
  cluster.settle();
  cluster[2].campaign();
  cluster.settle();
  EXPECT(cluster[2].term() == cluster[3].term());
  cluster.elect(2);
}

TEST_CASE("etcd's way stays as it is: votes tell nothing") {
  Options options;
  options.configure = [](Config& c) { c.fixes = Fixes(); };
  Cluster cluster(options);
  cluster.elect(1);
  bool told = false;
  cluster.filter = [&](const Message& m) {
    const bool vote = m.type == MessageType::MsgVote || m.type == MessageType::MsgVoteResp;
    told = told || (vote && (!m.commit.is_zero() || !m.commit_term.is_zero()));
    return true;
  };
  cluster.elect(2);
  EXPECT_FALSE(told);
}

TEST_CASE("the last voter stays: a change that leaves nobody to vote is refused when it is proposed") {
  Cluster cluster(members({1}, {2}));
  cluster.elect(1);
  const Index last = cluster[1].last_index();
  for (const auto transition : {ConfChangeTransition::Auto, ConfChangeTransition::JointImplicit,
                                ConfChangeTransition::JointExplicit}) {
    for (const ConfChangeType type : {ConfChangeType::RemoveNode, ConfChangeType::AddLearnerNode}) {
      EXPECT(cluster[1].propose_conf_change(change(type, 1, transition)) == Refusal::NoVoterLeft);
    }
    ConfChange everybody = change(ConfChangeType::RemoveNode, 1, transition);
    everybody.changes.push_back({ConfChangeType::RemoveNode, id(2)});
    EXPECT(cluster[1].propose_conf_change(everybody) == Refusal::NoVoterLeft);
  }
  EXPECT(cluster[1].last_index() == last);
  // Replacing it by another voter is allowed.
  ConfChange swap = change(ConfChangeType::RemoveNode, 1);
  swap.changes.push_back({ConfChangeType::AddNode, id(2)});
  EXPECT(cluster[1].propose_conf_change(swap) == Refusal::None);
  cluster.settle();
  EXPECT(cluster[2].role() == Role::Leader);
}

}  // namespace raftarium::raft
