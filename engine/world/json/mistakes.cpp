#include "json/mistakes.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "base/check.h"
#include "base/encoding.h"
#include "base/sort.h"

namespace raftarium::json {

// How often the same message is repeated.
constexpr std::size_t kMaxAlike = 3;

void Mistakes::add(std::size_t offset, const std::string& what) {
  // Mistakes arrive nearly in order, so the first ones are among these.
  constexpr std::size_t kMaxKept = 1000;
  if (++count_ <= kMaxKept) kept_.push_back({offset, what});
}

std::string Mistakes::first() const {
  CHECK(count_ > 0, "there is no mistake");
  const auto is_earlier = [](const Mistake& a, const Mistake& b) { return a.offset < b.offset; };
  return base::printable(std::ranges::min_element(kept_, is_earlier)->what);
}

base::Error Mistakes::error(const std::string& file, const GivenText& text,
                            const std::string& context) const {
  CHECK(count_ > 0, "there is no mistake");
  std::vector<Mistake> told = kept_;
  base::sort_stably(told, [](const Mistake& a, const Mistake& b) { return a.offset < b.offset; });
  // The same mistake may occur throughout a text, such as a word processor's quotes. It must leave room for the others.
  std::map<std::string_view, std::size_t> times;
  for (const Mistake& mistake : told) ++times[mistake.what];
  const std::string name = base::printable(file);
  std::string all;
  std::size_t lines = 0;
  std::size_t covered = 0;
  std::map<std::string_view, std::size_t> seen;
  for (const Mistake& mistake : told) {
    const std::size_t alike = times[mistake.what];
    const std::size_t now = ++seen[mistake.what];
    if (now > kMaxAlike) continue;
    if (lines == kMaxMistakesTold) break;
    all += (lines++ == 0 ? "" : "\n") + name + ":" + describe(text.place(mistake.offset)) + ": " +
           base::printable(context + mistake.what);
    ++covered;
    if (now < kMaxAlike || alike == now) continue;
    all += " (and " + std::to_string(alike - now) + " more like it)";
    covered += alike - now;
  }
  if (count_ > covered) all += "\n" + name + ": and " + std::to_string(count_ - covered) + " more";
  return {all};
}

}  // namespace raftarium::json
