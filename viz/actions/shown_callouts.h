#pragma once
// Which callouts the stage shows at a server, given the step, the selection and the lesson. Pure.

#include "viz/actions/panel_states.h"
#include "viz/frame/marks/callouts.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {

// Everything besides the server that the choice depends on.
struct CalloutContext {
  const Frame& frame;
  const Guidance& guide;
  const DecisionMark* decision = nullptr;   // null while time runs
  const DecisionMark* differing = nullptr;  // in a comparison: where this run has parted from the other
  bool is_selected = false;
  bool in_rows = false;  // the rows have their own places for values and for a log's progress
  // Texts that depend on the layout.
  Words loss{};    // what became of the lost entries; empty if the layout draws them itself, or none
  Words values{};  // the store, shortened to fit; needed only if shows_values()
  Passing<Callout> log_notes{};  // of its row
};

// Whether a step of an answer asks for this detail. `decision` may be null.
inline bool asks_for(const Guidance& guide, const DecisionMark* decision, lab::StageDetail detail) {
  return guide.shows(detail) || (decision != nullptr && decision->pointed.details.has(detail));
}

bool shows_values(const CalloutContext& context, const MemberView& member);

// Harm comes first, and the rest in the order of Callout::Kind. Unless the server is selected, there are at most three
// rows, and at most one of them has a tally. The steps of a read count as one row, and a lease is extra.
Passing<Callout> shown_callouts(const CalloutContext& context, const MemberView& member);

}  // namespace raftarium::viz
