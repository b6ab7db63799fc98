// Compares a formula with the paper's rule, on all small values that a server can meet, and on larger ones that the
// formula suggests.

#include <algorithm>
#include <array>
#include <cstdlib>

#include "base/prng.h"
#include "base/text.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::lab {

namespace {

using raft::Condition;
using Values = raft::Ruling::Values;

// An entry has a term of at least 1. Index 0 stands for an empty log, with term 0.
bool is_entry_or_none(std::int64_t index, std::int64_t term) { return (index == 0) == (term == 0); }

// The values are those of raft::Condition.
bool can_occur(Condition condition, const Values& v) {
  switch (condition) {
    case Condition::MayVote:
      return v[1] > 0;
    case Condition::UpToDate:
      return is_entry_or_none(v[1], v[0]) && is_entry_or_none(v[3], v[2]) && v[4] <= v[3];
    case Condition::LogMatches:
      return is_entry_or_none(v[0], v[1]) && is_entry_or_none(v[0] <= v[2] ? v[0] : 0, v[3]);
    case Condition::Truncates:
      return v[1] <= v[2] && (v[0] != 0 ? v[1] > 0 && v[3] > v[2] - v[1] : v[3] > v[2]);
    case Condition::FollowerCommit:
      return v[0] > 0 && v[1] <= v[2];
    case Condition::InstallsSnapshot:
      return v[0] > 0 && v[1] > 0 && (v[0] <= v[2]) == (v[3] > 0);
    case Condition::IsStale:
    case Condition::StepsDown:
      return v[0] > 0 && (v[1] > 0 || (v[2] == 0 && v[4] == 0));
    case Condition::ClearsVote:
      return v[0] >= v[1] && v[1] > 0;
    case Condition::ResetsTimer:
      return v[1] <= v[0] && v[3] <= v[2] && v[0] + v[2] <= 1 && v[4] >= v[5] && v[4] > 0 &&
             (v[4] == v[5] || v[0] + v[2] == 1);
    case Condition::WinsElection:
      return v[0] > 0 && v[0] <= v[1];
    case Condition::MayCommit:
    case Condition::ContinuesSearch:
      return v[0] > 0 && v[0] <= v[1] && v[2] > 0 && v[2] <= v[3];
    case Condition::NextIndex:
      return v[0] > 1 && v[1] + 1 < v[0] && v[0] <= v[2] + 1;
    case Condition::TermAfterRestart:
    case Condition::LogAfterRestart:
      return v[1] <= v[0];
    case Condition::MatchIndex:
      return v[0] + v[1] <= v[3] && v[2] > v[4] && v[2] <= v[3] + 1;
    case Condition::KeepsLeading:
      return v[0] > v[1] && v[1] > 0;
    case Condition::StopsAfterRejection:
      return v[0] != 0 || v[1] > 0;
    case Condition::StartsElection:
      return v[2] > 0 && (v[0] == 0 || v[1] == v[2]);
    case Condition::KeepsVote:
      break;
  }
  return v[0] > 0 && v[1] > 0;
}

bool mentions(std::string_view expression, const Variable& variable) {
  return expression.contains(variable.name);
}

// How many of the rule's values to vary. The last one of these two rules can always be 0, and stays so if it is unused.
std::size_t count_varied(const ChangeableRule& rule, const Formula& formula) {
  const bool is_optional = rule.condition == Condition::UpToDate || rule.condition == Condition::MatchIndex;
  return rule.variables.size() - (is_optional && !mentions(formula.text(), rule.variables.back()) ? 1 : 0);
}

// The smallest example is the easiest to picture, unless it has zeros or a cluster of one or two.
std::int64_t awkwardness(const Variable& variable, std::int64_t value) {
  if (std::string_view(variable.name) == "servers" && value < 3) return 10;
  return value == 0 && variable.kind == Variable::Kind::Number ? 4 : value;
}

// Invents the servers and the index that describe() mentions, in agreement with the values.
void name_servers(raft::Ruling& ruling) {
  const raft::NodeId second_value(static_cast<std::uint64_t>(ruling.values[1]));
  ruling.peer = ruling.condition == Condition::MayVote ? second_value : raft::NodeId(2);
  ruling.node = raft::NodeId(ruling.peer == raft::NodeId(1) ? 2 : 1);
  if (ruling.condition == Condition::KeepsVote) ruling.node = second_value;
  ruling.index = raft::Index(1);
}

constexpr std::int64_t kMaxProbedValue = 10'000'000'000'000'000;  // arithmetic saturates at 100 times this

// A value of one variable at which one margin of the formula changes its sign, or nullopt if bisection finds none.
std::optional<std::int64_t> flipping_value(const Formula& formula, Values values, std::size_t variable,
                                           std::size_t margin) {
  const auto sign_at = [&](std::int64_t value) {
    values.at(variable) = value;
    return std::clamp<std::int64_t>(formula.margins(values).at(margin), -1, 1);
  };
  const std::int64_t first = sign_at(0);
  if (sign_at(kMaxProbedValue) == first) return std::nullopt;
  std::int64_t high = 1;
  while (high < kMaxProbedValue && sign_at(high) == first) high *= 2;
  for (std::int64_t low = high / 2; high - low > 1;) {
    const std::int64_t middle = low + (high - low) / 2;
    (sign_at(middle) == first ? low : high) = middle;
  }
  return high;
}

// Walks from small values to those that the formula singles out, one variable at a time, so that several clauses such
// as `lastLogIndex == myLastIndex + 17` can come to hold together.
template <class Probe>
void probe_singular_values(const ChangeableRule& rule, const Formula& formula, const Probe& probe) {
  constexpr int kMoves = 10;
  const std::size_t varied = count_varied(rule, formula);
  std::vector<std::int64_t> constants = formula.constants();
  for (const std::int64_t margin : formula.margins(Values{})) {  // has computed constants, such as 13 * 29
    if (std::abs(margin) > 2) constants.push_back(std::abs(margin));
  }
  const auto large = std::ranges::count_if(constants, [](std::int64_t one) { return one > 2; });
  const std::size_t margins = formula.margins(Values{}).size();
  constants.push_back(0);
  base::Prng prng(1);
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  const auto is_truth = [&](std::size_t i) { return rule.variables[i].kind == Variable::Kind::Truth; };
  for (int walks = large == 0 ? 500 : 10'000; walks > 0; --walks) {
    Values values{};
    for (std::size_t i = 0; i < varied; ++i) values.at(i) = below(is_truth(i) ? 2 : 5);
    for (int move = 0; move < kMoves; ++move) {
      const std::size_t moved = below(varied);
      std::int64_t value = below(2) == 0 ? 0 : values.at(below(varied));
      if (margins > 0 && below(2) == 0) {
        value = flipping_value(formula, values, moved, below(margins)).value_or(values.at(moved));
      } else {
        for (std::uint32_t terms = below(3); terms > 0; --terms) {
          const std::int64_t constant = std::min(constants[below(constants.size())], kMaxProbedValue);
          value += below(4) == 0 ? -constant : constant;
        }
      }
      if (below(3) == 0) value += below(2) == 0 ? 1 : -1;
      values.at(moved) = std::clamp<std::int64_t>(value, 0, is_truth(moved) ? 1 : kMaxProbedValue);
      // Another value may have to rise with it, as myLastIndex with commitIndex.
      for (std::size_t i = 0; i < varied && !can_occur(rule.condition, values); ++i) {
        Values raised = values;
        raised.at(i) = values.at(moved) + below(3);
        if (!is_truth(i) && can_occur(rule.condition, raised)) values = raised;
      }
      probe(values);
    }
  }
}

}  // namespace

std::optional<raft::Ruling> disagreement(const ChangeableRule& rule, const Formula& formula) {
  // The largest one refutes expressions that pack two values into one, such as 1000 * term + index.
  static constexpr std::array<std::int64_t, 14> kNumbers{0, 1, 2, 3,  4,  5,   6,
                                                         7, 8, 9, 50, 99, 100, 2'000'000'000};
  std::vector<PredicateMistake> mistakes;
  const std::optional<Formula> standard = read_formula(rule, rule.standard, mistakes);
  if (!standard) return std::nullopt;
  const std::size_t count = count_varied(rule, formula);
  std::optional<raft::Ruling> best;
  std::int64_t best_size = 0;
  const auto probe = [&](const Values& values) {
    std::int64_t size = 0;
    for (std::size_t i = 0; i < count; ++i) size += awkwardness(rule.variables[i], values.at(i));
    if ((best && size >= best_size) || !can_occur(rule.condition, values)) return;
    raft::Ruling ruling{.condition = rule.condition,
                        .values = values,
                        .standard = standard->value(values),
                        .answer = formula.value(values)};
    if (rule.condition == Condition::MatchIndex) {  // it never falls
      for (std::int64_t* index : {&ruling.standard, &ruling.answer}) *index = std::max(*index, values[4]);
    }
    if (!ruling.differs()) return;
    best = ruling;
    best_size = size;
  };
  std::array<std::size_t, raft::Ruling::kMaxValues> places{};
  for (std::size_t carry = 0; carry < count;) {
    Values values{};
    for (std::size_t i = 0; i < count; ++i) values.at(i) = kNumbers.at(places.at(i));
    probe(values);
    for (carry = 0; carry < count; ++carry) {
      const bool is_truth = rule.variables[carry].kind == Variable::Kind::Truth;
      // None, the voter and the candidate: all numbers for a sixth value would take too long.
      const bool is_vote =
          rule.condition == Condition::UpToDate && rule.variables[carry].kind == Variable::Kind::Server;
      if (++places.at(carry) < (is_truth ? 2 : is_vote ? 3 : kNumbers.size())) break;
      places.at(carry) = 0;
    }
  }
  if (!best || best_size >= kNumbers.back()) probe_singular_values(rule, formula, probe);
  if (best) name_servers(*best);
  return best;
}

std::string describe_values(const raft::Ruling& ruling, const Formula& formula) {
  const ChangeableRule& rule = changeable_rule(ruling.condition);
  std::vector<std::string> all;
  for (std::size_t i = 0; i < rule.variables.size(); ++i) {
    const Variable& variable = rule.variables[i];
    if (mentions(rule.standard, variable) || mentions(formula.text(), variable))
      all.push_back(base::text(variable.name, " = ", value_text(variable, ruling.values.at(i), {})));
  }
  return base::listed(all);
}

}  // namespace raftarium::lab
