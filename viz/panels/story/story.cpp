// The story: what happened, newest last, each event with its reason.

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "lab/telling/narration_fold.h"
#include "lab/telling/rules.h"
#include "viz/actions/controls.h"
#include "viz/drawing/mentions.h"
#include "viz/drawing/prose.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/next.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

// A line is its time, a sign on a vertical rail, and the text. These are px from its left or top edge.
constexpr float kRailX = 51;
constexpr float kTextX = 67;
constexpr float kLinePad = 7;
constexpr float kSignY = kLinePad + 8;

// Whether the selected message was sent, arrived or was lost in the step that a line is about.
bool is_about(const Frame& frame, const lab::StoryLine& line, std::uint64_t message) {
  return message != 0 &&
         std::any_of(frame.trace.begin(), frame.trace.end(), [&](const lab::TracedMessage& m) {
           return m.id == message && (m.sent_event == line.event || m.ended_event == line.event);
         });
}

// Heights of a line's parts at a width of `room` px.
struct LineHeights {
  float what, why, rule;
  float above_rule() const { return what + (why > 0 ? why + 3 : 0); }
  float total(float least) const {
    return std::max(least, above_rule() + (rule > 0 ? rule + 3 : 0) + 2 * kLinePad);
  }
};

Pen pen_of_what(const Ui& ui) { return ui.medium(type::kBody, ui.theme().text); }
Pen pen_of_why(const Ui& ui) { return ui.regular(type::kSmall, ui.theme().muted); }
Pen pen_of_rule(const Ui& ui) { return ui.regular(type::kSmall, ui.theme().accent); }

LineHeights heights_of(const lab::StoryLine& line, bool rules, const Ui& ui, float room) {
  return {wrapped_height(pen_of_what(ui), room, line.what), wrapped_height(pen_of_why(ui), room, line.why),
          rules ? wrapped_height(pen_of_rule(ui), room, line.rule) : 0};
}

// The end of each line, measured from the top of the first. Kept between pictures, so that only new lines are
// measured and only visible ones drawn.
struct StoryRows {
  struct Chip {
    Rect place;  // from the top left corner of the line's text
    Mentioned what;
  };
  struct Line {
    std::uint64_t event;
    std::size_t what, why;  // lengths; with the event they identify a line
    float end;
    LineHeights heights;
    bool has_chips = false;  // they have been placed
    std::vector<Chip> chips{};
    std::optional<std::uint32_t> servers{};  // a bit for each one that it is about, once that was needed
    bool is(const lab::StoryLine& line) const {
      return event == line.event && what == line.what.size() && why == line.why.size();
    }
  };
  std::vector<Line> lines;
  sim::Names names;
  float width = 0;
  bool rules = false;
  bool answers = false;
  raft::NodeId marked;
  std::uint64_t version = 0;  // of the frame

  void follow(const Frame& frame, const Selection& selection, const Ui& ui, float now_width, float room) {
    const bool is_alike = width == now_width && rules == selection.story.names_rules &&
                          answers == selection.story.offers_answers;
    if (version == frame.version && is_alike) return;
    if (!is_alike || !(names == frame.names)) lines.clear();
    answers = selection.story.offers_answers;
    names = frame.names;
    version = frame.version;
    width = now_width;
    rules = selection.story.names_rules;
    const auto& story = frame.story;
    const std::size_t both = std::min(lines.size(), story.size());
    const std::size_t settled = both - std::min(both, lab::StoryFold::kReach);
    const bool same =
        settled > 0 && lines[settled - 1].is(story[settled - 1]) && lines.front().is(story.front());
    lines.resize(same ? settled : 0);
    const float least = ui.narrow() ? kTouchTarget : 0;
    float end = lines.empty() ? 0 : lines.back().end;
    for (std::size_t i = lines.size(); i < story.size(); ++i) {
      const LineHeights heights = heights_of(story[i], rules, ui, room);
      end += heights.total(*story[i].rule != 0 && selection.story.offers_answers ? kTouchTarget : least);
      lines.push_back({story[i].event, story[i].what.size(), story[i].why.size(), end, heights});
    }
  }
  float height() const { return lines.empty() ? 0 : lines.back().end; }
  float start(std::size_t line) const { return line == 0 ? 0 : lines[line - 1].end; }
  // The first line that ends below `y`.
  std::size_t at(float y) const {
    return static_cast<std::size_t>(std::upper_bound(lines.begin(), lines.end(), y,
                                                     [](float to, const Line& l) { return to < l.end; }) -
                                    lines.begin());
  }
};

void go_to(const Frame& frame, std::size_t at, Selection& selection, CommandSink& commands) {
  const lab::StoryLine& line = frame.story[at];
  selection.story.line = at;
  commands.steer(cmd::SeekEvent{line.event});
  if (line.node != raft::kNone) selection.select(line.node);
}

enum class LineSign : std::uint8_t { Plain, Elected, Fault, Violation };

LineSign sign_of(const Frame& frame, const lab::StoryLine& line) {
  using Kind = lab::Mark::Kind;
  const auto& marks = frame.marks;  // sorted by time
  auto mark = std::lower_bound(marks.begin(), marks.end(), line.time_us,
                               [](const lab::Mark& m, std::int64_t us) { return m.time_us < us; });
  for (; mark != marks.end() && mark->time_us == line.time_us; ++mark) {
    if (mark->text != line.what) continue;
    // A mistake is a decision that a bug switch has changed.
    if (mark->kind == Kind::Violation || mark->kind == Kind::Mistake) return LineSign::Violation;
    if (mark->kind == Kind::Leader) return LineSign::Elected;
    if (mark->kind == Kind::Crash) return LineSign::Fault;
  }
  return LineSign::Plain;
}

// A line's term is written on the rail where it differs from the line before, and on each new leader.
void draw_line_sign(const Frame& frame, std::size_t at, LineSign sign, Ui& ui, Vec2 center) {
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const raft::Term term = frame.story[at].term;
  const ImU32 color = ink(term_fill(term));
  if (sign == LineSign::Violation || sign == LineSign::Fault) {
    const bool is_filled = sign == LineSign::Violation;
    list->AddCircleFilled(im(center), 8.5F, ink(is_filled ? theme.bad : theme.panel));
    return cross(list, center - Vec2{0.5F, 0.5F}, 3.5F, ink(is_filled ? theme.panel : theme.bad), 2);
  }
  const bool is_new = !term.is_zero() && (at == 0 || frame.story[at - 1].term != term);
  if (sign == LineSign::Plain && !is_new) return list->AddCircleFilled(im(center), 3.5F, color, 16);
  const Pen pen = ui.semibold(type::kSmall, kOnTerm);
  const Words number = digits(term.value());
  const float half = std::max(8.5F, text_width(pen, number) / 2 + 3);
  if (sign == LineSign::Elected && half < 12) {
    polygon(list, hexagon(center, half + 2.5F), color, color, 1);
  } else {
    fill(list, {center.x - half, center.y - 8.5F, 2 * half, 17}, color, 8.5F);
  }
  draw_text(list, pen, center, number, Align::Center);
}

// Finds the chips of a line when it is first drawn.
void place_chips(const lab::StoryLine& line, StoryRows::Line& row, Ui& ui, float room) {
  if (std::exchange(row.has_chips, true)) return;
  const auto add = [&](const Pen& pen, float y, std::string_view words) {
    for (const Mention& mention : ui.kept<Pointing>().find(words))
      row.chips.push_back({place_of(mention, pen, {0, y}, room, words), mention.what});
  };
  add(pen_of_what(ui), 0, line.what);
  add(pen_of_why(ui), row.heights.what + 3, line.why);
}

// The server whose lines are marked: the one under the pointer, or else the one that the user has selected.
raft::NodeId marked_server(const Selection& selection, Ui& ui) {
  const Pointing& pointing = ui.kept<Pointing>();
  if (pointing.lit.server != raft::kNone && !ImGui::IsWindowHovered() && !ui.has_focus("story"))
    return pointing.lit.server;
  return selection.chosen ? selection.subject().member : raft::kNone;
}

bool is_about_server(const lab::StoryLine& line, StoryRows::Line& row, raft::NodeId server, Ui& ui) {
  if (server == raft::kNone) return false;
  if (!row.servers) {
    row.servers = 1U << line.node.value() % 32;
    for (const std::string* words : {&line.what, &line.why}) {
      for (const Mention& mention : ui.kept<Pointing>().find(*words))
        *row.servers |= 1U << mention.what.server.value();
    }
  }
  return (*row.servers >> server.value() & 1U) != 0;
}

// Shows on the scroll bar where the marked lines are, because they may be out of sight.
void draw_marked_ticks(const Frame& frame, StoryRows& rows, Ui& ui, const Rect& body, float above,
                       float whole) {
  if (rows.marked == raft::kNone || whole <= body.h) return;
  ui.list()->PushClipRect(im(body.min()), im(body.max()));  // the content ends before the scroll bar
  float covered = body.y;
  for (std::size_t i = 0; i < rows.lines.size(); ++i) {
    const float y = body.y + (above + rows.start(i)) / whole * body.h;
    if (y < covered || !is_about_server(frame.story[i], rows.lines[i], rows.marked, ui)) continue;
    fill(ui.list(), {body.right() - 8, y, 8, 2}, ink(ui.theme().accent));
    covered = y + 2;
  }
  ui.list()->PopClipRect();
}

struct StoryRoom {
  const Frame& frame;
  Selection& selection;
  CommandSink& commands;
  Ui& ui;
  List keys;
  raft::NodeId marked;
  float text_room;
};

// Under the line's time. Tab stops only at that of the selected or the newest line, because a story can be long.
Item why_item(const StoryRoom& room, std::size_t at, const Rect& area) {
  const lab::StoryLine& line = room.frame.story[at];
  const bool is_stop = at == room.selection.story.line.value_or(room.frame.story.size() - 1);
  const Item it = room.ui.item("why." + digits(at), area, is_stop);
  room.ui.call(Words("Why? ") + line.what);
  room.ui.tooltip("Read the answer that explains this.");
  if (it.clicked) room.commands.steer(cmd::ExplainLine{line.rule});
  return it;
}

void draw_line(const StoryRoom& room, std::size_t at, StoryRows::Line& kept_row, const Rect& row) {
  const lab::StoryLine& line = room.frame.story[at];
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const bool has_why = room.selection.story.offers_answers && *line.rule != 0;
  const Rect why_area = ui.narrow() ? Rect{row.x - 4, row.y, kTouchTarget, kTouchTarget}
                                    : Rect{row.x - 4, row.y + kSignY + 7, kRailX - 7, 20};
  const Item why = has_why ? why_item(room, at, why_area) : Item();
  Rect beside = row;
  if (has_why) beside.cut_left(why_area.right() - row.x);
  const Item it = ui.item("story." + digits(at), beside, false);
  const bool here = room.keys.focused && room.selection.story.line == at;
  ui.listed().current = here;
  const bool is_on_rule = it.hovered && room.selection.rulebook.offered && kept_row.heights.rule > 0 &&
                          ImGui::GetIO().MousePos.y > row.y + kLinePad + kept_row.heights.above_rule() &&
                          lab::rule_cited(line.rule);
  if (it.hovered)
    ui.tooltip(is_on_rule ? "Go to this moment, and show it in the Rules tab." : "Go to this moment.");
  if (it.clicked) go_to(room.frame, at, room.selection, room.commands);
  if (it.clicked && is_on_rule) room.selection.open(Tab::Rules);
  place_chips(line, kept_row, ui, room.text_room);

  const Rect ground = Rect{row.x - 8, row.y + 1, row.w + 12, row.h - 2};
  const bool is_chosen = is_about(room.frame, line, room.selection.message);
  const bool is_marked = is_about_server(line, kept_row, room.marked, ui);
  if (it.hovered || here || at + 1 == room.frame.story.size())
    fill(list, ground, ink(it.hovered || here ? theme.hover : theme.raised), kCorner);
  if (is_chosen || is_marked) {
    fill(list, ground, ink(theme.accent, 0.07F), kCorner);
    fill(list, {ground.x, ground.y + 3, 3, ground.h - 6}, ink(theme.accent), 1.5F);
    ui.region(is_chosen ? "story.chosen" : "marked.story." + digits(at), row);
  }

  const Vec2 center{row.x + kRailX, row.y + kSignY};
  const float rail_top = at == 0 ? center.y : row.y;
  fill(list, {center.x - 1, rail_top, 2, row.bottom() - rail_top}, ink(theme.line));
  const LineSign sign = sign_of(room.frame, line);
  if (sign == LineSign::Violation) ui.region("story.violated", row);
  draw_text(list, ui.mono(type::kSmall, theme.muted), {center.x - 15, center.y},
            text::seconds(line.time_us, line.time_us < 10'000'000    ? 3
                                        : line.time_us < 100'000'000 ? 2
                                                                     : 1),
            Align::Right);
  draw_line_sign(room.frame, at, sign, ui, center);
  if (why.hovered) fill(list, why_area, ink(theme.accent, Ui::kPointed), kCorner);
  if (has_why)
    draw_text(list, ui.medium(type::kSmall, theme.accent), {center.x - 15, center.y + 17}, "Why?",
              Align::Right);
  if (why.focused) ui.ring(why_area);

  const Vec2 what_at{row.x + kTextX, row.y + kLinePad};
  const Vec2 why_at = what_at + Vec2{0, kept_row.heights.what + 3};
  for (const StoryRows::Chip& chip : kept_row.chips)
    draw_mention(ui, {what_at.x + chip.place.x, what_at.y + chip.place.y, chip.place.w, chip.place.h},
                 chip.what);
  Pointing& pointing = ui.kept<Pointing>();
  if (here || (it.hovered && pointing.pointed == Mentioned{})) {
    // The line as a whole points at its server and at its first entry.
    const auto entry = std::find_if(kept_row.chips.begin(), kept_row.chips.end(),
                                    [](const auto& chip) { return !chip.what.entry.is_zero(); });
    pointing.pointed = {line.node, entry == kept_row.chips.end() ? raft::Index() : entry->what.entry};
  }
  Pen what = pen_of_what(ui);
  if (sign == LineSign::Violation) what.color = ink(theme.bad);
  draw_wrapped(list, what, what_at, room.text_room, line.what);
  draw_wrapped(list, pen_of_why(ui), why_at, room.text_room, line.why);
  if (it.hovered) {
    explain_terms(ui, what, what_at, room.text_room, line.what);
    explain_terms(ui, pen_of_why(ui), why_at, room.text_room, line.why);
  }
  if (room.selection.story.names_rules)
    draw_wrapped(list, pen_of_rule(ui), what_at + Vec2{0, kept_row.heights.above_rule() + 3},
                 room.text_room, line.rule);
}

// Draws a text that is not a line of the story, with its chips. Returns its height.
float draw_with_chips(Ui& ui, const Pen& pen, Vec2 at, float width, std::string_view words) {
  for (const Mention& mention : ui.kept<Pointing>().find(words))
    draw_mention(ui, place_of(mention, pen, at, width, words), mention.what);
  return draw_wrapped(ui.list(), pen, at, width, words);
}

// A line about the future, with a hollow sign. Returns its height.
float draw_coming(const StoryRoom& room, const char* name, const char* label, std::string_view words,
                  Vec2 at) {
  if (words.empty()) return 0;
  Ui& ui = room.ui;
  const Pen pen = pen_of_why(ui);
  const Vec2 center = at + Vec2{kRailX, kSignY - 1};
  ui.list()->AddCircle(im(center), 3.5F, ink(ui.theme().muted), 16, 1.25F);
  draw_text(ui.list(), pen, {center.x - 15, center.y}, label, Align::Right);
  const float high =
      draw_with_chips(ui, pen, at + Vec2{kTextX, kLinePad}, room.text_room, words) + 2 * kLinePad;
  ui.region(Words("story.") + name, {at.x, at.y, kTextX + room.text_room, high});
  return high;
}

// Starts at the newest line.
List walk_lines(const Frame& frame, Selection& selection, Ui& ui) {
  List keys;
  const std::size_t count = frame.story.size();
  if (count == 0) return keys;
  keys = ui.list("story");
  if (!keys.focused) return keys;
  const auto at = static_cast<std::ptrdiff_t>(std::min(selection.story.line.value_or(count), count - 1));
  const std::ptrdiff_t to = at + keys.moved;
  selection.story.line =
      static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(to, 0, static_cast<std::ptrdiff_t>(count) - 1));
  return keys;
}

// The row above the lines: whose lines are marked, and the switch for the rules behind the events.
void draw_story_head(const Frame& frame, Selection& selection, Ui& ui, Rect row) {
  const Control& rules = control_named("rules");
  const Button button{"story.rules", selection.story.names_rules ? "Hide rules" : "Show rules",
                      rules.tooltip, rules.key,
                      Icon::None,    Button::Style::Ghost,
                      true};
  const Rect place = row.cut_right(ui.button_width("Show rules") - 8);
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  const raft::NodeId marked = ui.kept<StoryRows>().marked;
  const Words words =
      marked == raft::kNone ? "Time (s), term, event" : "Marked: events of " + server_name(frame, marked);
  draw_text(ui.list(), pen, {row.x, row.center().y}, fitted(pen, words, row.w));
  if (ui.button(place, button)) selection.story.names_rules = !selection.story.names_rules;
}

// The description of the scenario, above the events. Returns its height.
float draw_about(const Frame& frame, Ui& ui, Vec2 at, float room) {
  if (frame.scenario_description.empty()) return 0;
  const Pen pen = ui.regular(type::kBody, ui.theme().text);
  const float high = wrapped_height(pen, room, frame.scenario_description) + 18;
  if (!ImGui::IsRectVisible(im(at), im(at + Vec2{room, high}))) return high;
  draw_with_chips(ui, pen, at + Vec2{0, 4}, room, frame.scenario_description);
  explain_terms(ui, pen, at + Vec2{0, 4}, room, frame.scenario_description);
  ui.region("story.about", {at.x, at.y, room, high});
  return high;
}

}  // namespace

void draw_story(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  Rect body = area;
  // An exported image has no controls. On a phone the row scrolls away.
  const bool has_head = ui.kept<Pointing>().is_interactive();
  if (has_head && !ui.narrow()) {
    const Rect head = body.cut_top(30);
    draw_story_head(frame, selection, ui, {head.x + 18, head.y + 3, head.w - 28, 24});
  }
  ImGui::SetCursorScreenPos(im(body.min()));
  ImGui::BeginChild("story", {body.w, body.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const bool was_at_end = ImGui::GetScrollY() >= ImGui::GetScrollMaxY() - 4;
  const float x = origin.x + 14;
  const float width = body.w - 28;
  float y = origin.y + 4;
  if (has_head && ui.narrow()) {
    draw_story_head(frame, selection, ui, {x, y, width, kTouchTarget});
    y += kTouchTarget;
  }
  y += draw_about(frame, ui, {x, y}, width);
  if (frame.story.empty()) {
    y += draw_wrapped(ui.list(), pen_of_why(ui), {x, y + 4}, width, text::kNoStory) + 12;
  }
  StoryRows& rows = ui.kept<StoryRows>();
  const bool was_empty = rows.lines.empty();
  rows.follow(frame, selection, ui, width, width - kTextX);
  rows.marked = marked_server(selection, ui);
  const List keys = walk_lines(frame, selection, ui);
  const StoryRoom room{frame, selection, commands, ui, keys, rows.marked, width - kTextX};
  const auto row_of = [&](std::size_t i) {
    return Rect{x, y + rows.start(i), width, rows.lines[i].end - rows.start(i)};
  };
  for (std::size_t i = rows.at(body.y - y); i < rows.lines.size() && y + rows.start(i) < body.bottom(); ++i)
    draw_line(room, i, rows.lines[i], row_of(i));
  if (keys.focused && selection.story.line) {
    ui.mark(keys, row_of(*selection.story.line).inset(-6, 2));  // even if it is not in sight
    if (keys.entered) go_to(frame, *selection.story.line, selection, commands);
  }
  const float above = y - origin.y;
  y += rows.height();
  for (const lab::ActionOutcome& outcome : frame.undone)
    y += draw_coming(room, "undone", "Undone", undone_in_words(outcome), {x, y});
  if (!selection.guide.asked) {
    y += draw_coming(room, "next", "Next", ahead_in_words(frame), {x, y});
    y += draw_coming(room, "timers", "Timer", frame.next, {x, y});
  }
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({body.w - 12, y - origin.y + 4});
  // Keep the newest line in sight, and the description while there are no lines.
  if (frame.story.empty()) {
    if (!was_empty) ImGui::SetScrollY(0);
  } else if ((was_at_end || was_empty) && !keys.focused) {
    ImGui::SetScrollHereY(1);
  }
  fade_scrolled(body, theme.panel);
  draw_marked_ticks(frame, rows, ui, body, above, y - origin.y);
  ImGui::EndChild();
}

}  // namespace raftarium::viz
