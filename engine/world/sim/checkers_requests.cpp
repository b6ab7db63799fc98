// Checks what clients were told against the committed entries: acknowledged writes, reads and sessions.

#include <utility>

#include "base/text.h"
#include "sim/checkers.h"
#include "sim/old_versions/frozen_texts.h"

namespace raftarium::sim {

using base::text;

// The checkers' own store follows the log. If members started from old disks, the store's contents are unknown.
void Checkers::apply(const raft::Entry& entry, Committed& committed) {
  const bool begins = first_.index <= raft::Index(1) && entry.index == first_.index + 1;
  store_known_ = store_known_ && (begins || store_.applied() + 1 == entry.index.value());
  const bool normal = entry.type == raft::EntryType::Normal && !entry.data.empty();
  const auto command = normal ? kv::decode(entry.data) : base::Result<kv::Command>(base::Error{});
  if (command.ok()) {
    committed.client = command->client;
    committed.repeats = !took_effect(*command, entry.index.value(), committed.by);
  }
  if (!store_known_) return;
  if (command.ok()) {
    store_.apply(entry.index.value(), *command);
  } else {
    store_.skip_to(entry.index.value());
  }
  committed.revision = store_.revision();
}

// Counts requests independently of the store that is being checked. Only a session's expiry is taken from the store,
// since nothing else knows of it.
bool Checkers::took_effect(const kv::Command& command, std::uint64_t index, raft::NodeId node) {
  if (command.client == 0) return true;
  const auto* const before = effects_.find(command.client);
  const bool expired = store_known_ && !store_.sessions().by_client().contains(command.client);
  if (expired && command.since != 0 && command.since < store_.sessions().expired_to())
    return false;  // refused
  if (before != nullptr && before->value.sequence >= command.sequence) {
    if (!expired) return false;
    report_repeated(KnownBug::ExpiredSession,
                    text("request ", command.sequence, " of session ", command.client),
                    raft::Index(before->value.index), raft::Index(index), node);
  }
  effects_.set(command.client, {command.sequence, index});
  return true;
}

// A request must have the same effect at every member as in the log.
void Checkers::check_effects(const MemberState& member, const std::vector<member::Applied>& applied) {
  const raft::NodeId node = member.id();
  for (const member::Applied& done : applied) {
    if (!store_known_ || done.command.client == 0 || done.id.index <= first_.index) continue;
    const std::size_t at = position(done.id.index);
    if (at >= committed_.size() || committed_[at].client != done.command.client) continue;
    const Committed& committed = committed_[at];
    if (done.outcome.repeated == committed.repeats || done.outcome.refusal == kv::Refusal::SessionExpired)
      continue;
    const auto* const effect = effects_.find(done.command.client);
    const raft::Index before(effect == nullptr ? 0 : effect->value.index);
    const std::string what = text("request ", done.command.sequence, " of session ", done.command.client);
    if (done.outcome.repeated) {
      violate(
          Property::AppliedOnce, {node, committed.by}, done.command.client,
          wording_.say(
              frozen::kRequestSkipped,
              "{0} skips entry {1} as if request {2} of session {3} had taken effect before, which it had not",
              node, done.id.index, done.command.sequence, done.command.client),
          {committed.by, committed.event, text(what, " is committed first as entry ", done.id.index)},
          {node, event_, text(name(node), " treats it as a duplicate")});
    } else {
      const bool told = before > first_.index && position(before) < committed_.size();
      const Fact first = told ? Fact{committed_[position(before)].by, committed_[position(before)].event,
                                     text(what, " takes effect in entry ", before)}
                              : Fact{node, 0, text(what, " has taken effect")};
      violate(Property::AppliedOnce, {node}, done.command.client,
              wording_.say(
                  frozen::kAppliedTwice,
                  "{0} applies request {1} of session {2} again in entry {3}; it took effect in entry {4}",
                  node, done.command.sequence, done.command.client, done.id.index, before),
              first, {node, event_, text(name(node), " applies it again in entry ", done.id.index)});
    }
  }
}

void Checkers::asked(Request& request) const {
  request.floor = acknowledged_;
  request.floor_by = acknowledged_to_;
  request.floor_at = acknowledged_by_.node;
  request.floor_event = acknowledged_by_.event;
}

void Checkers::answered(const Request& request, TimeUs now_us, std::uint64_t event) {
  now_us_ = now_us;
  event_ = event;
  if (request.is_read()) {
    check_told(request);
  } else {
    check_written(request);
  }
  if (!request.is_linearizable()) return;
  if (!is_in_order(request.is_read(), request.index, request.floor)) {
    if (request.by_lease && !clocks_agree_) note_other_cause();
    if (request.by_lease && is_unexplained()) hit(KnownBug::BrokenLease, request.answered_by);
    violate(Property::Linearizability, {request.answered_by},
            seen_[request.answered_by.value()].term.value(),
            wording_.say(frozen::kStaleReply,
                         "{0} answers request {1} ({2}) as of entry {3}{4}; but request {5} was "
                         "answered as of entry {6} before it was sent",
                         request.answered_by, request.id, request, request.index,
                         request.is_read() ? ": " + wording_.result_of(request) : std::string(),
                         request.floor_by, request.floor),
            {request.floor_at, request.floor_event,
             text("request ", request.floor_by, " is answered as of entry ", request.floor)},
            {request.answered_by, event_,
             text("request ", request.id, ", sent later, is answered as of entry ", request.index),
             request.index});
  }
  if (request.index <= acknowledged_) return;
  acknowledged_ = request.index;
  acknowledged_to_ = request.id;
  acknowledged_by_ = {request.answered_by, event_};
}

// The entry of an acknowledged write must contain that write.
void Checkers::check_written(const Request& request) {
  if (request.index <= first_.index) return;
  const std::size_t at = position(request.index);
  if (at < committed_.size() && committed_[at].client == request.command.client) return;
  Fact held{raft::kNone, 0, text("no server has applied an entry ", request.index)};
  std::string corrected;
  if (at < committed_.size()) {
    held = {committed_[at].by, committed_[at].event,
            text(name(committed_[at].by), " applies something else as entry ", request.index)};
    // In the member's own log, the entry may well be the write.
    if (has_diverged(request.answered_by, at)) {
      corrected = text(name(request.answered_by), " answers request ", request.id, " (", describe(request),
                       ") as of entry ", request.index, ", but ", name(committed_[at].by),
                       " had applied another entry ", request.index);
    }
  }
  violate(
      Property::AcknowledgedWrite, {request.answered_by}, seen_[request.answered_by.value()].term.value(),
      wording_.say(frozen::kNotItsWrite,
                   "{0} answers request {1} ({2}) as of entry {3}, which is not its write",
                   request.answered_by, request.id, request, request.index),
      std::move(held),
      {request.answered_by, event_,
       text(name(request.answered_by), " acknowledges request ", request.id, " as entry ", request.index),
       request.index},
      std::move(corrected));
}

// A new leader's log must contain everything that was acknowledged.
void Checkers::check_acknowledged(raft::NodeId node, raft::Term term) {
  if (acknowledged_ <= first_.index) return;
  const std::size_t at = position(acknowledged_);
  if (at >= committed_.size() || !must_have_entry(term, committed_[at].in_term)) return;
  const Seen& seen = seen_[node.value()];
  if (at < seen.size() && link_at(seen, at) == committed_[at].chain) return;
  violate(
      Property::AcknowledgedWrite, {node, acknowledged_by_.node}, term.value(),
      wording_.say(frozen::kLeaderLacksWrite,
                   "{0} leads term {1} without the entry {2} that {3} has already confirmed to a client",
                   node, term, acknowledged_, acknowledged_by_.node, acknowledged_to_),
      {acknowledged_by_.node, acknowledged_by_.event,
       text(name(acknowledged_by_.node), " answers request ", acknowledged_to_, " as of entry ",
            acknowledged_)},
      {node, event_, text(name(node), " leads term ", term, " without it"), acknowledged_});
}

// The answer to a read must match what the committed entries up to there make of the key.
void Checkers::check_told(const Request& request) {
  if (!store_known_ || request.index <= first_.index) return;
  const std::size_t at = position(request.index);
  if (at >= committed_.size()) return;
  const kv::Revision revision = committed_[at].revision;
  kv::RangeResult held;
  const std::string& key = request.command.key;
  if (revision > 0) held = store_.range({.from = key, .to = kv::key_end(key), .revision = revision});
  if (held.refusal != kv::Refusal::None) return;  // compacted
  const bool found = !held.found.empty();
  const bool same = found == request.found && (!found || (held.found.front().value == request.value &&
                                                          held.found.front().version == request.version));
  if (same) return;
  // `store_` has the entry that was applied first at each index. Once logs have diverged, no server may have them all.
  std::size_t fork = seen_[request.answered_by.value()].settled;
  while (fork <= at && !has_diverged(request.answered_by, fork)) ++fork;
  std::string corrected;
  if (fork <= at) {
    corrected =
        text(name(request.answered_by), " answers request ", request.id, " (", describe(request),
             ") as of entry ", request.index, ": ", told(request), "; but ", name(committed_[fork].by),
             " had applied different entries, and those applied first at each index yield ",
             found ? held.found.front().value : "nothing");
  }
  violate(
      Property::StateMachineSafety, {request.answered_by}, seen_[request.answered_by.value()].term.value(),
      wording_.say(frozen::kWrongValue,
                   "{0} answers request {1} ({2}) as of entry {3}: {4}; but the log up to there yields {5}",
                   request.answered_by, request.id, request, request.index, wording_.result_of(request),
                   found ? held.found.front().value : wording_.say(frozen::kNoValue, "nothing")),
      {committed_[at].by, committed_[at].event,
       text("the entries up to ", request.index, " make ", key, " ",
            found ? held.found.front().value : "nothing")},
      {request.answered_by, event_,
       text(name(request.answered_by), " answers request ", request.id, ": ", told(request)),
       request.index},
      std::move(corrected));
}

}  // namespace raftarium::sim
