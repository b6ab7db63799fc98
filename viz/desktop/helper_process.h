#pragma once
// HelperProcess: a program that this one starts and feeds, such as ffmpeg.

#include <sys/types.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "output/temporary.h"

namespace raftarium::viz {

class HelperProcess {
 public:
  // `words`: the program, which is looked for in PATH, and its arguments. Its output goes where ours goes.
  static base::Result<std::unique_ptr<HelperProcess>> start(std::vector<std::string> words);
  HelperProcess(pid_t id, int socket);
  HelperProcess(const HelperProcess&) = delete;
  HelperProcess& operator=(const HelperProcess&) = delete;
  ~HelperProcess();  // ends it if it still runs

  // Writes to its standard input. Returns false if it no longer reads.
  bool give(std::string_view bytes) const;
  void end_input() const;
  // Whether it has ended with 0, or nullopt if it still runs.
  std::optional<bool> succeeded(bool wait);

 private:
  pid_t id_;
  int socket_;
  std::optional<output::ChildGuard> guard_;  // until it has ended
  std::optional<bool> succeeded_;
};

}  // namespace raftarium::viz
