#include "check/run/recording_file.h"

#include <filesystem>
#include <fstream>

#include "base/text.h"

namespace raftarium::check {

namespace {

std::string first_bytes(const std::string& path, std::size_t most) {
  std::string bytes(most, '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(bytes.data(), static_cast<std::streamsize>(most));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

}  // namespace

bool is_recording_file(const std::string& path) {
  std::error_code error;
  return std::filesystem::is_regular_file(path, error) && is_recording(first_bytes(path, 64));
}

base::Result<Recording> read_recording_file(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return base::Error{path + ": cannot be read: " + error.message()};
  if (size > kMaxFileBytes)
    return base::Error{base::text(path, ": expected at most ", kMaxFileBytes, " bytes, got ", size)};
  return parse_recording(path, first_bytes(path, static_cast<std::size_t>(size)));
}

}  // namespace raftarium::check
