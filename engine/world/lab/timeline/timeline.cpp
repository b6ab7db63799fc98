#include "lab/timeline/timeline.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/check.h"
#include "base/encoding.h"
#include "base/writing_systems.h"
#include "lab/timeline/compare.h"
#include "lab/timeline/timeline_impl.h"

namespace raftarium::lab {

namespace {

constexpr std::uint64_t kDecisionSteps = 1'000;
constexpr std::uint64_t kStepsPerCopy = 64;  // these take about as long as a copy of a run

}  // namespace

Timeline::Timeline(Scenario scenario) : impl_(std::make_shared<Impl>(new_tree(std::move(scenario)), 0)) {}
Timeline::Timeline(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}

Timeline Timeline::copy() const {
  auto copied = std::make_shared<Impl>(std::make_shared<BranchTree>(*impl_->tree), branch());
  copied->run = impl_->run;
  copied->edition = impl_->edition;
  copied->has_arrived = impl_->has_arrived;
  return Timeline(std::move(copied));
}

Timeline Timeline::rewound(sim::TimeUs time_us) const {
  auto past = std::make_shared<Impl>(tree_before(impl_->here(), time_us), 0);
  past->load([](const sim::World&) { return true; });
  return Timeline(std::move(past));
}

Timeline Timeline::cursor(BranchId branch) const {
  return Timeline(std::make_shared<Impl>(impl_->tree, branch));
}

const Scenario& Timeline::scenario() const { return *impl_->here().scenario; }
const Scenario& Timeline::root_scenario() const { return *impl_->branches.front().scenario; }
const Scenario& Timeline::original() const { return *impl_->tree->original; }
bool Timeline::plays_original() const { return impl_->here().scenario == impl_->tree->original; }

std::shared_ptr<const ActionMarks> Timeline::action_marks() const {
  Branch& b = impl_->here();
  if (!b.action_marks)
    b.action_marks =
        std::make_shared<const ActionMarks>(b.actions.marks(*b.scenario, b.journal, b.messages.sent()));
  return b.action_marks;
}

std::shared_ptr<const MoveList> Timeline::moves() const {
  Branch& b = impl_->here();
  if (!b.moves || b.moves->marks != action_marks() || b.moves->scenario != b.scenario ||
      b.moves->placed_moments != moments().size())
    b.moves = std::make_shared<const MoveList>(b.scenario, action_marks(), moments());
  return b.moves;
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
  BranchOutline outline = *outline_of(new_branch(std::make_shared<const Scenario>(std::move(scenario))));
  const BranchView& old = i.here().view;
  outline.view = {.id = old.id, .parent = old.parent, .name = old.name, .revised = old.id != 0};
  i.replay(outline).finish();
  i.here().spacing = Impl::kRevisionSpacing;
}

bool Timeline::cancel_script(bool on_new_branch) {
  Scenario past = script();
  const std::size_t scripted = std::exchange(past.actions, {}).size();
  for (const ActionMark& mark : *action_marks()) {
    if (mark.event != 0 && mark.event <= event_count()) past.actions.push_back(mark.action);
  }
  if (past.actions.size() == scripted) return false;
  past.description.clear();
  past.expectations.clear();
  drop_later_notes(past);
  std::erase_if(past.moments, [](const NamedMoment& moment) { return !moment.is_note(); });
  const Position here = position();
  on_new_branch ? revise(std::move(past), "your actions") : rewrite(std::move(past));
  seek(here);
  return true;
}

void Timeline::annotate(std::string title, std::string description, std::vector<NamedMoment> moments) {
  Scenario texts = scenario();
  texts.title = std::move(title);
  texts.description = std::move(description);
  texts.moments = std::move(moments);
  replace_texts(std::move(texts), true);
}

void Timeline::set_notes(std::vector<NamedMoment> moments, std::optional<NamedMoment> start) {
  Scenario texts = scenario();
  texts.moments = std::move(moments);
  texts.start = std::move(start);
  replace_texts(std::move(texts), false);
}

bool Timeline::drop_later_notes(Scenario& texts) const {
  if (!texts.start && texts.moments.empty()) return false;
  const MoveList& list = *moves();
  const Position here = position();
  const auto is_later = [&](const MoveList::Note& note) {
    return !note.position || note.position->time_us > here.time_us || note.after > list.made_by(here.event);
  };
  std::vector<std::size_t> later;
  for (const MoveList::Note& note : list.notes) {
    if (texts.moments[note.moment].is_note() && is_later(note)) later.push_back(note.moment);
  }
  std::ranges::sort(later, std::greater());
  for (const std::size_t moment : later)
    texts.moments.erase(texts.moments.begin() + static_cast<std::ptrdiff_t>(moment));
  const bool starts_later = list.start && is_later(*list.start);
  if (starts_later) texts.start.reset();
  return starts_later || !later.empty();
}

void Timeline::replace_texts(Scenario texts, bool is_for_all) {
  Impl& i = *impl_;
  for (const NamedMoment& moment : texts.moments) {
    if (!moment.when) texts.duration_us = std::max(texts.duration_us, moment.at_us);
  }
  if (texts.start) texts.duration_us = std::max(texts.duration_us, texts.start->at_us);
  const auto changed = std::make_shared<const Scenario>(std::move(texts));
  const BranchId current = i.branch;
  std::vector<BranchId> branches;
  for (BranchId id = 0; id < i.branches.size(); ++id) {
    if (id == current || (is_for_all && i.branches[id].scenario == i.here().scenario))
      branches.push_back(id);
  }
  if (i.edition != i.here().edition) i.catch_up();
  if (auto edited = i.run.moments().edited(changed)) {
    lab::replace_texts(*i.tree, branches, changed);
    i.run.set_moments(std::move(*edited));
    i.edition = i.here().edition;
    return;
  }
  const StepCount position{world().steps(), now_us()};
  for (const BranchId id : branches) {
    i.branch = id;
    BranchOutline outline = *outline_of(i.here());
    outline.scenario = changed;
    i.replay(outline).finish();
  }
  i.branch = current;
  i.seek_step(position).finish();
}

const sim::World& Timeline::world() const { return impl_->world(); }
sim::TimeUs Timeline::now_us() const { return impl_->world().now_us(); }
std::uint64_t Timeline::event_count() const { return impl_->world().moments(); }
std::uint64_t Timeline::digest() const { return impl_->world().digest(); }
bool Timeline::has_more_now() const { return impl_->run.has_due(now_us(), impl_->here().journal); }

Upcoming Timeline::next() const {
  Run& run = impl_->resume(impl_->ahead, impl_->run, [&](const sim::World& w) {
    return w.steps() <= world().steps() && w.steps() + kStepsPerCopy >= world().steps();
  });
  while (run.world().steps() < world().steps()) run.step(journal());
  return look_ahead(run, journal(), now_us() + Impl::kLongestSilence);
}

std::span<const TimedDecision> Timeline::decisions() const {
  Impl& i = *impl_;
  const Branch& b = i.here();
  const std::uint64_t now = world().steps();
  const std::uint64_t first = now - std::min(now, kDecisionSteps);
  const auto steps = [&] { return i.observed->run.world().steps(); };
  if (!i.observed || i.observed->branch != i.branch || steps() > now || steps() < first) {
    const Run& start = *last_checkpoint(b, [&](const sim::World& w) { return w.steps() <= first; });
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
  const Run& start = *last_checkpoint(i.here(), [&](const sim::World& w) { return w.moments() < event; });
  Run& past = i.resume(i.behind, start, [&](const sim::World& w) {
    return w.moments() <= event && w.steps() >= start.world().steps();
  });
  while (past.world().moments() < event) past.step(journal());
  return past;
}

LastStep Timeline::last_step() const {
  Impl& i = *impl_;
  const std::uint64_t step = world().steps() - 1;
  const auto follow = [&](Impl::Follower& follower, const Run& start, std::uint64_t from) -> Run& {
    Run& run = i.resume(follower, start,
                        [&](const sim::World& w) { return w.steps() <= step && w.steps() >= from; });
    while (run.world().steps() < step) run.step(journal());
    return run;
  };
  const Run& start = *last_checkpoint(i.here(), [&](const sim::World& w) { return w.steps() <= step; });
  const Run& before = follow(i.before_last, start, start.world().steps());
  Run& again = follow(i.in_last, before, step - std::min(step, kStepsPerCopy));
  DecisionLog log;
  log.observe_step(again, again.world(), [&] { again.step(journal()); });
  return {before.world(), again.world(), std::move(log.decisions)};
}

bool Timeline::is_at_event() const {
  const std::vector<sim::Event>& events = world().events();
  if (events.empty() || events.back().time_us != now_us()) return false;
  const std::optional<Recording>& recording = scenario().recording;
  return !impl_->has_arrived || run().is_by_hand() ||
         (events.front().command && sim::is_move(*events.front().command)) ||
         (recording && recording->is_at_event && recording->events == event_count());
}

const Run& Timeline::run() const { return impl_->run; }
const Journal& Timeline::journal() const { return impl_->here().journal; }

void Timeline::step(DecisionLog* log) { impl_->advance_one(log); }
void Timeline::step_event() { impl_->seek_event(impl_->world().moments() + 1); }
bool Timeline::run_until(sim::TimeUs time_us, std::uint64_t most_steps) {
  return time_us < now_us() || impl_->run_until(time_us, most_steps);
}
Resumable<> Timeline::run_until_in_parts(sim::TimeUs time_us) {
  Impl& i = *impl_;
  if (time_us < now_us()) co_return;
  skip_towards(time_us);
  co_await i.advance_while([&i, time_us] { return i.run.has_due(time_us, i.here().journal); });
  i.arrive(time_us);
}
void Timeline::skip_towards(sim::TimeUs time_us) {
  impl_->skip_ahead([&](const sim::World& w) { return w.now_us() < time_us; });
}
void Timeline::step_back() {
  const std::uint64_t now = impl_->world().moments();
  impl_->seek_event(now == 0 ? 0 : now - 1);
}
void Timeline::seek_event(std::uint64_t event) { impl_->seek_event(event); }
void Timeline::seek_time(sim::TimeUs time_us) { impl_->seek_time(time_us); }

Resumable<> Timeline::seek_in_parts(Position position) {
  Impl& i = *impl_;
  const auto is_earlier = [position](const sim::World& w) {
    return w.moments() < position.event && w.now_us() <= position.time_us;
  };
  if (!is_earlier(world())) i.load(is_earlier);
  i.skip_ahead(is_earlier);
  co_await i.advance_while(
      [&i, position] { return i.world().moments() < position.event && i.has_step_by(position.time_us); });
  co_await i.begin_instant(position.time_us);
  i.has_arrived = !position.is_at_event;
  if (is_at_event()) co_return;
  // Finish the instant, unless the position is before one of its events.
  Run rest = i.run;
  rest.run_until(now_us(), journal());
  if (rest.world().moments() == event_count()) i.run_until(now_us());
}

bool Timeline::seek_place(sim::TimeUs time_us, std::optional<sim::Place> place, std::uint64_t most_steps) {
  Impl& i = *impl_;
  if (time_us < now_us() ||
      (time_us == now_us() && place && world().places().has_passed(time_us, *place))) {
    i.load([&](const sim::World& w) { return w.now_us() < time_us; });
    most_steps = raft::kNoLimit;
  }
  if (most_steps == raft::kNoLimit) skip_towards(time_us);
  for (; i.has_step_by(place ? time_us - 1 : time_us); i.advance_one()) {
    if (most_steps-- == 0) return false;
  }
  i.arrive(time_us);
  while (place && i.run.is_before(*place, journal())) i.advance_one();
  return true;
}

base::Status Timeline::act(const sim::Command& command, Press press) {
  Impl& i = *impl_;
  if (now_us() > kMaxDurationUs)
    return base::Error{"A run can be saved only up to one hour. Go back to act, or start a new run."};
  if (auto status = world().check(command); !status) return status;
  const JournalItem item{i.world().steps(), i.world().now_us(), command, 0, press};
  if (i.edition != i.here().edition) i.catch_up();
  const bool has_later_acts = !journal().empty() && journal().back().step >= item.step;  // of a recording
  const bool forks = item.step < i.here().end_step || has_later_acts;
  std::optional<Scenario> texts;
  if (forks && (scenario().start || !scenario().moments.empty()) &&
      !drop_later_notes(texts.emplace(scenario())))
    texts.reset();
  ActionLog actions = forks ? i.here().actions.until(item.step) : std::move(i.here().actions);
  actions.before(item, world());
  i.prepare_history();
  const std::uint64_t moments_before = i.world().moments();
  const base::Status done = i.run.act(command);
  CHECK(done.ok(), done.error().message);
  if (forks) i.fork(item, moments_before);
  i.here().actions = std::move(actions);
  i.forget_later_waits();
  i.here().journal.push_back(item);
  i.note();
  if (texts) replace_texts(std::move(*texts), false);
  return {};
}

void Timeline::seek_last_act() {
  const Journal& journal = impl_->here().journal;
  while (!journal.empty() && world().steps() <= journal.back().step) impl_->advance_one();
}

void Timeline::branch_off(const Journal& acts) {
  impl_->fork_again(acts.front()).finish();
  // As if done by hand, because the numbers of actions refer to the scenario.
  for (const JournalItem& item : acts)
    impl_->here().journal.push_back({item.step, item.time_us, item.command, 0, item.press});
}

TimelineState Timeline::state() const {
  TimelineState state{impl_->tree->original, {}, branch(), world().steps(), now_us()};
  for (const Branch& b : impl_->branches) state.branches.push_back(outline_of(b));
  return state;
}

Resumable<> Timeline::revert(TimelineState state) {
  Impl& i = *impl_;
  i.tree->original = state.original;
  for (std::size_t gone = state.branches.size(); gone < i.branches.size(); ++gone)
    set_aside(std::move(i.branches[gone]), *i.tree);
  i.branches.resize(state.branches.size());
  for (i.branch = 0; i.branch < i.branches.size(); ++i.branch) {
    const BranchOutline& wanted = *state.branches[i.branch];
    if (wanted.deleted) {
      i.here() = Branch{};
      i.here().deleted = true;
    } else if (plays_the_same(*outline_of(i.here()), wanted)) {
      const BranchView played = std::exchange(i.here().view, wanted.view);
      i.here().view.end_us = played.end_us;
      i.here().view.end_event = played.end_event;
      i.here().inherited = wanted.inherited;
    } else {
      co_await i.replay(wanted);
    }
  }
  i.branch = state.branch;
  i.forget_caches();
  const StepCount position{state.step, state.time_us};
  co_await i.seek_step(position);
}

void Timeline::rename_branch(BranchId branch, const std::string& name) {
  if (impl_->exists(branch))
    impl_->branches[branch].view.name = base::first_characters(name, Impl::kMaxNameLength);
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
  std::size_t bytes = in_flight_of(impl_->tree->undone.checkpoints);
  for (const Branch& b : impl_->branches) bytes += in_flight_of(b.checkpoints) + in_flight_of(b.recent);
  return bytes;
}

std::vector<ActionOutcome> Timeline::undone() const {
  // Actions that did not take place while recording do not take place again.
  const bool is_over = !scenario().recording && now_us() >= scenario().end_us();
  return is_over ? impl_->run.undone() : std::vector<ActionOutcome>();
}

const Records<Mark>& Timeline::marks() const { return impl_->here().marks; }

const std::vector<LeaderChange>& Timeline::leader_changes() const { return impl_->here().leaders; }

const History& Timeline::history() const { return impl_->here().history; }

const std::vector<MomentPlace>& Timeline::moments() const { return impl_->here().moments.places(); }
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
  if (moment.follows) {
    seek_place(moment.time_us, moment.follows);
    if (moment.follows->actions > 0) impl_->has_arrived = false;
    return;
  }
  if (moment.event == 0) return seek_time(moment.time_us);
  // Seek from the event before, so that the time is exactly that of the moment.
  const std::uint64_t event = moment.event;
  seek_event(event - 1);
  seek_event(event);
}

Records<StoryLine> Timeline::story(std::size_t limit) const {
  return records_until(impl_->here().story, event_count(), now_us()).newest(limit);
}

Records<StoryLine> Timeline::whole_story() const { return impl_->here().story; }

const std::vector<StoryLine>& Timeline::folded_story() const {
  Impl::Folded& folded = impl_->folded;
  const Branch& here = impl_->here();
  const Records<StoryLine> all = story(Impl::kMaxStoryLines);
  const std::size_t first = here.story_forgotten;
  const std::size_t last = first + all.size();
  if (folded.branch != here.view.id || folded.first != first || folded.last > last)
    folded = {StoryFold::live(), here.view.id, first, first};
  for (; folded.last < last; ++folded.last) folded.fold.add(all[folded.last - first]);
  return folded.fold.lines();
}

Records<DiskWork> Timeline::disk_work(std::size_t limit) const {
  return records_until(impl_->here().disk_work, event_count(), now_us()).newest(limit);
}

Records<VoteRejection> Timeline::vote_rejections(std::size_t limit) const {
  return records_until(impl_->here().rejections, event_count(), now_us()).newest(limit);
}

std::vector<TracedMessage> Timeline::messages(std::size_t limit, std::vector<TracedMessage> reuse) const {
  return impl_->here().messages.until(event_count()).newest(limit, std::move(reuse));
}

}  // namespace raftarium::lab
