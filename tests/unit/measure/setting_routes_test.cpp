// Every setting by every route. The routes of the screen and of links are in viz/screen_sites_test.cpp.

#include <algorithm>

#include <nlohmann/json.hpp>

#include "../lab/setting_samples.h"
#include "../lab/small_scenario.h"
#include "base/prng.h"
#include "base/text.h"
#include "lab/scenario/given_settings.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/scenario_json.h"
#include "lab/timeline/replay_settings.h"
#include "lab/timeline/timeline.h"
#include "measured.h"

namespace raftarium::measure {
namespace {

enum class SettingRoute : std::uint8_t {
  File,
  Set,
  AfterPreset,
  Variant,
  Own,
  OneServer,
  Configure,
  FromNowOn
};
constexpr raft::NodeId kRoutedServer(2);

nlohmann::json as_field(const lab::SettingInfo& info, const std::string& value) {
  using Kind = lab::SettingInfo::Kind;
  if (info.kind == Kind::Time || info.kind == Kind::Word) return value;
  if (info.kind == Kind::TimeRange)
    return nlohmann::json::array({value.substr(0, value.find("..")), value.substr(value.find("..") + 2)});
  if (info.field != nullptr) return nlohmann::json::parse(value);
  return lab::json_of(lab::changed_by(lab::small_scenario(""),
                                      needs_of(info) + info.name + '=' + value))["cluster"][info.name];
}

base::Result<lab::Scenario> set_by(SettingRoute route, lab::Scenario scenario, const lab::SettingInfo& info,
                                   const std::string& value) {
  const std::string line = info.name + '=' + value;
  if (route == SettingRoute::Variant) {
    const auto plan =
        plan_of({.question = Question::Stability, .scenario = scenario, .variants = {Variant{{line}}}});
    if (!plan) return plan.error();
    EXPECT(plan->rows.front().label == lab::setting_text(plan->rows.front().scenario.cluster, info.name));
    return plan->rows.front().scenario;
  }
  if (route == SettingRoute::FromNowOn) {
    const auto commands = lab::rollout_of(
        scenario.cluster, std::vector<lab::SettingChange>{{info.name, value, kRoutedServer}});
    if (!commands) return commands.error();
    scenario.actions.push_back({commands->front()});
    return scenario;
  }
  if (route == SettingRoute::Set || route == SettingRoute::AfterPreset ||
      route == SettingRoute::OneServer) {
    const auto changed =
        lab::with_given_settings(scenario, {route == SettingRoute::AfterPreset ? "paper" : "",
                                            {route == SettingRoute::OneServer ? "S2." + line : line}});
    if (!changed) return changed.error();
    return changed->scenario;
  }
  nlohmann::json file = lab::json_of(scenario);
  if (route == SettingRoute::Configure)
    file["actions"][0] = {{"at", "0s"}, {"do", "configure"}, {"node", "S2"}};
  nlohmann::json& object = route == SettingRoute::File  ? file["cluster"]
                           : route == SettingRoute::Own ? file["cluster"]["own"]["S2"]
                                                        : file["actions"][0];
  if (route == SettingRoute::File && info.kind == lab::SettingInfo::Kind::Rule) {
    object["rules"][info.name] = value;
  } else {
    object[info.name] = as_field(info, value);
  }
  return lab::parse_scenario("s.json", file.dump());
}

// Durations are read from the disk and the link that draw them.
std::string simulated_value(const lab::Scenario& scenario, const std::string& name) {
  lab::Timeline timeline(lab::saved_and_read(scenario));
  timeline.run_until(scenario.actions.empty() ? 0 : 20'000);
  const sim::World& world = timeline.world();
  if (!name.starts_with("sync_") && !name.starts_with("latency_"))
    return lab::setting_value(world.config(), name, kRoutedServer);
  const sim::Link& link = world.network().link(kRoutedServer, raft::NodeId(1));
  const sim::DiskSettings& disk = world.disk_settings(kRoutedServer);
  const bool is_sync = name.starts_with("sync_");
  const sim::Tail tail = is_sync ? world.sync_tail(kRoutedServer) : link.tail;
  if (name.ends_with("_median")) return base::format_duration(tail.median_us);
  if (name.ends_with("_p99")) return base::format_duration(tail.p99_us);
  if (tail.is_set()) return "a tail";
  if (name.ends_with("_min"))
    return base::format_duration(is_sync ? disk.sync_min_us : link.latency_min_us);
  return base::format_duration(is_sync ? disk.sync_mean_us : link.latency_mean_us);
}

// Only a file can contradict itself, because its other fields are of the same layer.
bool is_expected_refusal(SettingRoute route, const lab::SettingInfo& info, const std::string& why) {
  const auto says = [&](const std::string& part) { return why.contains(part); };
  if (route == SettingRoute::File && info.name == "sync_median")
    return says("overrides it") || says("at least the median");
  if (!says(info.name)) return false;
  if (route == SettingRoute::AfterPreset) return says("needs check_quorum");
  if (route >= SettingRoute::Own && !info.per_server) return true;
  if (route == SettingRoute::Variant) return info.name == "seed";
  if (route == SettingRoute::File &&
      (says("overrides it") || info.name == "seed" || info.name == "latency"))
    return true;
  return (route == SettingRoute::File || route == SettingRoute::Own) && says("multiple of the tick");
}

TEST_CASE("every setting takes effect by every route, or is refused by name") {
  for (const char* earlier : {"", "preset=etcd\nsync_min=3ms\nsync_mean=1ms",
                              "sync_median=2ms\nsync_p99=5ms\nlatency_median=2ms\nlatency_p99=50ms"}) {
    for (const lab::SettingInfo& info : lab::setting_infos()) {
      const lab::Scenario before =
          lab::changed_by(lab::changed_by(lab::small_scenario(""), earlier), needs_of(info));
      const std::string value = other_value_of(info);
      for (int i = 0; i <= static_cast<int>(SettingRoute::FromNowOn); ++i) {
        INFO(info.name, "=", value, " by route ", i, " after ", std::string(earlier));
        const auto route = static_cast<SettingRoute>(i);
        if (const auto after = set_by(route, before, info, value)) {
          EXPECT(simulated_value(*after, info.name) == value);
        } else {
          EXPECT_MESSAGE(is_expected_refusal(route, info, after.error().message), after.error().message);
        }
      }
    }
  }
}

TEST_CASE("with etcd's preset, the tick follows the heartbeat by every route") {
  const lab::Scenario etcd = lab::changed_by(lab::small_scenario(""), "preset=etcd");
  for (const char* time : {"500ms", "50ms"}) {
    for (const SettingRoute route :
         {SettingRoute::Set, SettingRoute::Variant, SettingRoute::Own, SettingRoute::OneServer,
          SettingRoute::Configure, SettingRoute::FromNowOn})
      EXPECT(simulated_value(set_by(route, etcd, *lab::setting_named("heartbeat"), time).value(), "tick") ==
             time);
    EXPECT(simulated_value(
               lab::changed_by(lab::small_scenario(""), base::text("heartbeat=", time, "\npreset=etcd")),
               "tick") == time);
  }
}

TEST_CASE("the order of changes never matters, and their result survives saving") {
  const std::vector<std::string> pool = base::words_in(
      "preset=etcd preset=paper heartbeat=50ms heartbeat=100ms election_timeout=1s election_ticks=40 "
      "tick=5ms storage=blocking storage=async sync_min=3ms sync_min=0 sync_mean=1ms sync_median=2ms "
      "sync_median=90ms sync_median=off sync_p99=50ms latency=9ms latency_min=1ms latency_mean=0 "
      "latency_median=4ms latency_p99=60ms sites=london,iowa sites=none round_trips=5ms");
  base::Prng prng(70);
  int accepted = 0;
  lab::Scenario scenario = lab::small_scenario(R"("members": 3)");
  for (int round = 0; round < 600; ++round) {
    std::string lines;
    for (std::uint32_t left = 1 + prng.below(3); left > 0; --left) {
      const std::string& line = pool[prng.below(static_cast<std::uint32_t>(pool.size()))];
      const lab::SettingInfo* info = lab::setting_named(line.substr(0, line.find('=')));
      lines += (info != nullptr && info->per_server && prng.below(3) == 0 ? "S2." : "") + line + '\n';
    }
    INFO(lines, lab::to_json(scenario, false));
    std::vector<lab::SettingChange> changes = lab::parse_setting_changes(lines, scenario.cluster).value();
    const auto forward = lab::with_settings(scenario, changes);
    std::ranges::reverse(changes);
    const auto backward = lab::with_settings(scenario, changes);
    REQUIRE(forward.ok() == backward.ok());
    if (!forward) continue;
    ++accepted;
    REQUIRE(lab::to_json(*forward, false) == lab::to_json(*backward, false));
    const sim::WorldConfig read = lab::saved_and_read(*forward).cluster;
    for (const sim::Setting& field : sim::settings())
      REQUIRE_MESSAGE(field.get(read.of(kRoutedServer)) == field.get(forward->cluster.of(kRoutedServer)),
                      std::string(field.name));
    scenario = *forward;
  }
  EXPECT(accepted > 300);
}

}  // namespace
}  // namespace raftarium::measure
