#include "lab/scenario/settings.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include "base/prng.h"
#include "json/given_file.h"
#include "lab/scenario/given_settings.h"
#include "lab/timeline/play.h"
#include "lab/timeline/replay_settings.h"
#include "setting_samples.h"
#include "small_scenario.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

base::Result<sim::WorldConfig> cluster_with(std::string_view lines) {
  const auto changes = parse_setting_changes(lines, default_cluster());
  if (!changes) return changes.error();
  return with_settings(default_cluster(), *changes);
}

sim::WorldConfig valid_cluster_with(std::string_view lines) {
  auto cluster = cluster_with(lines);
  REQUIRE_MESSAGE(cluster.ok(), cluster.error().message);
  return std::move(*cluster);
}

std::string warned_settings(std::string_view lines) {
  std::string names;
  for (const SettingWarning& warning : setting_warnings(valid_cluster_with(lines)))
    names += warning.name + ';';
  return names;
}

TEST_CASE("every setting can be changed, read back and saved, for the cluster and for one server") {
  for (const SettingInfo& info : setting_infos()) {
    const Scenario before = changed_by(small_scenario(R"("members": 5)"), needs_of(info));
    for (const raft::NodeId server : {raft::kNone, raft::NodeId(2)}) {
      INFO(info.name, " of server ", server.value());
      const std::array changes{SettingChange{info.name, other_value_of(info), server}};
      const auto after = with_settings(before, changes);
      if (server != raft::kNone && !info.per_server) {
        EXPECT_FALSE(after.ok());
        continue;
      }
      REQUIRE_MESSAGE(after.ok(), after.error().message);
      EXPECT(setting_value(after->cluster, info.name, server) == changes.front().value);
      EXPECT_FALSE(describe_differences(after->cluster, before.cluster).empty());
      EXPECT(describe_differences(saved_and_read(*after).cluster, after->cluster) == "");
      if (server == raft::kNone) continue;
      EXPECT(setting_value(after->cluster, info.name, raft::NodeId(1)) ==
             setting_value(before.cluster, info.name));
    }
  }
}

TEST_CASE("a setting's value and its text for people can both be given back") {
  for (const SettingInfo& info : setting_infos()) {
    INFO(info.name);
    const std::string assignment = needs_of(info) + info.name + '=';
    const sim::WorldConfig cluster = valid_cluster_with(assignment + other_value_of(info));
    for (const std::string& value : {setting_value(cluster, info.name), setting_text(cluster, info.name)})
      EXPECT(describe_differences(valid_cluster_with(assignment + value), cluster) == "");
  }
}

TEST_CASE("every field of a cluster is a setting with words") {
  for (const sim::Setting& field : sim::settings())
    EXPECT_MESSAGE(setting_named(field.name) != nullptr, field.name);
  for (const SettingInfo& info : setting_infos()) {
    INFO(info.name);
    EXPECT(std::string(info.group) != "Other");
    EXPECT_FALSE(info.label.empty());
    EXPECT(info.help.ends_with('.'));
  }
}

TEST_CASE("an invalid setting is refused with its name and what was expected") {
  for (const auto& row : std::vector<std::pair<std::string, std::string>>{
           {"pre_vote", "expected NAME=VALUE"},
           {"pre_vot=on", "did you mean \"pre_vote\""},
           {"pre_vote=maybe", "pre_vote: expected true or false, got \"maybe\""},
           {"members=16", "members: expected an integer from 1 to 15, got \"16\""},
           {"members=2.5", "members: expected an integer"},
           {"latency=5", "latency: "},
           {"loss_per_million=101%", "loss_per_million: expected 0% to 100%"},
           {"election_timeout=300ms..150ms", "the shorter time first"},
           {"heartbeat=1s", "shorter than the election timeout"},
           {"check_quorum=off\nlease_reads=on", "lease_reads: "},
           {"S6.pre_vote=off", "S6"},
           {"S2.members=3", "the same for all servers"},
           {"bugs=second_vot", "did you mean \"second_vote\""},
           {"logs=2 1", "do not decrease"},
           {"preset=etdc", "expected one of"}}) {
    const auto cluster = cluster_with(row.first);
    REQUIRE_MESSAGE(!cluster.ok(), row.first);
    EXPECT_MESSAGE(cluster.error().message.contains(row.second), cluster.error().message);
  }
}

TEST_CASE("a change for the cluster also reaches servers that have settings of their own") {
  Scenario before = changed_by(three_with_a_write(), "S2.pre_vote=off");
  before.duration_us = 800'000;
  for (const char* lines :
       {"members=5", "seed=11", "learners=S3", "logs=1 1; 1", "bugs=vote_not_persisted"}) {
    INFO(std::string(lines));
    const Scenario after = changed_by(before, lines);
    EXPECT_FALSE(after.cluster.of(raft::NodeId(2)).pre_vote);
    EXPECT(play(after, {}).digest == play(saved_and_read(after), {}).digest);
  }
}

TEST_CASE("changes are checked together") {
  EXPECT(cluster_with("heartbeat=1s\nelection_timeout=5s").ok());
  EXPECT_FALSE(valid_cluster_with("S7.pre_vote=off\nmembers=7").of(raft::NodeId(7)).pre_vote);
  EXPECT(changed_by(changed_by(small_scenario(""), "S2.pre_vote=off"), "pre_vote=on").cluster.own.empty());
}

TEST_CASE("presets have their systems' timers, and no warnings") {
  for (const Preset& preset : presets()) {
    INFO(std::string(preset.name));
    const sim::WorldConfig cluster = valid_cluster_with(std::string("preset=") + preset.name);
    for (const Preset& other : presets()) EXPECT(follows(cluster, other) == (&other == &preset));
    EXPECT(setting_warnings(cluster).empty());
  }
  const sim::WorldConfig etcd = valid_cluster_with("preset=etcd");
  EXPECT(etcd.heartbeat_ticks * etcd.tick_us == 100'000);
  EXPECT(etcd.shortest_election_us() == 1'000'000);
  EXPECT(valid_cluster_with("preset=tikv").shortest_election_us() == 10'000'000);
}

TEST_CASE("unwise settings are accepted with a warning") {
  EXPECT(warned_settings("") == "");
  EXPECT(warned_settings("members=4") == "members;");
  EXPECT(warned_settings("members=4\nlearners=S4") == "");
  EXPECT(warned_settings("latency=80ms") == "election_timeout;");
  EXPECT(warned_settings("election_timeout=150ms..155ms") == "election_timeout;");
  EXPECT(warned_settings("S3.heartbeat=100ms") == "heartbeat;");
  EXPECT(warned_settings("request_timeout=50ms") == "request_timeout;");
}

TEST_CASE("an action on a missing server is skipped, and comes back with its server") {
  const Scenario five = small_scenario(R"("members": 5)", R"({"at": "1s", "do": "crash", "node": "S5"},
                                                             {"at": "1s", "do": "crash", "node": "S1"})");
  const Scenario three = saved_and_read(changed_by(five, "members=3"));
  REQUIRE(three.actions.size() == 2);
  EXPECT(three.actions[0].skip.contains("S5"));
  EXPECT(three.actions[1].skip.empty());
  EXPECT(to_json(changed_by(three, "members=5"), false) == to_json(five, false));
}

TEST_CASE("every built-in scenario can be saved and read again with another number of servers") {
  std::vector<Scenario> all{small_scenario(R"("members": 5)", R"({"at": "1s", "do": "partition", "size": 2},
      {"at": "2s", "do": "partition", "groups": [["leader", "follower"], ["others"]]})")};
  for (const auto& file : std::filesystem::recursive_directory_iterator("assets/scenarios")) {
    if (file.path().extension() == ".json" && file.path().stem() != "schema")
      all.push_back(valid_scenario(json::read_given_file(file.path().string()).value()));
  }
  REQUIRE(all.size() > 20);
  for (const Scenario& scenario : all) {
    for (const char* line : {"members=1", "members=2", "members=3", "members=9"}) {
      INFO(scenario.title, " with ", std::string(line));
      const auto changed = with_settings(scenario, parse_setting_changes(line, scenario.cluster).value());
      const auto read = changed ? parse_scenario("s.json", to_json(*changed, false)) : scenario;
      EXPECT_MESSAGE(read.ok(), (read ? "" : read.error().message));
    }
  }
}

TEST_CASE("given settings: the more specific one wins, and moments go only if something changes") {
  Scenario scenario = small_scenario(R"("members": 5)", R"({"at": "1s", "do": "crash", "node": "S5"})");
  scenario.moments.push_back({500'000, std::nullopt, "Calm", "All is well."});
  const auto changed = with_given_settings(
      scenario, {"etcd", {"S2.pre_vote=on", "pre_vote=off", "heartbeat=50ms", "members=3"}});
  REQUIRE_MESSAGE(changed.ok(), changed.error().message);
  const sim::WorldConfig& cluster = changed->scenario.cluster;
  EXPECT(cluster.of(raft::NodeId(2)).pre_vote);
  EXPECT_FALSE(cluster.of(raft::NodeId(1)).pre_vote);
  EXPECT(setting_value(cluster, "heartbeat") == "50ms");
  EXPECT(setting_value(cluster, "election_timeout") == "1s");
  EXPECT(changed->scenario.moments.empty());
  REQUIRE(changed->warnings.size() == 1);
  EXPECT(changed->warnings.front().starts_with("action 1 is skipped: "));
  EXPECT(with_given_settings(scenario, {"", {"members=5"}}).value().scenario.moments.size() == 1);
  EXPECT_FALSE(with_given_settings(scenario, {"", {"members=3", "members=7"}}).ok());
}

TEST_CASE("random text is refused with a message, or gives a cluster that can be saved") {
  const std::vector<std::string> pieces{"0",  "1",  "3",   "15", "50",   "999999999999999999999",
                                        ".",  "..", "-",   "–",  "ms",   "s",
                                        "%",  " ",  "KiB", ",",  ";",    "S2",
                                        "on", "=",  "e9",  "\n", "\xff", "none"};
  base::Prng prng(54);
  const auto any_of = [&](const auto& all) -> const auto& {
    return all[prng.below(static_cast<std::uint32_t>(all.size()))];
  };
  int accepted = 0;
  for (int round = 0; round < 3000; ++round) {
    std::string lines = prng.below(4) == 0 ? "S2." : "";
    lines += any_of(setting_infos()).name + '=';
    for (std::uint32_t left = 1 + prng.below(3); left > 0; --left) lines += any_of(pieces);
    INFO(lines);
    const auto cluster = cluster_with(lines);
    if (!cluster) {
      EXPECT_FALSE(cluster.error().message.empty());
      continue;
    }
    ++accepted;
    const Scenario scenario{.title = "T", .cluster = *cluster, .duration_us = 1'000'000};
    EXPECT(describe_differences(saved_and_read(scenario).cluster, *cluster) == "");
  }
  EXPECT(accepted > 30);
}

TEST_CASE("the dialect switches its options and extensions, and single ones can depart from it") {
  const auto resolved = [](const sim::WorldConfig& cluster, const char* lines) {
    return with_settings(cluster, parse_setting_changes(lines, cluster).value()).value();
  };
  const sim::WorldConfig paper = resolved(default_cluster(), "preset=paper");
  EXPECT(paper.dialect == raft::Dialect::paper());
  EXPECT_FALSE((paper.pre_vote || paper.check_quorum || paper.no_op_entry));
  const sim::WorldConfig mixed =
      resolved(default_cluster(), "fast_backtracking=on\npre_vote=on\ndialect=paper");
  EXPECT(mixed.dialect == raft::Dialect::paper().with(raft::DialectOption::FastBacktracking));
  EXPECT(describe_differences(mixed, paper_cluster()) == "PreVote on, fast backtracking on");
  EXPECT(setting_differences(resolved(mixed, "dialect=etcd"), default_cluster()).empty());
  const std::string json = to_json(Scenario{.title = "T", .cluster = mixed, .duration_us = 1000}, false);
  EXPECT(setting_differences(parse_scenario("s.json", json).value().cluster, mixed).empty());
}

}  // namespace
}  // namespace raftarium::lab
