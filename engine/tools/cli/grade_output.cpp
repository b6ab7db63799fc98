#include "cli/grade_output.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <ostream>

#include "base/encoding.h"
#include "cli/extensions.h"
#include "output/files.h"

namespace raftarium::cli {

GradeOutput grade_output_of(const std::string& out) {
  if (out == "csv" || out == "json" || out == "-" || out == "/dev/stdout")
    return {.is_printed = true, .is_json = out == "json"};
  const std::string extension = extension_of(out);
  return {.file = out, .is_json = extension == ".json", .has_tabs = extension == ".tsv"};
}

base::Status copy_autograder(const std::string& name, const std::string& folder, std::ostream& out) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path made = fs::read_symlink("/proc/self/exe", error).parent_path() / name;
  std::ifstream in(made, std::ios::binary);
  if (!in) return base::Error{made.string() + ": not found; ./raftarium grade --gradescope builds it"};
  const std::string bytes(std::istreambuf_iterator<char>(in), {});
  const std::string copy = (fs::path(folder) / "autograder.zip").string();
  base::Status written = output::write_file(copy, bytes, {.make_folders = true});
  if (written) out << base::printable(copy) << '\n';
  return written;
}

}  // namespace raftarium::cli
