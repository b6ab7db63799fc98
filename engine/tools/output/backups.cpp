#include "output/backups.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>

#include "base/text.h"

namespace raftarium::output {

std::string backup_name(const std::string& file, std::size_t number) {
  const std::filesystem::path path(file);
  return std::filesystem::path(path)
      .replace_extension(base::text(".backup-", number, path.extension().string()))
      .string();
}

std::string back_up(const std::string& file, std::string_view fresh, Files& files) {
  std::error_code error;
  if (is_stream(file) || !std::filesystem::is_regular_file(file, error)) return {};
  std::ifstream in(std::filesystem::path(file), std::ios::binary);
  const std::string old(std::istreambuf_iterator<char>(in), {});
  if (old.empty() || old == fresh) return {};
  std::size_t number = 1;
  while (std::filesystem::exists(std::filesystem::symlink_status(backup_name(file, number), error)))
    ++number;
  files.add(backup_name(file, number), file) << old;
  return "The earlier " + file + " is now " + backup_name(file, number) + ".";
}

}  // namespace raftarium::output
