#include "lab/telling/message_words.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "kv/command.h"

namespace raftarium::lab {

MessageWords words_of(raft::MessageType type) {
  using enum raft::MessageType;
  switch (type) {
    case MsgProp:
      return {"Forwarded proposal", "forwarded write", "A client's write, forwarded to the leader.",
              "forwarded proposal to "};
    case MsgApp:
      return {"AppendEntries", "append", "AppendEntries: new entries for your log.", "AppendEntries to "};
    case MsgAppResp:
      return {"AppendEntries reply",
              "ok",
              "Accepted: I have it on disk.",
              "reply to ",
              "'s AppendEntries",
              "AppendEntries",
              "rejected",
              "Rejected: that does not match my log."};
    case MsgVote:
      return {"RequestVote", "vote?", "RequestVote: vote for me.", "RequestVote to "};
    case MsgVoteResp:
      return {"RequestVote reply", "yes", "You have my vote.",      "vote for ", "",
              "RequestVote",       "no",  "You do not get my vote."};
    case MsgPreVote:
      return {"PreVote", "pre-vote?", "PreVote: would you vote for me?", "PreVote to "};
    case MsgPreVoteResp:
      return {"PreVote reply", "would vote", "I would vote for you.",    "pre-vote for ", "",
              "PreVote",       "no",         "I would not vote for you."};
    case MsgSnap:
      return {"InstallSnapshot", "snapshot", "InstallSnapshot: my state, to replace your log.",
              "InstallSnapshot to "};
    case MsgHeartbeat:
      return {"Heartbeat", "heartbeat", "Heartbeat: I am still the leader.", "heartbeat to "};
    case MsgHeartbeatResp:
      return {"Heartbeat reply", "ok",           "Heartbeat reply: you are still my leader.",
              "reply to ",       "'s heartbeat", "heartbeat",
              "rejected"};
    case MsgReadIndex:
      return {"ReadIndex", "read index?", "ReadIndex: which index must I apply before this read?",
              "ReadIndex request to "};
    case MsgReadIndexResp:
      return {"ReadIndex reply", "read index", "ReadIndex reply: read once you have applied this index.",
              "reply to ", "'s ReadIndex request"};
    case MsgTransferLeader:
      return {"TransferLeadership", "transfer?", "Please transfer the leadership.",
              "leadership transfer request to "};
    case MsgTimeoutNow:
      return {"TimeoutNow", "time out now", "TimeoutNow: start an election now.", "TimeoutNow to "};
    case MsgHup:
    case MsgBeat:
    case MsgUnreachable:
    case MsgSnapStatus:
    case MsgCheckQuorum:
    case MsgStorageAppend:
    case MsgStorageAppendResp:
    case MsgStorageApply:
    case MsgStorageApplyResp:
    case MsgForgetLeader:
    case MsgAdmission:
      break;
  }
  return {raft::describe(type), "message"};
}

const char* voice_of(const raft::Message& message) {
  using enum raft::MessageType;
  if (message.type == MsgApp && message.heartbeat)
    return "Heartbeat: I am the leader. Do you have the entry at prevLogIndex?";
  if (message.type == MsgApp && message.entries.empty())
    return "AppendEntries without entries: a probe, or a new commit index.";
  if (message.type == MsgAppResp && message.heartbeat)
    return "Accepted: my log matches yours up to prevLogIndex.";
  const MessageWords words = words_of(message.type);
  return message.reject && *words.rejecting_voice != '\0' ? words.rejecting_voice : words.voice;
}

std::string name_of_entry(const raft::Entry& entry, const sim::WorldConfig& cluster) {
  constexpr std::size_t kLongest = 14;  // bytes
  const std::uint64_t at = entry.index.value() - cluster.first_index().value();
  // The commands of a scenario's initial entries are made up.
  const bool is_initial = std::ranges::any_of(cluster.logs, [&](const std::vector<raft::Term>& log) {
    return at < log.size() && log[static_cast<std::size_t>(at)] == entry.term;
  });
  if (entry.type != raft::EntryType::Normal) return "config";
  if (!is_initial && entry.data.empty()) return "no-op";
  if (const auto command = kv::decode(entry.data); command && !is_initial) {
    if (std::string words = kv::describe(*command); words.size() <= kLongest) return words;
  }
  return base::text("entry ", entry.index);
}

}  // namespace raftarium::lab
