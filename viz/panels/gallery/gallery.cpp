// The gallery: every scenario in its group, with a picture and one line of text. It is a pop-up, or fills the window
// while nothing is open.

#include <imgui_internal.h>

#include <algorithm>
#include <utility>

#include "base/strings.h"
#include "classroom/answers/answers.h"
#include "search/search.h"
#include "viz/actions/search_results.h"
#include "viz/drawing/text.h"
#include "viz/panels/gallery/gallery_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kGalleryHead = 44;
constexpr float kGroup = 38;    // height of a group's name
constexpr float kGroups = 190;  // width of the list of groups
constexpr std::size_t kMostColumns = 3;

using ScenarioList = std::vector<const ScenarioInfo*>;

// Searches again only if the query, the gallery or the answers have changed.
struct KeptMatches {
  std::string inputs;
  GalleryMatches matches;
  std::vector<std::size_t> tiles;  // positions in Chrome::scenarios, which may move in memory
};

const KeptMatches& kept_matches(const std::vector<ScenarioInfo>& all, const std::string& filter, Ui& ui) {
  std::string inputs = filter;
  for (const ScenarioInfo& info : all) inputs.append("\n").append(info.title);
  if (!classroom::has_chapters()) inputs += '\n';
  KeptMatches& kept = ui.kept<KeptMatches>();
  if (kept.inputs == inputs) return kept;
  kept = {std::move(inputs), gallery_matches(all, filter), {}};
  for (const ScenarioInfo* tile : std::exchange(kept.matches.tiles, {}))
    kept.tiles.push_back(static_cast<std::size_t>(tile - all.data()));
  return kept;
}

Pen pen_of_line(const Ui& ui) { return ui.regular(type::kSmall, ui.theme().muted); }

// Contents of the gallery: everything, or the tasks to choose from for a new assignment.
struct Showcase {
  std::string title = "Gallery";
  std::string hint = text::kGallery;
  ScenarioList shown;
  const GalleryMatches* matches = nullptr;  // if there is a query; `shown` is then ranked, not grouped
  const TaskSet* making = nullptr;          // a click adds a task to this assignment instead of opening it
  bool is_loading = false;                  // there is a query, but the search is not prepared yet
  bool has_new_query = false;
};

struct ShownQuery {
  std::string words;
};

// Result of the cards in this picture.
struct Outcome {
  const ScenarioInfo* chosen = nullptr;
  const SearchResult* answer = nullptr;     // chosen instead
  const ScenarioInfo* looked_at = nullptr;  // under the pointer or the keyboard's focus
};

void draw_card(const ScenarioInfo& info, const Chrome& chrome, const Showcase& showcase, Ui& ui,
               const Rect& card, Outcome& outcome) {
  TileState state{.is_current = info.name == chrome.scenario && info.kind != ScenarioInfo::Kind::Experiment,
                  .is_done = info.is_task() && chrome.is_done(info.name)};
  if (showcase.making != nullptr) {
    const std::size_t place = showcase.making->place(info.name);
    state = {.number = place, .is_current = place > 0, .is_chosen = place > 0};
  }
  const Item it = draw_tile(info, state, ui, card);
  if (it.focused || (it.hovered && outcome.looked_at == nullptr)) outcome.looked_at = &info;
  if (it.clicked) outcome.chosen = &info;
}

// An arrow between two scenarios of one story: the right one repairs what goes wrong in the left one.
void draw_bridge(Ui& ui, const Rect& right) {
  const Theme& theme = ui.theme();
  const Vec2 at{right.x - kTileGap / 2, right.center().y};
  ui.list()->AddCircleFilled(im(at), 9, ink(theme.panel));
  ui.list()->AddCircle(im(at), 9, ink(theme.line));
  arrow_head(ui.list(), at + Vec2{4, 0}, {1, 0}, 7, ink(theme.muted));
}

// Places cards in rows. Twins share a row.
class Rows {
 public:
  Rows(Vec2 origin, float width, std::size_t columns)
      : origin_(origin),
        end_(origin.y),
        columns_(columns),
        card_((width - kTileGap * static_cast<float>(columns - 1)) / static_cast<float>(columns)) {}

  float card_width() const { return card_; }
  float end() const { return end_; }
  void skip(float height) {
    end_ += height;
    column_ = columns_;
  }
  // Position of the next card. `pair`: the card after it has to be in the same row.
  Rect next(float height, bool pair) {
    if (column_ + (pair ? 2 : 1) > columns_) {
      column_ = 0;
      top_ = end_;
    }
    const Rect card{origin_.x + static_cast<float>(column_++) * (card_ + kTileGap), top_, card_, height};
    end_ = std::max(end_, top_ + height + kTileGap);
    return card;
  }

 private:
  Vec2 origin_;
  float end_;
  float top_ = 0;
  std::size_t columns_;
  std::size_t column_ = columns_;
  float card_;
};

constexpr float kGroupRow = 30;  // height of a group's name beside the cards

// Uses all scenarios, not only those that match, so that nothing moves while the user types.
bool has_room_for_groups(const std::vector<ScenarioInfo>& all, const Rect& area) {
  float height = 0;
  for (std::size_t i = 0; i < all.size(); ++i)
    height += i == 0 || all[i].group != all[i - 1].group ? kGroupRow : 0;
  return area.w > 760 && height <= area.h;
}

// Draws a button for each group at the top of `area`, and cuts them off it. Returns the group that was clicked, or
// null.
const std::string* draw_groups(const ScenarioList& shown, Ui& ui, Rect& area) {
  const std::string* wanted = nullptr;
  const std::string* last = nullptr;
  for (const ScenarioInfo* info : shown) {
    if (last != nullptr && info->group == *last) continue;
    last = &info->group;
    if (ui.button(area.cut_top(kGroupRow),
                  {"group." + info->group, info->group, {}, {}, Icon::None, Button::Style::Row}))
      wanted = last;
  }
  return wanted;
}

void draw_group_name(std::string_view name, float x, Rows& rows, Ui& ui) {
  draw_text(ui.list(), ui.semibold(type::kLarge, ui.theme().text), {x + 2, rows.end() + kGroup / 2 + 2},
            name);
  rows.skip(kGroup);
}

void draw_matching_answers(const GalleryMatches& matches, const Rect& column, Rows& rows, Ui& ui,
                           Outcome& outcome) {
  if (!matches.answers.empty()) draw_group_name(search::closest_heading(true), column.x, rows, ui);
  const Pen pen = ui.medium(type::kBody, ui.theme().accent);
  for (const SearchResult& answer : matches.answers) {
    const float words = wrapped_height(pen, column.w - 16, answer.line.label);
    const Rect row{column.x, rows.end(), column.w, std::max(ui.narrow() ? kTouchTarget : 28, words + 10)};
    const Item it = ui.item("gallery." + answer.line.name, row);
    ui.call(answer.line.label);
    if (it.hovered) fill(ui.list(), row, ink(ui.theme().hover), kCorner);
    draw_wrapped(ui.list(), pen, {row.x + 8, row.center().y - words / 2}, row.w - 16, answer.line.label);
    if (it.clicked) outcome.answer = &answer;
    rows.skip(row.h);
  }
}

Outcome draw_shown(const Showcase& showcase, const Chrome& chrome, Ui& ui, const Rect& rest,
                   const std::string* wanted) {
  const ScenarioList& shown = showcase.shown;
  ImGui::SetCursorScreenPos(im(rest.min()));
  ImGui::BeginChild("gallery", {rest.w, rest.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  if (showcase.has_new_query) ImGui::SetScrollY(0);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float width = rest.w - 14;
  const auto columns = std::clamp<std::size_t>(static_cast<std::size_t>(width / 320), 1, kMostColumns);
  Rows rows(origin, width, columns);
  Outcome outcome;
  const bool is_ranked = showcase.matches != nullptr;
  if (is_ranked && showcase.making == nullptr)
    draw_matching_answers(*showcase.matches, {origin.x, origin.y, width, 0}, rows, ui, outcome);
  if (is_ranked && !shown.empty()) draw_group_name(search::closest_heading(false), origin.x, rows, ui);
  const std::string* group = nullptr;
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const ScenarioInfo& info = *shown[i];
    if (!is_ranked && (group == nullptr || *group != info.group)) {
      group = &info.group;
      if (wanted != nullptr && *wanted == *group) ImGui::SetScrollY(rows.end() - origin.y);
      draw_group_name(*group, origin.x, rows, ui);
    }
    const bool pair = columns > 1 && i + 1 < shown.size() && shown[i + 1]->twin;
    float height = tile_height(info, ui, rows.card_width());
    if (pair) height = std::max(height, tile_height(*shown[i + 1], ui, rows.card_width()));
    draw_card(info, chrome, showcase, ui, rows.next(height, pair), outcome);
    if (!pair) continue;
    const ScenarioInfo& twin = *shown[++i];
    const Rect beside = rows.next(height, false);
    draw_card(twin, chrome, showcase, ui, beside, outcome);
    draw_bridge(ui, beside);
  }
  if (shown.empty())
    draw_text(ui.list(), pen_of_line(ui), {origin.x + 4, rows.end() + 24},
              showcase.is_loading ? kSearchIsLoading : text::kGalleryEmpty);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({width, rows.end() - origin.y});
  ImGui::EndChild();
  return outcome;
}

void draw_description(const ScenarioInfo& info, Ui& ui, const Rect& area) {
  const Rect room = area.inset(12, 8);
  const float height = wrapped_height(pen_of_line(ui), room.w, info.description);
  if (height > room.h) return;
  draw_wrapped(ui.list(), pen_of_line(ui), {room.x, room.bottom() - height}, room.w, info.description);
}

Showcase showcase_of(const Chrome& chrome, const Selection& selection, Ui& ui) {
  Showcase showcase;
  const std::string& query = selection.gallery.filter;
  showcase.has_new_query = std::exchange(ui.kept<ShownQuery>().words, query) != query;
  if (base::trimmed(selection.gallery.filter).empty()) {
    // The course has the only table of contents. Its lessons are here to be found, or chosen for an assignment.
    for (const ScenarioInfo& info : chrome.scenarios) {
      if (!info.is_in_course || selection.gallery.making.on) showcase.shown.push_back(&info);
    }
  } else if (!search::is_prepared()) {
    showcase.is_loading = true;
  } else {
    const KeptMatches& kept = kept_matches(chrome.scenarios, selection.gallery.filter, ui);
    showcase.matches = &kept.matches;
    for (const std::size_t at : kept.tiles) showcase.shown.push_back(&chrome.scenarios[at]);
  }
  // Readings are only there to be assigned, and single answers are too many to list without a query.
  std::erase_if(showcase.shown, [&](const ScenarioInfo* info) {
    return selection.gallery.making.on
               ? showcase.matches == nullptr && info->name.starts_with(classroom::kAnswerPrefix)
               : classroom::names_reading(info->name);
  });
  if (!selection.gallery.making.on) return showcase;
  showcase.title = "New assignment";
  showcase.hint = text::kMakingSet;
  showcase.making = &selection.gallery.making.set;
  std::erase_if(showcase.shown, [](const ScenarioInfo* info) { return !info->is_task(); });
  return showcase;
}

// Buttons beside the title, from right to left.
void draw_gallery_buttons(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui,
                          Rect& head) {
  const auto press = [&](const char* name, const char* label, const char* tip) {
    const Rect at = head.cut_right(ui.button_width(label)).inset(0, ui.narrow() ? 4.0F : 7.0F);
    head.cut_right(6);
    return ui.button(at, {name, label, tip, ""});
  };
  if (chrome.can_choose_files && press("gallery.open", "Open …", text::kOpenFiles))
    commands.steer(cmd::ChooseFiles{});
  if (!chrome.set &&
      press("gallery.course", "Course", "The table of contents: answers, lessons and exercises.")) {
    selection.wanted_popup = "course";
    ui.close_popups();
  }
  if (chrome.set) {
    if (press("gallery.set", text::kAssignment, text::kSetHint)) selection.gallery.whole = false;
  } else if (chrome.can_share && !ui.narrow()) {
    if (press("gallery.make_set", "Create assignment …", text::kMakeSet))
      selection.gallery.making.on = true;
  }
}

// Down moves from the text field to the first card.
void leave_field(const ScenarioList& shown, Ui& ui) {
  if (!ImGui::IsKeyPressed(ImGuiKey_DownArrow) || shown.empty()) return;
  ImGui::ClearActiveID();
  ui.focus_on(tile_name(*shown.front()));
}

// At the right end of `head`, not further left than `after`.
Written draw_search(const ScenarioList& shown, Selection& selection, Ui& ui, Rect& head, float after) {
  const Theme& theme = ui.theme();
  const Rect field =
      head.cut_right(std::min(240.0F, head.right() - after)).inset(6, ui.narrow() ? 4.0F : 7.0F);
  // With a mouse, typing goes to the field at once. On a touch screen that would open a keyboard over half of the
  // window.
  const bool take =
      ImGui::IsWindowAppearing() && ImGui::GetIO().MouseSource != ImGuiMouseSource_TouchScreen;
  const Written written = ui.text_field(
      field,
      {"gallery.field", ui.regular(type::kBody, theme.text), theme.panel, text::kGallerySearch, take},
      selection.gallery.filter);
  outline(ui.list(), field, ink(written.active ? theme.accent : theme.line), kCorner);
  if (written.active) leave_field(shown, ui);
  return written;
}

Outcome draw_showcase(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui,
                      Rect rest) {
  const Theme& theme = ui.theme();
  Showcase showcase = showcase_of(chrome, selection, ui);
  Rect head = rest.cut_top(ui.narrow() ? kTouchTarget + 8 : kGalleryHead);
  if (showcase.making == nullptr) draw_gallery_buttons(chrome, selection, commands, ui, head);
  const Pen title = ui.semibold(ui.narrow() ? type::kLarge : type::kTitle, theme.text);
  draw_text(ui.list(), title, {head.x + 8, head.center().y}, showcase.title);
  const float after = head.x + 8 + text_width(title, showcase.title) + (ui.narrow() ? 4.0F : 18.0F);
  const ScenarioList& shown = showcase.shown;
  const Written written = draw_search(shown, selection, ui, head, after);
  if (written.entered && showcase.is_loading) {
    search::prepare();
    showcase = showcase_of(chrome, selection, ui);
  }
  // Show the hint only if all of it fits.
  if (after + text_width(pen_of_line(ui), showcase.hint) < head.right() - 8)
    draw_text(ui.list(), pen_of_line(ui), {after, head.center().y + 1}, showcase.hint);

  if (showcase.making != nullptr)
    draw_making_set(chrome, selection, commands, ui, rest.cut_bottom(making_set_height(ui)));
  Rect groups;
  const std::string* wanted = nullptr;
  if (has_room_for_groups(chrome.scenarios, rest.inset(0, 8))) {
    groups = rest.cut_left(kGroups).inset(0, 8);
    if (showcase.matches == nullptr) wanted = draw_groups(shown, ui, groups);
  }
  Outcome outcome = draw_shown(showcase, chrome, ui, rest, wanted);
  if (outcome.looked_at != nullptr && groups.w > 0) draw_description(*outcome.looked_at, ui, groups);
  // Enter opens the best match.
  if (written.entered && showcase.matches != nullptr && showcase.matches->is_answer_best &&
      showcase.making == nullptr) {
    outcome.answer = &showcase.matches->answers.front();
  } else if (written.entered && !shown.empty()) {
    outcome.chosen = shown.front();
  }
  return outcome;
}

}  // namespace

bool draw_gallery_cards(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui,
                        const Rect& area) {
  const bool is_making = selection.gallery.making.on;
  const Outcome outcome = chrome.set && !selection.gallery.whole && !is_making
                              ? Outcome{draw_assignment(chrome, selection, commands, ui, area)}
                              : draw_showcase(chrome, selection, commands, ui, area);
  if (outcome.answer != nullptr) commands.steer(std::get<Steering>(outcome.answer->line.what));
  const ScenarioInfo* chosen = outcome.chosen;
  if (chosen == nullptr) return outcome.answer != nullptr;
  if (is_making) {
    selection.gallery.making.set.toggle(chosen->name);
    return false;
  }
  commands.steer(opening(*chosen));
  return true;
}

void draw_gallery(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui) {
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const Vec2 size{std::min(1120.0F, window.x - 24), std::min(760.0F, window.y - 76)};
  const bool makes_set = selection.open_popup == "make_set";
  const bool asked = makes_set || selection.open_popup == "gallery";
  if (asked) {
    selection.gallery.filter.clear();
    selection.gallery.whole = false;
    selection.gallery.making.on = makes_set;
  }
  if (!ui.open_popup("gallery", asked, {(window.x - size.x) / 2, 56}, size)) return;
  const Vec2 at = vec(ImGui::GetCursorScreenPos());
  const Rect whole = Rect{at.x, at.y, size.x, size.y}.inset(12, 4);
  ui.region("gallery", whole);
  const bool chosen = draw_gallery_cards(chrome, selection, commands, ui, whole);
  if (chosen || ImGui::IsKeyPressed(ImGuiKey_Escape)) ImGui::CloseCurrentPopup();
  ui.close_popup();
}

}  // namespace raftarium::viz
