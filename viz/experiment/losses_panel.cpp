// The answer to `tolerance`: each loss, and whether a majority of the voters is left. A click plays it.

#include <vector>

#include "measure/tolerance.h"
#include "viz/experiment/experiment_parts.h"

namespace raftarium::viz {
namespace {

// A dot for each voter that is left, and a cross for each that is lost.
void draw_voters_left(Ui& ui, const measure::Loss& loss, Rect area) {
  const float step = std::min(18.0F, area.w / static_cast<float>(loss.voters));
  for (std::size_t i = 0; i < loss.voters; ++i) {
    const Vec2 at = area.cut_left(step).center();
    if (i < loss.voters_left) {
      ui.list()->AddCircleFilled(im(at), step / 3,
                                 ink(loss.survives() ? ui.theme().good : ui.theme().muted), 16);
    } else {
      cross(ui.list(), at, step / 4.5F, ink(ui.theme().bad), 2);
    }
  }
}

bool draw_loss(Ui& ui, const measure::Loss& loss, std::string_view name, Rect area) {
  const Theme& theme = ui.theme();
  const Item it = ui.item(name, area);
  const char* verdict = loss.survives() ? "keeps working" : "stops";
  const Words left = digits(loss.voters_left) + " of " + digits(loss.voters) + " voters left";
  ui.call(Words(loss.label) + " lost: " + left + ", the cluster " + verdict + ". Watch it");
  if (it.hovered) fill(ui.list(), area, ink(theme.hover), kCorner);
  fill(ui.list(), {area.x, area.bottom() - 1, area.w, 1}, ink(theme.line));
  area = area.inset(10, 0);
  const float y = area.center().y;
  if (!ui.narrow()) {
    draw_text(ui.list(), ui.medium(type::kBody, theme.accent), {area.cut_right(70).right(), y}, "Watch",
              Align::Right);
  }
  draw_text(ui.list(), ui.semibold(type::kBody, loss.survives() ? theme.good : theme.bad),
            {area.cut_right(ui.narrow() ? 96 : 120).x, y}, verdict);
  if (!ui.narrow())
    draw_text(ui.list(), ui.regular(type::kBody, theme.muted), {area.cut_right(150).x, y}, left);
  draw_voters_left(ui, loss, area.cut_right(area.w * 0.4F).inset(6, 0));
  const Pen pen = ui.semibold(ui.narrow() ? type::kBody : type::kLarge, theme.text);
  draw_text(ui.list(), pen, {area.x, y}, fitted(pen, loss.label, area.w));
  return it.clicked;
}

}  // namespace

float draw_losses(const StudyRoom& room, const Rect& area) {
  Ui& ui = room.ui;
  const measure::Plan& plan = room.study.plan();
  float y = area.y;
  for (std::size_t row = 0; row < plan.rows.size(); ++row) {
    const Pen pen = ui.semibold(type::kSmall, ui.theme().muted);
    const Words heading =
        plan.rows.size() == 1 ? Words("Lost") : "Lost, with " + Words(plan.rows[row].phrase);
    ui.read(heading, Listed::Role::Heading);
    draw_text(ui.list(), pen, {area.x + 10, y + 22}, fitted(pen, heading, area.w - 20));
    y += 34;
    const std::vector<measure::Loss> losses = measure::losses_of(plan.rows[row].scenario.cluster);
    for (std::size_t i = 0; i < losses.size(); ++i, y += kTouchRow) {
      if (draw_loss(ui, losses[i], "experiment.loss." + digits(row) + "." + digits(i),
                    {area.x, y, area.w, kTouchRow}))
        room.watch(inspect_loss(plan, row, losses[i]));
    }
  }
  return y - area.y;
}

}  // namespace raftarium::viz
