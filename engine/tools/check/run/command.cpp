#include "check/run/command.h"

#include <array>
#include <cstdint>

#include "base/text.h"
#include "check/run/time_limit.h"

namespace raftarium::check {

base::Result<std::string> run_command(Program program, const std::string& command,
                                      const std::string& home) {
  constexpr std::int64_t kBuildSeconds = 300;
  constexpr std::int64_t kCompilersAtOnce = 4;
  constexpr std::size_t kMaxShown = 2000;
  program.words = {"sh", "-c", "exec 2>&1; " + command};
  const auto started = Process::start(program, home);
  if (!started) return started.error();
  const std::array<Process*, 1> build{started->get()};
  TimeLimit limit(kBuildSeconds);
  std::string output;
  while (!build[0]->has_closed_output()) {
    if (limit.is_over()) return base::Error{base::text("the build takes more than ", kBuildSeconds, " s")};
    Process::wait(build, 500'000);
    if (const std::string excess = build[0]->excess(kCompilersAtOnce); !excess.empty())
      return base::Error{"the build " + excess};
    while (const auto line = build[0]->next_line()) {
      if (output.size() < kMaxShown) output += base::text("\n", line->substr(0, kMaxShown));
    }
  }
  auto status = build[0]->end_status();
  while (!status && !limit.is_over()) status = build[0]->end_status();
  if (status != 0) return base::Error{"the build " + end_in_words(status) + output};
  return output.empty() ? output : output.substr(1);
}

}  // namespace raftarium::check
