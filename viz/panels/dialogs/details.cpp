// The details of the last decision: what its server was given, all that it did, and buttons for single events.

#include <algorithm>

#include "viz/actions/controls.h"
#include "viz/drawing/column.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

void lay_out_details(const Frame& frame, const DecisionMark& mark, Column& column) {
  const Ui& ui = column.ui;
  const Theme& theme = ui.theme();
  column.paragraph(ui.semibold(type::kLarge, theme.text), mark.title, "details.title");
  Words fields;
  for (const auto& [name, value] : mark.fields)
    fields += (fields.empty() ? "" : "\n") + Words(name) + " " + value;
  for (const EntryView& entry : mark.entries)
    fields += (fields.empty() ? "entry " : "\nentry ") + digits(entry.index.value()) + ": " +
              name_of_entry(entry) + ", term " + digits(entry.term.value());
  column.gap(fields.empty() ? 0 : 8);
  column.paragraph(ui.mono(type::kBody, theme.text), fields, "details.fields");
  Words effects(mark.gist.what == mark.title ? mark.gist.why : mark.gist.what + " " + mark.gist.why);
  for (const DecisionMark::Sentence& one : mark.side_effects)
    effects += "\n" + Words(one.what) + (effects.contains(one.why) ? "" : " " + one.why);
  Words counted;
  for (const MemberView& voter : frame.members) {
    if (mark.tally.yes[static_cast<std::size_t>(voter.id.value())])
      counted += (counted.empty() ? "\nCounted: " : ", ") + server_name(frame, voter.id);
  }
  if (!counted.empty()) effects += counted + ".";
  if (*mark.timer != '\0') effects += Words("\nIts election ") + mark.timer + ".";
  if (const MemberView* server = find_member(frame, mark.server);
      server != nullptr && mark.change &&
      mark.change->before.hard_state.vote != mark.change->after.hard_state.vote) {
    const raft::NodeId vote = mark.change->after.hard_state.vote;
    effects +=
        "\nvotedFor is now " + (vote == raft::kNone ? Words("none") : server_name(frame, vote)) + ".";
  }
  column.gap(8);
  column.paragraph(ui.regular(type::kBody, theme.text), effects, "details.effects");
  column.gap(8);
}

}  // namespace

void draw_details(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui) {
  constexpr Vec2 kMargin{16, 14};
  const bool asked = selection.open_popup == "details";
  if (!asked && !ImGui::IsPopupOpen("details")) return;
  const DecisionMark* mark = frame.decision.get();
  const Rect* link = ui.find_region("caption.details");
  const float width = std::min(400.0F, ImGui::GetIO().DisplaySize.x - 18);
  Column probe{ui, false, 0, width - 2 * kMargin.x, 0};
  if (mark != nullptr) lay_out_details(frame, *mark, probe);
  // An answer has its own steps.
  const float row = selection.guide.is_answer() ? 0 : ui.narrow() ? kTouchTarget : 30;
  const Vec2 size{width, probe.y + row + 2 * kMargin.y};
  const Vec2 corner = link != nullptr ? Vec2{link->right() - width, link->y - size.y - 4} : Vec2{};
  if (!ui.open_popup("details", asked, corner, size)) return;
  const Vec2 origin = vec(ImGui::GetCursorScreenPos()) + kMargin;
  Column column{ui, true, origin.x, probe.width, origin.y};
  mark != nullptr ? lay_out_details(frame, *mark, column) : ImGui::CloseCurrentPopup();
  Rect buttons{origin.x, column.y, probe.width, row};
  for (const char* name : {"previous_event", "next_event"}) {
    const Control& control = control_named(name);
    if (row > 0 && ui.button(buttons.cut_left(probe.width / 2).inset(2, 0),
                             {Words("details.") + name, control.words(), control.label, control.key}))
      perform(control, frame, selection, commands);
  }
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, size.y - 2 * kMargin.y});
  ui.close_popup();
}

}  // namespace raftarium::viz
