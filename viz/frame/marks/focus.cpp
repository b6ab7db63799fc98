#include "viz/frame/marks/focus.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "viz/drawing/sentences.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/harm.h"
#include "viz/frame/marks/step.h"
#include "viz/frame/stored_log.h"

namespace raftarium::viz {
namespace {

using Lasts = FocusKind::Lasts;

constexpr std::array<FocusKind, static_cast<std::size_t>(Focus::Kind::Violation) + 1> kFocusKinds{{
    {Focus::Kind::None, Lasts::UntilDone, 2, 0},
    {Focus::Kind::State, Lasts::UntilDone, 2, 0},
    {Focus::Kind::Repair, Lasts::UntilDone, 2, 0},
    {Focus::Kind::Load, Lasts::Summary, 2, 0},
    {Focus::Kind::Campaigns, Lasts::Summary, 2, 0},
    {Focus::Kind::Churn, Lasts::Summary, 2, 0},
    {Focus::Kind::Action, Lasts::Moment, 2, 0},
    {Focus::Kind::Request, Lasts::UntilDone, 2, 0, true},
    {Focus::Kind::Retry, Lasts::UntilDone, 2, 0, true},
    {Focus::Kind::Reply, Lasts::Moment, 3, 2, true},
    {Focus::Kind::Commit, Lasts::Moment, 2, 1.2, true},
    {Focus::Kind::PreVote, Lasts::UntilDone, 2, 0, true},
    {Focus::Kind::Election, Lasts::UntilDone, 2, 0, true},
    {Focus::Kind::Other, Lasts::Moment, 2, 0},
    {Focus::Kind::SnapshotSent, Lasts::UntilDone, 2, 0},
    {Focus::Kind::Storage, Lasts::Moment, 3.5, 2.2},
    {Focus::Kind::Leader, Lasts::Moment, 3, 1.8},
    {Focus::Kind::StepDown, Lasts::Moment, 3, 2.2},
    {Focus::Kind::Overwrite, Lasts::Moment, 3.5, 2.2},
    {Focus::Kind::StaleRead, Lasts::Moment, 4, 2.5},
    {Focus::Kind::Violation, Lasts::Moment, 4, 2.5},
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

bool is_by_hand(const lab::StoryLine& line, const lab::Journal& journal) {
  const auto item = std::partition_point(journal.begin(), journal.end(), [&](const lab::JournalItem& one) {
    return one.time_us < line.time_us;
  });
  return item != journal.end() && item->time_us == line.time_us;
}

// A new leader's no-op and a membership change have other captions.
void describe_commit(const sim::World& world, Focus& event) {
  constexpr std::size_t kMaxName = 24;  // bytes
  const auto entry = entry_in(world, event.server, event.index);
  if (entry && (entry->type != raft::EntryType::Normal || entry->data.size() == 0)) return;
  if (world.requests_in(sim::RequestState::Waiting) > kMaxWaitingRequests) {
    event.kind = Focus::Kind::Load;  // the tally is at the next entry already
    return;
  }
  const std::string text = entry ? view_of_entry(*entry, world.config().names).text : "";
  event.kind = Focus::Kind::Commit;
  event.what = base::text(world.name(event.server), " commits ",
                          text.empty() || text.size() > kMaxName ? "the entry" : text, " at index ",
                          event.index, '.');
}

void describe_request(const lab::StoryLine& line, const sim::World& world, Focus& event) {
  if (line.request == 0 || line.request > world.requests().size()) return;
  const sim::Request& request = world.requests()[static_cast<std::size_t>(line.request - 1)];
  const bool is_one_of_many =
      request.load != 0 || world.requests_in(sim::RequestState::Waiting) > kMaxWaitingRequests;
  if (line.topic == lab::Topic::Request) {
    event.kind = is_one_of_many && !event.is_by_hand ? Focus::Kind::Load : Focus::Kind::Request;
    if (!request.is_linearizable()) event.why = "That server answers from its own state, and asks nobody.";
  } else if (line.topic == lab::Topic::Retry) {
    if (request.asked_us > request.sent_us + world.config().request_deadline_us) return;
    event.kind = is_one_of_many ? Focus::Kind::Load : Focus::Kind::Retry;
    if (!is_one_of_many)
      event.what = "The client retries " + kept_without_padding(sim::describe(request)) + '.';
  } else if (const std::string missed = missed_write(world, request); !missed.empty()) {
    const std::string value = request.found ? request.key() + "=" + request.value : "no " + request.key();
    event.kind = Focus::Kind::StaleRead;
    event.what = base::text("Stale read: ", world.name(request.answered_by), " returns ",
                            kept_without_padding(base::one_line(value)), ", not ", missed, '.');
    event.why = missed + " was acknowledged before this read began.";
  } else {
    event.kind = request.load != 0 ? Focus::Kind::Load : Focus::Kind::Reply;
    const bool is_acknowledged =
        !request.is_read() && request.state == sim::RequestState::Committed && request.succeeded;
    event.index = is_acknowledged ? request.index : raft::Index();
  }
}

Focus::Kind kind_of_topic(lab::Topic topic) {
  switch (topic) {
    case lab::Topic::Action:
    case lab::Topic::Crash:
    case lab::Topic::Restart:
    case lab::Topic::Load:
      return Focus::Kind::Action;
    case lab::Topic::PreVote:
      return Focus::Kind::PreVote;
    case lab::Topic::Election:
      return Focus::Kind::Election;
    case lab::Topic::Leader:
      return Focus::Kind::Leader;
    case lab::Topic::StepDown:
      return Focus::Kind::StepDown;
    case lab::Topic::Overwrite:
      return Focus::Kind::Overwrite;
    case lab::Topic::SnapshotSent:
      return Focus::Kind::SnapshotSent;
    case lab::Topic::Recovery:
    case lab::Topic::SnapshotTaken:
    case lab::Topic::SnapshotInstalled:
      return Focus::Kind::Storage;
    case lab::Topic::Other:
      return Focus::Kind::Other;
    case lab::Topic::Violation:
      return Focus::Kind::Violation;
    default:
      return Focus::Kind::None;
  }
}

std::string without_digits(std::string text) {
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

}  // namespace

const FocusKind& traits_of(Focus::Kind kind) { return kFocusKinds.at(static_cast<std::size_t>(kind)); }

Focus event_of(const lab::StoryLine& line, const sim::World& world, const lab::Journal& journal) {
  Focus event{kind_of_topic(line.topic), 0, line.event, line.time_us};
  if (line.topic == lab::Topic::Detail) return event;
  if (line.node.value() <= world.members().size()) event.server = line.node;
  event.servers.set(static_cast<std::size_t>(event.server.value()));
  event.first_term = event.term = line.term;
  event.index = line.index;
  event.request = line.request;
  event.is_pre_vote = line.topic == lab::Topic::PreVote;
  event.is_by_hand = (line.topic <= lab::Topic::Request || event.kind == Focus::Kind::Storage) &&
                     is_by_hand(line, journal);
  if (line.topic == lab::Topic::Crash && line.time_us == world.now_us() &&
      world.disk(line.node) != nullptr && read_stored_log(*world.disk(line.node), {}).has_torn_tail)
    event.kind = Focus::Kind::Storage;
  event.citation = line.rule;
  if (line.topic == lab::Topic::Commit) describe_commit(world, event);
  if (line.topic >= lab::Topic::Request && line.topic <= lab::Topic::Reply)
    describe_request(line, world, event);
  if (event.kind == Focus::Kind::Leader)
    event.what = base::text(world.name(event.server), " wins term ", event.term, '.');
  if (event.kind < Focus::Kind::Action) return event;
  if (event.what.empty()) event.what = kept_without_padding(line.what);
  if (event.why.empty() && event.kind != Focus::Kind::Request) event.why = first_sentence(line.why);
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
  const auto has_failed = [&](const Streak& one) {
    return one.count > 0 && !one.is_pre_vote && one.last_term + 1 == event.term;
  };
  if (!event.is_pre_vote && std::any_of(campaigns_.begin(), campaigns_.end(), has_failed))
    event.why = base::text("Nobody has won term ", event.term.value() - 1, ". ", event.why);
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
    if (!is_loaded_) committed_ = event.index;
  } else if (event.kind == Kind::Load || !follows(event.request)) {
    event.kind = Kind::Load;
    is_loaded_ = true;
  } else if (event.kind == Kind::Reply && !event.index.is_zero() && event.index <= committed_) {
    event.kind = Kind::None;  // the commit has said it
  }
}

void FocusPicker::summarize(Focus& event) {
  using Kind = Focus::Kind;
  const bool is_of_leadership = event.kind == Kind::PreVote || event.kind == Kind::Election ||
                                event.kind == Kind::Leader || event.kind == Kind::StepDown;
  if (event.kind == Kind::Action) {
    leaders_ = {};
    repeats_.clear();
    scripted_requests_ = 0;
  } else if (event.kind == Kind::PreVote || event.kind == Kind::Election) {
    summarize_campaign(event);
  } else if (event.kind == Kind::Leader) {
    summarize_leader(event);
  } else if (event.kind >= Kind::Other && event.kind <= Kind::Storage) {
    if (++repeats_[without_digits(event.what)] > kMaxRepeats) event.kind = Kind::None;
  } else if (event.kind == Kind::Violation) {
    if (++repeats_[event.citation] > 1) event.kind = Kind::None;
  } else if (event.kind == Kind::StaleRead) {
    if (!follows(event.request) && ++repeats_["stale"] > kMaxRepeats) event.kind = Kind::Load;
  } else if (event.kind <= Kind::Commit) {
    summarize_client(event);
  }
  if (is_of_leadership && leaders_.count > kMaxRepeats + 1 && is_live(leaders_, event.time_us)) {
    event.kind = Kind::Churn;
    event.first_term = leaders_.first_term;
  }
}

bool FocusPicker::joins(const Focus& event) const {
  using Kind = Focus::Kind;
  if (event.kind != focus_.kind) return false;
  return (traits_of(event.kind).lasts == Lasts::Summary && event.is_pre_vote == focus_.is_pre_vote) ||
         event.kind == Kind::Churn || (event.kind == Kind::Overwrite && event.index == focus_.index) ||
         (event.kind == Kind::Retry && event.request == focus_.request) ||
         ((event.kind == Kind::Election || event.kind == Kind::PreVote) && event.term == focus_.term);
}

bool FocusPicker::gives_way(const Focus& event) const {
  using Kind = Focus::Kind;
  const bool is_new_action =
      (event.kind == Kind::Action || event.kind == Kind::Request) && event.event > focus_.event;
  if (event.time_us == focus_.time_us && event.kind < focus_.kind && !is_new_action) return true;
  if (traits_of(event.kind).lasts != Lasts::Summary || event.kind == Kind::Churn) return false;
  // What repeats interrupts neither another summary nor something that is under way.
  const Lasts lasts = traits_of(focus_.kind).lasts;
  if (lasts == Lasts::Summary) return goes_on(focus_, event.time_us);
  return lasts == Lasts::UntilDone && focus_.kind > Kind::State &&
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
    if (event.time_us == focus_.time_us && is_turning_point(focus_) && !event.is_by_hand)
      event.also = focus_.what;
    replace(std::move(event));
  } else if (is_turning_point(event)) {
    focus_.also = event.what;
  }
}

void FocusPicker::replace(Focus focus) {
  focus.serial = focus_.serial + 1;
  focus_ = std::move(focus);
}

}  // namespace raftarium::viz
