// An assignment as a student sees it: its title, the progress, and its tasks in the teacher's order.

#include <algorithm>

#include "base/text.h"
#include "viz/drawing/text.h"
#include "viz/panels/gallery/gallery_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kWidestAssignment = 720;

using Tasks = std::vector<const ScenarioInfo*>;

Tasks tasks_of(const Chrome& chrome) {
  Tasks tasks;
  for (const std::string& name : chrome.set->names) {
    const auto at = std::ranges::find_if(
        chrome.scenarios, [&](const ScenarioInfo& info) { return info.is_task() && info.name == name; });
    if (at != chrome.scenarios.end()) tasks.push_back(&*at);
  }
  return tasks;
}

// The line of a task with rounds begins with the student's progress, and that of practice says so.
ScenarioInfo with_progress(ScenarioInfo info, const Chrome& chrome) {
  if (chrome.set->is_practice(info.name)) info.line.insert(0, "Practice, no point. ");
  const auto found = chrome.rounds.find(info.name);
  if (found == chrome.rounds.end()) return info;
  const RoundProgress& progress = found->second;
  const std::string points = chrome.set->counts_turns && progress.turns > 0
                                 ? base::text(", ", progress.own_attacks, " of ", progress.turns, " points")
                                 : "";
  info.line = base::text(progress.done, " of ", progress.rounds, " rounds done", points, ". ", info.line);
  return info;
}

// Names the student, so that the next one at this computer does not work under that ID.
void draw_assignment_student(const Chrome& chrome, CommandSink& commands, Ui& ui, Rect row) {
  const bool is_known = !chrome.student.empty();
  const char* label = is_known ? text::kSomebodyElse : text::kEnterId;
  if (ui.button(row.cut_right(ui.button_width(label)),
                {"gallery.student", label, "", "", Icon::None, Button::Style::Ghost}))
    commands.steer(cmd::SwitchStudent{});
  const Pen pen = ui.semibold(type::kSmall, is_known ? ui.theme().accent : ui.theme().muted);
  draw_text(ui.list(), pen, {row.x, row.center().y},
            fitted(pen, is_known ? std::string_view(chrome.student) : "No student ID", row.w));
  ui.region("gallery.whose", row);
}

// Five servers under a leader.
void draw_emblem(Ui& ui, const Rect& area) {
  Miniature& picture = ui.kept<Miniature>();
  picture.members.assign(5, {raft::Role::Follower, raft::Term(1), true});
  picture.members.front().role = raft::Role::Leader;
  picture.open.assign({{0, 1}, {0, 2}, {0, 3}, {0, 4}});
  draw_miniature(picture, ui, area);
}

// A segment for each task, which is filled once the task is done, or round by round.
void draw_task_progress(const Tasks& tasks, const Chrome& chrome, Ui& ui, Rect row) {
  std::size_t done = 0;
  for (const ScenarioInfo* info : tasks) done += chrome.is_done(info->name) ? 1 : 0;
  const Pen pen = ui.medium(type::kBody, ui.theme().muted);
  const Words words = digits(done) + " of " + digits(tasks.size()) + " done";
  const Rect label = row.cut_right(text_width(pen, words) + 12);
  draw_text(ui.list(), pen, {label.x + 12, label.center().y}, words);
  const float width = row.w / static_cast<float>(tasks.size());
  for (const ScenarioInfo* info : tasks) {
    const Rect segment = row.cut_left(width);
    fill(ui.list(), {segment.x, segment.center().y - 3, std::max(1.0F, segment.w - 4), 6},
         ink(chrome.is_late(info->name)   ? ui.theme().warning
             : chrome.is_done(info->name) ? ui.theme().good
                                          : ui.theme().line),
         3);
    const auto rounds = chrome.rounds.find(info->name);
    if (rounds == chrome.rounds.end() || rounds->second.done == 0) continue;
    const float share = static_cast<float>(rounds->second.done) / static_cast<float>(rounds->second.rounds);
    fill(ui.list(), {segment.x, segment.center().y - 3, std::max(1.0F, share * (segment.w - 4)), 6},
         ink(ui.theme().good), 3);
  }
}

void draw_assignment_head(const Tasks& tasks, const Chrome& chrome, Ui& ui, Rect& rest) {
  const Theme& theme = ui.theme();
  const bool is_roomy = rest.h > 520;
  Rect head = rest.cut_top(!is_roomy ? 44.0F : ui.narrow() ? 124.0F : 156.0F);
  if (is_roomy && !ui.narrow()) draw_emblem(ui, head.cut_right(head.h).inset(6, 6));
  const bool counts_turns =
      chrome.set->counts_turns && std::ranges::any_of(tasks, &ScenarioInfo::has_turns);
  if (is_roomy) draw_brand(ui, {head.x, head.cut_top(ui.narrow() ? 36 : 48).center().y}, Align::Left);
  const Pen title = ui.semibold(ui.narrow() ? type::kTitle : 28, theme.text);
  const std::string_view name = chrome.set->title.empty() ? text::kAssignment : chrome.set->title.c_str();
  draw_text(ui.list(), title, {head.x, head.cut_top(ui.narrow() ? 36 : 48).center().y},
            fitted(title, name, head.w));
  if (is_roomy) {
    draw_wrapped(ui.list(), ui.regular(ui.narrow() ? type::kBody : type::kLarge, theme.muted), head.min(),
                 head.w - 12,
                 counts_turns                     ? text::kAboutTurns
                 : chrome.has_points(*chrome.set) ? text::kAboutAssignment
                                                  : text::kAboutReading);
  }
  draw_task_progress(tasks, chrome, ui, rest.cut_top(32));
}

// Returns true if the first unfinished task is to be opened.
bool draw_assignment_buttons(const Tasks& tasks, const ScenarioInfo* next, const Chrome& chrome,
                             Selection& selection, Ui& ui, Rect row) {
  using Style = Button::Style;
  const auto press = [&](const char* name, const char* label, const char* tip, Style style) {
    const Rect at = row.cut_left(ui.button_width(label) + (ui.narrow() ? 0.0F : 20.0F));
    row.cut_left(8);
    return ui.button(at, {name, label, tip, "", Icon::None, style});
  };
  const auto is_begun = [&](const ScenarioInfo* info) {
    const auto progress = chrome.rounds.find(info->name);
    return chrome.is_done(info->name) || (progress != chrome.rounds.end() && progress->second.done > 0);
  };
  const bool has_begun = std::ranges::any_of(tasks, is_begun);
  const bool starts =
      next != nullptr && press("gallery.start", has_begun ? text::kContinue : "Start", "", Style::Primary);
  if (chrome.has_points(*chrome.set) &&
      press("gallery.hand_in", text::kSubmit, "", next == nullptr ? Style::Primary : Style::Plain))
    selection.wanted_popup = "hand_in";
  if (ui.button(row.cut_right(ui.button_width("Browse all")),
                {"gallery.whole", "Browse all", text::kWholeGallery, "", Icon::None, Style::Ghost}))
    selection.gallery.whole = true;
  return starts;
}

// The title slide of a lecture. It lists no tasks, because their lines give the answers away. Returns true at Start.
bool draw_title_slide(const Tasks& tasks, const Chrome& chrome, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  ui.region("lecture", area);
  Rect rest = area.inset(16, std::max(0.0F, (area.h - 340) / 2));
  draw_emblem(ui, box_around(rest.cut_top(std::max(0.0F, rest.h - 160)).center(),
                             Vec2{1, 1} * std::clamp(area.h - 170, 1.0F, 170.0F)));
  const Pen title = ui.semibold(ui.narrow() ? type::kTitle : 36, theme.text);
  const std::string_view name = chrome.set->title.empty() ? "How Raft works" : chrome.set->title.c_str();
  draw_text(ui.list(), title, rest.cut_top(64).center(), fitted(title, name, rest.w), Align::Center);
  ui.read(name, Listed::Role::Heading);
  draw_text(ui.list(), ui.regular(type::kLarge, theme.muted), rest.cut_top(40).center(),
            digits(tasks.size()) + (tasks.size() == 1 ? " part" : " parts"), Align::Center);
  const bool is_pressed =
      ui.button(box_around(rest.center(), {140, kTouchTarget}),
                {"gallery.start", "Start", "", "PageDown", Icon::None, Button::Style::Primary});
  return is_pressed || ImGui::IsKeyPressed(ImGuiKey_PageDown, false) ||
         ImGui::IsKeyPressed(ImGuiKey_RightArrow, false);
}

}  // namespace

const ScenarioInfo* draw_assignment(const Chrome& chrome, Selection& selection, CommandSink& commands,
                                    Ui& ui, const Rect& area) {
  constexpr float kInside = 28;  // px between the sheet's edge and its content
  const Tasks tasks = tasks_of(chrome);
  if (selection.presenting && !tasks.empty() && !chrome.has_points(*chrome.set))
    return draw_title_slide(tasks, chrome, ui, area) ? tasks.front() : nullptr;
  const auto open =
      std::ranges::find_if(tasks, [&](const ScenarioInfo* info) { return !chrome.is_done(info->name); });
  const ScenarioInfo* next = open == tasks.end() ? nullptr : *open;
  Rect rest = area.inset(std::max(8.0F, (area.w - kWidestAssignment) / 2), 0);
  float wanted = 0;
  for (const ScenarioInfo* info : tasks)
    wanted += tile_height(with_progress(*info, chrome), ui, rest.w - 14) + kTileGap;
  const float sheet = wanted + 156 + 2 * 32 + 64 + 2 * kInside;
  if (!ui.narrow() && area.h > 520 + 2 * kInside) {
    rest = rest.inset(0, std::max(0.0F, (area.h - std::max(sheet, 521 + 2 * kInside)) / 2));
    fill(ui.list(), rest.inset(-kInside, 0), ink(ui.theme().panel), 2 * kCorner);
    outline(ui.list(), rest.inset(-kInside, 0), ink(ui.theme().line), 2 * kCorner);
    rest = rest.inset(0, kInside);
  }
  ui.region("assignment", rest);
  draw_assignment_head(tasks, chrome, ui, rest);
  draw_assignment_student(chrome, commands, ui, rest.cut_top(ui.narrow() ? kTouchTarget : 32));
  const Rect buttons = rest.cut_bottom(ui.narrow() ? kTouchTarget + 8 : 40).inset(0, ui.narrow() ? 4 : 0);
  const Rect list = rest.inset(0, 8);
  const ScenarioInfo* chosen = nullptr;
  ImGui::SetCursorScreenPos(im(list.min()));
  ImGui::BeginChild("assignment", {list.w, list.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  Rect rows{origin.x, origin.y, list.w - (wanted > list.h ? 14.0F : 0.0F), wanted};
  for (const ScenarioInfo* info : tasks) {
    const TileState state{.number = chrome.set->place(info->name),
                          .is_done = chrome.is_done(info->name),
                          .is_late = chrome.is_late(info->name),
                          .is_next = info == next,
                          .names_kind = true};
    const ScenarioInfo shown = with_progress(*info, chrome);
    if (draw_tile(shown, state, ui, rows.cut_top(tile_height(shown, ui, list.w - 14))).clicked)
      chosen = info;
    rows.cut_top(kTileGap);
  }
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, wanted - kTileGap});
  ImGui::EndChild();
  return draw_assignment_buttons(tasks, next, chrome, selection, ui, buttons) ? next : chosen;
}

}  // namespace raftarium::viz
