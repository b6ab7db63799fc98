#include "formats/mail.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings.h"
#include "formats/quoted_printable.h"

namespace raftarium::formats {

namespace {

using base::trimmed;

constexpr std::size_t kNone = std::string_view::npos;
constexpr std::size_t kMaxField = 16 * 1024;  // bytes of a field in a header
constexpr std::size_t kShortestBroken = 60;   // length of lines that mail programs break with "="
constexpr std::size_t kLongestSent = 78;      // length of the lines that they send

std::string lowered(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return out;
}

// The text before the first mark, or all of it; and the text after that mark.
std::string_view before(std::string_view text, char mark) { return text.substr(0, text.find(mark)); }
std::string_view after(std::string_view text, char mark) {
  return text.substr(std::min(before(text, mark).size() + 1, text.size()));
}

std::string_view without_return(std::string_view line) {
  return line.substr(0, line.size() - (line.ends_with('\r') ? 1 : 0));
}

// "Content-Type" of "Content-Type: text/plain". Empty if the line is no header field.
std::string_view field_name(std::string_view line) {
  const std::size_t end =
      line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-");
  return line.substr(0, end != kNone && line[end] == ':' ? end : 0);
}

// Whether a field of this name occurs only in mails.
bool is_of_mail(std::string_view name) {
  static constexpr std::array<std::string_view, 11> kNames{
      "x-",         "arc-", "dkim-",   "return-path",  "delivered-to", "received",
      "message-id", "from", "subject", "mime-version", "content-type"};
  const std::string key = lowered(name);
  return std::ranges::any_of(kNames, [&](std::string_view known) {
    return known.ends_with('-') ? key.starts_with(known) : key == known;
  });
}

// The line before each message in a file with several ones (RFC 4155).
bool is_postmark(std::string_view line) { return line.starts_with("From "); }

// Decodes a name with non-English letters: "=?UTF-8?B?bjEubG9n?="
std::string from_words(std::string_view text) {
  std::string out;
  for (std::size_t begin = text.find("=?"); begin != kNone; begin = text.find("=?")) {
    const std::size_t kind = text.find('?', begin + 2);
    const std::size_t end = kind == kNone ? kNone : text.find("?=", kind + 3);
    if (end == kNone) break;
    const std::string_view word = text.substr(kind + 3, end - kind - 3);
    if (!trimmed(text.substr(0, begin)).empty()) out += text.substr(0, begin);
    if (lowered(text.substr(kind + 1, 1)) == "b") {
      out += MailReader::Base64().add(word);
    } else {
      for (const char c : base::unescape_bytes(word, '=')) out += c == '_' ? ' ' : c;
    }
    text = text.substr(end + 2);
  }
  return out += text;
}

// Returns a parameter of `text/plain; charset=utf-8; name="n1.log"`. Long ones may be split, and special characters
// escaped (RFC 2231): `name*0*=utf-8''n%C3; name*1=1.log`
std::string parameter(std::string_view value, std::string_view wanted) {
  std::string found;
  for (std::size_t from = 0, end = 0; from < value.size(); from = ++end) {
    for (bool quoted = false; end < value.size() && (quoted || value[end] != ';'); ++end)
      quoted = quoted != (value[end] == '"');
    const std::string_view pair = value.substr(from, end - from);
    const std::string_view name = trimmed(before(pair, '='));
    if (lowered(before(name, '*')) != wanted) continue;
    std::string_view text = trimmed(after(pair, '='));
    if (text.size() > 1 && text.front() == '"') text = text.substr(1, text.size() - 2);
    if (name.back() == '*' && found.empty() && text.contains('\''))
      text = after(after(text, '\''), '\'');  // after the encoding and the language
    found += name.back() == '*' ? base::unescape_bytes(text, '%') : from_words(text);
  }
  return found;
}

bool is_of_no_use(std::string_view type) {
  const std::string_view kind = before(type, '/');
  return kind == "image" || kind == "audio" || kind == "video" || kind == "font" || type == "text/css" ||
         type.contains("signature");
}

}  // namespace

bool has_mail_header(std::string_view text) {
  bool any = false;
  if (is_postmark(text)) text = after(text, '\n');
  for (; text.contains('\n'); text = after(text, '\n')) {
    const std::string_view line = without_return(before(text, '\n'));
    if (line.empty()) return any;
    if (line[0] != ' ' && line[0] != '\t' && field_name(line).empty()) return false;
    any = any || is_of_mail(field_name(line));
  }
  return any || is_of_mail(field_name(text));
}

bool is_quoted_body(std::string_view text) {
  std::size_t broken = 0;
  for (; text.contains('\n'); text = after(text, '\n')) {
    const std::string_view line = without_return(before(text, '\n'));
    if (line.size() > kLongestSent) return false;
    if (line.size() >= kShortestBroken && line.back() == '=') ++broken;
  }
  return broken > 1;
}

std::string MailReader::Base64::add(std::string_view text) {
  constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string out;
  for (const char c : text) {
    const std::size_t value = kDigits.find(c == '-' ? '+' : c == '_' ? '/' : c);
    if (value == kNone) continue;
    bits_ = (bits_ << 6U | static_cast<std::uint32_t>(value)) & 0xffffU;
    count_ += 6;
    if (count_ < 8) continue;
    count_ -= 8;
    out += static_cast<char>(bits_ >> count_ & 0xffU);
  }
  return out;
}

MailReader::MailReader(MailSink& sink, std::size_t max_line_bytes, bool has_header)
    : sink_(sink), max_line_bytes_(max_line_bytes) {
  if (has_header) return;
  head_.encoding = "quoted-printable";
  begin_body();
}

void MailReader::add(std::string_view bytes) {
  while (!bytes.empty()) {
    const std::size_t end = std::min(bytes.find('\n'), bytes.size());
    line_ += bytes.substr(0, end);
    if (end == bytes.size() && line_.size() < max_line_bytes_) break;
    take(std::exchange(line_, {}), end < bytes.size());
    bytes.remove_prefix(std::min(end + 1, bytes.size()));
  }
}

void MailReader::finish() {
  if (!line_.empty()) take(std::exchange(line_, {}), false);
  if (place_ == Place::Head) begin_body();
  end_part(0, Place::Aside);
}

void MailReader::take(std::string_view line, bool ends) {
  ++number_;
  const std::string_view text = without_return(line);
  const bool postmark = is_postmark(text) && (number_ == 1 || (many_ && after_empty_));
  after_empty_ = text.empty();
  if (postmark) {
    many_ = true;
    return end_part(0, Place::Head);
  }
  if (is_boundary(text)) return;
  if (place_ == Place::Head && add_to_head(text)) return;
  if (place_ == Place::Body) add_to_body(line, ends);
}

bool MailReader::is_boundary(std::string_view text) {
  if (!text.starts_with("--")) return false;
  for (std::size_t i = parts_.size(); i > 0; --i) {
    const std::string& boundary = parts_[i - 1].boundary;
    if (text.substr(2, boundary.size()) != boundary) continue;
    const std::string_view rest = trimmed(text.substr(2 + boundary.size()));
    if (!rest.empty() && rest != "--") continue;
    end_part(rest.empty() ? i : i - 1, rest.empty() ? Place::Head : Place::Aside);
    return true;
  }
  return false;
}

// Returns false if the line belongs to the body, because the header has no end.
bool MailReader::add_to_head(std::string_view text) {
  if (text.starts_with(' ') || text.starts_with('\t')) {
    if (field_.size() + text.size() < kMaxField) field_ += text;
    return true;
  }
  end_field();
  if (!field_name(text).empty()) field_ = text;
  if (field_.empty()) begin_body();
  return text.empty() || !field_.empty();
}

void MailReader::end_field() {
  const std::string field = std::exchange(field_, {});
  const std::string name = lowered(field_name(field));
  if (!name.starts_with("content-")) return;
  const std::string_view value = trimmed(std::string_view(field).substr(name.size() + 1));
  if (name == "content-transfer-encoding") head_.encoding = lowered(value);
  if (name == "content-disposition") {
    if (std::string file = parameter(value, "filename"); !file.empty()) head_.file = std::move(file);
  }
  if (name != "content-type") return;
  head_.type = lowered(trimmed(before(value, ';')));
  head_.boundary = parameter(value, "boundary");
  head_.flowed = lowered(parameter(value, "format")) == "flowed";
  head_.del_space = lowered(parameter(value, "delsp")) == "yes";
  if (head_.file.empty()) head_.file = parameter(value, "name");
}

void MailReader::begin_body() {
  Head head = std::exchange(head_, {});
  place_ = Place::Aside;
  if (head.type.starts_with("multipart/") && !head.boundary.empty()) {
    parts_.push_back({std::move(head.boundary), head.type == "multipart/alternative", false});
    return;
  }
  const auto is_read = [](const Parts& parts) { return parts.alternative && parts.is_read; };
  if (is_of_no_use(head.type) || (head.file.empty() && std::ranges::any_of(parts_, is_read))) return;
  place_ = Place::Body;
  body_ = std::move(head);
  base64_ = Base64();
  soft_ = false;
  sink_.begin_part(body_.file);
}

void MailReader::add_to_body(std::string_view line, bool ends) {
  if (body_.encoding == "base64") return sink_.add_to_part(base64_.add(line), number_);
  std::string_view text = without_return(line);
  std::string end = ends ? std::string(line.substr(text.size())) + '\n' : std::string();
  if (body_.encoding != "quoted-printable") return add_to_text(std::string(text), std::move(end));
  const EncodedLine encoded = encoded_line(text);
  add_to_text(base::unescape_bytes(encoded.text, '='), encoded.continues ? "" : std::move(end));
}

// The line end before a boundary belongs to the boundary.
void MailReader::add_to_text(std::string text, std::string end) {
  if (body_.flowed) {
    if (soft_) text.erase(0, text.find_first_not_of('>'));
    if (soft_ && text[0] == ' ') text.erase(0, 1);
    soft_ = !end.empty() && !text.empty() && text.back() == ' ' && text != "-- ";
    if (soft_) end.clear();
    if (soft_ && body_.del_space) text.pop_back();
  }
  sink_.add_to_part(std::exchange(end_, std::move(end)) + text, number_);
}

// Goes back to the first `depth` of the nested parts.
void MailReader::end_part(std::size_t depth, Place next) {
  const bool is_read = place_ == Place::Body && sink_.end_part();
  for (Parts& parts : parts_) parts.is_read = parts.is_read || is_read;
  end_.clear();
  parts_.resize(depth);
  place_ = next;
}

}  // namespace raftarium::formats
