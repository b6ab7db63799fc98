#pragma once
// Fold: merges repeated lines of a story into one that says how often it happened, and until when.

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "lab/telling/narration.h"

namespace raftarium::lab {

// Lines are equal if their texts, reasons, members and terms are. A new line joins an equal one among the newest
// kReach, so that a question and its refusal, repeated many times, become two lines. Lines that differ only in numbers
// (entries, times) are merged after the first kInFull. No line joins one from before a turning point
// (StoryLine::turns), because its cause is a different one.
class StoryFold {
 public:
  static constexpr std::size_t kReach = 16;
  static constexpr std::size_t kInFull = 3;
  using Tell = std::function<void(const StoryLine&)>;

  // When another line joins, only `times` and `last_us` of the first one change.
  void add(const StoryLine& line);
  // Oldest first. Only the newest kReach can still change.
  const std::vector<StoryLine>& lines() const { return lines_; }
  void clear() { *this = StoryFold(); }

  // For output as it happens: passes on and forgets the lines that can no longer change, or all of them at the end.
  void tell_settled(const Tell& tell) { tell_first(settled(), tell); }
  void tell_rest(const Tell& tell) { tell_first(lines_.size(), tell); }

 private:
  // Returns the first line that another one can still join.
  std::size_t settled() const;
  void tell_first(std::size_t count, const Tell& tell);

  std::vector<StoryLine> lines_;
  std::size_t since_turn_ = 0;  // the first line after the last turning point
};

// "68 times, until 12.345 s" or "and 65 more like it, until 12.345 s". Empty for a line that happened once.
std::string how_often(const StoryLine& line);

}  // namespace raftarium::lab
