#include "classroom/answer_check.h"

#include <memory>

#include "base/text.h"
#include "classroom/answer_moves.h"
#include "classroom/answer_run.h"
#include "lab/code/code_page.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {
namespace {

// Whether all that the step claims also holds at some time in this run, from `from_us` to `until_us`.
bool also_happens(const lab::Scenario& other, const lab::AnswerStep& step, sim::TimeUs from_us,
                  sim::TimeUs until_us) {
  lab::Run run(std::make_shared<const lab::Scenario>(other));
  run.stop_telling();
  run.run_until(from_us, {});
  while (!step.holds->holds(run.world()) || (step.until && !step.until->holds(run.world()))) {
    if (run.world().steps() >= lab::kMaxAnswerWorldSteps || !run.has_due(until_us, {})) return false;
    run.step();
  }
  return true;
}

void check_answer_variant(const lab::Answer& answer, std::size_t number,
                          std::vector<std::string>& problems) {
  const lab::AnswerVariant& variant = answer.run->variants[number];
  const auto report = [&](const auto&... words) {
    problems.push_back(base::text(variant.name, ": ", words...));
  };
  const auto run = run_of(answer, number);
  if (!run) return report(run.error().message);
  lab::Timeline timeline(run->scenario);
  for (std::size_t i = 0; i < variant.steps.size(); ++i) {
    const lab::AnswerStep& step = variant.steps[i];
    seek_step_end(timeline, run->ends[i]);
    if (!step.holds->holds(timeline.world()))
      report("at step ", i + 1, ", this is false: ", step.holds->text());
    for (const lab::StepPoint& point : step.points) {
      const auto is_it = [&](const auto& flight) {
        return flight.second.message.from == point.server && flight.second.message.to == point.to;
      };
      if (point.to != raft::kNone &&
          std::none_of(timeline.world().flights().begin(), timeline.world().flights().end(), is_it))
        report("step ", i + 1, " points at a message that is not on its way");
    }
  }
  const lab::AnswerRunSpec& spec = *answer.run;
  if (number == spec.usual && !spec.is_round()) {
    if (variant.harms) return;
    if (!lab::play(run->scenario, {}).ok) report("its scenario fails, as `raftarium run` would tell");
    return;
  }
  if (!variant.harms && !timeline.world().violations().empty())
    report(R"(it has a violation, but no "harm")");
  const auto needs_difference = [&](const lab::Scenario& other, sim::TimeUs from_us) {
    if (also_happens(other, variant.steps.back(), from_us, timeline.now_us()))
      report("this also holds with the rule: ", variant.steps.back().holds->text());
  };
  if (spec.is_round()) {
    const bool must_fail =
        move_after(spec, {number, variant.steps.size() - 1}).kind == NextMove::Kind::Choose;
    if (variant.harms != must_fail)
      report(must_fail ? "it must end" : "it must not end", R"( with "harm")");
    // A repair that lies in the scenario, such as more servers, cannot be applied to another run.
    const lab::AnswerVariant* right = spec.right_option();
    if (!must_fail || right->changes.empty() || right->changes == variant.changes) return;
    lab::AnswerVariant repaired = variant;
    repaired.changes = right->changes;
    if (const auto scenario = scenario_of_answer(answer, repaired))
      needs_difference(*scenario, variant.from_us);
  } else if (const auto usual = run_of(answer, spec.usual)) {
    needs_difference(usual->scenario,
                     variant.shared == 0 ? usual->from_us : usual->ends[variant.shared - 1].time_us);
  }
}

}  // namespace

std::vector<std::string> check(const lab::Answer& answer) {
  std::vector<std::string> problems;
  if (!answer.rule.empty() && !lab::rule_named(answer.rule))
    problems.push_back("unknown rule: " + answer.rule);
  if (!answer.code.empty() && !lab::code_about(answer.code, lab::default_cluster()))
    problems.push_back("the Code tab has no such subject: " + answer.code);
  for (std::size_t i = 0; answer.run && i < answer.run->variants.size(); ++i)
    check_answer_variant(answer, i, problems);
  for (std::string& problem : problems) problem.insert(0, answer.id + ": ");
  return problems;
}

}  // namespace raftarium::classroom
