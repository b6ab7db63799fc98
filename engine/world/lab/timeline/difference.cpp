#include "lab/timeline/difference.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/telling/action_words.h"

namespace raftarium::lab {

namespace {

using MilestoneTopic = Milestone::Topic;
using Milestones = std::vector<Milestone>;

constexpr const char* kStartsElection = "starts an election";
constexpr const char* kStartsPreVote = "starts a pre-vote";

std::optional<Milestone> core_milestone(const sim::Event& event, const sim::Names& names) {
  using Kind = raft::Event::Kind;
  const raft::Event& core = event.raft;
  const auto does = [&](MilestoneTopic topic, const auto&... words) {
    return Milestone{topic, event.time_us, event.node, names.of(event.node), base::text(words...)};
  };
  const auto ballot = [&] {
    return names.of(core.peer) +
           (core.message_type == raft::MessageType::MsgPreVote ? " its pre-vote" : " its vote");
  };
  switch (core.kind) {
    case Kind::BecamePreCandidate:
      return does(MilestoneTopic::Role, kStartsPreVote);
    case Kind::BecameCandidate:
      return does(MilestoneTopic::Role, kStartsElection);
    case Kind::BecameLeader:
      return does(MilestoneTopic::Role, "becomes the leader of term ", core.term.value());
    case Kind::QuorumLost:
    case Kind::LeaderLeft:
      return does(MilestoneTopic::Role, "steps down");
    case Kind::HigherTermSeen:
      if (!core.was_leader) return std::nullopt;
      return does(MilestoneTopic::Role, "steps down");
    case Kind::VoteCast:
      return does(MilestoneTopic::Vote, "grants ", ballot());
    case Kind::VoteRefused:
      return does(MilestoneTopic::Vote, "denies ", ballot());
    case Kind::CommitAdvanced:
      return does(MilestoneTopic::Log, "commits entry ", core.entry.index.value());
    case Kind::LogTruncated:
      return does(MilestoneTopic::Log, "truncates its log from index ", core.entry.index.value());
    case Kind::SnapshotRestored:
      return does(MilestoneTopic::Log, "installs a snapshot");
    default:
      return std::nullopt;
  }
}

Milestone request_milestone(const sim::World& world, const sim::Event& event) {
  const sim::Request& request = world.requests()[static_cast<std::size_t>(event.request - 1)];
  std::string result = event.request_state == sim::RequestState::Refused ? "is rejected" : "times out";
  if (event.request_state == sim::RequestState::Committed) {
    result = request.is_read()   ? "returns " + base::one_line(sim::told(request))
             : request.succeeded ? "succeeds"
                                 : "fails its condition";
  }
  return {MilestoneTopic::Request, event.time_us, raft::kNone,
          "the request \"" + sim::describe(request) + '"', std::move(result)};
}

std::optional<Milestone> milestone_of(const sim::World& world, const sim::Event& event,
                                      const sim::Names& names) {
  using Kind = sim::Event::Kind;
  switch (event.kind) {
    case Kind::Acted:
      if (!event.command) return std::nullopt;
      return Milestone{MilestoneTopic::Action, event.time_us, raft::kNone,
                       "the action \"" + action_in_words(*event.command, names) + '"', "takes place"};
    case Kind::Raft:
      return core_milestone(event, names);
    case Kind::RequestDone:
      return request_milestone(world, event);
    case Kind::Violated:
      return Milestone{MilestoneTopic::Violation, event.time_us, raft::kNone, "a safety check", "fails"};
    case Kind::SnapshotMade:
      return Milestone{MilestoneTopic::Log, event.time_us, event.node, names.of(event.node),
                       "takes a snapshot"};
    case Kind::StorageFailed:
      return Milestone{MilestoneTopic::Role, event.time_us, event.node, names.of(event.node),
                       "stops on a disk error"};
    default:
      return std::nullopt;
  }
}

Milestones take_milestones_at(sim::TimeUs time_us, std::deque<Milestone>& pending) {
  Milestones taken;
  for (; !pending.empty() && pending.front().time_us == time_us; pending.pop_front())
    taken.push_back(std::move(pending.front()));
  return taken;
}

// The order within one instant does not matter.
void remove_shared_milestones(Milestones& a, Milestones& b) {
  Milestones only_a;
  for (Milestone& one : a) {
    const auto same = std::ranges::find_if(b, [&](const Milestone& other) {
      return one.subject == other.subject && one.predicate == other.predicate;
    });
    if (same == b.end()) {
      only_a.push_back(std::move(one));
    } else {
      b.erase(same);
    }
  }
  a = std::move(only_a);
}

// Returns null if there is none.
const Milestone* foremost_milestone(const Milestones& all) {
  const auto first = std::ranges::min_element(all, {}, &Milestone::topic);
  return first == all.end() ? nullptr : &*first;
}

// Continues "…, but " for the run in which `milestone` does not happen. `others`: the milestones that only it has.
std::string instead_of(const Milestone& milestone, const Milestones& others, const sim::World& world) {
  for (const Milestone& other : others) {
    if (other.subject != milestone.subject || other.topic != milestone.topic) continue;
    const bool is_less = milestone.predicate == kStartsElection && other.predicate == kStartsPreVote;
    return (is_less ? "only " : "") + other.predicate;
  }
  if (milestone.node == raft::kNone) return "not";
  if (milestone.node.value() > world.config().members) return "does not exist";
  if (world.process(milestone.node) == sim::ProcessState::Crashed) return "is down";
  if (world.process(milestone.node) == sim::ProcessState::Paused) return "is paused";
  if (milestone.topic != MilestoneTopic::Role) return "not";
  const raft::Role role = world.member(milestone.node).node().role();
  if (role == raft::Role::Leader) return "is still the leader";
  if (role == raft::Role::Follower) return "is a follower";
  return role == raft::Role::Candidate ? "is still a candidate" : "is still waiting for pre-votes";
}

// Unlike run_until(), this does not hold back the events at the very end of a recording, which the other run has.
bool play_through(Timeline& cursor, sim::TimeUs until_us, std::uint64_t most_steps) {
  return until_us < cursor.now_us() || cursor.seek_place(until_us, std::nullopt, most_steps);
}

}  // namespace

std::optional<FirstDifference> first_differing_move(const Timeline& a, const Timeline& b) {
  const std::array lists{a.moves(), b.moves()};
  if (lists[0]->columns.empty() && lists[1]->columns.empty()) return std::nullopt;
  const auto played = [&](std::size_t side, std::size_t at) {
    const MoveList& list = *lists.at(side);
    return at < list.order.size() && list.action(at).event != 0 ? &list.action(at) : nullptr;
  };
  const auto label = [](const ActionMark& mark) { return mark.report ? mark.report->label : ""; };
  std::size_t at = 0;
  while (played(0, at) != nullptr && played(1, at) != nullptr &&
         played(0, at)->time_us == played(1, at)->time_us && label(*played(0, at)) == label(*played(1, at)))
    ++at;
  std::array marks{played(0, at), played(1, at)};
  const std::size_t first =
      marks[0] == nullptr || (marks[1] != nullptr && marks[1]->time_us < marks[0]->time_us) ? 1 : 0;
  const std::size_t second = 1 - first;
  if (marks.at(first) == nullptr) return std::nullopt;
  const sim::TimeUs time_us = *marks.at(first)->time_us;
  const bool is_to_come = marks.at(second) == nullptr && at < lists.at(second)->order.size() &&
                          lists.at(second)->action(at).time_us == time_us;
  const auto has_column = [&](const auto& list) { return list->has_column_at(time_us); };
  if (is_to_come || std::ranges::none_of(lists, has_column)) return std::nullopt;
  FirstDifference found{time_us, ""};
  std::array<std::string, 2> moves{"no move", "no move"};
  for (std::size_t side = 0; side < 2; ++side) {
    const ActionMark* mark = marks.at(side);
    if (mark == nullptr || mark->time_us != time_us) continue;
    moves.at(side) = mark->report ? "“" + label(*mark) + "”" : "a move that does not fit";
    found.actions.at(side) = mark->event;
    found.positions.at(side) = lists.at(side)->after(at);
  }
  found.sentence =
      base::text("At ", base::seconds(time_us), " A has ", moves[0], ", but B has ", moves[1], '.');
  return found;
}

DifferenceSearch::DifferenceSearch(const Timeline& a, const Timeline& b)
    : a_{a.cursor(a.branch())},
      b_{b.cursor(b.branch())},
      names_((a.scenario().cluster.names.empty() ? b : a).scenario().cluster.names) {}

bool DifferenceSearch::advance(sim::TimeUs until_us, std::uint64_t most_steps) {
  // Since the last call, an action may have been added at the very time that a cursor has reached.
  for (Side* side : {&a_, &b_}) side->complete_us = std::min(side->complete_us, side->cursor.now_us() - 1);
  while (!found_) {
    Side& behind = a_.complete_us <= b_.complete_us ? a_ : b_;
    if (behind.complete_us >= until_us) break;
    if (!play_through(behind.cursor, until_us, 0) && most_steps-- == 0) return false;
    step(behind, until_us);
    compare_until(std::min(a_.complete_us, b_.complete_us));
  }
  return true;
}

void DifferenceSearch::step(Side& side, sim::TimeUs until_us) {
  const std::uint64_t steps = side.cursor.world().steps();
  const bool has_arrived = play_through(side.cursor, until_us, 1);
  side.complete_us = has_arrived ? until_us : side.cursor.now_us() - 1;
  const sim::World& world = side.cursor.world();
  if (world.steps() == steps) return;
  for (const sim::Event& event : world.events()) {
    if (auto milestone = milestone_of(world, event, names_))
      side.pending.emplace_back(std::move(*milestone)).event = world.moments();
  }
}

void DifferenceSearch::compare_until(sim::TimeUs time_us) {
  const auto next_us = [&](const Side& side) {
    return side.pending.empty() ? time_us + 1 : side.pending.front().time_us;
  };
  while (!found_) {
    const sim::TimeUs at_us = std::min(next_us(a_), next_us(b_));
    if (at_us > time_us) return;
    Milestones in_a = take_milestones_at(at_us, a_.pending);
    Milestones in_b = take_milestones_at(at_us, b_.pending);
    remove_shared_milestones(in_a, in_b);
    const Milestone* first_a = foremost_milestone(in_a);
    const Milestone* first_b = foremost_milestone(in_b);
    if (first_a == nullptr && first_b == nullptr) continue;
    const bool is_in_a = first_b == nullptr || (first_a != nullptr && first_a->topic <= first_b->topic);
    const Milestone& first = is_in_a ? *first_a : *first_b;
    Timeline& other = (is_in_a ? b_ : a_).cursor;
    other.seek_time(at_us);
    found_ = FirstDifference{
        at_us,
        base::text("At ", base::seconds(at_us), ' ', first.subject, ' ', first.predicate,
                   is_in_a ? " in A, but " : " in B, but ",
                   instead_of(first, is_in_a ? in_b : in_a, other.world()), is_in_a ? " in B." : " in A."),
        first.node};
    if (first.topic != MilestoneTopic::Action) continue;
    found_->actions.at(is_in_a ? 0 : 1) = first.event;
    found_->positions.at(is_in_a ? 0 : 1) = {at_us, first.event, true};
  }
}

}  // namespace raftarium::lab
