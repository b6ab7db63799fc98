#include "json/given_file.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <system_error>

#include "base/encoding.h"
#include "json/given_text.h"
#include "json/limits.h"

namespace raftarium::json {

base::Result<std::string> read_given_file(const std::string& path) {
  return read_given_file(path, kMaxJsonBytes);
}

base::Result<std::string> read_given_file(const std::string& path, std::size_t most_bytes) {
  const auto refuse = [&](const std::string& what) { return base::Error{given_name(path) + ": " + what}; };
  const auto reason = [](int error) { return std::generic_category().message(error); };
  const bool standard_input = path == "-";
  const auto close = [&](std::FILE* file) { return standard_input ? 0 : std::fclose(file); };
  const std::unique_ptr<std::FILE, decltype(close)> file(
      standard_input ? stdin : std::fopen(path.c_str(), "rb"), close);
  if (!file) return refuse("cannot be opened: " + reason(errno));
  // The longest encoding takes four bytes for each character. GivenText checks the exact limit after decoding.
  const std::size_t most = 4 * (most_bytes + 1);
  constexpr std::size_t kPiece = 1U << 16U;
  std::string bytes;
  errno = 0;
  for (std::size_t got = kPiece; got == kPiece && bytes.size() <= most;) {
    const std::size_t before = bytes.size();
    bytes.resize(before + kPiece);
    got = std::fread(bytes.data() + before, 1, kPiece, file.get());
    bytes.resize(before + got);
  }
  if (std::ferror(file.get()) != 0) return refuse("cannot be read: " + reason(errno));
  if (bytes.size() <= most) return bytes;
  const bool has_size = std::fseek(file.get(), 0, SEEK_END) == 0;
  const long size = has_size ? std::ftell(file.get()) : -1;  // NOLINT(google-runtime-int): ftell's
  return refuse("expected at most " + std::to_string(most_bytes) + " bytes, got " +
                (size > 0 ? std::to_string(size) : "more than " + std::to_string(most)));
}

// path::generic_string() would turn a network path's two leading backslashes into one slash.
std::string with_slashes(std::string path) {
  if constexpr (std::filesystem::path::preferred_separator != '/') std::ranges::replace(path, '\\', '/');
  return path;
}

std::string given_name(const std::string& path) {
  constexpr std::size_t kShown = 12;  // of a link's contents
  if (path == "-") return "standard input";
  if (const std::size_t mark = path.find('#');
      mark != std::string::npos && path.size() - mark > 4 * kShown && path[mark + 2] == '=')
    return base::printable(base::beginning(path, mark + kShown)) + "...";
  return base::printable(with_slashes(path));
}

}  // namespace raftarium::json
