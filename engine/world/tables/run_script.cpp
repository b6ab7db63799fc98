#include "tables/run_script.h"

#include <utility>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::tables {

namespace {

constexpr sim::TimeUs kScriptLatencyUs = 20'000;
constexpr std::size_t kMaxScriptSayBytes = 400;  // of a named moment in a file

lab::Scenario without_chance(lab::Scenario scenario) {
  sim::WorldConfig& cluster = scenario.cluster;
  cluster.latency_min_us = kScriptLatencyUs;
  cluster.latency_mean_us = 0;
  cluster.election_ticks = 10'000;
  cluster.check_quorum = false;
  // Where a stale RequestVote gets no reply, only the rejection of a pre-vote tells a candidate about later terms.
  cluster.pre_vote = !cluster.terms.empty() && cluster.uses(raft::DialectOption::IgnoreStaleRequests);
  return scenario;
}

}  // namespace

RunScript::RunScript(lab::Scenario start)
    : scenario_(without_chance(std::move(start))), world_(sim::World::create(scenario_.cluster).value()) {
  for (const lab::Action& action : scenario_.actions) world_.schedule(action.at_us, action.command);
  world_.run_until(kScriptLatencyUs);
}

void RunScript::act(const sim::Command& command) {
  // An action gets an instant of its own, so that its order among other events cannot change in a replay.
  world_.run_until(world_.now_us());
  while (world_.next_due_us() == world_.now_us() + 1) world_.run_until(world_.now_us() + 1);
  const sim::TimeUs at_us = world_.now_us() + 1;
  scenario_.actions.push_back({command, at_us});
  world_.schedule(at_us, command);
  world_.run_until(at_us);
}

bool RunScript::play_until(base::FunctionRef<bool()> is_done, sim::TimeUs most_us) {
  const sim::TimeUs end_us = world_.now_us() + most_us;
  while (world_.now_us() < end_us) {
    world_.step();
    if (is_done()) return true;
  }
  return false;
}

bool RunScript::stand_for_election(std::size_t row) {
  // The first attempt may only teach the candidate the others' term.
  for (int attempt = 0; attempt < 3; ++attempt) {
    act({.kind = sim::Command::Kind::Timeout, .node = node_of(row)});
    const auto leads = [&] { return node(row).role() == raft::Role::Leader; };
    if (leads() || play_until(leads, 5 * kScriptLatencyUs)) return true;
  }
  return false;
}

bool RunScript::learn_term(std::size_t row, std::size_t teacher) {
  const raft::Term term = node(teacher).term();
  name_moment("A later term",
              base::text(name(row), " could win an earlier term, but ", name(teacher), " is in term ", term,
                         " and would depose it. So its first request reaches only ", name(teacher), '.'));
  for (const raft::NodeId other : world_.members()) {
    if (other != node_of(row) && other != node_of(teacher))
      act({.kind = sim::Command::Kind::Cut, .node = node_of(row), .peer = other});
  }
  act({.kind = sim::Command::Kind::Timeout, .node = node_of(row)});
  if (!play_until([&] { return node(row).term() == term; })) return false;
  act({.kind = sim::Command::Kind::HealAll});
  return true;
}

bool RunScript::elect(std::size_t row) {
  RunScript before = *this;
  if (!stand_for_election(row)) return false;
  // A majority may have voted before a server in a later term has replied.
  std::size_t latest = row;
  for (std::size_t other = 0; other < scenario_.cluster.members; ++other) {
    if (world_.member(node_of(other)).running() && node(other).term() > node(latest).term()) latest = other;
  }
  if (latest == row) return true;
  *this = std::move(before);
  return learn_term(row, latest) && stand_for_election(row);
}

void RunScript::name_moment(std::string name, const std::string& say) {
  if (scenario_.moments.size() == lab::kMaxMoments) scenario_.moments.pop_back();  // the end matters most
  scenario_.moments.push_back({world_.now_us(), std::nullopt, std::move(name),
                               std::string(base::beginning(say, kMaxScriptSayBytes))});
}

void RunScript::expect(lab::Expectation::Kind kind, const std::string& predicate, sim::TimeUs from_us) {
  const sim::WorldConfig& cluster = scenario_.cluster;
  scenario_.expectations.push_back(
      {kind, lab::Predicate::parse(predicate, cluster.members, cluster.names).value(), from_us,
       world_.now_us()});
}

void RunScript::expect_now(const std::string& predicate) {
  expect(lab::Expectation::Kind::At, predicate, world_.now_us());
}

lab::Scenario RunScript::finish(std::string title, std::string description) && {
  world_.run_until(world_.now_us() + 10 * kScriptLatencyUs);
  expect(lab::Expectation::Kind::Never, "violations > 0", 0);
  scenario_.title = std::move(title);
  scenario_.description = std::move(description);
  scenario_.duration_us = world_.now_us();
  return std::move(scenario_);
}

}  // namespace raftarium::tables
