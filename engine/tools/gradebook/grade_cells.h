#pragma once
// Reads the cells of a grade column, and decides whether a new grade may replace the one that is there.

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::gradebook {

// The first number in a text, in hundredths: "up to 2,5 Score" is 250. Spreadsheets also write "1E+01", "1,000.00" and
// ".5". Returns 0 if there is none, or if it is too large.
std::uint64_t hundredths_in(std::string_view text);

// What writing a new grade would do to a cell.
enum class CellChange : std::uint8_t {
  Fills,  // the cell is empty, or has an LMS's placeholder
  None,
  Raises,
  Lowers,   // or may lower: the cell is not a plain number, such as "B+" or "85 %"
  Excused,  // the student must not get a grade
};
CellChange change_of(const std::string& cell, std::uint64_t hundredths);

}  // namespace raftarium::gradebook
