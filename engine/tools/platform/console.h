#pragma once
// Standard input, output and error. On every system they carry UTF-8, and no line ending is translated.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::platform {

// Call it first in main(). On Windows it makes the streams binary, has the console show UTF-8 and obey ANSI sequences,
// and connects a windowed program to the console that started it. Elsewhere there is nothing to do.
void set_up_console();

bool error_is_terminal();

// Writes to standard error without a buffer, a lock or an allocation, so a signal handler may call it.
void write_error_unbuffered(std::string_view text);

// Prints a line to standard error. Shows it in a message box if there is no standard error, as after a double click
// on Windows.
void show_fatal_error(const std::string& message);

// Waits up to `most_us` for standard input, and returns what has arrived. Returns nullopt at the end of the input.
std::optional<std::string> wait_for_input(std::int64_t most_us);

}  // namespace raftarium::platform
