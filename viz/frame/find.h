#pragma once
// Find: looks things up in a frame. Pure.

#include <string>
#include <vector>

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

const MemberView* find_member(const Frame& frame, raft::NodeId id);
const LinkView* find_link(const Frame& frame, raft::NodeId from, raft::NodeId to);
// Returns null if there is none.
const Annotation* find_annotation(const Frame& frame, const Annotation::Target& target);
// The running leader of the highest term, or null if there is none.
const MemberView* current_leader(const Frame& frame);
bool is_leader(const MemberView& member);

// The sides of a partition: groups between which no message passes in either direction. A single one if there is none.
using Islands = std::vector<std::vector<raft::NodeId>>;
Islands sides_of(const Frame& frame);

// "fra", or "S1" by default. Unlike sim::Names::of(), it allocates nothing on the heap.
Words server_name(const Frame& frame, raft::NodeId id);
// "fra → ams"
Words link_name(const Frame& frame, raft::NodeId from, raft::NodeId to);
// "{1,2}", or "{fra,ams}" if the servers have names.
Words server_set(const Frame& frame, const std::vector<raft::NodeId>& ids);

// Position of a record on the disk: "00000001.wal+128".
Words place_of(const RecordView& record);
// The record at `place`, or else the last one; null if there are no records.
const RecordView* chosen_record(const DiskView& disk, const std::string& place);

std::size_t count_waiting(const Frame& frame);  // requests without an answer
// "client", or the number of clients if several wait for an answer at once.
Words words_of_clients(const Frame& frame);

}  // namespace raftarium::viz
