// Logs on which a careless reader hides an error or invents a fact.

#include <sstream>

#include "cluster.h"
#include "logs/merge/ndjson.h"
#include "logs/merge/templates.h"
#include "logs/tell/report.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

using LogLines = std::vector<std::string>;

std::string answer_to(const LogLines& lines) {
  std::ostringstream out;
  write_text(logs::account_of(lines), out);
  return out.str();
}

void expect_answer(const LogLines& lines, const LogLines& says, const LogLines& never = {}) {
  const std::string answer = answer_to(lines);
  CAPTURE(answer);
  for (const std::string& words : says) {
    CAPTURE(words);
    EXPECT(answer.contains(words));
  }
  for (const std::string& words : never) {
    CAPTURE(words);
    EXPECT(!answer.contains(words));
  }
}

std::string etcd_leads() { return logs::etcd(0, "aa11 became leader at term 2"); }

std::string warns(double s, const std::string& message) { return logs::time_at(s) + " [WARN]  " + message; }

std::string append_fails(double s, const std::string& error) {
  return logs::time_at(s) +
         R"( [ERROR] raft: failed to appendEntries to: peer="{Voter b 10.0.0.2:8300}" error=")" + error +
         '"';
}

LogLines probes_fail(const std::string& error) {
  LogLines lines;
  for (const double s : {0, 5, 40})
    lines.push_back(logs::etcd(s, "prober detected unhealthy status",
                               R"(,"remote-peer-id":"bb22","error":")" + error + '"'));
  return lines;
}

}  // namespace

TEST_CASE("an error beside a healthy leader is trouble, however its level is written") {
  for (
      const std::string line :
      {R"({"jsonPayload":{"message":"gear stuck"},"timestamp":"2026-03-01T10:00:01Z","severity":"ERROR"})",
       R"({"time":"2026-03-01T10:00:01Z","host":"n1","status":"error","message":"gear stuck"})",
       R"({"@timestamp":"2026-03-01T10:00:01Z","log.level":"ERROR","message":"no","error.message":"gear stuck"})",
       "E20260301 10:00:01.123456   100 store.cpp:7] gear stuck",
       "F20260301 10:00:01.123456   100 store.cpp:7] gear stuck",
       "2026/03/01 10:00:01 [alert] 1#1: gear stuck",
       "[Sun Mar 01 10:00:01.123456 2026] [core:crit] [pid 12:tid 13] gear stuck",
       "Mar  1 10:00:01 n1 daemon.err store[1]: gear stuck",
       "Mar  1 10:00:01 n1 kernel: I/O error, gear stuck",
       "Mar  1 10:00:01 n1 systemd[1]: store.service: Failed with result 'gear stuck'.",
       "store: error applying entry 55: gear stuck"}) {
    CAPTURE(line);
    EXPECT(logs::account_of({etcd_leads(), line}).diagnosis.trouble);
    expect_answer({etcd_leads(), line}, {"gear stuck"}, {"2026]"});
  }
  EXPECT(!logs::account_of(
              {etcd_leads(), R"({"time":"2026-03-01T10:00:01Z","status":200,"message":"served"})"})
              .diagnosis.trouble);
}

TEST_CASE(
    "an unknown error of a failed request is shown, and a peer whose answer is unreadable is not down") {
  const std::string garbled = "msgpack decode error [pos 12]: invalid length";
  expect_answer({append_fails(0, "gremlins")}, {"Unexplained: 1 error"});
  expect_answer({append_fails(0, garbled), append_fails(20, garbled)}, {"Unexplained: 2 errors", garbled},
                {"reach"});
  expect_answer({append_fails(0, "dial tcp 10.0.0.2:8300: connect: connection refused"),
                 append_fails(10, garbled), append_fails(50, garbled)},
                {"Unexplained: 2 errors"}, {"from 10:00:00 on"});
  expect_answer({append_fails(0, "msgpack decode error [pos 0]: EOF")}, {"connection was closed"});
}

TEST_CASE("a peer that accepts connections is not unreachable") {
  for (const char* error :
       {"EOF", "net/http: TLS handshake timeout", "read tcp 10.0.0.1:50000->10.0.0.2:2380: i/o timeout"}) {
    expect_answer(probes_fail(error), {"to bb22 were made"}, {"unreachable", "firewall"});
    expect_answer({probes_fail(error)[0]}, {"connected to bb22"}, {"cannot reach", "firewall"});
  }
  expect_answer(probes_fail("dial tcp 10.0.0.2:2380: i/o timeout"), {"unreachable"});
  const std::string snapshot =
      " [ERR] raft: Failed to send snapshot to {Nonvoter b 10.0.0.2:8300}: "
      "read tcp 10.0.0.1:50000->10.0.0.2:8300: i/o timeout";
  expect_answer({"2026/03/01 10:00:06" + snapshot, "2026/03/01 10:00:16" + snapshot}, {"does not complete"},
                {"unreachable"});
  expect_answer(
      {R"([2026/03/01 10:00:00.123 +00:00] [ERROR] [raft_client.rs:516] ["connection aborted"] [addr=10.0.0.2:20160] )"
       R"([receiver_err="Socket closed"])"},
      {"connected to the store", "\nat least 1 member: TiKV; 2026-03-01"}, {"cannot reach"});
}

TEST_CASE("codes tell errors apart, and random names do not") {
  for (const std::string before :
       {"failed: status=", "failed with errno ", "(os error ", "exitCode: ", "HTTP "}) {
    CAPTURE(before);
    EXPECT(logs::template_of(before + "11") != logs::template_of(before + "28"));
  }
  EXPECT(logs::template_of("status=Throttled") != logs::template_of("status=KeyDisabled"));
  EXPECT(logs::template_of("[BvB3cxyA - meta] lost") == logs::template_of("[yrzKKRBu - meta] lost"));
}

TEST_CASE("a message keeps its brackets, and the reason in its next line") {
  expect_answer({"[2026-03-01T10:00:00,123][ERROR][o.e.Node ] [es01] gear stuck"}, {"[es01] gear stuck"});
  const std::string panic = "thread 'main' panicked at src/store.rs:10:5:";
  expect_answer({panic, "gear stuck"}, {panic + " gear stuck"});
  expect_answer({"2026-03-01T10:00:00.1Z  INFO app: up", panic, "gear stuck"}, {panic + " gear stuck"});
}

TEST_CASE("one message with many names does not push out another error") {
  LogLines lines;
  for (std::size_t i = 0; i < logs::TemplateTable::kMaxPerLevel + 10; ++i) {
    lines.emplace_back("2026-03-01 10:00:00 ERROR no stream s");
    for (std::size_t rest = i; rest > 0; rest /= 20) lines.back() += static_cast<char>('g' + rest % 20);
  }
  lines.insert(lines.end(), 2, "2026-03-01 10:00:20 ERROR checksum mismatch");
  expect_answer(lines, {"checksum mismatch"});
}

TEST_CASE("a follower that misses its leader rules out \"no trouble\", and has not led") {
  for (const std::string event : {"lost_leader", "timed_out", "pre_candidate", "candidate"}) {
    LogLines lines = logs::first_election("a");
    lines.push_back(logs::at(9, "b", R"("event":")" + event + '"'));
    lines.push_back(logs::at(60, "c", R"("event":"received")"));
    expect_answer(lines, {"a leads, but b missed the leader", "1 leader term"}, {"no trouble"});
  }
}

TEST_CASE("a server of Consul that loses the lead has led, also in exported events") {
  const logs::Account account =
      logs::account_of({logs::time_at(0) + " [INFO]  agent.server: cluster leadership lost"});
  REQUIRE(account.chronicle.leader_terms.size() == 1);
  EXPECT(logs::account_of({to_ndjson(account.history, account.history.events()[0])})
             .chronicle.leader_terms.size() == 1);
}

TEST_CASE("no start, time or certificate is invented") {
  expect_answer(
      {"==> Starting Consul agent...",
       "==> Error starting agent: Failed to start Consul server: Failed to start Raft: gear stuck",
       "bootstrap_expect > 0: expecting 3 servers"},
      {"cannot start"}, {"restarts", "0 ms"});
  expect_answer({etcd_leads(), "fatal error: stack overflow"}, {"~10:00:00.000  aa11 no longer leads"});
  expect_answer(probes_fail("remote error: tls: protocol version not supported"), {"no protocol version"},
                {"certificate", "unreachable"});
  expect_answer(probes_fail("remote error: tls: internal error"), {"do not say why"},
                {"other's certificate"});
}

TEST_CASE("a refused connection at the end of a log is not put down to a pause") {
  expect_answer({logs::etcd(0, "raft.node: bb22 elected leader aa11 at term 2"),
                 logs::etcd(45, "lost the TCP streaming connection with peer aa11 (stream Message reader)"),
                 logs::etcd(45.1, "failed to dial aa11 on stream Message (connect: connection refused)"),
                 logs::etcd(46.1, "raft.node: bb22 lost leader aa11 at term 3"),
                 logs::etcd(46.11, "raft.node: bb22 elected leader cc33 at term 3")},
                {"aa11 refused a connection from bb22"}, {"a pause"});
}

TEST_CASE("a member that refuses a vote is not taken for one that is refused") {
  const auto after_refusal = [](const std::string& by, const std::string& of) {
    return LogLines{logs::etcd(0.5, by + " [logterm: 8, index: 120, vote: 0] ignored MsgVote from " + of +
                                        " [logterm: 8, index: 97] at term 8: lease is not expired"),
                    logs::etcd(0.9, "aa11 is starting a new election at term 8"),
                    logs::etcd(0.9, "aa11 became candidate at term 9")};
  };
  expect_answer(after_refusal("aa11", "bb22"), {"cause unknown"}, {"They reject its vote requests"});
  expect_answer(after_refusal("bb22", "aa11"), {"They reject its vote requests"});
}

TEST_CASE("a candidate with an older log or a much higher term is not taken for a successor") {
  LogLines lines = {
      logs::etcd(0, "raft.node: aa11 elected leader cc33 at term 3"),
      logs::etcd(3, "aa11 [term: 3] received a MsgVote message with higher term from bb22 [term: 6]"),
      logs::etcd(3, "aa11 became follower at term 6"),
      logs::etcd(3,
                 "aa11 [logterm: 3, index: 950, vote: 0] rejected MsgVote from bb22 "
                 "[logterm: 3, index: 200] at term 6"),
      logs::etcd(3, "raft.node: aa11 lost leader cc33 at term 6")};
  expect_answer(lines, {"aa11 lost its leader cc33, because bb22 asked for votes", "older log"},
                {"transfer"});
  lines.erase(lines.begin() + 3);
  expect_answer(lines, {"from term 3 to term 6 on a message from bb22"}, {"transfer"});
}

TEST_CASE("different messages of one row are counted apart") {
  LogLines lines;
  for (const std::string next : {"74", "73"}) {
    const std::string prefix = "2026/03/01 10:00:00 [WARN] raft: ";
    lines.push_back(prefix + "Previous log term mis-match: ours: 1 remote: 3");
    lines.push_back(prefix + "AppendEntries to 10.0.0.1:8300 rejected, sending older logs (next: ");
    lines.back() += next + ')';
  }
  expect_answer(lines, {"mis-match", "(next: 74)"}, {"4 times", "(next: 73)"});
}

TEST_CASE("an error in a reply is not blamed on the machine that logs it") {
  const auto call_fails = [](const std::string& error) {
    return warns(0, "agent.client: RPC failed to server: server=10.0.0.2:8300 error=\"" + error + '"');
  };
  const std::string full = "write /data/x: no space left on device";
  expect_answer({call_fails("rpc error making call: " + full)}, {"the server that handled it has no space"},
                {"certain"});
  expect_answer({warns(0, R"(raft: failed to send snapshot to: peer="{Voter b 10.0.0.2:8300}" error=")" +
                              full + '"')},
                {"b has no space left"}, {"certain"});
  for (const std::string error : {"input/output error", "read-only file system", "too many open files",
                                  "cannot allocate memory", "checksum error"}) {
    expect_answer({call_fails("rpc error making call: " + error)}, {"on which machine"}, {"certain"});
    expect_answer({append_fails(0, error)}, {"to b failed", "on which machine"}, {"certain"});
  }
  const std::string dial = "rpc error getting client: dial tcp 10.0.0.2:8300: socket: too many open files";
  expect_answer({call_fails(dial)}, {"This member ran out of file descriptors"});
  expect_answer({call_fails("rpc error making call: " + dial)}, {"on which machine"});
}

TEST_CASE("a leader's name and its address are one member, unless a line tells them apart") {
  LogLines lines = {
      warns(1, "agent.server: New leader elected: payload=beta"),
      warns(8, "raft: heartbeat timeout reached, starting election: last-leader=10.0.0.2:8300"),
      warns(9, R"(raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]")")};
  expect_answer(lines, {"although beta led", "2 members", "2 leader terms"}, {"moved from"});
  lines.insert(lines.begin(), warns(0, "serf: EventMemberJoin: beta 10.0.0.3"));
  expect_answer(lines, {"3 leader terms"}, {"10.0.0.2:8300 leads when these logs begin"});
}

TEST_CASE("a leader that a follower names much later need not have led when the logs begin") {
  expect_answer({"2026-03-01T10:00:00.000Z [INFO]  raft: entering follower state: leader=",
                 "2026-03-01T10:28:00.000Z [WARN]  raft: heartbeat timeout reached, starting election: "
                 "last-leader=10.0.0.2:8300"},
                {"since when these logs do not say"}, {"when these logs begin"});
}

TEST_CASE("silence is not taken for late replies") {
  expect_answer({warns(10, "raft: failed to contact: server-id=b time=500ms"),
                 warns(10, "raft: failed to contact quorum of nodes, stepping down"),
                 warns(10, R"(raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]")"),
                 warns(13, "raft: Election timeout reached, restarting election")},
                {"from 10:00:09", "no reply from b for 500 ms", "running and reachable"}, {"ms late"});
}

TEST_CASE("a node that gets entries or a snapshot has joined") {
  for (const char* line : {"storage.raft: failed to get previous log: previous-index=90 last-index=1",
                           "storage.raft: copied to local snapshot: bytes=4096"})
    expect_answer({warns(0, line), warns(30, "core: security barrier not initialized")},
                  {"receives data from a leader"}, {"not joined"});
}

TEST_CASE("a TLS alert tells whose certificate was rejected, and the advice fits the listener") {
  const std::string alert = "remote error: tls: bad certificate";
  expect_answer(probes_fail(alert), {"bb22 rejects the certificate of this member"}, {" --cert-file"});
  const std::string prefix = "2026-03-01 10:00:00.250113 I | embed: ";
  expect_answer({prefix + R"(rejected connection from "10.0.0.2:40000" (error ")" + alert + "\")"},
                {"the other side rejects", "--peer-cert-file", " --cert-file"});
  expect_answer({prefix + "Failed to dial 10.0.0.1:2379: connection error: desc = \"transport: " + alert},
                {" --cert-file"}, {"--peer-cert-file"});
}

TEST_CASE("an earlier silence is not the evidence of an outage") {
  expect_answer(
      {warns(10, "raft: rejecting vote request since we have a leader: from=b leader=10.0.0.1:8300"),
       warns(11, "raft: failed to contact: server-id=b time=5.25s"),
       warns(15, "raft: failed to contact: server-id=b time=2.5s"), append_fails(18, "i/o timeout")},
      {"from 10:00:12", "earlier silence was reported at 10:00:11"}, {"ndjson:2  "});
}

TEST_CASE("a member that was added again need not join, and no member is counted twice") {
  expect_answer(
      {warns(0, "raft: rejecting vote request since node is not in configuration: from=10.0.0.2:8300"),
       warns(1,
             "raft: updating configuration: servers=\"[{Suffrage:Voter ID:a Address:10.0.0.1:8300} "
             "{Suffrage:Nonvoter ID:b Address:10.0.0.2:8300}]\"")},
      {"was added afterwards", "2 members"}, {"join"});
}

TEST_CASE("one of two pasted logs is named by its line") {
  expect_answer(
      {"log from leader", "2026-03-01 10:00:00.100000 N | etcdserver: removed member bb22 from cluster ff",
       "2026-03-01 10:00:00.900000 N | etcdserver: removed member cc33 from cluster ff",
       "Log from removed member:",
       "2026-03-01 10:00:00.200000 E | etcdserver: the member has been permanently removed from the cluster"},
      {"The writer of line 5"}, {"This member"});
}

TEST_CASE("a leader that still sends in its old term did not hand over") {
  expect_answer(
      {logs::etcd(0, "raft.node: aa11 elected leader cc33 at term 2"),
       logs::etcd(9, "raft.node: aa11 elected leader bb22 at term 3"),
       logs::etcd(11, "aa11 [term: 3] ignored a MsgHeartbeat message with lower term from cc33 [term: 2]")},
      {"still arrived 2 s later", "ignored a MsgHeartbeat"}, {"transfer"});
}

TEST_CASE("advice names a wildcard address, and no error that the line lacks") {
  expect_answer({append_fails(0, "dial tcp 10.0.0.2:8300: connect: no route to host"),
                 warns(5, R"(raft: entering leader state: leader="Node at [::]:8300 [Leader]")")},
                {"calls itself [::]:8300"});
  expect_answer({warns(0, "raft: InstallSnapshot to {Voter b 10.0.0.2:8300} rejected")},
                {"logs of both sides"}, {"the error"});
}

TEST_CASE("an excerpt that begins with a transfer shows who led") {
  const std::string begins = logs::etcd(0, "aa11 [term 2] starts to transfer leadership to bb22");
  expect_answer({begins, logs::etcd(0.1, "aa11 became follower at term 3"),
                 logs::etcd(0.2, "raft.node: aa11 elected leader bb22 at term 3")},
                {"aa11 transfers leadership to bb22", "bb22 leads, and"}, {"do not say why"});
  expect_answer({logs::etcd(0, "bb22 [term 2] received MsgTimeoutNow from aa11 and starts an election"),
                 logs::etcd(0.1, "bb22 became candidate at term 3")},
                {"aa11 began a leadership transfer to bb22"}, {"does not win."});
}

TEST_CASE("a transfer that failed does not explain a later fall") {
  expect_answer(
      {etcd_leads(), logs::etcd(5, "aa11 [term 2] starts to transfer leadership to bb22"),
       logs::etcd(50, "aa11 [term: 2] received a MsgAppResp message with higher term from cc33 [term: 9]")},
      {"cc33 had a higher term"}, {"transfers leadership"});
}

TEST_CASE("the timeout of a server that leaves is not the fall of its leader") {
  expect_answer(
      {logs::time_at(0) + " [INFO]  agent.server: server starting leave",
       warns(12, "raft: heartbeat timeout reached, starting election: last-leader=10.0.0.2:8300")},
      {"leaving the cluster"}, {"No writes", "no longer leads"});
}

TEST_CASE("a member with a masked address neither deposes nor refuses itself") {
  expect_answer({warns(0, "raft: Rejecting vote request from x.x:8300 since we have a leader: x.x:8300"),
                 warns(1, "raft: peer x.x:8300 has newer term, stopping replication"),
                 warns(1, "raft: Node at x.x:8300 [Follower] entering Follower state")},
                {"cause unknown"}, {"deposed", "has told it", "still follows"});
}

TEST_CASE("the reason for stepping down counts even if its line comes second") {
  expect_answer({warns(0, "nomad: cluster leadership lost"),
                 warns(0, "raft: Failed to contact quorum of nodes, stepping down")},
                {"did not hear from a majority"}, {"do not say why"});
}

TEST_CASE("a broker's failure is not that of the controller in the line before") {
  expect_answer(
      {"[2026-03-01 10:00:00,250] INFO [RaftManager id=1] Become candidate due to fetch timeout",
       "[2026-03-01 10:00:05,250] ERROR [BrokerServer id=7] Received a fatal error while waiting for the "
       "controller to acknowledge that we are caught up"},
      {"node 7 cannot start"}, {"node 1 cannot start"});
}

TEST_CASE("a voter whose term keeps rising has seen trouble") {
  expect_answer(
      {logs::etcd(0, "aa11 [term: 5] received a MsgVote message with higher term from bb22 [term: 6]"),
       logs::etcd(0, "aa11 [term: 6] received a MsgVote message with higher term from bb22 [term: 7]"),
       logs::etcd(0,
                  "aa11 [term: 7] received a MsgHeartbeat message with higher term from cc33 [term: 90]"),
       logs::etcd(0, "raft.node: aa11 elected leader cc33 at term 90")},
      {"saw the term rise several times"}, {"no trouble"});
}

TEST_CASE("a leader that steps down after its last complaint has not stayed") {
  const std::string leads = warns(1, "raft: Node at 10.0.0.1:8300 [Leader] entering Leader state");
  const std::string refused = append_fails(40, "dial tcp 10.0.0.2:8300: connect: connection refused");
  const std::string falls = warns(42, "raft: failed to contact quorum of nodes, stepping down");
  expect_answer({leads, refused, falls}, {"stepped down"}, {"the leader stayed"});
  expect_answer(
      {warns(
           0,
           R"(raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:10.0.0.1:8300} )"
           R"({Suffrage:Voter ID:b Address:10.0.0.2:8300}]")"),
       leads, refused, falls},
      {"b was down or unreachable, which left the leader a without a majority"}, {"the leader stayed"});
}

TEST_CASE("the error of one peer is not given for all") {
  const std::string fails = "raft: Failed to make RequestVote RPC to ";
  expect_answer({warns(0, "raft: Election timeout reached, restarting election"),
                 warns(0, "raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state"),
                 warns(1, fails + "10.0.0.2:8300: dial tcp 10.0.0.2:8300: connection refused"),
                 warns(3, fails + "10.0.0.3:8300: dial tcp 10.0.0.3:8300: no route to host")},
                {"cannot reach 10.0.0.2:8300 and 10.0.0.3:8300"}, {"(connection refused)", "(no route)"});
}

TEST_CASE("the slow disk of a follower does not explain another's election") {
  expect_answer({"2026-03-01 10:00:00.000000 I | raft: raft.node: aa11 elected leader bb22 at term 5",
                 "2026-03-01 10:00:57.000000 W | wal: sync duration of 1.2s, expected less than 1s",
                 "2026-03-01 10:01:01.000000 I | raft: aa11 [term: 5] received a MsgVote message "
                 "with higher term from cc33 [term: 6]",
                 "2026-03-01 10:01:01.100000 I | raft: raft.node: aa11 elected leader cc33 at term 6"},
                {"do not say why", "took 1.2 s for one sync"}, {"then lost leadership"});
}

TEST_CASE("a cluster that was called can lack a leader while the caller has one") {
  expect_answer({warns(0, "raft: Node at 10.0.0.1:8300 [Leader] entering Leader state"),
                 warns(30,
                       "agent.server.rpc: RPC failed to server in DC: datacenter=dc2 "
                       R"(error="rpc error making call: No cluster leader")")},
                {"the datacenter dc2 reported no leader"}, {"No writes"});
}

TEST_CASE("a failed connection without a reason is not denied") {
  expect_answer(
      {"[2026-03-01 10:00:00,000] INFO [RaftManager id=1] Completed transition to FollowerState("
       "fetchTimeoutMs=2000, epoch=5, leaderId=2, voters=[1, 2, 3])",
       "[2026-03-01 10:01:00,000] WARN [RaftManager id=1] Connection to node 2 (n2/10.0.0.2:9093) "
       "could not be established.",
       "[2026-03-01 10:01:02,000] INFO [RaftManager id=1] Become candidate due to fetch timeout",
       "[2026-03-01 10:01:02,100] INFO [RaftManager id=1] Completed transition to Leader("
       "localId=1, epoch=6, epochStartOffset=10)"},
      {"node 1 reported trouble reaching node 2"});
}

TEST_CASE("a third member that deposes the leader during a transfer is not its successor") {
  const std::string begins = logs::etcd(5, "aa11 [term 2] starts to transfer leadership to bb22");
  const auto hears = [](const std::string& type, const char* term) {
    return logs::etcd(5.5, "aa11 [term: 2] received a " + type +
                               " message with higher term from cc33 [term: " + term + ']');
  };
  expect_answer({etcd_leads(), begins, hears("MsgAppResp", "9")}, {"cc33 had a higher term"},
                {"transfers leadership"});
  expect_answer({etcd_leads(), begins, hears("MsgHeartbeat", "3")}, {"only from its winner"},
                {"transfers leadership"});
  expect_answer({etcd_leads(), begins, hears("MsgAppResp", "3")}, {"aa11 transfers leadership to bb22"});
}

TEST_CASE("the sender of a heartbeat has won its election") {
  expect_answer(
      {etcd_leads(),
       logs::etcd(50,
                  "aa11 [term: 2] received a MsgHeartbeat message with higher term from bb22 [term: 7]")},
      {"only from its winner"}, {"without winning", "healthy"});
}

TEST_CASE("refused candidacies and a deposed controller are trouble") {
  const std::string refuses =
      "raft: rejecting vote request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.2:8300";
  expect_answer({warns(0, refuses), warns(7, refuses), warns(15, refuses)},
                {"10.0.0.3:8300 hears no leader"});
  expect_answer(
      {"[2026-03-01 10:01:00,000] INFO [RaftManager id=1] Completed transition to Unattached(epoch=9, "
       "voters=[1, 2, 3], electionTimeoutMs=1500) from Leader(localId=1, epoch=5)",
       "[2026-03-01 10:01:01,500] INFO [RaftManager id=1] Completed transition to FollowerState("
       "fetchTimeoutMs=2000, epoch=10, leaderId=2, voters=[1, 2, 3])"},
      {"moved from node 1 to node 2"}, {"no trouble"});
}

TEST_CASE("a member that granted its vote is not among those that gave none") {
  expect_answer({logs::etcd(0, "aa11 is starting a new election at term 5"),
                 logs::etcd(0, "aa11 became candidate at term 6"),
                 logs::etcd(0, "aa11 [logterm: 5, index: 90] sent MsgVote request to bb22 at term 6"),
                 logs::etcd(0, "aa11 [logterm: 5, index: 90] sent MsgVote request to cc33 at term 6"),
                 logs::etcd(0, "aa11 [logterm: 5, index: 90] sent MsgVote request to dd44 at term 6"),
                 logs::etcd(0.1, "aa11 received MsgVoteResp from bb22 at term 6"),
                 logs::etcd(2, "aa11 became candidate at term 7")},
                {"why cc33 and dd44 gave no vote"});
}

TEST_CASE("a member whose log or candidate shows its answer to a vote request is not silent") {
  const auto election_with = [](const LogLines& answers) {
    LogLines lines{logs::etcd(0, "aa11 is starting a new election at term 5"),
                   logs::etcd(0, "aa11 became candidate at term 6"),
                   logs::etcd(0, "aa11 [logterm: 5, index: 90] sent MsgVote request to bb22 at term 6"),
                   logs::etcd(0, "aa11 [logterm: 5, index: 90] sent MsgVote request to cc33 at term 6"),
                   logs::etcd(0.05, "bb22 became follower at term 6")};
    for (const std::string& answer : answers) lines.push_back(logs::etcd(0.1, answer));
    return lines;
  };
  const std::string from = " from aa11 [logterm: 5, index: 90] at term 6";
  const std::string is_ahead = " [logterm: 5, index: 99, vote: 0] rejected MsgVote" + from;
  expect_answer(
      election_with({"bb22" + is_ahead}),
      {"bb22 rejected a vote request of aa11, whose log was behind. No line says why cc33 gave no vote.",
       "Check that cc33 runs"},
      {"firewalls"});
  expect_answer(election_with({"bb22" + is_ahead, "cc33" + is_ahead}),
                {"bb22 and cc33 rejected a vote request"}, {"No line says why", "firewalls"});
  expect_answer(election_with({"bb22 [logterm: 5, index: 90, vote: cc33] rejected MsgVote" + from}),
                {"bb22 rejected a vote request. No line says why cc33 gave"}, {"behind"});
  expect_answer(election_with({"aa11 received MsgVoteResp rejection from cc33 at term 6"}),
                {"cc33 rejected a vote request. No line says why bb22 gave"});
  expect_answer(
      election_with({"bb22 [logterm: 5, index: 90, vote: 0] cast MsgVote for aa11 [logterm: 5, index: 90] "
                     "at term 6"}),
      {"No line says why cc33 gave"});
}

TEST_CASE("writes stop when a slow sync begins, if an election follows within two timeouts") {
  const auto election_at = [](const std::string& seconds) {
    const std::string time = "2026-03-01 10:00:" + seconds + " I | raft: aa11 ";
    return LogLines{"2026-03-01 10:00:20.000000 W | wal: sync duration of 10s, expected less than 1s",
                    time + "is starting a new election at term 5", time + "became candidate at term 6"};
  };
  for (const char* seconds : {"20.300000", "21.600000", "21.990000"})
    expect_answer(election_at(seconds), {"from 10:00:10 on"});
  expect_answer(election_at("25.000000"), {"from 10:00:25 on"});
}

TEST_CASE("the alarm CORRUPT blames no member, and its member 0 is none") {
  const auto alarm = [](const std::string& from) {
    return logs::etcd(20, "alarm raised", R"(,"alarm":"CORRUPT","from":")" + from + '"');
  };
  expect_answer({etcd_leads(), alarm("bb22")}, {"does not prove", "It names bb22"}, {"of bb22 is corrupt"});
  expect_answer({etcd_leads(), alarm("0")}, {"does not prove", "1 member"}, {"It names"});
}

TEST_CASE("a fatal line is told as what it shows, and no more") {
  expect_answer(
      {"F260301 10:00:00.250113 83 server/server.go:253  [n?] clock synchronization error: this node is "
       "more than 1s away from at least half of the known nodes (0 of 1 are within the offset)"},
      {"ended itself, because its clock is more than 1 s away"}, {"warning"});
  expect_answer(
      {"F260301 10:00:00.250113 83 util/log/clog.go:12  disk stall detected: unable to sync log files "
       "within 30s"},
      {"ended itself", "hung on its disk for 30 s"}, {"compaction"});
  expect_answer(
      {R"([2026/03/01 10:00:00.521 +08:00] [FATAL] [lib.rs:465] ["Corruption: file seqno out of range"])"},
      {"again with the same data"}, {"(certain)", "replaced"});
}

TEST_CASE("a node's liveness and disk belong to no range") {
  const auto line = [](const std::string& tags, const std::string& message) {
    return "W200314 19:02:21.981885 1459 storage/node_liveness.go:523  [n4," + tags + "] " + message;
  };
  const std::string slow = line("hb", "slow heartbeat took 4.5s");
  expect_answer({slow, line("s4,r73/2:/Table/55", "slow heartbeat took 5s"),
                 line("s4,r74/2:/Table/56", "slow heartbeat took 12.1s")},
                {"The liveness heartbeats of node 4 were slow or failed (up to 12.1 s)"}, {"In range"});
  expect_answer({slow, line("s4,r73/2:/Table/55", "have been waiting 1m0s for proposing command")},
                {"The liveness heartbeats of node 4"});
  // Without its range, the id of a replica would be taken for that of a node.
  expect_answer({slow, line("s4,r73/2:/Table/55", "2 became follower at term 6")}, {},
                {"The liveness heartbeats of 2"});
}

TEST_CASE("a line with only syslog's time takes the clock of the program") {
  const std::string prefix = "Mar 14 07:23:12 k1 kafka[4188]: ";
  const std::string fatal =
      "[2025-03-14 04:23:12,167] ERROR Encountered fatal fault: Error loading metadata log record from offset 8";
  const std::string exception = "java.lang.IllegalStateException: Tried to change broker 3";
  const std::string quoted = "from offset 8 | " + exception;
  expect_answer({prefix + fatal, prefix + exception}, {quoted}, {"07:23", "3 h", "Unexplained"});
  expect_answer({fatal, exception}, {quoted});
  expect_answer({"Mar 14 07:23:11 k1 systemd[1]: Starting Kafka", prefix + fatal,
                 "Mar 14 07:23:13 k1 systemd[1]: error: the unit has failed"},
                {"at 04:23:13"}, {"07:23", "3 h"});
}

TEST_CASE("the time without writes begins with a slow sync, and not with the warning at its end") {
  const auto of_a = [](double s, const std::string& rest) {
    return logs::at(s, "a", R"("event":)" + rest);
  };
  const std::string leads = of_a(1, R"("leader","term":1)");
  const std::string sync = of_a(20, R"("slow_sync","duration":"5s")");
  const std::string leads_again = of_a(23, R"("leader","term":2)");
  for (const LogLines& lines : {LogLines{leads, sync, of_a(21.5, R"("no_quorum","term":1)"), leads_again},
                                LogLines{leads, of_a(12, R"("slow_sync","duration":"6s")"), sync,
                                         of_a(20.1, R"("no_quorum","term":1)"), leads_again},
                                LogLines{sync, of_a(20.5, R"("no_leader")"), of_a(23, R"("no_leader")")}}) {
    CAPTURE(answer_to(lines));
    const logs::Account account = logs::account_of(lines);
    REQUIRE_FALSE(account.diagnosis.findings.empty());
    const std::optional<logs::Fact>& gap = account.diagnosis.findings.front().no_writes;
    EXPECT(gap.value_or(logs::Fact()).amount_us == 8 * logs::kSecondUs);
  }
}
