#include "classroom/making/proofs.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "lab/telling/ground_truth.h"

namespace raftarium::classroom {
namespace {

// Lost disks, forced restarts and changes of the members or their settings are left out, and so are random faults.
bool is_tolerated(const lab::Action& action) {
  using enum sim::Command::Kind;
  static constexpr std::array kOthers{Delete, Swap,     Load,      Transfer,   AbortTransfer, SetLink,
                                      Drift,  Snapshot, TearWrite, SetProcess, Jump};
  const sim::Command& command = action.command;
  return !command.force_new_cluster && command.settings.empty() &&
         (std::ranges::contains(kStudentMoves, command.kind) ||
          std::ranges::contains(kOthers, command.kind));
}

// Logs that a scenario gives may be ones that Raft cannot produce.
bool is_safe(const lab::Scenario& setup, const sim::World& world) {
  return lab::follows_raft(world) && world.violations().empty() && setup.cluster.logs.empty() &&
         setup.cluster.terms.empty() && setup.cluster.version == lab::kScenarioVersion &&
         std::ranges::all_of(setup.actions, is_tolerated);
}

// A voter that is still in the entry's term has voted in no later one, so each later leader needs one of these votes.
bool is_on_majority_of_its_term(const sim::World& world, raft::EntryId entry) {
  const sim::WorldConfig& cluster = world.config();
  const std::vector<raft::NodeId> later = lab::members_after(world, entry.term);
  std::vector<raft::NodeId> voters = world.members();
  std::erase_if(voters, [&](raft::NodeId node) {
    return contains(cluster.learners, node) || contains(cluster.spares, node);
  });
  const auto holders = std::ranges::count_if(voters, [&](raft::NodeId node) {
    return !contains(later, node) && lab::has_on_disk(world, node, entry);
  });
  return 2 * static_cast<std::size_t>(holders) > voters.size();
}

}  // namespace

std::string why_impossible(const lab::TypedGoal& goal, const lab::Scenario& setup,
                           const sim::World& world) {
  using Typed = lab::TypedGoal::Kind;
  if (!is_safe(setup, world)) return {};
  const auto is_committed = [&] {
    return world.checkers().committed_term(goal.entry.index) == goal.entry.term;
  };
  const auto has_lease = [&](raft::NodeId node) { return world.config().of(node).lease_reads; };
  switch (goal.kind) {
    case Typed::TwoLeadersInTerm:
      return "Each server has one vote in a term, and any two majorities share a server (Election Safety).";
    case Typed::StaleRead:
      if (std::ranges::any_of(world.members(), has_lease)) return {};
      return "A leader serves a read only after a majority has confirmed that it still leads (ReadIndex).";
    case Typed::EntryLost:
      if (is_committed())
        return base::text("Every later leader has ", goal.subject,
                          ", because it is committed (Leader Completeness).");
      if (!is_on_majority_of_its_term(world, goal.entry)) return {};
      return base::text("A majority has stored ", goal.subject, " in its own term ", goal.entry.term,
                        ", so no candidate without it can win (Leader Completeness).");
    case Typed::EntryCommitted:
      if (is_committed() || !world.checkers().committed_term(goal.entry.index)) return {};
      return base::text("Another entry is committed at index ", goal.entry.index,
                        ", and that never changes (State Machine Safety).");
    case Typed::AnyViolation:
    case Typed::Leads:
    case Typed::Other:
      break;
  }
  return {};
}

}  // namespace raftarium::classroom
