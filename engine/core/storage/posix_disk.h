#pragma once
// PosixDisk: a real directory, or a symbolic link to one. Files in it have mode 0600, are opened without following
// links, and are closed in child processes. The page does not have it, because browsers offer no durable disk.

#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "base/result.h"
#include "storage/disk.h"

namespace raftarium::storage {

class PosixDisk : public Disk {
 public:
  // What to do on a file system that cannot flush the drive's cache, or cannot sync directories, such as some network
  // and shared folders. With Strict, the sync fails. With BestEffort, a power failure can lose acknowledged writes.
  enum class Syncs : std::uint8_t { Strict, BestEffort };

  // Opens `directory`. If it is missing, creates it with mode 0700, together with missing parents, and makes their
  // names durable.
  static base::Result<std::unique_ptr<PosixDisk>> open_directory(const std::string& directory,
                                                                 Syncs syncs = Syncs::Strict);
  // Same, but never creates anything. For tools that only read.
  static base::Result<std::unique_ptr<PosixDisk>> open_existing(const std::string& directory,
                                                                Syncs syncs = Syncs::Strict);

  PosixDisk(const PosixDisk&) = delete;
  PosixDisk& operator=(const PosixDisk&) = delete;
  ~PosixDisk() override;

  base::Result<File> create(const std::string& name) override;
  base::Result<File> open(const std::string& name, bool writable) override;
  void close(File file) override;
  base::Result<std::uint64_t> size(File file) override;
  base::Result<std::uint64_t> next_data(File file, std::uint64_t offset) override;
  base::Result<std::size_t> read(File file, std::uint64_t offset, std::span<std::uint8_t> out) override;
  base::Status write(File file, std::uint64_t offset, std::span<const std::uint8_t> data) override;
  base::Status preallocate(File file, std::uint64_t size) override;
  bool is_full() const override { return is_full_; }
  base::Status truncate(File file, std::uint64_t size) override;
  // This one, rename() and sync_directory() may run while another thread writes or syncs the same file. After an error,
  // every sync of the file fails until it is closed.
  base::Status sync(File file) override;
  base::Status rename(const std::string& from, const std::string& to) override;
  base::Status remove(const std::string& name) override;
  base::Status sync_directory() override;
  base::Result<std::vector<std::string>> list() override;
  // Fails if another process uses the directory. The error names that process.
  base::Status lock() override;

  const std::string& directory() const { return directory_; }
  // Describes a guarantee that this file system cannot give. Empty if there is none.
  const std::string& warning() const { return warning_; }
  // Number of writes and file syncs so far.
  std::uint64_t writes() const { return writes_; }
  std::uint64_t syncs() const { return syncs_; }

 private:
  PosixDisk(std::string directory, int fd, Syncs syncs);
  base::Result<File> open_at(DiskOp op, const std::string& name, int flags);
  base::Error error(DiskOp op, std::string_view name) const;  // describes errno
  void note_room(bool ok) { is_full_ = !ok && (errno == ENOSPC || errno == EDQUOT); }
  base::Error file_error(DiskOp op, File file);
  void write_zeros_after(File file, std::uint64_t end);

  std::string directory_;
  std::string warning_;
  int directory_fd_;
  bool is_strict_;
  int lock_fd_ = -1;
  bool is_full_ = false;
  bool prepares_;                        // whether to write zeros after small writes
  std::vector<std::uint64_t> ready_to_;  // by descriptor: writes before this offset are quick to sync
  std::mutex syncs_mutex_;               // protects the next four
  std::vector<std::string> names_;       // by descriptor, for messages
  std::condition_variable synced_;
  std::set<File> syncing_;   // being synced by a thread
  std::set<File> unsynced_;  // a sync of these has failed
  std::uint64_t writes_ = 0;
  std::atomic<std::uint64_t> syncs_ = 0;
};

}  // namespace raftarium::storage
