#include "check/run/process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/text.h"
#include "check/run/confinement.h"
#include "check/run/usage.h"

namespace raftarium::check {

namespace {

constexpr std::size_t kMaxErrorBytes = 1U << 20U;
constexpr std::size_t kPieceBytes = 1U << 16U;

std::string system_reason(int error) { return std::generic_category().message(error); }

void close_fd(int& fd) {
  if (fd >= 0) ::close(std::exchange(fd, -1));
}

void set_limit(int resource, rlim_t most) {
  const rlimit both{most, most};
  ::setrlimit(static_cast<decltype(RLIMIT_DATA)>(resource), &both);
}

// The functions down to become() run between fork and exec, so they must not allocate.

void close_from(unsigned first) {
  if (::syscall(SYS_close_range, first, ~0U, 0) == 0) return;
  for (int fd = static_cast<int>(first); fd < 4096; ++fd) ::close(fd);
}

// `fds`: the three streams, and a pipe for errno if the program cannot be started. `confinement` may be null.
[[noreturn]] void become(const Program& program, const std::string& own_folder, char* const* words,
                         char* const* environment, const std::array<int, 4>& fds,
                         Confinement* confinement) {
  constexpr int kReport = 3;
  const auto give_up = [] {
    const int error = errno;
    ::_exit(::write(kReport, &error, sizeof error) < 0 ? 126 : 127);
  };
  ::setpgid(0, 0);
  std::array<int, 4> copies{};
  for (std::size_t i = 0; i < fds.size(); ++i) copies[i] = ::fcntl(fds[i], F_DUPFD, kReport + 1);
  for (std::size_t i = 0; i < fds.size(); ++i) ::dup2(copies[i], static_cast<int>(i));
  ::fcntl(kReport, F_SETFD, FD_CLOEXEC);
  close_from(kReport + 1);
  std::signal(SIGPIPE, SIG_DFL);
  set_limit(RLIMIT_CORE, 0);
  if (confinement != nullptr && !confinement->enter()) give_up();
  if (!program.folder.empty() && ::chdir(program.folder.c_str()) != 0) give_up();
  ::mkdir(own_folder.c_str(), 0700);   // as the user of the program; it exists after a restart
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);  // a change of the user clears it
  if (confinement != nullptr && confinement->is_isolated()) Confinement::continue_in_own_tree(kReport);
  if (program.memory_mb > 0) set_limit(RLIMIT_DATA, static_cast<rlim_t>(program.memory_mb) << 20U);
  ::execvpe(words[0], words, environment);
  give_up();
  __builtin_unreachable();
}

std::vector<std::string> environment_of(const Program& program, const std::string& own_folder) {
  std::vector<std::string> all{"RAFTARIUM_DIR=" + own_folder};
  if (program.confined)
    all.insert(all.end(), {"HOME=" + own_folder, "TMPDIR=" + own_folder, "LANG=C.UTF-8"});
  // The JVM sizes its heap by the machine's memory, which on a large machine exceeds the limit from the start. Its
  // performance data would collide on a system that allows namespaces, but no mounts.
  if (program.confined && program.memory_mb > 0)
    all.push_back(base::text("JAVA_TOOL_OPTIONS=-XX:MaxRAM=", program.memory_mb, "m -XX:-UsePerfData"));
  for (char** one = environ; *one != nullptr; ++one) {
    const std::string_view variable = *one;
    if (program.confined ? variable.starts_with("PATH=") : !variable.starts_with("RAFTARIUM_DIR="))
      all.emplace_back(variable);
  }
  return all;
}

FileAccess files_of(const Program& program, const std::string& own_folder) {
  FileAccess files = program.files.value_or(FileAccess{});
  const std::string scratch = std::filesystem::path(own_folder).parent_path().string();
  if (!std::ranges::contains(files.writable, scratch)) files.writable.push_back(scratch);
  return files;
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

struct Pipe {
  Pipe() {
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) ends = {-1, -1};
  }
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;
  ~Pipe() {
    for (int& fd : ends) close_fd(fd);
  }
  int keep(std::size_t end) {
    ::fcntl(ends[end], F_SETFL, O_NONBLOCK);
    return std::exchange(ends[end], -1);
  }
  std::array<int, 2> ends{-1, -1};
};

// Appends what can be read at once, and closes `fd` at its end. Returns whether there may be more.
bool read_piece(int& fd, std::string& to, std::size_t most_bytes) {
  if (fd < 0) return false;
  std::array<char, kPieceBytes> piece;
  const ssize_t got = ::read(fd, piece.data(), piece.size());
  if (got == 0) close_fd(fd);
  if (got > 0 && to.size() < most_bytes) to.append(piece.data(), static_cast<std::size_t>(got));
  return got == static_cast<ssize_t>(piece.size());
}

}  // namespace

std::string Program::command_line() const {
  if (!title.empty()) return title;
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + base::shell_word(word);
  return line;
}

std::int64_t real_now_us() {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(now).count();
}

bool can_confine() {
  Confinement confinement(FileAccess{}, 1);
  const pid_t child = ::fork();
  if (child == 0) ::_exit(confinement.enter() ? 0 : 1);
  int status = 0;
  return child > 0 && ::waitpid(child, &status, 0) == child && WIFEXITED(status) &&
         WEXITSTATUS(status) == 0;
}

base::Result<std::unique_ptr<Scratch>> Scratch::make() {
  auto folder = output::TemporaryPath::make_folder("raftarium-check-");
  if (!folder) return folder.error();
  return std::unique_ptr<Scratch>(new Scratch(std::move(*folder)));
}

void Scratch::hand_over() const {
  namespace fs = std::filesystem;
  if (::geteuid() != 0) return;
  std::error_code error;
  // The folder itself comes last, so that no program can change it meanwhile.
  for (fs::recursive_directory_iterator at(path(), error), end; !error && at != end; at.increment(error)) {
    if (::lchown(at->path().c_str(), kNobodyUser, kNobodyUser) != 0) return;
  }
  if (::lchown(path().c_str(), kNobodyUser, kNobodyUser) != 0) return;
}

base::Result<std::unique_ptr<Process>> Process::start(const Program& program,
                                                      const std::string& own_folder) {
  const auto refuse = [&](int error) {
    return base::Error{base::printable(program.words.front()) +
                       " cannot be started: " + system_reason(error)};
  };
  std::signal(SIGPIPE, SIG_IGN);  // a process may end before it has read its input
  std::vector<std::string> words = program.words;
  std::vector<std::string> environment = environment_of(program, own_folder);
  const std::vector<char*> word_pointers = pointers_to(words);
  const std::vector<char*> environment_pointers = pointers_to(environment);
  std::optional<Confinement> confinement;
  const FileAccess files = files_of(program, own_folder);
  if (program.confined)
    confinement.emplace(program.files ? std::optional(files) : std::nullopt, program.jobs);
  Pipe input;
  Pipe printed;
  Pipe errors;
  Pipe report;
  const std::array fds{input.ends[0], printed.ends[1], errors.ends[1], report.ends[1]};
  if (*std::ranges::min_element(fds) < 0) return refuse(errno);
  std::unique_ptr<Process> process;
  {
    const output::CriticalSection critical;
    const pid_t pid = ::fork();
    if (pid < 0) return refuse(errno);
    if (pid == 0)
      become(program, own_folder, word_pointers.data(), environment_pointers.data(), fds,
             confinement ? &*confinement : nullptr);
    process.reset(new Process(pid));
  }
  if (program.confined) {
    process->watched_folders_ = files.writable;
    process->memory_mb_ = program.memory_mb;
  }
  process->input_fd_ = input.keep(1);
  process->output_fd_ = printed.keep(0);
  process->errors_fd_ = errors.keep(0);
  close_fd(report.ends[1]);
  int error = 0;
  while (::read(report.ends[0], &error, sizeof error) < 0 && errno == EINTR) {
  }
  if (error != 0) return refuse(error);
  return process;
}

Process::Process(int pid) : pid_(pid), guard_(std::in_place, pid, SIGKILL) {}

Process::~Process() {
  ::kill(-pid_, SIGKILL);
  ::kill(pid_, SIGKILL);  // it may have left its group
  guard_.reset();
  while (::waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
  }
  for (int* fd : {&input_fd_, &output_fd_, &errors_fd_}) close_fd(*fd);
}

void Process::wait(std::span<Process* const> processes, std::int64_t most_us) {
  thread_local std::vector<pollfd> fds;
  fds.clear();
  for (const Process* process : processes) {
    fds.push_back({process->output_fd_, POLLIN, 0});
    fds.push_back({process->errors_fd_, POLLIN, 0});
    fds.push_back({process->input_.empty() ? -1 : process->input_fd_, POLLOUT, 0});
  }
  most_us = std::max<std::int64_t>(most_us, 0);
  const timespec most{most_us / 1'000'000, most_us % 1'000'000 * 1000};
  if (::ppoll(fds.data(), fds.size(), &most, nullptr) <= 0) return;
  for (std::size_t i = 0; i < processes.size(); ++i) {
    if (fds[3 * i].revents != 0) processes[i]->read_output();
    if (fds[3 * i + 1].revents != 0) processes[i]->read_errors();
    if (fds[3 * i + 2].revents != 0) processes[i]->write_input();
  }
}

std::string Process::excess(std::int64_t processes) {
  constexpr std::uint64_t kMaxDiskGib = 4;
  if (watched_folders_.empty() || real_now_us() - looked_us_ < 500'000) return {};
  const bool fills_disk = disk_bytes_in(watched_folders_) > kMaxDiskGib << 30U;
  looked_us_ = real_now_us();
  if (fills_disk) return base::text("writes more than ", kMaxDiskGib, " GiB of files");
  if (memory_mb_ > 0 && std::cmp_greater(memory_bytes_under(pid_) >> 20U, processes * memory_mb_))
    return base::text("uses more than ", processes * memory_mb_, " MiB of memory in all its processes");
  return {};
}

void Process::send(std::string_view lines) {
  input_ += lines;
  write_input();
}

void Process::write_input() {
  const ssize_t written = ::write(input_fd_, input_.data(), input_.size());
  if (written >= 0) {
    input_.erase(0, static_cast<std::size_t>(written));
  } else if (errno == EPIPE) {
    input_.clear();
  }
}

void Process::read_output() {
  output_.erase(0, std::exchange(taken_, 0));
  read_piece(output_fd_, output_, 2 * kMaxLineBytes);
}

bool Process::read_errors() { return read_piece(errors_fd_, errors_, kMaxErrorBytes); }

std::optional<std::string_view> Process::next_line() {
  const std::size_t end = output_.find('\n', taken_);
  if (end == std::string::npos) return std::nullopt;
  const std::size_t begin = std::exchange(taken_, end + 1);
  return std::string_view(output_).substr(begin, end - begin);
}

std::string Process::take_errors(bool all) {
  while (read_errors() && errors_.size() < kMaxErrorBytes) {
  }
  const std::size_t end =
      all || errors_.size() >= kMaxErrorBytes ? errors_.size() : errors_.rfind('\n') + 1;
  std::string taken = errors_.substr(0, end);
  errors_.erase(0, end);
  return taken;
}

// The process is not reaped, so that its number cannot belong to another one when the destructor kills it.
std::optional<int> Process::end_status() const {
  for (int tries = 0; tries < 1000; ++tries) {
    siginfo_t info{};
    if (::waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOHANG | WNOWAIT) == 0 &&
        info.si_pid != 0)
      return info.si_code == CLD_EXITED ? info.si_status : -info.si_status;
    ::usleep(1000);
  }
  return std::nullopt;
}

void Process::set_paused(bool paused) const { ::kill(-pid_, paused ? SIGSTOP : SIGCONT); }

std::string end_in_words(std::optional<int> status) {
  if (!status) return "closed its standard output";
  // A shell that has started the program without `exec` reports its signal in this way.
  if (const int signal = *status - 128; signal > 0 && signal < 32) {
    return base::text("ended with exit status ", *status, ", a shell's status for signal ", signal, " (",
                      ::strsignal(signal), ")");
  }
  if (*status >= 0) return base::text("ended with exit status ", *status);
  return base::text("was killed by signal ", -*status, " (", ::strsignal(-*status), ")");
}

}  // namespace raftarium::check
