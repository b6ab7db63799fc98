#pragma once
// As written: restores a log line that a terminal, a web page, a chat or a spreadsheet has changed.

#include <optional>
#include <string>
#include <string_view>

namespace raftarium::logs {

// Removes the codes for colours, and restores plain blanks and straight quotes. `held` stores the text if it changes.
std::string_view as_written(std::string_view line, std::string& held);

// The character that HTML writes as &NAME; or &#34;. `name` is the part between & and ;.
std::optional<char32_t> html_character(std::string_view name);

}  // namespace raftarium::logs
