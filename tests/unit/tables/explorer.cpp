#include "explorer.h"

#include <algorithm>
#include <bit>
#include <deque>
#include <limits>
#include <memory>
#include <utility>

#include "base/check.h"
#include "raft/raw_node.h"

namespace raftarium::explored {

namespace {

// Real cores that have just started from their disks, and a network that keeps the order of messages.
class Cores {
 public:
  explicit Cores(const Servers& servers) : disks_(servers.size()) {
    raft::Snapshot founders;
    founders.conf_state.voters.reserve(servers.size());
    for (std::size_t at = 0; at < servers.size(); ++at) founders.conf_state.voters.emplace_back(at + 1);
    const auto snapshot = std::make_shared<const raft::Snapshot>(std::move(founders));
    nodes_.reserve(servers.size());
    for (std::size_t at = 0; at < servers.size(); ++at) {
      raft::MemoryStorage& disk = disks_[at];
      disk.apply_snapshot(snapshot);
      for (const raft::Term term : servers[at].log) disk.push({term, disk.last_index() + 1});
      raft::Config config = raft::Config::recommended(raft::NodeId(at + 1));
      // Elections are single steps, so the vote of a term that a server has entered is spent.
      if (!servers[at].term.is_zero()) disk.set_hard_state({servers[at].term, config.id});
      config.pre_vote = config.check_quorum = config.wait_after_restart = false;
      config.max_size_per_msg = 0;  // a batch has the effect of several single entries
      config.max_inflight_msgs = 1;
      config.bugs.insert(raft::Bug::NoOwnEntry);
      nodes_.push_back(raft::RawNode::create(config, disk).value());
    }
  }

  void time_out(std::size_t at) {
    nodes_[at].campaign();
    settle(at);
  }
  void write(std::size_t at) {
    CHECK(nodes_[at].propose(base::Bytes("x")) == raft::Refusal::None, at);
    settle(at);
  }
  // Delivers the oldest message among the servers from `first` to `last`. Returns false if there is none.
  bool deliver(std::size_t first, std::size_t last) {
    const auto is_inside = [&](raft::NodeId id) { return id.value() > first && id.value() <= last + 1; };
    const auto next = std::ranges::find_if(sent_, [&](const raft::Message& message) {
      return is_inside(message.from) && is_inside(message.to);
    });
    if (next == sent_.end()) return false;
    const auto to = static_cast<std::size_t>(next->to.value() - 1);
    nodes_[to].step(*next);
    sent_.erase(next);
    settle(to);
    return true;
  }
  bool deliver_until_elected(std::size_t candidate, std::size_t first, std::size_t last) {
    while (nodes_[candidate].role() != raft::Role::Leader) {
      if (!deliver(first, last)) return false;
    }
    return true;
  }

  Server server(std::size_t at) const {
    const raft::MemoryStorage& disk = disks_[at];
    Server state{.term = disk.hard_state().term, .leads = nodes_[at].role() == raft::Role::Leader};
    for (raft::Index index(1); index <= disk.last_index(); ++index)
      state.log.push_back(disk.term(index).term);
    return state;
  }

 private:
  void settle(std::size_t at) {
    while (nodes_[at].has_ready()) {
      const raft::Ready ready = nodes_[at].ready();
      if (!ready.entries.empty()) disks_[at].append(ready.entries);
      if (!ready.hard_state.is_empty()) disks_[at].set_hard_state(ready.hard_state);
      sent_.append_range(ready.messages);
      nodes_[at].advance();
    }
  }

  std::vector<raft::MemoryStorage> disks_;
  std::vector<raft::RawNode> nodes_;
  std::deque<raft::Message> sent_;
};

std::size_t votes_that_elect(std::size_t servers) {
  Cores cores{Servers(servers)};
  cores.time_out(0);
  std::size_t voters = 0;
  while (!cores.deliver_until_elected(0, 0, voters)) ++voters;
  return voters;
}

std::optional<Server> after_granting_vote(const Server& candidate, const Server& voter) {
  Cores cores({candidate, voter});
  cores.time_out(0);
  if (!cores.deliver_until_elected(0, 0, 1)) return std::nullopt;
  return cores.server(1);
}

// The leader is elected again, by an empty server, and repeats its writes.
Servers after_each_append(const Server& leader, const Server& follower) {
  Server candidate{leader.log, leader.term - 1};
  const std::size_t writes = std::erase(candidate.log, leader.term);
  Cores cores({{}, candidate, follower});
  cores.time_out(1);
  CHECK(cores.deliver_until_elected(1, 0, 1), leader.term);
  for (std::size_t count = 0; count < writes; ++count) cores.write(1);
  CHECK(cores.server(1) == leader, leader.term);
  Servers states;
  while (cores.deliver(1, 2)) {
    Server state = cores.server(2);
    if (states.empty() || state != states.back()) states.push_back(std::move(state));
  }
  return states;
}

}  // namespace

bool can_win(const Servers& servers, std::size_t candidate, std::size_t crashed) {
  Cores cores(servers);
  raft::Term highest;
  for (const Server& server : servers) highest = std::max(highest, server.term);
  for (raft::Term term = servers[candidate].term; term <= highest; ++term) cores.time_out(candidate);
  return cores.deliver_until_elected(candidate, crashed, servers.size() - 1);
}

Explorer::Explorer(std::size_t servers) : size_(servers), votes_needed_(votes_that_elect(servers)) {}

Explorer::Id Explorer::id_of(const Server& server) {
  CHECK(servers_.size() < std::numeric_limits<Id>::max(), servers_.size());
  const auto [found, is_new] = ids_.try_emplace(server, static_cast<Id>(servers_.size()));
  if (is_new) servers_.push_back(&found->first);
  return found->second;
}

Explorer::Cluster Explorer::cluster_of(const Servers& servers) {
  Cluster cluster;
  for (const Server& server : servers) cluster += id_of(server);
  std::ranges::sort(cluster);
  return cluster;
}

Explorer::Id Explorer::in_term(Id id, raft::Term term, bool leads) {
  const auto [found, is_new] = in_term_.try_emplace((2 * term.value() + (leads ? 1 : 0)) << 16U | id);
  if (is_new) found->second = id_of({servers_[id]->log, term, leads});
  return found->second;
}

// after_each_append() checks that a real leader ends up like this.
Explorer::Id Explorer::after_write(Id leader) {
  Server server = *servers_[leader];
  server.log.push_back(server.term);
  return id_of(server);
}

const Explorer::Encounter& Explorer::encounter(Id active, Id other) {
  const auto [found, is_new] = encounters_.try_emplace(std::uint64_t{active} << 16U | other);
  Encounter& result = found->second;
  if (!is_new) return result;
  if (servers_[active]->leads) {
    const Servers states = after_each_append(*servers_[active], *servers_[other]);
    result.as_follower.reserve(states.size());
    for (const Server& state : states) result.as_follower.push_back(id_of(state));
  } else if (const auto voter = after_granting_vote(*servers_[active], *servers_[other])) {
    result.as_voter = id_of(*voter);
  }
  return result;
}

// A further voter would only enter the term, as it does by a timeout.
void Explorer::elect(const Cluster& cluster, std::size_t candidate, Reach reach) {
  Cluster voted = cluster;
  unsigned willing = 0;
  for (std::size_t at = 0; at < size_; ++at) {
    const std::optional<Id> voter = encounter(cluster[candidate], cluster[at]).as_voter;
    if (at == candidate || !voter) continue;
    voted[at] = *voter;
    willing |= 1U << at;
  }
  for (unsigned voters = 0; voters <= willing; ++voters) {
    if ((voters & ~willing) != 0 || static_cast<std::size_t>(std::popcount(voters)) != votes_needed_)
      continue;
    Cluster next = cluster;
    for (std::size_t at = 0; at < size_; ++at) {
      if ((voters >> at & 1U) != 0) next[at] = voted[at];
    }
    next[candidate] = in_term(cluster[candidate], servers_[cluster[candidate]]->term + 1, true);
    reach(std::move(next));
  }
}

void Explorer::take_steps(const Cluster& cluster, raft::Term last_term, std::size_t entries, Reach reach) {
  const auto change = [&](std::size_t at, Id id) {
    Cluster next = cluster;
    next[at] = id;
    if (id != cluster[at]) reach(std::move(next));
  };
  for (std::size_t at = 0; at < size_; ++at) {
    if (at > 0 && cluster[at] == cluster[at - 1]) continue;
    const Server& server = *servers_[cluster[at]];
    if (server.leads) {
      change(at, in_term(cluster[at], server.term, false));  // a restart
      if (server.log.size() < entries) change(at, after_write(cluster[at]));
      for (std::size_t other = 0; other < size_; ++other) {
        if (other == at) continue;
        for (const Id follower : encounter(cluster[at], cluster[other]).as_follower)
          change(other, follower);
      }
    } else if (server.term < last_term) {
      change(at, in_term(cluster[at], server.term + 1, false));
      elect(cluster, at, reach);
    }
  }
}

// An election and one act of its winner, who can win again for its next act. A term without a write leaves no trace in
// the logs, so all servers return to the term before, and any number of elections fits into finitely many states.
// Returns whether the server can win. REQUIRES: all servers are in the same term, and none leads.
bool Explorer::take_late_steps(const Cluster& cluster, std::size_t leader, raft::Term last_term,
                               Reach reach) {
  std::size_t votes = 0;
  for (std::size_t at = 0; at < size_; ++at)
    votes += at != leader && encounter(cluster[leader], cluster[at]).as_voter ? 1 : 0;
  if (votes < votes_needed_) return false;
  const raft::Term term = servers_[cluster[leader]]->term;
  const Id elected = in_term(cluster[leader], term + 1, true);
  for (std::size_t at = 0; at < size_; ++at) {
    if (at == leader) continue;
    for (const Id follower : encounter(elected, cluster[at]).as_follower) {
      Cluster next = cluster;
      next[at] = in_term(follower, term, false);
      if (next != cluster) reach(std::move(next));
    }
  }
  if (term == last_term) return true;
  Cluster next = cluster;
  next[leader] = after_write(elected);
  for (Id& id : next) id = in_term(id, term + 1, false);
  reach(std::move(next));
  return true;
}

Explorer::Clusters Explorer::closure(const Clusters& first,
                                     base::FunctionRef<void(const Cluster&, Reach)> expand) {
  Clusters seen;
  std::vector<const Cluster*> open;
  const auto reach = [&](Cluster cluster) {
    std::ranges::sort(cluster);
    const auto [found, is_new] = seen.insert(std::move(cluster));
    if (is_new) open.push_back(&*found);
  };
  for (const Cluster& cluster : first) reach(cluster);
  while (!open.empty()) {
    const Cluster& cluster = *open.back();
    open.pop_back();
    expand(cluster, reach);
  }
  return seen;
}

void Explorer::explore_from_empty(raft::Term last_term, std::size_t entries) {
  reached_ = closure({cluster_of(Servers(size_))}, [&](const Cluster& cluster, Reach reach) {
    take_steps(cluster, last_term, entries, reach);
  });
  std::erase_if(reached_, [&](const Cluster& cluster) {
    return std::ranges::any_of(cluster, [&](Id id) { return servers_[id]->leads; });
  });
  Clusters late;
  for (Cluster cluster : reached_) {
    for (Id& id : cluster) id = in_term(id, kLateTerm, false);
    late.insert(std::move(cluster));
  }
  reached_.merge(closure(late, [&](const Cluster& cluster, Reach reach) {
    for (std::size_t at = 0; at < size_; ++at) take_late_steps(cluster, at, kLateTerm, reach);
  }));
}

bool Explorer::has_reached(const Servers& servers) { return reached_.contains(cluster_of(servers)); }

void Explorer::for_each_reached(base::FunctionRef<void(const Servers&)> visit) const {
  Servers servers(size_);
  for (const Cluster& cluster : reached_) {
    for (std::size_t at = 0; at < size_; ++at) servers[at] = *servers_[cluster[at]];
    visit(servers);
  }
}

std::size_t Explorer::safe_prefix(const Servers& servers, std::uint64_t writes) {
  Cluster first = cluster_of(servers);
  for (Id& id : first) id = in_term(id, kLateTerm, false);
  std::optional<Log> safe;
  closure({first}, [&](const Cluster& cluster, Reach reach) {
    if (safe && safe->empty()) return;
    for (std::size_t at = 0; at < size_; ++at) {
      if (!take_late_steps(cluster, at, kLateTerm + writes, reach)) continue;
      const Log& log = servers_[cluster[at]]->log;
      if (!safe) safe = log;
      safe->erase(std::mismatch(safe->begin(), safe->end(), log.begin(), log.end()).first, safe->end());
    }
  });
  return safe.value().size();
}

}  // namespace raftarium::explored
