// The menu of a row in the list of moves, and the form that edits an action, a moment or the heading.

#include <algorithm>
#include <ranges>
#include <vector>

#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

struct MoveOffer {
  const char* name;
  const char* label;
  std::vector<Steering> steerings;
};

std::vector<MoveOffer> offers_for_move(const lab::MoveList& list, const lab::MoveList::Move& move) {
  using Kind = sim::Command::Kind;
  const lab::ActionMark& first = list.action(move.first);
  const Kind kind = first.action.command.kind;
  const auto actions =
      std::views::iota(move.first, move.first + move.count) | std::ranges::to<std::vector>();
  std::vector<MoveOffer> offers;
  if (move.count == 1 && (kind == Kind::Deliver || kind == Kind::Drop)) {
    offers.push_back({"reverse",
                      kind == Kind::Drop ? "Deliver it instead" : "Drop it instead",
                      {cmd::ReverseDelivery{move.first}}});
  }
  if (move.count == 1 && !sim::names_message(first.action.command))
    offers.push_back({"change", "Change …", {cmd::EditAction{list.order[move.first]}}});
  if (first.time_us && list.column_at(first.event) != nullptr)
    offers.push_back({"replace", "Make other moves instead", {cmd::DeleteActions{actions, true}}});
  if (first.time_us)
    offers.push_back({"insert", "Insert moves before it", {cmd::InsertBefore{move.first}}});
  offers.push_back({"delete", "Delete", {cmd::DeleteActions{actions}}});
  return offers;
}

std::vector<MoveOffer> offers_for_note(const lab::MoveList& list, std::size_t moment) {
  const std::optional<lab::Position>& position =
      std::ranges::find(list.notes, moment, &lab::MoveList::Note::moment)->position;
  const bool is_in_place =
      position && list.scenario->moments[moment].is_note() && list.note_at(*position)->moment == moment;
  return {{"change", is_in_place ? "Edit" : "Edit …",
           is_in_place ? std::vector<Steering>{cmd::Seek{*position}, cmd::AddNote{}}
                       : std::vector<Steering>{cmd::EditMoment{moment}}},
          {"delete", "Delete", {cmd::WriteNote{moment, ""}}}};
}

void draw_offers_of_row(const Frame& frame, const Selection& selection, CommandSink& commands, Ui& ui) {
  const bool asked = selection.open_popup == "move";
  if (!asked && !ImGui::IsPopupOpen("move")) return;
  const MovesView::Menu& menu = selection.moves.menu;
  std::vector<MoveOffer> offers;
  // Undo may have changed the list.
  if (const lab::MoveList* list = frame.moves.get(); list != nullptr && menu.move) {
    if (menu.move->last() < list->order.size()) offers = offers_for_move(*list, *menu.move);
  } else if (list != nullptr && menu.note < list->notes.size()) {
    offers = offers_for_note(*list, menu.note);
  }
  const float row = ui.narrow() ? kTouchRow : 32;
  const Vec2 size{220, row * static_cast<float>(offers.size()) + 10};
  if (!ui.open_popup("move", asked, {menu.button.right() - size.x, beside_button(menu.button, size).y},
                     size))
    return;
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  ImGui::Dummy({1, size.y - 1});
  Rect rest{corner.x, corner.y + 4, ImGui::GetWindowWidth(), size.y};
  for (const MoveOffer& offer : offers) {
    if (!ui.button(rest.cut_top(row).inset(4, 1),
                   {Words("move.") + offer.name, offer.label, "", "", Icon::None, Button::Style::Row}))
      continue;
    for (const Steering& steering : offer.steerings) commands.steer(steering);
    ImGui::CloseCurrentPopup();
  }
  if (offers.empty()) ImGui::CloseCurrentPopup();
  ui.close_popup();
}

void draw_script_form(Selection& selection, CommandSink& commands, Ui& ui) {
  const bool asked = selection.open_popup == "script_form";
  if (!selection.moves.form) {
    // The edit has been carried out.
    if (ImGui::IsPopupOpen("script_form") && ui.open_popup("script_form", false, {}, {1, 1})) {
      ImGui::CloseCurrentPopup();
      ui.close_popup();
    }
    return;
  }
  ScriptForm& edit = *selection.moves.form;
  const FormLook look{"script_form", "Apply", edit.can_delete(), edit.part != ScriptForm::Part::Action};
  const FormAnswer answer = begin_form(edit.form, look, asked, ui);
  if (answer == FormAnswer::Closed) {
    if (!asked && selection.wanted_popup != "script_form") selection.moves.form.reset();
    return;
  }
  if (answer == FormAnswer::Accepted) commands.steer(cmd::ApplyEdit{});
  if (answer == FormAnswer::Deleted) commands.steer(cmd::DeleteEdited{});
  ui.close_popup();
}

}  // namespace

void draw_move_menu(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui) {
  draw_offers_of_row(frame, selection, commands, ui);
  draw_script_form(selection, commands, ui);
}

}  // namespace raftarium::viz
