#pragma once
// ReplayedStep: everything that is known about one step. Shared by the files that turn it into a DecisionMark.

#include "lab/telling/decision_words.h"
#include "lab/timeline/decisions.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {

struct ReplayedStep : lab::DecidedStep {
  const lab::Timeline& timeline;  // at this step or later
  const sim::World& before;
};

using lab::as_sentence;
using lab::entry_in;
using lab::index_in;

// Each fills its part of the mark, and may read the parts before it.
void add_cause(const ReplayedStep& step, DecisionMark& mark);     // causes.cpp: title, fields and entries
void add_verdict(const ReplayedStep& step, DecisionMark& mark);   // verdicts.cpp
void add_evidence(const ReplayedStep& step, DecisionMark& mark);  // evidence.cpp: cells and tally

}  // namespace raftarium::viz
