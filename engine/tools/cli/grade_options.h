#pragma once
// The options of `grade`, with and without --programs.

#include <CLI/CLI.hpp>

#include "cli/programs.h"

namespace raftarium::cli {

CLI::App* add_grade(CLI::App& program, GradeRequest& request, ProgramGrading& grading);

}  // namespace raftarium::cli
