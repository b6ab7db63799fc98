#include "gradebook/documents.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "classroom/exercises/exercise.h"
#include "classroom/lessons/lesson.h"
#include "classroom/submissions/submission.h"
#include "formats/html.h"
#include "formats/mail.h"
#include "formats/quoted_printable.h"
#include "gradebook/csv.h"
#include "json/given_text.h"
#include "json/limits.h"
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

// Collects the text of a document or a web page. A link may also be in an attribute or in a script.
class MarkupText : public formats::HtmlSink {
 public:
  void text(std::string_view text) override { text_ += text; }
  void hidden_text(std::string_view text) override { hidden_ += text; }
  void tag(const formats::HtmlTag& tag) override {
    static constexpr std::array<std::string_view, 5> kEndsLine{"w:p", "text:p", "p", "div", "a"};
    end_hidden();
    const bool has_address = tag.name == "w:hyperlink" || tag.written.find("://") != kNowhere;
    if (has_address && tag.written.find("xmlns") == kNowhere)
      addresses_.append("\n").append(tag.written).append(">");
    const bool ends_line =
        tag.closes ? std::ranges::contains(kEndsLine, tag.name) : tag.name == "br" || tag.name == "w:br";
    if (ends_line) text_ += '\n';
  }

  std::string take() {
    end_hidden();
    return replaced(text_ + formats::unescape_html(addresses_), "\xc2\xa0", " ");
  }

 private:
  void end_hidden() { text_ += formats::unescape_html(std::exchange(hidden_, {})); }

  std::string text_;
  std::string hidden_;
  std::string addresses_;
};

struct MailCollector : formats::MailSink {
  MailParts parts;
  std::string file;
  std::string bytes;

  void begin_part(const std::string& name) override { file = name; }
  void add_to_part(std::string_view more, std::uint64_t /*line*/) override { bytes += more; }
  // A link may be cut short in one form of the text, so only a pasted file makes the others unnecessary.
  bool end_part() override {
    if (!file.empty() || formats::has_mail_header(bytes)) {
      parts.attachments.emplace_back(file.empty() ? "forwarded.eml" : file, std::exchange(bytes, {}));
      return false;
    }
    const std::string text = unwrapped(std::exchange(bytes, {}));
    parts.text += text + "\n\n";
    return text.find("hand_in") != kNowhere;
  }
};

}  // namespace

MailParts parts_of_mail(std::string_view mail) {
  MailCollector collector;
  formats::MailReader reader(collector, mail.size());
  reader.add(mail);
  reader.finish();
  return std::move(collector.parts);
}

std::string text_of_markup(std::string_view markup) {
  MarkupText text;
  formats::HtmlReader reader(text, markup.size());
  reader.add(markup);
  reader.finish();
  return text.take();
}

std::string submission_within(const std::string& text) {
  // Mail servers wrap links in addresses of their own. Word stores the part after "#" apart: in an attribute, or as
  // the switch \l of a field.
  std::string plain = text;
  for (const char* mark : {"%23h%3D", "%23h=", "w:anchor=\"h=", "\\l \"h="})
    plain = replaced(plain, mark, "#h=");
  // A link often stands there twice, as an address and as its text, and one of the two may be cut short.
  std::set<std::string> seen;
  std::string links;
  constexpr std::size_t kMaxTriedLinks = 400;
  std::size_t tried = 0;
  for (std::size_t at = plain.find("#h="); at != kNowhere && tried++ < kMaxTriedLinks;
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
  if (bytes.starts_with("{\\rtf")) return submission_within(text_of_rtf(bytes));
  if (bytes.find("quoted-printable") != kNowhere && bytes.find("hand_in") == kNowhere)
    bytes = formats::decode_quoted_printable(bytes);
  bytes = as_unicode(std::move(bytes));
  const auto given = json::GivenText::whole("", bytes, json::kMaxJsonBytes);
  if (!given) return bytes;
  const std::string& text = given->text();
  const bool is_markup =
      text.find("</") != kNowhere && text.find('<') < text.find('{') && !lab::is_lesson(text);
  if (is_markup) return submission_within(text_of_markup(text));
  return text.find("%23h") != kNowhere && !json::has_field(text, "hand_in") ? submission_within(text)
                                                                            : bytes;
}

}  // namespace raftarium::gradebook
