#include "cli/submission_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include "archive/zip_entry.h"
#include "base/encoding.h"
#include "classroom/catalog/content.h"
#include "json/given_file.h"

namespace raftarium::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxFiles = 20'000;

void collect(const std::string& path, gradebook::Collector& collector) {
  const std::string name = json::given_name(path);
  // Only regular files can be read twice; a pipe cannot.
  std::error_code error;
  if (path != "-" && fs::is_regular_file(path, error)) {
    std::ifstream file(path, std::ios::binary);
    std::string first(4, '\0');
    if (file.read(first.data(), 4) && archive::is_zip(first)) return collector.add_archive(file, name);
  }
  auto content = classroom::read_content(path);
  if (!content) return collector.complain(name, content.error().message);
  collector.add(name, std::move(content->bytes));
}

}  // namespace

base::Result<std::vector<std::string>> files_in(const std::vector<std::string>& paths) {
  std::vector<std::string> files;
  for (const std::string& path : paths) {
    std::error_code error;
    if (path == "-" || !fs::is_directory(path, error)) {
      files.push_back(path);
      continue;
    }
    std::vector<std::string> found;
    for (fs::recursive_directory_iterator at(path, error), end; !error && at != end; at.increment(error)) {
      if (gradebook::is_hidden_file(at->path().filename().string())) {
        if (at->is_directory()) at.disable_recursion_pending();
      } else if (at->is_regular_file()) {
        found.push_back(json::with_slashes(at->path().string()));
      }
      if (found.size() > kMaxFiles)
        return base::Error{base::printable(path) + ": expected at most " + std::to_string(kMaxFiles) +
                           " files"};
    }
    if (error) return base::Error{base::printable(path) + ": " + error.message()};
    std::ranges::sort(found);
    files.append_range(found);
  }
  return files;
}

SubmissionFiles read_submission_files(const std::vector<std::string>& paths) {
  gradebook::Collector collector;
  for (const std::string& path : paths) collect(path, collector);
  return collector.take();
}

}  // namespace raftarium::cli
