#include "classroom/answers/answer_check.h"

#include <algorithm>
#include <array>
#include <memory>

#include "base/text.h"
#include "classroom/answers/answer_moves.h"
#include "classroom/answers/answer_run.h"
#include "lab/code/code_page.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rule_verdict.h"
#include "lab/telling/rulebook.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {
namespace {

// Returns false if the budget has run out before `until_us`.
bool play_within(lab::Run& run, sim::TimeUs until_us, EventBudget& budget) {
  for (lab::EventCounter events(run.world()); run.has_due(until_us, {}); run.step()) {
    if (!budget.spend(events.count(run.world()))) return false;
  }
  run.run_until(until_us, {});
  return true;
}

// Whether all that the step claims also holds at some time in this run, from `from_us` to `until_us`.
bool also_happens(const lab::Scenario& other, const lab::AnswerStep& step, sim::TimeUs from_us,
                  sim::TimeUs until_us, EventBudget& budget) {
  lab::Run run(std::make_shared<const lab::Scenario>(other));
  run.stop_telling();
  if (!play_within(run, from_us, budget)) return false;
  lab::EventCounter events(run.world());
  while (!step.holds->holds(run.world()) || (step.until.holds && !step.until.holds->holds(run.world()))) {
    if (events.total() >= lab::kMaxAnswerWorldSteps || !run.has_due(until_us, {}) ||
        !budget.spend(events.count(run.world())))
      return false;
    run.step();
  }
  return true;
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
  return played.violations.empty() ? "`raftarium run` shows why" : R"(it has a violation, but no "harm")";
}

void check_answer_variant(const lab::Answer& answer, std::size_t number, EventBudget& budget,
                          std::vector<std::string>& problems) {
  const lab::AnswerVariant& variant = answer.run->variants[number];
  const auto report = [&](const auto&... words) {
    problems.push_back(base::text(name_in_errors(answer, number), ": ", words...));
  };
  const auto run = run_of(answer, number);
  budget.spend(run ? run->events : lab::kMaxAnswerWorldSteps);
  if (!run) return report(run.error().message);
  std::vector<std::string> of_steps;
  const lab::Timeline timeline = check_steps(variant, *run, of_steps);
  for (const std::string& problem : of_steps) report(problem);
  budget.spend(run->events);
  const lab::AnswerRunSpec& spec = *answer.run;
  if (number == spec.usual && !spec.is_round()) {
    if (variant.harms) return;
    // lab::play() cannot be stopped, so a copy shows first that the scenario's end is within reach.
    lab::Run whole(std::make_shared<const lab::Scenario>(run->scenario));
    whole.stop_telling();
    const std::uint64_t before = budget.spent();
    if (!play_within(whole, run->scenario.end_us(), budget) || !budget.spend(budget.spent() - before))
      return;
    if (const lab::Played played = lab::play(run->scenario, {}); !played.ok)
      report("its scenario fails: ", first_failure(played));
    return;
  }
  if (!variant.harms && !timeline.world().violations().empty())
    report(R"(it has a violation, but no "harm")");
  const auto needs_difference = [&](const lab::Scenario& other, sim::TimeUs from_us) {
    const auto is_common = [&](const lab::AnswerStep& step) {
      return also_happens(other, step, from_us, timeline.now_us(), budget);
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
    if (!must_fail || right->changes.empty()) return;
    if (right->changes == variant.changes) {
      const auto of_right = scenario_of_answer(answer, *right);
      if (number != spec.usual && variant.acts.empty() && of_right &&
          lab::setting_differences(of_right->cluster, run->scenario.cluster).empty())
        report("it is marked wrong, but has the settings of the right option");
      return;
    }
    lab::AnswerVariant repaired = variant;
    repaired.changes = right->changes;
    if (const auto scenario = scenario_of_answer(answer, repaired))
      needs_difference(*scenario, variant.from_us);
  } else if (const auto usual = run_of(answer, spec.usual)) {
    budget.spend(usual->events);
    needs_difference(usual->scenario,
                     variant.shared == 0 ? usual->from_us : usual->ends[variant.shared - 1].time_us);
  }
}

// Whether the setting only arranges a run: its servers, their timing, and the network. The search varies these itself.
bool arranges_run(const lab::SettingInfo& setting) {
  constexpr std::array<std::string_view, 3> kGroups{"Sites", "Network", "Processes"};
  constexpr std::array<std::string_view, 8> kNames{
      "members",         "logs", "seed", "election_timeout", "heartbeat", "tick", "request_timeout",
      "request_deadline"};
  return std::ranges::contains(kGroups, setting.group) || std::ranges::contains(kNames, setting.name) ||
         setting.name.starts_with("sync_");
}

}  // namespace

void check_servers(const std::string& field, const lab::Predicate& predicate, const sim::World& world,
                   std::vector<std::string>& problems) {
  const auto again = lab::Predicate::parse(predicate.text(), world.members().size(), world.config().names);
  if (!again) problems.push_back(field + ": " + again.error().message);
}

lab::Timeline check_steps(const lab::AnswerVariant& variant, const AnswerRun& run,
                          std::vector<std::string>& problems) {
  const auto report = [&](const auto&... words) { problems.push_back(base::text(words...)); };
  lab::Timeline timeline(run.scenario);
  raft::Index longest;
  for (std::size_t i = 0; i < variant.steps.size(); ++i) {
    const lab::AnswerStep& step = variant.steps[i];
    seek_step_end(timeline, run.ends[i]);
    check_servers(base::text("step ", i + 1, ", check"), *step.holds, timeline.world(), problems);
    if (!step.holds->holds(timeline.world()))
      report("at step ", i + 1, ", this is false: ", step.holds->text(), "; ",
             server_states(step.holds->text(), timeline.world()));
    longest = std::max(longest, end_of_longest_log(timeline.world()));
    for (const lab::StepPoint& point : step.points) {
      if (point.first > longest)
        report("step ", i + 1, " points at entry ", point.first.value(), ", but no log goes beyond ",
               longest.value());
      const auto is_it = [&](const auto& flight) {
        return flight.second.message.from == point.server && flight.second.message.to == point.to;
      };
      if (point.to != raft::kNone && std::ranges::none_of(timeline.world().flights(), is_it))
        report("step ", i + 1, " points at a message that is not in flight");
    }
  }
  return timeline;
}

std::string attack_refusal(const lab::Answer& answer) {
  lab::Answer without_set = answer;
  without_set.run->settings.clear();
  const auto played = scenario_of_answer(answer, answer.run->variants.front());
  const auto arranged = scenario_of_answer(without_set, answer.run->variants.front());
  if (!played || !arranged) return {};
  const sim::WorldConfig& cluster = played->cluster;
  // Read back from the request, so that whatever the search does not get counts as left out.
  const auto searched =
      lab::parse_scenario("request", lab::verdict_request(cluster).substr(lab::kVerdictRequest.size()));
  std::string lost;
  for (const lab::SettingDifference& one : lab::setting_differences(cluster, searched.value().cluster)) {
    const std::string& name = one.setting->name;
    if (arranges_run(*one.setting) && one.a == lab::setting_text(arranged->cluster, name, one.server))
      continue;
    lost += (lost.empty() ? "" : ", ") + lab::setting_phrase(cluster, name, one.server);
    if (one.server != raft::kNone) lost += " on " + cluster.names.of(one.server);
  }
  if (lost.empty()) return {};
  return "The search cannot attack this protocol. It plays only the paper's Raft with changed rules, and would leave "
         "out: " +
         lost + '.';
}

std::vector<std::string> check(const lab::Answer& answer, EventBudget& budget) {
  std::vector<std::string> problems;
  const std::string name = name_in_errors(answer);
  if (!answer.rule.empty() && !lab::rule_named(answer.rule))
    problems.push_back(name + ": " + unknown_rule(answer.rule).message);
  else if (!answer.code.empty() && !lab::code_about(answer.code, lab::default_cluster()))
    problems.push_back(name + ": the Code tab has no such subject: " + answer.code);
  for (std::size_t i = 0; answer.run && i < answer.run->variants.size() && !budget.is_spent(); ++i)
    check_answer_variant(answer, i, budget, problems);
  const bool searches = answer.run && answer.run->puzzle && !budget.is_spent();
  if (searches) {
    for (const std::string& problem : check_puzzle(answer, budget))
      problems.push_back(base::text(name, ": turn: ", problem));
  }
  if (budget.is_spent()) {
    problems.push_back(base::text(
        name, ": the check ends here: ", budget.refusal(), "; ",
        searches
            ? R"(allow fewer moves in the challenge, or shorten its "solution" or the scenario's "duration")"
            : R"(shorten the scenario's "duration", or split the chapter)"));
    return problems;
  }
  if (!answer.run || answer.run->attack.empty()) return problems;
  if (const std::string refusal = attack_refusal(answer); !refusal.empty())
    problems.push_back(base::text(name, ": attack: ", refusal));
  return problems;
}

}  // namespace raftarium::classroom
