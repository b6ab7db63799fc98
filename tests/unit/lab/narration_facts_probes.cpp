// Sentences about a leader that goes back in its log for a follower.

#include <algorithm>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

bool is_sent_entries(const Said& s, NodeId from, NodeId to) {
  return std::ranges::any_of(s.after.events(), [&](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Sent && e.node == from && e.peer == to &&
           (e.message_entries > 0 || e.message_type == raft::MessageType::MsgSnap);
  });
}

// True if the follower has saved what the line's member has compacted.
bool has_compacted_entries(const Said& s, NodeId follower) {
  const std::uint64_t last = status(s.after, s.line.node).first_index.value() - 1;
  return has_saved(s.after, follower, last, term_at(s.after, s.line.node, last));
}

constexpr Sentence kProbes[] = {
    {"{S} probes for the last index at which {S}'s log matches its own.",
     [](const Said& s) {
       const auto was = status(s.before, s.who());
       const auto* peer = progress(was, s.who(1));
       // The paper's leader does not rely on matchIndex.
       return peer != nullptr &&
              (peer->match < was.last_index || (!s.after.config().uses(raft::DialectOption::Pipelining) &&
                                                is_sent_entries(s, s.who(), s.who(1))));
     }},
    {"A rejection from {S} arrived late, when its log already matched. {S} cannot tell, so it retries from index {n}.",
     [](const Said& s) {
       const raft::Status was = status(s.before, s.who(1));
       const auto* peer = progress(was, s.who());
       if (peer == nullptr) return false;
       return was_coming(s.before, raft::MessageType::MsgAppResp, s.who(), s.who(1),
                         [&](const raft::Message& m) {
                           return m.reject && s.past.prev_entries.contains({s.who(), m.index, false}) &&
                                  s.n() <= std::max(m.index, peer->match + 1).value() &&
                                  has_saved(s.after, s.who(), m.index.value(),
                                            term_at(s.after, s.who(1), m.index.value()));
                         });
     }},
    {"{S} rejected an AppendEntries although its log matched. {S} cannot tell, so it retries from index {n}.",
     [](const Said& s) {
       const auto is_wrong = [&](const raft::Message& m) {
         return m.reject && s.n() <= m.index.value() &&
                s.past.prev_entries.contains({s.who(), m.index, true});
       };
       return s.after.bends_rules() &&
              was_coming(s.before, raft::MessageType::MsgAppResp, s.who(), s.who(1), is_wrong);
     }},
    {"{S} rejected an AppendEntries that did not match its log, so {S} retries from index {n} (§5.3).",
     [](const Said& s) {
       const raft::Status was = status(s.before, s.who(1));
       const auto* peer = progress(was, s.who());
       const bool fits = peer != nullptr && may_retry_from(s, *peer, s.n());
       return (fits || caught_up(s, s.who(1))) &&
              was_coming(s.before, raft::MessageType::MsgAppResp, s.who(), s.who(1),
                         [&](const raft::Message& m) {
                           return m.reject && s.past.prev_entries.contains({s.who(), m.index, false});
                         });
     }},
    {"{S} sends {S} a snapshot through index {n}.",
     [](const Said& s) {
       return s.after.member(s.who()).storage().snapshot().snapshot->index.value() >= s.n() &&
              role(ended(s, s.who()) ? s.before : s.after, s.who()) == raft::Role::Leader;
     }},
    {"{S} needs entry {n}, which {S} has compacted away.",
     [](const Said& s) {
       return status(s.after, s.who(0)).last_index.value() + 1 == s.n() &&
              s.n() < status(s.after, s.who(1)).first_index.value();
     }},
    {"The entries that the follower needs have been compacted.",
     [](const Said& s) {
       // In the same step, the leader may halt, or remove the follower.
       const NodeId follower = named(s.line, 1).front();
       const raft::Status was = status(s.before, s.line.node);
       const raft::Status now = status(s.after, s.line.node);
       const auto* peer = progress(progress(now, follower) != nullptr ? now : was, follower);
       return peer != nullptr && (peer->match + 1 < now.first_index || !has_compacted_entries(s, follower));
     }},
    {"The follower already has the compacted entries, but a rejection made the leader go back to them.",
     [](const Said& s) {
       return !s.after.config().uses(raft::DialectOption::Pipelining) &&
              has_compacted_entries(s, named(s.line, 1).front());
     }},
    {"{S} claims to have entries beyond the end of the log of {S}.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.who(1));
       const auto* peer = progress(now, s.who());
       return peer != nullptr && peer->match > now.last_index && !s.after.violations().empty();
     }},
};

}  // namespace

std::span<const Sentence> of_probes() { return kProbes; }

}  // namespace raftarium::lab::facts
