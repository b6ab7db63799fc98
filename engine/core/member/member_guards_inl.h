#pragma once
// The functions of BasicMember that keep other clusters, new or restored disks, careless changes and wrong clocks from
// doing harm. Included by basic_member_inl.h.

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "member/basic_member.h"
#include "storage/snapshot_file.h"
#include "storage/wal_reader.h"

namespace raftarium::member {

inline constexpr std::uint64_t kOutdatedSteps = std::numeric_limits<std::uint64_t>::max();

template <StateMachine M>
base::Status BasicMember<M>::start_guards() {
  guards_.disk_steps = ++disk_->steps();
  storage_.note_every_sync();
  auto admission = Admission::open(as_host(), *options_.first, random_);
  if (!admission) return admission.error();
  admission_ = std::move(*admission);
  node_->set_vote_floor(admission_.vote_floor());
  guards_.contacts = Contacts(config_.election_ticks);
  if (options_.clock.now_us) guards_.lease.emplace(config_.election_ticks, options_.clock.tick_us);
  return storage_.require_present_files();
}

template <StateMachine M>
std::string BasicMember<M>::problem() const {
  if (failure_) return failure_->message;
  if (!node_ || !is_guarded()) return {};
  if (no_room()) return "this member waits for disk space: " + no_room()->message;
  if (node_->leader() != raft::kNone) {
    const std::string why = guards_.contacts.explain_wait(*node_);
    return why.empty() ? guards_.changes.problem(*node_, guards_.contacts) : why;
  }
  if (guards_.early_ticks == config_.election_ticks)
    return "there is no leader, and this member ignores ticks that come faster than Options::clock allows";
  std::string why = admission_.problem(*node_);
  if (!is_admitted()) return why;
  return "there is no leader, and " + (why.empty() ? guards_.contacts.explain_wait(*node_) : why);
}

// Disks.

template <StateMachine M>
bool BasicMember<M>::keeps_disk() {
  if (!is_guarded()) return true;
  if (guards_.disk_steps == disk_->steps()) [[likely]] {
    guards_.disk_steps = ++disk_->steps();
    return true;
  }
  guards_.disk_steps = kOutdatedSteps;
  fail(
      {"member " + std::to_string(id().value()) +
       ": another member has used its disk, or the disk was replaced; start one member on each disk, and do not "
       "copy it"});
  return false;
}

template <StateMachine M>
base::Status BasicMember<M>::check_written(const raft::Snapshot& snapshot) {
  if (!is_guarded()) return {};
  const auto file = storage::SnapshotFile::open(*disk_, {snapshot.term, snapshot.index}, identity());
  if (!file) return base::Error{"expected the snapshot in the member's folder: " + file.error().message};
  return {};
}

// Admission.

template <StateMachine M>
std::optional<raft::Refusal> BasicMember<M>::screen(const raft::Message& message) {
  using raft::MessageType;
  if (failure_ || !keeps_disk()) return raft::Refusal::Stopped;
  // The core would take these for the results of its own disk.
  if (raft::is_storage_thread(message.from)) return refuse(message, raft::Refusal::Malformed);
  if (message.to != id()) return refuse(message, raft::Refusal::OtherMember);
  if (admission_.concerns(message)) [[unlikely]] {
    const bool was_admitted = is_admitted();
    const auto refusal = admission_.step(message, as_host());
    if (!refusal) fail(refusal.error());
    if (!failure_ && is_admitted() && !was_admitted) on_admitted();
    if (failure_) return raft::Refusal::Stopped;
    node_->set_vote_floor(admission_.vote_floor());
    if (*refusal != raft::Refusal::None) return refuse(message, *refusal);
    if (message.type == MessageType::MsgAdmission) return raft::Refusal::None;
  }
  const bool may_renew_lease = message.type == MessageType::MsgHeartbeatResp || message.round != 0;
  if (guards_.lease && may_renew_lease && message.lease_us < honoured_lease_us())
    guards_.no_lease_until_us = options_.clock.now_us() + guards_.lease->lease_us();
  guards_.contacts.heard(message.from);
  if (message.type == MessageType::MsgHeartbeat && proves_lost_entries(message)) [[unlikely]] {
    // Durably, or a restart could give its vote to a candidate that lacks those entries.
    storage_.note_lost_saves();
    fail({base::text("member ", id(), ": its log lacks entry ", message.commit,
                     ", which it had confirmed to member ", message.from, " in term ", message.term,
                     ". One of the two has lost entries, as a restored backup would; ",
                     storage::kNoWayBack)});
    return refuse(message, raft::Refusal::CommitBeyondLog);
  }
  return message.type == MessageType::MsgProp ? screen_proposal(message) : std::nullopt;
}

template <StateMachine M>
void BasicMember<M>::on_admitted() {
  // The core has done nothing so far, and the disk may have a new term.
  if (auto status = create_node(); !status) return fail(status.error());
  node_->set_vote_floor(admission_.vote_floor());
  if (std::exchange(guards_.wants_campaign, false)) node_->campaign();
}

template <StateMachine M>
raft::Refusal BasicMember<M>::campaign() {
  if (is_admitted()) return node_->campaign();
  guards_.wants_campaign = admission_.is_founding();
  return guards_.wants_campaign ? raft::Refusal::None : raft::Refusal::NotAdmitted;
}

// Also adds the messages of admission.
template <StateMachine M>
void BasicMember<M>::mark_messages(std::vector<raft::Message>& messages, std::size_t from) {
  const std::uint32_t lease_us = honoured_lease_us();
  for (std::size_t i = from; i < messages.size(); ++i) {
    messages[i].cluster = admission_.cluster();
    messages[i].lease_us = lease_us;
    if (messages[i].type == raft::MessageType::MsgHeartbeat)
      messages[i].log_term = node_->term_of(messages[i].commit).term;  // see proves_lost_entries()
  }
  move_out(admission_.messages(), messages);
}

// Lost entries.

// A heartbeat's commit index names an entry that this member has acknowledged in that term, and so had on its disk.
template <StateMachine M>
bool BasicMember<M>::proves_lost_entries(const raft::Message& heartbeat) const {
  if (heartbeat.commit.is_zero() || heartbeat.term < node_->term()) return false;
  // It may have been on its way to an earlier machine with this id.
  if (!heartbeat.epoch.is_zero() && heartbeat.epoch < node_->incarnation()) return false;
  if (heartbeat.commit <= admission_.vote_floor().index && admission_.is_below_floor(*node_)) return false;
  if (heartbeat.term > node_->term() || heartbeat.commit > node_->last_index()) return true;
  const auto own = node_->term_of(heartbeat.commit);
  return !heartbeat.log_term.is_zero() && own.error == raft::StorageError::None &&
         own.term != heartbeat.log_term;
}

// Changes of members.

template <StateMachine M>
bool BasicMember<M>::guards_changes() const {
  return is_guarded() && node_->role() == raft::Role::Leader && !config_.disable_conf_change_validation;
}

template <StateMachine M>
raft::Refusal BasicMember<M>::propose_conf_change(const raft::ConfChange& change) {
  if (!change.is_encodable()) return raft::Refusal::BadConfChange;
  if (raft::encode(change).size() > storage::kMaxEntryBytes) return raft::Refusal::Malformed;
  if (!guards_changes()) return node_->propose_conf_change(change);
  if (failure_) return raft::Refusal::Stopped;
  const raft::Refusal refusal = guards_.changes.propose(change, *node_, storage_, guards_.contacts);
  guards_.changes.advance(*node_, storage_, guards_.contacts, recorder_.events);
  return refusal;
}

// A follower forwards each change in a message of its own.
template <StateMachine M>
std::optional<raft::Refusal> BasicMember<M>::screen_proposal(const raft::Message& message) {
  const auto is_change = [](const raft::Entry& entry) { return entry.type != raft::EntryType::Normal; };
  if (std::ranges::none_of(message.entries, is_change) || !guards_changes()) return std::nullopt;
  const auto change = raft::decode_conf_change(message.entries.front().data, message.entries.front().type);
  if (message.entries.size() > 1 || !change) return refuse(message, raft::Refusal::Malformed);
  const bool is_outdated = !message.epoch.is_zero() && message.epoch < node_->epoch();
  const raft::Refusal refusal =
      is_outdated ? raft::Refusal::ConfChangeOutdated : propose_conf_change(*change);
  return refusal == raft::Refusal::None ? refusal : refuse(message, refusal);
}

// Leases.

template <StateMachine M>
bool BasicMember<M>::counts_tick() {
  guards_.contacts.tick();
  if (!is_admitted()) {
    admission_.tick(as_host());
    return false;
  }
  if (!guards_.lease) return true;
  const std::int64_t now_us = options_.clock.now_us();
  if (guards_.lease->has_gone_back(now_us)) {
    fail({"member " + std::to_string(id().value()) +
          ": Options::clock has gone back; use a clock that never does, such as CLOCK_BOOTTIME"});
    return false;
  }
  const bool is_early = guards_.lease->is_early(now_us);
  guards_.early_ticks = is_early ? std::min(guards_.early_ticks + 1, config_.election_ticks) : 0;
  if (is_early) return false;
  guards_.lease->tick(now_us);
  return true;
}

template <StateMachine M>
std::uint32_t BasicMember<M>::honoured_lease_us() const {
  const bool withholds_vote =
      config_.wait_after_restart || config_.read_only == raft::ReadOnlyMode::LeaseBased;
  if (!guards_.lease || !withholds_vote) return 0;
  return static_cast<std::uint32_t>(
      std::min<std::int64_t>(guards_.lease->lease_us(), std::numeric_limits<std::uint32_t>::max()));
}

template <StateMachine M>
bool BasicMember<M>::lease_holds() const {
  if (!is_guarded()) return node_->has_lease();
  if (!guards_.lease) return false;
  const std::int64_t now_us = options_.clock.now_us();
  return now_us >= guards_.no_lease_until_us.value_or(now_us) && guards_.lease->holds(*node_, now_us);
}

}  // namespace raftarium::member
