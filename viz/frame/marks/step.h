#pragma once
// ReplayedStep: everything that is known about one step. Shared by the files that turn it into a DecisionMark.

#include <vector>

#include "lab/timeline/decisions.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {

struct ReplayedStep {
  const lab::Timeline& timeline;  // at this step or later
  const sim::World& before;
  const sim::World& after;
  std::vector<raft::Decision> decisions{};  // of the server that the step is about
  const raft::Message* message = nullptr;   // that it has handled, if there was exactly one

  // These return the last one, or null. A decision that was taken comes before one that was not.
  const raft::Decision* find(raft::Rule rule) const;
  const sim::Event* find(sim::Event::Kind kind) const;
};

inline raft::Index index_in(const raft::Decision& decision, std::size_t value) {
  return raft::Index(decision.values.at(value).number);
}
// Returns nullopt if the log has no such entry, or has compacted it.
std::optional<raft::Entry> entry_in(const sim::World& world, raft::NodeId server, raft::Index index);

// Whether the entry that a leader appends by Rule::ClientWrite, or counts by Rule::Commit, is a membership change.
inline bool is_membership_change(const ReplayedStep& step, const raft::Decision& decision) {
  if (decision.rule != raft::Rule::ClientWrite && decision.rule != raft::Rule::Commit) return false;
  const auto entry = entry_in(step.after, decision.node, index_in(decision, 0));
  return entry && entry->type != raft::EntryType::Normal;
}

// "the link is cut" becomes "The link is cut."
std::string as_sentence(std::string clause);

// Each fills its part of the mark, and may read the parts before it.
void add_cause(const ReplayedStep& step, DecisionMark& mark);     // causes.cpp: title, fields and entries
void add_verdict(const ReplayedStep& step, DecisionMark& mark);   // verdicts.cpp
void add_evidence(const ReplayedStep& step, DecisionMark& mark);  // evidence.cpp: cells and tally

}  // namespace raftarium::viz
