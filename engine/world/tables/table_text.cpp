#include "tables/table_text.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "tables/table.h"

namespace raftarium::tables {

namespace {

// Word processors, PDFs, Markdown and LaTeX turn plain characters into these.
struct PlainForm {
  char32_t first;
  char32_t last;
  std::string_view plain;
};
constexpr PlainForm kPlainForms[] = {
    {U'"', U'"', ""},       {U'\'', U'\'', ""},    {U'*', U'*', ""},       {U'`', U'`', ""},
    {U'\\', U'\\', ""},     {0x00A0, 0x00A0, " "}, {0x2000, 0x200A, " "},  {0x200B, 0x200F, ""},
    {0x2010, 0x2015, "-"},  {0x2018, 0x201F, ""},  {0x2028, 0x2029, "\n"}, {0x202F, 0x202F, " "},
    {0x2190, 0x2192, "="},  {0x2205, 0x2205, "-"}, {0x2212, 0x2212, "-"},  {0x2502, 0x2503, "|"},
    {0x2500, 0x253C, "--"}, {0x3000, 0x3000, " "}, {0xFEFF, 0xFEFF, ""},   {0xFF0C, 0xFF0C, ","},
    {0xFF1A, 0xFF1A, ":"},  {0xFF1B, 0xFF1B, ";"}, {U'&', U'&', "|"},      {0x2022, 0x2022, " "}};

base::Result<std::string> plain_table_text(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size();) {
    const base::Character c = base::character_at(text, at);
    if (c.bytes == 0)
      return base::Error{base::text("expected UTF-8 text, got another byte at offset ", at)};
    const auto* form =
        std::find_if(std::begin(kPlainForms), std::end(kPlainForms),
                     [&](const PlainForm& f) { return c.code >= f.first && c.code <= f.last; });
    if (c.code == U'\r') {
      plain += '\n';
    } else if (c.code >= 0xFF10 && c.code <= 0xFF19) {  // full-width digits
      plain += static_cast<char>('0' + (c.code - 0xFF10));
    } else if (text.substr(at, 3) == "```") {  // with the name of a language
      at = std::min(text.find_first_not_of("`abcdefghijklmnopqrstuvwxyz", at), text.size()) - 1;
    } else if ((c.code == U'\'' || c.code == 0x2019) && text.substr(at + c.bytes, 2) == "s ") {
      ++at;  // "S1's log"
    } else if (text.substr(at, 2) == "<-" || text.substr(at, 2) == "->" || text.substr(at, 2) == ":=") {
      plain += '=';
      ++at;
    } else {
      plain += form == std::end(kPlainForms) ? text.substr(at, c.bytes) : form->plain;
    }
    at += c.bytes;
  }
  return plain;
}

bool consists_of(std::string_view text, std::string_view characters) {
  return text.find_first_not_of(characters) == std::string_view::npos;
}

std::vector<std::string_view> cut_at_each(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(separator, at), text.size());
    parts.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return parts;
}

// Removes the marks of quotations and lists. Before a number, a dash is a hole.
std::string_view without_list_mark(std::string_view line) {
  std::string_view bare = base::trimmed(line, " ");
  if (bare.starts_with('>')) line = bare = base::trimmed(bare.substr(1), " ");
  return bare.starts_with("- ") && bare.find(": ") != std::string_view::npos && bare[2] >= 'A'
             ? bare.substr(2)
             : line;
}

// A line that is copied along with a table, and would pass for a row with a name.
bool is_beside_table(std::string_view line) {
  constexpr std::string_view kBeginnings[] = {"Figure ",  "Table ", "Question ", "Exercise ",
                                              "Problem ", "sep=",   "hline"};
  return std::any_of(
             std::begin(kBeginnings), std::end(kBeginnings),
             [&](std::string_view beginning) { return base::trimmed(line).starts_with(beginning); }) &&
         line.find(';', 5) == std::string_view::npos;
}

// Exams write both (term, index) and (index, term).
bool has_pairs_as_entries(std::string_view log) {
  std::size_t pairs = 0;
  for (std::size_t open = log.find('('); open != std::string_view::npos; open = log.find('(', open + 1)) {
    const std::size_t end = log.find_first_not_of("0123456789", open + 1);
    if (end != std::string_view::npos && end > open + 1 && log[end] == ',') ++pairs;
  }
  return pairs > 1;
}

// "1 1 2 | 1 1 | 1 3" and "S1: 1, S2: 1 3" have a log in each cell.
bool has_log_in_each_cell(const TextRow& row) {
  const auto is_log = [](const std::string& cell) {
    return cell.find(": ") != std::string::npos ||
           (consists_of(cell, "0123456789 ") && cell.find(' ') != std::string::npos);
  };
  return std::count_if(row.cells.begin(), row.cells.end(), is_log) > 1;
}

// Spreadsheets of many countries export CSV with semicolons between the cells.
bool has_semicolon_cells(const std::vector<std::string_view>& lines) {
  std::size_t with_cells = 0;
  for (const std::string_view line : lines) {
    const std::vector<std::string_view> parts = cut_at_each(base::trimmed(line, " \t;"), ';');
    if (parts.size() > 1) ++with_cells;
    for (std::size_t i = 1; i < parts.size(); ++i) {
      if (base::trimmed(parts[i]).find_first_of(" ,\t") != std::string_view::npos) return false;
    }
  }
  return with_cells > 0 && lines.size() > 1;
}

// "[1, 1], [1]" is two logs, but "[1][1][2]" is one log drawn as boxes.
std::vector<std::string_view> bracketed_logs_in(std::string_view text) {
  bool are_boxes = true;
  for (std::size_t open = text.find('['); open != std::string_view::npos && are_boxes;
       open = text.find('[', open + 1)) {
    const std::string_view inside = base::trimmed(text.substr(open + 1, text.find(']', open) - open - 1));
    are_boxes = !inside.empty() && (inside.find('=') != std::string_view::npos ||
                                    inside.find_first_of(" ,[") == std::string_view::npos);
  }
  std::vector<std::string_view> logs;
  while (!are_boxes || text.find("],") != std::string_view::npos) {
    const std::size_t close = text.find(']');
    const std::size_t open = text.find('[', close);
    if (open == std::string_view::npos) break;
    const std::size_t comma = text.find(',', close);
    const std::size_t end = comma < open ? comma : close;
    logs.push_back(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  logs.push_back(text);
  return logs;
}

TextRow cut_into_cells(std::string_view text, bool semicolons) {
  const auto has = [&](char c) { return text.find(c) != std::string_view::npos; };
  const char separator = semicolons ? ';' : has('|') ? '|' : has('\t') && !has(',') ? '\t' : ',';
  if (separator == '|') {
    text = base::trimmed(text);
    if (text.starts_with('|')) text.remove_prefix(1);
  }
  TextRow row;
  for (const std::string_view cell : cut_at_each(text, separator))
    row.cells.emplace_back(base::trimmed(cell, " \t[]{}"));
  return row;
}

}  // namespace

base::Result<std::vector<TextRow>> rows_in_text(std::string_view text) {
  if (text.size() > kMaxTextBytes)
    return base::Error{base::text("expected at most ", kMaxTextBytes, " bytes, got ", text.size())};
  const auto plain = plain_table_text(text);
  if (!plain) return plain.error();
  std::vector<std::string_view> lines = cut_at_each(*plain, '\n');
  for (std::string_view& line : lines) line = without_list_mark(line);
  std::erase_if(lines, is_beside_table);
  // Among the rows of a spreadsheet, a line of tabs is an empty log.
  const bool has_tabs = std::any_of(lines.begin(), lines.end(), [](std::string_view line) {
    return base::trimmed(line).find('\t') != std::string_view::npos;
  });
  std::erase_if(lines, [&](std::string_view line) {
    const std::string_view bare = base::trimmed(line);
    return consists_of(line, has_tabs ? " " : " \t") || (bare.size() == 1 && consists_of(bare, "[]{}"));
  });
  const bool semicolons = has_semicolon_cells(lines);
  std::vector<TextRow> rows;
  for (std::string_view line : lines) {
    const bool has_dashes = line.find("--") != std::string_view::npos ||
                            line.find("|-|") != std::string_view::npos ||
                            line.find("==") != std::string_view::npos;
    if (has_dashes && consists_of(line, "-=+|: \t") && line != "--") {
      if (rows.size() == 1) rows.back().is_underlined = true;
      continue;
    }
    if (semicolons) {
      rows.push_back(cut_into_cells(line, true));
      continue;
    }
    if (lines.size() > 1 && base::trimmed(line).ends_with(';')) line = line.substr(0, line.rfind(';'));
    for (const std::string_view part : cut_at_each(line, ';')) {
      if (has_pairs_as_entries(part)) {
        return base::Error{base::text("row ", rows.size() + 1,
                                      ": expected only the term of each entry, got pairs in parentheses")};
      }
      for (const std::string_view log : bracketed_logs_in(part)) rows.push_back(cut_into_cells(log, false));
    }
  }
  if (rows.size() != 1 || !has_log_in_each_cell(rows[0])) return rows;
  std::vector<TextRow> logs;
  for (const std::string& cell : rows[0].cells) {
    if (!cell.empty()) logs.push_back({{cell}});
  }
  return logs;
}

}  // namespace raftarium::tables
