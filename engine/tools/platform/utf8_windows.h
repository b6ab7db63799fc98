#pragma once
// All narrow strings of our programs are UTF-8, on Windows too. The manifest (program.manifest) arranges that for
// argv, getenv() and fopen(). This file does it for std::filesystem::path and for the calls that take UTF-16.

#include <cstddef>
#include <string>
#include <string_view>

namespace raftarium::platform {

// Bytes that are not UTF-8 become U+FFFD.
std::wstring to_utf16(std::string_view text);

// The length of `text` without a last character that is still incomplete.
std::size_t whole_characters(std::string_view text);

}  // namespace raftarium::platform
