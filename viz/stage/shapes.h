#pragma once
// The shapes of the stage, independent of a frame: for the stage and its legend.

#include <optional>
#include <string_view>

#include "raft/raw_node.h"
#include "sim/world.h"
#include "viz/drawing/ui.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {

struct ServerShape {
  std::optional<raft::Role> role;  // nullopt: unknown
  sim::ProcessState process = sim::ProcessState::Running;
  bool learner = false;
  bool outside = false;  // not a member of the cluster
};
// The colour is that of the term.
void draw_server_shape(Ui& ui, const ServerShape& shape, Vec2 at, float r, raft::Term term);
void draw_pause_badge(Ui& ui, Vec2 at);
// The elapsed part of the election timeout, along the server's outline. A full round starts an election.
void draw_election_timer(Ui& ui, const ServerShape& shape, Vec2 at, float r, float elapsed);
// The rest of a leader's lease, 0..1.
void draw_lease_ring(Ui& ui, Vec2 at, float r, float left);

// How far a server's timer reaches, as a multiple of its radius. Arrows end there.
inline constexpr float kServerReach = 1.27F;
inline constexpr std::size_t kShortName = 4;  // characters; names this short are never shrunk
// `term`: empty if it stands beside the server. `min_size`: of the type, as far as the name fits.
void draw_server_name(Ui& ui, const ServerShape& shape, std::string_view name, std::string_view term,
                      Vec2 at, float r, float min_size);

// The colour of a message's term. A pre-vote has none, because its term is only a proposal. Nor has a rejection,
// so that it stands out among other replies.
Rgb color_of_message(const Theme& theme, const raft::Message& message);
// The same for a line, which needs more contrast in the light theme.
Rgb message_line_color(const Theme& theme, const raft::Message& message);
// A request is filled, and a reply hollow.
void draw_message_dot(Ui& ui, const raft::Message& message, Vec2 at, float r);
void draw_lost_cross(Ui& ui, Vec2 at, float r);

}  // namespace raftarium::viz
