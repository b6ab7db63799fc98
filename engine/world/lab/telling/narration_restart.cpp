// Sentences about restarts: the state that a member still has, and the entries that are gone.

#include <algorithm>
#include <optional>

#include "base/text.h"
#include "lab/telling/narration_parts.h"

namespace raftarium::lab {

namespace {

using base::text;

struct Writes {
  std::size_t count = 0;
  const sim::Request* newest = nullptr;
};

// Writes that clients know to have taken effect, in the entries from `first` to `last`.
Writes acknowledged_in(const sim::World& world, raft::Index first, raft::Index last) {
  Writes found;
  for (const sim::Request& request : world.requests()) {
    const raft::Index index = request.effect_index();
    const bool counts = request.state == sim::RequestState::Committed && !request.is_read() &&
                        request.succeeded && index >= first && index <= last;
    if (!counts) continue;
    ++found.count;
    if (found.newest == nullptr || index > found.newest->effect_index()) found.newest = &request;
  }
  return found;
}

// The last entry on the disk that is committed, whether or not the member knew that.
raft::Index last_committed(const sim::World& world, const Memory::Saved& saved) {
  raft::Index last = saved.commit;
  for (const raft::Term term : saved.after) {
    if (world.checkers().committed_term(last + 1) != term) break;
    ++last;
  }
  return last;
}

// The last entry that a member kept when it was made the only voter. Changes of the configuration follow it, in a new
// term. Returns nullopt if nothing was changed, because nobody else had a vote.
std::optional<raft::Index> kept_alone(const raft::RawNode& core) {
  raft::Index kept = core.last_index();
  while (kept >= core.first_index() && core.term_of(kept).term == core.term()) kept = kept - 1;
  const auto next = core.entries(kept + 1, kept + 2, raft::kNoLimit);
  // The first entry of an elected leader is an empty one.
  const bool is_change = kept < core.last_index() && next.error == raft::StorageError::None &&
                         next.entries.front().type != raft::EntryType::Normal;
  return is_change ? std::optional(kept) : std::nullopt;
}

// The changes that a forced restart has written behind `kept`. No other member has them.
std::string about_forced_entries(const raft::RawNode& core, const Memory::Saved& saved, raft::Index kept) {
  const raft::Index first = kept + 1;
  const raft::Index last = core.last_index();
  // An earlier forced restart may have written them.
  const bool had_them = last == saved.last() && (saved.after.empty() || saved.after.back() == core.term());
  if (had_them || first < core.first_index() || first > last) return "";
  const std::string entries = first == last
                                  ? text("entry ", first)
                                  : text("entries ", first, first + 1 == last ? " and " : " to ", last);
  return text(" The restart itself writes and commits ", entries, " of term ", core.term(),
              ", to remove the other members.");
}

// The other members' votes do not count any more. That costs what this one did not know to be committed.
std::string about_new_cluster(const sim::World& world, const Memory::Saved& saved, raft::NodeId node) {
  const member::Member& member = world.member(node);
  // A replacement that was behind its incarnation has put its entries into a later snapshot.
  const auto alone =
      member.storage().snapshot().snapshot->index > saved.last() ? saved.last() : kept_alone(member.node());
  if (!alone) return "It was the only voter before, so it keeps its whole log.";
  const raft::Index kept = *alone;
  const Writes lost = acknowledged_in(world, kept + 1, raft::kMaxIndex);
  const std::string keeps =
      text("It is the only voter now. ",
           kept.is_zero() ? std::string("It keeps no entry, because it knew none to be committed.")
           : kept == saved.last()
               ? text("It keeps all its entries, through index ", kept, ".")
               : text("It keeps its log through index ", kept, ", the last that it knew to be committed."),
           about_forced_entries(member.node(), saved, kept));
  if (lost.count == 0) return keeps + " Acknowledged writes can be lost that way.";
  return text(
      keeps, " ", lost.count,
      lost.count == 1 ? " acknowledged write is lost: " : " acknowledged writes are lost, the last one: ",
      request_text(*lost.newest), ".");
}

bool may_have_erased_a_disk(const sim::World& world) {
  using sim::Fault;
  const auto count = [&](Fault fault) { return world.faults().of(fault); };
  return count(Fault::Wiped) + count(Fault::Damaged) + count(Fault::Zeroed) + count(Fault::Misdirected) > 0;
}

std::string about_recovered_state(const member::Member& member) {
  const raft::Snapshot& snapshot = *member.storage().snapshot().snapshot;
  const raft::Index last = member.node().last_index();
  const std::string term = text("It recovers term ", member.node().term());
  const std::string log = last.is_zero() ? "an empty log" : text("a log through index ", last);
  // A snapshot of term 0 only holds the first configuration.
  if (snapshot.term.is_zero()) return text(term, " and ", log, ".");
  if (last <= snapshot.index) return text(term, " and a snapshot through index ", snapshot.index, ".");
  return text(term, ", a snapshot through index ", snapshot.index, " and ", log, ".");
}

std::string about_recovered_vote(const sim::World& world, raft::NodeId node) {
  const raft::NodeId vote = world.member(node).status().hard_state.vote;
  if (vote == raft::kNone) return "";
  return text(" It remembers its vote for ", vote == node ? "itself" : world.name(vote), ".");
}

std::string about_lost_snapshot(const Memory& memory, raft::NodeId node) {
  const raft::Index index = memory.lost_snapshot(node);
  return index.is_zero() ? ""
                         : text(" The snapshot through index ", index, " that it had received is lost.");
}

}  // namespace

std::string lost_while_down(const sim::World& world, const Memory& memory, raft::NodeId node) {
  const Memory::Saved& saved = memory.saved(node);
  const member::Member& member = world.member(node);
  const raft::Index now = member.running() ? member.node().last_index() : member.storage().last_index();
  if (now >= saved.last()) return "";
  const std::size_t writes = acknowledged_in(world, now + 1, last_committed(world, saved)).count;
  std::string lost = text(" Its disk had reported the log as synced through index ", saved.last(), ".");
  if (writes == 0) return lost;
  return text(lost, " ", writes,
              writes == 1 ? " of the lost entries is an acknowledged write."
                          : " of the lost entries are acknowledged writes.");
}

Told about_restart(const sim::World& world, const Memory& memory, const sim::Command& command) {
  const std::string who = world.name(command.node);
  const member::Member& member = world.member(command.node);
  if (!member.running())
    return {text(who, " fails to restart."),
            text("It cannot recover from its disk.", memory.has_cut_tail_and_failed(command.node)
                                                         ? " It had already cut the torn tail off its log."
                                                         : "")};
  if (command.force_new_cluster && !member.storage().is_blank())
    return {text(who, " restarts as a new single-server cluster."),
            about_new_cluster(world, memory.saved(command.node), command.node)};
  const std::string lost = lost_while_down(world, memory, command.node);
  const std::string lost_snapshot = about_lost_snapshot(memory, command.node);
  const bool is_ruled = std::ranges::any_of(
      world.mistakes(), [&](const sim::Mistake& one) { return one.ruling && one.node == command.node; });
  if (member.storage().is_blank() && !is_ruled) {
    const std::string state = "It has no term, no vote and no log.";
    if (!lost.empty() || may_have_erased_a_disk(world))
      return {text(who, " restarts with an empty disk."), state + lost_snapshot + lost};
    return {text(who, " restarts."), "It had not persisted anything yet. " + state + lost_snapshot};
  }
  return {text(who, " restarts."),
          about_recovered_state(member) + lost_snapshot + lost + about_recovered_vote(world, command.node)};
}

}  // namespace raftarium::lab
