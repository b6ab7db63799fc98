#pragma once
// Branch: one history of a timeline, with what has been recorded of it. Private to lab/.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

using Checkpoint = std::shared_ptr<const Run>;

struct Position {
  std::uint64_t step = 0;
  sim::TimeUs time_us = 0;
};

struct Branch {
  BranchView view;
  std::shared_ptr<const Scenario> scenario;
  std::uint64_t end_step = 0;
  Position fork;                        // where it left its parent
  std::size_t inherited = 0;            // journal items that the parent had before the fork
  std::vector<JournalItem> journal;     // from the start of the world
  std::vector<Checkpoint> checkpoints;  // by step; the first one is the start
  std::uint64_t spacing = 0;            // steps between checkpoints
  std::vector<Checkpoint> recent;  // of a long branch: just before its last actions, and before its end
  std::vector<Mark> marks;
  std::vector<MomentPlace> moments;
  std::vector<StoryLine> story;
  std::size_t story_forgotten = 0;  // lines dropped from the start of the story
  std::vector<TracedMessage> messages;
  std::vector<DiskWork> disk_work;
  std::vector<VoteRejection> rejections;
  std::vector<LeaderChange> leaders;
  History history;
  ActionLog actions;
  std::shared_ptr<const std::vector<ActionMark>> action_marks;  // null if they are out of date
  std::uint64_t edition = 0;  // counts the changes of its scenario's texts
  bool deleted = false;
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
Branch past_of(const Branch& parent, const JournalItem& item, std::uint64_t moments_before,
               std::size_t most_messages);
// The branch without what the simulation has recorded.
Branch outline_of(const Branch& branch);
// Makes a branch from an outline. It is simulated as far as it shares a checkpoint with another branch of the tree.
Branch filled_in(Branch outline, const BranchTree& tree, std::size_t most_messages);
// Moves the branch to BranchTree::undone, unless that has all of it.
void set_aside(Branch branch, BranchTree& tree);
bool plays_the_same(const Branch& a, const Branch& b);
// The branch no longer shares its past with its parent.
void detach(BranchView& view);
// Its children pass to its parent.
void remove_branch(BranchTree& tree, BranchId branch);
// Returns the bytes of their messages.
std::size_t in_flight_of(const std::vector<Checkpoint>& checkpoints);

// Messages that were sent by then. They are shown as in flight if they ended later.
std::vector<TracedMessage> messages_until(const Branch& branch, std::uint64_t event, std::size_t limit,
                                          std::vector<TracedMessage> found = {});
// Returns the latest checkpoint before the branches part, or the start. REQUIRES: they play the same scenario.
Checkpoint common_past(const Branch& a, const Branch& b);

template <class T>
void forget_oldest(std::vector<T>& items, std::size_t most) {
  if (items.size() <= most) return;
  items.erase(items.begin(), items.begin() + static_cast<std::ptrdiff_t>(items.size() - most / 2));
}

// The newest items, at most `limit`, up to and including `event`. REQUIRES: `all` is sorted by event.
template <class T>
std::span<const T> newest_until(const std::vector<T>& all, std::uint64_t event, std::size_t limit) {
  const auto end = std::upper_bound(all.begin(), all.end(), event, [](std::uint64_t wanted, const T& item) {
    return wanted < item.event;
  });
  const auto past = static_cast<std::size_t>(end - all.begin());
  return std::span(all).first(past).last(std::min(limit, past));
}

}  // namespace raftarium::lab
