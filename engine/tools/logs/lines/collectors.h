#pragma once
// Collectors: finds a log line, its time and its source among the fields that a collector or a log service has added.
// Names are compared by their letters alone, so "PodName" equals "pod_name". Private to logs/.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "logs/lines/fields.h"

namespace raftarium::logs {

// Each of these returns an empty text if there is no such field.
std::string_view line_in(Fields& fields);
std::string_view time_in(const Fields& fields);
std::string_view source_in(Fields& fields);  // the pod, or else the stream, the host and the container

// If the collector has parsed the line, keeps only the program's own fields and returns true.
bool enter_record(Fields& fields);

enum class Holds : std::uint8_t { Line, Wrapper, Time, Stream, Host, Container, Nothing };
// Returns the index of a table's column that holds this, or npos.
std::size_t column_of(Holds holds, const std::vector<std::string>& names);

}  // namespace raftarium::logs
