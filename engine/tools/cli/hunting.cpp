#include "cli/hunting.h"

#include <algorithm>
#include <ostream>
#include <vector>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/escape.h"
#include "base/text.h"
#include "cli/available_cores.h"
#include "cli/commands.h"
#include "hunt/bugs/bug_hunt.h"
#include "json/did_you_mean.h"
#include "lab/scenario/rollout.h"
#include "output/files.h"

namespace raftarium::cli {

std::size_t jobs_of(const HuntOptions& options) {
  return options.jobs > 0 ? options.jobs : available_cores();
}

base::Result<raft::Bug> read_bug(const std::string& name) {
  if (const auto bug = hunt::bug_named(name)) return *bug;
  std::vector<std::string> known;
  for (std::size_t i = 0; i < raft::kBugCount; ++i)
    known.emplace_back(raft::describe(static_cast<raft::Bug>(i)));
  return base::Error{"unknown bug \"" + base::printable(name) + "\"" + json::did_you_mean(name, known) +
                     "; `raftarium bugs` lists them"};
}

base::Result<hunt::Target> read_target(const TargetOptions& options, const lab::Scenario* scenario) {
  hunt::Target target{.from_us = options.from_us};
  if (scenario != nullptr && target.from_us > scenario->end_us()) {
    return base::Error{base::text("--from: expected at most ", base::format_duration(scenario->end_us()),
                                  " (the scenario's end), got ", base::format_duration(options.from_us))};
  }
  if (options.goal.empty()) return target;
  auto goal = scenario == nullptr ? lab::Predicate::parse(options.goal)
                                  : lab::Predicate::parse(options.goal, lab::most_servers(*scenario),
                                                          scenario->cluster.names);
  if (!goal) return base::Error{"--goal: " + goal.error().message};
  target.goal = std::move(*goal);
  return target;
}

base::Status save_scenario(const lab::Scenario& scenario, const std::string& file) {
  return output::write_file(file, lab::to_json(scenario, true), {.make_folders = true});
}

void narrate_saved(const lab::Scenario& scenario, const std::string& file, std::ostream& out,
                   std::ostream& err) {
  constexpr std::size_t kMaxActions = 100;
  constexpr sim::TimeUs kLongestUs = 15'000'000;
  if (output::is_stream(file)) return;
  RunOptions options;
  options.files = {file};
  if (scenario.actions.size() <= kMaxActions && scenario.duration_us <= kLongestUs) {
    out << '\n';
    (void)run(options, out, err);
  } else {
    out << "Read its story:  raftarium run " << base::shell_path(file) << '\n';
  }
  out << "Watch it:  raftarium desktop " << base::shell_path(file) << "  (or drop the file on the page)\n";
}

}  // namespace raftarium::cli
