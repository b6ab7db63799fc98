// Reads a mail: its text, and each attachment as a file.

#include "formats/mail.h"

#include <algorithm>
#include <deque>
#include <set>

#include "logs/files/formats.h"
#include "logs/lines/record.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxMarks = 300'000;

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

class Mail : public Container, private formats::MailSink {
 public:
  Mail(const Origin& origin, bool has_header)
      : Container(origin), reader_(*this, Unpacker::kMaxLineBytes, has_header) {}

  base::Status add(std::string_view bytes) override {
    reader_.add(bytes);
    return {};
  }
  base::Status finish() override {
    reader_.finish();
    return first_error();
  }

 private:
  void begin_part(const std::string& file) final {
    lines_ = 0;
    if (!file.empty()) return begin_entry(name_of_its_own(file), origin().sink);
    written_ = std::make_unique<Written>(origin().sink);
    begin_entry({}, *written_);
  }

  void add_to_part(std::string_view bytes, std::uint64_t line) final {
    if (written_ && lines_ == 0 && !bytes.empty()) written_->mark(++lines_, line);
    for (const char c : bytes) {
      if (written_ && c == '\n') written_->mark(++lines_, line);
    }
    add_to_entry(bytes);
  }

  bool end_part() final {
    end_entry();
    const std::unique_ptr<Written> text = std::move(written_);
    return text && text->has_log();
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

  std::set<std::string> files_;
  std::unique_ptr<Written> written_;  // null for an attachment
  std::uint64_t lines_ = 0;           // of the current part, that have begun
  formats::MailReader reader_;        // last, because its constructor may begin a part
};

}  // namespace

std::unique_ptr<Unpacker::Format> make_mail(const Origin& origin, std::string_view begin) {
  const bool has_header = formats::has_mail_header(begin);
  return has_header || formats::is_quoted_body(begin) ? std::make_unique<Mail>(origin, has_header)
                                                      : nullptr;
}

}  // namespace raftarium::logs
