#include "storage/disk.h"

#include <array>

namespace raftarium::storage {

const char* describe(DiskOp op) {
  static constexpr std::array kNames{"create",         "open",     "size", "read",   "write",
                                     "preallocate",    "truncate", "sync", "rename", "remove",
                                     "sync directory", "list",     "lock"};
  return kNames.at(static_cast<std::size_t>(op));
}

base::Error disk_error(DiskOp op, std::string_view file, std::string_view why) {
  std::string message = describe(op);
  if (!file.empty()) (message += ' ') += file;
  (message += ": ") += why;
  return base::Error{std::move(message)};
}

base::Status replace_file(Disk& disk, const std::string& name, std::string_view contents) {
  const std::string temporary = name + ".tmp";
  static_cast<void>(disk.remove(temporary));  // there is one only after a crash
  const auto file = disk.create(temporary);
  if (!file) return file.error();
  const std::span bytes(reinterpret_cast<const std::uint8_t*>(contents.data()), contents.size());
  base::Status status = disk.write(*file, 0, bytes);
  if (status) status = disk.sync(*file);
  disk.close(*file);
  if (status) status = disk.rename(temporary, name);
  if (status) return disk.sync_directory();
  static_cast<void>(disk.remove(temporary));
  return status;
}

}  // namespace raftarium::storage
