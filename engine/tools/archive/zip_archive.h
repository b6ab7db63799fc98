#pragma once
// ZipArchive: the files of a zip archive, which can be read in any order, one at a time, so that an archive of any size
// can be opened. It relies on the directory at the archive's end, which has the sizes however the archive was written.
//
// Not for archives that arrive through a pipe: see ZipStream.

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "archive/zip_entry.h"
#include "base/result.h"

namespace raftarium::archive {

class ZipArchive {
 public:
  // `name` begins the messages. REQUIRES: `in` can seek, and outlives this object.
  static base::Result<ZipArchive> open(std::istream& in, const std::string& name);

  const std::vector<ZipEntry>& entries() const { return entries_; }
  // Fails if the file is damaged, cannot be decompressed, or has more than `most` bytes. No more than those are held,
  // whatever size the archive claims.
  base::Result<std::string> read(const ZipEntry& entry, std::size_t most);
  // The work of all calls of read(), including those that failed: bytes read or decompressed, whichever are more.
  std::uint64_t handled_bytes() const { return handled_bytes_; }

 private:
  ZipArchive(std::istream& in, std::string name) : in_(&in), name_(std::move(name)) {}
  base::Status read_directory();
  // Returns fewer bytes if the file ends before.
  std::string bytes_at(std::uint64_t at, std::size_t size);

  std::istream* in_;
  std::string name_;
  std::vector<ZipEntry> entries_;
  std::uint64_t handled_bytes_ = 0;
};

}  // namespace raftarium::archive
