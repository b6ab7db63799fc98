// Identifying members, and correcting their clocks.

#include "logs/merge/history.h"

#include "cluster.h"
#include "logs/why/chronicle.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::History;

namespace {

// An election among three members, two of which have logs. The second one's clock is `ahead_s` seconds ahead.
struct Log {
  std::string name;
  std::vector<std::string> lines;
};
std::string core(int s, int ms, const std::string& message) {
  return logs::date_and_time(1'772'359'200'000'000 + s * 1'000'000LL + ms * 1000LL) +
         " I | raft: " + message;
}
std::vector<Log> election(int ahead_s) {
  return {
      {"a.log",
       {core(0, 0, "newRaft a1 [peers: [], term: 1, commit: 0]"),
        core(0, 1, "a1 switched to configuration voters=(161 178 195)"),
        core(1, 0, "a1 is starting a new election at term 1"), core(1, 1, "a1 became candidate at term 2"),
        core(1, 2, "a1 [logterm: 1, index: 3] sent MsgVote request to b2 at term 2"),
        core(1, 2, "a1 [logterm: 1, index: 3] sent MsgVote request to c3 at term 2"),
        core(1, 8, "a1 received MsgVoteResp from b2 at term 2"), core(1, 9, "a1 became leader at term 2")}},
      {"b.log",
       {core(ahead_s, 0, "newRaft b2 [peers: [], term: 1, commit: 0]"),
        core(ahead_s + 1, 4, "b2 [term: 1] received a MsgVote message with higher term from a1 [term: 2]"),
        core(ahead_s + 1, 5,
             "b2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 2"),
        core(ahead_s + 1, 12, "raft.node: b2 elected leader a1 at term 2")}}};
}

History history_of(const std::vector<Log>& all) {
  logs::Reader reader;
  for (const Log& log : all) {
    reader.begin_text(log.name);
    for (std::size_t i = 0; i < log.lines.size(); ++i) reader.line(log.lines[i], i + 1);
    reader.end_text();
  }
  return History(reader.take());
}

const logs::Member& member(const History& history, const std::string& name) {
  for (const logs::Member& one : history.members()) {
    if (one.name == name) return one;
  }
  FAIL("no member is called ", name);
  return history.members().front();
}

std::string story_of(const std::vector<std::string>& lines) {
  std::string story;
  for (const logs::Sentence& sentence : logs::account_of(lines).story)
    story += logs::time_of_day(sentence.time_us) + ' ' + sentence.what + '\n';
  return story;
}

}  // namespace

TEST_CASE("clocks and time zones are corrected by the order of Raft messages") {
  for (const int ahead_s : {0, 3, -3, 7200, -19'800}) {
    CAPTURE(ahead_s);
    const History history = history_of(election(ahead_s));
    REQUIRE(history.members().size() == 3);
    const logs::TimeUs apart_us = member(history, "b2").offset_us - member(history, "a1").offset_us;
    EXPECT(std::abs(apart_us + ahead_s * 1'000'000LL) < 5'000);
    EXPECT(std::ranges::is_sorted(history.events(),
                                  [](const auto& a, const auto& b) { return a.time_us < b.time_us; }));
    EXPECT(history.end_us() - history.begin_us() < 1'100'000);
  }
}

TEST_CASE("if two of three clocks agree, they are right") {
  std::vector<Log> logs = election(300);
  logs.push_back({"c.log", {}});
  for (const std::string& line : logs[1].lines) {
    std::string other = line;
    for (std::size_t at = other.find("b2"); at != std::string::npos; at = other.find("b2"))
      other.replace(at, 2, "c3");
    logs[2].lines.push_back(other);
  }
  const History history = history_of(logs);
  EXPECT(std::abs(member(history, "a1").offset_us - 300'000'000) < 5'000);
  EXPECT(std::abs(member(history, "b2").offset_us) < 5'000);
  EXPECT(std::abs(member(history, "c3").offset_us) < 5'000);
}

TEST_CASE("a member without a log is counted too") {
  const History history = history_of(election(0));
  EXPECT(member(history, "a1").has_log());
  EXPECT(!member(history, "c3").has_log());
}

TEST_CASE("the same file twice gives no duplicate events") {
  std::vector<Log> logs = election(0);
  const std::size_t once = history_of(logs).events().size();
  logs.push_back(logs[0]);
  logs.back().name = "copy.log";
  const History history = history_of(logs);
  EXPECT(history.events().size() == once);
  EXPECT(history.duplicates() == 8);
  EXPECT(logs::make_chronicle(history).outages.empty());
}

TEST_CASE("a copy with times in seconds gives no duplicate events either") {
  const std::vector<std::string> lines{"raft2026/03/01 10:00:01 INFO: a1 became candidate at term 2",
                                       "raft2026/03/01 10:00:01 INFO: a1 became leader at term 2"};
  const Log other{"b.log", {core(1, 200, "raft.node: b2 elected leader a1 at term 2")}};
  const History once = history_of({{"a.log", lines}, other});
  const History twice = history_of({{"a.log", lines}, {"copy.log", lines}, other});
  EXPECT(twice.events().size() == once.events().size());
}

TEST_CASE("a member that was replaced has the same name and another id") {
  const auto begin = [](const std::string& id) {
    return std::vector<std::string>{
        R"({"level":"info","ts":"2026-03-01T10:00:00Z","caller":"embed/etcd.go:1","msg":"starting an etcd server","name":"n1","initial-advertise-peer-urls":["http://10.0.0.1:2380"]})",
        R"({"level":"info","ts":"2026-03-01T10:00:01Z","caller":"raft/raft.go:1","msg":")" + id +
            R"( became follower at term 1"})"};
  };
  const History history = history_of({{"old.log", begin("aa11")}, {"new.log", begin("bb22")}});
  REQUIRE(history.members().size() == 2);
  EXPECT(member(history, "n1 (aa11)").processes.size() == 1);
  EXPECT(member(history, "n1 (bb22)").processes.size() == 1);
}

TEST_CASE("servers of hashicorp/raft are known by address, by id, and by both") {
  const std::string begin = "2026-03-01T10:00:00.5Z [INFO]  storage.raft: ";
  const History history = history_of(
      {{"v0.log",
        {begin + "initial configuration: index=1 servers=\"[{Suffrage:Voter ID:vault-0 Address:v0:8201} "
                 "{Suffrage:Voter ID:vault-1 Address:v1:8201}]\"",
         begin +
             "entering follower state: follower=\"Node at v0:8201 [Follower]\" leader-address= leader-id=",
         begin + "entering leader state: leader=\"Node at v0:8201 [Leader]\""}},
       {"v1.log",
        {begin + "entering follower state: follower=\"Node at v1:8201 [Follower]\" leader-address=v0:8201 "
                 "leader-id=vault-0"}}});
  REQUIRE(history.members().size() == 2);
  EXPECT(member(history, "vault-0").address == "v0:8201");
  EXPECT(member(history, "vault-1").has_log());
  const auto leader_terms = logs::find_leader_terms(history);
  REQUIRE(leader_terms.size() == 1);
  EXPECT(history.member(leader_terms[0].member).name == "vault-0");
}

TEST_CASE("a date without a year gets the year of the others") {
  const History history =
      history_of({{"a.log", {core(0, 0, "a1 became follower at term 1")}},
                  {"b.log", {"Mar  1 10:00:00 host etcd[7]: b2 became follower at term 1"}}});
  EXPECT(logs::date(history.events().front().time_us) == "2026-03-01");
  EXPECT(logs::date(history.events().back().time_us) == "2026-03-01");
}

TEST_CASE("a log that passes midnight or New Year without naming the day or year has no jump") {
  struct Case {
    const char* before;
    const char* after;
    const char* date;  // of the second line
  };
  for (const Case& each : {
           Case{"Dec 31 23:59:58.000 host etcd[7]: ", "Jan  1 00:00:03.000 host etcd[7]: ", "2001-01-01"},
           Case{"2026-12-31 23:59:58.000 INFO: ", "Jan  1 00:00:03.000 INFO: ", "2027-01-01"},
           Case{"23:59:58.000 INFO: ", "00:00:03.000 INFO: ", "2000-01-01"},
           Case{"2026-03-04 23:59:58.000 INFO: ", "00:00:03.000 INFO: ", "2026-03-05"},
           Case{"2026-03-04 10:00:00.000 INFO: ", "10:00:05.000 INFO: ", "2026-03-04"},
           Case{"10:00:00.000 INFO: ", "2026-03-04 10:00:05.000 INFO: ", "2026-03-04"},
       }) {
    CAPTURE(each.before);
    const History history = history_of({{"a.log",
                                         {std::string(each.before) + "a1 became leader at term 2",
                                          std::string(each.after) + "a1 became follower at term 3"}}});
    REQUIRE(history.events().size() == 2);
    EXPECT(history.collection().jumps.empty());
    EXPECT(history.events()[1].time_us - history.events()[0].time_us == 5 * logs::kSecondUs);
    EXPECT(logs::date(history.events()[1].time_us) == each.date);
  }
}

TEST_CASE("a log without a year, from the old year or the new one, joins the other logs") {
  for (const char* time : {"Dec 31 23:59:58", "Jan  1 00:00:03"}) {
    const History history =
        history_of({{"a.log", {"2027-01-01 00:00:01.000000 I | raft: a1 became follower at term 1"}},
                    {"b.log", {std::string(time) + " host etcd[7]: b2 became follower at term 1"}}});
    EXPECT_MESSAGE(history.end_us() - history.begin_us() < 5 * logs::kSecondUs, time);
  }
}

TEST_CASE("goreman's prefix names the member, and hides no line") {
  const History history =
      history_of({{"all.log",
                   {"10:00:00 etcd1 | " + core(0, 0, "a1 became leader at term 2"),
                    "10:00:01 etcd2 | " + core(1, 0, "b2 became follower at term 2")}}});
  REQUIRE(history.events().size() == 2);
  EXPECT(history.text(history.process(history.events()[1]).label) == "etcd2");
  EXPECT(logs::date(history.events()[1].time_us) == "2026-03-01");
}

TEST_CASE("candidates against a running leader are distinguished from those after its fall") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(logs::at(10, "c", R"("event":"candidate","term":2)"));
  lines.push_back(logs::at(12, "c", R"("event":"candidate","term":3)"));
  lines.push_back(logs::at(20, "a", R"("event":"higher_term","from":"c","term":1,"other_term":3)"));
  lines.push_back(logs::at(21, "b", R"("event":"candidate","term":4)"));
  lines.push_back(logs::at(22, "a", R"("event":"candidate","term":5)"));
  lines.push_back(logs::at(22.1, "a", R"("event":"leader","term":5)"));
  const std::string story = story_of(lines);
  EXPECT(story.contains("10:00:10.000 c starts an election and does not win, twice in all."));
  EXPECT(story.contains("10:00:21.000 b starts an election and does not win."));
}

TEST_CASE("losing candidates of a term are counted too") {
  std::vector<std::string> lines = logs::first_election("a");
  for (int term = 2; term < 5; ++term)
    lines.push_back(logs::at(8 + 2 * term, "c", R"("event":"candidate","term":)" + std::to_string(term)));
  lines.push_back(logs::at(20, "b", R"("event":"candidate","term":2)"));
  lines.push_back(logs::at(20.1, "b", R"("event":"leader","term":2)"));
  const std::string story = story_of(lines);
  EXPECT(story.contains("10:00:12.000 c starts an election and does not win, 3 times in all."));
}

TEST_CASE("times in whole seconds are marked as approximate") {
  const logs::Account account(
      logs::read_lines({"2026/03/01 10:00:00 raft.go:1: [info] aa11 became leader at term 5"}));
  REQUIRE(account.story.size() == 1);
  EXPECT(account.story[0].about);
}
