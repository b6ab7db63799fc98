#pragma once
// Turns the runs of an answer into ordinary scenarios, which the screen and the figures play like any other.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/answers/chapter.h"
#include "classroom/catalog/event_budget.h"
#include "lab/timeline/resumable.h"
#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

// Where a step of an answer or a lesson ends.
struct StepEnd {
  sim::TimeUs time_us = 0;
  std::optional<std::uint64_t> event{};  // nullopt: after all events of that time
  lab::SheetRules rules{};               // that act in a round's step
};
// It has little to do once the timeline is at the microsecond before that end.
void seek_step_end(lab::Timeline& timeline, const StepEnd& end);
// Takes the steps of a Run or a Timeline that are due by `time_us`. Returns false if it gives up, because `events` has
// counted lab::kMaxAnswerWorldSteps. `run`: the one that `stepped` is or has.
template <class Stepped>
lab::Resumable<bool> skip_in_parts(Stepped& stepped, const lab::Run& run, const lab::Journal& journal,
                                   sim::TimeUs time_us, lab::EventCounter& events) {
  while (events.total() < lab::kMaxAnswerWorldSteps && run.has_due(time_us, journal)) {
    stepped.step();
    co_yield events.count(run.world());
  }
  co_return events.total() < lab::kMaxAnswerWorldSteps;
}

struct AnswerRun {
  lab::Scenario scenario;  // its named moments are the steps
  sim::TimeUs from_us = 0;
  std::vector<StepEnd> ends{};
  std::uint64_t events = 0;  // that were simulated to find the ends
  std::shared_ptr<const lab::Timeline>
      played{};  // on which they were found. Reset it if `scenario` changes.

  // A timeline that has not reached this time. It begins with as much of `played` as it can.
  lab::Timeline before(sim::TimeUs time_us) const;
  lab::Timeline at_step(std::size_t step) const;  // counted from 0
};
base::Error unknown_rule(const std::string& name);
// "figure-8, switch off". An answer without an id of its own is named by its question.
std::string name_in_errors(const lab::Answer& answer, std::optional<std::size_t> variant = {});
// "S1 has role leader, term 1, ...; S2 is not running": the servers that a condition names, or all if it names none.
std::string server_states(std::string_view condition, const sim::World& world);

// As the chapter gives it, without the variant's settings and actions. REQUIRES for these two: answer.run is set.
base::Result<lab::Scenario> given_scenario(const lab::Answer& answer, const lab::AnswerVariant& variant);
// The error says that the scenario or a setting is unknown.
base::Result<lab::Scenario> scenario_of_answer(const lab::Answer& answer,
                                               const lab::AnswerVariant& variant);
// The error says that the scenario or a setting is unknown, or that a step never ends or names what does not exist.
// REQUIRES: answer.run has this variant.
base::Result<AnswerRun> run_of(const lab::Answer& answer, std::size_t variant);
lab::Resumable<base::Result<AnswerRun>> run_in_parts(const lab::Answer& answer,
                                                     const lab::AnswerVariant& variant);

}  // namespace raftarium::classroom
