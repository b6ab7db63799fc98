#include "lab/telling/rulebook.h"

#include <algorithm>
#include <set>
#include <string>

#include "embedded/counterexamples.h"
#include "lab/telling/counterexamples.h"
#include "lab/telling/rules.h"
#include "lab/timeline/decisions.h"
#include "lab/timeline/timeline.h"
#include "rule_scenarios.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using raft::Rule;

Scenario with_one_write() {
  auto scenario = parse_scenario("write.json", R"({"raftarium": 8, "title": "A write", "duration": "2s",
    "cluster": {"members": 5, "pre_vote": false},
    "actions": [{"at": "10ms", "do": "timeout", "node": "S4"}, {"at": "1s", "do": "put", "key": "x", "value": "1"}]})");
  REQUIRE(scenario);
  return *scenario;
}

bool run_until_rule(Timeline& timeline, Rule rule) {
  RuleSearch search(timeline, rule);
  while (!search.advance(timeline.scenario().end_us(), 7)) {
  }
  if (!search.found()) return false;
  timeline.run_until(search.found()->time_us, search.found()->step - timeline.world().steps());
  return true;
}

std::string in_one_line(const Explanation& explanation) {
  std::string text;
  for (const Explanation::Line& line : explanation.lines) {
    using Mark = Explanation::Line::Mark;
    text += (line.mark == Mark::True    ? "+"
             : line.mark == Mark::False ? "-"
                                        : "") +
            line.label + ": " + line.value + "; ";
  }
  return text + explanation.outcome;
}

// The rules of which one must explain an event of the core. Empty: a command, and not a rule, can cause it.
std::set<Rule> rules_behind(raft::Event::Kind kind) {
  using Kind = raft::Event::Kind;
  switch (kind) {
    case Kind::BecamePreCandidate:
      return {Rule::StartPreVote};
    case Kind::BecameCandidate:
      return {Rule::StartElection};
    case Kind::BecameLeader:
      return {Rule::CountVotes};
    case Kind::VoteCast:
      return {Rule::Vote, Rule::PreVote};
    case Kind::VoteRefused:
      return {Rule::Vote, Rule::PreVote, Rule::LeaderStickiness, Rule::VoteStaleTerm,
              Rule::PreVoteStaleTerm};
    case Kind::VoteReceived:
      return {Rule::CountVotes, Rule::CountPreVotes};
    case Kind::QuorumLost:
      return {Rule::CheckQuorum};
    case Kind::HigherTermSeen:
      return {Rule::HigherTerm};
    case Kind::MessageIgnored:
      return {Rule::VoteStaleTerm, Rule::AppendStaleTerm, Rule::SnapshotStaleTerm, Rule::PreVoteStaleTerm,
              Rule::StaleReply,    Rule::UnknownPeer,     Rule::ImpossibleMessage, Rule::CountPreVotes};
    case Kind::EntriesAppended:
      return {Rule::AppendNew, Rule::ClientWrite, Rule::NoOp, Rule::LeaderRemoved};
    case Kind::LogTruncated:
      return {Rule::AppendConflict};
    case Kind::AppendRejected:
      return {Rule::AppendConsistency};
    case Kind::ProbeBack:
      return {Rule::AppendFailed};
    case Kind::CommitAdvanced:
      return {Rule::Commit, Rule::AppendCommit, Rule::HeartbeatCommit, Rule::SnapshotCovered,
              Rule::CommitFromVotes};
    case Kind::SnapshotSent:
      return {Rule::SnapshotSend};
    case Kind::SnapshotRestored:
      return {Rule::SnapshotInstall};
    case Kind::ReadReady:
      return {Rule::ReadAfterCommit, Rule::ReadConfirm, Rule::LeaseRead, Rule::FollowerRead};
    case Kind::TransferStarted:
      return {Rule::Transfer};
    case Kind::TransferAborted:
      return {Rule::AbortTransfer};
    case Kind::LeaderLeaves:
    case Kind::LeaderLeft:
      return {Rule::LeaderRemoved};
    case Kind::BecameFollower:  // also at a start
    case Kind::ConfigurationChanged:
    case Kind::ElectionTimeout:  // also by force
    case Kind::CampaignRefused:
    case Kind::ProposalRefused:  // also without a leader
    case Kind::ReadHeld:
    case Kind::ConfChangeRefused:
      break;
  }
  return {};
}

TEST_CASE("rules: the story cites the rulebook") {
  EXPECT(std::string(cite(Rule::CountVotes)) ==
         "With the votes of a majority, become the leader (Raft paper §5.2).");
  for (std::size_t i = 0; i < raft::kRuleCount; ++i)
    EXPECT(rule_cited(cite(static_cast<Rule>(i))) == static_cast<Rule>(i));
  EXPECT(!rule_cited(""));
}

TEST_CASE("rules: each decision of the core has a rule, whose outcome follows from its conditions") {
  constexpr std::uint64_t kMostSteps = 6000;
  std::set<Rule> seen;
  for (const Scenario& one : scenarios_for_all_rules()) {
    const auto scenario = std::make_shared<const Scenario>(one);
    const Journal journal = journal_of(*scenario);
    Run run(scenario);
    run.stop_telling();
    Run plain = run;
    std::set<std::string> faults;
    while (run.has_due(scenario->end_us(), journal) && run.world().steps() < kMostSteps) {
      DecisionLog log;
      log.observe_step(run, run.world(), [&] { run.step(journal); });
      plain.step(journal);
      for (const TimedDecision& each : log.decisions) {
        seen.insert(each.decision.rule);
        const Explanation words = explain(each.decision, run.world().config());
        if (words.outcome.empty() || (words.against_rule && !scenario->cluster.bugs.any()))
          faults.insert(std::string(rule_text(each.decision.rule).name) + ": " + in_one_line(words));
      }
      for (const sim::Event& event : run.world().events()) {
        if (event.kind != sim::Event::Kind::Raft) continue;
        const std::set<Rule> wanted = rules_behind(event.raft.kind);
        const auto explains = [&](const TimedDecision& each) {
          return each.decision.node == event.raft.node && wanted.contains(each.decision.rule);
        };
        if (!wanted.empty() && std::ranges::none_of(log.decisions, explains))
          faults.insert(std::string("no rule for ") + describe(event.raft.kind));
      }
    }
    INFO(scenario->name, ": ", faults.empty() ? std::string() : *faults.begin());
    EXPECT(faults.empty());
    EXPECT(run.world().digest() == plain.world().digest());
  }
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    const auto rule = static_cast<Rule>(i);
    EXPECT_MESSAGE(seen.contains(rule), std::string(rule_text(rule).name), " never fires");
  }
}

TEST_CASE("rules: each bug switch belongs to one rule, and has a counterexample") {
  std::set<raft::Bug> bugs;
  for (std::size_t i = 0; i < raft::kRuleCount; ++i) {
    EXPECT(rule_text(static_cast<Rule>(i)).rule == static_cast<Rule>(i));
    for (const RuleSwitch& each : switches_of(static_cast<Rule>(i))) {
      EXPECT(each.rule == static_cast<Rule>(i));
      EXPECT(bugs.insert(each.bug).second);
      const auto scenario = parse_scenario("bug.json", counterexample_of(each.bug));
      REQUIRE(scenario);
      EXPECT(scenario->cluster.bugs.contains(each.bug));
    }
  }
  EXPECT(bugs.size() == raft::kBugCount);
}

TEST_CASE("rules: the commit rule shows its values, and a timeline runs until it fires") {
  Timeline timeline(with_one_write());
  const auto last_commit = [&] {
    REQUIRE(run_until_rule(timeline, Rule::Commit));
    std::string words;
    for (const TimedDecision& each : timeline.decisions()) {
      if (each.decision.rule == Rule::Commit && each.step == timeline.world().steps())
        words = in_one_line(explain(each.decision, timeline.world().config()));
    }
    return words;
  };
  const std::string first =
      "N: 1; +log[1].term = currentTerm: 1 = 1; -matchIndex ≥ 1 on 3 of 5: only S4; Not yet.";
  EXPECT(last_commit() == first);
  EXPECT(last_commit().ends_with("Not yet."));
  EXPECT(last_commit().ends_with("commitIndex is 1."));
  timeline.seek_event(0);
  EXPECT(last_commit() == first);
  EXPECT(!run_until_rule(timeline, Rule::SnapshotInstall));
}

TEST_CASE("rules: a message in flight names the rule that will receive it") {
  Timeline timeline(with_one_write());
  REQUIRE(run_until_rule(timeline, Rule::StartElection));
  REQUIRE(!timeline.world().flights().empty());
  const std::uint64_t digest = timeline.digest();
  const auto decisions = decisions_on_arrival(timeline.world(), timeline.world().flights().begin()->first);
  REQUIRE(decisions.size() == 2);
  EXPECT(decisions[0].rule == Rule::HigherTerm);
  EXPECT(explain(decisions[1], timeline.world().config()).outcome == "Votes for S4.");
  EXPECT(timeline.digest() == digest);
  EXPECT(decisions_on_arrival(timeline.world(), 9999).empty());
}

TEST_CASE("rules: a switch shows as an outcome against the conditions") {
  Timeline timeline(
      embedded_scenario({"bug.json", embedded::counterexamples::find("old_term_commits.json")}));
  std::string words;
  while (words.empty() && run_until_rule(timeline, Rule::Commit)) {
    for (const TimedDecision& each : timeline.decisions()) {
      const Explanation explanation = explain(each.decision, timeline.world().config());
      if (explanation.against_rule) words = in_one_line(explanation);
    }
  }
  EXPECT(words.starts_with("N: 2; -log[2].term = currentTerm: 1 < 3; +matchIndex"));
}

}  // namespace
}  // namespace raftarium::lab
