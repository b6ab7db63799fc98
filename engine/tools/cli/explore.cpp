// `raftarium explore`: tries every schedule within budgets, and says exactly what was searched.

#include <array>
#include <ostream>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/strings.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/hunting.h"
#include "cli/stopwatch.h"
#include "hunt/explore/counterexample.h"
#include "json/field_reader.h"
#include "lab/telling/narration_fold.h"

namespace raftarium::cli {

namespace {

using End = hunt::Searched::End;

std::uint64_t states_a_second(const hunt::Searched& searched, std::int64_t ms) {
  return searched.generated * 1000 / static_cast<std::uint64_t>(ms);
}

std::string counts_of(const hunt::Searched& searched, std::int64_t ms) {
  return base::text(grouped(searched.generated), " generated, ", grouped(searched.distinct),
                    " distinct, depth ", searched.depth, ", ", grouped(states_a_second(searched, ms)),
                    " states a second");
}

// The search cannot follow a member whose disk fails, so it says nothing about the schedules in which one does.
bool has_gaps(const hunt::Explored& explored) {
  return explored.searched.end == End::Finished && explored.failed_steps > 0;
}

std::string exploration_json(const ExploreRequest& request, const hunt::Explored& explored, std::int64_t ms,
                             const std::string& file) {
  constexpr std::array kEnds{"finished", "found", "out_of_memory", "stopped"};
  const hunt::Searched& searched = explored.searched;
  json::Json all{
      {"end", has_gaps(explored) ? "incomplete" : kEnds.at(static_cast<std::size_t>(searched.end))},
      {"generated", searched.generated},
      {"distinct", searched.distinct},
      {"depth", searched.depth},
      {"states_per_second", states_a_second(searched, ms)},
      {"bytes", searched.bytes},
      {"member_states", explored.member_states},
      {"member_steps", explored.member_steps},
      {"failed_steps", explored.failed_steps}};
  for (const hunt::BudgetName& budget : hunt::kBudgetNames)
    all["budgets"][budget.name] = request.budgets.*budget.amount;
  if (searched.end == End::Found)
    all["found"] = {{"moves", searched.moves.size()},
                    {"reason", explored.unplayed},
                    {"confirmed", explored.failure.has_value()}};
  if (explored.failure) {
    all["found"].update(
        {{"reason", describe(explored.failure->reason)}, {"why", explored.failure->why}, {"file", file}});
  }
  return base::printable_json(json::dumped(all));
}

std::string verdict_of(const ExploreRequest& request, const hunt::Explored& explored) {
  const hunt::Searched& searched = explored.searched;
  const char* wanted = request.target.goal.empty() ? "breaks a rule" : "meets the goal";
  if (has_gaps(explored)) {
    return base::text("NOT FINISHED: it cannot go on after a member's disk or start fails, as in ",
                      base::counted(explored.failed_steps, "step"),
                      " here. No other schedule within these budgets ", wanted,
                      ". To cover the failure, choose a --from after it, or use fuzz.");
  }
  if (searched.end == End::Finished)
    return base::text("Finished: no schedule within these budgets ", wanted, ".");
  if (searched.end != End::Found) {
    return base::text(
        "NOT FINISHED: ",
        searched.end == End::Stopped ? "it was stopped"
                                     : base::text("it needs more than ", request.memory_mb, " MB"),
        ". No schedule of fewer than ", searched.depth - 1, " moves ", wanted, "; longer ones may.");
  }
  if (explored.failure) {
    return base::text("FOUND ", describe(explored.failure->reason), " after ",
                      base::counted(searched.moves.size(), "move"), ": ", explored.failure->why, ".");
  }
  return base::text(
      "NOT CONFIRMED: the search reached ", explored.unplayed, " after ",
      base::counted(searched.moves.size(), "move"),
      ", but the simulator did not. The scenario's own clients or random faults may interfere: choose a "
      "moment at which they are idle.");
}

void tell_counterexample(const hunt::Explored& explored, const std::string& file, std::ostream& out) {
  out << '\n';
  for (const lab::StoryLine& line : hunt::story_of(explored)) {
    out << "  " << lab::printed(line) << '\n';
  }
  out << "\nAll actions, and the chain of causes:  raftarium run " << base::shell_path(file) << '\n';
  out << "Watch it:  raftarium desktop " << base::shell_path(file) << "  (or drop the file on the page)\n";
}

}  // namespace

int explore(const ExploreRequest& request, std::ostream& out, std::ostream& err) {
  const auto refuse = [&](const std::string& why) {
    err << why << '\n';
    return 2;
  };
  const auto scenario = with_settings_of_options(open_scenario(request.file, err), request.settings, err);
  if (!scenario) return refuse(scenario.error().message);
  auto target = read_target(request.target, &*scenario);
  if (!target) return refuse("explore: " + target.error().message);
  const std::string file = request.out.empty() ? scenario->name + "_found.json" : request.out;
  if (is_same_file(request.file, file))
    return refuse("explore: --out: expected another file than the scenario, got " + base::printable(file));

  const hunt::Exploration exploration{std::move(*target),
                                      request.budgets,
                                      {jobs_of(request.options), request.memory_mb << 20U},
                                      false,
                                      request.keeps_cuts};
  const Interruption interruption;
  const Stopwatch watch(request.target.limit_seconds);
  ProgressLine progress(err);
  const auto explored = hunt::explore(*scenario, exploration, [&](const hunt::Searched& so_far) {
    if (progress.is_due()) progress.show(counts_of(so_far, watch.elapsed_ms()));
    return !watch.is_over();
  });
  progress.clear();
  if (!explored) return refuse("explore: " + explored.error().message);
  const std::int64_t ms = watch.elapsed_ms();

  const base::Status saved = explored->scenario
                                 ? save_scenario(*explored->scenario, file, !request.out.empty(), err)
                                 : base::Status();
  if (!saved) return refuse(verdict_of(request, *explored) + "\nexplore: " + saved.error().message);
  if (request.options.json) {
    out << exploration_json(request, *explored, ms, file) << '\n';
  } else {
    out << "Explored " << scenario->name << " from " << base::seconds(exploration.target.from_us) << ": "
        << base::counted(scenario->cluster.members, "member") << ", "
        << (scenario->cluster.ordered_links ? "ordered" : "unordered") << " links"
        << (request.keeps_cuts ? ", cuts kept; " : "; ") << describe(request.budgets) << "\n  "
        << counts_of(explored->searched, ms) << "\n  " << grouped(explored->member_states)
        << " states of single members, " << grouped(explored->searched.bytes >> 20U) << " MB, "
        << base::seconds(ms * 1000) << '\n'
        << verdict_of(request, *explored) << '\n';
    if (explored->scenario) tell_counterexample(*explored, file, out);
  }
  if (explored->scenario) return 1;
  return explored->searched.end == End::Finished && !has_gaps(*explored) ? 0 : 3;
}

}  // namespace raftarium::cli
