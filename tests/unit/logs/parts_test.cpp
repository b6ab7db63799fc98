// Incomplete logs: only one of three members, a late beginning, files that differ only in their folder.

#include <algorithm>

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::account_of;
using logs::at;

namespace {

// c's log alone: a leads.
std::vector<std::string> begin_of_c() {
  return {at(0, "c", R"("event":"started","election_timeout":"1s","pre_vote":false)"),
          at(0.1, "c", R"("event":"configuration","voters":["a","b","c"])"),
          at(1, "c", R"("event":"follows","leader":"a","term":1)")};
}

std::string name(const logs::Account& account, std::uint32_t member) {
  return account.history.member(member).name;
}

}  // namespace

TEST_CASE("a member that is asked to take over has not deposed the leader") {
  std::vector<std::string> lines = begin_of_c();
  lines.push_back(at(20, "c", R"("event":"transfer_asked","from":"a","term":1)"));
  lines.push_back(at(20.001, "c", R"("event":"candidate","term":2)"));
  lines.push_back(at(20.004, "c", R"("event":"leader","term":2)"));
  const logs::Account account = account_of(lines);
  REQUIRE(account.chronicle.leader_terms.size() == 2);
  EXPECT(account.chronicle.leader_terms[0].ending == logs::Ending::HandedOver);
  EXPECT(account.diagnosis.healthy);
}

TEST_CASE("if only other logs can explain a change of leader, the report asks for them") {
  std::vector<std::string> lines = begin_of_c();
  lines.push_back(at(20, "c", R"("event":"follows","leader":"b","term":2)"));
  const logs::Account account = account_of(lines);
  REQUIRE(account.diagnosis.findings.size() == 1);
  const logs::Finding& finding = account.diagnosis.findings[0];
  EXPECT(finding.what == "Leadership moved from a to b, and these logs do not say why.");
  EXPECT(finding.remedy.contains("Add the logs of a and b"));
}

TEST_CASE("the log of a member that returned with a higher term shows what it did") {
  std::vector<std::string> lines = begin_of_c();
  for (int i = 0; i < 4; ++i) {
    const std::string term = std::to_string(i + 1);
    lines.push_back(at(21 + 2 * i, "c", R"("event":"timed_out","term":)" + term));
    lines.push_back(at(21 + 2 * i, "c", R"("event":"candidate","term":)" + std::to_string(i + 2)));
  }
  for (const char* peer : {"a", "b"}) {
    lines.push_back(
        at(25, "c", std::string(R"("event":"peer_down","peer":")") + peer + R"(","reason":"timeout")"));
    lines.push_back(at(29, "c", std::string(R"("event":"peer_up","peer":")") + peer + '"'));
  }
  lines.push_back(at(32, "c", R"("event":"follows","leader":"b","term":6)"));
  std::ranges::sort(lines);
  const logs::Account account = account_of(lines);
  REQUIRE(!account.diagnosis.findings.empty());
  const logs::Finding& finding = account.diagnosis.findings[0];
  EXPECT(finding.cause == "returner");
  REQUIRE(finding.members.size() == 1);
  EXPECT(name(account, finding.members[0]) == "c");
  EXPECT(finding.sureness == logs::Sureness::Likely);
}

TEST_CASE("a leader's death is found even if its own log begins with its return") {
  std::vector<std::string> lines;
  for (const char* member : {"a", "b"}) {
    lines.push_back(at(9, member, R"("event":"slow_apply","duration":"200ms")"));
    lines.push_back(at(10, member, R"("event":"peer_down","peer":"c","reason":"closed")"));
  }
  lines.push_back(at(11.5, "a", R"("event":"timed_out","term":1)"));
  lines.push_back(at(11.5, "a", R"("event":"candidate","term":2)"));
  lines.push_back(at(11.5, "a", R"("event":"lost_leader","leader":"c","term":2)"));
  lines.push_back(at(11.6, "a", R"("event":"leader","term":2)"));
  lines.push_back(at(15, "c", R"("event":"started")"));
  lines.push_back(at(15.1, "c", R"("event":"follows","leader":"a","term":2)"));
  for (const char* member : {"a", "b"})
    lines.push_back(at(15.2, member, R"("event":"peer_up","peer":"c")"));
  lines.push_back(at(30, "a", R"("event":"slow_apply","duration":"200ms")"));
  const logs::Account account = account_of(lines);
  REQUIRE(!account.diagnosis.findings.empty());
  EXPECT(account.diagnosis.findings[0].cause == "leader_died");
  EXPECT(name(account, account.diagnosis.findings[0].members[0]) == "c");
  const auto starts = std::ranges::count_if(

      account.story, [](const logs::Sentence& sentence) { return sentence.what.contains("c restarts"); });
  EXPECT(starts == 1);
}

TEST_CASE("a leader elected before the logs begin is recognised") {
  const logs::Account quiet = account_of({at(9, "a", R"("event":"peer_up","peer":"b")")});
  EXPECT(quiet.diagnosis.summary == "These lines show neither a leader nor a cause of trouble.");
  const logs::Account told = account_of({at(9, "a", R"("event":"slow_apply","duration":"200ms")"),
                                         at(10, "c", R"("event":"started")"),
                                         at(11, "c", R"("event":"follows","leader":"a","term":2)"),
                                         at(20, "a", R"("event":"slow_apply","duration":"200ms")")});
  REQUIRE(told.chronicle.leader_terms.size() == 1);
  EXPECT(told.chronicle.leader_terms[0].before);
  EXPECT(told.chronicle.leader_terms[0].ending == logs::Ending::GoesOn);
}

TEST_CASE("a leader whose log breaks off has stopped, even if only one other member complains") {
  const std::string raft = "Z [INFO]  storage.raft: ";
  const auto line = [&](const char* who, const char* time, const std::string& what) {
    return std::string(who) + " | 2026-03-01T10:" + time + raft + what;
  };
  const std::string follows = "entering follower state: leader-address=v0:8201 leader-id=v0";
  const logs::Account account = account_of(
      {line("v0", "00:00.000",
            "initial configuration: index=1 servers=\"[{Suffrage:Voter ID:v0 Address:v0:8201} "
            "{Suffrage:Voter ID:v1 Address:v1:8201} {Suffrage:Voter ID:v2 Address:v2:8201}]\""),
       line("v0", "00:01.000", "entering leader state: leader=\"Node at v0:8201 [Leader]\""),
       line("v1", "00:01.100", follows + " follower=\"Node at v1:8201 [Follower]\""),
       line("v2", "00:01.100", follows + " follower=\"Node at v2:8201 [Follower]\""),
       line("v2", "01:07.000",
            "heartbeat timeout reached, starting election: last-leader-addr=v0:8201 last-leader-id=v0"),
       line("v2", "01:07.010", "entering candidate state: node=\"Node at v2:8201 [Candidate]\" term=3"),
       line("v2", "01:07.020",
            "failed to make requestVote RPC: target=\"{Voter v0 v0:8201}\" error=\"dial tcp "
            "10.0.0.1:8201: connect: connection refused\" term=3"),
       line("v2", "01:07.100", "entering leader state: leader=\"Node at v2:8201 [Leader]\""),
       line(
           "v1", "01:07.200",
           "entering follower state: follower=\"Node at v1:8201 [Follower]\" leader-address=v2:8201 leader-id=v2"),
       line("v2", "01:30.000",
            "failed to heartbeat to: peer=v0:8201 error=\"dial tcp: connection refused\"")});
  REQUIRE(!account.diagnosis.findings.empty());
  const logs::Finding& finding = account.diagnosis.findings[0];
  EXPECT(finding.cause == "leader_died");
  // A follower stands for election after a timeout, so the leader ended that much earlier.
  REQUIRE(finding.no_writes.has_value());
  EXPECT(finding.no_writes->amount_us > 5'000'000);
}

TEST_CASE("logs of two programs belong to two clusters") {
  const std::vector<std::string> lines = {
      "a | 2026-03-01 10:00:00.000001 I | raft: aa11 became leader at term 2",
      "b | 2026-03-01 10:00:01.000001 I | raft: bb22 became follower at term 2",
      "v | 2026-03-01T10:00:02.000Z [INFO]  storage.raft: entering leader state: leader=\"Node at v0:8201 [Leader]\""};
  const logs::Account etcd(logs::read_lines(lines));
  EXPECT(etcd.history.groups() == 2);
  EXPECT(etcd.history.members().size() == 2);
  const logs::Account vault(logs::read_lines(lines), "hashicorp");
  REQUIRE(vault.chronicle.leader_terms.size() == 1);
  EXPECT(name(vault, vault.chronicle.leader_terms[0].member) == "v0:8201");
}

TEST_CASE("two etcd clusters are separated, and a single one never is") {
  const std::string begin = "2026-03-01 10:00:00.00000";
  const auto groups = [&](const std::vector<std::string>& lines) {
    const logs::Account account(logs::read_lines(lines));
    return account.history.groups();
  };
  const auto line = [&](const char* who, const std::string& what) {
    return who + (" | " + begin + "1 I | " + what);
  };
  const std::vector<std::string> main = {
      line("a", "etcdserver: name = main0"),
      line("a", "etcdserver: starting member aa11 in cluster c1c1"),
      line("a", "raft: aa11 became leader at term 2"),
      line("b", "etcdserver: starting member aa12 in cluster c1c1"),
      line("b", "raft: aa12 became follower at term 2"),
  };
  const auto with = [&](const std::vector<std::string>& more) {
    std::vector<std::string> all = main;
    all.append_range(more);
    return all;
  };
  const std::string other = "etcdserver: starting member ee11 in cluster c2c2";
  const std::string leads = "raft: ee11 became leader at term 7";
  const std::vector<std::string> both = with({line("e", other), line("e", leads)});
  EXPECT(groups(both) == 2);
  const logs::Account account(logs::read_lines(both));
  EXPECT(account.history.members().size() == 2);
  EXPECT(account.chronicle.leader_terms.size() == 1);
  EXPECT(heading(account).contains("one of 2 Raft groups"));
  // A group can also be chosen by a member's name; unknown names are errors.
  const std::string second = name(logs::Account(logs::read_lines(both), "e"), 0);
  EXPECT(second == "ee11");
  EXPECT(logs::Account(logs::read_lines(both), "b").history.members().size() == 2);
  EXPECT(logs::Account(logs::read_lines(main), "b").history.members().size() == 2);
  EXPECT(logs::Account(logs::read_lines(both), "nobody").history.group() == logs::kNobody);
  // A cluster restored from a snapshot has new ids. It is recognised by the member's log, its name or its address.
  EXPECT(groups(with({line("a", other), line("a", leads)})) == 1);
  EXPECT(groups(with({line("e", other), line("e", leads), line("e", "etcdserver: name = main0")})) == 1);
  // One file does not show its group.
  EXPECT(groups(with({line("e", other), line("e", leads),
                      line("f", "wal: sync duration of 1.5s, expected less than 1s")})) == 1);
}

TEST_CASE("a member with only a numeric id is named after its pod, file or folder") {
  const std::string line = "2026-03-01 10:00:00.000001 I | raft: ";
  const auto names = [&](const std::vector<std::pair<std::string, std::string>>& files) {
    logs::Reader reader;
    for (const auto& [file, begin] : files) {
      reader.begin_text(file);
      reader.line(begin, 1);
      reader.end_text();
    }
    const logs::History history(reader.take());
    std::string all;
    for (const logs::Member& member : history.members()) all += member.name + ' ';
    return all;
  };
  const std::string one = "8e9e05c52164694d became follower at term 1";
  const std::string two = "91bc3c398fb3c146 became follower at term 1";
  EXPECT(names({{"n1.log", line + one}, {"n1.log.2.gz", line + one}, {"n2-20260301.log", line + two}}) ==
         "n1 n2 ");
  EXPECT(names({{"x/h1/log/etcd.log", line + one}, {"x/h2/log/etcd.log", line + two}}) == "h1 h2 ");
  EXPECT(names({{"x/etcd.log", line + one}, {"x/old/etcd.log", line + one}, {"y.log", line + two}}) ==
         "etcd y ");
  EXPECT(names({{"a.log", "[pod/etcd-0/etcd] " + line + one},
                {"b.log", "[pod/etcd-1/etcd] " + line + two}}) == "etcd-0 etcd-1 ");
  EXPECT(names({{"all.log", line + one}}) == "8e9e05c52164694d ");
}
