#include "check/run/usage.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <system_error>

#include "base/text.h"

namespace raftarium::check {

namespace fs = std::filesystem;

std::uint64_t disk_bytes_in(const std::vector<std::string>& folders) {
  constexpr std::uint64_t kBlockBytes = 512;  // see stat(2)
  std::uint64_t bytes = 0;
  for (const std::string& folder : folders) {
    std::error_code error;
    for (fs::recursive_directory_iterator at(folder, fs::directory_options::skip_permission_denied, error),
         end;
         !error && at != end; at.increment(error)) {
      struct stat file{};
      if (::lstat(at->path().c_str(), &file) == 0)
        bytes += static_cast<std::uint64_t>(file.st_blocks) * kBlockBytes;
    }
  }
  return bytes;
}

std::uint64_t memory_bytes_under(int pid) {
  const fs::path process = base::text("/proc/", pid);
  std::uint64_t size = 0;
  std::uint64_t resident = 0;
  std::uint64_t of_files = 0;
  std::ifstream(process / "statm") >> size >> resident >> of_files;
  std::uint64_t bytes = (resident - of_files) * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  std::error_code error;
  for (fs::directory_iterator thread(process / "task", error), end; !error && thread != end;
       thread.increment(error)) {
    std::ifstream children(thread->path() / "children");
    for (int child = 0; children >> child;) bytes += memory_bytes_under(child);
  }
  return bytes;
}

}  // namespace raftarium::check
