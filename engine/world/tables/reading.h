#pragma once
// Reads a table that was typed or pasted, and accounts for all of the text: each line gives a server, is reported as
// ignored, or is refused by name. assets/docs/students/logs.md has the forms.
//
// The stages are in reader/, in this order: lines (separators), layout (orientation), header (columns), servers (which
// rows are logs), caveats (words that change the meaning), entries (pairs, commands, holes) and discards (the rule for
// all ignored text). They read single rows with cells and label. If the header names state such as votedFor,
// state_columns sorts the cells, and nothing is guessed about layout or header.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "tables/table.h"

namespace raftarium::tables {

// A line of the text, or a piece of one.
struct TextPart {
  std::size_t line = 0;             // from 1
  std::string text{};               // printable, and cut if it is long
  std::string why{};                // why it is ignored: "the header"; empty for a server
  std::optional<std::size_t> id{};  // for Corrections; nullopt if it cannot be a server
};
inline constexpr const char* kMarkup = "a border or markup";  // a TextPart::why

struct Reading {
  Table table{};
  std::vector<TextPart> servers{};         // by row; empty for a link
  std::vector<TextPart> ignored{};         // by line
  std::vector<std::string> assumptions{};  // a sentence for each choice between two readings
};

// By TextPart::id: whether that part is a server, whatever the reader would decide.
using Corrections = std::map<std::size_t, bool>;

// The error names the line, what was expected and what was found.
base::Result<Reading> reading_of(std::string_view text, const Corrections& corrections = {});
// Whether the text is meant as a table of several logs. It may still have mistakes.
bool resembles_table(std::string_view text);
// `line 4, "Page 4": unlike the servers' rows`
std::string describe(const TextPart& part);

}  // namespace raftarium::tables
