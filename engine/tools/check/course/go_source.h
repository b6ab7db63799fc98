#pragma once
// Go source files as text: reading and writing them, and the little that must be understood of them.

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace raftarium::check {

using SourceFiles = std::map<std::string, std::string>;  // the text, by relative path

// Empty if it is not a regular file of at most 4 MiB that can be read.
std::string read_source(const std::filesystem::path& file);
// A file of assets/kit/6.5840, by its name without a folder.
std::string kit_source(std::string_view name);
base::Status write_sources(const SourceFiles& files, const std::filesystem::path& folder);

// The import paths of a file, without their quotes.
std::vector<std::string> imports_of(std::string_view source);
// The number that follows the first `prefix`, such as 22 after "go 1." in a go.mod. 0 if there is none.
int minor_version_after(std::string_view prefix, std::string_view text);

}  // namespace raftarium::check
