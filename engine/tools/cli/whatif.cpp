#include "cli/whatif.h"

#include <algorithm>
#include <ostream>

#include <nlohmann/json.hpp>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "cli/hunting.h"
#include "cli/measure.h"
#include "hunt/whatif/whatif.h"
#include "json/did_you_mean.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"
#include "lab/telling/action_words.h"
#include "measure/experiment.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

void list_changeable_rules(std::ostream& out) {
  for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
    out << rule.name << " = " << rule.standard << "\n  " << lab::setting_named(rule.name)->help << " ("
        << rule.source << ")\n";
    for (const lab::Variable& variable : rule.variables)
      out << "    " << variable.name << ": " << variable.meaning << '\n';
  }
  out << "\nChange one or more: raftarium whatif 'up_to_date = lastLogIndex >= myLastIndex'\n";
}

void list_changeable_rules_as_json(std::ostream& out) {
  nlohmann::ordered_json all;
  for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
    nlohmann::ordered_json& one = all["rules"][rule.name];
    one["standard"] = rule.standard;
    for (const lab::Variable& variable : rule.variables) one["values"][variable.name] = variable.meaning;
  }
  out << all.dump() << '\n';
}

// The expression again, with a mark under each mistake.
base::Error marked_mistakes(const lab::ChangeableRule& rule, std::string_view expression) {
  std::vector<lab::PredicateMistake> mistakes;
  lab::read_formula(rule, expression, mistakes);
  std::string all = base::text(rule.name, ": ", lab::error_of(mistakes).message);
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~'; };
  if (expression.size() > 100 || !std::ranges::all_of(expression, is_plain)) return {all};
  std::string marks(expression.size() + 1, ' ');
  for (const lab::PredicateMistake& mistake : mistakes)
    marks.at(std::min(mistake.offset, expression.size())) = '^';
  return {base::text(all, "\n  ", expression, "\n  ", marks.substr(0, marks.rfind('^') + 1))};
}

base::Result<sim::WorldConfig> cluster_with_changes(const WhatIfRequest& request) {
  sim::WorldConfig cluster = lab::paper_cluster();
  cluster.no_op_entry = request.no_op;
  std::vector<std::string> names;
  for (const lab::ChangeableRule& rule : lab::changeable_rules()) names.emplace_back(rule.name);
  std::vector<const lab::ChangeableRule*> seen;
  for (const std::string_view change : request.changes) {
    const std::size_t equals = std::min(change.find('='), change.size());
    const std::string name(base::trimmed(change.substr(0, equals)));
    const lab::ChangeableRule* rule = lab::changeable_rule_named(name);
    if (rule == nullptr) {
      return base::Error{
          base::text("expected RULE = EXPRESSION, got \"", base::printable(base::beginning(change, 60)),
                     '"', json::did_you_mean(name, names), "; the rules are ", base::listed(names))};
    }
    const std::string_view expression = base::trimmed(change.substr(std::min(equals + 1, change.size())));
    if (expression.empty())
      return base::Error{base::text(name, ": expected = and an expression, such as ", rule->standard,
                                    ", got none; put each change in quotes")};
    if (std::ranges::contains(seen, rule)) return base::Error{name + ": expected one change, got two"};
    seen.push_back(rule);
    if (!lab::change_rule(*rule, expression, cluster)) return marked_mistakes(*rule, expression);
  }
  return cluster;
}

// The search changes only the latency of a link, and each of its loads is a burst of writes.
std::string searched_action_in_words(const sim::Command& command) {
  std::string words = lab::action_in_words(command, {});
  if (command.kind == sim::Command::Kind::SetLink)
    words += ": latency " + base::duration_for_people(command.link.latency_min_us, false);
  if (command.kind == sim::Command::Kind::Load)
    words += base::text(": ", command.load.count, command.load.count == 1 ? " write" : " writes");
  return words;
}

void print_verdict(const lab::RuleVerdict& verdict, std::ostream& out) {
  out << verdict.headline << '\n';
  for (const std::string& sentence : verdict.sentences) out << sentence << '\n';
  if (!verdict.run && !verdict.is_equivalent)
    out << "\nAdd --measure to compare the paper's rules and yours on a normal cluster.\n";
  if (!verdict.run) return;
  out << "\nThe run, with " << verdict.run->cluster.members << " servers:\n";
  auto moment = verdict.run->moments.begin();
  const auto tell_before = [&](sim::TimeUs time_us) {
    for (; moment != verdict.run->moments.end() && moment->at_us < time_us; ++moment)
      out << "  " << base::seconds(moment->at_us) << "  " << moment->name << '\n';
  };
  for (const lab::Action& action : verdict.run->actions) {
    tell_before(action.at_us);
    out << "  " << base::seconds(action.at_us) << "  " << searched_action_in_words(action.command) << '\n';
  }
  tell_before(lab::kMaxDurationUs);
}

int measure_cost(const WhatIfRequest& request, const sim::WorldConfig& cluster, std::ostream& out,
                 std::ostream& err) {
  measure::Experiment experiment;
  experiment.scenario.cluster = lab::with_paper_rules(cluster);
  if (request.servers > 0) experiment.scenario.cluster.members = request.servers;
  experiment.variants = {{.label = "the paper's rules"}, {.label = "your rules"}};
  for (const lab::ChangeableRule* rule : lab::changed_rules(cluster))
    experiment.variants.back().changes.push_back(
        base::text(rule->name, '=', lab::expression_in_force(*rule, cluster)));
  MeasureRequest measured;
  measured.options = request.options;
  measured.metric = "write";  // a rule can elect a leader quickly, and lose it before it commits
  const auto link = measure::to_link(experiment);
  if (!link) {
    err << "whatif: --measure: " << link.error().message << '\n';
    return 2;
  }
  measured.question = *link;
  const int status = measure_experiment(measured, out, err);
  if (status <= 1 && !request.options.json)
    out << "\nTo use --inspect or --row, add them to this command:\n  raftarium measure '" << *link
        << "' --metric " << measured.metric << '\n';
  return status;
}

}  // namespace

int what_if(const WhatIfRequest& request, std::ostream& out, std::ostream& err) {
  if (request.changes.empty()) {
    (request.options.json ? list_changeable_rules_as_json : list_changeable_rules)(out);
    return 0;
  }
  const auto cluster = cluster_with_changes(request);
  if (!cluster) {
    err << "whatif: " << cluster.error().message << '\n';
    return 2;
  }
  if (request.measures) return measure_cost(request, *cluster, out, err);
  hunt::WhatIfLimits limits;
  if (request.servers > 0) limits.least_servers = limits.most_servers = request.servers;
  const lab::RuleVerdict verdict = hunt::what_if(*cluster, limits, {}, jobs_of(request.options));
  if (request.options.json) {
    out << lab::to_json(verdict) << '\n';
  } else {
    print_verdict(verdict, out);
  }
  if (request.out.empty()) return 0;
  if (!verdict.run) {
    err << "whatif: --out: nothing is saved, because no run goes wrong\n";
    return 0;
  }
  output::Files files({.make_folders = true});
  files.add(request.out) << lab::to_json(*verdict.run, true);
  const base::Status saved = files.commit();
  if (!saved) err << "whatif: " << saved.error().message << '\n';
  return saved ? 0 : 2;
}

}  // namespace raftarium::cli
