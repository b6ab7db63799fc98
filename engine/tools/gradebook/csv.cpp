#include "gradebook/csv.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/strings.h"
#include "formats/csv.h"
#include "json/decoding.h"
#include "json/given_text.h"

namespace raftarium::gradebook {

namespace {

constexpr std::size_t kMostBytes = 16U << 20U;

constexpr std::size_t kMaxCells = 2'000'000;

// The first word that no Western European language has, if the bytes are Windows-1252: it has no plain letter, three
// accents in a row, or a symbol or an opening quote between its letters. Other code pages give such words.
// Returns npos if there is none.
std::size_t implausible_word(std::string_view bytes) {
  constexpr std::string_view kOtherLetters = "\x8a\x8c\x8e\x9a\x9c\x9e\x9f";
  constexpr std::string_view kPunctuation =
      "\x84\x85\x91\x92\x93\x94\x96\x97\xa0\xaa\xab\xb0\xb4\xb7\xba\xbb";
  const auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_high = [&](char c) {
    return static_cast<unsigned char>(c) >= 0x80 && !kPunctuation.contains(c);
  };
  const auto is_symbol = [&](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return is_high(c) && !kOtherLetters.contains(c) && (byte < 0xc0 || byte == 0xd7 || byte == 0xf7);
  };
  for (std::size_t begin = 0, end = 0; begin < bytes.size(); begin = ++end) {
    std::size_t in_a_row = 0;
    for (; end < bytes.size() && (is_plain(bytes[end]) || is_high(bytes[end])); ++end) {
      in_a_row = is_high(bytes[end]) ? in_a_row + 1 : 0;
      if (in_a_row == 3) return begin;
    }
    const std::string_view word = bytes.substr(begin, end - begin);
    if (!word.empty() && end + 1 < bytes.size() && bytes[end] == '\x93' && is_plain(bytes[end + 1]))
      return begin;
    if (word.size() > 1 && (in_a_row == word.size() || std::ranges::any_of(word, is_symbol))) return begin;
  }
  return bytes.npos;
}

bool is_blank(const std::string& cell) { return cell.find_first_not_of(" \t") == std::string::npos; }

// Removes the Markdown fences around a table. Returns false if rows follow the closing one: they may or may not belong
// to the table.
bool erase_fences(std::vector<Row>& rows) {
  const auto is_fence = [](const Row& row) {
    const std::string_view first = base::trimmed(row.front());
    return (first.starts_with("```") || first.starts_with("~~~")) &&
           std::all_of(row.begin() + 1, row.end(), is_blank);
  };
  const bool ends_with_fence = !rows.empty() && is_fence(rows.back());
  const std::size_t fences = std::erase_if(rows, is_fence);
  return fences <= (ends_with_fence ? 2U : 1U);
}

}  // namespace

std::optional<std::string> from_windows_1252(std::string_view bytes) {
  // The bytes 0x80 to 0x9f. All others are their own code points.
  constexpr std::u16string_view kSpecial = u"€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ";
  static_assert(kSpecial.size() == 0x20);
  if (json::encoding_of(bytes).has_mark || bytes.contains('\0') ||
      json::decode(bytes, {}).bytes == bytes.size())
    return std::nullopt;
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    base::append_utf8(text,
                      byte >= 0x80 && byte < 0xa0 ? char32_t{kSpecial[byte - 0x80U]} : char32_t{byte});
  }
  return text;
}

base::Result<Table> read_table(const std::string& file, std::string_view bytes) {
  if (bytes.starts_with("PK\3\4") || bytes.starts_with("\xd0\xcf\x11\xe0"))
    return base::Error{file + ": expected a CSV file, got a workbook or an archive; save the table as CSV"};
  const auto converted = from_windows_1252(bytes);
  if (const std::size_t at = converted ? implausible_word(bytes) : bytes.npos; at != bytes.npos) {
    const std::string_view before = bytes.substr(0, at);
    return base::Error{
        file + ":" + std::to_string(1 + std::ranges::count(before, '\n')) +
        ": expected UTF-8, got a code page in which names would be garbled; save the table as "
        "CSV UTF-8"};
  }
  const auto given = json::GivenText::whole(file, converted ? *converted : bytes, kMostBytes);
  if (!given) return given.error();
  const std::string& text = given->text();
  const bool names_separator = text.size() > 5 && text.starts_with("sep=");  // a first line for Excel
  const char separator = names_separator ? text[4] : formats::guess_csv_separator(text);
  const base::Error too_large{file + ": expected at most " + std::to_string(kMaxCells) + " cells"};
  const std::size_t begin = names_separator ? 5 : 0;
  formats::CsvReader reader(std::string_view(text).substr(begin), separator,
                            formats::CsvReader::Rows::Many);
  std::size_t cells = 0;
  std::vector<Row> rows(1);
  while (std::optional<formats::CsvCell> cell = reader.next()) {
    if (cells++ > kMaxCells) return too_large;
    if (cell->unclosed_quote) {
      return base::Error{file + ":" + describe(given->place(begin + *cell->unclosed_quote)) +
                         ": expected a quotation mark at the end of this cell, got the end of the file"};
    }
    rows.back().push_back(std::move(cell->text));
    if (cell->ends_row) rows.emplace_back();
  }
  std::erase_if(rows, [](const Row& row) { return std::ranges::all_of(row, is_blank); });
  if (!erase_fences(rows))
    return base::Error{
        file + ": expected only a table, got text after its closing Markdown fence; remove that text"};
  if (rows.empty()) return base::Error{file + ": expected a table with a header, got nothing"};
  // A title may be shorter than the rows below it.
  std::size_t width = rows.front().size();
  for (const Row& row : rows) {
    for (std::size_t i = width; i < row.size(); ++i) width = row[i].empty() ? width : i + 1;
  }
  if (rows.size() > kMaxCells / width) return too_large;
  for (Row& row : rows) row.resize(width);
  // With the mark, Excel shows the accents that it wrote itself.
  return Table{std::move(rows.front()),
               {rows.begin() + 1, rows.end()},
               separator,
               json::encoding_of(bytes).has_mark || converted.has_value(),
               converted.has_value()};
}

void Table::erase_columns(std::size_t first, std::size_t count) {
  const auto erase = [&](Row& row) {
    const auto begin = row.begin() + static_cast<std::ptrdiff_t>(first);
    row.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
  };
  erase(header);
  for (Row& row : rows) erase(row);
}

std::string to_csv(const Table& table) {
  std::string text(table.has_mark ? base::kByteOrderMark : std::string_view());
  const auto add = [&](const Row& row) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      if (i > 0) text += table.separator;
      text += base::csv_cell(row[i], table.separator, table.quotes_all);
    }
    text += "\r\n";
  };
  add(table.header);
  for (const Row& row : table.rows) add(row);
  return text;
}

}  // namespace raftarium::gradebook
