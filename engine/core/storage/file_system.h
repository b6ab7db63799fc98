#pragma once
// The system calls of PosixDisk that differ between Linux and macOS. Private to storage/.
//
// Like system calls, they return -1 and set errno on failure. EOPNOTSUPP means that the file system lacks the call.

#include <sys/types.h>

namespace raftarium::storage::file_system {

// Makes the data and the size of a file durable, which includes flushing the drive's cache.
int sync_data(int file);
// Makes the names in a directory durable.
int sync_directory(int directory);
// Extends the file with zeros to at least `size` bytes, and reserves the space.
int reserve(int file, off_t size);
// Returns the first position from `offset` on that is not in a hole. Fails with ENXIO if there is none.
off_t seek_data(int file, off_t offset);
// Whether the file system of this directory is known to overwrite blocks in place, without copy-on-write.
bool overwrites_in_place(int directory);

}  // namespace raftarium::storage::file_system
