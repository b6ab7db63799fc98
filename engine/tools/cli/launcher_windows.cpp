#include <algorithm>
#include <array>
#include <ostream>
#include <string_view>

#include "cli/launcher.h"
#include "cli/usage.h"
#include "platform/console.h"
#include "platform/left_out.h"
#include "platform/programs.h"

namespace raftarium::cli {

namespace {

constexpr std::array<std::string_view, 6> kCommandsOfCheckout{"bench",   "build", "format",
                                                              "package", "test",  "web"};

// cmd.exe does not wait for a windowed program and ignores its exit code. It does wait for this one.
int run_window(const std::vector<std::string>& arguments) {
  const auto status = platform::run_program_beside("raftarium-desktop", arguments);
  if (!status) platform::show_fatal_error(status.error().message);
  return status ? *status : 2;
}

// nullopt if `words` names a command that does not exist.
std::optional<int> print_help(const CLI::App& program, const std::vector<std::string>& words,
                              std::ostream& out) {
  const CLI::App* command = &program;
  std::string before;  // "raftarium wal" for "raftarium wal dump"
  for (const std::string& word : words) {
    const auto found =
        command->get_subcommands([&](const CLI::App* one) { return one->get_name() == word; });
    if (found.empty()) return std::nullopt;
    before += (before.empty() ? "" : " ") + command->get_name();
    command = found.front();
  }
  out << command->help(before);
  return 0;
}

}  // namespace

std::optional<int> act_as_launcher(CLI::App& program, const std::vector<std::string>& words,
                                   std::ostream& out, std::ostream& err) {
  program.add_subcommand("desktop", "Open the laboratory in a window");
  program.add_subcommand("film", "Render a scenario as an image (.png, .svg) or a video (.gif)");
  if (words.empty()) return platform::close_own_console() ? run_window({}) : print_help(program, {}, out);

  const bool wants_help = words.front() == "help";
  std::vector<std::string> line(words.begin() + (wants_help ? 1 : 0), words.end());
  const std::string command = line.empty() ? "" : line.front();
  if (command == "desktop" || command == "film") {
    if (command == "desktop") line.erase(line.begin());
    if (wants_help) line.emplace_back("--help");
    return run_window(line);
  }
  if (std::ranges::count(kCommandsOfCheckout, command) > 0) {
    err << platform::left_out(command, platform::Need::Checkout) << '\n';
    return 2;
  }
  if (command == "version") {
    out << program.version() << '\n';
    return 0;
  }
  if (!wants_help) return std::nullopt;
  if (print_help(program, line, out)) return 0;
  err << complaint(program, line, "raftarium help: expected a command") << '\n';
  return 2;
}

}  // namespace raftarium::cli
