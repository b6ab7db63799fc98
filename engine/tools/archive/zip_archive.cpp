#include "archive/zip_archive.h"

#include <zlib.h>

#include <algorithm>
#include <istream>
#include <utility>

#include "archive/inflate.h"

namespace raftarium::archive {

namespace {

constexpr std::size_t kEndBytes = 22;
constexpr std::size_t kMaxComment = 0xffff;
// Zip64 adds two records before the end, for numbers that need more than four bytes (4.3.14, 4.3.15).
constexpr std::string_view kLocatorSign = "PK\6\7";
constexpr std::size_t kLocatorBytes = 20;
constexpr std::string_view kZip64EndSign = "PK\6\6";
constexpr std::size_t kZip64EndBytes = 56;
constexpr std::uint64_t kMaxDirectoryBytes = 16U << 20U;  // a hundred thousand files with long names

}  // namespace

base::Result<ZipArchive> ZipArchive::open(std::istream& in, const std::string& name) {
  ZipArchive archive(in, name);
  if (const base::Status status = archive.read_directory(); !status) return status.error();
  return archive;
}

std::string ZipArchive::bytes_at(std::uint64_t at, std::size_t size) {
  std::string bytes(size, '\0');
  in_->clear();
  in_->seekg(static_cast<std::streamoff>(at));
  in_->read(bytes.data(), static_cast<std::streamsize>(size));
  bytes.resize(static_cast<std::size_t>(in_->gcount()));
  return bytes;
}

base::Status ZipArchive::read_directory() {
  const auto refuse = [&](const char* why) { return base::Error{name_ + ": zip archive: " + why}; };
  in_->clear();
  in_->seekg(0, std::ios::end);
  const auto size = static_cast<std::uint64_t>(std::max<std::streamoff>(in_->tellg(), 0));
  const std::uint64_t from = size - std::min<std::uint64_t>(size, kLocatorBytes + kEndBytes + kMaxComment);
  const std::string tail = bytes_at(from, static_cast<std::size_t>(size - from));
  const std::size_t end = tail.rfind(kZipEndSign);
  if (end == std::string::npos || tail.size() - end < kEndBytes)
    return refuse("it ends too early; was it copied completely?");
  std::uint64_t directory_bytes = zip_number(tail, end + 12, 4);
  std::uint64_t directory_at = zip_number(tail, end + 16, 4);
  if (end >= kLocatorBytes && tail.compare(end - kLocatorBytes, kLocatorSign.size(), kLocatorSign) == 0) {
    const std::string zip64 = bytes_at(zip_number(tail, end - kLocatorBytes + 8, 8), kZip64EndBytes);
    if (zip64.size() == kZip64EndBytes && zip64.starts_with(kZip64EndSign)) {
      directory_bytes = zip_number(zip64, 40, 8);
      directory_at = zip_number(zip64, 48, 8);
    }
  }
  if (directory_at > size || directory_bytes > size - directory_at)
    return refuse("its list of files is damaged");
  if (directory_bytes > kMaxDirectoryBytes) return refuse("it contains too many files");
  const std::string directory = bytes_at(directory_at, static_cast<std::size_t>(directory_bytes));
  for (std::string_view rest = directory; !rest.empty();) {
    const bool begins = rest.starts_with(kZipDirectorySign);
    std::optional<ZipRecord> record = begins ? read_zip_directory_record(rest) : std::nullopt;
    if (!record) return refuse("its list of files is damaged");
    entries_.push_back(std::move(record->entry));
    rest.remove_prefix(record->size);
  }
  return {};
}

base::Result<std::string> ZipArchive::read(const ZipEntry& entry, std::size_t most) {
  const auto refuse = [&](const std::string& why) {
    return base::Error{name_ + '/' + entry.path + ": " + why};
  };
  const std::string too_long = "expected at most " + std::to_string(most) + " bytes, got ";
  if (const std::string_view why = entry.why_unreadable(); !why.empty())
    return refuse("it " + std::string(why));
  if (entry.bytes > most) return refuse(too_long + std::to_string(entry.bytes));
  // Only the lengths of its name and fields matter here: the directory has the rest.
  const std::string header = bytes_at(entry.at, kZipHeaderBytes);
  if (header.size() < kZipHeaderBytes || !header.starts_with(kZipHeaderSign))
    return refuse("it is damaged");
  std::uint64_t at = entry.at + kZipHeaderBytes + zip_number(header, 26, 2) + zip_number(header, 28, 2);

  std::string out;
  out.reserve(static_cast<std::size_t>(entry.bytes));
  const auto add = [&](std::string_view part) -> base::Status {
    out += part;
    if (out.size() > most) return base::Error{too_long + "more"};
    return {};
  };
  Inflater inflater;
  std::uint64_t left = entry.packed_bytes;
  for (bool goes_on = true; goes_on && left > 0;) {
    constexpr std::size_t kPiece = 65536;
    const std::string piece = bytes_at(at, static_cast<std::size_t>(std::min<std::uint64_t>(left, kPiece)));
    at += piece.size();
    left -= piece.size();
    if (entry.is_deflated()) {
      const auto progress = inflater.add(piece, add);
      goes_on = !piece.empty() && progress.ok() && progress->state == Inflater::State::Continues;
    } else {
      goes_on = !piece.empty() && add(piece).ok();
    }
  }
  handled_bytes_ += std::max<std::uint64_t>(out.size(), entry.packed_bytes - left);
  if (out.size() > most) return refuse(too_long + "more");
  const auto sum = crc32(0, reinterpret_cast<const Bytef*>(out.data()), static_cast<uInt>(out.size()));
  if (out.size() != entry.bytes || sum != entry.checksum) return refuse("it is damaged");
  return out;
}

}  // namespace raftarium::archive
