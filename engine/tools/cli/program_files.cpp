#include "cli/program_files.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <utility>

#include "archive/zip_archive.h"
#include "base/encoding.h"
#include "base/text.h"
#include "output/files.h"
#include "output/temporary.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kMostProgramBytes = 64U << 20U;
constexpr std::uint64_t kMostClassBytes = 1U << 30U;
constexpr std::size_t kMostProgramFiles = 20'000;
constexpr std::int64_t kBuildSeconds = 300;

// The first row whose file exists decides. The commands are for sh.
struct Language {
  const char* file;
  const char* build;
  const char* run;
};
constexpr Language kLanguages[] = {
    {"run.sh", "if [ -f build.sh ]; then sh build.sh; fi", "exec sh run.sh"},
    {"raft.py", "", "exec python3 raft.py"},
    {"raft.go", "go build -o raft $(ls *.go | grep -v _test.go)", "exec ./raft"},
    {"raft.cpp", "g++ -std=c++20 -O1 -o raft *.cpp", "exec ./raft"}};

const Language* language_in(const fs::path& folder) {
  std::error_code error;
  for (const Language& language : kLanguages) {
    if (fs::is_regular_file(folder / language.file, error)) return &language;
  }
  return nullptr;
}

bool is_left_out(const fs::path& name) { return name == "__MACOSX" || name.string().starts_with('.'); }

// Sorted, without hidden files and symbolic links.
std::vector<fs::path> children_of(const fs::path& folder) {
  std::vector<fs::path> children;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (!is_left_out(at->path().filename()) && !at->is_symlink(error)) children.push_back(at->path());
  }
  std::sort(children.begin(), children.end());
  return children;
}

base::Error too_large(const fs::path& path, std::uint64_t most_bytes) {
  return {base::text(base::printable(path.filename().string()), ": expected at most ", kMostProgramFiles,
                     " files and ", most_bytes >> 20U, " MiB")};
}

// Leaves out entries whose paths lead out of `to`.
base::Status unpack_zip(const fs::path& file, const fs::path& to, std::uint64_t most_bytes) {
  std::ifstream in(file, std::ios::binary);
  auto zip = archive::ZipArchive::open(in, base::printable(file.filename().string()));
  if (!zip) return zip.error();
  if (zip->entries().size() > kMostProgramFiles) return too_large(file, most_bytes);
  for (const archive::ZipEntry& entry : zip->entries()) {
    const fs::path path = fs::path(entry.path).lexically_normal();
    if (entry.is_folder() || path.is_absolute() || std::any_of(path.begin(), path.end(), is_left_out))
      continue;
    const auto bytes = zip->read(entry, kMostProgramBytes);
    if (!bytes) return bytes.error();
    if (zip->handled_bytes() > most_bytes) return too_large(file, most_bytes);
    auto written = output::write_file((to / path).string(), *bytes, {.make_folders = true, .sync = false});
    if (!written) return written;
  }
  return {};
}

base::Status copy_folder(const fs::path& folder, const fs::path& to) {
  std::vector<fs::path> left = children_of(folder);
  std::uint64_t bytes = 0;
  for (std::size_t i = 0; i < left.size(); ++i) {
    const fs::path path = left[i];
    std::error_code error;
    for (fs::path& child : children_of(path)) left.push_back(std::move(child));
    const bool is_file = fs::is_regular_file(path, error);
    if (is_file) bytes += fs::file_size(path, error);
    if (bytes > kMostProgramBytes || left.size() > kMostProgramFiles)
      return too_large(folder, kMostProgramBytes);
    if (!is_file) continue;
    const fs::path copy = to / path.lexically_relative(folder);
    const output::CriticalSection critical;
    fs::create_directories(copy.parent_path(), error);
    if (!fs::copy_file(path, copy, error))
      return base::Error{base::printable(path.filename().string()) +
                         " cannot be copied: " + error.message()};
  }
  return {};
}

// The folder with a program that is nearest to the top. Empty if there is none.
fs::path program_folder(const fs::path& top) {
  std::vector<fs::path> left{top};
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (language_in(left[i]) != nullptr) return left[i];
    for (fs::path& child : children_of(left[i])) left.push_back(std::move(child));
  }
  return {};
}

base::Status run_build(check::Program program, const std::string& command, const std::string& home) {
  constexpr std::size_t kMostShown = 2000;
  program.words = {"sh", "-c", "exec 2>&1; " + command};
  const auto started = check::Process::start(program, home);
  if (!started) return started.error();
  const std::array<check::Process*, 1> build{started->get()};
  const std::int64_t until_us = check::real_now_us() + kBuildSeconds * 1'000'000;
  std::string output;
  while (!build[0]->has_closed_output()) {
    if (check::real_now_us() > until_us)
      return base::Error{base::text("the build takes more than ", kBuildSeconds, " s")};
    check::Process::wait(build, 1'000'000);
    while (const auto line = build[0]->next_line()) {
      if (output.size() < kMostShown) output += base::text("\n", line->substr(0, kMostShown));
    }
  }
  auto status = build[0]->end_status();
  while (!status && check::real_now_us() < until_us) status = build[0]->end_status();
  return status == 0 ? base::Status() : base::Error{"the build " + check::end_in_words(status) + output};
}

}  // namespace

base::Result<std::vector<ProgramFiles>> programs_in(const std::string& path,
                                                    const check::Scratch& scratch) {
  std::error_code error;
  fs::path top = fs::canonical(path, error);
  if (error) return base::Error{base::printable(path) + ": " + error.message()};
  const std::string name = top.extension() == ".zip" ? top.stem().string() : top.filename().string();
  if (!fs::is_directory(top, error)) {
    const fs::path unpacked = fs::path(scratch.path()) / base::text(children_of(scratch.path()).size());
    if (const auto status = unpack_zip(top, unpacked, kMostClassBytes); !status) return status.error();
    top = unpacked;
  }
  std::vector<ProgramFiles> all;
  for (const fs::path& child : language_in(top) == nullptr ? children_of(top) : std::vector<fs::path>()) {
    if (fs::is_directory(child, error)) all.push_back({child.filename().string(), child.string()});
    if (child.extension() == ".zip") all.push_back({child.stem().string(), child.string()});
  }
  if (all.empty()) all.push_back({name, top.string()});
  return all;
}

base::Result<BuiltProgram> build_program(const ProgramFiles& files) {
  auto scratch = check::Scratch::make();
  if (!scratch) return scratch.error();
  BuiltProgram built{std::move(*scratch), {}};
  const fs::path top = fs::path(built.folder->path()) / "hand_in";
  std::error_code error;
  const base::Status copied = fs::is_directory(files.path, error)
                                  ? copy_folder(files.path, top)
                                  : unpack_zip(files.path, top, kMostProgramBytes);
  if (!copied) return copied.error();
  const fs::path folder = program_folder(top);
  if (folder.empty()) {
    std::vector<std::string> known;
    for (const Language& language : kLanguages) known.emplace_back(language.file);
    return base::Error{"expected one of the files " + base::listed(known, "or")};
  }
  const Language& language = *language_in(folder);
  built.folder->hand_over();
  built.program = {
      .words = {"sh", "-c", language.run}, .folder = folder.string(), .run_seconds = 60, .confined = true};
  if (const auto status = run_build(built.program, language.build, built.folder->path() + "/home"); !status)
    return status.error();
  return built;
}

}  // namespace raftarium::cli
