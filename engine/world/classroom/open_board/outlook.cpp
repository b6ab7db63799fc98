#include "classroom/open_board/outlook.h"

#include <algorithm>
#include <optional>

#include "base/text.h"
#include "classroom/open_board/puzzle_words.h"
#include "kv/command.h"
#include "lab/scenario/changeable_rules.h"
#include "tables/elections.h"

namespace raftarium::classroom {
namespace {

std::int64_t answer_in_force(const sim::World& world, raft::Ruling question) {
  const auto& rules = world.config().changed_rules;
  return rules != nullptr && rules->answers(question.condition) ? rules->answer(question)
                                                                : question.standard;
}

template <class Number>
std::int64_t value_of(Number number) {
  return static_cast<std::int64_t>(number.value());
}

// A crashed server has what a restart would leave it.
raft::EntryId end_of_log(const sim::World& world, raft::NodeId id) {
  const member::Member& member = world.member(id);
  if (member.running()) return {member.status().last_term, member.status().last_index};
  const std::int64_t had = value_of(member.storage().last_index());
  const std::int64_t kept =
      answer_in_force(world, {.condition = raft::Condition::LogAfterRestart,
                              .node = id,
                              .values = {had, value_of(member.status().hard_state.commit)},
                              .standard = had});
  const raft::Index last(static_cast<std::uint64_t>(std::clamp<std::int64_t>(kept, 0, had)));
  return {member.storage().term(last).term, last};
}

std::optional<raft::Entry> entry_after_restart(const sim::World& world, raft::NodeId id,
                                               raft::Index index) {
  if (index > end_of_log(world, id).index) return std::nullopt;
  const member::Member& member = world.member(id);
  const auto found = member.running() ? member.node().entries(index, index + 1, raft::kNoLimit)
                                      : member.storage().entries(index, index + 1, raft::kNoLimit);
  return found.entries.empty() ? std::nullopt : std::optional(found.entries.front());
}

bool has_write(const sim::World& world, raft::NodeId id, const sim::Request& write) {
  const auto entry = entry_after_restart(world, id, write.effect_index());
  const auto command = entry ? kv::decode(entry->data) : base::Error{};
  return command && command->key == write.key() && command->value == write.written();
}

// As "x=1", or empty. Its client may never have been told.
std::string first_committed_without(const sim::World& world, raft::NodeId id) {
  for (raft::Index index(1); const auto term = world.checkers().committed_term(index); ++index) {
    if (const auto own = entry_after_restart(world, id, index); own && own->term == *term) continue;
    for (const raft::NodeId other : world.members()) {
      const auto entry = entry_after_restart(world, other, index);
      const auto command = entry && entry->term == *term ? kv::decode(entry->data) : base::Error{};
      if (command) return command->key + "=" + command->value;
    }
  }
  return {};
}

bool finds_up_to_date(const sim::World& world, raft::NodeId voter, raft::NodeId candidate) {
  const raft::EntryId theirs = end_of_log(world, candidate);
  const raft::EntryId own = end_of_log(world, voter);
  return answer_in_force(world, {.condition = raft::Condition::UpToDate,
                                 .node = voter,
                                 .peer = candidate,
                                 .values = {value_of(theirs.term), value_of(theirs.index),
                                            value_of(own.term), value_of(own.index),
                                            value_of(world.member(voter).status().hard_state.commit)},
                                 .standard = tables::is_up_to_date(theirs, own) ? 1 : 0}) != 0;
}

std::vector<const sim::Request*> confirmed_writes(const sim::World& world) {
  std::vector<const sim::Request*> writes;
  for (std::size_t i = 0; i < world.requests().size(); ++i) {
    const sim::Request& request = world.requests()[i];
    if (request.state == sim::RequestState::Committed && !request.is_read()) writes.push_back(&request);
  }
  return writes;
}

std::string in_short(const sim::Request& write) { return write.key() + "=" + write.written(); }

}  // namespace

const Prospect* Outlook::threat() const {
  const auto found = std::ranges::find_if(servers, &Prospect::is_threat);
  return found == servers.end() ? nullptr : &*found;
}

Outlook outlook_of(const sim::World& world) {
  const std::vector<raft::NodeId> all = world.members();
  const std::vector<const sim::Request*> writes = confirmed_writes(world);
  const std::size_t needed = lab::quorum_for(raft::Condition::WinsElection, world.config(), all.size());
  Outlook outlook;
  if (!writes.empty()) outlook = {in_short(*writes.back()), {}, writes.back()->effect_index()};
  for (const raft::NodeId id : all) {
    Prospect& one = outlook.servers.emplace_back(Prospect{id});
    const member::Member& member = world.member(id);
    one.is_down = !member.running();
    one.is_isolated = needed > 1 && std::ranges::all_of(all, [&](raft::NodeId other) {
                        return other == id || world.network().link(id, other).cut;
                      });
    one.loses_log = one.is_down && end_of_log(world, id).index < member.storage().last_index();
    std::size_t votes_now = 1;
    for (const raft::NodeId voter : all) {
      if (voter == id) continue;
      if (!finds_up_to_date(world, voter, id)) {
        one.refusing.push_back(voter);
      } else if (world.member(voter).running() && !world.network().link(id, voter).cut &&
                 !world.network().link(voter, id).cut) {
        ++votes_now;
      }
    }
    one.lacks_voters = votes_now < needed;
    one.could_win = all.size() - one.refusing.size() >= needed;
    const auto lacking = std::ranges::find_if(
        writes, [&](const sim::Request* write) { return !has_write(world, id, *write); });
    one.lacks_confirmed = lacking != writes.end();
    one.lacks = one.lacks_confirmed ? in_short(**lacking) : first_committed_without(world, id);
    if (one.lacks_confirmed && outlook.threat() == &one) outlook.at_stake = (*lacking)->effect_index();
  }
  return outlook;
}

const sim::Request* lost_write(const sim::World& world) {
  const std::vector<raft::NodeId> all = world.members();
  for (const sim::Request* write : confirmed_writes(world)) {
    if (std::ranges::none_of(all, [&](raft::NodeId id) { return has_write(world, id, *write); }))
      return write;
  }
  return nullptr;
}

const sim::Request* write_that_leader_lacks(const sim::World& world) {
  for (const sim::Request* write : confirmed_writes(world)) {
    if (world.leader() != raft::kNone && !has_write(world, world.leader(), *write)) return write;
  }
  return nullptr;
}

const sim::Request* write_that_read_missed(const sim::World& world) {
  if (world.requests().empty()) return nullptr;
  const sim::Request& read = world.requests()[world.requests().size() - 1];
  if (!read.is_read() || read.state != sim::RequestState::Committed || read.found) return nullptr;
  const sim::Request* newest = nullptr;
  for (const sim::Request* write : confirmed_writes(world)) {
    if (write->key() == read.key() && write->done_us <= read.sent_us) newest = write;
  }
  return newest != nullptr && newest->kind == sim::Request::Kind::Put ? newest : nullptr;
}

const sim::Request* harmed_write(const sim::World& world) {
  const sim::Request* write = lost_write(world);
  if (write != nullptr || world.violations().empty()) return write;
  write = write_that_read_missed(world);
  return write != nullptr ? write : write_that_leader_lacks(world);
}

std::string harm_in_words(const sim::World& world) {
  if (const sim::Request* write = lost_write(world))
    return base::text("The write ", assignment_in_words(*write),
                      " was acknowledged, but now no server has it.");
  if (const sim::Request* write = write_that_read_missed(world))
    return base::text("The write ", assignment_in_words(*write), " was acknowledged. Now a client reads ",
                      write->key(), " from the leader, ",
                      world.name(world.requests()[world.requests().size() - 1].answered_by),
                      ", and is told that there is no ", write->key(), '.');
  const sim::Violation& violation = world.violations().front();
  if (const sim::Request* write = write_that_leader_lacks(world))
    return base::text(world.name(world.leader()), " now leads without ", assignment_in_words(*write),
                      ", although that write was acknowledged.");
  std::string harm = base::text("The check for ", sim::describe(violation.property), " has failed");
  if (violation.property == sim::Property::LeaderCompleteness)
    harm = "The new leader lacks an entry that was committed, but not yet acknowledged";
  if (violation.property == sim::Property::ElectionSafety) harm = "One term has had two leaders";
  if (violation.property == sim::Property::StateMachineSafety)
    harm = "Two servers have applied different entries at the same index";
  if (violation.property == sim::Property::Linearizability)
    harm = "Two writes were acknowledged in an impossible order";
  return base::text(harm, ". That is also a safety violation.");
}

}  // namespace raftarium::classroom
