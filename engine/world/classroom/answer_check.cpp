#include "classroom/answer_check.h"

#include <algorithm>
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

// What the servers that a claim names are like, or all if it names none.
std::string states_for(const lab::Predicate& claim, const sim::World& world) {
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
    if (claim.text().find(base::text('S', i, '.')) != std::string::npos) named += state;
  }
  return named.empty() ? all : named;
}

raft::Index end_of_longest_log(const sim::World& world) {
  raft::Index last;
  for (std::size_t i = 1; i <= world.members().size(); ++i) {
    const member::Member& member = world.member(raft::NodeId(i));
    last = std::max(last, member.running() ? member.status().last_index : member.storage().last_index());
  }
  return last;
}

std::string first_failure(const lab::Played& played) {
  for (const lab::Verdict& verdict : played.verdicts) {
    if (!verdict.met) return base::text("expected that ", verdict.expectation, ", but ", verdict.why);
  }
  return played.violations.empty() ? "`raftarium run` tells why" : R"(it has a violation, but no "harm")";
}

void check_answer_variant(const lab::Answer& answer, std::size_t number,
                          std::vector<std::string>& problems) {
  const lab::AnswerVariant& variant = answer.run->variants[number];
  const auto report = [&](const auto&... words) {
    problems.push_back(base::text(name_in_errors(answer, number), ": ", words...));
  };
  const auto run = run_of(answer, number);
  if (!run) return report(run.error().message);
  lab::Timeline timeline(run->scenario);
  raft::Index longest;
  for (std::size_t i = 0; i < variant.steps.size(); ++i) {
    const lab::AnswerStep& step = variant.steps[i];
    seek_step_end(timeline, run->ends[i]);
    if (!step.holds->holds(timeline.world()))
      report("at step ", i + 1, ", this is false: ", step.holds->text(),
             states_for(*step.holds, timeline.world()));
    longest = std::max(longest, end_of_longest_log(timeline.world()));
    for (const lab::StepPoint& point : step.points) {
      if (point.first > longest)
        report("step ", i + 1, " points at entry ", point.first.value(), ", but no log goes beyond ",
               longest.value());
      const auto is_it = [&](const auto& flight) {
        return flight.second.message.from == point.server && flight.second.message.to == point.to;
      };
      if (point.to != raft::kNone &&
          std::none_of(timeline.world().flights().begin(), timeline.world().flights().end(), is_it))
        report("step ", i + 1, " points at a message that is not on its way");
    }
  }
  // A comparison with a server that does not exist is false, so under "not" it would pass.
  for (std::size_t i = 0; i < variant.steps.size(); ++i) {
    const auto claim =
        lab::Predicate::parse(variant.steps[i].holds->text(), timeline.world().members().size());
    if (!claim) report("step ", i + 1, ", check: ", claim.error().message);
  }
  const lab::AnswerRunSpec& spec = *answer.run;
  if (number == spec.usual && !spec.is_round()) {
    if (variant.harms) return;
    if (const lab::Played played = lab::play(run->scenario, {}); !played.ok)
      report("its scenario fails: ", first_failure(played));
    return;
  }
  if (!variant.harms && !timeline.world().violations().empty())
    report(R"(it has a violation, but no "harm")");
  const auto needs_difference = [&](const lab::Scenario& other, sim::TimeUs from_us) {
    const auto is_common = [&](const lab::AnswerStep& step) {
      return also_happens(other, step, from_us, timeline.now_us());
    };
    if (!is_common(variant.steps.back())) return;
    if (!spec.has_slider)
      return report("this also holds with the rule: ", variant.steps.back().holds->text());
    // A slider may lead to the same end by another way.
    if (std::all_of(variant.steps.begin() + static_cast<std::ptrdiff_t>(variant.shared),
                    variant.steps.end(), is_common))
      report("all its checks also hold with the slider at ", spec.variants[spec.usual].name);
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
  const std::string name = name_in_errors(answer);
  if (!answer.rule.empty() && !lab::rule_named(answer.rule))
    problems.push_back(name + ": " + unknown_rule(answer.rule).message);
  else if (!answer.code.empty() && !lab::code_about(answer.code, lab::default_cluster()))
    problems.push_back(name + ": the Code tab has no such subject: " + answer.code);
  for (std::size_t i = 0; answer.run && i < answer.run->variants.size(); ++i)
    check_answer_variant(answer, i, problems);
  return problems;
}

}  // namespace raftarium::classroom
