#pragma once
// Every small edit of every changeable rule: an operator, a constant, an operand, or a dropped or added clause.

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "base/hash.h"
#include "base/prng.h"
#include "base/text.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::hunt::mutants {

using Texts = std::vector<std::string>;

// What may stand in the place of a word or an operator. The parser refuses those of the wrong type.
inline Texts substitutes_for(const std::string& token, const lab::ChangeableRule& rule) {
  for (const Texts& kin : {Texts{"<", "<=", "==", "!=", ">=", ">"}, Texts{"and", "or"}, Texts{"+", "-"},
                           Texts{"/", "*"}, Texts{"min", "max"}, Texts{"not", ""}}) {
    if (std::ranges::contains(kin, token)) return kin;
  }
  Texts all{base::text('(', token, " + 1)"), base::text('(', token, " - 1)"),
            base::text("(not ", token, ')')};
  for (const lab::Variable& variable : rule.variables) all.emplace_back(variable.name);
  return all;
}

inline Texts edits_of(const lab::ChangeableRule& rule) {
  const std::string text = rule.standard;
  Texts all{"true", "false", "0"};
  std::vector<std::size_t> clause_borders{0};
  for (std::size_t at = 0; (at = text.find_first_not_of(" (),", at)) != std::string::npos;) {
    const std::size_t end = std::min(text.find_first_of(" (),", at), text.size());
    const std::string token = text.substr(at, end - at);
    for (const std::string& other : substitutes_for(token, rule))
      all.push_back(std::string(text).replace(at, end - at, other));
    if (token == "and" || token == "or") clause_borders.insert(clause_borders.end(), {at, end});
    at = end;
  }
  clause_borders.push_back(text.size());
  for (std::size_t i = 0; i < clause_borders.size(); i += 2) {
    const std::size_t at = text.find_first_not_of(" (", clause_borders[i]);
    const std::size_t end = text.find_last_not_of(" )", clause_borders[i + 1] - 1) + 1;
    for (const char* dropped : {"true", "false"})
      all.push_back(std::string(text).replace(at, end - at, dropped));
  }
  for (const lab::Variable& variable : rule.variables) {
    const std::string clause =
        base::text(variable.name, variable.kind == lab::Variable::Kind::Number ? " > 4" : "");
    for (const char* joint : {") or ", ") and not "})
      all.push_back(base::text('(', text, joint, '(', clause, ')'));
    if (variable.kind == lab::Variable::Kind::Truth) {
      for (const char* joint : {") or not ", ") and "}) all.push_back(base::text('(', text, joint, clause));
    }
    for (const char* limit : {"min(", "max("})
      all.push_back(base::text(limit, text, ", ", variable.name, ')'));
  }
  return all;
}

// Equal for two spellings of one formula.
inline std::uint64_t behaviour_of(const lab::Formula& formula, const lab::ChangeableRule& rule) {
  base::Prng prng(1);
  base::Hasher answers;
  for (int sample = 0; sample < 2000; ++sample) {
    raft::Ruling::Values values{};
    for (std::size_t i = 0; i < rule.variables.size(); ++i)
      values.at(i) = prng.below(rule.variables[i].kind == lab::Variable::Kind::Truth ? 2 : 8);
    answers.add(static_cast<std::uint64_t>(formula.value(values)));
  }
  return answers.digest();
}

// As "rule = expression", without those that are equivalent to the paper's rule or to an earlier one.
inline Texts all() {
  Texts changes;
  for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
    std::set<std::uint64_t> seen;
    for (const std::string& edit : edits_of(rule)) {
      std::vector<lab::PredicateMistake> mistakes;
      const auto formula = lab::read_formula(rule, edit, mistakes);
      if (formula && seen.insert(behaviour_of(*formula, rule)).second && lab::disagreement(rule, *formula))
        changes.push_back(base::text(rule.name, " = ", formula->text()));
    }
  }
  return changes;
}

// The search is tuned on the other half.
inline bool is_held_out(const std::string& change) {
  base::Hasher hasher;
  hasher.add(change);
  return (hasher.digest() >> 20U) % 2 == 1;
}

}  // namespace raftarium::hunt::mutants
