#pragma once
// The launcher's own commands, such as `desktop`, `film` and `help`. Windows has no launcher, so raftarium.exe takes
// these too, and the manual's commands work there as they are written.

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace raftarium::cli {

// Adds them to the program's help, and carries out `words` if it is one of them. Returns the exit code in that case.
// Does nothing on systems that have the launcher.
std::optional<int> act_as_launcher(CLI::App& program, const std::vector<std::string>& words,
                                   std::ostream& out, std::ostream& err);

}  // namespace raftarium::cli
