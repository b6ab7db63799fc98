#include <sys/select.h>
#include <unistd.h>

#include <iostream>

#include "platform/console.h"

namespace raftarium::platform {

void set_up_console() {}

bool error_is_terminal() { return ::isatty(STDERR_FILENO) != 0; }

void write_error_unbuffered(std::string_view text) {
  [[maybe_unused]] const auto written = ::write(STDERR_FILENO, text.data(), text.size());
}

void show_fatal_error(const std::string& message) { std::cerr << message << '\n'; }

std::optional<std::string> wait_for_input(std::int64_t most_us) {
  fd_set inputs;
  FD_ZERO(&inputs);
  FD_SET(STDIN_FILENO, &inputs);
  timeval left{static_cast<time_t>(most_us / 1'000'000), static_cast<suseconds_t>(most_us % 1'000'000)};
  if (::select(STDIN_FILENO + 1, &inputs, nullptr, nullptr, &left) <= 0) return "";
  std::string bytes(std::size_t{1} << 20U, '\0');
  const ssize_t size = ::read(STDIN_FILENO, bytes.data(), bytes.size());
  if (size <= 0) return std::nullopt;
  bytes.resize(static_cast<std::size_t>(size));
  return bytes;
}

}  // namespace raftarium::platform
