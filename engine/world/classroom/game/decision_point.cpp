// Finds decisions, and judges the answers.

#include "classroom/game/decision_point.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "classroom/game/decision_parts.h"
#include "lab/timeline/decisions.h"

namespace raftarium::classroom {

namespace {

using raft::Index;
using raft::Role;
using raft::Rule;

std::optional<DecisionPoint::Kind> decision_kind_of(raft::MessageType type) {
  switch (type) {
    case raft::MessageType::MsgVote:
      return DecisionPoint::Kind::VoteRequest;
    case raft::MessageType::MsgVoteResp:
      return DecisionPoint::Kind::VoteReply;
    case raft::MessageType::MsgApp:
      return DecisionPoint::Kind::Append;
    case raft::MessageType::MsgAppResp:
      return DecisionPoint::Kind::AppendReply;
    default:
      return std::nullopt;
  }
}

// Needs no copy of the world, and is true for most messages.
bool is_routine(const raft::Message& message, DecisionPoint::Kind kind, const member::Member& player) {
  const raft::RawNode& node = player.node();
  if (message.term > node.term() || kind == DecisionPoint::Kind::VoteRequest) return false;
  if (kind == DecisionPoint::Kind::VoteReply) return node.role() != Role::Candidate;
  if (kind == DecisionPoint::Kind::AppendReply) {
    return node.role() != Role::Leader ||
           (message.reject ? message.term < node.term() : message.index <= node.commit());
  }
  return message.term == node.term() && node.role() == Role::Follower && message.entries.empty() &&
         message.commit <= node.commit() && message.index == player.storage().last_index() &&
         node.term_of(message.index).term == message.log_term;
}

// Takes the next step. Returns nullopt unless it hands this message to the player, and no other.
std::optional<Handling> handle_on_copy(sim::World world, const DecisionPoint& point) {
  const raft::NodeId player = point.message.to;
  lab::DecisionLog log;
  world.stop_digesting();
  log.observe_step(world, world, [&] { world.step(); });
  bool has_arrived = false;
  for (const sim::Event& event : world.events()) {
    if (event.kind != sim::Event::Kind::Delivered || event.node != player) continue;
    if (event.message_id != point.id) return std::nullopt;
    has_arrived = true;
  }
  if (!has_arrived || !world.member(player).running()) return std::nullopt;
  Handling handling{world.member(player).status(), {}};
  for (lab::TimedDecision& one : log.decisions) {
    if (one.decision.node == player && !one.decision.ruling)
      handling.decisions.push_back(std::move(one.decision));
  }
  return handling;
}

template <class Number>
std::int64_t as_field(Number number) {
  return static_cast<std::int64_t>(number.value());
}

const raft::ProgressView* progress_in(const raft::Status& status, raft::NodeId peer) {
  const auto found = std::ranges::find(status.progress, peer, &raft::ProgressView::id);
  return found == status.progress.end() ? nullptr : &*found;
}

// With all fields, whether or not the decision asks for them.
sim::Choice choice_made(const DecisionPoint& point, const Handling& handling) {
  const raft::Status& after = handling.after;
  const raft::Decision* reply =
      handling.by(point.kind == DecisionPoint::Kind::VoteRequest ? Rule::Vote : Rule::AppendConsistency);
  const raft::ProgressView* sender = progress_in(after, point.message.from);
  const bool deletes = handling.by(Rule::AppendConflict) != nullptr;
  return {.term = as_field(after.hard_state.term),
          .role = static_cast<std::int64_t>(after.soft_state.role),
          .accepts = reply != nullptr && reply->taken ? 1 : 0,
          .deletes = deletes ? as_field(point.before.last_index) + 1 - as_field(point.unconfirmed) : 0,
          .commit = as_field(after.hard_state.commit),
          .next = sender != nullptr ? as_field(sender->next) : sim::Choice::kOpen};
}

sim::Choice only_asked(const DecisionPoint& point, const sim::Choice& choice) {
  sim::Choice asked;
  for (const Prompt& prompt : point.prompts) {
    if (applies(point, prompt, asked)) asked.*prompt.field = choice.*prompt.field;
  }
  return asked;
}

void add_log(DecisionPoint& point, const raft::RawNode& node) {
  const raft::Message& message = point.message;
  const Index last = point.before.last_index;
  Index end = last;
  if (point.kind == DecisionPoint::Kind::Append) {
    point.unconfirmed = std::min(message.index, last) + 1;
    for (const raft::Entry& entry : message.entries) {
      if (entry.index == point.unconfirmed && node.term_of(entry.index).term == entry.term)
        ++point.unconfirmed;
    }
    end = std::min(std::max(last, message.index + message.entries.size()), point.unconfirmed + 3);
  }
  if (point.kind == DecisionPoint::Kind::AppendReply && point.before.soft_state.role == Role::Leader) {
    std::vector<Index> matches;
    for (const raft::ProgressView& peer : point.before.progress) {
      const bool is_news = peer.id == message.from && !message.reject && message.index > peer.match;
      if (!peer.is_learner) matches.push_back(is_news ? std::min(message.index, last) : peer.match);
    }
    std::ranges::sort(matches, std::greater<>());
    if (!matches.empty()) point.on_majority = matches[matches.size() / 2];
    end = std::min(last, std::max(message.index, point.on_majority) + 2);
  }
  point.first_shown = std::max(point.before.first_index,
                               Index(end.value() > kShownEntries ? end.value() - kShownEntries + 1 : 1));
  for (Index index = point.first_shown; index <= std::min(last, end); ++index)
    point.log.push_back(node.term_of(index).term);
}

// False for joint configurations, leases, compacted entries and the like, and if the card cannot show all that matters.
bool follows_from_figure_2(const DecisionPoint& point, const Handling& handling) {
  const raft::Status& before = point.before;
  const raft::Message& message = point.message;
  const raft::ConfState& cluster = before.conf_state;
  if (!cluster.voters_outgoing.empty() || !cluster.has_voter(before.id) ||
      !cluster.has_voter(message.from) || before.soft_state.role == Role::PreCandidate)
    return false;
  for (const Rule rule : {Rule::LeaderStickiness, Rule::AppendOutdated, Rule::ImpossibleMessage,
                          Rule::UnknownPeer, Rule::CommitFromVotes, Rule::ApplyChange}) {
    if (handling.by(rule) != nullptr) return false;
  }
  const auto is_shown = [&](Index index) {
    return index >= point.first_shown || (index.is_zero() && point.first_shown == Index(1));
  };
  const raft::HardState& after = handling.after.hard_state;
  if (point.kind == DecisionPoint::Kind::Append) {
    const raft::Decision* commit = handling.by(Rule::AppendCommit);
    const Index by_figure_2 = std::min(message.commit, message.index + message.entries.size());
    return is_shown(message.index) &&
           (commit == nullptr || after.commit == std::max(by_figure_2, before.hard_state.commit));
  }
  if (point.kind != DecisionPoint::Kind::AppendReply || message.term != before.hard_state.term) return true;
  const raft::Decision* news = handling.by(message.reject ? Rule::AppendFailed : Rule::AppendSucceeded);
  // Its own entries count only once they are synced.
  return news != nullptr && news->taken && progress_in(before, before.id)->match == before.last_index &&
         (point.on_majority <= before.hard_state.commit || is_shown(point.on_majority));
}

}  // namespace

const raft::Decision* Handling::by(Rule rule) const {
  const auto found = std::ranges::find(decisions, rule, &raft::Decision::rule);
  return found == decisions.end() ? nullptr : &*found;
}

std::string why_unplayable(const sim::WorldConfig& cluster) {
  if (cluster.dialect != raft::Dialect::paper())
    return "You can play a server only in the paper's dialect, without options.";
  if (cluster.bugs.any() || cluster.changed_rules != nullptr)
    return "You can play a server only under the real rules. Switch off the bugs and the changed rules.";
  return {};
}

std::optional<DecisionPoint> decision_point_of(const sim::World& world, raft::NodeId player) {
  if (player.value() > world.config().members || world.process(player) != sim::ProcessState::Running)
    return std::nullopt;
  const member::Member& member = world.member(player);
  for (const auto& [id, flight] : world.flights()) {
    if (flight.message.to != player || flight.deliver_us > world.next_due_us()) continue;
    const std::optional<DecisionPoint::Kind> kind = decision_kind_of(flight.message.type);
    if (!kind || flight.fate != sim::LossReason::None || is_routine(flight.message, *kind, member))
      continue;
    DecisionPoint point{*kind, id, world.next_due_us(), flight.message};
    const std::optional<Handling> handling = handle_on_copy(world, point);
    if (!handling) continue;
    point.before = member.status();
    add_log(point, member.node());
    if (!follows_from_figure_2(point, *handling)) return std::nullopt;
    point.right = choice_made(point, *handling);
    add_prompts(point, *handling, world);
    point.right = only_asked(point, point.right);
    return point;
  }
  return std::nullopt;
}

bool repeats(const DecisionPoint& point, const DecisionPoint& earlier) {
  const auto facts = [](const DecisionPoint& one) {
    const raft::Message& message = one.message;
    const raft::Status& state = one.before;
    return std::tuple(one.kind, message.from, message.term, message.index, message.log_term, message.commit,
                      message.entries.size(), message.reject, state.hard_state, state.soft_state.role,
                      state.last_index, state.last_term);
  };
  return facts(point) == facts(earlier) && point.right == earlier.right;
}

bool applies(const DecisionPoint& point, const Prompt& prompt, const sim::Choice& choice) {
  using sim::Choice;
  if (prompt.field == &Choice::term || prompt.field == &Choice::role || prompt.field == &Choice::accepts)
    return true;
  if (point.kind == DecisionPoint::Kind::Append) return choice.accepts != 0;
  return choice.role != static_cast<std::int64_t>(Role::Follower);
}

bool is_complete(const DecisionPoint& point, const sim::Choice& choice) {
  return std::ranges::none_of(point.prompts, [&](const Prompt& prompt) {
    return applies(point, prompt, choice) && choice.*prompt.field == sim::Choice::kOpen;
  });
}

const Prompt* first_mistake(const DecisionPoint& point, const sim::Choice& choice) {
  for (const Prompt& prompt : point.prompts) {
    if (applies(point, prompt, point.right) && choice.*prompt.field != point.right.*prompt.field)
      return &prompt;
  }
  return nullptr;
}

const Prompt& main_prompt(const DecisionPoint& point) {
  const auto weight = [](Situation situation) {
    switch (situation) {
      case Situation::CommitStays:
        return 0;
      case Situation::HigherTerm:
        return 1;
      case Situation::Matches:
        return 2;
      case Situation::CommitFollows:
        return 3;
      default:
        return 4;
    }
  };
  const Prompt* main = &point.prompts.front();
  for (const Prompt& prompt : point.prompts) {
    const bool is_as_good = weight(prompt.situation) > weight(main->situation) ||
                            prompt.situation == main->situation;  // a later one says more
    if (applies(point, prompt, point.right) && is_as_good) main = &prompt;
  }
  return *main;
}

sim::Command enforced(const DecisionPoint& point, const sim::Choice& choice) {
  return {.kind = sim::Command::Kind::Decide, .message = point.id, .choice = only_asked(point, choice)};
}

sim::Command recorded(const DecisionPoint& point, const sim::Choice& choice) {
  sim::Command command = enforced(point, choice);
  command.judged = first_mistake(point, choice) == nullptr ? sim::Judged::Right : sim::Judged::Wrong;
  return command;
}

sim::Choice outcome_of(const sim::World& world, const DecisionPoint& point, const sim::Choice& choice) {
  sim::World chosen = world;
  if (!chosen.apply(enforced(point, choice))) return point.right;
  const std::optional<Handling> handling = handle_on_copy(std::move(chosen), point);
  return handling ? only_asked(point, choice_made(point, *handling)) : point.right;
}

}  // namespace raftarium::classroom
