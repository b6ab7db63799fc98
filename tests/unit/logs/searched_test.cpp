// Filtered and truncated logs. Missing lines are unknown, so the report must not draw conclusions from them.

#include <array>

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::account_of_logs;

namespace {

std::string about(const std::string& peer, const std::string& error) {
  return R"(,"remote-peer-id":")" + peer + R"(","error":")" + error + '"';
}
std::string said_by(const std::string& self, const std::string& peer, const std::string& error) {
  return R"(,"local-member-id":")" + self + '"' + about(peer, error);
}

// cc33 leads, is killed at 20 and is back at 25; bb22 is elected.
std::vector<logs::EtcdLog> killed_leader() {
  const std::string lost = "lost TCP streaming connection with remote peer";
  const std::string probe = "prober detected unhealthy status";
  const std::string refused = "dial tcp 10.0.0.3:2380: connect: connection refused";
  const std::string core = " [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]";
  return {{{0, "newRaft aa11" + core},
           {1.1, "raft.node: aa11 elected leader cc33 at term 2"},
           {20, lost, said_by("aa11", "cc33", "unexpected EOF")},
           {20.5, probe, said_by("aa11", "cc33", refused)},
           {21.6, "raft.node: aa11 elected leader bb22 at term 3"},
           {23.5, probe, said_by("aa11", "cc33", refused)},
           {25.1, "established TCP streaming connection with remote peer", said_by("aa11", "cc33", "")}},
          {{0, "newRaft bb22" + core},
           {1.1, "raft.node: bb22 elected leader cc33 at term 2"},
           {20, lost, said_by("bb22", "cc33", "unexpected EOF")},
           {20.6, probe, said_by("bb22", "cc33", refused)},
           {21.4, "bb22 is starting a new election at term 2"},
           {21.4, "bb22 became candidate at term 3"},
           {21.5, "bb22 became leader at term 3"},
           {25.1, "established TCP streaming connection with remote peer", said_by("bb22", "cc33", "")}},
          {{0, "newRaft cc33" + core},
           {1, "cc33 became candidate at term 2"},
           {1.01, "cc33 became leader at term 2"},
           {25, "newRaft cc33" + core},
           {25.2, "raft.node: cc33 elected leader bb22 at term 3"},
           {60, "cc33 received MsgVoteResp from bb22 at term 3"}}};
}

std::vector<logs::EtcdLog> searched(std::vector<logs::EtcdLog> members, const std::string& word) {
  for (logs::EtcdLog& log : members) {
    const auto lacks = [&](const logs::EtcdLine& line) {
      return !logs::etcd(line.s, line.message, line.fields).contains(word);
    };
    std::erase_if(log, lacks);
  }
  return members;
}

logs::Account account_of_texts(const std::vector<std::vector<std::string>>& texts,
                               std::size_t width = 10'000) {
  logs::Reader reader;
  for (std::size_t i = 0; i < texts.size(); ++i) {
    reader.begin_text("n" + std::to_string(i + 1) + ".log");
    for (std::size_t line = 0; line < texts[i].size(); ++line)
      reader.line(texts[i][line].substr(0, width), line + 1);
    reader.end_text();
  }
  return logs::Account(reader.take());
}

logs::Account cut_at(std::size_t width, const std::vector<logs::EtcdLog>& members) {
  std::vector<std::vector<std::string>> texts;
  for (const logs::EtcdLog& log : members) {
    texts.emplace_back();
    for (const logs::EtcdLine& line : log)
      texts.back().push_back(logs::etcd(line.s, line.message, line.fields));
  }
  return account_of_texts(texts, width);
}

}  // namespace

TEST_CASE("complete logs show which members led, stopped and returned") {
  EXPECT(account_of_logs(killed_leader()).diagnosis.summary ==
         "No writes from 10:00:20.0 to 10:00:21.5 (1.5 s): the leader cc33 crashed or was killed.");
}

TEST_CASE("logs filtered for errors do not show that no member returned or led") {
  const logs::Account errors = account_of_logs(searched(killed_leader(), "error"));
  EXPECT(!errors.diagnosis.summary.contains("to the end of the logs"));
  const logs::Account lost = account_of_logs({{{20, "raft.node: aa11 lost leader cc33 at term 3"},
                                               {20.1, "lost TCP streaming connection with remote peer"}},
                                              {{20, "raft.node: bb22 lost leader cc33 at term 3"},
                                               {30, "lost TCP streaming connection with remote peer"}}});
  EXPECT(lost.diagnosis.summary == "cc33 no longer leads, and these logs do not say why.");
  const logs::Account down = account_of_logs(searched(killed_leader(), "refused"));
  REQUIRE(!down.diagnosis.findings.empty());
  EXPECT(down.diagnosis.findings[0].what == "cc33 was down from 10:00:20 on.");
}

TEST_CASE("logs filtered for one word do not show that a process stopped unexpectedly") {
  std::vector<logs::EtcdLog> members = killed_leader();
  for (int i = 0; i < 10; ++i)
    members[2].insert(members[2].begin() + 3, {10, "cc33 received MsgVoteResp from aa11"});
  for (logs::EtcdLine& line : members[2]) line.fields = R"(,"logger":"raft")";
  const logs::Account raft = account_of_logs(members);
  EXPECT(raft.diagnosis.summary.ends_with("he leader cc33 went down."));
  EXPECT(raft.diagnosis.findings.at(0).why.contains("seems filtered by a word"));
  members[2].insert(members[2].begin() + 3, {10, "opened backend db"});
  EXPECT(account_of_logs(members).diagnosis.summary.ends_with("the leader cc33 crashed or was killed."));
}

TEST_CASE("words that collectors add to each line are no sign of filtering") {
  std::vector<logs::EtcdLog> members = killed_leader();
  for (int i = 0; i < 10; ++i) members[2].insert(members[2].begin() + 3, {10, "saved snapshot"});
  std::vector<std::vector<std::string>> texts;
  for (const logs::EtcdLog& log : members) {
    texts.emplace_back();
    for (const logs::EtcdLine& line : log)
      texts.back().push_back(logs::time_at(line.s) + " stderr F " +
                             logs::etcd(line.s, line.message, line.fields + R"(,"logger":"etcdserver")"));
  }
  EXPECT(account_of_texts(texts).diagnosis.summary.ends_with("the leader cc33 crashed or was killed."));
}

TEST_CASE("a log with hardly any lines does not show that a process stopped unexpectedly") {
  const logs::Account account = account_of_logs(searched(killed_leader(), " became "));
  REQUIRE(!account.diagnosis.findings.empty());
  for (const logs::Finding& finding : account.diagnosis.findings) {
    EXPECT(!finding.what.contains("crashed"));
    EXPECT(!finding.why.contains("without a shutdown"));
  }
}

TEST_CASE("a common sequence of letters that is no word is no sign of filtering") {
  const std::string run(200'000, 'x');
  logs::SearchWord word;
  for (int i = 0; i < 20; ++i) word.add(run + std::to_string(i), false);
  EXPECT(!word.is_found());
}

TEST_CASE("logs filtered for one word do not show since when a member led") {
  logs::EtcdLog log;
  for (int i = 0; i < 10; ++i) log.push_back({1.0 * i, "waiting for a quorum"});
  log.push_back({20, "aa11 stepped down to follower since quorum is not active"});
  EXPECT(account_of_logs({log}).story.at(0).what == "aa11 leads; since when these logs do not say.");
}

TEST_CASE("in logs filtered for elections, the member's own name counts too") {
  const logs::Account account = account_of_logs({{{1, "raft.node: aa11 elected leader bb22 at term 2"},
                                                  {20, "raft.node: aa11 elected leader aa11 at term 3"},
                                                  {40, "raft.node: aa11 elected leader cc33 at term 4"}}});
  REQUIRE(account.chronicle.leader_terms.size() == 3);
  EXPECT(account.history.member(account.chronicle.leader_terms[1].member).id == "aa11");
  EXPECT(account.chronicle.leader_terms[1].until_us - account.chronicle.leader_terms[1].from_us ==
         20'000'000);
}

TEST_CASE("logs filtered for candidates do not show that none of them won") {
  const logs::Account account = account_of_logs(searched(killed_leader(), "candidate"));
  EXPECT(account.diagnosis.findings.at(0).what ==
         "bb22 and cc33 started an election, and these lines do not say who won.");
}

TEST_CASE("a leader stepped down for a higher term only if a line says so") {
  const logs::Account account = account_of_logs({{{1, "aa11 became leader at term 2"},
                                                  {20, "aa11 became follower at term 2"},
                                                  {22, "aa11 became candidate at term 3"},
                                                  {22.1, "aa11 became leader at term 3"}}});
  EXPECT(account.story.at(1).what == "aa11 no longer leads.");
}

TEST_CASE("a truncated line gives only its complete values") {
  for (const std::size_t width : {120U, 160U, 200U}) {
    CAPTURE(width);
    const logs::Account account = cut_at(width, killed_leader());
    EXPECT(account.history.members().size() == 3);
    EXPECT(account.diagnosis.findings.at(0).cause == "leader_died");
    EXPECT(account.diagnosis.summary.contains("he leader cc33 "));
    EXPECT(account.history.collection().cut > 0);
  }
  // Half an id names no member, and half a number is no term.
  const std::string line =
      logs::etcd(1, "aa11 [term: 2] received a MsgVote message with higher term from bb22");
  EXPECT(logs::said(line.substr(0, line.size() - 4)) == "higher_term self=aa11 term=2");
  const std::string leads = logs::etcd(1, "aa11 became leader at term 13");
  EXPECT(logs::said(leads.substr(0, leads.size() - 3)) == "leader self=aa11");
  EXPECT(logs::said(leads.substr(0, leads.size() - 3) + "...") == "leader self=aa11");
}

TEST_CASE("a text truncated at one width gives no incomplete values either") {
  const auto text = [](const char* ms, const std::string& message) {
    return "2026-03-01 10:00:00." + std::string(ms) + " I | raft: " + message;
  };
  const logs::Account account = account_of_texts(
      {{text("100000", "aa11 became leader at term 2"),
        text(
            "200000",
            "aa11 [logterm: 2, index: 9, vote: 0] cast MsgVote for bb2222222222 [logterm: 2, index: 9] at 3"),
        text("300000",
             "aa11 [term: 2] received a MsgAppResp message with higher term from cc3333333333 [term: 8]"),
        text("400000",
             "aa11 [logterm: 2, index: 9, vote: 0] rejected MsgVote from cc3333333333 [logterm: 1] at 8")}},
      110);
  for (const logs::Member& member : account.history.members()) {
    const std::string& name = member.name;
    EXPECT((name == "aa11" || name == "bb2222222222" || name == "cc3333333333"));
  }
}

TEST_CASE("complete lines of equal width are not taken for truncated ones") {
  std::vector<std::string> leaders;
  std::vector<std::string> padded;
  for (int i = 0; i < 9; ++i) {
    const std::array<std::string, 3> names = {"alpha", "bravo", "delta"};
    leaders.push_back("2026-03-01T10:0" + std::to_string(i) +
                      ":00.000Z [INFO]  agent.server: New leader elected: payload=" + names[i % 3]);
    padded.push_back("2026-03-01 10:00:0" + std::to_string(i) + ".000000 I | raft: aa11 " +
                     std::array<std::string, 3>{"became candidate at term 2", "became leader at term 2",
                                                "is starting a new election at term 2"}[i % 3]);
    padded.back().resize(120, ' ');
  }
  const logs::Account account = account_of_texts({leaders});
  EXPECT(account.history.collection().cut == 0);
  EXPECT(account.chronicle.leader_terms.size() == 9);
  EXPECT(account_of_texts({padded}).history.collection().cut == 0);
  // Some lines may have the length of the longest one by chance.
  std::vector<std::string> mixed;
  for (const char* message :
       {"switched to configuration", "became candidate at term 6", "became follower at term 6"})
    mixed.push_back(std::string("[2026/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:10] [\"") + message +
                    "\"]");
  for (std::string& line : mixed) line.resize(80, ']');
  for (int i = 0; i < 9; ++i)
    mixed.push_back("[2026/03/01 10:00:01.000 +00:00] [INFO] [worker.rs:10] [\"all old files are gone\"]");
  for (std::size_t i = 3; i < mixed.size(); ++i) mixed[i].resize(78, ']');
  EXPECT(account_of_texts({mixed}).history.collection().cut == 0);
}

TEST_CASE("names from file names, ids and addresses are matched to one member") {
  const auto warning = [](const std::string& peer, const std::string& error) {
    return "2026-03-01 10:00:20.100000 E | rafthttp: failed to read " + peer + " on stream Message (" +
           error + ")";
  };
  // Some systems assign lower ports than others.
  for (const char* port : {"50212", "14642"}) {
    CAPTURE(port);
    const auto from = [port](int self, int peer) {
      return "read tcp 10.0.0." + std::to_string(self) + ':' + port + "->10.0.0." + std::to_string(peer) +
             ":2380: i/o timeout";
    };
    const logs::Account told = account_of_texts(
        {{warning("ccccccccccccc333", from(1, 3))},
         {warning("ccccccccccccc333", from(2, 3))},
         {warning("aaaaaaaaaaaaa111", from(3, 1)), warning("bbbbbbbbbbbbb222", from(3, 2))}});
    REQUIRE(told.history.members().size() == 3);
    EXPECT(told.history.member(0).name == "n1");
    EXPECT(told.history.member(0).id == "aaaaaaaaaaaaa111");
  }
  // Without addresses only the member that mentions all others can be identified.
  const std::string lost =
      "2026-03-01 10:00:20.100000 W | rafthttp: lost the TCP streaming connection with peer ";
  const logs::Account untold = account_of_texts({{lost + "ccccccccccccc333"},
                                                 {lost + "ccccccccccccc333"},
                                                 {lost + "aaaaaaaaaaaaa111", lost + "bbbbbbbbbbbbb222"}});
  REQUIRE(untold.history.members().size() == 3);
  EXPECT(untold.history.events().front().peer == 2);
  // A member without a log stays a separate member.
  const logs::Account missing =
      account_of_texts({{lost + "ccccccccccccc333"}, {lost + "ccccccccccccc333"}});
  EXPECT(missing.history.members().size() == 3);
}
