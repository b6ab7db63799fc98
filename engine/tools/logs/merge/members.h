#pragma once
// Members: finds out which names, ids and addresses belong to the same member, and which processes ran it. The id
// decides: a member that replaced another one with the same name and address is a different member.

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "logs/merge/collection.h"

namespace raftarium::logs {

struct Member {
  std::string name;  // for people; if two members share it, with the id
  std::string id;
  std::string address;
  std::vector<std::uint32_t> processes;  // in order of their starts; empty if its own log is missing
  TimeUs offset_us = 0;                  // the correction of its clock
  bool is_client = false;                // its log is that of a client or an agent, so it is no real member
  bool may_be_alias = false;  // no line rules out that this is another name of a member without this mark
  bool has_log() const { return !processes.empty(); }
};

struct Members {
  std::vector<Member> all;  // sorted by name
  MemberList of_process;    // kNobody if the process says nothing about Raft
  MemberList of_name;       // by Names::Id; kNobody if the name is no member's
};

// `group` is the Raft group to use if the logs contain several, or else 0.
Members find_members(const Collection& found, Names::Id group);

// Whether every machine has this address, such as "[::]:8201".
inline bool is_anywhere(std::string_view address) {
  return address.starts_with("0.0.0.0") || address.starts_with("[::]") || address.starts_with(':');
}
inline bool is_loopback(std::string_view address) {
  return address.starts_with("127.") || address.starts_with("localhost:") || address.starts_with("[::1]");
}

// Identifies the log that a process belongs to. Rotated files form one log.
class LogNames {
 public:
  using Key = std::pair<std::string_view, Names::Id>;  // the file's name and the label
  explicit LogNames(const Collection& found);
  Key key(const Process& process) const { return {stems_[process.first.file - 1], process.label}; }
  std::string name(const Process& process) const;  // its pod or host, or else its file

 private:
  const Collection& found_;
  std::vector<std::string> stems_;
};

}  // namespace raftarium::logs
