#include "lab/telling/narration_waits.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>

#include "base/text.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"
#include "lab/telling/rules.h"
#include "sim/old_versions/wording.h"
#include "sim/quorum.h"

namespace raftarium::lab {

namespace {

using base::text;
using raft::NodeId;
using RaftKind = raft::Event::Kind;
using Nodes = std::vector<NodeId>;

// How long a wait lasts before it is told: twice the longest election timeout that the quickest member can draw, and
// the same for the slowest.
struct Patience {
  sim::TimeUs short_us = 0;
  sim::TimeUs long_us = 0;
};

Patience patience_of(const sim::WorldConfig& cluster) {
  constexpr sim::TimeUs kMinLongUs = 100'000;
  Patience patience{std::numeric_limits<sim::TimeUs>::max(), kMinLongUs};
  for (std::size_t i = 1; i <= cluster.members; ++i) {
    const sim::TimeUs own_us = 2 * cluster.of(NodeId(i)).longest_election_us();
    patience.short_us = std::min(patience.short_us, std::max(own_us, kMinToldWaitUs));
    patience.long_us = std::max(patience.long_us, own_us);
  }
  if (2 * patience.short_us > patience.long_us) patience.short_us = patience.long_us;
  return patience;
}

// Rounded down to tenths of a second.
std::string for_longer_than(sim::TimeUs time_us) {
  return text("For more than ", duration_text(time_us / 100'000 * 100'000));
}

// The member that has committed most knows the configuration in force.
const member::Member* best_informed(const sim::World& world) {
  const member::Member* best = nullptr;
  for (const NodeId node : world.members()) {
    const member::Member& member = world.member(node);
    if (!member.running()) continue;
    if (best == nullptr || member.node().commit() > best->node().commit()) best = &member;
  }
  return best;
}

Nodes voters_of(const raft::ConfState& configuration) {
  Nodes all = configuration.voters;
  for (const NodeId node : configuration.voters_outgoing) {
    if (!raft::contains(all, node)) all.push_back(node);
  }
  std::ranges::sort(all);
  return all;
}

std::size_t among(const Nodes& voters, const Nodes& have) {
  return static_cast<std::size_t>(
      std::ranges::count_if(voters, [&](NodeId node) { return raft::contains(have, node); }));
}

bool is_majority(const raft::ConfState& configuration, const Nodes& have) {
  return sim::is_quorum(configuration, [&](NodeId node) { return raft::contains(have, node); });
}

// "only its own vote and that of S5"
std::string gathered_text(const sim::World& world, NodeId node, Nodes have, const char* noun) {
  if (have.empty()) return text("no ", noun, "s");
  const bool has_own = std::erase(have, node) > 0;
  if (have.empty()) return text("only its own ", noun);
  const std::string others = listed_names(world.config().names, have);
  if (has_own)
    return text("only its own ", noun, have.size() == 1 ? " and that of " : " and those of ", others);
  return text("only the ", noun, have.size() == 1 ? " of " : "s of ", others);
}

// "has only its own vote, and needs 2 of 3."
std::string shortfall_text(const sim::World& world, NodeId node, const raft::ConfState& configuration,
                           const Nodes& have, const char* noun) {
  const auto needs = [](const Nodes& voters) { return voters.size() / 2 + 1; };
  const Nodes& now = configuration.voters;
  const Nodes& before = configuration.voters_outgoing;
  const std::string has = text("has ", gathered_text(world, node, have, noun), ", and needs ");
  if (before.empty()) return text(has, needs(now), " of ", now.size(), ".");
  return text(has, needs(before), " of the ", before.size(), " old voters (it has ", among(before, have),
              ") and ", needs(now), " of the ", now.size(), " new ones (it has ", among(now, have),
              "): the configuration is joint.");
}

// Why a voter has not given what a candidate or a leader waits for, in the order of the sentences.
enum class Obstacle : std::uint8_t {
  Rejected,
  RejectedLog,
  Ignored,
  OtherRound,
  Down,
  Paused,
  Disk,
  Slow,
  Unreachable,
  Unheard,
  Far,
  Lossy,
  Silent,
  NotAsked,
  NotStanding,
  ClockStands,
  LaterTerm,
  NotSaved,
  NotCounted,
  OwnDisk,
  TimerRestarted,
};

// {0}: the voters; {1}: the member that waits for them.
struct ObstacleWords {
  Obstacle obstacle;
  const char* one;
  const char* many = nullptr;  // if it differs
};

constexpr ObstacleWords kObstacles[] = {
    {Obstacle::Rejected, "{0} rejected the request."},
    {Obstacle::RejectedLog, "{0} rejected the request, because {1}'s log was out of date."},
    {Obstacle::Ignored,
     "{0} ignored the request, as a server does for an election timeout after it starts or hears from a leader."},
    {Obstacle::OtherRound, "{0} also granted a vote, but not within that round."},
    {Obstacle::Down, "{0} is down.", "{0} are down."},
    {Obstacle::Paused, "{0} is paused.", "{0} are paused."},
    {Obstacle::Disk, "{0} is waiting for its disk.", "{0} are waiting for their disks."},
    {Obstacle::Slow, "{0} is slow and has a backlog.", "{0} are slow and have backlogs."},
    {Obstacle::Unreachable, "{1} cannot reach {0}."},
    {Obstacle::Unheard, "Replies from {0} do not reach {1}."},
    {Obstacle::Far, "A round trip from {1} to {0} takes longer than the client waits."},
    {Obstacle::Lossy, "Messages between {1} and {0} get lost."},
    {Obstacle::Silent, "{0} has not replied.", "{0} have not replied."},
    {Obstacle::NotAsked, "The RequestVote to {0} waits for the disk of {1}."},
    {Obstacle::NotStanding, "{0} does not start an election.", "{0} do not start an election."},
    {Obstacle::ClockStands, "The clock of {0} has stopped.", "The clocks of {0} have stopped."},
    {Obstacle::LaterTerm, "{0} is in a later term.", "{0} are in a later term."},
    {Obstacle::NotSaved, "{0} has not persisted it.", "{0} have not persisted it."},
    {Obstacle::NotCounted, "The acknowledgement of {0} is missing.",
     "The acknowledgements of {0} are missing."},
    {Obstacle::OwnDisk, "{0}'s own disk is still writing."},
    {Obstacle::TimerRestarted, "{1}'s rising terms keep resetting the election timer of {0}.",
     "{1}'s rising terms keep resetting the election timers of {0}."},
};

using Obstacles = std::map<Obstacle, Nodes>;

// " S3 and S4 are down. S5 is paused."
std::string obstacles_text(const sim::World& world, NodeId waiting, const Obstacles& obstacles) {
  std::string out;
  for (const ObstacleWords& words : kObstacles) {
    const auto found = obstacles.find(words.obstacle);
    if (found == obstacles.end()) continue;
    const Nodes& voters = found->second;
    const char* sentence = voters.size() > 1 && words.many != nullptr ? words.many : words.one;
    out += " " + sim::Wording().say(sentence, sentence, listed_names(world.config().names, voters),
                                    world.name(waiting));
  }
  return out;
}

bool is_behind_with_work(const sim::World& world, NodeId node) {
  return world.process_settings(node).is_slow() && world.backlog(node) > 1;
}

// A fault of the voter's process, or of its links to `waiting`, which may be kNone.
std::optional<Obstacle> fault_between(const sim::World& world, NodeId waiting, NodeId voter) {
  const auto slow = is_behind_with_work(world, voter) ? std::optional(Obstacle::Slow) : std::nullopt;
  if (voter == waiting) return world.sync_ends_us(voter) ? std::optional(Obstacle::OwnDisk) : slow;
  if (world.process(voter) == sim::ProcessState::Crashed) return Obstacle::Down;
  if (world.process(voter) == sim::ProcessState::Paused) return Obstacle::Paused;
  if (waiting != raft::kNone && !delivers(world, waiting, voter)) return Obstacle::Unreachable;
  if (waiting != raft::kNone && !delivers(world, voter, waiting)) return Obstacle::Unheard;
  return is_blocked_on_disk(world, voter) ? std::optional(Obstacle::Disk) : slow;
}

// The same, or links that are too slow or too lossy for a client's request.
std::optional<Obstacle> obstacle_to_request(const sim::World& world, NodeId leader, NodeId node) {
  if (const auto fault = fault_between(world, leader, node); fault || node == leader) return fault;
  const sim::Link& there = world.network().link(leader, node);
  const sim::Link& back = world.network().link(node, leader);
  const auto least_us = [](const sim::Link& link) {
    return link.distance_us + (link.tail.is_set() ? 0 : link.latency_min_us);
  };
  if (least_us(there) + least_us(back) > world.config().request_timeout_us) return Obstacle::Far;
  return there.loss_per_million + back.loss_per_million > 0 ? std::optional(Obstacle::Lossy) : std::nullopt;
}

Obstacle obstacle_to_vote(const sim::World& world, NodeId voter, const Campaigns::Reaction& reaction) {
  using Reacted = Campaigns::Reaction::Kind;
  if (reaction.last == Reacted::Rejected)
    return reaction.log_too_old ? Obstacle::RejectedLog : Obstacle::Rejected;
  if (reaction.last == Reacted::Ignored) return Obstacle::Ignored;
  if (world.sync_ends_us(voter)) return Obstacle::Disk;
  return reaction.last == Reacted::Granted ? Obstacle::OtherRound : Obstacle::Silent;
}

Obstacle obstacle_to_commit(const sim::World& world, NodeId leader, NodeId voter, raft::EntryId entry) {
  if (world.member(voter).node().term() > world.member(leader).node().term()) return Obstacle::LaterTerm;
  if (has_on_disk(world, voter, entry)) return Obstacle::NotCounted;
  return world.sync_ends_us(voter) ? Obstacle::Disk : Obstacle::NotSaved;
}

bool is_campaigning(const sim::World& world, NodeId node) {
  if (world.process(node) != sim::ProcessState::Running) return false;
  const raft::Role role = world.member(node).node().role();
  return role == raft::Role::Candidate || role == raft::Role::PreCandidate;
}

// Explains why each of `missing` has given no vote in this round.
std::string missing_votes_text(const sim::World& world, const Campaigns& campaigns,
                               const Campaigns::Round& round, const Nodes& missing) {
  Obstacles obstacles;
  std::string timeouts;
  for (const NodeId voter : missing) {
    const Campaigns::Reaction reaction = campaigns.reaction(voter, round);
    const auto fault = fault_between(world, round.candidate, voter);
    if (!fault && voter == round.candidate) continue;
    Obstacle obstacle = fault ? *fault : obstacle_to_vote(world, voter, reaction);
    if (obstacle == Obstacle::Silent && holds_vote_request(world, round.candidate))
      obstacle = Obstacle::NotAsked;
    obstacles[obstacle].push_back(voter);
    if (!fault && reaction.terms_adopted > 1 && world.config().uses(raft::DialectOption::TermResetsTimer))
      obstacles[Obstacle::TimerRestarted].push_back(voter);
    const sim::TimeUs timeout_us = world.config().of(voter).shortest_election_us();
    if (obstacle == Obstacle::Ignored &&
        timeout_us > world.config().of(round.candidate).shortest_election_us())
      timeouts += text(" The election timeout of ", world.name(voter), " is at least ",
                       duration_text(timeout_us), ".");
  }
  return obstacles_text(world, round.candidate, obstacles) + timeouts;
}

// For an election without a round to describe.
std::string no_candidate_text(const sim::World& world, const Nodes& voters) {
  Obstacles obstacles;
  bool is_any_asking = false;
  for (const NodeId voter : voters) {
    if (is_campaigning(world, voter)) {
      is_any_asking = true;
      if (world.sync_ends_us(voter)) obstacles[Obstacle::Disk].push_back(voter);
    } else {
      const Obstacle idle =
          world.drift_ppm(voter) <= -1'000'000 ? Obstacle::ClockStands : Obstacle::NotStanding;
      obstacles[fault_between(world, raft::kNone, voter).value_or(idle)].push_back(voter);
    }
  }
  return (is_any_asking ? "" : " No voter is requesting votes.") +
         obstacles_text(world, raft::kNone, obstacles);
}

Nodes paused_leaders(const sim::World& world) {
  Nodes leaders;
  for (std::size_t i = 1; i <= world.config().members; ++i) {
    const NodeId node(i);
    if (world.process(node) == sim::ProcessState::Paused &&
        world.member(node).node().role() == raft::Role::Leader)
      leaders.push_back(node);
  }
  return leaders;
}

std::string paused_text(const sim::World& world) {
  std::string out;
  for (const NodeId node : paused_leaders(world))
    out += text(" ", world.name(node), " was paused as the leader of term ",
                world.member(node).node().term(), ".");
  return out;
}

std::string deposed_text(const sim::World& world) {
  const NodeId leader = world.leader();
  if (leader == raft::kNone) return "";
  const raft::Term term = world.member(leader).node().term();
  const Nodes later = members_after(world, term);
  return text(" ", world.name(leader), " still acts as the leader of term ", term, ", but ",
              listed_names(world.config().names, later), later.size() == 1 ? " is" : " are",
              " in a later term.");
}

// Names the disks that have the entry, which the leader cannot see.
std::string disks_text(const sim::World& world, raft::EntryId entry) {
  Nodes holders = world.members();
  std::erase_if(holders, [&](NodeId node) { return !has_on_disk(world, node, entry); });
  const std::string subject = text("Entry ", entry.index, " of term ", entry.term, " is on ");
  if (holders.empty()) return subject + "no disk.";
  return text(subject, holders.size() == 1 ? "the disk of " : "the disks of ",
              listed_names(world.config().names, holders), ".");
}

// Why a candidate counts other voters than there are.
std::string outdated_text(const sim::World& world, const Memory& memory, NodeId candidate,
                          const raft::ConfState& its) {
  const raft::ConfState* newest = memory.newest(candidate);
  if (newest == nullptr || (newest->voters == its.voters && newest->voters_outgoing == its.voters_outgoing))
    return "";
  const Nodes voters = voters_of(*newest);
  return text(" ", world.name(candidate), " does not know the latest configuration, in which ",
              voters.size() == 1 ? "only " : "", listed_names(world.config().names, voters),
              voters.size() == 1 ? " votes." : " vote.");
}

Nodes without(const Nodes& all, const Nodes& some) {
  Nodes rest;
  for (const NodeId node : all) {
    if (!raft::contains(some, node)) rest.push_back(node);
  }
  return rest;
}

std::string waiting_text(const sim::World& world) {
  const std::size_t waiting = world.requests_in(sim::RequestState::Waiting);
  if (waiting == 0) return "";
  return text(" ", waiting, waiting == 1 ? " request is waiting." : " requests are waiting.");
}

// The reasons for a wait follow from the paper's rules.
void withhold_reason(const sim::World& world, StoryLine& line) {
  if (!world.bends_rules()) return;
  line.why = world.config().changed_rules == nullptr
                 ? "An earlier decision against the rules may be the cause."
                 : "A changed rule may be the cause. Compare this run with the paper's rules.";
  line.rule = "";
}

}  // namespace

std::vector<StoryLine> Waits::look(const sim::World& world, const Memory& memory) {
  std::vector<StoryLine> lines;
  const sim::TimeUs now = world.now_us();
  for (const sim::Event& event : world.events()) {
    campaigns_.note(event);
    if (auto line = about_lost_log(world, event)) lines.push_back(std::move(*line));
    if (event.kind == sim::Event::Kind::Acted && is_turn(*event.command)) {
      acted_us_ = now;
      request_reasons_.clear();
      if (std::exchange(still_.told, 0) > 0) still_.untold_since_us = now;
    }
  }
  // A deposed leader's uncommitted entries are not what the cluster waits for.
  NodeId leader = world.leader();
  const bool deposed = leader != raft::kNone && is_deposed(world, leader);
  if (deposed) leader = raft::kNone;
  const raft::RawNode* node = leader == raft::kNone ? nullptr : &world.member(leader).node();
  const raft::Term term = node == nullptr ? raft::Term() : node->term();
  const raft::Index commit = node == nullptr ? raft::Index() : node->commit();
  const bool waits = node == nullptr || node->last_index() > commit;
  if (leader != leader_ || term != term_) request_reasons_.clear();
  if (leader != leader_ || term != term_ || commit != commit_ || !waits) {
    if (leader != raft::kNone) campaigns_.clear();
    leader_ = leader;
    term_ = term;
    commit_ = commit;
    still_ = {now, now};
  }
  still_.has_deposed_leader = still_.has_deposed_leader || deposed;
  still_.has_paused_leader =
      still_.has_paused_leader || (node == nullptr && !paused_leaders(world).empty());
  due_us_ = kNever;
  if (waits) plan(world);
  for (const sim::Event& event : world.events()) {
    if (auto line = about_request(world, event)) lines.push_back(std::move(*line));
  }
  for (StoryLine& line : lines) withhold_reason(world, line);
  note_syncs(world, lines);
  for (StoryLine& line : lines) line.topic = Topic::Stall;
  stalls_.look(world, lines);
  recoveries_.look(world, memory, leader_, lines);
  backlogs_.look(world, leader_, lines);
  if (auto line = livelock_.look(world)) lines.push_back(std::move(*line));
  return lines;
}

void Waits::note_syncs(const sim::World& world, std::vector<StoryLine>& lines) {
  for (std::size_t i = 1; i <= world.config().members; ++i) {
    const NodeId node(i);
    if (world.process(node) == sim::ProcessState::Crashed) slow_syncs_.erase(node);
    const auto ends_us = world.sync_ends_us(node);
    // A round needs two syncs: the candidate's and the voter's.
    if (!ends_us || 2 * (*ends_us - world.now_us()) < world.config().of(node).shortest_election_us())
      continue;
    SlowSync& sync = slow_syncs_[node];
    if (sync.ends_us == *ends_us) continue;
    // One blocking sync after another is one stall.
    const bool is_new = sync.ends_us == 0 || sync.ends_us + (*ends_us - world.now_us()) < world.now_us();
    sync = {world.now_us(), *ends_us};
    if (is_new && is_blocked_on_disk(world, node) &&
        *ends_us - world.now_us() >= world.config().of(node).shortest_election_us())
      lines.push_back(line_now(world, node, world.member(node).node().term(),
                               text(world.name(node), " is blocked by a disk sync."),
                               "Until the sync ends, it handles no message, and its timers stand still."));
  }
}

// The other reasons describe the present, and would miss a slow sync that has just ended.
std::string Waits::slow_syncs_text(const sim::World& world, const Nodes& voters) const {
  std::string out;
  for (const bool blocks : {true, false}) {
    Nodes slow;
    sim::TimeUs least_us = kNever;
    for (const auto& [node, sync] : slow_syncs_) {
      if (sync.ends_us <= still_.since_us || world.sync_ends_us(node) || !raft::contains(voters, node) ||
          world.config().of(node).blocking_storage != blocks)
        continue;
      slow.push_back(node);
      least_us = std::min(least_us, sync.ends_us - sync.seen_us);
    }
    if (slow.empty()) continue;
    const char* blocked = slow.size() == 1 ? " was blocked by" : " were blocked by";
    out += text(" Meanwhile ", listed_names(world.config().names, slow),
                blocks ? blocked : " had to wait for", slow.size() == 1 ? " a disk sync" : " disk syncs",
                " of at least ", duration_text(least_us < 1000 ? least_us : least_us / 1000 * 1000), ".");
  }
  return out;
}

void Waits::plan(const sim::World& world) {
  const Patience patience = patience_of(world.config());
  if (still_.told == 2 || (still_.told == 1 && patience.short_us == patience.long_us)) {
    due_us_ = kNever;
    return;
  }
  // An action may end the wait, so the count starts again. But frequent actions must not keep it untold for ever.
  constexpr sim::TimeUs kSlowerWithActions = 4;
  const sim::TimeUs patience_us = still_.told == 0 ? patience.short_us : patience.long_us;
  const sim::TimeUs over_us = std::min(std::max(still_.since_us, acted_us_) + patience_us,
                                       still_.untold_since_us + kSlowerWithActions * patience_us);
  due_us_ = std::max(over_us, world.now_us()) + 1;
}

void Waits::pass_time(const sim::World& world, const Memory& memory, sim::TimeUs time_us,
                      std::vector<StoryLine>& lines) {
  if (due_us_ == 0) plan(world);
  while (due_us_ < time_us) {
    const sim::TimeUs told_us = due_us_;
    lines.push_back(leader_ == raft::kNone ? about_election(world, memory) : about_commit(world));
    lines.back().time_us = told_us;
    lines.back().topic = Topic::Stall;
    withhold_reason(world, lines.back());
    ++still_.told;
    plan(world);
    if (due_us_ <= told_us) due_us_ = kNever;  // both kinds of patience ran out at once
    if (!is_pending()) still_.told = 2;
  }
}

// Without a leader, or once a wait for a commit has been told, the reasons are known.
std::optional<StoryLine> Waits::about_request(const sim::World& world, const sim::Event& event) {
  if (event.kind != sim::Event::Kind::RequestTimedOut || leader_ == raft::kNone) return std::nullopt;
  const sim::Request& request = world.requests()[event.request - 1];
  const sim::TimeUs waited_us = world.now_us() - request.sent_us;
  if (waited_us <= kMinToldWaitUs) return std::nullopt;
  Obstacles obstacles;
  const auto add = [&](NodeId node) {
    const auto obstacle = obstacle_to_request(world, leader_, node);
    if (obstacle && !raft::contains(obstacles[*obstacle], node)) obstacles[*obstacle].push_back(node);
  };
  std::string why = text(world.name(leader_), " leads term ", term_, ".");
  const raft::RawNode& leader = world.member(leader_).node();
  const bool awaits_commit = leader.last_index() > leader.commit();
  const bool needs_majority =
      request.is_linearizable() && !request.has_answer() &&
      !(request.is_read() && world.config().bugs.contains(raft::Bug::ReadWithoutQuorum));
  if (needs_majority && (!awaits_commit || (request.is_read() && still_.told == 0))) {
    const Nodes voters = voters_of(leader.conf_state());
    Nodes ready = voters;
    std::erase_if(ready, [&](NodeId node) {
      return node != leader_ && obstacle_to_request(world, leader_, node).has_value();
    });
    if (!is_majority(leader.conf_state(), ready)) {
      why += " It must hear from a majority before the request is answered.";
      for (const NodeId node : without(voters, ready)) add(node);
    }
  }
  const bool is_leader_busy = is_behind_with_work(world, leader_) || is_blocked_on_disk(world, leader_);
  if (is_leader_busy && still_.told == 0) add(leader_);
  // Other requests move on to the next member.
  if (request.target != raft::kNone && request.target != leader_) add(request.target);
  if (event.node != leader_ && is_blocked_on_disk(world, event.node) &&
      !raft::contains(obstacles[Obstacle::Disk], event.node))
    obstacles[Obstacle::Disk].push_back(event.node);
  const bool awaits_write = !world.config().no_op_entry && !world.config().has_no_op_on_demand() &&
                            request.is_read() && needs_majority &&
                            leader.term_of(leader.last_index()).term != term_;
  if (awaits_write)
    why += " It appends no no-op entry, so reads wait until a write commits in its term (§8).";
  if (obstacles.empty() && !awaits_write) return std::nullopt;
  for (auto& [obstacle, nodes] : obstacles) std::ranges::sort(nodes);
  if (!obstacles.empty()) why += obstacles_text(world, leader_, obstacles);
  if (!request_reasons_.insert(why).second) return std::nullopt;
  return line_now(
      world, leader_, term_,
      text(for_longer_than(waited_us - 1), " the client has waited for ", request_text(request), "."),
      std::move(why), "");
}

// With pipelining, a leader never sends entries again that a member has acknowledged.
std::optional<StoryLine> Waits::about_lost_log(const sim::World& world, const sim::Event& event) {
  if (event.kind != sim::Event::Kind::Raft) return std::nullopt;
  const raft::Event& e = event.raft;
  const bool pipelines = world.config().uses(raft::DialectOption::Pipelining);
  const bool refuses = (e.kind == RaftKind::AppendRejected && pipelines) ||
                       (e.kind == RaftKind::MessageIgnored && e.refusal == raft::Refusal::CommitBeyondLog);
  if (!refuses || world.process(e.peer) != sim::ProcessState::Running || !world.member(e.node).running())
    return std::nullopt;
  const raft::RawNode& node = world.member(e.node).node();
  const raft::RawNode& leader = world.member(e.peer).node();
  if (leader.role() != raft::Role::Leader || leader.term() != node.term()) return std::nullopt;
  const raft::Status status = leader.status();
  const auto known =
      std::ranges::find_if(status.progress, [&](const auto& peer) { return peer.id == e.node; });
  if (known == status.progress.end() || known->match <= node.last_index()) return std::nullopt;
  if (!lost_logs_.emplace(leader.term(), e.node).second) return std::nullopt;
  const std::string who = world.name(e.node);
  const std::string log =
      node.last_index().is_zero()
          ? text("its log is empty, but ended at entry ", known->match)
          : text("its log ends at entry ", node.last_index(), ", not at ", known->match);
  return line_now(
      world, e.node, node.term(), text(who, " has lost entries that it had acknowledged: ", log, "."),
      text("A leader never resends acknowledged entries, so ", who, " gets nothing from ",
           world.name(e.peer), ". Remove ", who, " from the configuration and add it again."),
      "A server must keep every entry that it has acknowledged. Otherwise it has to rejoin as a new "
      "server (Raft paper, Figure "
      "2).");
}

StoryLine Waits::about_election(const sim::World& world, const Memory& memory) const {
  const char* paused =
      still_.has_deposed_leader ? " except a paused or deposed one" : " except a paused one";
  const char* deposed = still_.has_deposed_leader ? " except a deposed one" : "";
  const std::string what = text(for_longer_than(due_us_ - 1 - still_.since_us), " there has been no leader",
                                still_.has_paused_leader ? paused : deposed, ".");
  const auto line = [&](NodeId candidate, const std::string& sentences) {
    const std::string why = sentences + paused_text(world) + deposed_text(world) + waiting_text(world);
    return line_now(world, candidate, {}, what, why.empty() ? why : why.substr(1),
                    cite(raft::Rule::CountVotes));
  };
  const member::Member* informed = best_informed(world);
  if (informed == nullptr) return line({}, " No server is running.");
  const Nodes in_force = voters_of(informed->status().conf_state);
  // Choose the failed election round that got the most votes, of a candidate that can reach a majority if there is one.
  // A member that wins a pre-vote begins another round.
  const auto rank_of = [&](const Campaigns::Round& round) {
    return std::pair(reaches_majority(world, round.candidate), round.yes.size());
  };
  const std::vector<Campaigns::Round> rounds = campaigns_.rounds();
  const Campaigns::Round* best = nullptr;
  for (const Campaigns::Round& round : rounds) {
    if (!raft::contains(in_force, round.candidate)) continue;
    if (world.process(round.candidate) != sim::ProcessState::Running) continue;
    if (best != nullptr && rank_of(*best) >= rank_of(round)) continue;
    // A candidate needs a majority of its own configuration.
    if (!is_majority(world.member(round.candidate).status().conf_state, round.yes)) best = &round;
  }
  if (best == nullptr)
    return line({}, no_candidate_text(world, in_force) + slow_syncs_text(world, in_force));
  const NodeId candidate = best->candidate;
  const raft::ConfState configuration = world.member(candidate).status().conf_state;
  const Nodes voters = voters_of(configuration);
  // A candidate outside its own configuration does not count its own vote.
  Nodes yes = best->yes;
  std::erase_if(yes, [&](NodeId node) { return !raft::contains(voters, node); });
  std::ranges::sort(yes);
  return line(candidate, text(" ", world.name(candidate),
                              best->pre_vote ? " started a pre-vote: it " : " started an election: it ",
                              shortfall_text(world, candidate, configuration, yes, "vote"),
                              outdated_text(world, memory, candidate, configuration),
                              missing_votes_text(world, campaigns_, *best, without(voters, yes)),
                              slow_syncs_text(world, voters)));
}

StoryLine Waits::about_commit(const sim::World& world) const {
  const raft::RawNode& leader = world.member(leader_).node();
  const raft::Status status = leader.status();
  const auto line = [&](std::string why) {
    return line_now(world, leader_, term_,
                    text(for_longer_than(due_us_ - 1 - still_.since_us), " ", world.name(leader_),
                         " has committed nothing, and it has ",
                         counted(leader.last_index() - leader.commit(), "entry", "entries"), " to commit."),
                    std::move(why), cite(raft::Rule::Commit));
  };
  const auto acknowledgers = [&](raft::Index index) {
    Nodes have;
    for (const auto& peer : status.progress) {
      if (peer.match >= index && status.conf_state.has_voter(peer.id)) have.push_back(peer.id);
    }
    return have;
  };
  raft::Index awaited = leader.commit() + 1;
  Nodes have = acknowledgers(awaited);
  std::string why;
  const auto own = leader.term_of(awaited);
  if (is_majority(status.conf_state, have) && own.error == raft::StorageError::None &&
      own.term < leader.term()) {
    why = text("Entry ", awaited, " has been acknowledged by a majority, ",
               listed_names(world.config().names, have), ", but it is from term ", own.term,
               ": it commits only together with the first entry of term ", leader.term());
    while (awaited <= leader.last_index() && leader.term_of(awaited).term < leader.term()) ++awaited;
    if (awaited > leader.last_index()) return line(why + ", and there is none.");
    why += text(", entry ", awaited, ". ");
    have = acknowledgers(awaited);
  }
  const raft::EntryId entry{leader.term_of(awaited).term, awaited};
  Obstacles obstacles;
  for (const NodeId voter : without(voters_of(status.conf_state), have)) {
    const auto fault = fault_between(world, leader_, voter);
    obstacles[fault ? *fault : obstacle_to_commit(world, leader_, voter, entry)].push_back(voter);
  }
  if (raft::contains(have, leader_) && is_behind_with_work(world, leader_))
    obstacles[Obstacle::Slow].push_back(leader_);
  return line(text(why, disks_text(world, entry), " ", world.name(leader_), " ",
                   shortfall_text(world, leader_, status.conf_state, have, "acknowledgement"),
                   obstacles_text(world, leader_, obstacles)));
}

}  // namespace raftarium::lab
