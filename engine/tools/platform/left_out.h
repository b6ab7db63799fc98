#pragma once
// The sentence for a command or an option that this system's build does not have. RaftariumPlatform.cmake decides
// which those are.

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::platform {

enum class Need : std::uint8_t {
  Processes,     // RAFTARIUM_HAS_PROCESSES
  RealDisk,      // RAFTARIUM_HAS_REAL_DISK
  LinuxProgram,  // a copy of this program that runs on Linux
  Checkout,      // the sources, and the tools that build them
};

// "check is not available on Windows: it needs Linux's child processes and sockets. Use Linux or WSL instead."
std::string left_out(std::string_view what, Need need);
// For --help: "Not available on Windows; use Linux or WSL".
std::string left_out_note();

}  // namespace raftarium::platform
