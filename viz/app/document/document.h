#pragma once
// Document: everything that the user works on, as one value. Watch, Compare, Measure and Edit logs are views of it.
// Undo, the stored session, the page's address and shared links all come from it.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "base/result.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/answer_card.h"
#include "viz/actions/commands.h"

namespace raftarium::viz {

// The parts of a document that need no simulation.
struct Notes {
  // Null: the usual failover. Its scenario counts only in a lesson or an exercise, which may bring their own.
  std::shared_ptr<const measure::Experiment> question{};
  std::optional<EditedTable> table{};  // nullopt: the logs of the present moment
  friend bool operator==(const Notes&, const Notes&) = default;
};

struct Document {
  std::uint64_t serial = 0;  // changes whenever another cluster is opened
  std::string name;
  bool built_in = false;  // a link needs only the name
  lab::TimelineState runs;
  std::optional<lab::BranchId> other;  // of A and B, the one that is not the current branch
  bool other_is_a = false;
  Notes notes;
  View view = View::Watch;
  std::shared_ptr<const AnswerCard> answer{};  // beside the cluster; may be null

  // Ignores what the user only looks at: the view, the answer, the current branch and the time.
  bool has_same_content(const Document& document) const;
};

void store_notes(const Notes& notes, lab::KeptSession& session);
base::Result<Notes> notes_in(const lab::KeptSession& session);

}  // namespace raftarium::viz
