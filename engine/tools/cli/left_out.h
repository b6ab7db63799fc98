#pragma once
// The commands and options that this system's build lacks. They stay in --help, with a note, and are refused by name.

#include <optional>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace raftarium::cli {

// From RaftariumPlatform.cmake. Behind `if constexpr`, a function that this build lacks needs no definition.
constexpr bool kHasProcesses = RAFTARIUM_HAS_PROCESSES;
constexpr bool kHasRealDisk = RAFTARIUM_HAS_REAL_DISK;

// Adds the notes to the help. Call it once the program has all its commands.
void mark_left_out(CLI::App& program);

// The message for a command line that asks for something left out; nullopt for any other, and with --help.
std::optional<std::string> refuse_left_out(const std::vector<std::string>& words);

}  // namespace raftarium::cli
