#pragma once
// The acts that the interface offers, as commands. Pure. The keyboard, the menu and the inspector share them, so they
// always offer the same.

#include <optional>
#include <vector>

#include "sim/command.h"
#include "viz/drawing/geometry.h"
#include "viz/drawing/words.h"
#include "viz/frame/find.h"

namespace raftarium::viz {

enum class Act : std::uint8_t {
  Crash,
  Restart,
  Pause,
  Resume,
  Isolate,
  Timeout,
  Transfer,
  Propose,  // a write to this member
  Put,      // through the leader
  HealAll
};

// The acts that make sense for `member` now, in the order of the menu.
Passing<Act> acts_for(const MemberView& member);
sim::Command about(sim::Command::Kind kind, raft::NodeId node);
// The command for an act on the member `id`. Put and HealAll ignore `id`.
sim::Command command_for(const Frame& frame, Act act, raft::NodeId id);
// Why the interface refuses a command that a scenario may contain: a client must not ask a member that is down,
// because it would retry for ever. Empty if the command is allowed.
std::string refusal_of(const Frame& frame, const sim::Command& command);
// The key that the client of the interface writes and reads, so that a read can return an old value.
inline constexpr const char* kClientKey = "x";
// A client's next write, with a value that nobody has written yet and that the scenario does not write later.
sim::Command next_put(const Frame& frame, raft::NodeId through);

// The commands for a stroke across the stage: cuts of single links, or a partition if the stroke separates members.
// `at[i]` is the position of frame.members[i]. Unless it `may_partition`, there are only cuts.
std::vector<sim::Command> commands_for_stroke(const Frame& frame, const Polyline& stroke,
                                              const std::vector<Vec2>& at, float reach, bool may_partition = true);
// Moves `member` from its island to another one. All other links stay as they are.
sim::Command move_to_island(const Islands& islands, raft::NodeId member, std::size_t island);
// Heals the border between two islands.
sim::Command heal_border(const Islands& islands, std::size_t island_a, std::size_t island_b);

// Whether a server is outside the configuration, or the cluster has room for a new one.
bool can_add_server(const Frame& frame);

}  // namespace raftarium::viz
