// The gallery: every scenario in its group, with a picture and one line of text. It is a pop-up, or fills the window
// while nothing is open.

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kGap = 8;
constexpr float kCardInside = 12;  // px from a card's edge to its content
constexpr float kPicture = 56;     // px of width and height
constexpr float kGalleryHead = 44;
constexpr float kGroup = 38;    // height of a group's name
constexpr float kGroups = 190;  // width of the list of groups
constexpr std::size_t kMostColumns = 3;

using InfoKind = ScenarioInfo::Kind;
using Shown = std::vector<const ScenarioInfo*>;

std::string name_of(const ScenarioInfo& info) {
  const char* kind = info.kind == InfoKind::Lesson     ? "lesson."
                     : info.kind == InfoKind::Exercise ? "exercise."
                     : info.kind == InfoKind::Kept     ? "kept."
                                                       : "scenario.";
  return kind + info.name;
}

bool has(std::string_view text, std::string_view part) {
  const auto same = [](char a, char b) { return (a | 0x20) == (b | 0x20); };
  return std::search(text.begin(), text.end(), part.begin(), part.end(), same) != text.end();
}

// Words that people search for, and the lessons, scenarios and exercises about them.
struct Topic {
  std::string_view words;
  std::string_view names;  // each between two spaces
};
constexpr std::array<Topic, 5> kTopics = {{
    {"two leaders", " elections split_brain leader_without_quorum partial_partition leaders_of_one_term "},
    {"lost writes lose data loss",
     " safe_writes disks lost_before_replication figure_8_overwritten lying_sync blank_return "},
    {"slow disks fsync latency",
     " disks slow_disk slow_disk_blocks slow_disk_beside slow_disk_handed_over "},
    {"leader changes flapping", " prevote disruptive_returner no_stable_leader slow_disk_blocks "},
    {"duplicate retry twice timeout", " failures retry_without_session retry_with_session retried_write "},
}};
// Words of a question that say nothing about its topic.
constexpr std::string_view kFillers = " etcd raft why how what is are a the my does can ";

bool is_listed_in(std::string_view list, std::string_view word) {
  return has(list, " " + Words(word) + " ");
}

// Whether every word of the filter occurs in the scenario's texts.
bool matches(const ScenarioInfo& info, std::string_view filter) {
  while (!filter.empty()) {
    const std::size_t end = std::min(filter.find(' '), filter.size());
    const std::string_view word = filter.substr(0, end);
    filter.remove_prefix(std::min(end + 1, filter.size()));
    const auto is_on_it = [&](const Topic& topic) {
      return has(topic.words, word) && is_listed_in(topic.names, info.name);
    };
    if (is_listed_in(kFillers, word) && !filter.empty()) continue;
    const bool found = std::any_of(kTopics.begin(), kTopics.end(), is_on_it) || has(info.title, word) ||
                       has(info.line, word) || has(info.description, word) || has(info.group, word) ||
                       has(info.name, word);
    if (!found) return false;
  }
  return true;
}

Shown matching(const std::vector<ScenarioInfo>& all, std::string_view filter) {
  Shown shown;
  for (const ScenarioInfo& info : all) {
    if (matches(info, filter)) shown.push_back(&info);
  }
  return shown;
}

Pen pen_of_title(const Ui& ui) { return ui.semibold(type::kBody, ui.theme().text); }
Pen pen_of_line(const Ui& ui) { return ui.regular(type::kSmall, ui.theme().muted); }

float room_for_words(float width) { return width - kPicture - 3 * kCardInside; }

float card_height(const ScenarioInfo& info, const Ui& ui, float width) {
  const float room = room_for_words(width);
  const float words = wrapped_height(pen_of_title(ui), room, info.title) + 3 +
                      wrapped_height(pen_of_line(ui), room, info.line);
  return std::max(kPicture, words) + 2 * kCardInside - 4;
}

// The tasks of a teacher's set, in its order.
Shown chosen_for_class(const Shown& all, const TaskSet& set) {
  Shown shown;
  for (const std::string& name : set.names) {
    const auto at = std::find_if(all.begin(), all.end(), [&](const ScenarioInfo* info) {
      return info->is_task() && info->name == name;
    });
    if (at != all.end()) shown.push_back(*at);
  }
  return shown;
}

// Kind and state of a task.
struct Badge {
  Icon icon;
  std::size_t number = 0;  // 0: shows the icon instead
  bool chosen = false;     // for the set that is being made
  bool done = false;
  bool next = false;
};

void draw_badge(const Badge& badge, Ui& ui, const Rect& area) {
  const auto [icon, number, chosen, done, next] = badge;
  const Theme& theme = ui.theme();
  const Rgb color = done ? theme.good : chosen ? theme.accent : theme.muted;
  if (next) ui.list()->AddCircleFilled(im(area.center()), 18, ink(color));
  ui.list()->AddCircle(im(area.center()), 18, ink(color), 0, 1.5F);
  if (!done && number > 0) {
    const Pen pen = ui.semibold(type::kLarge, next ? theme.ground : color);
    const std::string digits = std::to_string(number);
    return draw_text(ui.list(), pen, area.center() - Vec2{text_width(pen, digits) / 2, 0}, digits);
  }
  if (!done) return draw_icon(ui.list(), icon, area.center(), 7, ink(color));
  line(ui.list(), area.center() + Vec2{-7, 0}, area.center() + Vec2{-2, 6}, ink(color), 2.5F);
  line(ui.list(), area.center() + Vec2{-2, 6}, area.center() + Vec2{8, -6}, ink(color), 2.5F);
}

// Contents of the gallery: everything, a teacher's set, or the tasks to choose from for a new set.
struct Showcase {
  std::string title = "Scenarios";
  std::string hint = text::kGallery;
  Shown shown;
  const TaskSet* set = nullptr;        // its tasks are numbered
  bool making = false;                 // a click adds a task to the set instead of opening it
  const ScenarioInfo* next = nullptr;  // first unfinished task of a set

  std::size_t place(const ScenarioInfo& info) const {
    return set == nullptr || !info.is_task() ? 0 : set->place(info.name);
  }
  bool is_grouped() const { return set == nullptr || making; }
};

// Result of the cards in this picture.
struct Outcome {
  const ScenarioInfo* chosen = nullptr;
  const ScenarioInfo* looked_at = nullptr;  // under the pointer or the keyboard's focus
};

void draw_card(const ScenarioInfo& info, const Chrome& chrome, const Showcase& showcase, Ui& ui,
               const Rect& card, Outcome& outcome) {
  const std::size_t place = showcase.place(info);
  const bool now = showcase.making ? place > 0 : info.name == chrome.scenario;
  const bool done = info.is_task() && !showcase.making && chrome.is_done(info.name);
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Item it = ui.item(name_of(info), card);
  ui.call(Words(info.title) + (done ? " (done): " : ": ") + info.line, showcase.making && now);
  if (it.focused || (it.hovered && outcome.looked_at == nullptr)) outcome.looked_at = &info;
  if (it.clicked) outcome.chosen = &info;
  const Rgb ground = it.hovered ? theme.hover : theme.raised;
  fill(list, card, ink(now ? blend(ground, theme.accent, 0.14F) : ground), kCorner);
  outline(list, card, ink(now ? theme.accent : theme.line), kCorner);
  const Rect picture{card.x + kCardInside, card.center().y - kPicture / 2, kPicture, kPicture};
  if (info.kind == InfoKind::Scenario) {
    draw_miniature(info.picture, ui, picture);
  } else {
    const Icon icon = info.kind == InfoKind::Lesson ? Icon::Play
                      : info.kind == InfoKind::Kept ? Icon::Branch
                                                    : Icon::Pencil;
    const std::size_t number = place > 0 ? place : showcase.set == nullptr ? info.number : 0;
    draw_badge({icon, number, place > 0, done, &info == showcase.next}, ui, picture);
  }
  const float x = card.x + kPicture + 2 * kCardInside;
  const float room = room_for_words(card.w);
  const float title = wrapped_height(pen_of_title(ui), room, info.title);
  const float line = wrapped_height(pen_of_line(ui), room, info.line);
  const float top = card.center().y - (title + 3 + line) / 2;
  draw_wrapped(list, pen_of_title(ui), {x, top}, room, info.title);
  draw_wrapped(list, pen_of_line(ui), {x, top + title + 3}, room, info.line);
}

// An arrow between two scenarios of one story: the right one repairs what goes wrong in the left one.
void draw_bridge(Ui& ui, const Rect& right) {
  const Theme& theme = ui.theme();
  const Vec2 at{right.x - kGap / 2, right.center().y};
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
        card_((width - kGap * static_cast<float>(columns - 1)) / static_cast<float>(columns)) {}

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
    const Rect card{origin_.x + static_cast<float>(column_++) * (card_ + kGap), top_, card_, height};
    end_ = std::max(end_, top_ + height + kGap);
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
const std::string* draw_groups(const Shown& shown, Ui& ui, Rect& area) {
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

Outcome draw_shown(const Showcase& showcase, const Chrome& chrome, Ui& ui, const Rect& rest,
                   const std::string* wanted) {
  const Shown& shown = showcase.shown;
  ImGui::SetCursorScreenPos(im(rest.min()));
  ImGui::BeginChild("gallery", {rest.w, rest.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float width = rest.w - 14;
  const auto columns = std::clamp<std::size_t>(static_cast<std::size_t>(width / 320), 1, kMostColumns);
  Rows rows(origin, width, columns);
  Outcome outcome;
  const std::string* group = nullptr;
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const ScenarioInfo& info = *shown[i];
    if (showcase.is_grouped() && (group == nullptr || *group != info.group)) {
      group = &info.group;
      if (wanted != nullptr && *wanted == *group) ImGui::SetScrollY(rows.end() - origin.y);
      draw_text(ui.list(), ui.semibold(type::kLarge, ui.theme().text),
                {origin.x + 2, rows.end() + kGroup / 2 + 2}, *group);
      rows.skip(kGroup);
    }
    const bool pair = columns > 1 && i + 1 < shown.size() && shown[i + 1]->twin;
    float height = card_height(info, ui, rows.card_width());
    if (pair) height = std::max(height, card_height(*shown[i + 1], ui, rows.card_width()));
    draw_card(info, chrome, showcase, ui, rows.next(height, pair), outcome);
    if (!pair) continue;
    const ScenarioInfo& twin = *shown[++i];
    const Rect beside = rows.next(height, false);
    draw_card(twin, chrome, showcase, ui, beside, outcome);
    draw_bridge(ui, beside);
  }
  if (shown.empty()) draw_text(ui.list(), pen_of_line(ui), origin + Vec2{4, 24}, text::kGalleryEmpty);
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

// "2 of 5 done."
std::string progress_of(const Shown& tasks, const Chrome& chrome) {
  const auto done = std::count_if(tasks.begin(), tasks.end(),
                                  [&](const ScenarioInfo* info) { return chrome.is_done(info->name); });
  return std::to_string(done) + " of " + std::to_string(tasks.size()) + " done.";
}

Showcase showcase_of(const Chrome& chrome, const Selection& selection) {
  Showcase showcase;
  showcase.shown = matching(chrome.scenarios, selection.gallery_filter);
  if (selection.making.on) {
    showcase.title = "Make a set";
    showcase.hint = text::kMakingSet;
    showcase.set = &selection.making.set;
    showcase.making = true;
    const auto only_watched = [](const ScenarioInfo* info) { return !info->is_task(); };
    showcase.shown.erase(std::remove_if(showcase.shown.begin(), showcase.shown.end(), only_watched),
                         showcase.shown.end());
  } else if (chrome.set && !selection.gallery_whole) {
    showcase.title = chrome.set->title.empty() ? text::kYourTasks : chrome.set->title;
    showcase.set = &*chrome.set;
    showcase.shown = chosen_for_class(matching(chrome.scenarios, ""), *chrome.set);
    showcase.hint = progress_of(showcase.shown, chrome);
    const auto next = std::find_if(showcase.shown.begin(), showcase.shown.end(),
                                   [&](const ScenarioInfo* info) { return !chrome.is_done(info->name); });
    if (next != showcase.shown.end()) showcase.next = *next;
  }
  return showcase;
}

// Buttons beside the title, from right to left.
void draw_gallery_buttons(const Showcase& showcase, const Chrome& chrome, Selection& selection,
                          CommandSink& commands, Ui& ui, Rect& head) {
  const auto press = [&](const char* name, const char* label, const char* tip, Button::Style style) {
    const Rect at = head.cut_right(ui.button_width(label)).inset(0, ui.narrow() ? 4.0F : 7.0F);
    head.cut_right(6);
    return ui.button(at, {name, label, tip, "", Icon::None, style, true});
  };
  if (showcase.making) return;
  if (showcase.set != nullptr) {
    if (press("gallery.whole", "All", text::kWholeGallery, Button::Style::Plain))
      selection.gallery_whole = true;
    std::size_t exercises = 0;
    std::size_t solved = 0;
    for (const ScenarioInfo* info : showcase.shown) {
      if (info->kind != InfoKind::Exercise) continue;
      ++exercises;
      solved += chrome.is_done(info->name) ? 1 : 0;
    }
    // The button to hand in stands out only once an exercise is solved.
    const Button::Style style = solved > 0 ? Button::Style::Primary : Button::Style::Plain;
    if (exercises > 0 && press("gallery.hand_in", text::kHandIn, "", style))
      selection.wanted_popup = "hand_in";
    return;
  }
  if (chrome.can_choose_files && press("gallery.open", "Open …", text::kOpenFiles, Button::Style::Plain))
    commands.steer({Steering::Kind::ChooseFiles, 0, {}});
  if (chrome.set) {
    if (press("gallery.set", text::kYourTasks, text::kSetHint, Button::Style::Plain))
      selection.gallery_whole = false;
  } else if (chrome.can_share && !ui.narrow()) {
    if (press("gallery.make_set", "Make a set …", text::kMakeSet, Button::Style::Plain))
      selection.making.on = true;
  }
}

// Down moves from the text field to the first card.
void leave_field(const Shown& shown, Ui& ui) {
  if (!ImGui::IsKeyPressed(ImGuiKey_DownArrow) || shown.empty()) return;
  ImGui::ClearActiveID();
  ui.focus_on(name_of(*shown.front()));
}

// At the right end of `head`, not further left than `after`.
Written draw_search(const Shown& shown, Selection& selection, Ui& ui, Rect& head, float after) {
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
      selection.gallery_filter);
  outline(ui.list(), field, ink(written.active ? theme.accent : theme.line), kCorner);
  if (written.active) leave_field(shown, ui);
  return written;
}

}  // namespace

void draw_miniature(const Miniature& picture, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const auto count = static_cast<float>(picture.members.size());
  const float radius = area.w / 2 - 7;
  const auto place = [&](std::size_t i) {
    const float angle = (static_cast<float>(i) / count - 0.25F) * 2 * std::numbers::pi_v<float>;
    return area.center() + Vec2{std::cos(angle), std::sin(angle)} * radius;
  };
  for (const auto& [a, b] : picture.open) {
    if (picture.members[a].runs && picture.members[b].runs)
      line(list, place(a), place(b), ink(theme.dim, 0.5F));
  }
  const float r = picture.members.size() > 5 ? 5.0F : 6.0F;
  for (std::size_t i = 0; i < picture.members.size(); ++i) {
    const Miniature::Member& member = picture.members[i];
    const Vec2 at = place(i);
    const Rgb color = term_color(theme, member.term);
    if (!member.runs) {
      list->AddCircleFilled(im(at), r, ink(theme.ground));
      cross(list, at, r * 0.7F, ink(theme.bad), 2);
    } else if (member.role == raft::Role::Leader) {
      polygon(list, hexagon(at, r + 2), ink(color), ink(color), 1);
    } else if (member.role == raft::Role::Follower) {
      list->AddCircleFilled(im(at), r - 1, ink(theme.ground));
      list->AddCircle(im(at), r - 1, ink(color), 0, 1.5F);
    } else {
      polygon(list, diamond(at, r + 1), ink(theme.ground), ink(color), 1.5F);
    }
  }
}

bool draw_gallery_cards(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui,
                        const Rect& area) {
  const Theme& theme = ui.theme();
  const Showcase showcase = showcase_of(chrome, selection);
  Rect rest = area;
  Rect head = rest.cut_top(ui.narrow() ? kTouchTarget + 8 : kGalleryHead);
  draw_gallery_buttons(showcase, chrome, selection, commands, ui, head);
  const Pen title = ui.semibold(type::kTitle - 2, theme.text);
  const bool searches = showcase.is_grouped();  // a teacher's set is short
  // A teacher's title may be long, so keep room for the search field.
  const std::string shown_title =
      kept(fitted(title, showcase.title, std::max(90.0F, head.w - (searches ? 130.0F : 16.0F))));
  draw_text(ui.list(), title, {head.x + 8, head.center().y}, shown_title);
  const float after = head.x + 8 + text_width(title, shown_title) + 18;
  const Shown& shown = showcase.shown;
  const Written written = searches ? draw_search(shown, selection, ui, head, after) : Written();
  const Pen hint = ui.regular(type::kSmall, theme.muted);
  // Show the hint only if all of it fits.
  if (after + text_width(hint, showcase.hint) < head.right() - 8) {
    draw_text(ui.list(), hint, {after, head.center().y + 1}, showcase.hint);
  } else if (!searches) {
    draw_text(ui.list(), hint, {rest.x + 8, rest.cut_top(26).center().y}, showcase.hint);
  }

  if (showcase.making)
    draw_making_set(chrome, selection, commands, ui, rest.cut_bottom(making_set_height(ui)));
  Rect groups;
  const std::string* wanted = nullptr;
  if (showcase.is_grouped() && has_room_for_groups(chrome.scenarios, rest.inset(0, 8))) {
    groups = rest.cut_left(kGroups).inset(0, 8);
    wanted = draw_groups(shown, ui, groups);
  }
  Outcome outcome = draw_shown(showcase, chrome, ui, rest, wanted);
  if (outcome.looked_at != nullptr && groups.w > 0) draw_description(*outcome.looked_at, ui, groups);
  // Enter opens the first match.
  if (written.entered && !shown.empty()) outcome.chosen = shown.front();
  if (outcome.chosen == nullptr) return false;
  if (showcase.making) {
    selection.making.set.toggle(outcome.chosen->name);
    selection.making.copied = false;
    return false;
  }
  commands.steer({opening(outcome.chosen->kind), 0, outcome.chosen->name});
  return true;
}

void draw_gallery(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui) {
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const Vec2 size{std::min(1120.0F, window.x - 24), std::min(760.0F, window.y - 76)};
  const bool makes_set = selection.open_popup == "make_set";
  const bool asked = makes_set || selection.open_popup == "gallery";
  if (asked) {
    selection.gallery_filter.clear();
    selection.gallery_whole = false;
    selection.making.on = makes_set;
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
