#include "tables/reader/signs.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/words.h"

namespace raftarium::tables::reader {

namespace {

constexpr char kBullet = 'o';
constexpr std::size_t kMaxContext = 80;  // keeps a line with thousands of signs fast

bool is_one_of(char c, std::string_view characters) { return characters.contains(c); }

// Equal for the signs that can enclose a word together. 0 if the character is not a decoration.
char decoration_kind(char32_t code) {
  if (code == U'"' || code == U'\'' || code == U'*' || code == U'`' || code == U'$')
    return static_cast<char>(code);
  if ((code >= 0x2018 && code <= 0x201F) || code == 0x2032 || code == 0x2033 || code == 0x3003) return '\'';
  const bool is_bullet = code == 0x2022 || code == 0x2023 || (code >= 0x25A0 && code <= 0x25E6) ||
                         (code >= 0xF0A7 && code <= 0xF0B7);
  return is_bullet ? kBullet : '\0';
}

// Adjacent decorations of one kind, such as **.
struct SignRun {
  char kind = 0;
  std::string text{};
  std::string before{};  // the text since the previous run

  bool is_quote() const { return kind == '"' || kind == '\''; }
  std::string as_entry() const { return is_quote() ? std::string(kDitto) : text; }
  std::string as_markup() const { return kind == '"' ? text : ""; }
};

// The text on both sides of a run, without other decorations.
struct Neighbours {
  std::string_view before = " ";
  std::string_view after = " ";

  char left() const { return before.back(); }
  char right() const { return after.front(); }
  // Beyond spaces; a line break if there is nothing.
  char previous() const { return ('\n' + std::string(base::trimmed(before, " "))).back(); }
  char next() const { return (std::string(base::trimmed(after, " ")) + '\n').front(); }
};

class DecorationRemover {
 public:
  DecorationRemover(const TextRow& line, bool is_listed, Sheet& sheet)
      : is_listed_(is_listed), line_(line.line), source_(excerpt(line.source)), sheet_(sheet), runs_(1) {
    for (std::size_t at = 0; at < line.plain.size();) {
      const base::Character c = base::character_at(line.plain, at);
      const std::size_t bytes = std::max<std::size_t>(c.bytes, 1);
      const char kind = decoration_kind(c.code);
      if (runs_.back().kind != 0 && runs_.back().kind != kind) runs_.emplace_back();
      runs_.back().kind = kind;
      (kind == 0 ? runs_.back().before : runs_.back().text) += line.plain.substr(at, bytes);
      at += bytes;
    }
    if (runs_.back().kind != 0) runs_.emplace_back();
  }

  std::string plain() {
    std::string all;
    Neighbours around;
    for (std::size_t at = 0; at < runs_.size(); ++at) {
      const std::string_view before = runs_[at].before;
      all += before;
      if (!before.empty())
        around.before = before.substr(before.size() - std::min(before.size(), kMaxContext));
      around.after = text_after(at);
      if (runs_[at].kind != 0) all += replacement(at, around);
    }
    for (const SignRun* run : open_) report(*run);
    return all;
  }

 private:
  // The first text after a run that is not a decoration.
  std::string_view text_after(std::size_t at) const {
    for (const std::size_t end = std::min(at + kMaxContext, runs_.size()); ++at < end;) {
      if (!runs_[at].before.empty()) return std::string_view(runs_[at].before).substr(0, kMaxContext);
    }
    return " ";
  }

  void report(const SignRun& run) { sheet_.signs.push_back({line_, run.text, source_}); }

  std::string replacement(std::size_t at, const Neighbours& around) {
    const SignRun& run = runs_[at];
    if ((is_digit(around.left()) && is_digit(around.right())) || run.text.starts_with("〃"))
      return run.as_entry();
    if (run.is_quote() && around.left() == '-' && around.right() == '-')
      return base::text(' ', kDitto, ' ');  // -"-
    const auto open = std::ranges::find_if(open_, [&](const SignRun* other) {
      return other->kind == run.kind && (run.kind == '"' || other->text.size() == run.text.size());
    });
    if (open != open_.end() && (around.left() != ' ' || run.kind == '"' || run.kind == '$')) {
      if (run.kind != '"' || run.text.size() % 2 == 1) open_.erase(open);
      return closing(run, around);
    }
    const bool is_alone =
        is_one_of(around.left(), " \t,;|:=([{<") && is_one_of(around.right(), " \t,;|:)]}>");
    const auto is_alike = [&](const SignRun& other) { return other.kind == run.kind; };
    if ((!is_alone || run.kind == '$') && !is_letter(around.left()) && !is_digit(around.left()) &&
        run.kind != kBullet && run.text != R"("")" && open == open_.end() && open_.size() < kMaxContext &&
        std::any_of(runs_.begin() + static_cast<std::ptrdiff_t>(at) + 1, runs_.end(), is_alike))
      return opening(run, around);
    const Token word = Tokens(around.after)[0];
    const bool begins_line = at == 0 && around.previous() == '\n' && !run.is_quote();
    const bool precedes_name = word.is_name() || (begins_line && is_listed_ && around.next() == '\n');
    if (is_alone && !(begins_line && (is_listed_ || precedes_name || word.is_group())))
      return alone(run, around);
    // A bullet before a name, and the apostrophe of "didn't", are outside of the log.
    const bool is_in_text = begins_line || is_letter(around.left());
    if (!is_in_text || !precedes_name) report(run);
    return run.kind == kBullet && is_in_text ? " " : "";
  }

  // Around a name or a whole log, a pair is only markup. Around a term, it may say that the entry is committed.
  std::string opening(const SignRun& run, const Neighbours& around) {
    const Tokens inside(around.after);
    const bool is_single = inside.size() == 1 && inside[0].is_term();
    if ((run.kind == '*' && !inside[0].is_name()) ||
        (is_single && (run.kind == '`' || is_digit(around.previous()))))
      report(run);
    open_.push_back(&run);
    return run.as_markup();
  }

  std::string closing(const SignRun& run, const Neighbours& around) {
    if (run.kind == '"' && run.text.size() > 1) {  // CSV doubles a quote within a cell, and so a ditto mark
      const bool is_ditto = !is_letter(around.left()) && !is_letter(around.right()) &&
                            !is_digit(around.right()) && !is_one_of(around.previous(), ":=");
      return (is_ditto ? run.as_entry() : "") + run.as_markup();
    }
    if (is_digit(around.previous()) && is_digit(around.next()) && Tokens(around.before).size() == 1)
      report(run);
    return run.as_markup();
  }

  // Two quotes are a ditto mark, unless they are an empty cell of CSV or an empty command.
  std::string alone(const SignRun& run, const Neighbours& around) {
    const char previous = around.previous();
    const char next = around.next();
    if (run.text == R"(""")" && previous == '=') return run.as_markup();  // begins a string of Python
    if (run.text != R"("")" && run.text != "''") return run.as_entry();
    if (run.kind == '"' && is_one_of(previous, ",;\t\n") && is_one_of(next, ",;\t\n"))
      return run.as_markup();
    const bool ends_field = is_one_of(next, ")}") || (is_one_of(previous, ":=") && next == ',');
    if (!ends_field || previous == '(' || is_digit(previous)) return run.as_entry();
    report(run);
    return run.as_markup();
  }

  bool is_listed_;  // another line begins with the same sign
  std::size_t line_;
  std::string source_;
  Sheet& sheet_;
  std::vector<SignRun> runs_;         // the last one has no sign
  std::vector<const SignRun*> open_;  // those that wait for their second half
};

// Replaces `mark` with kDitto wherever it stands between `borders`, unless it is the whole line.
std::string with_ditto(std::string line, std::string_view mark, std::string_view borders) {
  if (base::trimmed(line) == mark) return line;
  for (std::size_t at = line.find(mark); at != line.npos; at = line.find(mark, at + 1)) {
    const std::size_t end = at + mark.size();
    if ((at == 0 || is_one_of(line[at - 1], borders)) &&
        (end == line.size() || is_one_of(line[end], borders)))
      line.replace(at, mark.size(), kDitto);
  }
  return line;
}

}  // namespace

void remove_decoration(std::vector<TextRow>& lines, Sheet& sheet) {
  const auto first_of = [](const TextRow& line) {
    return base::character_at(base::trimmed(line.plain), 0).code;
  };
  std::map<char32_t, std::size_t> beginnings;
  for (const TextRow& line : lines) ++beginnings[first_of(line)];
  // Two commas are a ditto mark too, unless commas separate the cells.
  const bool has_commas = std::ranges::any_of(lines, [](const TextRow& line) {
    return has_any(line.plain, kDigits) && has_any(with_ditto(line.plain, ",,", " \t"), ",");
  });
  for (TextRow& line : lines) {
    line.plain = DecorationRemover(line, beginnings[first_of(line)] > 1, sheet).plain();
    line.plain = with_ditto(line.plain, "-||-", " \t,;");
    if (!has_commas) line.plain = with_ditto(line.plain, ",,", " \t");
  }
}

bool has_bullet(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (decoration_kind(base::character_at(text, at).code) == kBullet) return true;
  }
  return false;
}

void report_signs(Sheet& sheet) {
  constexpr std::size_t kMaxNamed = 8;
  std::set<std::pair<std::size_t, std::string>> reported;
  for (const TextPart& part : sheet.report.ignored) reported.emplace(part.line, part.text);
  Texts named;
  for (const DroppedSign& sign : sheet.signs) {
    const std::string text = excerpt(sign.text);
    if (reported.contains({sign.line, sign.source}) || !reported.emplace(sign.line, text).second) continue;
    sheet.ignore(sign.line, text, "a sign of unknown meaning", Discard::Place::Remark);
    if (named.size() < kMaxNamed && !std::ranges::contains(named, text)) named.push_back(text);
  }
  if (!named.empty())
    sheet.assume(base::text(named.size() == 1 ? "The sign " : "The signs ", base::listed(named),
                            named.size() == 1 ? " does" : " do",
                            " not stand for an entry, change a term or mark a crash."));
}

}  // namespace raftarium::tables::reader
