#include "check/course/go_source.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <fstream>

#include "base/check.h"
#include "embedded/lab_sources.h"
#include "output/files.h"

namespace raftarium::check {

std::string read_source(const std::filesystem::path& file) {
  constexpr std::uintmax_t kMostBytes = 4U << 20U;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file, error);
  if (error || size > kMostBytes) return {};
  std::string text(static_cast<std::size_t>(size), '\0');
  std::ifstream in(file, std::ios::binary);
  return in.read(text.data(), static_cast<std::streamsize>(size)) ? text : std::string();
}

std::string kit_source(std::string_view name) {
  const auto bytes = embedded::lab_sources::find(name);
  CHECK(!bytes.empty(), name);
  return {bytes.begin(), bytes.end()};
}

base::Status write_sources(const SourceFiles& files, const std::filesystem::path& folder) {
  for (const auto& [path, text] : files) {
    auto written =
        output::write_file((folder / path).string(), text, {.make_folders = true, .sync = false});
    if (!written) return written;
  }
  return {};
}

// Imports come before all other declarations, so they are the strings before the first of those.
std::vector<std::string> imports_of(std::string_view source) {
  constexpr std::string_view kDeclarations[] = {"\nfunc ", "\ntype ", "\nvar ", "\nconst "};
  const auto take_until = [&](std::size_t opening, std::string_view closing) {
    source.remove_prefix(opening);
    const std::string_view taken = source.substr(0, source.find(closing));
    source.remove_prefix(std::min(source.size(), taken.size() + (closing == "\n" ? 0 : closing.size())));
    return taken;
  };
  const auto begins = [&](std::string_view declaration) { return source.starts_with(declaration); };
  std::vector<std::string> imports;
  while (!source.empty() && std::ranges::none_of(kDeclarations, begins)) {
    if (source.starts_with("//")) {
      take_until(2, "\n");
    } else if (source.starts_with("/*")) {
      take_until(2, "*/");
    } else if (source.starts_with('"')) {
      imports.emplace_back(take_until(1, "\""));
    } else {
      source.remove_prefix(1);
    }
  }
  return imports;
}

int minor_version_after(std::string_view prefix, std::string_view text) {
  int minor = 0;
  if (const std::size_t at = text.find(prefix); at != std::string_view::npos)
    std::from_chars(text.data() + at + prefix.size(), text.data() + text.size(), minor);
  return minor;
}

}  // namespace raftarium::check
