#pragma once
// Traffic: the network between members and the messages in flight: sent, delayed, duplicated or lost. The world
// decides what a member does with a message that has reached it.

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "raft/types.h"
#include "sim/command.h"
#include "sim/event.h"
#include "sim/network.h"
#include "sim/scene.h"
#include "sim/spare.h"

namespace raftarium::sim {

// A message in flight.
struct Flight {
  std::uint64_t id = 0;
  raft::Message message;
  TimeUs sent_us = 0;
  TimeUs deliver_us = 0;
  // When it would arrive without delays by hand, and without those of other messages.
  TimeUs planned_us = 0;
  TimeUs own_us = 0;
  LossReason fate = LossReason::None;  // decided when it was sent
  std::uint64_t schedule = 0;  // incremented when deliver_us changes, so that old deliveries are ignored
  std::uint64_t part = 1;      // of a snapshot
  std::uint64_t parts = 1;
};

using Flights = std::map<std::uint64_t, Flight>;  // by id, which is the order of sending

class Traffic {
 public:
  explicit Traffic(const WorldConfig& config);

  const Flights& flights() const { return flights_; }
  // Approximate memory of all flights, without payloads, which are shared.
  std::size_t bytes() const {
    return flights_.size() * sizeof(Flights::value_type) + entries_in_flight_ * sizeof(raft::Entry);
  }
  const Network& network() const { return network_; }

  // Sends a message; a long snapshot goes in parts. Ignores a message to an unknown member.
  void send(Scene& scene, raft::Message&& message);

  // The message that reaches its member with this delivery. Returns end() of flights() if none does: it was lost on a
  // cut link, waits at the end of a clogged one, was dropped by hand, or was rescheduled.
  Flights::const_iterator arrive(Scene& scene, const Due& due);
  // Removes the message from the flights for the member to read. The caller then returns it with landed(), which
  // reuses its memory. Returns an empty node for a part of a snapshot, and sends the next part.
  Flights::node_type deliver(Scene& scene, Flights::const_iterator at);
  void landed(Flights::node_type&& flight);
  void lose(Scene& scene, Flights::const_iterator at, LossReason reason);

  // Carries out Drop, Delay, Duplicate or Deliver. REQUIRES: the message is in flight.
  void act(Scene& scene, const Command& command);
  // Changes the network, see Network::change().
  void change_network(Scene& scene, const Command& command);
  // Whether healing as `command` says ends a delay by hand.
  bool ends_delay(const Scene& scene, const Command& command) const;
  // Ends the streams of snapshots between these members; kNone: between one of them and any other.
  void end_streams(Scene& scene, raft::NodeId from, raft::NodeId to);

 private:
  void launch(Scene& scene, raft::Message&& message, std::uint64_t part, std::uint64_t parts,
              bool may_double);
  // Reports the message as sent and lost at once.
  static void turn_away(Scene& scene, raft::Message&& message, std::uint64_t id);
  // True if the network has no room for another message with this many entries.
  bool is_full(const Scene& scene, std::size_t entries) const;
  // Adds a flight, reusing the memory of one that has landed.
  Flight& take_off(std::uint64_t id, raft::Message&& message);
  Flights::node_type land(Flights::const_iterator at);
  // Randomly resends one of the link's earlier messages, and remembers this one.
  void replay(Scene& scene, const raft::Message& message, const Link& link, Dice& dice);
  // Returns `deliver_us`, or a later time if links keep order and an earlier message arrives later. `last_due_us`:
  // when the last one arrives, by link.
  TimeUs in_order(const Scene& scene, const raft::Message& message, TimeUs deliver_us,
                  std::vector<TimeUs>& last_due_us) const;
  void reschedule(Scene& scene, Flight& flight, TimeUs time_us);
  // Computes anew when messages arrive, after delays by hand have changed.
  void replan(Scene& scene);
  // Messages that waited on links that are no longer clogged arrive now.
  void unclog(Scene& scene);
  // Delays the messages behind `flight` on its link, so that they arrive after it.
  void hold_up_behind(Scene& scene, const Flight& flight);

  Network network_;
  Flights flights_;
  std::uint64_t last_id_ = 0;
  std::size_t entries_in_flight_ = 0;  // in the messages of flights_
  std::size_t sent_lately_ = 0;        // messages sent in the millisecond that ends at lately_ends_us_
  TimeUs lately_ends_us_ = 0;
  std::vector<std::uint64_t>
      clogged_;  // flights that wait at the end of a clogged link, in order of arrival
  // Recent messages of links with replays, newest last.
  std::map<std::pair<raft::NodeId, raft::NodeId>, std::vector<raft::Message>> carried_;
  std::vector<std::uint64_t> newest_arrived_;  // id of the newest message that has arrived, by link
  std::vector<Stream> streams_;                // by link
  std::vector<TimeUs> last_due_us_;            // by link, if links keep order
  std::vector<TimeUs> last_planned_us_;        // same, without delays by hand
  Spare<std::vector<Flights::node_type>> landed_;
};

}  // namespace raftarium::sim
