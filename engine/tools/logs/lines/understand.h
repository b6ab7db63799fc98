#pragma once
// Reads one log line of any product.

#include <optional>
#include <string_view>

#include "logs/lines/event.h"
#include "logs/lines/record.h"

namespace raftarium::logs {

// Fills `record` and `reading`, which refer to `line`. Returns whether the line was understood. If `only` is given, the
// line is read in that dialect.
bool understand_line(std::string_view line, std::optional<Dialect> only, Record& record, Reading& reading);

// The parts of it for formats that name their events themselves: the one for all programs with Raftarium's own events,
// and traces for etcd's TLA+ specification.
bool read_own(Record& record, Reading& reading);
bool read_trace(Record& record, Reading& reading);

}  // namespace raftarium::logs
