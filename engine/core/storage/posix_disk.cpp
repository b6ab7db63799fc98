#include "storage/posix_disk.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <system_error>

#include "storage/file_system.h"
#include "storage/without_signals.h"

namespace raftarium::storage {

namespace {

constexpr const char* kLockName = "lock";
constexpr mode_t kFileMode = 0600;
constexpr mode_t kDirectoryMode = 0700;
constexpr mode_t kParentMode = 0777;  // reduced by the user's umask
// The first sync after writing to reserved blocks must also mark them as written, which takes as long as writing the
// data. So zeros are written after small writes, many blocks at a time. The file reads as zeros there anyway. Done
// only on file systems that overwrite blocks in place: btrfs and ZFS would use new space each time.
constexpr std::uint64_t kZerosAhead = 256U << 10U;
constexpr std::uint64_t kSmallWrite = 32U << 10U;
constexpr std::uint64_t kBlock = 4096;
constexpr int kFileFlags = O_CLOEXEC | O_NOFOLLOW;

int fd_of(File file) { return static_cast<int>(file); }

std::string errno_text() { return std::system_category().message(errno); }

base::Result<int> open_directory_fd(const std::string& directory) {
  const int fd = ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0) return disk_error(DiskOp::Open, directory, errno_text());
  return fd;
}

// Some file systems cannot sync directories (shared folders of virtual machines, some FUSE file systems), or on macOS
// cannot flush the drive's cache. These errors say so, and do not mean that the disk has failed.
bool is_unsupported_sync(int error) { return error == EINVAL || error == EOPNOTSUPP; }

std::string warning_about(const std::string& path) {
  return path + ": this file system cannot make changes durable, so a power failure can lose them";
}

base::Error refusal_of(const std::string& path) {
  return {warning_about(path) + "; use a folder on a local disk"};
}

std::string parent_of(std::string directory) {
  while (directory.size() > 1 && directory.back() == '/') directory.pop_back();
  const std::size_t slash = directory.rfind('/');
  return slash == std::string::npos ? "." : directory.substr(0, std::max<std::size_t>(slash, 1));
}

bool is_there(const std::string& path) { return ::access(path.c_str(), F_OK) == 0 || errno != ENOENT; }

// Makes the names in `directory` durable. If another user owns the directory and we may not open it, syncing it is
// not our job.
base::Status sync_names(const std::string& directory, bool ours, std::string& warning) {
  const int fd = ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0 && !ours && errno == EACCES) return {};
  if (fd < 0) return disk_error(DiskOp::Open, directory, errno_text());
  const int error = sync_without_signals([fd] { return file_system::sync_directory(fd); }) == 0 ? 0 : errno;
  ::close(fd);
  if (error == 0) return {};
  if (!is_unsupported_sync(error))
    return disk_error(DiskOp::SyncDirectory, directory, std::system_category().message(error));
  warning = warning_about(directory);
  return {};
}

// Creates `directory` and its missing parents, from the top. A directory that already exists therefore has durable
// parents. Only its own name may not be durable, because its creator may have been killed, so that name is always
// synced.
base::Status make_directory(const std::string& directory, mode_t mode, std::string& warning) {
  const std::string parent = parent_of(directory);
  const bool missing = !is_there(directory);
  if (missing && parent != directory) {
    // Also for a parent that exists: a killed process may just have created it.
    if (auto status = make_directory(parent, kParentMode, warning); !status) return status;
  }
  const bool made = missing && ::mkdir(directory.c_str(), mode) == 0;
  if (missing && !made && errno != EEXIST) return disk_error(DiskOp::Create, directory, errno_text());
  return sync_names(parent, made, warning);
}

}  // namespace

base::Result<std::unique_ptr<PosixDisk>> PosixDisk::open_existing(const std::string& directory,
                                                                  Syncs syncs) {
  const auto fd = open_directory_fd(directory);
  if (!fd) return fd.error();
  return std::unique_ptr<PosixDisk>(new PosixDisk(directory, *fd, syncs));
}

base::Result<std::unique_ptr<PosixDisk>> PosixDisk::open_directory(const std::string& directory,
                                                                   Syncs syncs) {
  std::string warning;
  if (auto status = make_directory(directory, kDirectoryMode, warning); !status) return status.error();
  auto disk = open_existing(directory, syncs);
  if (!disk) return disk;
  // Finds out now, before anything is written.
  if (auto status = (*disk)->sync_directory(); !status) return status.error();
  if (!warning.empty()) (*disk)->warning_ = std::move(warning);
  return disk;
}

PosixDisk::PosixDisk(std::string directory, int fd, Syncs syncs)
    : directory_(std::move(directory)),
      directory_fd_(fd),
      is_strict_(syncs == Syncs::Strict),
      prepares_(file_system::overwrites_in_place(fd)) {}

PosixDisk::~PosixDisk() {
  for (std::size_t fd = 0; fd < names_.size(); ++fd) {
    if (!names_[fd].empty()) ::close(static_cast<int>(fd));
  }
  if (lock_fd_ >= 0) ::close(lock_fd_);
  ::close(directory_fd_);
}

base::Error PosixDisk::error(DiskOp op, std::string_view name) const {
  const std::string why = errno_text();
  return disk_error(op, name.empty() ? directory_ : directory_ + '/' + std::string(name), why);
}

base::Error PosixDisk::file_error(DiskOp op, File file) {
  const int why = errno;
  std::string name;
  {
    const std::lock_guard guard(syncs_mutex_);
    name = names_[static_cast<std::size_t>(fd_of(file))];
  }
  errno = why;
  return error(op, name);
}

base::Result<File> PosixDisk::open_at(DiskOp op, const std::string& name, int flags) {
  // O_NONBLOCK, because opening a pipe of that name would otherwise wait for a writer.
  const int fd = ::openat(directory_fd_, name.c_str(), flags | kFileFlags | O_NONBLOCK, kFileMode);
  note_room(fd >= 0);
  if (fd < 0) return error(op, name);
  struct stat status {};
  const bool known = ::fstat(fd, &status) == 0;
  if (!known || !S_ISREG(status.st_mode)) {
    const base::Error what =
        known ? disk_error(op, directory_ + '/' + name, "not a regular file") : error(op, name);
    ::close(fd);
    return what;
  }
  const auto slot = static_cast<std::size_t>(fd);
  const std::lock_guard guard(syncs_mutex_);
  if (names_.size() <= slot) names_.resize(slot + 1);
  names_[slot] = name;
  if (ready_to_.size() <= slot) ready_to_.resize(slot + 1);
  ready_to_[slot] = 0;
  return File(static_cast<std::uint32_t>(fd));
}

base::Result<File> PosixDisk::create(const std::string& name) {
  return open_at(DiskOp::Create, name, O_RDWR | O_CREAT | O_EXCL);
}

base::Result<File> PosixDisk::open(const std::string& name, bool writable) {
  return open_at(DiskOp::Open, name, writable ? O_RDWR : O_RDONLY);
}

void PosixDisk::close(File file) {
  {
    const std::lock_guard guard(syncs_mutex_);
    names_[static_cast<std::size_t>(fd_of(file))].clear();
    unsynced_.erase(file);
  }
  ::close(fd_of(file));
}

base::Result<std::uint64_t> PosixDisk::size(File file) {
  struct stat status {};
  if (::fstat(fd_of(file), &status) != 0) return file_error(DiskOp::Size, file);
  return static_cast<std::uint64_t>(status.st_size);
}

base::Result<std::uint64_t> PosixDisk::next_data(File file, std::uint64_t offset) {
  const off_t found = file_system::seek_data(fd_of(file), static_cast<off_t>(offset));
  if (found >= 0) return static_cast<std::uint64_t>(found);
  if (errno == ENXIO) return size(file);
  if (errno != EINVAL && errno != EOPNOTSUPP) return file_error(DiskOp::Read, file);
  return offset;
}

base::Result<std::size_t> PosixDisk::read(File file, std::uint64_t offset, std::span<std::uint8_t> out) {
  std::size_t done = 0;
  while (done < out.size()) {
    const ssize_t got =
        ::pread(fd_of(file), out.data() + done, out.size() - done, static_cast<off_t>(offset + done));
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return file_error(DiskOp::Read, file);
    if (got == 0) break;
    done += static_cast<std::size_t>(got);
  }
  return done;
}

base::Status PosixDisk::write(File file, std::uint64_t offset, std::span<const std::uint8_t> data) {
  ++writes_;
  const bool prepares = prepares_ && data.size() <= kSmallWrite;
  while (!data.empty()) {
    const ssize_t put = ::pwrite(fd_of(file), data.data(), data.size(), static_cast<off_t>(offset));
    if (put < 0 && errno == EINTR) continue;
    note_room(put >= 0);
    if (put < 0) return file_error(DiskOp::Write, file);
    if (put == 0) return disk_error(DiskOp::Write, directory_, "nothing was written");
    offset += static_cast<std::uint64_t>(put);
    data = data.subspan(static_cast<std::size_t>(put));
  }
  if (prepares && offset > ready_to_[static_cast<std::size_t>(fd_of(file))])
    write_zeros_after(file, offset);
  return {};
}

// Writes neither beyond the end of the file nor over existing data. Errors are ignored here, because the next write
// reports them.
void PosixDisk::write_zeros_after(File file, std::uint64_t end) {
  ready_to_[static_cast<std::size_t>(fd_of(file))] = end + kZerosAhead;
  const std::uint64_t from = (end + kBlock - 1) / kBlock * kBlock;
  const auto next = next_data(file, from);
  if (!next || *next <= from) return;
  const std::vector<std::uint8_t> zeros(std::min(*next - from, kZerosAhead));
  // With _FORTIFY_SOURCE, g++ warns about an unused result even after a cast to void.
  [[maybe_unused]] const auto written =
      ::pwrite(fd_of(file), zeros.data(), zeros.size(), static_cast<off_t>(from));
}

base::Status PosixDisk::preallocate(File file, std::uint64_t size) {
  if (size == 0) return {};
  int result = 0;
  do {
    result = file_system::reserve(fd_of(file), static_cast<off_t>(size));
  } while (result != 0 && errno == EINTR);
  note_room(result == 0);
  if (result != 0 && errno != EOPNOTSUPP && errno != ENOSYS) return file_error(DiskOp::Preallocate, file);
  return {};
}

base::Status PosixDisk::truncate(File file, std::uint64_t size) {
  ready_to_[static_cast<std::size_t>(fd_of(file))] = 0;
  if (::ftruncate(fd_of(file), static_cast<off_t>(size)) != 0) return file_error(DiskOp::Truncate, file);
  return {};
}

base::Status PosixDisk::sync(File file) {
  ++syncs_;
  // The kernel reports a failed write only to the first sync. Another sync of the file, at the same time or later,
  // would succeed although data is lost.
  std::unique_lock guard(syncs_mutex_);
  synced_.wait(guard, [&] { return !syncing_.contains(file); });
  int why = EIO;
  if (!unsynced_.contains(file)) {
    syncing_.insert(file);
    guard.unlock();
    int result = sync_without_signals([&] { return file_system::sync_data(fd_of(file)); });
    // After any other error, a second sync could succeed although the data is lost.
    if (result != 0 && errno == EOPNOTSUPP && !is_strict_)
      result = sync_without_signals([&] { return ::fsync(fd_of(file)); });
    why = errno;
    guard.lock();
    syncing_.erase(file);
    synced_.notify_all();
    if (result == 0) return {};
    unsynced_.insert(file);
  }
  guard.unlock();
  if (why == EOPNOTSUPP) return refusal_of(directory_);
  errno = why;
  return file_error(DiskOp::Sync, file);
}

base::Status PosixDisk::rename(const std::string& from, const std::string& to) {
  if (::renameat(directory_fd_, from.c_str(), directory_fd_, to.c_str()) != 0)
    return error(DiskOp::Rename, from);
  const std::lock_guard guard(syncs_mutex_);
  std::replace(names_.begin(), names_.end(), from, to);
  return {};
}

base::Status PosixDisk::remove(const std::string& name) {
  if (::unlinkat(directory_fd_, name.c_str(), 0) != 0) return error(DiskOp::Remove, name);
  return {};
}

base::Status PosixDisk::sync_directory() {
  if (sync_without_signals([&] { return file_system::sync_directory(directory_fd_); }) == 0) return {};
  if (!is_unsupported_sync(errno)) return error(DiskOp::SyncDirectory, {});
  if (is_strict_) return refusal_of(directory_);
  static_cast<void>(::fsync(directory_fd_));
  const std::lock_guard guard(syncs_mutex_);
  warning_ = warning_about(directory_);
  return {};
}

base::Result<std::vector<std::string>> PosixDisk::list() {
  const int fd = ::openat(directory_fd_, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (fd < 0) return error(DiskOp::List, {});
  DIR* stream = ::fdopendir(fd);
  if (stream == nullptr) {
    const base::Error what = error(DiskOp::List, {});
    ::close(fd);
    return what;
  }
  std::vector<std::string> names;
  errno = 0;
  while (const dirent* entry = ::readdir(stream)) {  // NOLINT(concurrency-mt-unsafe): our own stream
    const std::string name = entry->d_name;
    if (name != "." && name != ".." && name != kLockName) names.push_back(name);
    errno = 0;
  }
  const bool failed = errno != 0;
  const base::Error what = error(DiskOp::List, {});
  ::closedir(stream);
  if (failed) return what;
  std::sort(names.begin(), names.end());
  return names;
}

base::Status PosixDisk::lock() {
  if (lock_fd_ >= 0) return {};
  const int fd = ::openat(directory_fd_, kLockName, O_RDWR | O_CREAT | kFileFlags, kFileMode);
  if (fd < 0) return error(DiskOp::Lock, kLockName);
  if (::flock(fd, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) {
      const base::Error what = error(DiskOp::Lock, kLockName);
      ::close(fd);
      return what;
    }
    std::array<char, 20> owner{};
    const ssize_t got = ::pread(fd, owner.data(), owner.size(), 0);
    ::close(fd);
    const std::string process(owner.data(), got > 0 ? static_cast<std::size_t>(got) : 0);
    return disk_error(DiskOp::Lock, directory_,
                      "in use by process " + (process.empty() ? "unknown" : process));
  }
  // The process number is only for the message above. The kernel holds the lock, and releases it when the process
  // ends. So a full disk need not keep a member from starting.
  const std::string self = std::to_string(::getpid());
  const bool is_written = ::ftruncate(fd, 0) == 0 && ::pwrite(fd, self.data(), self.size(), 0) >= 0;
  note_room(is_written);
  if (!is_written && !is_full_) {
    const base::Error what = error(DiskOp::Lock, kLockName);
    ::close(fd);
    return what;
  }
  lock_fd_ = fd;
  return {};
}

}  // namespace raftarium::storage
