#include "cli/stopwatch.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <ostream>

namespace raftarium::cli {

namespace {

std::atomic<bool> interrupted{false};

std::int64_t real_ms() {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

void note_interruption(int signal) {
  interrupted = true;
  std::signal(signal, SIG_DFL);
}

}  // namespace

Stopwatch::Stopwatch(std::int64_t seconds) : began_ms_(real_ms()), limit_ms_(seconds * 1000) {}

std::int64_t Stopwatch::elapsed_ms() const { return std::max<std::int64_t>(real_ms() - began_ms_, 1); }

bool Stopwatch::is_over() const { return interrupted || (limit_ms_ > 0 && elapsed_ms() >= limit_ms_); }

Interruption::Interruption() {
  interrupted = false;
  std::signal(SIGINT, note_interruption);
  std::signal(SIGTERM, note_interruption);  // as batch systems end their jobs
}

Interruption::~Interruption() {
  std::signal(SIGINT, SIG_DFL);
  std::signal(SIGTERM, SIG_DFL);
}

bool Interruption::has_come() { return interrupted; }

ProgressLine::ProgressLine(std::ostream& err) : err_(err), on_terminal_(isatty(STDERR_FILENO) != 0) {}

bool ProgressLine::is_due() const { return since_last_.elapsed_ms() >= (on_terminal_ ? 250 : 30'000); }

void ProgressLine::show(const std::string& line) {
  constexpr std::size_t kColumns = 79;  // a line that wraps cannot be replaced
  clear();
  since_last_ = Stopwatch();
  is_shown_ = on_terminal_;
  err_ << (on_terminal_ ? line.substr(0, kColumns) : line + '\n') << std::flush;
}

// `err_` would escape the control characters.
void ProgressLine::clear() {
  if (is_shown_) std::fputs("\r\033[K", stderr);
  is_shown_ = false;
}

}  // namespace raftarium::cli
