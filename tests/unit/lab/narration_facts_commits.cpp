// Sentences about a leader's commits.

#include <algorithm>
#include <optional>

#include "kv/command.h"
#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

// The index that the line's headline names.
std::uint64_t committed_index(const Said& s) {
  const std::uint64_t index = number_after(s.line.what, " at index ");
  return index > 0 ? index : number_after(s.line.what, "entry ");
}

// Returns the members that have an entry, as far as the leader knows.
Nodes known_holders(const raft::Status& leader, std::uint64_t index) {
  Nodes have;
  for (const auto& peer : leader.progress) {
    if (peer.match.value() >= index) have.push_back(peer.id);
  }
  return have;
}

// The voters that the line's leader counts for the entry that it commits, and that have not saved it.
Nodes counted_in_vain(const Said& s) {
  const raft::Status leader = status(s.after, s.line.node);
  const std::uint64_t index = committed_index(s);
  const raft::Term of_term = s.line.what.contains(" at index ")
                                 ? term_at(s.after, s.line.node, index)
                                 : raft::Term(number_after(s.line.what, "of term "));
  Nodes nodes = known_holders(leader, index);
  std::erase_if(nodes, [&](NodeId node) {
    return !leader.conf_state.has_voter(node) || has_saved(s.after, node, index, of_term);
  });
  return nodes;
}

bool commits(const Said& s) {
  return status(s.before, s.who()).hard_state.commit.value() < s.n() &&
         status(s.after, s.who()).hard_state.commit.value() >= s.n();
}

// The entry that the sentence names. Returns nullopt unless it is a normal entry of the leader's term.
std::optional<raft::Entry> own_entry(const Said& s) {
  const raft::Index index(s.n());
  const auto found = s.after.member(s.who()).node().entries(index, index + 1, raft::kNoLimit);
  if (found.entries.empty()) return std::nullopt;
  const raft::Entry& entry = found.entries.front();
  if (entry.type != raft::EntryType::Normal || entry.term != term(s.after, s.who())) return std::nullopt;
  return entry;
}

bool commits_no_op(const Said& s) {
  const auto entry = own_entry(s);
  return commits(s) && entry && entry->data.empty();
}

bool commits_command(const Said& s) {
  const auto entry = own_entry(s);
  if (!commits(s) || !entry) return false;
  const auto command = kv::decode(entry->data);
  if (!command.ok()) return false;
  const std::string& words = s.words.text.front();
  return command->kind == kv::Command::Kind::Put ? words == command->key + "=" + command->value
                                                 : words == kv::describe(*command);
}

// True if the entry is of the leader's term, and all voters that it counts, a majority, have saved it.
bool is_safely_committed(const Said& s) {
  const raft::Status now = status(s.after, s.line.node);
  const std::uint64_t index = committed_index(s);
  return is_majority(now.conf_state, known_holders(now, index)) && counted_in_vain(s).empty() &&
         (term_at(s.after, s.line.node, index) == now.hard_state.term || now.first_index.value() > index);
}

constexpr Sentence kCommits[] = {
    {"{S} commits entry {n} of term {n}.",
     [](const Said& s) {
       return commits(s) && (term_at(s.after, s.who(), s.n(0)).value() == s.n(1) ||
                             status(s.after, s.who()).first_index.value() > s.n(0));
     }},
    {"{S} commits its no-op entry at index {n}.", commits_no_op},
    {"{S} commits {*} at index {n}.", commits_command},
    {"{n} of {n} copies were enough, because that is a majority.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       return is_safely_committed(s) &&
              std::to_string(s.n(0)) + " of " + std::to_string(s.n(1)) + ", a majority" ==
                  share(now.conf_state, known_holders(now, committed_index(s)));
     }},
    {"It is the only voter, so its own copy is enough.",
     [](const Said& s) {
       const raft::ConfState now = status(s.after, s.line.node).conf_state;
       return is_safely_committed(s) && now.voters == Nodes{s.line.node} && now.voters_outgoing.empty();
     }},
    {"This also commits all earlier entries.",
     [](const Said& s) { return is_safely_committed(s) && committed_index(s) > 1; }},
    {"It is known to be replicated on {*}; this also commits all earlier entries.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       const std::uint64_t index = committed_index(s);
       return s.words.text.front() == share(now.conf_state, known_holders(now, index)) &&
              !s.words.text.front().contains("not a majority") && counted_in_vain(s).empty() &&
              (term_at(s.after, s.line.node, index) == now.hard_state.term ||
               now.first_index.value() > index);
     }},
    {"It is known to be replicated on {*}, but its term is older than the leader's, {n}: another leader may still "
     "overwrite it (§5.4.2).",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       const std::uint64_t index = committed_index(s);
       return s.words.text.front() == share(now.conf_state, known_holders(now, index)) &&
              term_at(s.after, s.line.node, index) < now.hard_state.term &&
              now.hard_state.term.value() == s.n();
     }},
    {"It is known to be replicated on {*}, which is too few to commit it.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       const Nodes have = known_holders(now, committed_index(s));
       return s.words.text.front() == share(now.conf_state, have) && !is_majority(now.conf_state, have);
     }},
    {"It has counted enough acknowledgements; this also commits all earlier entries.",
     [](const Said& s) { return s.after.config().bugs.contains(raft::Bug::JointUnion); }},
    {"It has been acknowledged by {*}, but it is not on the {*} of {S&}.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       const Nodes& named = s.words.lists.front();
       return s.words.text[0] == share(now.conf_state, known_holders(now, committed_index(s))) &&
              named == counted_in_vain(s) && s.words.text[1] == (named.size() == 1 ? "disk" : "disks");
     }},
    {"A majority of the previous configuration has acknowledged it; this also commits all earlier entries.",
     [](const Said& s) {
       const raft::ConfState was = status(s.before, s.line.node).conf_state;
       const raft::Status now = status(s.after, s.line.node);
       Nodes have = known_holders(now, committed_index(s));
       // The leader no longer tracks members that have just left.
       for (const NodeId node : s.after.members()) {
         if (!now.conf_state.has(node)) have.push_back(node);
       }
       return is_majority(was, have);
     }},
};

}  // namespace

std::span<const Sentence> of_commits() { return kCommits; }

}  // namespace raftarium::lab::facts
