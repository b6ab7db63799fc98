#pragma once
// Backups of files that a command replaces although they may hold the user's work: a table of grades, and any file
// whose name the command has chosen itself.

#include <cstddef>
#include <string>
#include <string_view>

#include "output/files.h"

namespace raftarium::output {

// "grades.csv" → "grades.backup-1.csv"
std::string backup_name(const std::string& file, std::size_t number);
// If `file` has other contents than `fresh`, adds a copy with the same permissions to `files`, under an unused
// backup_name(). Returns a line for the user, or an empty text if there is nothing to keep.
std::string back_up(const std::string& file, std::string_view fresh, Files& files);

}  // namespace raftarium::output
