#include "simulation/referee.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <ranges>

#include "sim/world_config.h"

namespace raftarium::simulation {

using base::text;

namespace {

// The checks of the newest scenario version whose fixes the library has, apart from single ones that are left out.
sim::Fixes checks_for(raft::Fixes fixes) {
  return sim::Fixes::of_version(fixes.has("sync_before_campaign")    ? sim::kNewestVersion
                                : fixes.has("repeat_reads_together") ? 5
                                                                     : 4);
}

}  // namespace

Referee::Referee(const std::vector<Host>& hosts, const Scheduler& scheduler, const raft::Snapshot& first,
                 raft::Fixes fixes)
    : checkers(hosts.size(), {first.term, first.index}, checks_for(fixes)),
      hosts_(hosts),
      scheduler_(scheduler),
      first_(first.index),
      configuration_{first.index, first.conf_state} {}

bool Referee::is_traced() {
  static const bool kWanted = std::getenv("RAFTARIUM_TRACE") != nullptr;
  return kWanted;
}

void Referee::trace(raft::NodeId node, const std::string& what) const {
  if (is_traced()) std::cout << scheduler_.now() << " S" << node << ' ' << what << std::endl;
}

void Referee::trace(raft::NodeId node, const member::Output& output) const {
  for (const raft::Event& event : output.events) {
    trace(node, text("in term ", event.term, ": ", raft::describe(event.kind), ", entry ",
                     event.entry.index, ", ", raft::describe(event.refusal)));
  }
  for (const member::Configured& configured : output.configurations)
    trace(node, text("applies entry ", configured.index, ": ", raft::describe(configured.configuration)));
  if (!output.committed.empty()) trace(node, text("applies up to entry ", output.committed.back().index));
  for (const raft::Message& message : output.messages) trace(node, "sends " + raft::describe(message));
}

void Referee::fail(raft::NodeId node, const std::string& what) {
  if (!has_failed()) failure_ = text("S", node, " ", what, " (at ", scheduler_.now(), ")");
}

std::string Referee::failure() const {
  if (!failure_.empty() || checkers.violations().empty()) return failure_;
  const sim::Violation& first = checkers.violations().front();
  return text(sim::describe(first.property), ": ", first.why, " (at ", first.time_us, ")");
}

const storage::DurableStorage* Referee::durable_log(raft::NodeId node) const {
  const auto& process = host(node).process;
  return process == nullptr ? nullptr : &process->state().storage();
}

// A leader may have replaced entries in a write that was under way, but a crash never only shortens the log.
void Referee::check_nothing_lost(const storage::DurableStorage& before,
                                 const storage::DurableStorage& after) {
  const raft::NodeId node = after.identity().member;
  const raft::Index last = after.last_index();
  const bool is_prefix = last < before.first_index() || before.term(last).term == after.term(last).term;
  if (last < before.last_index() && is_prefix)
    fail(node, text("restarts with a log up to ", last, ", but ", before.last_index(), " was durable"));
  if (after.report().lost_saves > 0)
    fail(node, "restarts with a warning: " + after.report().warnings.back());
}

void Referee::started(const Process& process, const Process* before) {
  if (!is_checking_ || has_failed()) return;
  if (before != nullptr) {
    checkers.stopped(before->state());
    check_nothing_lost(before->state().storage(), process.state().storage());
  }
  checkers.restarted(process.state(), scheduler_.now(), ++event_,
                     [this](raft::NodeId node) { return durable_log(node); });
  process.check_machine();
}

void Referee::replaced(raft::NodeId node) {
  if (is_checking_) checkers.wiped(node, scheduler_.now(), ++event_, {}, true);
}

void Referee::observe(const sim::MemberState& member, const member::Output& output) {
  if (is_traced()) trace(member.id(), output);
  for (const raft::Message& message : output.messages)
    hasher_.add(message.term.value(), message.index.value());
  for (const member::Finished& finished : output.finished) hasher_.add(finished.entry.index.value());
  for (const member::Configured& configured : output.configurations) {
    if (configured.index > configuration_.index) configuration_ = configured;
  }
  if (!output.not_understood.empty())
    fail(member.id(), "stops at an entry: " + output.not_understood[0].why);
  if (!is_checking_ || has_failed()) return;
  if (!output.events.empty()) check_candidate(member);
  for (const raft::Entry& entry : output.committed) {
    if (log_.emplace(entry.index, entry).second) committed_commands_.insert(entry.data.str());
  }
  // The checks know only the messages of Raft.
  member::Output of_raft = output;
  std::erase_if(of_raft.messages,
                [](const auto& message) { return message.type == raft::MessageType::MsgAdmission; });
  checkers.observe(member, of_raft, scheduler_.now(), ++event_,
                   [this](raft::NodeId node) { return durable_log(node); });
}

// Only successive configurations are sure to overlap (dissertation §4.1). An election timeout can come at any moment,
// so try one on a copy.
void Referee::check_candidate(const sim::MemberState& member) {
  const auto is_two_changes_behind = [](const raft::RawNode& node) {
    const raft::Entries ahead =
        node.entries(node.commit() + 1, node.last_index() + 1, raft::kNoLimit).entries;
    const auto is_change = [](const raft::Entry& entry) { return entry.type != raft::EntryType::Normal; };
    return std::ranges::count_if(ahead, is_change) > 1;
  };
  if (!is_two_changes_behind(member.node())) return;
  raft::RawNode copy = member.node();
  copy.rebind(member.storage(), nullptr);
  if (copy.time_out() == raft::Refusal::None && is_two_changes_behind(copy))
    fail(member.id(), "would campaign in a configuration that is two changes old");
}

raft::Index Referee::last_committed_in(const storage::DurableStorage& log) const {
  const auto found = std::ranges::find_if(log_ | std::views::reverse, [&](const auto& committed) {
    return sim::is_on_disk(log, committed.second.id());
  });
  return found == log_.rend() ? first_ : found->first;
}

void Referee::check_leases() {
  if (!is_checking_ || !checkers.may_have_lease()) return;
  checkers.check_leases(
      [this](raft::NodeId node) {
        return host(node).runs() ? host(node).process->state() : sim::MemberState();
      },
      scheduler_.now(), event_);
}

void Referee::finished(sim::Request request, const member::Finished& how, raft::NodeId at) {
  if (!is_checking_) return;
  const bool is_dropped = how.end == member::RequestEnd::Dropped || how.end == member::RequestEnd::Refused;
  // Only the value of a put tells it from other writes.
  if (is_dropped && request.attempts == 1 && request.command.client == 0 && !request.command.value.empty())
    dropped_.push_back(request.command);
  if (how.end != member::RequestEnd::Committed) return;
  kv::Command undated = request.command;  // as a follower forwards it if its log is behind `since`
  undated.since = 1;
  if (!committed_commands_.contains(kv::encode(request.command).str()) &&
      !committed_commands_.contains(kv::encode(undated).str()))
    fail(at, text("acknowledges request ", request.id, ", which is not committed"));
  if (how.entry.index.is_zero()) return;
  request.index = how.entry.index;
  request.answered_by = at;
  checkers.answered(request, scheduler_.now(), event_);
}

void Referee::answered(sim::Request request, const member::Answer& answer, raft::NodeId at) {
  if (!is_checking_ || answer.end != member::RequestEnd::Committed) return;
  request.index = answer.applied;
  request.answered_by = at;
  request.found = !answer.result.found.empty();
  if (request.found) {
    request.value = answer.result.found.front().value;
    request.version = answer.result.found.front().version;
  }
  checkers.answered(request, scheduler_.now(), event_);
}

void Referee::check_dropped_writes() {
  for (const kv::Command& command : dropped_) {
    if (committed_commands_.contains(kv::encode(command).str()))
      fail(raft::kNone, "a write that was refused or dropped is committed");
  }
}

}  // namespace raftarium::simulation
