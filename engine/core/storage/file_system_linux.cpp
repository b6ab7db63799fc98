#include "storage/file_system.h"

#include <fcntl.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace raftarium::storage::file_system {

int sync_data(int file) { return ::fdatasync(file); }

int sync_directory(int directory) { return ::fsync(directory); }

int reserve(int file, off_t size) { return ::fallocate(file, 0, 0, size); }

off_t seek_data(int file, off_t offset) { return ::lseek(file, offset, SEEK_DATA); }

bool overwrites_in_place(int directory) {
  constexpr auto kExt4 = 0xef53;  // numbers from statfs(2)
  constexpr auto kXfs = 0x58465342;
  struct statfs system{};
  if (::fstatfs(directory, &system) != 0) return false;
  return system.f_type == kExt4 || system.f_type == kXfs;
}

}  // namespace raftarium::storage::file_system
