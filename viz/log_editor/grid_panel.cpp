// The grid: the cells of the log matrix, with a cursor. Safe entries are filled and the others dashed, as committed and
// uncommitted entries are there.

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

#include "viz/frame/quorum.h"
#include "viz/log_editor/editor_parts.h"

namespace raftarium::viz {
namespace {

float dots_width(const Share& share, float scale) {
  return static_cast<float>(share.needed()) * 13 * scale;
}

// One dot for each vote that a server needs, filled for each that it could get. They end at `right`.
void draw_dots(Ui& ui, const Share& share, Vec2 right, float scale, Rgb color) {
  for (std::size_t i = 0; share.of > 0 && i < share.needed(); ++i) {
    const Vec2 at{right.x - dots_width(share, scale) + 13 * scale * (static_cast<float>(i) + 0.5F),
                  right.y};
    if (i < share.have) ui.list()->AddCircleFilled(im(at), 5.25F * scale, ink(color), 16);
    if (i >= share.have) ui.list()->AddCircle(im(at), 5 * scale, ink(color), 16, 1.5F);
  }
}

constexpr float kGridHeader = 24;
constexpr float kGridCorner = 4;
constexpr float kGridTwoLines = 38;  // the height from which a cell has room for a command
constexpr float kGridMore = 26;      // room for "+12": the entries that are out of view

struct GridScroll {
  using Cursor = std::tuple<std::size_t, std::size_t, tables::Row>;  // row, column, and the row's content

  std::size_t first = 1;               // the index in the first column
  std::optional<std::size_t> gripped;  // `first` when the grid was pressed
  std::optional<Cursor> left_behind;   // after a swipe; the view returns to the cursor when this changes
};

// Follows a sideways drag, and otherwise the cursor. Returns the first of the `shown` indexes, which end by `last`.
std::size_t scroll_grid(const EditorRoom& room, const Rect& grid, float width, std::size_t shown,
                        std::size_t last) {
  GridScroll& scroll = room.ui.kept<GridScroll>();
  const ImGuiIO& io = ImGui::GetIO();
  const std::size_t row = room.draft.row();
  const std::size_t column = room.draft.column();
  const tables::Row& content = room.draft.table().rows[row];
  if (scroll.left_behind != std::tie(row, column, content)) scroll.left_behind.reset();
  if (io.MouseClicked[0] && ImGui::IsWindowHovered() && grid.contains(vec(io.MousePos)))
    scroll.gripped = scroll.first;
  if (scroll.gripped && ImGui::IsMousePosValid() && shown < last) {
    const float columns = std::trunc((io.MouseClickedPos[0].x - io.MousePos.x) / width);
    const auto first =
        static_cast<std::size_t>(std::max(1.0F, static_cast<float>(*scroll.gripped) + columns));
    if (first != scroll.first) scroll.left_behind.emplace(row, column, content);
    scroll.first = first;
  }
  if (!io.MouseDown[0]) scroll.gripped.reset();
  if (!scroll.left_behind) {
    // A column on each side of the cursor stays in view, so that a finger can go on.
    const std::size_t cursor = std::max<std::size_t>(column, 2);
    scroll.first = std::min(std::max(scroll.first + shown, cursor + 2) - shown, cursor - 1);
  }
  return scroll.first = std::min(scroll.first, last + 1 - shown);
}

bool is_contradicting(const TableAnswers& answers, std::size_t row, std::size_t column) {
  for (const tables::Contradiction& contradiction : answers.contradictions) {
    for (const tables::Cell& cell : contradiction.cells) {
      if (cell.row == row && cell.index.value() == column) return true;
    }
  }
  return false;
}

// The most up-to-date log has the safe entries.
bool is_safe_entry(const EditorRoom& room, std::size_t index, raft::Term term) {
  const TableAnswers& answers = room.answers;
  if (!answers.contradictions.empty() || index > answers.safety.safe_through.value()) return false;
  const std::vector<tables::Row>& rows = room.draft.table().rows;
  const auto newest = std::ranges::max_element(rows, [](const tables::Row& a, const tables::Row& b) {
    return !tables::is_up_to_date(a.last(), b.last());
  });
  return index <= newest->log.size() && newest->log[index - 1] == term;
}

void draw_grid_cell(const EditorRoom& room, std::size_t row, std::size_t column, const Rect& place) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const tables::Row& server = room.draft.table().rows[row];
  const bool is_in_log = column >= 1 && column <= server.log.size();
  const raft::Term term = is_in_log     ? server.log[column - 1]
                          : column == 0 ? server.term.value_or(raft::Term())
                                        : raft::Term();
  const Item it = ui.item("table.cell." + digits(row + 1) + "." + digits(column), place, false);
  if (it.clicked && !(it.dragged && ui.kept<GridScroll>().left_behind)) {
    room.next_draft.move_to(row, column);
    ui.clear_focus();
  }
  const Rect cell = place.inset(2, 2);
  const bool is_entry = is_in_log && !term.is_zero();
  const bool is_wrong = is_contradicting(room.answers, row, column);
  const bool is_safe = is_entry && is_safe_entry(room, column, term);
  fill(ui.list(), cell,
       ink(it.hovered ? theme.hover : theme.raised, is_in_log || it.hovered || column == 0 ? 1.0F : 0.45F),
       kGridCorner);
  if (is_entry)
    fill(ui.list(), cell, ink(is_wrong ? theme.bad : term_fill(term), is_safe ? 1.0F : 0.28F), kGridCorner);
  if (is_wrong) {
    outline(ui.list(), cell, ink(theme.bad), kGridCorner, 2.5F);
    ui.region("table.wrong." + digits(row + 1) + "." + digits(column), cell);
  } else if (is_entry && !is_safe) {
    dashed_outline(ui.list(), cell, ink(term_color(theme, term)), 1.5F);
  }
  const float size = std::clamp(std::floor(std::min(cell.w, cell.h) * 0.45F), type::kSmall, 26.0F);
  const Words words = !term.is_zero()                ? digits(term.value())
                      : is_in_log                    ? "_"
                      : server.unknown && column > 0 ? "?"
                                                     : "";
  const std::string_view command = is_entry && cell.h >= kGridTwoLines ? server.command(column - 1) : "";
  if (!command.empty()) {
    const Pen small = ui.regular(type::kSmall, is_safe ? kOnTerm : theme.text);
    draw_text(ui.list(), small, {cell.center().x, cell.bottom() - 10}, fitted(small, command, cell.w - 4),
              Align::Center);
  }
  draw_text(ui.list(),
            ui.semibold(size, is_safe          ? kOnTerm
                              : term.is_zero() ? theme.muted
                                               : theme.text),
            {cell.center().x, cell.center().y - (command.empty() ? 0.0F : 8.0F)}, words, Align::Center);
  if (column == 0 && term.is_zero())
    draw_text(ui.list(), ui.regular(type::kSmall, theme.muted), cell.center(), cell.w < 26 ? "-" : "any",
              Align::Center);
  if (row == room.draft.row() && column == room.draft.column())
    outline(ui.list(), place,
            ink(theme.accent, ui.focus().empty() || ui.has_focus(kGridStop) ? 1.0F : 0.4F), kGridCorner + 2,
            2);
}

Words row_in_words(const tables::Table& table, std::size_t row) {
  Words words = Words(table.name(row)) + (table.rows[row].unknown ? ": unknown" : ":");
  for (const raft::Term term : table.rows[row].log)
    words += term.is_zero() ? " hole" : " " + digits(term.value());
  if (table.rows[row].crashed) words += ", crashed";
  return words;
}

}  // namespace

float draw_table_grid(const EditorRoom& room, const Rect& area) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const tables::Table& table = room.draft.table();
  const auto rows = static_cast<float>(table.rows.size());
  const Pen name_pen = ui.semibold(type::kLarge, theme.text);
  float names = 36;
  std::size_t last = std::max<std::size_t>(8, room.draft.column());
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    names = std::max(names, std::min(96.0F, text_width(name_pen, table.name(row)) + 10));
    if (table.rows[row].crashed) names = std::max(names, 56.0F);
    last = std::max(last, std::min(table.rows[row].log.size() + 1, tables::kMaxEntries));
  }
  const float votes = ui.narrow() ? kGridMore : std::max(56.0F, dots_width({0, table.rows.size()}, 1) + 12);
  const float room_for_cells = area.w - names - votes - 8;
  const float width = std::clamp(std::floor(room_for_cells / static_cast<float>(last + 1)),
                                 ui.narrow() ? kTouchTarget : 22.0F, 96.0F);
  const float height = ui.narrow() ? kTouchTarget
                                   : std::max(18.0F, std::min({std::floor((area.h - kGridHeader) / rows),
                                                               std::max(width, 32.0F), 68.0F}));
  const std::size_t shown =
      std::min(last, static_cast<std::size_t>(std::max(2.0F, room_for_cells / width)) - 1);
  const Rect grid{area.x, area.y, area.w, kGridHeader + height * rows};
  const std::size_t first = scroll_grid(room, grid, width, shown, last);
  ui.region(kGridStop, grid);

  ui.begin_drawing();
  const List keys = ui.list(kGridStop);
  const float left = area.x + names + width + 8;
  const auto x_of = [&](std::size_t column) { return left + width * static_cast<float>(column - first); };
  const Pen small = ui.regular(type::kSmall, theme.muted);
  const float y = area.y + kGridHeader / 2;
  draw_text(ui.list(), small, {area.x + names + width / 2, y}, "term", Align::Center);
  for (std::size_t column = first; column < first + shown; ++column)
    draw_text(ui.list(), small, {x_of(column) + width / 2, y}, digits(column), Align::Center);
  if (first > 1)
    draw_text(ui.list(), ui.regular(type::kSmall, theme.accent), {left - 4, y}, "←", Align::Center);
  if (!ui.narrow()) draw_text(ui.list(), small, {area.right(), y}, "votes", Align::Right);
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    const Rect strip{area.x, area.y + kGridHeader + height * static_cast<float>(row), area.w, height};
    ui.read(row_in_words(table, row));
    const bool crashed = table.rows[row].crashed;
    const bool has_note = crashed && height >= kGridTwoLines;
    draw_text(ui.list(), crashed ? ui.semibold(type::kLarge, theme.bad) : name_pen,
              {strip.x, strip.center().y - (has_note ? 8.0F : 0.0F)},
              fitted_in_middle(name_pen, table.name(row), names - 6));
    if (has_note) draw_text(ui.list(), small, {strip.x, strip.center().y + 10}, "crashed");
    draw_grid_cell(room, row, 0, {strip.x + names, strip.y, width, height});
    for (std::size_t column = first; column < first + shown; ++column)
      draw_grid_cell(room, row, column, {x_of(column), strip.y, width, height});
    const std::size_t length = table.rows[row].log.size();
    if (length > 0 && length < first) {  // it would look empty
      draw_text(ui.list(), small, {left + 8, strip.center().y}, "ends at index " + digits(length));
      ui.region("table.ended." + digits(row + 1), {left, strip.y, width, height});
    }
    if (length >= first + shown) {
      const Rect more{x_of(first + shown), strip.y, kTouchTarget, height};
      if (ui.item("table.more." + digits(row + 1), more, false).clicked)
        room.next_draft.move_to(row, std::min(length, std::max(first + shown, first + 2 * shown - 3)));
      draw_text(ui.list(), ui.regular(type::kSmall, theme.accent),
                {x_of(first + shown) + 2, strip.center().y}, "+" + digits(length + 1 - first - shown));
      if (!ui.narrow()) continue;  // it takes the place of the votes
    }
    if (ui.narrow() || table.rows[row].unknown) continue;
    const tables::Candidacy& candidacy = room.answers.elections[row];
    draw_dots(ui, {candidacy.votes, table.rows.size()}, {strip.right(), strip.center().y}, 1,
              candidacy.wins ? theme.good : theme.muted);
  }
  ui.mark(keys, grid.inset(-4, -2));
  return grid.h;
}

}  // namespace raftarium::viz
