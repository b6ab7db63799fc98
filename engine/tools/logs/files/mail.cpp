// Reads mails as programs save them (RFC 5322, and MIME in RFC 2045 to 2047): the text, and each attachment as a file.
// Browsers save web pages in the same format (MHTML).

#include <algorithm>
#include <deque>
#include <set>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "formats/quoted_printable.h"
#include "logs/files/formats.h"
#include "logs/lines/record.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxField = 16 * 1024;  // bytes of a field in a header
constexpr std::size_t kMaxMarks = 300'000;
constexpr std::size_t kShortestBroken = 60;  // length of lines that mail programs break with "="
constexpr std::size_t kLongestSent = 78;     // length of the lines that they send

std::string_view without_return(std::string_view line) {
  return line.substr(0, line.size() - (line.ends_with('\r') ? 1 : 0));
}

// The lines that have an end, without it.
std::vector<std::string_view> whole_lines(std::string_view text) {
  std::vector<std::string_view> lines = mapped(split(text, "\n"), without_return);
  lines.pop_back();
  return lines;
}

// "Content-Type" of "Content-Type: text/plain". Empty if the line is no header field.
std::string_view field_name(std::string_view line) {
  const std::size_t end = end_of_run(line, 0, [](char c) { return is_alnum(c) || c == '-'; });
  return line.substr(0, line.substr(end).starts_with(':') ? end : 0);
}

// Whether a field of this name occurs only in mails.
bool is_of_mail(std::string_view name) {
  return is_among(name.substr(0, name.find('-') + 1), "x- arc- dkim-") ||
         is_among(name,
                  "return-path delivered-to received message-id from subject mime-version content-type");
}

// The line before each message in a file with several ones (RFC 4155).
bool is_postmark(std::string_view line) { return line.starts_with("From "); }

// Decodes Base64 in pieces, and ignores other characters.
class Base64 {
 public:
  std::string add(std::string_view text) {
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

 private:
  static constexpr std::string_view kDigits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::uint32_t bits_ = 0;
  unsigned count_ = 0;
};

// Decodes a name with non-English letters: "=?UTF-8?B?bjEubG9n?="
std::string from_words(std::string_view text) {
  std::string out;
  for (std::size_t begin = text.find("=?"); begin != kNone; begin = text.find("=?")) {
    const std::size_t kind = text.find('?', begin + 2);
    const std::size_t end = kind == kNone ? kNone : text.find("?=", kind + 3);
    if (end == kNone) break;
    const std::string_view word = text.substr(kind + 3, end - kind - 3);
    if (!trimmed(text.substr(0, begin)).empty()) out += text.substr(0, begin);
    if (lower(text[kind + 1]) == 'b') {
      out += Base64().add(word);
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
    const auto [key, written] = split_at(value.substr(from, end - from), '=');
    const std::string_view name = trimmed(key);
    if (lowered(up_to(name, "*")) != wanted) continue;
    std::string_view text = trimmed(written);
    if (text.size() > 1 && text.front() == '"') text = text.substr(1, text.size() - 2);
    if (name.back() == '*' && found.empty() && contains(text, "'"))
      text = split_at(split_at(text, '\'').second, '\'').second;  // after the encoding and the language
    found += name.back() == '*' ? base::unescape_bytes(text, '%') : from_words(text);
  }
  return found;
}

// Passes on the lines of a mail's text with their line numbers in the mail.
class Written : public LineSink {
 public:
  explicit Written(LineSink& sink) : sink_(sink) {}

  void begin_text(const std::string& name) override { sink_.begin_text(name); }
  void line(std::string_view text, std::uint64_t number) override {
    if (!has_log_) {
      take_apart(text, record_);
      has_log_ = record_.stamp.has_value();
    }
    while (marks_.size() > 1 && marks_[1].line <= number) marks_.pop_front();
    sink_.line(text, marks_.empty() ? number : marks_[0].place + number - marks_[0].line);
  }
  void end_text() override { sink_.end_text(); }

  // Notes that line `line` of the text is at line `place` of the mail.
  void mark(std::uint64_t line, std::uint64_t place) {
    const bool goes_on = !marks_.empty() && marks_.back().place + line == place + marks_.back().line;
    if (!goes_on && marks_.size() < kMaxMarks) marks_.push_back({line, place});
  }
  // Whether any line has a time, as log lines do.
  bool has_log() const { return has_log_; }

 private:
  struct Mark {
    std::uint64_t line = 0;
    std::uint64_t place = 0;
  };
  LineSink& sink_;
  Record record_;
  bool has_log_ = false;
  std::deque<Mark> marks_;
};

// The headers of a message or one of its parts.
struct Head {
  std::string type = "text/plain";
  std::string encoding;
  std::string boundary;
  std::string file;
  bool flowed = false;     // a line that ends with a blank continues in the next one (RFC 3676)
  bool del_space = false;  // that blank is not part of the text
};

class Mail : public Container {
 public:
  Mail(const Origin& origin, bool has_head) : Container(origin) {
    if (has_head) return;
    head_.encoding = "quoted-printable";
    begin_body();
  }

  base::Status add(std::string_view bytes) override {
    while (!bytes.empty()) {
      const std::size_t end = std::min(bytes.find('\n'), bytes.size());
      line_ += bytes.substr(0, end);
      if (end == bytes.size() && line_.size() < Unpacker::kMaxLineBytes) break;
      take(std::exchange(line_, {}), end < bytes.size());
      bytes.remove_prefix(std::min(end + 1, bytes.size()));
    }
    return {};
  }
  base::Status finish() override {
    if (!line_.empty()) take(std::exchange(line_, {}), false);
    if (place_ == Place::Head) begin_body();
    end_part(0, Place::Aside);
    return first_error();
  }

 private:
  enum class Place : std::uint8_t { Head, Body, Aside };
  // A message or part that consists of parts itself.
  struct Parts {
    std::string boundary;
    bool alternative = false;  // the parts are different forms of the same text
    bool has_log = false;
  };

  void take(std::string_view line, bool ends) {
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

  bool is_boundary(std::string_view text) {
    if (text.substr(0, 2) != "--") return false;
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
  bool add_to_head(std::string_view text) {
    if (!text.empty() && is_blank(text[0])) {
      if (field_.size() + text.size() < kMaxField) field_ += text;
      return true;
    }
    end_field();
    if (!field_name(text).empty()) field_ = text;
    if (field_.empty()) begin_body();
    return text.empty() || !field_.empty();
  }

  void end_field() {
    const std::string field = std::exchange(field_, {});
    const std::string name = lowered(field_name(field));
    if (name.substr(0, 8) != "content-") return;
    const std::string_view value = trimmed(std::string_view(field).substr(name.size() + 1));
    if (name == "content-transfer-encoding") head_.encoding = lowered(value);
    if (name == "content-disposition") {
      if (std::string file = parameter(value, "filename"); !file.empty()) head_.file = std::move(file);
    }
    if (name != "content-type") return;
    head_.type = lowered(trimmed(up_to(value, ";")));
    head_.boundary = parameter(value, "boundary");
    head_.flowed = lowered(parameter(value, "format")) == "flowed";
    head_.del_space = lowered(parameter(value, "delsp")) == "yes";
    if (head_.file.empty()) head_.file = parameter(value, "name");
  }

  // Images, fonts, styles and signatures contain no logs.
  static bool is_of_no_use(std::string_view type) {
    return is_among(up_to(type, "/"), "image audio video font") || type == "text/css" ||
           has_word(type, "signature");
  }

  void begin_body() {
    Head head = std::exchange(head_, {});
    place_ = Place::Aside;
    if (begins_with(head.type, "multipart/") && !head.boundary.empty()) {
      parts_.push_back({std::move(head.boundary), head.type == "multipart/alternative", false});
      return;
    }
    const bool said = any_of(parts_, [](const Parts& parts) { return parts.alternative && parts.has_log; });
    if (is_of_no_use(head.type) || (said && head.file.empty())) return;
    place_ = Place::Body;
    body_ = std::move(head);
    base64_ = Base64();
    lines_ = 0;
    soft_ = false;
    if (!body_.file.empty()) return begin_entry(name_of_its_own(body_.file), origin().sink);
    written_ = std::make_unique<Written>(origin().sink);
    begin_entry({}, *written_);
  }

  // Logs of several servers may have the same name. Adds a number, as browsers do: "etcd (2).log"
  std::string name_of_its_own(const std::string& file) {
    std::string name = file;
    for (int i = 2; !files_.insert(name).second; ++i) {
      const std::size_t end = std::min(file.find('.', 1), file.size());
      name = file.substr(0, end) + " (" + std::to_string(i) + ')' + file.substr(end);
    }
    return name;
  }

  void add_to_body(std::string_view line, bool ends) {
    if (body_.encoding == "base64") return give(base64_.add(line));
    std::string_view text = without_return(line);
    std::string end = ends ? std::string(line.substr(text.size())) + '\n' : std::string();
    if (body_.encoding != "quoted-printable") return add_to_text(std::string(text), std::move(end));
    const formats::EncodedLine encoded = formats::encoded_line(text);
    add_to_text(base::unescape_bytes(encoded.text, '='), encoded.continues ? "" : std::move(end));
  }

  // The line end before a boundary belongs to the boundary.
  void add_to_text(std::string text, std::string end) {
    if (body_.flowed) {
      if (soft_) text.erase(0, text.find_first_not_of('>'));
      if (soft_ && text[0] == ' ') text.erase(0, 1);
      soft_ = !end.empty() && !text.empty() && text.back() == ' ' && text != "-- ";
      if (soft_) end.clear();
      if (soft_ && body_.del_space) text.pop_back();
    }
    give(std::exchange(end_, std::move(end)) + text);
  }

  void give(const std::string& text) {
    if (written_ && lines_ == 0 && !text.empty()) written_->mark(++lines_, number_);
    for (const char c : text) {
      if (written_ && c == '\n') written_->mark(++lines_, number_);
    }
    add_to_entry(text);
  }

  // Goes back to the first `depth` of the nested parts.
  void end_part(std::size_t depth, Place next) {
    end_entry();
    for (Parts& parts : parts_) parts.has_log = parts.has_log || (written_ && written_->has_log());
    written_.reset();
    end_.clear();
    parts_.resize(depth);
    place_ = next;
  }

  Place place_ = Place::Head;
  std::string line_;  // its end has not arrived yet
  std::uint64_t number_ = 0;
  bool many_ = false;  // several messages
  bool after_empty_ = false;
  std::string field_;
  Head head_;
  std::vector<Parts> parts_;
  std::set<std::string> files_;
  // The current part.
  Head body_;
  Base64 base64_;
  std::unique_ptr<Written> written_;
  std::uint64_t lines_ = 0;  // that have begun
  std::string end_;          // the line end of its last line
  bool soft_ = false;        // its last line continues in the next one
};

// Whether this is the encoded body of a mail: long lines are broken with "=".
bool is_quoted(std::string_view text) {
  const auto is_broken = [](std::string_view line) {
    return line.size() >= kShortestBroken && line.back() == '=';
  };
  const auto fits = [](std::string_view line) { return line.size() <= kLongestSent; };
  const std::vector<std::string_view> lines = whole_lines(text);
  return all_of(lines, fits) && count_of(lines, is_broken) > 1;
}

bool has_head(std::string_view text) {
  bool any = false;
  if (is_postmark(text)) text = split_at(text, '\n').second;
  for (const std::string_view line : whole_lines(text)) {
    if (line.empty()) return any;
    if (!is_blank(line[0]) && field_name(line).empty()) return false;
    any = any || is_of_mail(field_name(line));
  }
  return any || is_of_mail(field_name(text.substr(text.rfind('\n') + 1)));
}

}  // namespace

std::unique_ptr<Unpacker::Format> make_mail(const Origin& origin, std::string_view begin) {
  return has_head(begin) || is_quoted(begin) ? std::make_unique<Mail>(origin, has_head(begin)) : nullptr;
}

}  // namespace raftarium::logs
