#include "viz/actions/auto_speed.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/inspection.h"
#include "viz/frame/step_weight.h"

namespace raftarium::viz {
namespace {

constexpr double kCrossingS = 1;
constexpr double kTimerRaceS = 1.8;
constexpr double kCountdownS = 2.5;  // of CheckQuorum
constexpr double kBetweenTermsS = 1.3;
constexpr double kBetweenRepliesS = 0.35;

std::int64_t crossing_us(const sim::World& world, raft::NodeId from, raft::NodeId to) {
  constexpr std::int64_t kShortestUs = 100;
  return std::max(kShortestUs, world.network().link(from, to).usual_us());
}

// Of the slowest link on which more than a heartbeat travels. 0 if there is none.
std::int64_t crossing_in_flight_us(const sim::World& world) {
  std::int64_t longest_us = 0;
  for (const auto& [id, flight] : world.flights()) {
    const raft::MessageType type = raft::apparent_type(flight.message);
    if (type != raft::MessageType::MsgHeartbeat && type != raft::MessageType::MsgHeartbeatResp)
      longest_us = std::max(longest_us, crossing_us(world, flight.from(), flight.to()));
  }
  return longest_us;
}

bool loses_leader(const sim::World& before, const sim::World& after, raft::NodeId id) {
  const auto has_leader = [&](const sim::World& world) {
    return id.value() <= world.members().size() && world.process(id) == sim::ProcessState::Running &&
           world.member(id).status().soft_state.leader != raft::kNone;
  };
  return has_leader(before) && !has_leader(after);
}

// The next time at which the scenario or the caller has planned something. Returns nullopt if there is none.
std::optional<std::int64_t> next_plan_us(const lab::Timeline& timeline, std::int64_t stop_us) {
  std::optional<std::int64_t> next_us;
  const auto plan = [&](std::int64_t time_us) {
    if (time_us > timeline.now_us() && (!next_us || time_us < *next_us)) next_us = time_us;
  };
  plan(stop_us);
  for (const lab::Action& action : timeline.scenario().actions) plan(action.at_us);
  for (const lab::JournalItem& item : timeline.journal()) plan(item.time_us);
  for (const lab::MomentPlace& moment : timeline.moments()) plan(moment.time_us);
  return next_us;
}

// Whether the last step has brought a reply to the tally that the focus is about. Many voters would take too long.
bool brings_counted_reply(const sim::World& world, const Focus& focus) {
  constexpr std::size_t kMaxVoters = 7;
  const sim::Event& event = world.events().front();
  const bool is_of_read = focus.topic == lab::Topic::Request && focus.request != 0 &&
                          world.requests()[static_cast<std::size_t>(focus.request - 1)].is_read();
  if (!traits_of(focus.topic).counts_replies() || event.kind != sim::Event::Kind::Delivered ||
      !raft::is_response(event.message_type) || world.members().size() > kMaxVoters)
    return false;
  const bool is_of_heartbeat = event.apparent_type() == raft::MessageType::MsgHeartbeatResp;
  return is_of_read ? is_of_heartbeat && world.process(event.node) == sim::ProcessState::Running &&
                          raft::oldest_read_round(world.member(event.node).node())
                    : !is_of_heartbeat;
}

}  // namespace

void AutoSpeed::look_ahead(const lab::Timeline& timeline, std::int64_t stop_us) {
  constexpr int kStepsPerCall = 3000;
  const sim::WorldConfig& cluster = timeline.world().config();
  const bool is_quiet = now_us_ < quiet_until_us_;
  const std::optional<std::int64_t> plan_us = next_plan_us(timeline, stop_us);
  // Timers, clients and triggered actions have all had their chance by then.
  const std::int64_t horizon_us =
      now_us_ + std::max(4 * cluster.shortest_election_us(), cluster.request_deadline_us);
  if (!ahead_) ahead_.emplace(timeline.run()).stop_telling();
  const sim::World& world = ahead_->world();
  for (int step = 0; step < kStepsPerCall; ++step) {
    if (ahead_->next_due_us(timeline.journal()) > plan_us.value_or(horizon_us)) {
      if (plan_us || is_quiet) target_ = Target{plan_us.value_or(now_us_ + cluster.shortest_election_us())};
      if (!plan_us) quiet_until_us_ = now_us_ + (horizon_us - now_us_) / 2;
      return ahead_.reset();
    }
    if (weigh_next_step(*ahead_, timeline.journal()) == 0 && (!is_quiet || world.events().empty()))
      continue;
    const sim::Event& event = world.events().front();
    const bool arrives =
        event.kind == sim::Event::Kind::Delivered || event.kind == sim::Event::Kind::SnapshotPart;
    target_ = Target{world.now_us(), arrives ? crossing_us(world, event.peer, event.node) : 0};
    if (event.kind == sim::Event::Kind::Raft && loses_leader(timeline.world(), world, event.node))
      target_->idle_s = event.raft.kind == raft::Event::Kind::QuorumLost ? kCountdownS : kTimerRaceS;
    return ahead_.reset();
  }
  // It is far away, so there is no need to wait for it.
  if (plan_us) target_ = Target{world.now_us()};
}

// How many times quicker than usual. Each new caption, other than a summary, starts the count again.
double AutoSpeed::haste(const lab::Timeline& timeline, double real_s) {
  constexpr double kCalmS = 5;
  constexpr double kDoublingS = 1.5;
  constexpr std::size_t kFewClients = 3;
  if (now_us_ < quiet_until_us_) busy_s_ = 0;
  busy_s_ += real_s * (timeline.world().requests_in(sim::RequestState::Waiting) > kFewClients ? 4 : 1);
  return std::exp2(std::clamp((busy_s_ - kCalmS) / kDoublingS, 0.0, 16.0));
}

// Starts afresh after an action or a jump.
void AutoSpeed::follow(const lab::Timeline& timeline) {
  const std::tuple played(&timeline.scenario(), timeline.branch(), timeline.journal().size());
  if (played != played_ || timeline.now_us() < now_us_) *this = AutoSpeed();
  played_ = played;
  now_us_ = timeline.now_us();
}

double AutoSpeed::advance(const lab::Timeline& timeline, double real_s, std::int64_t stop_us) {
  constexpr double kMaxHastyUs = 500'000;  // in a second
  follow(timeline);
  if (target_ && target_->time_us <= now_us_) {
    target_.reset();
    if (!ahead_) waited_s_ = 0;
  }
  if (ahead_ && ahead_->world().now_us() < now_us_) ahead_.reset();
  if (!target_ || ahead_) look_ahead(timeline, stop_us);
  const double quicker = haste(timeline, real_s);
  waited_s_ += real_s * quicker;
  if (!target_) return 0;

  const auto idle_us = static_cast<double>(target_->time_us - target_->crossing_us - now_us_);
  const std::int64_t sent_us = crossing_in_flight_us(timeline.world());
  double pace_us =
      static_cast<double>(std::max<std::int64_t>(1, idle_us > 0 ? sent_us : target_->crossing_us)) /
      kCrossingS;
  const bool idles = idle_us > 0 && (sent_us == 0 || waited_s_ > kCrossingS);
  if (idles) {
    const double idle_s = target_->idle_s;
    waited_s_ = std::max(waited_s_, kCrossingS);
    pace_us = std::max({pace_us, static_cast<double>(target_->crossing_us),
                        idle_us / std::max({real_s, 1e-3, kCrossingS + idle_s - waited_s_})});
  }
  const double hasty_us = std::min(pace_us * quicker, kMaxHastyUs);
  factor_ = std::max(pace_us, hasty_us) / 1e6;
  const double forward_us = factor_ * 1e6 * real_s;
  if (target_->time_us <= now_us_) return std::max(1.0, forward_us);
  return idles ? std::min(forward_us, std::max(idle_us, quicker > 1 ? hasty_us * real_s : 0)) : forward_us;
}

void AutoSpeed::find_cue(const lab::Timeline& timeline, std::int64_t until_us) {
  constexpr int kStepsPerCall = 1000;
  auto& [run, picker, serial, cue] = *scout_;
  const sim::World& world = run.world();
  const lab::Journal& journal = timeline.journal();
  // A cue has all steps of its instant.
  for (int step = 0; step < kStepsPerCall && run.next_due_us(journal) <= (cue ? cue->time_us : until_us);
       ++step) {
    run.step(journal);
    if (world.events().empty()) continue;
    const std::uint64_t last_event = picker.focus().event;
    Cue found = cue.value_or(Cue{world.now_us()});
    found.is_counted = found.is_counted || brings_counted_reply(world, picker.focus());
    for (const lab::StoryLine& line : run.story()) {
      // Rivals for one term come together. A server that repeats a pre-vote stays in its term.
      const bool is_campaign = line.topic == lab::Topic::Election || line.topic == lab::Topic::PreVote;
      picker.add(event_of(line, world));
      if (is_campaign && (std::exchange(election_term_, line.term) != line.term ||
                          traits_of(picker.focus().topic).lasts == TopicTraits::Lasts::Summary))
        found.starts_election = true;
    }
    found.changes_caption = picker.focus().serial != serial;
    const bool is_marked =
        picker.focus().event != last_event && traits_of(picker.focus().topic).still_s > 0;
    if (found.time_us > now_us_ &&
        (found.changes_caption || found.starts_election || found.is_counted || is_marked))
      cue = found;
    if (found.time_us <= now_us_) serial = picker.focus().serial;
  }
}

double AutoSpeed::advance(const lab::Timeline& timeline, double real_s, std::int64_t stop_us,
                          const FocusTimer& focus_timer, double clock_s) {
  constexpr double kSlowestFactor = 1e-5;  // 0 would mean that there is none yet
  follow(timeline);
  if (scout_ && scout_->cue && scout_->cue->time_us <= now_us_) {
    if (scout_->cue->starts_election) next_election_s_ = clock_s + kBetweenTermsS;
    if (scout_->cue->is_counted) next_reply_s_ = clock_s + kBetweenRepliesS;
    scout_.reset();
  }
  factor_ = kSlowestFactor;
  if (!focus_timer.has_seen(timeline) || focus_timer.wants_stillness(clock_s) || real_s <= 0) return 0;
  const Focus& focus = focus_timer.picker().focus();
  const double unread_s = focus_timer.unread_s(clock_s);
  if (unread_s > 0 && traits_of(focus.topic).lasts != TopicTraits::Lasts::Summary) busy_s_ = 0;
  double forward_us = advance(timeline, real_s, stop_us);

  // The focus_timer may have changed its focus without an event.
  if (scout_ && !scout_->cue && scout_->serial != focus.serial) scout_.reset();
  if (!scout_) scout_.emplace(Scout{timeline.run(), focus_timer.picker(), focus.serial});
  const double longest_wait_s =
      std::max({0.0, unread_s, next_election_s_ - clock_s, next_reply_s_ - clock_s});
  find_cue(timeline, now_us_ + 1 + std::llround(forward_us * (1 + longest_wait_s / real_s)));
  const std::optional<Cue>& cue = scout_->cue;
  const double wait_s = !cue ? 0
                             : std::max({cue->changes_caption ? unread_s : 0,
                                         cue->starts_election ? next_election_s_ - clock_s : 0,
                                         cue->is_counted ? next_reply_s_ - clock_s : 0});
  const auto left_us =
      static_cast<double>((cue ? cue->time_us : scout_->run.next_due_us(timeline.journal()) - 1) - now_us_);
  // It approaches evenly, so that nothing stops and then leaps.
  forward_us = std::min(forward_us,
                        std::max(0.0, wait_s > 0 ? (left_us - 1) * real_s / (wait_s + real_s) : left_us));
  factor_ = std::max(kSlowestFactor, forward_us / 1e6 / real_s);
  return forward_us;
}

}  // namespace raftarium::viz
