#include "tables/reader/layout.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/cells.h"
#include "tables/reader/signs.h"
#include "tables/reader/state_columns.h"

namespace raftarium::tables::reader {

namespace {

void replace_rows(Sheet& sheet, std::size_t first, std::size_t end, std::vector<TextRow> rows) {
  for (TextRow& row : rows) {
    row.plain = joined(row.cells, " ");
    if (row.source.empty()) row.source = row.plain;
  }
  const auto at = sheet.rows.erase(sheet.rows.begin() + static_cast<std::ptrdiff_t>(first),
                                   sheet.rows.begin() + static_cast<std::ptrdiff_t>(end));
  sheet.rows.insert(at, rows.begin(), rows.end());
}

// Removes an indentation of empty cells, and a column of row numbers before the names.
void remove_margin(Sheet& sheet) {
  std::vector<TextRow*> rows;
  std::ptrdiff_t indent = kMaxTextBytes;
  std::vector<std::uint64_t> numbers;
  for (TextRow& row : sheet.rows) {
    if (row.cells.size() < 2) continue;
    rows.push_back(&row);
    indent = std::min(indent, std::ranges::find_if(row.cells, [](const auto& cell) {
                                return !cell.empty();
                              }) - row.cells.begin());
    const Tokens second(row.cells[1]);
    if (number_in(row.cells[0]) && second[0].is_name() && second[0].meaning != Meaning::Term &&
        !has_any(row.cells[1], "=("))
      numbers.push_back(*number_in(row.cells[0]));
  }
  if (numbers.size() > 1 && numbers.size() + 1 >= rows.size() && counts_up(numbers)) {
    indent = 1;
    sheet.assume("The first column only numbers the rows.");
  }
  for (TextRow* row : rows) row->cells.erase(row->cells.begin(), row->cells.begin() + indent);
}

// "Term,Log,Server", "S1,S2,Index": the column that labels the rows becomes the first.
void move_label_column(Sheet& sheet, std::size_t header) {
  const Texts headings = sheet.rows[header].cells;
  const auto find = [&](Meaning meaning) {
    return std::ranges::find_if(headings, [&](const auto& one) { return meaning_of(one) == meaning; });
  };
  auto label = find(Meaning::Server);
  if (label == headings.end() &&
      std::ranges::all_of(headings, [](const auto& one) { return Tokens(one)[0].is_name(); }) &&
      headings.size() > 2 && has_any(headings[0], kDigits))
    label = find(Meaning::Index);
  if (label == headings.end() || label == headings.begin() || headings[0].empty() ||
      sheet.rows[header + 1].cells.size() != headings.size())
    return;
  const std::ptrdiff_t column = label - headings.begin();
  for (std::size_t at = header; at < sheet.rows.size(); ++at) {
    Texts& cells = sheet.rows[at].cells;
    if (std::ssize(cells) > column)
      std::rotate(cells.begin(), cells.begin() + column, cells.begin() + column + 1);
  }
}

// Columns that are set apart by several spaces, under headings in any language.
bool cut_wide_columns(Sheet& sheet, std::size_t header) {
  const Texts headings = cut_at_wide_gaps(sheet.rows[header]);
  const std::size_t width = headings.size();
  if (width < 3 || has_any(sheet.rows[header].plain, kDigits) ||
      cut_at_wide_gaps(sheet.rows[header + 1]).size() != width)
    return false;
  for (std::size_t at = header; at < sheet.rows.size(); ++at) {
    Texts cells = cells_under(sheet.rows[header], headings, sheet.rows[at]);
    if (cells.empty()) cells = cut_at_wide_gaps(sheet.rows[at]);
    if (cells.size() < 2) continue;
    sheet.rows[at].cells = std::move(cells);
    sheet.rows[at].separator = '\t';
  }
  return true;
}

// "server,index,term", with a row for each entry.
bool gather_entries(Sheet& sheet, std::size_t header) {
  const Texts headings = headings_of(sheet.rows[header]);
  const auto column_of = [&](Meaning meaning) {
    return static_cast<std::size_t>(
        std::ranges::find_if(headings, [&](const auto& one) { return meaning_of(one) == meaning; }) -
        headings.begin());
  };
  const std::size_t server = column_of(Meaning::Server);
  const std::size_t index = column_of(Meaning::Index);
  const std::size_t term = column_of(Meaning::Term);
  const std::size_t last = std::max({server, index, term});
  if (last == headings.size()) return false;
  std::vector<TextRow> servers;
  std::size_t end = header + 1;
  for (; end < sheet.rows.size(); ++end) {
    const Texts cells = headings_of(sheet.rows[end]);
    if (cells.size() <= last || !number_in(cells[index])) break;
    const std::string label = consists_of(cells[server], kDitto) && !servers.empty()
                                  ? servers.back().cells[0]
                                  : cells[server] + ':';
    auto row = std::ranges::find_if(servers, [&](const TextRow& one) { return one.cells[0] == label; });
    if (row == servers.end())
      row = servers.insert(row, {.line = sheet.rows[end].line, .cells = {label, "[]"}, .separator = '\t'});
    const std::size_t command = column_of(Meaning::Command);
    row->cells[1].insert(
        row->cells[1].size() - 1,
        base::text("(index ", cells[index], ", term ", cells[term], ", ",
                   command < std::min(cells.size(), headings.size()) ? cells[command] : "", ")"));
  }
  if (servers.empty()) return false;
  sheet.ignore(sheet.rows[header].line, sheet.rows[header].source, "the header", Discard::Place::Header);
  for (std::size_t at = 0; at < headings.size(); ++at) {
    if (!means(headings[at], {Meaning::Server, Meaning::Index, Meaning::Term, Meaning::Command}))
      sheet.ignore_column(header + 1, at, headings[at], kOtherColumn, false);
  }
  sheet.assume("Each line is one entry.");
  replace_rows(sheet, header, end, std::move(servers));
  return true;
}

Label label_of_heading(const std::string& heading) {
  return label_of(Tokens(heading), {.is_whole_cell = true});
}

bool can_head_server(const std::string& heading) {
  const Tokens tokens(heading);
  const Label label = label_of_heading(heading);
  return label.exists() && label.words <= 2 && !tokens[label.tokens].is_term() &&
         means(stem_of(heading), {Meaning::None, Meaning::Server, Meaning::Role});
}

// "3", "3:", "Index 3". Below the names of servers, any word may stand before the number.
std::optional<std::uint64_t> index_of_row(std::string_view cell, bool is_below_servers) {
  cell = base::trimmed(cell, ":.");
  const std::string_view stem = stem_of(cell);
  const bool is_index = meaning_of(stem) == Meaning::Index ||
                        (is_below_servers && stem.size() > 1 && !has_any(stem, kDigits));
  return number_in(is_index ? cell.substr(stem.size()) : cell);
}

// The number of headings up to the last that may be a server. Columns of notes may follow.
std::size_t end_of_servers(const Texts& headings) {
  std::size_t end = static_cast<std::size_t>(
      std::find_if_not(headings.begin() + 1, headings.end(), can_head_server) - headings.begin());
  for (std::size_t at = 2; at < end; ++at) {
    const Label label = label_of_heading(headings[at]);
    const std::string series = label_of_heading(headings[at - 1]).series;
    if (!series.empty() && series == label_of_heading(headings[at - 2]).series && label.series.empty() &&
        !label.has_role)
      end = at;
  }
  return end;
}

// A line with fewer words than columns does not say whose entries it has, unless it is aligned.
void spread_words(Sheet& sheet, std::size_t header, std::size_t width, std::vector<Texts>& body) {
  const std::size_t skipped = width > headings_of(sheet.rows[header]).size() ? 1 : 0;
  const bool is_aligned = words_under(sheet.rows[header], sheet.rows[header + 1], skipped).has_value();
  for (std::size_t at = 0; at < body.size(); ++at) {
    if (body[at].size() >= width) continue;
    auto cells = words_under(sheet.rows[header], sheet.rows[header + 1 + at], skipped);
    if (is_aligned && cells && cells->size() + skipped == width) {
      if (skipped > 0) cells->insert(cells->begin(), body[at][0]);
      body[at] = std::move(*cells);
    } else {
      sheet.assume("The entries of " + sheet.place(header + 1 + at) +
                   " belong to the first servers. Write - for an empty cell.");
    }
  }
}

// "Wpis 2" and "Węzeł 2" look alike, and only one of them is a server.
bool is_numbered_unknown_word(const std::string& heading) {
  const std::string_view stem = stem_of(heading);
  return stem.size() < heading.size() && stem.size() > 3 && !stem.ends_with('-') &&
         !has_any(stem, kDigits) && meaning_of(stem) == Meaning::None && !resembles_server(stem);
}

// A column for each server: names above rows that have none.
base::Result<bool> transpose(Sheet& sheet, std::size_t header) {
  const TextRow& top = sheet.rows[header];
  Texts headings = headings_of(top);
  if (headings.size() < 2 || headings.size() > 2 * kMaxServers) return false;
  const std::size_t end = end_of_servers(headings);
  const std::size_t notes = headings.size() - end;
  if (end < 2 || (notes > 0 && (end < 3 || top.separator == ' '))) return false;
  const Label first = label_of_heading(headings[0]);
  const Label last = label_of_heading(headings[end - 1]);
  const bool is_evident = meaning_of(headings[0]) == Meaning::Index || last.series == kUsualSeries;
  std::vector<Texts> body;
  std::vector<std::size_t> blanks;
  bool has_lists = false;
  std::vector<std::uint64_t> indexes;
  std::size_t width = 0;
  for (std::size_t at = header + 1; at < sheet.rows.size(); ++at) {
    const TextRow& row = sheet.rows[at];
    const Texts cells = row.separator == ' ' ? base::words_in(row.cells[0]) : row.cells;
    if (row.is_blank() && top.separator != ' ') {
      blanks.push_back(row.line);
      continue;
    }
    if (row.is_blank() || row.separator != top.separator) break;
    const auto index = index_of_row(cells[0], last.series == kUsualSeries);
    if (Tokens(cells[0])[0].is_name() && !index) break;
    body.push_back(cells);
    indexes.push_back(index.value_or(kMaxTerm));
    has_lists = has_lists || std::ranges::any_of(cells, [](const auto& cell) {
                  return Tokens(cell)[1].is_term() || cell.starts_with('[');
                });
    width = std::max(width, cells.size());
  }
  if (body.empty()) return false;
  const bool is_series =
      last.has_role || (!last.series.empty() && last.series == label_of_heading(headings[end - 2]).series);
  const bool is_first_alike =
      is_series ? first.series == last.series || first.has_role : !counts_up(indexes);
  const bool lacks_corner = is_first_alike && can_head_server(headings[0]) && !first.name.empty();
  if (!is_evident && !is_series && (has_lists || notes > 0)) return false;
  const bool has_indexes = !lacks_corner || width > headings.size();
  if (lacks_corner && has_indexes) headings.insert(headings.begin(), "");

  if (width > headings.size() ||
      (has_indexes && !counts_up(indexes) && meaning_of(headings[0]) != Meaning::Index))
    return false;
  if (!is_evident && (meaning_of(headings[0]) == Meaning::Server || body.size() < 2 ||
                      (top.separator == ' ' && !is_series)))
    return false;
  if (!is_evident && has_indexes && resembles_server(headings[0])) return false;
  if (!is_evident && has_indexes && is_numbered_unknown_word(headings[end - 1]))
    return sheet.error(
        header,
        expected(
            "\"server\" or \"index\" as the first heading, to tell whether the rows or the columns are servers",
            headings[0]));
  if (top.separator == ' ') spread_words(sheet, header, headings.size(), body);
  std::vector<TextRow> columns;
  for (std::size_t at = 0; at < headings.size(); ++at) {
    const bool is_index = at == 0 && has_indexes;
    TextRow& column = columns.emplace_back(TextRow{.line = top.line,
                                                   .source = is_index ? top.source : "",
                                                   .cells = {is_index ? "index" : headings[at]},
                                                   .separator = '\t'});
    for (std::size_t row = 0; row < body.size(); ++row)
      column.cells.push_back(is_index && indexes[row] != kMaxTerm ? std::to_string(indexes[row])
                             : at < body[row].size()              ? body[row][at]
                                                                  : "");
    if (at + notes < headings.size()) continue;
    sheet.ignore(top.line, joined(column.cells, " "), kOtherColumn, Discard::Place::Remark);
    for (std::size_t row = 1; row < column.cells.size(); ++row)
      sheet.ignored_cells.push_back({sheet.rows[header + row].line, headings[at], column.cells[row]});
    columns.pop_back();
  }
  // The table may go on with rows of notes.
  for (std::size_t at = header + 1 + body.size() + blanks.size(); at < sheet.rows.size(); ++at) {
    const TextRow& row = sheet.rows[at];
    if (!has_indexes || row.separator != top.separator || row.cells.size() > headings.size()) break;
    for (std::size_t column = 1; column < row.cells.size(); ++column)
      sheet.ignored_cells.push_back({row.line, row.cells[0], row.cells[column]});
  }
  sheet.assume("Each column is a server, and each line an index.");
  for (const std::size_t line : blanks) sheet.ignore(line, "", "an empty row");
  replace_rows(sheet, header, header + 1 + body.size() + blanks.size(), std::move(columns));
  return true;
}

// Rows of state that lead to a row "log" show that the headings are servers, whatever their names.
bool has_log_row(const Sheet& sheet, std::size_t header, const Texts& headings) {
  const auto top = sheet.rows.begin() + static_cast<std::ptrdiff_t>(header);
  const bool is_corner = top->is_underlined && lower_case(headings[0]) == "state";
  if (!is_corner && means(headings[0], {Meaning::Term, Meaning::Variable, Meaning::Index})) return false;
  for (auto row = top + 1; row != sheet.rows.end(); ++row) {
    const Texts cells = top->separator == ' ' ? cut_at_wide_gaps(*row) : row->cells;
    if (top->separator == ' ' && cells.size() != headings.size()) break;
    if (!means(cells[0], {Meaning::Term, Meaning::Variable})) return meaning_of(cells[0]) == Meaning::Log;
  }
  return false;
}

// A column for each server, and lines such as "currentTerm", "votedFor" and "log".
base::Result<bool> transpose_state(Sheet& sheet, std::size_t header) {
  const TextRow& top = sheet.rows[header];
  const auto is_server = [](const std::string& cell) {
    return can_head_server(cell) && !label_of_heading(cell).series.empty();
  };
  Texts headings = headings_of(top);
  const bool is_indented = top.separator == ' ' && top.plain.starts_with("  ") &&
                           cut_at_wide_gaps(sheet.rows[header + 1]).size() == headings.size() + 1;
  if (!headings.empty() && (is_server(headings[0]) || is_indented)) headings.insert(headings.begin(), "");
  if (headings.size() < 3 || headings.size() > kMaxServers + 1 ||
      !(std::all_of(headings.begin() + 1, headings.end(), is_server) ||
        has_log_row(sheet, header, headings)))
    return false;
  std::vector<TextRow> columns;
  columns.reserve(headings.size());
  for (const std::string& heading : headings)
    columns.push_back(
        {.line = top.line, .cells = {columns.empty() ? "server" : heading}, .separator = '|'});
  const bool has_spaces = top.separator == ' ';
  std::optional<std::size_t> unclear;
  std::size_t end = header + 1;
  for (; end < sheet.rows.size(); ++end) {
    const TextRow& row = sheet.rows[end];
    if (has_spaces ? row.is_blank() : row.separator != top.separator) break;
    const Texts cells = has_spaces
                            ? cells_under_servers(top, headings, {.plain = row.plain, .cells = {row.plain}})
                            : row.cells;
    if (cells.empty()) break;
    if (!unclear && (cells.size() > columns.size() || (has_spaces && cells.size() == 1))) unclear = end;
    for (std::size_t at = 0; at < columns.size(); ++at)
      columns[at].cells.push_back(at < cells.size() ? cells[at] : "");
  }
  if (!is_state_header(columns[0])) return false;
  if (unclear)
    return sheet.error(
        *unclear, "expected one cell under each server. Write - for an empty cell, and a list in brackets");
  sheet.assume("Each column is a server.");
  replace_rows(sheet, header, end, std::move(columns));
  return true;
}

// "1 1 2 S1", "1 1 (b)"
void move_names_to_front(Sheet& sheet) {
  std::vector<std::pair<TextRow*, Label>> named;
  for (TextRow& row : sheet.rows) {
    const Tokens tokens(joined(row.cells, " "));
    const auto name = std::ranges::find_if_not(tokens, [](const Token& token) { return token.is_term(); });
    if (name == tokens.begin() || tokens.end() - name != 1) continue;
    Label label = label_of_heading(name->text);
    if (!label.series.empty() && (name->is_group() || name->text.size() > 1) &&
        Tokens(name->text).size() == 1)
      named.emplace_back(&row, std::move(label));
  }
  if (named.size() < 2 || named[0].second.series != named[1].second.series ||
      named[0].second.name == named[1].second.name)
    return;
  for (auto& [row, label] : named) {
    const Tokens last(row->cells.back());
    row->cells.back() = last.text(0, last.size() - 1);
    row->cells[0].insert(0, label.name + ": ");
  }
  sheet.assume("The word at the end of each log is its server's name.");
}

// The end of the rows without names that follow the row `name`.
std::size_t end_of_block(const Sheet& sheet, const std::vector<ParsedRow>& parsed, std::size_t name) {
  const auto step = [&](std::size_t at) { return sheet.rows[at].line - sheet.rows[at - 1].line; };
  std::size_t end = name + 1;
  for (; end < parsed.size() && step(end) <= step(name + 1); ++end) {
    const ParsedRow& row = parsed[end];
    const bool is_field = row.label.meaning == Meaning::Log || row.label.meaning == Meaning::Variable;
    if (sheet.rows[end].is_blank() ||
        (row.label.exists() && !is_field && assignments_in(sheet.rows[end]).size() != 1))
      break;
  }
  return end;
}

// Names on lines of their own, above their logs. A PDF may even put each cell on a line.
base::Status join_blocks(Sheet& sheet) {
  const std::vector<ParsedRow> parsed = parse_rows(sheet.rows, style_of(sheet.rows));
  std::vector<std::pair<std::size_t, std::size_t>> blocks;
  std::optional<std::size_t> crowded;
  for (std::size_t at = 0; at + 1 < parsed.size(); ++at) {
    const Label& label = parsed[at].label;
    if (parsed[at].has_log || !parsed[at].error.empty() || !label.exists() || label.words > 2 ||
        label.meaning == Meaning::Variable)
      continue;
    const std::size_t end = end_of_block(sheet, parsed, at);
    std::size_t logs = 0;
    bool has_lists = false;
    for (std::size_t row = at + 1; row < end; ++row) {
      if (parsed[row].label.meaning == Meaning::Variable) continue;
      const std::string log = Tokens(sheet.rows[row].plain).text(parsed[row].label.tokens);
      logs += parsed[row].has_log || (!parsed[row].error.empty() && !has_word(log)) ? 1 : 0;
      has_lists = has_lists || parsed[row].entries.size() > 1;
    }
    if (has_lists && logs > 1) {
      if (!label.series.empty() && (crowded || !blocks.empty()))
        return sheet.error(at, "expected one log under this name, got several lines");
      if (!label.series.empty()) crowded = at;
    } else if (logs > 0) {
      blocks.emplace_back(at, end);
    }
    at = end - 1;
  }
  // A single word above numbers is a title, unless it is "leader".
  if (blocks.empty() || (blocks.size() == 1 && !parsed[blocks[0].first].label.has_role)) return {};
  for (const auto& [name, end] : blocks | std::views::reverse) {
    TextRow row{.line = sheet.rows[name].line, .cells = {joined(sheet.rows[name].cells, " ")}};
    const std::size_t name_end = row.cells[0].size();
    for (std::size_t at = name + 1; at < end; ++at) {
      for (const std::string& cell : sheet.rows[at].cells)
        row.cells[0] += ' ' + (cell.empty() && &cell != sheet.rows[at].cells.data() ? "_" : cell);
    }
    row.source = row.cells[0];
    if (parsed[name].label.mark == 0) row.cells[0].insert(name_end, 1, ':');
    replace_rows(sheet, name, end, {row});
  }
  // The indexes above the first name may have a line each too.
  std::size_t top = blocks[0].first;
  Texts indexes;
  for (std::optional<std::uint64_t> below; top > 0; --top) {
    const auto index = number_in(joined(sheet.rows[top - 1].cells, " "));
    if (!index || (below && *below != *index + 1)) break;
    below = index;
    indexes.insert(indexes.begin(), std::to_string(*index));
  }
  if (indexes.size() > 1)
    replace_rows(sheet, top, blocks[0].first,
                 {{.line = sheet.rows[top].line, .cells = {joined(indexes, " ")}}});
  sheet.assume("The lines under a name are that server's log.");
  return {};
}

}  // namespace

std::optional<std::vector<std::string>> words_under(const TextRow& header, const TextRow& row,
                                                    std::size_t skipped) {
  const Tokens headings(header.plain);
  const Tokens words(row.plain);
  Texts cells(headings.size());
  std::size_t column = 0;
  for (std::size_t at = skipped; at < words.size(); ++at) {
    while (column < cells.size() && headings[column].end <= words[at].begin) ++column;
    if (column == cells.size() || headings[column].begin >= words[at].end) return std::nullopt;
    cells[column++] = words.text(at, at + 1);
  }
  return cells;
}

base::Status arrange_by_server(Sheet& sheet) {
  if (sheet.state_header) return sort_state_columns(sheet, *sheet.state_header);
  remove_margin(sheet);
  if (sheet.is_one_line) return {};
  for (std::size_t at = 0; at + 1 < sheet.rows.size(); ++at) {
    const auto has_state = transpose_state(sheet, at);
    if (!has_state) return has_state.error();
    if (*has_state) return sort_state_columns(sheet, at);
    move_label_column(sheet, at);
    if (gather_entries(sheet, at)) return {};
    const auto is_transposed = transpose(sheet, at);
    if (!is_transposed) return is_transposed.error();
    if (*is_transposed || cut_wide_columns(sheet, at)) return {};
    if (auto status = check_unknown_headings(sheet, at); !status) return status;
    const ParsedRow row = parse_row(sheet.rows[at], {});
    if (row.is_log() && !row.is_prose() && row.entries.size() > 1) break;
  }
  move_names_to_front(sheet);
  return join_blocks(sheet);
}

}  // namespace raftarium::tables::reader
