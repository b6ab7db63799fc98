#include "classroom/open_board/puzzle_words.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/open_board/outlook.h"
#include "kv/command.h"
#include "lab/timeline/decisions.h"

namespace raftarium::classroom {
namespace {

// Logs are compared after every instant, so only their ends are.
constexpr std::uint64_t kComparedEntries = 50;

// "S1", "S1 and S2", "S1, S2 and S3"
std::string subjects_of(const sim::World& world, std::vector<lab::StepPoint> points) {
  std::ranges::sort(points, {}, &lab::StepPoint::server);
  std::string names;
  for (std::size_t i = 0; i < points.size(); ++i)
    names += (i == 0 ? "" : i + 1 == points.size() ? " and " : ", ") + world.name(points[i].server);
  return names;
}

}  // namespace

std::string assignment_in_words(const sim::Request& request) {
  return request.key() + " = " + request.written();
}

const raft::Entry* ConsequenceTeller::SeenServer::entry(raft::Index index) const {
  if (newest.empty() || index < newest.front().index || index > last) return nullptr;
  return &newest[static_cast<std::size_t>(index.value() - newest.front().index.value())];
}

std::string ConsequenceTeller::SeenServer::words_for(raft::Index from) const {
  const auto words = [&](raft::Index index) {
    const auto command = kv::decode(entry(index)->data);
    return command && !command->key.empty() ? command->key + " = " + command->value : "an entry";
  };
  const std::uint64_t count = last.value() + 1 - from.value();
  return count == 1                 ? words(from)
         : count == 2               ? words(from) + " and " + words(last)
         : count < kComparedEntries ? base::text(count, " entries")
                                    : "many entries";
}

ConsequenceTeller::Seen ConsequenceTeller::look_at(const sim::World& world) {
  Seen seen;
  for (const raft::NodeId id : world.members()) {
    const member::Member& member = world.member(id);
    SeenServer& server = seen.servers.emplace_back(SeenServer{member.running()});
    if (!server.runs) continue;
    const raft::Status& status = member.status();
    server.role = status.soft_state.role;
    server.term = status.hard_state.term;
    server.first = status.first_index;
    server.last = status.last_index;
    if (server.last < server.first) continue;
    const raft::Index from(std::max(server.first.value() + kComparedEntries, server.last.value() + 1) -
                           kComparedEntries);
    for (const raft::Entry& entry : member.node().entries(from, server.last + 1, raft::kNoLimit).entries)
      server.newest.push_back(entry);
  }
  for (std::size_t i = 0; i < world.requests().size(); ++i)
    seen.requests.push_back(world.requests()[i].state);
  return seen;
}

void ConsequenceTeller::add(const char* verb, const std::string& rest, const lab::StepPoint& point) {
  const auto same = std::ranges::find_if(
      clauses_, [&](const Clause& one) { return one.verb == verb && one.rest == rest; });
  if (same == clauses_.end()) return clauses_.push_back({verb, rest, {point}});
  if (same->points.back().server != point.server) same->points.push_back(point);
}

void ConsequenceTeller::compare_roles(raft::NodeId id, const SeenServer& before, const SeenServer& now) {
  const std::string term = base::text("term ", now.term.value());
  if (now.role == raft::Role::Leader && before.role != now.role) {
    hidden_.votes ? add("take", " over as leader", {id})
                  : add("win", hidden_.terms ? " the election" : " " + term, {id});
  } else if (now.role == raft::Role::Candidate && (before.role != now.role || before.term != now.term) &&
             !hidden_.votes) {
    add("ask", hidden_.terms ? " for votes" : " for votes in " + term, {id});
  } else if (before.role == raft::Role::Leader && now.role == raft::Role::Follower) {
    add("step", hidden_.terms ? " down" : " down on hearing of " + term, {id});
  }
}

void ConsequenceTeller::compare_logs(raft::NodeId id, const SeenServer& before, const SeenServer& now) {
  // An entry that only one of them still has may be in the other's snapshot, so it is no difference.
  raft::Index differs = std::min(before.last, now.last) + 1;
  for (const raft::Entry& entry : now.newest) {
    const raft::Entry* former = before.entry(entry.index);
    if (former != nullptr && (former->term != entry.term || former->data != entry.data))
      differs = std::min(differs, entry.index);
  }
  if (now.first > differs)
    add("store", base::text(" a snapshot up to index ", now.first.value() - 1), {id});
  const raft::Index lost = std::max(differs, before.first);
  const raft::Index added = std::max(differs, now.first);
  if (lost <= before.last && added <= now.last) {
    add("replace", " " + before.words_for(lost) + " with " + now.words_for(added), {id, added, now.last});
  } else if (lost <= before.last) {
    add("delete", " " + before.words_for(lost), {id});
  } else if (added <= now.last) {
    add("store", " " + now.words_for(added), {id, added, now.last});
  }
}

void ConsequenceTeller::tell(const sim::World& world, std::string first,
                             std::vector<lab::StepPoint> points) {
  Seen now = look_at(world);
  for (std::size_t i = 0; i < std::min(seen_.servers.size(), now.servers.size()); ++i) {
    if (!seen_.servers[i].runs || !now.servers[i].runs) continue;
    compare_roles(raft::NodeId(i + 1), seen_.servers[i], now.servers[i]);
    compare_logs(raft::NodeId(i + 1), seen_.servers[i], now.servers[i]);
  }
  const auto say = [&](const std::string& sentence) { first += (first.empty() ? "" : " ") + sentence; };
  std::string erasure;
  for (const Clause& clause : std::exchange(clauses_, {})) {
    const std::string sentence = base::text(subjects_of(world, clause.points), ' ', clause.verb,
                                            clause.points.size() == 1 ? "s" : "", clause.rest, '.');
    say(sentence);
    if (clause.verb == "replace" || clause.verb == "delete") erasure = sentence;
    points.append_range(clause.points);
  }
  for (std::size_t i = 0; i < seen_.requests.size(); ++i) {
    const sim::Request& request = world.requests()[i];
    if (request.state == seen_.requests[i] || request.is_read()) continue;
    rules_.add(lab::SheetRule::Commit, request.state == sim::RequestState::Committed);
    say(request.state == sim::RequestState::Committed
            ? "The write " + assignment_in_words(request) + " is acknowledged."
            : "The client gives up on " + assignment_in_words(request) + '.');
  }
  seen_ = std::move(now);
  if (!first.empty())
    told_.push_back({world.now_us(), std::move(first), std::move(points), std::exchange(rules_, {}),
                     std::move(erasure)});
}

void ConsequenceTeller::tell_crash(raft::NodeId id, const sim::World& world) {
  const bool had_entries = !world.member(id).storage().last_index().is_zero();
  const bool keeps_log = had_entries && !outlook_of(world).servers.at(id.value() - 1).loses_log;
  rules_.add(lab::SheetRule::Restart, keeps_log);
  const char* what = keeps_log     ? " crashes, but its log is on its disk."
                     : had_entries ? " crashes, and loses what was only in its memory."
                                   : " crashes.";
  tell(world, world.name(id) + what, {{id}});
  told_.back().shows_disk = keeps_log;
}

void ConsequenceTeller::tell_read(const std::string& key, raft::NodeId through, const sim::World& world) {
  tell(world, base::text("A client asks ", world.name(through), " for ", key, '.'), {{through}});
}

void ConsequenceTeller::tell_move(const lab::Move& move, const sim::World& world) {
  using Kind = sim::Command::Kind;
  if (move.action == Kind::Crash && is_open_board_) return tell_crash(move.server, world);
  const std::string name = world.name(move.server);
  std::string says = name + " times out.";
  if (move.action == Kind::Put && !world.requests().empty()) {
    says = base::text("A client sends ", assignment_in_words(world.requests()[world.requests().size() - 1]),
                      " to ", name, '.');
  } else if (move.action == Kind::Restart) {
    const member::Member& member = world.member(move.server);
    const bool lacks_writes =
        member.running() && member.status().last_index.is_zero() && !world.requests().empty();
    says = name + (lacks_writes ? " restarts with an empty log." : " restarts.");
    rules_.add(lab::SheetRule::Restart, !lacks_writes);
  } else if (move.action == Kind::Drop && is_open_board_) {
    says = base::text("After the next write or timeout, the network will lose what ", name, " sends to ",
                      world.name(move.to), '.');
  } else if (move.action == Kind::Drop) {
    says = base::text("The network loses what ", name, " has sent to ", world.name(move.to), '.');
  } else if (move.action != Kind::Timeout) {
    says = name + (move.action == Kind::Crash     ? " crashes."
                   : move.action == Kind::Isolate ? " is cut off from the others."
                                                  : " can be reached again.");
  }
  rules_.add(lab::SheetRule::Timeout, move.action == Kind::Timeout);
  tell(world, std::move(says), {{move.server}});
}

void ConsequenceTeller::tell_left_out(const lab::Move& move, const char* obstacle,
                                      const sim::World& world) {
  tell(world,
       base::text("The move “", move.label(world.config().names), "” is left out, because ",
                  world.name(move.server), ' ', obstacle, '.'),
       {});
}

void ConsequenceTeller::tell_decision(const raft::Decision& decision, const sim::World& world) {
  using lab::SheetRule;
  lab::SheetRules acting;
  acting.add(decision);
  rules_.bits |= acting.bits;
  if (decision.ruling || hidden_.votes) return;
  const auto peer = [&] { return world.name(decision.peer); };
  if (decision.rule == raft::Rule::Vote) {
    decision.taken
        ? add("vote", " for " + peer(), {decision.node})
        : add("refuse", " " + peer() + (acting.has(SheetRule::Behind) ? ", whose log is behind" : ""),
              {decision.node});
  } else if (acting.has(SheetRule::Stale)) {
    add("reject", " " + peer() + "'s message, because its term is old", {decision.node});
  } else if (decision.rule == raft::Rule::AppendConsistency && !decision.taken) {
    add("reject", " " + peer() + "'s message, because the previous entry does not match", {decision.node});
  } else if (acting.has(SheetRule::OldEntry)) {
    add("commit", " nothing yet, because the entry is from an older term", {decision.node});
  }
}

void ConsequenceTeller::play_instant(lab::Run& run, sim::TimeUs time_us) {
  lab::DecisionLog log;
  bool has_events = false;
  while (run.has_due(time_us, {})) {
    log.observe_step(run, run.world(), [&] { run.step(); });
    has_events = has_events || !run.world().events().empty();
  }
  run.run_until(time_us, {});
  for (const lab::TimedDecision& one : log.decisions) tell_decision(one.decision, run.world());
  if (has_events) tell(run.world(), {}, {});
}

}  // namespace raftarium::classroom
