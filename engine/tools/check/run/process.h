#pragma once
// Process: one running copy of a foreign program, with pipes for its three streams. No call blocks for longer than it
// is told to. The process and its children end with this object, with the thread that made it, or with a signal that
// ends our program.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "check/run/private_root.h"
#include "output/temporary.h"

namespace raftarium::check {

inline constexpr std::size_t kMaxLineBytes = 4U << 20U;
inline constexpr std::size_t kMaxUnreadBytes = 16U << 20U;  // of input that a process has not taken

struct Program {
  std::vector<std::string> words{};  // the command line
  std::string folder{};              // its working folder; empty: ours
  std::int64_t answer_seconds = 10;  // real time for init_ok, and for each tick_ok
  std::int64_t run_seconds = 300;    // real time for one run in virtual time; 0: no limit
  std::int64_t memory_mb = 2048;     // of each process, and if confined, of all together; 0: no limit
  // For a stranger's program: no network, few processes, small files, a bare environment, not root.
  bool confined = false;
  // With `confined`: all files that it sees, besides the Scratch that has its own folder. nullopt: the whole system's.
  std::optional<FileAccess> files{};
  // Its interface shows roles and applied entries, but no appends or votes. So no stage demands those.
  bool hides_log = false;
  // Runs at once. Where processes cannot be counted apart, their limits add up.
  std::size_t jobs = 1;
  // It is written for the labrpc of MIT 6.5840. So no message is duplicated, and random runs have only kLabFaults.
  bool has_lab_faults_only = false;
  std::int64_t election_ms = 0;  // its shortest election timeout, if that was measured
  std::string title{};           // stands for `words` if those are temporary

  std::string command_line() const;  // as a shell takes it, or the title
};

// Microseconds of a clock that never goes back.
std::int64_t real_now_us();

// Whether this system can confine a program to some files. Ubuntu 24.04's AppArmor, for one, allows it only for root.
bool can_confine();

// A new folder for temporary files. It is removed with this object, or when a signal ends the program.
class Scratch {
 public:
  static base::Result<std::unique_ptr<Scratch>> make();

  const std::string& path() const { return folder_->path(); }
  // Lets confined programs change everything in it.
  void hand_over() const;

 private:
  explicit Scratch(std::unique_ptr<output::TemporaryPath> folder) : folder_(std::move(folder)) {}
  std::unique_ptr<output::TemporaryPath> folder_;
};

class Process {
 public:
  // `own_folder` is made if it is missing, and becomes RAFTARIUM_DIR. The error has the system's reason.
  static base::Result<std::unique_ptr<Process>> start(const Program& program,
                                                      const std::string& own_folder);
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  ~Process();

  // Waits until one of the processes has printed something, and reads it. Passes on waiting input.
  static void wait(std::span<Process* const> processes, std::int64_t most_us);

  void send(std::string_view lines);
  std::size_t unread_bytes() const { return input_.size(); }
  // The next whole line of standard output. It is valid until the next wait().
  std::optional<std::string_view> next_line();
  // Output after the last whole line.
  std::string_view unfinished_line() const { return std::string_view(output_).substr(taken_); }
  // Whole lines of standard error, or with `all` everything. Bytes beyond a megabyte between two calls are dropped.
  std::string take_errors(bool all);
  bool has_closed_output() const { return output_fd_ < 0; }
  // Waits up to a second for the end. Returns the exit status, minus the signal, or nullopt if it still runs.
  std::optional<int> end_status() const;
  void set_paused(bool paused) const;
  // Says what a confined program takes too much of, as "writes more than 4 GiB of files". Otherwise empty. Looks at
  // most twice a second. All its processes together may have the memory of `processes`.
  std::string excess(std::int64_t processes = 1);

 private:
  explicit Process(int pid);
  void write_input();
  void read_output();
  bool read_errors();

  int pid_;
  std::optional<output::ChildGuard> guard_;
  int input_fd_ = -1;
  int output_fd_ = -1;
  int errors_fd_ = -1;
  std::string input_;
  std::string output_;
  std::size_t taken_ = 0;  // of output_
  std::string errors_;
  std::vector<std::string> watched_folders_;  // empty unless it is confined
  std::int64_t memory_mb_ = 0;
  std::int64_t looked_us_ = real_now_us();
};

// "ended with exit status 1", "was killed by signal 11 (Segmentation fault)"
std::string end_in_words(std::optional<int> status);

}  // namespace raftarium::check
