#include "cli/left_out.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "platform/left_out.h"

namespace raftarium::cli {

namespace {

struct SystemFeature {
  const char* command;
  std::string_view option;  // empty: the whole command
  platform::Need need;

  bool is_left_out() const { return !(need == platform::Need::RealDisk ? kHasRealDisk : kHasProcesses); }
};
constexpr std::array<SystemFeature, 7> kSystemFeatures{{
    {"check", "", platform::Need::Processes},
    {"cluster", "", platform::Need::Processes},
    {"grade", "--programs", platform::Need::Processes},
    {"grade", "--gradescope", platform::Need::LinuxProgram},
    {"run", "--data", platform::Need::RealDisk},
    {"run", "--resume", platform::Need::RealDisk},
    {"wal", "", platform::Need::RealDisk},
}};

}  // namespace

void mark_left_out(CLI::App& program) {
  const std::string note = ". " + platform::left_out_note();
  // On Linux, `cluster` is a program of its own.
  if (!kHasProcesses) program.add_subcommand("cluster", "Run a real cluster on this machine");
  for (const SystemFeature& feature : kSystemFeatures) {
    if (!feature.is_left_out()) continue;
    for (CLI::App* command :
         program.get_subcommands([&](CLI::App* one) { return one->get_name() == feature.command; })) {
      if (feature.option.empty()) {
        command->description(command->get_description() + note);
      } else if (CLI::Option* option = command->get_option_no_throw(std::string(feature.option))) {
        option->description(option->get_description() + note);
      }
    }
  }
}

std::optional<std::string> refuse_left_out(const std::vector<std::string>& words) {
  const auto end = std::ranges::find(words, "--");
  const auto has = [&](std::string_view option) {
    return std::any_of(words.begin(), end,
                       [&](std::string_view word) { return word.substr(0, word.find('=')) == option; });
  };
  if (words.empty() || has("--help") || has("-h")) return std::nullopt;
  for (const SystemFeature& feature : kSystemFeatures) {
    if (!feature.is_left_out() || words.front() != feature.command) continue;
    if (feature.option.empty()) return platform::left_out(feature.command, feature.need);
    if (has(feature.option))
      return platform::left_out(words.front() + ' ' + std::string(feature.option), feature.need);
  }
  return std::nullopt;
}

}  // namespace raftarium::cli
