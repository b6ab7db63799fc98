#include "lab/telling/narration_fold.h"

#include <algorithm>
#include <string_view>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::lab {

namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// The length of the server's name that `text` begins with, or 0.
std::size_t name_length(std::string_view text, const sim::Names& names) {
  if (!names.empty()) {
    if (const std::size_t length = names.length_at_start(text); length > 0) return length;
  }
  if (text.size() < 2 || text[0] != 'S' || !is_digit(text[1])) return 0;
  return std::min(text.find_first_not_of("0123456789", 1), text.size());
}

// The pattern that similar lines share: "S1 commits entry # of term #".
std::string pattern_of(const StoryLine& line, bool keeps_servers) {
  std::string pattern = keeps_servers ? std::to_string(line.node.value()) : "";
  pattern.reserve(line.what.size() + line.why.size() + 4);
  for (std::string_view text : {std::string_view(line.what), std::string_view(line.why)}) {
    pattern += '\n';
    while (!text.empty()) {
      std::size_t length = name_length(text, line.names);
      if (length > 0) {
        pattern += keeps_servers ? text.substr(0, length) : "@";
      } else if (is_digit(text.front())) {
        length = std::min(text.find_first_not_of("0123456789."), text.size());
        pattern += '#';
      } else {
        length = 1;
        pattern += text.front();
      }
      text.remove_prefix(length);
    }
  }
  return pattern;
}

bool same(const StoryLine& a, const StoryLine& b) { return a.what == b.what && a.why == b.why; }

StoryLine summary_before(const StoryLine& line) {
  StoryLine summary;
  summary.time_us = line.time_us;
  summary.event = line.event;
  summary.what = "From here on, the story repeats itself.";
  summary.why = "Until something new happens, each line is shown once, with its count.";
  summary.turns = true;
  return summary;
}

}  // namespace

StoryFold StoryFold::live() {
  StoryFold fold;
  fold.is_live_ = true;
  return fold;
}

std::size_t StoryFold::first_open() const {
  return std::max({section_, passed_on_, is_live_ ? end() - std::min(end(), kReach) : 0});
}

void StoryFold::add(const StoryLine& line) {
  if (line.is_of_move) {
    lines_.push_back(line);
    return begin_section(false);
  }
  if (line.turns) return add_turn(line);
  join_or_append(line);
  if (!line.begins_cycle || is_live_ || is_summary_) return;
  familiar_turns_ = kMaxFamiliarTurns;
  lines_.push_back(summary_before(line));
  begin_section(true);
}

void StoryFold::begin_section(bool is_summary) {
  section_ = end();
  is_summary_ = is_summary;
  alike_.clear();
  of_kind_.clear();
}

void StoryFold::add_turn(const StoryLine& line) {
  const bool is_new = is_live_ || turns_.insert(pattern_of(line, true)).second;
  familiar_turns_ = is_new ? 0 : familiar_turns_ + 1;
  if (familiar_turns_ <= kMaxFamiliarTurns) {
    lines_.push_back(line);
    return begin_section(false);
  }
  if (!is_summary_) {
    lines_.push_back(summary_before(line));
    begin_section(true);
  }
  join_or_append(line);
}

void StoryFold::join_or_append(const StoryLine& line) {
  std::vector<std::size_t>& alike = alike_[pattern_of(line, true)];
  alike.erase(alike.begin(), std::ranges::lower_bound(alike, first_open()));
  const auto join = [&](std::size_t number) {
    StoryLine& first = lines_[number - passed_on_];
    first.varies = first.varies || line.varies || !same(first, line);
    first.times += line.times;
    first.last_us = std::max(line.time_us, line.last_us);
  };
  for (const std::size_t number : alike) {
    if (same(lines_[number - passed_on_], line)) return join(number);
  }
  if (alike.size() >= (is_summary_ ? 1 : kInFull)) return join(alike.back());
  std::size_t& of_kind = of_kind_[pattern_of(line, false)];
  if (!alike.empty() && of_kind >= 2 * kInFull) return join(alike.back());
  ++of_kind;
  alike.push_back(end());
  lines_.push_back(line);
}

void StoryFold::tell_before(std::size_t number, const Tell& tell) {
  const std::size_t count = number - passed_on_;
  for (std::size_t i = 0; i < count; ++i) tell(lines_[i]);
  lines_.erase(lines_.begin(), lines_.begin() + static_cast<std::ptrdiff_t>(count));
  passed_on_ = number;
}

std::string how_often(const StoryLine& line) {
  if (line.times < 2) return "";
  if (line.varies)
    return base::text("and ", line.times - 1, " more like it, until ", base::seconds(line.last_us));
  return base::text(line.times, " times, until ", base::seconds(line.last_us));
}

std::string printed(const StoryLine& line) {
  std::string all = base::seconds(line.time_us) + "  " + line.what;
  if (!line.why.empty()) all += "  " + line.why;
  if (line.times > 1) all += "  (" + how_often(line) + ')';
  return base::printable(all);
}

}  // namespace raftarium::lab
