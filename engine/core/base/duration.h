#pragma once
// Durations with units, as files, flags and links write them: "1.5s", "150ms". Integer arithmetic only, so a text
// means the same number of microseconds on every platform.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace raftarium::base {

// Returns microseconds. Accepts a decimal number and one of the units us (or µs), ms, s, m (or min) and h, with an
// optional space between them, or several such parts with decreasing units: "1m30s". Fails if the unit is missing or
// unknown, or if the duration is negative, finer than a microsecond or above 2^53 microseconds. The error says what was
// expected and quotes the text; the caller adds where it was found.
Result<std::int64_t> parse_duration(std::string_view text);

// A time in a link or from a script: a text for parse_duration(), or a whole number of microseconds. Fails above
// `latest_us`.
Result<std::int64_t> parse_link_time(std::string_view text, std::int64_t latest_us);

// The exact duration in us, ms or s, whichever is the largest unit that it reaches: "250us", "1.5ms", "2.8s", "0s".
// parse_duration() reads it back, unless it is negative.
std::string format_duration(std::int64_t duration_us);
// The exact duration as sentences and labels have it: "1.5 s" or "1500 ms".
std::string duration_for_people(std::int64_t duration_us, bool in_seconds);

// Whether `text` ends in a letter. Flags and links that also take a bare number use this to choose the parser.
bool has_unit(std::string_view text);

}  // namespace raftarium::base
