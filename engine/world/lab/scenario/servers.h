#pragma once
// Servers: the servers that a file or a predicate may mention, by name or as S1, S2, ...

#include <cstddef>
#include <string>
#include <string_view>

#include "raft/types.h"
#include "sim/names.h"

namespace raftarium::lab {

struct Servers {
  std::size_t count = 0;
  sim::Names names{};

  // Accepts a server's name, "S1" and "s1". Returns kNone for anything else.
  raft::NodeId find(std::string_view word) const;
  // For messages: "S1 to S5", or "fra, ams, iad".
  std::string listed() const;
  // Suggests the server that a misspelled name, "node2" or "2" stands for, as the end of a message:
  // " (did you mean \"S2\"?)". Empty if there is none.
  std::string did_you_mean(std::string_view word) const;
  // Explains why the name of `node` could be mistaken for something else in an action, a predicate or an export. Empty
  // if it is unambiguous.
  std::string why_ambiguous(raft::NodeId node) const;
};

}  // namespace raftarium::lab
