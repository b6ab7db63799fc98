// raftarium-cli: the command line.

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <new>
#include <system_error>

#include <CLI/CLI.hpp>

#include "base/encoding.h"
#include "cli/ask.h"
#include "cli/commands.h"
#include "cli/hunts.h"
#include "cli/launcher.h"
#include "cli/left_out.h"
#include "cli/measure.h"
#include "cli/option_rules.h"
#include "cli/printable_stream.h"
#include "cli/search.h"
#include "cli/usage.h"
#include "cli/whatif.h"
#include "measure/experiment.h"
#include "output/temporary.h"
#include "platform/console.h"
#ifndef __EMSCRIPTEN__
#include "cli/grade_options.h"
#include "cli/programs.h"
#endif

namespace {

// A command fails if its output could not be written: the disk behind a `>` may be full.
int ended(raftarium::cli::PrintableStream& out, int status) {
  out.flush();  // also flushes std::cout
  if (std::cout) return status;
  std::cerr << "standard output cannot be written: " << std::generic_category().message(out.write_error())
            << '\n';
  return 2;
}

// What to do about a lack of memory, by command.
struct MemoryAdvice {
  const char* command;
  const char* text;
};
constexpr MemoryAdvice kMemoryAdvice[] = {
    {"run",
     "all members, their disks and their clients are kept in memory. Use fewer or smaller requests, a shorter "
     "\"duration\" or fewer members. Data stored with --data is intact; --resume continues it. "},
    {"explore",
     "the search keeps every state in memory. Set --memory-mb below what the system allows, so that the search "
     "stops in time and reports how far it got, or use smaller budgets or fewer --jobs. "},
    {"fuzz", "each thread keeps a whole cluster in memory. Use fewer --jobs. "},
    {"measure", "each thread keeps a whole cluster in memory. Use fewer --jobs or --runs. "},
    {"whatif", "the searches keep their states in memory. Use fewer --jobs. "},
    {"bugs", "the searches keep their states in memory. Use fewer --jobs. "},
};
const char* memory_advice = "";

// Called when any allocation fails. Uses fputs and _Exit because there is no memory left for anything else.
[[noreturn]] void out_of_memory() {
  std::set_new_handler(nullptr);
  raftarium::output::remove_temporary_files();
  std::cout.flush();
  std::fputs("out of memory: ", stderr);
  std::fputs(memory_advice, stderr);
  std::fputs("To allow more memory, see ulimit -v.\n", stderr);
  std::_Exit(2);
}

using raftarium::cli::add_time_option;
using raftarium::cli::number;
using raftarium::cli::TimeUnit;

constexpr std::int64_t kHourUs = 3'600'000'000;
constexpr std::int64_t kDaySeconds = 86'400;

void add_hunt_options(CLI::App& command, raftarium::cli::HuntOptions& options) {
  command.add_option("--jobs", options.jobs, "Threads to use (default: one for each available core)")
      ->check(number("threads", 1, 1024));
  command.add_flag("--json", options.json, "Print the result as JSON");
}

void add_setting_options(CLI::App& command, raftarium::lab::GivenSettings& settings) {
  command.add_option("--set", settings.assignments, raftarium::lab::kSetHelp)
      ->type_name("NAME=VALUE")
      ->allow_extra_args(false);
  command.add_option("--preset", settings.preset, raftarium::lab::preset_help())->type_name("NAME");
}

CLI::App* add_ask(CLI::App& program, raftarium::cli::AskRequest& request) {
  CLI::App* ask = program.add_subcommand(
      "ask",
      "Answer questions about a table of logs: can it occur, who can be elected, which entries are safe");
  ask->add_option("file", request.file, "A file with the table, instead of --logs; - reads standard input");
  ask->add_option("--logs", request.logs,
                  "The terms of each server's entries, such as \"1 1 2; 1 1; 1 3\"");
  ask->add_option("--terms", request.terms,
                  "Each server's current term, such as \"3 _ 3\"; _ leaves one open");
  ask->add_option("--servers", request.servers, "Size of the cluster; the added servers have unknown logs")
      ->check(number("servers", 1, 15));
  CLI::Option* leader =
      ask->add_option("--leader", request.leader, "Also show how this server repairs the logs as leader");
  ask->add_option("--dialect", request.dialect, "The rules of that repair (default: paper)")
      ->check(CLI::IsMember({"paper", "etcd"}))
      ->needs(leader);
  ask->add_option("--save-history", request.save_history,
                  "Write a scenario that leads to the table to this file");
  CLI::Option* loss = ask->add_option("--save-loss", request.save_loss,
                                      "Write a scenario that loses an unsafe entry to this file");
  ask->add_option("--entry", request.entry,
                  "The entry to lose: INDEX or INDEX:TERM (default: the first unsafe one)")
      ->needs(loss);
  ask->add_option("--save-repair", request.save_repair,
                  "Write the leader's repair as a scenario to this file")
      ->needs(leader);
  ask->add_flag("--json", request.json, "Print the answers as JSON");
  return ask;
}

CLI::App* add_search(CLI::App& program, raftarium::cli::SearchRequest& request) {
  CLI::App* search = program.add_subcommand(
      "search",
      "Ask about Raft: find answers, lessons, scenarios, exercises, rules, terms, settings and commands");
  search->add_option("words", request.words, "A question, or a few words")->required();
  search->add_flag("--json", request.json, "Print the results as JSON");
  return search;
}

CLI::App* add_whatif(CLI::App& program, raftarium::cli::WhatIfRequest& request) {
  CLI::App* whatif = program.add_subcommand("whatif", "Change rules of Raft, and search for what breaks");
  CLI::Option* changes =
      whatif->add_option("changes", request.changes,
                         "Such as 'up_to_date = lastLogIndex >= myLastIndex'; without any, list the rules");
  whatif->add_option("--servers", request.servers, "Search only clusters of this size (default: 2 to 5)")
      ->check(number("servers", 2, 9))
      ->needs(changes);
  whatif->add_flag("--no-op", request.no_op, "Let each new leader append a no-op entry")->needs(changes);
  whatif->add_option("-o,--out", request.out, "Write the run that goes wrong to this file, as a scenario")
      ->needs(changes);
  whatif
      ->add_flag("--measure", request.measures,
                 "Instead of searching, measure failovers under the paper's rules and yours")
      ->needs(changes)
      ->excludes("--out");
  add_hunt_options(*whatif, request.options);
  whatif->get_option("--jobs")->needs(changes);
  return whatif;
}

CLI::App* add_compare(CLI::App& program, raftarium::cli::CompareRequest& request) {
  CLI::App* compare = program.add_subcommand(
      "compare", "Play two scenarios, or one with other settings, and print how the runs differ");
  compare
      ->add_option(
          "files", request.files,
          "Scenarios A and B, or one for both; --set and --preset change B; - reads standard input")
      ->required();
  add_setting_options(*compare, request.settings);
  compare->add_flag("--json", request.json, "Print the result as JSON");
  return compare;
}

void add_target_options(CLI::App& command, raftarium::cli::TargetOptions& options) {
  add_time_option(command,
                  {"--from", TimeUnit::Microseconds, 0, kHourUs,
                   "Begin at this time of the scenario, such as 1.5s (default: 0s)"},
                  options.from_us);
  command.add_option("--goal", options.goal,
                     "Look for a state in which this predicate holds, instead of a failure");
  add_time_option(
      command,
      {"--time-limit", TimeUnit::Seconds, 1, 60'000'000, "Stop after this real time, such as 90s or 10m"},
      options.limit_seconds);
}

// --merge excludes all options that the command has so far.
void add_shard_options(CLI::App& command, std::string& shard, std::vector<std::string>& files) {
  command.add_option("--shard", shard, "I/N: play only every Nth seed, beginning with the Ith");
  CLI::Option* merge =
      command.add_option("--merge", files, "Merge these shard results (--json) instead of playing");
  for (CLI::Option* option : command.get_options()) {
    if (option != merge && option != command.get_help_ptr()) merge->excludes(option);
  }
}

CLI::App* add_fuzz(CLI::App& program, raftarium::cli::FuzzRequest& request) {
  CLI::App* fuzz = program.add_subcommand(
      "fuzz", "Play random runs with faults, and shrink those that fail; exit code 1 if one does");
  fuzz->add_option("--seeds", request.seeds,
                   "One seed, or FIRST..LAST (default: 1..1000; with --time-limit: all)");
  fuzz->add_option("--profile", request.profile,
                   "Fault profile: swarm, calm, storm, disks, clocks, members or liveness (default: swarm; "
                   "storm with --bug, --scenario, --goal or an older --as-version)");
  CLI::Option* scenario = fuzz->add_option("--scenario", request.scenario,
                                           "Use this scenario's cluster instead of random ones");
  add_target_options(*fuzz, request.target);
  add_setting_options(*fuzz, request.settings);
  fuzz->get_option("--from")->needs(scenario);
  fuzz->add_option("--bug", request.bugs, "Switch this bug on; `raftarium bugs` lists them")
      ->excludes(scenario);
  fuzz->add_option("--as-version", request.version,
                   "Use the behaviour and faults of this older scenario version")
      ->check(number("a version", 1, raftarium::sim::kNewestVersion))
      ->excludes(scenario);
  fuzz->add_option("--out", request.out, "Folder for the failing scenarios (default: the current one)");
  add_time_option(*fuzz,
                  {"--shrink-time", TimeUnit::Seconds, 0, kDaySeconds,
                   "Time limit for shrinking each kind of failure; 0s: save it as it is (default: 60s)"},
                  request.shorten_seconds);
  add_shard_options(*fuzz, request.shard, request.merge);
  add_hunt_options(*fuzz, request.options);
  return fuzz;
}

void add_experiment_options(CLI::App& command, raftarium::cli::MeasureRequest& request) {
  namespace measure = raftarium::measure;
  command.add_option("--scenario", request.scenario,
                     "Use this scenario's cluster, and for time, count and share also its actions");
  add_setting_options(command, request.settings);
  command.add_option(
      "--sites", request.sites,
      "One site for each server, such as frankfurt,amsterdam,virginia; repeated if there are more servers");
  command
      .add_option(
          "--vary", request.sweeps,
          "One row for each value, such as election_timeout=300ms,1s; repeat it for all combinations")
      ->type_name("NAME=VALUES")
      ->allow_extra_args(false);
  CLI::Option* runs =
      command.add_option("--runs", request.runs, "Runs of each row (default: 1000; stability: 200)")
          ->check(number("runs", 1, measure::kMaxRuns));
  CLI::Option* seed =
      command.add_option("--seed", request.first_seed, "Seed of the first run (default: 1)")
          ->check(number("a seed", 0, measure::kMaxSeed));
  command.add_option("--seeds", request.seeds, "FIRST..LAST, instead of --seed and --runs")
      ->excludes(runs, seed);
  command.add_option("--fault", request.fault,
                     "failover: crash, pause or isolate the leader; graceful: it hands over first; "
                     "site: its whole site crashes (default: crash)");
  command
      .add_option("--via", request.via,
                  "latency, stability: clients send to the leader, a follower, the nearest server, "
                  "or one by name (default: leader)")
      ->type_name("leader|follower|nearest|NAME");
  command
      .add_option("--behind", request.behind,
                  "failover: followers that miss the leader's last entry (default: 0)")
      ->check(number("followers", 0, raftarium::sim::kMaxMembers - 1));
  command
      .add_option(
          "--limit", request.limit,
          "A run that takes longer is unfinished (default: 100 election timeouts); stability: the length of a run "
          "(default: 1m)")
      ->type_name("TIME");
  command
      .add_option("--writes-per-second", request.writes_per_second,
                  "latency, stability: the load (default: 0; stability: 10)")
      ->check(number("writes", 0, measure::kMaxWritesPerSecond));
  command.add_option("--from", request.from,
                     "time: the event or predicate to begin at (default: the start)");
  command.add_option("--until", request.until,
                     "time: the event or predicate to end at, such as leader_elected");
  command.add_option("--of", request.of,
                     "count: an event or a predicate; share: a predicate, such as \"leaders == 0\"");
}

CLI::App* add_measure(CLI::App& program, raftarium::cli::MeasureRequest& request) {
  CLI::App* measure = program.add_subcommand(
      "measure", "Answer a question with many seeded runs: a sentence, a table and a chart");
  add_experiment_options(*measure, request);
  measure->add_option("--save", request.save, "Also write the experiment to this file (JSON)");
  CLI::Option* link =
      measure->add_flag("--link", request.link, "Print a link to the experiment instead of playing it");
  measure
      ->add_option("--inspect", request.inspect,
                   "Print the run with this seed as a scenario, and play no others")
      ->check(number("a seed", 0, raftarium::measure::kMaxSeed))
      ->excludes(link);
  add_shard_options(*measure, request.shard, request.merge);
  measure->add_option(
      "question", request.question,
      "failover, latency, stability, tolerance, time, count or share; or an experiment: a file, a link, or a "
      "built-in one such as figure_16");
  measure->add_option(
      "--metric", request.metric,
      "Metric to chart. failover: election or write; latency: write, read_index, lease_read or local_read; "
      "stability: without_writes or elections (default: the first)");
  measure
      ->add_option("--row", request.row,
                   "The row that the sentence and --inspect are about, counted from 1")
      ->check(number("a row", 1, raftarium::measure::kMaxRows));
  measure
      ->add_option(
          "--out", request.out,
          "Write the chart (.svg), every run (.csv) or the figures (.json) to this file; svg, csv or json: to "
          "standard output; may be repeated")
      ->allow_extra_args(false);
  add_hunt_options(*measure, request.options);
  return measure;
}

CLI::App* add_explore(CLI::App& program, raftarium::cli::ExploreRequest& request) {
  using namespace raftarium;  // NOLINT(google-build-using-namespace): as in main()
  CLI::App* explore = program.add_subcommand(
      "explore", "Try every schedule within budgets; exit code 1 if one breaks a rule or meets the goal");
  explore->add_option("file", request.file, "Scenario, document or link; - reads standard input")
      ->required();
  add_target_options(*explore, request.target);
  add_setting_options(*explore, request.settings);
  for (const hunt::BudgetName& budget : hunt::kBudgetNames) {
    std::uint32_t& amount = request.budgets.*budget.amount;
    explore
        ->add_option(std::string("--") + budget.name, amount,
                     budget.about + (", per schedule (default: " + std::to_string(amount) + ")"))
        ->check(number("a budget", 0, hunt::kMaxBudget));
  }
  explore->add_flag("--keep-cuts", request.keeps_cuts,
                    "Links that are cut at --from stay cut (default: they are healed)");
  explore->add_option("--memory-mb", request.memory_mb, "Memory limit of the search (default: 2048)")
      ->check(number("megabytes", 64, 4'000'000));
  explore->add_option("--out", request.out, "File for the counterexample (default: NAME_found.json)");
  add_hunt_options(*explore, request.options);
  return explore;
}

CLI::App* add_bugs(CLI::App& program, raftarium::cli::BugsRequest& request) {
  CLI::App* bugs =
      program.add_subcommand("bugs", "List the bug switches, print a bug's scenario, or hunt them all");
  bugs->add_option("names", request.names, "Bugs; without --check, prints the scenario of one");
  CLI::Option* check =
      bugs->add_flag("--check", request.check,
                     "Find each bug by its scenario, by seeds and by exploration; exit code 1 if too few");
  add_time_option(*bugs,
                  {"--time-limit", TimeUnit::Seconds, 0, kDaySeconds,
                   "Time limit for random runs per bug; 0s: none (default: 60s)"},
                  request.seconds)
      ->needs(check);
  add_hunt_options(*bugs, request.options);
  return bugs;
}

#ifndef __EMSCRIPTEN__
CLI::App* add_check(CLI::App& program, raftarium::cli::CheckRequest& request) {
  CLI::App* check = program.add_subcommand(
      "check", "Test your own Raft, in any language: check [OPTIONS] -- PROGRAM; exit code 1 if it fails");
  CLI::Option* file = check->add_option("file", request.file, "Play only this scenario or recording");
  check
      ->add_option("--lab", request.lab,
                   "Build and check a solution of MIT's Raft lab, instead of a PROGRAM")
      ->type_name("6.5840 DIR");
  CLI::Option* seed = check->add_option("--seed", request.seed, "Play only this seed, without shrinking it")
                          ->check(number("a seed", 0, (std::int64_t{1} << 53) - 1));
  check
      ->add_option("--seeds", request.seeds,
                   "Random runs: FIRST..LAST (default: 1..20; with --stage: 1..50; in real time: 1)")
      ->excludes(seed);
  CLI::Option* stage = check->add_option(
      "--stage", request.stage,
      "Check as far as this stage: election, replication, persistence, reads or snapshots");
  check
      ->add_flag("--no-earlier-stages", request.no_earlier_stages, "Skip the stages that --stage builds on")
      ->needs(stage)
      ->excludes(seed, file);
  check
      ->add_flag("--no-scenarios", request.no_scenarios,
                 "Skip the directed scenarios; play only random runs")
      ->excludes(seed, file);
  check
      ->add_option(
          "--profile", request.profile,
          "Fault profile: calm, network, clocks, disks, storm, liveness or labrpc (default: storm; in real "
          "time: network; with --lab: labrpc)")
      ->excludes(stage, file);
  check->add_option("--servers", request.servers, "Servers in a random run (default: 3 to 5, by the seed)")
      ->check(number("servers", 1, raftarium::sim::kMaxMembers))
      ->excludes(file);
  add_time_option(
      *check,
      {"--election-timeout", TimeUnit::Milliseconds, 60, 5000,
       "Your shortest election timeout; faults last in proportion (default: 150ms; in real time: 1s)"},
      request.election_ms);
  check->add_flag("--story", request.story, "Print the whole run, with the program's standard error");
  check->add_option("--record", request.record, "Write the recording to this file, even if the run passes");
  check->add_option("--out", request.out,
                    "Folder for the files of a failed run (default: the current one)");
  add_time_option(*check,
                  {"--shrink-time", TimeUnit::Seconds, 0, kDaySeconds,
                   "Time limit for shrinking; 0s: save the run as it is (default: 60s)"},
                  request.shorten_seconds);
  add_time_option(*check,
                  {"--answer-timeout", TimeUnit::Seconds, 1, kDaySeconds,
                   "Real-time limit for init_ok and for each tick_ok (default: 10s)"},
                  request.program.answer_seconds);
  add_time_option(*check,
                  {"--run-timeout", TimeUnit::Seconds, 0, kDaySeconds,
                   "Real-time limit for a run in virtual time; 0s: no limit (default: 300s)"},
                  request.program.run_seconds);
  check
      ->add_option("--memory-mb", request.program.memory_mb,
                   "Memory limit of each process; 0: no limit (default: 2048)")
      ->check(number("megabytes", 0, 4'000'000));
  add_hunt_options(*check, request.options);
  return check;
}
#endif

}  // namespace

int main(int argc, char** argv) {
  using namespace raftarium;  // NOLINT(google-build-using-namespace): this is the whole program
  platform::set_up_console();
  std::set_new_handler(out_of_memory);
  CLI::App program{"Raftarium on the command line: plays scenarios, reads cluster logs, grades exercises."};
  program.name("raftarium");
  program.allow_windows_style_options(false);  // "/data/a.json" is a file on Windows too
  program.set_version_flag("-V,--version", "raftarium " RAFTARIUM_VERSION);
  program.require_subcommand(1);

  cli::RunOptions options;
  CLI::App* run = program.add_subcommand(
      "run", "Play scenarios and check their expectations; exit code 1 if anything fails");
  run->add_option("files", options.files, "Scenarios, documents or links; - reads standard input")
      ->required();
  run->add_flag("-q,--quiet", options.quiet, "Print one line per file");
  run->add_flag("--json", options.json, "Print one JSON object per file");
  add_setting_options(*run, options.settings);
#ifndef __EMSCRIPTEN__
  CLI::Option* data =
      run->add_option("--data", options.data,
                      "Store every member's log and snapshots on the real disk, in this directory")
          ->check(CLI::Validator(
              [](const std::string& name) {
                return std::string(name.empty() ? "--data: expected a directory, got an empty name" : "");
              },
              "DIR"));
  run->add_flag("--resume", options.resume, "Continue the run stored in the --data directory")->needs(data);
#endif

  cli::AskRequest to_ask;
  const CLI::App* ask = add_ask(program, to_ask);
  cli::SearchRequest to_search;
  const CLI::App* search = add_search(program, to_search);
  cli::WhatIfRequest changed;
  const CLI::App* whatif = add_whatif(program, changed);
  cli::CompareRequest to_compare;
  const CLI::App* compare = add_compare(program, to_compare);

  std::vector<std::string> shared;
  lab::GivenSettings shared_settings;
  std::string title;
  CLI::App* share = program.add_subcommand(
      "share", "Print a link that contains these files; add it to the page's address");
  share
      ->add_option("files", shared,
                   "One scenario or experiment, or lessons and exercises as files or built-in names; "
                   "- reads standard input")
      ->required();
  share->add_option("--title", title, "Title of the assignment (default: none)");
  std::optional<bool> counts_first;
  CLI::Option* count_first = share->add_flag_callback(
      "--count-first", [&] { counts_first = true; },
      "Count only the first answer to a fixed question (default)");
  share
      ->add_flag_callback(
          "--count-retries", [&] { counts_first = false; },
          "Count a right answer to a fixed question after wrong ones too")
      ->excludes(count_first);
  add_setting_options(*share, shared_settings);

  std::string link;
  CLI::App* open = program.add_subcommand("open", "Print the files that a link contains");
  open->add_option("link", link, "A link, or the part from # on; - reads it from standard input")
      ->required();

  cli::ExportRequest request;
  CLI::App* export_it =
      program.add_subcommand("export", "Play a scenario and write what happens as text, diagram or trace");
  export_it->add_option("file", request.file, "Scenario, document or link; - reads standard input")
      ->required();
  export_it
      ->add_option("-f,--format", request.format,
                   "Output format: story, markdown, events, shiviz, svg or etcd-tla")
      ->required();
  export_it->add_option("-o,--output", request.target, "File to write (default: standard output)");
  add_time_option(*export_it,
                  {"--from", TimeUnit::Microseconds, 0, kHourUs,
                   "Start at this virtual time, such as 1.5s (default: 0s)"},
                  request.from_us);
  add_time_option(*export_it,
                  {"--until", TimeUnit::Microseconds, 0, kHourUs,
                   "End at this virtual time (default: the scenario's end)"},
                  request.until_us);
  export_it->add_flag("--heartbeats", request.heartbeats,
                      "Also show heartbeats and their replies (svg, or the story of a recording)");
  add_setting_options(*export_it, request.settings);

  cli::FuzzRequest to_fuzz;
  const CLI::App* fuzz = add_fuzz(program, to_fuzz);
  cli::MeasureRequest to_measure;
  const CLI::App* measure_it = add_measure(program, to_measure);
  cli::ExploreRequest to_explore;
  const CLI::App* explore = add_explore(program, to_explore);
  cli::BugsRequest bugs_request;
  const CLI::App* bugs = add_bugs(program, bugs_request);

  std::vector<std::string> lessons;
  CLI::App* lesson = program.add_subcommand("lesson", "Check lessons for students");
  lesson->require_subcommand(1);
  CLI::App* check_lessons =
      lesson->add_subcommand("check", "Run every step of the lessons; exit code 1 if one fails");
  check_lessons->add_option("files", lessons, "Lesson files (Markdown); - reads standard input")
      ->required();

  std::vector<std::string> exercises;
  std::size_t students = 10;
  CLI::App* exercise = program.add_subcommand("exercise", "Check exercises for students");
  exercise->require_subcommand(1);
  CLI::App* check_exercises = exercise->add_subcommand(
      "check",
      "Check each exercise's solution and feedback, and measure how often copying or chance solves it");
  check_exercises->add_option("files", exercises, "Exercise files (JSON); - reads standard input")
      ->required();
  check_exercises->add_option("--students", students, "Number of student variants to check (default: 10)")
      ->check(cli::number("students", 0, 10'000));

  bool has_program = false;
#ifndef __EMSCRIPTEN__
  cli::GradeRequest to_grade;
  cli::ProgramGrading program_grading;
  const CLI::App* grade = cli::add_grade(program, to_grade, program_grading);
  cli::CheckRequest to_check;
  [[maybe_unused]] const CLI::App* check = add_check(program, to_check);
  // Everything after "--" is the command line of the program to check.
  char** const dashes = std::find(argv, argv + argc, std::string_view("--"));
  if (dashes != argv + argc && argv[1] == std::string_view("check")) {
    to_check.program.words.assign(dashes + 1, argv + argc);
    has_program = !to_check.program.words.empty();
    argc = static_cast<int>(dashes - argv);
  }

  cli::LogsRequest logs_request;
  CLI::App* logs =
      program.add_subcommand("logs", "Read logs of a real cluster: who led, what failed, and why");
  logs->add_option("paths", logs_request.paths,
                   "Files, folders, archives (tar, gzip, zip) or mails (eml); - reads standard input")
      ->required();
  logs->add_option("--format", logs_request.format,
                   "Format of all lines: etcd, hashicorp, tikv, ndjson or etcd-tla (default: detected)");
  logs->add_option("--group", logs_request.group,
                   "Cluster or Raft group (TiKV region) to report on, if the logs contain several "
                   "(default: the one with most trouble)");
  CLI::Option* report =
      logs->add_option("--report", logs_request.report,
                       "Write a postmortem page to this file (Markdown), and its diagram next to it (SVG)");
  CLI::Option* reproduce = logs->add_option(
      "--reproduce", logs_request.reproduce,
      "Write a scenario that reproduces the incident to this file, and one with the remedy next to it");
  CLI::Option* json =
      logs->add_flag("--json", logs_request.json, "Print the whole report as one JSON object");
  CLI::Option* events =
      logs->add_flag("--events", logs_request.events, "Print every event, one JSON object per line");
  logs->add_flag("--follow", logs_request.follow,
                 "Keep reading as the files grow; print what is new, and correct what was wrong")
      ->excludes(report, reproduce, json, events);
  logs->add_flag("--anonymise", logs_request.anonymise,
                 "Call members n1, n2, ... and leave out addresses, hosts, paths and keys in all output");
  logs->add_flag("--exit-code", logs_request.exit_code,
                 "Exit with 1 if the logs show trouble, and with 0 if not");

  cli::WalRequest log;
  CLI::App* wal = program.add_subcommand("wal", "Inspect or repair a member's log on disk");
  wal->require_subcommand(1);
  const auto add_wal_act = [&](const char* name, const char* what, cli::WalRequest::Act act) {
    CLI::App* command = wal->add_subcommand(name, what);
    command
        ->add_option("directory", log.directory,
                     "The member's directory, such as DIR/S1; verify also takes DIR, for all members")
        ->required();
    command->add_flag("--json", log.json, "Print JSON objects, one per line");
    command->callback([&log, act] { log.act = act; });
  };
  add_wal_act("dump", "Print every record with its segment and offset", cli::WalRequest::Act::Dump);
  add_wal_act("verify", "Check the log and the snapshots; exit code 1 if anything is damaged or missing",
              cli::WalRequest::Act::Verify);
  add_wal_act(
      "repair",
      "Truncate a torn tail and keep it in a separate file; changes nothing if the log has other damage",
      cli::WalRequest::Act::Repair);
#endif

  cli::PrintableStream out(std::cout);
  cli::PrintableStream err(std::cerr);
  cli::mark_left_out(program);
  if (const auto status = cli::act_as_launcher(program, {argv + 1, argv + argc}, out, err))
    return ended(out, *status);
  if (const auto refusal = cli::refuse_left_out({argv + 1, argv + argc})) {
    err << *refusal << '\n';
    return 2;
  }
  cli::read_integers_as_decimal(program);
  try {
    program.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return ended(out, program.exit(error));  // --help, --version
    err << base::printable(cli::complaint(program, {argv + 1, argv + argc}, error.what()))
        << "\nRun with --help for more information.\n";
    return 2;
  }
  if (const base::Status fits = cli::check_options(program, has_program); !fits) {
    err << fits.error().message << '\n';
    return 2;
  }
  for (const MemoryAdvice& advice : kMemoryAdvice) {
    if (program.got_subcommand(advice.command)) memory_advice = advice.text;
  }
#ifndef __EMSCRIPTEN__
  if constexpr (cli::kHasProcesses) {
    if (*check) return ended(out, cli::check_program(to_check, out, err));
    if (program_grading.is_wanted)
      return ended(out, cli::grade_programs(to_grade, program_grading, out, err));
  }
  if (const auto status = *export_it ? cli::export_recording(request, out, err) : std::nullopt)
    return ended(out, *status);
  if (*grade) return ended(out, cli::grade(to_grade, out, err));
  if (*logs) return ended(out, cli::read_logs(logs_request, out, err));
  if constexpr (cli::kHasRealDisk) {
    if (*wal) return ended(out, cli::wal(log, out, err));
  }
#endif
  if (*fuzz) return ended(out, cli::fuzz(to_fuzz, out, err));
  if (*measure_it) {
    const int status = ended(out, cli::measure_experiment(to_measure, out, err));
    err.flush();
    // Abandoned runs may still use static objects, which a normal exit would destroy.
    if (output::Interruption::has_come()) std::_Exit(status);
    return status;
  }
  if (*explore) return ended(out, cli::explore(to_explore, out, err));
  if (*bugs) return ended(out, cli::bugs(bugs_request, out, err));
  if (*check_lessons) return ended(out, cli::check_lessons(lessons, out, err));
  if (*check_exercises) return ended(out, cli::check_exercises(exercises, students, out, err));
  if (*share) return ended(out, cli::share(shared, title, out, err, shared_settings, counts_first));
  if (*ask) return ended(out, cli::ask(to_ask, out, err));
  if (*search) return ended(out, cli::search_words(to_search, out, err));
  if (*whatif) return ended(out, cli::what_if(changed, out, err));
  if (*compare) return ended(out, cli::compare(to_compare, out, err));
  if (*open) return ended(out, cli::open(link, out, err));
  if (*export_it) return ended(out, cli::export_scenario(request, out, err));
  return ended(out, cli::run(options, out, err));
}
