#pragma once
// GzipStream: decompresses a gzip file (RFC 1952) as its bytes arrive. The file may have several members in a row, as
// log rotation creates them. Headers are parsed here, because the page's zlib is built without support for them.

#include <cstddef>
#include <string>
#include <string_view>

#include "archive/inflate.h"
#include "base/function_ref.h"
#include "base/result.h"

namespace raftarium::archive {

// Whether a file that begins with these bytes is a gzip file.
inline bool is_gzip(std::string_view first_bytes) { return first_bytes.starts_with("\x1f\x8b"); }

class GzipStream {
 public:
  // Passes the decompressed bytes to `sink`, in pieces. Fails if the file is damaged or `sink` fails. Errors do not
  // name the file.
  base::Status add(std::string_view bytes, base::FunctionRef<base::Status(std::string_view)> sink);
  // Call this after the last bytes. Fails if the file is incomplete.
  base::Status finish() const;

 private:
  // Removes from the front of `bytes` what belongs to the header.
  base::Status add_to_header(std::string_view& bytes);

  Inflater inflater_;
  bool in_header_ = true;
  bool has_member_ = false;  // at least one has ended
  std::string header_;       // the part that has arrived
  std::size_t trailer_ = 0;  // bytes of it that have not arrived yet
};

}  // namespace raftarium::archive
