#pragma once
// Library: the gallery's entries (search/gallery.h), with their miniatures.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "classroom/catalog/library.h"
#include "lab/scenario/scenario.h"
#include "raft/types.h"
#include "search/items.h"
#include "viz/actions/commands.h"

namespace raftarium::viz {

// A small picture of a cluster at one moment.
struct Miniature {
  struct Member {
    raft::Role role = raft::Role::Follower;
    raft::Term term;
    bool runs = true;
  };
  std::vector<Member> members;  // in a circle, as on the stage; empty: not made yet
  std::vector<std::pair<std::size_t, std::size_t>> open;  // links on which messages pass both ways
};

struct ScenarioInfo {
  enum class Kind : std::uint8_t { Scenario, Lesson, Exercise, Kept, Experiment } kind = Kind::Scenario;
  bool is_task() const { return kind == Kind::Lesson || kind == Kind::Exercise; }
  std::string name;  // the file's name without its ending; Kind::Kept: the number of its place in the store
  std::string title;
  std::string description;
  std::string group{};
  std::string line{};  // a short description
  bool twin = false;   // the scenario before it, with a remedy
  Miniature picture{};
  bool is_in_course = false;  // a built-in lesson
  bool is_chapter = false;    // an imported lesson that is one
  bool has_turns = false;     // a chapter whose turns can earn points
};

// Returns nullopt for items that are not in the gallery.
std::optional<ScenarioInfo::Kind> gallery_kind(search::Kind kind);

// Returns the command that opens it.
cmd::Opening opening(const ScenarioInfo& info);

using classroom::kNewClusterName;
using classroom::new_cluster;

// Lessons first, exercises last.
std::vector<ScenarioInfo> library();

// Shows the most eventful of its first named moments, or its end if it has none.
Miniature miniature_of(const lab::Scenario& scenario);

}  // namespace raftarium::viz
