// Reproducing an incident: the faults from the logs depose the same leaders, for the same reasons.

#include "logs/tell/reproduce.h"

#include "cluster.h"
#include "lab/timeline/play.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::account_of;
using logs::at;

namespace {

using Course = std::vector<std::uint32_t>;

logs::Reproduction reproduced(const logs::Account& account) {
  auto made = logs::reproduce(account);
  REQUIRE_MESSAGE(made.ok(), made.error().message);
  for (const lab::Scenario* scenario : {&made->scenario, made->mended ? &*made->mended : nullptr}) {
    if (scenario == nullptr) continue;
    const auto opened = lab::parse_scenario(scenario->name + ".json", lab::to_json(*scenario, true));
    REQUIRE_MESSAGE(opened.ok(), opened.error().message);
    const lab::Played played = lab::play(*opened, nullptr);
    EXPECT(played.ok);
    EXPECT(!played.verdicts.empty());
  }
  return std::move(*made);
}

}  // namespace

TEST_CASE("a slow disk deposes the leader again, and a longer timeout keeps it") {
  const logs::Reproduction made = reproduced(account_of(logs::slow_disk()));
  EXPECT(made.same_course);
  EXPECT(made.course == Course{0, 1});
  EXPECT(made.faults == "a needs 2.5 s to sync its disk");
  EXPECT(made.unexplained.empty());
  REQUIRE(made.mended.has_value());
  EXPECT(made.mended_course == Course{0});
  EXPECT(made.remedy == "an election timeout that is five times as long");
}

TEST_CASE("elections with a short timeout are reproduced with the latency of their votes") {
  const logs::Account account = account_of(logs::eager_elections(3));
  const logs::Reproduction made = reproduced(account);
  EXPECT(made.course == logs::course_of(account));
  EXPECT(made.scenario.cluster.latency_min_us == 150'000);
}

TEST_CASE("an unexplained fall of a leader is reproduced as a pause") {
  std::vector<std::string> lines = logs::first_election("a");
  lines[0] = at(0, "a", R"("event":"started","election_timeout":"1s","pre_vote":true)");
  lines[2] = at(0, "b", R"("event":"started","election_timeout":"1s","pre_vote":true)");
  lines[4] = at(0, "c", R"("event":"started","election_timeout":"1s","pre_vote":true)");
  lines.push_back(at(30, "c", R"("event":"candidate","term":2)"));
  lines.push_back(at(30.1, "c", R"("event":"leader","term":2)"));
  const logs::Reproduction made = reproduced(account_of(lines));
  EXPECT(made.same_course);
  EXPECT(made.course == Course{0, 2});
  EXPECT(made.unexplained == Course{0});
  EXPECT(made.faults.empty());
}

TEST_CASE("a leader that is cut off at the end of the logs falls again, and any successor will do") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(at(20, "a", R"("event":"peer_down","peer":"b","reason":"timeout")"));
  lines.push_back(at(20, "a", R"("event":"peer_down","peer":"c","reason":"timeout")"));
  lines.push_back(at(20.1, "a", R"("event":"no_quorum","term":1)"));
  const logs::Account account = account_of(lines);
  const logs::Reproduction made = reproduced(account);
  EXPECT(made.open_end);
  EXPECT(made.same_course);
  EXPECT(made.wanted == Course{0});
  EXPECT(made.course.size() > 1);
  EXPECT(made.faults.find("a is cut off") == 0);
  EXPECT(made.unexplained.empty());
  EXPECT(logs::in_words(account, made)[0].contains("in the logs a leads and loses leadership"));
}

TEST_CASE("a fragment that names two members is played with three, so that its election can be won") {
  const logs::Account account = account_of({at(0, "b", R"("event":"follows","term":1,"leader":"a")"),
                                            at(20, "b", R"("event":"candidate","term":2)"),
                                            at(20.1, "b", R"("event":"leader","term":2)")});
  const logs::Reproduction made = reproduced(account);
  EXPECT(made.scenario.cluster.members == 3);
  EXPECT(made.same_course);
  EXPECT(logs::in_words(account, made).back().contains("S3 is a member without a log"));
}

TEST_CASE("from a long time with many leaders the worst part is reproduced") {
  std::vector<std::string> lines = logs::first_election("a");
  for (int i = 0; i < 200; ++i) {
    const std::string term = std::to_string(i + 2);
    lines.push_back(at(3600 + i * 600, i % 2 == 0 ? "b" : "c", R"("event":"leader","term":)" + term));
  }
  const logs::Reproduction made = reproduced(account_of(lines));
  EXPECT(made.same_course);
  EXPECT(made.course.size() > 10);
  EXPECT(made.scenario.duration_us < 120'000'000);
}

TEST_CASE("logs without a leader, or with too many members, are refused with the reason") {
  const auto nobody = logs::reproduce(account_of({at(0, "a", R"("event":"candidate","term":1)")}));
  REQUIRE(!nobody.ok());
  EXPECT(nobody.error().message == "these logs cannot be played in the laboratory: they show no leader");
  std::vector<std::string> lines = logs::first_election("a");
  std::string voters;
  for (int i = 0; i < 16; ++i) voters += (i == 0 ? "\"m" : ",\"m") + std::to_string(i) + '"';
  lines.push_back(at(5, "a", R"("event":"configuration","voters":[)" + voters + "]"));
  const auto crowd = logs::reproduce(account_of(lines));
  REQUIRE(!crowd.ok());
  EXPECT(crowd.error().message.contains("and a laboratory has at most 15"));
}
