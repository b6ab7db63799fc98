#include "platform/utf8_windows.h"

#include <windows.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <cwchar>

namespace raftarium::platform {

namespace {

// The bytes of the character that begins with `first`; 0 if `first` continues a character.
std::size_t character_size(char first) {
  const int ones = std::countl_one(static_cast<unsigned char>(first));
  return ones <= 1 ? static_cast<std::size_t>(1 - ones) : static_cast<std::size_t>(ones);
}

}  // namespace

std::wstring to_utf16(std::string_view text) {
  std::wstring wide(text.size(), L'\0');
  const int size = static_cast<int>(text.size());
  wide.resize(
      static_cast<std::size_t>(::MultiByteToWideChar(CP_UTF8, 0, text.data(), size, wide.data(), size)));
  return wide;
}

std::size_t whole_characters(std::string_view text) {
  for (std::size_t back = 1; back <= std::min<std::size_t>(text.size(), 3); ++back) {
    const std::size_t size = character_size(text[text.size() - back]);
    if (size != 0) return size > back ? text.size() - back : text.size();
  }
  return text.size();
}

}  // namespace raftarium::platform

// libstdc++ encodes a path as UTF-8 in string(), but decodes a narrow string with mbrtowc(). The "C" locale is not
// UTF-8, so path("ü") would name the file "Ã¼". Conversions to path are implicit and easily missed, so the linker
// sends all calls of mbrtowc() here instead (--wrap).
//
// A call yields one wchar_t. For a surrogate pair, the first call takes three bytes and the second call the fourth.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming): the linker's name
extern "C" std::size_t __wrap_mbrtowc(wchar_t* out, const char* text, std::size_t size,
                                      std::mbstate_t* state) {
  thread_local std::mbstate_t own_state{};
  if (state == nullptr) state = &own_state;
  if (text == nullptr) {
    *state = {};
    return 0;
  }
  if (size == 0) return static_cast<std::size_t>(-2);
  std::array<wchar_t, 2> units{};
  std::size_t taken = 1;
  std::memcpy(units.data(), state, sizeof(wchar_t));
  if (units[0] == 0) {
    taken = std::min(raftarium::platform::character_size(*text), size);
    const int count = ::MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, text, static_cast<int>(taken),
                                            units.data(), 2);
    // An error would be an exception, which ends a program of ours. No file has this name, and that gets a message.
    if (count == 0) units = {L'\uFFFD', 0};
    taken = count == 0 ? 1 : std::min<std::size_t>(taken, 3);
  }
  std::memcpy(state, &units[1], sizeof(wchar_t));
  if (out != nullptr) *out = units[0];
  return units[0] == 0 ? 0 : taken;
}
