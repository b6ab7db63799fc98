#include "viz/frame/marks/focus_timer.h"

#include <algorithm>
#include <utility>

#include "viz/frame/marks/caption.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kLinesLookedBack = 1000;
constexpr double kLongestMomentS = 6;  // then the caption describes the cluster again
constexpr double kFreshLossS = 10;

constexpr std::uint64_t with_value(std::uint64_t hash, std::uint64_t value) {
  return hash * 1'000'003 + value;
}

// All that decides the colours of a server, of its cells and of its tally.
std::uint64_t colours_of(const MemberView& member) {
  const raft::Status& status = member.status;
  std::uint64_t hash = 0;
  for (const std::uint64_t value :
       {status.hard_state.term.value(), status.hard_state.commit.value(), status.last_index.value(),
        static_cast<std::uint64_t>(status.soft_state.role), static_cast<std::uint64_t>(member.process)})
    hash = with_value(hash, value);
  return hash;
}

std::uint64_t colours_of(const std::vector<LinkView>& links) {
  std::uint64_t hash = 0;
  for (const LinkView& link : links) hash = with_value(hash, link.cut ? 1 : 0);
  return hash;
}

}  // namespace

// Two quick changes may be the start of many, so from then on they are spread evenly.
double FlashGuard::Watched::next_change_s() const {
  constexpr double kApartS = 0.35;
  const bool is_quick = changed_s[0] - changed_s[1] < 1.5 * kApartS;
  return std::max(changed_s[2] + 3 * kApartS, is_quick ? changed_s[0] + kApartS : 0);
}

bool FlashGuard::pass(double clock_s, Frame& frame) {
  const std::size_t servers = frame.members.size();
  std::array<std::uint64_t, sim::kMaxMembers + 1> colours{};
  for (std::size_t i = 0; i < servers; ++i) colours.at(i) = colours_of(frame.members[i]);
  colours.at(servers) = colours_of(frame.links);
  if (watched_.size() != servers + 1) {
    watched_.assign(servers + 1, {});
    for (std::size_t i = 0; i <= servers; ++i) watched_[i].colours = colours.at(i);
  }
  for (std::size_t i = 0; i <= servers; ++i) {
    if (clock_s >= watched_[i].next_change_s() || watched_[i].colours == colours.at(i)) continue;
    frame.members = held_.members;
    frame.links = held_.links;
    frame.islands = held_.islands;
    frame.requests = held_.requests;
    return false;
  }
  bool has_changed = false;
  for (std::size_t i = 0; i <= servers; ++i) {
    Watched& one = watched_[i];
    if (std::exchange(one.colours, colours.at(i)) == colours.at(i)) continue;
    one.changed_s = {clock_s, one.changed_s[0], one.changed_s[1]};
    has_changed = true;
  }
  const auto has_to_wait = [&](const Watched& one) { return clock_s < one.next_change_s(); };
  if (has_changed && std::ranges::any_of(watched_, has_to_wait))
    held_ = {frame.members, frame.links, frame.islands, frame.requests};
  return true;
}

void FocusTimer::read_story(const lab::Timeline& timeline) {
  const lab::Records<lab::StoryLine> story = timeline.story(kLinesLookedBack);
  const auto first = std::ranges::partition_point(story, [&](const lab::StoryLine& line) {
    return line.event <= event_ && line.time_us <= time_us_;  // a wait is told between two events
  });
  for (auto line = first; line != story.end(); ++line) {
    picker_.add(event_of(*line, timeline.world()));
    const Focus& focus = picker_.focus();
    if (shown_ == nullptr || focus.serial == shown_->serial) continue;
    enqueue(focus);
    if (!focus.is_by_hand || focus.event != line->event) continue;
    for (Loss& loss : losses_) loss.fresh_until_s = 0;
  }
}

void FocusTimer::enqueue(const Focus& focus) {
  constexpr std::size_t kMaxWaiting = 3;
  const Focus* last = waiting_.empty() ? nullptr : &waiting_.back();
  if (last == nullptr || !is_turning_point(*last) || focus.is_by_hand) {
    waiting_ = {focus};
  } else if (last->serial != focus.serial && is_turning_point(focus)) {
    if (last->time_us == focus.time_us && waiting_.size() < kMaxWaiting) return waiting_.push_back(focus);
    if (traits_of(focus.topic).priority >= traits_of(waiting_.front().topic).priority) waiting_ = {focus};
  }
}

// `waits`: as in PlayClock.
bool FocusTimer::may_show_next(bool waits) const {
  constexpr double kGlimpseS = 0.5;
  constexpr double kHeadlineS = 1.6;
  const Focus& next = waiting_.front();
  if (next.is_by_hand || clock_s_ >= read_s_) return true;
  return is_turning_point(next) && !(waits && next.time_us == shown_->time_us) &&
         clock_s_ - shown_s_ >= (is_turning_point(*shown_) ? kHeadlineS : kGlimpseS);
}

// If an event has joined the focus that is shown, it gets half the time again.
void FocusTimer::show(Focus focus, const lab::Timeline& timeline, const Frame& frame) {
  const TopicTraits& traits = traits_of(focus.topic);
  const bool is_new = shown_ == nullptr || shown_->serial != focus.serial;
  const bool stops =
      frame.clock && frame.clock->waits && traits.still_s > 0 && focus.time_us == frame.time_us;
  const double share = !frame.clock ? 0 : is_new ? 1 : stops ? 0.5 : 0;
  if (is_new) shown_s_ = clock_s_;
  read_s_ = std::max(is_new ? 0 : read_s_, clock_s_ + share * traits.reading_s);
  still_until_s_ = stops ? clock_s_ + share * traits.still_s : 0;
  // A request and its reply are drawn at the client, beside all that goes on.
  const bool is_at_client = traits.group == TopicTraits::Group::Client && focus.topic != lab::Topic::Commit;
  if (stops && !is_at_client) focus.decision = decision_of_event(timeline, focus.event);
  shown_ = std::make_shared<const Focus>(std::move(focus));
}

void FocusTimer::replace_if_over(const lab::Timeline& timeline, const Frame& frame) {
  using lab::Topic;
  const Focus& focus = *shown_;
  const TopicTraits::Lasts lasts = traits_of(focus.topic).lasts;
  const bool is_old = lasts == TopicTraits::Lasts::Summary || !frame.clock
                          ? !picker_.goes_on(focus, frame.time_us)
                          : clock_s_ - shown_s_ > kLongestMomentS;
  if (is_current(focus, frame) && (lasts == TopicTraits::Lasts::UntilDone || !is_old)) return;
  picker_.replace({Topic::State, 0, frame.event, frame.time_us});
  show(picker_.focus(), timeline, frame);
}

// A frame forgets a loss after some virtual time, which at a high speed is gone in a blink.
void FocusTimer::keep_losses(Frame& frame) {
  losses_.resize(frame.members.size());
  for (std::size_t i = 0; i < losses_.size(); ++i) {
    Loss& loss = losses_[i];
    LogPast& past = frame.members[i].past;
    if (past.lost_us > loss.past.lost_us)
      loss = {past, frame.clock && past.lost_us >= time_us_ ? clock_s_ + kFreshLossS : 0};
    const bool is_fresh = clock_s_ < loss.fresh_until_s;
    if (is_fresh && past.lost_us < 0) past = loss.past;
    past.is_fresh = is_fresh;
  }
}

void FocusTimer::direct(const lab::Timeline& timeline, const std::optional<PlayClock>& clock,
                        Frame& frame) {
  if (shown_ == nullptr || branch_ != frame.branch || frame.event < event_ || frame.time_us < time_us_ ||
      (clock && clock->seconds < clock_s_)) {
    *this = FocusTimer();
    picker_ = FocusPicker(timeline.world().config().shortest_election_us());
    time_us_ = frame.time_us;
  }
  const bool has_moved = shown_ == nullptr || frame.event != event_ || frame.time_us != time_us_;
  frame.clock = clock;
  if (clock) clock_s_ = clock->seconds;
  read_story(timeline);
  if (!clock && has_moved) losses_.clear();
  keep_losses(frame);
  branch_ = frame.branch;
  event_ = frame.event;
  time_us_ = frame.time_us;

  if (!clock) guard_ = {};
  // The caption waits for a picture that is held back. Pause changes nothing, but a step goes to the present at once.
  if (clock ? guard_.pass(clock_s_, frame) : has_moved || shown_->topic == lab::Topic::Detail) {
    const Focus& newest = picker_.focus();
    if (shown_ == nullptr || !clock) {
      waiting_.clear();
      show(newest, timeline, frame);
    } else if (!waiting_.empty() && may_show_next(clock->waits)) {
      show(waiting_.front().serial == newest.serial ? newest : waiting_.front(), timeline, frame);
      waiting_.erase(waiting_.begin());
      if (waiting_.empty() && shown_->serial != newest.serial) waiting_ = {newest};
    } else if (newest.serial == shown_->serial && newest.event != shown_->event) {
      show(newest, timeline, frame);
    }
    if (waiting_.empty() && clock_s_ >= read_s_) replace_if_over(timeline, frame);
  }
  frame.focus = shown_;
}

}  // namespace raftarium::viz
