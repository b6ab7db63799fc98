#pragma once
// The system's calls for replacing a file safely. Commands use output/files.h, which is built on these.

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

#include "base/result.h"

namespace raftarium::platform {

// The place that a path leads to.
struct Target {
  std::filesystem::path path;  // of a regular file: after following symbolic links
  std::error_code error{};     // why nothing can be written there
  int descriptor = -1;         // 1 for /dev/stdout
  bool is_stream = false;      // a pipe, a device or a descriptor
  bool exists = false;

  std::filesystem::path folder() const { return path.has_parent_path() ? path.parent_path() : "."; }
};
// A folder and a read-only file are errors. /dev/stdout, /dev/stderr and /dev/null are known on Windows too.
Target find_target(const std::string& path);

// No error if files can be created in the folder. Creates nothing.
std::error_code check_folder(const std::filesystem::path& folder);

class WritableFile {
 public:
  WritableFile() = default;
  WritableFile(const WritableFile&) = delete;
  WritableFile& operator=(const WritableFile&) = delete;
  ~WritableFile() { close(); }

  // REQUIRES: target.is_stream.
  std::error_code open_stream(const Target& target);
  // Creates the file that will replace `target`, with its permissions. std::errc::file_exists if `name` is taken.
  std::error_code create(const std::string& name, const Target& target);
  // Writes all of `bytes`.
  std::error_code write(std::string_view bytes) const;
  std::error_code sync() const;
  // Does nothing if the file is not open.
  std::error_code close();

 private:
  std::intptr_t handle_ = -1;  // a descriptor, or a HANDLE of Windows
};

// Renames `from` in one step, even if `to` exists.
std::error_code replace_file(const std::filesystem::path& from, const std::filesystem::path& to);

// Returns whether the file is gone. Allocates nothing.
bool remove_file(const char* path);

// Creates a folder for this user alone in the system's temporary folder. Its name begins with `prefix`.
base::Result<std::string> make_temporary_folder(const std::string& prefix);

// For names that no other running program chooses.
std::int64_t process_id();

}  // namespace raftarium::platform
