#pragma once
// Timeline: a world with its past and its alternative futures. It is a tree of branches. Each has a journal of what was
// done when, and checkpoints to seek from. Acting in the past creates a new branch, so nothing is lost. So does a
// change of the scenario, such as another setting: that branch plays its own scenario from the beginning.
//
// The position is between two events: `event_count()` events of the current branch have happened.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "lab/telling/narration.h"
#include "lab/timeline/action_marks.h"
#include "lab/timeline/action_tracker.h"
#include "lab/timeline/causes.h"
#include "lab/timeline/history.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/leader_changes.h"
#include "lab/timeline/moments.h"
#include "lab/timeline/move_list.h"
#include "lab/timeline/position.h"
#include "lab/timeline/resumable.h"
#include "lab/timeline/trace.h"
#include "sim/command.h"
#include "sim/world.h"

namespace raftarium::lab {

class Run;
struct BranchOutline;  // branch.h
struct TimedDecision;  // decisions.h
struct LastStep;
class DecisionLog;

using BranchId = std::uint32_t;

// A branch, for display.
struct BranchView {
  BranchId id = 0;
  BranchId parent = 0;      // the root's parent is the root itself
  sim::TimeUs fork_us = 0;  // where it left its parent
  std::uint64_t fork_event = 0;
  sim::TimeUs end_us = 0;  // how far it has been simulated
  std::uint64_t end_event = 0;
  std::string name{};    // "main", or a description of its first action
  bool revised = false;  // it began with Timeline::revise(), so it shares nothing with its parent
  friend bool operator==(const BranchView&, const BranchView&) = default;
};

struct BranchComparison {
  bool diverge = false;
  std::uint64_t event = 0;  // the first event that differs
  sim::TimeUs time_us = 0;
  std::string in_a;  // what happens there, or empty
  std::string in_b;
  sim::TimeUs time_a_us = 0;  // when it happens in each branch, or 0
  sim::TimeUs time_b_us = 0;
  std::string told_a;  // the same as the story says it, or empty
  std::string told_b;
  sim::TimeUs compared_us = 0;  // when the logs were compared
  struct Entry {
    raft::NodeId node;
    raft::Index index;
    std::string in_a;  // "term 2: x=5", with "committed" if so; empty if there is no entry
    std::string in_b;
  };
  std::vector<Entry> entries;  // at most kMaxComparedEntries
};
inline constexpr std::size_t kMaxComparedEntries = 1000;

// The next event if there are no further commands.
struct Upcoming {
  sim::TimeUs time_us = 0;
  std::string told;  // as the story says it; empty if nothing happens for a long time
};

// A timeline as a value: what was done on each branch, and the position. It is small: it has nothing that can be
// simulated again.
struct TimelineState {
  std::shared_ptr<const Scenario> original;
  std::vector<std::shared_ptr<const BranchOutline>> branches;  // states share those that are equal
  BranchId branch = 0;
  std::uint64_t step = 0;
  sim::TimeUs time_us = 0;

  const Scenario& scenario() const;  // of the current branch
  // Ignores the positions, and how far the branches were simulated.
  bool has_same_branches(const TimelineState& other) const;
  sim::TimeUs simulated_us() const;  // in all branches, without what they share
  std::size_t actions() const;       // in all journals
};

class Timeline {
 public:
  // REQUIRES: parse_scenario() returned the scenario.
  explicit Timeline(Scenario scenario);
  Timeline(Timeline&&) noexcept = default;
  Timeline& operator=(Timeline&&) noexcept = default;

  // The same branches at the same position, but independent of these. It shares their records, so it is cheap.
  Timeline copy() const;
  // A new timeline with the current branch's scenario, which has been played up to some point before that time, and no
  // further. REQUIRES: nothing was done by hand.
  Timeline rewound(sim::TimeUs time_us) const;
  // A second position in the same branches, at the start of `branch`. Each sees the other's changes.
  // REQUIRES: the branch exists, and is not deleted while the cursor is on it.
  Timeline cursor(BranchId branch) const;

  // The scenario of the current branch, and that of the first one.
  const Scenario& scenario() const;
  const Scenario& root_scenario() const;
  // The scenario that the timeline was made with, and whether the current branch plays it unchanged.
  const Scenario& original() const;
  bool plays_original() const;
  // The whole current branch as a plain scenario, in which actions by hand have a time and a place instead of a
  // step. It plays the same events. An action on the leader of its moment names whoever leads then.
  Scenario script() const;
  // script() and root_scenario() for a file or a link. If the run was changed, the description and the outdated moments
  // begin with a warning, as they do in recording().
  Scenario script_to_save() const;
  Scenario root_to_save() const;
  // One for each action of script(), in its order. The list is shared until it changes.
  std::shared_ptr<const ActionMarks> action_marks() const;
  // The same in the order of play, with the notes. It too is shared until it changes.
  std::shared_ptr<const MoveList> moves() const;
  // Starts a new branch that plays `scenario`, and goes to its beginning. With `replace`, it takes the place of the
  // current branch if that is a revision on which nothing was done, as while a slider is dragged.
  void revise(Scenario scenario, const std::string& name, bool replace = false);
  // Makes the current branch play `scenario` instead of its own and its commands, and goes to its beginning. Branches
  // that forked from it stay as they are. REQUIRES: no other cursor is on it.
  void rewrite(Scenario scenario);
  // Removes the scenario's actions that are still to come, and all texts but earlier notes. The position stays. With
  // `on_new_branch` it does so like revise(), otherwise like rewrite(). Returns false if there is none to remove.
  bool cancel_script(bool on_new_branch);
  // Changes the texts of the scenario on all branches that play it. The position stays. Only a moment with a new
  // trigger makes it play them again.
  void annotate(std::string title, std::string description, std::vector<NamedMoment> moments);
  // The same for the notes and the start, which belong to the current branch. A new branch takes those before its fork.
  void set_notes(std::vector<NamedMoment> moments, std::optional<NamedMoment> start);

  // The world at the current position. Every call that changes the position changes it.
  const sim::World& world() const;
  sim::TimeUs now_us() const;
  std::uint64_t event_count() const;
  std::uint64_t digest() const;
  // Whether the next step takes place at the present time.
  bool has_more_now() const;
  // Whether the position was chosen by its event, as by a step or an action, and not by its time.
  bool is_at_event() const;
  Position position() const { return {now_us(), event_count(), is_at_event()}; }
  // See Run::place().
  std::optional<sim::Place> place() const;

  // From the scenario's end on, returns its actions that did not take place.
  std::vector<ActionOutcome> undone() const;

  // The positions of the scenario's named moments on the current branch, in order, as far as it has been simulated.
  // moments.h shows how a player stops at them.
  const std::vector<MomentPlace>& moments() const;
  Instant instant() const;
  // Returns the first moment since `before`, an earlier position on this branch.
  std::optional<MomentPlace> moment_since(const Instant& before) const;
  void seek_moment(const MomentPlace& moment);
  // Whether the moment's text may describe another run: it came with the original scenario, and since then the
  // scenario was edited, or something was done by hand before that moment.
  bool is_outdated(const MomentPlace& moment) const;

  // Takes one step of the run, even if that has no event. `log` gets its decisions.
  void step(DecisionLog* log = nullptr);
  // Takes one step forward, which repeats recorded events and then simulates new ones.
  void step_event();
  // Describes the next step without recording it.
  Upcoming next() const;
  // Gives up after `most_steps`. Returns whether it reached the time.
  bool run_until(sim::TimeUs time_us, std::uint64_t most_steps = raft::kNoLimit);
  // The same without a limit. It begins at the nearest checkpoint.
  Resumable<> run_until_in_parts(sim::TimeUs time_us);
  // Goes to the last checkpoint before that time, if it lies ahead.
  void skip_towards(sim::TimeUs time_us);
  // These go to any position. They never change a branch, but seeking past its end simulates further.
  void step_back();
  // Beyond the end, gives up if nothing happens for 10 s, and after an hour.
  void seek_event(std::uint64_t event);
  void seek_time(sim::TimeUs time_us);
  // A position of another branch leads to its event, but not beyond its time.
  void seek(const Position& position) { seek_in_parts(position).finish(); }
  Resumable<> seek_in_parts(Position position);
  // Goes to the end of the instant if `place` is nullopt or does not come. Going forward, gives up like run_until().
  bool seek_place(sim::TimeUs time_us, std::optional<sim::Place> place,
                  std::uint64_t most_steps = raft::kNoLimit);

  // Executes a command now. At the end of a branch, the command is added to it. In the past, it starts a new branch,
  // which becomes the current one. A command that makes no sense, such as one for an unknown member, is refused.
  base::Status act(const sim::Command& command, Press press = Press::Own);
  // Goes to just after the branch's last command, if that is still to come.
  void seek_last_act();
  // Starts a new branch with these commands, and goes to just before the first one. REQUIRES: there is at least one,
  // and they were recorded on this branch, after its own.
  void branch_off(const Journal& acts);

  TimelineState state() const;
  // Returns to a state of any timeline. Only the branches that differ are played again. Other cursors become invalid.
  // The timeline is of no use if this is left unfinished. The same holds for restore().
  Resumable<> revert(TimelineState state);

  // The current branch up to the position, as a scenario that repeats it. It contains the digest of what happened and,
  // if `trail`, every event in words.
  Scenario recording(bool trail) const;

  // kept() returns all branches to be stored. restore() plays them again on an unused timeline of the same scenario.
  // digest() tells whether the result is the same.
  KeptBranches kept() const;
  Resumable<> restore(KeptBranches kept);
  // About how many events restore() would count (event_counter.h).
  std::uint64_t events_to_restore() const;

  // Names are for people and have no other effect. Unknown branches are ignored.
  void rename_branch(BranchId branch, const std::string& name);
  // Deletes a branch. Its children become those of its parent. The root and the current branch cannot be deleted.
  base::Status delete_branch(BranchId branch);
  // Tells where two branches part, and how their logs differ at the earlier of their ends.
  BranchComparison compare(BranchId a, BranchId b) const;
  // Explains world().violations()[which] at the current position.
  std::vector<CausalStep> causes(std::size_t which) const;

  BranchId branch() const;
  void switch_branch(BranchId branch);  // keeps the time, or goes to the branch's end if that is earlier
  std::vector<BranchView> branches() const;
  // The size of messages in flight in all checkpoints. Each branch has a limit.
  std::size_t bytes_in_flight() const;
  // The marks of the current branch up to its end, in order of time.
  const Records<Mark>& marks() const;
  // The same for its leaders.
  const std::vector<LeaderChange>& leader_changes() const;
  // The same for all leaders, including those of old terms, and for entries that left a log.
  const History& history() const;
  // The newest lines, at most `limit`, of the current branch's story up to the position.
  Records<StoryLine> story(std::size_t limit) const;
  Records<StoryLine> whole_story() const;  // also after the position
  // The same for all stored lines, with repeated ones folded (narration_fold.h). Between calls, the newest
  // StoryFold::kReach lines may change.
  const std::vector<StoryLine>& folded_story() const;
  // The messages sent on the current branch up to the position, at most the newest `limit`. A message that ended later
  // counts as still in flight. The memory of `reuse` is used again.
  std::vector<TracedMessage> messages(std::size_t limit, std::vector<TracedMessage> reuse = {}) const;
  // The newest changes of the disks, at most `limit`, on the current branch up to the position.
  Records<DiskWork> disk_work(std::size_t limit) const;
  // The same for rejected votes.
  Records<VoteRejection> vote_rejections(std::size_t limit) const;
  // The decisions of at least the last 1,000 steps up to the position, oldest first. They are valid until the timeline
  // changes. Cheap while playing forward.
  std::span<const TimedDecision> decisions() const;
  // Plays the step before the position again. The worlds are valid until the next call. REQUIRES: is_at_event().
  LastStep last_step() const;
  // The run at the position and the commands of its branch, for searches that play a copy.
  const Run& run() const;
  const Journal& journal() const;
  // A copy just after an earlier event, which tells no story. REQUIRES: event <= event_count().
  Run run_at(std::uint64_t event) const;

 private:
  struct Impl;
  explicit Timeline(std::shared_ptr<Impl> impl);
  // Returns whether there were any. The start counts as one. REQUIRES: `texts` has the moments of scenario().
  bool drop_later_notes(Scenario& texts) const;
  // `texts`: a copy of scenario() with other texts, for the current branch or for all that play that.
  void replace_texts(Scenario texts, bool is_for_all);
  // `saved`: a copy of scenario(), to be played with `acts`.
  void warn_of_changes(Scenario& saved, const Journal& acts) const;

  std::shared_ptr<Impl> impl_;
};

}  // namespace raftarium::lab
