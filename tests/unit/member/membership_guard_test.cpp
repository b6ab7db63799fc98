// With default options, no change of members stops a cluster.

#include "member/membership_guard.h"

#include <algorithm>
#include <vector>

#include "programs.h"

namespace raftarium::member {

namespace {

using raft::Refusal;
using ChangeType = raft::ConfChangeType;
using Ids = std::vector<Programs::Id>;

raft::ConfChange change_of(ChangeType type, const Ids& ids) {
  raft::ConfChange change;
  for (const Programs::Id id : ids) change.changes.push_back({type, raft::NodeId(id)});
  return change;
}

Ids voters_of(const Member& member) {
  Ids ids;
  for (const raft::NodeId id : member.node().conf_state().voters) ids.push_back(id.value());
  return ids;
}

auto count_given_up(const Output& output, Refusal why) {
  return std::ranges::count_if(output.events, [&](const raft::Event& event) {
    return event.kind == raft::Event::Kind::ConfChangeRefused && event.refusal == why;
  });
}

TEST_CASE("two new voters join while a member is down") {
  Programs cluster(3);
  cluster.stop(3);
  cluster.tick(30);
  cluster.start_new(4);
  cluster.start_new(5);
  SUBCASE("in one change") {
    REQUIRE(cluster[1].propose_conf_change(change_of(ChangeType::AddNode, {4, 5})) == Refusal::None);
  }
  SUBCASE("through a follower") {
    REQUIRE(cluster[2].propose_conf_change(change_of(ChangeType::AddNode, {4, 5})) == Refusal::None);
  }
  SUBCASE("back to back") {
    REQUIRE(cluster[1].propose_conf_change(change_of(ChangeType::AddNode, {4})) == Refusal::None);
    EXPECT(cluster[1].propose_conf_change(change_of(ChangeType::AddNode, {5})) ==
           Refusal::ConfChangePending);
    cluster.tick(3);
    cluster.add(5);
  }
  cluster.tick(5);
  EXPECT(voters_of(cluster[5]) == Ids{1, 2, 3, 4, 5});
  cluster.stop(1);
  cluster.tick(80);
  EXPECT(cluster.put(cluster.leader(), "x", "1"));
}

TEST_CASE("a sole voter adds two voters at once") {
  Programs cluster(1);
  cluster.start_new(2);
  cluster.start_new(3);
  REQUIRE(cluster[1].propose_conf_change(change_of(ChangeType::AddNode, {2, 3})) == Refusal::None);
  cluster.tick(5);
  EXPECT(voters_of(cluster[3]) == Ids{1, 2, 3});
}

TEST_CASE("a new voter that does not run stays a learner, and blocks no other change") {
  for (const bool needs_admission : {true, false}) {
    Programs cluster;
    cluster.options.needs_admission = needs_admission;
    cluster.found(1);
    cluster.add(2);
    cluster.tick(30);
    EXPECT(voters_of(cluster[1]) == Ids{1});
    EXPECT(cluster[1].problem().starts_with("a change of the voters waits for member 2 to catch up"));
    EXPECT(cluster.put(1, "x", "1"));
    EXPECT(cluster.change(1, ChangeType::AddNode, 2) == Refusal::ConfChangePending);
    cluster.add(3);
    cluster.tick(30);
    cluster.start_new(4);
    cluster.add(4);
    cluster.remove(3);
    for (const Programs::Id id : {2U, 3U}) cluster.start_new(id);
    cluster.tick(30);
    EXPECT(voters_of(cluster[1]) == Ids{1, 2, 4});
    EXPECT(cluster[1].node().conf_state().learners.empty());
    EXPECT(cluster[1].problem() == "");
  }
}

TEST_CASE("the next leader finishes a change whose learner is committed") {
  Programs cluster(5);
  raft::ConfChange change = change_of(ChangeType::AddNode, {6});
  Ids expected{1, 2, 3, 4, 5, 6};
  int writes = 0;
  SUBCASE("in etcd's first encoding") { change.v1 = true; }
  SUBCASE("with an address") { change.context = raft::address_context({{raft::NodeId(6), "six:1"}}); }
  SUBCASE("that also removes a voter") {
    change.changes.push_back({ChangeType::RemoveNode, raft::NodeId(1)});
    expected.erase(expected.begin());
  }
  SUBCASE("after every log has been compacted") { writes = 2500; }
  REQUIRE(cluster[1].propose_conf_change(change) == Refusal::None);
  cluster.tick(30);
  for (int i = 0; i < writes; ++i) REQUIRE(cluster.put(1, "x", "1"));
  cluster.options.snapshot = {.entries = 100, .keep_entries = 1200, .in_proportion = false};
  for (Programs::Id id = 1; id <= 5; ++id) cluster.stop(id);
  for (Programs::Id id = 2; id <= 5; ++id) cluster.start(id);
  if (writes > 0) {
    cluster.tick(80);
    for (Programs::Id id = 2; id <= 5; ++id) {
      REQUIRE(cluster[id].storage().first_index() > raft::Index(1000));
      cluster.stop(id);
      cluster.start(id);
    }
  }
  cluster.tick(80);
  EXPECT(cluster[cluster.leader()].problem().starts_with("a change of the voters waits for member 6"));
  cluster.start_new(6);
  cluster.tick(30);
  EXPECT(voters_of(cluster[6]) == expected);
  EXPECT(cluster[6].addresses() == raft::addresses_in(change.context));
}

TEST_CASE("the next leader does not revive a change that a later one has replaced") {
  Programs cluster(3);
  cluster.add(4);
  cluster.tick(30);
  SUBCASE("the server is to stay a learner") {}
  SUBCASE("the server was removed first") { cluster.remove(4); }
  REQUIRE(cluster.change(1, ChangeType::AddLearnerNode, 4) == Refusal::None);
  cluster.stop(1);
  cluster.start_new(4);
  cluster.tick(120);
  EXPECT(voters_of(cluster[4]) == Ids{1, 2, 3});
  EXPECT(cluster[cluster.leader()].problem() == "");
}

TEST_CASE("a change that has added its learner waits for the voters that it needs") {
  Programs cluster(3);
  raft::ConfChange change = change_of(ChangeType::AddNode, {4});
  change.changes.push_back({ChangeType::AddLearnerNode, raft::NodeId(2)});
  change.changes.push_back({ChangeType::AddNode, raft::NodeId(5)});
  cluster.start_new(4);
  REQUIRE(cluster[1].propose_conf_change(change) == Refusal::None);
  cluster.tick(30);
  cluster.stop(3);
  cluster.stop(4);
  cluster.start_new(5);
  cluster.tick(60);
  EXPECT(voters_of(cluster[1]) == Ids{1, 2, 3});
  EXPECT(cluster[1].problem().starts_with("a change of the voters waits for member 4"));
  EXPECT(cluster.put(1, "x", "1"));
  cluster.start(4);
  cluster.tick(30);
  EXPECT(voters_of(cluster[1]) == Ids{1, 3, 4, 5});
}

TEST_CASE("a change that a later one replaces is reported") {
  Programs cluster(3);
  cluster.start_new(4);
  REQUIRE(cluster[1].propose_conf_change(change_of(ChangeType::AddNode, {4, 5})) == Refusal::None);
  cluster.tick(30);
  cluster.remove(5);
  EXPECT(count_given_up(cluster.programs[1].output, Refusal::ConfChangeOutdated) == 1);
  cluster.add(4);
  EXPECT(voters_of(cluster[1]) == Ids{1, 2, 3, 4});
}

TEST_CASE("one change cannot replace a member under its own id") {
  Programs cluster(3);
  raft::ConfChange change = change_of(ChangeType::RemoveNode, {3});
  change.changes.push_back({ChangeType::AddNode, raft::NodeId(3)});
  EXPECT(cluster[1].propose_conf_change(change) == Refusal::BadConfChange);
}

TEST_CASE("adding a silent voter again corrects its address") {
  Programs cluster(1);
  raft::ConfChange change = change_of(ChangeType::AddNode, {2});
  for (const char* address : {"wrong:1", "right:1"}) {
    change.context = raft::address_context({{raft::NodeId(2), address}});
    REQUIRE(cluster[1].propose_conf_change(change) == Refusal::None);
    cluster.tick(30);
    EXPECT(cluster[1].addresses().at(0).text == address);
  }
  cluster.start_new(2);
  cluster.tick(5);
  EXPECT(voters_of(cluster[2]) == Ids{1, 2});
  EXPECT(cluster[2].addresses().at(0).text == "right:1");
}

TEST_CASE("a change is refused if the running servers could not commit after it") {
  Programs cluster(3);
  cluster.stop(3);
  cluster.tick(30);
  EXPECT(cluster.change(1, ChangeType::RemoveNode, 2) == Refusal::TooFewRunningVoters);
  EXPECT(cluster.change(1, ChangeType::RemoveNode, 1) == Refusal::TooFewRunningVoters);
  EXPECT(cluster.change(1, ChangeType::AddLearnerNode, 2) == Refusal::TooFewRunningVoters);
  EXPECT(cluster.change(2, ChangeType::RemoveNode, 2) == Refusal::None);  // forwarded, and then refused
  cluster.start_new(4);
  REQUIRE(cluster.change(1, ChangeType::AddLearnerNode, 4) == Refusal::None);
  cluster.stop(4);
  cluster.tick(30);
  EXPECT(cluster.change(1, ChangeType::AddNode, 4) == Refusal::TooManyNewVoters);
  EXPECT(voters_of(cluster[1]) == Ids{1, 2, 3});
  cluster.remove(3);
  EXPECT(voters_of(cluster[1]) == Ids{1, 2});
  EXPECT(cluster.put(1, "x", "1"));
}

TEST_CASE("a change is given up if a server that it needs has died just before") {
  Programs cluster(3);
  cluster.stop(3);
  cluster.remove(2);
  EXPECT(cluster.put(1, "x", "1"));
  cluster.tick(30);
  EXPECT(count_given_up(cluster.programs[1].output, Refusal::TooFewRunningVoters) == 1);
  cluster.start(3);
  cluster.tick(30);
  EXPECT(voters_of(cluster[1]) == Ids{1, 2, 3});
}

TEST_CASE("a late copy of a forwarded change does not undo a later one") {
  Programs cluster(3);
  cluster.start_new(4);
  raft::Message copy;
  cluster.loses = [&](const raft::Message& message) {
    if (message.type == raft::MessageType::MsgProp) copy = message;
    return false;
  };
  REQUIRE(cluster.change(2, ChangeType::AddNode, 4) == Refusal::None);
  REQUIRE(voters_of(cluster[1]) == Ids{1, 2, 3, 4});
  cluster.remove(4);
  EXPECT(cluster[1].step(copy) == Refusal::ConfChangeOutdated);
  cluster.tick(5);
  EXPECT_FALSE(cluster[1].node().conf_state().has(raft::NodeId(4)));
}

}  // namespace

}  // namespace raftarium::member
