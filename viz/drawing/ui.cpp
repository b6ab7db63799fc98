#include "viz/drawing/ui.h"

#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "json/json_writer.h"
#include "viz/drawing/shortened.h"

namespace raftarium::viz {
namespace {

constexpr float kTooltipWidth = 284;  // px, at most
constexpr float kTooltipRoom = 120;   // px of height that suffice for a tooltip
constexpr float kPointerDrags = 3;    // px of movement that turn a press into a drag
constexpr float kFingerDrags = 6;

// Dear ImGui measures only while the button is down, so it misses moves that come with the release.
float farthest_from_press() {
  const ImGuiIO& io = ImGui::GetIO();
  return std::max(std::sqrt(io.MouseDragMaxDistanceSqr[ImGuiMouseButton_Left]),
                  length(vec(io.MousePos) - vec(io.MouseClickedPos[ImGuiMouseButton_Left])));
}

// A window of its own, which lies above the panels' child windows and below the pop-up.
void dim_panels(Vec2 window) {
  ImGui::SetNextWindowPos({0, 0});
  ImGui::SetNextWindowSize(im(window));
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ImGui::GetStyleColorVec4(ImGuiCol_ModalWindowDimBg));
  ImGui::Begin(
      "dim", nullptr,
      ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoFocusOnAppearing);
  ImGui::End();
  ImGui::PopStyleColor();
}

}  // namespace

std::string Regions::json(float scale) const {
  json::JsonWriter json;
  json.open('{');
  for (const auto& [name, r] : sorted()) {
    json.key(name).open('[');
    for (const float side : {r.x, r.y, r.w, r.h}) json.value(side * scale);
    json.close(']');
  }
  json.close('}');
  return json.text();
}

Ui::Scope::Scope(Ui& ui, std::string_view prefix) : ui_(ui), outer_(ui.scope_) {
  prefix = ui.scoped(prefix);
  auto found = ui.scopes_.find(prefix);
  if (found == ui.scopes_.end()) {
    found = ui.scopes_.emplace(prefix, ScopeState()).first;
    found->second.prefix = prefix;
  }
  ui.scope_ = &found->second;
  ImGui::PushID(found->first.c_str());
}

Ui::Scope::~Scope() {
  ImGui::PopID();
  ui_.scope_ = outer_;
}

std::string_view Ui::prefixed(std::string_view name) const {
  const std::string& prefix = scope_->prefix;
  const std::size_t size = prefix.size() + name.size();
  char* const text = PictureAllocator<char>().allocate(size);
  std::copy(name.begin(), name.end(), std::copy(prefix.begin(), prefix.end(), text));
  return {text, size};
}

void Ui::begin(const Theme& theme, bool narrow, bool reduced_motion, double real_s) {
  theme_ = &theme;
  narrow_ = narrow;
  reduced_motion_ = reduced_motion;
  real_s_ = real_s;
  ++picture_;
  order_.clear();
  regions_.clear();
  text_fields_.clear();
  awaited_seen_ = false;
  popup_was_open_ = std::exchange(popup_open_, false);
  area_ = Area::Stage;
  is_drawing_ = is_listed_ = false;
  first_stop_.clear();
  has_tooltip_ = false;
  shortened::begin_picture();
  listen();
  ImGuiIO& io = ImGui::GetIO();
  // Dear ImGui tells only the current font how sharp the screen is. The others would be blurred.
  for (ImFont* font : io.Fonts->Fonts) font->CurrentRasterizerDensity = io.DisplayFramebufferScale.x;
  if (hushed_at_ && length(vec(io.MousePos) - *hushed_at_) > 2) hushed_at_.reset();
  if (clicked_alone_ && ImGui::IsMouseClicked(ImGuiMouseButton_Left) && is_second_click()) {
    ImGui::SetKeyOwner(ImGuiKey_MouseLeft, ImGuiKeyOwner_Any, ImGuiInputFlags_LockUntilRelease);
    io.MouseClicked[0] = false;  // or it would close a pop-up that the first click has opened
    clicked_s_ = ImGui::GetTime();
  }
  // The ring belongs to the keyboard, so a click removes it.
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) || ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
    clear_focus();
    focus_before_.clear();
  }
}

void Ui::listen() {
  if (!reads_) return;
  read_writing([this](std::string_view text, Vec2 at) {
    const std::size_t before = order_.size();
    order_.add_text(text, at, is_drawing_ ? nullptr : &area_);
    if (order_.size() != before) is_listed_ = false;
  });
}

void Ui::begin_area(Area area) {
  area_ = area;
  is_drawing_ = area <= Area::Transport || area == Area::Timeline;
}

Listed& Ui::add_listed(Listed::Role role, std::string_view id, const Rect& area) {
  is_listed_ = true;
  return order_.add(role, area_, id, area);
}

void Ui::call(std::string_view name, bool on) {
  Listed& one = listed();
  one.name = name;
  one.named = true;
  one.on = on;
}

void Ui::read(std::string_view text, Listed::Role role) {
  if (!reads_ || text.empty()) return;
  add_listed(role, {}, {});
  call(text);
}

Item Ui::unseen_item(std::string_view id, std::string_view name) {
  id = scoped(id);
  add_listed(Listed::Role::Button, id, {});
  call(name);
  return {.clicked = pressed_ == id, .focused = focus_ == id};
}

void Ui::end() {
  if (!has_tooltip_ && !shortened::pointed().empty()) tooltip_now(shortened::pointed());
  if (popup_was_open_ && !popup_open_) focus_ = std::exchange(focus_before_, {});
  order_.sort();
  if (!focus_.empty() && order_.stop(focus_) == nullptr) {
    const Listed* was = last_order_.stop(focus_);
    // After an item of a card, Tab goes to the first stop.
    card_lost_focus_ = was != nullptr && was->area == Area::Card;
    left_at_ = card_lost_focus_ ? "" : last_order_.last_before(focus_, order_);
    focus_.clear();
  }
  if (list_moved_ != 0) move_in_card();
  if (!awaited_seen_) awaited_.clear();
  std::swap(last_order_, order_);
  read_writing({});
  pressed_.clear();
  written_in_.clear();
  activate_ = false;
  list_moved_ = 0;
  close_popups_ = false;
  for (auto it = glides_.begin(); it != glides_.end();) {
    it = it->second.picture == picture_ ? std::next(it) : glides_.erase(it);
  }
}

std::pair<Ui::Glide*, bool> Ui::glide(std::string_view name) {
  const auto found = glides_.find(name);
  if (found != glides_.end()) return {&found->second, false};
  return {&glides_[std::string(name)], true};
}

float Ui::eased(std::string_view name, float target, float seconds) {
  const auto [found, fresh] = glide(scoped(name));
  Glide& glide = *found;
  glide.picture = picture_;
  if (fresh || reduced_motion_) {
    glide.value = glide.from = glide.to = target;
    glide.share = 1;
  } else if (glide.to != target) {
    glide.from = glide.value;
    glide.to = target;
    glide.share = 0;
  }
  glide.share = std::min(1.0F, glide.share + static_cast<float>(real_s_) / seconds);
  const float left = 1 - glide.share;
  glide.value = glide.to + (glide.from - glide.to) * left * left * left;
  return glide.value;
}

double Ui::lag(double now_us) {
  constexpr double kFarthest = 300'000;  // longer ways are jumps, which are not smoothed
  constexpr double kHalfLife = 0.05;
  double& lag_us = state().lag_us;
  lag_us = (lag_us + now_us - std::exchange(state().lag_of_us, now_us)) * std::exp2(-real_s_ / kHalfLife);
  if (live_ || reduced_motion_ || std::fabs(lag_us) > kFarthest || std::fabs(lag_us) < 50) lag_us = 0;
  return lag_us;
}

float Ui::changed(std::string_view name, std::uint64_t value, float seconds) {
  const auto [found, fresh] = glide(scoped(name));
  Glide& glide = *found;
  glide.picture = picture_;
  if (!fresh && !reduced_motion_ && glide.what != value) glide.share = 0;
  glide.what = value;
  glide.share = std::min(1.0F, glide.share + static_cast<float>(real_s_) / seconds);
  return glide.share;
}

namespace {

void scroll_to(const Rect& area) {
  const Rect whole = area.inset(-6, -6);
  ImGui::ScrollToRect(ImGui::GetCurrentWindow(), {im(whole.min()), im(whole.max())},
                      ImGuiScrollFlags_KeepVisibleEdgeX | ImGuiScrollFlags_KeepVisibleEdgeY);
}

}  // namespace

// Skips pop-ups that are just opening, because they are still hidden, and everything scrolled out of sight.
void Ui::add_region(std::string_view name, const Rect& area, Vec2 touch) {
  const ImGuiWindow& window = *ImGui::GetCurrentWindowRead();
  if (window.Hidden) return;
  const ImRect& clip = window.ClipRect;
  const Rect seen = common(area, {clip.Min.x, clip.Min.y, clip.GetWidth(), clip.GetHeight()});
  if (!seen.empty()) regions_.add(name, seen, touch);
}

bool Ui::is_second_click() const {
  constexpr double kDoubleS = 0.45;
  const float near = narrow_ ? 20.0F : 6.0F;
  return ImGui::GetTime() - clicked_s_ < kDoubleS &&
         length(vec(ImGui::GetIO().MousePos) - clicked_at_) < near;
}

bool Ui::counts_click(std::string_view what) {
  const bool is_ignored = is_second_click() && clicked_ != what;
  clicked_s_ = ImGui::GetTime();  // so that a third click is ignored too
  if (is_ignored) return false;
  clicked_ = what;
  clicked_alone_ = each_alone_;
  clicked_at_ = vec(ImGui::GetIO().MousePos);
  return true;
}

Item Ui::item(std::string_view name, const Rect& area, bool focusable) {
  Item result;
  focused_area_.reset();
  is_listed_ = false;
  if (area.empty()) return result;
  name = scoped(name);
  const Words id(name);
  ImGui::SetCursorScreenPos(im(area.min()));
  result.clicked = ImGui::InvisibleButton(id.c_str(), {area.w, area.h});
  // The stage is not focusable, and finds what is under the pointer itself.
  if (result.clicked && focusable) result.clicked = counts_click(name);
  if (result.clicked && focusable) hush();
  result.hovered = ImGui::IsItemHovered();
  result.held = ImGui::IsItemActive();
  const bool released = ImGui::IsItemDeactivated() && ImGui::IsMouseReleased(ImGuiMouseButton_Left);
  result.gripped = (result.held || released) && ImGui::IsMousePosValid();
  result.dragged = result.gripped && farthest_from_press() >= (narrow_ ? kFingerDrags : kPointerDrags);
  add_region(name, area, {area.w, area.h});
  if (pressed_ == name) result.clicked = true;
  if (focusable || (reads_ && !is_drawing_)) add_listed(Listed::Role::Button, name, area).stop = focusable;
  if (!focusable) return result;
  result.focused = focus_ == name;
  if (result.focused && activate_) {
    result.clicked = true;
    activate_ = false;
  }
  if (!result.focused) return result;
  focused_area_ = area;
  if (focus_moved_) {
    scroll_to(area);
    focus_moved_ = false;
  }
  ring(area);
  return result;
}

// Gives up after a few pictures, so that a field that never gets the keyboard cannot block it.
void Ui::await(std::string_view field, const Written& written, bool take) {
  constexpr int kMostPictures = 4;
  if (take) {
    awaited_ = field;
    awaited_pictures_ = 0;
  }
  if (awaited_ != field) return;
  awaited_seen_ = !written.active && ++awaited_pictures_ <= kMostPictures;
}

Written Ui::text_field(const Rect& area, const TextField& field, std::string& text) {
  const std::string_view id = scoped(field.name);
  const Words name(id);
  ImGui::PushFont(field.pen.font, field.pen.size);
  ImGui::PushStyleColor(ImGuiCol_FrameBg, ink(field.ground));
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, ImVec2(8, (area.h - ImGui::GetFontSize()) / 2));
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::SetNextItemWidth(area.w);
  ImGui::PushID(name.c_str());
  if (field.take) ImGui::SetKeyboardFocusHere();
  const bool replaced = written_in_ == id;
  if (replaced) ImGui::ClearActiveID();  // an active field has a copy of its text
  Written written;
  written.entered =
      ImGui::InputTextWithHint("##text", field.hint, &text,
                               ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll);
  if (replaced) text = written_;
  if (pressed_ == id) written.entered = true;
  add_listed(Listed::Role::Field, id, area).more = text;
  call(field.label.empty() ? field.hint : field.label);
  written.active = ImGui::IsItemActive();
  written.begun = ImGui::IsItemActivated();
  written.left = ImGui::IsItemDeactivated();
  ImGui::PopID();
  ImGui::PopStyleVar();
  ImGui::PopStyleColor();
  ImGui::PopFont();
  await(id, written, field.take);
  add_region(id, area, {area.w, area.h});
  if (regions_.find(id) != nullptr) text_fields_.add(id, area);
  return written;
}

List Ui::list(std::string_view name) {
  List result;
  name = scoped(name);
  add_listed(Listed::Role::None, name, {}).stop = true;
  result.focused = focus_ == name;
  if (!result.focused) return result;
  result.arrived = std::exchange(focus_moved_, false);
  result.moved = std::exchange(list_moved_, 0);
  result.entered = std::exchange(activate_, false);
  return result;
}

void Ui::mark(const List& list, const Rect& area) {
  if (!list.focused) return;
  if (list.shows()) scroll_to(area);
  ring(area);
}

void Ui::scroll_by_keys(std::string_view name, const Rect& area) {
  if (ImGui::GetScrollMaxY() <= 0) return;
  constexpr float kStep = 40;  // px
  const List keys = list(name);
  if (!keys.focused) return;
  ImGui::SetScrollY(ImGui::GetScrollY() + kStep * static_cast<float>(keys.moved));
  ring(area.inset(4, 4));
}

void Ui::ring(const Rect& area) {
  outline(list(), area.inset(-2, -2), ink(theme_->accent), kCorner + 2, 2);
}

float Ui::button_width(std::string_view label) const {
  return text_width(medium(type::kBody, theme_->text), label) + 24;
}

bool Ui::button(const Rect& area, const Button& b) {
  const Theme& t = *theme_;
  const Item it = item(b.name, area, b.enabled || b.busy);
  call(b.label);
  listed().disabled = !b.enabled;
  ImDrawList* draw = list();
  const bool primary = b.style == Button::Style::Primary;
  const bool flat = b.style == Button::Style::Ghost || b.style == Button::Style::Row;
  Rgb ground = primary ? t.accent : t.raised;
  if (b.enabled && (it.hovered || it.held))
    ground = blend(ground, primary ? t.text : t.accent, it.held ? kHeld : kPointed);
  if (!flat || (b.enabled && (it.hovered || it.held))) fill(draw, area, ink(ground), kCorner);
  if (!flat && !primary) outline(draw, area, ink(t.line), kCorner);
  Rgb color = primary ? t.on_accent : t.text;
  if (b.style == Button::Style::Danger) color = t.bad;
  const float alpha = b.enabled ? 1.0F : b.busy && !b.label.empty() ? 0.75F : 0.4F;
  const Pen pen = medium(narrow_ ? type::kLarge - 1 : type::kBody, color, alpha);
  if (b.icon != Icon::None && b.label.empty()) {
    draw_icon(draw, b.icon, area.center(), 7, ink(color, alpha));
  } else if (b.style == Button::Style::Row) {
    draw_text(draw, pen, {area.x + 12, area.center().y}, fitted_in_middle(pen, b.label, area.w - 12));
    if (!b.key.empty() && !narrow_) {
      draw_text(draw, mono(type::kSmall, t.muted, alpha), {area.right() - 12, area.center().y}, b.key,
                Align::Right);
    }
  } else {
    draw_text(draw, pen, area.center(), fitted(pen, b.label, area.w - 8), Align::Center);
  }
  tooltip(b.tooltip, b.key);
  return b.enabled && it.clicked;
}

void Ui::tooltip(std::string_view text, std::string_view key) {
  if (text.empty()) return;
  listed().more = text;
  if (focused_area_) return tooltip_at(*focused_area_, text, key);
  if (!ImGui::IsItemHovered(ImGuiHoveredFlags_ForTooltip)) return;
  if (ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen) return;
  const Vec2 from = vec(ImGui::GetItemRectMin());
  const Vec2 size = vec(ImGui::GetItemRectMax()) - from;
  tooltip_beside({from.x, from.y, size.x, size.y}, text, key);
}

void Ui::tooltip_beside(const Rect& area, std::string_view text, std::string_view second) {
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const Vec2 panel = vec(ImGui::GetWindowPos());
  const float right = panel.x + ImGui::GetWindowWidth() + 8;
  const bool to_left = panel.x >= kTooltipWidth;
  if (!to_left && right + kTooltipWidth > window.x) return tooltip_at(area, text, second);
  const bool low = area.y + kTooltipRoom > window.y;
  ImGui::SetNextWindowPos({to_left ? panel.x - 8 : right, low ? area.bottom() : area.y}, 0,
                          {to_left ? 1.0F : 0.0F, low ? 1.0F : 0.0F});
  tooltip_now(text, second);
}

void Ui::tooltip_at(const Rect& area, std::string_view text, std::string_view second) {
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  // Below the area, or above it at the lower end of the window.
  const bool over = area.bottom() + kTooltipRoom > window.y;
  const float x = std::clamp(area.x, 4.0F, std::max(4.0F, window.x - kTooltipWidth));
  ImGui::SetNextWindowPos({x, over ? area.y - 8 : area.bottom() + 8}, 0, {0, over ? 1.0F : 0.0F});
  tooltip_now(text, second);
}

void Ui::tooltip_now(std::string_view text, std::string_view second) {
  if (hushed_at_ && focus_.empty()) return ImGui::GetCurrentContext()->NextWindowData.ClearFlags();
  read_writing({});
  has_tooltip_ = true;
  // There is only one tooltip, so it also has the shortened text under the pointer.
  Words with_pointed;
  if (text.find(shortened::pointed()) == std::string_view::npos) {
    with_pointed = Words(shortened::pointed()) + "\n" + text;
    text = with_pointed;
  }
  const Theme& t = *theme_;
  const Pen body = regular(type::kSmall, t.text);
  const Pen extra = mono(type::kSmall, t.accent);
  const float width = std::min(260.0F, text_width(body, text) + 2);
  const float height = wrapped_height(body, width, text);
  const float tail = second.empty() ? 0 : 18;
  const float full = std::max(width, second.empty() ? 0 : text_width(extra, second)) + 20;
  ImGui::SetNextWindowSize({full, height + tail + 16});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, kCorner);
  // Replaces the tooltip of anything below.
  if (ImGui::BeginTooltipEx(ImGuiTooltipFlags_OverridePrevious, ImGuiWindowFlags_None)) {
    const Vec2 at = vec(ImGui::GetWindowPos());
    draw_wrapped(list(), body, at + Vec2{10, 8}, width, text);
    if (!second.empty()) draw_text(list(), extra, at + Vec2{10, 8 + height + 10}, second);
    ImGui::EndTooltip();
  }
  ImGui::PopStyleVar();
  listen();
}

bool Ui::open_popup(const char* name, bool asked_for, Vec2 at, Vec2 size, bool centered) {
  if (asked_for) {
    ImGui::OpenPopup(name);
    close_popups_ = false;  // this one takes the place of those that were meant
    if (!popup_was_open_) focus_before_ = focus_;
    focus_.clear();
  }
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  size.x = std::min(size.x, window.x - 16);
  size.y = std::min(size.y, window.y - 16);
  if (centered) at = (window - size) * 0.5F;
  at.x = std::clamp(at.x, 8.0F, std::max(8.0F, window.x - size.x - 8));
  at.y = std::clamp(at.y, 8.0F, std::max(8.0F, window.y - size.y - 8));
  constexpr float kWidestMenu = 280;
  const bool is_dialog = size.x > kWidestMenu && std::fabs(2 * at.x + size.x - window.x) < 1;
  if (is_dialog && ImGui::IsPopupOpen(name)) dim_panels(window);
  ImGui::SetNextWindowPos(im(at));
  ImGui::SetNextWindowSize(im(size));
  if (!ImGui::BeginPopup(name, ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoNav)) return false;
  popup_open_ = true;
  popup_name_ = name;
  order_.clear();  // only the pop-up's items can be reached
  is_listed_ = false;
  begin_area(Area::Popup);
  return true;
}

void Ui::close_popup() {
  if (unseen_item("popup.back", "Back to the cluster").clicked || close_popups_) ImGui::CloseCurrentPopup();
  ImGui::EndPopup();
  begin_drawing();
}

void Ui::set_focus(std::string_view name) {
  focus_ = name;
  focus_moved_ = true;
  card_lost_focus_ = false;
}

void Ui::inherit_focus(std::string_view name) {
  if (card_lost_focus_ && focus_.empty() && last_order_.stop(scoped(name)) != nullptr) focus_on(name);
}

// Up and Down that no list has taken go from one button of a card to the next.
void Ui::move_in_card() {
  const Listed* from = order_.stop(focus_);
  if (from == nullptr || from->area != Area::Card) return;
  const Listed* to = order_.stop(order_.beside(focus_, list_moved_));
  if (to->area == Area::Card && to->role == Listed::Role::Button) set_focus(to->id);
}

void Ui::move_focus(Vec2 way) {
  const std::string_view to = last_order_.towards(focus_, way);
  if (!to.empty()) return set_focus(to);
  if (focus_.empty() || way.y != 0) move_focus(way.x + way.y > 0 ? 1 : -1);
}

void Ui::move_focus(int direction) {
  // If the focused item has disappeared, continue from its place.
  const bool gone = focus_.empty() && last_order_.stop(left_at_) != nullptr;
  if (focus_.empty() && !gone && direction > 0 && last_order_.stop(first_stop_) != nullptr)
    return set_focus(first_stop_);
  const std::string_view to = !gone           ? last_order_.beside(focus_, direction)
                              : direction > 0 ? last_order_.beside(left_at_, 1)
                                              : std::string_view(left_at_);
  if (to.empty()) return;
  set_focus(to);
  left_at_.clear();
}

}  // namespace raftarium::viz
