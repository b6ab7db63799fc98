#pragma once
// MembershipGuard: lets a leader change its voters only if the servers that run could commit afterwards.
//
// Raft accepts any change that the old majority commits. With S3 of three down, it would remove S2, or add two voters
// that have not started, and then never commit again. So the leader holds a change of voters back, in three steps:
//
// 1. It adds each new voter as a learner, and waits until that has replied. A new disk has then been admitted.
// 2. It appends an empty entry, the probe. A server that stores the probe runs now, and has caught up.
// 3. It proposes the change once all new voters, and a majority of the voters after the change, have the probe.
//
// The entry that adds a learner also names the whole change. Once that entry is committed, the change is never given
// up, and the next leader finds it in its log and goes on. Before that, it can be lost like any proposal.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "member/contacts.h"
#include "raft/raft.h"
#include "raft/storage.h"

namespace raftarium::member {

// The incoming voters after a change.
std::vector<raft::NodeId> voters_after(const raft::ConfChange& change, std::vector<raft::NodeId> voters);

class MembershipGuard {
 public:
  // Takes the place of RawNode::propose_conf_change(). Call advance() afterwards. REQUIRES: `leader` leads.
  raft::Refusal propose(const raft::ConfChange& change, raft::RawNode& leader, const raft::Storage& log,
                        const Contacts& contacts);
  bool has_work(const raft::RawNode& node) const {
    return !held_.empty() || (node.term() != resumed_in_ && node.role() == raft::Role::Leader);
  }
  // Takes the steps that are possible now. Reports each change that it gives up as ConfChangeRefused.
  void advance(raft::RawNode& node, const raft::Storage& log, const Contacts& contacts,
               std::vector<raft::Event>& events);
  // Says whom a held change has been waiting for, once that has taken an election timeout. Otherwise empty.
  std::string problem(const raft::RawNode& node, const Contacts& contacts) const;

 private:
  struct Held {
    raft::ConfChange change;
    raft::Term term;
    std::uint64_t since = 0;             // see Contacts::now()
    std::vector<raft::NodeId> to_add{};  // as learners
    raft::Index probe{};                 // 0 until it is appended
    raft::Index recorded{};              // the newest entry that names the change, or 0
  };

  // Once in each term, takes over the changes that earlier leaders have begun.
  void resume(const raft::RawNode& node, const raft::Storage& log, const Contacts& contacts);
  // The newest change for a server replaces an earlier one, which step() then gives up.
  static void replace_earlier(std::vector<Held>& earlier, const raft::ConfChange& change);

  // The servers that `held` waits for: its new voters first, and then a majority.
  static std::vector<raft::NodeId> awaited_by(const Held& held, const raft::RawNode& leader);
  static bool lets_pass(const Held& held, const raft::ConfChange& next, const raft::RawNode& leader,
                        const Contacts& contacts);
  // Returns nullopt while the change still waits, and None once it is proposed.
  static std::optional<raft::Refusal> step(Held& held, raft::RawNode& node, const raft::Storage& log,
                                           const Contacts& contacts);

  // Oldest first. There are several only if a server does not answer, so that it cannot block all other changes.
  std::vector<Held> held_;
  raft::Term resumed_in_;
};

}  // namespace raftarium::member
