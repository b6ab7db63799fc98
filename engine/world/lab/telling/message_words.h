#pragma once
// The words for messages: one name for each type, and the short label that an arrow or a list of moves gives it.

#include <cstdint>
#include <string>

#include "raft/raw_node.h"
#include "sim/world.h"

namespace raftarium::lab {

struct MessageWords {
  const char* name;         // as in the Raft paper or the dissertation; raft::describe() gives etcd's
  const char* label = "";   // "vote?"
  const char* voice = "";   // a sentence of its sender
  const char* before = "";  // in the story, the words around the receiver's name
  const char* after = "";
  const char* request = "";  // of a reply that can reject: what it rejects
  const char* rejecting_label = "";
  const char* rejecting_voice = "";
};
// Messages that never leave a server have only a name.
MessageWords words_of(raft::MessageType type);
inline const char* paper_name(raft::MessageType type) { return words_of(type).name; }
// "RequestVote: vote for me."
const char* voice_of(const raft::Message& message);

// "x=8", "no-op", "config", or "entry 5" if its command is too long for a label.
std::string name_of_entry(const raft::Entry& entry, const sim::WorldConfig& cluster);

}  // namespace raftarium::lab
