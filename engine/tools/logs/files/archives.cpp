// Reads gzip, tar and zip. Each file in them is unpacked as if it had been given by itself.

#include <algorithm>

#include "archive/inflate.h"
#include "archive/zip_stream.h"
#include "logs/files/formats.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

base::Status refuse_as(const Origin& origin, const char* format, const std::string& why) {
  return base::Error{origin.name + ": as " + format + ", " + why};
}
constexpr const char* kEndsEarly = "it ends too early; what there is of it was read";

// Removes up to `most` bytes from the front, and returns them.
std::string_view take_front(std::string_view& bytes, std::uint64_t most) {
  const std::string_view front =
      bytes.substr(0, static_cast<std::size_t>(std::min<std::uint64_t>(most, bytes.size())));
  bytes.remove_prefix(front.size());
  return front;
}

// One or several gzip members in a row (RFC 1952), as created by log rotation. The header is parsed here, because zlib
// may be built without support for it.
class Gzip : public Unpacker::Format {
 public:
  explicit Gzip(const Origin& origin)
      : origin_(origin), inner_(inner_name(origin.name), origin.sink, origin.layer + 1) {}

  base::Status add(std::string_view bytes) override {
    while (!bytes.empty()) {
      if (trailer_ > 0) {
        trailer_ -= take_front(bytes, trailer_).size();
      } else if (in_header_) {
        // Some archives are padded with zeros.
        if (header_.empty()) take_front(bytes, bytes.find_first_not_of('\0'));
        const std::size_t before = header_.size();
        header_ += bytes.substr(0, kMostHeader);
        if (header_.size() >= 3 && !header_.starts_with("\x1f\x8b\x08"))
          return refuse_as(origin_, "gzip", "other data follows its end");
        const std::size_t size = header_size(header_);
        if (size > header_.size())
          return header_.size() < kMostHeader ? base::Status()
                                              : refuse_as(origin_, "gzip", "its header does not end");
        bytes.remove_prefix(size - before);
        header_.clear();
        in_header_ = false;
      } else {
        const auto progress =
            inflater_.add(bytes, [this](std::string_view part) { return inner_.add(part); });
        if (!progress) return progress.error();
        if (progress->state == archive::Inflater::State::Damaged)
          return refuse_as(origin_, "gzip", "it is damaged; the part before the damage was read");
        bytes.remove_prefix(progress->taken);
        if (progress->state != archive::Inflater::State::Ended) continue;
        inflater_.restart();
        trailer_ = kTrailer;
        in_header_ = has_ended_ = true;
      }
    }
    return {};
  }
  base::Status finish() override {
    if (base::Status status = inner_.finish(); !status) return status;
    return in_header_ && has_ended_ && trailer_ == 0 ? base::Status()
                                                     : refuse_as(origin_, "gzip", kEndsEarly);
  }

 private:
  static constexpr std::size_t kMostHeader = 70'000;
  static constexpr std::size_t kTrailer = 8;

  static std::string inner_name(const std::string& name) {
    if (name.ends_with(".tgz")) return name.substr(0, name.size() - 4) + ".tar";
    return name.ends_with(".gz") ? name.substr(0, name.size() - 3) : name;
  }
  // The result exceeds the size of `bytes` if the header is incomplete.
  static std::size_t header_size(std::string_view bytes) {
    const auto at = [&](std::size_t i) -> std::size_t {
      return i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0;
    };
    const std::size_t flags = at(3);
    std::size_t size = 10;
    if ((flags & 4U) != 0) size += 2 + at(size) + at(size + 1) * 256;
    for (const unsigned text : {8U, 16U}) {
      if ((flags & text) != 0) size = std::min(bytes.find('\0', size), bytes.size()) + 1;
    }
    return size + (flags & 2U);
  }

  Origin origin_;
  Unpacker inner_;
  archive::Inflater inflater_;
  bool in_header_ = true;
  bool has_ended_ = false;  // at least one member
  std::string header_;
  std::size_t trailer_ = 0;  // bytes of it that have not arrived yet
};

// The formats of POSIX (ustar and pax) and of GNU tar.
class Tar : public Container {
 public:
  using Container::Container;

  base::Status add(std::string_view bytes) override {
    constexpr std::size_t kMostExtra = 64 * 1024;
    while (!bytes.empty()) {
      if (left_ > 0) {
        const std::string_view part = take_front(bytes, left_);
        if (is_extra(type_)) extra_ += part.substr(0, kMostExtra - extra_.size());
        add_to_entry(part);
        left_ -= part.size();
        if (left_ == 0) end_entry();
        continue;
      }
      padding_ -= take_front(bytes, padding_).size();
      header_ += take_front(bytes, kTarBlock - header_.size());
      if (header_.size() < kTarBlock) return {};
      if (base::Status status = read_header(std::exchange(header_, {})); !status) return status;
    }
    return {};
  }
  base::Status finish() override {
    end_entry();
    return first_error(left_ == 0 ? base::Status() : refuse_as(origin(), "tar", kEndsEarly));
  }

 private:
  // Such an entry describes the next one: GNU's long name, or pax's lines "30 path=a/long/name".
  static bool is_extra(char type) { return type == 'L' || type == 'x'; }
  static std::string text(std::string_view field) { return std::string(split_at(field, '\0').first); }

  base::Status read_header(std::string_view header) {
    if (header.find_first_not_of('\0') == kNone) return {};  // the end of the archive
    if (header.substr(257, 5) != "ustar") return refuse_as(origin(), "tar", "an entry has no header");
    for (const char c : header.substr(124, 12)) {
      if (c >= '0' && c <= '7') left_ = left_ * 8 + static_cast<std::uint64_t>(c - '0');
    }
    std::string path = text(header.substr(0, 100));
    if (header[345] != '\0' && header[262] == '\0') path = text(header.substr(345, 155)) + '/' + path;
    if (type_ == 'L') path = text(extra_);
    if (Scan pax(extra_); type_ == 'x' && pax.take_until(" path=")) path = up_to(pax.rest(), "\n");
    if (Scan pax(extra_); type_ == 'x' && pax.take_until(" size="))
      left_ = pax.take_number().value_or(left_);
    padding_ = (kTarBlock - left_ % kTarBlock) % kTarBlock;
    extra_.clear();
    type_ = header[156];
    if ((type_ == '0' || type_ == '\0') && left_ > 0) begin_entry(path, origin().sink);
    return {};
  }

  std::string header_;
  char type_ = '0';
  std::string extra_;
  std::uint64_t left_ = 0;     // bytes of the entry that have not arrived yet
  std::uint64_t padding_ = 0;  // after the entry
};

class Zip : public Container, private archive::ZipSink {
 public:
  using Container::Container;

  base::Status add(std::string_view bytes) override { return named(zip_.add(bytes)); }
  base::Status finish() override { return first_error(named(zip_.finish())); }

 private:
  base::Status begin_file(const archive::ZipEntry& entry) override {
    if (entry.path.starts_with("xl/"))
      return base::Error{"it is a workbook; save the sheet with the lines as CSV"};
    if (entry.path.starts_with("word/") || entry.path == "content.xml")
      return base::Error{"it is a document; save it as plain text"};
    if (!entry.is_folder()) begin_entry(entry.path, origin().sink);
    return {};
  }
  void add_to_file(std::string_view bytes) override { add_to_entry(bytes); }
  void end_file() override { end_entry(); }
  base::Status named(const base::Status& status) const {
    return status ? status : refuse_as(origin(), "zip", status.error().message);
  }

  archive::ZipStream zip_{*this};
};

}  // namespace

bool is_of_macos(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with("._") || name == ".DS_Store" || path.find("__MACOSX/") != kNone;
}

void Container::begin_entry(const std::string& path, LineSink& sink) {
  if (is_of_macos(path)) return;
  entry_ = std::make_unique<Unpacker>(path.empty() ? origin_.name : origin_.name + '/' + path, sink,
                                      origin_.layer + 1);
}

base::Status Container::first_error(const base::Status& own) const {
  if (errors_ < 2) return errors_ == 0 ? own : first_;
  return base::Error{first_.error().message + "; " + std::to_string(errors_ - 1) +
                     (errors_ == 2 ? " other file" : " other files") + " beside it cannot be read either"};
}

void Container::note(const base::Status& status) {
  if (status) return;
  if (errors_++ == 0) first_ = status;
  entry_.reset();
}

std::unique_ptr<Unpacker::Format> make_archive(const Origin& origin, std::string_view begin) {
  if (begin.starts_with("\x1f\x8b")) return std::make_unique<Gzip>(origin);
  if (begin.size() >= kTarBlock && begin.substr(257, 5) == "ustar") return std::make_unique<Tar>(origin);
  return archive::is_zip(begin) ? std::make_unique<Zip>(origin) : nullptr;
}

}  // namespace raftarium::logs
