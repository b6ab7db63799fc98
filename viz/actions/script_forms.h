#pragma once
// Script forms: change a scenario's actions, moments and heading without JSON. Pure.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "lab/timeline/action_marks.h"
#include "viz/actions/forms.h"

namespace raftarium::viz {

// A form for one part of a scenario.
struct ScriptForm {
  enum class Part : std::uint8_t { Action, Moment, Heading };
  Part part = Part::Heading;
  std::size_t index = 0;  // in the scenario's actions or moments
  Form form;
  raft::NodeId hit{};  // ActionMark::node

  bool can_delete() const { return part == Part::Action || part == Part::Moment; }
};

// REQUIRES for all that follow: `index` is in range, and `mark` belongs to that action.
ScriptForm action_form(const lab::Scenario& script, std::size_t index, const lab::ActionMark& mark,
                       std::size_t members);
ScriptForm moment_form(const lab::Scenario& script, std::size_t index);
ScriptForm heading_form(const lab::Scenario& script);

// The scenario with the form's values. It can be saved and opened again; otherwise the error says what is wrong.
base::Result<lab::Scenario> with_form(lab::Scenario script, const ScriptForm& edit);
// The same with an action at another time. An action with a trigger keeps it unless it moves before the trigger.
base::Result<lab::Scenario> with_action_at(lab::Scenario script, std::size_t index,
                                           const lab::ActionMark& mark, sim::TimeUs time_us);

}  // namespace raftarium::viz
