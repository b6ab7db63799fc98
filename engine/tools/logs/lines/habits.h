#pragma once
// Habits: what only many lines of a text show together: that they are reversed, cut at a certain length, or filtered.

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "logs/lines/stamp.h"

namespace raftarium::logs {

// Detects whether the newest line comes first, as some consoles export it.
class Order {
 public:
  void add(const Stamp& stamp);
  std::size_t steps() const { return forwards_ + backwards_; }
  // Ignores a few lines that threads or collectors have swapped.
  bool runs_backwards() const { return backwards_ >= kFewestSteps && backwards_ * 2 > forwards_ * 3; }

 private:
  static constexpr std::size_t kFewestSteps = 3;

  std::optional<Stamp> last_;
  std::size_t forwards_ = 0;  // lines that are later than the one before
  std::size_t backwards_ = 0;
};

// Returns the same number for lines that differ only in numbers, ids and times.
std::uint64_t sentence_in(std::string_view text);

// Detects whether lines were cut or wrapped at a certain length.
class Width {
 public:
  void measure(std::string_view line);
  // Whether the line is as long as the longest one.
  bool is_full(std::string_view line) const;
  // Longer lines continue in the next one, so none is cut.
  void wraps() { wraps_ = true; }
  bool cuts(std::string_view line) const;

 private:
  std::size_t signs_ = 0;              // length of the longest line so far, in characters
  std::size_t long_ = 0;               // lines that are nearly as long
  std::size_t full_ = 0;               // lines that are exactly as long
  std::set<std::uint64_t> sentences_;  // different texts among these, as numbers
  bool wraps_ = false;
};

// Detects a word that occurs in all lines, because someone filtered the log by it. The other lines are then unknown.
class SearchWord {
 public:
  // Adds the text of a line, without what programs and collectors write around it. `of_raft`: the program's Raft part
  // wrote it. A log may be filtered by that too.
  void add(std::string_view message, bool of_raft);
  bool is_found() const { return lines_ >= kFewestLines && (of_raft_ || !words_.empty()); }

 private:
  static constexpr std::size_t kFewestLines = 10;  // in fewer lines, a common word may be a coincidence

  std::size_t lines_ = 0;
  bool of_raft_ = true;             // whether all lines so far are
  std::vector<std::string> words_;  // words, or parts of them, that all lines so far contain
};

}  // namespace raftarium::logs
