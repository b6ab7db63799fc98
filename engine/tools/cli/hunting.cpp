#include "cli/hunting.h"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <utility>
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
#include "output/backups.h"
#include "output/files.h"
#include "output/temporary.h"
#include "platform/console.h"
#include "platform/cores.h"

namespace raftarium::cli {

std::size_t jobs_of(const HuntOptions& options) {
  const std::size_t jobs =
      platform::fit_threads_to_memory(options.jobs > 0 ? options.jobs : available_cores());
  static bool is_noted = false;
  if (jobs < options.jobs && !std::exchange(is_noted, true)) {
    platform::write_error_unbuffered(base::text("note: --jobs ", options.jobs, " is lowered to ", jobs,
                                                " to fit the memory limit (ulimit -v, ulimit -d)\n"));
  }
  return jobs;
}

std::string partial_name(const std::string& file) {
  if (output::is_stream(file)) return file;
  const std::string extension = std::filesystem::path(file).extension().string();
  return file.substr(0, file.size() - extension.size()) + ".partial" + extension;
}

std::string name_for_finding(const std::string& file) {
  std::error_code error;
  return output::Interruption::has_come() && std::filesystem::exists(file, error) ? partial_name(file)
                                                                                  : file;
}

base::Result<raft::Bug> read_bug(const std::string& name) {
  if (const auto bug = hunt::bug_named(name)) return *bug;
  std::vector<std::string> known;
  known.reserve(raft::kBugCount);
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

base::Status save_scenario(const lab::Scenario& scenario, const std::string& file, bool is_named,
                           std::ostream& err) {
  const std::string text = lab::to_json(scenario, true);
  output::Files files({.make_folders = true});
  const std::string note = is_named ? "" : output::back_up(file, text, files);
  files.add(file) << text;
  base::Status written = files.commit();
  if (written && !note.empty()) err << base::printable(note) << '\n';
  return written;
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
