#include "archive/gzip_stream.h"

#include <algorithm>

#include "archive/file_sink.h"

namespace raftarium::archive {

namespace {

constexpr std::size_t kMaxGzipHeaderBytes = 70'000;
constexpr std::size_t kGzipTrailerBytes = 8;

// The result exceeds the size of `bytes` if the header is incomplete.
std::size_t gzip_header_size(std::string_view bytes) {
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

}  // namespace

base::Status GzipStream::add(std::string_view bytes,
                             base::FunctionRef<base::Status(std::string_view)> sink) {
  while (!bytes.empty()) {
    if (trailer_ > 0) {
      const std::size_t skipped = std::min(trailer_, bytes.size());
      trailer_ -= skipped;
      bytes.remove_prefix(skipped);
    } else if (in_header_) {
      if (base::Status status = add_to_header(bytes); !status) return status;
    } else {
      const auto progress = inflater_.add(bytes, sink);
      if (!progress) return progress.error();
      if (progress->state == Inflater::State::Damaged)
        return base::Error{"it is damaged; the part before the damage was read"};
      bytes.remove_prefix(progress->taken);
      if (progress->state != Inflater::State::Ended) continue;
      inflater_.restart();
      trailer_ = kGzipTrailerBytes;
      in_header_ = has_member_ = true;
    }
  }
  return {};
}

base::Status GzipStream::finish() const {
  if (!in_header_ || !has_member_ || trailer_ > 0) return base::Error{kEndsEarly};
  return {};
}

base::Status GzipStream::add_to_header(std::string_view& bytes) {
  // Some archives are padded with zeros.
  if (header_.empty()) bytes.remove_prefix(std::min(bytes.find_first_not_of('\0'), bytes.size()));
  const std::size_t before = header_.size();
  header_ += bytes.substr(0, kMaxGzipHeaderBytes);
  if (header_.size() >= 3 && !header_.starts_with("\x1f\x8b\x08"))
    return base::Error{"other data follows its end"};
  const std::size_t size = gzip_header_size(header_);
  if (size > header_.size()) {
    bytes = {};
    if (header_.size() >= kMaxGzipHeaderBytes) return base::Error{"its header does not end"};
    return {};
  }
  bytes.remove_prefix(size - before);
  header_.clear();
  in_header_ = false;
  return {};
}

}  // namespace raftarium::archive
