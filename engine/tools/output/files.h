#pragma once
// Files: writes every file that a command or the window produces. The data goes to a temporary file beside the target,
// which is then renamed over it. So a full disk or Ctrl+C leaves the old file whole, and no temporary file behind.
//
// A symbolic link is followed and stays a link. The new file gets the old one's permissions and, where the system
// allows it, its owner. Other hard links keep the old contents. A read-only file is refused, and so is a file in a
// read-only folder. Pipes, devices and /dev/stdout cannot be replaced, so they are written directly.
//
// Not for a member's log and snapshots: storage/disk.h has those.

#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace raftarium::output {

struct Options {
  bool make_folders = false;  // create the target's folder if it is missing
  bool sync = true;           // false for files that are worthless after a power failure
};

// Files that belong together, such as a page and its diagram: commit() replaces all of them or none.
class Files {
 public:
  explicit Files(Options options = {});
  Files(const Files&) = delete;
  Files& operator=(const Files&) = delete;
  ~Files();  // discards whatever was not committed

  // Returns the stream for the file's contents, which is valid until commit(). Errors are reported by commit().
  // `like` may name another file, whose permissions it then gets.
  std::ostream& add(const std::string& path, const std::string& like = {});
  // The error names the file and the system's reason: "a.csv cannot be written: No space left on device".
  base::Status commit();

 private:
  class Pending;
  Options options_;
  std::vector<std::unique_ptr<Pending>> pending_;
};

// Files with a single file.
base::Status write_file(const std::string& path, std::string_view bytes, Options options = {});

// Predicts the errors of write_file() that do not depend on the data, so that a long job can fail before it starts.
// Creates nothing.
base::Status check_writable(const std::string& path, Options options = {});
// The same for new files in a folder, which is created if it is missing.
base::Status check_writable_folder(const std::string& path);

// Whether `path` is a pipe, a device or an open descriptor such as /dev/stdout. No file belongs beside those, and they
// cannot be read back.
bool is_stream(const std::string& path);

}  // namespace raftarium::output
