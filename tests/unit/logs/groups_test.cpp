// Logs with many Raft groups, or with several clusters.

#include "logs/tell/groups.h"

#include <sstream>

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

std::string store_line(double s, const std::string& message, const std::string& fields = {}) {
  return '[' + logs::time_at(s) + "] [INFO] [raft.rs:874] [\"" + message + "\"]" + fields + '\n';
}
std::string region_line(double s, int region, int store, const std::string& role, int term) {
  const std::string number = std::to_string(term);
  return store_line(s, "became " + role + " at term " + number,
                    " [term=" + number + "] [raft_id=" + std::to_string(region + store) +
                        "] [region_id=" + std::to_string(region) + ']');
}

// Store a leads three regions. It hands over none, loses region 20 to b, and region 30 finds no new leader.
std::vector<std::pair<std::string, std::string>> two_stores() {
  std::string a;
  for (const int region : {10, 20, 30}) a += region_line(1, region, 1, "leader", 6);
  std::string b = region_line(1, 10, 2, "follower", 6) + region_line(20, 20, 2, "candidate", 7) +
                  region_line(20.1, 20, 2, "leader", 7);
  for (const double s : {21, 33, 45}) b += region_line(s, 30, 2, "pre-candidate", 6);
  return {{"a.log", a}, {"b.log", b}};
}

}  // namespace

TEST_CASE("many regions that each elect one leader have no trouble") {
  constexpr int kRegions = 20'100;
  std::string log;
  for (int i = 0; i < kRegions; ++i) log += region_line(i / 1000.0, 4 * i + 4, 1, "leader", 6 + i % 3);
  const logs::Account account(logs::read_texts({{"tikv.log", log}}));
  const logs::Survey& survey = account.history.survey();
  EXPECT(survey.groups == kRegions);
  EXPECT(!survey.has_trouble());
  REQUIRE(survey.stores.size() == 1);
  EXPECT(survey.stores[0].tally.won == kRegions);
  EXPECT(account.chronicle.leader_terms.size() == 1);
}

TEST_CASE("each store has a view, and the group with the worst trouble is reported") {
  const logs::Account account(logs::read_texts(two_stores()));
  const logs::History& history = account.history;
  const logs::Survey& survey = history.survey();
  REQUIRE(survey.stores.size() == 2);
  EXPECT(survey.stores[0].tally.won == 3);
  EXPECT(survey.stores[1].tally.failed == 2);
  REQUIRE(survey.troubled.size() == 2);
  EXPECT(survey.troubled[0].tally.open == 1);
  EXPECT(survey.troubled[1].tally.replacements == 1);
  EXPECT(history.collection().names.text(history.group()) == "30");
  EXPECT(summary_of_groups(history).starts_with("2 of 3 "));
  EXPECT(account.diagnosis.trouble);
  // Without the log of its old leader, the region has a finding, which names it.
  const logs::Account alone(logs::read_texts({two_stores()[1]}));
  EXPECT(alone.diagnosis.summary.contains("region 30"));
  std::ostringstream out;
  write_groups(history, out);
  EXPECT(out.str().contains("| 10:00:21.000 | the end "));
  EXPECT(
      groups_as_json(history).contains(R"("name":"b","groups":3,"elections_won":1,"elections_failed":2)"));
}

TEST_CASE("Consul and Nomad are two clusters, even in the journal of one host") {
  const auto leads = [](const std::string& logger, const std::string& address) {
    return "Mar  1 10:00:00 h1 agent[7]: " + logs::time_at(0) + " [INFO]  " + logger +
           ": entering leader state: leader=\"Node at " + address + " [Leader]\"";
  };
  const logs::Collection found =
      logs::read_lines({leads("agent.server.raft", "10.0.0.1:8300"), leads("nomad.raft", "10.0.0.1:4647")});
  for (const auto& [product, member] :
       {std::pair("consul", "10.0.0.1:8300"), std::pair("nomad", "10.0.0.1:4647")}) {
    const logs::History history(found, product);
    EXPECT(history.groups() == 2);
    REQUIRE(history.members().size() == 1);
    EXPECT(history.member(0).name == member);
  }
}

TEST_CASE("the failure of a store belongs to its member in every group") {
  auto files = two_stores();
  files[0].second += store_line(10, "failed to write", " [error=\"No space left on device\"]");
  for (const char* group : {"10", "20", "30"}) {
    const logs::History history(logs::read_texts(files), group);
    EXPECT(history.members().size() == 2);
    const auto is_full = [&](const logs::Event& event) {
      return event.reason == logs::Reason::NoSpace && event.self == 0;
    };
    EXPECT(std::ranges::count_if(history.events(), is_full) == 1);
  }
}
