#include "viz/frame/marks/focus.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "viz/drawing/sentences.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/step.h"

namespace raftarium::viz {
namespace {

using lab::Topic;
using Lasts = TopicTraits::Lasts;
using Group = TopicTraits::Group;

constexpr std::array<TopicTraits, static_cast<std::size_t>(Topic::Violation) + 1> kTopicTraits{{
    {Topic::Detail, 0, Group::Background, Lasts::UntilDone, 2, 0},
    {Topic::State, 1, Group::Background, Lasts::UntilDone, 2, 0},
    {Topic::Load, 2, Group::Client, Lasts::Summary, 2, 0},
    {Topic::Campaigns, 3, Group::Campaign, Lasts::Summary, 2, 0},
    {Topic::Churn, 4, Group::Leadership, Lasts::Summary, 2, 0},
    {Topic::Action, 5, Group::Action, Lasts::Moment, 2, 0},
    {Topic::TornWrite, 18, Group::Storage, Lasts::Moment, 3, 2.2, true},
    {Topic::Restart, 6, Group::Action, Lasts::Moment, 2, 2},
    {Topic::Request, 7, Group::Client, Lasts::UntilDone, 2, kClientTravelS},
    {Topic::Retry, 8, Group::Client, Lasts::UntilDone, 2.5, kClientTravelS},
    {Topic::Reply, 9, Group::Client, Lasts::Moment, 2.5, 2},
    {Topic::StaleRead, 22, Group::Harm, Lasts::Moment, 4, 2.5, true},
    {Topic::Commit, 10, Group::Client, Lasts::Moment, 2, 1.2},
    {Topic::PreVote, 11, Group::Campaign, Lasts::UntilDone, 2, 0},
    {Topic::Election, 12, Group::Campaign, Lasts::UntilDone, 2, 0},
    {Topic::Leader, 19, Group::Leadership, Lasts::Moment, 3, 1.8, true},
    {Topic::StepDown, 20, Group::Leadership, Lasts::Moment, 3, 2.2, true},
    {Topic::Overwrite, 21, Group::Loss, Lasts::Moment, 3.5, 2.2, true},
    {Topic::Recovery, 18, Group::Storage, Lasts::Moment, 3, 2.2, true},
    {Topic::SnapshotTaken, 18, Group::Storage, Lasts::Moment, 3, 2.2, true},
    {Topic::SnapshotSent, 16, Group::Rare, Lasts::UntilDone, 2.5, 0, true},
    {Topic::SnapshotInstalled, 18, Group::Storage, Lasts::Moment, 3, 2.2, true},
    {Topic::CatchUp, 15, Group::Rare, Lasts::UntilDone, 2.5, 0, true},
    {Topic::CaughtUp, 14, Group::Rare, Lasts::Moment, 2.5, 1.5, true},
    {Topic::Stall, 17, Group::Rare, Lasts::Moment, 2.5, 0, true},
    {Topic::Other, 13, Group::Rare, Lasts::Moment, 2, 0},
    {Topic::Violation, 23, Group::Harm, Lasts::Moment, 4, 2.5, true},
}};

constexpr bool has_row_for_each_topic() {
  for (std::size_t i = 0; i < kTopicTraits.size(); ++i) {
    if (kTopicTraits.at(i).topic != static_cast<Topic>(i)) return false;
  }
  return true;
}
static_assert(has_row_for_each_topic(), "kTopicTraits needs a row for each lab::Topic, in the same order");

constexpr int kMaxRepeats = 2;  // of the same thing get captions of their own
constexpr std::size_t kMaxWaitingRequests = 2;

// A new leader's no-op and a membership change have other captions.
Topic topic_of_commit(const lab::StoryLine& line, const sim::World& world) {
  const auto entry = entry_in(world, line.node, line.index);
  if (entry && (entry->type != raft::EntryType::Normal || entry->data.empty())) return Topic::Detail;
  // With many requests, the tally is at the next entry already.
  return world.requests_in(sim::RequestState::Waiting) > kMaxWaitingRequests ? Topic::Load : Topic::Commit;
}

// Returns Load if the request is one of many, and otherwise the line's topic.
Topic topic_of_request(const lab::StoryLine& line, const sim::World& world) {
  if (line.request == 0 || line.request > world.requests().size()) return Topic::Detail;
  const bool is_of_load = world.requests()[static_cast<std::size_t>(line.request - 1)].load != 0;
  const bool is_crowded =
      line.topic != Topic::Reply && world.requests_in(sim::RequestState::Waiting) > kMaxWaitingRequests;
  return (is_of_load || is_crowded) && !line.is_by_hand ? Topic::Load : line.topic;
}

Topic topic_in_caption(const lab::StoryLine& line, const sim::World& world) {
  if (line.topic == Topic::Commit) return topic_of_commit(line, world);
  return traits_of(line.topic).group == Group::Client ? topic_of_request(line, world) : line.topic;
}

}  // namespace

const TopicTraits& traits_of(Topic topic) { return kTopicTraits.at(static_cast<std::size_t>(topic)); }

Focus event_of(const lab::StoryLine& line, const sim::World& world) {
  Focus event{topic_in_caption(line, world), 0, line.event, line.time_us};
  if (event.topic == Topic::Detail) return event;
  if (line.node.value() <= world.members().size()) event.server = line.node;
  const bool is_sent = event.topic == Topic::CatchUp || event.topic == Topic::SnapshotSent;
  event.servers.set(static_cast<std::size_t>((is_sent ? line.peer : event.server).value()));
  event.first_term = event.term = line.term;
  event.index = line.index;
  event.request = line.request;
  event.is_pre_vote = line.topic == Topic::PreVote;
  event.is_futile = line.is_futile;
  const Group group = traits_of(event.topic).group;
  event.is_by_hand = line.is_by_hand &&
                     (group == Group::Action || group == Group::Storage || event.topic == Topic::Request);
  event.citation = line.rule;
  if (event.topic == Topic::Load) return event;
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

bool FocusPicker::follows(std::uint64_t request) const { return std::ranges::contains(followed_, request); }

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
  event.topic = Topic::Campaigns;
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
  if (event.topic == Topic::Request && !event.is_by_hand && ++scripted_requests_ > kMaxRepeats)
    event.topic = Topic::Load;
  if (event.topic == Topic::Request) {
    if (followed_.size() == kMaxFollowed) followed_.erase(followed_.begin());
    followed_.push_back(event.request);
    is_loaded_ = false;
  } else if (event.topic == Topic::Commit) {
    if (is_loaded_) event.topic = Topic::Load;
  } else if (event.topic == Topic::Load || !follows(event.request)) {
    event.topic = Topic::Load;
    is_loaded_ = true;
  } else if (event.topic == Topic::Retry && count_repeat(event) > kMaxRepeats) {
    event.topic = Topic::Detail;
  }
}

int FocusPicker::count_repeat(const Focus& event) {
  return ++repeats_[{event.topic, event.citation, event.topic == Topic::Retry ? event.request : 0}];
}

void FocusPicker::summarize(Focus& event) {
  const Group group = traits_of(event.topic).group;
  if (group == Group::Action) {
    leaders_ = {};
    repeats_.clear();
    scripted_requests_ = 0;
  } else if (group == Group::Client) {
    summarize_client(event);
  } else if (group == Group::Campaign) {
    summarize_campaign(event);
  } else if (group == Group::Rare || group == Group::Storage) {
    if (!event.is_by_hand && count_repeat(event) > kMaxRepeats) event.topic = Topic::Detail;
  } else if (event.topic == Topic::Leader) {
    summarize_leader(event);
  } else if (event.topic == Topic::Violation) {
    if (count_repeat(event) > 1) event.topic = Topic::Detail;
  } else if (event.topic == Topic::StaleRead) {
    if (!follows(event.request) && count_repeat(event) > kMaxRepeats) event.topic = Topic::Load;
  }
  if ((group == Group::Campaign || group == Group::Leadership) && leaders_.count > kMaxRepeats + 1 &&
      is_live(leaders_, event.time_us)) {
    event.topic = Topic::Churn;
    event.first_term = leaders_.first_term;
  }
}

bool FocusPicker::joins(const Focus& event) const {
  if (event.topic != focus_.topic) return false;
  const TopicTraits& traits = traits_of(event.topic);
  if (traits.lasts == Lasts::Summary)
    return event.topic == Topic::Churn || event.is_pre_vote == focus_.is_pre_vote;
  if (traits.group == Group::Campaign)
    return event.term == focus_.term && event.is_futile == focus_.is_futile;
  return event.topic == Topic::Retry && event.what == focus_.what;
}

bool FocusPicker::gives_way(const Focus& event) const {
  const TopicTraits& traits = traits_of(event.topic);
  const TopicTraits& shown = traits_of(focus_.topic);
  if (traits.is_turning_point) return false;
  const bool is_new_action =
      (traits.group == Group::Action || event.topic == Topic::Request) && event.event > focus_.event;
  if (event.time_us == focus_.time_us && traits.priority < shown.priority && !is_new_action) return true;
  const bool is_aside = event.is_futile && !focus_.is_futile;
  if ((traits.lasts != Lasts::Summary && !is_aside) || event.topic == Topic::Churn) return false;
  // What repeats or is futile interrupts neither a summary nor something that is under way.
  if (shown.lasts == Lasts::Summary) return goes_on(focus_, event.time_us);
  return shown.lasts == Lasts::UntilDone && shown.group != Group::Background &&
         event.time_us - focus_.time_us < timeout_us_;
}

void FocusPicker::add(Focus event) {
  if (event.topic != Topic::Detail) summarize(event);
  if (event.topic == Topic::Detail) return;
  if (joins(event)) {
    const bool is_summary = traits_of(event.topic).lasts == Lasts::Summary;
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
