#pragma once
// Which of a moment's drafts Make an exercise is about.

#include <algorithm>

#include "classroom/making/drafts.h"
#include "viz/actions/panel_states.h"

namespace raftarium::viz {

// The first one unless the teacher has chosen another. Null while there is none.
inline const classroom::Draft* chosen_draft(const classroom::Drafts& drafts, const MakerView& view) {
  const std::vector<classroom::Draft>& all =
      view.predicts || view.is_of_table ? drafts.questions() : drafts.goals();
  const auto found = std::ranges::find(all, view.chosen, &classroom::Draft::label);
  return found != all.end() ? &*found : all.empty() ? nullptr : &all.front();
}

// It begins as the draft's own.
inline MakerView::Wording& wording_of(const classroom::Draft& draft, MakerView& view) {
  return view.wordings.try_emplace(draft.label, "", draft.hints).first->second;
}

}  // namespace raftarium::viz
