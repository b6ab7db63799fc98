#pragma once
// Scenario: a world and what happens in it, as a file: a seed, a cluster, timed actions, and expectations that tell
// whether the scenario shows what it is about. The format is versioned JSON;
// assets/docs/authors/scenario_format.md describes it.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "lab/scenario/predicate.h"
#include "lab/scenario/trigger.h"
#include "sim/command.h"
#include "sim/world.h"

namespace raftarium::lab {

// The newest version of the format. Earlier ones can be read, and play as before (sim/fixes.h).
inline constexpr int kScenarioVersion = sim::kNewestVersion;
// Limits for files from others.
inline constexpr std::size_t kMaxActions = 10'000;
inline constexpr std::size_t kMaxExpectations = 100;
inline constexpr std::size_t kMaxMoments = 20;
inline constexpr std::size_t kMaxMomentText = 400;            // characters
inline constexpr std::size_t kMaxDescription = 4000;          // characters
inline constexpr sim::TimeUs kMaxDurationUs = 3'600'000'000;  // one virtual hour

// How the user has made an action, if one press has made several. It has no effect on the run.
enum class Press : std::uint8_t {
  Own,
  Round,  // the first one of "One round"
  All,    // the first one of "Deliver all"
  Same,   // the press of the action before it
};

struct Action {
  sim::Command command;
  // When the action takes place: at a time, or some time after a trigger. In a recording, it also has the number of
  // steps taken before, so that it falls between the same events again.
  sim::TimeUs at_us = 0;
  std::optional<Trigger> when{};
  std::optional<std::uint64_t> step{};
  std::string skip{};  // not empty: the action is not performed, for this reason
  // Its place within its instant. Unlike `step`, it stays valid when settings or other actions change. Without one, a
  // timed action comes first in its instant.
  std::optional<sim::Place> follows{};
  Press press = Press::Own;
};

struct Expectation {
  enum class Kind : std::uint8_t {
    Eventually,  // at some time from from_us to until_us
    Always,      // at all times in between
    Never,       // at none of them
    At,          // at from_us, after all other events of that time
  };
  Kind kind = Kind::Eventually;
  Predicate predicate;
  sim::TimeUs from_us = 0;
  sim::TimeUs until_us = 0;  // included
};
std::string describe(const Expectation& expectation);  // "eventually by 3.000 s: leaders == 1"

// A moment worth seeing, at which a player stops and shows a text. moments.h tells when a run reaches it.
struct NamedMoment {
  // At a time, after all its events; or some time after a trigger. With at_us = 0, directly at the trigger.
  sim::TimeUs at_us = 0;
  std::optional<Trigger> when;
  std::string name;                     // "On a majority"; empty for a note, which belongs to one branch
  std::string say;                      // what to look at, or a question that the next seconds answer
  std::optional<sim::Place> follows{};  // with a time: its place within that instant, instead of the end
  bool is_note() const { return name.empty(); }
};

// The state at the end of a recorded session.
struct Recording {
  sim::TimeUs at_us = 0;                // when the recording ended, in virtual time
  std::uint64_t digest = 0;             // of the world at that time
  std::optional<std::uint64_t> events;  // how many happened until then, if known
  std::vector<std::string> trail;       // every event in words, up to kMaxTrail; may be empty
  std::string release{};                // that made it (release.h); empty if unknown
  bool is_at_event = false;             // see Position
};
inline constexpr std::size_t kMaxTrail = 20'000;
inline constexpr std::size_t kMaxTrailBytes =
    500'000;  // in recordings made here, which must be readable again

struct Scenario {
  std::string name{};  // the file's name without folder and extension
  std::string title{};
  std::string description{};
  std::vector<std::string> sources{};  // where its facts come from
  sim::WorldConfig cluster{};          // includes the seed
  sim::TimeUs duration_us = 0;
  std::vector<Action> actions{};
  std::vector<Expectation> expectations{};
  std::vector<NamedMoment> moments{};
  std::optional<Recording> recording{};
  // From reading its settings, such as one without effect in a file of an earlier version. They are not saved.
  std::vector<std::string> warnings{};
  std::optional<NamedMoment> start{};  // where it opens and a replay begins; it has only a time and a place

  // How long it runs without a screen: until the recording ends, or for the scenario's duration.
  sim::TimeUs end_us() const { return recording ? recording->at_us : duration_us; }
};

// `file` is for messages and for the scenario's name. The error says the file, line and field, and what was expected
// and found.
base::Result<Scenario> parse_scenario(const std::string& file, std::string_view json);

// Writes the scenario as a file, indented or without any space. parse_scenario() returns the same scenario.
std::string to_json(const Scenario& scenario, bool pretty);
// Whether both have the same cluster and actions.
bool has_same_script(const Scenario& a, const Scenario& b);

// The settings in which `node` differs from the others: "PreVote off, heartbeat 20 ms". Empty if there are none.
std::string own_in_words(const sim::WorldConfig& cluster, raft::NodeId node);

}  // namespace raftarium::lab
