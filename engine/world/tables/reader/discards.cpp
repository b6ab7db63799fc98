#include "tables/reader/discards.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>

#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/markup.h"

namespace raftarium::tables::reader {

namespace {

using Place = Discard::Place;

// Numbers after these words are not terms. The first kind may have a list of them, the second only one.
constexpr std::string_view kListWords =
    " index indexes indices idx next match last prev total sum average copies servers nodes peers"
    " voters members votes config ";
constexpr std::string_view kNumberWords =
    " answer case chapter count date duration example hint homework hw lab marks note notes part points"
    " q round scenario score section seed size step task time timeout ";
// These announce entries, also a single one.
constexpr std::string_view kEntryWords = " uncommitted pending unstable then ";

// The stage that took a line for the header may have been misled by a label, as in "Index: A [1]".
bool is_whole_line(Place place) { return place == Place::Line || place == Place::Header; }

// What the numbers after a word are.
enum class Subject : unsigned char { Nothing, List, Number, Entries, UnknownWord, Server };

// "2", "T2", "2:a", "~2"; not "S2", a year or a time stamp.
bool is_like_entry(const Token& token) {
  constexpr std::ptrdiff_t kYearDigits = 4;
  const std::string& text = token.text;
  const auto is_digit_like = [](char c, char) { return is_digit(c); };
  return token.is_word() && !token.is_name() && has_any(text, kDigits) &&
         std::search_n(text.begin(), text.end(), kYearDigits, '0', is_digit_like) == text.end();
}

// In "10 points", the number is a count.
bool is_counted_word(const Token& token) {
  return token.is_name() && token.text.size() > 1 && !has_any(token.text, kDigits) &&
         !means(token.text, {Meaning::Crashed, Meaning::Role, Meaning::Term, Meaning::Variable});
}

// Adjacent tokens that are written like entries.
struct EntryRun {
  std::size_t entries = 0;
  std::size_t end = 0;     // the token after it
  bool is_count = false;   // a single number before a word
  bool is_listed = false;  // in square brackets
};

EntryRun run_of_words(const Tokens& tokens, std::size_t at) {
  EntryRun run{.end = at};
  for (bool is_apart = false; at < tokens.size(); ++at) {
    const Token& token = tokens[at];
    if (run.entries > 0 && token.is_glued && (!token.is_colon() || tokens[at + 1].is_glued)) {
      run.end = at + 1;  // the rest of "2:x=1"
    } else if (is_like_entry(token)) {
      const bool counts = is_counted_word(tokens[at + 1]);
      if (run.entries > 0 && counts && (is_apart || token.separators > 0)) break;  // "Quiz 2, 10 points"
      run.entries += std::ranges::count(token.text, '-') > 1 ? 2 : 1;              // "1-1-2"
      run.is_count = counts && run.entries == 1;
      run.end = at + 1;
      is_apart = token.text.ends_with('.');
    } else if (run.entries == 0 || token.is_group() || token.is_colon() || token.is_name() ||
               token.text == "/") {
      break;
    } else {
      is_apart = true;
    }
  }
  return run;
}

// "[1, 1]", "[1][1]", "(1,a) (1,b)", "[{Term:1} {Term:1}]"
// NOLINTNEXTLINE(misc-no-recursion): sheet_of() bounds the depth of brackets.
EntryRun run_at(const Tokens& tokens, std::size_t at) {
  if (!tokens[at].is_group()) return run_of_words(tokens, at);
  EntryRun run{
      .end = at,
      .is_listed = tokens[at].bracket == '[' && (!tokens[at].is_glued || tokens[at - 1].is_mark())};
  for (; tokens[run.end].bracket == tokens[at].bracket; ++run.end) {
    const Tokens inner(tokens[run.end].text);
    const EntryRun first = run_at(inner, 0);
    const std::string& text = tokens[run.end].text;
    const bool has_fields =
        mentions(text, " t term ") && has_any(text, kDigits) &&
        (tokens[at].bracket != '(' || (mentions(text, " i index ") && has_any(text, "=:")));
    const bool is_pair = inner.size() > 1 && is_like_entry(inner[inner.size() - 1]) &&
                         inner[inner.size() - 1].separators > 0;
    if ((first.entries == 0 || (first.is_count && inner[1].separators == 0)) && !has_fields && !is_pair)
      break;
    run.entries += std::max<std::size_t>(first.entries, 1);
  }
  return run;
}

// "-", "[]", "(empty)", "[x]", and after a mark "same as above": a log that does not begin with a term.
bool stands_for_log(const Tokens& tokens, std::size_t at, bool follows_mark) {
  const Token& token = tokens[at];
  if (token.bracket == '[') return true;
  if (token.meaning == Meaning::Gap && token.text.size() <= 4)  // a longer line is a border
    return follows_mark || !(tokens[at + 1].is_name() || tokens[at + 1].is_term());
  if (token.text.empty()) return false;
  if (token.is_word() && !has_letter(token.text) && !has_any(token.text, kDigits)) return follows_mark;
  return meaning_of(token.text) == Meaning::Empty ||
         (follows_mark &&
          (meaning_of(token.text) == Meaning::Crashed || is_among(" same identical unknown ", token.text)));
}

class DiscardChecker {
 public:
  DiscardChecker(const Sheet& sheet, const std::vector<ServerRow>& servers)
      : first_line_(sheet.rows[servers[0].row].line), has_state_header_(sheet.state_header.has_value()) {
    for (const auto& [row, parsed] : servers) {
      const Label& label = parsed.label;
      names_.insert(label.name);
      series_.insert(label.series);
      marks_ += label.mark == ')' ? '\0' : label.mark;
      has_roles_ = has_roles_ || label.has_role;
      has_free_names_ = has_free_names_ || (label.words > 0 && label.series.empty() && !label.has_role);
      for (const TextEntry& entry : parsed.entries) terms_.insert(entry.term.value_or(0));
    }
    // Other lines may mention a server that the user has dropped.
    for (const Discard& discard : sheet.discards) {
      if (discard.place == Place::Explained) names_.insert(label_of(Tokens(discard.text), {}).name);
    }
    // A single name does not show how the other servers would be named.
    has_free_names_ = has_free_names_ || (names_.size() == 1 && servers[0].parsed.label.exists());
  }

  bool could_be_log(const Discard& discard) const {
    Texts emphasis;
    const std::string plain = without_markup(discard.text, emphasis);
    const Tokens tokens(plain.empty() ? discard.text : plain);
    const bool tells_state = std::ranges::any_of(tokens, [](const Token& token) {
      return means(token.text, {Meaning::Role, Meaning::Crashed, Meaning::Variable});
    });
    if (discard.place == Place::InEntry && !tells_state) return true;
    if (discard.place == Place::BetweenEntries && (has_any(plain, kDigits) || plain.size() < 3))
      return true;
    const bool tells_of_others = mentions(plain, " other others remaining ") && !has_any(plain, "?") &&
                                 mentions(plain, " empty same identical ");
    // Above the logs, a word and a number is a title.
    const bool is_short_row = discard.line > first_line_ && tokens.size() == 2 && tokens[0].is_name() &&
                              subject_of(tokens[0].text, discard.place) == Subject::UnknownWord &&
                              marks_.contains('\0') && is_term_of_table(tokens[1]);
    // Among logs without names, any line of numbers and signs may be one, except a date or "2/7". So may a
    // line with numbers whose bracket is never closed.
    const auto numbers =
        std::ranges::count_if(tokens, [](const Token& token) { return has_any(token.text, kDigits); });
    const bool is_all_signs = (numbers > 1 ? !has_word(plain) : !has_letter(plain)) &&
                              !has_any(plain, "/") && !is_time_stamp(plain);
    const bool is_unclosed = has_any(plain, "([{") && !has_any(plain, ")]}");
    const bool is_bare_row = names_ == std::set<std::string>{""} && !has_roles_ &&
                             has_any(plain, kDigits) && (is_all_signs || is_unclosed);
    if (discard.place == Place::Line && (tells_of_others || is_short_row || is_bare_row)) return true;
    return discard.place != Place::Explained && has_log(tokens, discard.place);
  }

 private:
  // The name before a place in the text.
  struct Owner {
    Subject subject = Subject::Nothing;
    std::string word{};
    char mark = 0;            // after the name
    bool is_adjacent = true;  // no other word has followed it
    bool lacks_row = false;   // it is named like the servers, but is none of them
  };

  // NOLINTNEXTLINE(misc-no-recursion)
  bool has_log(const Tokens& tokens, Place place) const {
    const bool is_question = tokens[tokens.size() - 1].text.ends_with('?');
    Owner owner;
    for (std::size_t at = 0; at < tokens.size();) {
      const Token& token = tokens[at];
      if (const EntryRun run = run_at(tokens, at); run.entries > 0) {
        owner.is_adjacent = owner.is_adjacent && token.separators == 0;
        if (is_log(owner, run, tokens, place)) return true;
        at = run.end;
        owner.mark = 0;
        if (owner.subject == Subject::Nothing || owner.subject == Subject::Server)
          owner = {Subject::UnknownWord};
      } else if ((owner.mark != 0 || owner.is_adjacent) && stands_for_log(tokens, at, owner.mark != 0) &&
                 may_be_server(owner, place)) {
        return true;
      } else if (token.is_name() || (at == 0 && is_letter_label(tokens))) {
        at = read_name(tokens, at, place, owner);
        if (owner.lacks_row && is_whole_line(place) && (!is_question || tokens[at].is_colon())) return true;
      } else {
        if (token.is_group() && owner.subject != Subject::List &&
            has_log(Tokens(token.text), Place::Remark))
          return true;
        if (token.is_mark()) owner.mark = token.is_colon() ? ':' : '=';
        ++at;
      }
    }
    return false;
  }

  // "(a)", "B.", "c)"
  static bool is_letter_label(const Tokens& tokens) {
    const std::string_view name = base::trimmed(tokens[0].text, ".");
    return name.size() == 1 && is_letter(name[0]) &&
           (tokens[0].is_group() || tokens[0].text.size() > 1 || tokens[1].is_colon());
  }

  // Returns the token after the name.
  std::size_t read_name(const Tokens& tokens, std::size_t at, Place place, Owner& owner) const {
    const Token& token = tokens[at];
    const bool has_colon = tokens[at + 1].is_colon();
    const bool is_named = owner.subject == Subject::Server || owner.subject == Subject::List;
    // "Follower A"
    if (owner.subject == Subject::Server && owner.mark == 0 && !has_colon && token.text.size() == 1)
      return at + 1;
    // "S1 has the log", "New node:"
    if ((token.meaning == Meaning::Filler && !has_colon) ||
        (is_named && owner.mark == 0 && token.meaning == Meaning::Log) ||
        (owner.subject == Subject::UnknownWord && owner.is_adjacent && owner.mark == 0 &&
         means(token.text, {Meaning::Server, Meaning::Log}) && has_colon)) {
      owner.is_adjacent = false;
      return at + 1;
    }
    const std::string word(base::trimmed(token.text, "*_`'$.;"));
    Label label = label_of(Tokens(word), {});
    const bool is_label = at == 0 && place == Place::Line && is_letter_label(tokens);
    if (tokens[++at].is_number() && label.series.empty() &&
        means(word, {Meaning::None, Meaning::Server, Meaning::Role})) {
      const Label numbered = label_of(Tokens(word + ' ' + tokens[at].text), {.is_numbered = true});
      // The colon of "Leader 2:x=7" is part of an entry. "Server 1 2 3" is a header only if S1 has a row.
      if (label.has_role           ? tokens[at + 1].is_colon() && !tokens[at + 2].is_glued
          : place == Place::Header ? tokens[at].separators == 0 && lacks_row(numbered, true)
                                   : is_in_series(numbered)) {
        label = numbered;
        ++at;
      }
    }
    // Among the headings of Figure 2's state, "leader" is one too.
    const bool is_heading = place == Place::Header && has_state_header_;
    const bool is_server = is_label || is_in_series(label) ||
                           (label.has_role && !is_heading && (has_roles_ || place != Place::Remark));
    owner = {.subject = is_server ? Subject::Server : subject_of(word, place),
             .word = token.text,
             .lacks_row = lacks_row(label, tokens[at].is_colon() && !tokens[at + 1].is_glued)};
    return at;
  }

  // Without a colon, "A" is more often a word, and "S1" may be another name of the row "Leader".
  bool lacks_row(const Label& label, bool has_colon) const {
    if (label.has_role) return has_roles_ && has_colon && label.name.empty();
    if (label.series.empty() || !series_.contains(label.series) || names_.contains(label.name))
      return false;
    return has_any(label.name, kDigits) ? has_colon || series_.size() == 1
                                        : has_colon && label.series != "a";
  }

  bool is_in_series(const Label& label) const {
    return label.series == kUsualSeries || (!label.series.empty() && series_.contains(label.series));
  }

  bool is_term_of_table(const Token& token) const {
    return token.is_term() && terms_.contains(*term_in(token.text));
  }

  Subject subject_of(const std::string& word, Place place) const {
    // Among free names, these may be names too.
    if (is_among(" max min majority quorum ", word))
      return has_free_names_ ? Subject::UnknownWord : Subject::List;
    if (is_among(kEntryWords, word)) return Subject::Entries;
    if (place == Place::Remark && is_among(" committed applied state ", word)) return Subject::Number;
    if (means(word, {Meaning::Index, Meaning::Variable, Meaning::Command}) || mentions(word, kListWords))
      return Subject::List;
    if (meaning_of(word) == Meaning::Log) return Subject::UnknownWord;
    const bool is_title =
        is_among(kNumberWords, stem_of(word)) || word.ends_with('?') || resembles_server(word);
    return meaning_of(word) != Meaning::None || is_title ? Subject::Number : Subject::UnknownWord;
  }

  // Whether the name and its mark could begin a row of this table. In a remark, "ci=2" is only a field.
  bool may_be_server(const Owner& owner, Place place) const {
    const bool has_usual_mark = marks_.contains(owner.mark);
    const bool is_heading = place == Place::Header && meaning_of(owner.word) == Meaning::Log;  // "log[]"
    return owner.subject == Subject::Server ||
           (owner.subject == Subject::UnknownWord && has_free_names_ && has_usual_mark &&
            (owner.mark != 0 || (is_whole_line(place) && !is_heading)));
  }

  bool is_log(const Owner& owner, const EntryRun& run, const Tokens& tokens, Place place) const {
    if (owner.subject == Subject::List) return false;
    if (place == Place::Header && owner.subject != Subject::Server) {
      // A heading is repeated for each index: "Eintrag 1, Eintrag 2".
      const auto is_owner = [&](const Token& token) { return token.text == owner.word; };
      return owner.subject == Subject::UnknownWord &&
             (owner.mark == ':' ||
              (has_free_names_ && (run.entries > 1 || std::ranges::count_if(tokens, is_owner) == 1)));
    }
    if (run.entries > 1) return true;
    if (owner.subject == Subject::Server) return !run.is_count || owner.is_adjacent;
    if (owner.subject == Subject::Number || (run.is_count && owner.mark == 0)) return false;
    if (owner.subject == Subject::Entries) return !run.is_count;
    // A bare number is a page number, unless it could continue the log above it.
    const Token& last = tokens[run.end - 1];
    if (owner.subject == Subject::Nothing)
      return place == Place::Line && run.end == tokens.size() && last.is_term() && !terms_.empty() &&
             *term_in(last.text) <= *terms_.rbegin() + 1;
    if (may_be_server(owner, place)) return true;
    const bool is_marked = owner.mark == ':' || (owner.mark != 0 && has_any(marks_, "="));
    return run.is_listed || (is_marked && !run.is_count && place == Place::Line);
  }

  std::size_t first_line_;  // of the servers
  bool has_state_header_;
  std::set<std::string> names_;
  std::set<std::string> series_;
  std::set<std::uint64_t> terms_;
  std::string marks_;  // that end the servers' names; '\0' for none
  bool has_roles_ = false;
  bool has_free_names_ = false;
};

// Besides roles, crashes and Figure 2's variables, these are all the words that a remark may have without a #.
constexpr std::string_view kHarmlessWords =
    " an the and but then not now is was at by for from in of to too just old new current former previous last"
    " elected voted promoted learner voter alive up running online restarted recovered rebooted partitioned"
    " back isolated disconnected unreachable slow stale outdated date up-to-date behind lagging missing short ok"
    " conflict conflicts conflicting diverged divergent uncommitted ";

// The value of these is a name or has a unit, so it may be any one word.
constexpr std::string_view kNamedValues =
    " vote voted leader id addr address host ip url zone region rack version time timer timeout ";

// Under any other heading or key, a number may be an entry, or count entries or servers.
bool explains_numbers(const std::string& key) {
  return meaning_of(key) == Meaning::Variable || mentions(key, kListWords) || mentions(key, kNamedValues) ||
         mentions(key, " ci commit applied lag port priority weight ");
}

// Whether each row has a field with this key, which makes it a column: "ci=2".
bool is_column(const std::string& key, const std::vector<ServerRow>& servers) {
  const auto is_field = [&](const Remark& remark) {
    const Tokens tokens(remark.text);
    return tokens[0].text == key && tokens[1].is_mark();
  };
  return servers.size() > 1 && std::ranges::all_of(servers, [&](const ServerRow& server) {
           return std::ranges::any_of(server.parsed.remarks, is_field);
         });
}

// Whether the text is only data for this key: numbers, servers, or signs for "none". Other words are free text.
bool is_value(const std::string& key, std::string text, const std::vector<ServerRow>& servers) {
  if (mentions(key, kNamedValues) && !has_any(text, " ")) return true;
  std::ranges::replace_if(text, [](char c) { return has_any("()[]{}:=;/", {&c, 1}); }, ' ');
  const Tokens tokens(text);
  return std::ranges::all_of(tokens, [&](const Token& token) {
    const std::string name = label_of(Tokens(token.text), {}).name;
    const auto is_named = [&](const ServerRow& server) { return server.parsed.label.name == name; };
    return token.is_number() || means(token.text, {Meaning::Gap, Meaning::Empty, Meaning::Server}) ||
           is_among(" -1 ? n a yes no true false self ms statefollower statecandidate stateleader ",
                    token.text) ||
           (!name.empty() && std::ranges::any_of(servers, is_named));
  });
}

// The token after "commit 2", "votedFor=S1" or "nextIndex=[4 3]". `key` is the first token. Free text is no value.
std::size_t end_of_value(const Tokens& tokens, std::size_t key, const std::vector<ServerRow>& servers) {
  if (tokens[key + 1].is_mark() && !tokens[key + 2].is_number())
    return key + (is_value(tokens[key].text, tokens[key + 2].text, servers) ? 3 : 2);
  std::size_t at = key + (tokens[key + 1].is_mark() ? 2 : 1);
  while (is_like_entry(tokens[at]) && (consists_of(tokens[at].text, "0123456789.-") ||
                                       is_value(tokens[key].text, tokens[at].text, servers))) {
    ++at;
    if (!names_progress(tokens[key].text)) break;
  }
  return at;
}

// No list of suspicious words could be complete, so each word must be known, and each number explained by a word.
bool is_harmless(std::string remark, const std::vector<ServerRow>& servers) {
  std::ranges::replace_if(remark, [](char c) { return has_any("()[];!", {&c, 1}); }, ' ');
  const Tokens tokens(base::trimmed(remark, ". "));
  const bool counts_missing = mentions(remark, " missing behind ");
  const bool has_role = mentions(remark, " leader follower candidate ");
  for (std::size_t at = 0; at < tokens.size();) {
    const Token& token = tokens[at];
    const auto is_named = [&](const ServerRow& server) { return server.parsed.label.name == token.text; };
    if (token.meaning == Meaning::Variable || is_among(" index indexes indices idx timeout ", token.text) ||
        (has_role && token.meaning == Meaning::Term && tokens[at - 1].meaning == Meaning::Filler) ||
        (tokens[at + 1].is_mark() && explains_numbers(token.text) && is_column(token.text, servers))) {
      at = end_of_value(tokens, at, servers);
    } else if (means(token.text, {Meaning::Role, Meaning::Crashed}) ||
               is_among(kHarmlessWords, token.text) ||
               (counts_missing && (token.is_number() || is_among(" entry entries ", token.text))) ||
               (at > 0 && token.is_word() && std::ranges::any_of(servers, is_named))) {
      ++at;
    } else {
      return false;
    }
  }
  return true;
}

// Whether the cells under this heading are the lengths of their rows' logs.
bool has_lengths(const std::string& heading, const Sheet& sheet, const std::vector<ServerRow>& servers) {
  return std::ranges::all_of(servers, [&](const ServerRow& server) {
    return std::ranges::any_of(sheet.ignored_cells, [&](const IgnoredCell& cell) {
      return cell.heading == heading && cell.line == sheet.rows[server.row].line &&
             number_in(cell.text) == server.parsed.entries.size();
    });
  });
}

// A cell is a remark, unless it is a value. Under an unknown heading, a number must stand before the log, in a column
// that has one in most rows.
bool is_harmless(const IgnoredCell& cell, const Sheet& sheet, const std::vector<ServerRow>& servers) {
  if (cell.text.starts_with("# ") || is_harmless(cell.text, servers)) return true;
  // A dropped row, or a sentence that its commas have cut into cells.
  const auto is_no_row = [&](const Discard& whole) {
    return whole.line == cell.line &&
           (whole.place == Place::Explained || (whole.place == Place::Line && has_any(whole.text, ".?:")));
  };
  const auto is_filled = [&](const IgnoredCell& one) {
    return one.heading == cell.heading && !one.text.empty();
  };
  const bool is_usual = 2 * std::ranges::count_if(sheet.ignored_cells, is_filled) > std::ssize(servers);
  const bool is_explained = explains_numbers(cell.heading) || !has_any(cell.text, kDigits) ||
                            (is_usual && !cell.follows_log && !mentions(cell.heading, " count times ")) ||
                            has_lengths(cell.heading, sheet, servers);
  return (is_explained && is_value(cell.heading, cell.text, servers)) ||
         std::ranges::any_of(sheet.discards, is_no_row);
}

// The first remark of the row that is neither harmless nor in its comment.
std::optional<std::string> doubtful_remark(const TextRow& row, const ParsedRow& parsed,
                                           const std::vector<ServerRow>& servers) {
  const Tokens tokens(row.plain);
  const auto sign = std::ranges::find_if(
      tokens, [](const Token& token) { return token.is_word() && is_among(" # // % ", token.text); });
  const std::string comment = sign == tokens.end() ? "" : row.plain.substr(sign->end);
  const auto is_in_comment = [&](const std::string& part) { return comment.contains(part); };
  bool in_list = false;  // each further number of "nextIndex=4 3 2" is a remark of its own
  for (const Remark& remark : parsed.remarks) {
    if (in_list && number_in(remark.text)) continue;
    in_list = names_progress(remark.text) || remark.text.starts_with("votes");
    const Texts parts = cut_at(remark.text, ',');
    if (!std::ranges::all_of(parts, is_in_comment) && !is_harmless(remark.text, servers))
      return remark.text;
  }
  return std::nullopt;
}

// How many entries the text claims that a log has: 4 for "lastIndex=4" or "commit 4".
std::uint64_t claimed_entries(const std::string& text) {
  std::uint64_t most = 0;
  std::string letters;  // since the last number or sign
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (is_letter(text[at])) letters += lower_case(text.substr(at, 1));
    if (is_letter(text[at]) || has_any(" _:=", text.substr(at, 1))) continue;
    const auto number = number_in(text.substr(at, text.find_first_not_of(kDigits, at) - at));
    for (const std::string_view key : {"lastindex", "lastlogindex", "length", "len", "logsize", "commit",
                                       "committed", "commitindex", "commitidx", "applied"}) {
      if (letters.ends_with(key)) most = std::max(most, number.value_or(0));
    }
    letters.clear();
  }
  return most;
}

// Whether the text names an index beyond the end of the log in its line, or of all logs if its line has none.
bool counts_more_entries(const Discard& discard, const Sheet& sheet,
                         const std::vector<ServerRow>& servers) {
  if (discard.place != Place::Remark && discard.place != Place::Line) return false;
  const std::uint64_t claimed = claimed_entries(discard.text);
  const auto is_there = [&](const ServerRow& server) {
    return sheet.rows[server.row].line == discard.line;
  };
  const bool is_about_any = std::ranges::none_of(servers, is_there);
  return std::ranges::none_of(servers, [&](const ServerRow& server) {
    return (is_about_any || is_there(server)) &&
           (server.parsed.unknown || server.parsed.entries.size() >= claimed);
  });
}

// Whether a remark has a word for a crash, and neither denies it nor tells of a later restart.
bool tells_crash(std::string remark) {
  std::ranges::replace_if(remark, std::not_fn(is_letter), ' ');
  bool is_down = false;
  std::string before;
  for (const std::string& word : base::words_in(remark)) {
    if (meaning_of(word) == Meaning::Crashed && !is_among(" not never step steps stepped ", before))
      is_down = true;
    if (is_among(" restarted recovered rebooted back ", word) &&
        !mentions(remark, " not never will until before after again comes rolled "))
      is_down = false;
    before = word;
  }
  return is_down;
}

const char* advice_for(Place place) {
  switch (place) {
    case Place::Line:
      return "Write each log on its own line after one name, such as \"S1: 1 1 2\", or remove this line";
    case Place::Header:
      return "If it is a header, begin it with \"index\". Otherwise name all logs alike, such as \"S1: 1 2 3\"";
    case Place::Remark:
      return "Write all entries as one log, such as \"S1: 1 1 2\", or remove this text";
    default:
      return "Write a term for each entry, such as [1][1][2], and a remark after the log and a #";
  }
}

base::Error refusal(std::size_t line, const std::string& text, const char* advice) {
  return {base::text("line ", line, ": cannot ignore \"", excerpt(text), "\", which may be part of a log. ",
                     advice)};
}

}  // namespace

base::Status check_discards(Sheet& sheet, const std::vector<ServerRow>& servers) {
  const DiscardChecker checker(sheet, servers);
  for (const Discard& discard : sheet.discards) {
    if (checker.could_be_log(discard) || counts_more_entries(discard, sheet, servers))
      return refusal(discard.line, discard.text, advice_for(discard.place));
  }
  for (const auto& [row, parsed] : servers) {
    if (const auto remark = doubtful_remark(sheet.rows[row], parsed, servers))
      return refusal(
          sheet.rows[row].line, *remark,
          "Write a term for each entry, and any remark after the log and a #, such as \"S1: 1 1 2 # remark\"");
  }
  for (const auto& [row, parsed] : servers) {
    Texts remarks;
    for (const Remark& remark : parsed.remarks) remarks.push_back(remark.text);
    for (const TextEntry& entry : parsed.entries) {
      if (entry.text.ends_with(", crashed)"))
        remarks.push_back(entry.text);  // "(term 1) (term 3, crashed)"
    }
    // If the servers are columns, they share their line, and a crash may have been read for another one.
    const std::size_t line = sheet.rows[row].line;
    const bool has_crash = std::ranges::any_of(servers, [&](const ServerRow& other) {
      return other.parsed.crashed && sheet.rows[other.row].line == line;
    });
    for (const IgnoredCell& cell : sheet.ignored_cells) {
      if (cell.line == line && !has_crash) remarks.push_back(cell.text);
    }
    // A crash that was read is in doubt if a restart follows it, as in "(crashed) (restarted)".
    const std::string all = joined(parsed.crashed ? sheet.rows[row].cells : remarks, " ");
    if (parsed.crashed ? !tells_crash("crashed " + all) : tells_crash(all))
      return sheet.error(row,
                         "cannot tell from \"" + excerpt(all) +
                             "\" whether the server is down. If it is, write only (crashed) after its log. "
                             "Otherwise remove the remark about the crash");
  }
  for (const IgnoredCell& cell : sheet.ignored_cells) {
    if (!is_harmless(cell, sheet, servers))
      return refusal(
          cell.line, cell.text,
          "Write a term for each entry. Give the column a known heading such as \"term\", remove this text, or "
          "begin its cell with \"# \"");
    if (number_in(cell.text) && has_letter(cell.heading) && !explains_numbers(cell.heading))
      sheet.assume("The numbers under \"" + excerpt(cell.heading) +
                   "\" are neither entries nor current terms.");
  }
  return {};
}

}  // namespace raftarium::tables::reader
