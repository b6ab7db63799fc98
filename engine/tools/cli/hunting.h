#pragma once
// Helpers that `fuzz`, `explore` and `bugs` share.

#include <cstdint>
#include <iosfwd>
#include <string>
#include <utility>

#include "base/encoding.h"
#include "base/result.h"
#include "cli/hunts.h"
#include "hunt/common/failure.h"

namespace raftarium::cli {

using base::grouped;

std::size_t jobs_of(const HuntOptions& options);
// Where an incomplete result goes: "a.partial.csv" for "a.csv". Pipes and devices keep their names.
std::string partial_name(const std::string& file);
// `file`, or its partial name if it exists and Ctrl+C has cut shrinking short, because the old file may be shorter.
std::string name_for_finding(const std::string& file);
// "7" or "1..1000": the first and the last seed.
base::Result<std::pair<std::uint64_t, std::uint64_t>> read_seed_range(const std::string& text);
// An unknown name's error lists the known ones.
base::Result<raft::Bug> read_bug(const std::string& name);
// `scenario` may be null if clusters are random.
base::Result<hunt::Target> read_target(const TargetOptions& options, const lab::Scenario* scenario);

// Makes the file's folder if it is missing. Unless the user has named the file, backs up another one of that name.
base::Status save_scenario(const lab::Scenario& scenario, const std::string& file, bool is_named,
                           std::ostream& err);
// Prints the story of a saved scenario if it is short enough to read, and how to watch it.
void narrate_saved(const lab::Scenario& scenario, const std::string& file, std::ostream& out,
                   std::ostream& err);

}  // namespace raftarium::cli
