#pragma once
// Runs a shell command to its end, such as the build of a student's program.

#include <string>

#include "base/result.h"
#include "check/run/process.h"

namespace raftarium::check {

// Runs `command` with sh, in the folder and with the limits of `program`. `home` becomes its own folder.
// Returns the beginning of what the command has printed. The error calls it "the build", and includes that output.
base::Result<std::string> run_command(Program program, const std::string& command, const std::string& home);

}  // namespace raftarium::check
