#pragma once
// Disk: the only access to files. It is one member's directory, without subdirectories. Written data is durable only
// after sync() of the file. The effects of create(), rename() and remove() are durable only after sync_directory().
//
// A Disk never retries: it makes one attempt and reports the error. The caller must then stop writing (wal.h).

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace raftarium::storage {

// An open file. It is a plain number, so that objects with open files can be copied together with their disk.
enum class File : std::uint32_t {};

enum class DiskOp : std::uint8_t {
  Create,
  Open,
  Size,
  Read,
  Write,
  Preallocate,
  Truncate,
  Sync,
  Rename,
  Remove,
  SyncDirectory,
  List,
  Lock,
};
const char* describe(DiskOp op);  // "write"

// Builds an error with operation, file and reason: "write 00000001.wal: No space left on device".
base::Error disk_error(DiskOp op, std::string_view file, std::string_view why);

class Disk {
 public:
  Disk() = default;
  Disk(const Disk&) = default;
  Disk& operator=(const Disk&) = default;
  virtual ~Disk() = default;

  // Creates an empty file for reading and writing. Fails if the name exists.
  virtual base::Result<File> create(const std::string& name) = 0;
  // Opens an existing file for reading, and for writing too if `writable`.
  virtual base::Result<File> open(const std::string& name, bool writable) = 0;
  virtual void close(File file) = 0;

  virtual base::Result<std::uint64_t> size(File file) = 0;
  // The first place from `offset` on that may contain anything but zeros, or size() if there is none. Returns
  // `offset` if the file system does not know.
  virtual base::Result<std::uint64_t> next_data(File file, std::uint64_t offset) = 0;
  // Fills `out` from `offset` on. Returns fewer bytes only at the end of the file.
  virtual base::Result<std::size_t> read(File file, std::uint64_t offset, std::span<std::uint8_t> out) = 0;
  // Writes all of `data`. After an error, any part of it may have been written.
  virtual base::Status write(File file, std::uint64_t offset, std::span<const std::uint8_t> data) = 0;
  // Extends the file with zeros to at least `size` bytes and reserves the space. Does nothing if the file system
  // cannot reserve space.
  virtual base::Status preallocate(File file, std::uint64_t size) = 0;
  // Whether the last create(), write() or preallocate() failed only because there was no room. Then it can be repeated.
  virtual bool is_full() const { return false; }
  virtual base::Status truncate(File file, std::uint64_t size) = 0;
  // Makes contents and size durable. After an error, everything written since the last successful sync may be lost,
  // even if a second sync succeeds (ATC 2020, fsync failures). So a Disk that two threads sync must let every later
  // sync of this open file fail too, as PosixDisk does.
  virtual base::Status sync(File file) = 0;

  virtual base::Status rename(const std::string& from, const std::string& to) = 0;  // replaces `to`
  virtual base::Status remove(const std::string& name) = 0;
  virtual base::Status sync_directory() = 0;
  // Returns the names of all files, sorted.
  virtual base::Result<std::vector<std::string>> list() = 0;

  // Locks out other processes until this one ends or the Disk is destroyed.
  virtual base::Status lock() = 0;

  // Counts the steps of the member that uses this object. Any other member, such as a copy, then has an outdated count.
  std::uint64_t& steps() { return steps_; }

 private:
  std::uint64_t steps_ = 0;
};

// Replaces a small file atomically and durably: a crash leaves either the old or the new contents.
base::Status replace_file(Disk& disk, const std::string& name, std::string_view contents);

}  // namespace raftarium::storage
