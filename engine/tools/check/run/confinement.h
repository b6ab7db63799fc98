#pragma once
// Confinement: separates a stranger's process from the system, and from the other servers and jobs.

#include <sys/types.h>

#include <cstddef>
#include <optional>
#include <string>

#include "check/run/private_root.h"

namespace raftarium::check {

inline constexpr uid_t kNobodyUser = 65534;

class Confinement {
 public:
  // `files`: what the process sees; nullopt: all files, and as much separation as the system allows.
  // `jobs`: the number of runs at once.
  Confinement(const std::optional<FileAccess>& files, std::size_t jobs);

  // These two run between fork and exec, and allocate nothing.

  // Returns false if the process is still root, or sees more than `files`.
  bool enter();
  // Returns only in a descendant, which has its own tree of processes. The caller ends with the same status.
  // REQUIRES: is_isolated(), and no open descriptor above `last_fd`.
  static void continue_in_own_tree(int last_fd);

  // After enter(): whether the process has its own network and process ids.
  bool is_isolated() const { return is_isolated_; }

 private:
  bool map_own_user() const;

  std::optional<PrivateRoot> root_;
  std::string user_map_;
  std::string group_map_;
  std::size_t jobs_;
  bool counts_by_namespace_;
  bool is_isolated_ = false;
};

}  // namespace raftarium::check
