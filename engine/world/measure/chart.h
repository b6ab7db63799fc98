#pragma once
// Chart: where the dots of an experiment are. It has no pixels, so the screen, the SVG and the terminal's histogram all
// draw the same chart.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "measure/answer.h"

namespace raftarium::measure {

// Places along the axis go from 0 to kAxisEnd. Larger values are drawn at its end, and unfinished runs beyond it.
inline constexpr int kAxisEnd = 10'000;
inline constexpr int kUnfinishedPlace = 10'900;
inline constexpr int kRowEdge = 1000;  // a dot is at most this far above or below the middle of its row
inline constexpr std::uint64_t kMaxDots = 2000;  // of each row: its first runs

// 0xRRGGBB by CauseInfo::tone, for light and for dark backgrounds. Neighbours differ in lightness too.
inline constexpr std::array<std::uint32_t, kTones> kLightTones{0x1769C2, 0xE08600, 0xA855C7,
                                                               0x12A07A, 0x6B7686, 0xC4352B};
inline constexpr std::array<std::uint32_t, kTones> kDarkTones{0x5AA2F0, 0xF2A93B, 0xC88BF0,
                                                              0x2FC7A0, 0x9AA7B6, 0xF0645A};

struct Axis {
  struct Tick {
    int place = 0;
    std::string label;
  };
  std::int64_t from = 0;
  std::int64_t to = 1;
  bool is_logarithmic = false;  // if the medians of the rows are far apart
  std::vector<Tick> ticks{};    // the last label ends in + if there are larger values

  int place_of(std::int64_t value) const;
};

struct Dot {
  int x = 0;
  int y = 0;  // spreads the dots: a row is as thick as its runs are dense
  Cause cause = Cause::Unfinished;
};

struct Chart {
  Axis axis{};
  std::vector<std::vector<Dot>> dots{};       // by row and run
  std::vector<std::optional<int>> medians{};  // by row
  std::vector<Cause> causes{};                // that occur, with Cause::Unfinished last

  int last_place() const {
    return !causes.empty() && causes.back() == Cause::Unfinished ? kUnfinishedPlace : kAxisEnd;
  }
};

// REQUIRES: the question has this metric.
Chart chart_of(const Plan& plan, const Results& results, const std::vector<RowSummary>& summaries,
               std::size_t metric);

// A picture with the sentence about `main_row`, the chart and its figures. For `tolerance`, the list of losses.
std::string to_svg(const Plan& plan, const Results& results, std::size_t metric, std::size_t main_row);

}  // namespace raftarium::measure
