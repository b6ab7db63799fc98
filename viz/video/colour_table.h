#pragma once
// ColourTable: chooses the 255 colours of a GIF. One table serves the whole video, so that nothing flickers and only
// what moves is stored. Large areas keep their exact colour.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "viz/drawing/theme.h"

namespace raftarium::viz {

class ColourTable {
 public:
  static constexpr std::size_t kMost = 255;  // the last of GIF's 256 means "unchanged"

  // Counts `times` pixels of this colour.
  void count(Rgb colour, std::uint32_t times);
  // Chooses from what was counted. REQUIRES: something was.
  void choose();
  const std::vector<Rgb>& colours() const { return colours_; }
  // The position of the nearest colour. REQUIRES: choose() was called.
  std::uint8_t index_of(Rgb colour);

 private:
  // Colours that agree in the upper six bits of each part.
  struct Cell {
    std::uint64_t count = 0;
    Rgb colour = 0;         // the one that most of its pixels have, if there is one
    std::int64_t lead = 0;  // of that colour, as in Boyer and Moore's majority vote
    int index = -1;         // in colours_, once it was asked for
  };
  Cell& cell_of(Rgb colour);

  std::vector<Cell> cells_ = std::vector<Cell>(std::size_t{1} << 18U);
  std::vector<Rgb> colours_;
};

}  // namespace raftarium::viz
