#pragma once
// The names that people read for the kinds of reads. Scenarios and the HTTP API have the words of member::describe().

#include "member/requests.h"

namespace raftarium::sim {

inline const char* name_of_read(member::ReadMode mode) {
  if (mode == member::ReadMode::Linearizable) return "ReadIndex";
  return mode == member::ReadMode::Lease ? "lease" : "local";
}

}  // namespace raftarium::sim
