#pragma once
// The commands. Each takes its options, writes to the given streams and returns the exit code: 0 success, 1 a check
// failed, 2 the request or its input was wrong.

#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "lab/scenario/given_settings.h"
#include "lab/scenario/scenario.h"

namespace raftarium::cli {

struct RunOptions {
  std::vector<std::string> files;  // scenarios
  bool quiet = false;              // no story, one line per file
  bool json = false;               // one JSON object per file
  std::string data;                // a directory for the members' real disks; allows only one file
  bool resume = false;             // with `data`: continue an earlier run
  lab::GivenSettings settings{};
};

// Plays scenarios and prints the story (time, what, why), the expectations and the digest.
int run(const RunOptions& options, std::ostream& out, std::ostream& err);

struct CompareRequest {
  std::vector<std::string> files;  // A and B, or one scenario for both
  lab::GivenSettings settings{};   // of B
  bool json = false;
};
// Plays both runs, and prints the settings that differ, the outcomes and the first difference. It judges neither run.
int compare(const CompareRequest& request, std::ostream& out, std::ostream& err);

// Prints a link to a scenario, or to own and built-in lessons and exercises, without the page's address. Several of
// them, or one with a title, make a set. Only first answers count in it, unless `counts_first` is false.
int share(const std::vector<std::string>& files, const std::string& title, std::ostream& out,
          std::ostream& err, const lab::GivenSettings& settings = {},
          std::optional<bool> counts_first = std::nullopt);
// Prints the scenario, or the lessons and exercises, in a link. "-" reads the link from standard input.
int open(const std::string& link, std::ostream& out, std::ostream& err);

// Check lessons, and exercises in the variants of `students` students. Print every problem.
int check_lessons(const std::vector<std::string>& files, std::ostream& out, std::ostream& err);
int check_exercises(const std::vector<std::string>& files, std::size_t students, std::ostream& out,
                    std::ostream& err);

struct ExportRequest {
  std::string file;    // a scenario
  std::string format;  // see lab/exports/export.h
  std::string target;  // a file; empty or "-": standard output
  std::int64_t from_us = 0;
  std::int64_t until_us = 0;  // 0: the scenario's end
  bool heartbeats = false;
  lab::GivenSettings settings{};
};
// Plays a scenario and writes what happens, for other programs and for paper.
int export_scenario(const ExportRequest& request, std::ostream& out, std::ostream& err);

#ifndef __EMSCRIPTEN__
struct GradeRequest {
  std::vector<std::string> paths;  // hand-ins: files, folders, zip archives
  std::string roster;              // a table of the students; empty: everybody may hand in
  std::string set;     // the link of the set that counts, or a file with it; empty: everything counts
  std::string column;  // the roster's column for the marks; may be empty
  std::uint32_t hundredths = 0;  // of the mark for solving everything; 0: as the roster says
  std::string exercises;         // a folder with more exercises than the built-in ones
  std::string out;       // a CSV file, or JSON if the name ends in .json; "csv" or "json": standard output
  bool explain = false;  // also print what happens in each recording
  std::string gradescope;     // a folder for autograder.zip
  std::string results;        // a file for the results, in Gradescope's format
  std::string metadata;       // Gradescope's file with the submitting students
  bool lower_grades = false;  // see gradebook::Marking
  bool zero_missing = false;
};
// Replays every recording. Exit code 1: something was refused, or is not a hand-in.
int grade(const GradeRequest& request, std::ostream& out, std::ostream& err);

struct LogsRequest {
  std::vector<std::string> paths;  // files, folders, archives; "-": standard input
  std::string format;              // of all lines; empty: detected for each line
  std::string group;               // the Raft group to report on; empty: the one with most trouble
  std::string report;              // a Markdown file; its diagram is written next to it
  // A file for a scenario that reproduces the incident; one with the remedy is written next to it.
  std::string reproduce;
  bool json = false;
  bool events = false;     // only the events, as NDJSON
  bool follow = false;     // keep reading as the files grow, and print what is new
  bool anonymise = false;  // no names or addresses
  bool exit_code = false;  // end with 1 if the logs show any trouble
};
// Reads the logs of a real cluster. Exit code 1: they show that a rule of Raft was broken.
int read_logs(const LogsRequest& request, std::ostream& out, std::ostream& err);

struct WalRequest {
  enum class Act : std::uint8_t { Dump, Verify, Repair };
  Act act = Act::Dump;
  std::string directory;  // of a member; Verify also takes a cluster's directory
  bool json = false;      // for programs
};
// Prints every record of a member's log, checks the log and the snapshots, or cuts off a torn tail and keeps it in a
// file. Exit code 1: something is damaged or missing, even if the member can still be opened.
int wal(const WalRequest& request, std::ostream& out, std::ostream& err);
#endif

// True if both paths lead to the same file, which must then not be written. "-" is standard input.
bool is_same_file(const std::string& input, const std::string& target);
// Reads the run in a file or a link (classroom/catalog/content_runs.h), and prints its warnings.
base::Result<lab::Scenario> open_scenario(const std::string& given, std::ostream& err);
// Applies --set and --preset, and prints their warnings. An error in `scenario` is passed on.
base::Result<lab::Scenario> with_settings_of_options(base::Result<lab::Scenario> scenario,
                                                     const lab::GivenSettings& settings, std::ostream& err);
// The same for a command that stops at the end of a recording: the changed run ends at that time too.
base::Result<lab::Scenario> replayed_with_options(const base::Result<lab::Scenario>& scenario,
                                                  const lab::GivenSettings& settings, std::ostream& err);

}  // namespace raftarium::cli
