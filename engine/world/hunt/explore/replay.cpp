#include "hunt/explore/replay.h"

#include <algorithm>
#include <utility>

namespace raftarium::hunt {

namespace {

using Order = sim::Command::Kind;
constexpr std::int64_t kStandsStill = -1'000'000;
// A message or a sync that takes this long never ends within a schedule.
constexpr sim::TimeUs kForeverUs = sim::kMaxLatencyUs;

bool is_request(const Transition& transition) {
  return transition.kind == Transition::Kind::Input &&
         (transition.input.kind == Input::Kind::Write || transition.input.kind == Input::Kind::Read);
}

}  // namespace

ReplayBuilder::ReplayBuilder(lab::Scenario opening, const Target& target, bool keeps_cuts)
    : scenario_(std::move(opening)), trial_(scenario_, target, Trial::Excuses::None) {
  if (scenario_.duration_us > 0) trial_.run_before(scenario_.duration_us + 1);
  freeze_network(keeps_cuts);
  freeze_members();
}

bool ReplayBuilder::act(const sim::Command& command) {
  if (trial_.is_over() || !world().check(command) || !world().in_vain(command).empty()) return false;
  scenario_.actions.push_back({command, world().now_us(), std::nullopt, std::nullopt});
  return trial_.act(command).ok();
}

bool ReplayBuilder::set_up(const sim::Command& command, SetupAction::Kind kind) {
  const bool done = act(command);
  if (done) setup_.push_back({kind, world().moments()});
  return done;
}

void ReplayBuilder::freeze_network(bool keeps_cuts) {
  // The next action makes all links alike, so a link that delivers nothing is cut first.
  for (const raft::NodeId from : world().members()) {
    for (const raft::NodeId to : world().members()) {
      if (from == to) continue;
      const sim::Link& link = world().network().link(from, to);
      if (!link.cut && (link.clogged || link.loss_per_million >= 1'000'000))
        set_up({.kind = Order::Cut, .node = from, .peer = to});
    }
  }
  // Messages that are lost already are dropped now, so that all others can be delivered.
  std::vector<std::pair<std::uint64_t, bool>> flights;
  for (const auto& [id, flight] : world().flights()) {
    const bool is_cut = world().network().link(flight.message.from, flight.message.to).cut;
    flights.emplace_back(id, is_cut || flight.fate != sim::LossReason::None);
  }
  set_up({.kind = Order::SetLink, .link = {.latency_min_us = kForeverUs}});
  if (!keeps_cuts) set_up({.kind = Order::HealAll}, SetupAction::Kind::Heal);
  for (const auto& [id, is_lost] : flights) {
    set_up({.kind = is_lost ? Order::Drop : Order::Delay,
            .message = id,
            .delay_us = is_lost ? 0 : kForeverUs});
  }
}

void ReplayBuilder::freeze_members() {
  bool has_disk_settings = false;
  for (const raft::NodeId node : world().members()) {
    set_up({.kind = Order::Drift, .node = node, .drift_ppm = kStandsStill});
    if (world().process_settings(node).is_slow()) set_up({.kind = Order::SetProcess, .node = node});
    const sim::DiskSettings& disk = world().disk_settings(node);
    had_slow_disks_ = had_slow_disks_ || disk.sync_min_us + disk.sync_mean_us > 0;
    has_disk_settings = has_disk_settings || disk != sim::DiskSettings{};
  }
  if (has_disk_settings) set_up({.kind = Order::SetDisk});
  sim::TimeUs quiet_us = world().now_us() + 1;
  if (world().requests_in(sim::RequestState::Waiting) > 0) quiet_us += world().config().latency_min_us;
  for (const raft::NodeId node : world().members()) {
    set_up({.kind = Order::Resume, .node = node}, SetupAction::Kind::Resume);
    quiet_us = std::max(quiet_us, world().sync_ends_us(node).value_or(0) + 1);
  }
  trial_.run_before(quiet_us);
}

std::optional<Failure> ReplayBuilder::perform(const std::vector<Transition>& transitions,
                                              sim::TimeUs pause_us) {
  // A request needs this long to its member, and so does an answer to its client. Earlier answers arrive before a
  // request leaves.
  const sim::TimeUs way_us = world().config().latency_min_us;
  std::vector<sim::TimeUs> times_us;
  sim::TimeUs time_us = world().now_us() / pause_us * pause_us + pause_us;
  for (const Transition& transition : transitions) {
    time_us += pause_us + (is_request(transition) ? 2 * way_us : 0);
    times_us.push_back(time_us);
  }
  for (std::size_t i = 0; i < transitions.size() && !trial_.is_over(); ++i) {
    trial_.run_before(times_us[i] - (is_request(transitions[i]) ? way_us : 0));
    if (had_slow_disks_) plan_syncs(transitions, times_us, i);
    if (!trial_.is_over() && !perform(transitions[i])) return std::nullopt;
  }
  if (!trial_.is_over()) trial_.run_before(time_us + way_us + 1);
  if (trial_.failure()) scenario_.duration_us = std::max<sim::TimeUs>(trial_.failure()->time_us, 1000);
  return trial_.failure();
}

// No command ends a sync. So a disk is told beforehand how long its next sync takes, if the transition may begin one.
void ReplayBuilder::plan_syncs(const std::vector<Transition>& transitions,
                               const std::vector<sim::TimeUs>& times_us, std::size_t at) {
  raft::NodeId node = transitions[at].node;
  for (const auto& [id, flight] : world().flights()) {
    if (transitions[at].kind == Transition::Kind::Deliver &&
        fingerprint_of(flight.message) == transitions[at].message)
      node = flight.message.to;
  }
  if (node == raft::kNone) return;
  const bool may_begin = !world().sync_ends_us(node) || transitions[at].input.kind == Input::Kind::Sync ||
                         transitions[at].input.kind == Input::Kind::Crash;
  if (!may_begin) return;
  sim::TimeUs takes_us = kForeverUs;
  for (std::size_t next = transitions.size(); next-- > at + 1;) {
    if (transitions[next].node != node) continue;
    if (transitions[next].input.kind == Input::Kind::Sync) takes_us = times_us[next] - times_us[at];
    if (transitions[next].input.kind == Input::Kind::Crash) takes_us = kForeverUs;
  }
  if (takes_us != world().disk_settings(node).sync_min_us)
    set_up({.kind = Order::SetDisk, .node = node, .disk = {.sync_min_us = takes_us}});
}

bool ReplayBuilder::perform(const Transition& transition) {
  return transition.kind == Transition::Kind::Input ? give_input(transition) : move_message(transition);
}

bool ReplayBuilder::move_message(const Transition& transition) {
  const sim::Flight* flight = nullptr;
  std::size_t equal = 0;
  for (const auto& [id, one] : world().flights()) {
    if (fingerprint_of(one.message) == transition.message && equal++ == transition.nth) flight = &one;
  }
  if (flight == nullptr) return false;
  if (transition.kind != Transition::Kind::Deliver)
    return act({.kind = transition.kind == Transition::Kind::Drop ? Order::Drop : Order::Duplicate,
                .message = flight->id});
  // Each part of a snapshot sends the next one off.
  const std::uint64_t parts_left = flight->parts - flight->part;
  bool delivered = act({.kind = Order::Deliver, .message = flight->id});
  for (std::uint64_t i = 0; i < parts_left && delivered; ++i) {
    wait(1);
    delivered = !world().flights().empty() &&
                act({.kind = Order::Deliver, .message = world().flights().rbegin()->first});
  }
  return delivered;
}

bool ReplayBuilder::give_input(const Transition& transition) {
  const raft::NodeId node = transition.node;
  switch (transition.input.kind) {
    case Input::Kind::Timeout:
      return act({.kind = Order::Timeout, .node = node});
    case Input::Kind::Heartbeat: {
      if (!world().member(node).running()) return false;
      // A clock that stands still cannot jump.
      const sim::TimeUs by_us =
          ticks_to_heartbeat(world().member(node)) * world().config().of(node).tick_us;
      set_up({.kind = Order::Drift, .node = node});
      const bool jumped =
          set_up({.kind = Order::Jump, .node = node, .delay_us = by_us}, SetupAction::Kind::Heartbeat);
      set_up({.kind = Order::Drift, .node = node, .drift_ppm = kStandsStill});
      return jumped;
    }
    case Input::Kind::Write:
    case Input::Kind::Read:
      return act(request_of(transition.input, node));
    case Input::Kind::Crash:
      return act({.kind = Order::Crash, .node = node}) && act({.kind = Order::Restart, .node = node});
    case Input::Kind::Restart:
      return act({.kind = Order::Restart, .node = node});
    default:  // a sync ends by itself
      return true;
  }
}

}  // namespace raftarium::hunt
