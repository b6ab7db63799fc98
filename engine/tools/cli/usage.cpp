#include "cli/usage.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "base/decimal.h"
#include "base/duration.h"
#include "json/did_you_mean.h"

namespace raftarium::cli {

namespace {

std::string in_a_row(const std::vector<std::string>& words) {
  std::string all;
  for (const std::string& word : words) all += (all.empty() ? "" : ", ") + word;
  return all;
}

std::string unknown(const std::string& kind, const std::string& word,
                    const std::vector<std::string>& known) {
  return "unknown " + kind + " \"" + word + "\"" + json::did_you_mean(word, known) +
         "; known: " + in_a_row(known);
}

std::vector<std::string> commands_of(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* command : app.get_subcommands({})) names.push_back(command->get_name());
  return names;
}

// The option's name: "--json" for "--json=yes", "-q" for "-qx".
std::string option_of(const std::string& word) {
  return word[1] == '-' ? word.substr(0, word.find('=')) : word.substr(0, 2);
}

std::vector<std::string> options_of(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::Option* option : app.get_options()) {
    for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  }
  return names;
}

bool takes_next(const CLI::Option& option, const std::string& word) {
  const bool attached = word[1] == '-' ? word.find('=') != std::string::npos : word.size() > 2;
  return option.get_expected_min() > 0 && !attached;
}

const char* plural_of(TimeUnit unit) {
  if (unit == TimeUnit::Microseconds) return "microseconds";
  return unit == TimeUnit::Milliseconds ? "milliseconds" : "seconds";
}

// Replaces a time with a unit by the number that the option's variable gets. Returns an error message, if any.
std::string convert_time(const TimeOption& option, std::string& word) {
  const auto unit_us = static_cast<std::int64_t>(option.unit);
  const auto time_us = base::parse_duration(word);
  if (!time_us) return time_us.error().message;
  const std::string got = ", got \"" + word + "\"";
  if (*time_us < option.low * unit_us || *time_us > option.high * unit_us) {
    return "expected a time from " + base::format_duration(option.low * unit_us) + " to " +
           base::format_duration(option.high * unit_us) + got;
  }
  if (*time_us % unit_us != 0)
    return std::string("expected a whole number of ") + plural_of(option.unit) + got;
  word = std::to_string(*time_us / unit_us);
  return {};
}

}  // namespace

std::string complaint(const CLI::App& program, const std::vector<std::string>& words,
                      const std::string& otherwise) {
  const CLI::App* app = &program;
  std::string path = program.get_name() + ": ";
  for (std::size_t i = 0; i < words.size() && words[i] != "--"; ++i) {
    const std::string& word = words[i];
    if (word.size() > 1 && word[0] == '-') {
      const CLI::Option* option = app->get_option_no_throw(option_of(word));
      if (option == nullptr) return path + unknown("option", word, options_of(*app));
      if (takes_next(*option, word)) ++i;
      continue;
    }
    const auto commands = commands_of(*app);
    if (commands.empty()) continue;
    const auto found = std::find(commands.begin(), commands.end(), word);
    if (found == commands.end()) return path + unknown("command", word, commands);
    app = app->get_subcommand(word);
    path = word + ": ";
  }
  if (const auto commands = commands_of(*app); !commands.empty())
    return path + "expected a command: " + in_a_row(commands);
  return path + otherwise;
}

CLI::Validator number(const std::string& what, std::int64_t low, std::int64_t high) {
  const auto judge = [=](const std::string& word) -> std::string {
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), value);
    const bool whole = error == std::errc() && end == word.data() + word.size();
    if (whole && value >= low && value <= high) return {};
    return "expected " + what + " from " + std::to_string(low) + " to " + std::to_string(high) +
           ", got \"" + word + "\"";
  };
  return {judge, what};
}

CLI::Validator hundredths(const std::string& what, std::int64_t high) {
  const auto judge = [=](std::string& word) -> std::string {
    const std::size_t point = std::min(word.find('.'), word.size());
    const std::string decimals = word.substr(std::min(point + 1, word.size()));
    const std::string digits = word.substr(0, point) + (decimals + "00").substr(0, 2);
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (decimals.size() <= 2 && error == std::errc() && *end == 0 && value > 0 && value <= 100 * high) {
      word = std::to_string(value);
      return {};
    }
    return "expected " + what + " from 0.01 to " + std::to_string(high) + ", got \"" + word + "\"";
  };
  return {judge, what};
}

void read_integers_as_decimal(CLI::App& command) {
  for (CLI::Option* option : command.get_options()) {
    const std::string type = option->get_type_name();
    if (type.starts_with("INT") || type.starts_with("UINT"))
      option->transform(CLI::Validator(base::make_decimal, ""));
  }
  for (CLI::App* inner : command.get_subcommands({})) read_integers_as_decimal(*inner);
}

CLI::Option* add_time_option(CLI::App& command, const TimeOption& option, std::int64_t& variable) {
  return command.add_option(option.name, variable, option.help)
      ->transform(CLI::Validator([option](std::string& word) { return convert_time(option, word); }, ""))
      ->type_name("TIME");
}

}  // namespace raftarium::cli
