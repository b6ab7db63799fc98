#include "cli/program_access.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>
#include <string_view>

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

// Files that mark a folder as an installation of Go, Java or conda. The parent of any other folder on the PATH, such
// as ~/bin, may hold the teacher's files.
constexpr std::array kToolchainMarks{"pkg/tool", "lib/jrt-fs.jar", "conda-meta"};

std::string environment_value(const std::string& name) {
  for (char** one = environ; *one != nullptr; ++one) {
    if (std::string_view(*one).starts_with(name + "=")) return *one + name.size() + 1;
  }
  return {};
}

// Absolute, and without a slash at the end.
fs::path plain_folder(const fs::path& path) {
  std::error_code error;
  return (fs::absolute(path, error) / "").lexically_normal().parent_path();
}

std::vector<fs::path> path_folders() {
  std::vector<fs::path> folders;
  std::istringstream all(environment_value("PATH"));
  std::error_code error;
  for (std::string folder; std::getline(all, folder, ':');) {
    if (folder.starts_with('/') && fs::is_directory(folder, error)) folders.push_back(plain_folder(folder));
  }
  return folders;
}

}  // namespace

check::FileAccess program_access(const std::vector<std::string>& toolchains,
                                 std::vector<std::string> private_paths) {
  check::FileAccess access;
  std::error_code error;
  private_paths.insert(private_paths.end(), {".", environment_value("HOME"), environment_value("TMPDIR")});
  for (const std::string& path : private_paths) {
    if (path.empty()) continue;
    fs::path folder = fs::weakly_canonical(fs::absolute(path, error), error);
    while (folder.has_relative_path() && !fs::is_directory(folder, error)) folder = folder.parent_path();
    if (folder.has_relative_path()) access.hidden.push_back(plain_folder(folder).string());
  }
  const auto show = [&](const fs::path& folder) {
    // Links may lead to it under either name.
    const fs::path real = fs::canonical(folder, error);
    for (const fs::path& name : {real, folder}) {
      if (!name.empty() && !access.covers(name.string())) access.readable.push_back(name.string());
    }
  };
  for (const std::string& folder : toolchains) show(plain_folder(folder));
  for (const fs::path& folder : path_folders()) {
    const fs::path top = folder.parent_path();
    const auto has = [&](const char* mark) { return fs::exists(top / mark, error); };
    const std::string real = (fs::canonical(top, error) / "").string();
    const auto is_inside = [&](const std::string& hidden) { return (hidden + "/").starts_with(real); };
    if (std::ranges::any_of(kToolchainMarks, has) && std::ranges::none_of(access.hidden, is_inside))
      show(top);
  }
  return access;
}

std::vector<std::string> unseen_path_folders(const check::FileAccess& access) {
  std::vector<std::string> unseen;
  for (const fs::path& folder : path_folders()) {
    if (!access.covers(folder.string()) && !std::ranges::contains(unseen, folder.string()))
      unseen.push_back(folder.string());
  }
  return unseen;
}

}  // namespace raftarium::cli
