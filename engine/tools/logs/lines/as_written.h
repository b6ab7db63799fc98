#pragma once
// As written: restores a log line that a terminal, a web page, a chat or a spreadsheet has changed.

#include <string>
#include <string_view>

namespace raftarium::logs {

// Removes the codes for colours, and restores plain blanks and straight quotes. `held` stores the text if it changes.
std::string_view as_written(std::string_view line, std::string& held);

}  // namespace raftarium::logs
