#include "classroom/exercises/repair.h"

#include <memory>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "base/writing_systems.h"

namespace raftarium::classroom {

namespace {

constexpr std::size_t kMaxExpression = 300;  // bytes; a submission must be able to hold it

base::Result<lab::Formula> formula_of(const Exercise& exercise, std::string_view typed) {
  if (base::trimmed(typed).empty()) return base::Error{"Type an expression."};
  if (base::character_count(typed) > kMaxExpression)
    return base::Error{base::text("The expression is too long: at most ", kMaxExpression, " characters.")};
  std::vector<lab::PredicateMistake> mistakes;
  auto formula = lab::read_formula(rule_to_repair(exercise), typed, mistakes);
  if (formula) return std::move(*formula);
  return base::Error{base::text("Column ", mistakes.front().offset + 1, ": ", mistakes.front().what)};
}

}  // namespace

const lab::ChangeableRule& rule_to_repair(const Exercise& exercise) {
  const lab::ChangeableRule* rule = lab::changeable_rule_named(exercise.repair);
  CHECK(rule != nullptr, exercise.name, " has no rule to repair");
  return *rule;
}

std::string syntax_error(const Exercise& exercise, std::string_view typed) {
  const auto formula = formula_of(exercise, typed);
  return formula ? "" : formula.error().message;
}

Judgement judge_repair(const Exercise& exercise, std::string_view typed) {
  Judgement judgement;
  const auto formula = formula_of(exercise, typed);
  if (!formula) {
    judgement.says = formula.error().message;
  } else if (const auto ruling = lab::disagreement(rule_to_repair(exercise), *formula)) {
    judgement.says = base::text("Not yet. Suppose ", lab::describe_values(*ruling, *formula),
                                ". With your rule, ", lab::describe(*ruling, {}), ".");
  } else {
    judgement.solved = true;
    judgement.says = exercise.because.empty() ? "Right." : exercise.because;
  }
  return judgement;
}

std::string nothing_to_repair(const Exercise& exercise) {
  const lab::ChangeableRule& rule = rule_to_repair(exercise);
  if (judge_repair(exercise, lab::expression_in_force(rule, exercise.scenario.cluster)).solved)
    return "the rule to repair is equivalent to the paper's";
  const auto digest_of = [](const lab::Scenario& scenario) {
    lab::Run run(std::make_shared<const lab::Scenario>(scenario));
    run.run_until(scenario.end_us(), {});
    return run.world().digest();
  };
  lab::Scenario repaired = exercise.scenario;
  if (const auto restored = lab::change_rule(rule, "paper", repaired.cluster); !restored)
    return restored.error().message;
  return digest_of(repaired) == digest_of(exercise.scenario)
             ? "the run is the same with the paper's rule, so nothing shows what to repair"
             : "";
}

}  // namespace raftarium::classroom
