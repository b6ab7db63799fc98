#pragma once
// The installed Go, and the edits to its runtime that make goroutines run in the same order every time.

#include <filesystem>
#include <string>

#include "base/result.h"
#include "check/run/process.h"

namespace raftarium::check {

struct GoToolchain {
  std::string version;  // "go1.26.3"
  int minor = 0;        // 26
  std::filesystem::path root;
};

// Runs `go ARGUMENTS` offline, in the folder and with the limits of `program`. See run_command().
base::Result<std::string> run_go(const Program& program, const std::string& arguments);
// The `go` on the PATH.
base::Result<GoToolchain> find_go(const Program& program);

// Whether this Go is newer than those with which the runtime edits were tested.
bool is_untested(const GoToolchain& go);
// Tells the user how to get a Go with which virtual time works.
std::string go_install_advice();

// Writes edited copies of the runtime's files to `folder`, and returns the file for `go build -overlay`. The error says
// why this Go cannot run a solution in virtual time.
base::Result<std::string> write_runtime_overlay(const GoToolchain& go, const std::filesystem::path& folder);

}  // namespace raftarium::check
