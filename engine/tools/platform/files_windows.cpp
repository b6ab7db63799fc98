#include <windows.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "platform/files.h"

namespace raftarium::platform {

namespace {

namespace fs = std::filesystem;

// Lets the cleanup after Ctrl+C remove a file that is still open.
constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
constexpr DWORD kLongestPath = 32'768;

// Common errors get the words that they have on other systems.
std::error_code last_error() {
  const DWORD error = ::GetLastError();
  switch (error) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
      return std::make_error_code(std::errc::no_such_file_or_directory);
    case ERROR_FILE_EXISTS:
    case ERROR_ALREADY_EXISTS:
      return std::make_error_code(std::errc::file_exists);
    case ERROR_ACCESS_DENIED:
      return std::make_error_code(std::errc::permission_denied);
    case ERROR_DISK_FULL:
      return std::make_error_code(std::errc::no_space_on_device);
    default:
      return {static_cast<int>(error), std::system_category()};
  }
}

std::error_code error_unless(BOOL succeeded) { return succeeded != 0 ? std::error_code() : last_error(); }

HANDLE as_handle(std::intptr_t handle) { return reinterpret_cast<HANDLE>(handle); }

// Opens a file or a folder that exists.
HANDLE open_existing(const fs::path& path, DWORD access) {
  return ::CreateFileW(path.c_str(), access, kShareAll, nullptr, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS,
                       nullptr);
}

std::error_code check_access(const fs::path& path, DWORD access) {
  HANDLE handle = open_existing(path, access);
  if (handle == INVALID_HANDLE_VALUE) return last_error();
  ::CloseHandle(handle);
  return {};
}

// NUL, CON and named pipes.
bool is_device(const fs::path& path) {
  std::error_code error;
  return fs::absolute(path, error).native().starts_with(LR"(\\.\)");
}

fs::path after_links(const fs::path& path) {
  HANDLE handle = open_existing(path, 0);
  if (handle == INVALID_HANDLE_VALUE) return path;
  std::wstring name(kLongestPath, L'\0');
  name.resize(::GetFinalPathNameByHandleW(handle, name.data(), kLongestPath, 0));
  ::CloseHandle(handle);
  return name.empty() ? path : fs::path(name);
}

// The security descriptor with the file's access control list; empty if the file system has none.
std::vector<char> permissions_of(const fs::path& path) {
  DWORD size = 0;
  ::GetFileSecurityW(path.c_str(), DACL_SECURITY_INFORMATION, nullptr, 0, &size);
  std::vector<char> descriptor(size);
  if (::GetFileSecurityW(path.c_str(), DACL_SECURITY_INFORMATION, descriptor.data(), size, &size) == 0)
    return {};
  return descriptor;
}

}  // namespace

Target find_target(const std::string& path) {
  if (path == "/dev/stdout") return {.path = path, .descriptor = 1, .is_stream = true};
  if (path == "/dev/stderr") return {.path = path, .descriptor = 2, .is_stream = true};
  Target target{path == "/dev/null" ? "NUL" : path};
  target.is_stream = is_device(target.path);
  if (target.is_stream) return target;
  const DWORD attributes = ::GetFileAttributesW(target.path.c_str());
  if (attributes == INVALID_FILE_ATTRIBUTES) {
    const std::error_code error = last_error();
    if (error != std::errc::no_such_file_or_directory || path.empty()) target.error = error;
    if (!target.error && !target.path.has_filename())  // "new/"
      target.error = std::make_error_code(std::errc::is_a_directory);
  } else if ((attributes & FILE_ATTRIBUTE_DIRECTORY) != 0) {
    target.error = std::make_error_code(std::errc::is_a_directory);
  } else if ((attributes & FILE_ATTRIBUTE_READONLY) != 0) {
    target.error = std::make_error_code(std::errc::permission_denied);
  } else {
    target.exists = true;
    if ((attributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0) target.path = after_links(target.path);
  }
  return target;
}

std::error_code check_folder(const fs::path& folder) {
  const fs::path itself = folder.empty() ? "." : folder;
  const DWORD attributes = ::GetFileAttributesW(itself.c_str());
  if (attributes == INVALID_FILE_ATTRIBUTES) return last_error();
  if ((attributes & FILE_ATTRIBUTE_DIRECTORY) == 0) return std::make_error_code(std::errc::not_a_directory);
  // Other errors prove nothing: another program may have opened the folder without sharing it.
  const std::error_code error = check_access(itself, FILE_ADD_FILE);
  const bool is_denied = error == std::make_error_code(std::errc::permission_denied);
  return is_denied && check_access(itself, FILE_ADD_SUBDIRECTORY) ? error : std::error_code();
}

std::error_code WritableFile::open_stream(const Target& target) {
  HANDLE handle = INVALID_HANDLE_VALUE;
  if (target.descriptor < 0) {
    handle =
        ::CreateFileW(target.path.c_str(), GENERIC_WRITE, kShareAll, nullptr, OPEN_EXISTING, 0, nullptr);
  } else if (::DuplicateHandle(
                 ::GetCurrentProcess(),
                 ::GetStdHandle(target.descriptor == 1 ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE),
                 ::GetCurrentProcess(), &handle, 0, FALSE, DUPLICATE_SAME_ACCESS) == 0) {
    return last_error();
  }
  handle_ = reinterpret_cast<std::intptr_t>(handle);
  return error_unless(handle != INVALID_HANDLE_VALUE);
}

std::error_code WritableFile::create(const std::string& name, const Target& target) {
  std::vector<char> permissions = target.exists ? permissions_of(target.path) : std::vector<char>();
  SECURITY_ATTRIBUTES security{sizeof security, permissions.empty() ? nullptr : permissions.data(), FALSE};
  const fs::path path = name;
  HANDLE handle = ::CreateFileW(path.c_str(), GENERIC_WRITE, kShareAll, &security, CREATE_NEW,
                                FILE_ATTRIBUTE_NORMAL, nullptr);
  handle_ = reinterpret_cast<std::intptr_t>(handle);
  return error_unless(handle != INVALID_HANDLE_VALUE);
}

std::error_code WritableFile::write(std::string_view bytes) const {
  while (!bytes.empty()) {
    const auto size = static_cast<DWORD>(std::min<std::size_t>(bytes.size(), 1U << 30U));
    DWORD written = 0;
    if (::WriteFile(as_handle(handle_), bytes.data(), size, &written, nullptr) == 0) return last_error();
    bytes.remove_prefix(written);
  }
  return {};
}

std::error_code WritableFile::sync() const { return error_unless(::FlushFileBuffers(as_handle(handle_))); }

std::error_code WritableFile::close() {
  return error_unless(handle_ == -1 || ::CloseHandle(as_handle(std::exchange(handle_, -1))) != 0);
}

// Windows refuses to replace an open file. Virus scanners and the search index open new files for a moment, so this
// tries for a second. A spreadsheet program keeps its file open, and the error then says so.
std::error_code replace_file(const fs::path& from, const fs::path& to) {
  constexpr int kTries = 50;
  constexpr DWORD kPauseMs = 20;
  for (int tries = 1; ::MoveFileExW(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING) == 0; ++tries) {
    const bool may_be_open =
        ::GetLastError() == ERROR_ACCESS_DENIED || ::GetLastError() == ERROR_SHARING_VIOLATION;
    if (!may_be_open) return last_error();
    if (tries == kTries) {
      const std::error_code error = last_error();
      const std::error_code reason = check_access(to, DELETE);
      return reason == std::error_code(ERROR_SHARING_VIOLATION, std::system_category()) ? reason : error;
    }
    ::Sleep(kPauseMs);
  }
  return {};
}

bool remove_file(const char* path) {
  return ::DeleteFileA(path) != 0 || ::GetLastError() == ERROR_FILE_NOT_FOUND;
}

// The temporary folder is in the user's profile, so a new folder inherits its privacy.
base::Result<std::string> make_temporary_folder(const std::string& prefix) {
  std::array<wchar_t, MAX_PATH + 2> parent{};
  ::GetTempPathW(static_cast<DWORD>(parent.size()), parent.data());
  for (unsigned count = 1;; ++count) {
    const fs::path path =
        fs::path(parent.data()) / (prefix + std::to_string(process_id()) + '-' + std::to_string(count));
    const std::error_code error = error_unless(::CreateDirectoryW(path.c_str(), nullptr));
    if (!error) return path.string();
    if (error != std::errc::file_exists) {
      return base::Error{"no folder can be made in " + base::printable(path.parent_path().string()) + ": " +
                         error.message()};
    }
  }
}

std::int64_t process_id() { return ::GetCurrentProcessId(); }

}  // namespace raftarium::platform
