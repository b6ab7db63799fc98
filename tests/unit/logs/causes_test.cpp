// The causes and remedies of assets/logs: each row by its sample, the mistakes that the loader reports, and the promise
// not to advise harm.

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <set>

#include "base/text.h"
#include "cluster.h"
#include "json/field_reader.h"
#include "logs/lines/understand.h"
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
    EXPECT(!text.contains(gap));
  EXPECT((text.empty() || text.back() == '.' || text.back() == '?'));
}

std::string names_of_findings(const std::vector<std::string>& sample) {
  std::string all;
  for (const logs::Finding& finding : account_of_sample(sample).diagnosis.findings)
    all += finding.name + ' ';
  return all;
}

std::vector<logs::Remedy> all_remedies() {
  const logs::Knowledge& known = logs::built_in_knowledge();
  std::vector<logs::Remedy> remedies = known.remedies;
  for (const logs::Cause& cause : known.causes) remedies.push_back(cause.remedy);
  return remedies;
}

// The events of all samples of messages and errors, in the short form. If one names a peer, it ends with "peer=".
std::set<std::string> known_events() {
  std::set<std::string> all;
  for (const logs::TableFile& file : logs::built_in_tables()) {
    const auto text = json::JsonText::read(std::string(file.name), file.text);
    for (const char* section : {"messages", "errors"}) {
      for (const json::Json& row : text->root().value(section, json::Json::array())) {
        const std::string sample = row["sample"].get<std::string>();
        logs::Record record;
        logs::Reading reading;
        logs::understand_line(sample, std::nullopt, record, reading);
        if (!reading.is_event) continue;
        const logs::Saying& said = reading.saying;
        all.insert(base::text(
            name_of(said.kind), said.reason == logs::Reason::None ? "" : " reason=", name_of(said.reason),
            said.sign.empty() ? "" : " sign=", said.sign, said.duration_us == 0 ? "" : " duration=6s",
            said.peer.empty() ? "" : " peer="));
      }
    }
  }
  return all;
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
    EXPECT(!finding.what.contains(". "));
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
        EXPECT(tables.contains(base::text(R"("sign":")", sign, '"')));
      }
    }
  }
}

TEST_CASE("every remedy is chosen for its product and versions, and fits the samples of its causes") {
  const logs::Knowledge& known = logs::built_in_knowledge();
  for (const logs::Cause& cause : known.causes) {
    std::optional<logs::Account> account;
    for (const logs::Remedy& remedy : known.remedies) {
      if (!std::ranges::contains(remedy.causes, cause.name)) continue;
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
  EXPECT(remedy("link_deposed_leader", "vault", "").contains("hashicorp/raft"));
  EXPECT(!remedy("quota_exceeded", "pd", "").contains("etcdctl"));
  EXPECT(remedy("returner", "etcd", "").contains("exists from etcd 3.4"));
  EXPECT(!remedy("returner", "etcd", "3.10.0").contains("exists from"));
}

TEST_CASE("no remedy has steps of its own that change or remove data") {
  static constexpr const char* kSteps[] = {"member remove",
                                           "member add",
                                           "member update",
                                           "remove-peer",
                                           "member delete",
                                           "store delete",
                                           "delete node",
                                           "node decommission",
                                           "force-new-cluster",
                                           "peers.json",
                                           "snapshot restore",
                                           "pd-recover",
                                           "remove-failed-stores",
                                           "etcdctl compact",
                                           "defrag ",
                                           "alarm disarm",
                                           "storage.sh format",
                                           "-migrate",
                                           " aside",
                                           "with an empty",
                                           "delete {its",
                                           "delete old",
                                           "delete auxiliary",
                                           "num_replicas",
                                           "remove ",
                                           "replace ",
                                           "format ",
                                           "restore ",
                                           "compact ",
                                           " init ",
                                           "ctl bootstrap",
                                           "raft join",
                                           "--standalone",
                                           "for the steps"};
  std::vector<std::string> texts = logs::mapped(all_remedies(), &logs::Remedy::text);
  for (const auto& [name, phrase] : logs::built_in_knowledge().phrases) texts.push_back(phrase);
  for (const logs::Procedure& procedure : logs::built_in_knowledge().procedures)
    texts.push_back(procedure.text);
  for (const std::string& text : texts) {
    CAPTURE(text);
    EXPECT(!logs::any_of(kSteps, [&](const char* step) { return logs::has_word(text, step); }));
  }
}

TEST_CASE("every remedy that removes or replaces a member names its risk and its procedure") {
  static constexpr const char* kWords[] = {"be removed", "be replaced",     "{@replace_member}",
                                           "as new",     "as a new member", "entry must be changed"};
  for (const logs::Remedy& remedy : all_remedies()) {
    CAPTURE(remedy.text);
    if (logs::any_of(kWords, [&](const char* word) { return logs::has_word(remedy.text, word); }))
      EXPECT((!remedy.harm.empty() && !remedy.procedure.empty()));
  }
}

TEST_CASE("a remedy that may end in a procedure begins with a step that loses nothing") {
  static constexpr const char* kOpenings[] = {"{@copy_first}",
                                              "{@check_",
                                              "Delete nothing",
                                              "Keep ",
                                              "Check ",
                                              "Compare ",
                                              "Read ",
                                              "List ",
                                              "Find out ",
                                              "Wait ",
                                              "Start ",
                                              "Stop ",
                                              "Bring ",
                                              "Give ",
                                              "Set ",
                                              "Advertise ",
                                              "Run etcdctl member list",
                                              "Run pd-ctl member,",
                                              "Run vault status",
                                              "Run vault operator raft list-peers"};
  for (const logs::Remedy& remedy : all_remedies()) {
    std::string_view text = remedy.text;
    while (text.find_first_of("[|") == 0 || text.starts_with("{?"))
      text.remove_prefix(text[0] == '{' ? text.find('}') + 1 : 1);
    const bool is_safe =
        logs::any_of(kOpenings, [&](const char* words) { return text.starts_with(words); });
    EXPECT_MESSAGE((remedy.procedure.empty() || is_safe), remedy.text);
  }
}

TEST_CASE("every product links to its own procedures, and etcd also to answers of the handbook") {
  const logs::Knowledge& known = logs::built_in_knowledge();
  const std::filesystem::path root = std::filesystem::path(RAFTARIUM_MESSAGE_TABLES) / "../..";
  const std::string path = "assets/answers/14_troubleshooting.md";
  std::ifstream in(root / path);
  const std::string handbook(std::istreambuf_iterator<char>(in), {});
  std::set<std::string> ids;
  for (const logs::Procedure& procedure : known.procedures) {
    CAPTURE(procedure.text);
    EXPECT(procedure.page.starts_with("https://"));
    EXPECT(procedure.text.contains(path) == (procedure.product == "etcd"));
    const std::vector<std::string_view> parts = logs::split(procedure.text, "?answer=");
    for (std::size_t i = 1; i < parts.size(); ++i) ids.emplace(logs::up_to(parts[i], "'. "));
  }
  EXPECT(ids.size() >= 4);
  for (const std::string& id : ids)
    EXPECT_MESSAGE(handbook.contains(base::text(R"("id": ")", id, '"')), id);
  for (const char* product : {"etcd", "consul", "nomad", "vault", "tikv", "pd", "cockroachdb", "kafka"}) {
    for (const char* name : {"replace", "remove", "recover"}) {
      CAPTURE(product);
      logs::Remedy remedy;
      remedy.procedure = name;
      const logs::Procedure* found = known.procedure_for(remedy, logs::product_named(product));
      EXPECT((found != nullptr && found->product == product));
    }
  }
  // A member that came back need not be removed.
  EXPECT(first_finding({"elected", "20 c failed", "60 b peer_up peer=a"})
             .remedy.ends_with("own documentation."));
  EXPECT(!first_finding({"elected", "20 c failed", "24 c started", "60 b peer_up peer=c"})
              .remedy.contains("documentation"));
}

TEST_CASE("only a majority that has lost its data leads to a recovery") {
  const logs::Knowledge& known = logs::built_in_knowledge();
  for (const logs::Cause& cause : known.causes) {
    for (std::size_t product = 0; product < logs::products().size(); ++product) {
      CAPTURE(cause.name);
      const logs::Remedy& remedy = known.remedy_for(cause, static_cast<logs::ProductId>(product), "");
      EXPECT((remedy.procedure == "recover") ==
             (cause.name == "majority_lost" || cause.name == "recovery_failed"));
    }
  }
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
  const auto& names = names_of_findings;
  EXPECT(names({"0 a candidate term=9", "0.1 a peer_down peer=b reason=certificate_expired",
                "0.1 a peer_down reason=certificate", "9 a candidate term=10"}) == "certificate_expired ");
  EXPECT(names({"elected", "19 a peer_down reason=certificate", "20 a failed reason=panic",
                "21 b leader term=2", "25 a started term=1", "26 a follows peer=b term=2"}) ==
         "leader_died certificate_rejected ");
  // The name of a pod vanishes while it restarts.
  EXPECT(names({"elected", "20 c stopping", "21 a peer_down peer=c reason=unresolved",
                "80 c started term=1", "90 a peer_up peer=b"}) == "member_stopped ");
}

TEST_CASE(
    "trouble that a line shows by itself is also reported in a healthy cluster, and beside a dead member") {
  struct Setting {
    std::vector<std::string> before;
    std::string writer;
    std::string peer;  // a member that runs
    std::vector<std::string> after;
    std::string consequences;  // causes that the setting leads to, so that their line is only listed
  };
  const std::string of_death =
      "server_silent,client_blocked,client_refused,client_timed_out,gossip_unanswered,peer_still_starts,too_few_nodes";
  const std::string of_election =
      of_death +
      ",messages_dropped,forwarding_failed,request_timed_out,request_behind,request_in_election,"
      "request_unconnected,controller_lease_lost,controller_unreached,gossip_without_udp,learner_behind,"
      "queue_stuck,raft_not_running,slow_requests,slow_logins,snapshot_not_sent,"
      // A member that is elected afterwards has got over these.
      "no_peers,not_in_configuration,founder_silent,waits_for_address,waits_for_bootstrap,database_waits,"
      "has_state,join_failed,not_initialized,sealed";
  const std::vector<std::string> successor = {"31 b leader term=2", "31.1 c follows peer=b term=2",
                                              "60 c peer_down peer=a reason=refused"};
  const Setting settings[] = {{{"elected"}, "a", "b", {"60 a peer_up peer=c"}, ""},
                              {{"elected", "25 c failed reason=panic"},
                               "a",
                               "b",
                               {"60 b peer_down peer=c reason=refused"},
                               of_death},
                              {{"elected", "29 a failed reason=panic"}, "b", "c", successor, of_election},
                              {{"elected", "29 a stopping"}, "b", "c", successor, of_election}};
  const logs::Knowledge& known = logs::built_in_knowledge();
  std::size_t checked = 0;
  for (const std::string& event : known_events()) {
    const auto line_in = [&](const Setting& setting) {
      return base::text("30 ", setting.writer, ' ', event, event.ends_with('=') ? setting.peer : "");
    };
    const logs::Account alone = account_of_sample({line_in(settings[0])});
    if (!alone.diagnosis.found_trouble) continue;
    const std::string& name = alone.diagnosis.findings.front().name;
    const logs::Event& own = alone.history.events().front();
    // Healthy clusters have single stale messages, refused votes and closed connections.
    const bool is_usual = own.is(logs::Kind::LowerTerm) || own.reason == logs::Reason::HasLeader ||
                          (name == "peer_unreachable" &&
                           logs::is_one_of(own.reason, logs::Reason::None, logs::Reason::Closed));
    const auto is_it = [&](const logs::Cause& cause) { return cause.name == name; };
    if (is_usual || logs::first_of(known.causes, is_it)->about != "line") continue;
    ++checked;
    const auto is_line = [&](const logs::Event* line) {
      return line->time_us == own.time_us && line->kind == own.kind;
    };
    const auto names_it = [&](const logs::Finding& finding) {
      const bool is_cause = !finding.planned && finding.cause != "unexplained";
      return finding.name == name || (is_cause && logs::any_of(finding.evidence, is_line));
    };
    const auto lists_it = [&](const logs::Template* lines) {
      return lines->first && lines->first->time_us == own.time_us;
    };
    for (const Setting& setting : settings) {
      std::vector<std::string> sample = setting.before;
      sample.push_back(line_in(setting));
      sample.append_range(setting.after);
      const logs::Account account = account_of_sample(sample);
      const logs::Diagnosis& diagnosis = account.diagnosis;
      const std::string sign(alone.history.collection().sign(own));
      const bool may_follow = logs::lists(setting.consequences, name) ||
                              (!sign.empty() && logs::lists(setting.consequences, sign));
      EXPECT_MESSAGE(((diagnosis.trouble && logs::any_of(diagnosis.findings, names_it)) ||
                      (may_follow && logs::any_of(diagnosis.passing, lists_it))),
                     base::text("after ", setting.before.back(), ": ", event, ": expected ", name, ", got ",
                                names_of_findings(sample)));
    }
  }
  EXPECT(checked > 150);
}

TEST_CASE("trouble with one peer does not hide trouble with another one") {
  const auto& names = names_of_findings;
  EXPECT(names({"0 a peer_down peer=b reason=certificate_expired",
                "0 a peer_down peer=c reason=refused"}) == "certificate_expired peer_unreachable ");
  EXPECT(names({"0 a slow_sync duration=2s", "0 a peer_down peer=c reason=refused"}) ==
         "slow_disk peer_unreachable ");
  EXPECT(names({"elected", "20 c failed", "21 a peer_down peer=c reason=refused",
                "60 a peer_down peer=b reason=refused"}) == "member_down peer_unreachable ");
  // All members may have been killed together.
  EXPECT(names({"elected", "60 a peer_down peer=b reason=closed", "60.1 a peer_down peer=b reason=refused"})
             .empty());
}

TEST_CASE(
    "a missing majority does not hide a slow disk, and a time zone does not hide a clock that drifts") {
  EXPECT(names_of_findings({"0 a candidate term=5", "1 a peer_down peer=b reason=refused",
                            "1 a peer_down peer=c reason=refused", "2 a slow_sync duration=2s",
                            "9 a candidate term=6", "9 a timed_out"}) == "no_majority slow_disk ");
  EXPECT(names_of_findings({"elected", "20 b asked_vote peer=c term=2",
                            "3620.001 c cast_vote peer=b term=2", "20.002 b got_vote peer=c term=2",
                            "30 b clock_apart peer=c duration=3600s"}) == "clocks_differ ");
}

TEST_CASE("a failed transfer, a call of a removed member and a crash in the last line are trouble") {
  const auto& names = names_of_findings;
  EXPECT(names({"elected", "20 a transfer_begun peer=b term=1", "40 a peer_up peer=c"}) ==
         "transfer_failed ");
  EXPECT(names({"elected", "20 a transfer_begun peer=b term=1", "20.1 a follower term=2",
                "20.1 b leader term=2", "40 a peer_up peer=c"})
             .empty());
  EXPECT(names({"elected", "5 a refused_removed peer=d"}) == "removed_turned_away ");
  EXPECT(names({"elected", "60 c failed reason=panic"}) == "crashed ");
}

TEST_CASE("a member that reports its own failure is not said to hide a shutdown") {
  for (const char* member : {"a", "c"}) {
    const logs::Finding finding =
        first_finding({"0 a leader term=1", "0.1 c follows peer=a term=1",
                       base::text("20 ", member, " failed"), "40 b peer_up peer=d"});
    EXPECT(finding.why.starts_with("Its own log reports that it failed."));
  }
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

TEST_CASE("a removed member is neither counted as down nor to be started") {
  const auto after_recovery = [](const std::string& end_of_c, const std::vector<std::string>& more) {
    std::vector<std::string> sample = {
        "elected",           "10 b stopping",       "10 c " + end_of_c,
        "20 a stopping",     "40 a started term=2", "40.1 a configuration voters=a",
        "41 a leader term=3"};
    sample.append_range(more);
    std::string told;
    for (const logs::Finding& finding : account_of_sample(sample).diagnosis.findings)
      told += finding.what + ' ' + finding.remedy + ' ';
    return told;
  };
  const std::string grown = after_recovery(
      "stopping", {"44 d started", "45 a configuration voters=a,d", "49 d stopping", "80 a stopping"});
  CAPTURE(grown);
  EXPECT(grown.contains("and so was d."));
  EXPECT(grown.contains("Do not start b and c with the old data"));
  const std::string forced = after_recovery("failed reason=panic", {"90 a slow_apply"});
  CAPTURE(forced);
  EXPECT(!forced.contains("Start it again"));
  EXPECT(forced.contains("Do not start b and c"));
}

TEST_CASE("a dead leader that others still miss is said to be down at the end") {
  std::vector<std::string> sample = {"elected", "20 a failed reason=panic", "21 b leader term=2",
                                     "80 b peer_down peer=a reason=refused"};
  EXPECT(first_finding(sample).what.ends_with("; a is still down when the logs end, after at least 60 s."));
  sample.emplace_back("81 a started term=1");
  EXPECT(!first_finding(sample).what.contains("still down"));
}

TEST_CASE("the log of one side does not tell which side is cut off") {
  for (const char* peers : {"bc", "bcd"}) {
    std::vector<std::string> sample = {"0 a leader term=2", "1 a peer_up peer=e", "12 a no_quorum"};
    for (const char peer : std::string(peers))
      sample.push_back(base::text("15 a peer_down reason=timeout peer=", peer));
    sample.emplace_back("30 a peer_up peer=b");
    const logs::Account account = account_of_sample(sample);
    std::string told = account.diagnosis.summary;
    for (const logs::Finding& finding : account.diagnosis.findings) told += finding.what + finding.why;
    for (const logs::Sentence& sentence : account.story) told += sentence.what;
    CAPTURE(told);
    EXPECT(!told.contains("cut off"));
    EXPECT(!told.contains("not cover"));
  }
}

TEST_CASE("the members that the logs name are not counted as all voters") {
  const logs::Finding together =
      first_finding({"0 a leader term=1", "0.1 b follows peer=a term=1", "30 a started term=1",
                     "30 b started term=1", "32 b leader term=2"});
  EXPECT(together.cause != "no_majority");
  const logs::Finding down =
      first_finding({"0 a leader term=1", "0.1 a configuration voters=a,b", "20 b failed reason=panic",
                     "22 a no_quorum", "30 a candidate term=2"});
  EXPECT(!down.what.contains("of the 2 voters"));
}

TEST_CASE("a leader from before the logs ends when the next one begins with their first line") {
  const logs::Account account = account_of_sample({"5 a lost_leader peer=e", "11 b lost_leader peer=c"});
  REQUIRE(account.chronicle.leader_terms.size() == 2);
  for (const logs::LeaderTerm& leader_term : account.chronicle.leader_terms) {
    if (leader_term.before) EXPECT(leader_term.until_us == leader_term.from_us);
  }
}

TEST_CASE("other logs are asked for only if they are missing") {
  const std::vector<std::string> fall = {"20 b timed_out", "20.1 a higher_term peer=b term=1 other_term=2",
                                         "20.2 b leader term=2"};
  std::vector<std::string> whole = {"elected", fall[0], fall[1], fall[2], "30 c follows peer=b term=2"};
  EXPECT(!first_finding(whole).remedy.contains("Add the log"));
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
    EXPECT(mistake_in(text).contains("t.json:1:"));
    EXPECT(mistake_in(text).contains(words));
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
  says(with_cause(R"(, "symptom_of": ["y"])") + "}", R"(unknown cause or family "y")");
  says(with_cause(R"(, "procedure": "wipe", "harm": "h")") + "}", R"(got "wipe")");
  says(with_cause(R"(, "procedure": "remove")") + "}", "expected a harm");
  const auto implied = logs::load_knowledge(
      {{"t.json", with_cause("") +
                      R"(, "product": {"name": "vault"}, "remedies": [{"causes": ["x"], "text": "t"}]})"}});
  REQUIRE(implied.ok());
  EXPECT(implied->remedies.at(0).product == "vault");
}
