#pragma once
// Offers: what a client can ask, and what can be done to a disk, clock, process, link or message, each with its label
// and command. Pure.

#include <optional>
#include <string>
#include <vector>

#include "sim/command.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

struct Offer {
  std::string name;  // "disk.slow": the region act.disk.slow
  std::string label;
  std::string tooltip;
  sim::Command command;
  bool danger = false;
  bool asks = false;  // opens a form that starts with the command (forms.h)
};

// Whether the user is offered to play as a server. Options and bugs are named only when the user tries.
inline bool offers_game(const Frame& frame) {
  return frame.editable && frame.cluster != nullptr &&
         frame.cluster->base_dialect == sim::BaseDialect::Paper;
}

// Offers that make sense for `member` now.
std::vector<Offer> disk_offers(const MemberView& member);
std::vector<Offer> clock_offers(const MemberView& member);
std::vector<Offer> process_offers(const MemberView& member);
// A ReadIndex read of the key that the client writes, or else of one that exists.
sim::Command next_read(const Frame& frame, raft::NodeId through);
// Requests of a client to the member `through`; kNone: to the leader.
std::vector<Offer> client_offers(const Frame& frame, raft::NodeId through);
// Acts on one direction of a link.
std::vector<Offer> link_offers(const LinkView& link);
// Turns reordering on or off for the link of the command `set`. Messages overtake each other if their latencies vary
// enough.
Offer reordering_offer(const char* name, const sim::LinkSettings& now, const sim::Command& set);
// Random disk faults, each switched separately, and faults of the next operation only.
std::vector<Offer> disk_chance_offers(const MemberView& member);
std::vector<Offer> disk_once_offers(const MemberView& member);
// Offers for the network, and for all links, disks or processes at once. The first link or disk decides whether an
// offer turns a setting on or off, and supplies the settings that stay.
std::vector<Offer> network_offers(const Frame& frame);
std::vector<Offer> every_link_offers(const Frame& frame);
std::vector<Offer> every_disk_offers(const Frame& frame);
std::vector<Offer> every_process_offers(const Frame& frame);
// While the network is partitioned: moves `member` to another side, alone or with its own side.
std::vector<Offer> side_offers(const Frame& frame, raft::NodeId member);
// Hands leadership over to `member`, or to another member if it already leads.
std::vector<Offer> takeover_offers(const Frame& frame, const MemberView& member);
// Configuration changes for `member`, proposed to the leader.
std::vector<Offer> membership_offers(const Frame& frame, const MemberView& member);
std::vector<Offer> message_offers(const Frame& frame, const MessageView& message);
std::vector<Offer> client_message_offers(const sim::ClientMessage& message);
// What time would bring to `member`: its heartbeats, its check of the quorum, the end of its sync, a client's retry.
std::vector<Offer> timer_offers(const Frame& frame, const MemberView& member);
Offer retry_offer(std::uint64_t request);
Offer operator_offer();
// One of those two, if no message waits.
std::optional<Offer> offer_to_go_on(const Waiting& waiting);
// Damages the middle of a record.
std::vector<Offer> damage_offers(raft::NodeId member, const RecordView& record);

}  // namespace raftarium::viz
