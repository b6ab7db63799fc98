#pragma once
// ZipEntry: describes a file in a zip archive. The description is stored twice (APPNOTE.TXT, 4.3): in a header before
// the file's data, where programs that write to a pipe leave out the sizes, and in the directory at the archive's end.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::archive {

inline constexpr std::string_view kZipHeaderSign = "PK\3\4";
inline constexpr std::string_view kZipDirectorySign = "PK\1\2";
inline constexpr std::string_view kZipEndSign =
    "PK\5\6";                                       // of the directory; an empty archive begins with it
inline constexpr std::size_t kZipHeaderBytes = 30;  // before the name
inline constexpr std::uint64_t kZipUnknownSize = 0xffff'ffffU;

struct ZipEntry {
  std::string path;  // in UTF-8, with slashes; a folder's ends with one
  std::uint64_t bytes = 0;
  std::uint64_t packed_bytes = 0;
  std::uint64_t at = 0;  // offset of the header; only the directory has it
  std::uint32_t checksum = 0;
  std::uint16_t method = 0;
  bool is_locked = false;         // encrypted with a password
  bool has_sizes_behind = false;  // the header has zeros, and the sizes follow the data

  bool is_folder() const { return path.empty() || path.back() == '/'; }
  bool is_deflated() const { return method == 8; }  // otherwise it is stored as it is
  // Completes "this file ..."; empty if the file can be read.
  std::string_view why_unreadable() const;
};

struct ZipRecord {
  ZipEntry entry;
  std::size_t size = 0;  // of the whole record
};

// Whether a file that begins with these bytes is a zip archive.
bool is_zip(std::string_view first_bytes);
// Reads the header or the directory's record at the start of `bytes`. Returns nullopt if `bytes` end before it does.
// REQUIRES: `bytes` begin with the record's signature.
std::optional<ZipRecord> read_zip_header(std::string_view bytes);
std::optional<ZipRecord> read_zip_directory_record(std::string_view bytes);

// Reads an unsigned little-endian number of `size` bytes. REQUIRES: at + size <= bytes.size().
std::uint64_t zip_number(std::string_view bytes, std::size_t at, std::size_t size);

}  // namespace raftarium::archive
