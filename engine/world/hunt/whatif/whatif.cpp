// Puts the runs that the searches find into words.

#include "hunt/whatif/whatif.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "base/duration.h"
#include "base/text.h"
#include "hunt/common/failure.h"
#include "hunt/goals/goal_search.h"
#include "hunt/whatif/verdicts.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::hunt {

namespace {

using base::text;

// For each guilty rule, its first decision without which the run does not end as `ends_badly` says, or else its very
// first.
std::vector<sim::Mistake> decisive_departures(const lab::Scenario& run, const Script& played,
                                              std::span<const lab::ChangeableRule* const> guilty,
                                              base::FunctionRef<bool(const lab::Scenario&)> ends_badly) {
  const auto is_decisive = [&](const sim::Mistake& departure) {
    return !ends_badly(with_exceptions(run, [&](const raft::Ruling& question) {
      return departure.ruling && is_same_question(question, *departure.ruling);
    }));
  };
  std::vector<sim::Mistake> decisive;
  for (const lab::ChangeableRule* rule : guilty) {
    std::vector<sim::Mistake> own = played.first_departures();
    std::erase_if(own, [&](const sim::Mistake& one) {
      return !one.ruling || one.ruling->condition != rule->condition;
    });
    const auto found = std::ranges::find_if(own, is_decisive);
    if (!own.empty()) decisive.push_back(found == own.end() ? own.front() : *found);
  }
  return decisive;
}

// The sentence on a decision has only what the paper's condition asks for. Returns another one if that is too little.
// "A rejected request" does not even say that it is from the leader, so resets_timer always gets its values.
std::string values_behind(const raft::Ruling& ruling, const sim::WorldConfig& cluster) {
  const lab::ChangeableRule& rule = lab::changeable_rule(ruling.condition);
  const auto values_of = [&](std::string_view expression) {
    std::vector<lab::PredicateMistake> mistakes;
    const auto formula = lab::read_formula(rule, expression, mistakes);
    return formula ? lab::describe_values(ruling, *formula) : "";
  };
  const std::string values = values_of(lab::expression_in_force(rule, cluster));
  const bool is_said = !rule.is_number && rule.condition != raft::Condition::ResetsTimer &&
                       values == values_of(rule.standard);
  if (!lab::is_changed(rule, cluster) || is_said) return "";
  return text(" Your ", rule.name, " sees ", values, ".");
}

const char* harm_in_words(sim::Property property) {
  switch (property) {
    case sim::Property::ElectionSafety:
      return "two leaders in one term";
    case sim::Property::LeaderCompleteness:
    case sim::Property::AcknowledgedWrite:
      return "a committed entry is lost";
    case sim::Property::StateMachineSafety:
      return "servers reach different states";
    default:
      return "a client gets a wrong answer";
  }
}

// `outcome`: a sentence on the end of the run.
void describe_run(lab::Scenario run, std::vector<sim::Mistake> departures, const std::string& outcome,
                  lab::RuleVerdict& verdict) {
  constexpr std::size_t kMaxSaid = 400;
  const bool is_chosen = run.cluster.changed_rules == nullptr;
  run.name = lab::kVerdictRunName;
  run.title = verdict.headline.substr(0, verdict.headline.size() - 1);
  run.moments.clear();
  std::ranges::stable_sort(departures, {}, &sim::Mistake::time_us);
  for (const sim::Mistake& departure : departures) {
    if (!departure.ruling) continue;
    const std::string decision = lab::describe(*departure.ruling, run.cluster.names) + ".";
    verdict.sentences.push_back(decision + values_behind(*departure.ruling, run.cluster));
    if (!run.moments.empty()) continue;
    run.moments.push_back(
        {departure.time_us, std::nullopt, is_chosen ? "Your decision" : "Your rule decides", decision});
  }
  verdict.sentences.push_back(outcome);
  if (run.cluster.max_size_per_msg == 0)
    verdict.sentences.emplace_back("In this run, each AppendEntries carries at most one entry.");
  if (verdict.kind == lab::RuleVerdict::Kind::Stuck && run.cluster.request_timeout_us >= kStandstillUs)
    verdict.sentences.emplace_back("In this run, the client does not retry.");
  if (run.cluster.max_inflight_msgs == 1)
    verdict.sentences.emplace_back(
        "In this run, heartbeats are empty while earlier entries are unanswered.");
  run.moments.push_back({run.duration_us, std::nullopt, run.title, at_most(outcome, kMaxSaid)});
  run.description = text("With ", run.cluster.members, " servers and ",
                         is_chosen ? "one wrong decision." : "changed rules.");
  for (const std::string& sentence : verdict.sentences) run.description += ' ' + sentence;
  verdict.run = std::move(run);
}

// An early commit and the violation each name an entry. Moves the blame to the commit of the violation's entry if there
// is one. Returns a sentence that connects the two entries, or an empty text if they are the same.
std::string connect_entries(const Script& harmed, sim::Mistake& blamed) {
  const auto commits = [](const sim::Mistake& one) {
    return one.ruling && one.ruling->condition == raft::Condition::MayCommit && one.ruling->answer != 0;
  };
  const raft::Index lost = harmed.world().violations().front().later.entry;
  if (!commits(blamed) || lost.is_zero()) return "";
  for (const sim::Mistake& later : harmed.first_departures()) {
    if (blamed.ruling->index < lost && commits(later) && later.ruling->index >= lost) blamed = later;
  }
  const raft::Index committed = blamed.ruling->index;
  if (committed == lost) return "";
  return text(" Committing entry ", std::max(committed, lost), " includes entry ",
              std::min(committed, lost), ".");
}

lab::RuleVerdict unsafe(lab::Scenario run, std::span<const lab::ChangeableRule* const> guilty) {
  const auto played = [&](const lab::Scenario& one) { return replay(one, run.duration_us + 1); };
  const Script harmed = played(run);
  if (!harmed.is_harmed()) return {};
  const sim::Violation& violation = harmed.world().violations().front();
  lab::RuleVerdict verdict{lab::RuleVerdict::Kind::Unsafe,
                           text("Unsafe: ", harm_in_words(violation.property), ".")};
  verdict.property = sim::describe(violation.property);
  auto departures = decisive_departures(
      run, harmed, guilty, [&](const lab::Scenario& spared) { return played(spared).is_harmed(); });
  run.expectations.clear();
  run.duration_us = std::min(run.duration_us, harmed.scenario().duration_us);
  std::erase_if(run.actions, [&](const lab::Action& action) { return action.at_us > run.duration_us; });
  std::string connection;
  for (sim::Mistake& departure : departures) connection += connect_entries(harmed, departure);
  describe_run(std::move(run), departures, violation.why + "." + connection, verdict);
  return verdict;
}

// What keeps a leader from committing, or else how far it has replicated its log.
std::string state_of_leader(const sim::World& world, const raft::RawNode& leader) {
  const std::string leads = text(world.name(leader.id()), " leads term ", leader.term());
  std::vector<std::string> matches;
  for (const raft::NodeId peer : world.members()) {
    if (peer == leader.id() || world.process(peer) != sim::ProcessState::Running ||
        !world.network().connected(leader.id(), peer) || !world.network().connected(peer, leader.id()))
      continue;
    const raft::Term term = world.member(peer).node().term();
    if (term > leader.term()) return text(leads, " although ", world.name(peer), " is in term ", term);
    matches.push_back(text(leader.match(peer).value_or(raft::Index()), " for ", world.name(peer)));
  }
  if (2 * (matches.size() + 1) <= world.members().size()) return leads + " without replies from a majority";
  return text(leads, " with last index ", leader.last_index(), ", commitIndex ", leader.commit(),
              ", and matchIndex ", base::listed(matches));
}

// A sentence on the elections after the last write of `run`, and on the leaders at its end.
std::string course_of_standstill(const lab::Scenario& run) {
  Script script = replay(run, 0);
  const sim::World& world = script.world();
  const auto leaders = [&] {
    std::vector<raft::NodeId> all = world.members();
    std::erase_if(all, [&](raft::NodeId node) {
      return world.process(node) != sim::ProcessState::Running ||
             world.member(node).node().role() != raft::Role::Leader;
    });
    return all;
  };
  std::vector<raft::NodeId> leading = leaders();
  std::size_t won = 0;
  script.wait(run.duration_us - world.now_us(), [&] {
    const std::vector<raft::NodeId> before = std::exchange(leading, leaders());
    if (!std::ranges::includes(before, leading)) ++won;
    return false;
  });
  std::string states;
  for (const raft::NodeId node : leading)
    states += (states.empty() ? "" : ", and ") + state_of_leader(world, world.member(node).node());
  return text("After the write, ",
              won == 0   ? "no election is won"
              : won == 1 ? "one election is won"
                         : text(won, " elections are won, and no winner commits it in its term"),
              "; at the end, ", states.empty() ? "there is no leader" : states, ".");
}

lab::RuleVerdict stuck(lab::Scenario run, std::span<const lab::ChangeableRule* const> guilty) {
  const Script played = replay(run, run.duration_us);
  const sim::World& world = played.world();
  lab::RuleVerdict verdict{lab::RuleVerdict::Kind::Stuck, "Stuck: a healthy majority commits nothing."};
  const auto departures = decisive_departures(run, played, guilty, [](const lab::Scenario& spared) {
    return stands_still(spared, kShownStandstillUs);
  });
  const auto is_committed =
      lab::Predicate::parse(text("request(", world.requests().size(), ") == committed"));
  run.expectations = {{lab::Expectation::Kind::Eventually, is_committed.value(), 0, run.duration_us}};
  const std::string outcome =
      text(connected_servers(world).size(), " of ", run.cluster.members,
           " servers run and reach each other, but the last write is still not committed ",
           kStandstillUs / 1'000'000, " s later. Under the paper's rules it is committed within ",
           kShownStandstillUs / 1'000'000, " s, where the run ends.");
  describe_run(std::move(run), departures, outcome, verdict);
  verdict.sentences.insert(std::ranges::find(verdict.sentences, outcome) + 1,
                           course_of_standstill(*verdict.run));
  std::vector<std::string> cuts;
  for (const auto& [from, to] : cut_links(world))
    cuts.push_back(text("from ", world.name(from), " to ", world.name(to)));
  if (!cuts.empty())
    verdict.sentences.push_back(text("In this run, messages ", base::listed(cuts), " keep getting lost."));
  for (const raft::NodeId node : world.members()) {
    if (world.drift_ppm(node) > 0)
      verdict.sentences.push_back(
          text("In this run, the clock of ", world.name(node), " is fast, so its timeouts are shorter."));
  }
  return verdict;
}

}  // namespace

lab::RuleVerdict verdict_on_run(lab::Scenario run, bool is_stuck) {
  const auto guilty = guilty_rules(run, is_stuck);
  lab::RuleVerdict verdict = (is_stuck ? stuck : unsafe)(std::move(run), guilty);
  if (!verdict.run) return verdict;
  const sim::WorldConfig& cluster = verdict.run->cluster;
  for (const lab::ChangeableRule* rule : guilty) verdict.guilty.emplace_back(rule->name);
  const auto prepend = [&](const std::string& sentence) {
    verdict.sentences.insert(verdict.sentences.begin(), sentence);
  };
  prepend(text("In a separate run of ", cluster.members, " servers, found by the search:"));
  if (guilty.size() > 1) {
    prepend(
        text("The cause is your ", base::listed(verdict.guilty), " together: the run needs each of them."));
  } else if (lab::changed_rules(cluster).size() > 1) {
    prepend(
        text("The cause is your ", verdict.guilty.front(), ": the run goes wrong with that change alone."));
  }
  return verdict;
}

lab::RuleVerdict consequence_of(const lab::Scenario& so_far, OnProgress go_on) {
  const WhatIfLimits limits{.harm_steps = 600'000};
  WhatIfSearch search{so_far.cluster, limits, go_on};
  std::optional<lab::Scenario> run = find_harm_after(so_far, search);
  lab::RuleVerdict verdict{lab::RuleVerdict::Kind::NoViolationFound, "This mistake did no harm this time."};
  verdict.random_runs = search.random_runs;
  if (!run) {
    verdict.sentences.push_back(text("None of ", search.random_runs,
                                     " random continuations, with elections, writes, partitions and "
                                     "crashes, ended in harm. That is no proof."));
    return verdict;
  }
  const Script harmed = replay(*run, run->duration_us + 1);
  const sim::Violation& violation = harmed.world().violations().front();
  verdict.kind = lab::RuleVerdict::Kind::Unsafe;
  verdict.headline = text(harm_in_words(violation.property), ".");
  verdict.headline.front() = static_cast<char>(std::toupper(verdict.headline.front()));
  verdict.property = sim::describe(violation.property);
  std::vector<sim::Mistake> departures;
  if (harmed.departures() > 0) departures.push_back(harmed.first_departures().front());
  describe_run(std::move(*run), departures, violation.why + ".", verdict);
  return verdict;
}

std::string answer_search(std::string_view request, OnProgress go_on, std::size_t jobs) {
  const bool is_of_rules = request.starts_with(lab::kVerdictRequest);
  if (!is_of_rules && !request.starts_with(lab::kConsequenceRequest)) return search_goal(request, go_on);
  request.remove_prefix((is_of_rules ? lab::kVerdictRequest : lab::kConsequenceRequest).size());
  const auto asked = lab::parse_scenario("request", request);
  if (!asked) return asked.error().message;
  return lab::to_json(is_of_rules ? what_if(asked->cluster, {}, go_on, jobs)
                                  : consequence_of(*asked, go_on));
}

}  // namespace raftarium::hunt
