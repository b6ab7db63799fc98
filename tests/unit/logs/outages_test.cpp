// Detecting members that were down, paused or cut off, from what etcd logs about connections.

#include "logs/why/chronicle.h"

#include <algorithm>
#include <map>

#include "cluster.h"
#include "logs/why/wording.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::Account;
using logs::Outage;

namespace {

constexpr logs::TimeUs kTenOClock = 1'772'359'200'000'000;

// A cluster of a1, b2 and c3. Times are in seconds after ten o'clock.
class Cluster {
 public:
  // `fields`: additional ones, such as `,"name":"n1"`.
  Cluster& says(double s, const std::string& self, const std::string& message,
                const std::string& fields = {}) {
    std::string time = logs::date_and_time(kTenOClock + static_cast<logs::TimeUs>(s * 1e6));
    time[10] = 'T';
    logs_[self].push_back(R"({"level":"info","ts":")" + time + R"(Z","caller":"a.go:1","msg":")" + message +
                          '"' + fields + '}');
    return *this;
  }
  Cluster& says_of(const std::string& peer, double s, const std::string& self, const std::string& message,
                   const std::string& error = {}) {
    const std::string told = error.empty() ? "" : R"(,"error":")" + error + '"';
    return says(s, self, message,
                R"(,"local-member-id":")" + self + R"(","remote-peer-id":")" + peer + '"' + told);
  }
  Cluster& loses(double s, const std::string& self, const std::string& peer, const std::string& error) {
    return says_of(peer, s, self, "lost TCP streaming connection with remote peer", error);
  }
  Cluster& finds(double s, const std::string& self, const std::string& peer) {
    return says_of(peer, s, self, "established TCP streaming connection with remote peer");
  }
  Cluster& probes(double s, const std::string& self, const std::string& peer, const std::string& error) {
    return says_of(peer, s, self, "prober detected unhealthy status", error);
  }
  Cluster& starts(double s, const std::string& self) {
    says(s, self, "starting an etcd server");
    return says(s, self, "newRaft " + self + " [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3]");
  }
  Cluster& elects(double s, const std::string& leader, int term) {
    const std::string at_term = " at term " + std::to_string(term);
    says(s, leader, leader + " became candidate" + at_term);
    return says(s + 0.01, leader, leader + " became leader" + at_term);
  }

  // Reads one file per member, each in order of time.
  Account account() const {
    logs::Reader reader;
    for (const auto& [member, unsorted] : logs_) {
      const std::vector<std::string> lines = by_time(unsorted);
      reader.begin_text(member + ".log");
      for (std::size_t i = 0; i < lines.size(); ++i) reader.line(lines[i], i + 1);
      reader.end_text();
    }
    return Account(reader.take());
  }
  Cluster without(const std::string& member) const {
    Cluster others = *this;
    others.logs_.erase(member);
    return others;
  }
  // Reads all lines as one file, in order of time.
  Account account_of_one_file() const {
    std::vector<std::string> all;
    for (const auto& [member, lines] : logs_) all.append_range(lines);
    return Account(logs::read_lines(by_time(std::move(all)), "all.log"));
  }

 private:
  static std::vector<std::string> by_time(std::vector<std::string> lines) {
    const auto time_of = [](const std::string& line) { return line.substr(0, line.find("Z\"")); };
    std::ranges::stable_sort(
        lines, [&](const std::string& a, const std::string& b) { return time_of(a) < time_of(b); });
    return lines;
  }

  std::map<std::string, std::vector<std::string>> logs_;
};

std::string follows(const std::string& self, const std::string& leader) {
  return "raft.node: " + self + " elected leader " + leader + " at term 2";
}

Cluster begun(const std::string& leader) {
  Cluster cluster;
  for (const char* member : {"a1", "b2", "c3"}) cluster.starts(0, member);
  cluster.elects(1, leader, 2);
  for (const std::string self : {"a1", "b2", "c3"}) {
    if (self != leader) cluster.says(1.1, self, follows(self, leader));
    for (const std::string peer : {"a1", "b2", "c3"}) {
      if (self != peer) cluster.finds(2, self, peer);
    }
  }
  return cluster;
}

// Returns the outages with their times in whole seconds: "b2 stood still 10 20".
std::string outages(const Account& account) {
  static constexpr const char* kNames[] = {"down", "stood still", "cut off", "link", "unknown"};
  std::string all;
  for (const Outage& outage : account.chronicle.outages) {
    const auto seconds = [](logs::TimeUs time_us) {
      return ' ' + std::to_string((time_us - kTenOClock + 500'000) / 1'000'000);
    };
    all += (all.empty() ? "" : ", ") + logs::names(account.history, outage.members) + ' ' +
           kNames[static_cast<std::size_t>(outage.kind)] + seconds(outage.from_us) +
           seconds(outage.until_us);
  }
  return all;
}

// Returns all findings, each followed by a blank.
std::string findings(const Account& account) {
  std::string all;
  for (const logs::Finding& finding : account.diagnosis.findings) all += finding.what + ' ';
  return all;
}

// Adds the lines of all members about a follower that is paused for ten seconds.
void stop(Cluster& cluster, double s, const std::string& who) {
  const std::string timeout = "read tcp 10.0.0.1:50000->10.0.0.2:2380: i/o timeout";
  for (const std::string other : {"a1", "b2", "c3"}) {
    if (other == who) continue;
    cluster.probes(s + 3, other, who, "");
    cluster.loses(s + 4.6, other, who, timeout);
    cluster.loses(s + 4.9, other, who, timeout);
    cluster.probes(s + 8, other, who, timeout);
    cluster.finds(s + 10.01, other, who);
    // Its old connections break and are restored at once.
    cluster.loses(s + 10.03, other, who, "EOF").finds(s + 10.07, other, who);
    cluster.probes(s + 10.001, who, other, "");
    cluster.loses(s + 10.002, who, other, timeout);
  }
  for (const std::string other : {"a1", "b2", "c3"}) {
    if (other != who) cluster.finds(s + 10.02, who, other);
  }
}

}  // namespace

TEST_CASE("followers paused one after the other are distinguished from a broken network") {
  Cluster cluster = begun("a1");
  stop(cluster, 10, "b2");
  stop(cluster, 26, "c3");
  const Account account =
      cluster.says(60, "a1", "a1 switched to configuration voters=(161 178 195)").account();
  EXPECT(outages(account) == "b2 stood still 10 20, c3 stood still 26 36");
  // Each of the two remaining logs is silent once.
  EXPECT(outages(cluster.without("a1").account()) == "b2 stood still 10 20, c3 stood still 26 36");
  REQUIRE(account.diagnosis.findings.size() == 2);
  EXPECT(account.diagnosis.findings[0].what ==
         "The process of b2 stalled for about 9.8 s; the leader stayed.");
}

TEST_CASE("a member that several others gave up was unreachable for seconds, even if it is soon back") {
  const std::string timeout = "read tcp 10.0.0.1:50000->10.0.0.2:2380: i/o timeout";
  for (const bool stood_still : {false, true}) {
    CAPTURE(stood_still);
    Cluster cluster = begun("a1");
    cluster.says(21.5, "b2", "b2 is starting a new election at term 2").elects(21.5, "b2", 3);
    cluster.says(21.6, "c3", "raft.node: c3 elected leader b2 at term 3");
    for (const std::string self : {"b2", "c3"}) {
      const std::string other = self == "b2" ? "c3" : "b2";
      cluster.loses(25, self, "a1", timeout).finds(25.4, self, "a1");
      // A member that was paused itself reports all connections as lost.
      if (stood_still) cluster.loses(25, self, other, timeout).finds(25.1, self, other);
    }
    const Account account = cluster.finds(90, "c3", "b2").without("a1").account();
    REQUIRE(account.diagnosis.findings.size() >= 1);
    if (stood_still) {
      EXPECT(!outages(account).contains("a1"));
    } else {
      EXPECT(outages(account) == "a1 unknown 20 25");
      EXPECT(account.diagnosis.findings[0].cause == "leader_cut_off");
    }
  }
}

TEST_CASE("a member that one other gave up was unreachable too, if that one was running") {
  const std::string timeout = "read tcp 10.0.0.1:50000->10.0.0.2:2380: i/o timeout";
  for (const bool ran : {true, false}) {
    CAPTURE(ran);
    Cluster cluster = begun("a1");
    const double s = ran ? 21.5 : 25;  // a paused member stands for election when it resumes
    cluster.says(s, "b2", "b2 is starting a new election at term 2").elects(s, "b2", 3);
    cluster.loses(25.01, "b2", "a1", timeout).finds(25.3, "b2", "a1").finds(90, "b2", "c3");
    const Account account = cluster.without("a1").without("c3").account();
    REQUIRE(account.diagnosis.findings.size() == 1);
    EXPECT(outages(account) == (ran ? "a1 unknown 20 25" : ""));
    EXPECT(account.diagnosis.findings[0].cause == (ran ? "leader_cut_off" : "unexplained"));
  }
}

TEST_CASE("one follower's log shows which returning member deposed two leaders in a row") {
  const std::string timeout = "read tcp 10.0.0.1:50000->10.0.0.2:2380: i/o timeout";
  Cluster cluster = begun("a1");
  cluster.loses(14.9, "b2", "c3", timeout).finds(18, "b2", "c3");
  cluster.says(
      18.5, "b2",
      "b2 [logterm: 2, index: 8, vote: a1] ignored MsgVote from c3 [logterm: 2, index: 7] at term 2: "
      "lease is not expired (remaining ticks: 7)");
  cluster.says(20, "b2", "raft.node: b2 lost leader a1 at term 3").elects(20, "b2", 3);
  cluster.says(20.5, "b2", "b2 [term: 3] received a MsgAppResp message with higher term from c3 [term: 9]");
  cluster.says(20.5, "b2", "b2 became follower at term 9").finds(90, "b2", "a1");
  const Account account = cluster.without("a1").without("c3").account();
  REQUIRE(account.diagnosis.findings.size() == 1);
  const logs::Finding& finding = account.diagnosis.findings[0];
  EXPECT(finding.cause == "returner");
  EXPECT(finding.what.contains("deposed the healthy leader a1"));
  EXPECT(finding.why.contains("2 leaders were deposed by it, the last at 10:00:20."));
}

TEST_CASE("a member that reports a higher term has not necessarily returned") {
  Cluster cluster = begun("b2");
  cluster.says(20, "b2", "b2 [term: 2] received a MsgAppResp message with higher term from a1 [term: 9]");
  cluster.says(20, "b2", "b2 became follower at term 9")
      .says(21, "b2", "raft.node: b2 elected leader a1 at term 10");
  const Account account = cluster.finds(90, "b2", "c3").without("a1").without("c3").account();
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(account.diagnosis.findings[0].what.contains(
      ": a1 had a higher term and deposed the healthy leader b2"));
}

TEST_CASE("a candidate before an election did not stand against its winner") {
  Cluster cluster = begun("b2");
  cluster.says(20, "b2", "b2 [term: 2] received a MsgAppResp message with higher term from a1 [term: 9]");
  cluster.says(20, "b2", "b2 became follower at term 9")
      .says(22, "b2", "b2 is starting a new election at term 9");
  cluster.says(22, "b2", "b2 became candidate at term 10").says(23, "b2", "b2 became follower at term 11");
  cluster.says(23, "b2", "raft.node: b2 elected leader a1 at term 11");
  cluster.says(24, "b2", "raft.node: b2 lost leader a1 at term 12");
  cluster.says(24.1, "b2", "raft.node: b2 elected leader c3 at term 12").finds(90, "b2", "c3");
  const std::string found = findings(cluster.without("a1").without("c3").account());
  EXPECT(found.contains("Leadership moved from a1 to c3, and these logs do not say why."));
}

TEST_CASE("a short loss of a connection is named if an election has no other reason") {
  Cluster cluster = begun("a1");
  cluster.loses(20, "b2", "a1", "read tcp 10.0.0.1:50000->10.0.0.2:2380: connection reset by peer");
  cluster.says(20.3, "b2", "b2 is starting a new election at term 2").elects(20.3, "b2", 3);
  cluster.finds(20.4, "b2", "a1").finds(90, "b2", "c3").finds(90, "a1", "c3");
  cluster.says(20.4, "a1",
               "a1 [term: 2] received a MsgHeartbeat message with higher term from b2 [term: 3]");
  const Account account = cluster.account();
  EXPECT(outages(account) == "");
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(account.diagnosis.findings[0].why.contains("b2 lost its connection with a1"));
}

TEST_CASE("a refused connection means that the process is down, even if logs are incomplete") {
  const std::string refused = "dial tcp 10.0.0.3:2380: connect: connection refused";
  for (const bool cut : {false, true}) {
    CAPTURE(cut);
    Cluster cluster;
    if (cut) {
      // The other logs begin when it is already down.
      cluster.says(11.4, "a1", "raft.node: a1 lost leader c3 at term 3");
    } else {
      for (const std::string self : {"a1", "b2"}) {
        cluster.starts(0, self).says(1.1, self, "raft.node: " + self + " elected leader c3 at term 2");
        cluster.finds(2, self, "c3").loses(10, self, "c3", "unexpected EOF");
      }
    }
    cluster.says(11.5, "b2", "b2 is starting a new election at term 2").elects(11.5, "b2", 3);
    cluster.says(11.6, "a1", "raft.node: a1 elected leader b2 at term 3");
    for (const std::string self : {"a1", "b2"}) {
      // The probe repeats its earlier result.
      cluster.probes(13, self, "c3", refused).finds(16.1, self, "c3").probes(18, self, "c3", refused);
    }
    if (!cut) cluster.starts(16, "c3");
    cluster.finds(16.1, "c3", "b2").finds(16.1, "c3", "a1");
    cluster.says(16.2, "c3",
                 "c3 [term: 2] received a MsgHeartbeat message with higher term from b2 [term: 3]");
    cluster.says(16.2, "c3", "c3 became follower at term 3").finds(40, "a1", "c3").finds(40, "c3", "a1");
    const Account account = cluster.account();
    EXPECT(outages(account) == "c3 down 10 16");
    REQUIRE(account.diagnosis.findings.size() == 1);
    EXPECT(account.diagnosis.findings[0].cause == "leader_died");
  }
}

TEST_CASE("one refused connection is no outage if others reach the process") {
  const std::string refused = "dial tcp 10.0.0.3:2380: connect: connection refused";
  for (const std::string leader : {"a1", "c3"}) {
    for (const int variant : {0, 1, 2, 3}) {
      const bool with_log = variant % 2 == 0;
      const bool found_anew = variant < 2;  // otherwise a1 keeps its connection and logs nothing
      CAPTURE(leader);
      CAPTURE(variant);
      Cluster cluster = begun(leader);
      cluster.loses(20, "b2", "c3", "EOF");
      for (int s = 21; s < 50; s += 5) cluster.probes(s, "b2", "c3", refused);
      if (found_anew) cluster.finds(35, "a1", "c3");
      cluster.finds(51, "b2", "c3").finds(90, "a1", "b2");
      const Account account = with_log ? cluster.account() : cluster.without("c3").account();
      EXPECT(outages(account) == "b2 and c3 link 20 51");
      REQUIRE(account.diagnosis.findings.size() == 1);
      EXPECT(account.diagnosis.findings[0].cause == "broken_link");
      EXPECT(account.diagnosis.findings[0].what.ends_with("; the leader stayed."));
    }
  }
}

TEST_CASE("stopping all members ends the leader too") {
  std::vector<std::string> lines = logs::first_election("a");
  for (const char* member : {"b", "a", "c"}) lines.push_back(logs::at(20, member, R"("event":"stopping")"));
  for (const char* member : {"a", "b", "c"})
    lines.push_back(logs::at(22, member, R"("event":"started","term":1)"));
  lines.push_back(logs::at(23, "b", R"("event":"candidate","term":2)"));
  lines.push_back(logs::at(23.1, "b", R"("event":"leader","term":2)"));
  lines.push_back(logs::at(60, "b", R"("event":"peer_up","peer":"a")"));
  EXPECT(
      findings(logs::account_of(lines)) ==
      "No writes from 10:00:20.0 to 10:00:23.1 (3.1 s): the leader a was shut down, and so were b and c. ");
}

TEST_CASE("a process may take a while to shut down") {
  Cluster cluster = begun("a1");
  cluster.says(20, "b2", "received signal; shutting down").says(27, "b2", "b2 became candidate at term 3");
  for (const std::string self : {"a1", "c3"})
    cluster.loses(27.1, self, "b2", "EOF").finds(30.1, self, "b2");
  const Account account = cluster.starts(30, "b2").finds(50, "a1", "b2").account();
  EXPECT(outages(account) == "b2 down 20 30");
  EXPECT(account.chronicle.outages.at(0).was_asked);
}

TEST_CASE("a log that begins after the shutdown request does not show whether there was one") {
  Cluster cluster = begun("c3").without("c3");
  for (const std::string self : {"a1", "b2"}) cluster.loses(45, self, "c3", "EOF").finds(60.2, self, "c3");
  cluster.elects(46, "a1", 3).says(46.1, "b2", "raft.node: b2 elected leader a1 at term 3");
  // It was told to shut down at 20 s, and its log begins at 30 s.
  const Account account = cluster.finds(31, "c3", "a1").starts(60, "c3").finds(100, "a1", "b2").account();
  REQUIRE(account.diagnosis.findings.size() == 1);
  const logs::Finding& finding = account.diagnosis.findings[0];
  EXPECT(finding.what == "No writes from 10:00:45.0 to 10:00:46.0 (1 s): the leader c3 went down.");
  EXPECT(finding.why.contains("begins too late to show a shutdown"));
}

TEST_CASE("in a file of several members, only lines that surely belong to one are attributed") {
  Cluster cluster;
  const auto named = [](const std::string& self) { return R"(,"name":"the-)" + self + '"'; };
  const auto attributes = [](const std::string& self) {
    return R"(,"local-member-id":")" + self + R"(","local-member-attributes":"{Name:the-)" + self +
           R"( ClientURLs:[]}")";
  };
  for (const std::string self : {"a1", "b2", "c3"}) {
    cluster.starts(0, self).says(3, self, "published local member to cluster through raft",
                                 attributes(self));
  }
  cluster.elects(1, "a1", 2);
  for (int s = 4; s < 10; ++s) {
    for (const std::string self : {"a1", "b2", "c3"}) cluster.finds(s, self, self == "a1" ? "b2" : "a1");
  }
  cluster.says(20, "b2", "received signal; shutting down")
      .says(20, "b2", "closing etcd server", named("b2"));
  for (const std::string self : {"a1", "c3"})
    cluster.loses(20.1, self, "b2", "EOF").finds(29.1, self, "b2");
  cluster.says(29, "b2", "starting an etcd server", named("b2"))
      .says(29.1, "b2", "b2 became follower at term 2");
  cluster.says(29.1, "b2", "newRaft b2 [peers: [], term: 2, commit: 3, applied: 0, lastindex: 3]");
  const Account account = cluster.finds(60, "a1", "b2").account_of_one_file();
  EXPECT(outages(account) == "the-b2 down 20 29");
  EXPECT(account.chronicle.outages.at(0).was_asked);
  EXPECT(account.history.collection().untold == 4);  // three starts and a signal
}

TEST_CASE("a leader that shuts down together with its majority is not cut off") {
  Cluster cluster = begun("a1");
  const std::string refused = "dial tcp 10.0.0.3:2380: connect: connection refused";
  for (const std::string other : {"b2", "c3"}) {
    cluster.says(20, other, "received signal; shutting down").loses(20.1, "a1", other, "EOF");
    cluster.probes(21, "a1", other, refused);
  }
  cluster.says(20.1, "a1", "received signal; shutting down");
  cluster.says(22, "a1", "a1 stepped down to follower since quorum is not active").elects(30, "a1", 3);
  EXPECT(
      findings(cluster.account()) ==
      "No writes from 10:00:20.1 to 10:00:30.0 (9.9 s): the leader a1 was shut down, and so were b2 and c3. ");
}

TEST_CASE("a removed leader has not lost its majority to a network fault") {
  std::vector<std::string> lines = logs::first_election("a");
  for (const char* member : {"a", "b", "c"})
    lines.push_back(logs::at(20, member, R"("event":"configuration","term":1,"voters":["b","c"])"));
  lines.push_back(logs::at(20.6, "a", R"("event":"no_quorum","term":1)"));
  lines.push_back(logs::at(21, "b", R"("event":"candidate","term":2)"));
  lines.push_back(logs::at(21.1, "b", R"("event":"leader","term":2)"));
  const Account account = logs::account_of(lines);
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(
      account.diagnosis.findings[0].what ==
      "No writes from 10:00:20.600 to 10:00:21.100 (500 ms): the leader a was removed from the cluster.");
}

TEST_CASE("an outage without a visible start is at most as long as the gap in the log") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(logs::at(30, "a", R"("event":"started","term":1)"));
  std::erase_if(

      lines, [](const std::string& line) { return !line.contains(R"("member":"a")"); });
  const Account account = logs::account_of(lines);
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(account.diagnosis.findings[0].why.contains("It was back after at most 29 s."));
  REQUIRE(account.story.size() == 4);
  EXPECT(account.story[2].about);
  EXPECT(account.story[3].what == "a restarts, after at most 29 s.");
}

TEST_CASE("the story gives the gap in the log as the longest possible outage") {
  for (const int term : {1, 3}) {
    CAPTURE(term);
    const std::string follows = R"("event":"follows","leader":"a","term":)";
    const Account account = logs::account_of(
        {logs::at(0, "b", R"("event":"started")"), logs::at(1, "b", follows + '1'),
         logs::at(9000, "b", R"("event":"started")"), logs::at(9001, "b", follows + std::to_string(term))});
    // If a member leads the same term before and after the gap, it led all the time.
    EXPECT(findings(account).contains(std::string("b was down for at most 2 h 30 min") +
                                      (term == 1 ? "; the leader stayed. " : ". ")));
    EXPECT((findings(account).contains("stayed")) == (term == 1));
    const auto end = std::ranges::find_if(
        account.story, [](const auto& sentence) { return sentence.what == "b goes down, now or later."; });
    REQUIRE(end != account.story.end());
    EXPECT(end->about);
  }
}

TEST_CASE("a member that wins soon after its return has not deposed the previous leader") {
  Cluster cluster = begun("c3");
  cluster.loses(20, "b2", "a1", "EOF").finds(21.6, "b2", "a1");
  cluster.says(26, "a1",
               "a1 [term 2] received MsgTimeoutNow from c3 and starts an election to get leadership.");
  cluster.elects(26, "a1", 3);
  cluster.says(26, "b2", "b2 [term: 2] received a MsgVote message with higher term from a1 [term: 3]");
  cluster.says(26, "b2", "b2 became follower at term 3");
  cluster.says(26, "b2", "raft.node: b2 lost leader c3 at term 3");
  cluster.says(26.01, "b2", "raft.node: b2 elected leader a1 at term 3");
  for (const std::string self : {"a1", "b2"})
    cluster.loses(26.1, self, "c3", "EOF").finds(27.7, self, "c3").finds(90, self, "c3");
  const std::string found = findings(cluster.without("a1").without("c3").account());
  EXPECT(!found.contains("deposed"));
  EXPECT(found.contains("Leadership moved from c3 to a1, and these logs do not say why."));
  // The missing member led until just before.
  const std::string both = findings(cluster.without("c3").account());
  EXPECT(both.contains("c3 was unreachable for 1.6 s. "));
  EXPECT(!both.contains("c3 was unreachable for 1.6 s; the leader stayed."));
}

TEST_CASE("if several members were away together, only the leader's log shows which one deposed it") {
  const std::string timeout = "read tcp 10.0.0.1:50000->10.0.0.2:2380: i/o timeout";
  Cluster cluster = begun("c3");
  for (const std::string other : {"d4", "e5"}) cluster.finds(2, "b2", other).finds(2, "c3", other);
  for (const std::string other : {"a1", "e5"}) {
    for (const std::string self : {"b2", "c3"})
      cluster.loses(15, self, other, timeout).finds(18, self, other);
  }
  cluster.says(18.5, "c3", "c3 [term: 2] received a MsgAppResp message with higher term from e5 [term: 9]");
  cluster.says(18.5, "c3", "c3 became follower at term 9");
  cluster.says(18.9, "b2", "b2 [term: 2] received a MsgVote message with higher term from a1 [term: 10]");
  cluster.says(18.9, "b2", "raft.node: b2 lost leader c3 at term 10");
  cluster.says(19, "b2", "raft.node: b2 elected leader c3 at term 10").finds(90, "b2", "d4");
  const std::string told = findings(cluster.without("a1").account());
  EXPECT(told.contains("e5 came back after"));
  const std::string found = findings(cluster.without("a1").without("c3").account());
  EXPECT(found.contains("a1 and e5 came back after"));
  EXPECT(found.contains("unreachable, and one of them deposed the healthy leader c3"));
}
