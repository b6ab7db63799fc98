#pragma once
// Origin: the event that gave one of a server's values its current content. It is found by replaying the branch, so
// it needs no records and also knows changes that the story does not mention.

#include <cstdint>
#include <string>

#include "lab/timeline/timeline.h"
#include "raft/types.h"

namespace raftarium::viz {

// A value that the inspector shows.
struct ServerValue {
  enum class Kind : std::uint8_t {
    Role,  // including crashed and paused
    Term,
    Vote,
    Leader,
    LastIndex,
    Commit,
    Applied,
    Configuration,
    PeerState,  // these three are a leader's view of `peer`
    Match,
    Next,
    Key,  // of its store
  };
  Kind kind = Kind::Role;
  raft::NodeId server;
  raft::NodeId peer{};
  std::string key{};
};

// "commitIndex of S3", "matchIndex[S2] of S1"
std::string in_words(const ServerValue& value, const sim::Names& names);

// Goes back to the last event that changed the value, or to the start if none did. A vote, a candidacy and a leader's
// view of a peer belong to their term: the same vote in a later term is a change. The cost grows with the distance.
void seek_origin(lab::Timeline& timeline, const ServerValue& value);

// Says that the last event of `timeline` has set the value, and by which message if one arrived.
std::string origin_in_words(const lab::Timeline& timeline, const ServerValue& value);

}  // namespace raftarium::viz
