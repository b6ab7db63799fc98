#include "classroom/answers/answer_run.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "classroom/catalog/event_budget.h"
#include "classroom/catalog/library.h"
#include "classroom/tasks/interpreter.h"
#include "embedded/scenarios.h"
#include "json/did_you_mean.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {
namespace {

// Of several lines that change the same setting, the last one counts.
std::string without_replaced_lines(std::string_view lines) {
  std::string kept;
  while (!lines.empty()) {
    const std::string_view line = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(line.size());
    if (!lines.contains(base::text('\n', line.substr(0, line.find('=')), '=')))
      kept += base::text(line, '\n');
    lines.remove_prefix(std::min<std::size_t>(1, lines.size()));
  }
  return kept;
}

base::Result<lab::Scenario> opened_scenario(const std::string& name) {
  if (auto scenario = built_in_scenario(name)) return scenario;
  std::vector<std::string> names;
  for (const embedded::File& file : embedded::scenarios::files()) names.push_back(stem(file.name));
  return base::Error{
      base::text("open: expected a built-in scenario, got \"", name, '"', json::did_you_mean(name, names))};
}

// `world`: where the run has ended.
base::Error endless_step(const lab::AnswerStep& step, std::size_t number, const sim::World& world,
                         sim::TimeUs until_us, const lab::EventCounter& events) {
  const std::string limit = events.total() < lab::kMaxAnswerWorldSteps
                                ? base::text("the run's ", until_us / 1000, " ms")
                                : base::text(lab::kMaxAnswerWorldSteps,
                                             " events, of which large values and batches count as many");
  std::string condition = step.until.holds ? step.until.holds->text() : "";
  if (step.until.server != raft::kNone) {
    const char* outcome = step.until.taken.value_or(false) ? " decides for" : " decides against";
    condition = base::text('S', step.until.server.value(), step.until.taken ? outcome : " applies",
                           " the rule ", step.until.rule, step.until.holds ? " while " : "", condition);
  }
  const std::string decider =
      step.until.server == raft::kNone ? "" : base::text(" S", step.until.server.value(), '.');
  return {base::text("step ", number, " never ends within ", limit, ". Line ", step.line, " waits until ",
                     condition, ". At the end, ", server_states(condition + decider, world))};
}

}  // namespace

base::Error unknown_rule(const std::string& name) {
  std::vector<std::string> names;
  names.reserve(raft::kRuleCount);
  for (std::size_t i = 0; i < raft::kRuleCount; ++i)
    names.emplace_back(lab::rule_text(static_cast<raft::Rule>(i)).name);
  return {base::text("unknown rule: ", name, json::did_you_mean(name, names),
                     "; the manual has the names under \"All rules\"")};
}

std::string name_in_errors(const lab::Answer& answer, std::optional<std::size_t> variant) {
  const bool has_own_id = answer.id.find_first_not_of("0123456789") != std::string::npos;
  std::string name = has_own_id ? answer.id : '"' + answer.question + '"';
  if (!variant || *variant == answer.run->usual) return name;
  const char* control = answer.run->has_slider ? "slider at " : answer.run->has_choice ? "" : "switch ";
  return base::text(name, ", ", control, answer.run->variants.at(*variant).name);
}

std::string server_states(std::string_view condition, const sim::World& world) {
  std::string named;
  std::string all;
  for (std::size_t i = 1; i <= world.members().size(); ++i) {
    const member::Member& member = world.member(raft::NodeId(i));
    std::string state = base::text("; S", i, " is not running");
    if (member.running()) {
      const auto& status = member.status();
      state = base::text(
          "; S", i, " has role ", lab::word_of(status.soft_state.role), ", term ",
          status.hard_state.term.value(), ", last ", status.last_index.value(), ", commit ",
          status.hard_state.commit.value(), ", vote ",
          status.hard_state.vote == raft::kNone ? "none" : base::text('S', status.hard_state.vote.value()));
    }
    all += state;
    if (condition.contains(base::text('S', i, '.'))) named += state;
  }
  return (named.empty() ? all : named).substr(2);
}

void seek_step_end(lab::Timeline& timeline, const StepEnd& end) {
  // By time first, because seek_event() gives up after a long silence.
  timeline.seek_time(end.event ? std::max<sim::TimeUs>(0, end.time_us - 1) : end.time_us);
  if (end.event) timeline.seek_event(*end.event);
}

lab::Timeline AnswerRun::before(sim::TimeUs time_us) const {
  return played != nullptr ? played->rewound(time_us) : lab::Timeline(scenario);
}

lab::Timeline AnswerRun::at_step(std::size_t step) const {
  lab::Timeline timeline(scenario);
  seek_step_end(timeline, ends.at(step));
  return timeline;
}

base::Result<lab::Scenario> given_scenario(const lab::Answer& answer, const lab::AnswerVariant& variant) {
  const std::optional<lab::Scenario>& own = variant.scenario ? variant.scenario : answer.run->scenario;
  return own ? base::Result<lab::Scenario>(*own) : opened_scenario(answer.run->opens);
}

base::Result<lab::Scenario> scenario_of_answer(const lab::Answer& answer,
                                               const lab::AnswerVariant& variant) {
  const lab::AnswerRunSpec& spec = *answer.run;
  auto scenario = given_scenario(answer, variant);
  if (!scenario) return scenario;
  scenario->name = answer.id;
  scenario->moments.clear();
  // A link opens after all events of its time, so that is where a reader would act.
  for (const sim::Command& command : variant.acts)
    scenario->actions.push_back({command, variant.from_us + 1});
  const bool has_changes = !spec.settings.empty() || !variant.changes.empty();
  if (!variant.acts.empty() || has_changes) scenario->expectations.clear();
  if (!has_changes) return scenario;
  scenario->description.clear();
  const auto changes = lab::parse_setting_changes(
      without_replaced_lines(spec.settings + '\n' + variant.changes), scenario->cluster);
  return changes ? lab::with_settings(*scenario, *changes) : changes.error();
}

base::Result<AnswerRun> run_of(const lab::Answer& answer, std::size_t variant) {
  return run_in_parts(answer, answer.run->variants.at(variant)).finish();
}

lab::Resumable<base::Result<AnswerRun>> run_in_parts(const lab::Answer& answer,
                                                     const lab::AnswerVariant& variant) {
  auto scenario = scenario_of_answer(answer, variant);
  if (!scenario) co_return scenario.error();
  AnswerRun shown{std::move(*scenario), variant.from_us};
  lab::Timeline timeline(shown.scenario);
  const sim::World& world = timeline.world();
  lab::EventCounter events(world);
  const bool has_begun =
      co_await skip_in_parts(timeline, timeline.run(), timeline.journal(), shown.from_us, events);
  if (has_begun) timeline.run_until(shown.from_us);
  const sim::TimeUs until_us = std::min(shown.scenario.duration_us, lab::kMaxAnswerUs);
  for (const lab::AnswerStep& step : variant.steps) {
    const std::size_t number = shown.ends.size() + 1;
    if (!step.until.rule.empty() && !lab::rule_named(step.until.rule))
      co_return unknown_rule(step.until.rule);
    const RunLimit limit{until_us, lab::kMaxAnswerWorldSteps};
    const StepRun run = co_await run_until(timeline, step.until, {}, limit, events);
    if (!run.reached) co_return endless_step(step, number, world, until_us, events);
    for (const lab::StepPoint& point : step.points) {
      if (const std::uint64_t server = std::max(point.server, point.to).value();
          server > world.members().size())
        co_return base::Error{
            base::text("step ", number, " points at a server that does not exist: S", server)};
    }
    StepEnd& end = shown.ends.emplace_back(StepEnd{world.now_us(), std::nullopt, run.rules});
    if (!world.events().empty()) end.event = world.moments();
    if (!end.event) timeline.run_until(end.time_us);
    shown.scenario.moments.push_back(
        {end.time_us, std::nullopt, base::text("Step ", number), step.says,
         end.event ? std::optional(world.places().current(end.time_us)) : std::nullopt});
  }
  shown.events = events.total();
  timeline.annotate(shown.scenario.title, shown.scenario.description, shown.scenario.moments);
  shown.played = std::make_shared<const lab::Timeline>(std::move(timeline));
  co_return std::move(shown);
}

}  // namespace raftarium::classroom
