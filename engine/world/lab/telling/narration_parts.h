#pragma once
// Parts of the narration, by subject. Private to lab/.

#include <optional>
#include <string>
#include <vector>

#include "base/strings.h"
#include "lab/telling/grounds.h"
#include "lab/telling/narration.h"
#include "sim/world.h"

namespace raftarium::lab {

using base::counted;

// A line of the story and its reason, which may be empty.
struct Told {
  std::string what;
  std::string why;
};
using Line = std::optional<Told>;
// A line at the present time of `world`.
StoryLine line_now(const sim::World& world, raft::NodeId node, raft::Term term, std::string what,
                   std::string why, const char* rule = "");

// Shorter waits are ordinary latency.
inline constexpr sim::TimeUs kMinToldWaitUs = 500'000;

// "S1, S2"
std::string names(const sim::World& world, const std::vector<raft::NodeId>& nodes);
// "S1, S2 and S3"
std::string listed_names(const sim::Names& names, const std::vector<raft::NodeId>& nodes);
// Shortens long values.
std::string request_text(const sim::Request& request);
// "5 ms", "1.5 ms", "2 s": always exact.
std::string duration_text(sim::TimeUs time_us);
// For measured times: rounded to a millisecond, or to a tenth of one below 10 ms.
std::string about_text(sim::TimeUs time_us);
// "2 %", "0.05 %"
std::string percent_text(std::uint64_t per_million);
// "S1's RequestVote to S2". REQUIRES: the event is the arrival or the loss of a message.
std::string message_text(const sim::World& world, const raft::Message& message);
std::string message_text(const sim::World& world, const sim::Event& event);
// Names the message of a refused action. Empty if the action has none, or if the message is gone.
std::string which_message(const sim::World& world, const sim::Command& command);
// REQUIRES: the event is the loss of a message.
std::string why_lost(const sim::World& world, const sim::Event& event);
// What another attempt of the request can do.
const char* about_retry(const sim::Request& request);
// The result of a read, and how fresh it is.
Told about_read(const sim::World& world, const sim::Request& read);
// Says when the request was sent, if it could be mistaken for another one, or if it is a read that a write has
// overtaken. Otherwise empty.
std::string which_request(const sim::World& world, const sim::Request& request);
// Explains why `leader` cannot serve the read from a lease. Empty if it can, or if the read does not ask for that.
std::string why_no_lease(const sim::World& world, const Memory& memory, raft::NodeId leader,
                         const sim::Request& read);
// Explains why a follower cannot serve a read that needs the committed entries through `needed`. Empty if it can.
std::string why_follower_waits(const sim::World& world, raft::NodeId follower, raft::Index needed);
// Whether its result lacks a write that was acknowledged before it began.
bool is_stale(const sim::World& world, const sim::Request& read);
// "reaches only 2 of 5 voters, and needs 3." Empty if the member does not run, or may reach enough.
std::string shortfall_of_reach(const sim::World& world, raft::NodeId node);
// What keeps a member from serving a request, as a sentence. Empty if nothing does.
std::string obstacle_at(const sim::World& world, raft::NodeId node, const sim::Request& request);
Told about_snapshot_sent(const sim::World& world, raft::NodeId leader, raft::NodeId peer,
                         raft::Index index);
// These two describe an event of a member's core.
Told about_snapshot_restored(const sim::World& world, const Memory& memory, const raft::Event& event);
Told about_old_snapshot(const sim::World& world, const raft::Event& event);
// The following three return a sentence with a space before it, or an empty text if they have nothing to say.
// For a snapshot that is sent while another one is in flight.
std::string about_other_transfer(const sim::World& world, raft::NodeId leader, raft::NodeId peer);
// For a member whose log ends at `last`, if only its snapshot has that entry.
std::string about_compacted_end(const sim::World& world, raft::NodeId node, raft::EntryId last);
// For a member that has just stopped.
std::string about_unsynced_snapshot(const sim::World& world, const Memory& memory, raft::NodeId node);
// Whether the member's disk has made it halt in the last step.
bool has_just_halted(const sim::World& world, raft::NodeId node);
// Explains a leadership transfer that no action has asked for. REQUIRES: the event has a transfer_reason.
std::string why_transfer(const sim::World& world, const sim::Event& event);

// Whether the command changes the cluster. Clients' requests do not.
bool is_turn(const sim::Command& command);

// These describe an event of a member's core and a command, both of the last step of `world`.
Line about_raft(const sim::World& world, const Memory& memory, const sim::Event& event);
Told about_act(const sim::World& world, const Memory& memory, const sim::Command& command);
Told about_restart(const sim::World& world, const Memory& memory, const sim::Command& command);
// REQUIRES: the command is an action on a message and has taken effect.
Told about_message_action(const sim::World& world, const sim::Command& command);
// Describes saved entries that the member's disk lost while the member was down. Empty if there are none.
std::string lost_while_down(const sim::World& world, const Memory& memory, raft::NodeId node);
// REQUIRES: the command is damage to a disk and has taken effect.
Told about_damage(const sim::World& world, const sim::Command& command);

}  // namespace raftarium::lab
