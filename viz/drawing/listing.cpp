#include "viz/drawing/listing.h"

#include <cmath>
#include <utility>

#include "json/json_writer.h"

namespace raftarium::viz {

Listed& Listing::add(Listed::Role role, Area area, std::string_view id, const Rect& place) {
  if (size_ == all_.size()) all_.emplace_back();
  Listed& one = all_[size_++];
  one.id = id;
  one.name.clear();
  one.more.clear();
  one.place = place;
  one.role = role;
  one.area = area;
  one.stop = one.disabled = one.on = one.is_switch = one.expands = one.current = one.named = false;
  return one;
}

void Listing::add_text(std::string_view text, Vec2 at, const Area* area) {
  constexpr float kSameLine = 8;  // px
  Listed* to = size_ == 0 ? nullptr : &last();
  if (to != nullptr && to->role == Listed::Role::Button && to->place.contains(at)) {
    if (to->named) return;
  } else if (area == nullptr) {
    return;
  } else if (to == nullptr || to->role != Listed::Role::Text || to->named ||
             std::fabs(to->place.y - at.y) >= kSameLine) {
    to = &add(Listed::Role::Text, *area, {}, {at.x, at.y, 0, 0});
  }
  if (!to->name.empty()) to->name += ' ';
  to->name += text;
}

std::string Listing::json(std::string_view focus) const {
  json::JsonWriter json;
  json.open('[');
  for (std::size_t i = 0; i < size_; ++i) {
    const Listed& one = all_[i];
    if (one.role == Listed::Role::None) continue;
    const bool focused = one.current || (!focus.empty() && one.id == focus);
    json.open('[').value(std::string_view(one.id));
    json.value(static_cast<int>(one.role)).value(static_cast<int>(one.area));
    json.value(std::string_view(one.name)).value(std::string_view(one.more));
    json.value((one.stop ? 1 : 0) + (one.disabled ? 2 : 0) + (one.on ? 4 : 0) + (focused ? 8 : 0) +
               (one.is_switch ? 16 : 0) + (one.expands ? 32 : 0));
    json.close(']');
  }
  return json.close(']').text();
}

void Listing::sort() {
  // The bars are drawn from both ends, so their stops are sorted by their left edge.
  const auto before = [](const Listed& a, const Listed& b) {
    return a.area != b.area ? a.area < b.area : a.area <= Area::Settings && a.place.x < b.place.x;
  };
  stops_.clear();
  for (std::size_t i = 0; i < size_; ++i) {
    if (!all_[i].stop) continue;
    stops_.push_back(i);
    for (std::size_t k = stops_.size() - 1; k > 0 && before(all_[i], all_[stops_[k - 1]]); --k)
      std::swap(stops_[k], stops_[k - 1]);
  }
}

std::size_t Listing::find(std::string_view id) const {
  for (std::size_t at = stops_.size(); at-- > 0;) {
    if (all_[stops_[at]].id == id) return at;
  }
  return stops_.size();
}

const Listed* Listing::stop(std::string_view id) const {
  const std::size_t at = find(id);
  return at == stops_.size() ? nullptr : &all_[stops_[at]];
}

std::string_view Listing::last_before(std::string_view id, const Listing& others) const {
  std::size_t at = find(id);
  if (at == stops_.size()) return {};
  while (at-- > 0) {
    if (others.stop(all_[stops_[at]].id) != nullptr) return all_[stops_[at]].id;
  }
  return {};
}

std::string_view Listing::towards(std::string_view id, Vec2 way) const {
  const Listed* from = stop(id);
  if (from == nullptr) return {};
  std::string_view nearest;
  float least = 0;
  for (const std::size_t i : stops_) {
    const Vec2 there = all_[i].place.center() - from->place.center();
    const float ahead = there.x * way.x + there.y * way.y;
    const float aside = std::fabs(there.x * way.y) + std::fabs(there.y * way.x);
    if (ahead < 1 || (way.x != 0 && aside >= ahead)) continue;
    const float far = ahead + 3 * aside;
    if (!nearest.empty() && far >= least) continue;
    least = far;
    nearest = all_[i].id;
  }
  return nearest;
}

std::string_view Listing::beside(std::string_view id, int direction) const {
  const std::size_t count = stops_.size();
  if (count == 0) return {};
  const std::size_t at = find(id);
  const std::size_t after = at + 1 >= count ? 0 : at + 1;
  return all_[stops_[direction > 0 ? after : (at + count - 1) % count]].id;
}

}  // namespace raftarium::viz
