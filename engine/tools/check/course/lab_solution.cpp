#include "check/course/lab_solution.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/text.h"
#include "check/course/go_toolchain.h"
#include "check/course/lab_module.h"
#include "check/search/search.h"
#include "check/search/stages.h"

namespace raftarium::check {

namespace {

// The lab takes a snapshot every ten entries. A random run commits only a few dozen.
constexpr const char* kAlwaysSnapshots = "-snapshot-entries=4";

// When the first message of five new servers leaves, rounded down. Solutions choose anything from 150 ms to 2 s.
std::int64_t measure_election_ms(const Setup& setup) {
  constexpr std::int64_t kStepMs = 50;
  constexpr std::int64_t kMinMs = 150;
  constexpr std::int64_t kMaxMs = 2000;
  lab::Scenario scenario;
  scenario.cluster.members = 5;
  Run run(setup, scenario);
  run.run_before(kMaxMs * 1000, [](const Line& line) {
    return line.kind == Line::Kind::Sent && server_named(line.from) != raft::kNone &&
           server_named(line.to) != raft::kNone;
  });
  return std::max(kMinMs, run.now_us() / 1000 / kStepMs * kStepMs);
}

// Go's runtime ends a program that shares a channel between the bubble and a package variable.
bool has_left_the_bubble(const Line& line) {
  return line.kind == Line::Kind::Said &&
         (line.text.contains("outside bubble") || line.text.contains("all goroutines are asleep"));
}

// Plays a random run twice. Returns why the solution cannot be judged in virtual time, or an empty text.
std::string obstacle_to_virtual_time(const Setup& setup, const GoToolchain& go, std::uint64_t seed) {
  const RandomRunPlan plan{*profile_named(kLabProfile)};
  const Played first = play_random_run(setup, plan, seed);
  const Recording& recording = first.recording;
  if (recording.finding && recording.finding->rule == Rule::Silence)
    return "a goroutine of the solution loops without sleeping or blocking, so virtual time cannot advance";
  if (std::ranges::any_of(recording.lines, has_left_the_bubble))
    return "the solution uses a channel, timer or goroutine that was created before Make was called";
  // A runtime that our edits have broken may crash in the same way every time, which is not the student's fault.
  for (const Line& line : recording.lines) {
    if (is_untested(go) && line.kind == Line::Kind::Said && line.text.starts_with("fatal error: "))
      return "Go's runtime ends with " + base::printable(line.text);
  }
  const Played second = play_random_run(setup, plan, seed);
  if (!first.error.empty() || !second.error.empty()) return {};
  const std::string difference = difference_between(recording, second.recording);
  return difference.empty() ? "" : "the solution does not repeat exactly: " + base::printable(difference);
}

class SolutionBuilder {
 public:
  SolutionBuilder(BuiltSolution built, const LabOptions& options)
      : built_(std::move(built)), options_(options), tools_(built_.program) {
    tools_.folder = built_.folder->path();
    if (!tools_.confined) tools_.memory_mb = 0;
  }

  base::Result<BuiltSolution> build(const std::filesystem::path& top,
                                    const std::filesystem::path& package) {
    if (tools_.confined) built_.folder->hand_over();
    const auto go = find_go(tools_);
    if (!go) return go.error();
    if (options_.on_build) {
      const std::filesystem::path shown = package == top ? top.filename() : package.lexically_relative(top);
      options_.on_build(
          base::text("Building ", base::printable(shown.string()), " with ", go->version, "."));
    }
    const LabModule module = lab_module_of(package, tools_.confined ? top : "", go->minor);
    const std::filesystem::path work = tools_.folder;
    if (const auto written = write_sources(module.files, work); !written) return written.error();
    const auto overlay = write_runtime_overlay(*go, work / "_runtime");
    if (tools_.confined) built_.folder->hand_over();
    describe_program(module);
    if (!overlay) return in_real_time(overlay.error().message);
    if (const auto status = compile("-tags virtualtime -overlay " + base::shell_word(*overlay)); !status) {
      const std::string& output = status.error().message;
      if (output.contains("\n# 6.5840/raft\n")) return status.error();
      return in_real_time(base::text("with the edits to the runtime of ", go->version, ", ", output, "\n",
                                     go_install_advice()));
    }
    built_.program.election_ms = measure_election_ms(setup());
    // A newer runtime may have a source of randomness that the edits miss, and that not every run reveals.
    const std::uint64_t trials = is_untested(*go) ? 3 : 1;
    for (std::uint64_t seed = 1; seed <= trials; ++seed) {
      std::string obstacle = obstacle_to_virtual_time(setup(), *go, seed);
      if (obstacle.empty()) continue;
      if (is_untested(*go))
        obstacle += base::text(". The cause may be that ", go->version,
                               " is newer than the tested versions. ", go_install_advice());
      return in_real_time(std::move(obstacle));
    }
    return std::move(built_);
  }

 private:
  void describe_program(const LabModule& module) {
    built_.replaced = module.replaced;
    built_.warning = module.warning;
    Program& program = built_.program;
    program.folder = tools_.folder;
    program.words = {tools_.folder + "/solution"};
    if (options_.always_snapshots) program.words.emplace_back(kAlwaysSnapshots);
    if (module.before_2023) program.words.emplace_back("-cond-install-snapshot");
    program.hides_log = program.has_lab_faults_only = true;
  }

  base::Status compile(const std::string& flags) {
    // -trimpath lets Go's build cache work, although the folder is new each time.
    const auto output =
        run_go(tools_, "build -trimpath -buildvcs=false " + flags + " -o solution ./server");
    if (output) return {};
    if (built_.warning.empty()) return output.error();
    return base::Error{base::text(output.error().message, "\nwarning: ", built_.warning, ".")};
  }

  base::Result<BuiltSolution> in_real_time(std::string why) {
    if (const auto status = compile(""); !status) return status.error();
    built_.note = std::move(why);
    built_.program.election_ms = measure_election_ms(setup());
    return std::move(built_);
  }

  Setup setup() const { return {built_.program, false, options_.is_cancelled}; }

  BuiltSolution built_;
  const LabOptions& options_;
  Program tools_;  // the folder and the limits for `go`
};

}  // namespace

Program solution_for_stages(Program program) {
  std::erase(program.words, kAlwaysSnapshots);
  program.has_lab_faults_only = true;
  return program;
}

bool has_lab_solution(const std::string& folder) { return !find_raft_package(folder).empty(); }

base::Result<BuiltSolution> build_lab_solution(const std::string& folder, Program limits,
                                               const LabOptions& options) {
  std::error_code error;
  const std::filesystem::path top = std::filesystem::canonical(folder, error);
  if (error) return base::Error{base::printable(folder) + ": " + error.message()};
  const std::filesystem::path package = find_raft_package(top);
  if (package.empty()) {
    return base::Error{
        base::printable(folder) +
        ": expected a folder with the lab's src/raft1 or src/raft, but found no Go file that "
        "imports labrpc and has func Make"};
  }
  auto scratch = Scratch::make();
  if (!scratch) return scratch.error();
  if (limits.files) limits.files->writable = {(*scratch)->path()};
  SolutionBuilder builder({std::move(*scratch), std::move(limits)}, options);
  return builder.build(top, package);
}

}  // namespace raftarium::check
