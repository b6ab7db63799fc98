// Each bug switch breaks a property of Raft, or stops the cluster from working, and the searches find that.

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "hunt/bugs/bug_hunt.h"
#include "hunts.h"
#include "lab/timeline/run.h"
#include "support/seeds.h"

namespace raftarium::hunt {
namespace {

using raft::Bug;
using sim::Property;

std::vector<Bug> all_bugs() {
  std::vector<Bug> all;
  for (std::size_t i = 0; i < raft::kBugCount; ++i) all.push_back(static_cast<Bug>(i));
  return all;
}

// What a run says about bug switches.
struct BlamedRun {
  std::vector<std::string> lines;
  std::vector<std::string> marks;
  std::vector<Bug> bugs;
  bool is_late = false;  // a violation was told first
  std::uint64_t digest = 0;
};

BlamedRun blamed_run(const lab::Scenario& scenario) {
  BlamedRun blamed;
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  while (run.has_due(scenario.end_us(), {})) {
    run.step({});
    if (run.world().events().empty()) continue;
    for (const lab::StoryLine& line : run.story()) {
      if (line.what.starts_with("BUG: ")) blamed.lines.push_back(line.what);
      if (line.what.starts_with("Violated") && blamed.lines.empty()) blamed.is_late = true;
    }
    for (const sim::Mistake& mistake : run.world().mistakes()) blamed.bugs.push_back(mistake.bug);
    for (const lab::Mark& mark : lab::marks_of(run.world())) {
      if (mark.kind == lab::Mark::Kind::Mistake) blamed.marks.push_back(mark.text);
    }
  }
  blamed.digest = run.world().digest();
  return blamed;
}

}  // namespace

TEST_CASE("every bug's scenario shows what it breaks, and passes without the bug") {
  // The other bugs break no property.
  const std::map<Bug, Property> breaks{{Bug::OldTermCommits, Property::LeaderCompleteness},
                                       {Bug::VoteNotPersisted, Property::ElectionSafety},
                                       {Bug::VoteForgotten, Property::ElectionSafety},
                                       {Bug::SecondVote, Property::OneVote},
                                       {Bug::LogNotCompared, Property::LeaderCompleteness},
                                       {Bug::LateVotesCount, Property::ElectionSafety},
                                       {Bug::HalfIsEnough, Property::ElectionSafety},
                                       {Bug::AckBeforeSync, Property::LeaderCompleteness},
                                       {Bug::StaleAppendTruncates, Property::LeaderCompleteness},
                                       {Bug::ReadBeforeCommit, Property::Linearizability},
                                       {Bug::ReadWithoutQuorum, Property::Linearizability},
                                       {Bug::JointUnion, Property::LeaderCompleteness},
                                       {Bug::ConfChangesInFlight, Property::LeaderCompleteness},
                                       {Bug::AppliedIndexApart, Property::StateMachineSafety},
                                       {Bug::OwnNotDurable, Property::Durability},
                                       {Bug::CampaignBeforeSync, Property::ElectionSafety},
                                       {Bug::ConflictKept, Property::LogMatching},
                                       {Bug::CommitNotClamped, Property::StateMachineSafety},
                                       {Bug::StaleAnswerCounts, Property::Durability}};
  for (const Bug bug : all_bugs()) {
    CAPTURE(std::string(raft::describe(bug)));
    EXPECT(bug_named(raft::describe(bug)) == bug);
    const ByDirection found = find_by_direction(bug);
    EXPECT(found.passes_without);
    const auto property = breaks.find(bug);
    if (property == breaks.end()) {
      EXPECT(found.rule == "progress");
      continue;
    }
    const std::vector<sim::Violation> violations = lab::play(directed_scenario(bug), {}).violations;
    EXPECT(std::ranges::any_of(violations, [&](const sim::Violation& violation) {
      return violation.property == property->second;
    }));
  }
}

TEST_CASE(
    "every bug's story tells and marks its wrong step before the violation, and that changes no digest") {
  for (const Bug bug : all_bugs()) {
    CAPTURE(std::string(raft::describe(bug)));
    lab::Scenario scenario = directed_scenario(bug);
    const BlamedRun shown = blamed_run(scenario);
    REQUIRE_FALSE(shown.lines.empty());
    EXPECT(shown.bugs == std::vector(shown.lines.size(), bug));
    EXPECT(shown.marks == shown.lines);
    EXPECT_FALSE(shown.is_late);

    scenario.cluster.hides_mistakes = true;
    const BlamedRun hidden = blamed_run(scenario);
    EXPECT(hidden.lines.empty());
    EXPECT(hidden.marks.empty());
    EXPECT(hidden.digest == shown.digest);

    scenario.cluster.hides_mistakes = false;
    scenario.cluster.bugs = {};
    EXPECT(blamed_run(scenario).lines.empty());
  }
}

TEST_CASE("every bug is found by exploration, and the same search finds nothing without it") {
  for (const Bug bug : test::some_of(all_bugs())) {
    CAPTURE(std::string(raft::describe(bug)));
    EXPECT(find_by_exploration(bug, {.jobs = 2}).is_found);
    const BugSearch& row = search_for(bug);
    if (row.shows != BugSearch::Shows::Violation) continue;  // it has been searched both ways
    const std::uint64_t enough = test::is_small() ? 2000 : 10'000;
    const auto sound = explore(scenario_of(row, false), {{.from_us = row.from_ms * 1000}, row.budgets},
                               [&](const Searched& so_far) { return so_far.distinct < enough; });
    EXPECT(sound->searched.end != Searched::End::Found);
  }
}

TEST_CASE("storms that know nothing of them find common bugs" * doctest::skip(test::kSanitized)) {
  for (const Bug bug : {Bug::VoteNotPersisted, Bug::LogNotCompared, Bug::VoteKept, Bug::WindowNotFreed}) {
    CAPTURE(std::string(raft::describe(bug)));
    EXPECT(find_by_seeds(bug, 2, [](std::uint64_t random_runs) {
             return random_runs < 200;
           }).failure.has_value());
  }
}

}  // namespace raftarium::hunt
