#pragma once
// Words for the lines of a recording, and the lines as events of the laboratory.

#include <optional>
#include <string>
#include <string_view>

#include "check/record/recording.h"
#include "sim/event.h"

namespace raftarium::check {

// "prevlogindex" for prev_log_index and for PrevLogIndex.
std::string letters_of(std::string_view text);

// The probable kind of a message between servers, by the usual words in its type and fields. It chooses shapes and
// colours, fits the triggers of scenarios, and guides verdicts. No rule is judged by it.
struct Likeness {
  raft::MessageType type = raft::MessageType::MsgProp;  // also for anything unknown
  std::uint64_t term = 0;
  std::uint64_t entries = 0;
  bool refuses = false;
  bool is_reply = false;

  // These are false for a message of an unknown kind.
  bool is_request() const { return !is_reply && type != raft::MessageType::MsgProp; }
  bool is_append() const {
    return type == raft::MessageType::MsgApp || type == raft::MessageType::MsgHeartbeat;
  }
  bool is_append_reply() const {
    return type == raft::MessageType::MsgAppResp || type == raft::MessageType::MsgHeartbeatResp;
  }
};
Likeness likeness_of(const Line& sent);

// "request_vote (term 3, last_index 7)". Long values are cut.
std::string body_in_words(std::string_view body);
// "crash n3"
std::string act_in_words(const sim::Command& command);
// One sentence without a full stop, safe for a terminal.
std::string in_words(const Recording& recording, const Line& line);

// Returns nullopt if the laboratory has no such event.
std::optional<sim::Event> event_of(const Recording& recording, const Line& line);

}  // namespace raftarium::check
