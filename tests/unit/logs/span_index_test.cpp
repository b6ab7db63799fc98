// SpanIndex against a search through the whole list.

#include "logs/why/span_index.h"

#include "base/prng.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

TEST_CASE("the index finds the spans that touch a time, also after they were added or changed") {
  struct Span {
    logs::TimeUs from_us;
    logs::TimeUs until_us;
  };
  base::Prng prng(1);
  const auto draw = [&] {
    const auto from_us = static_cast<logs::TimeUs>(prng.below(1000));
    return Span{from_us, from_us + static_cast<logs::TimeUs>(prng.below(50))};
  };
  std::vector<Span> spans;
  logs::SpanIndex index;
  EXPECT(index.positions(0, 1000).empty());
  for (int round = 0; round < 300; ++round) {
    index.add(spans.emplace_back(draw()));
    const auto changed = static_cast<std::size_t>(prng.below(spans.size()));
    index.update(changed, spans[changed] = draw());
    const Span wanted = draw();
    std::vector<std::size_t> expected;
    for (std::size_t i = 0; i < spans.size(); ++i) {
      if (spans[i].from_us <= wanted.until_us && spans[i].until_us >= wanted.from_us) expected.push_back(i);
    }
    EXPECT((index.positions(wanted.from_us, wanted.until_us) == expected));
  }
}
