#include "logs/files/prose.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "logs/lines/record.h"
#include "logs/lines/scan.h"
#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

bool is_sentence(std::string_view text) {
  if (text.empty() || text[0] == '[' || text.find_first_of("=|{") != kNone) return false;
  if (begins_with(text, "we ") || text.ends_with(" AM") || text.ends_with(" PM")) return true;
  for (Scan scan(text); !scan.done();) {
    if (word_list("personal").has(up_to(scan.take_word(), "?!"))) return true;
  }
  return false;
}

// Whether the word contains a generated id. That of a container looks like that of a member.
bool has_generated_id(std::string_view word) {
  constexpr std::size_t kFewestDigits = 6;
  for (std::size_t at = 0; at < word.size(); ++at) {
    const std::string_view part = word.substr(at, end_of_run(word, at, is_alnum) - at);
    if (all_of(part, is_hex_digit) && (part.size() >= kFewestDigits || (part == word && part.size() > 3)))
      return true;
    at += part.size();
  }
  return false;
}

// Returns the only word that looks like a member's name: "etcd-1", "node 2". Otherwise the result is empty.
std::string member_in(std::string_view text, bool is_command = false) {
  std::string plain(text);
  for (char& c : plain) c = is_alnum(c) || is_one_of(c, '-', '_', '.') ? c : ' ';
  std::string name;
  std::string before;
  for (std::string word : base::words_in(plain)) {
    if (word.ends_with(".log")) word.resize(word.size() - 4);
    if (number_in(word) && word_list("numbered").has(before)) word.insert(0, lowered(before));
    before = word;
    const bool is_version =
        word.size() > 1 && ((lower(word[0]) == 'v' && is_digit(word[1])) || word.contains('.'));
    if (word.empty() || !is_letter(word[0]) || !is_digit(word.back()) || is_version ||
        has_generated_id(word) || word_list("no_members").has(word)) {
      // A caption with other words may mention a member that it is not about.
      if (is_command || word.find_first_not_of("-_.") == kNone || word_list("of_captions").has(word) ||
          word_list("numbered").has(word))
        continue;
      return {};
    }
    if (!name.empty() && name != word) return {};
    name = word;
  }
  return name;
}

// Returns the position after a shell's prompt, or 0: "$ ", "root@host:~# ", "[root@host ~]$ ".
std::size_t end_of_prompt(std::string_view line) {
  if (line.starts_with("$ ")) return 2;
  const std::string_view first = up_to(line, " ");
  if (!first.contains('@') || first.contains('"')) return 0;
  const std::size_t end = line[0] == '[' ? line.find(']') + 1 : first.size() - 1;
  return end < line.size() && (line[end] == '#' || line[end] == '$') ? end + 1 : 0;
}

// Returns the position after "[10:32] <alice> " or "[10:32 AM] alice: ", or 0.
std::size_t end_of_speaker(std::string_view line) {
  const std::size_t close = line[0] == '[' ? line.find_first_not_of("0123456789:/-., APM", 1) : kNone;
  if (close == kNone || !line.substr(close).starts_with("] ")) return 0;
  const std::string_view nick = up_to(line.substr(close + 2), " ");
  const bool in_minutes =
      std::count(line.begin(), line.begin() + static_cast<std::ptrdiff_t>(close), ':') == 1;
  const bool is_nick =
      (nick.starts_with('<') && nick.ends_with('>')) || (in_minutes && nick.ends_with(':'));
  return is_nick ? close + 2 + nick.size() : 0;
}

// If a quotation begins at `at`, returns the mark that will close it.
std::string_view quote_before(std::string_view line, std::size_t at) {
  static constexpr std::pair<std::string_view, std::string_view> kQuotes[] = {
      {"`", "`"},    {"**", "**"}, {"__", "__"},
      {" \"", "\""}, {" '", "'"},  {" \xe2\x80\x9c", "\xe2\x80\x9d"}};
  for (const auto& [opens, closes] : kQuotes) {
    if (line.substr(0, at).ends_with(opens)) return closes;
  }
  return {};
}

// Returns the end of the quotation that begins at `at`, or npos. The log line may have quotes of its own.
std::size_t end_of_quotation(std::string_view line, std::size_t at) {
  const std::string_view mark = quote_before(line, at);
  std::size_t end = mark.empty() ? kNone : line.find(mark, at);
  while (mark != "`" && end != kNone && std::string_view("=[({:, ").contains(line[end - 1])) {
    const std::size_t closes = line.find(mark, end + 1);
    if (closes == kNone) break;
    end = line.find(mark, closes + 1);
  }
  return end;
}

// Returns where an object or a date begins, or npos.
std::size_t begin_of_record(std::string_view line) {
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (at > 0 && !is_blank(line[at - 1]) && quote_before(line, at).empty()) continue;
    if (line.substr(at).starts_with("{\"") || begins_with_date(line.substr(line[at] == '[' ? at + 1 : at)))
      return at;
  }
  return kNone;
}

// Keeps the log line that a sentence quotes, if there is one.
Prose::Is quoted_in(std::string_view& line) {
  const std::size_t at = begin_of_record(line);
  if (at == kNone) return Prose::Is::Text;
  line = line.substr(at, end_of_quotation(line, at) - at);
  Record record;
  take_apart(line, record);
  // A sentence may name a time too, but no level or logger follows it.
  Scan scan(line.substr(line.starts_with('[') ? 1 : 0));
  const bool has_prefix = take_stamp(scan) && scan.rest().find(record.message) > 2;
  return record.dialect != Dialect::Unknown || !record.logger.empty() || has_prefix ? Prose::Is::Excerpt
                                                                                    : Prose::Is::Text;
}

// Whether these words before a date are no collector's prefix, which has at most three: "The controller keeps saying".
bool is_introduction(std::string_view text) {
  return is_capitalised(text) && text.find_first_of("=|{[") == kNone && base::words_in(text).size() > 3;
}

}  // namespace

// A fence may share its line with the first or last line of the log.
Prose::Is Prose::read_fence(std::string_view& line) {
  const std::size_t from = std::min(line.find_first_not_of("`~"), line.size());
  const std::size_t until = std::max(from, line.find_last_not_of("`~") + 1);
  const bool closes = line.size() - until >= 3;
  line = trimmed(line.substr(from, until - from));
  const bool is_log = line.contains(' ');  // a single word names the language
  if ((from >= 3) != closes) is_fenced_ = !is_fenced_;
  ends_part_ = !is_fenced_;
  return !is_log ? Is::Text : closes ? Is::Excerpt : Is::Log;
}

bool Prose::is_caption(std::string_view line) const {
  const std::size_t marks = line.find_first_not_of('#');
  if (marks > 0 && marks != kNone && line[marks] == ' ') return true;
  if (line.starts_with("<summary>") || line.starts_with("<details><summary>")) return true;
  if (line.starts_with("**") && (line.ends_with("**") || line.ends_with(':'))) return true;
  if (!line.ends_with(':') || line.find_first_of("[]{}=\"") != kNone || begins_record(line)) return false;
  // The continuation of a wrapped line may end with a colon too.
  return !after_log_ || is_capitalised(line) ||
         (!line.contains(' ') && !member_in(line).empty() && !is_hex_digit(line[0]));
}

Prose::Is Prose::classify(std::string_view& line) {
  std::string_view text = trimmed(line);
  if (text.empty() || (text.starts_with("{\"") && text.back() == '}')) return Is::Log;
  if (text.starts_with("```") || text.starts_with("~~~") || text.ends_with("```"))
    return read_fence(line = text);
  if (text.starts_with("Common labels: {")) return Is::Text;  // above an export from Grafana
  // tail and head write "==> n1.log <==" above a file, again whenever it grows.
  if (text.starts_with("==> ") && text.ends_with(" <==") && text.size() > 8) {
    name_ = text.substr(4, text.size() - 8);
    return Is::Text;
  }
  if (const std::size_t prompt = end_of_prompt(text); prompt > 0) {
    ++part_;
    name_ = member_in(text.substr(prompt, text.find('|') - prompt), true);
    return Is::Command;
  }
  if (const std::size_t speaker = end_of_speaker(text); speaker > 0) {
    line = trimmed(text.substr(speaker));
    return line.starts_with("```") ? read_fence(line) : quoted_in(line);
  }
  const std::size_t record = begin_of_record(text);
  if (record == kNone && begins_like_error(text)) return Is::Log;
  if (record == kNone && is_caption(text)) {
    ++part_;
    name_ = member_in(text);
    return Is::Text;
  }
  const std::string_view before = trimmed(text.substr(0, record));
  if (record != kNone && is_among(before, "- * + \xe2\x80\xa2")) line = text.substr(record);  // a bullet
  const bool quotes = record != kNone && record > 1 && text[record - 1] == '`';
  // Single backticks may enclose several lines.
  if (std::ranges::count(text, '`') == 1 && (text.front() == '`' || text.back() == '`'))
    line = text.substr(text.front() == '`' ? 1 : 0, text.size() - 1);
  if (quotes || (!is_fenced_ && is_sentence(before))) return quoted_in(line);
  const bool may_quote =
      record != kNone && (is_introduction(before) || !quote_before(text, record).empty());
  if (!may_quote || is_fenced_ || quoted_in(text) != Is::Excerpt) return Is::Log;
  line = text;
  return Is::Excerpt;
}

Prose::Is Prose::read(std::string_view& line) {
  if (std::exchange(ends_part_, false)) ++part_;
  const Is is = classify(line);
  is_found_ = is_found_ || is == Is::Excerpt || (is == Is::Text && !line.starts_with("==> "));
  after_log_ = is == Is::Log && !trimmed(line).empty();
  return is;
}

}  // namespace raftarium::logs
