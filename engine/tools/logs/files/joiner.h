#pragma once
// Joiner: restores the lines of one text as the program wrote them. It reverses a text that has its newest line first,
// joins wrapped lines, notices truncated ones, and leaves out prose.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "logs/files/prose.h"
#include "logs/lines/event.h"
#include "logs/lines/habits.h"
#include "logs/lines/record.h"

namespace raftarium::logs {

struct WholeLine {
  std::string text;
  std::uint32_t number = 0;
  std::uint32_t part = 0;    // parts of a text may come from different members and times
  std::string caption;       // the member or file named above the line
  std::string continuation;  // the lines without a time that follow it, such as a stack trace
  bool is_cut = false;
  bool is_loose = false;    // it stands apart and does not look like a log line, so it may be a title
  bool is_command = false;  // typed into a shell
};

class Joiner {
 public:
  using Take = std::function<void(const WholeLine&)>;
  // `only` is the dialect of all lines, if it should not be detected.
  Joiner(std::optional<Dialect> only, Take take) : only_(only), take_(std::move(take)) {}

  void add(std::string_view text, std::uint64_t number);
  // Passes on everything that is held. Later lines are never reversed.
  void settle();
  bool is_newest_first() const { return is_newest_first_; }
  // It has learned from the first lines before they are passed on.
  PrefixClocks& clocks() { return clocks_; }
  bool has_prose() const { return prose_.is_found(); }

 private:
  using Completeness = std::tuple<bool, bool, std::size_t, std::uint64_t, std::size_t, int>;

  void hand_on();
  void split(std::string_view text, std::uint64_t number);
  void take(std::string_view text, std::uint64_t number);
  bool continues(std::string_view text);
  void flush();
  void join();
  Completeness rate(std::string_view text, bool was_cut);

  std::optional<Dialect> only_;
  Take take_;
  bool holds_ = true;  // until the direction of the text is known
  bool is_newest_first_ = false;
  std::vector<std::pair<std::string, std::uint64_t>> held_;  // with their numbers
  std::size_t held_bytes_ = 0;
  Order order_;  // of the held lines
  PrefixClocks clocks_;
  Width width_;
  Prose prose_;
  WholeLine waiting_;  // it may continue in the next line; line breaks separate its pieces
  std::size_t breaks_ = 0;
  std::string rewritten_;
  Record record_;
  Reading reading_;
};

}  // namespace raftarium::logs
