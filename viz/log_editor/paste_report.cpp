#include "viz/log_editor/paste_report.h"

#include <algorithm>
#include <ranges>

#include "base/strings.h"
#include "base/text.h"
#include "tables/table_link.h"
#include "viz/actions/log_table.h"

namespace raftarium::viz {

base::Status PasteReport::paste(std::string_view text, TableDraft& draft) {
  PasteReport fresh;
  if (base::Status status = fresh.read(text, {}, draft); !status) return status;
  fresh.text_ = text;
  *this = std::move(fresh);
  return {};
}

base::Status PasteReport::read(std::string_view text, tables::Corrections corrections, TableDraft& draft) {
  auto reading = tables::read_table(text, corrections);
  if (!reading) return reading.error();
  draft.replace(reading->table, inherits_terms(text));
  reading->table = draft.table();
  // The lines that may be servers come first, and borders last.
  const auto rank = [](const tables::TextPart& part) {
    return part.id ? 0 : part.why == tables::kMarkup ? 2 : 1;
  };
  std::ranges::stable_sort(reading->ignored,
                           [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
  const bool has_lines = !reading->servers.empty() && reading->servers.back().line > 1;
  if (has_lines || !reading->ignored.empty() || !reading->assumptions.empty())
    attempts_.push_back({std::move(corrections), std::move(*reading)});
  return {};
}

void PasteReport::correct(const Attempt& attempt, std::size_t id, bool is_server) {
  clicked_ = attempt.corrections;
  if (clicked_->erase(id) == 0) clicked_->emplace(id, is_server);
}

base::Status PasteReport::apply_click(TableDraft& draft) {
  if (!clicked_) return {};
  return read(text_, *std::exchange(clicked_, std::nullopt), draft);
}

void PasteReport::draw_ignored(const EditorRoom& room, const Attempt& attempt, const tables::TextPart& part,
                               Rect& rest) {
  constexpr const char* kUse = "Use as server";
  Ui& ui = room.ui;
  Rect row = rest.cut_top(ui.narrow() ? kTouchTarget : 36);
  rest.cut_top(4);
  const Rect button =
      row.cut_right(part.id ? ui.button_width(kUse) : 0).inset(0, (row.h - room.control()) / 2);
  const Pen pen = ui.medium(type::kBody, ui.theme().text);
  const Pen small = ui.regular(type::kSmall, ui.theme().muted);
  const std::string why = base::text("Line ", part.line, ": ", part.why);
  draw_text(ui.list(), pen, {row.x, row.center().y - 8}, fitted(pen, part.text, row.w - 8));
  draw_text(ui.list(), small, {row.x, row.center().y + 9}, fitted(small, why, row.w - 8));
  if (part.id && ui.button(button, {base::text("table.use.", *part.id + 1), kUse, part.text, ""}))
    correct(attempt, *part.id, true);
}

const PasteReport::Attempt* PasteReport::attempt_of(const tables::Table& table) const {
  const auto attempt = std::ranges::find_if(attempts_ | std::views::reverse,
                                            [&](const Attempt& one) { return one.reading.table == table; });
  return attempt == attempts_.rend() ? nullptr : &*attempt;
}

float PasteReport::draw_assumptions(const EditorRoom& room, const Rect& area) const {
  const Attempt* const attempt = attempt_of(room.draft.table());
  if (attempt == nullptr || attempt->reading.assumptions.empty()) return 0;
  Ui& ui = room.ui;
  const Pen pen = ui.regular(type::kBody, ui.theme().warning);
  Rect rest = area;
  for (const std::string& sentence : attempt->reading.assumptions)
    rest.cut_top(draw_wrapped(ui.list(), pen, rest.min(), rest.w, "Assumed: " + sentence) + 8);
  ui.region("table.assumed", {area.x, area.y, area.w, rest.y - area.y});
  return rest.y - area.y;
}

float PasteReport::draw(const EditorRoom& room, const Rect& area) {
  constexpr std::size_t kShownAtFirst = 3;  // leaves room for the grid on a phone
  constexpr float kMaxWidth = 640;
  const Attempt* const attempt = attempt_of(room.draft.table());
  if (attempt == nullptr || is_dismissed_) return 0;
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const tables::Reading& reading = attempt->reading;
  const std::size_t ignored = reading.ignored.size();
  Rect card{area.x, area.y, std::min(area.w, kMaxWidth), area.h};
  Rect rest = card.inset(10, 8);
  Rect top = rest.cut_top(room.control());
  rest.cut_top(4);
  draw_text(ui.list(), ui.semibold(type::kBody, theme.text), {top.x, top.center().y},
            base::text("Read ", base::counted(reading.servers.size(), "server"), ", ignored ",
                       ignored == 0 ? "nothing" : base::counted(ignored, "part") + ':'));
  is_dismissed_ = ui.button(top.cut_right(std::max(kTouchTarget, ui.button_width("Dismiss"))),
                            {"table.dismiss", "Dismiss", "", ""});
  const std::size_t shown = shows_all_ ? ignored : std::min(ignored, kShownAtFirst);
  for (std::size_t at = 0; at < shown; ++at) draw_ignored(room, *attempt, reading.ignored[at], rest);
  ButtonFlow flow{room, rest};
  if (shown < ignored && flow.press({"table.ignored", base::text("Show all ", ignored), "", ""}))
    shows_all_ = true;
  for (std::size_t row = 0; row < reading.servers.size(); ++row) {
    const tables::TextPart& server = reading.servers[row];
    const Words label =
        "Drop " + Words(fitted(ui.medium(type::kBody, theme.text), reading.table.name(row), 120));
    if (flow.press({base::text("table.drop.", row + 1), label, "Ignore " + tables::describe(server) + '.',
                    "", Icon::None, Button::Style::Plain, reading.servers.size() > 1}))
      correct(*attempt, *server.id, false);
  }
  card.h = flow.bottom() + 10 - card.y;
  outline(ui.list(), card, ink(ignored > 0 ? theme.warning : theme.line), kCorner, 1);
  ui.region("table.pasted", card);
  return card.h + 12;
}

}  // namespace raftarium::viz
