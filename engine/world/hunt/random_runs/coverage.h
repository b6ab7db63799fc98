#pragma once
// Coverage: what runs have really exercised. A fault that never happens tests nothing.

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "raft/decision.h"
#include "sim/world.h"

namespace raftarium::hunt {

// Counts by name. They add up in any order, so shards can be joined.
using Counts = std::map<std::string, std::uint64_t>;

struct Coverage {
  Counts totals;          // "events", "requests", "simulated_ms", ...
  Counts faults;          // "torn crash"
  Counts messages;        // "MsgApp"
  Counts roles;           // "leader"
  Counts configurations;  // "3 voters, 1 learner"
  Counts rules;           // by rule_key()

  void add(const Coverage& other);
  // The faults, messages and roles that random runs can have and these runs had not.
  std::vector<std::string> missing() const;
};

// The parts of a Coverage, for code that treats them alike.
struct CoveragePart {
  const char* name;
  Counts Coverage::* counts;
};
inline constexpr CoveragePart kCoverageParts[] = {{"totals", &Coverage::totals},
                                                  {"faults", &Coverage::faults},
                                                  {"messages", &Coverage::messages},
                                                  {"roles", &Coverage::roles},
                                                  {"configurations", &Coverage::configurations},
                                                  {"rules", &Coverage::rules}};

// "vote yes" if a member did what the rule says, otherwise "vote no".
std::string rule_key(raft::Rule rule, bool taken);

// Counts the decisions of all members.
class RuleCounter final : public raft::Observer {
 public:
  RuleCounter() { want_decisions(true); }
  void observe(const raft::Event& /*event*/) override {}
  void decided(const raft::Decision& decision) override {
    if (!decision.ruling) ++fired_[static_cast<std::size_t>(decision.rule)][decision.taken ? 1 : 0];
  }
  Counts counts() const;

 private:
  std::array<std::array<std::uint64_t, 2>, raft::kRuleCount> fired_{};
};

// Counts the events of one run, without looking up a name for each.
class Census {
 public:
  void note(const sim::World& world, const sim::Event& event) {
    ++events_;
    if (event.kind == sim::Event::Kind::Sent) ++sent_[static_cast<std::size_t>(event.message_type)];
    if (event.kind == sim::Event::Kind::Raft) note_core(world, event);
  }
  Coverage coverage(const sim::World& world) const;

 private:
  void note_core(const sim::World& world, const sim::Event& event);

  static constexpr std::size_t kMessageTypes = 32;  // as raft::MessageTypes
  static constexpr std::size_t kRoles = 4;          // the first kinds of raft::Event
  std::uint64_t events_ = 0;
  std::uint64_t sent_[kMessageTypes] = {};
  std::uint64_t became_[kRoles] = {};
  Counts configurations_;
};

}  // namespace raftarium::hunt
