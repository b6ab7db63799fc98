// The fallback: warnings and errors that no table explains, in the formats of any program.

#include "logs/why/unexplained.h"

#include <sstream>

#include "base/text.h"
#include "cluster.h"
#include "logs/tell/report.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

// "error 1: the message"
std::vector<std::string> unexplained_in(const std::vector<std::string>& lines) {
  const logs::Account account = logs::account_of(lines);
  return logs::mapped(account.diagnosis.unexplained, [](const logs::Template* all) {
    return base::text(name_of(all->level), ' ', all->count, ": ", all->text);
  });
}

std::string report_on(const std::vector<std::string>& lines) {
  std::ostringstream out;
  write_text(logs::account_of(lines), out);
  return out.str();
}

std::string hclog(double s, const std::string& rest) { return logs::time_at(s) + ' ' + rest; }

// A word without digits that differs for each number.
std::string word_for(std::size_t number) {
  std::string word = "w";
  for (; number > 0; number /= 20) word += static_cast<char>('g' + number % 20);
  return word;
}

}  // namespace

TEST_CASE("a line keeps its level in every format") {
  const std::pair<const char*, const char*> all[] = {
      {"error", R"({"level":"error","ts":"2026-03-01T10:00:00Z","msg":"gear stuck"})"},
      {"error",
       R"({"severity":"ERROR","time":"2026-03-01T10:00:00Z","message":"no","error":"gear stuck"})"},
      {"error", R"({"level":50,"time":1772359200000,"msg":"gear stuck"})"},
      {"warning",
       R"({"t":{"$date":"2026-03-01T10:00:00.000+00:00"},"s":"W","c":"REPL","msg":"gear stuck"})"},
      {"error",
       R"({"timestamp":"2026-03-01T10:00:00Z","level":"ERROR","fields":{"message":"gear stuck"}})"},
      {"error", R"({"@level":"error","@message":"gear stuck","@timestamp":"2026-03-01T10:00:00Z"})"},
      {"error", R"({"log":"E0301 10:00:00.000000 1 a.go:1] gear stuck\n","time":"2026-03-01T10:00:00Z"})"},
      {"error", R"({"MESSAGE":"gear stuck","PRIORITY":"3","__REALTIME_TIMESTAMP":"1772359200000000"})"},
      {"warning", R"(time="2026-03-01T10:00:00Z" level=warning msg="gear stuck")"},
      {"error", R"(t=2026-03-01T10:00:00Z lvl=eror msg="gear stuck")"},
      {"error", "ERRO[0003] gear stuck"},
      {"warning", "W0301 10:00:00.000000    7 main.cc:12] gear stuck"},
      {"error", "2026-03-01 10:00:00.000000 E | store: gear stuck"},
      {"error", "[2026-03-01 10:00:00,000] ERROR gear stuck (org.example.Server)"},
      {"warning", "2026-03-01 10:00:00,000 [myid:1] - WARN  [main:Peer@12] - gear stuck"},
      {"error", "2026-03-01T10:00:00.000Z\terror\tstore/a.go:1\tgear stuck\t{\"id\": 1}"},
      {"error", "2026-03-01T10:00:00.000Z [ERROR] store: gear stuck: id=1"},
      {"error", R"([2026/03/01 10:00:00.000 +00:00] [ERROR] [a.rs:1] ["gear stuck"] [id=1])"},
      {"warning", "[7] 2026/03/01 10:00:00.000000 [WRN] gear stuck"},
      {"error", "ERROR 2026-03-01 10:00:00,000 [shard 0] cluster - gear stuck"},
      {"error", "2026.03.01 10:00:00.000000 [ 33 ] {} <Error> Store: gear stuck"},
      {"warning", "2026-03-01T10:00:00+01:00 | WARN  | gear stuck"},
      {"error", "Mar  1 10:00:00 host1 store[12]: Error: gear stuck"},
      {"error", "<27>Mar  1 10:00:00 host1 store[12]: gear stuck"},
      {"warning", "[store] 2026/03/01 10:00:00 failed to turn: gear stuck"},
      {"warning", "2026/03/01 10:00:00 gear stuck: cannot turn"},
      {"error", R"(time=2026-03-01T10:00:00Z level=info msg="[ERROR] gear stuck")"},
      {"error", "ERROR: I found my gear stuck"},
      {"fatal", "thread 'main' panicked at src/a.rs:1:2: gear stuck"},
      {"fatal", "Exception in thread \"main\" java.lang.IllegalStateException: gear stuck"},
      {"error", "Mar  1 10:00:00 host1 store[12]: java.io.IOException: gear stuck"},
      {"warning", "Mai 14 10:00:00 host1 store[12]: cannot turn: gear stuck"},
      {"error", "ValueError: gear stuck"}};
  for (const auto& row : all) {
    const char* const line = row.second;
    CAPTURE(line);
    const std::vector<std::string> found = unexplained_in({line});
    EXPECT(found.size() == 1);
    if (found.empty()) continue;
    CAPTURE(found[0]);
    EXPECT(found[0].starts_with(row.first));
    EXPECT(found[0].contains("gear stuck"));
  }
}

TEST_CASE("ordinary lines, settings, sentences and documents are no errors") {
  for (const char* line :
       {"2026-03-01T10:00:00.000Z [INFO]  store: the last error was cleared",
        "2026/03/01 10:00:00 done, failed=0", "[2026-03-01 10:00:00,000] INFO log.level = ERROR",
        "2026/03/01 10:00:00 starting with LOG=ERROR", "I keep getting an ERROR in my logs",
        R"({"title":"ERROR: connection refused"})",
        R"(  "description": "A write failed: ERROR, connection refused",)"}) {
    CAPTURE(std::string(line));
    EXPECT(unexplained_in({line}).empty());
  }
}

TEST_CASE("lines that differ in numbers, ids, addresses and values have one template") {
  EXPECT(logs::template_of(R"(send 12 to db.example:80 id deadbeef peer=b user="a b" error="no room")") ==
         R"(send * to *:* id * peer=* user=* error="no room")");
  const auto found = unexplained_in({hclog(2, "[ERROR] store: lost 10.0.0.2:80: user=ann error=full"),
                                     hclog(1, "[ERROR] store: lost 10.0.0.3:81: user=bob error=full"),
                                     hclog(3, "[ERROR] store: lost 10.0.0.3:81: user=bob error=shut")});
  REQUIRE(found.size() == 2);
  EXPECT(found[1] == "error 2: store: lost 10.0.0.3:81: user=bob error=full");
}

TEST_CASE("a stack trace gives its error the root cause, and lines without a time count one by one") {
  const auto traced =
      unexplained_in({"[2026-03-01 10:00:00,000] ERROR Cannot go on", "java.lang.RuntimeException: outer",
                      "\tat org.example.A.run(A.java:1)", "Caused by: java.io.IOException: inner"});
  REQUIRE(traced.size() == 1);
  EXPECT(traced[0] == "error 1: Cannot go on | Caused by: java.io.IOException: inner");
  const logs::Collection found = logs::read_lines({"INFO up", "ERROR one", "INFO on", "WARN two"});
  REQUIRE(found.templates.size() == 2);
  EXPECT(found.templates[0].place.line == 2);
  EXPECT(found.templates[1].place.line == 4);
}

TEST_CASE("templates are ranked by level, by onset near the trouble and by rarity, also under a finding") {
  std::vector<std::string> lines = {hclog(-900, "[ERROR] app: early"), hclog(-899, "[WARN]  app: minor")};
  for (const std::string& line : logs::slow_disk()) lines.push_back(line);
  for (const char* message : {"often", "often", "rare"})
    lines.push_back(hclog(21, base::text("[ERROR] app: ", message)));
  EXPECT(base::listed(unexplained_in(lines)) ==
         "error 1: app: rare, error 2: app: often, error 1: app: early and warning 1: app: minor");
  const std::string report = report_on(lines);
  EXPECT(report.find("the disk of the leader a") < report.find("Unexplained: 4 errors and 1 warning"));
  EXPECT(report.contains("app: rare"));
}

TEST_CASE("rare errors do not hide one that floods the log") {
  std::vector<std::string> lines(50, hclog(1, "[ERROR] app: flood"));
  for (std::size_t i = 0; i < 30; ++i) lines.push_back(hclog(2, "[ERROR] app: " + word_for(i)));
  const std::string report = report_on(lines);
  EXPECT(report.contains("app: flood"));
  EXPECT(report.contains("21 more messages"));
}

TEST_CASE("an unexplained warning rules out \"no trouble\", and an error is trouble") {
  std::vector<std::string> lines = logs::first_election("a");
  lines.push_back(hclog(5, "[WARN]  app: odd"));
  EXPECT(logs::account_of(lines).diagnosis.summary == "a leads, but 1 warning is unexplained: app: odd");
  EXPECT(!logs::account_of(lines).diagnosis.trouble);
  lines.push_back(hclog(6, "[ERROR] app: bad"));
  EXPECT(logs::account_of(lines).diagnosis.trouble);
}

TEST_CASE("a known message is unexplained if it passes on an unknown error, or is all there is") {
  const std::string leads =
      hclog(0, R"([INFO]  raft: entering leader state: leader="Node at a:1 [Leader]")");
  EXPECT(logs::account_of({leads, hclog(5, "[ERROR] raft: failed to commit logs: error=gremlins")})
             .diagnosis.trouble);
  EXPECT(
      unexplained_in({"2026-03-01 10:00:00.250113 W | etcdserver: server is likely overloaded"}).size() ==
      1);
}

TEST_CASE("an error of the system is looked up in a line of any level") {
  for (const char* line :
       {"2026-03-01T10:00:00.000Z [INFO]  app: retry: bind: permission denied",
        "I0301 10:00:00.000000 1 a.go:1] dial tcp 10.0.0.2:80: connect: no route to host",
        "app: handshake: x509: certificate signed by unknown authority"}) {
    CAPTURE(line);
    EXPECT(report_on({line}).contains("Only a guess: "));
  }
}

TEST_CASE("the number of templates is bounded, and a flood of warnings leaves room for an error") {
  constexpr std::size_t kMost = logs::TemplateTable::kMaxPerLevel;
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < kMost + 100; ++i) {
    lines.push_back(hclog(1, "[WARN]  app: " + word_for(i) + " is " + word_for(i)));
    lines.push_back(hclog(1, "[ERROR] app: there is no user " + word_for(i)));
  }
  lines.push_back(hclog(2, "[ERROR] app: the last straw"));
  const logs::Account account = logs::account_of(lines);
  EXPECT(account.history.collection().templates.size() == kMost + logs::TemplateTable::kMaxPerOpening + 2);
  EXPECT(account.diagnosis.warnings == kMost + 100);
  EXPECT(account.diagnosis.errors == kMost + 101);
  EXPECT(logs::any_of(most_telling(account.diagnosis),
                      [](const logs::Template* all) { return all->text == "app: the last straw"; }));
}

TEST_CASE("a report invents no fraction, no date and no totals") {
  const std::string leads = R"( [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state)";
  const std::string report = report_on({"2026/03/01 17:54:15" + leads});
  EXPECT(report.contains("17:54:15  10.0.0.1:8300 leads"));
  EXPECT(report.contains("\nat least 1 member, 1 leader term"));
  EXPECT(report_on({"2026/03/01 17:54:15" + leads, "2026/03/01 17:54:19.250 [INFO] app: on"})
             .contains("17:54:15  10.0.0.1:8300 leads"));
  EXPECT(!report_on({"17:54:15" + leads}).contains("01-01"));
  EXPECT(!report_on({"ERROR gear stuck"}).contains("0 "));
}
