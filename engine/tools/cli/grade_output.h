#pragma once
// The outputs that `grade` and `grade --programs` share.

#include <iosfwd>
#include <string>

#include "archive/zip_append.h"
#include "base/result.h"

namespace raftarium::cli {

// The meaning of --out.
struct GradeOutput {
  std::string file{};  // empty if the grades are printed, or not wanted
  bool is_printed =
      false;  // "csv", "json", "-" or /dev/stdout: standard output has the grades and nothing else
  bool is_json = false;
  bool has_tabs = false;  // a .tsv file
};
GradeOutput grade_output_of(const std::string& out);

// Copies the archive `name`, which the build puts next to this program, to autograder.zip in `folder`, and adds `more`.
// Prints its path. Warns if it was built for a processor that Gradescope does not have.
base::Status copy_autograder(const std::string& name, const archive::NamedFiles& more,
                             const std::string& folder, std::ostream& out, std::ostream& err);

}  // namespace raftarium::cli
