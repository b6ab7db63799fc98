// Violations of Raft's rules, each shown by two lines, and cases that only look like violations.

#include "logs/why/facts.h"

#include <sstream>

#include "cluster.h"
#include "lab/exports/export.h"
#include "logs/merge/ndjson.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::at;
using logs::Collection;
using logs::Reader;

namespace {

using Lines = std::vector<std::string>;

// Returns the broken rules with the numbers of the lines that show them: "election safety 2 5".
std::string told(const logs::History& history) {
  std::string all;
  for (const logs::Fact& fact : logs::find_broken_rules(history)) {
    all += (all.empty() ? "" : ", ") + fact.detail;
    for (const logs::Event* event : fact.lines) all += ' ' + std::to_string(event->place.line);
  }
  return all;
}
std::string judged(const Lines& lines) { return told(logs::History(logs::read_lines(lines))); }

// Reads each list of lines as its own file.
Collection read_files(const std::vector<Lines>& files) {
  Reader reader;
  for (std::size_t file = 0; file < files.size(); ++file) {
    reader.begin_text("f" + std::to_string(file) + ".log");
    for (std::size_t i = 0; i < files[file].size(); ++i) reader.line(files[file][i], i + 1);
    reader.end_text();
  }
  return reader.take();
}

Lines operator+(Lines a, const Lines& b) {
  a.append_range(b);
  return a;
}

const Lines kTwoLeaders = {at(1, "a", R"("event":"leader","term":3)"),
                           at(2, "b", R"("event":"leader","term":3)")};

Lines events_of(const std::string& bug, const std::string& cluster, const std::string& actions) {
  const std::string bugs = bug.empty() ? bug : R"(, "bugs": [")" + bug + "\"]";
  const auto scenario = lab::parse_scenario(
      "bug.json",
      R"({"raftarium": 1, "title": "T", "duration_ms": 5000, "cluster": {"pre_vote": false, "check_quorum": false, )"
      R"("election_ticks": 1000, "heartbeat_ticks": 900, "latency_mean_us": 1000, )" +
          cluster + bugs + R"(}, "actions": [)" + actions + "]}");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  std::ostringstream out;
  lab::export_run(*scenario, {lab::ExportFormat::Events}, out);
  Lines lines;
  std::istringstream in(out.str());
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

}  // namespace

TEST_CASE("two leaders in one term are reported with both lines") {
  EXPECT(judged(kTwoLeaders) == "election safety 1 2");
  const logs::Account account = logs::account_of(kTwoLeaders);
  REQUIRE(!account.diagnosis.findings.empty());
  const logs::Finding& first = account.diagnosis.findings.front();
  EXPECT(first.cause == "broken_rule");
  EXPECT(first.what == "Election safety is broken: a and b both lead term 3.");
  EXPECT(first.why == "Each term has at most one leader (Raft paper §5.2).");
  EXPECT(account.diagnosis.summary == first.what);
  EXPECT(quote(account.history, first.evidence[1]) == "cluster.ndjson:2  b leader term=3");
  // The same server leads twice, and another one leads in another term.
  EXPECT(judged({kTwoLeaders[0], at(2, "a", R"("event":"leader","term":3)"),
                 at(3, "b", R"("event":"leader","term":4)")})
             .empty());
}

TEST_CASE("a server that votes twice in a term is found from any log") {
  const std::string cast = at(1, "c", R"("event":"cast_vote","for":"a","term":3)");
  EXPECT(judged({cast, at(2, "c", R"("event":"cast_vote","for":"b","term":3)")}) == "one vote a term 1 2");
  EXPECT(judged({at(1, "a", R"("event":"got_vote","from":"c","term":3)"),
                 at(2, "b", R"("event":"got_vote","from":"c","term":3)")}) == "one vote a term 1 2");
  // A candidate has voted for itself.
  EXPECT(judged({cast, at(2, "c", R"("event":"asked_vote","to":"b","term":3)")}) == "one vote a term 1 2");
  // Repeated answers, votes in another term and pre-votes are allowed.
  EXPECT(judged({cast, at(2, "c", R"("event":"cast_vote","for":"a","term":3)"),
                 at(3, "c", R"("event":"cast_vote","for":"b","term":4)"),
                 at(4, "c", R"("event":"cast_vote","for":"a","term":4,"pre_vote":true)")})
             .empty());
}

TEST_CASE("a vote that was lost before it was sent may be given again") {
  const Lines lost = {at(1, "c", R"("event":"cast_vote","for":"a","term":3)"),
                      at(2, "c", R"("event":"started","term":2)"),
                      at(3, "c", R"("event":"cast_vote","for":"b","term":3)")};
  EXPECT(judged(lost).empty());
  const Lines received = {lost[0], at(1.5, "a", R"("event":"got_vote","from":"c","term":3)"), lost[1],
                          lost[2], at(3.5, "b", R"("event":"got_vote","from":"c","term":3)")};
  EXPECT(judged(received) == "monotonic term 1 3, one vote a term 2 5");
}

TEST_CASE("different committed entries at one index are found by term or by content") {
  const auto committed = [](double s, const char* who, const char* rest) {
    return at(s, who, std::string(R"("event":"committed","index":7,)") + rest);
  };
  EXPECT(judged({committed(1, "a", R"("log_term":2)"), committed(2, "b", R"("log_term":3)")}) ==
         "state machine safety 1 2");
  EXPECT(judged({committed(1, "a", R"("entry":"x=1")"), committed(2, "b", R"("entry":"x=2")")}) ==
         "state machine safety 1 2");
  EXPECT(judged({committed(1, "a", R"("log_term":2,"entry":"x=1")"), committed(2, "b", R"("entry":"x=1")"),
                 committed(2, "c", R"("term":9)")})
             .empty());
}

TEST_CASE("all commits at the same time are checked") {
  Lines lines;
  for (const char* who : {"a", "b"}) {
    for (int index = 1; index <= 50; ++index) {
      const bool other = who[0] == 'b' && index == 30;
      lines.push_back(at(1, who,
                         R"("event":"committed","log_term":1,"index":)" + std::to_string(index) +
                             R"(,"entry":)" + std::to_string(other ? 0 : index)));
    }
  }
  EXPECT(judged(lines) == "state machine safety 30 80");
}

TEST_CASE("a later leader without a committed entry is found by the end of its log") {
  const std::string commit = at(1, "a", R"("event":"committed","term":2,"index":7,"log_term":2)");
  const auto leader = [](const char* rest) {
    return at(2, "b", std::string(R"("event":"leader","term":3,)") + rest);
  };
  EXPECT(judged({commit, leader(R"("index":6,"log_term":2)")}) == "leader completeness 1 2");
  EXPECT(judged({commit, leader(R"("index":9,"log_term":1)")}) == "leader completeness 1 2");
  EXPECT(judged({commit, leader(R"("index":7,"log_term":2)")}).empty());
  EXPECT(judged({commit, leader(R"("index":6)")}).empty());  // its last entry may have any term
  // A leader elected before the commit need not have the entry.
  EXPECT(judged({leader(R"("index":6,"log_term":2)"),
                 at(3, "a", R"("event":"committed","term":4,"index":7,"log_term":2)")})
             .empty());
}

TEST_CASE("terms and commit indexes must not decrease while a server runs") {
  EXPECT(judged({at(1, "a", R"("event":"candidate","term":5)"),
                 at(2, "a", R"("event":"follower","term":4)")}) == "monotonic term 1 2");
  const Lines commits = {at(1, "a", R"("event":"committed","index":9)"),
                         at(2, "a", R"("event":"committed","index":8)")};
  EXPECT(judged(commits) == "monotonic commit 1 2");
  // After a restart a member learns the commit index again.
  EXPECT(judged({commits[0], at(1.5, "a", R"("event":"started","term":5)"), commits[1]}).empty());
}

TEST_CASE("a term that others have seen must be on the disk at the next start") {
  const Lines heard = {at(1, "a", R"("event":"got_vote","from":"b","term":5)")};
  EXPECT(judged(heard + Lines{at(2, "a", R"("event":"restored","term":4)")}) == "monotonic term 1 2");
  EXPECT(judged(heard + Lines{at(2, "a", R"("event":"restored","term":5)")}).empty());
  // The disk is new, or the line does not show the stored term.
  EXPECT(judged(heard + Lines{at(2, "a", R"("event":"restored","term":0)"),
                              at(3, "a", R"("event":"follower","term":1)")})
             .empty());
}

TEST_CASE("cases that look like violations but are none") {
  // The disk was replaced, and with it the record of the vote.
  EXPECT(judged({at(1, "a", R"("event":"got_vote","from":"c","term":3)"),
                 at(1, "c", R"("event":"follower","term":3)"), at(1.5, "c", R"("event":"started")"),
                 at(2, "b", R"("event":"got_vote","from":"c","term":3)")})
             .empty());
  // All members start again with empty disks, in one file.
  EXPECT(judged(kTwoLeaders + Lines{at(3, "a", R"("event":"started")"), at(3, "b", R"("event":"started")"),
                                    at(4, "a", R"("event":"leader","term":1)")}) == "election safety 1 2");
  const Lines run = {at(1, "a", R"("event":"started")"), at(1, "b", R"("event":"started")")};
  EXPECT(judged(run + Lines{at(2, "a", R"("event":"leader","term":1)"), at(3, "a", R"("event":"started")"),
                            at(3, "b", R"("event":"started")"), at(4, "b", R"("event":"leader","term":1)")})
             .empty());
  // A second run whose clock begins at 0 again.
  EXPECT(
      judged({at(1, "a", R"("event":"leader","term":1)"), at(5, "b", R"("event":"follower","term":1)"),
              at(5, "a", R"("event":"leader","term":2)"), at(1.1, "b", R"("event":"leader","term":1)"),
              at(6, "b", R"("event":"follower","term":2)"), at(2, "a", R"("event":"follower","term":1)")})
          .empty());
  // The newest line comes first.
  EXPECT(judged({at(3, "a", R"("event":"leader","term":4)"), at(2, "a", R"("event":"candidate","term":4)"),
                 at(1, "a", R"("event":"follower","term":3)")})
             .empty());
  // Two clusters in one folder.
  const auto cluster = [](const std::string& one, const std::string& other) {
    return Lines{at(1, one, R"("event":"leader","term":1,"voters":[")" + one + R"(",")" + other + R"("])"),
                 at(2, other, R"("event":"follows","term":1,"leader":")" + one + '"')};
  };
  EXPECT(told(logs::History(read_files({cluster("a", "b"), cluster("c", "d")}))).empty());
  // The same log twice, the second time in another order.
  const Lines log = {at(1, "a", R"("event":"candidate","term":1)"),
                     at(2, "a", R"("event":"leader","term":1)"),
                     at(3, "a", R"("event":"committed","index":4,"log_term":1)"),
                     at(4, "a", R"("event":"committed","index":5,"log_term":1)")};
  EXPECT(told(logs::History(read_files({log, {log[2], log[0], log[3], log[1]}}))).empty());
}

TEST_CASE("votes and leaders are checked from etcd's own lines, up to a start on an empty disk") {
  const auto said = [](const char* second, const char* id, const std::string& what) {
    return std::string("2026-12-17 19:04:") + second + " I | raft: " + id + ' ' + what;
  };
  const auto begun = [](const char* second, const char* id, const char* term) {
    return std::string("2026-12-17 19:04:") + second + " I | raft: newRaft " + id +
           " [peers: [], term: " + term + ", commit: 4, applied: 0, lastindex: 4, lastterm: 2]";
  };
  const std::string first = said("11.000000", "aaaa", "became leader at term 3");
  const std::string second = said("12.000000", "bbbb", "became leader at term 3");
  const std::string met = said("10.500000", "aaaa", "received MsgVoteResp from bbbb at term 3");
  EXPECT(told(logs::History(read_files({{begun("10.000000", "aaaa", "2"), met, first},
                                        {begun("10.000000", "bbbb", "2"), second}}))) ==
         "election safety 3 2");
  EXPECT(told(logs::History(read_files({{begun("10.000000", "aaaa", "2"), met, first},
                                        {begun("11.500000", "bbbb", "0"), second}})))
             .empty());
  // Without the beginnings of the logs, other lines may be missing as well.
  EXPECT(told(logs::History(read_files({{met, first}, {second}}))).empty());
}

TEST_CASE("violations stay the same in anonymised logs and in exported events") {
  const Lines lines = {at(1, "a", R"("event":"committed","term":2,"index":7,"entry":"password=1")"),
                       at(2, "b", R"("event":"committed","term":2,"index":7,"entry":"password=2")")};
  logs::History history(logs::read_lines(lines));
  history.anonymise();
  EXPECT(told(history) == "state machine safety 1 2");
  Lines again;
  for (const logs::Event& event : history.events()) again.push_back(to_ndjson(history, event));
  EXPECT(!again[0].contains("password"));
  EXPECT(judged(again) == "state machine safety 1 2");
}

TEST_CASE("the laboratory's deliberate bugs are found in its exported events") {
  struct Case {
    const char* bug;
    const char* rule;
    const char* cluster;
    const char* actions;
  };
  const Case cases[] = {
      {"second_vote", "one vote a term", "\"members\": 3",
       R"({"at_ms": 20, "do": "timeout", "node": "S1"}, {"at_ms": 20, "do": "timeout", "node": "S2"})"},
      {"half_is_enough", "election safety", "\"members\": 4",
       R"({"at_ms": 10, "do": "partition", "groups": [["S1", "S2"], ["S3", "S4"]]},
          {"at_ms": 20, "do": "timeout", "node": "S1"}, {"at_ms": 20, "do": "timeout", "node": "S3"})"},
      {"log_not_compared", "leader completeness", "\"members\": 3",
       R"({"at_ms": 20, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "isolate", "node": "S3"},
          {"at_ms": 510, "do": "put", "key": "x", "value": "1", "through": "S1"},
          {"at_ms": 900, "do": "crash", "node": "S1", "unsynced": "kept"}, {"at_ms": 910, "do": "heal_all"},
          {"at_ms": 920, "do": "timeout", "node": "S3"}, {"at_ms": 1200, "do": "timeout", "node": "S3"})"}};
  for (const Case& c : cases) {
    CAPTURE(c.bug);
    EXPECT(judged(events_of(c.bug, c.cluster, c.actions)).contains(c.rule));
    EXPECT(judged(events_of("", c.cluster, c.actions)).empty());
  }
}
