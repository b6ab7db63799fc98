#include "gradebook/documents.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "classroom/exercise.h"
#include "classroom/hand_in.h"
#include "gradebook/csv.h"
#include "json/json_reader.h"
#include "lab/scenario/link.h"

namespace raftarium::gradebook {

namespace {

constexpr std::size_t kNowhere = std::string::npos;

std::string replaced(std::string_view text, std::string_view what, std::string_view by) {
  std::string out;
  for (std::size_t at = text.find(what); at != kNowhere; at = text.find(what)) {
    out.append(text.substr(0, at)).append(by);
    text.remove_prefix(at + what.size());
  }
  return out.append(text);
}

// The byte that two hexadecimal digits at `at` stand for. Returns an empty text if there are none.
std::string byte_at(std::string_view text, std::size_t at) {
  const std::string digits = classroom::normal_id(text.substr(std::min(at, text.size()), 2));
  const auto value = base::parse_hex(std::string(14, '0') + digits);
  return value ? std::string(1, static_cast<char>(*value)) : std::string();
}

std::string as_unicode(std::string text) {
  auto converted = from_windows_1252(text);
  return converted ? std::move(*converted) : std::move(text);
}

// Keeps the text and the instructions of fields, which have the addresses of links.
std::string text_of_rtf(std::string_view rtf) {
  std::string text;
  for (std::size_t at = 0; at < rtf.size(); ++at) {
    const char c = rtf[at];
    if (c == '{' || c == '}' || c == '\r' || c == '\n') continue;
    if (c != '\\' || at + 1 == rtf.size()) {
      text += c;
    } else if (rtf[++at] == '\'') {
      text += byte_at(rtf, at + 1);
      at += 2;
    } else if (std::isalpha(static_cast<unsigned char>(rtf[at])) == 0) {
      if (rtf[at] != '*') text += rtf[at];
    } else {
      const std::size_t end =
          std::min(rtf.find_first_not_of("abcdefghijklmnopqrstuvwxyz-0123456789", at + 1), rtf.size());
      const std::string_view word = rtf.substr(at, end - at);
      if (word == "par" || word == "line" || word == "fldrslt") text += '\n';
      at = end < rtf.size() && rtf[end] == ' ' ? end : end - 1;
    }
  }
  return as_unicode(std::move(text));
}

// RFC 2045 §6.7.
std::string without_quoted_printable(std::string_view mail) {
  const std::string joined = replaced(replaced(mail, "=\r\n", ""), "=\n", "");
  std::string text;
  for (std::size_t at = 0; at < joined.size(); ++at) {
    const std::string byte = joined[at] == '=' ? byte_at(joined, at + 1) : std::string();
    text += byte.empty() ? joined[at] : byte.front();
    at += byte.empty() ? 0 : 2;
  }
  return text;
}

}  // namespace

std::string text_of_markup(std::string_view markup) {
  static constexpr std::array<std::string_view, 7> kEndsLine{"/w:p>", "/text:p>", "/p>", "/div>",
                                                             "/a>",   "br",       "w:br"};
  static constexpr std::array<std::pair<const char*, const char*>, 10> kEntities{{{"&quot;", "\""},
                                                                                  {"&#34;", "\""},
                                                                                  {"&apos;", "'"},
                                                                                  {"&#39;", "'"},
                                                                                  {"&#61;", "="},
                                                                                  {"&nbsp;", " "},
                                                                                  {"\xc2\xa0", " "},
                                                                                  {"&lt;", "<"},
                                                                                  {"&gt;", ">"},
                                                                                  {"&amp;", "&"}}};
  std::string text;
  std::string addresses;
  while (!markup.empty()) {
    const std::size_t open = std::min(markup.find('<'), markup.size());
    text += markup.substr(0, open);
    const std::size_t close = std::min(markup.find('>', open), markup.size() - 1);
    const std::string_view tag = open < close ? markup.substr(open + 1, close - open) : std::string_view();
    if (tag.find("://") != kNowhere && tag.find("xmlns") == kNowhere) addresses.append("\n").append(tag);
    if (std::any_of(kEndsLine.begin(), kEndsLine.end(),
                    [&](std::string_view name) { return tag.substr(0, name.size()) == name; }))
      text += '\n';
    markup.remove_prefix(close + 1);
  }
  text += addresses;
  for (const auto& [entity, character] : kEntities) text = replaced(text, entity, character);
  return text;
}

std::string hand_in_within(const std::string& text) {
  // Mail servers wrap links in addresses of their own.
  const std::string plain = replaced(replaced(text, "%23h%3D", "#h="), "%23h=", "#h=");
  // A link often stands there twice, as an address and as its text, and one of the two may be cut short.
  std::set<std::string> seen;
  std::string links;
  std::size_t tried = 0;
  for (std::size_t at = plain.find("#h="); at != kNowhere && tried++ < 4 * classroom::kMostSubmissions;
       at = plain.find("#h=", at + 1)) {
    const auto json = lab::unfold_first(std::string_view(plain).substr(at + 3));
    if (!json || !seen.insert(*json).second) continue;
    if (const auto folded = lab::fold(*json)) links += "#h=" + *folded + " .\n";
  }
  if (!links.empty()) return links;
  if (tried > 0) return plain.substr(plain.find("#h="));                 // its error says what is wrong
  const std::size_t open = text.rfind('{', text.find("\"exercises\""));  // a page's styles have braces too
  const std::size_t close = text.rfind('}');
  if (text.find("hand_in") != kNowhere && open < close && close != kNowhere)
    return text.substr(open, close + 1 - open);
  const std::size_t link = classroom::link_without_work(text);
  return link == kNowhere ? std::string() : text.substr(link, text.find_first_of(" \n", link) - link);
}

std::string unwrapped(std::string bytes) {
  if (bytes.rfind("{\\rtf", 0) == 0) return hand_in_within(text_of_rtf(bytes));
  if (bytes.find("quoted-printable") != kNowhere && bytes.find("hand_in") == kNowhere)
    bytes = without_quoted_printable(bytes);
  bytes = as_unicode(std::move(bytes));
  const auto given = json::GivenText::whole("", bytes, json::kMaxJsonBytes);
  if (!given) return bytes;
  const std::string& text = given->text();
  const bool is_markup = text.find("</") != kNowhere && text.find('<') < text.find('{');
  if (is_markup) return hand_in_within(text_of_markup(text));
  return text.find("%23h") != kNowhere && !json::has_field(text, "hand_in") ? hand_in_within(text) : bytes;
}

}  // namespace raftarium::gradebook
