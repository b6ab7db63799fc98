// Clocks that jump within a log. The jump must not look like the end of a process, or like repeated events.

#include <functional>

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::Account;
using logs::account_of_logs;
using logs::EtcdLog;

namespace {

// aa11 leads, and after a minute bb22 is elected.
EtcdLog log_of_aa11() {
  return {{0, "newRaft aa11 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]"},
          {1, "aa11 became candidate at term 2"},
          {1, "aa11 [logterm: 1, index: 3] sent MsgVote request to bb22 at term 2"},
          {1.01, "aa11 received MsgVoteResp from bb22 at term 2"},
          {1.02, "aa11 became leader at term 2"},
          {60, "aa11 [term: 2] received a MsgVote message with higher term from bb22 [term: 3]"},
          {60, "aa11 became follower at term 3"},
          {60.001,
           "aa11 [logterm: 2, index: 9, vote: 0] cast MsgVote for bb22 [logterm: 2, index: 9] at term 3"},
          {60.1, "raft.node: aa11 elected leader bb22 at term 3"}};
}
EtcdLog log_of_bb22() {
  return {{0.1, "newRaft bb22 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]"},
          {1.005,
           "bb22 [logterm: 1, index: 3, vote: 0] cast MsgVote for aa11 [logterm: 1, index: 3] at term 2"},
          {1.1, "raft.node: bb22 elected leader aa11 at term 2"},
          {59.99, "bb22 is starting a new election at term 2"},
          {59.99, "bb22 became candidate at term 3"},
          {59.99, "bb22 [logterm: 2, index: 9] sent MsgVote request to aa11 at term 3"},
          {60.01, "bb22 received MsgVoteResp from aa11 at term 3"},
          {60.02, "bb22 became leader at term 3"},
          {90, "bb22 received MsgVoteResp from cc33 at term 3"}};
}

// Returns the log with a wrong clock in these lines.
EtcdLog clock_moved(EtcdLog log, std::size_t from, std::size_t until, double by_s) {
  for (std::size_t i = from; i < until; ++i) log[i].s += by_s;
  return log;
}

std::string terms_led(const Account& account) {
  std::string all;
  for (const logs::LeaderTerm& leader_term : account.chronicle.leader_terms) {
    const bool died = leader_term.ending == logs::Ending::Died;
    all += account.history.member(leader_term.member).name + ' ' + std::to_string(leader_term.term) +
           (died ? " died " : " ");
  }
  return all;
}

std::string clock_findings(const Account& account) {
  std::string all;
  for (const logs::Finding& finding : account.diagnosis.findings) {
    if (finding.cause == "clock_apart") all += finding.what + ' ';
  }
  return all;
}

}  // namespace

TEST_CASE("a clock that jumps forth and back is corrected and looks like no restart") {
  for (const double by_s : {3600.0, 45.0, -50.0}) {
    CAPTURE(by_s);
    const Account account = account_of_logs({log_of_aa11(), clock_moved(log_of_bb22(), 3, 8, by_s)});
    EXPECT(terms_led(account) == "aa11 2 bb22 3 ");
    EXPECT(account.chronicle.outages.empty());
    const logs::TimeUs led_us =
        account.chronicle.leader_terms.at(1).from_us - account.chronicle.leader_terms.at(0).from_us;
    EXPECT(std::abs(led_us - 59'000'000) < 100'000);
    EXPECT(clock_findings(account).find("The clock of bb22 jumped by about ") == 0);
  }
}

TEST_CASE("a clock that is corrected once looks like no restart") {
  const Account ahead = account_of_logs({log_of_aa11(), clock_moved(log_of_bb22(), 0, 3, 7200)});
  EXPECT(terms_led(ahead) == "aa11 2 bb22 3 ");
  EXPECT(ahead.chronicle.outages.empty());
  // The log itself is in order, but votes would arrive before they were sent.
  const Account behind = account_of_logs({log_of_aa11(), clock_moved(log_of_bb22(), 3, 9, 600)});
  EXPECT(terms_led(behind) == "aa11 2 bb22 3 ");
  EXPECT(clock_findings(behind).contains(" jumped by about 10 min while its log went on."));
}

namespace {

// aa11 leads until its process is killed at 100 s; then cc33 leads. The clock of `who` is wrong by `by_s` from 50 s
// on. bb22 exchanges messages with aa11 before that, and with cc33 after it.
Account killed_and_moved(const std::string& who, double by_s) {
  const std::string lost = "lost TCP streaming connection with remote peer";
  const std::string eof = R"(,"remote-peer-id":"aa11","error":"EOF")";
  const auto core = [](const std::string& self) {
    return "newRaft " + self + " [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]";
  };
  const auto cast = [](const std::string& self, const std::string& whom, int term) {
    return self + " [logterm: 1, index: 3, vote: 0] cast MsgVote for " + whom +
           " [logterm: 1, index: 3] at term " + std::to_string(term);
  };
  std::vector<EtcdLog> members = {
      {{0, core("aa11")},
       {1, "aa11 became candidate at term 2"},
       {1, "aa11 [logterm: 1, index: 3] sent MsgVote request to bb22 at term 2"},
       {1.01, "aa11 received MsgVoteResp from bb22 at term 2"},
       {1.02, "aa11 became leader at term 2"},
       {30, "finished scheduled compaction"},
       {70, "finished scheduled compaction"},
       {110, core("aa11")},
       {110.2, "raft.node: aa11 elected leader cc33 at term 3"}},
      {{0, core("bb22")},
       {1.005, cast("bb22", "aa11", 2)},
       {1.02, "raft.node: bb22 elected leader aa11 at term 2"},
       {100, lost, eof},
       {101.505, cast("bb22", "cc33", 3)},
       {101.52, "raft.node: bb22 elected leader cc33 at term 3"}},
      {{0, core("cc33")},
       {1.02, "raft.node: cc33 elected leader aa11 at term 2"},
       {100, lost, eof},
       {101.5, "cc33 became candidate at term 3"},
       {101.5, "cc33 [logterm: 1, index: 3] sent MsgVote request to bb22 at term 3"},
       {101.51, "cc33 received MsgVoteResp from bb22 at term 3"},
       {101.511, "cc33 became leader at term 3"}}};
  for (EtcdLog& log : members) {
    const bool moves = log[0].message.starts_with("newRaft " + who);  // an empty `who` means all
    for (logs::EtcdLine& line : log) line.s += 7200 + (moves && line.s > 50 ? by_s : 0);
  }
  return account_of_logs(members);
}

// Members are elected in turn, every ten minutes. `ahead` returns by how many seconds the clock of bb22 is ahead at a
// time.
Account elections_by_turns(int elections, const std::function<double(double)>& ahead) {
  const std::vector<std::string> names = {"aa11", "bb22", "cc33"};
  std::vector<EtcdLog> members(names.size());
  for (int i = 0; i < elections; ++i) {
    const double s = 600.0 * (i + 1);
    const std::string term = std::to_string(i + 2);
    const std::size_t winner = static_cast<std::size_t>(i) % names.size();
    members[winner].push_back({s, names[winner] + " became candidate at term " + term});
    for (std::size_t other = 0; other < names.size(); ++other) {
      if (other == winner) continue;
      members[winner].push_back({s + 0.001, names[winner] +
                                                " [logterm: 1, index: 3] sent MsgVote request to " +
                                                names[other] + " at term " + term});
      members[other].push_back({s + 0.004, names[other] +
                                               " [logterm: 1, index: 3, vote: 0] cast MsgVote for " +
                                               names[winner] + " [logterm: 1, index: 3] at term " + term});
      members[other].push_back({s + 0.02, "raft.node: " + names[other] + " elected leader " +
                                              names[winner] + " at term " + term});
    }
    for (std::size_t other = 0; other < names.size(); ++other) {
      if (other == winner) continue;
      members[winner].push_back(
          {s + 0.006, names[winner] + " received MsgVoteResp from " + names[other] + " at term " + term});
    }
    members[winner].push_back({s + 0.01, names[winner] + " became leader at term " + term});
  }
  for (logs::EtcdLine& line : members[1]) line.s += ahead(line.s);
  return account_of_logs(members);
}

logs::TimeUs longest_without_leader(const Account& account) {
  logs::TimeUs longest_us = 0;
  const auto& leader_terms = account.chronicle.leader_terms;
  for (std::size_t i = 1; i < leader_terms.size(); ++i)
    longest_us = std::max(longest_us, leader_terms[i].from_us - leader_terms[i - 1].until_us);
  return longest_us;
}

}  // namespace

TEST_CASE("a clock that is set back for good does not shift elections") {
  for (const char* who : {"bb22", "cc33"}) {
    CAPTURE(who);
    const Account account = killed_and_moved(who, -3600);
    REQUIRE(account.chronicle.leader_terms.size() == 2);
    EXPECT(std::abs(longest_without_leader(account) - 1'511'000) < 50'000);
    EXPECT(clock_findings(account) ==
           "The clock of " + std::string(who) + " jumped by about 60 min while its log went on. ");
  }
}

TEST_CASE("the end of summer time changes no leader's duration") {
  const Account account = killed_and_moved("", -3600);
  REQUIRE(account.chronicle.leader_terms.size() == 2);
  const logs::TimeUs led_us =
      account.chronicle.leader_terms[1].from_us - account.chronicle.leader_terms[0].from_us;
  EXPECT(std::abs(led_us - 100'491'000) < 50'000);
}

TEST_CASE("a clock that is ahead does not look like a paused process") {
  for (const int elections : {9, 30, 60}) {
    for (const double until_s : {3900.0, 1e9}) {
      CAPTURE(elections);
      CAPTURE(until_s);
      const Account account = elections_by_turns(
          elections, [until = until_s](double s) { return s > 1500 && s < until ? 40.0 : 0.0; });
      EXPECT(account.chronicle.leader_terms.size() == static_cast<std::size_t>(elections));
      EXPECT(account.chronicle.outages.empty());
      EXPECT(longest_without_leader(account) < 100'000);
      EXPECT(clock_findings(account) == "The clock of bb22 jumped by about 40 s while its log went on. ");
    }
  }
}

TEST_CASE("an early jump of a clock is found by comparing the other members") {
  for (const double by_s : {40.0, -20.0}) {
    CAPTURE(by_s);
    const Account account = elections_by_turns(6, [by_s](double s) { return s > 900 ? by_s : 0.0; });
    EXPECT(account.chronicle.outages.empty());
    EXPECT(longest_without_leader(account) < 100'000);
    EXPECT(clock_findings(account) == "The clock of bb22 jumped by about " +
                                          std::string(by_s > 0 ? "40" : "20") +
                                          " s while its log went on. ");
  }
}

TEST_CASE("a clock that is set back to the start of its log does not look like a new log") {
  const Account account = elections_by_turns(9, [](double s) { return s > 2500 ? -2400.0 : 0.0; });
  EXPECT(account.chronicle.leader_terms.size() == 9);
  EXPECT(longest_without_leader(account) < 100'000);
  EXPECT(clock_findings(account) == "The clock of bb22 jumped by about 40 min while its log went on. ");
}

TEST_CASE("a fast clock looks like neither a jump nor a paused process") {
  for (const double seconds_for_one : {1000.0, 3000.0, 8000.0, 30'000.0}) {
    CAPTURE(seconds_for_one);
    const Account account =
        elections_by_turns(60, [seconds_for_one](double s) { return s / seconds_for_one; });
    EXPECT(account.chronicle.leader_terms.size() == 60);
    EXPECT(account.chronicle.outages.empty());
    EXPECT(!clock_findings(account).contains("jumped"));
  }
}

TEST_CASE("a difference of whole quarter hours is another time zone") {
  const Account account = account_of_logs(
      {{{7200, "aa11 became leader at term 2"}, {7260, "raft.node: aa11 elected leader bb22 at term 3"}},
       {{3601, "raft.node: bb22 elected leader aa11 at term 2"}, {3650, "bb22 became leader at term 3"}}});
  EXPECT(std::abs(account.history.member(0).offset_us - account.history.member(1).offset_us) ==
         3'600'000'000);
}

TEST_CASE("an older or repeated log appended to a file is no jump of a clock") {
  EtcdLog twice = log_of_aa11();
  for (const logs::EtcdLine& line : log_of_aa11()) twice.push_back(line);
  EXPECT(clock_findings(account_of_logs({twice, log_of_bb22()})).empty());
  const EtcdLog all = log_of_bb22();
  EtcdLog parts(all.begin() + 3, all.end());
  parts.insert(parts.end(), all.begin(), all.begin() + 3);
  const Account account = account_of_logs({log_of_aa11(), parts});
  EXPECT(clock_findings(account).empty());
  EXPECT(terms_led(account) == "aa11 2 bb22 3 ");
}
