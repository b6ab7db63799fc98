#pragma once
// Rows of buttons for offers, used by several panels.

#include <algorithm>
#include <vector>

#include "viz/actions/commands.h"
#include "viz/actions/offers.h"
#include "viz/actions/selection.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

// Layout of a row of offers.
struct OfferRow {
  float height = 26;
  float trim = 6;  // taken off each button's width
  float least = 0;
  float gap = 5;    // between buttons, and between rows
  float slack = 0;  // how far a button may extend beyond the right edge
};

// Everything that a button needs to carry out its offer.
struct Asked {
  const Frame& frame;
  Selection& selection;
  CommandSink& commands;
};

// Draws buttons in rows that wrap inside `area`; the first row begins at `x`. Returns where they end.
inline float draw_offer_row(const std::vector<Offer>& offers, const Asked& asked, Ui& ui, const Rect& area,
                            float x, const OfferRow& look) {
  float y = area.y;
  for (const Offer& offer : offers) {
    if (!asked.selection.allows(offer.command.kind)) continue;
    const float width = std::max(look.least, ui.button_width(offer.label) - look.trim);
    if (x > area.x && x + width > area.right() + look.slack) {
      x = area.x;
      y += look.height + look.gap;
    }
    const auto style = offer.danger ? Button::Style::Danger : Button::Style::Plain;
    if (ui.button({x, y, width, look.height},
                  {Words("act.") + offer.name, offer.label, offer.tooltip, "", Icon::None, style, true})) {
      if (offer.asks) {
        asked.selection.ask(offer.label, offer.command, asked.frame.members.size(), asked.frame.names);
      } else {
        asked.commands.act(offer.command);
      }
    }
    x += width + look.gap;
  }
  return y + look.height;
}

}  // namespace raftarium::viz
