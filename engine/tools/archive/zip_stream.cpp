#include "archive/zip_stream.h"

#include <algorithm>
#include <utility>

namespace raftarium::archive {

namespace {

constexpr std::size_t kNone = std::string_view::npos;
constexpr std::size_t kSignBytes = kZipHeaderSign.size();
// The sizes of a file may follow its data, after a checksum. The signature before them is optional (4.3.9).
constexpr std::string_view kSizesSign = "PK\7\x8";
constexpr std::size_t kMaxSizesBytes = 24;

// Returns the position of the next header, or of the directory.
std::size_t next_record(std::string_view text, std::size_t from) {
  for (std::size_t at = text.find("PK", from); at != kNone; at = text.find("PK", at + 1)) {
    const std::string_view sign = text.substr(at, kSignBytes);
    if (sign == kZipHeaderSign || sign == kZipDirectorySign || sign == kZipEndSign) return at;
  }
  return kNone;
}

// Returns how many bytes before `record` are the sizes of the file that ends there, or 0 if the file continues.
// `copied` bytes of it came before `text`.
std::size_t sizes_before(std::string_view text, std::size_t record, std::uint64_t copied) {
  for (const std::size_t width : {4U, 8U}) {
    for (const std::string_view sign : {kSizesSign, std::string_view()}) {
      const std::size_t all = sign.size() + 4 + 2 * width;
      if (record < all) continue;
      const std::size_t at = record - all;
      const std::size_t sizes = at + sign.size() + 4;
      const bool match = zip_number(text, sizes, width) == copied + at &&
                         zip_number(text, sizes + width, width) == copied + at;
      if (match && text.substr(at, sign.size()) == sign) return all;
    }
  }
  return 0;
}

}  // namespace

base::Status ZipStream::add(std::string_view bytes) {
  std::string both;
  if (!held_.empty()) {
    both = std::exchange(held_, {});
    both += bytes;
    bytes = both;
  }
  while (!bytes.empty() && !is_over_) {
    const bool has_size = file_ && (!file_->has_sizes_behind || file_->is_folder());
    const base::Result<bool> went_on = !file_      ? begin_file(bytes)
                                       : inflater_ ? inflate_some(bytes)
                                       : has_size  ? copy_some(bytes)
                                                   : copy_to_sizes(bytes);
    if (!went_on) return went_on.error();
    if (*went_on) continue;
    held_ = bytes;
    break;
  }
  return {};
}

base::Status ZipStream::finish() {
  const bool is_cut = file_ || !is_over_;
  if (file_) {
    sink_.add_to_file(held_);
    end_file();
  }
  if (is_cut) return base::Error{kEndsEarly};
  return {};
}

base::Result<bool> ZipStream::begin_file(std::string_view& bytes) {
  // Skips the sizes after the previous file.
  const std::size_t next = next_record(bytes, 0);
  bytes.remove_prefix(next != kNone ? next : bytes.size() - std::min(bytes.size(), kSignBytes - 1));
  if (next == kNone) return false;
  is_over_ = bytes.substr(0, kSignBytes) != kZipHeaderSign;
  if (is_over_) return true;
  std::optional<ZipRecord> record = read_zip_header(bytes);
  if (!record) return false;
  bytes.remove_prefix(record->size);
  const ZipEntry& entry = record->entry;
  if (const std::string_view why = entry.why_unreadable(); !why.empty())
    return base::Error{'"' + entry.path + "\" " + std::string(why)};
  if (const base::Status begun = sink_.begin_file(entry.path); !begun) return begun.error();
  file_ = std::move(record->entry);
  copied_ = 0;
  if (file_->is_deflated()) inflater_.emplace();
  const bool is_empty = file_->packed_bytes == 0 && (!file_->has_sizes_behind || file_->is_folder());
  if (!inflater_ && is_empty) end_file();
  return true;
}

base::Result<bool> ZipStream::inflate_some(std::string_view& bytes) {
  const auto progress = inflater_->add(bytes, [this](std::string_view part) {
    sink_.add_to_file(part);
    return base::Status();
  });
  if (progress->state == Inflater::State::Damaged)
    return base::Error{"it is damaged; the part before the damage was read"};
  if (progress->state == Inflater::State::Ended) end_file();
  bytes.remove_prefix(progress->taken);
  return true;
}

base::Result<bool> ZipStream::copy_some(std::string_view& bytes) {
  const std::uint64_t left = file_->packed_bytes - copied_;
  const auto part = static_cast<std::size_t>(std::min<std::uint64_t>(left, bytes.size()));
  sink_.add_to_file(bytes.substr(0, part));
  copied_ += part;
  if (part == left) end_file();
  bytes.remove_prefix(part);
  return true;
}

// The file is neither compressed nor is its size known: it ends before sizes that match the bytes so far.
base::Result<bool> ZipStream::copy_to_sizes(std::string_view& bytes) {
  std::size_t record = next_record(bytes, 0);
  std::size_t sizes = 0;
  for (; record != kNone; record = next_record(bytes, record + 1)) {
    sizes = sizes_before(bytes, record, copied_);
    if (sizes > 0) break;
  }
  constexpr std::size_t kKept = kMaxSizesBytes + kSignBytes - 1;
  const std::size_t part = sizes > 0 ? record - sizes : bytes.size() - std::min(bytes.size(), kKept);
  sink_.add_to_file(bytes.substr(0, part));
  copied_ += part;
  if (sizes > 0) end_file();
  bytes.remove_prefix(part + sizes);
  return sizes > 0;
}

void ZipStream::end_file() {
  inflater_.reset();
  file_.reset();
  sink_.end_file();
}

}  // namespace raftarium::archive
