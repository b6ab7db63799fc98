#include "cli/program_files.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "check/course/lab_solution.h"
#include "check/run/command.h"
#include "cli/program_archives.h"
#include "gradebook/lms_names.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kMaxProgramBytes = 64U << 20U;
constexpr std::uint64_t kMaxClassBytes = 1U << 30U;
constexpr int kMaxNestedArchives = 3;
constexpr std::int64_t kGradedRunSeconds = 60;

// The first row whose file exists decides. The commands are for sh.
struct Language {
  const char* file;
  const char* build;
  const char* run;
};
constexpr Language kLanguages[] = {
    {"run.sh", "if [ -f build.sh ]; then sh build.sh; fi", "exec sh run.sh"},
    {"raft.py", "", "exec python3 raft.py"},
    // With one compiler for each of many cores, the build would exceed the limit on threads.
    {"raft.go", "GOMAXPROCS=4 go build -o raft $(ls *.go | grep -v _test.go)", "exec ./raft"},
    {"raft.cpp", "g++ -std=c++20 -O1 -o raft *.cpp", "exec ./raft"}};

const Language* language_in(const fs::path& folder) {
  std::error_code error;
  for (const Language& language : kLanguages) {
    if (fs::is_regular_file(folder / language.file, error)) return &language;
  }
  return nullptr;
}

// `top` and everything below it, the nearest first.
std::vector<fs::path> tree_of(const fs::path& top) {
  std::vector<fs::path> all{top};
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (fs::path& child : children_of(all[i])) all.push_back(std::move(child));
  }
  return all;
}

// The folder with a program that is nearest to the top. Empty if there is none.
fs::path program_folder(const fs::path& top) {
  for (const fs::path& path : tree_of(top)) {
    if (language_in(path) != nullptr) return path;
  }
  return {};
}

bool has_program(const fs::path& top) {
  return !program_folder(top).empty() || check::has_lab_solution(top.string());
}

// A checkout of the 6.5840 labs has several folders too, which are not students.
bool is_one_submission(const fs::path& top) {
  const auto has_solution = [&](const char* package) {
    return check::has_lab_solution((top / package).string());
  };
  const auto packages = {"src/raft1", "src/raft", "raft1", "raft"};
  return language_in(top) != nullptr || std::ranges::any_of(packages, has_solution);
}

bool is_archive_file(const fs::path& path) {
  std::error_code error;
  return !archive_stem(path.filename().string()).empty() && fs::is_regular_file(path, error);
}

// Canvas turns "raft.py" into "raft-1.py" if the student has uploaded that name before.
std::string without_upload_count(const std::string& file) {
  const std::size_t dot = std::min(file.find('.'), file.size());
  const std::size_t dash = file.rfind('-', dot);
  const bool has_count = dash != std::string::npos && dash > 0 && dash + 1 < dot &&
                         std::min(file.find_first_not_of("0123456789", dash + 1), file.size()) == dot;
  return has_count ? file.substr(0, dash) + file.substr(dot) : file;
}

// Returns nullopt if no LMS has named this file or folder. Only Moodle names folders.
std::optional<gradebook::LmsName> lms_name_of(const fs::path& path) {
  const std::string name = path.filename().string();
  if (auto moodle = gradebook::moodle_name(name)) return moodle;
  std::error_code error;
  if (fs::is_directory(path, error)) return std::nullopt;
  if (auto blackboard = gradebook::blackboard_name(name)) return blackboard;
  auto canvas = gradebook::canvas_name(name);
  if (!canvas || !canvas->is_certain) return std::nullopt;
  canvas->file = without_upload_count(canvas->file);
  return canvas;
}

std::vector<ProgramFiles> submissions_in(const fs::path& folder) {
  std::vector<ProgramFiles> all;
  std::map<std::string, std::vector<fs::path>> by_student;
  const auto add_alone = [&](const fs::path& path) {
    std::error_code error;
    const std::string name = path.filename().string();
    if (fs::is_directory(path, error)) all.push_back({name, {{path.string()}}});
    if (is_archive_file(path)) all.push_back({archive_stem(name), {{path.string()}}});
  };
  for (const fs::path& child : children_of(folder)) {
    if (const auto name = lms_name_of(child)) {
      by_student[name->student + (name->number.empty() ? "" : "_") + name->number].push_back(child);
    } else {
      add_alone(child);
    }
  }
  for (const auto& [student, paths] : by_student) {
    // "lab_3_1_ada.zip" and "lab_3_2_ben.zip" only look like two files from Canvas, and must not be merged.
    const bool has_rivals = std::ranges::count_if(paths, is_archive_file) > 1;
    ProgramFiles files{student, {}};
    for (const fs::path& path : paths) {
      if (has_rivals && is_archive_file(path)) {
        add_alone(path);
      } else if (const auto name = lms_name_of(path)) {
        const bool has_name = !name->file.empty() && name->file != "." && name->file != "..";
        std::error_code error;
        const bool is_whole = fs::is_directory(path, error) || is_archive_file(path);
        files.parts.push_back({path.string(), is_whole   ? ""
                                              : has_name ? name->file
                                                         : path.filename().string()});
      }
    }
    if (!files.parts.empty()) all.push_back(std::move(files));
  }
  std::ranges::stable_sort(all, {}, &ProgramFiles::name);
  return all;
}

// Copies the submission to `top`. Until a program turns up, archives in it are replaced by their contents.
base::Status gather_files(const ProgramFiles& files, const fs::path& top) {
  ProgramCopier copier(kMaxProgramBytes);
  std::error_code error;
  for (const ProgramFiles::Part& part : files.parts) {
    const bool is_packed = part.name.empty() && !fs::is_directory(part.path, error);
    auto copied = is_packed ? copier.unpack(part.path, top) : copier.copy(part.path, top / part.name);
    if (!copied) return copied;
  }
  for (int layer = 0; layer < kMaxNestedArchives && !has_program(top); ++layer) {
    for (const fs::path& path : tree_of(top)) {
      if (!is_archive_file(path)) continue;
      const fs::path folder = path.parent_path() / (path.filename().string() + ".files");
      if (auto unpacked = copier.unpack(path, folder); !unpacked) return unpacked;
      fs::remove(path, error);
    }
  }
  return {};
}

base::Result<BuiltProgram> build_graded_solution(const fs::path& top, const check::Program& limits) {
  auto solution = check::build_lab_solution(top.string(), limits);
  if (!solution) return solution.error();
  if (!solution->note.empty()) return base::Error{"the stages need virtual time, but " + solution->note};
  return BuiltProgram{std::move(solution->folder), std::move(solution->program), solution->warning};
}

}  // namespace

base::Result<std::vector<ProgramFiles>> programs_in(const std::string& path,
                                                    const check::Scratch& scratch) {
  std::error_code error;
  fs::path top = fs::canonical(path, error);
  if (error) return base::Error{base::printable(path) + ": " + error.message()};
  const std::string name =
      is_archive_file(top) ? archive_stem(top.filename().string()) : top.filename().string();
  if (!fs::is_directory(top, error)) {
    const fs::path unpacked = fs::path(scratch.path()) / base::text(children_of(scratch.path()).size());
    if (const auto status = ProgramCopier(kMaxClassBytes).unpack(top, unpacked); !status)
      return status.error();
    top = unpacked;
  }
  // A download that was unpacked and packed again has one more folder around it.
  if (const auto only = children_of(top); only.size() == 1 && !lms_name_of(only.front())) {
    const std::vector<fs::path> inner = children_of(only.front());
    const auto is_of_lms = [](const fs::path& child) { return lms_name_of(child).has_value(); };
    if (!inner.empty() && std::ranges::all_of(inner, is_of_lms)) top = only.front();
  }
  std::vector<ProgramFiles> all;
  if (!is_one_submission(top)) all = submissions_in(top);
  if (all.empty()) all.push_back({name, {{top.string()}}});
  return all;
}

base::Result<BuiltProgram> build_program(const ProgramFiles& files,
                                         const std::optional<check::FileAccess>& access) {
  auto scratch = check::Scratch::make();
  if (!scratch) return scratch.error();
  BuiltProgram built{std::move(*scratch), {}};
  const fs::path top = fs::path(built.folder->path()) / "hand_in";
  if (const base::Status copied = gather_files(files, top); !copied) return copied.error();
  built.program = {.run_seconds = kGradedRunSeconds, .confined = true, .files = access};
  // A solution has a raft.go too, and often a run.sh that repeats the lab's tests.
  if (check::has_lab_solution(top.string())) return build_graded_solution(top, built.program);
  const fs::path folder = program_folder(top);
  if (folder.empty()) {
    std::vector<std::string> known;
    for (const Language& language : kLanguages) known.emplace_back(language.file);
    return base::Error{"expected one of the files " + base::listed(known, "or") + ", or a 6.5840 solution"};
  }
  const Language& language = *language_in(folder);
  built.folder->hand_over();
  if (access) built.program.files->writable = {built.folder->path()};
  built.program.words = {"sh", "-c", language.run};
  built.program.folder = folder.string();
  const auto output = check::run_command(built.program, language.build, built.folder->path() + "/home");
  if (!output) return output.error();
  return built;
}

}  // namespace raftarium::cli
