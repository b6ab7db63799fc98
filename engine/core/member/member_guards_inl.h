#pragma once
// The functions of BasicMember that keep other clusters, new disks and wrong clocks from doing harm. Included by
// basic_member_inl.h.

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "member/basic_member.h"
#include "storage/snapshot_file.h"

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
  if (options_.clock.now_us) guards_.lease.emplace(config_.election_ticks, options_.clock.tick_us);
  return {};
}

template <StateMachine M>
std::string BasicMember<M>::problem() const {
  if (failure_) return failure_->message;
  if (!node_ || node_->leader() != raft::kNone) return {};
  if (guards_.early_ticks == config_.election_ticks)
    return "there is no leader, and this member ignores ticks that come faster than Options::clock allows";
  const std::string why = admission_.problem();
  return why.empty() || !is_admitted() ? why : "there is no leader, and " + why;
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
    if (*refusal != raft::Refusal::None) return refuse(message, *refusal);
    if (message.type == MessageType::MsgAdmission) return raft::Refusal::None;
  }
  const bool may_renew_lease = message.type == MessageType::MsgHeartbeatResp || message.round != 0;
  if (guards_.lease && may_renew_lease && message.lease_us < honoured_lease_us())
    guards_.no_lease_until_us = options_.clock.now_us() + guards_.lease->lease_us();
  if (message.type != MessageType::MsgProp) return std::nullopt;
  for (const raft::Entry& entry : message.entries) {
    if (entry.type == raft::EntryType::Normal) continue;
    const auto change = raft::decode_conf_change(entry.data, entry.type);
    if (change && !leaves_sponsors(*change)) return refuse(message, raft::Refusal::TooManyNewVoters);
  }
  return std::nullopt;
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
  }
  move_out(admission_.messages(), messages);
}

// With fewer, nobody could ever admit the new voters, and the cluster would be stuck for good.
template <StateMachine M>
bool BasicMember<M>::leaves_sponsors(const raft::ConfChange& change) const {
  return !is_guarded() || !options_.needs_admission || node_->role() != raft::Role::Leader ||
         Admission::leaves_sponsors(change, *node_);
}

// Leases.

template <StateMachine M>
bool BasicMember<M>::counts_tick() {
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
