// With default options, neither a new disk nor another cluster can take a member's place.

#include "member/admission.h"

#include <string>

#include "programs.h"

namespace raftarium::member {

namespace {

using Id = Programs::Id;
constexpr int kLongWait = 80;  // ticks

TEST_CASE("only a first start takes an empty disk, and it takes no other") {
  Programs cluster(3);
  cluster.stop(2);
  EXPECT(mentions(cluster.try_start(2, true).error().message, "expected an empty disk at its first start"));
  cluster.programs[2].disk.wipe();
  EXPECT(mentions(cluster.try_start(2, false).error().message,
                  "set Options::must_exist to false for this start"));
  cluster[3].crash();
  cluster.programs[3].disk.wipe();
  EXPECT_FALSE(cluster[3].restart().ok());
}

TEST_CASE("a new cluster needs a number, but one that has none takes new members") {
  Programs cluster;
  cluster.options.cluster = 0;
  EXPECT(mentions(cluster.try_start(1, true).error().message, "Options::cluster: expected a number"));
  EXPECT(cluster.programs[1].disk.names().empty());
  cluster.options.needs_admission = false;
  cluster.found(3);
  cluster.options.needs_admission = true;
  REQUIRE(cluster.put(1, "x", "1"));
  cluster.start_new(4);
  cluster.add(4);
  EXPECT(cluster.get(4, "x") == "1");
}

TEST_CASE("a new cluster waits for all its voters, says so, and survives their restarts") {
  Programs cluster;
  cluster.start_new(1);
  cluster.start_new(2);
  cluster[1].campaign();
  cluster.tick(kLongWait);
  const Finished refused = cluster.write(1, {.key = "x", .value = "1"});
  EXPECT(refused.refusal == raft::Refusal::NotAdmitted);
  EXPECT(mentions(refused.why, "waits for member 3"));
  EXPECT(mentions(cluster.read(2, "x", ReadMode::Serializable).why, "waits for member 3"));
  // Member 3 proposes the origin, but never hears that the others agree.
  int greetings = 0;
  cluster.loses = [&](const raft::Message& message) {
    return message.to == raft::NodeId(3) && ++greetings > 2;
  };
  cluster.start_new(3);
  cluster.tick(2);
  REQUIRE(cluster.leader() == 1);
  REQUIRE_FALSE(cluster[3].is_admitted());
  REQUIRE(cluster.put(1, "x", "1"));
  cluster.stop(2);
  cluster.stop(3);
  cluster.start(3);
  cluster.heal();
  cluster.tick(kLongWait);
  EXPECT(cluster.get(3, "x") == "1");
}

TEST_CASE("a member takes nothing from another cluster, even one with the same number") {
  for (const std::uint64_t number : {42U, 43U}) {
    INFO("number ", number);
    Programs staging;
    staging.options.cluster = number;
    staging.found(3);
    for (int i = 0; i < 5; ++i) REQUIRE(staging.put(1, "x", "staging"));
    staging[1].transfer_leadership(raft::NodeId(3));
    staging.tick(3);
    staging.stop(3);
    Programs live(3);
    REQUIRE(live.put(1, "x", "live"));
    live.stop(3);
    live.programs[3].disk = staging.programs[3].disk;
    EXPECT(live.try_start(3, false).ok() == (number == 42));
    live.stop(3);
    live.options.cluster = number;
    live.start(3);
    live.tick(kLongWait);
    EXPECT(live.leader() == 1);
    EXPECT(live.get(2, "x") == "live");
    EXPECT(mentions(live.read(3, "x").why, "belongs to another cluster"));
  }
}

TEST_CASE(
    "a member takes no message that is for another, names no cluster, or claims to be from its disk") {
  Programs cluster(3);
  cluster[1].tick();
  Output output;
  cluster[1].pump(output);
  raft::Message heartbeat = output.messages.at(0);
  EXPECT(cluster[3].step(heartbeat) == raft::Refusal::OtherMember);
  EXPECT(cluster[2].step(heartbeat) == raft::Refusal::None);
  heartbeat.cluster = 0;
  EXPECT(cluster[2].step(heartbeat) == raft::Refusal::OtherCluster);
  heartbeat.from = raft::kAppendThread;
  EXPECT(cluster[2].step(heartbeat) == raft::Refusal::Malformed);
}

TEST_CASE("a cluster begins although a founder gets another disk, at whichever message") {
  for (const Id count : {2U, 3U, 5U}) {
    for (Id replaced = 1; replaced <= count; ++replaced) {
      for (Id delivered = 0; delivered < 4 * count * count; delivered += count == 5 ? 3 : 1) {
        INFO(count, " founders, member ", replaced, " after ", delivered, " messages");
        Programs cluster;
        cluster.options.first = first_with(ids_up_to(count));
        Id sent = 0;
        cluster.loses = [&](const raft::Message&) { return sent++ >= delivered; };
        for (Id id = 1; id <= count; ++id) cluster.start_new(id);
        cluster.tick(1);
        cluster.start_new(replaced);
        cluster.tick(1);
        // The others may see the new disk before they hear from each other, and restart in between.
        cluster.loses = [&](const raft::Message& message) { return message.from.value() != replaced; };
        cluster.tick(2);
        for (Id id = 1; id <= count; ++id) {
          cluster.stop(id);
          cluster.start(id);
        }
        cluster.heal();
        cluster.tick(kLongWait);
        REQUIRE(cluster.leader() != 0);
        EXPECT(cluster.put(cluster.leader(), "x", "1"));
        EXPECT(cluster.get(replaced, "x") == "1");
      }
    }
  }
}

TEST_CASE("a voter of Options::first must say whether it founds or joins") {
  for (const Id count : {1U, 3U}) {
    Programs cluster;
    cluster.options.first = first_with(ids_up_to(count));
    cluster.options.first_start = FirstStart::Unspecified;
    EXPECT(mentions(cluster.try_start(1, true).error().message, "Options::first_start: expected"));
    EXPECT(cluster.programs[1].disk.names().empty());
    EXPECT(cluster.try_start(4, true).ok());
    cluster.adjust = [](raft::Config& config, Options&) { config.incarnation = raft::Epoch(1); };
    cluster.start_new(1);
    cluster.tick(kLongWait);
    EXPECT_FALSE(cluster[1].is_admitted());
  }
}

TEST_CASE("the replacements of all founders found no second cluster") {
  for (const Id count : {1U, 2U, 3U}) {
    INFO(count, " founders");
    Programs cluster(count);
    REQUIRE(cluster.put(1, "x", "paid"));
    cluster.options.first_start = FirstStart::Join;
    for (const Id id : {4U, 5U, 6U}) {
      cluster.start_new(id);
      cluster.add(id);
    }
    for (Id id = count; id >= 1; --id) cluster.remove(id);
    for (Id id = 1; id <= count; ++id) cluster.start_new(id);
    cluster.tick(kLongWait);
    for (Id id = 1; id <= count; ++id) {
      // Only the first start counts.
      cluster.options.first_start = FirstStart::Found;
      cluster.stop(id);
      cluster.start(id);
    }
    cluster.tick(kLongWait);
    EXPECT(mentions(cluster.write(1, {.key = "x", .value = "other"}).why, "until the leader has added it"));
    cluster.add(1);
    EXPECT(cluster.get(1, "x") == "paid");
  }
}

TEST_CASE("a member that began from another state is not admitted") {
  Programs cluster(1);
  REQUIRE(cluster.put(1, "x", "one"));
  SUBCASE("it has run alone") {
    cluster.options.first = first_with({2});
    cluster.start_new(2);
    cluster.tick(kLongWait);
    REQUIRE(cluster.put(2, "x", "two"));
  }
  SUBCASE("it has other voters") {
    cluster.options.first = first_with({1, 2});
    cluster.start_new(2);
  }
  SUBCASE("it has other data") {
    kv::Store store;
    raft::Snapshot first = *cluster.options.first;
    first.data = store.snapshot();
    cluster.options.first = std::make_shared<const raft::Snapshot>(first);
    cluster.start_new(2);
  }
  REQUIRE(cluster.change(1, raft::ConfChangeType::AddLearnerNode, 2) == raft::Refusal::None);
  cluster.tick(kLongWait);
  EXPECT(cluster[2].node().leader() != raft::NodeId(1));
  EXPECT((cluster.leads(2) || mentions(cluster[2].problem(), "Options::first differs")));
  EXPECT(cluster.get(1, "x") == "one");
}

// Adds members 4 and 5, removes member 3, and writes.
void replace_three(Programs& cluster) {
  for (const Id id : {4U, 5U}) {
    cluster.start_new(id);
    cluster.add(id);
  }
  cluster.remove(3);
  REQUIRE(cluster.put(cluster.leader(), "x", "paid"));
}

TEST_CASE("a reused id elects no second leader") {
  Programs cluster;
  SUBCASE("with a member that has missed the removal") {
    cluster.found(3);
    cluster.stop(2);
  }
  SUBCASE("with one that has never had an entry") {
    cluster.loses = [](const raft::Message& message) {
      return message.to == raft::NodeId(2) && message.type != raft::MessageType::MsgAdmission;
    };
    cluster.found(3);
    cluster.stop(2);
  }
  cluster.heal();
  replace_three(cluster);
  cluster.split({2, 3});
  cluster.start_new(3);
  cluster.start(2);
  for (const Id id : {2U, 3U}) cluster[id].campaign();
  cluster.tick(kLongWait);
  EXPECT_FALSE((cluster.leads(2) || cluster.leads(3)));
  // Nor together with a second reused id.
  cluster.remove(2);
  cluster.start_new(2);
  cluster.tick(kLongWait);
  EXPECT_FALSE((cluster.leads(2) || cluster.leads(3)));
  cluster.heal();
  cluster.add(3);
  EXPECT(cluster.get(3, "x") == "paid");
}

TEST_CASE("a reused id does not serve a leader that has slept through its removal") {
  Programs cluster;
  cluster.loses = [](const raft::Message& message) {
    return message.from == raft::NodeId(3) && message.to == raft::NodeId(1) &&
           message.type != raft::MessageType::MsgAdmission;
  };
  cluster.found(3);
  cluster.paused = {1};
  cluster.heal();
  cluster.tick(kLongWait);
  cluster[cluster.leader()].transfer_leadership(raft::NodeId(2));
  cluster.tick(3);
  replace_three(cluster);
  cluster.start_new(3);
  cluster.split({1, 3});
  cluster.paused = {};
  REQUIRE(cluster.leads(1));
  EXPECT_FALSE(cluster.put(1, "x", "other"));
  EXPECT_FALSE(cluster[3].is_admitted());
}

TEST_CASE("a second first start on a wiped disk loses no write") {
  Programs cluster(3);
  cluster.stop(3);
  REQUIRE(cluster.put(1, "x", "paid"));
  cluster.start_new(2);
  cluster.tick(3);
  EXPECT(mentions(cluster[2].problem(), "another disk has taken part as member 2"));
  cluster.stop(1);
  cluster.start(3);
  cluster.tick(kLongWait);
  EXPECT(cluster.leader() == 0);
  // It is admitted, but gets no entries. So only its vote floor keeps member 3 from winning.
  cluster.loses = [](const raft::Message& message) { return message.type == raft::MessageType::MsgApp; };
  cluster.start(1);
  for (int tick = 0; tick < kLongWait && !cluster[2].is_admitted(); ++tick) cluster.tick(1);
  REQUIRE(cluster[2].is_admitted());
  for (const Id id : {1U, 2U}) cluster.stop(id);
  cluster.start(2);
  cluster.heal();
  cluster.tick(kLongWait);
  EXPECT(cluster.leader() == 0);
  cluster.start(1);
  cluster.tick(kLongWait);
  for (const Id id : {1U, 2U, 3U}) EXPECT(cluster.get(id, "x") == "paid");
}

TEST_CASE("a voter that the majority needs is admitted even without a leader") {
  for (const Id count : {2U, 4U}) {
    Programs cluster(count);
    REQUIRE(cluster.put(1, "x", "1"));
    if (count == 4) cluster.stop(3);
    cluster.stop(count);
    cluster.tick(kLongWait);
    REQUIRE(cluster.leader() == 0);
    cluster.start_new(count);
    cluster.tick(kLongWait);
    EXPECT(cluster.get(count, "x") == "1");
  }
}

TEST_CASE("a new voter helps to elect a leader, whenever the one that admits it fails") {
  for (const Id count : {2U, 3U}) {
    for (int sent = 0; sent < 40; ++sent) {
      INFO(count, " voters, after ", sent, " messages");
      Programs cluster(count);
      cluster.start_new(4);
      // The leader takes a write that reaches no follower.
      int count_so_far = 0;
      cluster.loses = [&](const raft::Message& message) {
        if (message.to == raft::NodeId(1) && count_so_far++ == sent) cluster[1].submit({.key = "lost"});
        return count_so_far > sent && message.from == raft::NodeId(1) &&
               message.type == raft::MessageType::MsgApp;
      };
      cluster.add(4);
      const bool has_majority = count == 3 || cluster[2].node().conf_state().has_voter(raft::NodeId(4));
      cluster.stop(1);
      cluster.heal();
      cluster.tick(4 * kLongWait);
      EXPECT((cluster.leader() != 0 || !has_majority));
    }
  }
}

TEST_CASE("a new disk takes a lower vote floor if its sponsor dies with an uncommitted entry") {
  for (const Id count : {3U, 4U}) {
    INFO(count, " voters");
    Programs cluster(count);
    REQUIRE(cluster.put(1, "x", "paid"));
    for (Id id = 2; id <= count; ++id) cluster.stop(id);
    REQUIRE_FALSE(cluster.put(1, "y", "uncommitted"));
    cluster.start(2);
    cluster.start_new(count);
    cluster.loses = [](const raft::Message& message) {
      return message.type == raft::MessageType::MsgPreVoteResp || message.type == raft::MessageType::MsgApp;
    };
    cluster.tick(kLongWait);
    REQUIRE(cluster[count].is_admitted());
    cluster.stop(1);
    if (count == 4) cluster.start(3);
    cluster.heal();
    cluster.tick(kLongWait);
    // Of three, member 1 and the lost disk may have committed that entry.
    EXPECT(cluster.get(count, "x") == (count == 4 ? "paid" : "(no answer)"));
    EXPECT(mentions(cluster[count].problem(), "votes only for a log that has entry") == (count == 3));
  }
}

TEST_CASE("a member without a leader says whom it misses") {
  Programs cluster(5);
  EXPECT(cluster[2].problem() == "");
  for (const Id id : {1U, 4U, 5U}) cluster.stop(id);
  cluster.tick(kLongWait);
  EXPECT(cluster[2].problem().starts_with("there is no leader, and this member waits for an election"));
  EXPECT(mentions(cluster[2].problem(), "4 and 5 for an election timeout"));
  EXPECT(cluster.write(2, {.key = "x"}).why == cluster[2].problem());
}

TEST_CASE("a learner and a leader without CheckQuorum say whom they miss too") {
  Programs cluster;
  cluster.adjust = [](raft::Config& config, Options&) {
    config.check_quorum = config.wait_after_restart = false;
  };
  cluster.found(3);
  cluster.start_new(4);
  REQUIRE(cluster.change(1, raft::ConfChangeType::AddLearnerNode, 4) == raft::Refusal::None);
  cluster.stop(3);
  cluster.tick(kLongWait);
  EXPECT(cluster[1].problem() + cluster[4].problem() == "");
  cluster.stop(2);
  cluster.tick(kLongWait);
  EXPECT(mentions(cluster[1].problem(),
                  "waits for a majority of the voters. It has not heard from members 2 and 3"));
  cluster.stop(1);
  cluster.tick(kLongWait);
  EXPECT(cluster[4].problem() == "this member waits for its silent leader, member 1");
}

TEST_CASE("the replacement of a sole founder joins if it was told to, and stops if it was told to found") {
  Programs cluster(1);
  for (const Id id : {2U, 3U}) {
    cluster.start_new(id);
    cluster.add(id);
  }
  REQUIRE(cluster.put(1, "x", "1"));
  cluster.stop(1);
  cluster.tick(kLongWait);
  cluster.remove(1);
  cluster.start_new(1);
  cluster.add(1);
  EXPECT(mentions(cluster[1].problem(), "has founded a cluster alone"));
  cluster.options.first_start = FirstStart::Join;
  cluster.start_new(1);
  cluster.stop(1);
  cluster.start(1);
  cluster.tick(kLongWait);
  EXPECT(cluster.get(1, "x") == "1");
}

TEST_CASE("a member with another first state is admitted only if a snapshot will replace it") {
  for (const std::uint64_t index : {0U, 1U, 2U, 100U}) {
    INFO("index ", index);
    Programs cluster(1);
    REQUIRE(cluster.put(1, "x", "one"));
    REQUIRE(cluster[1].replace_log_by_snapshot().ok());
    cluster.stop(1);
    cluster.start(1);
    kv::Store store;
    store.skip_to(index);
    raft::Snapshot first{raft::Index(index), raft::Term(index == 0 ? 0 : 1),
                         cluster.options.first->conf_state};
    first.data = store.snapshot();
    cluster.options.first = std::make_shared<const raft::Snapshot>(first);
    cluster.start_new(2);
    cluster.tick(kLongWait);
    REQUIRE(cluster.change(1, raft::ConfChangeType::AddLearnerNode, 2) == raft::Refusal::None);
    cluster.tick(kLongWait);
    EXPECT(cluster.get(2, "x") == (index < 2 ? "one" : "(no answer)"));
  }
}

TEST_CASE("the former peers of a member that is forced alone belong to another cluster") {
  Programs cluster(3);
  REQUIRE(cluster.put(1, "x", "before"));
  REQUIRE(cluster[3].force_alone().ok());
  cluster.stop(3);
  cluster.start(3);
  cluster.tick(kLongWait);
  REQUIRE(cluster.put(3, "x", "forced"));
  for (int i = 0; i < 3; ++i) {
    cluster[cluster.leads(1) ? 1 : 2].transfer_leadership(raft::NodeId(cluster.leads(1) ? 2 : 1));
    cluster.tick(3);
  }
  EXPECT(cluster.get(3, "x") == "forced");
  cluster.stop(1);
  cluster.stop(2);
  cluster.start_new(2);
  cluster.add(2);
  cluster.tick(kLongWait);
  EXPECT(cluster.get(2, "x") == "forced");
}

TEST_CASE("a damaged admission file is refused, at whichever byte") {
  Programs cluster(1);
  cluster.stop(1);
  storage::MemoryDisk& disk = cluster.programs[1].disk;
  const std::vector<std::uint8_t> whole = disk.contents(kAdmissionFileName);
  REQUIRE(whole.size() == 60);
  for (std::size_t at = 0; at < whole.size(); ++at) {
    std::vector<std::uint8_t> flipped = whole;
    flipped[at] ^= 1U;
    for (const auto& bytes :
         {flipped, std::vector(whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(at))}) {
      disk.set_contents(kAdmissionFileName, bytes);
      EXPECT(
          cluster.try_start(1, false).error().message.starts_with("member.admission: expected a correct"));
      disk.kill();
    }
  }
}

}  // namespace

}  // namespace raftarium::member
