#pragma once
// Sessions: the last command of each client and its outcome, so that a request that is committed twice is applied
// only once (dissertation §6.3).
//
// A session begins with a client's first command. There are at most kMaxSessions. When another one begins, the
// session that has been idle longest expires. The index of its last command decides, so all members drop the same
// one.
//
// After that, a repeated command of the expired session looks like a first one. Command::since lets the store detect
// this. If `since` is before the last use of any expired session, the command may have been applied before, so it is
// refused. A command with `since` 0 is always applied, so a member proposes none (member/session_guard.h).

#include <cstddef>
#include <cstdint>
#include <optional>

#include "base/limit.h"
#include "base/persistent_map.h"
#include "kv/command.h"
#include "kv/types.h"

namespace raftarium::kv {

inline constexpr std::size_t kMaxSessions = base::limit(10'000, 6);

struct Session {
  std::uint64_t sequence = 0;   // number of the last command
  std::uint64_t last_used = 0;  // index of the entry with the client's last command
  Outcome outcome;              // of the last command, when it was first applied
};

// Cheap to copy, because copies share their contents.
class Sessions {
 public:
  // If the command must not be applied (again), returns its first outcome or a refusal, otherwise nullopt. `index`:
  // of the command's entry. `revision`: the store's current one.
  std::optional<Outcome> recall(const Command& command, std::uint64_t index, Revision revision);
  // Call after applying a command.
  void note(const Command& command, std::uint64_t index, const Outcome& outcome);

  std::size_t size() const { return by_client_.size(); }
  const base::PersistentMap<std::uint64_t, Session>& by_client() const { return by_client_; }
  // The latest last use of all expired sessions, or 0 if none has expired.
  std::uint64_t expired_to() const { return expired_to_; }

  // For restoring a snapshot. REQUIRES: `last_used` is greater than expired_to(), and no other session has it.
  void insert(std::uint64_t client, const Session& session);
  bool used_at(std::uint64_t index) const { return by_use_.contains(index); }
  void set_expired_to(std::uint64_t index) { expired_to_ = index; }

 private:
  void use(std::uint64_t client, Session& session, std::uint64_t index);

  base::PersistentMap<std::uint64_t, Session> by_client_;
  base::PersistentMap<std::uint64_t, std::uint64_t> by_use_;  // last_used -> client, longest idle first
  std::uint64_t expired_to_ = 0;
};

}  // namespace raftarium::kv
