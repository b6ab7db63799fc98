// Events in the format for any program that leave out optional fields.

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

// A healthy cluster that a leads for five minutes, and one more event of a member.
logs::Account healthy_cluster_with(const std::string& member, const std::string& fields) {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(logs::at(9, member, fields));
  lines.push_back(logs::at(300, "a", R"("event":"committed","term":1,"index":5)"));
  return logs::account_of(lines);
}

}  // namespace

TEST_CASE("a lost connection is an outage without a reason, and with an unknown one") {
  for (const char* reason : {"", R"(,"reason":"gremlins")", R"(,"error":"the socket went away")"}) {
    CAPTURE(reason);
    const logs::Account account =
        healthy_cluster_with("a", std::string(R"("event":"peer_down","peer":"d")") + reason);
    EXPECT(account.chronicle.outages.size() == 1);
    EXPECT(account.diagnosis.found_trouble);
  }
}

TEST_CASE("no event of trouble is dropped because it has only its name") {
  for (const std::string event :
       {"peer_down", "failed", "refused_start", "alarm", "slow_sync", "slow_apply", "late_heartbeat",
        "overloaded", "clock_apart", "no_quorum", "no_leader", "cannot_stand", "removed_self", "sign"}) {
    CAPTURE(event);
    const logs::Account account = healthy_cluster_with("a", R"("event":")" + event + '"');
    EXPECT(!account.diagnosis.summary.contains("no trouble"));
  }
}

TEST_CASE("a candidate that wins is not said to lose, whichever of its lines lack the term") {
  for (unsigned with_term = 0; with_term < 16; ++with_term) {
    CAPTURE(with_term);
    std::vector<std::string> lines;
    for (const std::string fields : {R"("event":"candidate")", R"("event":"asked_vote","to":"b")",
                                     R"("event":"got_vote","from":"b")", R"("event":"leader")"}) {
      const bool has_term = (with_term >> lines.size() & 1U) != 0;
      lines.push_back(logs::at(static_cast<double>(lines.size()) / 100, "a",
                               fields + (has_term ? R"(,"term":4)" : "")));
    }
    const logs::Account account = logs::account_of(lines);
    REQUIRE(account.story.size() == 1);
    EXPECT(account.story[0].what.starts_with("a leads"));
  }
}

TEST_CASE("an event with an unknown name or without a member is reported") {
  EXPECT(logs::read_lines({logs::at(1, "a", R"("event":"peer_dwon","peer":"b")")}).unread_raft.lines == 1);
  EXPECT(logs::read_lines({R"({"time":"2026-03-01T10:00:00Z","event":"peer_down"})"}).unread_raft.lines ==
         1);
}
