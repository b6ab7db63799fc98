#pragma once
// Requests: the client requests that one member has not answered yet. While the member runs, each one ends in one of
// the ways below. A write that was lost on its way to the leader ends only by a timeout, so set one. A crash drops
// all requests without an answer.
//
// A write is recognised when it is applied: on the leader by its entry, on other members by its session. So only a
// leader accepts writes without a session.

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/hash.h"
#include "member/state_machine.h"
#include "member/store_machine.h"
#include "raft/raft.h"

namespace raftarium::member {

using Ticket = std::uint64_t;  // number of a request, from 1

enum class RequestEnd : std::uint8_t {
  Committed,  // a write was applied, with the store's outcome; a read was answered
  Refused,    // it was rejected and never takes effect; `refusal` says why
  Dropped,    // another entry was committed in its place, so this attempt never takes effect
  TimedOut,   // no answer in time; a write may have been committed, or may still be
  Unknown,    // the write may have been applied or not; `why` says what keeps this member from knowing
};
const char* describe(RequestEnd end);

template <class Outcome>
struct BasicFinished {
  Ticket ticket = 0;
  RequestEnd end = RequestEnd::Committed;
  raft::Refusal refusal = raft::Refusal::None;
  raft::EntryId entry{};  // Committed: the write's entry
  Outcome outcome{};      // Committed
  std::string why{};      // Refused and Unknown: the reason, and what to do
};
using Finished = BasicFinished<kv::Outcome>;

// How up to date an answer must be.
enum class ReadMode : std::uint8_t {
  Linearizable,  // includes every write acknowledged before; needs a round of heartbeats (§6.4)
  // The same without that round, while Options::clock shows that the leader's lease holds. Otherwise it is read as
  // Linearizable. Relies on all clocks running at the same speed.
  Lease,
  Serializable,  // this member's state, at once; possibly outdated
};
const char* describe(ReadMode mode);

template <class Reply>
struct BasicAnswer {
  Ticket ticket = 0;
  ReadMode mode = ReadMode::Linearizable;
  RequestEnd end = RequestEnd::Committed;
  raft::Refusal refusal = raft::Refusal::None;
  raft::Index read_index{};  // the answer includes this entry; 0 for Serializable
  raft::Index applied{};     // the last entry applied before the answer
  Reply result{};
  std::uint64_t context = 0;  // of the raft::ReadState that gave the read index, if one did
  std::string why{};          // Refused: the reason, and what to do
};
using Answer = BasicAnswer<kv::RangeResult>;

// What session_guard.h knows about an applied command.
struct SessionCheck {
  std::uint64_t hash = 0;                       // tells it from other commands with the same session
  raft::Refusal refusal = raft::Refusal::None;  // why it must not be acknowledged
};

template <StateMachine M>
class BasicRequests {
 public:
  using Command = typename M::Command;
  using Outcome = typename M::Outcome;
  using Query = typename M::Query;
  using Finished = BasicFinished<Outcome>;
  using Answer = BasicAnswer<typename M::Reply>;

  // `timeout_ticks`: ticks until a request times out; 0: never. `shares_answers`: a read index serves every read that
  // was waiting when it was asked for. Then one question repeats them all, and a slow answer still counts.
  explicit BasicRequests(std::uint32_t life = 0, std::uint64_t timeout_ticks = 0,
                         bool shares_answers = false)
      : life_(life), timeout_ticks_(timeout_ticks), shares_answers_(shares_answers) {}

  // Drops all requests. Later reads get new contexts, so answers to earlier reads are ignored.
  void begin_life() { begin_life(life_ + 1); }
  void begin_life(std::uint32_t life) {
    BasicRequests next(life, timeout_ticks_, shares_answers_);
    next.is_guarded_ = is_guarded_;
    if (is_guarded_) next.last_ = last_;
    *this = std::move(next);
  }
  // From now on, tickets do not repeat after begin_life(), and a sequence number in a snapshot acknowledges no write.
  void guard() { is_guarded_ = true; }
  std::uint32_t life() const { return life_; }
  // A new machine counts its lives from the start, so its contexts also depend on raft::RawNode::epoch(). Waiting
  // reads ask again if that has changed.
  void use_epoch(raft::Epoch epoch) {
    base::Hasher hasher;
    hasher.add(epoch.value());
    if (std::exchange(epoch_mask_, hasher.digest()) != hasher.digest()) ask_again();
  }

  Ticket refuse_write(raft::Refusal refusal, std::string why = {});
  // Call after proposing a write. `entry`: its entry, if this member leads. `keep`: store the command for
  // propose_again(). `hash`: as in SessionCheck.
  Ticket wait_for_write(const Command& command, std::optional<raft::EntryId> entry, bool keep = false,
                        std::uint64_t hash = 0);
  Ticket refuse_read(ReadMode mode, raft::Refusal refusal, std::string why = {});
  Ticket wait_for_read(ReadMode mode, Query query);

  // An entry was committed. If it was a command, call applied() too.
  void committed(raft::EntryId entry);
  void applied(raft::EntryId entry, const Command& command, const Outcome& outcome) {
    took_effect(entry, session_of<M>(command), outcome);
  }
  // Same, with the command's session.
  void took_effect(raft::EntryId entry, const Session& session, const Outcome& outcome,
                   const SessionCheck& check = {});
  // A snapshot at `index` has replaced the machine.
  void restored(raft::Index index, const M& machine);
  void tick() {
    ++now_;
    if (timeout_ticks_ > 0) end_late();
  }

  // Asks for the read indexes of new reads. `ask(mode, context)` returns the read index if it is known at once. If it
  // returns 0, call answered() with the context later.
  template <class Ask>
  void ask_reads(Ask ask) {
    if (std::exchange(repeats_, false) && !by_context_.empty())
      ask(ReadMode::Linearizable, context(next_context_++) ^ epoch_mask_);
    for (auto at = reads_.lower_bound(first_unasked_); unasked_ > 0 && at != reads_.end(); ++at) {
      Read& read = at->second;
      if (read.asked) continue;
      read.asked = true;
      --unasked_;
      read.context = context(next_context_++);
      read.index = ask(read.mode, read.context ^ epoch_mask_);
      if (read.answerable()) {
        answerable_.emplace(read.index, at->first);
      } else {
        by_context_.emplace(read.context, at->first);
      }
    }
  }
  // Call after a change of leader or a long wait. All reads without a read index ask for it again.
  void ask_again();
  // Call after a change of leader, because writes forwarded to the old leader may be lost. Calls `propose(command)`
  // for each of them. Their sessions prevent that they take effect twice.
  template <class Propose>
  void propose_again(Propose propose) {
    for (const auto& [ticket, write] : writes_) {
      if (write.forwarded) propose(*write.forwarded);
    }
  }
  void answered(std::uint64_t context, raft::Index read_index);
  // Answers all reads that `machine` can answer. `applied`: the last entry that it has applied.
  void read_from(const M& machine, raft::Index applied);

  bool waiting() const { return !writes_.empty() || !reads_.empty(); }
  // The read index of a waiting read: 0 until a quorum has confirmed it, nullopt if no such read is waiting.
  std::optional<raft::Index> read_index(Ticket ticket) const {
    const auto at = reads_.find(ticket);
    return at == reads_.end() ? std::nullopt : std::optional(at->second.index);
  }
  bool has_unasked() const { return unasked_ > 0 || (repeats_ && !by_context_.empty()); }
  // Whether there is nothing to ask, answer or report.
  bool is_quiet() const {
    return !has_unasked() && answerable_.empty() && finished_.empty() && answers_.empty();
  }
  // Moves out the results of finished requests.
  void take(std::vector<Finished>& finished, std::vector<Answer>& answers);

  // Adds how far each request has come, for BasicMember::fingerprint().
  void add_to(base::Hasher& hasher) const {
    hasher.add(life_, next_context_);
    hasher.add(last_, writes_.size());
    hasher.add(has_unasked() ? 1 : 0, epoch_mask_);
    for (const auto& [ticket, write] : writes_) hasher.add(ticket, write.entry.index.value());
    for (const auto& [ticket, read] : reads_) {
      hasher.add(ticket, read.asked ? read.context : 0);
      hasher.add(read.index.value());
    }
  }

 private:
  struct Write {
    Session session;
    raft::EntryId entry{};  // none if forwarded
    std::uint64_t asked_at = 0;
    std::uint64_t hash = 0;
    std::optional<Command> forwarded{};  // for propose_again()
  };
  struct Read {
    ReadMode mode = ReadMode::Linearizable;
    Query query;
    std::uint64_t asked_at = 0;
    std::uint64_t context = 0;
    bool asked = false;
    raft::Index index{};              // 0 if not known yet
    std::uint64_t index_context = 0;  // see BasicAnswer::context
    // True if the read can be answered once `index` is applied.
    bool answerable() const { return mode == ReadMode::Serializable || !index.is_zero(); }
  };
  using SessionKey = std::pair<std::uint64_t, std::uint64_t>;  // client, sequence
  static SessionKey key_of(const Session& session) { return {session.client, session.sequence}; }

  // The context of this life's read with this `number`. Lives below 2^24 have 2^40 contexts each. The upper 8 bits of
  // larger ones go to the top of those 40 bits in reverse order, so the first 2^32 contexts of any two lives differ.
  std::uint64_t context(std::uint64_t number) const {
    std::uint64_t upper = 0;
    for (unsigned bit = 0; bit < 8; ++bit) upper |= std::uint64_t{life_ >> (24U + bit) & 1U} << (39U - bit);
    return std::uint64_t{life_} << 40U | upper | number;
  }
  Ticket next() { return ++last_; }
  bool late(std::uint64_t asked_at) const { return now_ - asked_at >= timeout_ticks_; }
  void end_late();
  typename std::map<Ticket, Read>::iterator erase(typename std::map<Ticket, Read>::iterator at);
  // Ends a write with the result `how`.
  void finish(Ticket ticket, Finished how);

  std::uint32_t life_;
  std::uint64_t timeout_ticks_;
  bool shares_answers_;
  bool is_guarded_ = false;
  bool repeats_ = false;   // one more question is due, for all reads in by_context_
  std::uint64_t now_ = 0;  // in ticks
  Ticket last_ = 0;
  std::uint64_t next_context_ = 1;
  std::uint64_t epoch_mask_ = 0;  // flips bits of contexts on their way out and back
  std::map<Ticket, Write> writes_;
  std::set<std::pair<raft::Index, Ticket>> by_index_;
  std::set<std::pair<SessionKey, Ticket>> by_session_;
  std::map<Ticket, Read> reads_;
  std::map<std::uint64_t, Ticket> by_context_;  // reads that wait for their read index
  Ticket first_unasked_ = 0;                    // all earlier reads have been asked
  std::size_t unasked_ = 0;                     // number of reads that are not asked yet
  std::set<std::pair<raft::Index, Ticket>>
      answerable_;  // reads that can be answered once their index is applied
  std::vector<Finished> finished_;
  std::vector<Answer> answers_;
};

using Requests = BasicRequests<StoreMachine>;
extern template class BasicRequests<StoreMachine>;

template <StateMachine M>
Ticket BasicRequests<M>::refuse_write(raft::Refusal refusal, std::string why) {
  const Ticket ticket = next();
  if (why.empty()) why = raft::describe(refusal);
  finished_.push_back(
      {.ticket = ticket, .end = RequestEnd::Refused, .refusal = refusal, .why = std::move(why)});
  return ticket;
}

template <StateMachine M>
Ticket BasicRequests<M>::wait_for_write(const Command& command, std::optional<raft::EntryId> entry,
                                        bool keep, std::uint64_t hash) {
  const Ticket ticket = next();
  Write write{session_of<M>(command), {}, now_, hash};
  if (keep) write.forwarded = command;
  if (entry) {
    write.entry = *entry;
    by_index_.insert({entry->index, ticket});
  }
  if (write.session.client != 0) by_session_.insert({key_of(write.session), ticket});
  writes_.emplace(ticket, std::move(write));
  return ticket;
}

template <StateMachine M>
Ticket BasicRequests<M>::refuse_read(ReadMode mode, raft::Refusal refusal, std::string why) {
  const Ticket ticket = next();
  if (why.empty()) why = raft::describe(refusal);
  answers_.push_back({.ticket = ticket,
                      .mode = mode,
                      .end = RequestEnd::Refused,
                      .refusal = refusal,
                      .why = std::move(why)});
  return ticket;
}

template <StateMachine M>
Ticket BasicRequests<M>::wait_for_read(ReadMode mode, Query query) {
  const Ticket ticket = next();
  Read read{mode, std::move(query), now_, 0, mode == ReadMode::Serializable, {}};
  if (unasked_ == 0) first_unasked_ = ticket;
  if (read.asked) {
    answerable_.emplace(read.index, ticket);
  } else {
    ++unasked_;
  }
  reads_.emplace(ticket, std::move(read));
  return ticket;
}

template <StateMachine M>
void BasicRequests<M>::finish(Ticket ticket, Finished how) {
  const auto at = writes_.find(ticket);
  const Write& write = at->second;
  by_index_.erase({write.entry.index, ticket});
  if (write.session.client != 0) by_session_.erase({key_of(write.session), ticket});
  how.ticket = ticket;
  finished_.push_back(std::move(how));
  writes_.erase(at);
}

template <StateMachine M>
void BasicRequests<M>::committed(raft::EntryId entry) {
  for (auto at = by_index_.lower_bound({entry.index, 0});
       at != by_index_.end() && at->first == entry.index;) {
    const Ticket ticket = (at++)->second;
    // applied() handles the write of the entry itself.
    if (writes_.find(ticket)->second.entry != entry) finish(ticket, {.end = RequestEnd::Dropped});
  }
}

template <StateMachine M>
void BasicRequests<M>::took_effect(raft::EntryId entry, const Session& session, const Outcome& outcome,
                                   const SessionCheck& check) {
  Finished how{.end = RequestEnd::Committed, .refusal = check.refusal, .entry = entry, .outcome = outcome};
  if (check.refusal != raft::Refusal::None) {
    how.end = check.refusal == raft::Refusal::SequenceInUse ? RequestEnd::Refused : RequestEnd::Unknown;
    how.why = raft::describe(check.refusal);
  }
  while (true) {
    const auto at = by_index_.lower_bound({entry.index, 0});
    if (at == by_index_.end() || at->first != entry.index) break;
    finish(at->second, how);
  }
  if (session.client == 0) return;
  const SessionKey key = key_of(session);
  for (auto at = by_session_.lower_bound({key, 0}); at != by_session_.end() && at->first == key;) {
    const Ticket ticket = (at++)->second;
    if (writes_.find(ticket)->second.hash == check.hash) finish(ticket, how);
  }
}

template <StateMachine M>
void BasicRequests<M>::restored(raft::Index index, const M& machine) {
  std::vector<std::pair<Ticket, Finished>> ended;
  for (const auto& [ticket, write] : writes_) {
    const auto last = write.session.client == 0 ? std::nullopt : last_of(machine, write.session.client);
    const bool passed = last && last->sequence > write.session.sequence;
    const bool is_last = last && last->sequence == write.session.sequence;
    if (is_last && !is_guarded_) {
      ended.push_back({ticket, {.end = RequestEnd::Committed, .outcome = last->outcome}});
    } else if (is_last || passed || (!write.entry.index.is_zero() && write.entry.index <= index)) {
      ended.push_back(
          {ticket, {.end = RequestEnd::Unknown, .why = "a snapshot has replaced its part of the log"}});
    }
  }
  for (const auto& [ticket, how] : ended) finish(ticket, how);
}

template <StateMachine M>
auto BasicRequests<M>::erase(typename std::map<Ticket, Read>::iterator at) ->
    typename std::map<Ticket, Read>::iterator {
  if (!at->second.asked) --unasked_;
  answerable_.erase({at->second.index, at->first});
  by_context_.erase(at->second.context);
  return reads_.erase(at);
}

template <StateMachine M>
void BasicRequests<M>::end_late() {
  while (!writes_.empty() && late(writes_.begin()->second.asked_at)) {
    finish(writes_.begin()->first, {.end = RequestEnd::TimedOut});
  }
  for (auto at = reads_.begin(); at != reads_.end() && late(at->second.asked_at); at = erase(at)) {
    answers_.push_back({.ticket = at->first, .mode = at->second.mode, .end = RequestEnd::TimedOut});
  }
}

template <StateMachine M>
void BasicRequests<M>::ask_again() {
  repeats_ = shares_answers_;
  if (repeats_) return;
  by_context_.clear();
  first_unasked_ = 0;
  for (auto& [ticket, read] : reads_) {
    if (read.answerable() || !read.asked) continue;
    read.asked = false;
    ++unasked_;
  }
}

template <StateMachine M>
void BasicRequests<M>::answered(std::uint64_t context, raft::Index read_index) {
  context ^= epoch_mask_;
  const bool is_of_this_life = context > this->context(0) && context < this->context(next_context_);
  if (!is_of_this_life || read_index.is_zero()) return;
  const auto end = by_context_.upper_bound(context);
  auto asked = shares_answers_ ? by_context_.begin() : by_context_.lower_bound(context);
  for (; asked != end; asked = by_context_.erase(asked)) {
    Read& read = reads_.find(asked->second)->second;
    read.index = read_index;
    read.index_context = context ^ epoch_mask_;
    answerable_.emplace(read_index, asked->second);
  }
}

template <StateMachine M>
void BasicRequests<M>::read_from(const M& machine, raft::Index applied) {
  std::vector<Ticket> due;
  for (auto at = answerable_.begin(); at != answerable_.end() && at->first <= applied; ++at)
    due.push_back(at->second);
  std::sort(due.begin(), due.end());
  for (const Ticket ticket : due) {
    const auto at = reads_.find(ticket);
    const Read& read = at->second;
    answers_.push_back({.ticket = at->first,
                        .mode = read.mode,
                        .read_index = read.index,
                        .applied = applied,
                        .result = no_throw("read()", [&] { return machine.read(read.query); }),
                        .context = read.index_context});
    erase(at);
  }
}

template <StateMachine M>
void BasicRequests<M>::take(std::vector<Finished>& finished, std::vector<Answer>& answers) {
  std::move(finished_.begin(), finished_.end(), std::back_inserter(finished));
  std::move(answers_.begin(), answers_.end(), std::back_inserter(answers));
  finished_.clear();
  answers_.clear();
}

}  // namespace raftarium::member
