#include "tables/reader/markup.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "tables/reader/words.h"
#include "tables/table.h"

namespace raftarium::tables::reader {

namespace {

// In these tables, the first match decides.
struct PlainForm {
  char32_t first;
  char32_t last;
  std::string_view plain;
};
constexpr PlainForm kPlainForms[] = {
    {U'&', U'&', "|"},     {U'\f', U'\f', ""},     {0x00A0, 0x00A0, " "},   {0x2000, 0x200A, " "},
    {0x200B, 0x200F, ""},  {0x2010, 0x2015, "-"},  {0x2026, 0x2026, "..."}, {0x2028, 0x2029, "\n"},
    {0x202F, 0x202F, " "}, {0x2190, 0x2190, "="},  {0x2192, 0x2192, "="},   {0x21D0, 0x21D2, "="},
    {0x2205, 0x2205, "-"}, {0x2212, 0x2212, "-"},  {0x22A5, 0x22A5, "-"},   {0x2502, 0x2503, "|"},
    {0x2551, 0x2551, "|"}, {0x2500, 0x257F, "--"}, {0x25A1, 0x25A1, "_"},   {0x27E8, 0x27E8, "<"},
    {0x27E9, 0x27E9, ">"}, {0x3000, 0x3000, " "},  {0x3001, 0x3001, ","},   {0xFEFF, 0xFEFF, ""},
    {U'\v', U'\v', "\n"}};

constexpr std::pair<std::string_view, std::string_view> kPlainSpellings[] = {
    {"<--", "="},      {"<-", "="},       {"|->", "="},         {"-->", "="},         {"->", "="},
    {"=>", "="},       {":=", "="},       {"<<", "["},          {">>", "]"},          {"'s ", " "},
    {"’s ", " "},      {"&nbsp;", " "},   {"<br>", " "},        {"<br/>", " "},       {"<tr>", "|"},
    {"</tr>", "\n"},   {"<td>", ""},      {"</td>", "|"},       {"<th>", ""},         {"</th>", "|"},
    {"<table>", ""},   {"</table>", ""},  {"\\leftarrow", "="}, {"\\gets", "="},      {"\\rightarrow", "="},
    {"\\langle", "<"}, {"\\rangle", ">"}, {"\\emptyset", "-"},  {"\\bottomrule", ""}, {"\\bot", "-"},
    {"\\quad", " "},   {"\\,", " "},      {"\\;", " "},         {"&emsp;", " "},      {"&ensp;", " "},
    {"&thinsp;", " "}, {"&#160;", " "},   {"<br />", " "}};

// Commands of LaTeX that vanish with their arguments, and those that leave their argument.
constexpr std::string_view kLayoutCommands =
    " begin end hline cline toprule midrule cmidrule centering caption label cellcolor rowcolor color ";
constexpr std::string_view kFontCommands =
    " textbf textit texttt textsf text emph mathbf mathrm underline fbox framebox boxed bf small item ";

// Removes the command at `at`. An unknown one stays, so that its row is refused. Returns where to go on.
std::size_t skip_command(std::string& line, std::size_t at, std::string& plain, Texts& emphasis) {
  std::size_t end = at + 1;
  while (line[end] >= 'a' && line[end] <= 'z') ++end;
  const std::string name = base::text(' ', line.substr(at + 1, end - at - 1), ' ');
  const auto close = [&] { return end < line.size() ? closing_bracket(line, end) : std::string::npos; };
  const bool marks_number =
      line[at] == '\\' && line[end] == '{' && is_digit(line[end + 1]) && kFontCommands.contains(name);
  if (marks_number || name.ends_with("color ")) emphasis.push_back(line.substr(at, end - at));
  if (line[at + 1] == '\\') {
    plain += '\n';
    ++end;
    if (close() != std::string::npos) end = close() + 1;
  } else if (kLayoutCommands.contains(name)) {
    while (close() != std::string::npos) end = close() + 1;
  } else if (kFontCommands.contains(name) || line[at] == '_') {
    if (close() != std::string::npos) {
      // Each box is an entry, and two numbers must not become one.
      const bool ends_entry = name.contains("box") || (marks_number && is_digit(line[close() + 1]));
      if (marks_number && !plain.empty() && is_digit(plain.back())) plain += ' ';
      line.replace(close(), 1, ends_entry ? " " : "");
      ++end;
    }
  } else if (end > at + 1 || !consists_of(line.substr(end, 1), " {}[]_&#%$|*") ||
             (line[end] == ' ' && plain.ends_with(' '))) {
    plain += line.substr(at, end - at);
  }
  return end;
}

// "\multicolumn{3}{c}{log}" becomes a heading and two empty cells. One with a number stays, so that its row is refused.
void spread_wide_headings(std::string& line) {
  constexpr std::string_view kCommand = "\\multicolumn";
  constexpr std::size_t kMaxLength = 80;
  for (std::size_t at = line.find(kCommand); at != std::string::npos; at = line.find(kCommand, at + 1)) {
    const Tokens arguments(line.substr(at + kCommand.size(), kMaxLength));
    const std::uint64_t width = number_in(arguments[0].text).value_or(0);
    if (width > 0 && width <= kMaxEntries && arguments[2].is_group() &&
        !has_any(arguments[2].text, kDigits))
      line.replace(at, kCommand.size() + arguments[2].end,
                   arguments[2].text + std::string(static_cast<std::size_t>(width - 1), '&'));
  }
}

// Jira doubles the bars of a header: "||Server||log||".
std::string with_single_bars(std::string_view line) {
  const std::string_view bare = base::trimmed(line);
  if (!bare.starts_with("||") || !bare.ends_with("||") || Tokens(bare)[0].is_term())
    return std::string(line);
  std::string single;
  for (std::size_t at = 0; at < bare.size(); ++at) {
    single += bare[at];
    if (bare[at] == '|' && !bare.substr(at++).starts_with("||")) return std::string(line);
  }
  return single;
}

// The length of the type with which a literal of Go begins: "[]*pb.Entry{", "&Entry{". Otherwise 0.
std::size_t go_type_length(std::string_view text) {
  if (!text.starts_with("[]") && !text.starts_with('&')) return 0;
  constexpr std::size_t kMaxLength = 80;
  text = text.substr(0, kMaxLength);
  std::size_t end = text.find_first_not_of("[]*", 1);
  if (end == std::string_view::npos || !is_letter(text[end])) return 0;
  while (end < text.size() && (is_letter(text[end]) || is_digit(text[end]) || text[end] == '.')) ++end;
  return text.substr(end).starts_with('{') ? end : 0;
}

}  // namespace

std::string without_markup(std::string_view line, Texts& emphasis) {
  const std::string_view bare = base::trimmed(base::without_byte_order_mark(line));
  if (bare.starts_with("sep=") ||
      (bare.starts_with('%') && !has_any(base::trimmed(bare, "% ").substr(0, 1), kDigits)) ||
      bare == R"(""")" || bare == "$$" || (bare.size() > 2 && consists_of(bare, "*`")) ||
      (bare.starts_with('[') && bare.ends_with(" columns]")) ||
      (bare.starts_with("```") && !has_any(bare, kDigits)))
    return "";
  std::string text = with_single_bars(line);
  spread_wide_headings(text);
  std::string plain;
  for (std::size_t at = 0; at < text.size();) {
    at += go_type_length(std::string_view(text).substr(at));
    const std::string_view rest = std::string_view(text).substr(at);
    const auto* spelling =
        std::ranges::find_if(kPlainSpellings, [&](const auto& one) { return rest.starts_with(one.first); });
    if (spelling != std::end(kPlainSpellings)) {
      plain += spelling->second;
      at += spelling->first.size();
      continue;
    }
    // A subscript of a name is its number. One of a term stays, or "1" and its subscript "2" would be 12.
    const bool follows_digit = at > 0 && is_digit(text[at - 1]);
    if (rest[0] == '\\' || (rest.starts_with("_{") && !follows_digit)) {
      at = skip_command(text, at, plain, emphasis);
      continue;
    }
    const base::Character c = base::character_at(text, at);
    const auto* form = std::ranges::find_if(
        kPlainForms, [&](const PlainForm& f) { return c.code >= f.first && c.code <= f.last; });
    if (c.code >= 0xFF01 && c.code <= 0xFF5E) {  // full-width ASCII
      plain += static_cast<char>('!' + (c.code - 0xFF01));
    } else if (c.code >= 0x2080 && c.code <= 0x2089 && !follows_digit) {  // subscripts
      plain += static_cast<char>('0' + (c.code - 0x2080));
    } else {
      plain += form == std::end(kPlainForms) ? rest.substr(0, c.bytes) : form->plain;
    }
    at += c.bytes;
  }
  return plain;
}

}  // namespace raftarium::tables::reader
