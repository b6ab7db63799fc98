#pragma once
// Branch: one history of a timeline, with what has been recorded of it. Private to lab/.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

using Checkpoint = std::shared_ptr<const Run>;

// Unlike a Position, it counts the steps without events too.
struct StepCount {
  std::uint64_t step = 0;
  sim::TimeUs time_us = 0;
};

// A branch without what the simulation has recorded. Successive outlines share their journal.
struct BranchOutline {
  BranchView view;
  std::shared_ptr<const Scenario> scenario;
  std::uint64_t end_step = 0;
  StepCount fork;
  std::size_t inherited = 0;
  Records<JournalItem> journal;
  bool deleted = false;
};

struct Branch {
  BranchView view;
  std::shared_ptr<const Scenario> scenario;
  std::uint64_t end_step = 0;
  StepCount fork;                       // where it left its parent
  std::size_t inherited = 0;            // journal items that the parent had before the fork
  std::vector<JournalItem> journal;     // from the start of the world; it only grows
  std::vector<Checkpoint> checkpoints;  // by step; the first one is the start
  std::uint64_t spacing = 0;            // steps between checkpoints
  std::vector<Checkpoint> recent;  // of a long branch: just before its last actions, and before its end
  Records<Mark> marks;
  Moments moments;  // at its end
  Records<StoryLine> story;
  std::size_t story_forgotten = 0;  // lines dropped from the start of the story
  MessageTrace messages;
  Records<DiskWork> disk_work;
  Records<VoteRejection> rejections;
  std::vector<LeaderChange> leaders;
  History history;
  ActionLog actions;
  std::shared_ptr<const ActionMarks> action_marks;  // null if they are out of date
  std::shared_ptr<const MoveList> moves;            // the last one that was made; may be null
  std::uint64_t edition = 0;                        // counts the changes of its scenario's texts
  bool deleted = false;
  mutable std::shared_ptr<const BranchOutline> outline;  // the last one that outline_of() has made
};

// What all cursors of a timeline share.
struct BranchTree {
  std::shared_ptr<const Scenario> original;
  std::vector<Branch> branches;
  // The last long branch that Undo or an edit has replaced, so that Redo need not play it again. May be empty.
  Branch undone;
};

// The branch's last checkpoint for which `before` holds, or else its start.
template <class Before>
const Checkpoint& last_checkpoint(const Branch& branch, const Before& before) {
  const auto holds = [&](const Checkpoint& checkpoint) { return before(checkpoint->world()); };
  const Checkpoint& regular =
      *std::find_if(branch.checkpoints.rbegin(), branch.checkpoints.rend() - 1, holds);
  const auto recent = std::find_if(branch.recent.rbegin(), branch.recent.rend(), holds);
  const bool is_nearer =
      recent != branch.recent.rend() && (*recent)->world().steps() > regular->world().steps();
  return is_nearer ? *recent : regular;
}

// A branch on which nothing has been simulated.
Branch new_branch(std::shared_ptr<const Scenario> scenario);
std::shared_ptr<BranchTree> new_tree(Scenario scenario);

// What a branch that begins with `item` inherits from its parent. It has no view yet.
Branch past_of(const Branch& parent, const JournalItem& item, std::uint64_t moments_before);
std::shared_ptr<const BranchOutline> outline_of(const Branch& branch);
// Makes a branch from an outline. It is simulated as far as it shares a checkpoint with another branch of the tree.
Branch filled_in(const BranchOutline& outline, const BranchTree& tree);
// A tree with only this branch, up to its last checkpoint before that time. Its scenario is the original.
std::shared_ptr<BranchTree> tree_before(const Branch& branch, sim::TimeUs time_us);
// Gives `edited` to these branches, with all that they have simulated. REQUIRES: it plays the same events as their
// scenario, and Moments::edited() accepts the change.
void replace_texts(BranchTree& tree, std::span<const BranchId> branches,
                   const std::shared_ptr<const Scenario>& edited);
// Moves the branch to BranchTree::undone, unless that has all of it.
void set_aside(Branch branch, BranchTree& tree);
bool plays_the_same(const BranchOutline& a, const BranchOutline& b);
// The branch no longer shares its past with its parent.
void detach(BranchView& view);
// Its children pass to its parent.
void remove_branch(BranchTree& tree, BranchId branch);
// Returns the bytes of their messages.
std::size_t in_flight_of(const std::vector<Checkpoint>& checkpoints);

// Returns the latest checkpoint before the branches part, or the start. REQUIRES: they play the same scenario.
Checkpoint common_past(const Branch& a, const Branch& b);

// The items up to and including that event and that time.
template <class T>
Records<T> records_until(const Records<T>& all, std::uint64_t event, sim::TimeUs time_us) {
  return all.take_while([&](const T& item) { return item.event <= event && item.time_us <= time_us; });
}

}  // namespace raftarium::lab
