// The sequence diagram: a line for each member, messages as arrows between them, and elections, commits, crashes
// and cuts as marks. Time and moves run to the right. The wheel zooms, dragging moves, and a click selects a message or
// a moment.

#include <algorithm>
#include <cmath>

#include "viz/actions/walk.h"
#include "viz/drawing/text.h"
#include "viz/frame/summary.h"
#include "viz/stage/sequence/diagram.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

void move_and_zoom(const Diagram& d, Selection& selection, const Item& it) {
  const ImGuiIO& io = ImGui::GetIO();
  SequenceView& view = selection.sequence;
  if (it.hovered && io.MouseWheel != 0) {
    view.enlarge(std::exp2(io.MouseWheel * 0.5), d.stretched_at(io.MousePos.x), view.present_us);
  }
  if (it.dragged) {
    view.move(-static_cast<double>(io.MouseDelta.x) / d.plot.w * view.span_us);
  }
}

// Moves the selection through the messages in the order of sending, and scrolls to it.
List walk_trace(const Diagram& d, Selection& selection, Ui& ui) {
  const Frame& frame = d.frame;
  List keys;
  if (frame.trace.empty()) return keys;
  keys = ui.list("sequence");
  for (int i = keys.moved; i != 0; i -= i > 0 ? 1 : -1)
    selection.select_message(traced_beside(frame, selection.message, i > 0 ? 1 : -1));
  if (keys.moved == 0) return keys;
  SequenceView& view = selection.sequence;
  for (const lab::TracedMessage& m : frame.trace) {
    if (m.id != selection.message) continue;
    const double sent_us = d.stretched_us(m.sent_us, m.sent_event);
    if (sent_us < view.from_us || sent_us > view.from_us + view.span_us)
      view.move(sent_us - view.span_us / 2 - view.from_us);
  }
  return keys;
}

// Keeps the present in sight until the user scrolls away, and shows little of the time before the first move.
void follow_present(const Diagram& d, SequenceView& view) {
  view.present_us = d.stretched_us(d.frame.time_us, d.frame.event) +
                    (d.is_of_move(d.frame.event) ? d.column_us * 0.3 : 0);
  view.from_us = view.begins_us(view.present_us);
  if (!view.follows || d.moves == nullptr) return;
  const auto first = std::ranges::partition_point(d.moves->columns, [&](const lab::MoveList::Column& one) {
    return d.moves->moves[one.move].number == 0;
  });
  if (first == d.moves->columns.end()) return;
  const double begin_us = d.stretched_us(first->time_us, first->first_event) - d.column_us * 1.2;
  if (view.present_us >= begin_us) view.from_us = std::max(view.from_us, begin_us);
}

// It has the switch where the other arrangements have it.
void draw_sequence_buttons(Selection& selection, CommandSink& commands, Ui& ui, Rect row,
                           bool offers_export) {
  draw_switcher(ui, row.cut_right(switcher_width(ui, true)), selection.stage, false, true);
  row.cut_right(6);
  if (offers_export &&
      ui.button(row.cut_right(ui.button_width("Save as SVG")).inset(0, ui.narrow() ? 0 : 3),
                {"sequence.export", "Save as SVG", text::kExportSvg, "", Icon::None, Button::Style::Ghost}))
    commands.steer(cmd::Export{"svg"});
}

}  // namespace

void draw_sequence(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui,
                   const Rect& area, const StageOptions& options) {
  constexpr float kRoundTripsHeight = 30;
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.ground));
  ui.region("stage", area);
  Rect plot = area;
  if (options.offers_rows && (ImGui::GetIO().ConfigFlags & ImGuiConfigFlags_NoMouse) == 0) {
    const Rect row = area.inset(ui.narrow() ? 4.0F : 12.0F, ui.narrow() ? 6.0F : 10.0F)
                         .cut_top(ui.narrow() ? kTouchTarget : 30);
    draw_sequence_buttons(selection, commands, ui, row, options.offers_export);
    plot.cut_top(row.bottom() - area.y);
  }
  const float names =
      std::max(kLinesFrom,
               names_width(frame, ui.semibold(type::kBody, theme.text), area.w * 0.2F) + kBesideLineName);
  plot.cut_left(names);
  plot.cut_right(14);
  plot.cut_top(kAxis + 4);
  const Rect foot = plot.cut_bottom(kRoundTripsHeight);
  if (plot.w < 1 || plot.h < 1) return;
  SequenceView& view = selection.sequence;
  Diagram d{frame, plot, 0, view.from_us, view.span_us};
  d.names = names;
  if (frame.moves != nullptr && !frame.moves->columns.empty()) d.moves = frame.moves.get();
  d.has_client = d.moves != nullptr && !frame.requests.empty();
  d.row =
      plot.h / static_cast<float>(std::max<std::size_t>(1, frame.members.size()) + (d.has_client ? 1 : 0));
  if (d.moves != nullptr) {
    const float fitting = plot.w / (static_cast<float>(d.moves->columns.size()) + 2);
    d.column_us = SequenceView().span_us * static_cast<double>(std::clamp(fitting, 58.0F, 100.0F) / plot.w);
  }
  follow_present(d, view);
  const List keys = walk_trace(d, selection, ui);
  d.from_us = view.from_us;
  find_arrows(d);
  ui.begin_drawing();
  const Item it = ui.item("sequence", plot, false);
  const Vec2 mouse = vec(ImGui::GetIO().MousePos);

  if (ui.reads()) ui.read("At " + text::seconds(frame.time_us) + " s. " + summary_of(frame));
  draw_lines(d, ui, selection);
  draw_axis(d, ui);
  ui.list()->PushClipRect(im(plot.min() - Vec2{0, 4}), im(foot.max()), true);
  Pointed under = point_at(d, mouse, it.hovered && !it.held);
  if (keys.focused && !under.moment) under = chosen_moment(d, selection);
  const Causality causes = under.moment ? causality_of(*under.moment, frame.trace) : Causality{};
  view.causes = {causes.past.size(), causes.future.size()};
  if (!d.is_of_move(frame.event))
    line(ui.list(), {d.now(), plot.y}, {d.now(), plot.bottom()}, ink(theme.text), 1.5F);
  draw_arrows(d, ui, selection, under, causes);
  draw_client_arrows(d, ui);
  if (under.moment) draw_causes(d, ui, *under.moment, causes);
  draw_marks(d, ui);
  draw_labels(d, ui);
  draw_round_trips(d, ui, foot.y + 8);
  ui.list()->PopClipRect();

  move_and_zoom(d, selection, it);
  if (keys.focused) ui.ring(plot.inset(2, 2));
  explain_pointed(frame, under, view.causes, keys.focused ? std::optional(plot) : std::nullopt, ui);
  if (!it.clicked || it.dragged) return;
  if (under.message == nullptr) return commands.steer(cmd::Seek{d.position(mouse.x)});
  selection.select_message(under.message->id);
  if (under.message->ended_us >= 0 || !frame.waiting.is_shown || !selection.stage.offers_actions) return;
  selection.menu.message = under.message->id;
  selection.ask_for_menu(MenuPage::Message, raft::kNone, mouse);
}

}  // namespace raftarium::viz
