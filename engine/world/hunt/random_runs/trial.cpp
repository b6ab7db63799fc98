#include "hunt/random_runs/trial.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "hunt/random_runs/health.h"
#include "sim/client_histories.h"

namespace raftarium::hunt {

Trial::Trial(const lab::Scenario& scenario, Target target, Excuses excuses)
    : run_(std::make_shared<const lab::Scenario>(scenario)),
      journal_(lab::journal_of(scenario)),
      target_(std::move(target)),
      excuses_(excuses),
      timeout_us_(longest_timeout_us(scenario.cluster)) {
  run_.stop_telling();
}

void Trial::run_before(sim::TimeUs time_us, Stop stop) {
  const sim::World& now = world();
  while (!journal_.empty() && now.steps() <= journal_.back().step && run_.next_due_us(journal_) < time_us) {
    run_.step(journal_);
    look();
  }
  while (now.next_due_us() < time_us) {
    run_.step();
    if (now.events().empty()) continue;
    look();
    if (is_over()) return;
    if (stop && std::ranges::any_of(now.events(), stop)) time_us = now.now_us() + 1;
  }
  if (!is_over()) run_.advance_to(time_us);
}

base::Status Trial::act(const sim::Command& command) {
  base::Status status = run_.act(command);
  if (status) look();
  return status;
}

void Trial::look() {
  const sim::World& now = world();
  if (now.now_us() <= target_.from_us) last_step_ = now.steps() + kMostSteps;
  for (const sim::Event& event : now.events()) {
    census_.note(now, event);
    if (event.kind != sim::Event::Kind::Sent && event.kind != sim::Event::Kind::Delivered) note(event);
  }
  if (target_.goal && now.now_us() >= target_.from_us && target_.goal->holds(now))
    fail(goal_met(*target_.goal, now.now_us()));
}

void Trial::note(const sim::Event& event) {
  using Kind = sim::Event::Kind;
  switch (event.kind) {
    case Kind::Acted:
      return note_act(event);
    case Kind::StorageFailed:
      last_fault_us_ = event.time_us;
      return;
    case Kind::Raft:
      if (event.raft.kind != raft::Event::Kind::BecameLeader) return;
      last_election_us_ = event.time_us;
      ++elections_;
      return;
    case Kind::Violated:
      return note_violations();
    case Kind::Lost:
      if (event.loss == sim::LossReason::NetworkFull) note_full_network();
      return;
    default:
      return;
  }
}

void Trial::note_act(const sim::Event& event) {
  const bool in_vain = world().events().back().kind == sim::Event::Kind::ActRefused;
  if (event.action != 0 && !in_vain) effective_.push_back(event.action);
  const sim::Command& command = *event.command;
  if (sim::is_of_clients(command.kind)) return;
  last_fault_us_ = event.time_us;
  held_up_us_ = held_up_until_us(world());
  const bool is_wiped = command.kind == sim::Command::Kind::Wipe;
  if (is_wiped && (!command.joins || !may_be_replaced(world(), command.node)))
    blank_.push_back(command.node);
  if (is_wiped) wiped_.push_back(command.node);
  if (command.kind == sim::Command::Kind::Restart && std::erase(wiped_, command.node) > 0)
    replaced_in_ = world().steps();
}

void Trial::note_violations() {
  const std::vector<sim::Violation>& all = world().violations();
  const auto first_new =
      all.begin() + static_cast<std::ptrdiff_t>(std::exchange(violations_seen_, all.size()));
  if (!blank_.empty() && excuses_ == Excuses::LostDisks) return;
  for (const sim::Violation& violation : sim::gravest_first({first_new, all.end()})) {
    // The checkers warn of terms that went with disks. No member counted on those of a machine that was removed.
    if (violation.property == sim::Property::MonotonicTerm && replaced_in_ == world().steps() &&
        excuses_ == Excuses::LostDisks)
      continue;
    fail({{Reason::Kind::Violation, violation.property}, violation.time_us, violation.why});
  }
}

// A burst right after a fault is no flood, and neither are messages that wait for a link or a process. A network with a
// low limit is meant to overflow.
void Trial::note_full_network() {
  constexpr std::int64_t kUsualLimit = 10'000;
  const sim::World& now = world();
  held_up_us_ = std::max(held_up_us_, now.now_us());  // healthy links lose messages too
  if (now.config().max_messages_in_flight < kUsualLimit) return;
  if (now.now_us() < last_fault_us_ + kUsualTimeouts * timeout_us_ || std::exchange(was_full_, true))
    return;
  const auto waiting = std::ranges::count_if(
      now.flights(), [&](const auto& item) { return item.second.deliver_us < now.now_us(); });
  if (waiting > kUsualLimit / 10) return;
  const auto is_full = lab::Predicate::parse("faults(network_full) > 0");
  fail({{Reason::Kind::Flood},
        now.now_us(),
        base::text("the members exchange messages until ", now.flights().size(),
                   " messages fill the network"),
        lab::Expectation{lab::Expectation::Kind::Never, *is_full, 0, now.now_us()}});
}

void Trial::fail(Failure failure) {
  if (!failure_ && failure.time_us >= target_.from_us && target_.wants(failure.reason))
    failure_ = std::move(failure);
}

void Trial::finish(sim::TimeUs end_us) {
  if (!is_over()) judge_progress(end_us);
  if (!is_over()) judge_histories();
}

void Trial::judge_progress(sim::TimeUs end_us) {
  const sim::TimeUs since_us = std::max(world().now_us(), end_us - kJudgedTimeouts * timeout_us_);
  run_before(since_us);
  if (is_over()) return;
  const ProgressJudge judge(world(), blank_);
  const std::uint64_t elections_before = elections_;
  run_before(end_us);
  // After an excused violation the logs may differ for good.
  const bool is_split = !blank_.empty() && !world().violations().empty();
  judged_ = !is_over() && !is_split && !target_.goal &&
            last_fault_us_ <= end_us - kCalmTimeouts * timeout_us_ &&
            held_up_us_ <= end_us - kUnhinderedTimeouts * timeout_us_ && judge.applies(world());
  if (!judged_) return;
  if (auto failure = judge.judge(world(), elections_ - elections_before)) fail(std::move(*failure));
}

// Gives up early, because many unanswered writes would make the search take longer than the random run.
void Trial::judge_histories() {
  constexpr std::uint64_t kMaxStates = 2000;
  const Reason reason{Reason::Kind::Violation, sim::Property::Linearizability};
  if (!blank_.empty() || !target_.wants(reason) || !world().violations().empty()) return;
  const auto verdict = sim::check_client_histories(world(), kMaxStates);
  searched_ = verdict.kind != sim::LinearizabilityVerdict::Kind::Unknown;
  if (verdict.kind == sim::LinearizabilityVerdict::Kind::Broken)
    fail({reason, world().now_us(), verdict.why});
}

Coverage Trial::coverage() const {
  Coverage all = census_.coverage(world());
  if (world().steps() >= last_step_) all.totals["given_up"] = 1;
  if (target_.goal) all.totals["for_a_goal"] = 1;
  if (!failure_ && !target_.goal && !world().violations().empty()) all.totals["violations_excused"] = 1;
  if (searched_) all.totals["histories_searched"] = 1;
  if (!judged_) return all;
  all.totals["progress_judged"] = 1;
  if (!failure_ && world().leader() != raft::kNone &&
      last_election_us_ <= last_fault_us_ + kUsualTimeouts * timeout_us_)
    all.totals["led_within_3_timeouts"] = 1;
  return all;
}

}  // namespace raftarium::hunt
