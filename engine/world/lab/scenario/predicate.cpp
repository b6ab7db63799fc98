#include "lab/scenario/predicate.h"

#include <algorithm>
#include <string_view>

#include "lab/scenario/predicate_node.h"
#include "sim/first_follower.h"

namespace raftarium::lab {

namespace {

std::int64_t number(std::uint64_t value) { return static_cast<std::int64_t>(value); }

using Nodes = std::vector<raft::NodeId>;

std::string_view comma_separated(const Nodes& nodes, std::string& room) {
  room.clear();
  for (const raft::NodeId node : nodes) room += (room.empty() ? "" : ",") + sim::name(node);
  return room;
}

// The configuration that the member uses. For a crashed member, the one in its storage.
Found configuration_of(const member::Member& member, Attribute attribute, std::string& room) {
  const raft::ConfState config = member.running() ? member.node().conf_state() : member.status().conf_state;
  const auto has = [&](const Nodes& nodes) {
    return std::find(nodes.begin(), nodes.end(), member.id()) != nodes.end();
  };
  switch (attribute) {
    case Attribute::Voters:
      return {0, comma_separated(config.voters, room)};
    case Attribute::Outgoing:
      return {0, comma_separated(config.voters_outgoing, room)};
    case Attribute::Learners:
      return {0, comma_separated(config.learners, room)};
    case Attribute::Voter:
      return {has(config.voters) || has(config.voters_outgoing) ? 1 : 0};
    case Attribute::Learner:
      return {has(config.learners) ? 1 : 0};
    default:
      return {config.voters_outgoing.empty() ? 0 : 1};
  }
}

// Returns 0 if the log does not have the entry.
Found term_at(const member::Member& member, raft::Index index) {
  const auto found = member.running() ? member.node().term_of(index) : member.storage().term(index);
  return {found.error == raft::StorageError::None ? number(found.term.value()) : 0};
}

Found attribute_of(const Subject& world, raft::NodeId id, Attribute attribute, const Value& argument,
                   std::string& room) {
  const member::Member& member = world.member(id);
  const bool up = member.running();
  const auto hard_state = [&] { return up ? member.node().hard_state() : member.storage().hard_state(); };
  switch (attribute) {
    case Attribute::Role:
      return {0, up ? word_of(member.node().role()) : "none"};
    case Attribute::Process:
      return {0, word_of(world.process(id))};
    case Attribute::Term:
      return {number(hard_state().term.value())};
    case Attribute::Vote:
      return {number(hard_state().vote.value())};
    case Attribute::Leader:
      return {number(up ? member.node().leader().value() : 0)};
    case Attribute::Commit:
      return {number(hard_state().commit.value())};
    case Attribute::Applied:
      return {number(up ? member.node().applied().value() : 0)};
    case Attribute::First:
      return {number((up ? member.node().first_index() : member.storage().first_index()).value())};
    case Attribute::Last:
      return {number((up ? member.node().last_index() : member.storage().last_index()).value())};
    case Attribute::LastTerm:
      return term_at(member, up ? member.node().last_index() : member.storage().last_index());
    case Attribute::TermAt:
      return term_at(member, raft::Index(static_cast<std::uint64_t>(argument.number)));
    case Attribute::Snapshot:
      return {number(member.storage().snapshot().snapshot->index.value())};
    case Attribute::Durable:
      return {number(member.storage().last_index().value())};
    case Attribute::Minority:
      return {world.whole.reaches_quorum(id) ? 0 : 1};
    case Attribute::Voters:
    case Attribute::Outgoing:
    case Attribute::Learners:
    case Attribute::Voter:
    case Attribute::Learner:
    case Attribute::Joint:
      return configuration_of(member, attribute, room);
    case Attribute::Backlog:
      return {number(world.whole.backlog(id))};
    case Attribute::TornBytes: {
      const auto& torn = member.storage().report().torn;
      return {torn ? number(torn->to - torn->from) : 0};
    }
    case Attribute::Stored:
      break;
  }
  const kv::KeyValue* found = member.store().find(argument.text);
  return {0, found == nullptr ? std::string_view() : std::string_view(found->value)};
}

std::int64_t fact_of(const Subject& world, Fact fact) {
  switch (fact) {
    case Fact::Violations:
      return number(world.whole.violations().size());
    case Fact::Time:
      return world.whole.now_us();
    case Fact::TimeMs:
      return world.whole.now_us() / 1000;
    case Fact::StaleReads: {
      std::int64_t stale = 0;
      for (const sim::Request& read : world.whole.requests()) {
        const bool counts = read.is_read() && read.mode == member::ReadMode::Linearizable &&
                            read.state == sim::RequestState::Committed;
        stale += counts && read.index < read.floor ? 1 : 0;
      }
      return stale;
    }
    case Fact::Leaders:
    case Fact::MaxTerm:
      break;
  }
  std::int64_t leaders = 0;
  std::int64_t max_term = 0;
  for (std::size_t i = 1; i <= world.size(); ++i) {
    const member::Member& member = world.member(raft::NodeId(i));
    if (!member.running()) continue;
    const raft::RawNode& node = member.node();
    leaders += node.role() == raft::Role::Leader ? 1 : 0;
    max_term = std::max(max_term, number(node.term().value()));
  }
  return fact == Fact::Leaders ? leaders : max_term;
}

// Returns the first running member that does not lead, or kNone.
raft::NodeId first_follower(const Subject& world) {
  if (world.instead.empty()) return world.whole.follower();
  const auto runs = [&](raft::NodeId id) { return world.process(id) == sim::ProcessState::Running; };
  const raft::RawNode* newest = nullptr;
  for (raft::NodeId id(1); id.value() <= world.size(); ++id) {
    if (runs(id) && (newest == nullptr || world.member(id).node().applied() > newest->applied()))
      newest = &world.member(id).node();
  }
  if (newest == nullptr) return raft::kNone;
  const raft::ConfState now = newest->conf_state();
  const raft::NodeId leader = world.leader();
  return sim::first_follower(world.whole.config(), now, now,
                             [&](raft::NodeId id) { return id != leader && runs(id); });
}

}  // namespace

sim::ProcessState Subject::process(raft::NodeId id) const {
  if (instead.empty()) return whole.process(id);
  return member(id).running() ? sim::ProcessState::Running : sim::ProcessState::Crashed;
}

raft::NodeId Subject::leader() const {
  raft::NodeId found;
  raft::Term term;
  for (raft::NodeId id(1); id.value() <= size(); ++id) {
    if (process(id) != sim::ProcessState::Running) continue;
    const raft::RawNode& node = member(id).node();
    if (node.role() != raft::Role::Leader || node.term() < term) continue;
    found = id;
    term = node.term();
  }
  return found;
}

std::optional<Found> Predicate::Node::value(const Subject& world, raft::NodeId looked_at,
                                            std::string& room) const {
  const auto truth_value = [](bool b) { return Found{b ? 1 : 0}; };
  // Returns the request with this number, or null.
  const auto request = [&]() -> const sim::Request* {
    const auto& all = world.whole.requests();
    const bool there = literal.number >= 1 && static_cast<std::uint64_t>(literal.number) <= all.size();
    return there ? &all[static_cast<std::size_t>(literal.number - 1)] : nullptr;
  };
  switch (kind) {
    case Kind::Literal:
    case Kind::Variable:
    case Kind::Conditional:
      return Found{literal.number, literal.text};
    case Kind::Fact:
      return Found{fact_of(world, fact)};
    case Kind::Attribute: {
      raft::NodeId id = member == raft::kNone ? looked_at : member;
      if (member == sim::kTheLeader) id = world.leader();
      if (member == sim::kAFollower) id = first_follower(world);
      if (id == raft::kNone || id.value() > world.size()) return std::nullopt;
      return attribute_of(world, id, attribute, literal, room);
    }
    case Kind::Requests:
      for (const sim::RequestState state : {sim::RequestState::Waiting, sim::RequestState::Committed,
                                            sim::RequestState::Refused, sim::RequestState::Unknown}) {
        if (literal.text == sim::describe(state)) return Found{number(world.whole.requests_in(state))};
      }
      return Found{0};
    case Kind::Faults:
      return Found{number(world.whole.faults().of(fault))};
    case Kind::Request: {
      const sim::Request* found = request();
      if (found == nullptr) return std::nullopt;
      return Found{0, sim::describe(found->state)};
    }
    case Kind::Told: {
      const sim::Request* found = request();
      if (found == nullptr || !found->is_read() || found->state != sim::RequestState::Committed)
        return std::nullopt;
      return Found{0, found->value};
    }
    case Kind::Quantified:
      return Found{quantify(world)};
    case Kind::Not:
      return truth_value(!left->truth(world, looked_at));
    case Kind::And:
      return truth_value(left->truth(world, looked_at) && right->truth(world, looked_at));
    case Kind::Or:
      return truth_value(left->truth(world, looked_at) || right->truth(world, looked_at));
    case Kind::Compare:
    case Kind::Arithmetic:
      break;
  }
  std::string more_room;
  const auto a = left->value(world, looked_at, room);
  const auto b = right->value(world, looked_at, more_room);
  if (kind == Kind::Compare) return truth_value(a && b && compare(*a, *b));
  if (!a || !b) return std::nullopt;
  return Found{calculate(operation(), a->number, b->number)};
}

std::int64_t Predicate::Node::quantify(const Subject& world) const {
  const std::size_t members = world.size();
  std::int64_t holding = 0;
  for (std::size_t i = 1; i <= members; ++i) {
    const bool holds = left->truth(world, raft::NodeId(i));
    holding += holds ? 1 : 0;
    if (quantifier == Quantifier::Any && holds) return 1;
    if (quantifier == Quantifier::All && !holds) return 0;
  }
  return quantifier == Quantifier::Count ? holding : quantifier == Quantifier::All ? 1 : 0;
}

bool Predicate::Node::compare(const Found& a, const Found& b) const {
  const bool by_text = compares_texts();
  const int order = by_text ? a.text.compare(b.text)
                            : (a.number < b.number   ? -1
                               : a.number > b.number ? 1
                                                     : 0);
  switch (comparison) {
    case Comparison::Equal:
      return order == 0;
    case Comparison::Unequal:
      return order != 0;
    case Comparison::Less:
      return order < 0;
    case Comparison::AtMost:
      return order <= 0;
    case Comparison::Greater:
      return order > 0;
    case Comparison::AtLeast:
      break;
  }
  return order >= 0;
}

const char* word_of(raft::Role role) {
  switch (role) {
    case raft::Role::Follower:
      return "follower";
    case raft::Role::Candidate:
      return "candidate";
    case raft::Role::PreCandidate:
      return "pre_candidate";
    case raft::Role::Leader:
      break;
  }
  return "leader";
}

const char* word_of(sim::ProcessState process) {
  switch (process) {
    case sim::ProcessState::Running:
      return "running";
    case sim::ProcessState::Crashed:
      return "crashed";
    case sim::ProcessState::Paused:
      break;
  }
  return "paused";
}

bool Predicate::holds(const sim::World& world) const { return holds(world, {}); }

bool Predicate::holds(const sim::World& world, std::span<const member::Member* const> members) const {
  return root_->truth({world, members}, raft::kNone);
}

bool Predicate::Node::is_about_members() const {
  if (kind == Kind::Requests || kind == Kind::Request || kind == Kind::Told || kind == Kind::Faults)
    return false;
  if (kind == Kind::Fact) return fact == Fact::Leaders || fact == Fact::MaxTerm;
  if (kind == Kind::Attribute) return attribute != Attribute::Minority && attribute != Attribute::Backlog;
  return (!left || left->is_about_members()) && (!right || right->is_about_members());
}

bool Predicate::is_about_members() const { return root_->is_about_members(); }

bool Predicate::speaks_of_violations() const { return root_->mentions(Fact::Violations); }

}  // namespace raftarium::lab
