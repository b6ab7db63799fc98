#pragma once
// ZipStream: reads a zip archive as its bytes arrive, for example through a pipe, and passes on each file in turn. It
// needs no directory, which is at the archive's end and may be missing.
//
// Not for reading single files: see ZipArchive.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "archive/file_sink.h"
#include "archive/inflate.h"
#include "archive/zip_entry.h"
#include "base/result.h"

namespace raftarium::archive {

class ZipStream {
 public:
  explicit ZipStream(FileSink& sink) : sink_(sink) {}

  // Fails if the archive is damaged or contains a file that cannot be read. Errors do not name the archive.
  base::Status add(std::string_view bytes);
  // Call this after the last bytes. Fails if the archive is incomplete; the sink has received what there was.
  base::Status finish();

 private:
  // These remove from the front of `bytes` what they have read, and return false if they need more.
  base::Result<bool> begin_file(std::string_view& bytes);
  base::Result<bool> inflate_some(std::string_view& bytes);
  base::Result<bool> copy_some(std::string_view& bytes);
  base::Result<bool> copy_to_sizes(std::string_view& bytes);
  void end_file();

  FileSink& sink_;
  std::string held_;              // too few bytes to continue with
  bool is_over_ = false;          // no file follows
  std::optional<ZipEntry> file_;  // being read
  std::optional<Inflater> inflater_;
  std::uint64_t copied_ = 0;  // bytes of a file that is not compressed
};

}  // namespace raftarium::archive
