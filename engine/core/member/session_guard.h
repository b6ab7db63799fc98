#pragma once
// SessionGuard: keeps a member from acknowledging a command that its session has swallowed.
//
// A state machine knows only the sequence number of each client's last command. If two clients share an id, it takes
// the second one's command for a repetition. So the member remembers a hash of each client's last command. That is no
// part of the replicated state: it changes what a client is told, and never what is applied.

#include <concepts>
#include <cstdint>
#include <map>
#include <optional>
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

  // The bytes to propose, or why the command would be unsafe.
  static base::Result<base::Bytes> encode(const Command& command) {
    if constexpr (kIsStore) {
      if (command.client != 0 && command.sequence == 0) {
        return base::Error{
            "kv::Command::sequence: expected a number from 1 that grows with each new command of this client, "
            "got 0"};
      }
      if (command.client != 0 && command.since == 0) {
        Command dated = command;
        dated.since = 1;
        return M::encode(dated);
      }
    }
    return no_throw("encode()", [&] { return M::encode(command); });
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
    std::optional<std::uint64_t> used;
    if constexpr (requires { machine.last_of(session.client); }) {
      if (last) used = last->sequence;
    } else if (seen != nullptr) {
      used = seen->sequence;
    }
    if (!used || *used < session.sequence) {
      note(session.client, {session.sequence, hash});
      return {hash};
    }
    if (*used > session.sequence) return {hash, raft::Refusal::SequencePassed};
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
