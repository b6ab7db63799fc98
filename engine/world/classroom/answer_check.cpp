#include "classroom/answer_check.h"

#include <memory>

#include "base/text.h"
#include "classroom/answer_run.h"
#include "lab/code/code_page.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {
namespace {

// Whether all that the step claims also holds at some time in this run, up to `until_us`.
bool also_happens(const AnswerRun& other, std::size_t after_steps, const lab::AnswerStep& step,
                  sim::TimeUs until_us) {
  lab::Run run(std::make_shared<const lab::Scenario>(other.scenario));
  run.stop_telling();
  run.run_until(after_steps == 0 ? other.from_us : other.ends[after_steps - 1].time_us, {});
  while (!step.holds->holds(run.world()) || (step.until && !step.until->holds(run.world()))) {
    if (!run.has_due(until_us, {})) return false;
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
  for (const lab::AnswerStep& step : variant.steps) {
    if (!step.rule.empty() && !lab::rule_named(step.rule)) return report("unknown rule: ", step.rule);
  }
  const auto run = run_of(answer, number);
  if (!run) return report(run.error().message);
  lab::Timeline timeline(run->scenario);
  for (std::size_t i = 0; i < variant.steps.size(); ++i) {
    const lab::AnswerStep& step = variant.steps[i];
    seek_step_end(timeline, run->ends[i]);
    if (!step.holds->holds(timeline.world()))
      report("at step ", i + 1, ", this is false: ", step.holds->text());
    for (const lab::StepPoint& point : step.points) {
      if (point.server.value() > timeline.world().members().size())
        report("step ", i + 1, " points at a server that does not exist");
      const auto is_it = [&](const auto& flight) {
        return flight.second.message.from == point.server && flight.second.message.to == point.to;
      };
      if (point.to != raft::kNone &&
          std::none_of(timeline.world().flights().begin(), timeline.world().flights().end(), is_it))
        report("step ", i + 1, " points at a message that is not on its way");
    }
  }
  if (number == answer.run->usual) {
    if (!lab::play(run->scenario, {}).ok) report("its scenario fails, as `raftarium run` would tell");
    return;
  }
  if (!variant.harms && !timeline.world().violations().empty())
    report(R"(it has a violation, but no "harm")");
  const auto usual = run_of(answer, answer.run->usual);
  if (usual && also_happens(*usual, variant.shared, variant.steps.back(), timeline.now_us()))
    report("this also holds with the rule: ", variant.steps.back().holds->text());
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
