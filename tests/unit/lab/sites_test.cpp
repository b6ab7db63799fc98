// Sites, tails and priorities as settings and in files.

#include "lab/scenario/sites.h"

#include <utility>
#include <vector>

#include "lab/scenario/given_settings.h"
#include "lab/timeline/play.h"
#include "lab/timeline/replay_settings.h"
#include "small_scenario.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

sim::TimeUs round_trip_ms(const Scenario& scenario, std::uint64_t from, std::uint64_t to) {
  return 2 * scenario.cluster.sites.distance_us(raft::NodeId(from), raft::NodeId(to)) / 1000;
}

Scenario five_with(std::string_view lines) { return changed_by(small_scenario(R"("members": 5)"), lines); }

TEST_CASE("regions bring their round trips, and servers take the sites in turn") {
  const Scenario scenario = small_scenario(R"("sites": ["Frankfurt", "São Paulo", "virginia"])");
  EXPECT(setting_value(scenario.cluster, "sites") == "frankfurt, sao_paulo, virginia");
  EXPECT(round_trip_ms(scenario, 1, 2) == 197);
  EXPECT(round_trip_ms(scenario, 3, 1) == 95);
  EXPECT(round_trip_ms(scenario, 1, 4) == 0);
  EXPECT(round_trip_ms(scenario, 5, 3) == 120);
  EXPECT(occupied_sites(scenario.cluster).size() == 3);
  EXPECT(occupied_sites(changed_by(scenario, "members=2").cluster).size() == 2);
  EXPECT(round_trip_to_majority_us(scenario.cluster, raft::NodeId(1)) == 95'500);
}

TEST_CASE("every pair of regions has a round trip") {
  REQUIRE(regions().size() == 12);
  for (const Region& a : regions()) {
    for (const Region& b : regions()) {
      const sim::Sites sites = sites_of({{a.name, b.label}}).value();
      EXPECT_MESSAGE((sites.distance_us(raft::NodeId(1), raft::NodeId(2)) > 0) == (&a != &b), a.name,
                     b.name);
    }
  }
}

TEST_CASE("a round trip can be typed, for a pair or for all pairs without one") {
  const Scenario own = five_with("sites=a,b,c\nround_trips=a/b 4ms, c/a:6ms, 20ms");
  EXPECT(setting_value(own.cluster, "round_trips") == "a/b 4ms, a/c 6ms, b/c 20ms");
  const Scenario fewer = changed_by(own, "sites=c,a");
  EXPECT(setting_value(fewer.cluster, "round_trips") == "c/a 6ms");
  EXPECT(round_trip_ms(five_with("sites=london,tokyo\nround_trips=tokyo/london 150ms"), 1, 2) == 150);
}

TEST_CASE("the clients may be at a site without servers") {
  const Scenario scenario = five_with("sites=london,dublin\nclient_site=tokyo");
  EXPECT(scenario.cluster.sites.distance_to_clients_us(raft::NodeId(1)) == 114'000);
  EXPECT(occupied_sites(scenario.cluster).size() == 2);
  EXPECT(changed_by(scenario, "client_site=none").cluster.sites.distance_to_clients_us(raft::NodeId(1)) ==
         0);
}

TEST_CASE("with sites the default latency is that of a data centre, and a given one stays") {
  const Scenario placed = five_with("sites=london,dublin");
  EXPECT(placed.cluster.usual_latency_us() == 250);
  EXPECT(small_scenario(R"("sites": ["london"])").cluster.usual_latency_us() == 250);
  EXPECT(describe_differences(changed_by(placed, "sites=none").cluster, five_with("").cluster) == "");
  for (const char* latency : {"5ms", "23ms"}) {
    const Scenario given = five_with(std::string("sites=london,dublin\nlatency=") + latency);
    EXPECT(setting_value(saved_and_read(given).cluster, "latency") == latency);
  }
}

TEST_CASE("a file with sites, tails, priorities and sizes plays the same after it was saved") {
  const Scenario scenario = small_scenario(
      R"("members": 3, "sites": ["home", "london", "dublin"], "client_site": "dublin",
         "round_trips": {"home/london": "3ms", "dublin/home": "1.5ms"}, "latency_median": "1ms", "latency_p99": "4ms",
         "sync_median": "2ms", "apply_median": "1ms", "apply_p99": "2ms",
         "own": {"S3": {"priority": 2, "sync_p99": "9ms"}})",
      R"({"at": "1s", "do": "load", "key": "k", "count": 20, "value_bytes": 100})");
  const Scenario again = saved_and_read(scenario);
  EXPECT(to_json(again, false) == to_json(scenario, false));
  const std::uint64_t digest = play(scenario, {}).digest;
  EXPECT(play(again, {}).digest == digest);
  for (const char* lines : {"client_site=home", "round_trips=home/dublin 9ms", "latency_p99=8ms",
                            "sync_median=1ms", "apply_p99=9ms", "S1.priority=3"}) {
    EXPECT_MESSAGE(play(changed_by(scenario, lines), {}).digest != digest, std::string(lines));
  }
}

TEST_CASE("a file's mistakes about sites and tails name the field") {
  for (const auto& row : std::vector<std::pair<std::string, std::string>>{
           {R"("sites": "london")", "cluster.sites: expected"},
           {R"("sites": [5])", "cluster.sites[0]: expected a name"},
           {R"("sites": ["a/b"])", "cluster.sites: expected a name of up to 32"},
           {R"("sites": ["a\u001b"])", "cluster.sites: expected a name of up to 32"},
           {R"("sites": ["london", "frankfort"])", R"(did you mean "frankfurt")"},
           {R"("sites": ["london", "x"])", "or a time for london/x in round_trips"},
           {R"("client_site": "london")", "cluster.client_site: expected sites for the servers too"},
           {R"("round_trips": {"a/b": "1ms"})", "cluster.round_trips: expected sites for the servers too"},
           {R"("sites": ["a", "b"], "round_trips": [])", "cluster.round_trips: expected an object"},
           {R"("sites": ["a", "b"], "round_trips": {"a/c": "1ms"})", "expected two of the sites a and b"},
           {R"("sites": ["a", "b"], "round_trips": {"a/a": "1ms"})", "expected two of the sites a and b"},
           {R"("sites": ["a", "b"], "round_trips": {"a/b": 5})", "a/b"},
           {R"("sync_p99": "5ms")", "sync_p99: needs sync_median"},
           {R"("latency_median": "5ms", "latency_p99": "4ms")",
            "expected at least the median, 5ms, got 4ms"},
           {R"("own": {"S1": {"priority": 101}})", "priority: expected"}}) {
    const auto read = parse_scenario(
        "s.json", R"({"raftarium": 8, "title": "T", "duration": "1s", "cluster": {)" + row.first + "}}");
    REQUIRE_MESSAGE(!read.ok(), row.first);
    EXPECT_MESSAGE(read.error().message.contains(row.second), read.error().message);
  }
}

TEST_CASE("a timeout below the round trip to the nearest majority gets a warning") {
  EXPECT(setting_warnings(five_with("sites=london,dublin").cluster).empty());
  const auto warnings = setting_warnings(five_with("members=3\nsites=london,dublin,sydney").cluster);
  REQUIRE_FALSE(warnings.empty());
  EXPECT(warnings.front().name == "election_timeout");
}

TEST_CASE("a preset keeps its tick unless a given time needs a shorter one") {
  const auto with = [](const char* assignment) {
    return with_given_settings(small_scenario(""), {"etcd", {assignment}}).value().scenario.cluster;
  };
  EXPECT(with("election_timeout=2.5s").tick_us == 100'000);
  EXPECT(with("election_timeout=250ms").shortest_election_us() == 250'000);
  EXPECT(with("members=3").blocking_storage);
  EXPECT_FALSE(changed_by(five_with("preset=etcd"), "preset=paper").cluster.blocking_storage);
}

}  // namespace
}  // namespace raftarium::lab
