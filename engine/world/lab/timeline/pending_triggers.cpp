#include "lab/timeline/pending_triggers.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <utility>

#include "base/sort.h"

namespace raftarium::lab {

namespace {

using Reading = Predicate::Reading;
using Relation = Predicate::Bound::Relation;

// The quantity that the triggers of one queue wait for.
struct Watched {
  enum class Kind : std::uint8_t {
    Nothing,  // predicates without a bound, which are tried after every step
    Bound,    // one side of a comparison in their predicates
    Matches,  // how often an event has happened
    Number,   // an event's term, index or request
  };
  Kind kind = Kind::Nothing;
  Relation relation = Relation::AtLeast;
  std::optional<Predicate::Bound> bound{};
  Trigger event{};  // without term and index
};

struct Placement {
  std::string queue;  // equal for triggers that watch the same quantity
  Watched watched;
  Reading limit;
};

Reading as_reading(std::uint64_t number) { return {static_cast<std::int64_t>(number), {}}; }

Placement place_event(const Trigger& trigger) {
  Watched watched{.event = trigger};
  watched.event.term = {};
  watched.event.index = {};
  const std::uint64_t number = std::max(trigger.term.value(), trigger.index.value());
  watched.kind = number == 0 ? Watched::Kind::Matches : Watched::Kind::Number;
  if (number > 0 && !trigger.is_threshold()) watched.relation = Relation::Equal;
  std::string queue = number == 0 ? "matches" : "number";
  for (const std::uint64_t part :
       {static_cast<std::uint64_t>(trigger.kind), trigger.node.value(), trigger.peer.value(),
        trigger.message_type ? static_cast<std::uint64_t>(*trigger.message_type) + 1 : 0}) {
    queue += ' ' + std::to_string(part);
  }
  return {std::move(queue), std::move(watched), as_reading(number == 0 ? trigger.nth : number)};
}

// How many triggers have each limit, by quantity.
using BoundCounts = std::map<std::string, std::map<Reading, std::size_t>>;

// The rarest bound tells this trigger from the others. In "leaders == 1 and max_term >= 7" that is likely the second.
// Among equals, the quantity with the most limits makes the fewest queues.
Placement place_predicate(const Predicate& predicate, const BoundCounts& counts) {
  const std::vector<Predicate::Bound> bounds = predicate.bounds();
  if (bounds.empty()) return {};
  const auto rarest = std::ranges::min_element(bounds, [&](const auto& a, const auto& b) {
    const auto& of_a = counts.at(a.quantity);
    const auto& of_b = counts.at(b.quantity);
    return std::pair(of_a.at(a.limit), of_b.size()) < std::pair(of_b.at(b.limit), of_a.size());
  });
  return {rarest->quantity + std::to_string(static_cast<int>(rarest->relation)),
          {Watched::Kind::Bound, rarest->relation, *rarest},
          rarest->limit};
}

}  // namespace

struct PendingTriggers::Index {
  const Scenario* scenario = nullptr;
  std::vector<Watched> watched;                      // by queue
  std::vector<std::size_t> queue_of;                 // by action
  std::vector<Reading> limit_of;                     // by action
  std::multimap<std::string, std::size_t> sleepers;  // queues by the key that wakes them

  // Whether a quantity that moves towards the queue's limits reaches `a` after `b`.
  bool is_later(std::size_t queue, const Reading& a, const Reading& b) const {
    return watched[queue].relation == Relation::AtMost ? a < b : b < a;
  }
};

PendingTriggers::PendingTriggers(const Scenario& scenario) {
  BoundCounts counts;
  for (const Action& action : scenario.actions) {
    if (!action.when || !action.skip.empty()) continue;
    ++pending_;
    if (!action.when->predicate) continue;
    for (const Predicate::Bound& bound : action.when->predicate->bounds())
      ++counts[bound.quantity][bound.limit];
  }
  if (pending_ == 0) return;
  auto index = std::make_shared<Index>();
  index->scenario = &scenario;
  index->queue_of.resize(scenario.actions.size());
  index->limit_of.resize(scenario.actions.size());
  left_.resize(scenario.actions.size());
  std::map<std::string, std::size_t> queue_named;
  for (std::uint32_t action = 0; action < scenario.actions.size(); ++action) {
    const std::optional<Trigger>& when = scenario.actions[action].when;
    if (!when || !scenario.actions[action].skip.empty()) continue;
    Placement placement = when->predicate ? place_predicate(*when->predicate, counts) : place_event(*when);
    const auto [named, is_new] = queue_named.try_emplace(placement.queue, queues_.size());
    if (is_new) {
      const std::optional<Predicate::Bound>& bound = placement.watched.bound;
      const bool sleeps =
          bound && bound->key && scenario.cluster.logs.empty();  // initial logs write a key too
      if (sleeps) index->sleepers.emplace(*bound->key, queues_.size());
      if (!sleeps) awake_.push_back(queues_.size());
      queues_.push_back({.sleeps = sleeps});
      index->watched.push_back(std::move(placement.watched));
    }
    queues_[named->second].actions.push_back(action);
    index->queue_of[action] = named->second;
    index->limit_of[action] = std::move(placement.limit);
    left_[action] = when->nth;
  }
  for (std::size_t queue = 0; queue < queues_.size(); ++queue) {
    base::sort_stably(queues_[queue].actions, [&](std::uint32_t a, std::uint32_t b) {
      return index->is_later(queue, index->limit_of[a], index->limit_of[b]);
    });
  }
  index_ = std::move(index);
}

void PendingTriggers::collect_reached(std::size_t queue, const Reading& reading,
                                      std::vector<std::uint32_t>& due) const {
  const std::vector<std::uint32_t>& actions = queues_[queue].actions;
  auto at = std::ranges::partition_point(actions, [&](std::uint32_t action) {
    return index_->is_later(queue, index_->limit_of[action], reading);
  });
  const bool only_equal = index_->watched[queue].relation == Relation::Equal;
  for (; at != actions.end() && (!only_equal || index_->limit_of[*at] == reading); ++at) due.push_back(*at);
}

// Adds the queue's triggers that the last step may have fired.
void PendingTriggers::collect(std::size_t queue, const sim::World& world, std::vector<std::uint32_t>& due) {
  const Watched& watched = index_->watched[queue];
  Queue& waiting = queues_[queue];
  if (watched.kind == Watched::Kind::Nothing) {
    due.append_range(waiting.actions);
    return;
  }
  if (watched.bound) {
    if (const auto reading = watched.bound->read(world)) collect_reached(queue, *reading, due);
    return;
  }
  const std::uint32_t matches_before = waiting.matches;
  for (const sim::Event& event : world.events()) {
    if (!watched.event.matches(event)) continue;
    ++waiting.matches;
    if (watched.kind == Watched::Kind::Number)
      collect_reached(queue, as_reading(watched.event.number_of(event)), due);
  }
  if (watched.kind == Watched::Kind::Number || waiting.matches == matches_before) return;
  const std::size_t first = due.size();
  collect_reached(queue, as_reading(waiting.matches), due);
  for (const std::uint32_t action : std::span(due).subspan(first)) left_[action] -= matches_before;
}

void PendingTriggers::wake_queues(const sim::World& world) {
  const auto& sleepers = index_->sleepers;
  if (sleepers.empty()) return;
  const auto wake = [&](auto from, auto to) {
    for (; from != to; ++from) {
      if (std::exchange(queues_[from->second].sleeps, false)) awake_.push_back(from->second);
    }
  };
  // Real disks may hold any key from an earlier run.
  if (world.disk(raft::NodeId(1)) == nullptr) return wake(sleepers.begin(), sleepers.end());
  for (; seen_requests_ < world.requests().size(); ++seen_requests_) {
    const auto [from, to] = sleepers.equal_range(world.requests()[seen_requests_].key());
    wake(from, to);
  }
}

std::vector<FiredTrigger> PendingTriggers::pull(const sim::World& world) {
  if (empty()) return {};
  wake_queues(world);
  std::vector<std::uint32_t> due;
  for (const std::size_t queue : awake_) collect(queue, world, due);
  std::ranges::sort(due);
  due.erase(std::ranges::unique(due).begin(), due.end());
  tries_ += awake_.size() + due.size();
  std::vector<FiredTrigger> fired;
  for (const std::uint32_t action : due) {
    const std::optional<Trigger>& when = index_->scenario->actions[action].when;
    const auto message = when ? when->pull(world, left_[action]) : std::nullopt;
    if (!message) continue;
    fired.push_back({action, *message});
    std::vector<std::uint32_t>& actions = queues_[index_->queue_of[action]].actions;
    actions.erase(std::ranges::find(actions | std::views::reverse, action).base() - 1);
    --pending_;
  }
  if (!fired.empty())
    std::erase_if(awake_, [&](std::size_t queue) { return queues_[queue].actions.empty(); });
  return fired;
}

std::uint32_t PendingTriggers::left(std::size_t action) const {
  const std::size_t queue = index_->queue_of[action];
  const bool is_counted = left_[action] > 0 && index_->watched[queue].kind == Watched::Kind::Matches;
  return left_[action] - (is_counted ? queues_[queue].matches : 0);
}

}  // namespace raftarium::lab
