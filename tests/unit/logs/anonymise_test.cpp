// Anonymised logs, which can be shared with others.

#include <sstream>

#include "cluster.h"
#include "logs/merge/ndjson.h"
#include "logs/tell/report.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

std::string zap(const std::string& time, const std::string& rest) {
  return R"({"level":"info","ts":"2026-03-01T10:00:)" + time + R"(Z","caller":"x/y.go:1",)" + rest + '}';
}

std::vector<std::string> secretive_lines() {
  const std::string request =
      R"(read-only range request "key:\"/registry/secrets/gold\" " with result "x")";
  return {
      zap("01.000", R"x("msg":"starting an etcd server","name":"bank-db-7","data-dir":"/srv/bank/etcd")x"),
      zap("01.010", R"x("msg":"added member","local-member-id":"aa11223344556677",)x"
                    R"x("added-peer-id":"bb11223344556677",)x"
                    R"x("added-peer-peer-urls":["https://vault.bank.example:2380"])x"),
      zap("01.020",
          R"x("msg":"aa11223344556677 switched to configuration voters=(12254613664636954231)")x"),
      zap("02.000", R"x("msg":"aa11223344556677 became leader at term 5")x"),
      zap("03.000", R"x("msg":"peer became inactive (message send to peer failed)",)x"
                    R"x("peer-id":"bb11223344556677","error":"dial tcp: lookup vaultbox on 10.1.2.3:53: )x"
                    R"x(read udp [fd00::7]:5->10.1.2.3:53: i/o timeout")x"),
      "2026-03-01 10:00:04.1 W | etcdserver: " + request + " took too long (123.5ms) to execute",
      "2026-03-01 10:00:05.1 I | wal: no space left on device: write /srv/bank/etcd/member/wal/1.wal"};
}

logs::Account anonymised(logs::Collection found) {
  logs::History history(std::move(found));
  history.anonymise();
  return logs::Account(std::move(history));
}

// Returns the report in every format.
std::string all_of(const logs::Account& account) {
  std::ostringstream out;
  write_text(account, out);
  write_markdown(account, "a.svg", out);
  write_json(account, out);
  write_svg(account, out);
  for (const logs::Event& event : account.history.events())
    out << to_ndjson(account.history, event) << '\n';
  return out.str();
}

}  // namespace

TEST_CASE("anonymised reports contain no names of members, hosts, paths or keys") {
  constexpr const char* kSecrets[] = {
      "bank", "aa11", "bb11",   "vault", "10.1.2.3", "fd00", "12254613664636954231",
      "gold", "/srv", "secrets"};
  logs::Collection found = logs::read_lines(secretive_lines(), "/home/me/bank/aa11.log");
  const std::string before = all_of(logs::Account(found));
  const std::string after = all_of(anonymised(found));
  for (const char* secret : kSecrets) EXPECT_MESSAGE(!after.contains(secret), secret);
  EXPECT(before.contains("bank-db-7 leads in term 5."));
  EXPECT(after.contains("n1 leads in term 5."));
  EXPECT(after.contains("lookup host1 on host2:53: read udp host3:5"));
}

TEST_CASE("members on the same machine are distinguished by their ports") {
  logs::Collection found = logs::read_lines(
      {"2026-03-01T10:00:00.5Z [INFO]  raft: entering leader state: leader=\"Node at 127.0.0.1:8300 [Leader]\"",
       "2026-03-01T10:00:01.5Z [ERROR] raft: failed to heartbeat to: peer=127.0.0.1:8301 error=\"dial tcp "
       "127.0.0.1:8301: connect: connection refused\""});
  found = anonymised(found).history.collection();
  EXPECT(found.text(found.events.back()).contains("n2"));
  EXPECT(!found.text(found.events.back()).contains("127"));
}

TEST_CASE("words that look like no address are replaced too, also in details, signs and groups") {
  const std::string own = R"("event":"peer_down","peer":"b","group":"payroll","reason":"unresolved",)";
  const std::string after = all_of(anonymised(
      logs::read_lines({logs::at(1, "a",
                                 own + R"("detail":"goldbox","sign":"acme_alarm",)"
                                       R"("text":"mallory at fd00:1234::7 is valid for ledger")"),
                        logs::at(2, "a", R"("event":"follower","term":2,"group":"invoices")")})));
  for (const char* secret : {"payroll", "invoices", "goldbox", "acme", "mallory", "fd00", "1234", "ledger"})
    EXPECT_MESSAGE(!after.contains(secret), secret);
  EXPECT(after.contains(" is valid for "));
}

TEST_CASE("an address that every machine has stays, because it explains an outage") {
  const logs::Account account = anonymised(logs::read_lines(
      {"2026-03-01T10:00:00Z [INFO]  raft: entering candidate state: node=\"Node at [::]:8201 [Candidate]\" term=6"}));
  EXPECT(account.history.member(0).name == "n1");
  EXPECT(account.history.member(0).address == "[::]:8201");
}
