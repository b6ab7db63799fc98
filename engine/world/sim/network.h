#pragma once
// Network: directed links with latency, loss and cuts. It decides what happens to a message; Traffic carries it.

#include <cstdint>
#include <vector>

#include "raft/types.h"
#include "sim/command.h"
#include "sim/streams.h"

namespace raftarium::sim {

// Replays choose from this many of a link's newest messages.
inline constexpr std::size_t kCarried = 16;

struct Link : LinkSettings {
  bool cut = false;  // loses every message
  friend bool operator==(const Link&, const Link&) = default;
};

class Network {
 public:
  // Members 1 to `members`, with all links like `link`.
  Network(std::size_t members, const Link& link) : members_(members), links_(members * members, link) {}

  // REQUIRES: both are members.
  Link& link(raft::NodeId from, raft::NodeId to) { return links_[position(from, to)]; }
  const Link& link(raft::NodeId from, raft::NodeId to) const { return links_[position(from, to)]; }

  // Carries out Isolate, Cut, Heal, Partition, HealAll or SetLink.
  void change(const Command& command);
  void isolate(raft::NodeId node);
  void partition(const std::vector<std::vector<raft::NodeId>>& groups);
  void heal_all();
  // True if the same links are cut and the same links are clogged.
  bool carries_like(const Network& other) const;
  // True if a message would arrive, apart from random loss.
  bool connected(raft::NodeId from, raft::NodeId to) const { return from == to || !link(from, to).cut; }

  // Index of a link, below size(). REQUIRES: both are members.
  std::size_t position(raft::NodeId from, raft::NodeId to) const {
    return (from.value() - 1) * members_ + (to.value() - 1);
  }
  std::size_t size() const { return links_.size(); }

 private:
  void set_links(const Command& command);

  std::size_t members_;
  std::vector<Link> links_;
};

}  // namespace raftarium::sim
