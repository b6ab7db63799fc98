#pragma once
// Error messages for command lines. Like all our errors they say what was found, what was expected, and the closest
// known word.

#include <string>
#include <vector>

#include <CLI/CLI.hpp>

namespace raftarium::cli {

// `words`: the command line without the program's name, which `program` refused. `otherwise`: the library's message,
// used if no single word is wrong.
std::string complaint(const CLI::App& program, const std::vector<std::string>& words,
                      const std::string& otherwise);

// Accepts whole numbers from `low` to `high`. `what` names them in messages: "milliseconds".
CLI::Validator number(const std::string& what, std::int64_t low, std::int64_t high);

}  // namespace raftarium::cli
