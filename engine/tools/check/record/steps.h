#pragma once
// Steps: a recording as the steps of its servers. A step is one input, a message or a tick, and what the server prints
// before its next input. In real time, a thread may print in a later step than that of its cause.

#include <cstdint>
#include <optional>
#include <vector>

#include "check/record/recording.h"

namespace raftarium::check {

// All numbers are indexes of lines.
class Steps {
 public:
  // `recording` must outlive this object.
  explicit Steps(const Recording& recording);

  // The server that gets or prints this line, or kNone.
  NodeId server_of(std::size_t at) const;
  // The Sent line of the message that arrives at `at`, or null if that line is no arrival.
  const Line* message_at(std::size_t at) const;
  // The input that begins the step of this line. An input begins its own step.
  std::optional<std::size_t> input_of(std::size_t at) const;
  // The lines of one kind in the step that `input` begins.
  std::vector<std::size_t> printed_in(std::size_t input, Line::Kind kind) const;
  // The input that made a server print this line, or send the message that arrives in it. Looks through the wait for a
  // disk.
  std::optional<std::size_t> cause_of(std::size_t at) const;
  // For each line, whether it happened before one of `lines`: whether steps and messages lead from it to there.
  std::vector<bool> past_of(const std::vector<std::size_t>& lines) const;

 private:
  std::optional<std::size_t> request_of(std::size_t reply) const;

  const Recording& recording_;
  std::vector<std::optional<std::size_t>> inputs_;  // by line
};

}  // namespace raftarium::check
