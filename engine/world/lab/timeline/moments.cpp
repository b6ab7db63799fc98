#include "lab/timeline/moments.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "lab/scenario/scenario.h"

namespace raftarium::lab {

namespace {

static_assert(kMaxMoments <= 32, "Instant::ahead has a bit for each");

StoryLine line_of(const NamedMoment& moment, const MomentPlace& place) {
  StoryLine line;
  line.time_us = place.time_us;
  line.event = place.event;
  line.what = "** " + heading_of(moment) + " **";
  line.why = moment.say;
  line.turns = true;  // keeps later lines after this one
  return line;
}

bool has_same_trigger(const NamedMoment& a, const NamedMoment& b) {
  const auto fields = [](const Trigger& t) {
    return std::tuple(t.kind, t.node, t.peer, t.term, t.index, t.message_type, t.nth,
                      t.predicate ? t.predicate->text() : "");
  };
  return a.when && b.when && a.at_us == b.at_us && fields(*a.when) == fields(*b.when);
}

}  // namespace

std::string heading_of(const NamedMoment& moment) { return moment.is_note() ? "Note" : moment.name; }

Moments::Moments(std::shared_ptr<const Scenario> scenario) : scenario_(std::move(scenario)) {
  const std::vector<NamedMoment>& moments = scenario_->moments;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    if (moments[i].when) {
      waiting_.push_back({i, moments[i].when->nth});
    } else {
      put({i, moments[i].at_us, 0, moments[i].follows});
    }
  }
}

std::optional<Moments> Moments::edited(std::shared_ptr<const Scenario> scenario) const {
  const std::vector<NamedMoment>& before = scenario_->moments;
  Moments now(std::move(scenario));
  for (const Waiting& triggered : std::exchange(now.waiting_, {})) {
    const auto same = std::ranges::find_if(
        before, [&](const NamedMoment& old) { return has_same_trigger(old, now.named(triggered.number)); });
    if (same == before.end()) return std::nullopt;
    const auto number = static_cast<std::size_t>(same - before.begin());
    if (left(number) > 0) now.waiting_.push_back({triggered.number, left(number)});
    for (const MomentPlace& place : places_) {
      if (place.number == number) now.put({triggered.number, place.time_us, place.event});
    }
  }
  return now;
}

const NamedMoment& Moments::named(std::size_t number) const { return scenario_->moments[number]; }

void Moments::put(const MomentPlace& place) {
  const auto comes_before = [](const MomentPlace& a, const MomentPlace& b) {
    // At equal times, moments that wait for the whole instant come last.
    return std::tuple(a.time_us, a.event == 0, a.event, !a.follows, a.number) <
           std::tuple(b.time_us, b.event == 0, b.event, !b.follows, b.number);
  };
  places_.insert(std::ranges::upper_bound(places_, place, comes_before), place);
}

void Moments::look(const sim::World& world) {
  if (waiting_.empty()) return;
  for (Waiting& waiting : waiting_) {
    const NamedMoment& moment = named(waiting.number);
    if (!moment.when->pull(world, waiting.left)) continue;
    const bool at_once = moment.at_us == 0;
    put({waiting.number, world.now_us() + moment.at_us, at_once ? world.moments() : 0});
  }
  std::erase_if(

      waiting_, [](const Waiting& w) { return w.left == 0; });
}

std::uint32_t Moments::left(std::size_t number) const {
  for (const Waiting& waiting : waiting_) {
    if (waiting.number == number) return waiting.left;
  }
  return 0;
}

void MomentTeller::tell_before(const Instant& now, const Moments& moments, const Tell& tell) {
  for (const MomentPlace& place : moments.places()) {
    const bool before = place.event == 0 ? place.time_us < now.time_us : place.event < now.event;
    if (place.follows ? place.has_come(now) : before) tell_once(place, moments, tell);
  }
}

void MomentTeller::tell_rest(const Instant& now, const Moments& moments, const Tell& tell) {
  for (const MomentPlace& place : moments.places()) {
    if (place.has_come(now)) tell_once(place, moments, tell);
  }
}

void MomentTeller::tell_once(const MomentPlace& place, const Moments& moments, const Tell& tell) {
  if (told_.insert(place.number).second) tell(line_of(moments.named(place.number), place));
}

}  // namespace raftarium::lab
