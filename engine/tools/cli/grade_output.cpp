#include "cli/grade_output.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <ostream>
#include <sstream>

#include "archive/zip_archive.h"
#include "base/encoding.h"
#include "output/extensions.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

// Names the processor of the autograder's program. Returns null for x86-64, and if the archive does not tell.
const char* foreign_processor(const std::string& autograder) {
  constexpr std::size_t kMachineAt = 18;  // e_machine in an ELF header
  constexpr unsigned char kX86With64Bits = 62;
  constexpr unsigned char kArm = 40;
  constexpr unsigned char kArmWith64Bits = 183;
  std::istringstream in(autograder);
  auto zip = archive::ZipArchive::open(in, "autograder.zip");
  if (!zip) return nullptr;
  for (const archive::ZipEntry& entry : zip->entries()) {
    if (entry.path != "raftarium") continue;
    const auto program = zip->read(entry, std::size_t{256} << 20U);
    if (!program || program->size() <= kMachineAt) return nullptr;
    const auto machine = static_cast<unsigned char>((*program)[kMachineAt]);
    if (machine == kArm || machine == kArmWith64Bits) return "ARM";
    if (machine != kX86With64Bits) return "another processor";
  }
  return nullptr;
}

}  // namespace

GradeOutput grade_output_of(const std::string& out) {
  if (out == "csv" || out == "json" || out == "-" || out == "/dev/stdout")
    return {.is_printed = true, .is_json = out == "json"};
  const std::string extension = output::extension_of(out);
  return {.file = out, .is_json = extension == ".json", .has_tabs = extension == ".tsv"};
}

base::Status copy_autograder(const std::string& name, const archive::NamedFiles& more,
                             const std::string& folder, std::ostream& out, std::ostream& err) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path made = fs::read_symlink("/proc/self/exe", error).parent_path() / name;
  std::ifstream in(made, std::ios::binary);
  if (!in) return base::Error{made.string() + ": not found; ./raftarium grade --gradescope builds it"};
  const std::string bytes(std::istreambuf_iterator<char>(in), {});
  const std::string copy = (fs::path(folder) / "autograder.zip").string();
  const auto whole = archive::append_to_zip(bytes, more);
  if (!whole) return base::Error{made.string() + ": " + whole.error().message};
  base::Status written = output::write_file(copy, *whole, {.make_folders = true});
  if (!written) return written;
  out << base::printable(copy) << '\n';
  if (const char* processor = foreign_processor(bytes)) {
    err << "warning: this autograder was built for " << processor
        << " and will not run on Gradescope, which uses x86-64; run this command on an x86-64 machine\n";
  }
  return written;
}

}  // namespace raftarium::cli
