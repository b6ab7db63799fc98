#pragma once
// Plays a scenario from start to end without a screen, and judges it.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/scenario.h"
#include "lab/telling/narration.h"
#include "lab/timeline/action_tracker.h"
#include "lab/timeline/causes.h"
#include "lab/timeline/moments.h"
#include "sim/old_versions/known_bugs.h"

namespace raftarium::lab {

struct Verdict {
  std::string expectation;
  bool met = false;
  std::string why;  // when it was met or broken, or that it never was
};

inline constexpr std::size_t kMostExplained = 3;

// Whether and when a named moment of the scenario came.
struct MomentOutcome {
  std::string name;
  std::optional<Instant> came{};  // the time, if it came
  std::string why{};              // the reason if it did not
};

// Something that cannot be judged, and the reason.
struct Unjudged {
  std::string what;
  std::string why;
};

struct Played {
  std::uint64_t digest = 0;  // of everything that happened; equal on every machine
  std::uint64_t events = 0;  // moments at which something happened
  sim::TimeUs time_us = 0;
  std::vector<Verdict> verdicts;
  // The most serious first: see sim::gravest_first().
  std::vector<sim::Violation> violations;
  // For the first kMostExplained violations, in their order. Empty on real disks, where nothing can be played again.
  std::vector<std::vector<CausalStep>> causes;
  sim::FaultCounts faults;
  // Whether every expectation was met, every action took place, every named moment came, no disk stopped a member
  // unless the scenario asked for it, and no property was violated unless an expectation is about violations.
  bool ok = false;
  std::vector<ActionOutcome> undone{};  // actions that did not take place; a verdict reports them
  // Actions that took place but were refused by Raft's rules, which is a valid outcome.
  std::vector<ActionOutcome> refused{};
  std::vector<Unjudged> unjudged{};
  std::vector<MomentOutcome> moments{};        // in the order of the scenario
  std::uint64_t unlisted_violations = 0;       // see sim::Violations::unlisted()
  std::vector<sim::KnownBugHit> known_bugs{};  // bugs of an earlier version's engine that the run has hit
  bool differs_from_recording = false;
  // Actions that took place at their time, but without the event that they should follow.
  std::vector<ActionOutcome> displaced{};
};

// `tell` receives every line of the story as it happens, including the named moments. It may be empty.
Played play(const Scenario& scenario, const std::function<void(const StoryLine&)>& tell);

// The same with members on real disks, which continue from their stored state. The error says why they cannot. `watch`
// is called before the first moment and after each one. If an earlier run has left data, `resumed` is true, and the
// scenario's expectations do not apply. They are then in Played::unjudged.
struct OnDisks {
  sim::RealDisks disks;
  bool resumed = false;
  std::function<void(const sim::World&)> watch;
};
base::Result<Played> play(const Scenario& scenario, const OnDisks& on_disks,
                          const std::function<void(const StoryLine&)>& tell);

// Finds the first event at which the world differs from a recording's trail, and describes the difference. Empty if
// there is none or no trail. Gives up after a million steps.
std::string how_it_diverges(const Scenario& scenario);

// The texts of the last step's events, as in Recording::trail.
std::vector<std::string> trail_of(const sim::World& world);

}  // namespace raftarium::lab
