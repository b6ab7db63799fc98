#pragma once
// Outlook: who could win an election, and who has the committed writes. With Raft's rules, everyone who could win has
// them all. That is Leader Completeness (§5.4.3).

#include <string>
#include <vector>

#include "sim/world.h"

namespace raftarium::classroom {

// An election here is one in a new term, after all servers have been restarted and reconnected.
struct Prospect {
  raft::NodeId server{};
  bool could_win = false;
  bool is_down = false;
  bool is_isolated = false;   // and it needs the votes of others
  bool lacks_voters = false;  // too few of those that would vote for it are running and connected
  bool loses_log = false;     // in the restart that it needs
  std::vector<raft::NodeId> refusing{};  // the voters that find its log behind theirs
  // The first confirmed write that it does not have, as "x=1", or else the first committed one. Empty: none.
  std::string lacks{};
  bool lacks_confirmed = false;  // a client was told that it is saved

  bool is_threat() const { return could_win && !lacks.empty(); }
};

struct Outlook {
  std::string confirmed;  // the newest write that a client was told is saved, as "y=2"; empty: none
  std::vector<Prospect> servers;
  raft::Index at_stake{};  // of the confirmed write that a threat lacks, or else of `confirmed`; 0: none

  // The first server that could win without a committed write, or null.
  const Prospect* threat() const;
};

// By the rules in force. REQUIRES for all functions here: no log is compacted, and all servers are voters.
Outlook outlook_of(const sim::World& world);
// The first confirmed write that no server has any more, or null.
const sim::Request* lost_write(const sim::World& world);
// The first confirmed write that the newest leader does not have, or null.
const sim::Request* write_that_leader_lacks(const sim::World& world);
// The confirmed write whose key the last request, a read, has not found. Null for any other last request.
const sim::Request* write_that_read_missed(const sim::World& world);
// A write that is lost, or else, once a safety check has failed, one that a read missed or the leader lacks; or null.
const sim::Request* harmed_write(const sim::World& world);
// What is broken, in the words of the story. REQUIRES: a write is lost, or the world has a violation.
std::string harm_in_words(const sim::World& world);

}  // namespace raftarium::classroom
