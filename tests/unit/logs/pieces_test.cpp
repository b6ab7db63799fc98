// Pasted pieces of logs: the beginning is missing, or all members' logs except one.

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::account_of;
using logs::at;

namespace {

std::string story(const logs::Account& account) {
  std::string all;
  for (const logs::Sentence& sentence : account.story) all += sentence.what + '\n';
  return all;
}

std::string etcd(const std::string& time, const std::string& message) {
  return R"({"level":"info","ts":"2026-03-01T10:00:)" + time + R"(Z","caller":"raft/raft.go:1","msg":")" +
         message + "\"}";
}

}  // namespace

TEST_CASE("a leader that fell is recognised even if the line about its election is missing") {
  const logs::Account etcd_piece = account_of(
      {"ticks: 4)\"}" +
           etcd("01.100",
                "aa11 [term: 7] ignored a MsgHeartbeat message with lower term from bb22 [term: 6]") +
           etcd("02.983",
                "aa11 [term: 7] received a MsgAppResp message with higher term from bb22 [term: 9]"),
       etcd("02.983", "aa11 became follower at term 9"),
       etcd("02.983", "raft.node: aa11 lost leader aa11 at term 9")});
  EXPECT(story(etcd_piece) ==
         "aa11 leads in term 7 when these logs begin.\n"
         "aa11 no longer leads: bb22 has told it of term 9.\n");
  REQUIRE(!etcd_piece.diagnosis.findings.empty());
  EXPECT(etcd_piece.diagnosis.findings[0].cause == "returner");

  const logs::Account consul_piece = account_of(
      {"2026/03/01 10:00:01 [WARN] raft: Failed to contact 10.0.0.2:8300 in 1.2s",
       "2026/03/01 10:00:01 [WARN] raft: Failed to contact 10.0.0.3:8300 in 1.2s",
       "2026/03/01 10:00:02 [WARN] raft: Failed to contact quorum of nodes, stepping down",
       "2026/03/01 10:00:02 [INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state",
       "2026/03/01 10:00:02 [INFO] consul: cluster leadership lost"});
  EXPECT(
      consul_piece.diagnosis.summary ==
      "The leader 10.0.0.1:8300 stepped down, because it had no reply from 10.0.0.2:8300 and 10.0.0.3:8300 "
      "for 1.2 s.");
  EXPECT(consul_piece.diagnosis.findings[0].evidence.size() == 3);
}

TEST_CASE("a leading Consul server logs its own name") {
  const logs::Account account =
      account_of({"2026/03/01 10:00:01 [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state",
                  "2026/03/01 10:00:01 [INFO] consul: New leader elected: alpha"});
  REQUIRE(account.history.members().size() == 1);
  EXPECT(account.history.member(0).name == "alpha");
  EXPECT(account.chronicle.leader_terms.size() == 1);
}

TEST_CASE("with a single log, unreachable members are on the other side") {
  std::vector<std::string> lines{at(0, "a", R"("event":"started","voters":["a","b","c","d","e"])"),
                                 at(1, "a", R"("event":"follows","leader":"e","term":1)")};
  for (const char* peer : {"d", "e"}) {
    const std::string who = std::string(R"("peer":")") + peer + '"';
    lines.push_back(at(20, "a", R"("event":"peer_down","reason":"timeout",)" + who));
    lines.push_back(at(28, "a", R"("event":"peer_up",)" + who));
  }
  lines.push_back(at(60, "a", R"("event":"follows","leader":"c","term":2)"));
  const logs::Account account = account_of(lines);
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(account.chronicle.outages[0].members == std::vector<std::uint32_t>{3, 4});
  EXPECT(account.chronicle.outages[0].came_back);
}

TEST_CASE(
    "a follower that stands for election at the end has lost its leader, even without that leader's log") {
  const logs::Account account = account_of({at(0, "a", R"("event":"follows","leader":"b","term":3)"),
                                            at(20, "a", R"("event":"timed_out","term":3)"),
                                            at(20, "a", R"("event":"candidate","term":4)")});
  EXPECT(!account.diagnosis.healthy);
  EXPECT(story(account).contains("a starts an election and does not win before these logs end."));
}

namespace {

// b leads, and a, whose log ends after three seconds, follows it.
std::vector<std::string> a_ends_early() {
  return {at(0, "a", R"("event":"started","voters":["a","b","c"])"),
          at(0, "b", R"("event":"started","voters":["a","b","c"])"),
          at(2, "b", R"("event":"leader","term":1)"),
          at(2, "a", R"("event":"follows","leader":"b","term":1)"),
          at(3, "a", R"("event":"peer_up","peer":"c")")};
}

}  // namespace

TEST_CASE("a log that ends early does not show later connections") {
  std::vector<std::string> lines = a_ends_early();
  lines.push_back(at(40, "b", R"("event":"peer_down","reason":"timeout","peer":"c")"));
  lines.push_back(at(48, "b", R"("event":"peer_up","peer":"c")"));
  lines.push_back(at(80, "b", R"("event":"slow_sync","duration":"1.5s")"));
  const logs::Account account = account_of(lines);
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(account.chronicle.outages[0].kind == logs::Outage::Kind::Unknown);
  EXPECT(account.chronicle.outages[0].members == std::vector<std::uint32_t>{2});
}

TEST_CASE("a member that others hear after its log has ended was not down") {
  std::vector<std::string> lines = a_ends_early();
  lines.push_back(at(40, "b", R"("event":"got_vote","from":"a","term":2)"));
  lines.push_back(at(60, "b", R"("event":"peer_down","reason":"refused","peer":"a")"));
  lines.push_back(at(62, "a", R"("event":"started","term":2)"));
  lines.push_back(at(80, "b", R"("event":"slow_sync","duration":"1.5s")"));
  const logs::Account account = account_of(lines);
  REQUIRE(account.chronicle.outages.size() == 1);
  const logs::Outage& outage = account.chronicle.outages[0];
  EXPECT(outage.kind == logs::Outage::Kind::Down);
  EXPECT(outage.until_us - outage.from_us == 2'000'000);
}

TEST_CASE("changes are reported even if the leader was elected before the logs begin") {
  std::vector<std::string> lines;
  for (const char* member : {"a", "b", "c"}) {
    lines.push_back(at(1, member, R"("event":"peer_up","peer":"b")"));
    lines.push_back(at(20, member, R"("event":"configuration","voters":["b","c"])"));
    lines.push_back(at(20, member, R"("event":"removed","peer":"a")"));
  }
  lines.push_back(at(21, "b", R"("event":"candidate","term":2)"));
  lines.push_back(at(21, "b", R"("event":"lost_leader","peer":"a","term":2)"));
  lines.push_back(at(21.1, "b", R"("event":"leader","term":2)"));
  const logs::Account account = account_of(lines);
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(account.diagnosis.findings[0].what ==
         "No writes from 10:00:20.0 to 10:00:21.1 (1.1 s): the leader a was removed from the cluster.");
  REQUIRE(account.chronicle.changes.size() == 1);
  EXPECT(account.chronicle.changes[0].kind == logs::Change::Kind::Removed);
}

TEST_CASE("a member whose last lines report lost peers has left itself") {
  const logs::Account account = account_of(
      {at(1, "c", R"("event":"peer_up","peer":"b")"), at(20, "c", R"("event":"peer_down","peer":"a")"),
       at(20, "c", R"("event":"peer_down","reason":"closed","peer":"b")"),
       at(40, "b", R"("event":"peer_down","reason":"refused","peer":"c")"),
       at(41, "b", R"("event":"leader","term":3)"),
       at(60, "a", R"("event":"follows","term":3,"leader":"b")")});
  for (const logs::Outage& outage : account.chronicle.outages) EXPECT(!outage.has(1));
}

namespace {

// a leads and does not reach e from 20 to 28 s. e logs nothing until it is back.
std::vector<std::string> e_is_missed() {
  std::vector<std::string> lines{at(1, "a", R"("event":"leader","term":1,"voters":["a","b","c","d","e"])")};
  lines.push_back(at(1.1, "a", R"("event":"peer_up","peer":"e")"));
  lines.push_back(at(20, "a", R"("event":"peer_down","reason":"timeout","peer":"e")"));
  for (const char* member : {"b", "c", "d", "e"})
    lines.push_back(at(27.9, member, R"("event":"peer_up","peer":"a")"));
  lines.push_back(at(28, "a", R"("event":"peer_up","peer":"e")"));
  lines.push_back(at(60, "a", R"("event":"slow_sync","duration":"1s")"));
  return lines;
}

}  // namespace

TEST_CASE("logs that begin at the end of an outage do not show who was reachable or paused") {
  const logs::Account account = account_of(e_is_missed());
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(account.chronicle.outages[0].members == std::vector<std::uint32_t>{4});
  EXPECT(account.chronicle.outages[0].kind == logs::Outage::Kind::Unknown);
}

TEST_CASE("in filtered logs a restart is found from lost connections, without inventing a reason") {
  const auto inactive = [](const std::string& self, const std::string& peer) {
    return R"({"level":"warn","ts":"2026-03-01T10:00:05.000Z","caller":"rafthttp/peer_status.go:68","msg":"peer )"
           R"(became inactive","local-member-id":")" +
           self + R"(","peer-id":")" + peer + R"(","error":"unexpected EOF"})";
  };
  const auto active = [](const std::string& self, const std::string& peer) {
    return R"({"level":"info","ts":"2026-03-01T10:00:09.200Z","caller":"rafthttp/peer_status.go:51","msg":"peer )"
           R"(became active","local-member-id":")" +
           self + R"(","peer-id":")" + peer + R"("})";
  };
  const auto account = [](const std::vector<std::vector<std::string>>& logs) {
    logs::Reader reader;
    for (std::size_t i = 0; i < logs.size(); ++i) {
      reader.begin_text("n" + std::to_string(i + 1) + ".log");
      for (std::size_t line = 0; line < logs[i].size(); ++line) reader.line(logs[i][line], line + 1);
      reader.end_text();
    }
    return logs::Account(reader.take());
  };
  const std::vector<std::string> first{etcd("01.000", "aa11 became leader at term 2"),
                                       etcd("09.100", "aa11 became follower at term 2"),
                                       etcd("09.150", "aa11 became follower at term 3")};
  const std::vector<std::string> second{
      etcd("01.000", "bb22 became follower at term 2"), inactive("bb22", "aa11"),
      etcd("06.400", "bb22 became leader at term 3"), active("bb22", "aa11")};
  const std::vector<std::string> third{
      etcd("01.000", "cc33 became follower at term 2"), inactive("cc33", "aa11"),
      etcd("06.400", "cc33 became follower at term 3"), active("cc33", "aa11"),
      etcd("30.000", "raft.node: cc33 elected leader bb22 at term 3")};
  EXPECT(account({first, second, third}).diagnosis.summary ==
         "No writes from 10:00:05.0 to 10:00:06.4 (1.4 s): the leader aa11 went down.");
  EXPECT(account({first, {second[0], second[2]}, {third[0], third[2]}}).diagnosis.summary ==
         "Leadership moved from aa11 to bb22, and these logs do not say why.");
}
