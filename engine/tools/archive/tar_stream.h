#pragma once
// TarStream: reads a tar archive as its bytes arrive, and passes on each regular file that is not empty. It knows the
// formats of POSIX (ustar and pax) and of GNU tar.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "archive/file_sink.h"
#include "base/result.h"

namespace raftarium::archive {

inline constexpr std::size_t kTarBlock = 512;

// Whether a file that begins with these bytes is a tar archive. It takes the first block to tell.
bool is_tar(std::string_view first_bytes);

class TarStream {
 public:
  explicit TarStream(FileSink& sink) : sink_(sink) {}

  // Fails if the archive is damaged. Errors do not name the archive.
  base::Status add(std::string_view bytes);
  // Call this after the last bytes. Fails if an entry is incomplete; the sink has received what there was.
  base::Status finish();

 private:
  base::Status read_header(std::string_view header);
  void add_to_entry(std::string_view bytes);
  void end_entry();

  FileSink& sink_;
  std::string header_;  // the part of the next header that has arrived
  char type_ = '0';     // of the current entry
  bool in_file_ = false;
  std::string extension_;      // the content of an entry that describes the next one
  std::uint64_t left_ = 0;     // bytes of the entry that have not arrived yet
  std::uint64_t padding_ = 0;  // after the entry
};

}  // namespace raftarium::archive
