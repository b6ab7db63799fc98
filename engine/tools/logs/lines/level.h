#pragma once
// Level: the severity of a log line, whichever program wrote it.

#include <cstdint>
#include <string_view>

#include "logs/lines/fields.h"

namespace raftarium::logs {

// Info also stands for notice, debug and trace.
enum class Level : std::uint8_t { Unknown, Info, Warning, Error, Fatal };
const char* name_of(Level level);  // "warning"

// These return Unknown if their argument names no level.
Level level_named(std::string_view word);  // "WARN", "erro", "Severe"
Level level_of_letter(char letter);        // of glog, capnslog and MongoDB
// Only warnings and worse count, because journald gives all output of a service the priority "info".
Level level_of_priority(std::uint64_t syslog_priority);
Level level_in(const Fields& fields);

// Finds the level in a line of an unknown format: the first word that is written like one ("ERROR", "[warn]",
// "level=error"), or the start of a panic or an exception.
Level level_in(std::string_view text);
// Whether the text begins with the level of a warning or error, a panic or an exception.
bool begins_like_error(std::string_view text);
// "java.io.IOException: …", "Caused by: …", "ValueError: …"
bool is_exception(std::string_view text);
// Guesses the level of a line that has none: "failed to open store" is a warning, and "I/O error" an error.
Level level_by_words(std::string_view text);

}  // namespace raftarium::logs
