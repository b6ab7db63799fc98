// Commands of clients: a leader appends them to its log (§5.3), and other servers refer to the leader (§8).

#include "raft/message.h"
#include "raft/reporter.h"

namespace raftarium::raft {

// The client gets its reply later, when the entry is applied (member/requests.h).
Refusal Core::propose(std::span<base::Bytes> payloads) {
  CHECK(!payloads.empty(), "a proposal without entries");
  if (role_ != Role::Leader) return propose_as_message(payloads);
  Refusal refusal = may_propose();
  if (refusal == Refusal::None && limits_uncommitted()) {
    std::uint64_t bytes = 0;
    for (const base::Bytes& data : payloads) bytes += data.size();
    refusal = reserve_uncommitted(bytes);
  }
  report(&Reporter::proposal, refusal, log_.last_index() + 1);
  if (refusal != Refusal::None) return refusal;
  log_.push(term_, payloads);
  await_own_copy(payloads.size());
  broadcast_append();
  report(&Reporter::sent);
  return Refusal::None;
}

Refusal Core::may_propose() const {
  if (tracker_.find(id()) == nullptr) return Refusal::NotMember;
  if (lead_transferee_ != kNone || is_leaving()) return Refusal::LeaderTransferring;
  return Refusal::None;
}

// A leader without a quorum commits nothing, so its log would grow for as long as clients
// write. Empty payloads always pass. So does a proposal of any size if nothing else is
// uncommitted, because otherwise it never could.
Refusal Core::reserve_uncommitted(std::uint64_t bytes) {
  const std::uint64_t limit = config_.max_uncommitted_size;
  const std::uint64_t room = limit - std::min(uncommitted_size_, limit);
  if (uncommitted_size_ > 0 && bytes > room) return Refusal::UncommittedLimit;
  uncommitted_size_ += bytes;
  return Refusal::None;
}

// Once an empty entry of this term is committed, everything before it is too (§5.4.2, §8).
void Core::append_no_op() {
  log_.push({.term = term_, .index = log_.last_index() + 1});
  await_own_copy(1);
}

// A proposal that came as a message, possibly from a follower. It may contain membership changes.
Refusal Core::on_proposal(const Message& proposal) {
  CHECK(!proposal.entries.empty(), "a proposal without entries");
  const Index first = log_.last_index() + 1;
  Refusal refusal = may_propose();
  if (refusal == Refusal::None) refusal = append_proposal(proposal);
  report(&Reporter::proposal, refusal, first);
  return refusal;
}

Refusal Core::append_proposal(const Message& proposal) {
  std::vector<Entry> entries(proposal.entries.begin(), proposal.entries.end());
  Index pending = pending_conf_index_;
  Index index = log_.last_index();
  for (Entry& entry : entries) {
    entry.term = term_;
    entry.index = ++index;
    if (entry.type == EntryType::Normal) continue;
    if (admits_change(entry, proposal.epoch, pending)) {
      pending = index;
    } else {
      // A no-op takes the place of a refused change. Only a forwarded one gets here: RawNode refuses those that were
      // proposed on this member.
      entry = Entry{.term = term_, .index = index};
    }
  }
  if (limits_uncommitted() && reserve_uncommitted(payload_bytes(entries)) != Refusal::None)
    return Refusal::UncommittedLimit;
  pending_conf_index_ = pending;
  for (Entry& entry : entries) log_.push(std::move(entry));
  await_own_copy(entries.size());
  broadcast_append();
  return Refusal::None;
}

// Followers and candidates.

Refusal Core::propose_as_message(std::span<base::Bytes> payloads) {
  if (payloads.size() > kMaxMessageEntries) return Refusal::TooLarge;
  std::vector<Entry> entries(payloads.size());
  for (std::size_t i = 0; i < payloads.size(); ++i) entries[i].data = payloads[i];
  const Refusal refusal = step({.type = MessageType::MsgProp, .from = id(), .entries = std::move(entries)});
  if (refusal == Refusal::None) std::ranges::fill(payloads, base::Bytes());
  return refusal;
}

Refusal Core::forward_proposal(const Message& proposal) {
  const bool is_write = proposal.entries.empty() || proposal.entries.front().type == EntryType::Normal;
  const bool redirects = is_write && !uses(DialectOption::ForwardRequests);
  if (leader_ != kNone && (redirects || !config_.disable_proposal_forwarding))
    return refer_to_leader(proposal, redirects);
  const Refusal refusal = leader_ == kNone ? Refusal::NoLeader : Refusal::ForwardingDisabled;
  report(&Reporter::proposal_refused, refusal);
  return refusal;
}

// The paper redirects the client to the leader (§8). etcd forwards the request, so that
// clients can use any server. It travels without a term, as if it had been made there.
Refusal Core::refer_to_leader(const Message& request, bool redirects) {
  report(&Reporter::referred_to_leader);
  if (redirects) return Refusal::NotLeader;
  Message& forwarded = messages_.emplace_back(request);
  forwarded.to = leader_;
  forwarded.term = Term();
  if (forwarded.from == kNone) forwarded.from = id();
  return Refusal::None;
}

}  // namespace raftarium::raft
