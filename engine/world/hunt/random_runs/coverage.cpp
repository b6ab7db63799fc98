#include "hunt/random_runs/coverage.h"

#include <algorithm>
#include <array>

#include "base/strings.h"
#include "base/text.h"
#include "lab/telling/rulebook.h"

namespace raftarium::hunt {

namespace {

using Type = raft::MessageType;
constexpr std::array kTravelling{Type::MsgProp,          Type::MsgApp,        Type::MsgAppResp,
                                 Type::MsgVote,          Type::MsgVoteResp,   Type::MsgPreVote,
                                 Type::MsgPreVoteResp,   Type::MsgSnap,       Type::MsgHeartbeat,
                                 Type::MsgHeartbeatResp, Type::MsgTimeoutNow, Type::MsgReadIndex,
                                 Type::MsgReadIndexResp};
// No random run causes these on purpose.
constexpr std::array kNotOfRandomRuns{
    sim::Fault::TakenOff,    sim::Fault::Hastened, sim::Fault::NetworkFull, sim::Fault::LyingSync,
    sim::Fault::Misdirected, sim::Fault::Damaged,  sim::Fault::Zeroed};
// In the order of raft::Event::Kind.
constexpr std::array kRoleNames{"follower", "pre_candidate", "candidate", "leader"};

std::string shape_of(const raft::ConfState& configuration) {
  std::string shape = base::counted(configuration.voters.size(), "voter");
  if (!configuration.voters_outgoing.empty()) shape += ", joint";
  if (!configuration.learners.empty()) shape += ", learners";
  return shape;
}

}  // namespace

void Coverage::add(const Coverage& other) {
  for (const CoveragePart& part : kCoverageParts) {
    for (const auto& [name, count] : other.*part.counts) (this->*part.counts)[name] += count;
  }
}

std::vector<std::string> Coverage::missing() const {
  std::vector<std::string> names;
  const auto expect = [&](const Counts& counts, const char* name) {
    if (!counts.contains(name)) names.emplace_back(name);
  };
  for (std::size_t i = 0; i < sim::kFaultCount; ++i) {
    const auto fault = static_cast<sim::Fault>(i);
    if (!std::ranges::contains(kNotOfRandomRuns, fault)) expect(faults, sim::describe(fault));
  }
  for (const Type type : kTravelling) expect(messages, raft::describe(type));
  for (const char* role : kRoleNames) expect(roles, role);
  return names;
}

std::string rule_key(raft::Rule rule, bool taken) {
  return base::text(lab::rule_text(rule).name, taken ? " yes" : " no");
}

Counts RuleCounter::counts() const {
  Counts all;
  for (std::size_t rule = 0; rule < raft::kRuleCount; ++rule) {
    for (const bool taken : {false, true}) {
      if (const std::uint64_t count = fired_[rule][taken ? 1 : 0]; count > 0)
        all[rule_key(static_cast<raft::Rule>(rule), taken)] = count;
    }
  }
  return all;
}

void Census::note_core(const sim::World& world, const sim::Event& event) {
  if (const auto role = static_cast<std::size_t>(event.raft.kind); role < kRoles) ++became_[role];
  const bool may_be_new = event.raft.kind == raft::Event::Kind::ConfigurationChanged ||
                          event.raft.kind == raft::Event::Kind::BecameLeader;
  const member::Member& member = world.member(event.node);
  if (may_be_new && member.running() && member.node().role() == raft::Role::Leader)
    configurations_[shape_of(member.node().conf_state())] = 1;
}

Coverage Census::coverage(const sim::World& world) const {
  Coverage all;
  const auto put = [](Counts& counts, const char* name, std::uint64_t count) {
    if (count > 0) counts[name] = count;
  };
  put(all.totals, "events", events_);
  put(all.totals, "requests", world.requests().size());
  put(all.totals, "answered", world.requests_in(sim::RequestState::Committed));
  put(all.totals, "simulated_ms", static_cast<std::uint64_t>(world.now_us() / 1000));
  const sim::FaultCounts faults = world.faults();
  for (std::size_t i = 0; i < sim::kFaultCount; ++i) {
    put(all.faults, sim::describe(static_cast<sim::Fault>(i)), faults.of(static_cast<sim::Fault>(i)));
  }
  for (const Type type : kTravelling)
    put(all.messages, raft::describe(type), sent_[static_cast<std::size_t>(type)]);
  for (std::size_t i = 0; i < kRoles; ++i) put(all.roles, kRoleNames.at(i), became_[i]);
  all.configurations = configurations_;
  return all;
}

}  // namespace raftarium::hunt
