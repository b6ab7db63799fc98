#include "archive/tar_stream.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

namespace raftarium::archive {

namespace {

// Types of entries that describe the next entry.
constexpr char kGnuLongName = 'L';
constexpr char kPaxRecords = 'x';
constexpr std::size_t kMaxExtensionBytes = 64 * 1024;

// Removes up to `most` bytes from the front, and returns them.
std::string_view take_front(std::string_view& bytes, std::uint64_t most) {
  const std::string_view front =
      bytes.substr(0, static_cast<std::size_t>(std::min<std::uint64_t>(most, bytes.size())));
  bytes.remove_prefix(front.size());
  return front;
}

std::string text_of(std::string_view field) { return std::string(field.substr(0, field.find('\0'))); }

// Each record is a line such as "20 path=a/long/name". `key` includes the blank and the equals sign.
std::optional<std::string_view> pax_value(std::string_view records, std::string_view key) {
  const std::size_t at = records.find(key);
  if (at == records.npos) return std::nullopt;
  records.remove_prefix(at + key.size());
  return records.substr(0, records.find('\n'));
}

}  // namespace

bool is_tar(std::string_view first_bytes) {
  return first_bytes.size() >= kTarBlock && first_bytes.substr(257, 5) == "ustar";
}

base::Status TarStream::add(std::string_view bytes) {
  while (!bytes.empty()) {
    if (left_ > 0) {
      add_to_entry(take_front(bytes, left_));
      continue;
    }
    padding_ -= take_front(bytes, padding_).size();
    header_ += take_front(bytes, kTarBlock - header_.size());
    if (header_.size() < kTarBlock) return {};
    if (base::Status status = read_header(std::exchange(header_, {})); !status) return status;
  }
  return {};
}

base::Status TarStream::finish() {
  end_entry();
  if (left_ > 0) return base::Error{kEndsEarly};
  return {};
}

base::Status TarStream::read_header(std::string_view header) {
  if (header.find_first_not_of('\0') == header.npos) return {};  // the end of the archive
  if (!is_tar(header)) return base::Error{"an entry has no header"};
  for (const char c : header.substr(124, 12)) {
    if (c >= '0' && c <= '7') left_ = left_ * 8 + static_cast<std::uint64_t>(c - '0');
  }
  std::string path = text_of(header.substr(0, 100));
  const bool has_prefix = header[345] != '\0' && header[262] == '\0';  // GNU tar has other fields there
  if (has_prefix) path = text_of(header.substr(345, 155)) + '/' + path;
  if (type_ == kGnuLongName) path = text_of(extension_);
  if (type_ == kPaxRecords) {
    if (const auto value = pax_value(extension_, " path=")) path = *value;
    if (const auto value = pax_value(extension_, " size="))
      std::from_chars(value->data(), value->data() + value->size(), left_);
  }
  padding_ = (kTarBlock - left_ % kTarBlock) % kTarBlock;
  extension_.clear();
  type_ = header[156];
  if ((type_ != '0' && type_ != '\0') || left_ == 0) return {};
  base::Status begun = sink_.begin_file(path);
  in_file_ = begun.ok();
  return begun;
}

void TarStream::add_to_entry(std::string_view bytes) {
  if (type_ == kGnuLongName || type_ == kPaxRecords)
    extension_ += bytes.substr(0, kMaxExtensionBytes - extension_.size());
  if (in_file_) sink_.add_to_file(bytes);
  left_ -= bytes.size();
  if (left_ == 0) end_entry();
}

void TarStream::end_entry() {
  if (std::exchange(in_file_, false)) sink_.end_file();
}

}  // namespace raftarium::archive
