#include "lab/telling/narration_waits.h"

#include <algorithm>

#include "base/text.h"
#include "lab/telling/narration_parts.h"
#include "sim/quorum.h"

namespace raftarium::lab {

namespace {

using base::text;
using raft::NodeId;
using RaftKind = raft::Event::Kind;
using Nodes = std::vector<NodeId>;

// "S3 and S4 are down."
void add_group(const sim::World& world, std::string& out, const Nodes& nodes, const char* one,
               const char* many) {
  if (!nodes.empty())
    out += text(" ", listed_names(world.config().names, nodes), " ", nodes.size() == 1 ? one : many, ".");
}

// Twice the longest election timeout that any member can draw.
sim::TimeUs patience_us(const sim::World& world) {
  sim::TimeUs longest = 0;
  for (const NodeId node : world.members()) {
    longest = std::max(longest, 2 * world.config().of(node).longest_election_us());
  }
  return longest;
}

// Rounded down to tenths of a second.
std::string for_longer_than(sim::TimeUs time_us) {
  return text("For more than ", duration_text(std::max<sim::TimeUs>(100'000, time_us / 100'000 * 100'000)));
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
  std::sort(all.begin(), all.end());
  return all;
}

std::size_t among(const Nodes& voters, const Nodes& have) {
  return static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), [&](NodeId node) { return raft::contains(have, node); }));
}

bool is_majority(const raft::ConfState& configuration, const Nodes& have) {
  return sim::is_quorum(configuration, [&](NodeId node) { return raft::contains(have, node); });
}

// "3 of 5 are needed". For a joint configuration, what each half lacks.
std::string needed_text(const raft::ConfState& configuration, const Nodes& have) {
  const auto needs = [](const Nodes& voters) { return voters.size() / 2 + 1; };
  const auto are = [&](const Nodes& voters) { return needs(voters) == 1 ? " is" : " are"; };
  const Nodes& now = configuration.voters;
  const Nodes& before = configuration.voters_outgoing;
  if (before.empty()) return text(needs(now), " of ", now.size(), are(now), " needed");
  return text("which is ", among(before, have), " of the ", before.size(), " old voters, where ",
              needs(before), are(before), " needed, and ", among(now, have), " of the ", now.size(),
              " new ones, where ", needs(now), are(now), ": the configuration is joint");
}

// Explains why each of `missing` has not done what `asking` waits for.
std::string missing_text(const sim::World& world, NodeId asking, const Nodes& missing, const Nodes& refused,
                         const char* silent_one, const char* silent_many) {
  Nodes down;
  Nodes paused;
  Nodes cut;
  Nodes no;
  Nodes silent;
  bool is_writing = false;
  for (const NodeId node : missing) {
    const auto& network = world.network();
    if (node == asking && world.sync_ends_us(node)) {
      is_writing = true;
    } else if (world.process(node) == sim::ProcessState::Crashed) {
      down.push_back(node);
    } else if (world.process(node) == sim::ProcessState::Paused) {
      paused.push_back(node);
    } else if (asking != raft::kNone &&
               (!network.connected(asking, node) || !network.connected(node, asking))) {
      cut.push_back(node);
    } else if (raft::contains(refused, node)) {
      no.push_back(node);
    } else {
      silent.push_back(node);
    }
  }
  std::string out;
  add_group(world, out, no, "said no", "said no");
  add_group(world, out, down, "is down", "are down");
  add_group(world, out, paused, "is paused", "are paused");
  add_group(world, out, cut, "cannot be reached", "cannot be reached");
  add_group(world, out, silent, silent_one, silent_many);
  if (is_writing) out += text(" ", world.name(asking), "'s own disk is still writing.");
  return out;
}

// Why a candidate counts other voters than there are.
std::string outdated_text(const sim::World& world, const Memory& memory, NodeId candidate,
                          const raft::ConfState& its) {
  const raft::ConfState* newest = memory.newest();
  if (newest == nullptr || (newest->voters == its.voters && newest->voters_outgoing == its.voters_outgoing))
    return "";
  const Nodes voters = voters_of(*newest);
  return text(" ", world.name(candidate), " does not know the newest configuration, in which ",
              listed_names(world.config().names, voters), voters.size() == 1 ? " votes." : " vote.");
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
  return text(" ", waiting, waiting == 1 ? " request waits." : " requests wait.");
}

StoryLine line_of(const sim::World& world, NodeId node, raft::Term term, std::string what, std::string why,
                  const char* rule) {
  StoryLine line{world.now_us(), world.moments(), node, term, std::move(what), std::move(why), rule};
  line.names = world.config().names;
  return line;
}

}  // namespace

void Waits::note(const sim::Event& event) {
  // A new machine under an old name has asked for no votes.
  if (event.kind == sim::Event::Kind::Acted && event.command->kind == sim::Command::Kind::Wipe) {
    rounds_.erase(event.node);
    last_rounds_.erase(event.node);
  }
  if (event.kind != sim::Event::Kind::Raft) return;
  const raft::Event& e = event.raft;
  if (e.kind == RaftKind::BecamePreCandidate || e.kind == RaftKind::BecameCandidate) {
    last_rounds_[e.node] = std::move(rounds_[e.node]);
    rounds_[e.node] = {e.kind == RaftKind::BecamePreCandidate, {}, {}};
  } else if (e.kind == RaftKind::VoteReceived) {
    Round& round = rounds_[e.node];
    Nodes& said = e.granted ? round.yes : round.no;
    if (!raft::contains(round.yes, e.peer) && !raft::contains(round.no, e.peer)) said.push_back(e.peer);
  }
}

std::vector<StoryLine> Waits::look(const sim::World& world, const Memory& memory) {
  std::vector<StoryLine> lines;
  const sim::TimeUs now = world.now_us();
  for (const sim::Event& event : world.events()) {
    note(event);
    if (auto line = about_lost_log(world, event)) lines.push_back(std::move(*line));
    if (event.kind == sim::Event::Kind::Acted && is_turn(*event.command)) {
      acted_us_ = now;
      still_.told = false;
    }
  }
  const NodeId leader = world.leader();
  const raft::RawNode* node = leader == raft::kNone ? nullptr : &world.member(leader).node();
  const raft::Term term = node == nullptr ? raft::Term() : node->term();
  const raft::Index commit = node == nullptr ? raft::Index() : node->commit();
  const bool waits = node == nullptr || node->last_index() > commit;
  if (leader != leader_ || term != term_ || commit != commit_ || !waits) {
    if (leader != raft::kNone) {
      rounds_.clear();
      last_rounds_.clear();
    }
    leader_ = leader;
    term_ = term;
    commit_ = commit;
    still_ = {now, false};
    return lines;
  }
  if (still_.told || now - std::max(still_.since_us, acted_us_) < patience_us(world)) return lines;
  still_.told = true;
  lines.push_back(node == nullptr ? about_election(world, memory) : about_commit(world));
  return lines;
}

// A leader never sends entries again that a member has acknowledged.
std::optional<StoryLine> Waits::about_lost_log(const sim::World& world, const sim::Event& event) {
  if (event.kind != sim::Event::Kind::Raft) return std::nullopt;
  const raft::Event& e = event.raft;
  const bool refuses = e.kind == RaftKind::AppendRejected ||
                       (e.kind == RaftKind::MessageIgnored && e.refusal == raft::Refusal::CommitBeyondLog);
  if (!refuses || world.process(e.peer) != sim::ProcessState::Running || !world.member(e.node).running())
    return std::nullopt;
  const raft::RawNode& node = world.member(e.node).node();
  const raft::RawNode& leader = world.member(e.peer).node();
  if (leader.role() != raft::Role::Leader || leader.term() != node.term()) return std::nullopt;
  const raft::Status status = leader.status();
  const auto known = std::find_if(status.progress.begin(), status.progress.end(),
                                  [&](const auto& peer) { return peer.id == e.node; });
  if (known == status.progress.end() || known->match <= node.last_index()) return std::nullopt;
  if (!lost_logs_.emplace(leader.term(), e.node).second) return std::nullopt;
  const std::string who = world.name(e.node);
  const std::string log =
      node.last_index().is_zero()
          ? text("its log is empty, but ended at entry ", known->match)
          : text("its log ends at entry ", node.last_index(), ", not at ", known->match);
  return line_of(
      world, e.node, node.term(), text(who, " has lost what it had confirmed: ", log, "."),
      text("A leader does not send again what a server has confirmed, so ", who, " gets nothing from ",
           world.name(e.peer), ". Remove ", who, " from the configuration and add it again."),
      "A server must keep everything that it has confirmed. Without it, it is a new server (Raft paper, Figure "
      "2).");
}

StoryLine Waits::about_election(const sim::World& world, const Memory& memory) const {
  const std::string what = text(for_longer_than(world.now_us() - still_.since_us), " nobody has led.");
  const char* rule = "A leader needs the votes of a majority (Raft paper §5.2).";
  const member::Member* informed = best_informed(world);
  if (informed == nullptr)
    return line_of(world, {}, {}, what, "No server runs." + waiting_text(world), rule);
  raft::ConfState configuration = informed->status().conf_state;
  Nodes voters = voters_of(configuration);
  // Choose the failed election round that got the most votes. A member that wins a pre-vote begins another round.
  const Round* best = nullptr;
  NodeId candidate;
  for (const auto* rounds : {&last_rounds_, &rounds_}) {
    for (const auto& [node, round] : *rounds) {
      const bool better = best == nullptr || best->yes.size() < round.yes.size();
      if (!better || !raft::contains(voters, node)) continue;
      // A candidate needs a majority of its own configuration.
      if (is_majority(world.member(node).status().conf_state, round.yes)) continue;
      best = &round;
      candidate = node;
    }
  }
  if (best == nullptr) {
    return line_of(world, {}, {}, what,
                   "No voter asks for votes." +
                       missing_text(world, raft::kNone, voters, {}, "does not stand", "do not stand") +
                       waiting_text(world),
                   rule);
  }
  configuration = world.member(candidate).status().conf_state;
  voters = voters_of(configuration);
  // A candidate outside its own configuration does not count its own vote.
  Nodes yes = best->yes;
  std::erase_if(yes, [&](NodeId node) { return !raft::contains(voters, node); });
  std::sort(yes.begin(), yes.end());
  const std::string asked = best->pre_vote ? text(world.name(candidate), " asked if it could win: ")
                                           : text(world.name(candidate), " stood for election: ");
  const std::string why =
      text(asked, yes.empty() ? "nobody" : listed_names(world.config().names, yes), " said yes, ",
           needed_text(configuration, yes), ".", outdated_text(world, memory, candidate, configuration),
           missing_text(world, candidate, without(voters, yes), best->no, "has not answered",
                        "have not answered"),
           waiting_text(world));
  return line_of(world, candidate, {}, what, why, rule);
}

StoryLine Waits::about_commit(const sim::World& world) const {
  const raft::RawNode& leader = world.member(leader_).node();
  const raft::Status status = leader.status();
  const std::string what =
      text(for_longer_than(world.now_us() - still_.since_us), " ", world.name(leader_),
           " has committed nothing, and it has ",
           counted(leader.last_index() - leader.commit(), "entry", "entries"), " to commit.");
  const raft::Index next = leader.commit() + 1;
  const auto holders = [&](raft::Index index) {
    Nodes have;
    for (const auto& peer : status.progress) {
      if (peer.match >= index && status.conf_state.has_voter(peer.id)) have.push_back(peer.id);
    }
    return have;
  };
  const Nodes have = holders(next);
  const char* rule =
      "Commit rule: an entry from the leader's own term is committed once a majority has it (Raft paper "
      "§5.3, §5.4.2).";
  const Nodes voters = voters_of(status.conf_state);
  const auto lacking = [&](const Nodes& those) {
    return missing_text(world, leader_, without(voters, those), {}, "has not acknowledged it",
                        "have not acknowledged it");
  };
  const auto own = leader.term_of(next);
  if (is_majority(status.conf_state, have) && own.error == raft::StorageError::None &&
      own.term < leader.term()) {
    // The first entry of the leader's own term would also commit this one.
    raft::Index first = next;
    while (first <= leader.last_index() && leader.term_of(first).term < leader.term()) ++first;
    std::string why = text("Entry ", next, " is on a majority, ", listed_names(world.config().names, have),
                           ", but it is of term ", own.term,
                           ": it is committed with the first entry of term ", leader.term());
    if (first > leader.last_index())
      return line_of(world, leader_, term_, what, why + ", and there is none.", rule);
    const Nodes later = holders(first);
    why += text(", entry ", first, ". That is on ",
                later.empty() ? "nobody's disk" : listed_names(world.config().names, later), ", ",
                needed_text(status.conf_state, later), ".", lacking(later));
    return line_of(world, leader_, term_, what, why, rule);
  }
  const std::string why =
      have.empty() ? text("Nobody's disk has entry ", next, ", ", needed_text(status.conf_state, have), ".",
                          lacking(have))
                   : text("Entry ", next, " is known to be on ", listed_names(world.config().names, have),
                          ", ", needed_text(status.conf_state, have), ".", lacking(have));
  return line_of(world, leader_, term_, what, why, rule);
}

}  // namespace raftarium::lab
