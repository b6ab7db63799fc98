#pragma once
// The commands that run programs of others. Like those of commands.h, they return the exit code.

#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "check/record/recording.h"
#include "check/run/process.h"
#include "cli/commands.h"
#include "cli/hunts.h"

namespace raftarium::cli {

struct CheckRequest {
  check::Program program;
  std::pair<std::string, std::string>
      lab;  // a course and the folder of a solution, instead of the program's words
  HuntOptions options;
  std::string file;  // a scenario or a recording
  std::optional<std::uint64_t> seed;
  std::string seeds;  // "1..500"
  std::string profile;
  std::string stage;
  bool no_scenarios = false;
  bool no_earlier_stages = false;
  std::size_t servers = 0;       // 0: by the seed
  std::int64_t election_ms = 0;  // 0: the default
  std::string out;               // a folder for the files of a failed run
  std::string record;            // a file for the recording, even if the run passes
  bool story = false;
  std::int64_t shorten_seconds = 60;

  bool has_lab() const { return !lab.first.empty(); }
};
// Exit code 1: the program broke a rule; 3: interrupted.
int check_program(const CheckRequest& request, std::ostream& out, std::ostream& err);

struct ProgramGrading {
  bool is_wanted = false;
  std::vector<std::string> stages;      // empty: all
  std::size_t jobs = 0;                 // 0: one for each available core
  std::vector<std::string> toolchains;  // folders that programs may read, besides the system's
  bool allows_unconfined = false;       // run programs even if the system cannot hide the teacher's files
};
// Builds and runs every submission. Exit code 1: a submission has no program that starts.
int grade_programs(const GradeRequest& request, const ProgramGrading& grading, std::ostream& out,
                   std::ostream& err);

// Exports a recording. Returns nullopt if the file is none.
std::optional<int> export_recording(const ExportRequest& request, std::ostream& out, std::ostream& err);

}  // namespace raftarium::cli
