#pragma once
// A power failure that is sure to tear a record. One that keeps random sectors seldom does, because most records fit
// into one sector.

#include "sim/event.h"
#include "storage/memory_disk.h"

namespace raftarium::sim {

// Puts the log of `written` on `disk`, up to the middle of its last record of entries. Does nothing if that record is
// on `disk` already. Otherwise notes the record's entries in `crash`.
// REQUIRES: `written` is a copy of `disk` without faults, from just before it lost its power.
void keep_half_of_last_entries(storage::MemoryDisk& written, storage::MemoryDisk& disk, Event& crash);

// Whether a restart would find a torn record at the end of the log.
bool has_torn_tail(const storage::MemoryDisk& disk);

}  // namespace raftarium::sim
