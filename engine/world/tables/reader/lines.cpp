#include "tables/reader/lines.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/cells.h"
#include "tables/reader/markup.h"
#include "tables/reader/signs.h"
#include "tables/reader/state_columns.h"
#include "tables/reader/words.h"

namespace raftarium::tables::reader {

namespace {

constexpr std::string_view kCellSeparators = ";|\t,";  // the first that a row has counts
constexpr std::size_t kMaxTextRows = 1000;    // enough for the largest table with a cell on each line
constexpr std::size_t kMaxOpenBrackets = 16;  // bounds the recursion, and the searches for closing brackets

// Counts across lines, because later stages join lines.
base::Status check_brackets(const std::vector<TextRow>& lines) {
  for (std::size_t kind = 0; kind < kOpeningBrackets.size(); ++kind) {
    std::size_t depth = 0;
    for (const TextRow& line : lines) {
      for (const char c : line.plain) {
        if (c == kClosingBrackets[kind] && depth > 0) --depth;
        if (c != kOpeningBrackets[kind] || ++depth <= kMaxOpenBrackets) continue;
        return base::Error{base::text("line ", line.line, ": expected at most ", kMaxOpenBrackets,
                                      " open brackets, got more")};
      }
    }
  }
  return {};
}

bool is_border(std::string_view line) {
  const std::string_view bare = base::trimmed(line);
  const auto has = [&](const char* part) { return bare.contains(part); };
  return consists_of(bare, "-=+|:_~ \t") && bare != "--" &&
         (has("--") || has("|-") || has("+-") || has(":-") || has("==") || has("___") || has("~~~"));
}

std::vector<TextRow> plain_lines(std::string_view text, Sheet& sheet) {
  std::vector<TextRow> lines;
  for (std::size_t at = 0, number = 1; at < text.size(); ++number) {
    const std::size_t end = std::min(text.find_first_of("\r\n", at), text.size());
    const std::string_view source = base::without_byte_order_mark(text.substr(at, end - at));
    at = end + (text.substr(end, 2) == "\r\n" ? 2 : 1);
    Texts emphasis;
    const std::string plain = without_markup(source, emphasis);
    const std::string shown = emphasis.empty() ? "" : excerpt(source);
    for (const std::string& command : emphasis) sheet.signs.push_back({number, command, shown});
    const std::size_t before = lines.size();
    for (std::size_t from = 0; from < plain.size();) {
      const std::string part = plain.substr(from, plain.find('\n', from) - from);
      from += part.size() + 1;
      if (!consists_of(part, " ") && !is_border(part))
        lines.push_back({number, part.size() == plain.size() ? std::string(source) : part, part});
    }
    // In LaTeX, a separator at the start follows an empty cell. It is not a border.
    if (lines.size() > before && base::trimmed(source).starts_with('&') &&
        base::trimmed(plain).starts_with('|'))
      lines[before].plain.insert(0, 1, '|');
    if (lines.size() > before || base::trimmed(source).empty()) continue;
    sheet.ignore(number, source, kMarkup);
    if (!lines.empty()) lines.back().is_underlined = true;
  }
  // Among the rows of a spreadsheet, a line of tabs is an empty log.
  if (std::ranges::none_of(lines,
                           [](const TextRow& line) { return has_any(base::trimmed(line.plain), "\t"); }))
    std::erase_if(lines, [](const TextRow& line) { return base::trimmed(line.plain).empty(); });
  return lines;
}

// Blanks the "//" or "#" of a table in a source comment.
void remove_comment_marks(std::vector<TextRow>& lines) {
  const auto mark_of = [](const TextRow& line) {
    const std::string_view text = base::trimmed(line.plain);
    return std::string(text.substr(0, text.find_first_not_of("/!#")));
  };
  Texts marks;
  for (const TextRow& line : lines) {
    if (has_any(line.plain, kDigits)) marks.push_back(mark_of(line));
  }
  if (marks.size() < 2 || !is_among(" # // /// //! ", marks[0]) ||
      std::ranges::count(marks, marks[0]) != std::ssize(marks))
    return;
  for (TextRow& line : lines) {
    if (mark_of(line) != marks[0]) continue;
    line.plain.replace(line.plain.find(marks[0]), marks[0].size(), marks[0].size(), ' ');
  }
}

// Blanks the marks of quotations, lists and headings, and time stamps. A single dash before a number is a hole.
void remove_line_marks(std::vector<TextRow>& lines, Sheet& sheet) {
  std::size_t dashes = 0;
  std::size_t quoted = 0;
  std::size_t numbers = 0;
  for (const TextRow& line : lines) {
    dashes += base::trimmed(line.plain).starts_with("- ") ? 1 : 0;
    quoted += base::trimmed(line.plain).starts_with('>') ? 1 : 0;
    numbers += Tokens(line.plain)[0].is_term() ? 1 : 0;
  }
  for (TextRow& line : lines) {
    const std::vector<std::string> words = base::words_in(line.plain);
    for (std::size_t at = 0; at + 1 < words.size() && at < 3; ++at) {
      const std::string& word = words[at];
      const char next = words[at + 1][0];
      const bool is_bullet = (word == "-" || word == "+") &&
                             ((dashes > 1 && numbers == 0) || Tokens(words[at + 1])[0].is_name());
      const bool is_heading = consists_of(word, "#") && is_letter(next) && words.size() <= 3;
      const bool is_stamp =
          is_time_stamp(word) ||
          (is_letter(next) && (word == "[INFO]" || word == "[DEBUG]" || word == "INFO" || word == "DEBUG"));
      const bool is_quoted = word == ">" && (quoted > 1 || !is_digit(next));
      if (!is_bullet && !is_heading && !is_quoted && !is_stamp) break;
      const std::size_t offset = line.plain.find(word);
      if (line.plain[offset + word.size()] != ' ') break;
      if (is_stamp) sheet.ignore(line.line, word, "a time stamp or level", Discard::Place::Remark);
      if (!is_stamp && Tokens(words[at + 1])[0].is_term())
        sheet.signs.push_back({line.line, word, excerpt(line.source)});
      line.plain.replace(offset, word.size(), word.size(), ' ');
    }
  }
}

// A quote that is alone in its cell is a ditto mark.
bool ends_in_quoted_cell(const std::string& line) {
  const std::size_t quote = line.rfind('"');
  return std::ranges::count(line, '"') % 2 == 1 && quote > 0 &&
         has_any(line.substr(quote - 1, 1), ",;\t") &&
         (is_letter(line[quote + 1]) || is_digit(line[quote + 1]));
}

// pandas numbers its rows from 0, to the left of the header, and aligns the names on the right. Blanks those numbers.
void remove_unheaded_row_numbers(std::vector<TextRow>& lines, Sheet& sheet) {
  for (std::size_t top = 0; top + 1 < lines.size(); ++top) {
    const Token heading = Tokens(lines[top].plain)[0];
    for (std::size_t at = top + 1; heading.meaning == Meaning::Server && at < lines.size(); ++at) {
      const Tokens row(lines[at].plain);
      if (number_in(row[0].text) != at - top - 1 || row[0].end >= heading.begin ||
          row[1].end != heading.end)
        break;
      lines[at].plain.replace(0, row[0].end, row[0].end, ' ');
      sheet.assume("The first column only numbers the rows.");
    }
  }
}

// Makes one line of a list or a quoted cell that is printed over several.
std::vector<TextRow> with_lists_joined(const std::vector<TextRow>& lines) {
  std::vector<TextRow> result;
  std::ptrdiff_t depth = 0;
  bool is_quoted = false;
  for (const TextRow& line : lines) {
    if (depth > 0 || is_quoted) {
      result.back().plain += base::text(' ', base::trimmed(line.plain));
      result.back().source += ' ' + line.source;
    } else {
      result.push_back(line);
    }
    for (const char c : line.plain)
      depth += c == '[' || c == '{' ? 1 : (c == ']' || c == '}') && depth > 0 ? -1 : 0;
    is_quoted = has_any(line.plain, "\"") ? ends_in_quoted_cell(result.back().plain) : is_quoted;
  }
  return depth == 0 && !is_quoted ? result : lines;
}

bool has_two_numbers(const std::string& text) {
  const Tokens tokens(text);
  return std::ranges::adjacent_find(tokens, [](const Token& a, const Token& b) {
           return a.is_term() && b.is_term();
         }) != tokens.end();
}

// Spreadsheets of many countries put semicolons between the cells. Otherwise they separate servers.
bool has_semicolon_cells(const std::vector<TextRow>& lines) {
  bool has_cells = false;
  for (const TextRow& line : lines) {
    const std::vector<std::string> parts = cut_at(base::trimmed(line.plain, " \t;"), ';');
    if (parts.size() < 2 || std::none_of(parts.begin() + 1, parts.end(),
                                         [](const auto& part) { return has_any(part, kDigits); }))
      continue;
    const Tokens second(parts[1]);
    const Tokens first(parts[0]);
    const bool are_lists = has_two_numbers(parts[0]) || (first[0].is_group() && first[1].is_group()) ||
                           (first[0].bracket == '[' && second[0].bracket == '[') ||
                           (&line == lines.data() && first[0].is_term() && has_two_numbers(parts[1]));
    const bool has_second_name = second[0].is_name() && second[0].meaning == Meaning::None &&
                                 second[1].is_mark() && first[1].is_mark();
    if (are_lists || has_second_name) return false;
    has_cells = true;
  }
  return has_cells && lines.size() > 1;
}

// "S1: 1 1 S2: 1": a log begins at each name that is built like the first.
std::vector<std::string> cut_at_names(const Tokens& tokens) {
  const auto begins_log = [&](std::size_t at) {
    const Token& token = tokens[at];
    if (token.is_number()) return tokens[at + 1].is_colon() && tokens[at + 2].bracket == '[';
    if (!token.is_name() || token.is_glued || tokens[at - 1].is_mark()) return false;
    if (token.meaning == Meaning::Server) return at == 0 || token.text == tokens[0].text;
    if (at > 0 && tokens[at - 1].is_name()) return false;
    if (token.meaning != Meaning::None && token.meaning != Meaning::Role) return false;
    return tokens[at + 1].is_colon() || (tokens[at + 1].is_equals() && tokens[at + 2].is_group()) ||
           (is_digit(token.text.back()) && stem_of(token.text) == stem_of(tokens[0].text));
  };
  std::vector<std::string> logs;
  for (std::size_t at = 1, first = 0; at <= tokens.size() && begins_log(0); ++at) {
    if (at == tokens.size() || begins_log(at))
      logs.emplace_back(base::trimmed(tokens.text(std::exchange(first, at), at), " /"));
  }
  return logs;
}

// Among other lines with numbers, a line is cut only if each part is a numbered name with a log. In a row of cells,
// such as "S2,3,S1,1,1", a second name is more likely a vote.
Texts series_in_line(const std::string& line) {
  const Tokens all(line);
  if (all.size() > 1 && has_any(line.substr(all[0].end, all[1].begin - all[0].end), kCellSeparators))
    return {};
  Texts logs = cut_at_names(all);
  const auto is_log = [](const std::string& log) {
    const Tokens tokens(log);
    const Token& first = tokens[tokens[1].is_mark() ? 2 : 1];
    return has_any(tokens[0].text, kDigits) && (first.is_term() || first.bracket == '[');
  };
  return std::ranges::all_of(logs, is_log) ? logs : Texts();
}

// The logs of a line that holds the whole table without semicolons. Fewer than two if it is a single log.
// NOLINTNEXTLINE(misc-no-recursion): bounded by kMaxOpenBrackets.
std::vector<std::string> logs_in_line(const std::string& line, bool is_nested, Sheet& sheet) {
  const Tokens tokens(line);
  const bool is_assigned = tokens.size() == 3 && tokens[1].is_mark() && !has_any(tokens[0].text, kDigits);
  const Token& outer = tokens[is_assigned ? 2 : 0];
  if ((tokens.size() == 1 || is_assigned) && outer.is_group() && has_any(outer.text, "[{;"))
    return has_any(outer.text, ";") ? cut_at(outer.text, ';') : logs_in_line(outer.text, true, sheet);
  std::vector<std::string> logs;
  // "[1, 1], [1]" is two logs, but "[1][1][2]" is one log drawn as boxes.
  bool are_boxes = !is_nested && !has_any(line, ",");
  bool are_pairs = true;
  for (const Token& token : tokens) {
    if (!token.is_group() || token.bracket == '(' || token.bracket == '<' ||
        !(consists_of(token.text, "0123456789Tt_?, ") || has_any(token.text, "[{(")))
      break;
    logs.push_back(token.bracket == '{' ? token.text : '[' + token.text + ']');
    are_boxes = are_boxes && Tokens(token.text).size() == 1;
    are_pairs = are_pairs && Tokens(token.text).size() == 2;
  }
  if (logs.size() == tokens.size() && logs.size() > 1 && !are_boxes) {
    if (are_pairs) sheet.assume("Each pair in brackets is a server's log, not an entry with its index.");
    return logs;
  }
  if (logs = cut_at_names(tokens); logs.size() > 1) return logs;
  for (const char separator : {'|', '/', ',', '\t'}) {
    logs = cut_at(base::trimmed(line, " \t|,"), separator);
    const auto is_log = [](const std::string& log) { return consists_of(log, "0123456789Tt_-?@, "); };
    if (logs.size() > 1 && std::ranges::all_of(logs, is_log) &&
        std::ranges::any_of(logs, has_two_numbers) && (separator != '/' || line.contains(" / ")))
      return logs;
  }
  return {};
}

void cut_into_cells(TextRow& row, std::string_view separators) {
  row.cells = {row.plain};
  for (const char separator : separators) {
    std::string_view text = separator == '\t' ? std::string_view(row.plain) : base::trimmed(row.plain);
    if (separator == '|' && text.starts_with('|')) text.remove_prefix(1);
    row.cells = cut_at(text, separator);
    if (row.cells.size() == 1) continue;
    row.separator = separator;
    break;
  }
  for (std::string& cell : row.cells) {
    if (cell.starts_with("=\"")) cell.erase(0, 1);  // a spreadsheet's way to keep text
    std::erase(cell, '"');
    cell = std::string(base::trimmed(cell));
    const std::size_t comma = cell.find(',');
    if (comma != std::string::npos && number_in(cell.substr(0, comma) + '.' + cell.substr(comma + 1)))
      cell.resize(comma);
  }
  while (row.cells.size() > 1 && row.cells.back().empty()) row.cells.pop_back();
}

// A header with columns of state, and its position. It must stand above all logs.
std::optional<std::pair<std::size_t, TextRow>> find_state_header(const std::vector<TextRow>& lines) {
  for (std::size_t at = 0; at + 1 < lines.size(); ++at) {
    TextRow row = lines[at];
    cut_into_cells(row, kCellSeparators);
    if (is_state_header(row)) return std::pair(at, row);
    const ParsedRow parsed = parse_row(row, {});
    if (parsed.is_log() && !parsed.is_prose() && parsed.entries.size() > 1 &&
        (!parsed.label.exists() || !parsed.label.series.empty() || parsed.entries[0].term == 1U))
      break;
  }
  return std::nullopt;
}

// Below "Server - term - log", a dash separates cells and is not a hole. Replaces such a separator with bars.
base::Status replace_rare_separator(std::vector<TextRow>& lines, std::string_view separator) {
  std::size_t width = 0;
  for (TextRow& line : lines) {
    TextRow row = line;
    for (std::size_t at = row.plain.find(separator, row.plain.find_first_not_of(' '));
         at != std::string::npos; at = row.plain.find(separator, at + separator.size()))
      row.plain[at + separator.size() / 2] = '|';
    if (row.plain == line.plain || has_any(line.plain, "|")) continue;
    cut_into_cells(row, "|");
    // "Log: index:term" is a legend, and "leader: 2:id" a log.
    const bool is_other =
        separator.size() == 1 && (meaning_of(row.cells[0]) == Meaning::Log || has_any(line.plain, kDigits));
    if (width == 0 && row.cells.size() > 2 && !is_other && is_state_header(row)) width = row.cells.size();
    if (width == 0) continue;
    if (row.cells.size() != width)
      return base::Error{
          base::text("line ", line.line, ": expected a cell under each heading, or - for an empty one")};
    line.plain = row.plain;
  }
  return {};
}

// "const logs: Logs = {S1: [1], S2: [1]};" becomes "logs = {S1: [1], S2: [1]}". In such a statement, the semicolon does
// not begin an empty log. Any other line stays as it is.
std::string without_statement_syntax(const std::string& line) {
  const std::string_view bare = base::trimmed(line, " \t;");
  const std::size_t equals = bare.find('=');
  const bool is_assigned = equals < bare.find('{') && !has_any(bare.substr(0, equals), kDigits);
  const std::string_view value = base::trimmed(bare.substr(is_assigned ? equals + 1 : 0));
  const Tokens tokens(value);
  if (tokens.size() != 1 || !tokens[0].is_group() || !has_any(tokens[0].text, "[{")) return line;
  if (!is_assigned)
    return value.starts_with('{') && line.find(';') > line.find('{') ? std::string(value) : line;
  const Texts words = base::words_in(bare.substr(0, std::min(equals, bare.find(':'))));
  const bool is_declared = words.size() > 1 && is_among(" const let var val auto export ", words.front());
  if (!is_declared && (words.size() != 1 || bare.find(':') < equals || has_any(words[0], ";"))) return line;
  return base::text(words.back(), " = ", value);
}

// Makes a row of each log: a line may have several.
void add_rows(const std::vector<TextRow>& lines, Sheet& sheet) {
  const bool semicolons = has_semicolon_cells(lines);
  const auto with_digits =
      std::ranges::count_if(lines, [](const TextRow& line) { return has_any(line.plain, kDigits); });
  for (const TextRow& line : lines) {
    std::vector<std::string> parts;
    if (!semicolons) {
      std::string unquoted = line.plain;
      std::erase(unquoted, '"');
      // A single log in such a statement is not cut, and keeps its row.
      if (const std::string bare = without_statement_syntax(unquoted);
          with_digits <= 1 && bare != unquoted && logs_in_line(bare, false, sheet).size() > 1)
        unquoted = bare;
      parts = cut_at(unquoted, ';');
      if (parts.size() == 1)
        parts = with_digits <= 1 ? logs_in_line(unquoted, false, sheet) : series_in_line(unquoted);
      if (parts.size() == 1) parts.clear();
      if (!sheet.is_one_line && !parts.empty() && parts.back().empty()) parts.pop_back();
    }
    if (parts.empty()) sheet.rows.push_back(line);
    for (const std::string& part : parts) sheet.rows.push_back({line.line, part, part});
  }
  for (TextRow& row : sheet.rows) cut_into_cells(row, kCellSeparators.substr(semicolons ? 0 : 1));
}

}  // namespace

bool TextRow::is_blank() const { return joined(cells, "").empty(); }

void Sheet::ignore(std::size_t line, std::string_view text, const char* why, Discard::Place place) {
  discards.push_back({line, std::string(text), place});
  report.ignored.push_back({line, excerpt(text), why});
}

void Sheet::ignore_column(std::size_t first, std::size_t column, const std::string& heading,
                          const char* why, bool follows_log) {
  ignore(rows[first - 1].line, heading.empty() ? base::text("column ", column + 1) : heading, why,
         Discard::Place::Header);
  for (std::size_t at = first; at < rows.size(); ++at) {
    if (column >= rows[at].cells.size() || rows[at].cells[column] == heading) continue;
    const std::string& cell = rows[at].cells[column];
    discards.push_back({rows[at].line, joined({heading, cell}, " "), Discard::Place::Remark});
    ignored_cells.push_back({rows[at].line, heading, cell, follows_log});
  }
}

void Sheet::assume(const std::string& sentence) {
  if (!std::ranges::contains(report.assumptions, sentence)) report.assumptions.push_back(sentence);
}

std::string Sheet::place(std::size_t row) const {
  if (is_one_line) return base::text("row ", row + 1);
  return base::text("line ", rows[row].line, " (\"", excerpt(rows[row].source), "\")");
}

std::string excerpt(std::string_view text) {
  constexpr std::size_t kMaxBytes = 60;
  const std::string words = joined(base::words_in(text), " ");
  return base::printable(base::beginning(words, kMaxBytes)) + (words.size() > kMaxBytes ? "…" : "");
}

std::string expected(const std::string& what, std::string_view got) {
  return "expected " + what + ", got \"" + excerpt(got) + '"';
}

base::Result<Sheet> sheet_of(std::string_view text) {
  if (text.size() > kMaxTextBytes)
    return base::Error{base::text("expected at most ", kMaxTextBytes, " bytes, got ", text.size())};
  for (std::size_t at = 0; at < text.size(); at += base::character_at(text, at).bytes) {
    if (base::character_at(text, at).bytes == 0)
      return base::Error{base::text("expected UTF-8 text, got another byte at offset ", at)};
  }
  Sheet sheet;
  std::vector<TextRow> lines = with_lists_joined(plain_lines(text, sheet));
  if (auto status = check_brackets(lines); !status) return status.error();
  remove_decoration(lines, sheet);
  remove_comment_marks(lines);
  std::erase_if(lines, [&](const TextRow& line) {
    const bool is_markup = consists_of(line.plain, " ") || is_border(line.plain);
    if (is_markup) sheet.ignore(line.line, line.source, kMarkup);
    return is_markup;
  });
  remove_unheaded_row_numbers(lines, sheet);
  for (const std::string_view separator : {" - ", " / ", "/", ":"}) {
    if (auto status = replace_rare_separator(lines, separator); !status) return status.error();
  }
  // Under "votedFor", a dash at the start of a line is a cell, not a bullet.
  auto header = find_state_header(lines);
  if (!header || !(is_letter(header->second.cells[0][0]) || is_digit(header->second.cells[0][0])) ||
      Tokens(header->second.plain)[0].meaning == Meaning::Server) {
    remove_line_marks(lines, sheet);
    header = find_state_header(lines);
  }
  sheet.is_one_line = lines.size() == 1;
  if (header) {
    sheet.state_header = header->first;
    const char separator = header->second.separator;
    for (TextRow& line : lines) cut_into_cells(line, std::string(separator == ' ' ? 0 : 1, separator));
    sheet.rows = std::move(lines);
  } else {
    add_rows(lines, sheet);
  }
  if (sheet.rows.size() > kMaxTextRows)
    return base::Error{base::text("expected at most ", kMaxTextRows, " rows, got ", sheet.rows.size())};
  return sheet;
}

}  // namespace raftarium::tables::reader
