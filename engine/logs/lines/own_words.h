#pragma once
// Reads the formats that name their events themselves. Each function returns whether it understood the record. Private
// to logs/.

#include "logs/lines/event.h"
#include "logs/lines/record.h"

namespace raftarium::logs {

// The format for all programs, and Raftarium's own events.
bool read_own(Record& record, Reading& reading);
// Traces for etcd's TLA+ specification.
bool read_trace(Record& record, Reading& reading);

}  // namespace raftarium::logs
