// Explains what a read waits for, which request a line is about, and how fresh the answer to a read is.

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "kv/command.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/leases.h"
#include "lab/telling/narration_parts.h"
#include "sim/apply_queue.h"

namespace raftarium::lab {

namespace {

using base::text;

// The leader that gave `node` its answer by its lease, as far as `node` knows.
raft::NodeId lease_holder(const sim::World& world, raft::NodeId node) {
  const member::Member& member = world.member(node);
  const raft::NodeId leader = member.running() ? member.node().leader() : raft::kNone;
  return leader == raft::kNone ? node : leader;
}

std::string about_lease(const sim::World& world, const sim::Request& read) {
  const std::string answer =
      text(world.name(read.answered_by), " serves the read at index ", read.index, ".");
  const raft::NodeId leader = lease_holder(world, read.answered_by);
  const member::Member& member = world.member(leader);
  const auto unsafe = member.running()
                          ? unsafe_lease(world.config(), leader, member.node().conf_state().voters)
                          : std::nullopt;
  if (!unsafe)
    return "The leader relies on its lease, and therefore on the clocks, for a linearizable read: " +
           answer;
  return text("The leader relies on its lease for a linearizable read: ", answer,
              " That lease is not safe: it ", describe(*unsafe, world.config().names), ".");
}

std::string about_read_index(const sim::World& world, const sim::Request& read) {
  const std::string answer = text(world.name(read.answered_by), " serves the read at index ", read.index);
  if (world.config().bugs.contains(raft::Bug::ReadWithoutQuorum))
    return answer + ", although the leader has not confirmed that it still leads.";
  // ReadIndex relies on the leader having every committed entry.
  if (!world.violations().empty())
    return answer + " (ReadIndex), which guarantees nothing after a violation.";
  return text(
      "A majority confirmed the leader after the read arrived, so the read is linearizable (ReadIndex). Index ",
      read.index, " covers every write that was acknowledged before the read began.");
}

// The newest write of the read's key that had been acknowledged when the read was sent, or null. The search is
// bounded, so that a run with many stale reads takes linear time.
const sim::Request* write_before(const sim::World& world, const sim::Request& read) {
  constexpr std::size_t kMaxSearched = 500;
  const auto before = static_cast<std::size_t>(read.id - 1);
  const sim::Request* newest = nullptr;
  for (std::size_t at = before > kMaxSearched ? before - kMaxSearched : 0; at < before; ++at) {
    const sim::Request& request = world.requests()[at];
    const bool counts = !request.is_read() && request.state == sim::RequestState::Committed &&
                        request.succeeded && request.done_us <= read.sent_us && request.key() == read.key();
    if (counts && (newest == nullptr || request.done_us >= newest->done_us)) newest = &request;
  }
  return newest;
}

// True if the write is not among the entries from which the read was answered.
bool is_missing_from(const sim::World& world, const sim::Request& read, const sim::Request& write) {
  const raft::Index index = write.effect_index();
  if (read.index < index) return true;
  const member::Member& member = world.member(read.answered_by);
  if (!member.running() || member.node().last_index() < index) return false;
  const auto found = member.node().entries(index, index + 1, raft::kNoLimit);
  if (found.error != raft::StorageError::None || found.entries.empty()) return false;
  const auto command = kv::decode(found.entries.front().data);
  return !command.ok() || command->client != write.command.client;
}

// The acknowledged write that the read's result lacks, or null.
const sim::Request* missed_write(const sim::World& world, const sim::Request& read) {
  const bool may_miss = read.is_linearizable() ? !world.violations().empty() : read.index < read.floor;
  const sim::Request* write = may_miss ? write_before(world, read) : nullptr;
  if (write == nullptr) return nullptr;
  const bool shows_it = write->kind == sim::Request::Kind::Delete
                            ? !read.found
                            : read.found && read.value == write->written();
  return shows_it || !is_missing_from(world, read, *write) ? nullptr : write;
}

std::string about_missed_write(const sim::World& world, const sim::Request& read) {
  const sim::Request* write = missed_write(world, read);
  if (write == nullptr) return "";
  return text(" The result misses ", request_text(*write),
              ", which was acknowledged before the read began.");
}

std::string about_local_read(const sim::World& world, const sim::Request& read) {
  const std::string who = world.name(read.answered_by);
  if (const std::string missed = about_missed_write(world, read); !missed.empty())
    return text(who, " answers from its own state, which is stale.", missed);
  if (read.index.is_zero()) return text(who, " has not applied any entry, so the result may be stale.");
  if (sim::takes_time_to_apply(world.config(), read.answered_by))
    return text(
        who, " answers from the entries that it knows to be committed, through index ", read.index,
        ", so the result may be stale. In this model, a local read also sees writes that are still being applied.");
  return text("This is ", who, "'s local state at index ", read.index, ", which may be stale.");
}

std::string why_fresh(const sim::World& world, const sim::Request& read) {
  if (read.mode == member::ReadMode::Serializable)
    return about_local_read(world, read) + " A local read is serializable, not linearizable.";
  if (!read.by_lease) return about_read_index(world, read) + about_missed_write(world, read);
  return text(about_lease(world, read), about_missed_write(world, read),
              read.mode == member::ReadMode::Lease
                  ? ""
                  : " The setting lease_reads replaces ReadIndex with the lease.");
}

// Returns the first request near `request` that passes the test, or null. The search is bounded, so that a run with
// many requests takes linear time.
template <class Test>
const sim::Request* find_nearby(const sim::World& world, const sim::Request& request, const Test& test) {
  constexpr std::size_t kMaxDistance = 100;
  const auto own = static_cast<std::size_t>(request.id - 1);
  const std::size_t end = std::min(world.requests().size(), own + kMaxDistance);
  for (std::size_t at = own - std::min(own, kMaxDistance); at < end; ++at) {
    const sim::Request& other = world.requests()[at];
    if (at != own && other.key() == request.key() && test(other)) return &other;
  }
  return nullptr;
}

// A write that was acknowledged while the read waited, and that its result does not include. Null if there is none.
const sim::Request* overtaking_write(const sim::World& world, const sim::Request& read) {
  if (!read.is_read() || read.state != sim::RequestState::Committed) return nullptr;
  return find_nearby(world, read, [&](const sim::Request& write) {
    return !write.is_read() && write.state == sim::RequestState::Committed && write.succeeded &&
           write.done_us > read.sent_us && write.effect_index() > read.index;
  });
}

// True if another request with the same words was sent later, or is still waiting.
bool has_lookalike(const sim::World& world, const sim::Request& request) {
  return find_nearby(world, request, [&](const sim::Request& other) {
           return other.kind == request.kind && other.sent_us != request.sent_us &&
                  (other.id > request.id || other.state == sim::RequestState::Waiting) &&
                  request_text(other) == request_text(request);
         }) != nullptr;
}

std::string about_missing_lease(const sim::World& world, const Memory& memory, raft::NodeId leader) {
  const std::string who = world.name(leader);
  const raft::RawNode& core = world.member(leader).node();
  if (!world.config().of(leader).lease_reads)
    return who + " has no lease, and the setting lease_reads is off.";
  if (core.status().lead_transferee != raft::kNone)
    return who + " has no lease during a leadership transfer.";
  if (!memory.has_had_lease(leader, core.term())) return who + " has no lease at present.";
  return who + "'s lease has run out: no majority has renewed it.";
}

}  // namespace

std::string which_request(const sim::World& world, const sim::Request& request) {
  if (request.load != 0) return "";  // the story does not tell when these are sent
  const sim::Request* write = overtaking_write(world, request);
  if (write == nullptr && !has_lookalike(world, request)) return "";
  return text("That request was sent at ", base::seconds(request.sent_us),
              write == nullptr ? "." : text(", before ", request_text(*write), " was acknowledged."));
}

std::string why_no_lease(const sim::World& world, const Memory& memory, raft::NodeId leader,
                         const sim::Request& read) {
  const member::Member& member = world.member(leader);
  const bool wants_lease = read.mode == member::ReadMode::Lease || world.config().of(leader).lease_reads;
  if (!read.is_read() || !read.is_linearizable() || !wants_lease || !follows_raft(world) ||
      !member.running() || member.node().role() != raft::Role::Leader || member.node().has_lease())
    return "";
  const std::string shortfall = shortfall_of_reach(world, leader);
  return text(about_missing_lease(world, memory, leader), " The read needs a majority instead.",
              shortfall.empty() ? "" : text(" ", world.name(leader), " ", shortfall));
}

std::string why_follower_waits(const sim::World& world, raft::NodeId follower, raft::Index needed) {
  if (!world.member(follower).running() || !follows_raft(world) || !world.violations().empty() ||
      !world.config().uses(raft::DialectOption::ForwardRequests))
    return "";
  const raft::RawNode& core = world.member(follower).node();
  const raft::NodeId leader = core.leader();
  if (leader == raft::kNone || leader == follower || !leads_term(world, leader, core.term()) ||
      !reaches(world, follower, leader))
    return "";
  const raft::Index index = std::min(needed, world.member(leader).node().commit());
  if (index <= core.commit()) return "";
  return text("The read waits until ", world.name(follower), " learns that entry ", index,
              " is committed.");
}

bool is_stale(const sim::World& world, const sim::Request& read) {
  return read.is_read() && read.state == sim::RequestState::Committed &&
         missed_write(world, read) != nullptr;
}

Told about_read(const sim::World& world, const sim::Request& read) {
  const bool is_unasked_lease = read.by_lease && read.mode == member::ReadMode::Linearizable;
  return {text(is_stale(world, read) ? "Stale read: the" : "The", " client's ", request_text(read),
               is_unasked_lease ? " is served from the lease, and" : "",
               read.found ? text(" returns ", sim::told(read), ".") : " finds no value."),
          why_fresh(world, read)};
}

}  // namespace raftarium::lab
