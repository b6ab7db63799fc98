// The clients. Each request has a client of its own, whose links never fail. It sends its operation once. Only after a
// definite error does it send a new one, to the next server.

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "check/run/run.h"
#include "json/json_view.h"

namespace raftarium::check {

std::size_t Run::open_request(const sim::Command& command, std::size_t load, std::uint32_t client) {
  using Kind = sim::Operation::Kind;
  const Kind kind = command.kind == sim::Command::Kind::Put    ? Kind::Write
                    : command.kind == sim::Command::Kind::Swap ? Kind::Swap
                                                               : Kind::Read;
  const std::size_t number = requests_.size() + 1;
  requests_.push_back({{kind, number, command.key, command.value, command.expected},
                       command.node,
                       raft::kNone,
                       now_us_ + cluster().request_deadline_us,
                       load,
                       client});
  ++played_.outcomes.requests;
  ask(number);
  return number;
}

void Run::ask(std::size_t number) {
  constexpr TimeUs kToServerUs = 1000;
  Request& request = requests_[number - 1];
  const NodeId best = leader() != raft::kNone ? leader() : last_answered_;
  if (request.through != raft::kNone) {
    request.asked = request.through;
  } else if (request.attempts == 0) {
    request.asked = best != raft::kNone ? best : NodeId(number % servers_.size() + 1);
  } else {
    request.asked = NodeId(request.asked.value() % servers_.size() + 1);
  }
  agenda_.add(now_us_ + cluster().request_timeout_us, sim::Due::Kind::Timeout, number, ++request.attempts);
  post_locally({Line::Kind::Sent, 0, 0, base::text("c", number), server_name(request.asked),
                history_.call(request.operation, recording_.lines.size())},
               now_us_ + kToServerUs);
}

void Run::take_answer(const Line& answer) {
  const std::size_t line = recording_.lines.size() - 1;
  const std::uint64_t client = client_named(answer.to);
  const auto outcome = history_.take(client, json::view_of(answer.text), line);
  if (!outcome) {
    return fail(Rule::Protocol, answer.from + " answers " + answer.to + " with " + outcome.error().message,
                {recording_.sent[answer.number - 1]});
  }
  if (!*outcome) return;
  Request& request = requests_[static_cast<std::size_t>(client) - 1];
  if (**outcome == Outcome::Done) {
    request.is_done = true;
    ++played_.outcomes.answered;
    last_answered_ = server_named(answer.from);
  }
  const TimeUs again_us = now_us_ + timeout_us() / 5 + 1;
  const bool asks_again = **outcome == Outcome::Refused && request.through == raft::kNone &&
                          !request.has_ended && again_us < request.deadline_us;
  if (!asks_again) return end_request(request);
  ++request.attempts;  // its timeout no longer counts
  agenda_.add(again_us, sim::Due::Kind::Ask, client, 0);
}

void Run::end_request(Request& request) {
  if (std::exchange(request.has_ended, true) || request.load == 0) return;
  const sim::Load& load = loads_[request.load - 1].command.load;
  if (!load.open) agenda_.add(now_us_ + load.every_us, sim::Due::Kind::Load, request.load, request.client);
}

void Run::begin_load(const sim::Command& command) {
  // The streams do not depend on loads with other keys, so removing one of those changes nothing here.
  base::Hasher identity;
  identity.add(command.key);
  identity.add(static_cast<std::uint64_t>(std::ranges::count_if(
      loads_, [&](const Loading& other) { return other.command.key == command.key; })));
  loads_.push_back({command});
  for (std::uint32_t client = 0; client < (command.load.open ? 1 : command.load.clients); ++client) {
    loads_.back().streams.emplace_back(sim::StreamKind::Client, identity.digest(), client);
    next_of_load(loads_.size(), client);
  }
}

void Run::next_of_load(std::size_t load, std::uint32_t client) {
  Loading& loading = loads_[load - 1];
  const sim::Load& wanted = loading.command.load;
  if (loading.made == wanted.count || recording_.ending_us || is_over()) return;
  ++loading.made;
  sim::Dice dice = randomness_.of_load(loading.streams[client]);
  const bool reads = dice.chance(wanted.reads_per_million);
  open_request({.kind = reads ? sim::Command::Kind::Read : sim::Command::Kind::Put,
                .node = loading.command.node,
                .key = base::text(loading.command.key, dice.below(std::max(wanted.keys, 1U))),
                .value = reads ? std::string() : base::text(requests_.size() + 1)},
               load, client);
  if (wanted.open)
    agenda_.add(now_us_ + dice.exponential(wanted.every_us), sim::Due::Kind::Load, load, client);
}

}  // namespace raftarium::check
