#pragma once
// SessionGuard: keeps a member from acknowledging a command that its session has swallowed.
//
// A state machine knows only the sequence number of each client's last command. If two clients share an id, it takes
// the second one's command for a repetition. So the member remembers a hash of each client's last command. That is no
// part of the replicated state: it changes what a client is told, and never what is applied.

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/hash.h"
#include "kv/store.h"
#include "member/requests.h"
#include "member/state_machine.h"

namespace raftarium::member {

template <StateMachine M>
class SessionGuard {
 public:
  using Command = typename M::Command;
  static constexpr bool kIsStore = std::derived_from<M, StoreMachine>;

  static_assert(
      !requires(const Command& command) { M::session_of(command); } ||
          requires(const M& machine) { machine.last_of(std::uint64_t{0}); },
      "a state machine with session_of() also needs last_of(), or a member could acknowledge a command that was not "
      "applied");

  // The bytes for `node` to propose, or why the command would be unsafe.
  static base::Result<base::Bytes> encode(const Command& command, const raft::RawNode& node) {
    const Session session = session_of<M>(command);
    if (session.client != 0 && session.sequence == 0) {
      return base::Error{
          std::string(kIsStore ? "kv::Command" : "Session") +
          "::sequence: expected a number from 1 that grows with each new command of this client, got 0"};
    }
    if constexpr (kIsStore) {
      if (command.client == 0 && command.sequence != 0)
        return base::Error{"kv::Command::client: expected a number from 1 with a sequence number, got 0"};
      if (is_ahead(command, node)) {
        return base::Error{"kv::Command::since: expected a member's applied(), at most " +
                           std::to_string(node.last_index().value()) + ", got " +
                           std::to_string(command.since)};
      }
      if (command.client != 0 && command.since == 0) return encode_as_oldest(command);
    }
    return no_throw("encode()", [&] { return M::encode(command); });
  }

  // The bytes that `node` must append instead of a forwarded command, if that is unsafe as it is.
  static std::optional<base::Bytes> correct_forwarded(const Command& command, const raft::RawNode& node) {
    if constexpr (kIsStore) {
      if (is_ahead(command, node)) return encode_as_oldest(command);
    }
    return std::nullopt;
  }

  static std::uint64_t hash_of(const base::Bytes& data) {
    if constexpr (kIsStore) return kv::hash_of(data);
    base::Hasher hasher;
    hasher.add(data.view());
    return hasher.digest();
  }

  // Call before `machine` applies a command with a session. `data`: the command's entry.
  SessionCheck before_apply(const M& machine, const Command& command, const Session& session,
                            const base::Bytes& data) {
    const std::uint64_t hash = hash_of(data);
    const Seen* const seen = find(session.client);
    const auto last = last_of(machine, session.client);
    if (!last || last->sequence < session.sequence) {
      note(session.client, {session.sequence, hash});
      return {hash};
    }
    if (last->sequence > session.sequence) return {hash, raft::Refusal::SequencePassed};
    if (seen != nullptr && seen->sequence == session.sequence) {
      const Seen first = *seen;
      note(session.client, first);
      return {hash, first.hash == hash ? raft::Refusal::None : raft::Refusal::SequenceInUse};
    }
    if constexpr (kIsStore) {
      if (machine.shows(command, last->outcome)) return {hash};
    }
    return {hash, raft::Refusal::SessionUnverified};
  }

  // Adds what only the command's outcome tells.
  static void after_apply(const typename M::Outcome& outcome, SessionCheck& check) {
    if constexpr (kIsStore) {
      if (outcome.refusal == kv::Refusal::SessionExpired) check.refusal = raft::Refusal::SessionExpired;
    }
  }

 private:
  struct Seen {
    std::uint64_t sequence = 0;
    std::uint64_t hash = 0;
  };

  // Whether `since` is an index that does not exist yet. A follower cannot tell, because it may only lag behind.
  static bool is_ahead(const Command& command, const raft::RawNode& node) {
    return command.client != 0 && command.since > std::max<std::uint64_t>(node.last_index().value(), 1) &&
           node.role() == raft::Role::Leader;
  }
  // Such a command is never applied after its session may have expired.
  static base::Bytes encode_as_oldest(Command command) {
    command.since = 1;
    return M::encode(command);
  }

  const Seen* find(std::uint64_t client) const {
    for (const auto* clients : {&recent_, &older_}) {
      if (const auto at = clients->find(client); at != clients->end()) return &at->second;
    }
    return nullptr;
  }
  void note(std::uint64_t client, Seen seen) {
    recent_[client] = seen;
    if (recent_.size() > kv::kMaxSessions) older_ = std::exchange(recent_, {});
  }

  // By client. Together they have at least the last kv::kMaxSessions clients, and at most twice as many.
  std::map<std::uint64_t, Seen> recent_;
  std::map<std::uint64_t, Seen> older_;
};

}  // namespace raftarium::member
