#pragma once
// Reads submissions as teachers get them: files, folders, and zip archives that LMSs make of a whole class.

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "gradebook/grade.h"

namespace raftarium::cli {

// The files, and all files in the folders, sorted by name. Leaves out hidden system files.
base::Result<std::vector<std::string>> files_in(const std::vector<std::string>& paths);

using gradebook::SubmissionFiles;
// Reads all files. Archives are replaced by their contents, even if a student has submitted one.
SubmissionFiles read_submission_files(const std::vector<std::string>& paths);

}  // namespace raftarium::cli
