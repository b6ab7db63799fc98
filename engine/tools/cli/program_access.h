#pragma once
// Chooses the files that students' programs see: compilers and interpreters, and nothing of the teacher's.

#include <string>
#include <vector>

#include "check/run/private_root.h"

namespace raftarium::cli {

// Readable are `toolchains`, and the installations of Go, Java and conda on the PATH. Hidden are the folders of
// `private_paths`, and the working, home and temporary folders.
check::FileAccess program_access(const std::vector<std::string>& toolchains,
                                 std::vector<std::string> private_paths);

// The folders on the PATH that exist, but that programs do not see.
std::vector<std::string> unseen_path_folders(const check::FileAccess& access);

}  // namespace raftarium::cli
