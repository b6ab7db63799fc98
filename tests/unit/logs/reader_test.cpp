// Lines of whole files: which member wrote them, which belong together, and which are not understood.

#include "logs/merge/reader.h"

#include <algorithm>

#include "lines.h"
#include "logs/merge/ndjson.h"
#include "logs/tell/account.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)
using logs::read_lines;

namespace {

std::string line_at(int ms, const std::string& message) {
  const std::string digits = std::to_string(1000 + ms);
  return "2026-03-01 10:00:00." + digits.substr(1) + " I | " + message;
}

}  // namespace

TEST_CASE("lines without a name belong to the process that wrote the previous line") {
  const auto found = read_lines(
      {line_at(1, "etcdmain: etcd Version: 3.4.23"), line_at(2, "embed: name = n1"),
       line_at(3, "embed: election = 1000ms"), line_at(4, "raft: aa11 became follower at term 1"),
       line_at(5, "rafthttp: peer bb22 became active"),
       // Another file was appended.
       line_at(1, "etcdmain: etcd Version: 3.4.23"), line_at(2, "embed: name = n2"),
       line_at(4, "raft: bb22 became follower at term 1"),
       line_at(5, "rafthttp: peer aa11 became active")});
  REQUIRE(found.processes.size() == 2);
  const auto& first = found.processes[0];
  EXPECT(found.names.text(first.name) == "n1");
  EXPECT(found.names.text(first.id) == "aa11");
  EXPECT(first.election_us == 1'000'000);
  EXPECT(first.begins);
  EXPECT(found.names.text(found.processes[1].name) == "n2");
  EXPECT(found.names.text(found.processes[1].id) == "bb22");
  EXPECT(words(found, found.events.back()) == "peer_up self=bb22 peer=aa11");
}

TEST_CASE("a restarted member is another process with the same id") {
  const auto found = read_lines({line_at(1, "raft: newRaft aa11 [peers: [], term: 1, commit: 0]"),
                                 line_at(2, "raft: aa11 became leader at term 2"),
                                 line_at(3, "raft: newRaft aa11 [peers: [], term: 2, commit: 9]"),
                                 line_at(4, "raft: aa11 became follower at term 2")});
  REQUIRE(found.processes.size() == 2);
  EXPECT(found.processes[0].id == found.processes[1].id);
  EXPECT(found.events.back().process == 1);
}

TEST_CASE("lines just before a start belong to the new process") {
  const auto found =
      read_lines({line_at(0, "raft: newRaft aa11 [peers: [], term: 1, commit: 3, applied: 0]"),
                  line_at(10, "raft: aa11 became leader at term 2"),
                  line_at(900, "raft: aa11 became follower at term 2"),
                  line_at(901, "raft: newRaft aa11 [peers: [], term: 2, commit: 3, applied: 0]")});
  REQUIRE(found.processes.size() == 2);
  EXPECT(logs::time_of_day(found.processes[0].last_us) == "10:00:00.010");
}

TEST_CASE("lines of several members alternate in one file") {
  const auto found = read_lines({"a | " + line_at(1, "raft: aa11 became follower at term 1"),
                                 "b | " + line_at(2, "raft: bb22 became follower at term 1"),
                                 "a | " + line_at(3, "rafthttp: peer bb22 became active"),
                                 "b | " + line_at(4, "rafthttp: peer aa11 became active")});
  REQUIRE(found.events.size() == 4);
  EXPECT(words(found, found.events[2]) == "peer_up self=aa11 peer=bb22");
  EXPECT(words(found, found.events[3]) == "peer_up self=bb22 peer=aa11");
}

TEST_CASE("a start with a name is attributed, however many members share the file") {
  const auto said = [](int second, const std::string& member, const std::string& event) {
    return R"({"time_ms":)" + std::to_string(1000 * second) + R"(,"member":")" + member + R"(","event":")" +
           event + "\"}";
  };
  std::vector<std::string> lines;
  for (int second = 1; second < 9; ++second) {
    for (const char* member : {"a", "b", "c"})
      lines.push_back(said(second, member, second == 1 ? "started" : "follower"));
  }
  lines.push_back(said(20, "a", "started"));
  const auto found = read_lines(lines);
  REQUIRE(found.processes.size() == 4);
  EXPECT(found.processes[3].id == found.processes[0].id);
  EXPECT(std::ranges::all_of(found.processes, [](const auto& one) { return one.begins; }));
}

TEST_CASE("two logs in one file, one after the other, keep their own beginnings and ends") {
  const auto found = read_lines(
      {line_at(1, "etcdmain: etcd Version: 3.4.23"), line_at(2, "raft: aa11 became follower at term 1"),
       line_at(900, "raft: aa11 became leader at term 2"), line_at(3, "embed: name = n2"),
       line_at(4, "etcdmain: etcd Version: 3.4.23"), line_at(5, "raft: bb22 became follower at term 1")});
  REQUIRE(found.processes.size() == 2);
  EXPECT(logs::time_of_day(found.processes[0].last_us) == "10:00:00.900");
  EXPECT(logs::time_of_day(found.processes[1].last_us) == "10:00:00.005");
}

TEST_CASE("a wrapped line is joined, whether it was broken at a blank or within a word") {
  const std::string line =
      line_at(1, "raft: aa11 [logterm: 2, index: 18] sent MsgVote request to bb22 at term 5");
  for (std::size_t broken = 30; broken < line.size(); ++broken) {
    const bool blank = line[broken] == ' ';
    const auto found =
        read_lines({line.substr(0, broken), line.substr(broken + (blank ? 1 : 0)), line_at(2, "x: y")});
    CAPTURE(line.substr(broken));
    REQUIRE(found.events.size() == 1);
    EXPECT(words(found, found.events[0]) == "asked_vote self=aa11 peer=bb22 term=5");
  }
}

TEST_CASE("names of members are complete in joined lines") {
  const std::string line =
      R"({"level":"info","ts":"2026-03-01T10:00:00Z","caller":"membership/cluster.go:392","msg":"added member",)"
      R"("added-peer-id":"bb22","added-peer-peer-urls":["http://10.0.0.2:2380"]})";
  for (std::size_t broken = 60; broken < line.size(); ++broken) {
    const auto found = read_lines({line.substr(0, broken), line.substr(broken), line_at(2, "x: y")});
    CAPTURE(line.substr(broken));
    REQUIRE(found.aliases.size() == 1);
    EXPECT(found.names.text(found.aliases[0].id) == "bb22");
    EXPECT(found.names.text(found.aliases[0].address) == "10.0.0.2:2380");
  }
}

TEST_CASE("an incomplete list of members is ignored, because an id may be truncated") {
  const std::string line = line_at(1, "raft: aa11 switched to configuration voters=(43537 48162 52787)");
  for (std::size_t broken = line.find('(') + 1; broken < line.size(); ++broken) {
    CAPTURE(line.substr(broken));
    EXPECT(read_lines({line.substr(0, broken), line_at(2, "x: y")}).events.empty());
    const bool blank = line[broken] == ' ';
    const auto found =
        read_lines({line.substr(0, broken), line.substr(broken + (blank ? 1 : 0)), line_at(2, "x: y")});
    REQUIRE(found.events.size() == 1);
    EXPECT(found.configuration(found.events[0]).voters.size() == 3);
  }
}

TEST_CASE("a list of ids that continues on the next line is not taken for a time") {
  const auto found = read_lines(
      {R"({"level":"info","ts":"2026-03-01T10:00:00Z","caller":"raft/raft.go:1523","msg":"aa11 switched to)",
       "configuration voters=(1261494130475480991", "1797507523765141219 4158118007251786778 43537)\"}",
       line_at(2, "x: y")});
  REQUIRE(found.events.size() == 1);
  REQUIRE(found.events[0].configuration != 0);
  EXPECT(found.configuration(found.events[0]).voters.size() == 4);
}

TEST_CASE("a name ends with its line, unless all lines are truncated at that width") {
  for (const char* rest : {"...", "[...]", "```", "^C", "exit"}) {
    CAPTURE(rest);
    const auto found =
        read_lines({line_at(1, "etcdmain: etcd Version: 3.4.23"), line_at(2, "embed: name = n2"), rest,
                    line_at(3, "raft: aa11 became follower at term 1"),
                    line_at(4, "rafthttp: peer bb22 became active"), rest});
    REQUIRE(found.processes.size() == 1);
    EXPECT(found.names.text(found.processes[0].name) == "n2");
    EXPECT(words(found, found.events.back()) == "peer_up self=aa11 peer=bb22");
  }
  constexpr std::size_t kWidth = 50;
  std::vector<std::string> lines;
  for (const std::string& line :
       {line_at(1, "embed: name = m\xc3\xbcnchen-1"), line_at(2, "embed: election = 1000ms"),
        line_at(3, "raft: aa11 became follower at term 1")}) {
    // The only character of two bytes is before the cut.
    const std::size_t cut = kWidth + (line.contains('\xc3') ? 1 : 0);
    lines.push_back(line.substr(0, cut));
    if (line.size() > cut) lines.push_back(line.substr(cut));
  }
  lines.emplace_back("...");
  const auto found = read_lines(lines);
  REQUIRE(found.processes.size() == 1);
  EXPECT(found.names.text(found.processes[0].name) == "m\xc3\xbcnchen-1");
  EXPECT(words(found, found.events.back()) == "follower self=aa11 term=1");
}

TEST_CASE("times in seconds are refined from neighbouring lines") {
  const auto found = read_lines({"2026-03-01 10:00:00.725390 I | rafthttp: peer bb22 became active",
                                 "raft2026/03/01 10:00:00 INFO: aa11 became leader at term 2",
                                 "2026-03-01 10:00:00.730922 I | embed: ready to serve client requests"});
  REQUIRE(found.events.size() == 2);
  EXPECT(logs::time_of_day(found.events[1].time_us) == "10:00:00.725");
  EXPECT(found.events[1].precision_us <= 6000);
}

TEST_CASE("lines before the first time get that time") {
  const auto found =
      read_lines({"==> Vault server started! Log data will stream in below:", "",
                  "2026-03-01T10:00:00.500Z [INFO]  storage.raft: entering leader state: leader=\"Node at "
                  "v0:8201 [Leader]\""});
  REQUIRE(found.events.size() == 2);
  EXPECT(logs::date_and_time(found.events[0].time_us) == "2026-03-01 10:00:00.500");
  REQUIRE(found.processes.size() == 1);
  EXPECT(found.processes[0].first_us == found.events[0].time_us);
}

TEST_CASE("floods of equal lines are counted, and the longest is kept") {
  std::vector<std::string> lines;
  lines.reserve(500);
  for (int i = 0; i < 500; ++i) {
    lines.push_back(
        line_at(i, "wal: sync duration of " + std::to_string(1 + i % 7) + "s, expected less than 1s"));
  }
  const auto found = read_lines(lines);
  REQUIRE(found.events.size() == 1);
  EXPECT(found.events[0].times == 500);
  EXPECT(found.events[0].duration_us == 7'000'000);
  EXPECT(found.events_read == 500);
}

TEST_CASE("lines that are not understood are counted, with an example") {
  const auto found =
      read_lines({"some words without a time", line_at(1, "raft: aa11 does something unheard of"),
                  line_at(2, "etcdserver: purged file"), "", "more words"});
  EXPECT(found.unread_raft.lines == 1);
  EXPECT(found.place(found.unread_raft.example) == "n1.log:2");
  EXPECT(found.unread.lines == 2);
  EXPECT(found.unread.text == "some words without a time");
  EXPECT(found.lines == 5);
}

TEST_CASE("events written in the format for any program are read back unchanged") {
  const auto found =
      read_lines({line_at(1, "raft: newRaft aa11 [peers: [], term: 1, commit: 0]"),
                  line_at(2, "raft: aa11 switched to configuration voters=(43537 48162)"),
                  line_at(3,
                          "raft: aa11 [logterm: 2, index: 18, vote: 0] rejected MsgPreVote from bb22 "
                          "[logterm: 2, index: 17] at term 5"),
                  line_at(4, "rafthttp: peer bb22 became inactive (i/o timeout)"),
                  line_at(5, "wal: sync duration of 2.5s, expected less than 1s")});
  REQUIRE(found.events.size() == 5);
  std::vector<std::string> lines;
  const logs::History history(found);
  for (const auto& event : history.events()) lines.push_back(logs::to_ndjson(history, event));
  EXPECT(
      lines[0] ==
      R"({"time":"2026-03-01T10:00:00.001Z","member":"aa11","event":"restored","term":1,"place":"n1.log:1",)"
      R"("text":"newRaft aa11 [peers: [], term: 1, commit: 0]"})");
  const auto again = read_lines(lines);
  REQUIRE(again.events.size() == found.events.size());
  for (std::size_t i = 0; i < lines.size(); ++i) {
    EXPECT(again.events[i].time_us / 1000 == found.events[i].time_us / 1000);
    EXPECT(words(again, again.events[i]).substr(0, 12) == words(found, found.events[i]).substr(0, 12));
    EXPECT(again.events[i].reason == found.events[i].reason);
    EXPECT(again.events[i].duration_us == found.events[i].duration_us);
  }
  REQUIRE(again.configurations.size() == 2);  // with the empty one
  EXPECT(again.configurations[1].voters.size() == 2);
}

namespace {

// Two runs of a member, with a line that was wrapped.
std::vector<std::string> two_runs() {
  return {line_at(1, "etcdmain: etcd Version: 3.4.23"),
          line_at(2, "raft: newRaft aa11 [peers: [], term: 1, commit: 0]"),
          line_at(3, "raft: aa11 became candidate at term 2"),
          line_at(3, "raft: aa11 received MsgVoteResp from aa11 at term 2"),
          line_at(3, "raft: aa11 became leader at term 2"),
          line_at(500, "etcdmain: etcd Version: 3.4.23"),
          line_at(501, "raft: newRaft aa11 [peers: [], term: 2, commit: 9]"),
          line_at(502, "raft: aa11 [logterm: 2, index: 18] sent MsgVote"),
          " request to bb22 at term 3",
          line_at(503, "raft: aa11 became follower at term 3")};
}

// Returns the result, which must not depend on the order of the lines.
std::string outline(const logs::Collection& found) {
  const logs::History history(found);
  std::string all;
  for (const logs::Process& process : history.collection().processes)
    all += logs::time_of_day(process.first_us) + (process.begins ? " begins " : " ") +
           std::to_string(process.lines) + '\n';
  for (const logs::Event& event : history.events()) all += words(history.collection(), event) + '\n';
  return all;
}

}  // namespace

TEST_CASE("a text with its newest line first is reversed") {
  const std::vector<std::string> lines = two_runs();
  const auto found = read_lines(lines);
  EXPECT(found.processes.size() == 2);
  // A console exports the newest line first, but keeps the parts of a wrapped line in order.
  std::vector<std::string> exported(lines.rbegin(), lines.rend());
  std::swap(exported[1], exported[2]);
  const auto turned = read_lines(exported);
  EXPECT(outline(turned) == outline(found));
  // Line numbers are those of the file.
  REQUIRE(!turned.events.empty());
  EXPECT(turned.place(turned.events.front().place) == "n1.log:10");
  EXPECT(turned.place(turned.events.back().place) == "n1.log:1");
}

TEST_CASE("a text that is slightly out of order, or grows, is not reversed") {
  std::vector<std::string> lines = two_runs();
  std::swap(lines[1], lines[2]);
  std::swap(lines[6], lines[7]);
  const auto found = read_lines(lines);
  EXPECT(found.place(found.events.front().place) == "n1.log:1");
  EXPECT(found.newest_first == std::vector<bool>{false});

  // The existing lines are reversed; new lines are read in the order in which they arrive.
  logs::Reader reader;
  reader.begin_text("n1.log");
  const std::vector<std::string> all = two_runs();
  for (std::size_t i = all.size(); i > 0; --i) reader.line(all[i - 1], all.size() + 1 - i);
  reader.end_text();
  EXPECT(reader.collection().newest_first == std::vector<bool>{true});
  EXPECT(reader.collection().processes.size() == 2);
  const std::size_t events = reader.collection().events.size();
  reader.line(line_at(600, "raft: aa11 became candidate at term 4"), 11);
  reader.line(line_at(601, "raft: aa11 became leader at term 4"), 12);
  EXPECT(reader.collection().events.size() > events);  // new lines are read at once
}

TEST_CASE("a long text with its newest line first is read in parts") {
  // More text than is buffered. Most lines are not about Raft, and the oldest part does not name its member.
  const std::string padding(200'000, 'x');
  const auto minute = [](std::size_t i) {
    const std::string two = std::to_string(100 + i % 60);
    return "2026-03-01 1" + std::to_string(i / 60) + ':' + two.substr(1) + ":00.000000 I | ";
  };
  constexpr std::size_t kLines = 400;
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < kLines; ++i) {
    const std::string term = std::to_string(i + 1);
    lines.push_back(minute(i) + (i % 2 != 0 ? "etcdserver: " + padding
                                 : i < 100  ? "rafthttp: peer bb22 became active"
                                            : "raft: aa11 became follower at term " + term));
  }
  lines[0] = minute(0) + "etcdmain: etcd Version: 3.4.23";
  const auto found = read_lines(std::vector<std::string>(lines.rbegin(), lines.rend()));
  EXPECT(found.processes.size() > 1);
  const logs::Account account(found);
  REQUIRE(account.history.members().size() == 2);
  EXPECT(!account.history.member(1).has_log());
  EXPECT(account.history.events().size() == kLines / 2);
  EXPECT(account.chronicle.outages.empty());
  EXPECT(found.place(account.history.events().front().place) == "n1.log:400");
}

TEST_CASE("if the chosen format fits no line, a fitting one is suggested") {
  const auto read_as = [](logs::Dialect only) {
    logs::Reader reader(only);
    reader.begin_text("n1.log");
    std::uint64_t number = 0;
    for (const std::string& line : two_runs()) reader.line(line, ++number);
    reader.end_text();
    return reader.take();
  };
  const auto misread = read_as(logs::Dialect::Hashicorp);
  EXPECT(misread.events.empty());
  EXPECT(misread.otherwise == logs::Dialect::Etcd);
  const auto found = read_as(logs::Dialect::Etcd);
  EXPECT(!found.events.empty());
  EXPECT(found.otherwise == logs::Dialect::Unknown);
}
