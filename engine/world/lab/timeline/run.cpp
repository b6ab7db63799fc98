#include "lab/timeline/run.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/sort.h"
#include "lab/telling/action_words.h"

namespace raftarium::lab {

namespace {

sim::World first_world(const Scenario& scenario) {
  auto world = sim::World::create(scenario.cluster);
  CHECK(world.ok(), world.error().message);
  return std::move(*world);
}

}  // namespace

std::string displacement_of(const Action& action, const sim::Names& names) {
  return '"' + action_in_words(action.command, names) +
         "\" keeps its time, but the run has changed: it used to come right after " +
         describe(action.follows.value_or(sim::Place{}), names);
}

Journal journal_of(const Scenario& scenario) {
  Journal journal;
  std::uint32_t number = 0;
  for (const Action& action : scenario.actions) {
    ++number;
    if (action.step && action.skip.empty())
      journal.push_back({*action.step, action.at_us, action.command, number, action.press});
  }
  base::sort_stably(journal, [](const JournalItem& a, const JournalItem& b) { return a.step < b.step; });
  return journal;
}

Run::Run(const std::shared_ptr<const Scenario>& scenario) : Run(scenario, first_world(*scenario)) {}

base::Result<Run> Run::on_disks(std::shared_ptr<const Scenario> scenario, const sim::RealDisks& disks) {
  auto world = sim::World::create(scenario->cluster, disks);
  if (!world) return world.error();
  return Run(std::move(scenario), std::move(*world));
}

Run::Run(std::shared_ptr<const Scenario> scenario, sim::World world)
    : scenario_(std::move(scenario)),
      world_(std::move(world)),
      triggers_(*scenario_),
      tracker_(*scenario_),
      moments_(scenario_) {
  world_.track_places(true);
  world_.track_deliveries(true);
  std::uint32_t number = 0;
  for (const Action& action : scenario_->actions) {
    ++number;
    if (!action.when && !action.step && action.skip.empty()) schedule(action.at_us, action.command, number);
  }
}

void Run::schedule(sim::TimeUs time_us, const sim::Command& command, std::uint32_t number) {
  std::optional<sim::Place> place = scenario_->actions[number - 1].follows;
  // A trigger without a delay may fire after the start of its instant.
  if (place && place->is_start()) place = world_.places().current(time_us).after_actions(0);
  place ? world_.schedule(time_us, *place, command, number) : world_.schedule(time_us, command, number);
}

void Run::only_track_actions() {
  telling_ = false;
  world_.track_deliveries(false);
  world_.track_places(std::any_of(scenario_->actions.begin(), scenario_->actions.end(),
                                  [](const Action& action) { return action.follows.has_value(); }));
}

std::optional<sim::Place> Run::place(const Journal& journal) const {
  if (next_due_us(journal) > world_.now_us()) return std::nullopt;
  const sim::Place here = world_.places().current(world_.now_us());
  return due(journal) != nullptr || !world_.is_event_next() ? here : here.after_actions(UINT32_MAX);
}

bool Run::is_before(const sim::Place& place, const Journal& journal) const {
  const std::optional<sim::Place> here = this->place(journal);
  return here && *here != place.after_actions(UINT32_MAX) &&
         !world_.places().has_reached(world_.now_us(), place);
}

const JournalItem* Run::due(const Journal& journal) const {
  const auto at =
      std::lower_bound(journal.begin(), journal.end(), world_.steps(),
                       [](const JournalItem& item, std::uint64_t step) { return item.step < step; });
  return at != journal.end() && at->step == world_.steps() ? &*at : nullptr;
}

sim::TimeUs Run::next_due_us(const Journal& journal) const {
  const JournalItem* item = due(journal);
  if (item == nullptr) return world_.next_due_us();
  // A recording made by another build may contain times that are past here, or still to come.
  return std::min(std::max(item->time_us, world_.now_us()), world_.next_due_us());
}

bool Run::has_due(sim::TimeUs time_us, const Journal& journal) const {
  const auto& recording = scenario_->recording;
  const bool recorded = recording && time_us == recording->at_us && next_due_us(journal) == time_us &&
                        world_.moments() >= recording->events.value_or(raft::kNoLimit);
  return !recorded && next_due_us(journal) <= time_us;
}

void Run::step(const Journal& journal) {
  const JournalItem* item = due(journal);
  if (item != nullptr && item->time_us <= world_.next_due_us()) {
    advance_to(item->time_us);
    // Refused only if the world differs from the recorded one, which the digest reveals.
    if (world_.apply(item->command, item->action).ok()) return look(true);
  } else if (item != nullptr && item->action != 0 && world_.config().has("recorded_times")) {
    // An edited recording may have more events than it had. Its action then waits for its time.
    world_.schedule(item->time_us, item->command, item->action);
  }
  step();
}

void Run::run_until(sim::TimeUs time_us, const Journal& journal) {
  while (has_due(time_us, journal)) step(journal);
  advance_to(time_us);
}

base::Status Run::act(const sim::Command& command) {
  auto status = world_.apply(command);
  if (status.ok()) look(true);
  return status;
}

void Run::look(bool is_by_hand) {
  is_by_hand_ = is_by_hand;
  waited_.clear();
  before_moment_.clear();
  if (world_.events().empty()) return;
  if (tracking_) tracker_.look(world_);
  if (!telling_) return pull_triggers();
  memory_.note(world_);
  before_moment_.swap(since_moment_);
  waited_ = waits_.look(world_, memory_);
  pull_triggers();
  moments_.look(world_);
}

void Run::pass_time(sim::TimeUs time_us) {
  if (telling_) waits_.pass_time(world_, memory_, time_us, since_moment_);
}

void Run::tell_step(MomentTeller& teller, const MomentTeller::Tell& tell) const {
  for (const StoryLine& line : before_moment_) {
    teller.tell_before({line.time_us, world_.moments(), UINT32_MAX}, moments_, tell);
    tell(line);
  }
  Instant now = instant();
  now.ahead = moments_.ahead(now.time_us, [&](const sim::Place& place) {
    return !world_.places().has_passed(now.time_us, place);
  });
  teller.tell_before(now, moments_, tell);
  for (const StoryLine& line : story()) tell(line);
}

void Run::tell_end(MomentTeller& teller, const MomentTeller::Tell& tell) const {
  for (const StoryLine& line : since_moment_) {
    teller.tell_before({line.time_us, world_.moments() + 1}, moments_, tell);
    tell(line);
  }
  teller.tell_rest(instant(), moments_, tell);
}

std::vector<StoryLine> Run::story() const {
  std::vector<StoryLine> lines = narrate(world_, memory_);
  for (StoryLine& line : lines) line.is_by_hand = is_by_hand_;
  const std::vector<std::uint32_t>& displaced = world_.displaced_actions();
  if (!lines.empty() && !displaced.empty() && !world_.events().empty()) {
    const std::uint32_t action = world_.events().front().action;
    std::string& why = lines.front().why;
    if (std::find(displaced.begin(), displaced.end(), action) != displaced.end())
      why += (why.empty() ? "" : " ") +
             displacement_of(scenario_->actions[action - 1], world_.config().names) + '.';
  }
  lines.insert(lines.end(), waited_.begin(), waited_.end());
  return lines;
}

void Run::pull_triggers() {
  if (triggers_.empty()) return;
  for (const FiredTrigger& fired : triggers_.pull(world_)) {
    const Action& action = scenario_->actions[fired.action];
    sim::Command command = action.command;
    // If the command names no message, it means the message that fired the trigger.
    if (!sim::names_message(command)) command.message = fired.message;
    schedule(world_.now_us() + action.at_us, command, static_cast<std::uint32_t>(fired.action + 1));
  }
}

}  // namespace raftarium::lab
