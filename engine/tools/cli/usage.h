#pragma once
// Error messages for command lines. Like all our errors they say what was found, what was expected, and the closest
// known word.

#include <cstdint>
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
// The same for a positive number with up to two decimals, which it turns into hundredths.
CLI::Validator hundredths(const std::string& what, std::int64_t high);

// Makes every integer option of the command and its subcommands decimal. Call it after the options are added.
void read_integers_as_decimal(CLI::App& command);

// The units of time options, in microseconds.
enum class TimeUnit : std::int64_t { Microseconds = 1, Milliseconds = 1000, Seconds = 1'000'000 };

// An option that takes a time with its unit: "--from 1.5s".
struct TimeOption {
  const char* name;
  TimeUnit unit;  // of the variable and of the limits; a finer time is refused
  std::int64_t low;
  std::int64_t high;
  const char* help;
};
CLI::Option* add_time_option(CLI::App& command, const TimeOption& option, std::int64_t& variable);

}  // namespace raftarium::cli
