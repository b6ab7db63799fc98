#include "lab/timeline/timeline.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/writing_systems.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/branch.h"
#include "lab/timeline/compare.h"
#include "lab/timeline/decisions.h"
#include "lab/timeline/leader_changes.h"
#include "lab/timeline/run.h"

namespace raftarium::lab {

namespace {

constexpr std::size_t kMaxCheckpoints = 64;
// Steps between checkpoints. A revision is played in one go while the user waits, and may be replaced at once.
constexpr std::uint64_t kRevisionSpacing = 2048;
// Worlds share nearly all of their memory, except the messages in flight in each.
constexpr std::size_t kMaxBytesInFlight = 32U << 20U;
constexpr std::size_t kMaxStoryLines = 20'000;
constexpr std::size_t kMaxMarks = 20'000;
constexpr std::size_t kMaxMessages = 50'000;
constexpr std::size_t kMaxDiskWork = 50'000;
constexpr std::size_t kMaxLogChanges = 4'000;
constexpr std::uint64_t kDecisionSteps = 1'000;
constexpr sim::TimeUs kLongestSilence = 10'000'000;

}  // namespace

struct Timeline::Impl {
  Impl(std::shared_ptr<BranchTree> shared, BranchId at)
      : tree(std::move(shared)), branches(tree->branches), branch(at), run(*here().checkpoints.front()) {}

  Branch& here() { return branches[branch]; }
  const Branch& here() const { return branches[branch]; }

  const sim::World& world() const { return run.world(); }
  bool exists(BranchId id) const { return id < branches.size() && !branches[id].deleted; }

  // Takes one step along the branch: a command of its journal, or the world's next event.
  void advance_one() {
    Branch& b = here();
    if (world().steps() >= b.end_step) {
      if (b.edition != edition) catch_up();
      if (const JournalItem* item = run.due(b.journal)) b.actions.before(*item, world());
      prepare_history();
    }
    run.step(b.journal);
    ++steps_taken;
    note();
  }

  // Call this before a step that may be new on its branch.
  void prepare_history() {
    const std::pair position(branch, world().moments());
    if (std::exchange(written_to, position) != position) writer.begin(world());
  }

  // Another cursor has changed the scenario's texts, which this run still has.
  void catch_up() {
    const Position position{world().steps(), world().now_us()};
    edition = here().edition;
    seek_step(position);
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
  void replay(Branch outline) {
    Branch fresh = new_branch(outline.scenario);
    fresh.view = outline.view;
    fresh.fork = outline.fork;
    fresh.inherited = outline.inherited;
    fresh.journal = std::move(outline.journal);
    fresh.edition = edition = here().edition + 1;
    here() = std::move(fresh);
    forget_caches();
    seek_step({outline.end_step, outline.view.end_us});
    here().view.end_us = outline.view.end_us;
  }

  // Call this when a branch's past has changed.
  void forget_caches() {
    written_to.reset();
    folded = {};
    observed.reset();
    behind.reset();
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
      b.moments = run.moments().places();
      note_waits(run.story_before_moment());
      for (StoryLine& line : run.story()) b.story.push_back(std::move(line));
      for (Mark& mark : marks_of(world())) b.marks.push_back(std::move(mark));
      if (b.actions.note(world())) b.action_marks.reset();
      note_leader(world(), b.leaders);
      writer.note(world(), b.history);
      written_to = {branch, world().moments()};
      forget_oldest(b.history.log_changes, kMaxLogChanges);
      trace(world(), b.messages);
      trace_disks(world(), b.disk_work);
      trace_rejections(world(), b.rejections);
      const std::size_t told = b.story.size();
      forget_oldest(b.story, kMaxStoryLines);
      b.story_forgotten += told - b.story.size();
      forget_oldest(b.messages, kMaxMessages);
      forget_oldest(b.disk_work, kMaxDiskWork);
      forget_oldest(b.rejections, kMaxMarks);
      forget_oldest(b.marks, kMaxMarks);
    }
    note_waits(run.story_since_moment());
    if (world().steps() - b.checkpoints.back()->world().steps() >= b.spacing) {
      b.checkpoints.push_back(std::make_shared<const Run>(run));
      if (b.checkpoints.size() > kMaxCheckpoints) thin(b);
      while (b.checkpoints.size() > 2 && in_flight_of(b.checkpoints) > kMaxBytesInFlight) thin(b);
    }
  }

  // Records the waits that are new on this branch. They are recorded as they come due, because no event may follow.
  void note_waits(const std::vector<StoryLine>& waits) {
    std::vector<StoryLine>& story = here().story;
    for (const StoryLine& line : waits) {
      if (story.empty() || story.back().time_us < line.time_us) story.push_back(line);
    }
  }

  // Drops the waits that an action between two steps has overtaken.
  void forget_later_waits() {
    while (!here().story.empty() && here().story.back().time_us > world().now_us()) {
      here().story.pop_back();
      folded = {};
    }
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

  void arrive(sim::TimeUs time_us) {
    has_arrived = true;
    run.advance_to(time_us);
    note_waits(run.story_since_moment());
    Branch& b = here();
    if (world().steps() == b.end_step) b.view.end_us = std::max(b.view.end_us, world().now_us());
  }

  // The last checkpoint for which `before` holds, or else the start.
  template <class Before>
  const Run& checkpoint(const Before& before) const {
    const Branch& b = here();
    std::size_t at = b.checkpoints.size() - 1;
    while (at > 0 && !before(b.checkpoints[at]->world())) --at;
    return *b.checkpoints[at];
  }

  template <class Before>
  void load(const Before& before) {
    run = checkpoint(before);
    edition = here().edition;
  }

  void seek_step(Position position) {
    load([&](const sim::World& w) { return w.steps() <= position.step && w.now_us() <= position.time_us; });
    while (world().steps() < position.step) advance_one();
    run.advance_to(position.time_us);
  }

  void seek_event(std::uint64_t event) {
    has_arrived = false;
    if (event < world().moments() || event == 0) {
      load([&](const sim::World& w) { return w.moments() < event; });
    }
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
    run_until(time_us);
  }

  // The world has just executed `item` in the past of this branch, which starts a new branch.
  void fork(const JournalItem& item, std::uint64_t moments_before) {
    const Branch& parent = here();
    Branch child = past_of(parent, item, moments_before, kMaxMessages);
    child.view = {static_cast<BranchId>(branches.size()),
                  parent.view.id,
                  item.time_us,
                  moments_before,
                  item.time_us,
                  moments_before,
                  describe_last(run.world(), item.command)};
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

  // Creates a child of the current branch that begins with the action `first`. Gives up after `most_steps`.
  bool fork_again(const JournalItem& first, std::uint64_t most_steps) {
    load([&](const sim::World& w) { return w.steps() <= first.step && w.now_us() <= first.time_us; });
    for (; world().steps() < first.step && has_step_by(first.time_us); advance_one()) {
      if (most_steps-- == 0) return false;
    }
    fork(first, world().moments());
    return true;
  }

  std::shared_ptr<BranchTree> tree;
  std::vector<Branch>& branches;
  BranchId branch = 0;
  Run run;
  std::uint64_t edition = here().edition;  // of the scenario in `run`
  std::uint64_t steps_taken = 0;           // on any branch, also again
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
  // Where run_at() has stopped. In a long run, the next event is much nearer to it than to a checkpoint.
  std::optional<Run> behind;
  std::pair<BranchId, std::uint64_t> behind_on;  // the branch and its edition
};

Timeline::Timeline(Scenario scenario) : impl_(std::make_shared<Impl>(new_tree(std::move(scenario)), 0)) {}
Timeline::Timeline(const TimelineState& state) : Timeline(*state.tree->original) { revert(state); }
Timeline::Timeline(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}

Timeline Timeline::cursor(BranchId branch) const {
  return Timeline(std::make_shared<Impl>(impl_->tree, branch));
}

const Scenario& Timeline::scenario() const { return *impl_->here().scenario; }
const Scenario& Timeline::root_scenario() const { return *impl_->branches.front().scenario; }
const Scenario& Timeline::original() const { return *impl_->tree->original; }
bool Timeline::plays_original() const { return impl_->here().scenario == impl_->tree->original; }

std::shared_ptr<const std::vector<ActionMark>> Timeline::action_marks() const {
  Branch& b = impl_->here();
  if (!b.action_marks)
    b.action_marks = std::make_shared<const std::vector<ActionMark>>(
        b.actions.marks(*b.scenario, b.journal, b.messages));
  return b.action_marks;
}

Scenario Timeline::script() const {
  // The place of a recorded action is known only once it has been played.
  if (!journal().empty() && journal().back().step >= impl_->here().end_step) {
    const JournalItem& last = journal().back();
    Impl ahead(impl_->tree, branch());
    ahead.load([](const sim::World&) { return true; });
    while (ahead.world().steps() <= last.step && ahead.has_step_by(last.time_us)) ahead.advance_one();
  }
  Scenario out = scenario();
  out.recording.reset();
  out.actions.clear();
  for (const ActionMark& mark : *action_marks()) {
    out.actions.push_back(mark.action);
    out.duration_us = std::max(out.duration_us, mark.time_us.value_or(0));
  }
  out.duration_us = std::min(std::max(out.duration_us, now_us()), kMaxDurationUs);
  return out;
}

void Timeline::revise(Scenario scenario, const std::string& name, bool replace) {
  Impl& i = *impl_;
  const BranchId old = i.branch;
  const bool is_parent = std::any_of(i.branches.begin(), i.branches.end(),
                                     [&](const Branch& b) { return !b.deleted && b.view.parent == old; });
  replace = replace && i.here().view.revised && i.here().journal.empty() && !is_parent;
  i.begin_revision(std::move(scenario), replace ? i.here().view.parent : old);
  rename_branch(i.branch, name);
  if (replace) remove_branch(*i.tree, old);
}

void Timeline::rewrite(Scenario scenario) {
  Impl& i = *impl_;
  for (Branch& child : i.branches) {
    if (!child.deleted && child.view.id != 0 && child.view.parent == i.branch) detach(child.view);
  }
  Branch outline = new_branch(std::make_shared<const Scenario>(std::move(scenario)));
  const BranchView& old = i.here().view;
  outline.view = {.id = old.id, .parent = old.parent, .name = old.name, .revised = old.id != 0};
  i.replay(std::move(outline));
  i.here().spacing = kRevisionSpacing;
}

void Timeline::annotate(std::string title, std::string description, std::vector<NamedMoment> moments) {
  Impl& i = *impl_;
  const std::shared_ptr<const Scenario> old = i.here().scenario;
  auto changed = std::make_shared<Scenario>(*old);
  changed->title = std::move(title);
  changed->description = std::move(description);
  changed->moments = std::move(moments);
  for (const NamedMoment& moment : changed->moments) {
    if (!moment.when) changed->duration_us = std::max(changed->duration_us, moment.at_us);
  }
  const BranchId current = i.branch;
  const Position position{world().steps(), now_us()};
  for (i.branch = 0; i.branch < i.branches.size(); ++i.branch) {
    if (i.here().scenario != old) continue;
    Branch outline = outline_of(i.here());
    outline.scenario = changed;
    i.replay(std::move(outline));
  }
  i.branch = current;
  i.seek_step(position);
}

const sim::World& Timeline::world() const { return impl_->world(); }
sim::TimeUs Timeline::now_us() const { return impl_->world().now_us(); }
std::uint64_t Timeline::event_count() const { return impl_->world().moments(); }
std::uint64_t Timeline::digest() const { return impl_->world().digest(); }
bool Timeline::has_more_now() const { return impl_->run.has_due(now_us(), impl_->here().journal); }

Upcoming Timeline::next() const {
  return look_ahead(impl_->run, impl_->here().journal, now_us() + kLongestSilence);
}

std::span<const TimedDecision> Timeline::decisions() const {
  Impl& i = *impl_;
  const Branch& b = i.here();
  const std::uint64_t now = world().steps();
  const std::uint64_t first = now - std::min(now, kDecisionSteps);
  const auto steps = [&] { return i.observed->run.world().steps(); };
  if (!i.observed || i.observed->branch != i.branch || steps() > now || steps() < first) {
    const Run& start = i.checkpoint([&](const sim::World& w) { return w.steps() <= first; });
    i.observed.emplace(Impl::Observed{start, i.branch});
    i.observed->run.stop_telling();
    while (steps() < first) i.observed->run.step(b.journal);
  }
  Run& run = i.observed->run;
  DecisionLog& log = i.observed->log;
  while (steps() < now) log.observe_step(run, run.world(), [&] { run.step(b.journal); });
  if (!log.decisions.empty() && log.decisions.front().step + kDecisionSteps < first)
    std::erase_if(log.decisions, [&](const TimedDecision& old) { return old.step <= first; });
  return log.decisions;
}

Run Timeline::run_at(std::uint64_t event) const {
  Impl& i = *impl_;
  const Run& start = i.checkpoint([&](const sim::World& w) { return w.moments() < event; });
  const std::pair on(i.branch, i.here().edition);
  if (std::exchange(i.behind_on, on) != on || !i.behind || i.behind->world().moments() > event ||
      i.behind->world().steps() < start.world().steps())
    i.behind.emplace(start).stop_telling();
  Run& past = *i.behind;
  while (past.world().moments() < event) past.step(journal());
  return past;
}

bool Timeline::is_at_event() const {
  const std::vector<sim::Event>& events = world().events();
  return !events.empty() && events.back().time_us == now_us() && !impl_->has_arrived;
}

const Run& Timeline::run() const { return impl_->run; }
const Journal& Timeline::journal() const { return impl_->here().journal; }

void Timeline::step_event() { impl_->seek_event(impl_->world().moments() + 1); }
bool Timeline::run_until(sim::TimeUs time_us, std::uint64_t most_steps) {
  return time_us < now_us() || impl_->run_until(time_us, most_steps);
}
void Timeline::step_back() {
  const std::uint64_t now = impl_->world().moments();
  impl_->seek_event(now == 0 ? 0 : now - 1);
}
void Timeline::seek_event(std::uint64_t event) { impl_->seek_event(event); }
void Timeline::seek_time(sim::TimeUs time_us) { impl_->seek_time(time_us); }

bool Timeline::seek_place(sim::TimeUs time_us, std::optional<sim::Place> place, std::uint64_t most_steps) {
  Impl& i = *impl_;
  if (time_us < now_us() ||
      (time_us == now_us() && place && world().places().has_passed(time_us, *place))) {
    i.load([&](const sim::World& w) { return w.now_us() < time_us; });
    most_steps = raft::kNoLimit;
  }
  for (; i.has_step_by(place ? time_us - 1 : time_us); i.advance_one()) {
    if (most_steps-- == 0) return false;
  }
  i.arrive(time_us);
  while (place && i.run.is_before(*place, journal())) i.advance_one();
  return true;
}

base::Status Timeline::act(const sim::Command& command) {
  Impl& i = *impl_;
  const JournalItem item{i.world().steps(), i.world().now_us(), command};
  const std::uint64_t moments_before = i.world().moments();
  if (i.edition != i.here().edition) i.catch_up();
  ActionLog actions = i.here().actions.until(item.step);
  actions.before(item, world());
  i.prepare_history();
  if (auto status = i.run.act(command); !status) return status;
  const bool has_later_acts = !journal().empty() && journal().back().step >= item.step;  // of a recording
  if (item.step < i.here().end_step || has_later_acts) i.fork(item, moments_before);
  i.here().actions = std::move(actions);
  i.forget_later_waits();
  i.here().journal.push_back(item);
  i.note();
  return {};
}

void Timeline::seek_last_act() {
  const Journal& journal = impl_->here().journal;
  while (!journal.empty() && world().steps() <= journal.back().step) impl_->advance_one();
}

void Timeline::branch_off(const Journal& acts) {
  impl_->fork_again(acts.front(), raft::kNoLimit);
  // As if done by hand, because the numbers of actions refer to the scenario.
  for (const JournalItem& item : acts)
    impl_->here().journal.push_back({item.step, item.time_us, item.command});
}

TimelineState Timeline::state() const {
  auto tree = std::make_shared<BranchTree>();
  tree->original = impl_->tree->original;
  for (const Branch& b : impl_->branches) tree->branches.push_back(outline_of(b));
  return {std::move(tree), branch(), world().steps(), now_us()};
}

void Timeline::revert(const TimelineState& state) {
  Impl& i = *impl_;
  i.tree->original = state.tree->original;
  i.branches.resize(state.tree->branches.size());
  for (i.branch = 0; i.branch < i.branches.size(); ++i.branch) {
    const Branch& wanted = state.tree->branches[i.branch];
    if (wanted.deleted) {
      i.here() = wanted;
    } else if (plays_the_same(i.here(), wanted)) {
      const BranchView played = std::exchange(i.here().view, wanted.view);
      i.here().view.end_us = played.end_us;
      i.here().view.end_event = played.end_event;
      i.here().inherited = wanted.inherited;
    } else {
      i.replay(wanted);
    }
  }
  i.branch = state.branch;
  i.forget_caches();
  i.seek_step({state.step, state.time_us});
}

KeptBranches Timeline::kept() const {
  const Impl& i = *impl_;
  KeptBranches kept;
  std::vector<std::size_t> place(i.branches.size(), 0);
  for (const Branch& b : i.branches) {
    if (b.deleted) continue;
    KeptBranches::Branch one{b.view.id, place[b.view.parent], b.view.name,
                             {},        b.view.end_us,        b.view.end_event};
    for (std::size_t k = i.first_own(b); k < b.journal.size(); ++k) {
      if (b.journal[k].time_us <= kMaxDurationUs) one.acts.push_back(b.journal[k]);
    }
    if (b.view.revised) one.scenario = *b.scenario;
    place[b.view.id] = one.parent;
    if (b.view.id != 0 && !b.view.revised && one.acts.empty())
      continue;  // it begins after the last time that can be kept
    place[b.view.id] = kept.all.size();
    kept.all.push_back(std::move(one));
  }
  kept.at = place[i.branch];
  kept.time_us = now_us();
  kept.event = event_count();
  kept.digest = digest();
  return kept;
}

bool Timeline::restore(const KeptBranches& kept, std::uint64_t most_steps) {
  Impl& i = *impl_;
  const auto steps_left = [&] { return most_steps - std::min(most_steps, i.steps_taken); };
  for (std::size_t number = 0; number < kept.all.size(); ++number) {
    const KeptBranches::Branch& branch = kept.all[number];
    if (number > 0) {
      i.branch = static_cast<BranchId>(branch.parent);
      if (branch.scenario) {
        i.begin_revision(*branch.scenario, i.branch);
      } else if (!i.fork_again(branch.acts.front(), steps_left())) {
        return false;
      }
    }
    i.here().view.name = branch.name;
    Journal& journal = i.here().journal;
    journal.insert(journal.end(), branch.acts.begin(), branch.acts.end());
    i.load([](const sim::World&) { return true; });
    while (event_count() < branch.end_event && i.has_step_by(branch.end_us)) {
      if (steps_left() == 0) return false;
      i.advance_one();
    }
    if (now_us() < branch.end_us && !seek_place(branch.end_us, sim::Place{}, steps_left())) return false;
  }
  i.branch = static_cast<BranchId>(kept.at);
  const std::uint64_t event = std::min(kept.event, i.here().view.end_event);
  i.load([&](const sim::World& w) { return w.moments() < event; });
  i.seek_event(event);
  if (now_us() < kept.time_us && !seek_place(kept.time_us, sim::Place{}, steps_left())) return false;
  // Finish the instant, unless the position was before one of its events.
  Run rest = i.run;
  rest.run_until(now_us(), journal());
  if (rest.world().moments() == event_count()) i.run_until(now_us());
  return true;
}

void Timeline::rename_branch(BranchId branch, const std::string& name) {
  constexpr std::size_t kMaxLength = 100;
  if (impl_->exists(branch)) impl_->branches[branch].view.name = base::first_characters(name, kMaxLength);
}

base::Status Timeline::delete_branch(BranchId branch) {
  Impl& i = *impl_;
  if (!i.exists(branch)) return base::Error{"there is no branch " + std::to_string(branch)};
  if (branch == 0)
    return base::Error{"the first branch cannot be deleted, because the others fork from it"};
  if (branch == i.branch) return base::Error{"switch to another branch first: this one is being shown"};
  remove_branch(*i.tree, branch);
  return {};
}

BranchComparison Timeline::compare(BranchId a, BranchId b) const {
  if (!impl_->exists(a) || !impl_->exists(b)) return {};
  const Branch& in_a = impl_->branches[a];
  const Branch& in_b = impl_->branches[b];
  const bool is_same = in_a.scenario == in_b.scenario;
  const Checkpoint start_a = is_same ? common_past(in_a, in_b) : in_a.checkpoints.front();
  const Checkpoint start_b = is_same ? start_a : in_b.checkpoints.front();
  return compare_runs(*start_a, in_a.journal, in_a.view.end_us, *start_b, in_b.journal, in_b.view.end_us);
}

std::vector<CausalStep> Timeline::causes(std::size_t which) const {
  const auto& violations = impl_->world().violations();
  if (which >= violations.size()) return {};
  const Branch& here = impl_->here();
  return causes_of({violations[which]}, *here.checkpoints.front(), here.journal).front();
}

BranchId Timeline::branch() const { return impl_->branch; }

void Timeline::switch_branch(BranchId branch) {
  Impl& i = *impl_;
  if (!i.exists(branch) || branch == i.branch) return;
  const sim::TimeUs time_us = std::min(i.world().now_us(), i.branches[branch].view.end_us);
  i.branch = branch;
  i.load([](const sim::World&) { return false; });
  i.seek_time(time_us);
}

std::vector<BranchView> Timeline::branches() const {
  std::vector<BranchView> views;
  for (const Branch& b : impl_->branches) {
    if (!b.deleted) views.push_back(b.view);
  }
  return views;
}

std::size_t Timeline::bytes_in_flight() const {
  std::size_t bytes = 0;
  for (const Branch& b : impl_->branches) bytes += in_flight_of(b.checkpoints);
  return bytes;
}

std::vector<ActionOutcome> Timeline::undone() const {
  // Actions that did not take place while recording do not take place again.
  const bool is_over = !scenario().recording && now_us() >= scenario().end_us();
  return is_over ? impl_->run.undone() : std::vector<ActionOutcome>();
}

const std::vector<Mark>& Timeline::marks() const { return impl_->here().marks; }

const std::vector<LeaderChange>& Timeline::leader_changes() const { return impl_->here().leaders; }

const History& Timeline::history() const { return impl_->here().history; }

const std::vector<MomentPlace>& Timeline::moments() const { return impl_->here().moments; }
std::optional<sim::Place> Timeline::place() const { return run().place(journal()); }

Instant Timeline::instant() const {
  const auto is_ahead = [&](const sim::Place& place) { return run().is_before(place, journal()); };
  return {now_us(), event_count(), run().moments().ahead(now_us(), is_ahead)};
}

std::optional<MomentPlace> Timeline::moment_since(const Instant& before) const {
  for (const MomentPlace& moment : moments()) {
    if (!moment.has_come(before) && moment.has_come(instant())) return moment;
  }
  return std::nullopt;
}

void Timeline::seek_moment(const MomentPlace& moment) {
  if (moment.follows) return static_cast<void>(seek_place(moment.time_us, moment.follows));
  if (moment.event == 0) return seek_time(moment.time_us);
  // Seek from the event before, so that the time is exactly that of the moment.
  const std::uint64_t event = moment.event;
  seek_event(event - 1);
  seek_event(event);
}

std::span<const StoryLine> Timeline::story(std::size_t limit) const {
  const std::vector<StoryLine>& all = impl_->here().story;
  const auto end = std::partition_point(all.begin(), all.end(), [&](const StoryLine& line) {
    return line.event <= event_count() && line.time_us <= now_us();
  });
  const auto past = static_cast<std::size_t>(end - all.begin());
  return std::span(all).first(past).last(std::min(limit, past));
}

const std::vector<StoryLine>& Timeline::folded_story() const {
  Impl::Folded& folded = impl_->folded;
  const Branch& here = impl_->here();
  const std::span<const StoryLine> all = story(kMaxStoryLines);
  const std::size_t first = here.story_forgotten;
  const std::size_t last = first + all.size();
  if (folded.branch != here.view.id || folded.first != first || folded.last > last)
    folded = {StoryFold::live(), here.view.id, first, first};
  for (; folded.last < last; ++folded.last) folded.fold.add(all[folded.last - first]);
  return folded.fold.lines();
}

std::span<const DiskWork> Timeline::disk_work(std::size_t limit) const {
  return newest_until(impl_->here().disk_work, event_count(), limit);
}

std::span<const VoteRejection> Timeline::vote_rejections(std::size_t limit) const {
  return newest_until(impl_->here().rejections, event_count(), limit);
}

std::vector<TracedMessage> Timeline::messages(std::size_t limit, std::vector<TracedMessage> reuse) const {
  return messages_until(impl_->here(), event_count(), limit, std::move(reuse));
}

}  // namespace raftarium::lab
