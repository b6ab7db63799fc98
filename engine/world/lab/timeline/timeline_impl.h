#pragma once
// Timeline::Impl: a position in the branches, and the steps that move it and record what is new. Only the sources of
// Timeline include this.

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/encoding.h"
#include "base/writing_systems.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/branch.h"
#include "lab/timeline/decisions.h"
#include "lab/timeline/event_counter.h"
#include "lab/timeline/leader_changes.h"
#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

struct Timeline::Impl {
  static constexpr std::size_t kMaxCheckpoints = 64;
  // Steps between checkpoints. A revision is played in one go while the user waits, and may be replaced at once.
  static constexpr std::uint64_t kRevisionSpacing = 2048;
  static constexpr std::size_t kMaxRecent = 12;
  static constexpr std::uint64_t kRecentSpacing = 2048;
  // Worlds share nearly all of their memory, except the messages in flight in each.
  static constexpr std::size_t kMaxBytesInFlight = 28U << 20U;
  static constexpr std::size_t kMaxRecentBytesInFlight = 4U << 20U;
  static constexpr std::size_t kMaxNameLength = 100;
  static constexpr std::size_t kMaxStoryLines = 20'000;
  static constexpr std::size_t kMaxMarks = 20'000;
  static constexpr std::size_t kMaxDiskWork = 50'000;
  static constexpr std::size_t kMaxLogChanges = 4'000;
  static constexpr sim::TimeUs kLongestSilence = 10'000'000;

  Impl(std::shared_ptr<BranchTree> shared, BranchId at)
      : tree(std::move(shared)), branches(tree->branches), branch(at), run(*here().checkpoints.front()) {}

  Branch& here() { return branches[branch]; }
  const Branch& here() const { return branches[branch]; }

  const sim::World& world() const { return run.world(); }
  bool exists(BranchId id) const { return id < branches.size() && !branches[id].deleted; }

  // Takes one step along the branch: a command of its journal, or the world's next event.
  void advance_one(DecisionLog* log = nullptr) {
    Branch& b = here();
    if (world().steps() >= b.end_step) {
      if (b.edition != edition) catch_up();
      if (const JournalItem* item = run.due(b.journal)) b.actions.before(*item, world());
      prepare_history();
    }
    if (log != nullptr) {
      log->observe_step(run, world(), [&] { run.step(b.journal); });
    } else {
      run.step(b.journal);
    }
    note();
  }

  template <class HasMore>
  Resumable<> advance_while(HasMore has_more) {
    for (EventCounter events(world()); has_more();) {
      advance_one();
      co_yield events.count(world());
    }
  }

  // Call this before a step that may be new on its branch.
  void prepare_history() {
    const std::pair position(branch, world().moments());
    if (std::exchange(written_to, position) != position) writer.begin(world());
  }

  // Another cursor has changed the scenario's texts, which this run still has.
  void catch_up() {
    const StepCount position{world().steps(), world().now_us()};
    edition = here().edition;
    seek_step(position).finish();
  }

  // Adds a branch that plays `scenario` from the beginning, and goes there.
  void begin_revision(Scenario scenario, BranchId parent) {
    Branch revision = new_branch(std::make_shared<const Scenario>(std::move(scenario)));
    branch = static_cast<BranchId>(branches.size());
    revision.view = {.id = branch, .parent = parent, .revised = true};
    revision.spacing = kRevisionSpacing;
    branches.push_back(std::move(revision));
    run = *here().checkpoints.front();
  }

  // Makes `outline` the current branch, and plays it as far as it was simulated.
  Resumable<> replay(const BranchOutline& outline) {
    const StepCount end{outline.end_step, outline.view.end_us};
    Branch fresh = filled_in(outline, *tree);
    fresh.edition = edition = here().edition + 1;
    set_aside(std::exchange(here(), std::move(fresh)), *tree);
    forget_caches();
    co_await seek_step(end);
    here().view.end_us = end.time_us;
  }

  // Call this when a branch's past has changed.
  void forget_caches() {
    written_to.reset();
    folded = {};
    observed.reset();
    behind = before_last = in_last = ahead = {};
  }

  // Records the last step if it is new on this branch.
  void note() {
    has_arrived = false;
    Branch& b = here();
    if (world().steps() <= b.end_step) return;
    b.end_step = world().steps();
    b.view.end_event = world().moments();
    b.view.end_us = world().now_us();
    if (!world().events().empty()) {
      b.moments = run.moments();
      note_waits(run.story_before_moment());
      std::vector<StoryLine> lines = run.story();
      b.messages.note(world());
      if (b.actions.note(world(), lines, b.messages)) b.action_marks.reset();
      for (StoryLine& line : lines) b.story.push_back(std::move(line));
      for (Mark& mark : marks_of(world())) b.marks.push_back(std::move(mark));
      note_leader(world(), b.leaders);
      writer.note(world(), b.history);
      written_to = {branch, world().moments()};
      trace_disks(world(), b.disk_work);
      trace_rejections(world(), b.rejections);
      b.story_forgotten += b.story.forget_oldest(kMaxStoryLines);
      b.history.log_changes.forget_oldest(kMaxLogChanges);
      b.disk_work.forget_oldest(kMaxDiskWork);
      b.rejections.forget_oldest(kMaxMarks);
      b.marks.forget_oldest(kMaxMarks);
    }
    note_waits(run.story_since_moment());
    if (world().steps() - b.checkpoints.back()->world().steps() >= b.spacing) {
      b.checkpoints.push_back(std::make_shared<const Run>(run));
      if (b.checkpoints.size() > kMaxCheckpoints) thin(b);
      while (b.checkpoints.size() > 2 && in_flight_of(b.checkpoints) > kMaxBytesInFlight) thin(b);
    }
    if (b.spacing > kRecentSpacing && world().steps() % kRecentSpacing == 0) note_recent(b);
  }

  // Undo, a step back and a new branch mostly begin near the end or near an action, however far apart the regular
  // checkpoints are.
  void note_recent(Branch& b) const {
    if (b.recent.size() >= 2) {
      const auto older = b.recent.end() - 2;
      const auto next_action = std::ranges::partition_point(

          b.journal, [&](const JournalItem& item) { return item.step < (*older)->world().steps(); });
      if (next_action == b.journal.end() || next_action->step >= b.recent.back()->world().steps())
        b.recent.erase(older);
    }
    b.recent.push_back(std::make_shared<const Run>(run));
    while (b.recent.size() > kMaxRecent || in_flight_of(b.recent) > kMaxRecentBytesInFlight)
      b.recent.erase(b.recent.begin());
  }

  // Records the waits that are new on this branch. They are recorded as they come due, because no event may follow.
  void note_waits(const std::vector<StoryLine>& waits) {
    Records<StoryLine>& story = here().story;
    for (const StoryLine& line : waits) {
      if (story.empty() || story.back().time_us < line.time_us) story.push_back(line);
    }
  }

  // Drops the waits that an action between two steps has overtaken.
  void forget_later_waits() {
    Records<StoryLine>& story = here().story;
    if (story.empty() || story.back().time_us <= world().now_us()) return;
    story = records_until(story, world().moments(), world().now_us());
    folded = {};
  }

  // Limits memory: removes every other checkpoint and doubles the distance between new ones.
  static void thin(Branch& b) {
    std::vector<Checkpoint> kept;
    for (std::size_t i = 0; i < b.checkpoints.size(); i += 2) kept.push_back(b.checkpoints[i]);
    b.checkpoints = std::move(kept);
    b.spacing *= 2;
  }

  bool run_until(sim::TimeUs time_us, std::uint64_t most_steps = raft::kNoLimit) {
    for (; run.has_due(time_us, here().journal); advance_one()) {
      if (most_steps-- == 0) return false;
    }
    arrive(time_us);
    return true;
  }

  // Unlike Run::has_due(), this goes beyond the end of a recording.
  bool has_step_by(sim::TimeUs time_us) const { return run.next_due_us(here().journal) <= time_us; }

  // Goes forward to before the first step of that time. Stays if the clock is there already.
  Resumable<> begin_instant(sim::TimeUs time_us) {
    if (time_us <= world().now_us()) co_return;
    skip_ahead([&](const sim::World& w) { return w.now_us() < time_us; });
    co_await advance_while([this, time_us] { return has_step_by(time_us - 1); });
    arrive(time_us);
    while (run.is_before(sim::Place{}, here().journal)) advance_one();
  }

  void arrive(sim::TimeUs time_us) {
    has_arrived = true;
    run.advance_to(time_us);
    note_waits(run.story_since_moment());
    Branch& b = here();
    if (world().steps() == b.end_step) b.view.end_us = std::max(b.view.end_us, world().now_us());
  }

  template <class Before>
  void load(const Before& before) {
    run = *last_checkpoint(here(), before);
    edition = here().edition;
  }

  // The same, but only if that saves steps on the way forward.
  template <class Before>
  void skip_ahead(const Before& before) {
    if (last_checkpoint(here(), before)->world().steps() > world().steps()) load(before);
  }

  Resumable<> seek_step(StepCount position) {
    load([&](const sim::World& w) { return w.steps() <= position.step && w.now_us() <= position.time_us; });
    co_await advance_while([this, step = position.step] { return world().steps() < step; });
    run.advance_to(position.time_us);
  }

  void seek_event(std::uint64_t event) {
    has_arrived = false;
    const auto is_earlier = [&](const sim::World& w) { return w.moments() < event; };
    if (event < world().moments() || event == 0) load(is_earlier);
    skip_ahead(is_earlier);
    sim::TimeUs heard_us = world().now_us();
    while (world().moments() < event && (world().steps() < here().end_step || may_come(heard_us))) {
      const std::uint64_t before = world().moments();
      advance_one();
      if (world().moments() > before) heard_us = world().now_us();
    }
  }

  // Whether to wait for another event after the last one at `heard_us`, because a cluster may be silent for ever.
  bool may_come(sim::TimeUs heard_us) const {
    return world().now_us() < std::min(heard_us + kLongestSilence, kMaxDurationUs);
  }

  void seek_time(sim::TimeUs time_us) {
    time_us = std::max<sim::TimeUs>(time_us, 0);
    if (time_us < world().now_us()) load([&](const sim::World& w) { return w.now_us() <= time_us; });
    skip_ahead([&](const sim::World& w) { return w.now_us() < time_us; });
    run_until(time_us);
  }

  // The world has just executed `item` in the past of this branch, which starts a new branch.
  void fork(const JournalItem& item, std::uint64_t moments_before) {
    const Branch& parent = here();
    Branch child = past_of(parent, item, moments_before);
    child.view = {
        static_cast<BranchId>(branches.size()),
        parent.view.id,
        item.time_us,
        moments_before,
        item.time_us,
        moments_before,
        std::string(base::first_characters(describe_last(world(), item.command), kMaxNameLength))};
    branch = child.view.id;
    branches.push_back(std::move(child));
  }

  // Returns the first action that the branch does not share with its parent. The parent may have changed, if the
  // original one was deleted.
  std::size_t first_own(const Branch& b) const {
    if (b.view.id == b.view.parent || b.view.revised) return journal_of(*b.scenario).size();
    const std::vector<JournalItem>& parent = branches[b.view.parent].journal;
    std::size_t shared = 0;
    while (shared < b.inherited && shared < parent.size() && b.journal[shared] == parent[shared]) ++shared;
    return shared;
  }

  // Plays up to the action `first`, and creates a child of the current branch that begins with it.
  Resumable<> fork_again(const JournalItem& first) {
    load([&](const sim::World& w) { return w.steps() <= first.step && w.now_us() <= first.time_us; });
    co_await advance_while(
        [this, &first] { return world().steps() < first.step && has_step_by(first.time_us); });
    fork(first, world().moments());
  }

  std::shared_ptr<BranchTree> tree;
  std::vector<Branch>& branches;
  BranchId branch = 0;
  Run run;
  std::uint64_t edition = here().edition;  // of the scenario in `run`
  bool has_arrived = false;                // at a time, since the last step
  HistoryWriter writer;
  std::optional<std::pair<BranchId, std::uint64_t>> written_to;  // branch and event that `writer` saw last
  // The lines from `first` to `last` of that branch, folded for folded_story().
  struct Folded {
    StoryFold fold = StoryFold::live();
    BranchId branch = 0;
    std::size_t first = 0;
    std::size_t last = 0;
  };
  Folded folded;
  // A second run that follows the position while decisions() is called.
  struct Observed {
    Run run;
    BranchId branch = 0;
    DecisionLog log{};
  };
  std::optional<Observed> observed;
  // A run near the position. Under load, some steps cost much less than a copy, let alone a start at a checkpoint.
  struct Follower {
    std::optional<Run> run;
    std::tuple<BranchId, std::uint64_t, std::size_t>
        on;  // the branch, its edition, and the actions that matter
  };
  Follower behind;       // for run_at()
  Follower before_last;  // these two for last_step()
  Follower in_last;
  Follower ahead;  // for next()

  // Returns the follower's run, after a new start at `start` if it is of another branch or `is_near` denies it.
  template <class IsNear>
  Run& resume(Follower& follower, const Run& start, const IsNear& is_near) {
    const std::tuple on(branch, here().edition, &follower == &ahead ? here().journal.size() : 0);
    if (std::exchange(follower.on, on) != on || !follower.run || !is_near(follower.run->world()))
      follower.run.emplace(start).stop_telling();
    return *follower.run;
  }
};

}  // namespace raftarium::lab
