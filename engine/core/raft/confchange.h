#pragma once
// Configuration changes as pure functions: they return the next configuration with its progress, or an error
// (dissertation §4.1 and §4.3).

#include <vector>

#include "base/result.h"
#include "raft/progress.h"

namespace raftarium::raft {

struct Configured {
  TrackerConfig config;
  ProgressMap progress;
};

class Changer {
 public:
  // New members start with next = max(last_index, 1). The first probe finds out the right value.
  Changer(const Tracker& tracker, Index last_index) : tracker_(tracker), last_index_(last_index) {}

  // From C to the joint configuration of the changed C and C.
  base::Result<Configured> enter_joint(bool auto_leave, const std::vector<ConfChangeSingle>& changes) const;
  base::Result<Configured> leave_joint() const;
  // Adds or removes at most one voter, so that old and new majorities overlap.
  base::Result<Configured> simple(const std::vector<ConfChangeSingle>& changes) const;

 private:
  base::Result<Configured> checked(Configured next) const;
  base::Status apply(Configured& next, const std::vector<ConfChangeSingle>& changes) const;
  void make_voter(Configured& next, NodeId id) const;
  void make_learner(Configured& next, NodeId id) const;
  static void remove(Configured& next, NodeId id);
  void add_progress(Configured& next, NodeId id, bool is_learner) const;

  const Tracker& tracker_;
  Index last_index_;
};

// Whether no voter would be left after these changes.
bool leaves_no_voter(const TrackerConfig& config, const std::vector<ConfChangeSingle>& changes);

// Rebuilds the configuration of `state` with changes. REQUIRES: `tracker` is empty.
base::Result<Configured> restore_configuration(Tracker tracker, Index last_index, const ConfState& state);

}  // namespace raftarium::raft
