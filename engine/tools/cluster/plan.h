#pragma once
// Plan: the members of a cluster and their addresses, stored in its folder:
//
//   DIR/cluster       the plan, readable for people and for all processes of the cluster
//   DIR/S1 ...        a member's log and snapshots
//   DIR/S1.starts     how often its process has started, and its incarnation
//   DIR/S1.process    the id of its process, while that runs
//   DIR/S1.down       while this file exists, the member is not restarted (supervisor.h)
//   DIR/S1.removed    the member was removed from the cluster, and is not started (removals.h)
//   DIR/logs/S1.log   the member's event log (event_log.h)

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "raft/types.h"

namespace cluster {

namespace base = raftarium::base;
namespace raft = raftarium::raft;

inline constexpr std::uint64_t kLastId = 15;  // sessions of members have their id in 4 bits (server.cpp)

struct Place {
  std::uint64_t id = 0;
  std::string raft;      // address for other members: "127.0.0.1:8201"
  std::string http;      // address for clients
  std::size_t line = 0;  // in the plan's file
};

struct Plan {
  std::string directory;
  std::uint64_t cluster = 0;  // random id of the cluster
  std::string secret;         // members use it to recognize each other
  std::size_t first = 0;      // number of initial members; the others joined later
  std::uint64_t last = 0;     // the highest id that was ever given, if its member has left the plan
  bool begun = false;         // the initial members have been started in this folder
  bool guarded = false;       // clients need a token
  std::vector<Place> members;
  std::string text;  // of the file, so that its comments survive changes

  const Place* find(std::uint64_t id) const;
  std::string file() const { return directory + "/cluster"; }
  std::string directory_of(std::uint64_t id) const { return directory + "/S" + std::to_string(id); }
  std::string process_file(std::uint64_t id) const { return directory_of(id) + ".process"; }
  std::string down_file(std::uint64_t id) const { return directory_of(id) + ".down"; }
  std::string removed_file(std::uint64_t id) const { return directory_of(id) + ".removed"; }
  bool is_removed(std::uint64_t id) const;
  // The initial state of every member: index 1, with the first members and their addresses.
  raft::Snapshot first_snapshot() const;
};

// Reads the plan in `directory`, or creates one for `members` members with free ports above `port`. If the plan has
// fewer members, new ones are added. Refuses fewer members than it has. 0 keeps the number.
base::Result<Plan> open_plan(const std::string& directory, std::size_t members, const std::string& address,
                             unsigned port);
base::Result<Plan> read_plan(const std::string& directory);

// Notes in the plan that clients need a token, if `needed`.
base::Status note_token(Plan& plan, bool needed);
// Call before the first members start in this folder. Copies of the plan then refuse to start these members without
// their logs, because a member without its log could break promises.
base::Status note_begun(Plan& plan);
base::Status may_begin(const Plan& plan, std::uint64_t id);

// Removes all other members, and locks them out with a new secret. Their ids are not given again.
base::Status keep_only(Plan& plan, std::uint64_t id);

// Compares two secrets in constant time.
bool is_secret(const std::string& word, const std::string& secret);

// How often the member's process has started before. 0: never.
std::uint32_t starts_of(const Plan& plan, std::uint64_t id);
// The machine's raft::Config::incarnation, as count_start() has recorded it. 0 in folders of earlier releases.
// Returns nullopt if there is no record.
std::optional<raft::Epoch> incarnation_of(const Plan& plan, std::uint64_t id);
// Counts a start durably. Call it before other members hear from this one, but only once its log exists: a member that
// has started before is refused if its log is missing.
base::Status count_start(const Plan& plan, std::uint64_t id, raft::Epoch incarnation);

}  // namespace cluster
