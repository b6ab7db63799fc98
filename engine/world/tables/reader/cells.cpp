#include "tables/reader/cells.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/signs.h"

namespace raftarium::tables::reader {

namespace {

// The end of the tokens that belong together, as in "x = 3" or "put(x)".
std::size_t end_of_field(const Tokens& tokens, std::size_t at) {
  bool has_value = false;
  for (++at; at < tokens.size() && tokens[at].text != "@"; ++at) {
    if (tokens[at].is_equals() && std::exchange(has_value, true) && !tokens[at].is_glued)
      break;  // an arrow
    if (!tokens[at].is_glued && !tokens[at].is_equals() && !tokens[at - 1].is_mark()) break;
  }
  return at;
}

// False if the field is a term or an index with a sign, as in "term=?".
bool add_field(const std::string& field, TextEntry& entry) {
  const Tokens tokens(field);
  const std::string key = lower_case(stem_of(tokens[0].text));
  const auto value = number_in(tokens.size() == 1 ? tokens[0].text.substr(key.size())
                                                  : tokens.text(tokens[1].is_mark() ? 2 : 1));
  const bool names_term = key == "t" || meaning_of(key) == Meaning::Term;
  const bool names_index = key == "i" || meaning_of(key) == Meaning::Index;
  if (!value && names_term && !entry.term && field.size() > key.size() &&
      !has_letter(field.substr(key.size())))
    return false;
  if (value && !entry.term && names_term) {
    entry.term = value;
  } else if (value && !entry.index && names_index) {
    entry.index = value;
  } else {
    entry.fields.push_back(tokens[1].is_mark() && meaning_of(key) == Meaning::Command ? tokens.text(2)
                                                                                      : field);
  }
  return can_be_command(field);
}

// "1, x=3", "1:2", "Term:1 Index:2". "(3,?)" has no term, or its index would pass as one.
TextEntry entry_of_fields(const std::string& inside, std::string text) {
  TextEntry entry{std::move(text)};
  const std::vector<std::string> parts = cut_at(inside, consists_of(inside, "0123456789/") ? '/' : ',');
  const Tokens tokens(inside);
  for (std::size_t at = 0; parts.size() > 1 && at < parts.size(); ++at) {
    if (!add_field(parts[at], entry)) return {};
  }
  for (std::size_t at = 0; parts.size() == 1 && at < tokens.size();) {
    const bool is_key =
        means(tokens[at].text, {Meaning::Term, Meaning::Index}) && tokens[at + 1].is_number();
    const std::size_t end = tokens[at].is_term() ? at + 1 : is_key ? at + 2 : end_of_field(tokens, at);
    if (!add_field(tokens.text(at, end), entry) || tokens[end].is_equals()) return {};
    at = end + (tokens[end].is_mark() ? 1 : 0);
  }
  if (!entry.term && entry.fields.size() == 1 && number_in(entry.fields[0]))
    entry.term = number_in(std::exchange(entry.fields, {})[0]);
  if (entry.term) entry.command = joined(std::exchange(entry.fields, {}), " ");
  return entry;
}

bool has_term(const TextEntry& entry) {
  return entry.term ||
         std::ranges::any_of(entry.fields, [](const auto& field) { return number_in(field).has_value(); });
}

bool tells_state(const Token& token) {
  return token.meaning == Meaning::Role || token.meaning == Meaning::Crashed ||
         token.meaning == Meaning::Variable;
}

// A group with a term and something else.
bool can_be_pair(const Token& token) {
  if (!token.is_group()) return false;
  const Tokens inner(token.text);
  const TextEntry entry = entry_of_fields(token.text, "");
  return std::ranges::none_of(inner, tells_state) && has_term(entry) &&
         (entry.fields.size() > 1 || entry.index || !entry.command.empty());
}

bool is_check_mark(const Token& token) {
  const char32_t code = base::character_at(token.text, 0).code;
  return token.is_word() && (code == 0x2705 || (code >= 0x2713 && code <= 0x2718) || code == 0x274C);
}

// "1: A"
bool is_term_with_command(const Tokens& tokens, std::size_t at) {
  return tokens[at].is_term() && tokens[at + 1].is_colon() && tokens[at + 2].is_name() &&
         (tokens[at + 2].meaning == Meaning::None || tokens[at + 2].text.size() == 1);
}

constexpr const char* kPairForm = "spaces between the entries, and each pair in parentheses, such as (1,2)";

constexpr const char* kOneName = "one short name before each log, such as \"S1: 1 1 2\"";
constexpr const char* kWholeLog = "all entries from index 1, and no snapshot";

constexpr std::string_view kRunning = " alive up running online live ";
constexpr std::string_view kYes = " yes y true 1 ";
constexpr std::string_view kNo = " no n false 0 ";

// The "alive" of "is_alive?".
std::string_view asked_word(std::string_view heading) {
  return base::trimmed(heading.substr(lower_case(heading).starts_with("is") ? 2 : 0), " _?");
}

class RowReader {
 public:
  RowReader(const TextRow& text, const Style& style) : text_(text), style_(style) {}

  ParsedRow read() {
    const Tokens first(text_.cells[0]);
    const bool is_numbered = first[0].is_term() ? style_.has_number_labels
                                                : std::ranges::contains(style_.numbered, first[0].text);
    const bool is_whole_cell = text_.separator != ' ' && style_.has_label_column;
    if (!style_.begins_with_entry || !is_term_with_command(first, 0))
      row_.label =
          label_of(first, {is_whole_cell, is_numbered, has_any(text_.plain, "["), style_.entry_bracket});
    if (style_.begins_with_entry && is_term_with_command(first, 0) && !first[2].is_glued)
      row_.assumptions.emplace_back("The number before each colon is a term, not an index or a server.");
    if (is_numbered && first[0].is_name() && first[0].meaning != Meaning::Server && row_.label.mark == 0 &&
        !is_whole_cell)
      row_.assumptions.push_back("The first number after \"" + excerpt(first[0].text) +
                                 "\" is part of the name, not an entry.");
    for (const std::string& remark : row_.label.remarks) annotate(remark);
    if (const std::size_t at = row_.label.tokens;
        row_.label.mark == '=' && first[at].is_glued && first[at].is_number() && first[at + 1].is_name())
      fail(kOneName, first.text(0, at + 2));  // "t=0 S1"
    find_box_brackets();
    if (first.size() > 0) read_tokens(first, row_.label.tokens, false);
    if (!row_.error.empty()) blame_long_name(first);
    if (first.size() == 0 && !style_.has_label_column) add({});
    for (std::size_t at = 1; at < text_.cells.size() && row_.error.empty(); ++at) read_cell(at);
    if (has_progress_list_ && !std::exchange(row_.has_log, true))
      fail("brackets around the log, to tell it from nextIndex or matchIndex", text_.plain);
    for (; !row_.entries.empty() && row_.entries.back().is_gap(); row_.entries.pop_back()) {
      if (row_.padding.size() < kMaxEntries)
        row_.padding = joined({row_.entries.back().text, row_.padding}, " ");
    }
    check_marks_between_entries();
    if (!role_with_term_.empty()) doubt_current_term();
    return std::move(row_);
  }

 private:
  // A mark on only some entries says something about those: "1 1 -> 1 2" may be a log before and after a repair.
  void check_marks_between_entries() {
    const auto entries = static_cast<std::size_t>(
        std::ranges::count_if(row_.entries, [](const TextEntry& entry) { return !entry.is_gap(); }));
    if (arrows_ > 0 && arrows_ + 1 != entries && row_.refusal.empty())
      row_.refusal =
          "expected an arrow or = between all entries or between none. Write one log, such as 1 1 2";
    if (arrows_ > 0)
      row_.assumptions.emplace_back("An arrow or = between two numbers separates two entries.");
    if (boxes_.size() < entries) row_.signs.append_range(boxes_);
    if (has_bare_pairs(text_.plain)) row_.refusal = expected(kPairForm, text_.plain);
  }

  // "leader of term 1" may tell the past.
  void doubt_current_term() {
    row_.assumptions.emplace_back(
        "The term beside a role is the current term. Write \"was\" before an earlier role.");
    if (!row_.entries.empty() && row_.entries.back().term > row_.term)
      row_.refusal =
          expected("\"was\" before an earlier role, or @ before the current term", role_with_term_);
  }

  // Whether the token has brackets that enclose single entries in this row.
  bool is_box(const Token& token) const {
    return token.is_group() &&
           (token.bracket == style_.entry_bracket || has_any(box_brackets_, {&token.bracket, 1}));
  }

  void find_box_brackets() {
    const Tokens all(joined(text_.cells, " "));
    for (std::size_t at = row_.label.tokens; at < all.size(); ++at) {
      if (!all[at].is_group() || all[at - 1].is_term() || has_any(box_brackets_, {&all[at].bracket, 1}))
        continue;
      const Tokens inner(all[at].text);
      if (inner[0].is_term() && (inner.size() == 1 || inner[1].is_colon()))
        box_brackets_ += all[at].bracket;
    }
  }

  // In "Case 1 - Follower: 1 1", the entries are not the trouble.
  void blame_long_name(const Tokens& first) {
    for (std::size_t at = row_.label.tokens + 1; row_.label.exists() && at < first.size(); ++at) {
      if (first[at].is_colon() && first[at - 1].is_name() && !first[at + 1].is_glued &&
          (first[at + 1].is_term() || first[at + 1].is_group()) &&
          means(first[at - 1].text, {Meaning::None, Meaning::Role})) {
        row_.error = expected(kOneName, first.text(0, at + 1));
        return;
      }
    }
  }

  void fail(const std::string& what, std::string_view got) {
    if (row_.error.empty()) row_.error = expected(what, got);
  }

  void add(TextEntry entry) {
    row_.has_log = row_.has_log || !entry.text.empty();
    entry.run = run_;
    row_.entries.push_back(std::move(entry));
  }

  // The entry that a command at this place would belong to; null if there is none.
  TextEntry* open_entry() {
    if (row_.entries.empty()) return nullptr;
    TextEntry& last = row_.entries.back();
    return last.run == run_ && !last.is_gap() ? &last : nullptr;
  }

  void attach(const std::string& command, TextEntry::Bond bond) {
    TextEntry& entry = row_.entries.back();
    if (entry.command.empty()) entry.bond = bond;
    entry.has_enclosed_command = entry.has_enclosed_command || is_enclosed_;
    entry.command += (entry.command.empty() ? "" : " ") + command;
  }

  void set_term(const std::string& word) {
    const auto term = term_in(word);
    if (!term || *term > kMaxTerm) return fail(base::text("a current term from 0 to ", kMaxTerm), word);
    if (row_.term) return fail("one current term", word);
    row_.term = term;
  }

  // Only plain statements count: "not crashed" and "was leader in term 2" stay remarks.
  void annotate(const std::string& remark) {
    Texts unused;
    Texts unused_with_crash;
    std::string crash;
    bool has_prose = false;
    const char between = mentions(remark, " crashed down ") && !has_any(remark, ",0123456789") ? ';' : ',';
    for (const std::string& part : cut_at(remark, between)) {
      std::vector<std::string> words;
      std::string role;
      if (tells_snapshot(part)) row_.refusal = expected(kWholeLog, part);
      for (const Token& token : Tokens(part)) {
        if (token.meaning == Meaning::Role) role = token.text;
        if (!token.is_mark() && token.meaning != Meaning::Role && token.meaning != Meaning::Filler)
          words.push_back(token.text);
      }
      if (words.size() == 2 && (words[0] == "@" || meaning_of(words[0]) == Meaning::Term) &&
          term_in(words[1])) {
        set_term(words[1]);
        if (!role.empty() && mentions(part, " in of for ")) role_with_term_ = part;
      } else if (!words.empty() && meaning_of(words.back()) == Meaning::Crashed &&
                 (words.size() == 1 || (words.size() == 2 && meaning_of(words[0]) == Meaning::Variable))) {
        crash = part;
        // In "follower, leader crashed", the crash is another server's.
        has_prose = has_prose || (!part.ends_with(role) && has_other_role(joined(text_.cells, " "), role));
        if (is_symbol(words.back()))
          row_.assumptions.push_back("A " + words.back() + " marks a crashed server.");
      } else if (meaning_of(part) == Meaning::Empty) {
        row_.has_log = true;
      } else {
        const bool is_role =
            !role.empty() && words.size() == 1 && is_among(" old former previous new ", words[0]);
        role = part;
        has_prose = has_prose || (!words.empty() && !is_role && !has_any(part, kDigits));
      }
      unused.push_back(role);
      unused_with_crash.push_back(part == crash ? part : role);
    }
    row_.crashed = row_.crashed || (!crash.empty() && !has_prose);
    if (std::string rest = joined(has_prose ? unused_with_crash : unused, ", "); !rest.empty())
      row_.remarks.push_back({std::move(rest), row_.entries.size(), is_enclosed_});
  }

  void read_cell(std::size_t at) {
    const std::string& cell = text_.cells[at];
    const Tokens tokens(cell);
    const std::vector<Column>& columns = style_.columns;
    const Column column = columns.empty() ? Column::Entries : columns[std::min(at, columns.size() - 1)];
    ++run_;
    in_box_ = column == Column::OneEntry && at < columns.size();
    if (column == Column::Term || column == Column::Other) {
      if (at >= columns.size())
        return fail(base::text("at most the header's ", columns.size(), " cells"), cell);
      if (column == Column::Term && !cell.empty() && cell != "?" && tokens[0].meaning != Meaning::Gap)
        set_term(cell);
      const auto crashed = cell_says_crashed(at < style_.headings.size() ? style_.headings[at] : "", cell);
      if (!crashed) row_.refusal = crashed.error().message;
      row_.crashed = row_.crashed || (crashed && *crashed);
    } else if (cell.empty()) {
      add({});
    } else if (column == Column::OneEntry && at < columns.size() &&
               (tokens.size() > 1 || can_be_pair(tokens[0])) &&
               !(tokens[0].is_term() && tokens[1].is_group())) {
      std::string inside = tokens.size() == 1 ? tokens[0].text : cell;
      if (tokens.size() > 1 && tokens[tokens.size() - 1].is_group() && !tokens[0].is_term())  // "x=1 (T1)"
        inside = tokens.text(0, tokens.size() - 1) + ',' + tokens[tokens.size() - 1].text;
      add_fields(inside, cell);
    } else {
      read_tokens(tokens, 0, false);
    }
  }

  void add_fields(const std::string& inside, const std::string& text) {
    TextEntry entry = entry_of_fields(inside, text);
    if (!has_term(entry)) return fail(kEntryForms, text);
    add(std::move(entry));
  }

  // NOLINTNEXTLINE(misc-no-recursion): sheet_of() bounds the depth of brackets.
  void read_tokens(const Tokens& tokens, std::size_t at, bool in_list) {
    while (at < tokens.size() && row_.error.empty()) {
      const Token& token = tokens[at];
      in_progress_list_ = in_progress_list_ && !token.is_name() && !token.is_group();
      is_enclosed_ = in_box_ || is_box(token) || (token.bracket == '[' && token.text.size() == 1) ||
                     (in_list && (token.bracket != '(' || token.separators > 0));
      if (in_list && token.separators > (at == 0 ? 0U : 1U)) add({});  // "[1,,2]"
      if (in_progress_list_ && token.is_number()) {
        row_.remarks.push_back({tokens[at++].text});
        has_progress_list_ = true;
      } else if (token.is_group()) {
        read_group(tokens, at++, in_list);
      } else if (token.is_term()) {
        at = read_term(tokens, at);
      } else if (token.is_mark() && (!row_.has_log || (token.is_equals() && (tokens[at + 1].is_term() ||
                                                                             tokens[at + 1].is_group())))) {
        skip_mark(tokens, at++);
      } else if (token.is_equals() || token.text == "#" || token.text == "//" || token.text == "%") {
        return read_comment(tokens, at, in_list);
      } else if (!in_list && is_final_check_mark(tokens, at)) {
        row_.signs.push_back(token.text);
        return annotate(tokens.text(at + (tokens[at + 1].text == "-" ? 2 : 1)));
      } else if (token.is_name()) {
        at = in_list && token.meaning != Meaning::Log && tokens[at + 1].is_group() &&
                     has_any(tokens[at + 1].text, "0123456789=") && token.text.size() > 4
                 ? at + 1  // the type in "[Entry(term=1)]"
                 : read_words(tokens, at);
      } else {
        at = read_sign(tokens, at);
      }
    }
  }

  void skip_mark(const Tokens& tokens, std::size_t at) {
    if (tokens[at - 1].is_name() && tokens[at - 1].meaning != Meaning::None) return;  // "log="
    if (!std::ranges::all_of(row_.entries, &TextEntry::is_gap)) {
      ++arrows_;
    } else if (at == 0 || tokens[at - 1].is_mark() ||
               (tokens[at - 1].is_term() && tokens[at].is_equals()) || tokens.text(at, at + 1) == ")") {
      row_.signs.push_back(tokens.text(at, at + 1));
    }
  }

  // "1 1 ✓ up to date". Under an index, or beside another one, the mark may be an entry.
  bool is_final_check_mark(const Tokens& tokens, std::size_t at) const {
    if (!is_check_mark(tokens[at]) || row_.entries.empty() || (at == 0 && !style_.columns.empty()))
      return false;
    const std::string rest = tokens.text(at);
    return text_.cells.back().ends_with(rest) && !has_any(rest, "0123456789:") &&
           !is_check_mark(tokens[at + 1]);
  }

  // Words make a comment. Without them, the sign may stand for an entry, or between two.
  void read_comment(const Tokens& tokens, std::size_t at, bool in_list) {
    const Token& first = tokens[at + 1];
    if (tokens.size() == 1 && tokens[0].is_equals() && text_.cells.back() != "=") {
      ++arrows_;  // between two boxes
    } else if (in_list || !has_letter(tokens.text(at + 1)) || first.is_mark() ||
               (first.is_term() && !tokens[at + 2].is_name())) {
      fail(kEntryForms, tokens.text(at));
    } else {
      annotate(tokens.text(at + 1));
    }
  }

  // Among spelled terms, "(term 3)" is an entry only if the other entries have parentheses too.
  bool is_current_term(const Token& group) {
    if (lower_case(group.text).starts_with("cur")) return true;
    const TextEntry* before = open_entry();
    return group.bracket == '(' &&
           (!style_.has_term_parentheses || (before != nullptr && !before->text.starts_with('(')));
  }

  // NOLINTNEXTLINE(misc-no-recursion)
  void read_group(const Tokens& tokens, std::size_t at, bool in_list) {
    const Token& group = tokens[at];
    const std::string marked =
        group.bracket == style_.spelled_list_bracket ? as_marked_terms(group.text) : "";
    const Tokens inner(marked.empty() ? group.text : marked);
    const std::string text = tokens.text(at, at + 1);
    const bool follows_term = open_entry() != nullptr && tokens[at - 1].is_term();
    const bool is_state = std::ranges::any_of(
        inner, [](const Token& token) { return tells_state(token) || token.meaning == Meaning::Term; });
    const bool is_list = !inner[0].is_name() || (group.bracket != '(' && has_any(group.text, "[{("));
    if (inner.size() == 0 || meaning_of(group.text) == Meaning::Gap ||
        (is_enclosed_ && meaning_of(group.text) == Meaning::Empty))
      return add({text});
    if (follows_term && inner[0].is_name() && !is_state) {
      const bool is_certain = group.is_glued || (inner[0].text.size() == 1 && inner[1].is_equals());
      return attach(group.text, is_certain ? TextEntry::Bond::Certain : TextEntry::Bond::Beside);
    }
    if (follows_term && group.is_glued && inner.size() == 1 && inner[0].is_term()) {
      row_.entries.pop_back();
      return add_fields(tokens[at - 1].text + ',' + group.text, tokens.text(at - 1, at + 1));
    }
    if (group.bracket == '(' && inner.size() > 2 && inner[0].meaning == Meaning::None &&
        has_word(inner[0].text) && !has_any(group.text, ",="))
      return annotate(group.text);  // "(was 1 1)" is not a pair
    if (inner.size() == 1 && inner[0].is_term()) boxes_.push_back(text);
    if ((in_list && !tokens[at - 1].is_mark()) ||
        (group.bracket == style_.entry_bracket &&
         (can_be_pair(group) ||
          (!is_state && has_any(group.text, ",=") && has_any(group.text, kDigits) && !is_list))) ||
        (style_.spells_terms && inner[0].meaning == Meaning::Term && inner.size() <= 3 &&
         !is_current_term(group)))
      return add_fields(group.text, text);
    if (!is_list || (group.bracket == '(' && inner[1].is_name() && !has_any(group.text, ",=")))
      return annotate(group.text);
    if ((group.bracket == '(' || group.bracket == '<') && inner.size() == 2 && inner[1].is_term() &&
        tokens[at - 1].meaning != Meaning::Log)
      row_.assumptions.emplace_back(
          "Two numbers in parentheses are two entries, not an entry with its index.");
    ++run_;
    const bool was_in_box = std::exchange(in_box_, in_box_ || is_box(group));
    read_tokens(inner, 0, true);
    in_box_ = was_in_box;
    ++run_;
  }

  // These return the next token to read.
  std::size_t read_term(const Tokens& tokens, std::size_t at) {
    const Token& next = tokens[at + 1];
    if (!row_.has_log && !tokens[at].is_number() &&
        (next.meaning == Meaning::Log || (next.bracket == '[' && !Tokens(next.text)[0].is_name()))) {
      set_term(tokens[at].text);  // "S1 T3 [1 1 2]"
      return at + 1;
    }
    if (next.is_colon() && tokens[at + 2].is_term()) {
      const std::size_t end = end_of_field(tokens, at + 2);
      add_fields(tokens.text(at, end), tokens.text(at, end));
      return end;
    }
    add({tokens[at].text, term_in(tokens[at].text)});
    const bool fills_cell = at == 0 && text_.separator != ' ' && next.is_name() &&
                            next.meaning == Meaning::None && next.text.size() > 1 && !tokens[2].is_mark();
    if (fills_cell) {  // "3 put x 5"
      attach(tokens.text(1), TextEntry::Bond::Beside);
      return tokens.size();
    }
    if (!next.is_colon() || !tokens[at + 2].is_word()) return at + 1;
    const std::size_t end = end_of_field(tokens, at + 2);
    attach(tokens.text(at + 2, end), TextEntry::Bond::Certain);
    return end;
  }

  std::size_t read_term_word(const Tokens& tokens, std::size_t at) {
    const std::size_t value = at + (tokens[at + 1].is_mark() ? 2 : 1);
    const bool is_current = tokens[at].text.size() > 4 || tokens[at - 1].meaning == Meaning::Filler;
    if (!is_current && style_.spells_terms) return value;
    if (!is_current && !row_.has_log && !tokens[value].is_term()) return value;  // the heading of the row
    if (!is_current && !row_.has_log && tokens[value + 1].is_term() && !tokens[at + 1].is_equals()) {
      if (at == 0) return value;
      row_.assumptions.emplace_back("The first number after \"term\" is the current term, not an entry.");
    }
    set_term(tokens[value].text);
    return value + 1;
  }

  std::size_t read_words(const Tokens& tokens, std::size_t at) {
    const Token& word = tokens[at];
    const Token& next = tokens[at + 1];
    if (word.meaning == Meaning::Term) return read_term_word(tokens, at);
    if (word.meaning == Meaning::Log ||
        (word.meaning == Meaning::Filler && (!row_.has_log || next.meaning != Meaning::None)))
      return at + 1;
    if (word.meaning == Meaning::Empty || meaning_of(tokens.text(at, at + 2)) == Meaning::Empty) {
      add({word.text});
      return at + 1;
    }
    std::size_t end = word.meaning == Meaning::Role || word.meaning == Meaning::Crashed
                          ? at + 1
                          : end_of_field(tokens, at);
    if (word.meaning == Meaning::Variable && next.is_number()) end = at + 2;
    if (word.meaning == Meaning::Role && next.meaning == Meaning::Crashed && next.separators == 0) ++end;
    if (next.is_mark() && !tokens[at + 2].is_glued && tokens[at + 3].is_mark() &&
        means(tokens[at + 2].text, {Meaning::Log, Meaning::Term, Meaning::Variable}))
      end = at + 2;  // "votedFor= log=1"
    in_progress_list_ = (names_progress(word.text) || word.text == "votes") && tokens[end - 1].is_number();
    const std::string text = tokens.text(at, end);
    const bool is_field = next.is_mark() && word.text.size() > 1 && !has_any(word.text, kDigits);
    const bool is_note = at == 0 && row_.has_log && word.text.size() > 2 &&
                         !has_any(tokens.text(0), kDigits) && tokens.text(0) == text_.cells.back();
    const bool is_range = row_.has_log && word.meaning == Meaning::Index && has_any(next.text, ".-") &&
                          at + 2 == tokens.size();  // "indices 1..3"
    if (is_note || is_range) {
      annotate(tokens.text(at));
      return tokens.size();
    }
    const TextEntry* entry = open_entry();
    const bool continues_prose =
        entry != nullptr && entry->bond == TextEntry::Bond::BareWord && entry->command == "not";
    if ((tells_state(word) && !continues_prose) ||
        (is_field && (entry == nullptr || (next.is_colon() && !entry->command.empty())))) {
      annotate(text);
    } else if (entry == nullptr || (next.is_colon() && !is_field)) {
      fail(base::text(kEntryForms,
                      row_.has_log && !is_enclosed_ && has_word(text) ? ", and # before a remark" : ""),
           text);
    } else {
      attach(text, is_field           ? TextEntry::Bond::Beside
                   : next.is_equals() ? TextEntry::Bond::Certain
                                      : TextEntry::Bond::BareWord);
    }
    return end;
  }

  std::size_t read_sign(const Tokens& tokens, std::size_t at) {
    constexpr std::size_t kMaxGapLength = 4;  // a longer line is a border, or a blank to fill in
    const std::string& word = tokens[at].text;
    const std::size_t cut = word.find_first_of("./");
    const std::vector<std::string> chain = cut_at(word, '-');
    const bool is_chain =
        std::ranges::all_of(chain, [](const auto& one) { return one.size() <= 2 && number_in(one); });
    if (word == "@") {
      set_term(tokens[++at].text);
    } else if (word == "?") {
      row_.has_log = row_.unknown = true;
    } else if (tokens[at].meaning == Meaning::Gap && word.size() <= kMaxGapLength) {
      add({word});
    } else if (word.starts_with(kDitto)) {
      row_.error = "expected a term, got a ditto mark. Write the terms that it stands for";
    } else if (const auto term = number_in(word.substr(0, word.size() - 1));
               term && is_letter(word.back())) {
      add({.text = word,
           .term = term,
           .command = word.substr(word.size() - 1),
           .bond = TextEntry::Bond::BareWord});  // "1a"
    } else if (cut != std::string::npos && number_in(word.substr(0, cut)) &&
               (cut + 1 < word.size() || at + 1 == tokens.size()) && !has_any(word.substr(cut + 1), "./")) {
      const std::size_t end = end_of_field(tokens, at);  // "1.2", "1/x=3", or the end of a sentence
      if (cut + 1 == word.size()) row_.signs.push_back(word.substr(cut));
      add_fields(tokens.text(at, end).replace(cut, 1, " "), tokens.text(at, end));
      return end;
    } else if (is_chain && !row_.has_log && !tokens[at + 1].is_term()) {
      for (const std::string& one : chain) add({one, number_in(one)});
      ++run_;
      row_.assumptions.emplace_back(
          "A dash between two numbers separates two entries, and makes no pair or range.");
    } else {
      fail(is_chain ? kPairForm : kEntryForms, tokens.text(at, at + 1));
    }
    return at + 1;
  }

  const TextRow& text_;
  const Style& style_;
  ParsedRow row_;
  std::string role_with_term_;
  Texts boxes_;  // terms that have brackets of their own
  std::string box_brackets_;
  bool in_box_ = false;       // within the brackets or the cell of one entry
  bool is_enclosed_ = false;  // Remark::is_enclosed for the current token
  std::size_t arrows_ = 0;    // between entries
  std::size_t run_ = 0;
  bool in_progress_list_ = false;   // after "nextIndex=4", numbers are not entries
  bool has_progress_list_ = false;  // such a number was skipped
};

}  // namespace

std::vector<std::uint64_t> ParsedRow::terms() const {
  std::vector<std::uint64_t> all;
  all.reserve(entries.size());
  for (const TextEntry& entry : entries) all.push_back(entry.term.value_or(0));
  return all;
}

bool ParsedRow::is_prose() const {
  const auto is_bare = [](const TextEntry& entry) { return entry.bond == TextEntry::Bond::BareWord; };
  const auto lacks_word = [](const TextEntry& entry) { return entry.command.empty(); };
  if (label.words > 2 && label.mark == 0) return true;
  if (entries.size() < 2) return !entries.empty() && is_bare(entries[0]);
  return std::any_of(entries.begin(), entries.end() - 1, is_bare) &&
         std::ranges::any_of(entries, lacks_word);
}

bool can_be_command(std::string_view text) {
  if (consists_of(text, "0123456789 ") || text == "[]") return true;
  if (has_bullet(text)) return false;
  if (text[0] == '#') return text.size() > 1 && !has_any(text, " :");
  return has_letter(text) && !is_symbol(text) &&
         (is_letter(text[0]) || has_any(text.substr(0, 1), "0123456789<[({_"));
}

bool tells_non_voter(std::string_view text) {
  if (mentions(text, " was former promoted ")) return false;
  if (lower_case(text) == "observer") return true;
  const bool is_denied = mentions(text, " non not no n false ") || text.ends_with("=0");
  return mentions(text, is_denied ? " voter voting " : " learner learners nonvoter nonvoting ");
}

bool asks_about_crash(std::string_view heading) {
  const std::string_view word = asked_word(heading);
  return meaning_of(word) == Meaning::Crashed || is_among(kRunning, word);
}

base::Result<bool> cell_says_crashed(const std::string& heading, const std::string& cell) {
  if (tells_snapshot(heading + ' ' + cell)) return base::Error{expected(kWholeLog, heading + ' ' + cell)};
  const bool is_answer = is_among(kYes, cell) || is_among(kNo, cell);
  if (const std::string said = is_answer ? heading + '=' + cell : cell; tells_non_voter(said))
    return base::Error{expected(kOnlyVoters, said)};
  if (meaning_of(cell) == Meaning::Crashed) return true;
  if (!asks_about_crash(heading) || consists_of(cell, "-") || is_among(kRunning, cell)) return false;
  const bool asks_crashed = meaning_of(asked_word(heading)) == Meaning::Crashed;
  if (is_among(kYes, cell)) return asks_crashed;
  if (is_among(kNo, cell)) return !asks_crashed;
  return base::Error{expected("yes or no under " + excerpt(heading), cell)};
}

Style style_of(const std::vector<TextRow>& rows) {
  Style style;
  std::vector<std::pair<std::string, std::string>> beginnings;
  std::vector<std::uint64_t> numbers;  // that stand before a single cell
  bool has_lists = false;
  for (const TextRow& row : rows) {
    const Tokens first(row.cells[0]);
    // In "leader 1 1; follower 1; follower 2", the numbers are logs.
    const bool can_be_name =
        first.size() > 2 || row.cells.size() > 1 || rows.front().line != rows.back().line;
    if (row.cells.size() == 2 && row.separator != ',' && number_in(row.cells[0])) {
      numbers.push_back(*number_in(row.cells[0]));
      has_lists = has_lists || has_any(row.cells[1], ",[") || Tokens(row.cells[1])[1].is_term();
    }
    if (can_be_name && first[0].is_name() && first[1].is_number())
      beginnings.emplace_back(first[0].text, first[1].text);
    const Tokens tokens(joined(row.cells, " "));
    if (is_term_with_command(tokens, 0) && is_term_with_command(tokens, end_of_field(tokens, 2)))
      style.begins_with_entry = true;
    const auto spelled_length = [&](std::size_t at) -> std::size_t {
      const Tokens inner(tokens[at].is_group() ? tokens[at].text : "");
      if (inner[0].meaning == Meaning::Term && inner.size() <= 3) return 1;
      const std::size_t value = tokens[at + 1].is_mark() ? 2 : 1;
      return tokens[at].meaning == Meaning::Term && tokens[at + value].is_number() ? value + 1 : 0;
    };
    for (std::size_t at = 0; at < tokens.size(); ++at) {
      if (tokens[at].bracket == tokens[at + 1].bracket && can_be_pair(tokens[at]) &&
          can_be_pair(tokens[at + 1]))
        style.entry_bracket = tokens[at].bracket;
      if (tokens[at].is_group() && has_any(as_marked_terms(tokens[at].text), " "))
        style.spelled_list_bracket = tokens[at].bracket;
      const std::size_t length = spelled_length(at);
      style.spells_terms = style.spells_terms || (length > 0 && spelled_length(at + length) > 0);
      if (length == 1 && spelled_length(at + 1) == 1 && tokens[at].bracket == '(' &&
          tokens[at + 1].bracket == '(')
        style.has_term_parentheses = true;
    }
  }
  style.has_number_labels = has_lists && numbers.size() > 1 && counts_up(numbers);
  std::ranges::sort(beginnings);
  for (auto from = beginnings.begin(); from != beginnings.end();) {
    const auto to =
        std::find_if(from, beginnings.end(), [&](const auto& one) { return one.first != from->first; });
    if (to - from > 1 && std::adjacent_find(from, to) == to) style.numbered.push_back(from->first);
    from = to;
  }
  // A name alone in its cell shows that the 1 of "Follower 1,1,3" is no entry, unlike that of "A 1,1,3".
  style.has_label_column = std::ranges::any_of(rows, [](const TextRow& row) {
    const Tokens first(row.cells[0]);
    return row.cells.size() > 1 && first.size() == 1 && first[0].is_name() && term_in(row.cells[1]);
  });
  return style;
}

ParsedRow parse_row(const TextRow& row, const Style& style) { return RowReader(row, style).read(); }

std::vector<ParsedRow> parse_rows(const std::vector<TextRow>& rows, const Style& style) {
  std::vector<ParsedRow> parsed;
  parsed.reserve(rows.size());
  for (const TextRow& row : rows) parsed.push_back(parse_row(row, style));
  return parsed;
}

std::vector<std::string> assignments_in(const TextRow& row) {
  const Tokens tokens(joined(row.cells, " "));
  std::vector<std::string> all;
  for (std::size_t at = 0; at < tokens.size(); at += 3) {
    if (!tokens[at].is_name() || tokens[at].text.size() > 1 || !tokens[at + 1].is_equals() ||
        !tokens[at + 2].is_word())
      return {};
    all.push_back(tokens.text(at, at + 3));
  }
  return all;
}

}  // namespace raftarium::tables::reader
