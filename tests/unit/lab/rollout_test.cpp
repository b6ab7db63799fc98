// Servers are added, removed and given new settings while the cluster runs.

#include "lab/scenario/rollout.h"

#include <string>
#include <vector>

#include "lab/scenario/action.h"
#include "lab/scenario/scenario.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/play.h"
#include "sim/new_settings.h"
#include "sim/world.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using raft::NodeId;
using Act = sim::Command::Kind;
using Voters = std::vector<NodeId>;

sim::World elected_world(const sim::WorldConfig& cluster) {
  auto world = sim::World::create(cluster);
  REQUIRE(world.ok());
  world->run_until(2'000'000);
  REQUIRE(world->leader() != raft::kNone);
  return std::move(*world);
}

// Returns the reason if the action is refused.
std::string order(sim::World& world, const char* action) {
  const auto command = parse_action(action, sim::kMaxMembers);
  if (!command) return command.error().message;
  const base::Status status = world.apply(*command);
  return status ? "" : status.error().message;
}

// Runs for some seconds, and returns the commands that the world has given itself.
std::vector<sim::Command> operator_steps(sim::World& world, sim::TimeUs seconds = 4) {
  std::vector<sim::Command> steps;
  for (const sim::TimeUs end_us = world.now_us() + seconds * 1'000'000; world.now_us() < end_us;) {
    world.step();
    for (const sim::Event& event : world.events()) {
      if (event.kind == sim::Event::Kind::Acted) steps.push_back(*event.command);
    }
  }
  EXPECT(world.violations().empty());
  return steps;
}

Voters voters_now(const sim::World& world) {
  REQUIRE(world.leader() != raft::kNone);
  return world.member(world.leader()).node().conf_state().voters;
}

base::Result<Scenario> three_servers_with(const std::string& rest) {
  return parse_scenario(
      "r.json",
      R"({"raftarium": 8, "title": "T", "duration": "5s", "cluster": {"members": 3}, )" + rest + "}");
}

TEST_CASE("a new server becomes a learner and then a voter, in every version") {
  for (const int version : {1, sim::kNewestVersion}) {
    sim::World world = elected_world({.members = 3, .ordered_links = true, .version = version});
    REQUIRE(order(world, R"({"do": "put", "key": "x", "value": "1"})").empty());
    REQUIRE(order(world, R"({"do": "add_server"})").empty());
    EXPECT(world.config().members == 4U);
    sim::World copy = world;
    const auto steps = operator_steps(world);
    REQUIRE(steps.size() == 2U);
    EXPECT(sim::describe(steps[0].changes) == "add learner S4");
    EXPECT(sim::describe(steps[1].changes) == "promote S4");
    EXPECT(voters_now(world).size() == 4U);
    EXPECT(world.member(NodeId(4)).node().applied() == world.member(world.leader()).node().commit());
    operator_steps(copy);
    EXPECT(copy.digest() == world.digest());
  }
}

TEST_CASE("spares and removed servers are used before the cluster grows") {
  sim::World world = elected_world({.members = 4, .spares = {NodeId(4)}});
  for (const char* action :
       {R"({"do": "add_server"})", R"({"do": "remove_server"})", R"({"do": "add_server"})"}) {
    REQUIRE(order(world, action).empty());
    operator_steps(world);
  }
  EXPECT(world.config().members == 4U);
  EXPECT(voters_now(world).size() == 4U);
}

TEST_CASE("additions wait for a leader and for each other, up to 15 servers") {
  sim::World world = sim::World::create({.members = 1}).value();
  for (std::size_t i = 1; i < sim::kMaxMembers; ++i)
    REQUIRE(order(world, R"({"do": "add_server"})").empty());
  EXPECT(order(world, R"({"do": "add_server"})").ends_with("at most 15 servers"));
  operator_steps(world, 10);
  EXPECT(voters_now(world).size() == sim::kMaxMembers);
}

TEST_CASE("an addition survives the crash of the leader that began it") {
  sim::World world = elected_world({.members = 5});
  REQUIRE(order(world, R"({"do": "add_server"})").empty());
  world.run_until(world.now_us() + 1'000);
  REQUIRE(order(world, R"({"do": "crash", "node": "leader"})").empty());
  operator_steps(world);
  EXPECT(voters_now(world).size() == 6U);
}

TEST_CASE("a new server has the links of the others, and does not bridge a partition") {
  sim::World world = elected_world({.members = 3});
  REQUIRE(order(world, R"({"do": "set_link", "latency_min": "3ms"})").empty());
  REQUIRE(order(world, R"({"do": "set_link", "from": "S3", "to": "S2", "latency_min": "7ms"})").empty());
  REQUIRE(order(world, R"({"do": "isolate", "node": "S1"})").empty());
  REQUIRE(order(world, R"({"do": "add_server"})").empty());
  EXPECT(world.network().link(NodeId(3), NodeId(2)).latency_min_us == 7'000);
  EXPECT(world.network().link(NodeId(4), NodeId(2)).latency_min_us == 3'000);
  EXPECT(world.network().connected(NodeId(3), NodeId(4)));
  EXPECT_FALSE(world.network().connected(NodeId(1), NodeId(4)));
}

TEST_CASE("a learner that cannot catch up is not promoted, and can be removed") {
  sim::World world = elected_world({.members = 3});
  REQUIRE(order(world, R"({"do": "add_server"})").empty());
  REQUIRE(order(world, R"({"do": "isolate", "node": "S4"})").empty());
  EXPECT(operator_steps(world).size() == 1U);
  REQUIRE(order(world, R"({"do": "remove_server", "node": "S4"})").empty());
  operator_steps(world);
  EXPECT_FALSE(world.member(world.leader()).node().conf_state().has(NodeId(4)));
}

TEST_CASE("a leader hands over before it is removed, and the last voter stays") {
  sim::World world = elected_world({.members = 3});
  const NodeId leader = world.leader();
  REQUIRE(order(world, R"({"do": "remove_server", "node": "leader"})").empty());
  EXPECT(
      order(world, R"({"do": "remove_server", "node": "leader"})").ends_with("is already being removed"));
  const auto steps = operator_steps(world);
  REQUIRE(steps.size() >= 2U);
  EXPECT(steps.front().kind == Act::Transfer);
  EXPECT(steps.back().node != leader);
  EXPECT_FALSE(raft::contains(voters_now(world), leader));
  REQUIRE(order(world, R"({"do": "remove_server"})").empty());
  EXPECT(order(world, R"({"do": "remove_server"})").ends_with("is the last voter"));
  operator_steps(world);
  EXPECT(voters_now(world).size() == 1U);
}

TEST_CASE("one server restarts with new settings and keeps its log") {
  sim::World world = elected_world({.members = 3, .pre_vote = false});
  const raft::Index last = world.member(NodeId(2)).node().last_index();
  REQUIRE(
      order(world, R"({"do": "configure", "node": "S2", "pre_vote": true, "heartbeat": "25ms"})").empty());
  REQUIRE(order(world, R"({"do": "isolate", "node": "S2"})").empty());
  EXPECT(operator_steps(world, 1).size() == 2U);
  EXPECT(world.member(NodeId(2)).config().pre_vote);
  EXPECT(world.member(NodeId(2)).node().last_index() == last);
  EXPECT(world.tick_period_us(NodeId(2)) == 5'000);
  EXPECT(world.config().of(NodeId(2)).shortest_election_us() == 150'000);
  EXPECT_FALSE(world.config().of(NodeId(1)).pre_vote);
}

TEST_CASE("a crashed server gets its new settings when it starts") {
  sim::World world = elected_world({.members = 3});
  REQUIRE(order(world, R"({"do": "crash", "node": "S3"})").empty());
  REQUIRE(order(world, R"({"do": "configure", "node": "S3", "pre_vote": false})").empty());
  EXPECT(operator_steps(world, 1).empty());
  REQUIRE(order(world, R"({"do": "restart", "node": "S3"})").empty());
  EXPECT_FALSE(world.member(NodeId(3)).config().pre_vote);
}

TEST_CASE("a rolling restart takes one server at a time, the leader last, and later servers follow") {
  sim::World world = elected_world({.members = 3, .pre_vote = false});
  const NodeId leader = world.leader();
  REQUIRE(order(world, R"({"do": "configure", "pre_vote": true})").empty());
  auto steps = operator_steps(world);
  std::erase_if(steps, [](const sim::Command& step) { return step.kind == Act::Transfer; });
  REQUIRE(steps.size() == 6U);
  for (std::size_t i = 0; i < steps.size(); ++i)
    EXPECT(steps[i].kind == (i % 2 == 0 ? Act::Crash : Act::Restart));
  EXPECT(steps.back().node == leader);
  REQUIRE(order(world, R"({"do": "add_server"})").empty());
  for (const NodeId node : world.members()) EXPECT(world.member(node).config().pre_vote);
}

TEST_CASE("settings that cannot work are refused, also after changes that still wait") {
  sim::World world = elected_world({.members = 3});
  EXPECT(order(world, R"({"do": "configure"})").contains("needs a setting"));
  EXPECT(order(world, R"({"do": "configure", "heartbeat": "1s"})")
             .contains("shorter than the election timeout"));
  REQUIRE(order(world, R"({"do": "configure", "check_quorum": false})").empty());
  EXPECT(order(world, R"({"do": "configure", "node": "S2", "lease_reads": true})")
             .starts_with("configure: S2: lease_reads"));
}

TEST_CASE("a scenario may name the servers that it adds, and is written as it was read") {
  const auto scenario = three_servers_with(R"("actions": [
      {"at": "3s", "do": "configure", "node": "S4", "election_timeout": ["200ms", "300ms"], "pre_vote": false},
      {"at": "1s", "do": "add_server"}], "expect": [{"eventually": "S4.commit > 1"}])");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  EXPECT(scenario->cluster.members == 3U);
  EXPECT(play(*scenario, {}).ok);
  const std::string written = to_json(*scenario, false);
  EXPECT(written.contains(R"("election_timeout":["200ms","300ms"])"));
  EXPECT(parse_scenario("r.json", written).value().actions.at(0).command == scenario->actions[0].command);
  const std::vector<SettingChange> smaller{{"members", "2"}};
  EXPECT(with_settings(*scenario, smaller).value().actions.at(0).skip == "this cluster has no S4");
  EXPECT_FALSE(
      three_servers_with(
          R"("actions": [{"at": "1s", "do": "add_server"}, {"at": "2s", "do": "crash", "node": "S5"}])")
          .ok());
}

TEST_CASE("an action for a server that is not there yet is refused") {
  const auto scenario = three_servers_with(
      R"("actions": [{"at": "1s", "do": "leave_joint", "through": "S4"}, {"at": "2s", "do": "add_server"}])");
  REQUIRE(scenario.ok());
  EXPECT(play(*scenario, {}).undone.size() == 1U);
}

TEST_CASE("a stored branch may name a server that its parent has added") {
  KeptSession session;
  session.name = "s";
  session.scenario = three_servers_with(R"("actions": [])").value();
  session.branches.all.resize(2);
  session.branches.all[0].name = "first";
  session.branches.all[1].name = "second";
  session.branches.all[1].acts.push_back({20, 2'000, {.kind = Act::Crash, .node = NodeId(4)}});
  EXPECT_FALSE(read_session("s.json", to_json(session)).ok());
  session.branches.all[0].acts.push_back({10, 1'000, {.kind = Act::AddServer}});
  const auto read = read_session("s.json", to_json(session));
  REQUIRE_MESSAGE(read.ok(), read.error().message);
  EXPECT(read->branches.all.at(1).acts.at(0).command.node == NodeId(4));
}

TEST_CASE("changes of settings become actions, or are refused with the reason") {
  const auto rollout = [](const std::vector<SettingChange>& changes) {
    return rollout_of(default_cluster(), changes);
  };
  const auto commands =
      rollout({{"pre_vote", "off"}, {"election_timeout", "300ms"}, {"loss_per_million", "1%"}});
  REQUIRE_MESSAGE(commands.ok(), commands.error().message);
  REQUIRE(commands->size() == 2U);
  EXPECT(commands->front() == parse_action(R"({"do": "set_link", "loss_per_million": 10000})", 5).value());
  EXPECT(sim::describe(commands->back()) == "configure all election_timeout 300ms, pre_vote false");
  EXPECT(rollout({{"pre_vote", "off", NodeId(2)}}).value().at(0).node == NodeId(2));
  EXPECT(rollout({{"seed", "2"}}).error().message.starts_with("seed: a running cluster cannot"));
  EXPECT(rollout({{"members", "7"}}).error().message.ends_with("adding and removing servers"));
  EXPECT_FALSE(rollout({{"pre_vote", "off", NodeId(2)}, {"check_quorum", "off"}}).ok());
  EXPECT_FALSE(rollout({{"heartbeat", "1s"}}).ok());
}

}  // namespace
}  // namespace raftarium::lab
