#pragma once
// Hand-ins that are programs: finds them in folders and zip archives, and builds each in a folder of its own.

#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "check/run/process.h"

namespace raftarium::cli {

struct ProgramFiles {
  std::string name;  // of its folder or archive
  std::string path;
};
// `path` is one hand-in if it has a program at its top. Otherwise each folder and archive in it is one. An archive is
// unpacked in `scratch`.
base::Result<std::vector<ProgramFiles>> programs_in(const std::string& path, const check::Scratch& scratch);

struct BuiltProgram {
  std::unique_ptr<check::Scratch> folder;
  check::Program program;  // confined
};
// The error is for the student: what is missing, or the end of the compiler's output.
base::Result<BuiltProgram> build_program(const ProgramFiles& files);

}  // namespace raftarium::cli
