#pragma once
// PrivateRoot: a root folder for a stranger's process, which has only the system's programs, a few devices, an empty
// /tmp, and the folders that it is given. What is not there can be neither read nor changed, and that includes the
// Unix sockets through which a desktop session starts programs.

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::check {

// All paths are absolute. They are opened with our rights, so a confined program must not be able to replace any part
// of them with a symbolic link.
struct FileAccess {
  std::vector<std::string> readable{};  // besides the system's folders
  std::vector<std::string> hidden{};    // folders that stay empty even if they are inside a readable one
  std::vector<std::string> writable{};

  // Whether `path` is inside a folder of the system, or a readable one.
  bool covers(const std::string& path) const;
};

class PrivateRoot {
 public:
  explicit PrivateRoot(const FileAccess& access);

  // Runs between fork and exec, and allocates nothing. After a failure, the process must end. Needs Linux 5.12.
  // REQUIRES: the process has a mount namespace of its own, and may mount in it.
  bool enter();

 private:
  struct Mount {
    enum class Kind : std::uint8_t { Empty, ReadOnly, Writable, Device, Link };
    std::string path;
    Kind kind;
    std::string target{};  // of a link
    int tree = -1;         // descriptor of the copy of `path`'s mounts
  };
  static bool attach(Mount& mount);

  std::vector<Mount> mounts_;  // parents first
};

}  // namespace raftarium::check
