#include "lab/timeline/history.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace raftarium::lab {
namespace {

constexpr std::uint64_t kTailEntries = 48;  // of each log are remembered, at least

raft::Entries entries_between(const member::Member& member, raft::Index first, raft::Index last) {
  if (first > last) return {};
  auto found = member.running() ? member.node().entries(first, last + 1, raft::kNoLimit)
                                : member.storage().entries(first, last + 1, raft::kNoLimit);
  return found.error == raft::StorageError::None ? std::move(found.entries) : raft::Entries();
}

raft::Term term_led_by(const sim::World& world, raft::NodeId node) {
  if (world.process(node) != sim::ProcessState::Running) return {};
  const raft::RawNode& core = world.member(node).node();
  return core.role() == raft::Role::Leader ? core.term() : raft::Term();
}

const sim::Event* core_event(const sim::World& world, raft::NodeId node, raft::Event::Kind kind) {
  for (const sim::Event& event : world.events()) {
    if (event.kind == sim::Event::Kind::Raft && event.node == node && event.raft.kind == kind)
      return &event;
  }
  return nullptr;
}

LogChange::Kind cause_of_loss(const sim::World& world, raft::NodeId node, bool was_down) {
  using Kind = LogChange::Kind;
  for (const sim::Event& event : world.events()) {
    if (event.kind != sim::Event::Kind::Acted) continue;
    const sim::Command& command = *event.command;
    if (command.kind == sim::Command::Kind::Wipe) return Kind::Wiped;
    if (command.kind == sim::Command::Kind::Crash && command.unsynced == member::Unsynced::Lost)
      return Kind::LostInCrash;
  }
  if (was_down) return Kind::MissingAtStart;
  return world.member(node).running() ? Kind::Overwritten : Kind::MaybeLost;
}

void note_rejected_probes(const sim::World& world, History& history) {
  raft::Index rejected;
  for (const sim::Event& event : world.events()) {
    if (event.kind == sim::Event::Kind::Delivered) rejected = event.message_index;
    if (event.kind != sim::Event::Kind::Raft || event.raft.kind != raft::Event::Kind::ProbeBack) continue;
    const raft::Index next = event.raft.entry.index;
    history.log_changes.push_back({LogChange::Kind::ProbeRejected, world.now_us(), world.moments(),
                                   event.raft.peer, next, std::max(rejected, next)});
  }
}

}  // namespace

void note_leading(std::vector<LeaderTerm>& terms, raft::NodeId node, raft::Term term, sim::TimeUs time_us,
                  std::uint64_t event) {
  const auto own = std::ranges::find_if(terms | std::views::reverse,
                                        [&](const LeaderTerm& one) { return one.node == node; });
  if (own != terms.rend() && own->until_event == 0) {
    if (own->term == term) return;
    own->until_us = time_us;
    own->until_event = event;
  }
  if (!term.is_zero()) terms.push_back({node, term, time_us, event});
}

History History::until(std::uint64_t event) const {
  History past;
  for (LeaderTerm term : leaders) {
    if (term.until_event > event) term.until_event = 0;
    if (term.from_event <= event) past.leaders.push_back(term);
  }
  past.log_changes = log_changes.take_while([&](const LogChange& change) { return change.event <= event; });
  return past;
}

// `history` may be null.
void HistoryWriter::note_log(const sim::World& world, raft::NodeId node, Server& server, History* history) {
  const member::Member& member = world.member(node);
  const bool runs = member.running();
  const raft::Index first = runs ? member.node().first_index() : member.storage().first_index();
  const raft::Index last = runs ? member.node().last_index() : member.storage().last_index();
  std::vector<raft::Entry>& tail = server.tail;
  const bool was_down = std::exchange(server.is_down, !runs);
  const sim::Event* truncated = core_event(world, node, raft::Event::Kind::LogTruncated);
  const raft::Index had = tail.empty() ? server.first - 1 : tail.back().index;
  if (first == server.first && last == had && was_down == !runs && truncated == nullptr) return;

  // By Log Matching (§5.3), all entries before one that is still there are there too.
  const auto is_still_there = [&](const raft::Entry& entry) {
    if (entry.index < first) return true;
    const raft::Entries now = entries_between(member, entry.index, std::min(entry.index, last));
    return !now.empty() && now.front().term == entry.term;
  };
  const auto gone = std::ranges::find_if(tail | std::views::reverse, is_still_there).base();
  if (history != nullptr && gone != tail.end()) {
    const raft::Index from = truncated != nullptr ? truncated->raft.entry.index : last + 1;
    history->log_changes.push_back({cause_of_loss(world, node, was_down), world.now_us(), world.moments(),
                                    node, std::min(from, gone->index), had,
                                    std::vector<raft::Entry>(gone, tail.end())});
  }
  tail.erase(gone, tail.end());
  if (history != nullptr && first > server.first) {
    const bool restored = core_event(world, node, raft::Event::Kind::SnapshotRestored) != nullptr;
    history->log_changes.push_back({restored ? LogChange::Kind::Restored : LogChange::Kind::Compacted,
                                    world.now_us(), world.moments(), node, server.first, first - 1});
  }
  server.first = first;

  const raft::Index begins =
      std::max(first, last.value() < kTailEntries ? raft::Index(1) : last + 1 - kTailEntries);
  if (tail.empty() || tail.back().index < begins || tail.size() > 4 * kTailEntries) tail.clear();
  for (const raft::Entry& entry :
       entries_between(member, tail.empty() ? begins : tail.back().index + 1, last))
    tail.push_back(entry);
}

void HistoryWriter::begin(const sim::World& world) {
  servers_.clear();
  for (const raft::NodeId node : world.members()) {
    Server& server = servers_.emplace_back(Server{raft::Index(1), {}, term_led_by(world, node)});
    note_log(world, node, server, nullptr);
  }
}

void HistoryWriter::note(const sim::World& world, History& history) {
  std::size_t at = 0;
  for (const raft::NodeId node : world.members()) {
    const bool is_new = at == servers_.size();
    if (is_new) servers_.push_back({raft::Index(1), {}, {}});
    Server& server = servers_[at++];
    note_log(world, node, server, is_new ? nullptr : &history);
    const raft::Term leads = term_led_by(world, node);
    if (std::exchange(server.leads, leads) == leads) continue;
    note_leading(history.leaders, node, leads, world.now_us(), world.moments());
    const sim::Event* won = core_event(world, node, raft::Event::Kind::BecameLeader);
    if (won == nullptr || leads.is_zero()) continue;
    for (const raft::NodeId voter : won->raft.voters)
      history.leaders.back().voters.set(static_cast<std::size_t>(voter.value()));
  }
  note_rejected_probes(world, history);
}

}  // namespace raftarium::lab
