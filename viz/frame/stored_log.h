#pragma once
// What a server's simulated disk holds, as read from its bytes, and what a crash has made of its unsynced entries.

#include <cstdint>
#include <string>
#include <vector>

#include "viz/frame/frame.h"

namespace raftarium::viz {

struct StoredEntry {
  // The last three are what became of an unsynced entry in a crash.
  enum class State : std::uint8_t { Synced, Unsynced, Kept, Torn, Lost };
  EntryView entry;
  State state = State::Synced;
  // Its record.
  std::uint64_t segment = 0;
  std::uint64_t offset = 0;
  std::uint64_t bytes = 0;  // 0 if it was only in memory
};

// As a restart would find it, with the page cache.
// Invariant: `entries` has no gap, and ends at `last` unless it is empty.
struct StoredLog {
  raft::Index snapshot;
  std::vector<StoredEntry> entries;  // the last few after the snapshot
  raft::EntryId last;
  raft::Term term;
  raft::NodeId vote;
  bool is_vote_synced = true;  // and the term
  bool has_torn_tail = false;
  bool is_damaged = false;  // it cannot be read beyond `last`
  storage::MemoryDisk disk;
  bool is_snapshot_synced = true;

  const StoredEntry* find(raft::Index index) const;
};

// A crash that has caught unsynced entries or an unsynced snapshot, or has left a torn tail.
struct CrashOutcome {
  std::uint64_t event = 0;
  std::vector<StoredEntry> entries;  // by index
  bool has_torn_tail = false;
  raft::Index lost_snapshot{};  // the last index of a snapshot that was not synced; 0: none is lost
};

StoredLog read_stored_log(const storage::MemoryDisk& disk, const sim::WorldConfig& cluster);

// Sets MemberView::storage and Frame::notable_disk, and gives crashed servers the log, term and vote of their disks.
// `all`: reads every disk, even if none is notable. REQUIRES: the frame has its members, each with the `storage` of an
// earlier frame of this branch, or with none.
void add_stored_logs(const lab::Timeline& timeline, bool all, Frame& frame);

// Whether its syncs take long enough to matter in the picture.
bool has_slow_disk(const MemberView& member);
// "kept", "torn" or "lost"
const char* name_of(StoredEntry::State state);

}  // namespace raftarium::viz
