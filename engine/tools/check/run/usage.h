#pragma once
// Usage: what a stranger's program takes of the disk and of memory. The system limits only each file and each process.

#include <cstdint>
#include <string>
#include <vector>

namespace raftarium::check {

// The space of the files in these folders, at any depth. Follows no link.
std::uint64_t disk_bytes_in(const std::vector<std::string>& folders);
// The memory that a process and its descendants have written to.
std::uint64_t memory_bytes_under(int pid);

}  // namespace raftarium::check
