#pragma once
// Goals as people write them: a phrase such as "two leaders" or "x=5 is lost", or a predicate.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "lab/scenario/predicate.h"

namespace raftarium::lab {

struct TypedGoal {
  enum class Kind : std::uint8_t {
    Other,
    AnyViolation,
    TwoLeadersInTerm,
    StaleRead,
    EntryLost,
    EntryCommitted,
    Leads
  };
  Kind kind = Kind::Other;
  Predicate reached;
  std::string what;       // a clause for sentences: "two servers lead at once"
  std::string note{};     // what it means if the goal is reached; may be empty
  std::string subject{};  // of the last three kinds: "x=5", "entry 2" or "S3"; of a predicate: its text
  raft::EntryId entry{};  // that is to be lost or committed
};

// `world` is the moment from which the goal is to be reached. The error says what can be written.
base::Result<TypedGoal> read_typed_goal(std::string_view text, const sim::World& world);

}  // namespace raftarium::lab
