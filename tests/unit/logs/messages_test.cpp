// The messages in assets/logs: each row tests itself by its sample, and mistakes in a row are reported clearly.

#include <algorithm>
#include <deque>
#include <fstream>
#include <iterator>
#include <sstream>

#include "json/field_reader.h"
#include "lines.h"
#include "logs/lines/rows.h"
#include "logs/lines/understand.h"
#include "logs/tell/report.h"
#include "readings.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

std::string line_yields(const std::string& line) {
  logs::Record record;
  logs::Reading reading;
  logs::understand_line(line, std::nullopt, record, reading);
  return yields_of(reading);
}

// Returns the mistakes of a table with one row, which is on line 2.
std::string mistakes_in_row(const std::string& fields) {
  const std::string text =
      "{\"messages\": [\n{" + fields + R"(, "versions": "1", "sample": "a", "yields": "b"}]})";
  const auto tables = logs::load_message_tables({{"new.json", text}});
  return tables ? "" : tables.error().message;
}

// Returns what the pattern takes for {detail}, or "no" if it does not fit.
std::string detail_taken(const char* words, const std::string& text) {
  const auto patterns = logs::Pattern::parse(words, logs::Pattern::Type::Hex);
  REQUIRE(patterns.ok());
  for (const logs::Pattern& pattern : *patterns) {
    logs::Values values;
    if (pattern.fits(text, values)) return std::string(values[logs::Slot::Detail]);
  }
  return "no";
}

}  // namespace

TEST_CASE("each row of messages and errors matches its sample, which yields what the row says") {
  // The files are read from the disk, because the built-in ones have no lines to report.
  std::deque<std::string> texts;
  std::vector<logs::TableFile> files = logs::built_in_tables();
  for (logs::TableFile& file : files) {
    std::ifstream in(RAFTARIUM_MESSAGE_TABLES "/" + std::string(file.name));
    file.text = texts.emplace_back(std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>());
  }
  const auto tables = logs::load_message_tables(files);
  REQUIRE_MESSAGE(tables.ok(), tables.error().message);
  std::size_t count = 0;
  for (const logs::TableFile& file : files) {
    const auto text = json::JsonText::read(std::string(file.name), file.text);
    for (const char* section : {"messages", "errors"}) {
      for (std::size_t i = 0; text->root().contains(section) && i < text->root()[section].size();
           ++i, ++count) {
        const json::Json& row = text->root()[section][i];
        const std::string path = json::FieldReader::item(section, i);
        logs::Record record;
        logs::Reading reading;
        logs::understand_line(row["sample"].get_ref<const std::string&>(), std::nullopt, record, reading);
        const json::Words matched(reading.rows.begin(), reading.rows.end());
        const bool is_own = std::ranges::contains(matched, std::string(file.name) + ": " + path);
        const std::string instead = matched.empty() ? "no row" : json::list(matched);
        EXPECT_MESSAGE(is_own,
                       text->error(path + ".sample", "expected this row to match \"" +
                                                         std::string(record.message) + "\", got " + instead)
                           .message);
        const std::string got = yields_of(reading);
        EXPECT_MESSAGE(got == row["yields"].get<std::string>(),
                       text->error(path + ".yields", "the sample yields \"" + got + '"').message);
      }
    }
  }
  EXPECT(count == tables->messages.rows.size() + tables->errors.rows.size());
  EXPECT(count > 250);
}

TEST_CASE("a fatal line ends its process, but the lines of its stack do not end it again") {
  const std::string prefix = "F260301 10:00:00.250113 245 kv/kvserver/store.go:912 ⋮ [T1,Vsystem,n1] 1021 ";
  EXPECT(line_yields(prefix + " something new went wrong") == "cockroachdb: failed reason=panic store=1");
  EXPECT(!line_yields(prefix + "!goroutine 245 [running]:").contains("failed"));
}

TEST_CASE("a mistake in a row is reported with its place and what was expected") {
  EXPECT(mistakes_in_row(R"("words": "became leader at {term}", "event": "leader")").empty());
  EXPECT(mistakes_in_row(R"("words": "became leader at {trem}")") ==
         R"(new.json:2:11: messages[0].words: unknown field {trem} (did you mean "term"?))");
  const std::pair<const char*, const char*> wrong[] = {
      {R"("words": "lost {peer:hexx}")", R"(unknown type "hexx" (did you mean "hex"?))"},
      {R"("words": "lost {peer")", "expected } after {peer"},
      {R"("words": "lost {*}{peer}")", "expected fixed words before {peer}"},
      {R"("words": "{peer}{?} is lost")", "expected at least one whole fixed word"},
      {R"("words": "<a|b|c><a|b|c><a|b|c><a|b|c> x")", "at most 64 combinations"},
      {R"("words": "won", "event": "leeder")", R"((did you mean "leader"?))"},
      {R"("words": "won", "evnt": "leader")", R"(unknown field (did you mean "event"?))"},
      {R"("words": "won", "event": "sign")", R"(the field "sign" is missing)"},
      {R"("words": "won", "marks": ["prevote"])", "messages[0].marks[0]: expected one of: pre_vote"},
      {R"("words": "won", "if": ["term"])", "messages[0].if: expected an object, got an array"},
      {R"("words": "won", "fields": {"term": 5})", "messages[0].fields.term: expected a string, got 5"},
      {R"("event": "leader")", R"(the field "words" is missing)"}};
  for (const auto& one : wrong) {
    const std::string message = mistakes_in_row(one.first);
    EXPECT_MESSAGE(message.contains(one.second), message);
    EXPECT_MESSAGE(message.substr(0, 11) == "new.json:2:", message);
  }
}

TEST_CASE("a mistake in a product is reported") {
  const auto mistakes = [](const std::string& product) {
    const std::string text = "{\"product\": " + product + "}";
    const auto tables = logs::load_message_tables(
        {{"a.json", R"({"product": {"name": "a", "title": "A", "loggers": ["x"]}})"}, {"b.json", text}});
    return tables ? "" : tables.error().message;
  };
  EXPECT(mistakes(R"({"name": "b", "title": "B", "library": "a"})").empty());
  EXPECT(mistakes(R"({"name": "a", "title": "B"})").contains("another file describes this product"));
  EXPECT(mistakes(R"({"name": "b", "title": "B", "library": "c"})")
             .contains("product.library: expected one of"));
  EXPECT(mistakes(R"({"name": "b", "title": "B", "loggers": ["x"]})").contains("no other product has"));
  EXPECT(mistakes("5").contains("expected an object, got 5"));
}

TEST_CASE("the notation of patterns") {
  EXPECT(detail_taken("lost {detail}", "LOST \t n1, and more") == "n1");
  EXPECT(detail_taken("lost {detail}: gone", "lost [::1]:80: gone") == "[::1]:80");
  EXPECT(detail_taken("lost", "lostness") == "no");
  EXPECT(detail_taken("lost{$}", "lost it") == "no");
  EXPECT(detail_taken("{*}to {detail}", "into a, to b") == "b");
  EXPECT(detail_taken("<won|lost> {detail:hex}", "lost 00ff") == "ff");
  EXPECT(detail_taken("lost {detail:hex}", "lost fear") == "no");
  EXPECT(detail_taken("lost{?} in {term}{?} at {detail}", "lost at home") == "home");
  EXPECT(detail_taken("lost{?} at {detail}", "lost").empty());
  EXPECT(detail_taken("at {detail:url}", "at [\"https://[::1]:2380/raft\"]") == "[::1]:2380");
  EXPECT(detail_taken("at {detail:url}", "at [fd00::1]:2380") == "[fd00::1]:2380");
  EXPECT(detail_taken("at {detail:url}", "at [[fd00::1]:2380]") == "[fd00::1]:2380");
  EXPECT(detail_taken("at {detail:url}", "at [10.0.0.1:2380]") == "10.0.0.1:2380");
  EXPECT(detail_taken("at {detail:url}", "at [10.0.0.1:2380]: refused") == "10.0.0.1:2380");
  EXPECT(detail_taken("set {{detail:text}} <nil>", "set {a, b} <nil>") == "a, b");
}

TEST_CASE("the index offers only the patterns that share a rare word with a line, however many there are") {
  std::vector<logs::Pattern> all;
  for (int i = 0; i < 26 * 26; ++i) {
    const std::string word = {'x', static_cast<char>('a' + i / 26), static_cast<char>('a' + i % 26)};
    all.push_back(
        logs::Pattern::parse("failed to " + word + " {peer}", logs::Pattern::Type::Word)->front());
  }
  std::vector<const logs::Pattern*> patterns;
  patterns.reserve(all.size());
  for (const logs::Pattern& pattern : all) patterns.push_back(&pattern);
  const logs::PatternIndex index(patterns);
  logs::PatternIndex::Candidates found;
  REQUIRE(index.look_up("Failed to xba n1, failed to XAB, failed to xba", found) == 2);
  EXPECT(found[0] == 1);
  EXPECT(found[1] == 26);
  EXPECT(index.look_up("failed to do anything", found) == 0);
}

TEST_CASE("an error without a row counts only if a known product wrote it") {
  const std::string error = "request failed: error=\"x509: certificate signed by unknown authority\"";
  EXPECT(line_yields("2026-03-01T10:00:00.250Z [ERROR] agent.server: " + error) ==
         "consul: sign reason=certificate_authority sign=cert_authority");
  EXPECT(line_yields("2026-03-01T10:00:00.250Z [ERROR] auth.ldap: " + error) == "not read");
  EXPECT(line_yields(
             R"(time="2026-03-01T10:00:00Z" level=error msg="failed to start container" error=timeout)") ==
         "not read");
}

TEST_CASE("a fatal line without a row is a crash only if a known product wrote it") {
  EXPECT(line_yields("2026-03-01 10:00:00.100000 C | etcdmain: a new reason") ==
         "etcd: failed reason=panic");
  EXPECT(line_yields(R"({"level":"fatal","caller":"etcdmain/etcd.go:204","msg":"a new reason"})") ==
         "etcd: failed reason=panic");
  EXPECT(line_yields(R"([2026/03/01 10:00:00.009 +00:00] [FATAL] [server.rs:492] ["a new reason"])") ==
         "tikv: failed reason=panic");
  EXPECT(
      line_yields(
          "Mar  1 10:00:00 host7 cockroach[12]: F260301 10:00:00.714051 189 server/server.go:133  a new reason") ==
      "cockroachdb: failed reason=panic");
  for (const char* other : {"2026-03-01 10:00:00.100000 E | etcdmain: a new reason",
                            "F0301 10:00:00.714051    1188 server.go:133] a new reason",
                            R"(time="2026-03-01T10:00:00Z" level=fatal msg="a new reason")",
                            R"([2026/03/01 10:00:00.009 +00:00] [FATAL] [terror.go:292] ["a new reason"])"})
    EXPECT_MESSAGE(line_yields(other).ends_with("not read"), other);
}

TEST_CASE("a message tells the same if a collector or a person took parts of its line") {
  const std::string message =
      R"(failed to make requestVote RPC: target="{Voter n2 192.0.2.2:8300}" error="i/o timeout")";
  const std::string line = "2026-03-01T10:00:00.250Z [ERROR] raft: " + message;
  EXPECT(line_yields(line).contains("peer_down reason=timeout"));
  for (const std::string& other :
       {message, "vault_1  | " + message, "2026-03-01T10:00:00.251Z [agent-x] " + line})
    EXPECT_MESSAGE(line_yields(other) == line_yields(line), other, ": ", line_yields(other));
  const std::string tikv = R"([raft.rs:1177] ["starting a new election"] [term=121] [raft_id=7])";
  EXPECT(line_yields(tikv).contains("timed_out"));
  EXPECT(line_yields(tikv) == line_yields("[2026/03/01 10:00:00.009 +00:00] [INFO] " + tikv));
}

TEST_CASE(
    "members without a leader are not the whole cluster if its voters are unknown and a leader goes on") {
  const auto role = [](const char* time, const std::string& host, const std::string& role,
                       const std::string& more = "") {
    return "2026-03-01T10:" + std::string(time) + ".000Z [INFO]  agent.server.raft: entering " + role +
           " state: " + (role == "leader" ? "leader" : "node") + "=\"Node at " + host + ":8300 [" + role +
           "]\"" + more + '\n';
  };
  const auto stands = [&](const std::string& host) {
    return role("05:10", host, "candidate", " term=11") + role("05:20", host, "candidate", " term=12");
  };
  const std::string leads =
      role("00:05", "192.0.2.1", "leader") +
      "2026-03-01T10:09:00.000Z [INFO]  agent.server.raft: compacting logs: from=1 to=2\n";
  const logs::Account account(
      logs::read_texts({{"a.log", leads}, {"b.log", stands("192.0.2.2")}, {"c.log", stands("192.0.2.3")}}));
  REQUIRE(!account.diagnosis.findings.empty());
  REQUIRE(account.diagnosis.findings[0].no_writes.has_value());
  EXPECT(account.diagnosis.findings[0].no_writes->members == logs::MemberList{1, 2});
}

TEST_CASE("a sentence that quotes a message is no event") {
  EXPECT(line_yields("Error: etcdserver: no leader") == "etcd: no_leader sign=no_leader of_client");
  for (const char* sentence : {"We saw etcdserver: no leader last week.", "It took too long (5s) to fix.",
                               "Is this about the QuorumPeer?", "Maybe there was no space left on device."})
    EXPECT_MESSAGE(line_yields(sentence) == "not read", sentence);
}

// products/NAME.log has the logs of a few members. NAME.txt has their leader terms, and the cause of the first finding.
TEST_CASE("a small log of a product is told rightly") {
  std::size_t count = 0;
  for (const logs::Product& product : logs::products()) {
    const std::string path = RAFTARIUM_PRODUCT_LOGS "/" + product.name;
    std::ifstream log(path + ".log");
    if (!log.is_open()) continue;
    std::vector<std::string> lines;
    for (std::string line; std::getline(log, line);) lines.push_back(line);
    const logs::Account account(logs::read_lines(lines, "all.log"));
    std::string told = std::to_string(account.history.members().size()) + " members\n";
    for (const logs::LeaderTerm& leader_term : account.chronicle.leader_terms) {
      told += account.history.member(leader_term.member).name + " leads term " +
              std::to_string(leader_term.term) + " from " + logs::time_of_day(leader_term.from_us) +
              " UTC\n";
    }
    std::ostringstream report;
    write_json(account, report);
    told += "cause: " + json::dumped(json::Json::parse(report.str())["findings"][0]["cause"]) + '\n';
    std::ifstream right(path + ".txt");
    EXPECT_MESSAGE(told == std::string(std::istreambuf_iterator<char>(right), {}), product.name,
                   ".txt: got\n", told);
    EXPECT(logs::products()[account.history.collection().processes[0].product].name == product.name);
    ++count;
  }
  EXPECT(count > 0);
}
