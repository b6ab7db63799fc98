#pragma once
// Moments: finds where a run reaches the named moments of its scenario (Scenario::moments). A player stops there and
// shows their texts. They have no effect on the run.
//
// After playing a lab::Timeline forward, a player asks whether it passed a moment, and returns to it:
//
//   const Instant before = timeline.instant();
//   timeline.run_until(...);
//   if (const auto moment = timeline.moment_since(before)) {
//     timeline.seek_moment(*moment);  // and stop; scenario().moments[moment->number] has the words
//   }
//
// Timeline::moments() has those of the current branch. For those at or before the current position, has_come() is true;
// the others are still to come. This holds after every seek and on every branch.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lab/telling/narration.h"
#include "sim/world.h"

namespace raftarium::lab {

struct NamedMoment;
struct Scenario;

// Its name, or "Note".
std::string heading_of(const NamedMoment& moment);

// How far a run has come, as its moments need to know it.
struct Instant {
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;  // World::moments()
  std::uint32_t ahead = 0;  // a bit for each named moment whose place comes later in this instant
};

struct MomentPlace {
  std::size_t number = 0;  // position in Scenario::moments, from 0
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;              // directly after this event; 0: at time_us, after all its events
  std::optional<sim::Place> follows{};  // replaces "after all its events"

  bool has_come(const Instant& now) const {
    if (now.time_us != time_us) return now.time_us > time_us;
    return follows ? (now.ahead >> number & 1U) == 0 : now.event >= event;
  }
};

// Follows one run. It is a value that is copied with the run.
class Moments {
 public:
  Moments() = default;
  explicit Moments(std::shared_ptr<const Scenario> scenario);

  // Call this after each step of the run.
  void look(const sim::World& world);
  // The same run with the moments of another scenario. Returns nullopt if one of them has a new trigger or delay,
  // which only a replay can find.
  std::optional<Moments> edited(std::shared_ptr<const Scenario> scenario) const;
  const NamedMoment& named(std::size_t number) const;
  // The moments whose position is known, in order: all that have a time, and those whose trigger has fired.
  const std::vector<MomentPlace>& places() const { return places_; }
  // The value of Instant::ahead at `time_us`.
  template <class IsAhead>
  std::uint32_t ahead(sim::TimeUs time_us, const IsAhead& is_ahead) const {
    std::uint32_t bits = 0;
    for (const MomentPlace& place : places_) {
      if (place.follows && place.time_us == time_us && is_ahead(*place.follows)) bits |= 1U << place.number;
    }
    return bits;
  }
  // How often the trigger's event must still happen, or 0 if it has fired or there is none.
  std::uint32_t left(std::size_t number) const;

 private:
  struct Waiting {
    std::size_t number = 0;
    std::uint32_t left = 0;
  };
  void put(const MomentPlace& place);

  std::shared_ptr<const Scenario> scenario_;
  std::vector<Waiting> waiting_;
  std::vector<MomentPlace> places_;
};

// Adds the moments to a story, each once and in its place among the other lines.
class MomentTeller {
 public:
  using Tell = std::function<void(const StoryLine&)>;
  // Call this before telling the lines of a step at `now`: tells the moments before that step.
  void tell_before(const Instant& now, const Moments& moments, const Tell& tell);
  // Tells the remaining moments at the end of the story.
  void tell_rest(const Instant& now, const Moments& moments, const Tell& tell);

 private:
  void tell_once(const MomentPlace& place, const Moments& moments, const Tell& tell);

  std::set<std::size_t> told_;  // their numbers
};

}  // namespace raftarium::lab
