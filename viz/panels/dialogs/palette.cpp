// The search: "Ask about Raft" and the command palette. Both rank everything, and differ in what they prefer.

#include <imgui.h>

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "classroom/answers/answers.h"
#include "search/search.h"
#include "viz/actions/search_results.h"
#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kFieldHeight = 44;
constexpr float kResultsHeading = 30;             // px of height
constexpr float kResultTitle = 18;                // px of height, for the title of the selected result
constexpr float kResultText = kResultTitle + 70;  // with three lines about it
constexpr float kResultKind = 92;                 // px of width, for a result's kind or key

// Searches again only if the query, the commands or the answers have changed.
struct KeptResults {
  std::string inputs;
  SearchResults results;
};

// The palette's list of all commands needs no search.
bool waits_for_search(const PaletteState& state) {
  return (state.asks || !base::trimmed(state.filter).empty()) && !search::is_prepared();
}

SearchResults results_now(const std::vector<PaletteLine>& commands, const Chrome& chrome,
                          const Selection& selection) {
  const PaletteState& state = selection.palette;
  return search_results(commands, state.filter,
                        state.asks ? SearchPurpose::Question : SearchPurpose::Command, chrome, selection);
}

const SearchResults& kept_results(const std::vector<PaletteLine>& commands, const Chrome& chrome,
                                  const Selection& selection, Ui& ui) {
  static const SearchResults kWhileLoading{{}, kSearchIsLoading};
  if (waits_for_search(selection.palette)) return kWhileLoading;
  std::string inputs = (selection.palette.asks ? "?" : "/") + selection.palette.filter;
  for (const PaletteLine& line : commands) inputs.append("\n").append(line.label);
  if (!classroom::has_chapters()) inputs += '\n';
  KeptResults& kept = ui.kept<KeptResults>();
  if (kept.inputs != inputs) kept = {std::move(inputs), results_now(commands, chrome, selection)};
  return kept.results;
}

// Returns true if it was entered through the listing, without a key.
bool field(PaletteState& state, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  const std::string before = state.filter;
  draw_icon(ui.list(), Icon::Search, {area.x + 22, area.center().y}, 7, ink(theme.muted));
  const Written written =
      ui.text_field({area.x + 32, area.y, area.w - 38, area.h},
                    {"palette.field", ui.regular(type::kLarge, theme.text), theme.raised,
                     state.asks ? text::kAskAnything : text::kSearchCommands, ImGui::IsWindowAppearing()},
                    state.filter);
  if (state.filter != before) state.at = 0;
  return written.entered && !ImGui::IsKeyDown(ImGuiKey_Enter) && !ImGui::IsKeyDown(ImGuiKey_KeypadEnter);
}

struct ResultRows {
  Ui& ui;
  float width;
  const Theme& theme = ui.theme();
  Pen pen = ui.medium(type::kBody, theme.text);

  std::string_view note_of(const SearchResult& result) const {
    return *result.kind != 0 ? std::string_view(result.kind) : result.line.key;
  }
  Pen pen_of_note(const SearchResult& result) const {
    return *result.kind != 0 ? ui.regular(type::kSmall, theme.muted) : ui.mono(type::kSmall, theme.muted);
  }
  float room_of(const SearchResult& result) const {
    return width - 32 - text_width(pen_of_note(result), note_of(result));
  }
  float height_of(const SearchResult& result) const {
    const float least = ui.narrow() ? kTouchTarget : 30;
    const bool is_short = text_width(pen, result.line.label) < width - 32 - kResultKind;
    return is_short ? least : std::max(least, wrapped_height(pen, room_of(result), result.line.label) + 12);
  }

  float height_of(const SearchResults& found) const {
    float height = found.notice != nullptr ? kResultsHeading : 0;
    for (const SearchResult& result : found.all)
      height += height_of(result) + (result.heading.empty() ? 0 : kResultsHeading);
    return height;
  }

  void draw_heading(std::string_view words, Rgb color, Vec2& at) const {
    draw_text(ui.list(), ui.semibold(type::kSmall, color), at + Vec2{12, kResultsHeading / 2 + 2}, words);
    ui.read(words, Listed::Role::Heading);
    at.y += kResultsHeading;
  }

  bool draw(const SearchResult& result, const Rect& row, bool is_current) const {
    const Item it = ui.item("palette." + result.line.name, row, false);
    ui.call(
        *result.kind != 0 ? Words(result.line.label) + " (" + result.kind + ")" : Words(result.line.label),
        is_current);
    if (is_current || it.hovered)
      fill(ui.list(), row, ink(is_current ? blend(theme.raised, theme.accent, 0.14F) : theme.hover),
           kCorner);
    const float room = room_of(result);
    const float words = wrapped_height(pen, room, result.line.label);
    draw_wrapped(ui.list(), pen, {row.x + 12, row.center().y - words / 2}, room, result.line.label);
    draw_text(ui.list(), pen_of_note(result), {row.right() - 12, row.center().y}, note_of(result),
              Align::Right);
    return it.clicked;
  }
};

// It repeats the title, so that a "Yes" cannot be taken for the answer to the question that was typed.
void draw_result_text(const SearchResult& result, Ui& ui, const Rect& area) {
  const Pen pen = ui.regular(type::kSmall + 0.5F, ui.theme().muted);
  Rect room = area.inset(16, 10);
  const Pen title = ui.semibold(type::kSmall + 0.5F, ui.theme().muted);
  draw_wrapped(ui.list(), title, room.min(), room.w, fitted_lines(title, result.line.label, room.w, 1));
  room.cut_top(kResultTitle);
  line(ui.list(), area.min(), {area.right(), area.y}, ink(ui.theme().line));
  draw_wrapped(ui.list(), pen, room.min(), room.w, fitted_lines(pen, result.text, room.w, 3));
  ui.region("palette.text", area);
}

// Returns the position of the result that was clicked, or -1.
int draw_results(const SearchResults& found, int current, bool scrolls, const ResultRows& rows,
                 const Rect& area) {
  Ui& ui = rows.ui;
  ImGui::SetCursorScreenPos(im(area.min() + Vec2{0, 4}));
  ImGui::BeginChild("actions", {area.w, area.h - 8}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  Vec2 at = origin + Vec2{4, 0};
  if (found.notice != nullptr) {
    ui.region("palette.notice", {at.x, at.y, rows.width, kResultsHeading});
    rows.draw_heading(found.notice, ui.theme().muted, at);
  }
  int clicked = -1;
  for (int i = 0; i < std::ssize(found.all); ++i) {
    const SearchResult& result = found.all[static_cast<std::size_t>(i)];
    if (!result.heading.empty()) rows.draw_heading(result.heading, ui.theme().accent, at);
    const Rect row{at.x, at.y, rows.width, rows.height_of(result)};
    if (rows.draw(result, row, i == current)) clicked = i;
    if (i == current && scrolls) ImGui::SetScrollY(row.center().y - origin.y - area.h / 2);
    at.y += row.h;
  }
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, at.y - origin.y});
  ImGui::EndChild();
  return clicked;
}

}  // namespace

bool draw_ask_button(Ui& ui, const Rect& area, std::string_view name) {
  const Theme& theme = ui.theme();
  const Control& control = control_named("ask_raft");
  const Item it = ui.item(name, area);
  ui.call(control.label);
  ui.tooltip(control.tooltip);
  const bool has_words = area.w > 2 * area.h;
  if (has_words || it.hovered)
    fill(ui.list(), area, ink(it.hovered ? theme.hover : theme.ground), area.h / 2);
  if (has_words) outline(ui.list(), area, ink(it.hovered ? theme.accent : theme.line), area.h / 2);
  const Pen pen = ui.medium(type::kBody, theme.text);
  const float left = area.center().x - (has_words ? (text_width(pen, control.label) + 20) / 2 - 6 : 0);
  draw_icon(ui.list(), Icon::Search, {left, area.center().y}, has_words ? 6 : 7,
            ink(has_words ? theme.accent : theme.text));
  if (has_words) draw_text(ui.list(), pen, {left + 14, area.center().y}, control.label);
  if (it.focused) ui.ring(area);
  return it.clicked;
}

void draw_palette(const Frame& frame, const Chrome& chrome, Selection& selection, CommandSink& commands,
                  Ui& ui) {
  const bool asks = selection.open_popup == "ask_raft";
  const bool opens = asks || selection.open_popup == "palette";
  if (!opens && !ImGui::IsPopupOpen("palette")) return;
  PaletteState& state = selection.palette;
  if (opens) state = {.filter = std::move(state.linked), .asks = asks};
  const std::vector<PaletteLine> lines = palette_lines(frame, chrome, selection);
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const float width = std::min(640.0F, window.x - 16);
  const ResultRows rows{ui, width - 16};
  const auto height_of_text = [](const SearchResults& found) {
    const auto has_text = [](const SearchResult& result) { return !result.text.empty(); };
    return std::any_of(found.all.begin(), found.all.end(), has_text) ? kResultText : 0;
  };
  const SearchResults& before = kept_results(lines, chrome, selection, ui);
  const float wanted = kFieldHeight + rows.height_of(before) + 10 + height_of_text(before);
  // An open answer stays readable beside the next question.
  const Rect* answer = state.asks ? ui.find_region("panel.answer") : nullptr;
  const float centered = (window.x - width) / 2;
  const float x =
      answer != nullptr && answer->x > width + 16 ? std::min(centered, answer->x - width - 12) : centered;
  if (!ui.open_popup("palette", opens, {x, 56}, {width, std::min({wanted, 568.0F, window.y - 72})})) return;
  Rect rest{ImGui::GetWindowPos().x, ImGui::GetWindowPos().y, ImGui::GetWindowWidth(),
            ImGui::GetWindowHeight()};
  const Rect edge = rest.inset(1, 1);
  const std::string typed = state.filter;
  const int was_at = state.at;
  bool is_entered = field(state, ui, rest.cut_top(kFieldHeight));
  // Beside an answer nothing is dimmed, so the edge must set it apart.
  if (x != centered) outline(ui.list(), edge, ink(ui.theme().accent), kCorner);
  line(ui.list(), rest.min(), {rest.right(), rest.y}, ink(ui.theme().line));
  // Ignores a key that is still held down: the Enter that opened the palette must not choose a line.
  for (const ImGuiKey key : {ImGuiKey_Enter, ImGuiKey_KeypadEnter})
    is_entered |= ImGui::IsKeyPressed(key, false);
  if (is_entered && waits_for_search(state)) search::prepare();
  const SearchResults& found = kept_results(lines, chrome, selection, ui);
  const int last = static_cast<int>(found.all.size()) - 1;
  if (ImGui::IsKeyPressed(ImGuiKey_DownArrow)) ++state.at;
  if (ImGui::IsKeyPressed(ImGuiKey_UpArrow)) --state.at;
  if (!waits_for_search(state)) state.at = std::clamp(state.at, 0, std::max(0, last));

  if (const float height = height_of_text(found); height > 0 && rest.h > height + kResultsHeading)
    draw_result_text(found.all[static_cast<std::size_t>(state.at)], ui, rest.cut_bottom(height));
  const int clicked =
      draw_results(found, state.at, was_at != state.at || typed != state.filter, rows, rest);
  const int chosen = clicked < 0 && is_entered ? state.at : clicked;
  if (chosen >= 0 && chosen <= last) {
    // The kept commands may be those of an earlier moment.
    perform(results_now(lines, chrome, selection).all[static_cast<std::size_t>(chosen)].line, frame,
            selection, commands);
    ImGui::CloseCurrentPopup();
  } else if (ImGui::IsKeyPressed(ImGuiKey_Escape)) {
    ImGui::CloseCurrentPopup();
  }
  ui.close_popup();
}

}  // namespace raftarium::viz
