#include "classroom/lessons/lesson_source.h"

#include <md4c.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstring>
#include <functional>
#include <map>
#include <vector>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"

namespace raftarium::lab {
namespace {

constexpr std::size_t kNotInSource = std::string_view::npos;

struct SkippedMarkup {
  std::string_view opens;
  std::string_view closes;
  const char* warning = nullptr;  // null if readers of the generated site would not see it either
  bool spans_lines = false;
};
constexpr const char* kTemplateTag = "a template tag is left out";
constexpr std::array<SkippedMarkup, 18> kSkippedMarkup{{
    {"<!--", "-->", nullptr, true},
    {"{/*", "*/}", nullptr, true},  // MDX
    {"<style", "</style>", nullptr, true},
    {"<script", "</script>", "a script is left out", true},
    {"{% comment %}", "{% endcomment %}", nullptr, true},  // Liquid
    {"{% raw", "%}"},
    {"{% endraw", "%}"},
    {"{%", "%}", kTemplateTag},
    {"{{<", ">}}", kTemplateTag},  // Hugo
    {"{{%", "%}}", kTemplateTag},
    {"{::comment}", "{:/comment}", nullptr, true},  // kramdown
    {"{:", "}"},
    {"{#", "}"},  // attributes of Pandoc and MkDocs
    {"{ #", "}"},
    {"{.", "}"},
    {"{ .", "}"},
    {"[TOC]", ""},
    {"[[_TOC_]]", ""},
}};

// Within a line. Asking the table at every letter would take most of the time of reading a lesson.
bool may_begin_markup(char c) {
  return c == '<' || c == '{' || c == '[' || c == '$' || c == '\\' || c == '~';
}

// The same at the start of a line, for SourceRewriter::rewrite_line().
bool may_begin_line_markup(char c) { return std::strchr("`~#|-:[!?", c) != nullptr; }

bool is_word_character(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

std::string_view rest_of_line(std::string_view text, std::size_t at) {
  return text.substr(at, text.find('\n', at) - at);
}

// Quoted text keeps its special spaces, because it may be a value that a client writes.
std::string with_plain_spaces(std::string_view text) {
  std::string plain;
  bool is_quoted = false;
  const auto is_ordinary = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  for (std::size_t at = 0; at < text.size();) {
    const char* const first = text.data() + at;
    const char* last = first;
    for (const char* end = text.data() + text.size(); last != end && is_ordinary(*last);) ++last;
    if (last != first) {
      plain.append(first, last);
      at += static_cast<std::size_t>(last - first);
      continue;
    }
    const base::Character character = base::character_at(text, at);
    const char32_t code = character.code;
    const bool is_escape = text.substr(at, 2) == "\\\"" || text.substr(at, 2) == "\\\\";
    const std::size_t size =
        is_escape || text.substr(at, 2) == "\r\n" ? 2 : std::max<std::size_t>(character.bytes, 1);
    if (code == '"') is_quoted = !is_quoted;
    if (code == '\r' || code == '\n') {
      plain += '\n';
      is_quoted = false;
    } else if (!is_quoted && (code == 0xa0 || code == 0x202f || (code >= 0x2000 && code <= 0x200a))) {
      plain += ' ';
    } else if (is_quoted || (code != 0x200b && code != 0xfeff && code != 0xad)) {
      plain += text.substr(at, size);
    }
    at += size;
  }
  return plain;
}

// Empties the lines of YAML or TOML front matter, and returns its title. Without a key, "---" is only a rule.
std::string take_front_matter(std::string& text) {
  std::size_t at = std::min(text.find_first_not_of(" \n"), text.size());
  const std::string_view mark = base::trimmed(rest_of_line(text, at));
  if (mark != "---" && mark != "+++") return {};
  std::string title;
  bool has_key = false;
  while ((at = text.find('\n', at)) != kNotInSource) {
    const std::string_view line = rest_of_line(text, ++at);
    const std::string_view bare = base::trimmed(line);
    if (has_key && (line.starts_with(mark) || line == "...")) {
      const auto end = text.begin() + static_cast<std::ptrdiff_t>(at + line.size());
      text.erase(std::remove_if(text.begin(), end, [](char c) { return c != '\n'; }), end);
      return title;
    }
    if (bare.empty() || bare.starts_with('#')) continue;
    const std::size_t sign = line.find_first_of(":=]");
    const std::string_view key = base::trimmed(line.substr(0, sign));
    if (line.starts_with("```") || (!has_key && sign == kNotInSource)) break;
    has_key = true;
    if (sign == kNotInSource || (key != "title" && key != "Title") || line[0] == ' ' || !title.empty())
      continue;
    const std::string_view value = base::trimmed(line.substr(sign + 1));
    const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
    if (value.find_first_of(">|") != 0)
      title = is_quoted ? value.substr(1, value.rfind(value[0]) - 1) : value.substr(0, value.find(" #"));
  }
  return {};
}

// For each byte, whether it is in a fenced block or a code span.
std::vector<bool> code_bytes_of(std::string_view text) {
  struct Found {
    std::string_view text;
    std::vector<bool> is_code;
  } found{text, std::vector<bool>(text.size())};
  MD_PARSER parser{};
  parser.flags = MD_FLAG_NOHTML | MD_FLAG_NOINDENTEDCODEBLOCKS;
  parser.enter_block = parser.leave_block = [](MD_BLOCKTYPE, void*, void*) { return 0; };
  parser.enter_span = parser.leave_span = [](MD_SPANTYPE, void*, void*) { return 0; };
  parser.text = [](MD_TEXTTYPE type, const MD_CHAR* what, MD_SIZE size, void* data) {
    Found& all = *static_cast<Found*>(data);
    if (const std::size_t at = offset_within(all.text, what); type == MD_TEXT_CODE && at != kNotInSource)
      std::fill_n(all.is_code.begin() + static_cast<std::ptrdiff_t>(at), size, true);
    return 0;
  };
  // A failure repeats when the lesson itself is parsed, which reports it.
  md_parse(text.data(), static_cast<MD_SIZE>(text.size()), &parser, &found);
  return std::move(found.is_code);
}

class SourceRewriter {
 public:
  SourceRewriter(std::string_view text, LessonSource& out) : text_(text), out_(out) {}

  void rewrite() {
    const std::vector<bool> is_code = code_bytes_of(text_);
    while (at_ < text_.size()) {
      const char next = text_[at_];
      if (!is_in_margin_ && next != '\n' && !may_begin_markup(next)) {
        copy_plain_text();
      } else if (is_code[at_] || !(may_begin_markup(next) || may_begin_line_markup(next))) {
        copy(1);
      } else if (!(is_in_margin_ && rewrite_line()) && !skip_markup() && !rewrite_math() &&
                 !rewrite_footnote()) {
        if (is_at("{{")) warn("a template variable is shown as written");
        if (is_at("~~") && !is_at("~~~")) warn("text cannot be struck through, so the tildes are shown");
        copy(is_at("\\") ? 2 : 1);
      }
    }
  }

 private:
  bool is_at(std::string_view text) const { return text_.substr(at_).starts_with(text); }
  void warn(const std::string& what) { out_.warnings.emplace(line_, what); }

  // Remembers its results, so that a text of opening marks alone does not take quadratic time.
  std::size_t find(std::string_view mark, std::size_t from) {
    std::size_t& found = found_[mark];
    if (found <= from) found = text_.find(mark, from);
    return found;
  }

  void copy(std::size_t size) {
    for (const char c : text_.substr(at_, size)) {
      out_.markdown += c;
      line_ += c == '\n' ? 1 : 0;
      is_in_margin_ = c == '\n' || (is_in_margin_ && (c == ' ' || c == '\t' || c == '>'));
    }
    at_ += size;
  }
  // Copies up to the next markup, or to the end of the line.
  void copy_plain_text() {
    const char* const first = text_.data() + at_;
    const char* const end = text_.data() + text_.size();
    const char* last = first;
    while (last != end && *last != '\n' && !may_begin_markup(*last)) ++last;
    out_.markdown.append(first, last);
    at_ += static_cast<std::size_t>(last - first);
  }
  void replace(std::size_t size, std::string_view with) {
    out_.markdown += with;
    for (const std::size_t end = at_ + size; at_ < end;) text_[at_] == '\n' ? copy(1) : void(++at_);
  }

  bool rewrite_line() {
    const bool is_fence = is_at("```") || is_at("~~~");
    // md4c 0.4 would take the line for another row of a table.
    if ((is_fence || is_at("#")) && at_ > 1 && text_[at_ - 1] == '\n' &&
        rest_of_line(text_, text_.rfind('\n', at_ - 2) + 1).find('|') != kNotInSource)
      out_.markdown += '\r';
    if (is_fence) {
      copy(rest_of_line(text_, at_).size());
      return true;
    }
    if (rewrite_table_rule()) return true;
    // Admonitions of GitHub, MkDocs, Docusaurus and Pandoc: their kind and title become a bold line.
    const bool is_alert = is_at("[!") && !is_at("[![");
    if (!is_alert && !is_at("!!! ") && !is_at("??? ") && !is_at("???+ ") && !is_at(":::")) return false;
    if (is_at("??? ")) warn("text cannot be folded, so it is always shown");
    const std::string_view line = rest_of_line(text_, at_);
    const std::string_view rest = line.substr(std::min(line.find_first_not_of("[!?+:{. "), line.size()));
    std::string label(rest.substr(0, rest.find_first_of(" []}")));
    const std::string_view title = base::trimmed(rest.substr(label.size()), " \t[]{}\"");
    if (!title.empty()) label += base::text(": ", title);
    if (!label.empty()) label[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(label[0])));
    replace(line.size(), label.empty() ? "" : "### " + label);
    return true;
  }

  // Unlike GitHub, md4c 0.4 needs three dashes under each heading, and an empty line above the table.
  bool rewrite_table_rule() {
    if (!is_at("|") && !is_at("-") && !is_at(":")) return false;
    const std::string_view line = rest_of_line(text_, at_);
    if (line.find_first_not_of("|-: \t") != kNotInSource || line.find('|') == kNotInSource) return false;
    std::string& before = out_.markdown;
    const std::size_t end = before.rfind('\n');
    if (end == kNotInSource || end == 0 || table_ends_ > at_) return false;
    table_ends_ = find("\n\n", at_);
    before.insert(before.rfind('\n', end - 1) + 1, 1, '\r');
    std::string widened;
    for (const char c : line) widened.append(c == '-' ? 3 : 1, c);
    replace(line.size(), widened);
    return true;
  }

  bool skip_markup() {
    const auto markup =
        std::ranges::find_if(kSkippedMarkup, [&](const SkippedMarkup& one) { return is_at(one.opens); });
    if (markup == kSkippedMarkup.end() || is_at("{..") || is_at("{ ..")) return false;
    std::size_t end = find(markup->closes, at_ + markup->opens.size());
    if (end == kNotInSource || (!markup->spans_lines && end > find("\n", at_))) {
      warn(base::text('"', markup->opens, "\" is not closed, so it is shown as written"));
      return false;
    }
    end += markup->closes.size();
    const bool ends_line = text_.find_first_not_of(' ', end) >= find("\n", at_);
    // In the middle of a sentence, "{#1, #2}" is a set.
    if (markup->closes == "}" && !ends_line && out_.markdown.ends_with(' ')) return false;
    if (markup->warning != nullptr) warn(markup->warning);
    if (!is_in_margin_ && out_.markdown.ends_with(' ') && text_.substr(end, 1) == " ")
      out_.markdown.pop_back();
    replace(end - at_, "");
    return true;
  }

  // A formula becomes a code span. Pandoc's rules tell $n$ from prices: no space inside, and no digit behind.
  bool rewrite_math() {
    constexpr std::size_t kMaxFormulaBytes = 1000;
    const std::string_view closes = is_at("$$")    ? "$$"
                                    : is_at("$")   ? "$"
                                    : is_at("\\(") ? "\\)"
                                    : is_at("\\[") ? "\\]"
                                                   : "";
    if (closes.empty()) return false;
    const std::size_t from = at_ + closes.size();
    const std::size_t end = find(closes, from);
    if (end == from || end - from > kMaxFormulaBytes || end > find("\n\n", at_)) return false;
    const std::string_view formula = text_.substr(from, end - from);
    if (formula.find('`') != kNotInSource || formula.find("](") != kNotInSource) return false;
    if (closes == "$" &&
        (base::trimmed(formula) != formula || text_.substr(end + 1, 1).find_first_of("0123456789") == 0))
      return false;
    bool is_latex = false;
    for (std::size_t i = 0; i + 1 < formula.size() && !is_latex; ++i)
      is_latex =
          formula[i] == '\\' ? is_word_character(formula[++i]) : formula[i] == '^' || formula[i] == '_';
    if (!is_latex && closes[0] == '\\') return false;  // only escaped brackets
    if (is_latex) warn("LaTeX cannot be typeset, so its source is shown");
    replace(closes.size(), "`");
    copy(formula.size());
    replace(closes.size(), "`");
    return true;
  }

  // CommonMark would take "[^1]: Ongaro" for the address of a link, and show nothing.
  bool rewrite_footnote() {
    if (!is_at("[^")) return false;
    const std::size_t end = find("]", at_);
    const bool is_defined = is_in_margin_ && end != kNotInSource && text_.substr(end, 2) == "]:";
    if (is_defined) warn("a footnote is shown here, not where it is cited");
    replace(2, is_defined ? "\r\\[" : "\\[");
    return true;
  }

  std::string_view text_;
  LessonSource& out_;
  std::map<std::string_view, std::size_t> found_;
  std::size_t at_ = 0;
  std::size_t table_ends_ = 0;  // until then, a row of dashes is a row of the table
  std::size_t line_ = 1;
  bool is_in_margin_ = true;  // only indentation and marks of quotations precede in this line
};

}  // namespace

LessonSource lesson_source(std::string_view text) {
  LessonSource source;
  std::string plain = with_plain_spaces(text);
  source.title = take_front_matter(plain);
  SourceRewriter(plain, source).rewrite();
  return source;
}

std::string first_word_of(std::string_view text) {
  std::string word;
  for (std::size_t at = text.find_first_not_of(" \t{.</\xc2\xa0");
       at < text.size() && is_word_character(text[at]); ++at)
    word += static_cast<char>(std::tolower(static_cast<unsigned char>(text[at])));
  return word;
}

std::size_t offset_within(std::string_view whole, const char* part) {
  const bool is_inside =
      !std::less<>()(part, whole.data()) && std::less<>()(part, whole.data() + whole.size());
  return is_inside ? static_cast<std::size_t>(part - whole.data()) : kNotInSource;
}

}  // namespace raftarium::lab
