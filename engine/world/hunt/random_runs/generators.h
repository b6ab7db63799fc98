#pragma once
// The generators of random faults, for our members and for foreign programs alike.

#include <span>

#include "hunt/random_runs/injector.h"

namespace raftarium::hunt {

struct FaultGenerator {
  const char* name;                // of its random stream
  unsigned area;                   // the profiles of `fuzz` choose by this, see profile.h
  unsigned needs;                  // abilities, see fault_target.h
  bool (*inject)(FaultInjector&);  // returns whether it did anything
  int since_version = 1;  // of the scenario format; a new row must not change the runs of released seeds
};

// generators.cpp: a fault, or a short series of them, on top of whatever else is broken.
std::span<const FaultGenerator> fault_generators();
// sequences.cpp: steps that lead a healthy cluster into a known trap. REQUIRES: at least two members.
std::span<const FaultGenerator> fault_sequences();

// A member joins after the others have compacted their logs, and a call to their disks fails as they apply the change.
// REQUIRES: can(kInternals).
bool join_on_failing_disk(FaultInjector& s);
// Gives `node` another place in the configuration than it has. REQUIRES: can(kInternals), as does the next.
sim::Change change_of(FaultInjector& s, raft::NodeId node);
// A new machine takes the name of `node`, and waits to be added.
bool wipe_and_restart(FaultInjector& s, raft::NodeId node);
// Waits for another leader than `old`. Returns kNone if there is none in time.
raft::NodeId await_leader(FaultInjector& injector, raft::NodeId old = raft::kNone);
// The command that makes a link hold its messages.
sim::Command clogged(const FaultInjector& injector, raft::NodeId from, raft::NodeId to);

}  // namespace raftarium::hunt
