// Each bug switch breaks a property of Raft, or stops the cluster from working, and the searches find that.

#include <algorithm>
#include <map>

#include "hunt/bugs/bug_hunt.h"
#include "hunts.h"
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
    EXPECT(std::any_of(violations.begin(), violations.end(), [&](const sim::Violation& violation) {
      return violation.property == property->second;
    }));
  }
}

TEST_CASE("every bug is found by exploration, and the same search finds nothing without it") {
  for (const Bug bug : test::some_of(all_bugs())) {
    CAPTURE(std::string(raft::describe(bug)));
    EXPECT(find_by_exploration(bug, {.jobs = 2}).is_found);
    const BugSearch& row = search_for(bug);
    if (row.shows != BugSearch::Shows::Violation) continue;  // it has been searched both ways
    constexpr std::uint64_t kEnough = test::kSanitized ? 2000 : 10'000;
    const auto sound = explore(scenario_of(row, false), {{.from_us = row.from_ms * 1000}, row.budgets},
                               [](const Searched& so_far) { return so_far.distinct < kEnough; });
    EXPECT(sound->searched.end != Searched::End::Found);
  }
}

TEST_CASE("storms that know nothing of them find common bugs" * doctest::skip(test::kSanitized)) {
  for (const Bug bug : {Bug::VoteNotPersisted, Bug::LogNotCompared, Bug::VoteKept, Bug::WindowNotFreed}) {
    CAPTURE(std::string(raft::describe(bug)));
    EXPECT(find_by_seeds(bug, 2, [](std::uint64_t storms) { return storms < 200; }).failure.has_value());
  }
}

}  // namespace raftarium::hunt
