#pragma once
// Copies or unpacks the files of a submitted program, within limits on their number and size. Leaves out hidden files,
// symbolic links, and entries whose paths lead out of the target.

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "base/result.h"

namespace raftarium::cli {

// Sorted, without hidden files and symbolic links.
std::vector<std::filesystem::path> children_of(const std::filesystem::path& folder);
// "ada" for "ada.zip", "ada.tar.gz", "ada.tgz" and "ada.tar". Empty for the name of any other file.
std::string archive_stem(const std::string& name);

// All calls share the limits, so that archives within archives cannot multiply them.
class ProgramCopier {
 public:
  explicit ProgramCopier(std::uint64_t most_bytes) : most_bytes_(most_bytes) {}

  // `from` is a file or a folder. Replaces files that exist.
  base::Status copy(const std::filesystem::path& from, const std::filesystem::path& to);
  // `file` is a zip archive, or a tar archive with or without gzip.
  base::Status unpack(const std::filesystem::path& file, const std::filesystem::path& to);

 private:
  class TarFiles;
  base::Status count(const std::filesystem::path& source, std::size_t files, std::uint64_t bytes);
  base::Status unpack_zip(const std::filesystem::path& file, const std::filesystem::path& to);
  base::Status unpack_tar(const std::filesystem::path& file, bool has_gzip,
                          const std::filesystem::path& to);

  std::uint64_t most_bytes_;
  std::uint64_t bytes_ = 0;
  std::size_t files_ = 0;
};

}  // namespace raftarium::cli
