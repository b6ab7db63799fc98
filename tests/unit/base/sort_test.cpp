#include "base/sort.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "support/test.h"

namespace raftarium::base {
namespace {

TEST_CASE("sorts like std::stable_sort") {
  using Named = std::pair<std::uint32_t, std::string>;
  const auto sooner = [](const Named& a, const Named& b) { return a.first < b.first; };
  Prng prng(1);
  for (std::uint32_t count : {0U, 1U, 2U, 50U, 1000U}) {
    std::vector<Named> things;
    for (std::uint32_t i = 0; i < count; ++i) things.emplace_back(prng.below(20), std::to_string(i));
    std::vector<Named> expected = things;
    std::ranges::stable_sort(expected, sooner);
    sort_stably(things, sooner);
    EXPECT(things == expected);
  }
}

}  // namespace
}  // namespace raftarium::base
