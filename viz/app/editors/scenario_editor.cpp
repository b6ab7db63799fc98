#include "viz/app/editors/scenario_editor.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "base/writing_systems.h"
#include "lab/scenario/settings.h"
#include "lab/telling/action_words.h"
#include "lab/timeline/action_order.h"
#include "lab/timeline/failed_expectations.h"
#include "lab/timeline/move_edits.h"
#include "viz/actions/exports.h"
#include "viz/actions/link_view.h"
#include "viz/app/activities/activity.h"
#include "viz/frame/action_labels.h"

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

lab::NamedMoment moment_here(const lab::Timeline& timeline) {
  return {timeline.now_us(), std::nullopt, "", "", timeline.world().places().current(timeline.now_us())};
}

}  // namespace

void ScenarioEditor::carry_out(const cmd::ScriptCommand& command) {
  if (!bench_.activity().allows_edits())
    return bench_.say("A scenario can only be edited in free play.", false);
  if (!std::holds_alternative<cmd::SaveScenario>(command)) bench_.playback().pause();
  const lab::Timeline& timeline = bench_.timeline();
  const lab::Scenario script = timeline.script();
  const auto marks = timeline.action_marks();
  const std::optional<ScriptForm> form = bench_.selection().moves.form;
  // Other commands may have changed the scenario since the form was opened.
  const bool is_current =
      form &&
      (!form->can_delete() ||
       form->index < (form->part == ScriptForm::Part::Action ? marks->size() : script.moments.size()));
  match(
      command, [&](const cmd::ListMoves&) { show_list(); },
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
      [&](const cmd::DeleteActions& deleted) { delete_actions(deleted); },
      [&](const cmd::InsertBefore& insert) {
        if (insert.action >= marks->size() || !timeline.moves()->action(insert.action).time_us) return;
        bench_.seek(timeline.moves()->before(insert.action));
        bench_.selection().moves.inserts = true;
      },
      [&](const cmd::ReverseDelivery& reverse) {
        if (reverse.action < marks->size()) reverse_delivery(reverse.action);
      },
      [&](const cmd::AddNote&) { begin_note(); }, [&](const cmd::WriteNote& note) { write_note(note); },
      [&](const cmd::ToggleStart&) { toggle_start(); },
      [&](const cmd::Rename& rename) {
        if (const std::string title = replay_title(rename.title); !title.empty()) bench_.rename(title);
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
  if (!is_about_runs(bench_.view())) bench_.set_view(View::Watch);
  Selection& selection = bench_.selection();
  selection.open(Tab::Moves);
  if (selection.narrow) selection.dock.high = true;
}

void ScenarioEditor::begin_note() {
  const auto moves = bench_.timeline().moves();
  const std::vector<lab::NamedMoment>& moments = moves->scenario->moments;
  const lab::MoveList::Note* note = moves->note_at(bench_.timeline().position());
  if (note == nullptr && moments.size() >= lab::kMaxMoments)
    return bench_.say(base::text("A run has at most ", lab::kMaxMoments, " notes. Delete one first."),
                      true);
  show_list();
  MovesView& view = bench_.selection().moves;
  if (note == nullptr) return view.begin_writing(MovesView::Writes::NewNote, "");
  view.note = note->moment;
  view.begin_writing(MovesView::Writes::Note, moments[note->moment].say);
  if (moves->start && note->after <= moves->start->after) view.unfolded.insert(0);  // the setup
}

void ScenarioEditor::write_note(const cmd::WriteNote& note) {
  const lab::Timeline& timeline = bench_.timeline();
  std::vector<lab::NamedMoment> moments = timeline.scenario().moments;
  const std::string text = base::printable(base::trimmed(note.text));
  if (note.moment ? *note.moment >= moments.size() || moments[*note.moment].say == text : text.empty())
    return;
  if (const std::size_t length = base::character_count(text); length > lab::kMaxMomentText) {
    bench_.selection().moves.begin_writing(
        note.moment ? MovesView::Writes::Note : MovesView::Writes::NewNote, text);
    return bench_.say(base::text("A note has at most ", lab::kMaxMomentText,
                                 " characters, and this one has ", length, '.'),
                      true);
  }
  if (!note.moment) {
    // Players find the moments of one instant in the order of this list.
    const auto moves = timeline.moves();
    const auto later = std::ranges::find_if(moves->notes, [&](const lab::MoveList::Note& one) {
      return one.after > moves->made_by(timeline.event_count()) || !one.position ||
             one.position->time_us > timeline.now_us();
    });
    const std::size_t index = later == moves->notes.end() ? moments.size() : later->moment;
    moments.insert(moments.begin() + static_cast<std::ptrdiff_t>(index), moment_here(timeline))->say = text;
  } else if (text.empty()) {
    moments.erase(moments.begin() + static_cast<std::ptrdiff_t>(*note.moment));
  } else {
    moments[*note.moment].say = text;
  }
  set_notes(std::move(moments), timeline.scenario().start);
}

void ScenarioEditor::toggle_start() {
  const lab::Timeline& timeline = bench_.timeline();
  const auto moves = timeline.moves();
  const bool is_here = moves->start && moves->start->after == moves->made_by(timeline.event_count()) &&
                       moves->scenario->start->at_us == timeline.now_us();
  set_notes(timeline.scenario().moments, is_here ? std::nullopt : std::optional(moment_here(timeline)));
  if (!bench_.selection().narrow) show_list();
}

void ScenarioEditor::set_notes(std::vector<lab::NamedMoment> moments,
                               std::optional<lab::NamedMoment> start) {
  bench_.timeline().set_notes(std::move(moments), std::move(start));
  bench_.set_finished_lesson(false);
  bench_.begin_free_play();  // removes the card, which may show the old text
  bench_.source().rebuild();
}

void ScenarioEditor::delete_actions(const cmd::DeleteActions& command) {
  const auto moves = bench_.timeline().moves();
  if (command.actions.empty() || std::ranges::max(command.actions) >= moves->order.size()) return;
  revise(lab::without_actions(bench_.timeline(), command.actions), "Deleted",
         moves->order[command.actions.front()]);
  bench_.selection().moves.inserts = command.then_inserts;
}

void ScenarioEditor::reverse_delivery(std::size_t action) {
  using Kind = sim::Command::Kind;
  const std::size_t index = bench_.timeline().moves()->order[action];
  lab::Scenario script = bench_.timeline().script();
  sim::Command& command = script.actions[index].command;
  if (command.kind != Kind::Deliver && command.kind != Kind::Drop) return;
  command.kind = command.kind == Kind::Drop ? Kind::Deliver : Kind::Drop;
  command.at_once = command.kind == Kind::Deliver && !sim::is_about_client(command);
  revise(std::move(script), "Changed", index);
}

void ScenarioEditor::insert(const std::vector<sim::Command>& commands, lab::Press press) {
  for (const sim::Command& command : commands) {
    if (const base::Status possible = bench_.source().check(command); !possible) {
      if (press != lab::Press::Same) bench_.notices().report(possible);
      continue;
    }
    const std::size_t action = bench_.timeline().moves()->made_by(bench_.timeline().event_count());
    bench_.revise(
        lab::with_action_here(bench_.timeline(), command, std::exchange(press, lab::Press::Same)));
    bench_.seek(bench_.timeline().moves()->after(action));
  }
}

void ScenarioEditor::show_form(ScriptForm form) {
  bench_.selection().moves.form = std::move(form);
  bench_.open_popup("script_form");
}

// The form stays open with the error, or closes because it is gone from the selection.
void ScenarioEditor::apply(const ScriptForm& form) {
  const lab::Scenario before = bench_.timeline().script();
  auto changed = with_form(before, form);
  if (!changed) {
    if (auto& open = bench_.selection().moves.form) open->form.error = changed.error().message;
    return;
  }
  bench_.selection().moves.form.reset();
  if (lab::to_json(*changed, false) == lab::to_json(before, false)) return;
  if (form.part == ScriptForm::Part::Action) return revise(std::move(*changed), "Edited", form.index);
  annotate(std::move(*changed),
           form.part == ScriptForm::Part::Heading ? "Title and description changed." : "Moment changed.");
}

void ScenarioEditor::remove(const ScriptForm& form) {
  bench_.selection().moves.form.reset();
  if (form.part == ScriptForm::Part::Moment) return write_note({form.index, ""});
  const auto moves = bench_.timeline().moves();
  delete_actions(
      {{static_cast<std::size_t>(std::ranges::find(moves->order, form.index) - moves->order.begin())}});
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
  const auto before = bench_.timeline().moves();
  const lab::ActionMark& mark = (*before->marks)[index];
  const auto action =
      static_cast<std::size_t>(std::ranges::find(before->order, index) - before->order.begin());
  const bool is_deleted = script.actions.size() < before->marks->size();
  const bool is_moved = !is_deleted && script.actions[index].at_us != mark.action.at_us;
  const bool is_by_hand = !is_moved && mark.time_us && before->has_column_at(*mark.time_us);
  std::string label =
      is_by_hand ? before->label_of({action, 1}) : kept(action_label(mark, script.cluster.names));
  const std::size_t more = before->marks->size() - script.actions.size() - (is_deleted ? 1 : 0);
  std::string notice;
  if (more > 0) notice += base::text(", and ", more, " more");
  if (is_moved) lab::close_gap(*before->marks, index, script);
  const std::string moved = lab::displacement_warning(bench_.timeline().script(), script);
  if (bench_.has_variant() && !(bench_.shows_both_runs() && more == 0 && revise_other(script, index)))
    notice += bench_.runs()->other_is_a() ? ", only in B" : ", only in A";
  const std::optional<lab::Position> gap =
      is_by_hand ? std::optional(before->before(action)) : std::nullopt;
  bench_.revise(std::move(script));
  const auto after = bench_.timeline().moves();
  if (gap) bench_.seek(is_deleted || !after->action(action).time_us ? *gap : after->after(action));
  if (is_by_hand && !is_deleted) label = after->label_of({action, 1});
  notice = base::text(verb, ": ", base::beginning(label, kMaxLabelBytes), notice);
  if (!moved.empty()) notice += ". " + moved;
  if (is_by_hand && after->misfits > before->misfits)
    notice += ". The list marks the later moves that no longer fit";
  bench_.say(notice + ". Undo reverts it.", false);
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
  if (script.actions.size() < before.size() || script.actions[index].at_us != before[index].at_us)
    lab::close_gap(*bench_.runs()->other().action_marks(), index, other);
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
