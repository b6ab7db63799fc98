#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "base/encoding.h"
#include "platform/acl.h"
#include "platform/files.h"

namespace raftarium::platform {

namespace {

namespace fs = std::filesystem;

std::error_code error_unless(bool succeeded) {
  return succeeded ? std::error_code() : std::error_code(errno, std::generic_category());
}

// Failures are ignored: some file systems have neither owners nor permissions.
void copy_access(const fs::path& path, const struct stat& old, int descriptor) {
  const bool has_group = ::fchown(descriptor, old.st_uid, old.st_gid) == 0 ||
                         ::fchown(descriptor, static_cast<uid_t>(-1), old.st_gid) == 0;
  // Another group must not inherit the rights of the old one, so it gets those of everybody. So does the same group if
  // an ACL is lost: with one, the mode's group bits are the most that any user in it may do (acl(5)).
  const unsigned group =
      has_group && copy_acl(path, descriptor) ? old.st_mode & 070U : (old.st_mode & 07U) << 3U;
  ::fchmod(descriptor, static_cast<mode_t>((old.st_mode & 0707U) | group));
}

}  // namespace

Target find_target(const std::string& path) {
  constexpr int kMaxLinks = 40;
  Target target{path};
  std::error_code error;
  for (int links = 0; links < kMaxLinks; ++links) {
    // The shell may have opened a regular file as /dev/stdout, perhaps with >>. Replacing or reopening that file would
    // lose what it already contains. The entries of /dev/fd are links on Linux, but not on macOS.
    if (fs::equivalent(target.folder(), "/dev/fd", error) &&
        fs::exists(fs::symlink_status(target.path, error))) {
      const std::string number = target.path.filename().string();
      std::from_chars(number.data(), number.data() + number.size(), target.descriptor);
      target.is_stream = target.descriptor >= 0;
      if (target.is_stream) return target;
    }
    if (!fs::is_symlink(target.path, error)) break;
    target.path = target.folder() / fs::read_symlink(target.path, error);
  }
  struct stat old{};
  if (::stat(path.c_str(), &old) != 0) {
    target.error = error_unless(errno == ENOENT && !path.empty());
    if (!target.error && !target.path.has_filename())  // "new/"
      target.error = std::make_error_code(std::errc::is_a_directory);
  } else if (S_ISDIR(old.st_mode)) {
    target.error = std::make_error_code(std::errc::is_a_directory);
  } else if (::access(path.c_str(), W_OK) != 0) {
    target.error = error_unless(false);  // rename() would replace a read-only file
  } else {
    target.is_stream = !S_ISREG(old.st_mode);
    target.exists = true;
  }
  return target;
}

std::error_code check_folder(const fs::path& folder) {
  const fs::path itself = folder / ".";
  return error_unless(::access(itself.c_str(), W_OK | X_OK) == 0);
}

std::error_code WritableFile::open_stream(const Target& target) {
  handle_ =
      target.descriptor >= 0 ? ::dup(target.descriptor) : ::open(target.path.c_str(), O_WRONLY | O_CLOEXEC);
  return error_unless(handle_ >= 0);
}

std::error_code WritableFile::create(const std::string& name, const Target& target) {
  struct stat old{};
  const bool has_old = target.exists && ::stat(target.path.c_str(), &old) == 0;
  handle_ = ::open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, has_old ? 0600 : 0666);
  if (handle_ >= 0 && has_old) copy_access(target.path, old, static_cast<int>(handle_));
  return error_unless(handle_ >= 0);
}

std::error_code WritableFile::write(std::string_view bytes) const {
  while (!bytes.empty()) {
    const ssize_t written = ::write(static_cast<int>(handle_), bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) return error_unless(false);
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return {};
}

std::error_code WritableFile::sync() const {
  return error_unless(::fsync(static_cast<int>(handle_)) == 0 || errno == EINVAL);
}

std::error_code WritableFile::close() {
  return error_unless(handle_ < 0 || ::close(static_cast<int>(std::exchange(handle_, -1))) == 0);
}

std::error_code replace_file(const fs::path& from, const fs::path& to) {
  return error_unless(std::rename(from.c_str(), to.c_str()) == 0);
}

bool remove_file(const char* path) { return ::unlink(path) == 0 || errno == ENOENT; }

base::Result<std::string> make_temporary_folder(const std::string& prefix) {
  const char* const given = std::getenv("TMPDIR");
  std::error_code error;
  const std::string parent = fs::absolute(given != nullptr && *given != 0 ? given : "/tmp", error);
  std::string path = parent + "/" + prefix + std::string(6, 'X');
  error = error_unless(::mkdtemp(path.data()) != nullptr);
  if (error)
    return base::Error{"no folder can be made in " + base::printable(parent) + ": " + error.message()};
  return path;
}

std::int64_t process_id() { return ::getpid(); }

}  // namespace raftarium::platform
