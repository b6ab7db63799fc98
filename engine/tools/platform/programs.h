#pragma once
// Starts the other program of the zip. Only Windows has these functions: elsewhere the launcher does that.

#include <string>
#include <vector>

#include "base/result.h"

namespace raftarium::platform {

// Runs NAME.exe from this program's folder, with this program's streams, and returns its exit code. Ctrl+C is left to
// that program.
base::Result<int> run_program_beside(const std::string& name, const std::vector<std::string>& arguments);

// After a double click, the console belongs to this program alone and closes with it, too soon for anyone to read it.
// Closes such a console now, and returns whether there was one.
bool close_own_console();

}  // namespace raftarium::platform
