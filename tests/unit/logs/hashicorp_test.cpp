// Logs of Vault and Consul clusters, and what was done to these.

#include <cstdlib>

#include "cluster.h"
#include "logs/tell/report.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::Account;
using logs::Ending;
using logs::Kind;
using logs::Outage;

namespace {

struct VaultLine {
  double s = 0;  // after ten o'clock; below 0: a line without a time, as at the start and at a shutdown
  std::string text;
};
using VaultLog = std::vector<VaultLine>;

Account account_of_vaults(const std::vector<VaultLog>& all) {
  logs::Reader reader;
  for (std::size_t i = 0; i < all.size(); ++i) {
    reader.begin_text("n" + std::to_string(i + 1) + ".log");
    std::uint64_t number = 0;
    for (const VaultLine& line : all[i])
      reader.line(line.s < 0 ? line.text : logs::time_at(line.s) + ' ' + line.text, ++number);
    reader.end_text();
  }
  return Account(reader.take());
}

const std::string kVaultServers =
    "servers=\"[{Suffrage:Voter ID:a Address:10.0.0.1:8201} {Suffrage:Voter ID:b Address:10.0.0.2:8201} "
    "{Suffrage:Voter ID:c Address:10.0.0.3:8201}]\"";

VaultLine says(double s, const std::string& text) { return {s, "[INFO]  storage.raft: " + text}; }

// Vault starts and is unsealed.
VaultLog beginning(double s, const std::string& id) {
  return {
      {-1, "==> Vault server started! VaultLog data will stream in below:"},
      {s, "[INFO]  core: raft retry join initiated"},
      says(s + 1, R"(creating Raft: config="&raft.Config{ProtocolVersion:3, HeartbeatTimeout:15000000000, )"
                  R"(LeaderLeaseTimeout:2500000000, LocalID:\")" +
                      id + R"(\", PreVoteDisabled:false}")"),
      says(s + 1.1, "initial configuration: index=1 " + kVaultServers)};
}

void append(VaultLog& log, const VaultLog& more) { log.append_range(more); }

// a leads from 10 s on.
std::vector<VaultLog> vaults() {
  std::vector<VaultLog> all{beginning(0, "a"), beginning(0, "b"), beginning(0, "c")};
  append(all[0],
         {says(10, "heartbeat timeout reached, starting election: last-leader-addr= last-leader-id="),
          says(10, "entering candidate state: node=\"Node at 10.0.0.1:8201 [Candidate]\" term=2"),
          says(10, "pre-vote successful, starting election: term=2 tally=2 refused=0 votesNeeded=2"),
          says(10.1, "entering leader state: leader=\"Node at 10.0.0.1:8201 [Leader]\"")});
  return all;
}

// b misses a, and is elected.
VaultLog succession(double s, int term) {
  const std::string number = std::to_string(term);
  return {
      says(s,
           "heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8201 last-leader-id=a"),
      says(s, "entering candidate state: node=\"Node at 10.0.0.2:8201 [Candidate]\" term=" + number),
      says(s,
           "pre-vote successful, starting election: term=" + number + " tally=2 refused=0 votesNeeded=2"),
      says(s + 0.1, "entering leader state: leader=\"Node at 10.0.0.2:8201 [Leader]\"")};
}

std::string member_name(const Account& account, std::uint32_t member) {
  return member == logs::kNobody ? "nobody" : account.history.member(member).name;
}

// Returns the seconds after ten o'clock.
double seconds_in(logs::TimeUs time_us) {
  return static_cast<double>(time_us - 1'772'359'200'000'000) / 1e6;
}

bool is_near(double a, double b, double by) { return std::abs(a - b) <= by; }

}  // namespace

TEST_CASE("a Vault that is sealed and unsealed stays one process and one member") {
  auto all = vaults();
  append(all[0], {{30, "[INFO]  core: marked as sealed"},
                  says(30.5, "entering follower state: follower=\"Node at 10.0.0.1:8201 [Follower]\""),
                  {30.6, "[INFO]  core: vault is sealed"},
                  says(50, "initial configuration: index=9 " + kVaultServers)});
  append(all[1], succession(30.4, 3));
  const Account account = account_of_vaults(all);
  EXPECT(account.history.members().size() == 3);
  REQUIRE(account.chronicle.leader_terms.size() == 2);
  EXPECT(account.chronicle.leader_terms[0].ending == Ending::Stopped);
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(is_near(seconds_in(account.chronicle.outages[0].until_us), 50, 0.01));
  EXPECT(account.diagnosis.findings[0].what ==
         "No writes from 10:00:30.000 to 10:00:30.500 (500 ms): the leader a was sealed.");
}

TEST_CASE("a line without a time gets the time of the next line") {
  auto all = vaults();
  append(all[2], {{-1, "==> Vault shutdown triggered"}, {600, "[INFO]  core: marked as sealed"}});
  append(all[2], beginning(700, "c"));
  const Account account = account_of_vaults(all);
  REQUIRE(account.chronicle.outages.size() == 1);
  const Outage& outage = account.chronicle.outages[0];
  EXPECT(outage.was_asked);
  EXPECT(is_near(seconds_in(outage.from_us), 600, 0.01));
  // The outage lasts until it was unsealed.
  EXPECT(is_near(seconds_in(outage.until_us), 701.1, 0.01));
}

TEST_CASE("a leader that steps down only after its successor was elected was paused") {
  auto all = vaults();
  append(all[1], succession(36, 3));
  append(all[0], {says(50, "failed to contact: server-id=b time=20.5s"),
                  says(50, "failed to contact quorum of nodes, stepping down"),
                  says(50, "entering follower state: follower=\"Node at 10.0.0.1:8201 [Follower]\"")});
  const Account account = account_of_vaults(all);
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(account.diagnosis.findings[0].cause == "leader_stalled");
  EXPECT(is_near(seconds_in(account.diagnosis.findings[0].from_us), 30, 2.5));
}

TEST_CASE(
    "if only the leader misses a follower, the follower's own log shows whether it was paused or cut off") {
  auto all = vaults();
  append(all[0], {says(32.5, "failed to contact: server-id=c time=2.5s"),
                  says(35, "failed to contact: server-id=c time=5s"),
                  says(50.1, "pipelining replication: peer=\"{Voter c 10.0.0.3:8201}\""),
                  {70, "[INFO]  core: something else"}});
  append(all[1], {{70, "[INFO]  core: something else"}});
  auto cut = all;
  append(all[2], {{70, "[INFO]  core: something else"}});
  append(
      cut[2],
      {says(
           38,
           "heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8201 last-leader-id=a"),
       says(38, "entering candidate state: node=\"Node at 10.0.0.3:8201 [Candidate]\" term=3"),
       says(48,
            "failed to make requestVote RPC: target=\"{Voter a 10.0.0.1:8201}\" error=\"dial tcp "
            "10.0.0.1:8201: i/o timeout\" term=3"),
       {70, "[INFO]  core: something else"}});
  for (const bool stands : {true, false}) {
    const Account account = account_of_vaults(stands ? all : cut);
    REQUIRE(account.chronicle.leader_terms.size() == 1);
    REQUIRE(account.chronicle.outages.size() == 1);
    const Outage& outage = account.chronicle.outages[0];
    EXPECT(outage.kind == (stands ? Outage::Kind::StoodStill : Outage::Kind::CutOff));
    REQUIRE(outage.members.size() == 1);
    EXPECT(member_name(account, outage.members[0]) == "c");
    EXPECT(is_near(seconds_in(outage.from_us), 30, 0.01));
    EXPECT(is_near(seconds_in(outage.until_us), 50.1, 0.01));
  }
}

TEST_CASE("a killed leader fell when the others began to miss it, not when their calls failed") {
  auto all = vaults();
  append(
      all[1],
      {says(
           37,
           "heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8201 last-leader-id=a"),
       says(37,
            "failed to make requestVote RPC: target=\"{Voter a 10.0.0.1:8201}\" error=\"dial tcp "
            "10.0.0.1:8201: connect: connection refused\" term=3")});
  append(all[1], succession(45, 3));
  append(all[0], beginning(60, "a"));
  const Account account = account_of_vaults(all);
  REQUIRE(account.chronicle.leader_terms.size() == 2);
  EXPECT(account.chronicle.leader_terms[0].ending == Ending::Died);
  EXPECT(is_near(seconds_in(account.chronicle.leader_terms[0].until_us), 30, 2.5));
}

TEST_CASE("failed calls to a learner before its start are no outage") {
  auto all = vaults();
  const std::string peer = "peer=\"{Nonvoter c 10.0.0.3:8201}\"";
  append(all[0], {says(20, "failed to appendEntries to: " + peer +
                               " error=\"dial tcp 10.0.0.3:8201: connect: connection refused\""),
                  says(20.3, "pipelining replication: " + peer),
                  says(60, "failed to appendEntries to: " + peer + " error=EOF")});
  append(all[2], {{20.3, "[INFO]  core: entering standby mode"}});
  append(all[2], beginning(80, "c"));
  const Account account = account_of_vaults(all);
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(is_near(seconds_in(account.chronicle.outages[0].from_us), 60, 0.01));
}

TEST_CASE("a restarted Vault stays out of the cluster until it is unsealed") {
  auto all = vaults();
  append(all[0], {says(60, "failed to appendEntries to: peer=\"{Voter c 10.0.0.3:8201}\" error=EOF"),
                  {200, "[INFO]  core: something else"}});
  const VaultLog again = beginning(62, "c");
  append(all[2], {again[0], again[1], {190, "[INFO]  core: something else"}});
  const Account account = account_of_vaults(all);
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(!account.chronicle.outages[0].came_back);
  REQUIRE(account.diagnosis.findings.size() == 1);
  CAPTURE(account.diagnosis.findings[0].why);
  EXPECT(account.diagnosis.findings[0].why.contains("started again at 10:01:02 and is sealed"));
}

TEST_CASE("vault operator step-down is a handover to the next leader") {
  auto all = vaults();
  append(all[0], {{30, "[WARN]  core: stepping down from active operation to standby"},
                  says(30.5, "entering follower state: follower=\"Node at 10.0.0.1:8201 [Follower]\"")});
  append(all[1], {says(30.5, "entering candidate state: node=\"Node at 10.0.0.2:8201 [Candidate]\" term=3"),
                  says(30.6, "entering leader state: leader=\"Node at 10.0.0.2:8201 [Leader]\"")});
  const Account account = account_of_vaults(all);
  REQUIRE(account.chronicle.leader_terms.size() == 2);
  EXPECT(account.chronicle.leader_terms[0].ending == Ending::HandedOver);
  EXPECT(member_name(account, account.chronicle.leader_terms[0].other) == "b");
  EXPECT(account.chronicle.leader_terms[1].term == 3);
  EXPECT(account.diagnosis.findings.empty());
}

TEST_CASE("a pre-vote is no candidacy") {
  auto all = vaults();
  for (const double s : {40.0, 50.0, 60.0})
    append(all[2],
           {says(s, "entering candidate state: node=\"Node at 10.0.0.3:8201 [Candidate]\" term=3")});
  const Account account = account_of_vaults(all);
  for (const logs::Event& event : account.history.events()) {
    if (member_name(account, event.self) != "c") continue;
    EXPECT(event.kind != Kind::Candidate);
    if (event.kind == Kind::PreCandidate) EXPECT(event.term == 2);
  }
}

TEST_CASE("without the leader's log, two members that miss a third are not cut off from each other") {
  auto all = vaults();
  const std::string miss =
      "failed to make requestVote RPC: target=\"{Voter a 10.0.0.1:8201}\" error=\"dial tcp "
      "10.0.0.1:8201: i/o timeout\" term=3";
  for (const std::size_t member : {1U, 2U}) {
    append(all[member], {says(47, miss), {70, "[INFO]  core: something else"}});
  }
  all.erase(all.begin());
  const Account account = account_of_vaults(all);
  REQUIRE(account.chronicle.outages.size() == 1);
  REQUIRE(account.chronicle.outages[0].members.size() == 1);
  EXPECT(member_name(account, account.chronicle.outages[0].members[0]) == "a");
}

TEST_CASE("lines dated only by journald belong to the year and the run of the other lines") {
  const auto line = [&](int s, const std::string& text) {
    return "Mar  1 10:00:0" + std::to_string(s) + " n1 vault[7]: " + text;
  };
  const auto found = logs::read_lines(
      {line(0, "==> Vault server started! Log data will stream in below:"),
       line(1, logs::time_at(1) + " [INFO]  storage.raft: initial configuration: index=1 " + kVaultServers),
       line(2, "==> Vault shutdown triggered"),
       line(3, logs::time_at(3) + " [INFO]  core: marked as sealed"),
       line(5, "==> Vault server started! Log data will stream in below:"),
       line(6,
            logs::time_at(6) + " [INFO]  storage.raft: initial configuration: index=1 " + kVaultServers)});
  const Account account(found);
  REQUIRE(account.chronicle.outages.size() == 1);
  EXPECT(is_near(seconds_in(account.chronicle.outages[0].from_us), 2.5, 0.51));
  EXPECT(is_near(seconds_in(account.chronicle.outages[0].until_us), 6, 0.01));
}

TEST_CASE("a start is recognised after the prefix of Docker Compose") {
  EXPECT(logs::said("vault-1  | ==> Vault server started! Log data will stream in below:") == "started");
}

TEST_CASE(
    "a Consul server's JSON log shows its name when it adds the first server, besides its id and address") {
  const std::string begin = R"({"@level":"info","@timestamp":")";
  const auto line = [&](double s, const std::string& rest) {
    return begin + logs::time_at(s) + "\"," + rest + "}";
  };
  const std::string server = R"("@message":"Adding LAN server","@module":"agent.server","server":")";
  const std::string raft = R"("@module":"agent.server.raft",)";
  const std::string id = R"("11111111-2222-3333-4444-555555555555")";
  const auto found = logs::read_lines(
      {line(0, raft + R"("@message":"initial configuration","index":0,"servers":"[]")"),
       line(1, server + "n1 (Addr: tcp/10.0.0.1:8300) (DC: dc1)\""),
       line(2, server + "n2 (Addr: tcp/10.0.0.2:8300) (DC: dc1)\""),
       line(3, raft + R"("@message":"entering leader state","leader":{})"),
       line(4, raft + R"("@message":"pipelining replication","peer":{"Suffrage":0,"ID":)" + id +
                   R"(,"Address":"10.0.0.2:8300"})"),
       line(9, raft + R"("@message":"failed to contact","server-id":)" + id + R"(,"time":2500000000)")},
      "some.log");
  EXPECT(logs::time_of_day(found.events.back().time_us) == "10:00:09.000");
  EXPECT(found.events.back().duration_us == 2'500'000);
  const Account account(found);
  REQUIRE(account.history.members().size() == 2);
  EXPECT(account.history.member(0).name == "n1");
  EXPECT(account.history.member(1).name == "n2");
  EXPECT(account.history.member(0).has_log());
}
