#include "viz/log_editor/log_editor.h"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include "base/text.h"
#include "tables/table_link.h"
#include "viz/actions/keyboard.h"
#include "viz/actions/link_view.h"
#include "viz/actions/log_table.h"
#include "viz/drawing/scrolled.h"

namespace raftarium::viz {
namespace {

constexpr Button kPlayButton{
    "table.play", "Play from here", "Watch a cluster with these logs and the settings above.",
    "",           Icon::None,       Button::Style::Primary};
// By TableQuestion.
constexpr std::array<const char*, 4> kAskedInLinks = {"occur", "elect", "safe", "repair"};

std::size_t leader_row_in(const LinkParts& link) {
  return static_cast<std::size_t>(number_in(link.value("leader")).value_or(1) - 1);
}

}  // namespace

void LogEditor::show_example(const base::Error& refusal) {
  draft_.show({tables::read_table(tables::kTableExamples.back().link)->table});
  refusal_ = refusal.message + ". This is Figure 8 of the paper instead.";
  refused_ = draft_.version();
}

base::Status LogEditor::open(const std::string& text, bool is_shown) {
  if (base::Status read = pasted_.paste(text, draft_); !read) {
    if (is_shown) return read;
    show_example(read.error());
  }
  draft_.take_edits();
  const LinkParts link = parts_of_link(text);
  if (!is_shown) question_ = TableQuestion::Occur;
  for (std::size_t i = 0; i < kAskedInLinks.size(); ++i) {
    if (link.value("ask") == kAskedInLinks[i]) question_ = static_cast<TableQuestion>(i);
  }
  draft_.move_to(leader_row_in(link), 1);
  return {};
}

void LogEditor::show_logs(const std::string& link) {
  auto read = tables::read_table(link);
  read ? draft_.show({std::move(read->table), true}) : show_example(read.error());
  if (std::exchange(shown_logs_, link) != link)
    draft_.move_to(leader_row_in(parts_of_link(link)), draft_.column());
}

bool LogEditor::take_keys(Ui& ui, CommandSink& commands) {
  if (ui.popup_is_open() || ImGui::GetIO().WantTextInput) return false;
  // Not in its first picture: that Ctrl + V has opened the editor. A page gets an event of its own.
  if (drawn_in_ == ImGui::GetFrameCount() - 1 && !request_paste_ && pressed_with_ctrl(ImGuiKey_V))
    paste_clipboard(room_for(commands, ui));
  if (pressed_with_ctrl(ImGuiKey_C)) copy();
  if (!ui.focus().empty() && !ui.has_focus(kGridStop)) return false;
  take_grid_keys(ui);
  for (cmd::SetTable& edit : draft_.take_edits()) commands.steer(std::move(edit));
  for (int letter = ImGuiKey_A; letter <= ImGuiKey_Z; ++letter) {
    if (ImGui::IsKeyPressed(static_cast<ImGuiKey>(letter), false))
      return false;  // the grid takes no letters
  }
  return true;
}

EditorRoom LogEditor::room_for(CommandSink& commands, Ui& ui) {
  return {shown_, answers_, rules_, question_, draft_, question_, commands, ui};
}

void LogEditor::draw(CommandSink& commands, Ui& ui, const Rect& area, bool has_answers) {
  const EditorRoom room = room_for(commands, ui);
  drawn_in_ = ImGui::GetFrameCount();
  answer();
  draw_panels(room, area, has_answers);
  room.report(pasted_.apply_click(draft_));
  for (cmd::SetTable& edit : draft_.take_edits()) commands.steer(std::move(edit));
}

// In the order of the events, because a slow picture may get several characters and keys at once.
void LogEditor::take_grid_keys(Ui& ui) {
  for (const ImGuiInputEvent& event : ImGui::GetCurrentContext()->InputEventsTrail) {
    if (event.Type == ImGuiInputEventType_Text) draft_.type(event.Text.Char);
    if (event.Type == ImGuiInputEventType_Key && event.Key.Down) press_in_grid(ui, event.Key.Key);
  }
  for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_RightArrow, ImGuiKey_UpArrow, ImGuiKey_DownArrow,
                             ImGuiKey_Backspace}) {
    const bool repeats = ImGui::IsKeyPressed(key, true) && !ImGui::IsKeyPressed(key, false);
    if (repeats) press_in_grid(ui, key);
  }
}

void LogEditor::press_in_grid(Ui& ui, ImGuiKey key) {
  const std::size_t length = draft_.table().rows[draft_.row()].log.size();
  if (key == ImGuiKey_LeftArrow) draft_.move_by(0, -1);
  if (key == ImGuiKey_RightArrow) draft_.move_by(0, 1);
  if (key == ImGuiKey_UpArrow) draft_.move_by(-1, 0);
  if (key == ImGuiKey_DownArrow) draft_.move_by(1, 0);
  if (key == ImGuiKey_Home) draft_.move_to(draft_.row(), 1);
  if (key == ImGuiKey_End) draft_.move_to(draft_.row(), length + 1);
  if (key == ImGuiKey_Enter || key == ImGuiKey_KeypadEnter) draft_.next_row();
  if (key == ImGuiKey_Backspace) draft_.backspace();
  if (key == ImGuiKey_Delete) draft_.erase();
  if (key != ImGuiKey_Tab) return;
  // Tab leaves the grid at the ends of a log, so that the keyboard is never trapped.
  const int way = ImGui::GetIO().KeyShift ? -1 : 1;
  if (way > 0 ? draft_.column() <= std::min(length, tables::kMaxEntries - 1) : draft_.column() > 0)
    return draft_.move_by(0, way);
  ui.focus_on(kGridStop);
  ui.move_focus(way);
}

void LogEditor::use_rules_of(const sim::WorldConfig& cluster) {
  if (cluster.dialect != rules_.dialect || cluster.no_op_entry != rules_.no_op_entry)
    answers_.repair.reset();
  rules_ = cluster;
}

void LogEditor::answer() {
  shown_ = draft_;
  const tables::Table& table = shown_.table();
  if (std::exchange(answered_, draft_.version()) != draft_.version()) {
    answers_ = {tables::contradictions(table),  std::nullopt,
                tables::elections(table),       tables::safety(table),
                tables::highest_commits(table), std::nullopt};
    search_.emplace(table);
  }
  if (std::exchange(leader_, draft_.row()) != draft_.row()) answers_.repair.reset();
  if (question_ == TableQuestion::Repair && !answers_.repair)
    answers_.repair = tables::repair(table, leader_, rules_);
  constexpr std::uint64_t kWorkBetweenLooksAtTheClock = 50;
  const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(6);
  while (search_ && std::chrono::steady_clock::now() < until) {
    if (!search_->advance(kWorkBetweenLooksAtTheClock)) continue;
    answers_.occurrence = search_->result();
    if (answers_.contradictions.empty()) answers_.contradictions = answers_.occurrence->contradictions;
    search_.reset();
  }
}

void LogEditor::draw_panels(const EditorRoom& room, Rect rest, bool has_answers) {
  Ui& ui = room.ui;
  fill(ui.list(), rest, ink(ui.theme().panel));
  const auto answers = [&](Rect area) {
    ui.begin_area(Area::Dock);
    const float assumed = pasted_.draw_assumptions(room, area);
    area.cut_top(assumed);
    return assumed + draw_table_answers(room, area);
  };
  if (ui.narrow()) {
    const Rect keypad = rest.cut_bottom(2 * kTouchRow + 6);
    draw_scrolled("table", rest, 8, [&](Rect area) {
      const float from = area.y;
      area.cut_top(draw_grid(room, area, 0) + 12);
      ButtonFlow first{room, area.cut_top(kTouchTarget)};
      draw_first_tools(room, first);
      area.cut_top(12);
      area.cut_top(answers(area) + 12);
      return area.y - from + draw_tools(room, area);
    });
    draw_keypad(ui, keypad);
  } else {
    if (has_answers) {
      const Rect side = rest.cut_right(std::clamp(rest.w * 0.3F, 340.0F, 520.0F));
      fill(ui.list(), {side.x, side.y, 1, side.h}, ink(ui.theme().line));
      draw_scrolled("answers", side, 16, answers);
    }
    draw_scrolled("table", rest, 24, [&](Rect area) {
      const float height = draw_grid(room, area, rest.h - 200) + 20;
      area.cut_top(height);
      return height + draw_tools(room, area);
    });
  }
}

float LogEditor::draw_grid(const EditorRoom& room, Rect area, float most_height) {
  Ui& ui = room.ui;
  ui.begin_area(Area::Card);
  const float above = refused_ != shown_.version()
                          ? 0
                          : draw_wrapped(ui.list(), ui.medium(type::kBody, ui.theme().warning), area.min(),
                                         area.w, refusal_) +
                                12;
  area.cut_top(above);
  ui.region("table.refusal", {area.x, area.y - above, area.w, above});
  const float report = pasted_.draw(room, area);
  ui.begin_area(Area::Stage);
  return above + report +
         draw_table_grid(room, {area.x, area.y + report, area.w, most_height - above - report});
}

// A phone has these directly below the grid, and the other tools below the answers.
void LogEditor::draw_first_tools(const EditorRoom& room, ButtonFlow& flow) {
  // On a phone, the first button fills the row.
  const float others = room.ui.button_width("Paste") + room.ui.button_width("Add server") + 14;
  if (flow.press(kPlayButton, room.ui.narrow() ? flow.area.w - others : 0))
    room.commands.steer(cmd::PlayTable{});
  if (flow.press(
          {"table.paste", "Paste", "Paste a table from an exam sheet or a spreadsheet.", "Ctrl + V"}))
    paste_clipboard(room);
  if (flow.press({"table.add", "Add server", "", "", Icon::None, Button::Style::Plain,
                  shown_.table().rows.size() < tables::kMaxServers}))
    draft_.add_server();
}

float LogEditor::draw_tools(const EditorRoom& room, const Rect& area) {
  Ui& ui = room.ui;
  ui.begin_area(Area::Inspector);
  ButtonFlow flow{room, area};
  const std::size_t servers = shown_.table().rows.size();
  const auto press = [&](std::string_view name, std::string_view label, const char* tooltip,
                         const char* key = "", bool enabled = true) {
    return flow.press(
        {Words("table.") + name, label, tooltip, key, Icon::None, Button::Style::Plain, enabled});
  };
  if (!ui.narrow()) draw_first_tools(room, flow);
  if (press("remove", "Remove server", "Remove the server under the cursor.", "", servers > 1))
    draft_.remove_server();
  if (press("unknown", "Unknown log", "The question does not show this server's log.", "?"))
    draft_.type('?');
  if (press("crash", shown_.table().rows[shown_.row()].crashed ? "Restart" : "Crash",
            "A crashed server neither votes nor campaigns."))
    draft_.toggle_crash();
  if (press("clear", "Clear", "Empty all logs.")) draft_.replace({std::vector<tables::Row>(servers)});
  if (press("copy", "Copy", "Copy the table as text.", "Ctrl + C")) copy();
  if (press("exercise", "Make an exercise", "Ask your students one of these questions."))
    room.commands.steer(cmd::MakeExercise::Open);
  flow.at = {area.x, flow.bottom() + 16};
  const Pen label = ui.regular(type::kBody, ui.theme().muted);
  draw_text(ui.list(), label, {area.x, flow.at.y + room.control() / 2}, "Examples");
  flow.at.x += text_width(label, "Examples") + 12;
  for (const tables::TableExample& example : tables::kTableExamples) {
    if (press(example.name, example.label, "An example from the Raft paper."))
      room.report(pasted_.paste(example.link, draft_));
  }
  if (press("take", "Logs of this moment", "Copy the logs from the cluster in the Watch view."))
    room.commands.steer(cmd::TakeLogs{});
  const Vec2 below{area.x, flow.bottom() + 14};
  return below.y - area.y +
         draw_wrapped(
             ui.list(), ui.regular(type::kBody, ui.theme().muted), below, area.w,
             base::text("Type a term into a cell. ", ui.narrow() ? "→" : "Space",
                        " goes to the next index, and Enter to the next server. "
                        "Filled entries are safe, dashed ones may not be, and red cells cannot occur."));
}

// For a screen without a keyboard.
void LogEditor::draw_keypad(Ui& ui, const Rect& area) {
  static constexpr std::array<std::string_view, 14> kKeys = {"1", "2", "3", "4", "5", "←",   "→",
                                                             "6", "7", "8", "9", "0", "Del", "Enter"};
  ui.begin_area(Area::Transport);
  draw_tabs_ground(ui, area);
  const float width = (area.w - 4) / 7;
  for (std::size_t i = 0; i < kKeys.size(); ++i) {
    const std::string_view key = kKeys[i];
    const Rect place{area.x + 3 + width * static_cast<float>(i % 7), area.y + 4 + (i < 7 ? 0 : kTouchRow),
                     width - 2, kTouchTarget};
    if (!ui.button(place, {Words("table.key.") + key, key, "", ""})) continue;
    if (key.size() == 1) draft_.type(static_cast<char32_t>(key.front()));
    if (key == "←" || key == "→") draft_.move_by(0, key == "←" ? -1 : 1);
    if (key == "Del") draft_.backspace();
    if (key == "Enter") draft_.next_row();
  }
}

std::shared_ptr<classroom::Drafts> LogEditor::drafts() const {
  auto occurrence = answers_.occurrence;
  if (!occurrence && !search_)
    occurrence = tables::can_occur(shown_.table());  // a contradiction has spared the search
  return std::make_shared<classroom::Drafts>(shown_.table(), shown_.row(), occurrence, rules_);
}

std::string LogEditor::link() const {
  std::string link = link_of(draft_.edited());
  if (question_ != TableQuestion::Occur)
    link += base::text("&ask=", kAskedInLinks[static_cast<std::size_t>(question_)]);
  if (question_ == TableQuestion::Repair) link += base::text("&leader=", draft_.row() + 1);
  return link;
}

void LogEditor::paste_clipboard(const EditorRoom& room) {
  if (request_paste_) return request_paste_();
  const char* const text = ImGui::GetClipboardText();
  room.report(pasted_.paste(text == nullptr ? "" : text, draft_));
}

void LogEditor::copy() { copy_(tables::to_text(draft_.table())); }

}  // namespace raftarium::viz
