#include "sim/client_histories.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "sim/world.h"

namespace raftarium::sim {

namespace {

Fact outcome_of(const Request& request) {
  const bool answered = request.state == RequestState::Committed;
  return {answered ? request.answered_by : request.at, request.done_event,
          base::text("request ", request.id, " (", describe(request), ") ",
                     answered ? "is answered" : "is given up",
                     answered && request.is_read() ? ": " + told(request) : "")};
}

Violation contradiction_between(const Request& one, const Request& other, const std::string& why) {
  Violation violation{.property = Property::Linearizability,
                      .nodes = {},
                      .why = "the clients' histories alone: " + why,
                      .earlier = outcome_of(one),
                      .later = outcome_of(other)};
  if (violation.later.event < violation.earlier.event) std::swap(violation.earlier, violation.later);
  violation.event = violation.last_event = violation.later.event;
  violation.time_us = violation.last_us = std::max(one.done_us, other.done_us);
  if (violation.later.node != raft::kNone) violation.nodes.push_back(violation.later.node);
  return violation;
}

}  // namespace

LinearizabilityVerdict check_client_histories(const World& world, std::uint64_t max_states) {
  const WorldConfig& config = world.config();
  std::vector<Operation> history = history_of(world.requests());
  // The initial entries that were committed are writes that nobody was told of. Their versions keep them in order.
  for (std::size_t at = 0;; ++at) {
    const auto term = world.checkers().committed_term(config.first_index() + at);
    const auto has_entry = [&](const std::vector<raft::Term>& log) {
      return at < log.size() && log[at] == term;
    };
    if (!term || std::ranges::none_of(config.logs, has_entry)) break;
    const kv::Command write = initial_write(*term, at + 1);
    history.push_back({.kind = Operation::Kind::Write,
                       .key = write.key,
                       .value = write.value,
                       .version = static_cast<std::int64_t>(at + 1)});
  }
  return check_linearizability(history, max_states);
}

std::vector<Violation> all_violations(const World& world) {
  constexpr std::uint64_t kSpareStates = 2000;  // few enough for each frame of the screen
  std::vector<Violation> all = world.violations();
  const RequestList& requests = world.requests();
  const auto is_of_order = [](const Violation& one) { return one.property == Property::Linearizability; };
  const auto has_seen_it = [&](const Request& request) {
    return (request.is_read() || request.is_conditional()) && request.done_event >= all.front().event;
  };
  if (all.empty() || std::ranges::any_of(all, is_of_order) || std::ranges::none_of(requests, has_seen_it))
    return all;
  const auto verdict = check_client_histories(world, requests.size() + kSpareStates);
  if (verdict.kind == LinearizabilityVerdict::Kind::Broken)
    all.push_back(contradiction_between(requests[verdict.numbers.front() - 1],
                                        requests[verdict.numbers.back() - 1], verdict.why));
  return all;
}

}  // namespace raftarium::sim
