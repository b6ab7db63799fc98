#include "lab/telling/narration_fold.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::lab {

namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Whether two texts differ only in numbers, except those of members: "S1 commits entry 5", "S1 commits entry 12".
bool alike(const std::string& a, const std::string& b) {
  std::size_t i = 0;
  std::size_t j = 0;
  while (i < a.size() && j < b.size()) {
    const bool numbers = is_digit(a[i]) && is_digit(b[j]) && (i == 0 || a[i - 1] != 'S');
    if (!numbers && a[i] != b[j]) return false;
    ++i;
    ++j;
    if (!numbers) continue;
    while (i < a.size() && (is_digit(a[i]) || a[i] == '.')) ++i;
    while (j < b.size() && (is_digit(b[j]) || b[j] == '.')) ++j;
  }
  return i == a.size() && j == b.size();
}

bool same(const StoryLine& a, const StoryLine& b) { return a.what == b.what && a.why == b.why; }

bool alike(const StoryLine& a, const StoryLine& b) {
  return a.node == b.node && a.term == b.term && alike(a.what, b.what) && alike(a.why, b.why);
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
