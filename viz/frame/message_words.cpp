#include "viz/frame/message_words.h"

#include <algorithm>

#include "lab/telling/grounds.h"
#include "lab/telling/message_words.h"
#include "sim/changed_rules.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

Words label_of_append(const Frame& frame, const raft::Message& m) {
  const MemberView* leader = find_member(frame, m.from);
  if (m.entries.empty()) {
    const auto probes = [&](const raft::ProgressView& peer) {
      return peer.id == m.to && peer.state != raft::ProgressState::Replicate && peer.match < m.index;
    };
    if (leader == nullptr || leader->status.progress.empty()) return "append";
    const std::vector<raft::ProgressView>& peers = leader->status.progress;
    return std::ranges::any_of(peers, probes) ? "have entry " + digits(m.index.value()) + "?"
                                              : "commit " + digits(m.commit.value());
  }
  const raft::Entry& last = m.entries.back();
  if (m.entries.size() > 1)
    return "append " + digits(m.index.value() + 1) + "–" + digits(m.index.value() + m.entries.size());
  const EntryView* entry = leader != nullptr ? entry_at(*leader, last.index) : nullptr;
  return "append " + (entry != nullptr && entry->term == last.term ? name_of_entry(*entry)
                                                                   : digits(m.index.value() + 1));
}

Words label_of_append_reply(const Frame& frame, const raft::Message& m) {
  // A reply to a leader of an older term has no index.
  const MemberView* leader = find_member(frame, m.to);
  if (m.index.is_zero() && leader != nullptr && leader->status.hard_state.term < m.term)
    return "no: term is " + digits(m.term.value());
  if (m.reject) return "rejected";
  return m.index.is_zero() ? Words("ok") : "has entry " + digits(m.index.value());
}

Words label_of_vote_reply(const raft::Message& m, raft::Refusal reason) {
  const lab::MessageWords words = lab::words_of(m.type);
  if (!m.reject) return words.label;
  const std::string refusal = lab::words_of_vote_refusal(reason, "", m.term).label;
  return refusal.empty() ? Words(words.rejecting_label) : Words(refusal);
}

}  // namespace

Words name_of_entry(const EntryView& entry) {
  constexpr std::size_t kLongest = 14;  // bytes
  if (entry.type != raft::EntryType::Normal) return "config";
  if (entry.kind == EntryView::Kind::NoOp) return "no-op";
  if (entry.text.empty() || entry.text.size() > kLongest) return "entry " + digits(entry.index.value());
  return Words(entry.text);
}

Words label_of(const Frame& frame, const MessageView& view) {
  using Type = raft::MessageType;
  const raft::Message& m = view.message;
  // Where the logs agree, it is a heartbeat like any other.
  const MemberView* receiver = view.is_probe ? find_member(frame, m.to) : nullptr;
  const EntryView* asked =
      receiver != nullptr && frame.player == raft::kNone ? entry_at(*receiver, m.index) : nullptr;
  if (view.is_probe && (asked == nullptr || asked->term != m.log_term)) {
    // Without Raft's consistency check, the commit index is what acts.
    const sim::ChangedRules* rules =
        frame.cluster != nullptr ? frame.cluster->changed_rules.get() : nullptr;
    if (rules != nullptr && rules->answers(raft::Condition::LogMatches))
      return "committed up to " + digits(m.commit.value());
    return "have " + digits(m.index.value()) + " of term " + digits(m.log_term.value()) + "?";
  }
  const Type type = raft::apparent_type(m);
  Words label = lab::words_of(type).label;
  if (type == Type::MsgApp) return label_of_append(frame, m);
  if (type == Type::MsgAppResp) return label_of_append_reply(frame, m);
  if (type == Type::MsgVoteResp || type == Type::MsgPreVoteResp) return label_of_vote_reply(m, view.reason);
  if (type == Type::MsgSnap && view.parts > 1)
    return label + " part " + digits(view.part) + "/" + digits(view.parts);
  if (type == Type::MsgReadIndexResp) return label + " " + digits(m.index.value());
  if (type == Type::MsgHeartbeat && view.confirms_read) return "still leader?";
  if (type == Type::MsgHeartbeatResp && view.confirms_read) return "yes";
  return label;
}

Words waiting_label_of(const Frame& frame, const MessageView& view) {
  const raft::Message& m = view.message;
  const MemberView* sender = find_member(frame, m.from);
  const MemberView* receiver = find_member(frame, m.to);
  Words label = label_of(frame, view);
  if (sender == nullptr || receiver == nullptr) return label;
  // In a later term, the sender may have another entry at that index.
  const bool is_old = !m.term.is_zero() && m.term < sender->status.hard_state.term;
  const bool confirms = raft::apparent_type(m) == raft::MessageType::MsgAppResp && !m.reject;
  const EntryView* confirmed = confirms && !is_old ? entry_at(*sender, m.index) : nullptr;
  if (confirmed != nullptr) label = "has " + name_of_entry(*confirmed);
  if (m.type == raft::MessageType::MsgApp && m.entries.size() == 1 && frame.cluster != nullptr)
    label = name_of_entry(view_of_entry(m.entries.front(), *frame.cluster));
  const bool is_stale = !m.term.is_zero() && m.term < receiver->status.hard_state.term;
  if ((is_old || is_stale) && frame.shows_terms) label += " (term " + digits(m.term.value()) + ")";
  return view.is_held ? label + ", held" : view.is_delayed ? label + ", delayed" : label;
}

Words name_of_client_message(const Frame& frame, const ClientMessageView& message) {
  const Words server = server_name(frame, message.server);
  return (message.is_reply ? server + "'s reply to the client: " : "Request to " + server + ": ") +
         message.label;
}

const char* fate_in_words(const MessageView& view) {
  return view.can_be_saved ? "lost unless its link heals" : view.doomed ? "will be lost" : "";
}

const char* brief_label_of(const raft::Message& message) {
  using Type = raft::MessageType;
  if (raft::is_response(message.type)) return message.reject ? "no" : "ok";
  if (message.type == Type::MsgVote) return "vote?";
  if (message.type == Type::MsgPreVote) return "pre?";
  return message.entries.empty() ? "" : "append";
}

bool is_routine(const MessageView& view) {
  const raft::MessageType type = raft::apparent_type(view.message);
  return !view.confirms_read && !view.is_probe &&
         (type == raft::MessageType::MsgHeartbeat || type == raft::MessageType::MsgHeartbeatResp);
}

}  // namespace raftarium::viz
