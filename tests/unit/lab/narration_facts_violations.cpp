// Sentences about violations. The checkers compare the present with the whole history, so their sentences must not
// tell the past as the present, nor one server's log as another's.

#include <string>

#include "kv/command.h"
#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

// True if the member's log has the request's write as this entry.
bool has_its_write(const sim::World& world, NodeId node, std::uint64_t request, std::uint64_t index) {
  if (!runs(world, node)) return false;
  const auto found =
      world.member(node).node().entries(raft::Index(index), raft::Index(index + 1), raft::kNoLimit);
  if (found.error != raft::StorageError::None || found.entries.empty()) return false;
  const auto command = kv::decode(found.entries.front().data);
  return command.ok() &&
         command->client == world.requests()[static_cast<std::size_t>(request - 1)].command.client;
}

// True if the member's log has an entry of another term than the one that was committed first.
bool has_other_history(const sim::World& world, NodeId node, std::uint64_t index) {
  const raft::Term own = term_at(world, node, index);
  return !own.is_zero() && world.checkers().committed_term(raft::Index(index)) != own;
}

bool is_violated(const Said& s) { return !s.after.violations().empty(); }

bool has_won(const Said& s, NodeId node, std::uint64_t in_term) {
  return s.past.terms.contains(node) && s.past.terms.at(node) >= in_term;
}

constexpr Sentence kViolations[] = {
    {"Violated: election safety: {S} and {S} both lead term {n}.",
     [](const Said& s) {
       return leads(s.after, s.who(0), s.n()) &&
              (leads(s.after, s.who(1), s.n()) || caught_up(s, s.who(1)) || ended(s, s.who(1)));
     }},
    {"Violated: election safety: {S} leads term {n}, which {S} had led before.",
     [](const Said& s) { return !leads(s.after, s.who(1), s.n()) && has_won(s, s.who(1), s.n()); }},
    {"Violated: leader completeness: {S} leads term {n} without the entry {n} that {S} commits in term {n}.",
     [](const Said& s) { return leads(s.after, s.who(), s.n()); }},
    {"Violated: leader completeness: {S} led term {n}, and lacks the entry {n} that {S} commits in term {n}.",
     [](const Said& s) { return !leads(s.after, s.who(), s.n()) && has_won(s, s.who(), s.n()); }},
    {"Violated: acknowledged write: {S} answers request {n} ({*}) as of entry {n}, which is not its write.",
     [](const Said& s) { return !has_its_write(s.after, s.who(), s.n(0), s.n(1)); }},
    {"Violated: state machine safety: {S} answers request {n} ({*}) as of entry {n}: {*}; but the log up "
     "to there yields {*}.",
     [](const Said& s) { return !has_other_history(s.after, s.who(), s.n(1)); }},
    {"Violated: {*}.", is_violated},
};

}  // namespace

std::span<const Sentence> of_violations() { return kViolations; }

}  // namespace raftarium::lab::facts
