#include "storage/file_system.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

namespace raftarium::storage::file_system {

namespace {

// Each file system has its own error for a call that it lacks: SMB ENOTSUP, WebDAV and FUSE EINVAL, ZFS ENOTTY.
// Unlike on Linux, ENOTSUP and EOPNOTSUPP are different numbers.
bool is_unsupported(int error) {
  return error == ENOTSUP || error == EOPNOTSUPP || error == EINVAL || error == ENOTTY;
}

int fail_with(int error) {
  errno = is_unsupported(error) ? EOPNOTSUPP : error;
  return -1;
}

}  // namespace

// fsync() leaves the data in the drive's cache, so it is no substitute.
int sync_data(int file) { return ::fcntl(file, F_FULLFSYNC) != -1 ? 0 : fail_with(errno); }

int sync_directory(int directory) { return sync_data(directory); }

// F_PREALLOCATE adds space at the end, and leaves the size as it is.
int reserve(int file, off_t size) {
  struct stat status{};
  if (::fstat(file, &status) != 0) return -1;
  if (status.st_size >= size) return 0;
  fstore_t request{};
  request.fst_flags = F_ALLOCATEALL;
  request.fst_posmode = F_PEOFPOSMODE;
  request.fst_length = size - status.st_size;
  if (::fcntl(file, F_PREALLOCATE, &request) == -1) return fail_with(errno);
  return ::ftruncate(file, size);
}

// SEEK_DATA has skipped data on macOS (GNU coreutils bug 61386). Recovery would take that data for zeros.
off_t seek_data(int /*file*/, off_t /*offset*/) { return fail_with(EOPNOTSUPP); }

// APFS copies on write.
bool overwrites_in_place(int /*directory*/) { return false; }

}  // namespace raftarium::storage::file_system
