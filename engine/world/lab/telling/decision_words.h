#pragma once
// What a server has decided in a step, and why, in short sentences with the values that decided. The stage's captions
// and the story's lines about deliveries both choose from these. What it does comes from the rulebook's
// captions, and why from grounds.h.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "lab/telling/grounds.h"
#include "lab/telling/rulebook.h"
#include "raft/decision.h"
#include "sim/world.h"

namespace raftarium::lab {

struct StatusChange {
  raft::Status before;
  raft::Status after;
};

// One server's part in the last step of `after`.
struct DecidedStep {
  const sim::World& after;
  raft::NodeId server{};
  std::vector<raft::Decision> decisions{};
  const raft::Message* message = nullptr;         // that it has handled, if there was exactly one
  std::optional<StatusChange> change{};           // if it ran both before and after the step
  const member::Member* member_before = nullptr;  // if null, no sentence tells of a skipped duplicate
  bool has_mistake = false;                       // a bug or a changed rule has altered a decision

  // These return the last one, or null. A decision that was taken comes before one that was not.
  const raft::Decision* find(raft::Rule rule) const;
  const sim::Event* find(sim::Event::Kind kind) const;
  raft::NodeId peer() const { return message != nullptr ? message->from : raft::kNone; }
  bool has_led() const { return change && change->before.soft_state.role == raft::Role::Leader; }
};

struct DecisionSentence {
  std::string what;  // "S4 refuses S5 its vote."
  std::string why{};
  std::optional<raft::Rule> rule{};
  std::string tag{};  // stands at the server, if nothing else would show it: "steps down"
};

struct WeighedSentence : DecisionSentence {
  RuleWeight weight = RuleWeight::Normal;
  bool is_taken = true;  // see raft::Decision::taken
};

// Appends the step's sentences in their order. If `all` is empty and a message has changed nothing, the one sentence
// has only a `why`.
void add_sentences(const DecidedStep& step, std::vector<WeighedSentence>& all);

// The receiver's part in the last step. REQUIRES: that has delivered a message by hand.
DecidedStep step_of_delivery(const sim::World& world);
// Its sentences; none unless the last step was such a delivery.
std::vector<WeighedSentence> sentences_of_delivery(const sim::World& world);

inline raft::Index index_in(const raft::Decision& decision, std::size_t value) {
  return raft::Index(decision.values.at(value).number);
}
// Returns nullopt if the log has no such entry, or has compacted it.
std::optional<raft::Entry> entry_in(const sim::World& world, raft::NodeId server, raft::Index index);
// Whether the entry that a leader appends by Rule::ClientWrite, or counts by Rule::Commit, is a membership change.
bool is_membership_change(const DecidedStep& step, const raft::Decision& decision);

}  // namespace raftarium::lab
