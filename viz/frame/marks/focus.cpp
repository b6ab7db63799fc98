#include "viz/frame/marks/focus.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/text.h"
#include "viz/drawing/sentences.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/step.h"

namespace raftarium::viz {
namespace {

using Lasts = FocusKind::Lasts;
using Group = FocusKind::Group;

constexpr std::array<FocusKind, static_cast<std::size_t>(Focus::Kind::Violation) + 1> kFocusKinds{{
    {Focus::Kind::None, Group::Background, Lasts::UntilDone, 2, 0},
    {Focus::Kind::State, Group::Background, Lasts::UntilDone, 2, 0},
    {Focus::Kind::Load, Group::Client, Lasts::Summary, 2, 0},
    {Focus::Kind::Campaigns, Group::Campaign, Lasts::Summary, 2, 0},
    {Focus::Kind::Churn, Group::Leadership, Lasts::Summary, 2, 0},
    {Focus::Kind::Action, Group::Action, Lasts::Moment, 2, 0},
    {Focus::Kind::Restart, Group::Action, Lasts::Moment, 2, 2},
    {Focus::Kind::Request, Group::Client, Lasts::UntilDone, 2, kClientTravelS},
    {Focus::Kind::Retry, Group::Client, Lasts::UntilDone, 2.5, kClientTravelS},
    {Focus::Kind::Reply, Group::Client, Lasts::Moment, 2.5, 2},
    {Focus::Kind::Commit, Group::Client, Lasts::Moment, 2, 1.2},
    {Focus::Kind::PreVote, Group::Campaign, Lasts::UntilDone, 2, 0},
    {Focus::Kind::Election, Group::Campaign, Lasts::UntilDone, 2, 0},
    {Focus::Kind::Other, Group::Rare, Lasts::Moment, 2, 0},
    {Focus::Kind::CaughtUp, Group::Rare, Lasts::Moment, 2.5, 1.5, true},
    {Focus::Kind::CatchUp, Group::Rare, Lasts::UntilDone, 2.5, 0, true},
    {Focus::Kind::SnapshotSent, Group::Rare, Lasts::UntilDone, 2.5, 0, true},
    {Focus::Kind::Stall, Group::Rare, Lasts::Moment, 2.5, 0, true},
    {Focus::Kind::Storage, Group::Rare, Lasts::Moment, 3, 2.2, true},
    {Focus::Kind::Leader, Group::Leadership, Lasts::Moment, 3, 1.8, true},
    {Focus::Kind::StepDown, Group::Leadership, Lasts::Moment, 3, 2.2, true},
    {Focus::Kind::Overwrite, Group::Loss, Lasts::Moment, 3.5, 2.2, true},
    {Focus::Kind::StaleRead, Group::Harm, Lasts::Moment, 4, 2.5, true},
    {Focus::Kind::Violation, Group::Harm, Lasts::Moment, 4, 2.5, true},
}};

constexpr bool has_row_for_each_focus() {
  for (std::size_t i = 0; i < kFocusKinds.size(); ++i) {
    if (kFocusKinds.at(i).kind != static_cast<Focus::Kind>(i)) return false;
  }
  return true;
}
static_assert(has_row_for_each_focus(), "kFocusKinds needs a row for each Focus::Kind, in the same order");

constexpr int kMaxRepeats = 2;  // of the same thing get captions of their own
constexpr std::size_t kMaxWaitingRequests = 2;

// A new leader's no-op and a membership change have other captions.
Focus::Kind kind_of_commit(const lab::StoryLine& line, const sim::World& world) {
  const auto entry = entry_in(world, line.node, line.index);
  if (entry && (entry->type != raft::EntryType::Normal || entry->data.size() == 0))
    return Focus::Kind::None;
  // With many requests, the tally is at the next entry already.
  return world.requests_in(sim::RequestState::Waiting) > kMaxWaitingRequests ? Focus::Kind::Load
                                                                             : Focus::Kind::Commit;
}

// Returns Load if the request is one of many, and otherwise `single`.
Focus::Kind kind_of_request(const lab::StoryLine& line, const sim::World& world, Focus::Kind single) {
  if (line.request == 0 || line.request > world.requests().size()) return Focus::Kind::None;
  const bool is_of_load = world.requests()[static_cast<std::size_t>(line.request - 1)].load != 0;
  const bool is_crowded =
      single != Focus::Kind::Reply && world.requests_in(sim::RequestState::Waiting) > kMaxWaitingRequests;
  return (is_of_load || is_crowded) && !line.is_by_hand ? Focus::Kind::Load : single;
}

Focus::Kind kind_of_line(const lab::StoryLine& line, const sim::World& world) {
  using Kind = Focus::Kind;
  using lab::Topic;
  static constexpr std::array<std::pair<Topic, Kind>, 24> kKinds{{
      {Topic::Detail, Kind::None},
      {Topic::Action, Kind::Action},
      {Topic::Crash, Kind::Action},
      {Topic::Restart, Kind::Restart},
      {Topic::Load, Kind::Action},
      {Topic::Request, Kind::Request},
      {Topic::Retry, Kind::Retry},
      {Topic::Reply, Kind::Reply},
      {Topic::StaleRead, Kind::StaleRead},
      {Topic::Commit, Kind::Commit},
      {Topic::PreVote, Kind::PreVote},
      {Topic::Election, Kind::Election},
      {Topic::Leader, Kind::Leader},
      {Topic::StepDown, Kind::StepDown},
      {Topic::Overwrite, Kind::Overwrite},
      {Topic::Recovery, Kind::Storage},
      {Topic::SnapshotTaken, Kind::Storage},
      {Topic::SnapshotSent, Kind::SnapshotSent},
      {Topic::SnapshotInstalled, Kind::Storage},
      {Topic::CatchUp, Kind::CatchUp},
      {Topic::CaughtUp, Kind::CaughtUp},
      {Topic::Stall, Kind::Stall},
      {Topic::Other, Kind::Other},
      {Topic::Violation, Kind::Violation},
  }};
  const auto& [topic, kind] = kKinds.at(static_cast<std::size_t>(line.topic));
  CHECK(topic == line.topic, "kKinds needs a row for each lab::Topic, in the same order");
  if (kind == Kind::Commit) return kind_of_commit(line, world);
  if (traits_of(kind).group == Group::Client) return kind_of_request(line, world, kind);
  return topic == Topic::Crash && !line.index.is_zero() ? Kind::Storage : kind;
}

}  // namespace

const FocusKind& traits_of(Focus::Kind kind) { return kFocusKinds.at(static_cast<std::size_t>(kind)); }

Focus event_of(const lab::StoryLine& line, const sim::World& world) {
  Focus event{kind_of_line(line, world), 0, line.event, line.time_us};
  if (event.kind == Focus::Kind::None) return event;
  if (line.node.value() <= world.members().size()) event.server = line.node;
  const bool is_sent = event.kind == Focus::Kind::CatchUp || event.kind == Focus::Kind::SnapshotSent;
  event.servers.set(static_cast<std::size_t>((is_sent ? line.peer : event.server).value()));
  event.first_term = event.term = line.term;
  event.index = line.index;
  event.request = line.request;
  event.topic = line.topic;
  event.is_pre_vote = line.topic == lab::Topic::PreVote;
  event.is_futile = line.is_futile;
  event.is_by_hand =
      line.is_by_hand && (traits_of(event.kind).group == Group::Action ||
                          event.kind == Focus::Kind::Request || event.kind == Focus::Kind::Storage);
  event.citation = line.rule;
  if (event.kind == Focus::Kind::Load) return event;
  event.what = kept_without_padding(line.what);
  event.why = kept_without_padding(first_sentences(line.why));
  // The line has the reason too, which is too long for a headline.
  if (line.violation != nullptr) {
    event.what = base::text("Violated: ", sim::describe(line.violation->property));
    event.why = first_sentence(kept_without_padding(line.violation->why + '.'));
  }
  return event;
}

bool FocusPicker::goes_on(const Focus& summary, std::int64_t now_us) const {
  return now_us - summary.time_us < 4 * timeout_us_;
}

bool FocusPicker::is_live(const Streak& streak, std::int64_t now_us) const {
  return streak.count > 0 && now_us - streak.last_us < 8 * timeout_us_;
}

bool FocusPicker::follows(std::uint64_t request) const {
  return std::find(followed_.begin(), followed_.end(), request) != followed_.end();
}

void FocusPicker::extend(Streak& streak, const Focus& event) const {
  if (!is_live(streak, event.time_us) || streak.is_pre_vote != event.is_pre_vote)
    streak = {0, event.term, {}, 0, event.is_pre_vote};
  ++streak.count;
  streak.last_term = event.term;
  streak.last_us = event.time_us;
}

void FocusPicker::summarize_campaign(Focus& event) {
  Streak& own = campaigns_.at(static_cast<std::size_t>(event.server.value()));
  extend(own, event);
  if (own.count <= kMaxRepeats) return;
  event.kind = Focus::Kind::Campaigns;
  for (std::size_t id = 1; id < campaigns_.size(); ++id) {
    const Streak& other = campaigns_.at(id);
    if (other.count <= kMaxRepeats || !is_live(other, event.time_us) ||
        other.is_pre_vote != own.is_pre_vote)
      continue;
    event.servers.set(id);
    event.first_term = std::min(event.first_term, other.first_term);
  }
}

// A server that is ahead of the new leader has not taken part, so its streak continues.
void FocusPicker::summarize_leader(Focus& event) {
  for (Streak& streak : campaigns_) {
    if (streak.last_term <= event.term) streak = {};
  }
  extend(leaders_, event);
}

void FocusPicker::summarize_client(Focus& event) {
  constexpr std::size_t kMaxFollowed = 16;
  using Kind = Focus::Kind;
  if (event.kind == Kind::Request && !event.is_by_hand && ++scripted_requests_ > kMaxRepeats)
    event.kind = Kind::Load;
  if (event.kind == Kind::Request) {
    if (followed_.size() == kMaxFollowed) followed_.erase(followed_.begin());
    followed_.push_back(event.request);
    is_loaded_ = false;
  } else if (event.kind == Kind::Commit) {
    if (is_loaded_) event.kind = Kind::Load;
  } else if (event.kind == Kind::Load || !follows(event.request)) {
    event.kind = Kind::Load;
    is_loaded_ = true;
  } else if (event.kind == Kind::Retry && count_repeat(event) > kMaxRepeats) {
    event.kind = Kind::None;
  }
}

int FocusPicker::count_repeat(const Focus& event) {
  return ++repeats_[{event.topic, event.citation, event.kind == Focus::Kind::Retry ? event.request : 0}];
}

void FocusPicker::summarize(Focus& event) {
  using Kind = Focus::Kind;
  const Group group = traits_of(event.kind).group;
  if (group == Group::Action) {
    leaders_ = {};
    repeats_.clear();
    scripted_requests_ = 0;
  } else if (group == Group::Client) {
    summarize_client(event);
  } else if (group == Group::Campaign) {
    summarize_campaign(event);
  } else if (group == Group::Rare) {
    if (!event.is_by_hand && count_repeat(event) > kMaxRepeats) event.kind = Kind::None;
  } else if (event.kind == Kind::Leader) {
    summarize_leader(event);
  } else if (event.kind == Kind::Violation) {
    if (count_repeat(event) > 1) event.kind = Kind::None;
  } else if (event.kind == Kind::StaleRead) {
    if (!follows(event.request) && count_repeat(event) > kMaxRepeats) event.kind = Kind::Load;
  }
  if ((group == Group::Campaign || group == Group::Leadership) && leaders_.count > kMaxRepeats + 1 &&
      is_live(leaders_, event.time_us)) {
    event.kind = Kind::Churn;
    event.first_term = leaders_.first_term;
  }
}

bool FocusPicker::joins(const Focus& event) const {
  using Kind = Focus::Kind;
  if (event.kind != focus_.kind) return false;
  const FocusKind& traits = traits_of(event.kind);
  if (traits.lasts == Lasts::Summary)
    return event.kind == Kind::Churn || event.is_pre_vote == focus_.is_pre_vote;
  if (traits.group == Group::Campaign)
    return event.term == focus_.term && event.is_futile == focus_.is_futile;
  return event.kind == Kind::Retry && event.what == focus_.what;
}

bool FocusPicker::gives_way(const Focus& event) const {
  using Kind = Focus::Kind;
  const FocusKind& traits = traits_of(event.kind);
  if (traits.is_turning_point) return false;
  const bool is_new_action =
      (traits.group == Group::Action || event.kind == Kind::Request) && event.event > focus_.event;
  if (event.time_us == focus_.time_us && event.kind < focus_.kind && !is_new_action) return true;
  const bool is_aside = event.is_futile && !focus_.is_futile;
  if ((traits.lasts != Lasts::Summary && !is_aside) || event.kind == Kind::Churn) return false;
  // What repeats or is futile interrupts neither a summary nor something that is under way.
  const FocusKind& shown = traits_of(focus_.kind);
  if (shown.lasts == Lasts::Summary) return goes_on(focus_, event.time_us);
  return shown.lasts == Lasts::UntilDone && shown.group != Group::Background &&
         event.time_us - focus_.time_us < timeout_us_;
}

void FocusPicker::add(Focus event) {
  if (event.kind != Focus::Kind::None) summarize(event);
  if (event.kind == Focus::Kind::None) return;
  if (joins(event)) {
    const bool is_summary = traits_of(event.kind).lasts == Lasts::Summary;
    focus_.servers = is_summary ? event.servers : focus_.servers | event.servers;
    focus_.first_term = std::min(focus_.first_term, event.first_term);
    focus_.event = event.event;
    focus_.time_us = event.time_us;
  } else if (!gives_way(event)) {
    replace(std::move(event));
  }
}

void FocusPicker::replace(Focus focus) {
  focus.serial = focus_.serial + 1;
  focus_ = std::move(focus);
}

}  // namespace raftarium::viz
