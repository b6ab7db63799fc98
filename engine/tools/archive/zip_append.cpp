#include "archive/zip_append.h"

#include <zlib.h>

#include <cstdint>

#include "archive/zip_entry.h"

namespace raftarium::archive {

namespace {

std::string zip_field(std::uint64_t number, std::size_t size) {
  std::string bytes;
  for (; bytes.size() < size; number >>= 8U) bytes += static_cast<char>(number & 0xffU);
  return bytes;
}

}  // namespace

// The records are those of APPNOTE.TXT, 4.3.7, 4.3.12 and 4.3.16.
base::Result<std::string> append_to_zip(std::string_view zip, const NamedFiles& files) {
  constexpr std::size_t kEndRecordBytes = 22;
  constexpr std::uint64_t kZipVersion = 20;
  constexpr std::uint64_t kUtf8Names = 0x800;
  constexpr std::uint64_t kFirstDay = 0x21;  // 1 January 1980
  const base::Error refused{"expected a zip archive without a comment, of less than 4 GiB and 65535 files"};
  if (zip.size() < kEndRecordBytes) return refused;
  const std::string_view end = zip.substr(zip.size() - kEndRecordBytes);
  const std::uint64_t count = zip_number(end, 10, 2) + files.size();
  const std::uint64_t directory_at = zip_number(end, 16, 4);
  if (!end.starts_with(kZipEndSign) || directory_at > zip.size() || count >= 0xffff) return refused;
  std::string all(zip.substr(0, directory_at));
  std::string directory(zip.substr(directory_at, zip_number(end, 12, 4)));
  for (const auto& [path, bytes] : files) {
    const std::uint64_t checksum = crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size());
    std::string shared;  // by the header and the directory's record
    for (const std::uint64_t number :
         {kZipVersion, kUtf8Names, std::uint64_t{0}, std::uint64_t{0}, kFirstDay})
      shared += zip_field(number, 2);
    shared.append(zip_field(checksum, 4))
        .append(zip_field(bytes.size(), 4))
        .append(zip_field(bytes.size(), 4));
    shared.append(zip_field(path.size(), 2)).append(2, '\0');
    directory.append(kZipDirectorySign).append(zip_field(kZipVersion, 2)).append(shared).append(10, '\0');
    directory.append(zip_field(all.size(), 4)).append(path);
    all.append(kZipHeaderSign).append(shared).append(path).append(bytes);
  }
  const std::size_t files_end = all.size();
  if (files_end >= kZipUnknownSize) return refused;
  all.append(directory)
      .append(kZipEndSign)
      .append(4, '\0')
      .append(zip_field(count, 2))
      .append(zip_field(count, 2));
  all.append(zip_field(directory.size(), 4)).append(zip_field(files_end, 4)).append(2, '\0');
  return all;
}

}  // namespace raftarium::archive
