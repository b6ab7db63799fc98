#pragma once
// Rules for a parsed command line that CLI11 cannot express: no option is silently ignored, no extension lies about its
// file, and an output that cannot be written is reported before the work starts.

#include <CLI/CLI.hpp>

#include "base/result.h"

namespace raftarium::cli {

// `has_program`: the command line of `check` names a program after "--". The error names the command and the option.
base::Status check_options(const CLI::App& program, bool has_program);

}  // namespace raftarium::cli
