// The list of moves: what the user did, and what came of it, with notes in between. A click goes there.

#include <algorithm>
#include <tuple>
#include <utility>

#include "viz/actions/controls.h"
#include "viz/drawing/text.h"
#include "viz/frame/action_labels.h"
#include "viz/frame/entry_words.h"
#include "viz/panels/dialogs/fields.h"
#include "viz/panels/moves/move_rows.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

using RowKind = MoveRow::Kind;

constexpr float kMoveTextX = 34;   // px from a row's left edge
constexpr float kMoveLine = 18;    // px of height
constexpr float kMovePadding = 6;  // px above and below a row's text
constexpr float kNotePadding = 12;

bool is_note(const MoveRow& row) { return row.kind == RowKind::Note || row.kind == RowKind::NewNote; }

Words text_of_note(const lab::MoveList& list, const MoveRow& row) {
  const lab::NamedMoment& moment = list.scenario->moments[list.notes[row.index].moment];
  return moment.is_note() || moment.name == moment.say ? Words(moment.say)
                                                       : Words(moment.name) + ". " + moment.say;
}

// The move of a row of the kinds Move and Action.
lab::MoveList::Move move_in(const lab::MoveList& list, const MoveRow& row) {
  return row.kind == RowKind::Move ? list.moves[row.index]
                                   : lab::MoveList::Move{row.index, 1, 0, row.index};
}

bool is_being_written(const Frame& frame, const MovesView& view, const MoveRow& row) {
  return row.kind == RowKind::NewNote ||
         (row.kind == RowKind::Note && view.writes == MovesView::Writes::Note &&
          frame.moves->notes[row.index].moment == view.note);
}

// The rows and where each ends. They are kept between pictures, so that a picture costs only its visible rows.
struct PlacedMoveRows {
  using Source = std::tuple<std::shared_ptr<const lab::MoveList>, std::set<std::int64_t>, MovesView::Writes,
                            std::size_t, std::int64_t, float, bool>;
  Source source;
  std::vector<MoveRow> rows;
  std::vector<float> ends;
  struct Texts {
    std::string label;
    std::string outcome;
  };
  std::vector<std::optional<Texts>> texts;  // of the rows that have been in sight
  std::optional<std::size_t> followed;      // the current row when the list last scrolled to it
  std::size_t walked = 0;                   // by the arrow keys

  float start(std::size_t row) const { return row == 0 ? 0 : ends[row - 1]; }

  float height_of(const DockRoom& room, const MoveRow& row, float width) const {
    const lab::MoveList& list = *room.frame.moves;
    const Pen pen = room.ui.regular(type::kBody, 0);
    if (row.kind == RowKind::Start) return 22;
    if (is_being_written(room.frame, room.selection.moves, row))
      return room.ui.narrow() ? kTouchTarget + 8 : 40;
    float lines = 1;
    if (row.kind == RowKind::Note) {
      lines =
          (wrapped_height(pen, width - 3 * kNotePadding - 24, text_of_note(list, row)) + 10) / kMoveLine;
    } else if (row.kind == RowKind::Move && !row.words.empty() && !row.is_unfolded) {
      lines = text_width(pen, row.words) > width - kMoveTextX - 24 ? 3 : 2;
    } else if (row.kind == RowKind::Action ||
               (row.kind == RowKind::Move && list.moves[row.index].count == 1)) {
      const lab::ActionMark& mark = list.action(move_in(list, row).first);
      constexpr float kWideLetter = 6.8F;  // px; measuring thousands of rows would slow each move down
      const auto letters = static_cast<float>(mark.report ? mark.report->outcome.size() : 0);
      lines = !mark.why.empty() || letters * kWideLetter > width - kMoveTextX ? 3.0F
              : letters > 0                                                   ? 2.0F
                                                                              : 1.0F;
    } else if (row.kind == RowKind::Clock && !row.is_unfolded) {
      lines = 2;
    }
    return std::max(room.ui.narrow() ? kTouchTarget : 0, lines * kMoveLine + 2 * kMovePadding);
  }

  void follow(const DockRoom& room, float width) {
    const Frame& frame = room.frame;
    const MovesView& view = room.selection.moves;
    const std::int64_t end_us =
        std::ranges::find(frame.branches, frame.branch, &lab::BranchView::id)->end_us;
    // The last stretch grows with every picture while time runs.
    if (!rows.empty() && rows.back().kind == RowKind::Clock && !rows.back().is_unfolded &&
        std::exchange(std::get<4>(source), end_us) != end_us) {
      rows.back().position = lab::Position{end_us};
      texts.back().reset();
    }
    const bool has_story = !frame.whole_story.empty();  // not yet in the picture in which the list opens
    const auto now = std::tie(frame.moves, view.unfolded, view.writes, view.note, end_us, width, has_story);
    if (source == now) return;
    const auto earlier = std::exchange(std::get<0>(source), frame.moves);
    std::get<4>(source) = end_us;
    // One more move changes only the last rows.
    const bool has_grown = source == now && view.writes == MovesView::Writes::Nothing &&
                           earlier != nullptr && frame.moves->extends(*earlier);
    const auto is_settled = [&](const MoveRow& row) {
      return row.kind == RowKind::Move && !row.is_unfolded && row.position &&
             row.index + 1 < earlier->moves.size();
    };
    rows.erase(
        has_grown ? std::ranges::find_if(rows.rbegin(), rows.rend(), is_settled).base() : rows.begin(),
        rows.end());
    texts.resize(rows.size());
    ends.resize(rows.size());
    source = now;
    rows = rows_of_moves(frame, view, end_us, std::move(rows));
    texts.resize(rows.size());
    while (ends.size() < rows.size())
      ends.push_back(start(ends.size()) + height_of(room, rows[ends.size()], width));
  }

  // REQUIRES: `row` is in `rows`, and is a stretch, a move or an action.
  const Texts& texts_of(const Frame& frame, const MoveRow& row) {
    std::optional<Texts>& known = texts[static_cast<std::size_t>(&row - rows.data())];
    if (known) return *known;
    if (row.kind == RowKind::Setup || row.kind == RowKind::Clock)
      return known.emplace("", row.position ? outcome_between(frame, row.from, *row.position) : "");
    const lab::MoveList::Move move = move_in(*frame.moves, row);
    return known.emplace(frame.moves->label_of(move),
                         move.count == 1 ? frame.moves->outcome_of(move) : row.words);
  }

  // The row that the position is in, or at the end of. Notes are never current.
  std::optional<std::size_t> current(const Frame& frame) const {
    const auto is_past = [&](const MoveRow& row) {
      return row.position &&
             std::pair(row.position->time_us, row.position->event) < std::pair(frame.time_us, frame.event);
    };
    // An unfolded row stands before its parts, but ends after them.
    auto at = std::ranges::partition_point(rows, [&](const MoveRow& row) {
      const MoveRow* part = &row;
      while (part->is_unfolded && part != &rows.back()) ++part;
      return is_past(*part);
    });
    while (at != rows.end() &&
           (is_note(*at) || at->kind == RowKind::Start || (at->is_unfolded && at + 1 != rows.end())))
      ++at;
    if (at == rows.end() || (frame.event == 0 && frame.time_us == 0)) return std::nullopt;
    return static_cast<std::size_t>(at - rows.begin());
  }
};

class MovesPanel {
 public:
  explicit MovesPanel(const DockRoom& room)
      : room_(room),
        frame_(room.frame),
        list_(*room.frame.moves),
        view_(room.selection.moves),
        ui_(room.ui) {}

  void draw_title(Rect row) {
    if (room_.selection.guide.has_few_controls && !ui_.narrow()) {
      if (ui_.button(row.cut_right(28).inset(0, (row.h - 28) / 2),
                     {"moves.close", "", "", "", Icon::Close, Button::Style::Ghost}))
        room_.selection.close_side();
      ui_.call("Close the list of moves");
    }
    const Rect line = row.inset(0, ui_.narrow() ? 0 : (row.h - 30) / 2);
    if (view_.writes == MovesView::Writes::Title) {
      if (write(line, "moves.title", "Title")) room_.commands.steer(cmd::Rename{view_.text});
      return;
    }
    Rect rest = line;
    Rect link = rest.cut_right(text_width(ui_.medium(type::kBody, 0), "Rename") + 20);
    const Pen pen = ui_.semibold(type::kLarge, ui_.theme().text);
    draw_text(ui_.list(), pen, {rest.x + 6, rest.center().y},
              fitted(pen, frame_.scenario_title, rest.w - 6));
    if (link_button(ui_, link, "moves.rename", "Rename"))
      view_.begin_writing(MovesView::Writes::Title, frame_.scenario_title);
  }

  void draw_buttons(Rect row) {
    const bool is_at_start = list_.start && list_.start->position &&
                             list_.start->position->time_us == frame_.time_us &&
                             list_.start->after == list_.made_by(frame_.event);
    const bool is_writing = view_.writes != MovesView::Writes::Nothing;  // a tooltip would cover the field
    for (const auto& [name, label] : {std::pair("edit.moment", "Add a note"),
                                      {"edit.start", is_at_start ? "Clear the start" : "Start here"}}) {
      const Control& control = control_named(name);
      if (ui_.button(row.cut_left(std::min(row.w, ui_.button_width(label) + 8)),
                     {Words("moves.") + name, label, is_writing ? "" : control.tooltip,
                      is_writing ? "" : control.key}))
        perform(control, frame_, room_.selection, room_.commands);
      row.cut_left(8);
    }
  }

  // A scenario may have actions that fail on purpose, but not among moves by hand.
  bool has_banner() const {
    if (view_.inserts || list_.misfits == 0) return view_.inserts;
    return !list_.columns.empty() || sim::is_move(list_.action(list_.order.size() - 1).action.command);
  }

  void draw_banner(Rect row) {
    const Rgb color = view_.inserts ? ui_.theme().accent : ui_.theme().warning;
    fill(ui_.list(), row, ink(color, 0.1F), kCorner);
    const char* action = view_.inserts ? "Done" : "Delete them";
    Rect link = row.cut_right(text_width(ui_.medium(type::kBody, 0), action) + 20);
    const char* words = view_.inserts        ? "Your next moves are inserted here."
                        : list_.misfits == 1 ? "One move does not fit."
                                             : "Some moves do not fit.";
    const Pen pen = ui_.medium(type::kBody, ui_.theme().text);
    draw_text(ui_.list(), pen, {row.x + 10, row.center().y}, fitted(pen, words, row.w - 10));
    ui_.region("moves.banner", row);
    if (!link_button(ui_, link, view_.inserts ? "moves.done" : "moves.delete_misfits", action)) return;
    if (std::exchange(view_.inserts, false)) return;
    cmd::DeleteActions misfits;
    for (std::size_t at = 0; at < list_.order.size(); ++at) {
      if (list_.action(at).state == lab::ActionMark::State::Failed) misfits.actions.push_back(at);
    }
    room_.commands.steer(std::move(misfits));
  }

  void draw_rows(const Rect& body) {
    ImGui::SetCursorScreenPos(im(body.min()));
    ImGui::BeginChild("moves", {body.w, body.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
    const Vec2 origin = vec(ImGui::GetCursorScreenPos());
    const float width = body.w - 22;
    const bool has_title = ui_.narrow() && frame_.editable;
    const float top = origin.y + (has_title ? kTouchTarget + 2 : 2);
    if (has_title) draw_title({origin.x + 8, origin.y, width, kTouchTarget});
    PlacedMoveRows& placed = ui_.kept<PlacedMoveRows>();
    placed.follow(room_, width);
    const std::vector<MoveRow>& rows = placed.rows;
    const auto area_of = [&](std::size_t i) {
      return Rect{origin.x + 8, top + placed.start(i), width, placed.ends[i] - placed.start(i)};
    };
    const std::optional<std::size_t> current = placed.current(frame_);
    const List keys = rows.empty() ? List() : ui_.list("moves");
    if (keys.arrived) placed.walked = current.value_or(0);
    if (keys.focused)
      placed.walked = static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(
          static_cast<std::ptrdiff_t>(placed.walked) + keys.moved, 0, std::ssize(rows) - 1));
    const bool is_walked = placed.walked < rows.size() && ui_.focus().starts_with("moves");
    const auto written = view_.writes == MovesView::Writes::Nothing
                             ? rows.end()
                             : std::ranges::find_if(rows, [&](const MoveRow& row) {
                                 return is_being_written(frame_, view_, row);
                               });
    const auto first =
        static_cast<std::size_t>(std::ranges::upper_bound(placed.ends, body.y - top) - placed.ends.begin());
    for (std::size_t i = first; i < rows.size() && area_of(i).y < body.bottom(); ++i) {
      if (is_being_written(frame_, view_, rows[i])) continue;
      draw_row(rows[i], area_of(i), i == current, is_walked ? i == placed.walked : i == current);
    }
    std::optional<std::size_t> wanted = current;
    if (written != rows.end()) {
      wanted = static_cast<std::size_t>(written - rows.begin());
      draw_note_field(*written, area_of(*wanted).inset(6, 4));
    }
    if (keys.focused) ui_.mark(keys, area_of(placed.walked));
    if (keys.entered) go_to(rows[placed.walked]);
    if (rows.empty())
      draw_wrapped(ui_.list(), ui_.regular(type::kBody, ui_.theme().muted), {origin.x + 16, top + 8},
                   width - 16, "Pause, and act on the cluster. Your moves will be listed here.");
    ImGui::SetCursorScreenPos(im(origin));
    ImGui::Dummy({width, top - origin.y + placed.start(rows.size()) + 8});
    if (std::exchange(placed.followed, wanted) != wanted && wanted) {
      // The notes after a move come into sight with it.
      std::size_t last = *wanted;
      while (last + 1 < rows.size() && is_note(rows[last + 1])) ++last;
      const float above = area_of(*wanted).y - body.y - 8;
      const float below = area_of(last).bottom() + 8 - body.bottom();
      ImGui::SetScrollY(ImGui::GetScrollY() + std::min(above, std::max(below, 0.0F)));
    }
    fade_scrolled(body, ui_.theme().panel);
    ImGui::EndChild();
  }

 private:
  // Returns true when the user has finished.
  bool write(const Rect& area, const char* name, const char* label, const char* hint = "") {
    const Written written =
        keyboard_field(ui_, area,
                       {name, ui_.regular(type::kBody, ui_.theme().text), ui_.theme().ground, hint,
                        std::exchange(view_.takes_keyboard, false), label},
                       view_.text);
    if (!written.entered && !written.left) return false;
    view_.writes = MovesView::Writes::Nothing;
    ui_.clear_focus();
    return true;
  }

  void draw_note_field(const MoveRow& row, const Rect& area) {
    if (!write(area, "moves.note", "Note", "What should the viewer notice here?")) return;
    room_.commands.steer(
        cmd::WriteNote{row.kind == RowKind::Note ? std::optional(view_.note) : std::nullopt, view_.text});
  }

  void go_to(const MoveRow& row) {
    if (row.position) room_.commands.steer(cmd::Seek{*row.position});
  }

  bool is_to_come(const MoveRow& row) const {
    const lab::Position& begin =
        row.kind == RowKind::Clock ? row.from : row.position.value_or(lab::Position{lab::kMaxDurationUs});
    if (row.kind == RowKind::Clock) return begin.time_us >= frame_.time_us;
    return begin.time_us > frame_.time_us || (begin.event != raft::kNoLimit && begin.event > frame_.event);
  }

  Words name_of(const MoveRow& row) const {
    switch (row.kind) {
      case RowKind::Setup:
        return "moves.setup";
      case RowKind::Start:
        return "moves.start";
      case RowKind::Clock:
        return "moves.clock." + digits(row.from.time_us);
      case RowKind::Line:
        return "moves.line." + digits(row.position->event);
      case RowKind::Move:
        return list_.moves[row.index].number > 0 ? "moves.move." + digits(list_.moves[row.index].number)
                                                 : "moves.setup." + digits(row.index + 1);
      case RowKind::Action:
        return "moves.action." + digits(row.index + 1);
      case RowKind::Note:
      case RowKind::NewNote:
        break;
    }
    return "moves.note." + digits(row.index + 1);
  }

  struct RowWords {
    Words label;
    Words outcome{};
    Rgb color = 0;
    bool is_strong = false;
    bool is_misfit = false;
  };

  RowWords words_of(const MoveRow& row) const {
    const Theme& theme = ui_.theme();
    // A replay does not give away what is to come.
    const bool is_secret = frame_.is_replay && is_to_come(row);
    if (row.kind == RowKind::Note)
      return {is_secret ? Words("A note") : text_of_note(list_, row), {}, theme.text};
    if (row.kind == RowKind::Line) return {Words(row.words), {}, theme.muted};
    if (row.kind == RowKind::Start)
      return {frame_.editable ? "Replay starts here" : "You start here", {}, theme.accent};
    const PlacedMoveRows::Texts& texts = ui_.kept<PlacedMoveRows>().texts_of(frame_, row);
    if (row.kind == RowKind::Setup || row.kind == RowKind::Clock) {
      const Words outcome = row.is_unfolded || is_secret ? Words() : Words(texts.outcome);
      if (row.kind == RowKind::Setup)
        return {outcome.empty() ? Words("Setup") : "Setup: " + outcome, {}, theme.muted};
      return {
          "Clock runs " + text::duration(row.position->time_us - row.from.time_us),
          outcome.empty() && !is_secret && !row.is_unfolded ? Words("Nothing notable happens.") : outcome,
          theme.muted};
    }
    const lab::MoveList::Move move = move_in(list_, row);
    const lab::ActionMark& first = list_.action(move.first);
    const bool is_misfit = first.state == lab::ActionMark::State::Failed;
    return {without_padding(texts.label) + (first.time_us ? "" : " (waits for its trigger)"),
            is_secret || row.is_unfolded ? Words() : without_padding(texts.outcome),
            is_misfit                        ? theme.warning
            : is_fault(first.action.command) ? theme.bad
                                             : theme.text,
            row.kind == RowKind::Move, is_misfit};
  }

  bool can_unfold(const MoveRow& row) const {
    return row.kind == RowKind::Setup || row.kind == RowKind::Clock ||
           (row.kind == RowKind::Move && list_.moves[row.index].count > 1);
  }

  void open_menu(const MoveRow& row, const Rect& button) {
    view_.menu = {button};
    if (row.kind == RowKind::Note) view_.menu.note = list_.notes[row.index].moment;
    if (row.kind != RowKind::Note) view_.menu.move = move_in(list_, row);
    room_.selection.wanted_popup = "move";
  }

  // `is_stop`: Tab stops at the row's buttons.
  void draw_row(const MoveRow& row, const Rect& area, bool is_current, bool is_stop) {
    const Theme& theme = ui_.theme();
    ImDrawList* list = ui_.list();
    const Words name = name_of(row);
    const RowWords words = words_of(row);
    if (row.kind == RowKind::Start) return draw_start(area, words);
    const float side = ui_.narrow() ? kTouchTarget : kMoveLine + 2 * kMovePadding;
    const bool has_menu = frame_.editable && (row.kind == RowKind::Move || row.kind == RowKind::Action ||
                                              row.kind == RowKind::Note);
    Rect body = area;
    const Rect fold = body.cut_left(can_unfold(row) ? kMoveTextX + 12 : 0);
    const Rect more = body.cut_right(has_menu ? side : 0);
    const Item folds = can_unfold(row) ? ui_.item(name + ".fold", fold, is_stop) : Item();
    if (can_unfold(row)) ui_.call((row.is_unfolded ? "Fold " : "Unfold ") + words.label);
    const Item asks = has_menu ? ui_.item(name + ".more", more, is_stop) : Item();
    if (has_menu) ui_.call("Change or delete: " + words.label);
    const Item it = ui_.item(name, body, false);
    ui_.call(words.label + (words.outcome.empty() ? "" : ". ") + words.outcome);
    ui_.listed().current = is_current;
    if (folds.clicked && view_.unfolded.erase(fold_key(row)) == 0) view_.unfolded.insert(fold_key(row));
    if (asks.clicked || (has_menu && it.hovered && ImGui::IsMouseClicked(ImGuiMouseButton_Right)))
      open_menu(row, {more.x, more.y, side, side});
    if (it.clicked) go_to(row);
    const bool is_pointed = it.hovered || asks.hovered || folds.hovered;
    if (row.kind == RowKind::Note) {
      const Rect box = area.inset(6, 3);
      fill(list, box, ink(is_pointed ? theme.hover : theme.raised), kCorner);
      fill(list, {box.x, box.y, 3, box.h}, ink(is_to_come(row) ? theme.dim : theme.text));
      const Pen pen = ui_.regular(type::kBody, is_to_come(row) ? theme.muted : theme.text);
      const float room = area.w - 3 * kNotePadding - 24;
      draw_wrapped(list, pen,
                   {box.x + kNotePadding, box.center().y - wrapped_height(pen, room, words.label) / 2},
                   room, words.label);
    } else {
      if (is_pointed) fill(list, area, ink(theme.hover), kCorner);
      if (is_current) outline(list, area, ink(theme.accent), kCorner);
      if (is_current) ui_.region("moves.current", area);
      draw_words(row, words, area, has_menu ? side : 4);
    }
    if (has_menu && (is_pointed || is_current || asks.focused || ui_.narrow()))
      draw_icon(list, Icon::More, {more.center().x, area.y + side / 2}, 6,
                ink(asks.hovered ? theme.text : theme.muted));
  }

  void draw_start(const Rect& area, const RowWords& words) {
    const Pen pen = ui_.medium(type::kSmall, words.color);
    const float gap = text_width(pen, words.label) / 2 + 6;
    const Vec2 middle = area.center();
    line(ui_.list(), {area.x + 6, middle.y}, {middle.x - gap, middle.y}, pen.color);
    line(ui_.list(), {middle.x + gap, middle.y}, {area.right() - 6, middle.y}, pen.color);
    draw_text(ui_.list(), pen, middle, words.label, Align::Center);
    ui_.region("moves.start", area);
  }

  void draw_words(const MoveRow& row, const RowWords& words, const Rect& area, float kept_free) {
    const Theme& theme = ui_.theme();
    const bool is_part = row.kind == RowKind::Action || row.kind == RowKind::Line;
    const float left = area.x + kMoveTextX + (is_part ? 16.0F : 0.0F);
    const float y =
        area.y + (words.outcome.empty() && ui_.narrow() ? kTouchTarget / 2 : kMovePadding + kMoveLine / 2);
    if (row.kind == RowKind::Move && list_.moves[row.index].number > 0)
      draw_text(ui_.list(), ui_.medium(list_.last_number() > 99 ? 10 : type::kBody, theme.muted),
                {area.x + kMoveTextX - 10, y}, digits(list_.moves[row.index].number), Align::Right);
    const Rgb color = is_to_come(row) && !words.is_misfit ? theme.muted : words.color;
    if (can_unfold(row))
      arrow_head(ui_.list(), row.is_unfolded ? Vec2{left + 4, y + 4} : Vec2{left + 7, y},
                 row.is_unfolded ? Vec2{0, 1} : Vec2{1, 0}, 7, ink(color));
    const float x = left + (can_unfold(row) ? 13.0F : 0.0F);
    const Pen pen = words.is_strong ? ui_.semibold(type::kBody, color) : ui_.regular(type::kBody, color);
    draw_text(ui_.list(), pen, {x, y}, fitted(pen, words.label, area.right() - kept_free - x));
    const Pen below = ui_.regular(type::kBody, words.is_misfit ? theme.warning : theme.muted);
    const float room = area.right() - x - 4;
    const int lines = std::max(1, static_cast<int>((area.h - 2 * kMovePadding) / kMoveLine) - 1);
    draw_wrapped(ui_.list(), below, {x, y + kMoveLine / 2 + 1}, room + 1,
                 fitted_lines(below, words.outcome, room, lines));
  }

  const DockRoom& room_;
  const Frame& frame_;
  const lab::MoveList& list_;
  MovesView& view_;
  Ui& ui_;
};

}  // namespace

void draw_moves(const DockRoom& room) {
  Ui& ui = room.ui;
  fill(ui.list(), room.area, ink(ui.theme().panel));
  ui.region("panel.moves", room.area);
  if (room.frame.moves == nullptr) return;
  MovesPanel panel(room);
  Rect rest = room.area;
  if (!room.frame.editable) return panel.draw_rows(rest);
  if (!ui.narrow()) panel.draw_title(rest.cut_top(46).inset(10, 0));
  if (panel.has_banner()) panel.draw_banner(rest.cut_top(ui.narrow() ? kTouchTarget : 34).inset(10, 0));
  const Rect foot = rest.cut_bottom(ui.narrow() ? kTouchTarget + 6 : 52);
  if (rest.h >= 1) panel.draw_rows(rest);
  panel.draw_buttons(foot.inset(14, ui.narrow() ? 3 : 10));
}

}  // namespace raftarium::viz
