// Reports on a cluster, from its log lines to the postmortem page.

#include "logs/tell/report.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "cluster.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::Account;
using logs::account_of;
using logs::at;
using logs::first_election;

namespace {

std::string causes(const Account& account) {
  std::string all;
  for (const logs::Finding& finding : account.diagnosis.findings) all += std::string(finding.cause) + ' ';
  return all;
}

// Reads one file per member.
Account account_of_files(const std::vector<std::string>& lines) {
  logs::Reader reader;
  for (const std::string member : {"a", "b", "c"}) {
    reader.begin_text(member + ".log");
    std::uint64_t number = 0;
    for (const std::string& line : lines) {
      if (line.contains(R"("member":")" + member + '"')) reader.line(line, ++number);
    }
    reader.end_text();
  }
  return Account(reader.take());
}

// Counts this sentence in the story.
std::size_t told(const Account& account, const std::string& what) {
  return static_cast<std::size_t>(std::ranges::count(account.story, what, &logs::Sentence::what));
}

// a leads, its process is killed, and b is elected `without_s` later; a starts again and leads again.
void kill_leader(std::vector<std::string>& lines, double s, double without_s, int term) {
  const auto in_term = [](const char* event, int which) {
    return std::string(R"("event":")") + event + R"(","term":)" + std::to_string(which);
  };
  lines.push_back(at(s, "a", R"("event":"failed","reason":"panic","text":"killed by signal 9")"));
  lines.push_back(at(s + without_s, "b", in_term("candidate", term + 1)));
  lines.push_back(at(s + without_s, "b", in_term("leader", term + 1)));
  lines.push_back(at(s + without_s + 1, "a", in_term("started", term + 1)));
  lines.push_back(at(s + without_s + 5, "b", R"("event":"transfer_begun","to":"a")"));
  lines.push_back(at(s + without_s + 5.01, "a", in_term("candidate", term + 2)));
  lines.push_back(at(s + without_s + 5.02, "b", in_term("follower", term + 2)));
  lines.push_back(at(s + without_s + 5.03, "a", in_term("leader", term + 2)));
}

}  // namespace

TEST_CASE("a report without problems claims no more than the logs show") {
  std::vector<std::string> lines = first_election("a");
  lines.push_back(at(600, "b", R"("event":"peer_up","peer":"a")"));
  const Account account = account_of(lines);
  EXPECT(account.diagnosis.healthy);
  EXPECT(account.diagnosis.summary == "a leads, and these logs show no trouble.");
  EXPECT(account.diagnosis.advice == "A follower that paused briefly may leave no trace in them.");
  std::ostringstream out;
  write_text(account, out);
  EXPECT(out.str().contains("10:00:01.020  a leads in term 1, with the votes of a."));
}

TEST_CASE("a leader that waits for its disk is distinguished from one that is cut off") {
  const Account account = account_of(logs::slow_disk());
  EXPECT(causes(account) == "slow_disk ");
  EXPECT(account.diagnosis.findings[0].sureness == logs::Sureness::Certain);
  EXPECT(
      account.diagnosis.findings[0].what ==
      "No writes from 10:00:17.5 to 10:00:20.3 (about 2.8 s): the disk of the leader a took 2.5 s for one sync.");
  REQUIRE(!account.diagnosis.findings[0].evidence.empty());
  EXPECT(quote(account.history, account.diagnosis.findings[0].evidence[0]).substr(0, 17) ==
         "cluster.ndjson:12");
}

TEST_CASE("a silent leader that learns late of its successor was paused") {
  std::vector<std::string> lines = first_election("a");
  lines.push_back(at(21, "b", R"("event":"timed_out","term":1)"));
  lines.push_back(at(21.1, "b", R"("event":"leader","term":2)"));
  lines.push_back(at(25, "a", R"("event":"higher_term","from":"b","term":1,"other_term":2)"));
  lines.push_back(at(60, "a", R"("event":"peer_up","peer":"b")"));
  const Account account = account_of(lines);
  EXPECT(causes(account) == "leader_stalled ");
  EXPECT(account.diagnosis.summary ==
         "No writes from 10:00:19.6 to 10:00:21.1 (about 1.5 s): the process of the leader a stalled for "
         "about 5.4 s.");
}

TEST_CASE("repeated problems are reported once, with the longest duration") {
  std::vector<std::string> lines = first_election("a");
  kill_leader(lines, 20, 1.2, 1);
  kill_leader(lines, 60, 4.8, 3);
  lines.push_back(at(90, "b", R"("event":"peer_up","peer":"a")"));
  const Account account = account_of_files(lines);
  EXPECT(causes(account) == "leader_died ");
  EXPECT(account.diagnosis.findings[0].why.contains(
      "It was back after 5.8 s. It happened twice, last at 10:01:00"));
  EXPECT(account.diagnosis.summary ==
         "No writes from 10:01:00.0 to 10:01:04.8 (4.8 s): the leader a crashed or was killed "
         "(the worst of 2 times).");
}

TEST_CASE("repeated outages of a member are reported with the longest duration and whether it returned") {
  std::vector<std::string> lines = first_election("a");
  const auto away = [&](double s, double for_s) {
    lines.push_back(at(s, "c", R"("event":"failed","reason":"panic")"));
    if (for_s > 0) lines.push_back(at(s + for_s, "c", R"("event":"started","term":1)"));
  };
  away(20, 2);
  away(40, 9);
  lines.push_back(at(90, "b", R"("event":"peer_up","peer":"a")"));
  EXPECT(account_of(lines).diagnosis.findings.at(0).what ==
         "c was down for 9 s; the leader stayed (the worst of 2 times).");
  away(70, 0);
  EXPECT(account_of(lines).diagnosis.findings.at(0).what ==
         "c was down from 10:01:10 to the end of the logs; the leader stayed (the worst of 3 times).");
}

TEST_CASE("the end of a process is reported once, in the most informative sentence") {
  std::vector<std::string> lines = first_election("a");
  kill_leader(lines, 20, 1.2, 1);
  lines.push_back(at(40, "c", R"("event":"failed","reason":"panic","text":"killed by signal 9")"));
  lines.push_back(at(42, "c", R"("event":"started","term":3)"));
  lines.push_back(at(50, "a", R"("event":"stopping")"));
  lines.push_back(at(51, "b", R"("event":"leader","term":4)"));
  lines.push_back(at(90, "b", R"("event":"peer_up","peer":"c")"));
  const Account account = account_of_files(lines);
  EXPECT(told(account, "a no longer leads: its process has ended.") == 1);
  EXPECT(told(account, "a restarts, after 2.2 s.") == 1);
  EXPECT(told(account, "a crashes.") + told(account, "a goes down.") == 0);
  EXPECT(told(account, "c crashes.") == 1);
  EXPECT(told(account, "c goes down.") == 0);
  EXPECT(told(account, "c restarts, after 2 s.") == 1);
  EXPECT(told(account, "a no longer leads: it was shut down.") == 1);
  EXPECT(told(account, "a is shut down.") == 0);
}

TEST_CASE("election timeouts that are too short are explained by the duration of votes") {
  const Account account = account_of(logs::eager_elections(3));
  CAPTURE(causes(account));
  REQUIRE(!account.diagnosis.findings.empty());
  const logs::Finding& finding = account.diagnosis.findings[0];
  EXPECT(finding.cause == "eager");
  EXPECT(
      finding.why.find(
          "A vote request and its reply took 600 ms, and a member starts an election after 1 s of silence") ==
      0);
}

TEST_CASE("without a leader, the report names the candidates and the members that did not answer") {
  std::vector<std::string> lines;
  for (int i = 0; i < 4; ++i) {
    lines.push_back(at(i * 2, "a", R"("event":"candidate","term":)" + std::to_string(i + 5)));
    lines.push_back(at(i * 2 + 1, "a", R"("event":"peer_down","peer":"b","reason":"refused")"));
    lines.push_back(at(i * 2 + 1, "a", R"("event":"peer_down","peer":"c","reason":"refused")"));
  }
  const Account account = account_of(lines);
  EXPECT(causes(account).substr(0, 12) == "no_majority ");
  EXPECT(account.diagnosis.findings[0].what ==
         "No writes through a from 10:00:00 on (at least 6 s): a finds no leader, because it cannot reach "
         "b and c (connection refused).");
  EXPECT(account.diagnosis.findings[0].remedy.starts_with("Start b and c if down."));
}

TEST_CASE("an end that no log shows is drawn and written as uncertain") {
  std::vector<std::string> lines = first_election("a");
  lines.push_back(at(30, "b", R"("event":"started")"));
  const Account account = account_of(lines);
  std::ostringstream picture;
  write_svg(account, picture);
  EXPECT(picture.str().contains("<rect class=\"unseen\""));
  EXPECT(picture.str().contains("b down for at most 29 s"));
  EXPECT(!picture.str().contains("<rect class=\"down\""));
  std::ostringstream json;
  write_json(account, json);
  EXPECT(nlohmann::json::parse(json.str())["outages"][0]["beginning_seen"] == false);
}

TEST_CASE("texts from logs are escaped in every format of the report") {
  std::vector<std::string> lines = first_election("a");
  for (std::string& line : lines) {
    for (std::size_t i = line.find("\"c\""); i != std::string::npos; i = line.find("\"c\"", i + 5)) {
      line.replace(i, 3, R"("<b>|*c*\u001b[31m")");
    }
  }
  lines.push_back(at(30, "a", R"("event":"peer_up","peer":"b")"));
  const Account account = account_of(lines);
  std::ostringstream page;
  write_markdown(account, "a.svg", page);
  EXPECT(!page.str().contains("<b>"));
  EXPECT(page.str().contains("\\<b\\>\\|\\*c\\*"));
  std::ostringstream picture;
  write_svg(account, picture);
  EXPECT(picture.str().contains("&lt;b&gt;|*c*"));
  EXPECT(!picture.str().contains('\x1b'));
  std::ostringstream json;
  write_json(account, json);
  const auto parsed = nlohmann::json::parse(json.str());
  EXPECT(parsed["members"].size() == 3);
  EXPECT(parsed["leaders"][0]["member"] == "a");
  EXPECT(parsed["leaders"][0]["line"]["file"] == "cluster.ndjson");
}
