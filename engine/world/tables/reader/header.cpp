#include "tables/reader/header.h"

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/layout.h"
#include "tables/reader/signs.h"
#include "tables/reader/state_columns.h"

namespace raftarium::tables::reader {

namespace {

// "3", "Entry 3", "log[3]"
std::optional<std::uint64_t> index_in_heading(std::string_view heading) {
  heading = base::trimmed(heading, "[]().:");
  const std::string_view stem = stem_of(heading);
  return number_in(has_any(stem, kDigits) ? heading : heading.substr(stem.size()));
}

// The row's numbers if they count up, with the same words between them. Otherwise empty.
std::vector<std::uint64_t> indexes_in(const TextRow& row) {
  std::vector<std::uint64_t> indexes;
  Texts stems;
  std::string between;
  for (const std::string& cell : row.separator == ' ' ? base::words_in(row.cells[0]) : row.cells) {
    const auto index = index_in_heading(cell);
    if (!index && (has_any(cell, kDigits) || cell == kDitto)) return {};
    between += index ? cell.substr(0, cell.find_first_of(kDigits)) : cell;
    if (!index) continue;
    indexes.push_back(*index);
    stems.push_back(std::exchange(between, {}));
  }
  for (std::size_t at = 1; at < stems.size(); ++at) {
    if (stems[at] != stems[1] || !stems[0].ends_with(stems[1])) return {};
  }
  return counts_up(indexes) ? indexes : std::vector<std::uint64_t>();
}

bool mentions_index(const TextRow& row) {
  const Tokens tokens(joined(row.cells, " "));
  return tokens[0].text == "#" || std::ranges::any_of(tokens, [](const Token& token) {
           return token.text != "#" && !token.is_glued && meaning_of(token.text) == Meaning::Index;
         });
}

// The first index, if the row's numbers count up along a line or beside a word such as "index".
std::optional<std::uint64_t> first_of_ruler(const TextRow& row) {
  std::string text = joined(row.cells, " ");
  std::size_t lines = 0;
  for (std::size_t at = text.find("--"); at != std::string::npos;
       at = text.find("--", text.find_first_not_of('-', at)))
    ++lines;
  std::ranges::replace_if(text, [](const char& c) { return has_any("-+=<>^#/()[]", {&c, 1}); }, ' ');
  std::vector<std::uint64_t> numbers;
  bool is_named = false;
  for (const Token& token : Tokens(text)) {
    is_named = is_named || token.meaning == Meaning::Index;
    if (token.is_number()) {
      numbers.push_back(*number_in(token.text));
    } else if (!token.is_mark() && !consists_of(token.text, ".") &&
               !means(token.text, {Meaning::Index, Meaning::Log, Meaning::Filler})) {
      return std::nullopt;
    }
  }
  if (numbers.size() < 2 || !counts_up(numbers) || (!is_named && lines < numbers.size()))
    return std::nullopt;
  return numbers[0];
}

class HeaderFinder {
 public:
  explicit HeaderFinder(Sheet& sheet)
      : sheet_(sheet),
        header_{.style = style_of(sheet.rows)},
        parsed_(parse_rows(sheet.rows, header_.style)) {}

  base::Result<Header> find(const Corrections& corrections) {
    for (std::size_t at = 0; at + 1 < parsed_.size(); ++at) {
      std::vector<std::uint64_t> indexes = indexes_in(sheet_.rows[at]);
      const ParsedRow& row = parsed_[at];
      if (!indexes.empty() && heads_with_indexes(at, indexes)) {
        if (corrections.contains(at) && corrections.at(at)) break;
        header_.row = at;
        header_.indexes = std::move(indexes);
        break;
      }
      if (heads_with_words(at)) header_.row = at;
      if (sheet_.is_one_line ||
          (is_plain_log(row) && (row.entries.size() > 1 || !row.label.series.empty())))
        break;
    }
    for (std::size_t at = 0; at < parsed_.size() && !sheet_.is_one_line; ++at) {
      const auto first = first_of_ruler(sheet_.rows[at]);
      if (first && at != header_.row && !(corrections.contains(at) && corrections.at(at)))
        header_.rulers.push_back({at, *first});
    }
    if (!header_.row) return header_;
    if (auto status = check_orientation(*header_.row); !status) return status.error();
    if (auto status = check_last_heading(*header_.row); !status) return status.error();
    find_labels(*header_.row);
    if (auto status = assign_columns(*header_.row); !status) return status.error();
    return header_;
  }

 private:
  static bool is_plain_log(const ParsedRow& row) {
    return row.is_log() && !row.is_prose() && row.label.meaning != Meaning::Caption &&
           row.label.meaning != Meaning::Variable;
  }

  // A row of numbers that count up could be a log. It is the header if something sets it apart from the rows below.
  bool heads_with_indexes(std::size_t at, const std::vector<std::uint64_t>& indexes) {
    const TextRow& text = sheet_.rows[at];
    const Label& label = parsed_[at].label;
    if (indexes.size() == 1)
      return label.meaning == Meaning::Index
                 ? !parsed_[at].is_prose()
                 : text.cells.size() == 2 && (text.cells[0].empty() || label.meaning == Meaning::Server);
    std::size_t longest = 0;
    std::size_t alike = 0;
    std::size_t unlike = 0;
    bool has_namesake = false;
    bool is_shared = false;
    for (std::size_t below = at + 1; below < parsed_.size(); ++below) {
      const ParsedRow& row = parsed_[below];
      if (row.label.series.empty() && (row.entries.empty() || row.is_prose())) continue;
      longest = std::max(longest, row.entries.size());
      ++(row.label.exists() == label.exists() && row.label.series == label.series ? alike : unlike);
      has_namesake = has_namesake || row.label.name == label.name;
      is_shared = is_shared || (row.entries.size() > 1 && row.entries[0].term == indexes[0] &&
                                row.entries[1].term == indexes[1]);
    }
    const Tokens first(text.cells[0]);
    if (label.has_role) return false;
    if (first[0].meaning == Meaning::Server && first[1].is_number() && label.mark == 0)
      return !sheet_.is_one_line && (alike == 0 || has_namesake);
    if (!label.series.empty() && parsed_[at].is_log() && !parsed_[at].is_prose())
      return label.name == "i" && alike == 0 && !sheet_.is_one_line;
    if (mentions_index(text) ||
        (at > 0 && meaning_of(joined(sheet_.rows[at - 1].cells, "")) == Meaning::Index))
      return true;
    if (sheet_.is_one_line) return !label.exists() && alike == 0 && unlike > 1;
    if (indexes[0] > kMaxEntries && label.exists() && text.separator == ' ') return false;
    if (parsed_[at].entries.size() < 2 || text.cells[0].empty() ||
        (label.meaning == Meaning::Server && !has_namesake))
      return true;
    if (text.is_underlined && !sheet_.rows[at + 1].is_underlined) return true;
    if (unlike > alike) return !label.exists() || indexes.size() + 1 >= longest;
    if (indexes.size() < longest || (indexes[0] > 1 && indexes.size() < 3)) return false;
    if (!is_shared && label.mark == 0 && indexes.size() >= (label.exists() ? 3U : 5U)) return true;
    sheet_.assume("The numbers of " + sheet_.place(at) +
                  " are a log. If they are a header, begin it with \"index\".");
    return false;
  }

  bool heads_with_words(std::size_t at) const {
    const TextRow& text = sheet_.rows[at];
    std::size_t below = at + 1;
    while (below + 1 < parsed_.size() && sheet_.rows[below].is_blank()) ++below;
    const TextRow& next = sheet_.rows[below];
    const ParsedRow first = parse_row({.cells = {next.cells[0]}}, header_.style);
    const auto is_words = [](const std::string& cell) {
      return !Tokens(cell)[0].is_term() && !Tokens(cell)[0].is_group();
    };
    return text.cells.size() > 1 && !sheet_.is_one_line && next.separator == text.separator &&
           !parsed_[at].has_log && parsed_[at].label.series.empty() && !parsed_[at].label.has_role &&
           !(parsed_[at].crashed && parsed_[at].label.meaning != Meaning::Server) &&
           !(first.label.exists() && first.has_log) && std::ranges::all_of(text.cells, is_words);
  }

  // A header may name servers although arrange_by_server() has found no indexes under it.
  base::Status check_orientation(std::size_t at) {
    const TextRow& text = sheet_.rows[at];
    std::size_t servers = 0;
    std::size_t unknown = 0;
    for (const std::string& heading : text.separator == ' ' ? base::words_in(text.cells[0]) : text.cells) {
      const Label label = label_of(Tokens(heading), {.is_whole_cell = true});
      if (label.series.empty() || means(stem_of(heading), {Meaning::Index, Meaning::Log}) ||
          has_any(heading, "["))
        continue;
      ++(label.series == kUsualSeries ? servers : unknown);
    }
    if (servers > 1)
      return sheet_.error(at,
                          "expected a line for each index below these servers, with indexes that count up");
    if (unknown > 1 && parsed_[at + 1].label.series != kUsualSeries)
      sheet_.assume("Each line is a server, and each column an index.");
    return {};
  }

  // Under "1 2 3 CT", the last number of a row is not an entry.
  base::Status check_last_heading(std::size_t at) const {
    const TextRow& text = sheet_.rows[at];
    const Tokens words(text.plain);
    const Token& last = words[words.size() - 1];
    if (text.separator != ' ' || !last.is_name() || last.meaning != Meaning::None ||
        has_any(last.text, kDigits))
      return {};
    for (std::size_t below = at + 1; below < parsed_.size(); ++below) {
      const ParsedRow& row = parsed_[below];
      const auto cells = words_under(text, sheet_.rows[below], row.label.tokens);
      if (is_plain_log(row) &&
          (row.entries.size() > header_.indexes.size() || (cells && term_in(cells->back()))))
        return sheet_.error(
            at, "expected commas or bars between the columns, to tell the log from " + excerpt(last.text));
    }
    return {};
  }

  void find_labels(std::size_t at) {
    TextRow& text = sheet_.rows[at];
    std::vector<std::uint64_t> numbers;
    std::size_t names = 0;
    std::size_t longest = 0;
    for (std::size_t below = at + 1; below < parsed_.size(); ++below) {
      const Tokens first(sheet_.rows[below].cells[0]);
      if (first[0].is_number() && !parsed_[below].label.exists())
        numbers.push_back(*number_in(first[0].text));
      names += first.size() > 0 && parsed_[below].label.tokens == first.size() &&
                       sheet_.rows[below].cells.size() > 1
                   ? 1
                   : 0;
      longest = std::max(longest, parsed_[below].entries.size());
    }
    const bool is_wider = !header_.indexes.empty() && longest == header_.indexes.size() + 1;
    const bool has_corner = text.separator != ' ' && !index_in_heading(text.cells[0]) &&
                            meaning_of(text.cells[0]) != Meaning::Log;
    const bool names_servers = Tokens(text.cells[0])[0].meaning == Meaning::Server &&
                               (text.separator != ' ' || !header_.indexes.empty());
    Style& style = header_.style;
    style.has_number_labels =
        numbers.size() > names && (text.separator != ' ' || numbers.size() > 1) &&
        (names_servers || (has_corner && is_wider) || (counts_up(numbers) && (has_corner || is_wider)));
    style.has_label_column = style.has_label_column || has_corner;
    headings_ = text.cells;
    // Trimming a pasted text removes an empty corner.
    if (index_in_heading(text.cells[0]) && (names > 0 || style.has_number_labels))
      headings_.insert(headings_.begin(), "");
  }

  bool has_lists(std::size_t header, std::size_t column) const {
    return std::any_of(
        sheet_.rows.begin() + static_cast<std::ptrdiff_t>(header) + 1, sheet_.rows.end(),
        [&](const TextRow& row) {
          if (column >= row.cells.size()) return false;
          const ParsedRow cell =
              parse_row({.cells = {row.cells[column]}}, {.entry_bracket = header_.style.entry_bracket});
          return cell.is_log() && !cell.is_prose() && !cell.label.exists() && cell.entries.size() > 1;
        });
  }

  // The log is under the indexes, or in the column with lists. Without either, it is in all columns of unknown meaning.
  base::Status assign_columns(std::size_t at) {
    constexpr std::size_t kMaxColumns = 4 * kMaxEntries;
    const TextRow& text = sheet_.rows[at];
    if (text.separator == ' ' ||
        (text.separator != sheet_.rows[at + 1].separator && !sheet_.rows[at + 1].is_blank()))
      return {};
    if (headings_.size() > kMaxColumns)
      return sheet_.error(at,
                          base::text("expected at most ", kMaxColumns, " columns, got ", headings_.size()));
    const auto is_whole = [](const auto& one) { return meaning_of(one) == Meaning::Log; };
    const auto is_part = [](const auto& one) { return lower_case(one).starts_with("uncommit"); };
    if (header_.indexes.empty() && std::ranges::none_of(headings_, is_whole) &&
        std::ranges::any_of(headings_, is_part))
      return sheet_.error(at, "expected committed and uncommitted entries together, in a column \"log\"");
    header_.style.headings = headings_;
    std::vector<Column>& columns = header_.style.columns;
    columns.assign(headings_.size(), Column::Other);
    const auto assign = [&](Column role, const auto& fits) {
      bool is_found = false;
      for (std::size_t column = 1; column < columns.size(); ++column) {
        if (columns[column] != Column::Other || !fits(column)) continue;
        columns[column] = role;
        is_found = true;
      }
      return is_found;
    };
    const auto is = [&](Meaning meaning) {
      return [this, meaning](std::size_t column) { return meaning_of(headings_[column]) == meaning; };
    };
    const bool has_log = assign(Column::OneEntry,
                                [&](std::size_t column) {
                                  return !header_.indexes.empty() && index_in_heading(headings_[column]);
                                }) ||
                         assign(Column::Entries, is(Meaning::Log)) ||
                         assign(Column::Entries,
                                [&](std::size_t column) {
                                  return !is(Meaning::Variable)(column) && has_lists(at, column);
                                }) ||
                         has_lists(at, 0);
    if (!has_log) {
      // "Term" above several columns means the terms of the entries.
      const auto spans_terms = [&](std::size_t column) {
        return is(Meaning::Term)(column) && column + 1 < sheet_.rows[at + 1].cells.size() &&
               (column + 1 == headings_.size() || headings_[column + 1].empty());
      };
      if (!assign(Column::Entries, is(Meaning::None)) && !assign(Column::Entries, spans_terms))
        return sheet_.error(at, "expected a column with the logs, or one for each index, got none");
      sheet_.assume("The columns of " + sheet_.place(at) + " are the entries, from index 1.");
    }
    // A heading may span several columns.
    assign(Column::Entries, [&](std::size_t column) {
      return headings_[column].empty() && columns[column - 1] == Column::Entries;
    });
    assign(Column::Term, is(Meaning::Term));
    const auto has_entries = [](Column one) { return one == Column::Entries || one == Column::OneEntry; };
    for (std::size_t column = 1; column < columns.size(); ++column) {
      if (columns[column] == Column::Entries || !has_log)
        sheet_.log_heading = joined({sheet_.log_heading, headings_[column]}, ", ");
      const auto says_crashed = [&](const TextRow& row) {
        return column < row.cells.size() && meaning_of(row.cells[column]) == Meaning::Crashed;
      };
      if (columns[column] == Column::Other && !asks_about_crash(headings_[column]))
        sheet_.ignore_column(at + 1, column, headings_[column],
                             std::ranges::any_of(sheet_.rows, says_crashed) ? kAllButCrashes : kOtherColumn,
                             std::none_of(columns.begin() + static_cast<std::ptrdiff_t>(column),
                                          columns.end(), has_entries));
    }
    return {};
  }

  Sheet& sheet_;
  Header header_;
  std::vector<ParsedRow> parsed_;  // as if there were no header
  Texts headings_;                 // by column of the rows below
};

Header header_of_sorted(const Sheet& sheet, std::size_t at) {
  Header header{.row = at, .indexes = indexes_in(sheet.rows[at]), .style = style_of(sheet.rows)};
  Style& style = header.style;
  style.has_label_column = style.has_number_labels = true;
  style.columns.assign(kFirstLogCell, Column::Other);
  style.columns[kTermCell] = Column::Term;
  style.columns.resize(sheet.rows[at].cells.size(),
                       header.indexes.empty() ? Column::Entries : Column::OneEntry);
  return header;
}

}  // namespace

base::Result<Header> header_of(Sheet& sheet, const Corrections& corrections) {
  for (std::size_t at = 0; at < sheet.rows.size(); ++at) {
    if (sheet.rows[at].is_sorted) return header_of_sorted(sheet, at);
  }
  return HeaderFinder(sheet).find(corrections);
}

}  // namespace raftarium::tables::reader
