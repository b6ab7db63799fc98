// `raftarium bugs`: lists the bug switches, and measures how they are found.

#include <ostream>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/text.h"
#include "cli/hunting.h"
#include "cli/stopwatch.h"
#include "hunt/bugs/bug_hunt.h"
#include "json/field_reader.h"

namespace raftarium::cli {

namespace {

std::string column(std::string text, std::size_t width) {
  text.resize(std::max(text.size() + 1, width), ' ');
  return text;
}

std::string tenths(std::int64_t ms) { return base::text(ms / 1000, ".", ms % 1000 / 100, " s"); }

void list_bugs(const std::vector<raft::Bug>& all, bool as_json, std::ostream& out) {
  if (!as_json) out << column("switch", 24) << column("breaks", 22) << "mistake\n";
  for (const raft::Bug bug : all) {
    const lab::Scenario scenario = hunt::directed_scenario(bug);
    const std::string rule = hunt::find_by_direction(bug).rule;
    if (as_json) {
      out << json::dumped({{"switch", raft::describe(bug)}, {"rule", rule}, {"mistake", scenario.title}})
          << '\n';
    } else {
      out << column(raft::describe(bug), 24) << column(rule, 22) << scenario.title << '\n';
    }
  }
  if (!as_json) out << "\nTo read the story of one:  raftarium bugs SWITCH | raftarium run -\n";
}

struct Hunted {
  hunt::ByDirection direction;
  hunt::BySeeds seeds{};
  std::int64_t seeds_ms = 0;
  hunt::ByExploration exploration{};
  std::int64_t exploration_ms = 0;
};

Hunted hunt_bug(raft::Bug bug, const BugsRequest& request, ProgressLine& progress) {
  const std::size_t jobs = jobs_of(request.options);
  Hunted hunted{hunt::find_by_direction(bug)};
  if (request.seconds > 0) {
    const Stopwatch watch(request.seconds);
    hunted.seeds = hunt::find_by_seeds(bug, jobs, [&](std::uint64_t random_runs) {
      if (progress.is_due())
        progress.show(base::text(raft::describe(bug), ": ", grouped(random_runs), " runs"));
      return !watch.is_over();
    });
    hunted.seeds_ms = watch.elapsed_ms();
    progress.clear();
  }
  const Stopwatch watch;
  hunted.exploration = hunt::find_by_exploration(bug, {.jobs = jobs});
  hunted.exploration_ms = watch.elapsed_ms();
  return hunted;
}

json::Json hunted_json(raft::Bug bug, const Hunted& hunted) {
  json::Json seeds{{"found", hunted.seeds.failure.has_value()},
                   {"storms", hunted.seeds.random_runs},
                   {"ms", hunted.seeds_ms}};
  if (hunted.seeds.failure) {
    seeds.update({{"profile", hunted.seeds.profile->name},
                  {"seed", hunted.seeds.seed},
                  {"reason", describe(hunted.seeds.failure->reason)}});
  }
  return {{"switch", raft::describe(bug)},
          {"rule", hunted.direction.rule},
          {"direction", {{"found", hunted.direction.is_found()}, {"events", hunted.direction.events}}},
          {"seeds", std::move(seeds)},
          {"exploration",
           {{"found", hunted.exploration.is_found},
            {"members", hunted.exploration.members},
            {"from_ms", hunt::search_for(bug).from_ms},
            {"budgets", describe(hunt::search_for(bug).budgets)},
            {"shows", hunted.exploration.shown},
            {"states", hunted.exploration.states},
            {"ms", hunted.exploration_ms}}}};
}

std::string hunted_line(raft::Bug bug, const Hunted& hunted) {
  const hunt::BySeeds& seeds = hunted.seeds;
  std::string by_seeds =
      seeds.random_runs == 0 ? "not tried" : "NO, " + grouped(seeds.random_runs) + " runs";
  if (seeds.failure)
    by_seeds = base::text(seeds.profile->name, " ", seeds.seed, ", ", tenths(hunted.seeds_ms));
  const std::string states =
      grouped(hunted.exploration.states) + " states, " + tenths(hunted.exploration_ms);
  return column(raft::describe(bug), 24) + column(hunted.direction.rule, 22) +
         column(hunted.direction.is_found() ? grouped(hunted.direction.events) + " events" : "NO", 14) +
         column(by_seeds, 24) + (hunted.exploration.is_found ? "" : "NO, ") + states;
}

int check_bugs(const std::vector<raft::Bug>& all, const BugsRequest& request, std::ostream& out,
               std::ostream& err) {
  const bool as_json = request.options.json;
  if (!as_json) {
    out << column("switch", 24) << column("violation", 22) << column("by scenario", 14)
        << column("by seeds", 24) << "by exploration\n";
  }
  ProgressLine progress(err);
  std::size_t directed = 0;
  std::size_t seeded = 0;
  std::size_t explored = 0;
  for (const raft::Bug bug : all) {
    const Hunted hunted = hunt_bug(bug, request, progress);
    out << (as_json ? json::dumped(hunted_json(bug, hunted)) : hunted_line(bug, hunted)) << '\n'
        << std::flush;
    directed += hunted.direction.is_found() ? 1 : 0;
    seeded += hunted.seeds.failure ? 1 : 0;
    explored += hunted.exploration.is_found ? 1 : 0;
  }
  if (!as_json) {
    out << "Found, of " << all.size() << ": " << directed << " by scenario, "
        << (request.seconds > 0 ? base::text(seeded, " by seeds, ") : "") << explored
        << " by exploration.\n";
  }
  const bool enough_by_seeds = request.seconds == 0 || 5 * seeded >= 4 * all.size();
  return directed == all.size() && explored == all.size() && enough_by_seeds ? 0 : 1;
}

}  // namespace

int bugs(const BugsRequest& request, std::ostream& out, std::ostream& err) {
  std::vector<raft::Bug> chosen;
  for (const std::string& name : request.names) {
    const auto bug = read_bug(name);
    if (!bug) {
      err << "bugs: " << bug.error().message << '\n';
      return 2;
    }
    chosen.push_back(*bug);
  }
  if (chosen.size() == 1 && !request.check) {
    out << lab::to_json(hunt::directed_scenario(chosen.front()), true);
    return 0;
  }
  for (std::size_t i = 0; i < raft::kBugCount && request.names.empty(); ++i)
    chosen.push_back(static_cast<raft::Bug>(i));
  if (request.check) return check_bugs(chosen, request, out, err);
  list_bugs(chosen, request.options.json, out);
  return 0;
}

}  // namespace raftarium::cli
