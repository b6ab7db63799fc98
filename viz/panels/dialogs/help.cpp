// The list of keys and gestures.

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "base/text.h"
#include "viz/actions/controls.h"
#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

struct HelpRow {
  const char* controls;  // names of the controls whose keys it shows
  const char* keys;      // keys and gestures that no control has
  const char* what;
};

constexpr std::array<HelpRow, 24> kFirst = {{
    {"", "", "Time"},
    {"play", "", "play, pause"},
    {"back step", "", "step back, forward"},
    {"previous_event next_event", "", "step back, forward by one event"},
    {"previous next", "", "previous, next election or commit"},
    {"next_election next_commit next_violation next_message", "",
     "next election, commit, violation, message"},
    {"start end", "", "go to the start, the end"},
    {"slower faster", "", "slower, faster"},
    {"slow_motion", "", "slow motion at key events"},
    {"undo", "", "undo"},
    {"redo", "", "redo"},
    {"", "", "Selection"},
    {"", "1 … 9", "select a server, S1 to S9"},
    {"", "Shift + 0 … 5", "select a server, S10 to S15"},
    {"message.next link.next", "", "next message, link; with Shift the previous"},
    {"menu", "", "open the selection's menu"},
    {"show", "", "zoom to the selection, or reset"},
    {"crash restart pause", "", "crash · restart · pause or resume"},
    {"put", "", "write a value to key x"},
    {"isolate heal_all", "", "isolate · heal all links"},
    {"timeout transfer", "", "force a timeout · transfer leadership"},
    {"", "X then a number", "cut the link to a server, or heal it"},
    {"", "X", "cut this direction of a link, or heal it"},
    {"arrange", " then arrows", "move a server on the stage"},
}};

// In a second column if there is room for it.
constexpr std::array<HelpRow, 22> kSecond = {{
    {"", "", "Mouse and touch"},
    {"", "drag over links", "cut links, or partition the cluster"},
    {"", "click a cut", "heal it"},
    {"", "click a link's end", "cut or heal one direction"},
    {"", "drag a server", "move it, also across a partition"},
    {"", "wheel, Shift + drag", "zoom and pan the stage"},
    {"", "right-click, long-press", "menu of a server, a link or a message"},
    {"", "point at S3 in a text", "highlight that server or entry"},
    {"", "click a server's value", "go to the event that set it"},
    {"", "", "Window"},
    {"", "Tab  Up  Down", "next control; move within a list"},
    {"gallery branches", "", "scenarios · branches"},
    {"dock", "", "enlarge or shrink the panel below"},
    {"rules", "", "show or hide the rules behind the story"},
    {"zoom_in zoom_out zoom_whole", "", "zoom in, zoom out, reset"},
    {"", "Ctrl + arrows", "pan the stage"},
    {"", "the same with Shift", "pan the diagram, or select a log index"},
    {"palette", "", "command palette"},
    {"settings", "", "all settings"},
    {"ask present", "", "quiz me · presentation mode"},
    {"", "Esc", "close, clear the selection"},
    {"help theme", "", "help · dark or light theme"},
}};

struct KeyRow {
  std::string key;  // empty: a heading
  std::string what;
};

// "Shift + Left  Right": modifiers that repeat are left out.
std::string keys_of(const HelpRow& row) {
  std::string keys;
  std::string others;
  std::string_view before;
  for (const std::string& name : base::words_in(row.controls)) {
    const Control& control = control_named(name);
    const std::string_view key = control.key;
    const std::size_t plus = key.rfind("+ ");
    const std::string_view modifiers = plus == key.npos ? "" : key.substr(0, plus + 2);
    keys += keys.empty() ? "" : "  ";
    keys += modifiers == before ? key.substr(modifiers.size()) : key;
    before = modifiers;
    if (*control.other_key != 0) others += std::string("  ") + control.other_key;
  }
  return keys + others + row.keys;
}

std::vector<KeyRow> rows_of(std::span<const HelpRow> rows) {
  std::vector<KeyRow> all;
  for (const HelpRow& row : rows) all.push_back({keys_of(row), row.what});
  return all;
}

bool tells_of(std::span<const HelpRow> rows, const Control& control) {
  return std::any_of(rows.begin(), rows.end(), [&](const HelpRow& row) {
    return (" " + std::string(row.controls) + " ").find(" " + std::string(control.name) + " ") !=
           std::string::npos;
  });
}

// Controls that no row mentions are listed with their own label.
void add_others(std::vector<KeyRow>& rows) {
  std::set<std::string> told;
  for (const Control& control : controls()) {
    if (tells_of(kFirst, control) || tells_of(kSecond, control)) told.insert(control.key);
  }
  for (const Control& control : controls()) {
    std::string key = control.key;
    if (key.rfind("Shift + ", 0) == 0) key.erase(0, 8);  // listed with the key without Shift
    if (!key.empty() && told.insert(key).second) rows.push_back({control.key, control.label});
  }
}

constexpr float kKeyRow = 21;

// Width of the first column.
float split_of(float width) { return std::min(190.0F, width * 0.44F); }

float key_width_of(float width) { return split_of(width) - 6; }

Pen pen_of_key(const Ui& ui) { return ui.mono(type::kSmall, ui.theme().text); }
Pen pen_of_row(const Ui& ui) { return ui.regular(type::kSmall, ui.theme().muted); }

float row_height(const KeyRow& row, const Ui& ui, float width) {
  if (row.key.empty()) return kKeyRow;
  const Pen pen = pen_of_row(ui);
  const float what = wrapped_height(pen, width - split_of(width), row.what) - pen.size;
  const float key = wrapped_height(pen_of_key(ui), key_width_of(width), row.key) - pen_of_key(ui).size;
  return kKeyRow + std::max(what, key);
}

float rows_height(std::span<const KeyRow> rows, const Ui& ui, float width) {
  float height = 0;
  for (const KeyRow& row : rows) height += row_height(row, ui, width);
  return height;
}

// Draws rows from `top` down; returns where they end.
float draw_rows(std::span<const KeyRow> rows, Ui& ui, Vec2 top, float width) {
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const float split = split_of(width);
  const Pen pen = pen_of_row(ui);
  const float inset = (kKeyRow - wrapped_height(pen, width, "x")) / 2;
  float y = top.y;
  for (const KeyRow& row : rows) {
    const float middle = y + kKeyRow / 2;
    if (row.key.empty()) {
      line(list, {top.x, y + 2}, {top.x + width, y + 2}, ink(theme.line));
      draw_text(list, ui.medium(type::kSmall, theme.accent), {top.x, middle + 3}, row.what);
    } else {
      draw_wrapped(list, pen_of_key(ui), {top.x, middle - pen_of_key(ui).size / 2}, key_width_of(width),
                   row.key);
      draw_wrapped(list, pen, {top.x + split, y + inset}, width - split, row.what);
    }
    y += row_height(row, ui, width);
  }
  return y;
}

constexpr float kSignsHead = kKeyRow + 4;

// With a heading; returns where they end.
float draw_help_signs(Ui& ui, Vec2 top, float width) {
  line(ui.list(), {top.x, top.y + 2}, {top.x + width, top.y + 2}, ink(ui.theme().line));
  draw_text(ui.list(), ui.medium(type::kSmall, ui.theme().accent), {top.x, top.y + kKeyRow / 2 + 3},
            "Symbols on the stage");
  const Rect signs{top.x, top.y + kSignsHead, width, signs_height(ui, width)};
  draw_signs(ui, signs);
  return signs.bottom();
}

}  // namespace

void draw_help(Selection& selection, Ui& ui, const ManualTopic& current) {
  const bool asked = selection.open_popup == "help";
  if (!asked && !ImGui::IsPopupOpen("help")) return;
  constexpr float kMargin = 22;
  constexpr float kGap = 36;
  constexpr float kFoot = 36;
  constexpr float kTwoColumns = 1000;
  const std::vector<KeyRow> first = rows_of(kFirst);
  std::vector<KeyRow> second = rows_of(kSecond);
  add_others(second);
  const float most = ImGui::GetIO().DisplaySize.x - 16;
  const bool two = most >= kTwoColumns;
  const float width = two ? kTwoColumns : std::min(520.0F, most);
  const float inside = width - 2 * kMargin;
  const float half = (inside - kGap) / 2;
  const float keys = two ? std::max(rows_height(first, ui, half), rows_height(second, ui, half))
                         : rows_height(first, ui, inside) + rows_height(second, ui, inside);
  const float target = ui.narrow() ? kTouchTarget : 30;
  // The links to the manual stand beside the title, or on a phone below it.
  const float links_down = ui.open_manual && ui.narrow() ? target + 6 : 0;
  const float head = 62 + links_down + (links_down > 0 ? 8.0F : 0);
  const float height = head + keys + kSignsHead + signs_height(ui, inside) + kFoot;
  if (!ui.open_popup("help", asked, {}, {width, height}, true)) return;
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  draw_text(ui.list(), ui.semibold(type::kTitle - 2, ui.theme().text), origin + Vec2{kMargin, 30}, "Help");
  const Rect close{origin.x + width - target - 12, origin.y + 14, target, target};
  if (ui.button(close, {"help.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost, true})) {
    ImGui::CloseCurrentPopup();
  }
  if (ui.open_manual) {
    const float left = kMargin + (links_down > 0 ? 0 : 64.0F);
    draw_manual_links(ui, {origin.x + left, close.y + links_down, width - left, target}, current);
  }
  Vec2 top = origin + Vec2{kMargin, head};
  if (two) {
    draw_rows(first, ui, top, half);
    draw_rows(second, ui, top + Vec2{half + kGap, 0}, half);
    draw_help_signs(ui, top + Vec2{0, keys}, inside);
  } else {  // a phone has no keys, so the signs come first
    top.y = draw_help_signs(ui, top, inside) + 4;
    top.y = draw_rows(first, ui, top, inside);
    draw_rows(second, ui, top, inside);
  }
  draw_text(ui.list(), pen_of_row(ui), origin + Vec2{kMargin, height - kFoot / 2},
            "Raftarium " RAFTARIUM_VERSION);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, height});
  ui.close_popup();
}

}  // namespace raftarium::viz
