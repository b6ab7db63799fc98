#pragma once
// Outcome: the meaning of a reply to a client, by Maelstrom's error codes.

#include <cstdint>
#include <string_view>

#include "base/result.h"
#include "json/json_view.h"

namespace raftarium::check {

inline constexpr std::int64_t kNoSuchKey = 20;

// The fate of an operation, by its answer.
enum class Outcome : std::uint8_t {
  Done,     // also a missing key, and a cas that did not fit
  Refused,  // a definite error: it never takes effect
  Open,     // an indefinite error
};
// `asked` is the type of the request. The error completes "n1 answers c5 with ...".
base::Result<Outcome> outcome_of(std::string_view asked, const json::JsonView& answer);

}  // namespace raftarium::check
