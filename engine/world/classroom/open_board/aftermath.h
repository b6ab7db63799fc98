#pragma once
// What follows a win on the open board. A safety check fails as soon as the wrong server leads, but the harm is plain
// only once a confirmed write is gone from all logs, or a client reads it in vain.

#include <string>

#include "classroom/open_board/board.h"

namespace raftarium::classroom {

struct Aftermath {
  lab::Moves moves{};     // mostly a repair of the cluster, an election if need be, and a write
  std::string key{};      // that a client then reads; empty: no read
  raft::NodeId reader{};  // the server that it asks

  bool empty() const { return moves.empty() && key.empty(); }
};

// Empty if a write is lost already, or if none of the continuations that it tries harms one.
lab::Resumable<Aftermath> find_aftermath(const Board& won);

}  // namespace raftarium::classroom
