#include "check/run/recording_file.h"

#include <filesystem>
#include <fstream>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::check {

namespace {

// Tools such as `jq -S` move the identifying field behind the finding and the program.
constexpr std::size_t kHeadBytes = 1U << 16U;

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
  return std::filesystem::is_regular_file(path, error) && is_recording(first_bytes(path, kHeadBytes));
}

base::Result<Recording> read_recording_file(const std::string& path) {
  const std::string name = base::printable(path);
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return base::Error{name + ": cannot be read: " + error.message()};
  if (size > kMaxFileBytes)
    return base::Error{base::text(name, ": expected at most ", kMaxFileBytes, " bytes, got ", size)};
  return parse_recording(name, first_bytes(path, static_cast<std::size_t>(size)));
}

}  // namespace raftarium::check
