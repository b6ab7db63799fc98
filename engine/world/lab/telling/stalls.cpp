#include "lab/telling/stalls.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"
#include "lab/telling/rules.h"
#include "raft/rules.h"
#include "sim/quorum.h"

namespace raftarium::lab {
namespace {

using base::text;
using raft::NodeId;

std::vector<NodeId> running_members(const sim::World& world) {
  std::vector<NodeId> nodes = world.members();
  std::erase_if(nodes, [&](NodeId node) { return world.process(node) != sim::ProcessState::Running; });
  return nodes;
}

// Returns nullopt if some server reaches a majority, or if none runs.
Line about_missing_majority(const sim::World& world) {
  const std::vector<NodeId> running = running_members(world);
  const auto commit_of = [&](NodeId node) { return world.member(node).node().commit(); };
  if (running.empty() ||
      std::ranges::any_of(running, [&](NodeId node) { return reaches_majority(world, node); }))
    return std::nullopt;
  const NodeId informed =
      *std::ranges::max_element(running, [&](NodeId a, NodeId b) { return commit_of(a) < commit_of(b); });
  const raft::ConfState& configuration = world.member(informed).node().conf_state();
  const std::vector<NodeId>& voters = configuration.voters;
  const auto up = static_cast<std::size_t>(
      std::ranges::count_if(voters, [&](NodeId node) { return raft::contains(running, node); }));
  const std::string count =
      configuration.voters_outgoing.empty() && 2 * up <= voters.size()
          ? text("Only ", up, " of ", voters.size(), " voters ", up == 1 ? "is" : "are", " running. ")
          : "";
  return Told{
      "No server can reach a majority.",
      count +
          "Until a server reaches a majority, no new election can be won, and no new entry can commit."};
}

bool has_newer_log(const raft::RawNode& voter, const raft::RawNode& candidate) {
  const auto end_of = [](const raft::RawNode& core) {
    return raft::EntryId{core.term_of(core.last_index()).term, core.last_index()};
  };
  return !raft::Rules::is_up_to_date(end_of(candidate), end_of(voter));
}

// Returns nullopt while a candidate of this term can still win. A voter counts against one only once it is in the term.
Line about_undecided_term(const sim::World& world, raft::Term term) {
  std::vector<NodeId> candidates;
  std::vector<NodeId> better_logs;
  for (const NodeId node : running_members(world)) {
    const raft::RawNode& core = world.member(node).node();
    if (core.term() == term && core.role() == raft::Role::Leader) return std::nullopt;
    if (core.term() != term || core.role() != raft::Role::Candidate || !reaches_majority(world, node))
      continue;
    candidates.push_back(node);
    const raft::Status status = core.status();
    const auto may_vote = [&](NodeId voter) {
      if (raft::contains(status.votes_granted, voter)) return true;
      if (voter.value() > world.config().members) return false;
      const raft::HardState state = world.member(voter).status().hard_state;
      if (state.term == term && state.vote == node) return true;
      if (!reaches(world, node, voter) || state.term < term) return reaches(world, node, voter);
      const bool is_better = has_newer_log(world.member(voter).node(), core);
      if (is_better && !raft::contains(better_logs, voter)) better_logs.push_back(voter);
      return state.term > term || (state.vote == raft::kNone && !is_better);
    };
    if (sim::is_quorum(core.conf_state(), may_vote)) return std::nullopt;
  }
  const sim::Names& names = world.config().names;
  if (candidates.size() > 1) {
    return Told{
        text("The vote in term ", term, " is split between ", listed_names(names, candidates), "."),
        "Each server has one vote per term, and too few are left for a majority. The next timeout starts a new "
        "election."};
  }
  if (candidates.empty() || better_logs.empty()) return std::nullopt;
  std::ranges::sort(better_logs);
  return Told{text(world.name(candidates.front()), " cannot win term ", term, "."),
              text(listed_names(names, better_logs), better_logs.size() == 1 ? " has" : " have",
                   " a more up-to-date log, and too few other votes are left.")};
}

}  // namespace

void Stalls::look(const sim::World& world, std::vector<StoryLine>& lines) {
  using Kind = sim::Event::Kind;
  using RaftKind = raft::Event::Kind;
  const auto tell = [&](Told told, raft::Term term) {
    lines.push_back(line_now(world, raft::kNone, term, std::move(told.what), std::move(told.why),
                             cite(raft::Rule::CountVotes)));
    lines.back().topic = Topic::Stall;
  };
  for (const sim::Event& event : world.events()) {
    const auto is = [&](RaftKind kind) { return event.kind == Kind::Raft && event.raft.kind == kind; };
    const bool is_fault =
        (event.kind == Kind::Acted && is_turn(*event.command)) || event.kind == Kind::StorageFailed;
    if (is_fault && follows_raft(world)) {
      Line line = about_missing_majority(world);
      if (!std::exchange(lacks_majority_, line.has_value()) && line) tell(std::move(*line), {});
    }
    // The winner may have crashed or been paused since, and the other candidates need not know of it.
    if (is(RaftKind::BecameLeader)) undecided_ = std::max(undecided_, event.raft.term);
    const bool is_vote =
        is(RaftKind::BecameCandidate) || is(RaftKind::VoteCast) || is(RaftKind::VoteRefused);
    if (!is_vote || event.raft.term <= undecided_ || !follows_raft(world)) continue;
    if (Line line = about_undecided_term(world, event.raft.term)) {
      undecided_ = event.raft.term;
      tell(std::move(*line), undecided_);
    }
  }
}

}  // namespace raftarium::lab
