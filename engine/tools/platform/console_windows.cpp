#include <fcntl.h>
#include <io.h>
#include <windows.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <future>
#include <iostream>
#include <streambuf>
#include <thread>

#include "platform/console.h"
#include "platform/utf8_windows.h"

// cmd.exe and PowerShell leave wildcards to the program. This has the C library expand them: raftarium run *.json.
extern "C" {
int _dowildcard = -1;
}

namespace raftarium::platform {

namespace {

bool is_console(HANDLE handle) {
  DWORD mode = 0;
  return ::GetConsoleMode(handle, &mode) != 0;
}

bool is_open(HANDLE handle) { return ::GetFileType(handle) != FILE_TYPE_UNKNOWN; }

// Writes UTF-16, so that the console's code page, which belongs to the shell too, need not be changed.
class ConsoleBuffer : public std::streambuf {
 public:
  explicit ConsoleBuffer(HANDLE console) : console_(console) {}

 private:
  int_type overflow(int_type c) override {
    const char one = traits_type::to_char_type(c);
    if (!traits_type::eq_int_type(c, traits_type::eof())) xsputn(&one, 1);
    return traits_type::not_eof(c);
  }

  std::streamsize xsputn(const char* text, std::streamsize size) override {
    pending_.append(text, static_cast<std::size_t>(size));
    const std::size_t whole = whole_characters(pending_);
    const std::wstring wide = to_utf16(std::string_view(pending_).substr(0, whole));
    pending_.erase(0, whole);
    DWORD written = 0;
    ::WriteConsoleW(console_, wide.data(), static_cast<DWORD>(wide.size()), &written, nullptr);
    return size;
  }

  HANDLE console_;
  std::string pending_;  // the first bytes of a character
};

void set_up_output(DWORD which, std::FILE* file, std::ostream& stream) {
  HANDLE handle = ::GetStdHandle(which);
  DWORD mode = 0;
  if (::GetConsoleMode(handle, &mode) == 0) {
    if (::_fileno(file) >= 0) ::_setmode(::_fileno(file), _O_BINARY);
    return;
  }
  ::SetConsoleMode(handle, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
  stream.rdbuf(
      new ConsoleBuffer(handle));  // never deleted, because the stream is used until the program ends
}

// A windowed program starts without a console. Streams that the shell has redirected stay as they are.
void attach_to_parent() {
  HANDLE out = ::GetStdHandle(STD_OUTPUT_HANDLE);
  HANDLE error = ::GetStdHandle(STD_ERROR_HANDLE);
  const bool has_out = is_open(out);
  const bool has_error = is_open(error);
  // This also fails if the program has a console already, so only CONOUT$ tells whether there is one.
  ::AttachConsole(ATTACH_PARENT_PROCESS);
  HANDLE console = ::CreateFileW(L"CONOUT$", GENERIC_READ | GENERIC_WRITE,
                                 FILE_SHARE_READ | FILE_SHARE_WRITE, nullptr, OPEN_EXISTING, 0, nullptr);
  if (console == INVALID_HANDLE_VALUE) return;
  ::SetStdHandle(STD_OUTPUT_HANDLE, has_out ? out : console);
  ::SetStdHandle(STD_ERROR_HANDLE, has_error ? error : console);
  if (!has_out) std::freopen("CONOUT$", "w", stdout);
  if (!has_error) std::freopen("CONOUT$", "w", stderr);
}

std::string read_some_input() {
  std::string bytes(std::size_t{1} << 14U, '\0');
  const int size = ::_read(0, bytes.data(), static_cast<unsigned>(bytes.size()));
  bytes.resize(static_cast<std::size_t>(std::max(size, 0)));
  return bytes;
}

}  // namespace

void set_up_console() {
  attach_to_parent();
  set_up_output(STD_OUTPUT_HANDLE, stdout, std::cout);
  set_up_output(STD_ERROR_HANDLE, stderr, std::cerr);
  // Typed input stays in text mode, in which Ctrl+Z ends it.
  if (::_fileno(stdin) >= 0 && !is_console(::GetStdHandle(STD_INPUT_HANDLE)))
    ::_setmode(::_fileno(stdin), _O_BINARY);
}

// _isatty() would also say yes for NUL.
bool error_is_terminal() { return is_console(::GetStdHandle(STD_ERROR_HANDLE)); }

void write_error_unbuffered(std::string_view text) {
  DWORD written = 0;
  ::WriteFile(::GetStdHandle(STD_ERROR_HANDLE), text.data(), static_cast<DWORD>(text.size()), &written,
              nullptr);
}

void show_fatal_error(const std::string& message) {
  if (is_open(::GetStdHandle(STD_ERROR_HANDLE))) {
    std::cerr << message << '\n';
  } else {
    ::MessageBoxW(nullptr, to_utf16(message).c_str(), L"Raftarium", MB_OK | MB_ICONERROR);
  }
}

// Windows cannot wait for a pipe with a time limit, so a thread reads.
std::optional<std::string> wait_for_input(std::int64_t most_us) {
  static std::future<std::string> reading;
  if (!reading.valid()) {
    std::packaged_task<std::string()> read(read_some_input);
    reading = read.get_future();
    std::thread(std::move(read)).detach();
  }
  if (reading.wait_for(std::chrono::microseconds(most_us)) != std::future_status::ready) return "";
  std::string bytes = reading.get();
  if (bytes.empty()) return std::nullopt;
  return bytes;
}

}  // namespace raftarium::platform
