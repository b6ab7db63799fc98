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

}  // namespace raftarium::logs
