// The marks of the Code tab agree with the engine's sources, and with what its servers do.

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <utility>

#include "base/text.h"
#include "lab/code/code_page.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/telling/rulebook.h"
#include "rule_scenarios.h"

namespace raftarium::lab {
namespace {

std::string text_of_source(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

// A handler that asks a rule also calls its overrides.
bool source_calls(const Definition& caller, const Definition& callee) {
  const bool overrides = callee.text().contains(" override");
  const std::string wanted = overrides ? base::text("Rules::", callee.short_name()) : callee.name;
  for (std::size_t line = 0; line < caller.lines.size(); ++line) {
    for (const SourceToken& token : source_tokens(caller, line)) {
      if (token.callee != nullptr && token.callee->name == wanted) return true;
    }
  }
  return false;
}

// Returns the last function that the entry names.
const Definition* check_mark_rows(const MarkEntry& entry) {
  const Definition* function = nullptr;
  for (const MarkRow& row : entry.rows) {
    INFO(base::text("marks.txt, ", entry.name, ": ", row.keyword, ' ', row.text));
    if (row.keyword == "path" || row.keyword == "also") {
      function = nullptr;
      for (const std::string& name : base::words_in(row.text)) {
        const Definition* caller = std::exchange(function, marked_function(name));
        EXPECT_MESSAGE((function != nullptr && (caller == nullptr || source_calls(*caller, *function))),
                       name);
      }
    } else if (row.keyword == "mark" || row.keyword == "then") {
      EXPECT_MESSAGE((function != nullptr && line_with(row.text, *function)), "not on exactly one line");
    } else if (row.keyword == "like" || row.keyword == "unless") {
      for (const std::string& name : base::words_in(row.text)) {
        const auto other = std::ranges::find(mark_entries(), name, &MarkEntry::name);
        REQUIRE((other != mark_entries().end()));
        if (row.keyword == "like") function = check_mark_rows(*other);
      }
    } else {
      EXPECT((row.keyword == "title" || row.keyword == "note" || row.keyword == "etcd"));
    }
  }
  return function;
}

struct DecidingLine {
  std::string code;
  std::string values;
};

// What the deciding line must say, worked out from the servers' states and the message instead of from the decision.
// Returns nullopt for the other rules.
std::optional<DecidingLine> expected_line(const std::string& rule, const raft::Message& message,
                                          const raft::RawNode& before, const raft::RawNode& after) {
  const auto compared = [](const char* code, const char* name, auto left, const char* op, auto right,
                           bool result) {
    return DecidingLine{code,
                        base::text(name, ' ', left, ' ', op, ' ', right, result ? ": true" : ": false")};
  };
  const raft::Status old = before.status();
  if (rule == "higher_term")
    return compared("message.term > current_term", "term", message.term, "> currentTerm", before.term(),
                    true);
  if (rule.contains("stale"))
    return compared("message.term < current_term", "term", message.term, "< currentTerm", before.term(),
                    true);
  if (rule == "vote") {
    const raft::NodeId vote = after.status().hard_state.vote;
    const bool is_behind =
        std::pair(message.log_term, message.index) < std::pair(old.last_term, old.last_index);
    if (!is_behind && vote != message.from)
      return DecidingLine{vote == raft::kNone ? "election_is_over" : "== request.from", ": false"};
    if (message.log_term != old.last_term)
      return compared("candidate.term > mine.term", "lastLogTerm", message.log_term, "> mine",
                      old.last_term, !is_behind);
    return compared("candidate.index >= mine.index", "lastLogIndex", message.index, ">= mine",
                    old.last_index, !is_behind);
  }
  if (rule == "append_consistency" && message.index + 1 >= old.first_index) {
    if (message.index > old.last_index)
      return DecidingLine{"log.matches(", base::text("no entry ", message.index, ": false")};
    const raft::Term own = before.term_of(message.index).term;
    return compared("log.matches(", "my entry's term", own, "== prevLogTerm", message.log_term,
                    own == message.log_term);
  }
  const raft::Index last_new = message.index + message.entries.size();
  if (rule == "append_new") return DecidingLine{"entries.sub(", base::text(' ', last_new)};
  if (rule == "append_commit" && after.commit() > before.commit())
    return DecidingLine{"std::min(", base::text("min(leaderCommit ", message.commit, ", last new entry ",
                                                last_new, ") = ", after.commit())};
  if (rule == "commit") {
    const raft::Status now = after.status();
    const bool has_committed = after.commit() > before.commit();
    const std::vector<raft::NodeId>& voters = old.conf_state.voters;
    const raft::Index index = has_committed ? after.commit() : after.commit() + 1;
    const auto copies = [&](const std::vector<raft::NodeId>& half) {
      return static_cast<std::size_t>(
          std::ranges::count_if(now.progress, [&](const raft::ProgressView& peer) {
            return peer.match >= index && std::ranges::contains(half, peer.id);
          }));
    };
    const auto agrees = [&](const auto& half) { return half.empty() || copies(half) > half.size() / 2; };
    if (!has_committed && agrees(voters) && agrees(old.conf_state.voters_outgoing))
      return DecidingLine{"entry_term == current_term",
                          base::text("== currentTerm ", before.term(), ": false")};
    if (now.conf_state != old.conf_state || now.progress.empty())
      return DecidingLine{"matched_by_majority()", ""};
    if (!old.conf_state.voters_outgoing.empty())
      return DecidingLine{"matched_by_majority()", base::text(index, has_committed ? " is" : " is not",
                                                              " known to be on both majorities")};
    return DecidingLine{"matched_by_majority()",
                        base::text("index ", index, " is known to be on ", copies(voters), " of ",
                                   voters.size(), " voters: ", has_committed ? "a" : "no", " majority")};
  }
  if (rule == "count_votes" && old.conf_state.voters_outgoing.empty() &&
      message.type == raft::MessageType::MsgVoteResp) {
    const bool has_won = after.role() == raft::Role::Leader;
    return DecidingLine{
        "granted >= needed",
        base::text(">= majority ", old.conf_state.voters.size() / 2 + 1, has_won ? ": true" : ": false")};
  }
  return std::nullopt;
}

// Plays scenarios, and checks the pages of every step.
struct CodeWatcher {
  std::set<std::string> subjects;
  std::set<std::string> compared;  // with expected_line()
  std::set<std::string> insteads;
  std::set<std::string> faults;
  std::set<std::vector<const Definition*>> paths;

  DecidingLine check(const CodePage& page) {
    subjects.insert(page.subject);
    insteads.insert(page.instead);
    if (paths.insert(page.path).second) {
      for (std::size_t i = 1; i < page.path.size(); ++i) {
        if (!source_calls(*page.path[i - 1], *page.path[i]))
          faults.insert(page.subject + ": no call of " + page.path[i]->name);
      }
    }
    DecidingLine deciding;
    for (const CodeBlock& block : page.blocks) {
      std::set<std::size_t> lines;
      for (const CodeMark& mark : block.marks) {
        if (!lines.insert(mark.line).second) faults.insert(page.subject + ": two marks on one line");
        if (mark.values.find_first_of("0123456789") == 0)
          faults.insert(page.subject + ": a value has no name");
        for (const DialectFold& fold : block.folds) {
          if (fold.line <= mark.line && mark.line < fold.line + fold.count)
            faults.insert(page.subject + ": a marked line is folded");
        }
        if (mark.decides) deciding = {std::string(block.source->lines[mark.line]), mark.values};
      }
    }
    if (page.blocks.empty() || deciding.values.empty() != (page.node == raft::kNone))
      faults.insert(page.subject + ": no deciding line");
    return deciding;
  }

  void play(const Scenario& played, std::uint64_t steps) {
    const auto scenario = std::make_shared<const Scenario>(played);
    const Journal journal = journal_of(*scenario);
    Run run(scenario);
    run.stop_telling();
    Run behind = run;
    for (; run.has_due(scenario->end_us(), journal) && run.world().steps() < steps; behind.step(journal)) {
      DecisionLog log;
      log.observe_step(run, run.world(), [&] { run.step(journal); });
      const std::vector<CodePage> pages = code_of_step(log.decisions, run.world().config());
      if (pages.empty() && !log.decisions.empty() && !log.decisions.back().decision.ruling)
        faults.insert(played.name + ": a step has no page");
      for (const CodePage& page : pages) compare(page, check(page), behind.world(), run.world());
    }
  }

  void compare(const CodePage& page, const DecidingLine& shown, const sim::World& before,
               const sim::World& after) {
    const auto is_delivery = [](const sim::Event& event) {
      return event.kind == sim::Event::Kind::Delivered;
    };
    if (after.config().bugs.any() || after.bends_rules()) return;
    if (!page.instead.empty()) faults.insert(page.instead);
    if (std::ranges::count_if(after.events(), is_delivery) != 1) return;
    const auto flight =
        before.flights().find(std::ranges::find_if(after.events(), is_delivery)->message_id);
    if (flight == before.flights().end() || !after.member(page.node).running()) return;
    const auto expected = expected_line(page.subject, flight->second.message,
                                        before.member(page.node).node(), after.member(page.node).node());
    if (!expected) return;
    compared.insert(page.subject);
    if (page.subject == "commit" && shown.values.ends_with("a majority")) {
      const raft::Term term = before.member(page.node).node().term();
      if (page.blocks.back().marks.back().values !=
          base::text("entry's term ", term, " == currentTerm ", term, ": true"))
        faults.insert("commit: the terms are not compared");
    }
    if (!shown.code.contains(expected->code) || !shown.values.ends_with(expected->values))
      faults.insert(base::text(page.subject, ": expected ", expected->code, " with ", expected->values,
                               ", got ", shown.code, " with ", shown.values));
  }

  void expect_all(std::string_view kind, std::size_t count) const {
    for (const std::string& fault : faults) DOCTEST_FAIL_CHECK(fault);
    for (const MarkEntry& entry : mark_entries()) {
      if (entry.kind != kind) continue;
      EXPECT_MESSAGE(subjects.contains(std::string(entry.name)), std::string(entry.name),
                     " is never shown");
      --count;
    }
    EXPECT(count == 0);
  }
};

TEST_CASE("code: the text is that of the sources, at the right lines") {
  for (const Definition& one : definitions()) {
    INFO(one.name);
    if (one.is_file()) EXPECT((one.text() == text_of_source("engine/core/" + one.name)));
    EXPECT((definition_named(one.path)->lines.at(one.number - 1) == one.lines.front()));
    EXPECT(std::ranges::count(one.text(), '{') == std::ranges::count(one.text(), '}'));
  }
}

TEST_CASE("code: no mark is stale, and each function of a path calls the next") {
  std::set<std::string_view> names;
  CodeWatcher watcher;
  for (const MarkEntry& entry : mark_entries()) {
    EXPECT(names.insert(entry.name).second);
    check_mark_rows(entry);
    if (const auto page = code_about(entry.name, {})) watcher.check(*page);
  }
  watcher.expect_all("rule", raft::kRuleCount);
  const Definition& rule = *definition_named("Rules::is_up_to_date");
  EXPECT(!line_with("candidate.index > mine.index", rule));
  EXPECT(!line_with("return", rule));
  EXPECT(!source_calls(*definition_named("Core::step"), rule));
}

TEST_CASE(
    "code: every rule and bug switch marks its line, with the values of the servers and the message") {
  CodeWatcher watcher;
  for (Scenario& scenario : scenarios_for_all_rules()) {
    watcher.play(scenario, 3000);
    if (std::exchange(scenario.cluster.bugs, {}).any()) watcher.play(scenario, 1000);
  }
  watcher.expect_all("rule", raft::kRuleCount);
  watcher.expect_all("bug", raft::kBugCount);
  for (const char* rule : {"vote", "higher_term", "stale_reply", "append_consistency", "append_new",
                           "append_commit", "commit", "count_votes"})
    EXPECT_MESSAGE(watcher.compared.contains(rule), std::string(rule));
}

TEST_CASE("code: only lines that the dialect rules out are folded") {
  const auto folded = [](const char* function, raft::Dialect dialect) {
    const Definition& source = *marked_function(function);
    std::string text;
    for (const DialectFold& fold : dialect_folds(source, dialect)) {
      EXPECT(fold.is_etcd == (dialect == raft::Dialect::paper()));
      for (std::size_t i = 0; i < fold.count; ++i) text += without_margins(source.lines.at(fold.line + i));
    }
    return text;
  };
  const raft::Dialect paper = raft::Dialect::paper();
  const raft::Dialect etcd = raft::Dialect::etcd();
  EXPECT(folded("broadcast_heartbeat", paper).starts_with("Message& heartbeat"));
  EXPECT(folded("broadcast_heartbeat", paper).ends_with("heartbeat.context = round;"));
  EXPECT(
      folded("broadcast_heartbeat", etcd).ends_with("{send_append_as_heartbeat(peer, round);continue;}"));
  EXPECT(folded("maybe_send_append", paper).starts_with("peer.sent_entries("));
  EXPECT(folded("maybe_send_append", etcd) == "peer.sent_without_advancing(count);");
  EXPECT(folded("on_vote_reply", paper).ends_with("restart_election_timer();}"));
  EXPECT(folded("on_vote_reply", etcd).empty());
  for (const char* shared : {"become_follower", "record_vote"})
    EXPECT((folded(shared, paper) + folded(shared, etcd)).empty());
}

TEST_CASE("code: a changed rule or a player's choice takes the place of the rule") {
  const auto play = [](const std::string& name, CodeWatcher& watcher) {
    const auto scenario =
        parse_scenario(name, text_of_source("tests/released/fifth/recordings/" + name + ".json"));
    REQUIRE(scenario);
    watcher.play(*scenario, 6000);
  };
  CodeWatcher watcher;
  const auto says = [&](const char* start, const char* end) {
    return std::ranges::any_of(watcher.insteads, [&](const std::string& one) {
      return one.starts_with(start) && one.ends_with(end);
    });
  };
  for (Scenario& scenario : scenarios_for_all_rules()) {
    if (scenario.cluster.bugs.any() || !scenario.cluster.own.empty()) continue;
    scenario.cluster.dialect = raft::Dialect::paper();
    for (const ChangeableRule& rule : changeable_rules())
      REQUIRE(change_rule(rule, base::text('(', rule.standard, ')'), scenario.cluster).ok());
    watcher.play(scenario, 700);
  }
  for (const char* replaced : {"vote", "commit", "append_consistency", "count_votes", "higher_term"})
    EXPECT_FALSE(watcher.subjects.contains(replaced));
  play("rule_up_to_date", watcher);
  EXPECT(says("Your rule decided: lastLogIndex >= myLastIndex, here ",
              "is true, but the paper's rule gives false."));
  play("decisions", watcher);
  EXPECT(says("The player's choice decided", "."));
  watcher.expect_all("changed", raft::kConditionCount);
}

TEST_CASE("code: the page of a changed rule keeps its place among the step's decisions") {
  sim::WorldConfig cluster;
  cluster.dialect = raft::Dialect::paper();
  REQUIRE(change_rule(changeable_rule(raft::Condition::MayCommit), "true", cluster).ok());
  const raft::NodeId node(1);
  const raft::Ruling ruling{.condition = raft::Condition::MayCommit, .node = node, .answer = 1};
  const std::vector<TimedDecision> step{
      {{.node = node, .ruling = ruling}},
      {{.rule = raft::Rule::Commit, .taken = true, .node = node}},
      {{.rule = raft::Rule::Apply, .taken = true, .holds = {true}, .node = node}}};
  std::string order;
  for (const CodePage& page : code_of_step(step, cluster)) order += page.subject + ' ';
  EXPECT(order == "may_commit apply ");
}

}  // namespace
}  // namespace raftarium::lab
