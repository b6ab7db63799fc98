#include "viz/frame/message_words.h"

#include <algorithm>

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
  if (!m.reject) return m.type == raft::MessageType::MsgPreVoteResp ? "would vote" : "yes";
  switch (reason) {
    case raft::Refusal::LogBehind:
      return "no: your log is behind";
    case raft::Refusal::VotedForAnother:
      return "no: already voted";
    case raft::Refusal::StaleTerm:
      return "no: term is " + digits(m.term.value());
    default:
      return "no";
  }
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
  switch (raft::apparent_type(m)) {
    case Type::MsgProp:
      return "forwarded write";
    case Type::MsgApp:
      return label_of_append(frame, m);
    case Type::MsgAppResp:
      return label_of_append_reply(frame, m);
    case Type::MsgVote:
      return "vote?";
    case Type::MsgPreVote:
      return "pre-vote?";
    case Type::MsgVoteResp:
    case Type::MsgPreVoteResp:
      return label_of_vote_reply(m, view.reason);
    case Type::MsgSnap:
      return view.parts > 1 ? "snapshot part " + digits(view.part) + "/" + digits(view.parts)
                            : Words("snapshot");
    case Type::MsgHeartbeat:
      return view.confirms_read ? "still leader?" : "heartbeat";
    case Type::MsgHeartbeatResp:
      return view.confirms_read ? "yes" : "ok";
    case Type::MsgReadIndex:
      return "read index?";
    case Type::MsgReadIndexResp:
      return "read index " + digits(m.index.value());
    case Type::MsgTransferLeader:
      return "transfer?";
    case Type::MsgTimeoutNow:
      return "time out now";
    default:
      return "message";
  }
}

Words waiting_label_of(const Frame& frame, const MessageView& view) {
  const raft::Message& m = view.message;
  const MemberView* sender = find_member(frame, m.from);
  const MemberView* receiver = find_member(frame, m.to);
  Words label = label_of(frame, view);
  if (sender == nullptr || receiver == nullptr) return label;
  // In a later term, the sender may have another entry at that index.
  const bool is_old = !m.term.is_zero() && m.term < sender->status.hard_state.term;
  const EntryView* confirmed =
      label.starts_with("has entry") && !is_old ? entry_at(*sender, m.index) : nullptr;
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

const char* words_of_message(raft::MessageType type, bool refuses, bool has_entries, bool is_heartbeat) {
  using Type = raft::MessageType;
  switch (type) {
    case Type::MsgProp:
      return "A client's write, forwarded to the leader.";
    case Type::MsgApp:
      if (is_heartbeat) return "Heartbeat: I am the leader. Do you have the entry at prevLogIndex?";
      return has_entries ? "AppendEntries: new entries for your log."
                         : "AppendEntries without entries: a probe, or a new commit index.";
    case Type::MsgAppResp:
      if (is_heartbeat) return "Accepted: my log matches yours up to prevLogIndex.";
      return refuses ? "Rejected: that does not match my log." : "Accepted: I have it on disk.";
    case Type::MsgVote:
      return "RequestVote: vote for me.";
    case Type::MsgVoteResp:
      return refuses ? "You do not get my vote." : "You have my vote.";
    case Type::MsgPreVote:
      return "PreVote: would you vote for me?";
    case Type::MsgPreVoteResp:
      return refuses ? "I would not vote for you." : "I would vote for you.";
    case Type::MsgSnap:
      return "InstallSnapshot: my state, to replace your log.";
    case Type::MsgHeartbeat:
      return "Heartbeat: I am still the leader.";
    case Type::MsgHeartbeatResp:
      return "Heartbeat reply: you are still my leader.";
    case Type::MsgReadIndex:
      return "ReadIndex: which index must I apply before this read?";
    case Type::MsgReadIndexResp:
      return "ReadIndex reply: read once you have applied this index.";
    case Type::MsgTransferLeader:
      return "Please transfer the leadership.";
    case Type::MsgTimeoutNow:
      return "TimeoutNow: start an election now.";
    default:
      return "";
  }
}

}  // namespace raftarium::viz
