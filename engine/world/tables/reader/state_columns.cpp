#include "tables/reader/state_columns.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/cells.h"

namespace raftarium::tables::reader {

namespace {

struct StateHeading {
  std::string text{};
  Meaning meaning = Meaning::None;  // Log also for an index
  std::optional<std::uint64_t> index{};
  std::optional<std::size_t> term_part{};  // of a heading such as "term/votedFor"

  bool is_log() const { return meaning == Meaning::Log; }
  bool is_state() const { return meaning == Meaning::Term || meaning == Meaning::Variable; }
  bool is_known() const {
    return is_log() || is_state() || meaning == Meaning::Server || meaning == Meaning::Role;
  }
  bool is_note() const {
    const std::string word = lower_case(text);
    return word.starts_with("note") || word.starts_with("comment") || word.starts_with("remark");
  }
  bool may_have_list() const { return is_log() ? !index : !is_known() || names_progress(text); }
};
using StateHeadings = std::vector<StateHeading>;

// "last index/term" describes an entry, so it has no current term.
std::optional<std::size_t> term_part_of(const std::string& heading) {
  const Texts parts = cut_at(heading, '/');
  std::optional<std::size_t> term;
  for (std::size_t at = 0; at < parts.size() && parts.size() > 1; ++at) {
    if (!term && meaning_of(parts[at]) == Meaning::Term) {
      term = at;
    } else if (meaning_of(parts[at]) != Meaning::Variable ||
               (!term && lower_case(parts[at]).contains("index"))) {
      return std::nullopt;
    }
  }
  return term;
}

// "voted-for", "nextIndex[]", "3", "log[3]"
StateHeading state_heading(const std::string& text) {
  std::string key = text;
  std::erase_if(key, [](char c) { return c == '[' || c == ']' || c == '-' || c == '?'; });
  const std::string_view stem = stem_of(key);
  const auto index = number_in(key.substr(stem.size()));
  if (index && (stem.empty() ? key == text : means(stem, {Meaning::Index, Meaning::Log})))
    return {text, Meaning::Log, index};
  if (const auto part = term_part_of(text)) return {text, Meaning::Term, {}, part};
  const bool is_variable = meaning_of(text.substr(0, text.find('['))) == Meaning::Variable;
  return {text, is_variable ? Meaning::Variable : meaning_of(key)};
}

std::size_t column_with(const StateHeadings& headings, Meaning meaning) {
  std::size_t at = 0;
  while (at < headings.size() && headings[at].meaning != meaning) ++at;
  return at;
}

// Empty unless the texts are the headings of a log and of some state.
StateHeadings checked_headings(const TextRow& row, const Texts& texts, bool are_words) {
  if (texts.size() < 2 || texts.size() > 4 * kMaxEntries) return {};
  StateHeadings all;
  std::vector<std::uint64_t> logs;
  std::vector<std::uint64_t> indexes;
  for (const std::string& text : texts) {
    StateHeading one = state_heading(text);
    if (text.empty() && !all.empty() && all.back().is_log() && indexes.empty()) one.meaning = Meaning::Log;
    if (const Tokens words(text);
        !all.empty() && words[0].meaning == Meaning::Server && meaning_of(words.text(1)) == Meaning::Term)
      one.meaning = Meaning::Term;  // "Server's term"
    if (!one.is_known() && (has_any(text, "0123456789:=") || (are_words && !all.empty() && !one.is_note())))
      return {};
    if (one.is_log()) logs.push_back(all.size());
    if (one.index) indexes.push_back(*one.index);
    all.push_back(std::move(one));
  }
  const auto states =
      std::count_if(all.begin() + 1, all.end(), [](const auto& one) { return one.is_state(); });
  if (!are_words && indexes.empty() && lower_case(texts[0]) == "follower" &&
      column_with(all, Meaning::Server) == all.size())
    all[0].meaning = Meaning::Server;
  const bool has_names = column_with(all, Meaning::Server) < all.size();
  if (!has_names && (all[0].meaning == Meaning::Role || has_any(texts[0], ":") ||
                     !label_of(Tokens(texts[0]), {}).series.empty()))
    return {};
  if (logs.empty()) return are_words && states > 1 ? all : StateHeadings();
  if (!counts_up(indexes) || (are_words && !counts_up(logs)) ||
      (!indexes.empty() && (indexes.size() != logs.size() || (indexes.size() == 1 && !has_names))))
    return {};
  // "term 1 2 3" and "Server 1 2 3 leader" may be rows.
  const bool begins_with_state =
      all[0].is_state() && (has_names || indexes.empty() || (row.plain.starts_with(' ') && are_words) ||
                            lower_case(texts[0]).starts_with("current"));
  const bool has_leader =
      has_names && column_with(all, Meaning::Role) < (are_words && !indexes.empty() ? logs[0] : all.size());
  return states > 0 || begins_with_state || has_leader ? all : StateHeadings();
}

StateHeadings state_headings(const TextRow& row) {
  StateHeadings all = checked_headings(row, headings_of(row), row.separator == ' ');
  if (all.empty()) all = checked_headings(row, cut_at_wide_gaps(row), false);
  return all;
}

struct PlacedWord {
  std::string text;
  std::size_t begin;
  std::size_t end;
};

// "Node A", "S1 (leader)", "[4 3]" and "4, 3" are one word each.
std::vector<PlacedWord> placed_words(std::string line) {
  std::ranges::replace(line, '\t', ' ');
  std::vector<PlacedWord> words;
  for (std::string& word : cut_at(line, ' ')) {
    if (word.empty() || word == "|") continue;
    const std::size_t begin = line.find(word, words.empty() ? 0 : words.back().end);
    const std::size_t end = begin + word.size();
    const bool continues =
        !words.empty() &&
        (words.back().text.ends_with(',') || meaning_of(words.back().text) == Meaning::Server ||
         word == ":" || word == "=" ||
         (word[0] == '(' && means(base::trimmed(word, "():"), {Meaning::Role, Meaning::Crashed})));
    std::erase(word, '"');
    if (continues) {
      words.back().text += ' ' + word;
      words.back().end = end;
    } else {
      words.push_back({word, begin, end});
    }
  }
  return words;
}

bool is_list_of_terms(const std::string& cell) {
  const Tokens tokens(cell);
  return tokens[0].bracket == '[' || (tokens[0].is_term() && tokens[1].is_term());
}

bool is_crash_note(const std::string& cell) {
  return parse_row({.cells = {"1 (" + cell + ')'}}, {}).crashed;
}

class ColumnSorter {
 public:
  ColumnSorter(Sheet& sheet, std::size_t header)
      : sheet_(sheet), header_(header), top_(sheet.rows[header]), headings_(state_headings(top_)) {
    for (std::size_t at = header + 1; at < sheet.rows.size(); ++at) {
      const TextRow& row = sheet.rows[at];
      const bool is_sentence =
          Tokens(row.plain)[0].meaning == Meaning::Caption ||
          (!has_any(row.plain, "0123456789-[") &&
           (has_any(row.plain, ".?") || placed_words(row.plain).size() > headings_.size()));
      if (row.plain != top_.plain && !row.is_blank() &&
          (has_spaces() ? !is_sentence : row.separator == top_.separator))
        body_.push_back(at);
    }
  }

  base::Status sort() {
    if (column_with(headings_, Meaning::Log) == headings_.size())
      return sheet_.error(header_, "expected a column with the logs, or one for each index, got none");
    drop_header_prefix();
    find_names();
    if (has_spaces()) {
      if (auto status = cut_at_spaces(); !status) return status;
    }
    if (top_.separator == '\t') drop_aligning_tabs();
    if (auto status = check_shifted_cells(); !status) return status;
    if (auto status = check_spilled_logs(); !status) return status;
    Texts sorted = {"server", "term", "state"};
    for (std::size_t at = 0; at < headings_.size(); ++at) {
      const StateHeading& one = headings_[at];
      if (one.is_log()) {
        sorted.push_back(one.index ? std::to_string(*one.index) : "log");
        sheet_.log_heading = joined({sheet_.log_heading, one.text}, ", ");
      } else if (one.term_part) {
        sheet_.ignore(top_.line, one.text, "all of this column but the term", Discard::Place::Header);
      } else if (one.meaning != Meaning::Term && at != names_ && !asks_about_crash(one.text)) {
        const auto says_crashed = [&](std::size_t row) {
          return at < sheet_.rows[row].cells.size() && is_crash_note(sheet_.rows[row].cells[at]);
        };
        sheet_.ignore_column(header_ + 1, at, one.text,
                             std::ranges::any_of(body_, says_crashed) ? kAllButCrashes : kOtherColumn,
                             at > column_with(headings_, Meaning::Log));
      }
    }
    for (std::size_t at = header_; at < sheet_.rows.size(); ++at) {
      TextRow& row = sheet_.rows[at];
      if (row.plain == top_.plain) {
        row.cells = sorted;
        row.separator = '\t';
        row.is_sorted = true;
      } else if (std::ranges::binary_search(body_, at)) {
        if (auto status = sort_row(at); !status) return status;
      }
    }
    return {};
  }

 private:
  bool has_spaces() const { return top_.separator == ' '; }

  // The "#" of "# server term log" heads no column, unless the rows are numbered.
  void drop_header_prefix() {
    if (!has_spaces() || body_.empty() || headings_[0].is_known() ||
        headings_[1].meaning != Meaning::Server || top_.cells[0].starts_with(headings_[0].text + "  "))
      return;
    const Tokens row(sheet_.rows[body_[0]].plain);
    const bool is_prefix = is_letter(headings_[0].text[0])
                               ? !label_of(row, {}).series.empty()
                               : row[0].is_name() || !row[1].is_name() || row[1].meaning == Meaning::Role;
    if (is_prefix) headings_.erase(headings_.begin());
  }

  // If each log is a single cell, a row that is too wide only by empty cells was aligned with tabs.
  void drop_aligning_tabs() {
    const auto has_list = [&](std::size_t at) {
      Texts cells = sheet_.rows[at].cells;
      std::erase(cells, "");
      return cells.size() == headings_.size() &&
             is_list_of_terms(cells[column_with(headings_, Meaning::Log)]);
    };
    if (std::ranges::none_of(body_, has_list)) return;
    for (const std::size_t at : body_) {
      Texts& cells = sheet_.rows[at].cells;
      if (std::ssize(cells) - std::ranges::count(cells, "") == std::ssize(headings_)) std::erase(cells, "");
    }
  }

  // A missing or surplus separator shifts a log into a column of single values, which would be ignored.
  base::Status check_shifted_cells() const {
    const std::size_t log = column_with(headings_, Meaning::Log);
    for (const std::size_t at : body_) {
      const Texts& cells = sheet_.rows[at].cells;
      if (cells.size() >= headings_.size() && !cells[log].empty()) continue;
      for (std::size_t column = 0; column < std::min(cells.size(), headings_.size()); ++column) {
        const StateHeading& heading = headings_[column];
        if (heading.meaning != Meaning::Variable || heading.may_have_list() ||
            lower_case(heading.text) == "votes")
          continue;
        const auto has_name = [&](std::size_t other) {
          const Texts& others = sheet_.rows[other].cells;
          return column < others.size() && !label_of(Tokens(others[column]), {}).series.empty();
        };
        if ((is_list_of_terms(cells[column]) && has_any(cells[column], kDigits)) ||
            (number_in(cells[column]) > 0U && std::ranges::any_of(body_, has_name)))
          return sheet_.error(
              at,
              expected("a value of " + excerpt(heading.text) + ", or an empty cell for it", cells[column]));
      }
    }
    return {};
  }

  // In "S1,3,1,1,2" above "S2,3,1", the numbers after the log's cell may be its entries.
  base::Status check_spilled_logs() const {
    const std::size_t next = column_with(headings_, Meaning::Log) + 1;
    if (top_.separator != ',' || next == headings_.size() || headings_[next].is_log()) return {};
    std::optional<std::size_t> short_row;
    bool goes_on = false;
    for (const std::size_t at : body_) {
      const TextRow& row = sheet_.rows[at];
      if (row.cells.size() < next) continue;
      if (!term_in(row.cells[next - 1])) return {};
      goes_on = goes_on || (row.cells.size() > next && term_in(row.cells[next]));
      if (!short_row && cut_at(row.plain, ',').size() < headings_.size()) short_row = at;
    }
    if (!goes_on || !short_row) return {};
    return sheet_.error(*short_row,
                        "expected a cell under each heading, and spaces between the entries of a log");
  }

  // Without a heading such as "server", the names come first, or there are none.
  void find_names() {
    names_ = column_with(headings_, Meaning::Server);
    if (names_ < headings_.size() || body_.empty()) return;
    const Texts& cells = sheet_.rows[body_[0]].cells;
    for (std::size_t at = 0; at < cells.size() && !headings_[at].is_known(); ++at) {
      names_ = at;
      if (Tokens(cells[at])[0].is_name()) break;
    }
    if (names_ < headings_.size()) return;
    // Trimming a pasted text removes an empty corner.
    const bool is_wider = has_spaces() ? top_.plain.starts_with("  ") : cells.size() > headings_.size();
    const std::string first = lower_case(headings_[0].text);
    const bool holds_words = first.starts_with("vote") || first.starts_with("stat") || first == "role";
    const bool lacks_corner = label_of(Tokens(cells[0]), {}).exists() && (is_wider || !holds_words);
    if (lacks_corner) headings_.insert(headings_.begin(), StateHeading{.meaning = Meaning::Server});
    if (lacks_corner || first == "role") names_ = 0;
  }

  // Each word belongs to the heading above it, or continues a list. Empty if the row is not aligned.
  Texts cells_by_position(const TextRow& row) const {
    const std::vector<PlacedWord> words = placed_words(row.plain);
    Texts cells;
    std::size_t next = 0;
    std::size_t end = 0;
    bool lacks_term = false;
    bool is_flush = true;
    for (std::size_t at = 0; at < headings_.size(); ++at) {
      const StateHeading& heading = headings_[at];
      const std::size_t begin = top_.plain.find(heading.text, end);
      if (begin == std::string::npos) return {};
      end = begin + heading.text.size();
      const std::size_t limit = top_.plain.find_first_not_of(' ', end);
      Texts own;
      for (; next < words.size() && words[next].end <= limit; ++next) {
        const bool continues = !own.empty() && words[next].begin == words[next - 1].end + 1;
        if (words[next].begin >= end && !continues && !heading.text.empty() && limit != std::string::npos)
          break;
        own.push_back(words[next].text);
      }
      if (own.empty() ? at == names_
                      : words[next - 1].end <= begin || (own.size() > 1 && !heading.may_have_list()))
        return {};
      cells.push_back(joined(own, " "));
      lacks_term = lacks_term || (own.empty() && heading.meaning == Meaning::Term);
      if (own.empty() || at == names_) continue;
      const std::size_t from = words[next - own.size()].begin;
      const std::size_t to = words[next - 1].end;
      is_flush = is_flush && (from == begin || to == end) && to - from == cells.back().size();
    }
    // A blank term may also be one that has slipped into the next column.
    return lacks_term && (!is_flush || words.size() < 2) ? Texts() : cells;
  }

  // Each column takes one word, and the log takes the rest. Empty if there are too few.
  Texts cells_by_count(const TextRow& row) const {
    const std::vector<PlacedWord> words = placed_words(row.plain);
    auto others = static_cast<std::size_t>(
        std::ranges::count_if(headings_, [](const auto& one) { return !one.is_log(); }));
    if (words.size() < others) return {};
    Texts cells;
    for (std::size_t at = 0, next = 0; at < headings_.size(); ++at) {
      if (!headings_[at].is_log()) --others;
      const bool takes_rest = headings_[at].is_log() && at + others + 1 == headings_.size();
      Texts own;
      while (next + others < words.size() && (own.empty() || takes_rest)) own.push_back(words[next++].text);
      cells.push_back(joined(own, " "));
    }
    return cells;
  }

  base::Status cut_at_spaces() {
    const auto aligned = std::ranges::count_if(body_, [&](std::size_t at) {
      return sheet_.rows[at].plain.contains("  ") && !cells_by_position(sheet_.rows[at]).empty();
    });
    const bool is_aligned = 2 * aligned > std::ssize(body_);
    const bool has_wide_gaps = std::ranges::any_of(body_, [&](std::size_t at) {
      return cut_at_wide_gaps(sheet_.rows[at]).size() == headings_.size();
    });
    std::vector<std::size_t> counted;
    for (const std::size_t at : std::exchange(body_, {})) {
      TextRow& row = sheet_.rows[at];
      Texts cells = is_aligned ? cells_by_position(row) : Texts();
      if (cells.empty()) cells = cut_at_wide_gaps(row);
      if (cells.size() != headings_.size()) {
        const Texts apart = std::exchange(cells, cells_by_count(row));
        if (cells.empty()) continue;
        if (has_wide_gaps && apart.size() > 1 && apart.size() < cells.size() &&
            joined(apart, "|") != joined(cells, "|"))
          return sheet_.error(at, "expected a cell under each heading, or - for an empty one");
        if (std::ranges::any_of(cells, [](const auto& cell) { return term_in(cell).has_value(); }))
          counted.push_back(at);
      }
      row.cells = std::move(cells);
      body_.push_back(at);
    }
    return check_counted(counted);
  }

  // A blank cell shifts an entry into its column. That shows if the other rows have words there.
  base::Status check_counted(const std::vector<std::size_t>& rows) {
    std::uint64_t followers = 0;
    for (const std::size_t at : rows) {
      const Tokens tokens(sheet_.rows[at].plain);
      if (names_ == 0 && lower_case(tokens[0].text) == "follower" &&
          number_in(tokens[1].text) == followers + 1)
        ++followers;
      if (followers > 1)
        return sheet_.error(
            at, "expected commas or bars between the columns, to tell whether the name has a number");
    }
    for (std::size_t column = 0; column < headings_.size() && !rows.empty(); ++column) {
      if (headings_[column].is_log() || column == names_) continue;
      sheet_.assume(
          "Each column but the log has one word. Write - for an empty cell, and a list in brackets.");
      if (headings_[column].meaning == Meaning::Term) continue;
      const auto has_word = [&](std::size_t at) {
        const Tokens cell(sheet_.rows[at].cells[column]);
        return cell[0].is_group() || cell[0].meaning == Meaning::Role || !label_of(cell, {}).series.empty();
      };
      const auto has_number = [&](std::size_t at) {
        return number_in(sheet_.rows[at].cells[column]).has_value();
      };
      // A number under nextIndex may be part of the leader's list, or a follower's entry.
      const auto number = std::ranges::find_if(rows, has_number);
      if (number != rows.end() && headings_[column].may_have_list() &&
          (column > 0 || headings_[0].is_known()) &&
          !sheet_.rows[*number].cells[column_with(headings_, Meaning::Log)].starts_with('['))
        return sheet_.error(*number, "expected commas or bars between the columns, to tell the log from " +
                                         excerpt(headings_[column].text));
      if (std::ranges::none_of(body_, has_word)) continue;
      for (const std::size_t at : rows) {
        const std::string& cell = sheet_.rows[at].cells[column];
        if (number_in(cell) > 0U)
          return sheet_.error(
              at, expected(excerpt(headings_[column].text) + " as in the other rows, or - for none", cell));
      }
    }
    return {};
  }

  base::Status sort_row(std::size_t at) {
    TextRow& row = sheet_.rows[at];
    Texts sorted(kFirstLogCell);
    bool has_log = false;
    for (std::size_t column = 0; column < row.cells.size(); ++column) {
      const std::string& cell = row.cells[column];
      const StateHeading& heading = headings_[std::min(column, headings_.size() - 1)];
      if (heading.is_log()) {
        sorted.push_back(consists_of(cell, "0123456789; ") && !cell.contains(";;")
                             ? joined(cut_at(cell, ';'), " ")
                             : cell);
        has_log = has_log || !cell.empty();
      } else if (column >= headings_.size()) {
        return sheet_.error(at, base::text("expected at most the header's ", headings_.size(),
                                           " cells, got ", row.cells.size()));
      } else if (column == names_) {
        const bool is_address =
            has_any(cell, ".:") && !has_any(cell, " ") && is_digit(cell.back()) && !number_in(cell);
        sorted[0] = is_address ? cell + ':' : cell;
      } else if (heading.term_part) {
        const Texts parts = cut_at(cell, '/');
        if (parts.size() != cut_at(heading.text, '/').size())
          return sheet_.error(at, expected(excerpt(heading.text), cell));
        sorted[kTermCell] = joined({sorted[kTermCell], parts[*heading.term_part]}, " ");
        if (std::ranges::any_of(parts, is_crash_note)) sorted[kCrashCell] = "crashed";
      } else if (heading.meaning == Meaning::Term) {
        sorted[kTermCell] = joined({sorted[kTermCell], cell}, " ");
      } else if (const auto crashed = cell_says_crashed(heading.text, cell); !crashed) {
        return sheet_.error(at, crashed.error().message);
      } else if (*crashed || is_crash_note(cell)) {
        sorted[kCrashCell] = "crashed";
      }
    }
    if (!has_log && sorted[kCrashCell].empty() && term_in(sorted[kTermCell]) &&
        !parse_row({.cells = {sorted[0]}}, {}).crashed) {
      sorted.resize(kFirstLogCell);
      sorted.emplace_back("-");
    }
    if (lower_case(sorted[kTermCell]) == "n/a" && sorted.size() == kFirstLogCell + 1 &&
        sorted.back() == sorted[kTermCell])
      sorted.back() = "?";
    row.plain = joined(sorted, " ");
    row.cells = std::move(sorted);
    if (has_spaces()) row.separator = '\t';
    row.is_sorted = true;
    return {};
  }

  Sheet& sheet_;
  std::size_t header_;
  TextRow top_;  // the header before it is sorted
  StateHeadings headings_;
  std::vector<std::size_t> body_;  // the rows that have the header's columns
  std::size_t names_ = 0;          // the column of the names; beyond the last one if there is none
};

}  // namespace

Texts headings_of(const TextRow& row) {
  if (row.separator != ' ') return row.cells;
  Texts headings;
  const Texts words = base::words_in(row.cells[0]);
  const auto nouns =
      std::ranges::count_if(words, [](const auto& word) { return meaning_of(word) == Meaning::Server; });
  for (const std::string& word : words) {
    const bool heads_names = nouns == 1 && meaning_of(word) == Meaning::Server;  // also in "leader ID"
    if (!headings.empty() && word != "-" && !heads_names && !headings.back().ends_with(')') &&
        (meaning_of(headings.back() + word) != Meaning::None ||
         lower_case(headings.back() + word) == "lastlog" ||
         (nouns > 1 && meaning_of(headings.back()) == Meaning::Server))) {
      headings.back() += ' ' + word;
    } else {
      headings.push_back(word);
    }
  }
  return headings;
}

Texts cut_at_wide_gaps(const TextRow& row) {
  std::string text = row.cells[0];
  for (std::size_t at = text.find("  "); at != std::string::npos; at = text.find("  ", at + 2))
    text[at] = '\t';
  Texts cells = cut_at(text, '\t');
  std::erase(cells, "");
  return row.separator == ' ' ? cells : Texts();
}

Texts cells_under(const TextRow& header, const Texts& headings, const TextRow& row) {
  Texts apart = cut_at_wide_gaps(row);
  if (apart.empty() || apart.size() == headings.size()) return apart;
  Texts cells = {apart[0]};
  std::size_t next = 1;
  std::size_t row_end = row.plain.find(apart[0]) + apart[0].size();
  for (std::size_t at = 1, end = headings[0].size(); at < headings.size(); ++at) {
    const std::size_t begin = header.plain.find(headings[at], end);
    if (begin == std::string::npos || begin < row_end) break;
    end = begin + headings[at].size();
    cells.emplace_back();
    const std::size_t from = next < apart.size() ? row.plain.find(apart[next], row_end) : end;
    if (from >= end || from + apart[next].size() <= begin) continue;
    row_end = from + apart[next].size();
    cells.back() = apart[next++];
  }
  return next > 1 && next == apart.size() && cells.size() == headings.size() ? cells : Texts();
}

Texts cells_under_servers(const TextRow& header, const Texts& headings, const TextRow& row) {
  Texts cells = cells_under(header, headings, row);
  if (!cells.empty()) return cells;
  for (const PlacedWord& word : placed_words(row.plain)) {
    if (cells.size() == 1 && is_letter(word.text[0]) && meaning_of(cells[0] + word.text) != Meaning::None) {
      cells[0] += ' ' + word.text;
    } else {
      cells.push_back(word.text);
    }
  }
  if (cells.size() < 2 ||
      !(state_heading(cells[0]).is_known() || (cells.size() == headings.size() && number_in(cells.back()))))
    return {};
  if (cells.size() != headings.size() ||
      (cut_at_wide_gaps(row).size() > 2 && state_heading(cells[0]).may_have_list()))
    cells.resize(1);
  return cells;
}

base::Status check_unknown_headings(const Sheet& sheet, std::size_t header) {
  constexpr std::string_view kTitleWords =
      " raft example replicated logs after before during when while and with on from by per each are a an ";
  const TextRow& top = sheet.rows[header];
  const TextRow& next = sheet.rows[header + 1];
  const Texts headings = headings_of(top);
  const Tokens row(next.cells[0]);
  const Label label = label_of(row, {});
  if (headings.size() < 3 || !row[label.tokens].is_term() || row.size() < 3 || number_in(headings[1]))
    return {};
  std::string unknown;
  bool has_term = false;
  bool has_log = false;
  for (const std::string& text : headings) {
    const StateHeading one = state_heading(text);
    has_term = has_term || one.meaning == Meaning::Term;
    has_log = has_log || (one.is_log() && !one.index);
    if ((one.meaning == Meaning::Filler && lower_case(text) != "current") ||
        (!one.index && has_any(text, kDigits)) ||
        (is_among(kTitleWords, text) && !(has_term && one.is_log())))
      return {};
    if (unknown.empty() && one.meaning == Meaning::None && !resembles_server(text) && is_letter(text[0]) &&
        &text != headings.data())
      unknown = text;
  }
  const bool has_names = resembles_server(headings[0]) || meaning_of(headings[0]) == Meaning::Server;
  // In any language, "S1 4 1 1" is more likely a current term and a log than a log whose terms decrease.
  const auto begins_higher = [&](const TextRow& below) {
    const Tokens words(below.cells[0]);
    return words[label.tokens + 1].is_term() &&
           term_in(words[label.tokens].text) > term_in(words[label.tokens + 1].text);
  };
  const bool decreases = !has_any(top.plain, ".:?") &&
                         std::any_of(sheet.rows.begin() + static_cast<std::ptrdiff_t>(header) + 1,
                                     sheet.rows.end(), begins_higher);
  const bool is_header = has_term
                             ? has_names || has_log || decreases
                             : (has_names || decreases || meaning_of(headings.back()) == Meaning::Log) &&
                                   label.exists() && label.mark == 0;
  if (!is_header || unknown.empty()) return {};
  return sheet.error(header, "expected commas or bars between the columns, to tell the log from " +
                                 excerpt(unknown) + ". If this line is a title, remove it");
}

bool is_state_header(const TextRow& row) { return !state_headings(row).empty(); }

base::Status sort_state_columns(Sheet& sheet, std::size_t header) {
  return ColumnSorter(sheet, header).sort();
}

}  // namespace raftarium::tables::reader
