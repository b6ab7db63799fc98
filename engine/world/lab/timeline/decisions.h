#pragma once
// Decisions in a simulation. A world does not record them, because only the tabs Rules and Code need them. They are
// observed by playing a copy again.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"
#include "raft/decision.h"
#include "raft/raw_node.h"
#include "sim/world.h"

namespace raftarium::lab {

// What a bug switch has changed.
struct BugEffect {
  raft::Bug bug;
  raft::MessageType message_type;  // as in raft::Mistake
  std::string sentence;            // as in the story
};

// What else happened to a member in a step. It tells apart the places in the code that report the same decision.
struct StepContext {
  std::vector<BugEffect> bugs;
  raft::MessageType received = raft::MessageType::MsgHup;  // MsgHup if no message arrived
  raft::Refusal ignored = raft::Refusal::None;             // why it ignored a message
  bool has_committed = false;
  bool is_hooked = false;  // changed rules or a player may answer in place of the rules
};

struct TimedDecision {
  raft::Decision decision;
  std::uint64_t step = 0;   // World::steps() after it: equal for the decisions of one step
  std::uint64_t event = 0;  // World::moments() after it
  sim::TimeUs time_us = 0;
  StepContext context{};
};

// A step that was played again.
struct LastStep {
  const sim::World& before;
  const sim::World& after;
  std::vector<TimedDecision> decisions;
};

// Collects the decisions of all members, one step at a time.
class DecisionLog : private raft::Observer {
 public:
  DecisionLog() { want_decisions(true); }

  // Calls `step`, which takes one step of `stepped`: a Run, a World or a Member. Servers can be added in any step, so
  // the observer is set each time.
  template <class Stepped, class Step>
  void observe_step(Stepped& stepped, const sim::World& world, const Step& step) {
    const std::size_t known = decisions.size();
    const std::size_t old_mistakes = world.events().empty() ? world.mistakes().size() : 0;
    stepped.set_tracer(this);
    step();
    stepped.set_tracer(nullptr);
    stamp(known, old_mistakes, world);
  }

  std::vector<TimedDecision> decisions;  // oldest first

 private:
  void stamp(std::size_t from, std::size_t old_mistakes, const sim::World& world);
  void observe(const raft::Event& /*event*/) override {}
  void decided(const raft::Decision& decision) override { decisions.push_back({decision}); }
};

// Looks for the next time that a server applies a rule. It plays a copy, so the branch does not grow.
class RuleSearch {
 public:
  RuleSearch(const Timeline& timeline, raft::Rule rule);

  // Takes at most `most_steps`. Returns true if the rule has fired, or if it does not fire until `until_us`.
  bool advance(sim::TimeUs until_us, std::uint64_t most_steps);
  const std::optional<TimedDecision>& found() const { return found_; }

 private:
  Run run_;
  Journal journal_;
  raft::Rule rule_;
  std::optional<TimedDecision> found_;
};

// The decisions that its receiver would make if this message arrived now, in their order. Empty if the message is not
// in flight, or if the receiver does not run.
std::vector<raft::Decision> decisions_on_arrival(const sim::World& world, std::uint64_t message);

}  // namespace raftarium::lab
