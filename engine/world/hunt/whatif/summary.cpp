// Says what a whole search has covered, and how each changed rule compares with the paper's.

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "hunt/whatif/verdicts.h"

namespace raftarium::hunt {

namespace {

// Returns nullopt if neither the search nor the comparison of the expressions has seen a difference.
std::optional<std::string> difference_from_paper(const lab::ChangeableRule& rule,
                                                 const sim::WorldConfig& rules,
                                                 const lab::SearchCoverage& coverage) {
  if (const std::uint64_t count = coverage.departures.at(static_cast<std::size_t>(rule.condition));
      count > 0) {
    return base::text("Your ", rule.name, " decided differently from the paper's ",
                      count == 1 ? "once" : base::grouped(count) + " times", ".");
  }
  std::vector<lab::PredicateMistake> mistakes;
  const lab::Formula formula =
      lab::read_formula(rule, lab::expression_in_force(rule, rules), mistakes).value();
  const std::optional<raft::Ruling> example = lab::disagreement(rule, formula);
  if (!example) return std::nullopt;
  return base::text(
      "Your ", rule.name,
      " never changed an outcome in the random runs: either it cannot, or they missed the case. "
      "Its answer differs from the paper's if ",
      lab::describe_values(*example, formula), ".");
}

void describe_search(const lab::SearchCoverage& covered, const WhatIfLimits& limits,
                     std::vector<std::string>& sentences) {
  const std::string sizes = limits.least_servers == limits.most_servers
                                ? base::text(limits.most_servers)
                                : base::text(limits.least_servers, " to ", limits.most_servers);
  sentences.push_back(base::text(
      "Searched ", base::grouped(covered.random_runs), " random runs of ", sizes,
      " servers, with partitions, restarts and snapshots, but no membership changes. They reached term ",
      covered.highest_term, ", logs of ", covered.longest_log, " entries, a lag of ", covered.longest_lag,
      " entries, and messages ", covered.stalest_message, " terms late."));
  if (covered.progress_runs > 0)
    sentences.back() +=
        base::text(" Progress was checked in ", base::grouped(covered.progress_runs), " of them",
                   limits.most_servers > 2 ? ", some with links cut for good or a fast clock" : "",
                   ": a write had to commit, but followers did not have to catch up.");
  if (!covered.explored.empty())
    sentences.push_back(base::text("Explored ", base::grouped(covered.states),
                                   " states of short schedules (", covered.explored, ")."));
  sentences.emplace_back("That is not a proof: a longer run or a larger cluster may still go wrong.");
}

}  // namespace

lab::RuleVerdict summarize_parts(const sim::WorldConfig& rules, const WhatIfLimits& limits,
                                 std::span<const lab::RuleVerdict> parts) {
  lab::RuleVerdict verdict{lab::RuleVerdict::Kind::NoViolationFound, "No violation found."};
  lab::SearchCoverage coverage;
  for (const lab::RuleVerdict& part : parts) {
    coverage.add(part.coverage);
    if (!part.run) continue;
    verdict = part;
    break;
  }
  verdict.coverage = coverage;
  verdict.random_runs = coverage.random_runs;
  verdict.states = coverage.states;

  const auto changed = lab::changed_rules(rules);
  for (const lab::ChangeableRule* rule : changed) {
    if (std::ranges::contains(verdict.guilty, rule->name)) continue;
    std::optional<std::string> difference = difference_from_paper(*rule, rules, coverage);
    if (!difference) verdict.equivalent.emplace_back(rule->name);
    if (difference && !verdict.run) verdict.sentences.push_back(std::move(*difference));
  }
  verdict.is_equivalent = !verdict.run && !changed.empty() && verdict.equivalent.size() == changed.size();
  if (verdict.is_equivalent) {
    verdict.headline =
        changed.size() > 1 ? "Equivalent to the paper's rules." : "Equivalent to the paper's rule.";
    verdict.sentences = {
        "Both give the same answer for all values up to 9 that a server can meet, and for a sample of "
        "larger ones: around your constants, their sums, and where a comparison flips.",
        base::text("No decision differed in ", base::grouped(coverage.random_runs),
                   " random runs either. That is a test, not a proof.")};
    return verdict;
  }
  if (!verdict.equivalent.empty()) {
    // After the sentence that names the guilty rule.
    verdict.sentences.insert(verdict.run ? verdict.sentences.begin() + 1 : verdict.sentences.end(),
                             base::text("Your ", base::listed(verdict.equivalent),
                                        verdict.equivalent.size() > 1 ? " are" : " is",
                                        " equivalent to the paper's, on all values tried."));
  }
  if (!verdict.run) describe_search(coverage, limits, verdict.sentences);
  if (!verdict.run && !changed.empty()) verdict.sentences.back() += " The change may also cost time.";
  return verdict;
}

}  // namespace raftarium::hunt
