#pragma once
// Contacts: the peers that a member has heard from within the last election timeout.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "raft/raft.h"

namespace raftarium::member {

// "member 2", or "members 2 and 3".
std::string name_members(const std::vector<raft::NodeId>& ids);

class Contacts {
 public:
  Contacts() = default;
  explicit Contacts(int election_ticks) : timeout_(static_cast<std::uint64_t>(election_ticks)) {}

  void tick();
  void heard(raft::NodeId peer) {
    for (auto& [id, tick] : heard_at_) {
      if (id == peer) return static_cast<void>(tick = now_);
    }
    heard_at_.emplace_back(peer, now_);
  }
  bool is_silent(raft::NodeId peer) const;
  // Says for whom an admitted member waits. Empty if it hears its leader, or leads and hears a majority.
  std::string explain_wait(const raft::RawNode& node) const;
  std::uint64_t now() const { return now_; }
  bool is_long_ago(std::uint64_t tick) const { return now_ - tick > timeout_; }

 private:
  std::uint64_t timeout_ = 0;
  std::uint64_t now_ = 0;                                         // in ticks
  std::vector<std::pair<raft::NodeId, std::uint64_t>> heard_at_;  // without silent peers
};

}  // namespace raftarium::member
