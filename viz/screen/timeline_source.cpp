#include "viz/screen/timeline_source.h"

#include <algorithm>
#include <utility>

#include "lab/telling/action_words.h"
#include "lab/timeline/run.h"
#include "viz/actions/acts.h"
#include "viz/actions/breakpoints.h"
#include "viz/frame/lit_rules.h"
#include "viz/frame/step_weight.h"

namespace raftarium::viz {
namespace {

constexpr std::uint64_t kSearchedEvents = 5000;  // simulated in search of a message or a mark

// Returns the next event after which `is_wanted` holds. It plays a copy, so a failed search does not extend the branch.
template <class IsWanted>
std::optional<std::uint64_t> next_event_where(const lab::Timeline& timeline, const IsWanted& is_wanted) {
  constexpr std::int64_t kLongestSilenceUs = 60'000'000;
  lab::Run run = timeline.run();
  run.stop_telling();
  const sim::World& world = run.world();
  std::int64_t heard_us = world.now_us();
  while (world.moments() < timeline.event_count() + kSearchedEvents &&
         world.now_us() < std::min(heard_us + kLongestSilenceUs, lab::kMaxDurationUs)) {
    run.step(timeline.journal());
    if (world.events().empty()) continue;
    if (is_wanted(world)) return world.moments();
    heard_us = world.now_us();
  }
  return std::nullopt;
}

// Timeline::seek_event() gives up after a silence, and does not rewind the time since the last event.
void seek_found_event(lab::Timeline& timeline, std::uint64_t event) {
  if (event == timeline.event_count()) timeline.step_back();
  timeline.seek_event(event);
  while (timeline.event_count() < event && timeline.now_us() < lab::kMaxDurationUs)
    timeline.seek_event(event);
}

}  // namespace

void TimelineSource::open(lab::Timeline timeline) {
  close();
  timeline_.emplace(std::move(timeline));
}

std::optional<lab::Timeline> TimelineSource::close() {
  seek_target_.reset();
  rebuild();
  return std::exchange(timeline_, std::nullopt);
}

void TimelineSource::set_filter(const FrameFilter* filter) {
  filter_ = filter;
  invalidate();
}

const Frame& TimelineSource::frame(const Looking& looking) {
  if (!timeline_) return frame_;
  const RuleAccess access = filter_ != nullptr ? filter_->rule_access() : RuleAccess::Live;
  Looking allowed = looking;
  allowed.decision = looking.decision && (filter_ == nullptr || filter_->shows_decision());
  const Position position{timeline_->branch(), timeline_->event_count(), timeline_->now_us(), allowed,
                          access};
  const bool is_quiet = filter_ != nullptr && filter_->is_quiet();
  if (built_for_ == position && is_quiet == was_quiet_) return frame_;
  // Lit rules outlast playing and pausing, but not a jump.
  const bool goes_on =
      built_for_ && built_for_->branch == position.branch && built_for_->event <= position.event &&
      (looking.rules.hold_us > 0
           ? built_for_->time_us <= position.time_us
           : built_for_->time_us == position.time_us && built_for_->event == position.event);
  std::shared_ptr<const LitRules> lit = goes_on ? frame_.rules : nullptr;
  built_for_ = position;
  // build_frame() extends the last frame, so that one must be complete.
  if (std::exchange(was_quiet_, is_quiet) || is_quiet) frame_ = {};
  frame_ = build_frame(*timeline_, allowed, std::move(frame_));
  frame_.rule_access = access;
  if (allowed.clock && filter_ != nullptr && !filter_->shows_decision()) allowed.clock->waits = false;
  focus_timer_.direct(*timeline_, allowed.clock, frame_);
  if (filter_ != nullptr && !filter_->shows_focus()) frame_.focus.reset();
  if (looking.rules.wanted && access == RuleAccess::Live)
    add_lit_rules(*timeline_, looking.rules, std::move(lit), frame_);
  if (filter_ == nullptr) return frame_;
  filter_->trim(frame_);
  frame_.editable = filter_->allows_edits();
  frame_.lists_moves = filter_->lists_moves();
  if (frame_.lists_moves) return frame_;
  frame_.actions.reset();
  frame_.moves.reset();
  return frame_;
}

void TimelineSource::seek_end() {
  for (const lab::BranchView& branch : timeline_->branches()) {
    if (branch.id == timeline_->branch()) timeline_->seek_event(branch.end_event);
  }
}

void TimelineSource::step(Direction direction) {
  if (direction == Direction::Forward) {
    timeline_->step_event();
  } else {
    timeline_->step_back();
  }
}

// In a cluster at rest, it falls back to single events.
void TimelineSource::step_to_change(Direction direction) {
  const auto event =
      direction == Direction::Forward ? next_change(*timeline_) : previous_change(*timeline_);
  event ? seek_found_event(*timeline_, *event) : step(direction);
}

void TimelineSource::step_to_message() {
  const auto has_arrived = [](const sim::World& world) {
    return std::ranges::contains(world.events(), sim::Event::Kind::Delivered, &sim::Event::kind);
  };
  if (const auto event = next_event_where(*timeline_, has_arrived)) seek_found_event(*timeline_, *event);
}

// Returns the event of the nearest such mark beside event `from`, as far as the branch has been simulated.
std::optional<std::uint64_t> TimelineSource::find_mark(Direction direction, std::uint32_t kinds,
                                                       std::uint64_t from) const {
  const bool forward = direction == Direction::Forward;
  std::optional<std::uint64_t> found;
  for (const lab::Mark& mark : timeline_->marks()) {
    const bool is_on_the_way = forward ? mark.event > from : mark.event < from;
    if (!is_on_the_way || !stops_at(kinds, mark.kind)) continue;
    if (filter_ != nullptr && filter_->hides(mark.text)) continue;
    found = mark.event;
    if (forward) break;
  }
  return found;
}

base::Status TimelineSource::step_to_mark(Direction direction, std::uint32_t kinds) {
  const lab::Instant from = timeline_->instant();
  std::optional<std::uint64_t> target = find_mark(direction, kinds, from.event);
  if (direction == Direction::Back) target = target.value_or(0);
  const auto is_wanted = [&](const lab::Mark& mark) {
    return stops_at(kinds, mark.kind) && (filter_ == nullptr || !filter_->hides(mark.text));
  };
  const auto has_mark = [&](const sim::World& world) {
    const std::vector<lab::Mark> marks = lab::marks_of(world);
    return std::ranges::any_of(marks, is_wanted);
  };
  if (!target) target = next_event_where(*timeline_, has_mark);
  if (!target) {
    return base::Error{"No such event within the next " + std::to_string(kSearchedEvents) + " events."};
  }
  seek_found_event(*timeline_, *target);
  return {};
}

base::Status TimelineSource::check(const sim::Command& command) const {
  const sim::World& world = timeline_->world();
  const base::Status valid = world.check(command);
  // A request to a paused member is not useless: it waits there until the member resumes.
  if (valid && is_of_clients(command.kind)) {
    if (std::string refusal = refusal_of(frame_, command); !refusal.empty())
      return base::Error{std::move(refusal)};
  } else if (const std::string why = valid ? world.in_vain(command) : valid.error().reason();
             !why.empty()) {
    return base::Error{lab::refusal_in_words(command.kind, why)};
  }
  return {};
}

base::Status TimelineSource::act(const sim::Command& command, lab::Press press) {
  const base::Status possible = check(command);
  return possible ? timeline_->act(command, press) : possible;
}

}  // namespace raftarium::viz
