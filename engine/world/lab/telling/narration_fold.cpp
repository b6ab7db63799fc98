#include "lab/telling/narration_fold.h"

#include <algorithm>
#include <string_view>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::lab {

namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// The length of the server's name that begins at `at`, or 0.
std::size_t name_at(std::string_view text, std::size_t at, const sim::Names& names) {
  if (const std::size_t length = names.length_at_start(text.substr(at)); length > 0) return length;
  if (text[at] != 'S') return 0;
  return std::min(text.find_first_not_of("0123456789", at + 1), text.size()) - at;
}

// Whether two texts differ only in numbers, except those of members: "S1 commits entry 5", "S1 commits entry 12".
bool alike(std::string_view a, std::string_view b, const sim::Names& names) {
  std::size_t i = 0;
  std::size_t j = 0;
  while (i < a.size() && j < b.size()) {
    const std::size_t name = std::max(name_at(a, i, names), name_at(b, j, names));
    if (name == 0 && is_digit(a[i]) && is_digit(b[j])) {
      i = std::min(a.find_first_not_of("0123456789.", i), a.size());
      j = std::min(b.find_first_not_of("0123456789.", j), b.size());
      continue;
    }
    const std::size_t length = std::max<std::size_t>(name, 1);
    if (a.substr(i, length) != b.substr(j, length)) return false;
    i += length;
    j += length;
  }
  return i >= a.size() && j >= b.size();
}

bool same(const StoryLine& a, const StoryLine& b) { return a.what == b.what && a.why == b.why; }

bool alike(const StoryLine& a, const StoryLine& b) {
  return a.node == b.node && a.term == b.term && alike(a.what, b.what, a.names) &&
         alike(a.why, b.why, a.names);
}

}  // namespace

std::size_t StoryFold::settled() const {
  return std::max(since_turn_, lines_.size() - std::min(lines_.size(), kReach));
}

void StoryFold::add(const StoryLine& line) {
  if (!line.turns) {
    std::size_t told = 0;
    StoryLine* newest = nullptr;
    for (std::size_t i = settled(); i < lines_.size(); ++i) {
      if (!alike(lines_[i], line)) continue;
      ++told;
      newest = &lines_[i];
      if (same(*newest, line)) break;
    }
    if (newest != nullptr && (same(*newest, line) || told >= kInFull)) {
      newest->varies = newest->varies || line.varies || !same(*newest, line);
      newest->times += line.times;
      newest->last_us = std::max(line.time_us, line.last_us);
      return;
    }
  }
  lines_.push_back(line);
  if (line.turns) since_turn_ = lines_.size();
}

void StoryFold::tell_first(std::size_t count, const Tell& tell) {
  for (std::size_t i = 0; i < count; ++i) tell(lines_[i]);
  lines_.erase(lines_.begin(), lines_.begin() + static_cast<std::ptrdiff_t>(count));
  since_turn_ -= std::min(since_turn_, count);
}

std::string how_often(const StoryLine& line) {
  if (line.times < 2) return "";
  if (line.varies)
    return base::text("and ", line.times - 1, " more like it, until ", base::seconds(line.last_us));
  return base::text(line.times, " times, until ", base::seconds(line.last_us));
}

}  // namespace raftarium::lab
