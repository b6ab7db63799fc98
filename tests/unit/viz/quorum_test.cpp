// How many voters a member reaches and needs, and what the texts say about it.

#include "viz/frame/quorum.h"

#include "lab/scenario/scenario.h"
#include "sample_frame.h"
#include "support/test.h"
#include "viz/frame/find.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

lab::Timeline five() {
  auto scenario = lab::parse_scenario("five.json", R"({
    "raftarium": 1, "title": "Five", "description": "Five members.", "seed": 7, "duration_ms": 9000,
    "cluster": { "members": 5 }})");
  REQUIRE(scenario.ok());
  return lab::Timeline(std::move(scenario).value());
}

// The frame at 2 s of three members, of which S1 is elected at once.
Frame after_actions(const std::string& cluster, const std::string& actions) {
  auto scenario = lab::parse_scenario(
      "three.json",
      R"({"raftarium": 6, "title": "T", "seed": 1, "duration_ms": 3000, "cluster": {"members": 3, )" +
          cluster + R"(}, "actions": [{"at_ms": 0, "do": "timeout", "node": "S1"}, )" + actions + "]}");
  REQUIRE(scenario.ok());
  lab::Timeline timeline(std::move(scenario).value());
  timeline.run_until(2'000'000);
  return build_frame(timeline);
}

}  // namespace

TEST_SUITE("quorum") {
  TEST_CASE("a leader whose messages arrive is not said to reach nobody") {
    const Frame frame = after_actions(R"("check_quorum": false)", R"(
      {"at_ms": 1000, "do": "cut", "from": "S2", "to": "S1"}, {"at_ms": 1000, "do": "cut", "from": "S3", "to": "S1"})");
    EXPECT(frame.next.find("S1 gets replies from 1 of 3, 2 needed") == 0);
  }

  TEST_CASE("the quorums of changed rules are the ones that are needed") {
    const auto next_after = [](const std::string& rule) {
      lab::Timeline timeline(
          lab::parse_scenario("five.json", R"({"raftarium": 8, "title": "T", "duration": "2s",
          "cluster": {"members": 5, "dialect": "paper", "pre_vote": false, "rules": {)" +
                                               rule + R"(}},
          "actions": [{"at": "0s", "do": "crash", "node": "S4"}, {"at": "0s", "do": "crash", "node": "S5"},
                      {"at": "0s", "do": "timeout", "node": "S1"}]})")
              .value());
      timeline.run_until(120'000);
      return build_frame(timeline).next;
    };
    EXPECT(next_after(R"("wins_election": "votes >= 4")").contains("votes: 3 of 4 needed"));
    EXPECT(next_after(R"("may_commit": "copies >= 4")")
               .find("S1 reaches 3 of 5, 4 needed: it commits nothing, but") == 0);
  }

  TEST_CASE("a deposed leader that hangs in a sync is not said to lead, nor to send heartbeats") {
    const Frame frame = after_actions(R"("storage": "blocking")", R"(
      {"at_ms": 1000, "do": "set_disk", "node": "S1", "sync_min_us": 60000000},
      {"at_ms": 1100, "do": "put", "key": "x", "value": "1"})");
    EXPECT(kept(summary_of(frame)) == "S1 still acts as the leader of an old term. S3 leads.");
    EXPECT(frame.next.find("S3 sends heartbeats") == 0);
  }

  TEST_CASE("in a joint configuration the half that lacks most decides") {
    Frame frame = sample_frame();  // {1,2} | {3,4,5}
    MemberView& leader = frame.members[2];
    const auto voters = [](std::initializer_list<std::uint64_t> ids) {
      std::vector<NodeId> list;
      for (const std::uint64_t id : ids) list.emplace_back(id);
      return list;
    };
    leader.status.conf_state.voters = voters({3, 4, 5});
    EXPECT(in_words(reached_by(frame, leader)) == "3 of 3");
    leader.status.conf_state.voters_outgoing = voters({1, 2, 3});
    EXPECT(with_need(reached_by(frame, leader)) == "1 of 3, 2 needed");
    EXPECT_FALSE(reached_by(frame, leader).decides());
    frame.members[4].process = Process::Crashed;
    leader.status.conf_state.voters_outgoing.clear();
    EXPECT(with_need(reached_by(frame, leader)) == "2 of 3, 2 needed");
    EXPECT(reached_by(frame, leader).decides());
  }

  TEST_CASE("a leader that has just been cut off is not said to hear a majority") {
    lab::Timeline timeline = five();
    timeline.run_until(3'000'000);
    const NodeId leader = timeline.world().leader();
    REQUIRE(leader != raft::kNone);
    const std::string name = sim::name(leader);
    sim::Command isolate;
    isolate.kind = sim::Command::Kind::Isolate;
    isolate.node = leader;
    REQUIRE(timeline.act(isolate).ok());
    int checks = 0;
    std::int64_t left_us = 0;
    // Until it steps down, the text says at every moment how many it reaches, and what its next check will find.
    for (int i = 0; i < 4000; ++i, timeline.step_event()) {
      const Frame frame = build_frame(timeline);
      const MemberView& member = *find_member(frame, leader);
      if (!is_leader(member)) break;
      EXPECT(member.leads_minority);
      if (member.timer_left_us > left_us) ++checks;
      left_us = member.timer_left_us;
      if (!frame.next.starts_with(name)) continue;  // the text is about a candidate then
      CAPTURE(frame.next);
      EXPECT(frame.next.find(name + " reaches 1 of 5, 3 needed: it ") == 0);
      const bool passes = frame.next.contains("still counts servers that it heard from earlier");
      const bool fails = frame.next.contains("steps down when it checks its quorum");
      EXPECT(passes != fails);
      EXPECT(passes == (checks == 1));
    }
    EXPECT(checks == 2);
    EXPECT_FALSE(is_leader(*find_member(build_frame(timeline), leader)));
  }
}

}  // namespace raftarium::viz
