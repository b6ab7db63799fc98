#include "viz/video/colour_table.h"

#include <algorithm>
#include <cmath>

namespace raftarium::viz {
namespace {

// Squared, and weighted as the eye does.
int colour_distance(Rgb a, Rgb b) {
  const auto apart = [&](unsigned shift) {
    const int by = static_cast<int>((a >> shift) & 0xFFU) - static_cast<int>((b >> shift) & 0xFFU);
    return by * by;
  };
  return 2 * apart(16) + 4 * apart(8) + apart(0);
}

}  // namespace

ColourTable::Cell& ColourTable::cell_of(Rgb colour) {
  return cells_[((colour >> 6U) & 0x3F000U) | ((colour >> 4U) & 0xFC0U) | ((colour >> 2U) & 0x3FU)];
}

void ColourTable::count(Rgb colour, std::uint32_t times) {
  Cell& cell = cell_of(colour);
  cell.count += times;
  cell.lead += cell.colour == colour ? std::int64_t{times} : -std::int64_t{times};
  if (cell.lead >= 0) return;
  cell.colour = colour;
  cell.lead = -cell.lead;
}

// Each choice is the colour that is missed most: one that is frequent, and far from those chosen so far.
void ColourTable::choose() {
  struct Wanted {
    Rgb colour;
    double weight;
    int distance = 1 << 20;
  };
  std::vector<Wanted> wanted;
  for (const Cell& cell : cells_) {
    if (cell.count > 0) wanted.push_back({cell.colour, std::pow(static_cast<double>(cell.count), 0.7)});
  }
  while (colours_.size() < std::min(kMost, wanted.size())) {
    const auto missed = std::ranges::max_element(

        wanted,
        [](const Wanted& a, const Wanted& b) { return a.weight * a.distance < b.weight * b.distance; });
    colours_.push_back(missed->colour);
    for (Wanted& one : wanted)
      one.distance = std::min(one.distance, colour_distance(one.colour, colours_.back()));
  }
}

std::uint8_t ColourTable::index_of(Rgb colour) {
  Cell& cell = cell_of(colour);
  if (cell.index < 0) {
    const Rgb meant = cell.count > 0 ? cell.colour : colour;
    const auto nearest = std::ranges::min_element(
        colours_, [&](Rgb a, Rgb b) { return colour_distance(a, meant) < colour_distance(b, meant); });
    cell.index = static_cast<int>(nearest - colours_.begin());
  }
  return static_cast<std::uint8_t>(cell.index);
}

}  // namespace raftarium::viz
