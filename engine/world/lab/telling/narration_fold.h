#pragma once
// Fold: merges repeated lines of a story into one that says how often it happened, and until when.

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "lab/telling/narration.h"

namespace raftarium::lab {

// Lines are alike if they differ only in numbers (entries, terms, times), and of one kind if they may also differ in
// their servers. A new line joins an equal one, however many others are interleaved with them. It joins one that is
// alike after kInFull of those, or after twice as many of its kind.
//
// No line joins one from before a turning point (StoryLine::turns), because its cause is a different one. But turning
// points can repeat too, as when leaders come and go for ever. After kMaxFamiliarTurns in a row that are like earlier
// ones, a line announces a summary, in which all lines that are alike become one. A new turning point ends it.
// After the line about a livelock (StoryLine::begins_cycle), the summary begins at once.
//
// Moves by hand are never folded, and no line joins one from before a move.
//
// So the length of a story depends on how many different things happen, not on how often they do.
class StoryFold {
 public:
  static constexpr std::size_t kInFull = 3;
  static constexpr std::size_t kMaxFamiliarTurns = 40;
  static constexpr std::size_t kReach = 16;
  using Tell = std::function<void(const StoryLine&)>;

  // For a story that is watched while it grows, where news must appear at the end: a line joins only one of the
  // newest kReach, and every turning point is shown.
  static StoryFold live();

  // When another line joins, only `times`, `last_us` and `varies` of the first one change.
  void add(const StoryLine& line);
  // Oldest first.
  const std::vector<StoryLine>& lines() const { return lines_; }

  // For output as it happens: passes on and forgets the lines that can no longer change, or all of them at the end.
  void tell_settled(const Tell& tell) { tell_before(first_open(), tell); }
  void tell_rest(const Tell& tell) { tell_before(end(), tell); }

 private:
  // Lines are numbered from the start of the story, including those that were passed on.
  std::size_t end() const { return passed_on_ + lines_.size(); }
  // The first line that another one can still join.
  std::size_t first_open() const;
  void begin_section(bool is_summary);
  void add_turn(const StoryLine& line);
  void join_or_append(const StoryLine& line);
  void tell_before(std::size_t number, const Tell& tell);

  std::vector<StoryLine> lines_;
  std::size_t passed_on_ = 0;
  bool is_live_ = false;
  // The section since the last turning point.
  std::size_t section_ = 0;  // its first line
  bool is_summary_ = false;
  std::map<std::string, std::vector<std::size_t>> alike_;  // its lines, by their text without numbers
  std::map<std::string, std::size_t> of_kind_;  // their count, by their text without numbers and servers
  // All turning points so far, by their text without numbers, and how many in a row were not new.
  std::set<std::string> turns_;
  std::size_t familiar_turns_ = 0;
};

// "68 times, until 12.345 s" or "and 65 more like it, until 12.345 s". Empty for a line that happened once.
std::string how_often(const StoryLine& line);
// Time, text, reason and count on one line, whatever characters the scenario's own texts contain.
std::string printed(const StoryLine& line);

}  // namespace raftarium::lab
