#pragma once
// MailReader: splits a mail as programs save it (RFC 5322, and MIME in RFC 2045 to 2047) into its decoded parts, as its
// bytes arrive. Browsers save web pages in the same format (MHTML). It refuses nothing.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::formats {

// Whether the text begins with the header of a mail.
bool has_mail_header(std::string_view text);
// Whether it is the encoded body of a mail without that header: long lines are broken with "=".
bool is_quoted_body(std::string_view text);

class MailSink {
 public:
  virtual ~MailSink() = default;
  // `file` is the name of an attachment, or empty for the mail's own text. Images, fonts, styles and signatures are
  // left out.
  virtual void begin_part(const std::string& file) = 0;
  // `line` is the number of the mail's line that the bytes come from.
  virtual void add_to_part(std::string_view bytes, std::uint64_t line) = 0;
  // Returns true to skip the other forms of the same text, such as its HTML.
  virtual bool end_part() = 0;
};

class MailReader {
 public:
  // The sink must outlive the reader. A line beyond `max_line_bytes` is passed on in pieces. Without `has_header`, the
  // bytes are a quoted-printable body.
  MailReader(MailSink& sink, std::size_t max_line_bytes, bool has_header = true);

  void add(std::string_view bytes);
  // Call this after the last bytes.
  void finish();

  // Decodes Base64 in pieces, and ignores other characters.
  class Base64 {
   public:
    std::string add(std::string_view text);

   private:
    std::uint32_t bits_ = 0;
    unsigned count_ = 0;
  };

 private:
  enum class Place : std::uint8_t { Head, Body, Aside };
  // The headers of a message or one of its parts.
  struct Head {
    std::string type = "text/plain";
    std::string encoding;
    std::string boundary;
    std::string file;
    bool flowed = false;     // a line that ends with a blank continues in the next one (RFC 3676)
    bool del_space = false;  // that blank is not part of the text
  };
  // A message or part that consists of parts itself.
  struct Parts {
    std::string boundary;
    bool alternative = false;  // the parts are different forms of the same text
    bool is_read = false;      // the sink needs no other form
  };

  void take(std::string_view line, bool ends);
  bool is_boundary(std::string_view text);
  bool add_to_head(std::string_view text);
  void end_field();
  void begin_body();
  void add_to_body(std::string_view line, bool ends);
  void add_to_text(std::string text, std::string end);
  void end_part(std::size_t depth, Place next);

  MailSink& sink_;
  std::size_t max_line_bytes_;
  Place place_ = Place::Head;
  std::string line_;  // its end has not arrived yet
  std::uint64_t number_ = 0;
  bool many_ = false;  // several messages
  bool after_empty_ = false;
  std::string field_;
  Head head_;
  std::vector<Parts> parts_;
  // The current part.
  Head body_;
  Base64 base64_;
  std::string end_;    // the line end of its last line
  bool soft_ = false;  // its last line continues in the next one
};

}  // namespace raftarium::formats
