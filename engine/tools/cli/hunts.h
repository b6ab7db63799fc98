#pragma once
// The commands that search for failures. Like those of commands.h, they return the exit code. Progress goes to `err`.

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "hunt/explore/explore.h"
#include "lab/scenario/given_settings.h"

namespace raftarium::cli {

struct HuntOptions {
  std::size_t jobs = 0;  // 0: one for each available core
  bool json = false;
};

struct TargetOptions {
  std::int64_t from_us = 0;
  std::string goal;                // a predicate; empty: look for failures
  std::int64_t limit_seconds = 0;  // 0: no limit
};

struct FuzzRequest {
  HuntOptions options;
  TargetOptions target;
  std::string seeds;    // "7" or "1..1000"
  std::string profile;  // empty: the default
  std::string shard;    // "2/4"
  std::string scenario;
  std::vector<std::string> bugs;
  int version = sim::kNewestVersion;
  std::string out;  // a folder
  std::int64_t shorten_seconds = 60;
  std::vector<std::string> merge;  // files
  lab::GivenSettings settings{};
};
// Exit code 1: a random run failed or met the goal, or shards are missing; 3: it was interrupted before either.
int fuzz(const FuzzRequest& request, std::ostream& out, std::ostream& err);

struct ExploreRequest {
  HuntOptions options;
  TargetOptions target;
  std::string file;
  hunt::Budgets budgets;
  std::uint64_t memory_mb = 2048;
  std::string out;  // a file
  bool keeps_cuts = false;
  lab::GivenSettings settings{};
};
// Exit code 0: the search has finished without a find; 1: a find; 3: neither is certain.
int explore(const ExploreRequest& request, std::ostream& out, std::ostream& err);

struct BugsRequest {
  HuntOptions options;
  std::vector<std::string> names;  // empty: all
  bool check = false;
  std::int64_t seconds = 60;  // for the seeds of each bug
};
// Exit code 1: a bug was missed by direction or by exploration, or more than one in five by seeds.
int bugs(const BugsRequest& request, std::ostream& out, std::ostream& err);

}  // namespace raftarium::cli
