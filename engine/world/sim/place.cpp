// Places within an instant, and the commands of a world that wait for one.

#include "sim/place.h"

#include <algorithm>
#include <tuple>

#include "sim/world.h"

namespace raftarium::sim {

namespace {

static_assert(kPlaceEvents.size() == static_cast<std::size_t>(Due::Kind::Prefer) + 2);

auto same_kind_as(const Place& place) {
  return [&place](const Place& other) {
    return other.event == place.event && other.node == place.node && other.from == place.from;
  };
}

}  // namespace

std::string describe(const Place& place, const Names& names) {
  const PlaceEvent& event = kPlaceEvents.at(place.event);
  std::string words = event.words;
  if (event.servers == 2) words += " from " + names.of(place.from) + " to " + names.of(place.node);
  if (event.servers == 1) words += " of " + names.of(place.node);
  return place.nth == 1 ? words : words + " (number " + std::to_string(place.nth) + " of its instant)";
}

void PlaceLog::move_to(TimeUs time_us) {
  if (time_us == time_us_) return;
  time_us_ = time_us;
  current_ = {};
  latest_.clear();
}

void PlaceLog::note_event(TimeUs time_us, const Place& event) {
  move_to(time_us);
  current_ = event;
  const auto before = std::ranges::find_if(latest_, same_kind_as(event));
  if (before == latest_.end()) return latest_.push_back(event);
  current_.nth = before->nth = std::max(before->nth + 1, event.nth);
}

void PlaceLog::note_action(TimeUs time_us) {
  move_to(time_us);
  ++current_.actions;
}

bool PlaceLog::has_reached(TimeUs time_us, const Place& place) const {
  const Place now = current(time_us);
  if (now.after_actions(place.actions) == place) return now.actions >= place.actions;
  if (place.is_start() || now.is_start()) return place.is_start();
  const auto latest = std::ranges::find_if(latest_, same_kind_as(place));
  return latest != latest_.end() && latest->nth >= place.nth;
}

void World::schedule(TimeUs time_us, const Place& place, const Command& command, std::uint32_t action) {
  const Placed placed{std::max(time_us, now_us_), place, action, next_scheduled_++};
  scheduled_.emplace(placed.number, Scheduled{command, action});
  const auto is_later = [](const Placed& a, const Placed& b) {
    return std::tuple(a.time_us, !a.place.is_start(), a.action) >
           std::tuple(b.time_us, !b.place.is_start(), b.action);
  };
  placed_.insert(std::ranges::lower_bound(placed_, placed, is_later), placed);
}

std::uint32_t World::first_action_due(TimeUs time_us) const {
  std::uint32_t first = 0;
  const auto consider = [&](std::uint32_t action) {
    first = first == 0 ? action : std::min(first, action);
  };
  for (const auto& entry : scheduled_) {
    if (entry.second.timed_us == time_us) consider(entry.second.action);
  }
  // At the start of an instant, actions with later places come later wherever they stand in the list.
  const bool is_start = places_.current(time_us).is_start();
  for (const Placed& placed : placed_) {
    if (placed.time_us == time_us && (placed.place.is_start() || !is_start)) consider(placed.action);
  }
  return first;
}

const World::Scheduled* World::next_timed_action() const {
  if (agenda_.empty() || agenda_.next().kind != Due::Kind::Command) return nullptr;
  const Scheduled& next = scheduled_.at(agenda_.next().subject);
  return next.timed_us == agenda_.next_us() ? &next : nullptr;
}

bool World::is_placed_next() const {
  if (placed_.empty()) return false;
  const Placed& next = placed_.back();
  if (agenda_.empty() || agenda_.next_us() > next.time_us) return true;
  if (agenda_.next_us() < next.time_us || !places_.has_reached(next.time_us, next.place)) return false;
  const Scheduled* timed = next_timed_action();
  return timed == nullptr || timed->action > next.action;
}

bool World::is_event_next() const {
  if (agenda_.empty() || is_placed_next() || next_timed_action() != nullptr) return false;
  const Due& due = agenda_.next();
  if (due.kind == Due::Kind::Delivery) return flights().contains(due.subject);
  return due.kind != Due::Kind::Timeout;
}

void World::note_place(const Due& due) {
  Place place{static_cast<std::uint8_t>(static_cast<unsigned>(due.kind) + 1)};
  if (kPlaceEvents.at(place.event).servers == 1) place.node = raft::NodeId(due.subject);
  if (due.kind == Due::Kind::Delivery) {
    const auto flight = flights().find(due.subject);
    place.node = flight->second.message.to;
    place.from = flight->second.message.from;
  }
  places_.note_event(due.time_us, place);
}

bool World::step_placed() {
  if (!is_placed_next()) {
    if (next_timed_action() != nullptr) {
      scheduled_.at(agenda_.next().subject).timed_us = -1;
      places_.note_action(agenda_.next_us());
    } else if (is_event_next()) {
      note_place(agenda_.next());
    }
    return false;
  }
  const Placed next = placed_.back();
  placed_.pop_back();
  now_us_ = next.time_us;
  if (!places_.has_reached(now_us_, next.place)) {
    displaced_.push_back(next.action);
    // Other actions of this place follow at once, before anything that this one causes.
    places_.note_event(now_us_, next.place);
  }
  places_.note_action(now_us_);
  on_scheduled(next.number);
  return true;
}

}  // namespace raftarium::sim
