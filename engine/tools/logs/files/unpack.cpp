#include "logs/files/unpack.h"

#include <algorithm>

#include "archive/tar_stream.h"
#include "base/strings.h"
#include "json/decoding.h"
#include "logs/files/formats.h"
#include "logs/lines/fields.h"

namespace raftarium::logs {

namespace {

// Splits UTF-8 into lines, whatever ends them. Formatted JSON is passed on as one line per object, and tables as one
// line per row.
class Text : public Unpacker::Format {
 public:
  explicit Text(const Origin& origin, Decoder decoder) : sink_(origin.sink), decoder_(std::move(decoder)) {
    sink_.begin_text(origin.name);
  }

  base::Status add(std::string_view bytes) override {
    std::string decoded;
    if (decoder_) bytes = decoded = decoder_(bytes);
    if (!bytes.empty() && !std::exchange(begun_, true)) documents_ = make_documents(sink_, bytes);
    if (documents_) return documents_->add(bytes);
    // A single carriage return ends lines on old Macs, and in programs that overwrite their last line on a terminal.
    for (std::size_t feed = 0, at = 0; at < bytes.size();) {
      if (std::exchange(after_return_, false) && bytes[at] == '\n') {
        ++at;
        continue;
      }
      if (feed <= at) feed = std::min(bytes.find('\n', at), bytes.size());
      std::string_view line = up_to(bytes.substr(at, feed - at), "\r");
      at += line.size() + 1;
      const bool ends = at <= bytes.size();
      if (!ends || !rest_.empty()) line = rest_ += line.substr(0, Unpacker::kMaxLineBytes - rest_.size());
      if (!ends) break;
      after_return_ = bytes[at - 1] == '\r';
      tell(line.substr(0, Unpacker::kMaxLineBytes));
      rest_.clear();
    }
    return {};
  }
  base::Status finish() override {
    flush();
    if (table_) table_->end_text();
    base::Status status = documents_ ? documents_->finish() : base::Status();
    sink_.end_text();
    return status;
  }
  void flush() override {
    if (!rest_.empty()) tell(rest_);
    rest_.clear();
  }

 private:
  void tell(std::string_view line) {
    ++number_;
    if (table_) return table_->line(line, number_);
    // A title may precede the row of names.
    if (number_ <= kMaxTitle) table_ = make_table(sink_, line);
    if (!table_) sink_.line(line, number_);
  }

  static constexpr std::uint64_t kMaxTitle = 10;

  LineSink& sink_;
  std::string rest_;  // a line whose end has not arrived
  std::uint64_t number_ = 0;
  bool begun_ = false;
  bool after_return_ = false;  // the last byte was a carriage return; a line feed may follow
  Decoder decoder_;            // empty for UTF-8
  std::unique_ptr<Format> documents_;
  std::unique_ptr<LineSink> table_;
};

// UTF-16, as saved by Windows, or UTF-32. Whatever is no character becomes U+FFFD.
struct Wide {
  std::string operator()(std::string_view bytes) {
    // Small pieces, because each invalid unit makes the rest of its piece be decoded again.
    constexpr std::size_t kPiece = 256;
    constexpr std::size_t kLongestCharacter = 4;
    std::string text;
    std::string_view left = rest.append(bytes);
    while (true) {
      const json::Decoded decoded = json::decode(left.substr(0, kPiece), encoding);
      text += base::without_byte_order_mark(decoded.text);
      left.remove_prefix(decoded.bytes);
      if (decoded.bytes > 0) continue;
      if (left.size() < kLongestCharacter) break;
      text += "\uFFFD";
      left.remove_prefix(encoding.unit);
    }
    rest.erase(0, rest.size() - left.size());
    return text;
  }
  json::Encoding encoding;
  std::string rest{};  // the beginning of a character
};

// Common formats that cannot be read.
struct Unreadable {
  std::string_view magic;
  const char* is;
  const char* advice;
};
constexpr const char* kUnpack = "expected a text, gzip, tar or zip: unpack it first";
constexpr const char* kSave = "save it as plain text";
constexpr const char* kCopy = "copy the lines that it shows as text";
constexpr Unreadable kUnreadable[] = {{"\x28\xb5\x2f\xfd", "packed as zstd", kUnpack},
                                      {"\xfd\x37zXZ", "packed as xz", kUnpack},
                                      {"BZh", "packed as bzip2", kUnpack},
                                      {"7z\xbc\xaf", "packed as 7z", kUnpack},
                                      {"\x04\x22\x4d\x18", "packed as lz4", kUnpack},
                                      {"{\\rtf", "a document (RTF)", kSave},
                                      {"%PDF-", "a document (PDF)", kSave},
                                      {"\xd0\xcf\x11\xe0", "a document (Office)", kSave},
                                      {"\x89PNG", "an image (PNG)", kCopy},
                                      {"\xff\xd8\xff", "an image (JPEG)", kCopy},
                                      {"GIF8", "an image (GIF)", kCopy},
                                      {"LPKSHHRH", "a binary journal", "print it with journalctl --file"}};

std::unique_ptr<Unpacker::Format> make_text(const Origin& origin, std::string_view begin) {
  // A single zero may also be damage in UTF-8.
  const json::Encoding encoding = json::encoding_of(begin);
  if (encoding.unit > 1 &&
      (encoding.has_mark ||
       json::encoding_of(begin.substr(std::min(encoding.unit, begin.size()))).unit > 1))
    return std::make_unique<Text>(origin, Wide{encoding});
  if (auto mail = origin.layer < Unpacker::kMaxLayers ? make_mail(origin, begin) : nullptr) return mail;
  return std::make_unique<Text>(origin, make_decoder(begin));
}

}  // namespace

Unpacker::Unpacker(std::string name, LineSink& sink, int layer)
    : name_(std::move(name)), sink_(sink), layer_(layer) {}
Unpacker::~Unpacker() = default;

base::Status Unpacker::begin() {
  const std::string_view bytes = base::without_byte_order_mark(first_);
  for (const Unreadable& format : kUnreadable) {
    if (bytes.starts_with(format.magic))
      return base::Error{name_ + ": is " + format.is + "; " + format.advice};
  }
  const Origin origin{name_, sink_, layer_};
  auto archive = make_archive(origin, bytes);
  if (archive && layer_ >= kMaxLayers)
    return base::Error{name_ + ": expected at most " + std::to_string(kMaxLayers) + " nested archives"};
  format_ = archive ? std::move(archive) : make_text(origin, bytes);
  return format_->add(bytes);
}

base::Status Unpacker::add(std::string_view bytes) {
  base::Status status;
  if (!format_) {
    const std::string_view part = bytes.substr(0, archive::kTarBlock - first_.size());
    first_ += part;
    bytes.remove_prefix(part.size());
    if (first_.size() == archive::kTarBlock) status = begin();
  }
  if (status && !bytes.empty()) status = format_->add(bytes);
  if (!status && !std::exchange(ended_, true) && format_) static_cast<void>(format_->finish());
  return status;
}

base::Status Unpacker::finish() {
  if (std::exchange(ended_, true)) return {};
  if (!format_) {
    if (base::Status status = begin(); !status) return status;
  }
  return format_->finish();
}

void Unpacker::flush() {
  // A file that cannot be read keeps its first bytes, so that add() or finish() reports it.
  if (!format_ && !first_.empty() && !begin()) return;
  if (format_) format_->flush();
}

}  // namespace raftarium::logs
