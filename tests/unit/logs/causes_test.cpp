// The causes and remedies of assets/logs: each row by its sample, the mistakes that the loader reports, and the promise
// not to advise harm.

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>

#include "base/text.h"
#include "cluster.h"
#include "logs/why/wording.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

namespace {

// Expands the short form of samples: "elected", or "20 a slow_sync duration=8s". Other lines are real ones.
logs::Account account_of_sample(const std::vector<std::string>& sample) {
  std::vector<std::string> lines;
  for (const std::string& line : sample) {
    const std::vector<std::string> words = base::words_in(line);
    if (line == "elected") {
      lines = logs::first_election("a");
    } else if (words[0].find_first_not_of("0123456789.") != std::string::npos) {
      lines.push_back(line);
    } else {
      std::string fields = base::text(R"("event":")", words.at(2), '"');
      for (std::size_t i = 3; i < words.size(); ++i) {
        const std::string key = words[i].substr(0, words[i].find('='));
        std::string value = base::text('"', words[i].substr(key.size() + 1), '"');
        if (const std::size_t comma = value.find(','); comma != std::string::npos)
          value.replace(comma, 1, "\",\"");
        if (key == "voters" || key == "learners") value = base::text('[', value, ']');
        if (key == "pre_vote" || key.ends_with("term") || key == "index")
          value = words[i].substr(key.size() + 1);
        fields += base::text(",\"", key, "\":", value);
      }
      lines.push_back(logs::at(std::stod(words[0]), words[1], fields));
    }
  }
  // Each member gets a file of its own.
  std::map<std::string, std::vector<std::string>> files;
  for (const std::string& line : lines) {
    const std::size_t member = line.find(R"("member":")");
    files[member == std::string::npos ? "n1" : line.substr(member + 10, 1)].push_back(line);
  }
  logs::Reader reader;
  for (const auto& [name, its_lines] : files) {
    reader.begin_text(name + ".log");
    for (std::size_t i = 0; i < its_lines.size(); ++i) reader.line(its_lines[i], i + 1);
    reader.end_text();
  }
  return logs::Account(reader.take());
}

logs::Finding first_finding(const std::vector<std::string>& sample) {
  const logs::Account account = account_of_sample(sample);
  REQUIRE(!account.diagnosis.findings.empty());
  return account.diagnosis.findings.front();
}

// An empty slot leaves a double blank, or a blank before a mark.
void expect_whole_sentences(const std::string& text) {
  CAPTURE(text);
  for (const char* gap : {"  ", " .", " ,", " :", "( ", " )", "()", "{", "}", "|"})
    EXPECT(text.find(gap) == std::string::npos);
  EXPECT((text.empty() || text.back() == '.' || text.back() == '?'));
}

bool advises_recovery(const std::string& text) {
  const std::vector<std::string> ways = {"force-new-cluster",   "peers.json", "snapshot restore",
                                         "restore the cluster", "pd-recover", "remove-failed-stores",
                                         "debug recover"};
  return logs::any_of(ways, [&](const std::string& way) { return text.find(way) != std::string::npos; });
}

std::string mistake_in(const std::string& text) {
  const auto known = logs::load_knowledge({{"t.json", text}});
  return known ? std::string() : known.error().message;
}

std::string with_cause(const std::string& fields, const std::string& what = "w") {
  return R"({"causes": [{"name": "x", "about": "line", "what": ")" + what + R"(", "remedy": "r")" + fields +
         "}]";
}

}  // namespace

TEST_CASE("the tables of causes load from their files, which gives mistakes their lines") {
  std::vector<std::string> texts;
  std::vector<logs::TableFile> files = logs::built_in_tables();
  texts.reserve(files.size());
  for (logs::TableFile& file : files) {
    std::ifstream in(std::filesystem::path(RAFTARIUM_MESSAGE_TABLES) / file.name);
    file.text = texts.emplace_back(std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>());
  }
  const auto known = logs::load_knowledge(files);
  REQUIRE_MESSAGE(known.ok(), known.error().message);
  EXPECT(known->causes.size() == logs::built_in_knowledge().causes.size());
}

TEST_CASE("every cause is the first answer to its sample, in whole sentences") {
  for (const logs::Cause& cause : logs::built_in_knowledge().causes) {
    CAPTURE(cause.name);
    REQUIRE(!cause.sample.empty());
    const logs::Account account = account_of_sample(cause.sample);
    CAPTURE(account.diagnosis.summary);
    EXPECT(!account.diagnosis.findings.empty());
    if (account.diagnosis.findings.empty()) continue;
    const logs::Finding& finding = account.diagnosis.findings.front();
    EXPECT(finding.name == cause.name);
    EXPECT(finding.what == account.diagnosis.summary);
    EXPECT(finding.what.find(". ") == std::string::npos);
    EXPECT(!finding.remedy.empty());
    for (const std::string& text : {finding.what, finding.why, finding.remedy, finding.harm})
      expect_whole_sentences(text);
  }
}

TEST_CASE("every sign that a cause asks for is given by a message") {
  std::string tables;
  for (const logs::TableFile& file : logs::built_in_tables()) tables += file.text;
  std::erase(tables, ' ');
  for (const logs::Cause& cause : logs::built_in_knowledge().causes) {
    for (const std::string& condition : cause.shown_by) {
      for (std::size_t at = condition.find('#'); at != std::string::npos;
           at = condition.find('#', at + 1)) {
        const std::string sign = condition.substr(at + 1, condition.find_first_of(", ", at) - at - 1);
        CAPTURE(sign);
        EXPECT(tables.find(base::text(R"("sign":")", sign, '"')) != std::string::npos);
      }
    }
  }
}

TEST_CASE("every remedy is chosen for its product and versions, and fits the samples of its causes") {
  const logs::Knowledge& known = logs::built_in_knowledge();
  for (const logs::Cause& cause : known.causes) {
    std::optional<logs::Account> account;
    for (const logs::Remedy& remedy : known.remedies) {
      if (std::find(remedy.causes.begin(), remedy.causes.end(), cause.name) == remedy.causes.end())
        continue;
      CAPTURE(cause.name);
      CAPTURE(remedy.product);
      const char* version = remedy.versions.empty() ? "" : remedy.versions[0] == '<' ? "0.1" : "v99.0.1";
      EXPECT(&known.remedy_for(cause, logs::product_named(remedy.product), version) == &remedy);
      EXPECT(remedy.page.starts_with("https://"));
      if (!account) account = account_of_sample(cause.sample);
      logs::Knowledge alone{{cause}, {}, known.phrases};
      alone.causes[0].remedy = remedy;
      const logs::Diagnosis diagnosis = logs::diagnose(account->history, account->chronicle, alone);
      REQUIRE(!diagnosis.findings.empty());
      expect_whole_sentences(diagnosis.findings[0].remedy);
      expect_whole_sentences(diagnosis.findings[0].harm);
    }
  }
}

TEST_CASE("a product gets the remedy of its library, but not that of a product that it embeds") {
  const logs::Knowledge& known = logs::built_in_knowledge();
  const auto remedy = [&](const std::string& name, const char* product, const char* version) {
    const logs::Cause* cause =
        logs::first_of(known.causes, [&](const logs::Cause& one) { return one.name == name; });
    return known.remedy_for(*cause, logs::product_named(product), version).text;
  };
  EXPECT(remedy("link_deposed_leader", "vault", "").find("hashicorp/raft") != std::string::npos);
  EXPECT(remedy("quota_exceeded", "pd", "").find("etcdctl") == std::string::npos);
  EXPECT(remedy("majority_lost", "etcd", "3.4.23").find("etcdctl snapshot") != std::string::npos);
  EXPECT(remedy("majority_lost", "etcd", "3.10.0").find("etcdutl snapshot") != std::string::npos);
}

TEST_CASE("every remedy that removes a member or destroys data names its risk") {
  const auto destroys = [](const std::string& text) {
    static constexpr const char* kSteps[] = {
        "member remove",    "remove-peer",      "member delete",    "store delete",   "remove its",
        "remove that peer", "remove it",        "remove the peer",  "remove the old", "remove a stale",
        "remove stale",     "remove a dead",    "remove those",     "delete old",     "delete {its",
        "empty data",       "replace the disk", "{@replace_member}"};
    return logs::any_of(kSteps, [&](const char* step) { return logs::has_word(text, step); });
  };
  const logs::Knowledge& known = logs::built_in_knowledge();
  std::vector<logs::Remedy> remedies = known.remedies;
  for (const logs::Cause& cause : known.causes) remedies.push_back(cause.remedy);
  for (const logs::Remedy& remedy : remedies) {
    CAPTURE(remedy.text);
    EXPECT((!destroys(remedy.text) || !remedy.harm.empty()));
  }
}

TEST_CASE("only a majority that has lost its data leads to a recovery, and its cost is named") {
  const logs::Knowledge& known = logs::built_in_knowledge();
  for (const logs::Cause& cause : known.causes) {
    for (std::size_t product = 0; product < logs::products().size(); ++product) {
      CAPTURE(cause.name);
      const logs::Remedy& remedy = known.remedy_for(cause, static_cast<logs::ProductId>(product), "");
      EXPECT(advises_recovery(remedy.text) == (cause.name == "majority_lost"));
      if (advises_recovery(remedy.text)) EXPECT(!remedy.harm.empty());
    }
  }
  for (const auto& [name, phrase] : known.phrases) EXPECT(!advises_recovery(phrase));
  const std::string damaged = " refused_start reason=damaged";
  EXPECT(first_finding({"elected", "20 a" + damaged, "20 b" + damaged}).name == "majority_lost");
  // One member is a minority. Two may be one too, if the voters are unknown. A later leader proves a majority.
  EXPECT(first_finding({"elected", "20 b" + damaged}).name == "data_damaged");
  EXPECT(first_finding({"20 a" + damaged, "20 b" + damaged}).name == "data_damaged");
  EXPECT(first_finding({"elected", "20 a" + damaged, "20 b" + damaged, "90 c leader term=2"}).name ==
         "data_damaged");
}

TEST_CASE(
    "the answer gives the time in which nothing could be committed, which begins before the leader falls") {
  EXPECT(
      first_finding({"elected", "11.4 b timed_out", "12.3 a no_quorum", "12.7 b leader term=2"}).what ==
      "No writes from 10:00:09.9 to 10:00:12.7 (about 2.8 s): the leader a was cut off from the others.");
  EXPECT(
      first_finding({"elected", "22.9 b timed_out", "23 a higher_term peer=b other_term=2",
                     "23 b leader term=2", "24 a slow_sync duration=14s"})
          .what ==
      "No writes from 10:00:10 to 10:00:23 (about 13 s): the disk of the leader a took 14 s for one sync.");
  // One member's log does not speak for the cluster.
  EXPECT(first_finding({"0 a no_leader", "4 a no_leader"}).what ==
         "No writes through a from 10:00:00 on (at least 4 s): a has no leader.");
}

TEST_CASE("a line that tells replaces the guesses about its consequences, but not other troubles") {
  const auto names = [](const std::vector<std::string>& sample) {
    std::string all;
    for (const logs::Finding& finding : account_of_sample(sample).diagnosis.findings)
      all += finding.name + ' ';
    return all;
  };
  EXPECT(names({"0 a candidate term=9", "0.1 a peer_down peer=b reason=certificate_expired",
                "0.1 a peer_down reason=certificate", "9 a candidate term=10"}) == "certificate_expired ");
  EXPECT(names({"elected", "19 a peer_down reason=certificate", "20 a failed reason=panic",
                "21 b leader term=2", "25 a started term=1", "26 a follows peer=b term=2"}) ==
         "leader_died certificate_rejected ");
  // The name of a pod vanishes while it restarts.
  EXPECT(names({"elected", "20 c stopping", "21 a peer_down peer=c reason=unresolved",
                "80 c started term=1", "90 a peer_up peer=b"}) == "member_stopped ");
}

TEST_CASE("a rolling restart is one finding, and no trouble") {
  const logs::Account account = account_of_sample(
      {"elected", "20 b stopping", "23 b started term=1", "40 c stopping", "43 c started term=1",
       "60 a stopping", "61.5 b leader term=2", "63 a started term=1", "90 b peer_up peer=a"});
  REQUIRE(account.diagnosis.findings.size() == 1);
  EXPECT(
      account.diagnosis.summary ==
      "No writes from 10:01:00.0 to 10:01:01.5 (1.5 s): the leader a was shut down, and so were b and c.");
  EXPECT(!account.diagnosis.trouble);
  EXPECT(
      account_of_sample({"elected", "20 c failed reason=panic", "60 b peer_up peer=a"}).diagnosis.trouble);
}

TEST_CASE("other logs are asked for only if they are missing") {
  const std::vector<std::string> fall = {"20 b timed_out", "20.1 a higher_term peer=b term=1 other_term=2",
                                         "20.2 b leader term=2"};
  std::vector<std::string> whole = {"elected", fall[0], fall[1], fall[2], "30 c follows peer=b term=2"};
  EXPECT(first_finding(whole).remedy.find("Add the log") == std::string::npos);
  EXPECT(first_finding({"1 a leader term=1", "1.1 a peer_up peer=c", fall[0], fall[1], fall[2]}).remedy ==
         "Add the log of c from that time.");
}

TEST_CASE("times are given in the zone of the logs") {
  const logs::Account account =
      logs::account_of({R"({"time":"2027-03-01T15:00:00+08:00","member":"a","event":"no_leader"})"});
  EXPECT(account.diagnosis.summary == "No writes through a from 15:00:00 on: a has no leader.");
  EXPECT(logs::date_and_zone(account.history) == "2027-03-01, times in UTC+08:00");
}

TEST_CASE("a mistake in a cause or a remedy is reported with its place") {
  const auto says = [](const std::string& text, const std::string& words) {
    CAPTURE(mistake_in(text));
    EXPECT(mistake_in(text).find("t.json:1:") != std::string::npos);
    EXPECT(mistake_in(text).find(words) != std::string::npos);
  };
  EXPECT(mistake_in(with_cause("") + '}').empty());
  says(with_cause(R"(, "shown_by": ["strangr"])") + '}',
       R"(unknown fact "strangr" (did you mean "stranger"?))");
  says(with_cause(R"(, "shown_by": ["is:peer_down/refuzed"])") + '}', "expects lines such as");
  says(with_cause(R"(, "shown_by": ["at_least:soon"])") + '}', "expects a duration");
  says(with_cause(R"(, "shown_by": [""])") + '}', "unknown fact");
  says(with_cause(R"(, "sureness": "sure")") + '}', "sureness");
  says(with_cause("", "[a") + '}', "expected ] after [");
  says(with_cause("", "{membrs}") + '}', R"(got "membrs")");
  says(with_cause("", "{@nothing}") + '}', "unknown phrase");
  says(R"({"phrases": {"a": "{@a}"}})", "unknown phrase");
  says(with_cause("") + R"(, "remedies": [{"product": "etcd", "causes": ["y"], "text": "t"}]})",
       R"(unknown cause "y")");
  says(with_cause("") + R"(, "remedies": [{"product": "etc", "causes": ["x"], "text": "t"}]})",
       "unknown product");
  says(with_cause("") + R"(, "remedies": [{"causes": ["x"], "text": "t"}]})", R"("product" is missing)");
  says(with_cause("") +
           R"(, "remedies": [{"product": "etcd", "causes": ["x"], "versions": "3.5", "text": "t"}]})",
       "expected versions");
  says(with_cause(R"(, "before": "y")") + "}", R"(before: unknown cause "y")");
  const auto implied = logs::load_knowledge(
      {{"t.json", with_cause("") +
                      R"(, "product": {"name": "vault"}, "remedies": [{"causes": ["x"], "text": "t"}]})"}});
  REQUIRE(implied.ok());
  EXPECT(implied->remedies.at(0).product == "vault");
}
