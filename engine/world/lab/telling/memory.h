#pragma once
// Memory: facts of earlier steps that the story needs, because a world shows only the present.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "sim/world.h"

namespace raftarium::lab {

// A value: two that have noted the same steps are equal.
class Memory {
 public:
  // A member's log on disk when it stopped. All 0 if it never stopped.
  struct Saved {
    raft::Index commit;             // its last entry known to be committed
    std::vector<raft::Term> after;  // terms of the entries behind it
    raft::Index last() const { return commit + after.size(); }
  };
  // Entries of its own log that a member discarded when it restored a snapshot.
  struct Discarded {
    raft::Index snapshot;
    raft::Index first;
    raft::Index last;
  };

  // Notes the last step of `world`. Call it after every step with events, before telling the step.
  void note(const sim::World& world);

  const Saved& saved(raft::NodeId node) const { return of(node).saved; }
  const Discarded& discarded(raft::NodeId node) const { return of(node).discarded; }
  // True if the last restart of `node` has failed, but only after it had cut off a torn tail.
  bool has_cut_tail_and_failed(raft::NodeId node) const { return of(node).has_cut_tail_and_failed; }
  // The last index of the newest snapshot that `node` has received since it started, synced or not. Otherwise 0.
  raft::Index received_snapshot(raft::NodeId node) const { return of(node).received_snapshot; }
  // The same for a snapshot that the last restart of `node` did not find.
  raft::Index lost_snapshot(raft::NodeId node) const { return of(node).lost_snapshot; }
  // True if `node` has held a lease in `term`, and has begun no leadership transfer, which also ends a lease.
  bool has_had_lease(raft::NodeId node, raft::Term term) const {
    return of(node).leased_in == term && of(node).transferred_in != term;
  }
  // True if `leader` gave up its last handover to `to`.
  bool gave_up(raft::NodeId leader, raft::NodeId to) const { return contains(of(leader).gave_up, to); }
  // True if `node` was removed, but has not applied that change and still counts itself in.
  bool is_removed_unawares(const sim::World& world, raft::NodeId node) const;
  // True if a bug switch made `node` keep its vote for `candidate` when it moved on to `term`.
  bool has_kept_vote(raft::NodeId node, raft::NodeId candidate, raft::Term term) const {
    return of(node).kept_vote == candidate && of(node).kept_in == term;
  }
  // True if `node` is the leader of `term`, or was until its process ended.
  bool has_led_to_the_end(raft::NodeId node, raft::Term term) const { return of(node).leads_in == term; }
  // The term in which `node` last started as a cluster of its own, or 0.
  raft::Term forced_in(raft::NodeId node) const { return of(node).forced_in; }
  // True if the event only repeats the last one of its kind on its link: an AppendEntries is lost, or a snapshot is
  // sent. The paper's leader retries both with each heartbeat.
  bool is_retry(const sim::World& world, const sim::Event& event) const;
  // True if `node` last rejected this prevLogIndex although its log matched, as only a changed rule does.
  bool has_rejected_match(raft::NodeId node, raft::Index index) const {
    return of(node).rejected_matches.contains(index);
  }
  // The newest configuration that any member of `node`'s cluster has applied. Returns null before the first change.
  const raft::ConfState* newest(raft::NodeId node) const {
    return clusters_[of(node).cluster].newest.get();
  }
  // The applied index of the member that had newest() first.
  raft::Index newest_index(raft::NodeId node) const { return clusters_[of(node).cluster].newest_index; }
  // The member that was last forced to start a new cluster, if `node` has stayed in an older one. Otherwise kNone.
  raft::NodeId left_behind_by(raft::NodeId node) const {
    return of(node).cluster + 1 == clusters_.size() ? raft::kNone : clusters_.back().founder;
  }

 private:
  // A forced restart starts another cluster. The old one may live on, and each has its own configurations.
  struct Cluster {
    raft::NodeId founder;  // kNone for the first cluster
    std::shared_ptr<const raft::ConfState> newest{};
    raft::Index newest_index{};
  };
  struct Attempt {
    raft::Index last;          // entry of the request or of the snapshot
    std::uint64_t moment = 0;  // of the first attempt
  };
  struct Known {
    raft::Index commit;  // while it ran
    raft::Index last;
    Saved saved;
    Discarded discarded;
    std::vector<raft::NodeId> gave_up;
    raft::NodeId kept_vote;
    raft::Term kept_in;
    raft::Term forced_in;
    raft::Term leased_in;
    raft::Term transferred_in;
    raft::Index received_snapshot;
    raft::Index lost_snapshot;
    std::optional<raft::Term> leads_in;
    std::map<raft::NodeId, Attempt> attempts;  // to reach this member, by leader
    std::set<raft::Index> rejected_matches;
    std::size_t cluster = 0;  // position in clusters_
    bool has_torn_tail = false;
    bool has_cut_tail_and_failed = false;
    bool is_joining = false;  // wiped, and since then outside its own configuration
  };
  const Known& of(raft::NodeId node) const;
  void note_attempt(const sim::World& world, const sim::Event& event);
  void note_rejection(const sim::World& world, const sim::Event& event);
  void note_configuration(const raft::RawNode& core, Known& known);
  void note_core(const sim::World& world, const raft::Event& event);
  void note_tail(const sim::World& world, const sim::Event& event);
  void note_snapshot(const sim::World& world, const sim::Event& event);
  static void note_log(const member::Member& member, bool has_stopped, Known& known);

  std::vector<Known> members_;                // S1 first
  std::vector<Cluster> clusters_{Cluster{}};  // oldest first
};

}  // namespace raftarium::lab
