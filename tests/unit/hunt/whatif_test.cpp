// Verdicts on changed rules, with small limits. tests/hunt/whatif_test.py has the list of changes.

#include "hunt/whatif/whatif.h"

#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include "hunt/whatif/verdicts.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/run.h"
#include "support/seeds.h"
#include "unit/hunt/evidence.h"
#include "unit/lab/random_rules.h"

namespace raftarium::hunt {
namespace {

using Kind = lab::RuleVerdict::Kind;

constexpr WhatIfLimits kSmallLimits{.harm_steps = 20'000, .progress_runs = 32, .states = 0};

sim::WorldConfig rules_with(const std::string& changes) {
  return lab::with_settings(lab::paper_cluster(), lab::parse_setting_changes(changes, {}).value()).value();
}

TEST_CASE("what if: voting for the longest log loses a committed entry, and the vote is named") {
  const lab::RuleVerdict verdict = what_if(rules_with("up_to_date=lastLogIndex >= myLastIndex"));
  EXPECT(verdict.headline == "Unsafe: a committed entry is lost.");
  EXPECT(verdict.sentences.at(0) == "In a separate run of 3 servers, found by the search:");
  EXPECT(verdict.sentences.at(1).contains(" up to date: it ends at entry "));
  expect_evidence(verdict);
  EXPECT(verdict.run->cluster.members == 3);
  EXPECT(verdict.run->actions.size() <= 8);
}

TEST_CASE("what if: quorums that are right for one size are judged at that size") {
  const sim::WorldConfig flexible = rules_with("wins_election=votes >= 2");
  WhatIfLimits limits = kSmallLimits;
  limits.least_servers = limits.most_servers = 3;
  EXPECT(what_if(flexible, limits).kind == Kind::NoViolationFound);
  limits.least_servers = limits.most_servers = 5;
  const lab::RuleVerdict verdict = what_if(flexible, limits);
  EXPECT(verdict.property == "election safety");
  EXPECT(verdict.run->cluster.members == 5);
}

TEST_CASE("what if: exploration finds harm without random runs") {
  const lab::RuleVerdict verdict =
      what_if(rules_with("may_vote=true"), {.harm_steps = 0, .progress_runs = 0});
  EXPECT(verdict.kind == Kind::Unsafe);
  EXPECT(verdict.states > 0);
  expect_evidence(verdict);
}

TEST_CASE("what if: a request of the screen gets a verdict, and can be stopped") {
  const std::string request = lab::verdict_request(rules_with("may_vote=true"));
  const auto verdict = lab::parse_verdict(answer_search(request, [](const std::string&) { return true; }));
  EXPECT(verdict.value().headline == "Unsafe: two leaders in one term.");
  expect_evidence(*verdict);
  const auto stopped =
      what_if(rules_with("resets_timer=true"), {}, [](const std::string&) { return false; });
  EXPECT(stopped.random_runs + stopped.states == 0);
}

TEST_CASE("what if: the paper's own rules get no verdict against them") {
  sim::WorldConfig cluster = lab::paper_cluster();
  lab::type_paper_rules(cluster);
  const lab::RuleVerdict verdict = what_if(cluster, kSmallLimits);
  EXPECT(verdict.headline == "Equivalent to the paper's rules.");
  EXPECT(verdict.kind == Kind::NoViolationFound);
  EXPECT(verdict.random_runs > kSmallLimits.progress_runs);
}

TEST_CASE("what if: the guilty rule is named, and an equivalent one is cleared") {
  const lab::RuleVerdict verdict =
      what_if(rules_with("keeps_vote=false\nwins_election=votes >= servers / 2 + 1\nresets_timer=true"));
  EXPECT(verdict.sentences.at(0).starts_with("The cause is your keeps_vote:"));
  EXPECT(verdict.sentences.at(1).starts_with("Your wins_election is equivalent"));
  EXPECT(verdict.sentences.at(3).contains("restarts without its vote"));
  EXPECT_FALSE(verdict.is_equivalent);
  expect_evidence(verdict);
}

TEST_CASE("what if: two rules that each prevent a commit do not hide each other") {
  const lab::RuleVerdict verdict =
      what_if(rules_with("continues_search=false\nmay_commit=false"), kSmallLimits);
  EXPECT(verdict.kind == Kind::Stuck);
  expect_evidence(verdict);
}

TEST_CASE("what if: rules that do harm only together are both named") {
  // Under the paper's term_after_restart, no short run gets to such a term.
  const lab::RuleVerdict verdict = what_if(
      rules_with("term_after_restart=currentTerm + 100000\n"
                 "may_commit=entryTerm == currentTerm and (copies > servers / 2 or currentTerm > 100000)"));
  EXPECT(verdict.guilty.size() == 2);
  EXPECT(verdict.sentences.at(0).contains(" together"));
  EXPECT(verdict.sentences.at(2).contains("Your term_after_restart sees currentTerm = "));
  EXPECT(verdict.sentences.at(3).contains(" commits entry "));
  expect_evidence(verdict);
}

TEST_CASE("what if: an old leader that sends but does not hear must not keep a majority from electing") {
  const lab::RuleVerdict verdict = what_if(rules_with("resets_timer=granted or not isVote"),
                                           {.harm_steps = 0, .progress_runs = 160, .states = 0});
  REQUIRE(verdict.kind == Kind::Stuck);
  EXPECT(verdict.sentences.at(1).contains("resets its election timer for a stale request of S1."));
  EXPECT(verdict.sentences.back() ==
         "In this run, messages from S2 to S1 and from S3 to S1 keep getting lost.");
  expect_evidence(verdict);
}

TEST_CASE("what if: an old leader must learn from replies that it has a successor who hears nobody") {
  const lab::RuleVerdict verdict = what_if(rules_with("steps_down=term > currentTerm and not isReply"),
                                           {.harm_steps = 0, .progress_runs = 240, .states = 0});
  REQUIRE(verdict.kind == Kind::Stuck);
  EXPECT(
      verdict.sentences.at(3) ==
      "After the write, no election is won; at the end, S1 leads term 2 without replies from a majority, "
      "and S2 leads term 1 although S3 is in term 2.");
  expect_evidence(verdict);
}

TEST_CASE("what if: a server that cannot win and times out first must not keep the others from winning") {
  for (const char* change :
       {"resets_timer=fromLeader or isVote", "clears_vote=newTerm > oldTerm and not wasCandidate"}) {
    CAPTURE(change);
    const lab::RuleVerdict verdict =
        what_if(rules_with(change), {.harm_steps = 0, .progress_runs = 80, .states = 0});
    REQUIRE(verdict.kind == Kind::Stuck);
    EXPECT(verdict.sentences.back() ==
           "In this run, the clock of S3 is fast, so its timeouts are shorter.");
    expect_evidence(verdict);
  }
}

TEST_CASE("what if: a standstill is explained by its elections and leaders") {
  const auto says = [](const std::string& change, const char* words) {
    const WhatIfLimits limits{.harm_steps = 0, .states = 0};
    return lab::to_json(what_if(rules_with(change), limits)).contains(words);
  };
  EXPECT(says("wins_election=false", "no election is won; at the end, there is no leader."));
  EXPECT(says("may_commit=false", "commitIndex 0, and matchIndex "));
  EXPECT(says("resets_timer=granted", " elections are won, and no winner commits it"));
  EXPECT(says("resets_timer=granted", "sees fromLeader = true and granted = false."));
}

TEST_CASE(
    "what if: a rule is not blamed for a leader that hears nobody, which stops the paper's rules too") {
  // The rule ignores the timeout of S2, so S1 still leads when its links are cut.
  const lab::Scenario run = lab::parse_scenario("run", R"({"raftarium": 8, "title": "T", "duration": "3s",
      "cluster": {"members": 3, "dialect": "paper", "latency_min": "10ms", "latency_mean": "0s",
                  "request_deadline": "60s", "rules": {"starts_election": "myId != 2"}},
      "actions": [{"at": "0s", "do": "timeout", "node": "S1"}, {"at": "100ms", "do": "timeout", "node": "S2"},
                  {"at": "200ms", "do": "cut", "from": "S2", "to": "S1"},
                  {"at": "200ms", "do": "cut", "from": "S3", "to": "S1"},
                  {"at": "200ms", "do": "put", "key": "x", "value": "1"}]})")
                                .value();
  lab::Scenario usual = run;
  usual.cluster = lab::with_paper_rules(run.cluster);
  EXPECT(played(usual).requests().back().state == sim::RequestState::Committed);
  EXPECT(played(run).requests().back().state == sim::RequestState::Waiting);
  EXPECT_FALSE(goes_wrong(run, true));
}

TEST_CASE("what if: finding nothing says whether the rule ever decided differently") {
  const auto said = [](const std::string& change) {
    return what_if(rules_with(change), kSmallLimits).sentences.at(0);
  };
  EXPECT(said("resets_timer=fromLeader").starts_with("Your resets_timer decided differently"));
  EXPECT(said("wins_election=votes > servers / 2 or servers == 17") ==
         "Your wins_election never changed an outcome in the random runs: either it cannot, or they "
         "missed the case. "
         "Its answer differs from the paper's if votes = 1 and servers = 17.");
}

TEST_CASE("what if: a departure in the search overrules the comparison of expressions") {
  const sim::WorldConfig rules = rules_with("wins_election=2 * votes > servers");
  std::vector<lab::RuleVerdict> parts(2);
  EXPECT(summarize_parts(rules, {}, parts).is_equivalent);
  parts[1].coverage.departures.at(static_cast<std::size_t>(raft::Condition::WinsElection)) = 1;
  EXPECT(summarize_parts(rules, {}, parts).headline == "No violation found.");
}

TEST_CASE("what if: the blamed commit is that of the lost entry") {
  std::ifstream file("tests/hunt/two_early_commits.json");
  const std::string text(std::istreambuf_iterator<char>(file), {});
  const lab::RuleVerdict verdict = verdict_on_run(lab::parse_scenario("run", text).value(), false);
  EXPECT(verdict.sentences.at(1).starts_with("S2 commits entry 3 "));
  EXPECT(verdict.sentences.at(2).starts_with("S3 leads term 4 without the entry 3 that"));
}

TEST_CASE("what if: one thread, several threads and workers give the same verdict") {
  for (const char* change : {"may_vote=true", "wins_election=votes == servers", "resets_timer=true",
                             "resets_timer=fromLeader"}) {
    CAPTURE(change);
    const sim::WorldConfig rules = rules_with(change);
    const std::string alone = lab::to_json(what_if(rules, kSmallLimits));
    EXPECT(lab::to_json(what_if(rules, kSmallLimits, {}, 5)) == alone);
    const std::string request = lab::verdict_request(rules);
    std::string lines;
    for (std::size_t part = 0; part < count_parts(kSmallLimits); ++part)
      lines += answer_part(request, part, kSmallLimits) + '\n';
    EXPECT(answer_from_parts(request, lines, kSmallLimits) == alone);
  }
}

TEST_CASE("what if: each verdict on random expressions comes with a run that shows it") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(60)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    base::Prng prng(seed, 2);
    sim::WorldConfig cluster = lab::paper_cluster();
    cluster.no_op_entry = seed % 4 == 0;
    const std::string changes = lab::change_rules_at_random(cluster, prng);
    INFO("seed ", seed, ": ", changes);
    expect_evidence(
        what_if(cluster, {.harm_steps = 10'000, .progress_runs = seed % 3 == 0 ? 32U : 0U, .states = 0}));
  }
}

}  // namespace
}  // namespace raftarium::hunt
