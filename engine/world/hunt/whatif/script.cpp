#include "hunt/whatif/script.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/check.h"

namespace raftarium::hunt {

namespace {

using Act = sim::Command::Kind;
using raft::NodeId;

sim::TimeUs next_millisecond(sim::TimeUs time_us) { return time_us / 1000 * 1000 + 1000; }

class RulesWithExceptions final : public sim::ChangedRules {
 public:
  RulesWithExceptions(std::shared_ptr<const sim::ChangedRules> rules,
                      std::function<bool(const raft::Ruling&)> is_spared)
      : rules_(std::move(rules)), is_spared_(std::move(is_spared)) {}
  bool answers(raft::Condition condition) const override { return rules_->answers(condition); }
  std::int64_t answer(const raft::Ruling& question) const override {
    return is_spared_(question) ? question.standard : rules_->answer(question);
  }
  std::string_view expression(raft::Condition condition) const override {
    return rules_->expression(condition);
  }

 private:
  std::shared_ptr<const sim::ChangedRules> rules_;
  std::function<bool(const raft::Ruling&)> is_spared_;
};

}  // namespace

lab::Scenario with_exceptions(lab::Scenario run, std::function<bool(const raft::Ruling&)> is_spared) {
  run.cluster.changed_rules =
      std::make_shared<RulesWithExceptions>(run.cluster.changed_rules, std::move(is_spared));
  return run;
}

bool is_same_question(const raft::Ruling& a, const raft::Ruling& b) {
  return a.condition == b.condition && a.node == b.node && a.peer == b.peer && a.values == b.values;
}

sim::WorldConfig with_rules_of(const sim::WorldConfig& rules, sim::WorldConfig cluster) {
  cluster.changed_rules = rules.changed_rules;
  cluster.no_op_entry = rules.no_op_entry;
  return cluster;
}

Script::Script(const sim::WorldConfig& cluster, lab::SearchCoverage* coverage)
    : world_(std::move(sim::World::create(cluster).value())), coverage_(coverage) {
  world_.stop_digesting();
}

lab::Scenario Script::scenario() const {
  std::vector<lab::Action> actions;
  for (const Past* past = past_.get(); past != nullptr; past = past->before.get())
    actions.push_back({past->command, past->at_us});
  std::ranges::reverse(actions);
  for (const Hold& hold : holds_) actions[hold.action].command.link.latency_min_us = hold.latency_us;
  return {.cluster = world_.config(), .duration_us = world_.now_us(), .actions = std::move(actions)};
}

void Script::note_departures() {
  constexpr std::ptrdiff_t kMaxKept = 12;
  if (world_.events().empty()) return;  // the next moment has them
  for (const sim::Mistake& mistake : world_.mistakes()) {
    ++departures_;
    const auto is_alike = [&](const sim::Mistake& kept) {
      return !kept.ruling || !mistake.ruling || kept.ruling->condition == mistake.ruling->condition;
    };
    const auto is_repeated = [&](const sim::Mistake& kept) {
      return kept.ruling && mistake.ruling && is_same_question(*kept.ruling, *mistake.ruling) &&
             kept.ruling->index == mistake.ruling->index;
    };
    if (coverage_ == nullptr && std::ranges::none_of(first_departures_, is_repeated) &&
        std::ranges::count_if(first_departures_, is_alike) < kMaxKept)
      first_departures_.push_back(mistake);
    if (coverage_ != nullptr && mistake.ruling)
      ++coverage_->departures.at(static_cast<std::size_t>(mistake.ruling->condition));
  }
}

bool Script::act(const sim::Command& command) {
  if (is_harmed() || !world_.in_vain(command).empty() || !world_.apply(command)) return false;
  note_departures();
  past_ = std::make_shared<const Past>(Past{command, world_.now_us(), std::move(past_)});
  ++action_count_;
  return true;
}

// Leaves out what is due at the end, because a scenario's actions come first at their time.
void Script::wait(sim::TimeUs time_us, base::FunctionRef<bool()> is_done) {
  sim::TimeUs end_us = world_.now_us() + time_us;
  while (!is_harmed() && world_.next_due_us() < end_us) {
    world_.step();
    if (world_.events().empty()) continue;
    note_departures();
    if (is_done && is_done()) end_us = std::min(end_us, next_millisecond(world_.now_us()));
  }
  if (!is_harmed()) world_.advance_to(end_us);
}

void Script::write(NodeId through, std::uint32_t count) {
  if (count > 1) {
    act({.kind = Act::Load, .node = through, .key = "k", .load = {.clients = count, .count = count}});
  } else {
    act({.kind = Act::Put,
         .node = through,
         .key = "x",
         .value = std::to_string(world_.requests().size() + 1)});
  }
}

void Script::repair() {
  act({.kind = Act::HealAll});
  for (const NodeId node : world_.members()) act({.kind = Act::Restart, .node = node});
}

void Script::settle() {
  repair();
  wait(2 * kScriptHeartbeatUs);
  if (world_.leader() != raft::kNone) write(world_.leader());
  wait(4 * kScriptHeartbeatUs);
}

void Script::hold(NodeId from, NodeId to) {
  if (is_holding_ || from == to) return;
  is_holding_ =
      act({.kind = Act::SetLink, .node = from, .peer = to, .link = {.latency_min_us = sim::kMaxLatencyUs}});
  if (is_holding_) holds_.push_back({action_count_ - 1, from, to, world_.now_us()});
}

void Script::end_hold() {
  if (!std::exchange(is_holding_, false)) return;
  Hold& hold = holds_.back();
  hold.end_us = world_.now_us();
  act({.kind = Act::SetLink,
       .node = hold.from,
       .peer = hold.to,
       .link = {.latency_min_us = kScriptLatencyUs}});
}

sim::TimeUs Script::release(const sim::Flight& held) {
  const auto covers = [](const Hold& hold, const sim::Flight& flight) {
    return hold.from == flight.from() && hold.to == flight.to() && hold.begin_us <= flight.sent_us &&
           flight.sent_us < hold.end_us;
  };
  const auto hold = std::ranges::find_if(holds_, [&](const Hold& one) { return covers(one, held); });
  if (hold == holds_.end()) return 0;
  std::vector<std::pair<std::uint64_t, sim::TimeUs>> sent;
  for (const auto& [id, flight] : world_.flights()) {
    if (is_held(flight) && covers(*hold, flight)) sent.emplace_back(id, flight.sent_us);
  }
  hold->latency_us = next_millisecond(world_.now_us() - sent.front().second);
  sim::TimeUs delay_us = 0;
  for (const auto& [id, sent_us] : sent) {
    delay_us = sent_us + hold->latency_us - world_.now_us();
    CHECK(world_.apply({.kind = Act::Deliver, .message = id}).ok() &&
              world_.apply({.kind = Act::Delay, .message = id, .delay_us = delay_us}).ok(),
          "message ", id);
  }
  return next_millisecond(delay_us);
}

}  // namespace raftarium::hunt
