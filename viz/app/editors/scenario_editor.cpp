#include "viz/app/editors/scenario_editor.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/encoding.h"
#include "base/sort.h"
#include "base/strings.h"
#include "base/text.h"
#include "lab/scenario/settings.h"
#include "lab/telling/action_words.h"
#include "lab/timeline/action_order.h"
#include "lab/timeline/failed_expectations.h"
#include "viz/actions/exports.h"
#include "viz/app/activities/activity.h"
#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxLabelBytes = 60;  // of an action in a notice

using classroom::name_from_title;

// In a very long run, an action by hand on a message cannot be expressed without steps.
std::string lost_action_note(const lab::Timeline& timeline) {
  for (const lab::ActionMark& mark : *timeline.action_marks()) {
    if (mark.state == lab::ActionMark::State::Done && !mark.action.skip.empty())
      return ". It skips an action, because " + mark.action.skip + ". A recording keeps it";
  }
  return "";
}

// A changed setting removes all expectations, so the count starts from the scenario that was opened.
std::string lost_expectations_note(const lab::Scenario& original, const lab::Scenario& saved) {
  if (saved.expectations.size() >= original.expectations.size()) return "";
  const std::size_t count = original.expectations.size() - saved.expectations.size();
  return base::text(". It leaves out ", base::counted(count, "expectation"), " that no longer ",
                    count == 1 ? "applies" : "apply");
}

}  // namespace

void ScenarioEditor::carry_out(const cmd::ScriptCommand& command) {
  if (!bench_.activity().allows_edits())
    return bench_.say("A scenario can only be edited in free play.", false);
  if (!std::holds_alternative<cmd::SaveScenario>(command)) bench_.playback().pause();
  const lab::Timeline& timeline = bench_.timeline();
  const lab::Scenario script = timeline.script();
  const auto marks = timeline.action_marks();
  const std::optional<ScriptForm> form = bench_.selection().script.form;
  // Other commands may have changed the scenario since the form was opened.
  const bool is_current =
      form &&
      (!form->can_delete() ||
       form->index < (form->part == ScriptForm::Part::Action ? marks->size() : script.moments.size()));
  match(
      command, [&](const cmd::ListScript&) { show_list(); },
      [&](const cmd::EditAction& edit) {
        if (edit.index < marks->size())
          show_form(
              action_form(script, edit.index, (*marks)[edit.index], timeline.world().members().size()));
      },
      [&](const cmd::MoveAction& move) {
        if (move.index < marks->size()) move_action(move.index, move.time_us);
      },
      [&](const cmd::EditMoment& edit) {
        if (edit.index < script.moments.size()) show_form(moment_form(script, edit.index));
      },
      [&](const cmd::AddMoment&) {
        show_form(new_moment_form(timeline.now_us(), timeline.world().places().current(timeline.now_us())));
      },
      [&](const cmd::EditHeading&) { show_form(heading_form(script)); },
      [&](const cmd::ApplyEdit&) {
        if (is_current) apply(*form);
      },
      [&](const cmd::DeleteEdited&) {
        if (is_current && form->can_delete()) remove(*form);
      },
      [&](const cmd::AddToAssignment&) { add_to_set(); }, [&](const cmd::SaveScenario&) { save(); });
}

void ScenarioEditor::show_list() {
  const lab::Timeline& timeline = bench_.timeline();
  const lab::Scenario& scenario = timeline.scenario();
  const auto when = [](const std::optional<sim::TimeUs>& time_us) {
    return time_us ? base::seconds(*time_us) : std::string("on a trigger");
  };
  std::vector<ScriptRow> rows;
  const auto marks = timeline.action_marks();
  for (std::size_t i = 0; i < marks->size(); ++i) {
    const lab::ActionMark& mark = (*marks)[i];
    const std::string why = mark.why.empty() ? "" : ": " + mark.why;
    rows.push_back({true, i, mark.time_us,
                    when(mark.time_us) + "   " + kept(action_label(mark, scenario.cluster.names)) + why,
                    !why.empty()});
  }
  for (std::size_t i = 0; i < scenario.moments.size(); ++i) {
    std::optional<sim::TimeUs> time_us;
    for (const lab::MomentPlace& place : timeline.moments()) {
      if (place.number == i) time_us = place.time_us;
    }
    rows.push_back({false, i, time_us, when(time_us) + "   Moment: " + scenario.moments[i].name});
  }
  base::sort_stably(rows, [](const ScriptRow& a, const ScriptRow& b) {
    return a.time_us.value_or(lab::kMaxDurationUs) < b.time_us.value_or(lab::kMaxDurationUs);
  });
  bench_.selection().script.rows = std::move(rows);
  bench_.open_popup("script");
}

void ScenarioEditor::show_form(ScriptForm form) {
  bench_.selection().script.form = std::move(form);
  bench_.open_popup("script_form");
}

// The form stays open with the error, or closes because it is gone from the selection.
void ScenarioEditor::apply(const ScriptForm& form) {
  const lab::Scenario before = bench_.timeline().script();
  auto changed = with_form(before, form);
  if (!changed) {
    if (auto& open = bench_.selection().script.form) open->form.error = changed.error().message;
    return;
  }
  bench_.selection().script.form.reset();
  if (lab::to_json(*changed, false) == lab::to_json(before, false)) return;
  if (form.part == ScriptForm::Part::Action) return revise(std::move(*changed), "Edited", form.index);
  annotate(std::move(*changed),
           form.part == ScriptForm::Part::Heading
               ? "Title and description changed."
               : "Moment named. Playback will pause there, and show its name and text.");
}

void ScenarioEditor::remove(const ScriptForm& form) {
  bench_.selection().script.form.reset();
  lab::Scenario script = bench_.timeline().script();
  const auto place = static_cast<std::ptrdiff_t>(form.index);
  if (form.part == ScriptForm::Part::Action) {
    script.actions.erase(script.actions.begin() + place);
    revise(std::move(script), "Deleted", form.index);
  } else {
    script.moments.erase(script.moments.begin() + place);
    annotate(std::move(script), "Moment deleted.");
  }
}

void ScenarioEditor::move_action(std::size_t index, sim::TimeUs time_us) {
  const lab::Timeline& timeline = bench_.timeline();
  const lab::ActionMark mark = (*timeline.action_marks())[index];
  if (mark.time_us == time_us) return;
  auto changed = with_action_at(timeline.script(), index, mark, time_us);
  if (!changed) return bench_.say(changed.error().message, true);
  revise(std::move(*changed), "Moved", index);
}

// `index`: the action, before the change.
void ScenarioEditor::revise(lab::Scenario script, const std::string& verb, std::size_t index) {
  const auto marks = bench_.timeline().action_marks();
  const std::string label = kept(action_label((*marks)[index], script.cluster.names));
  const std::string name = verb + ": " + std::string(base::beginning(label, kMaxLabelBytes));
  keep_moments_in_place(*marks, index, script);
  const std::string moved = lab::displacement_warning(bench_.timeline().script(), script);
  const bool is_in_both =
      !bench_.has_variant() || (bench_.shows_both_runs() && revise_other(script, index));
  bench_.revise(std::move(script));
  bench_.say(name +
                 (is_in_both                    ? ""
                  : bench_.runs()->other_is_a() ? ", only in B"
                                                : ", only in A") +
                 (moved.empty() ? "" : ". " + moved) + ". Undo reverts it.",
             false);
}

// Returns false if the other run has other actions, or lacks the action's server. An action that is only moved keeps
// its own server there.
bool ScenarioEditor::revise_other(const lab::Scenario& script, std::size_t index) {
  const std::vector<lab::Action> before = bench_.timeline().script().actions;
  lab::Scenario other = bench_.runs()->other().script();
  const auto is_alike = [](const lab::Action& a, const lab::Action& b) {
    return a.command.kind == b.command.kind;
  };
  if (!std::ranges::equal(before, other.actions, is_alike)) return false;
  if (script.actions.size() < before.size()) {
    other.actions.erase(other.actions.begin() + static_cast<std::ptrdiff_t>(index));
  } else {
    lab::Action& action = other.actions[index];
    const lab::Action own = std::exchange(action, script.actions[index]);
    if (action.at_us == own.at_us) action.follows = own.follows;
    if (action.command == before[index].command) {
      action.command = own.command;
      action.skip = own.skip;
    }
  }
  keep_moments_in_place(*bench_.runs()->other().action_marks(), index, other);
  other.duration_us = std::max(other.duration_us, script.duration_us);
  other = lab::with_cluster(other, other.cluster);
  if (!lab::parse_scenario(other.name, lab::to_json(other, false))) return false;
  bench_.revise_other(std::move(other));
  return true;
}

void ScenarioEditor::annotate(lab::Scenario script, const std::string& notice) {
  bench_.timeline().annotate(std::move(script.title), std::move(script.description),
                             std::move(script.moments));
  bench_.set_finished_lesson(false);
  bench_.begin_free_play();  // removes the card, which may show the old text
  bench_.source().rebuild();
  bench_.say(notice, false);
}

void ScenarioEditor::save() {
  if (!host_.save) return;
  const lab::Scenario script = lab::without_failed_expectations(bench_.timeline().script_to_save());
  const auto saved = host_.save(name_from_title(script.title) + ".json", lab::to_json(script, true));
  bench_.say(saved ? *saved + lost_action_note(bench_.timeline()) +
                         lost_expectations_note(bench_.timeline().original(), script) +
                         other_branches_note(bench_.timeline(), bench_.compared_run())
                   : saved.error().message,
             !saved);
}

void ScenarioEditor::add_to_set() {
  const lab::Scenario script = bench_.timeline().script_to_save();
  const auto name =
      catalog_.import_file(name_from_title(script.title) + ".json", lab::to_json(script, false));
  if (!name) return bench_.say(name.error().message, true);
  MakingSet& making = bench_.selection().gallery.making;
  if (making.set.place(*name) == 0) making.set.toggle(*name);
  if (const std::string lost = lost_action_note(bench_.timeline()); !lost.empty())
    bench_.say("Added" + lost + '.', true);
  bench_.open_popup("make_set");
}

}  // namespace raftarium::viz
