#pragma once
// Trace: the messages sent on a branch, with when each left and how it ended, for space-time diagrams.

#include <cstdint>
#include <vector>

#include "lab/timeline/records.h"
#include "raft/types.h"
#include "sim/world.h"

namespace raftarium::lab {

struct TracedMessage {
  std::uint64_t id = 0;  // sim::Flight::id
  raft::MessageType type = raft::MessageType::MsgHup;
  raft::NodeId from;
  raft::NodeId to;
  raft::Term term;
  raft::Index index;
  std::uint64_t entries = 0;
  std::uint64_t bytes = 0;  // of the commands and the snapshot that it carries
  bool reject = false;
  sim::TimeUs sent_us = 0;
  std::uint64_t sent_event = 0;  // World::moments() right after it
  sim::TimeUs ended_us = -1;     // when it arrived or was lost; -1 if it is still in flight
  std::uint64_t ended_event = 0;
  bool lost = false;
  bool heartbeat = false;  // see raft::Message::heartbeat
  raft::Entry entry{};     // if it carries exactly one, and that is small
};

// Totals of writes and syncs on all disks. They include those before a disk was wiped.
struct DiskWork {
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;  // World::moments() right after it
  std::uint64_t writes = 0;
  std::uint64_t syncs = 0;
  std::uint64_t bytes = 0;  // written
};

// A vote or pre-vote that was not granted. The reply does not carry the reason, and a voter that still hears its leader
// sends no reply at all.
struct VoteRejection {
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;  // World::moments() right after it
  raft::NodeId voter;
  raft::NodeId candidate;
  raft::Refusal reason = raft::Refusal::None;
};

class MessageTrace {
 public:
  // Adds the messages that the last step of `world` sent, and notes those that ended.
  void note(const sim::World& world);
  // As it was just after that event.
  MessageTrace until(std::uint64_t event) const;
  // Sorted by id, and without their ends.
  const Records<TracedMessage>& sent() const { return sent_; }
  const TracedMessage* find(std::uint64_t id) const;  // among those; may be null
  // At most `limit`, with their ends. The memory of `reuse` is used again.
  std::vector<TracedMessage> newest(std::size_t limit, std::vector<TracedMessage> reuse) const;

 private:
  struct End {
    std::uint64_t id = 0;
    sim::TimeUs time_us = 0;
    std::uint64_t event = 0;
    bool is_lost = false;
  };
  Records<TracedMessage> sent_;
  Records<End> ends_;
};

// Adds the disks' totals if the last step changed them.
void trace_disks(const sim::World& world, Records<DiskWork>& work);
// Adds the vote rejections of the last step.
void trace_rejections(const sim::World& world, Records<VoteRejection>& rejections);

}  // namespace raftarium::lab
