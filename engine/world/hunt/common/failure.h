#pragma once
// Target: what a search looks for. Failure: what it has found.

#include <cstdint>
#include <optional>
#include <string>

#include "lab/scenario/scenario.h"

namespace raftarium::hunt {

// Two failures with equal reasons count as the same fault.
struct Reason {
  enum class Kind : std::uint8_t {
    Violation,    // of `property`
    Goal,         // the target's predicate holds
    Flood,        // members answer each other until the network is full
    NoLeader,     // from here on, a healthy majority makes no progress (health.h)
    NoCommit,     // its leader commits nothing
    LaterTerm,    // a member stays behind in a later term than its leader's
    WrongMatch,   // a member stays behind, and its leader believes that it has the entries
    StaysBehind,  // a member stays behind for another reason
    Deposed,      // a leader that all healthy members follow loses its role
  };
  Kind kind = Kind::Violation;
  sim::Property property = sim::Property::ElectionSafety;

  bool is_liveness() const { return kind >= Kind::NoLeader; }
  friend bool operator==(const Reason&, const Reason&) = default;
};
std::string describe(const Reason& reason);  // "election safety", "no leader"

struct Failure {
  Reason reason;
  sim::TimeUs time_us = 0;
  std::string why;  // one sentence
  // Makes `raftarium run` see the failure too. Violations need none.
  std::optional<lab::Expectation> expectation{};
};

struct Target {
  std::optional<lab::Predicate> goal{};  // if set, nothing else counts
  std::optional<Reason> only{};          // other failures do not count
  sim::TimeUs from_us = 0;               // nothing before this time counts

  bool wants(const Reason& reason) const {
    return goal ? reason.kind == Reason::Kind::Goal : !only || *only == reason;
  }
};

Failure goal_met(const lab::Predicate& goal, sim::TimeUs time_us);

// The part of `scenario` that has happened at `time_us`, for a search that goes on from there. It has no expectations,
// named moments or recording, and none of the actions that were still to come.
lab::Scenario opening_of(const lab::Scenario& scenario, sim::TimeUs time_us);

// Refuses an opening that leaves no time to search in, or that has broken a rule already while the target is a failure.
base::Status check_opening(const lab::Scenario& opening, const Target& target);
// Whether any member does.
bool reads_by_lease(const sim::WorldConfig& cluster);

// Cuts a longer text between two characters of UTF-8, and ends it with "...".
std::string at_most(std::string text, std::size_t bytes);

// Gives the scenario a title, the failure's expectation, and a named moment at which a player stops.
void explain(lab::Scenario& scenario, const Failure& failure, const std::string& how_found);

}  // namespace raftarium::hunt
