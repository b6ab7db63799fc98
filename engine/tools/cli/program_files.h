#pragma once
// Submissions that are programs: finds them in folders, archives and the downloads of an LMS, and builds each in a
// folder of its own.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "check/run/process.h"

namespace raftarium::cli {

struct ProgramFiles {
  struct Part {
    std::string path;    // a file, a folder or an archive
    std::string name{};  // in the submission; empty: the part's contents are at the submission's top
  };
  std::string name;  // of its folder or archive, or of the student whom an LMS names
  std::vector<Part> parts;
};
// `path` is one submission if it has a program at its top. Otherwise each folder and archive in it is one, and so are
// the files that an LMS has named after one student. If `path` is an archive, it is unpacked in `scratch`.
base::Result<std::vector<ProgramFiles>> programs_in(const std::string& path, const check::Scratch& scratch);

struct BuiltProgram {
  std::unique_ptr<check::Scratch> folder;
  check::Program program;  // confined
  std::string warning{};   // for the student; may be empty
};
// The error is for the student: what is missing, or the end of the compiler's output. `access`: as in Program.
base::Result<BuiltProgram> build_program(const ProgramFiles& files,
                                         const std::optional<check::FileAccess>& access);

}  // namespace raftarium::cli
