#pragma once
// Plan: the members of a cluster and their addresses, stored in its folder:
//
//   DIR/cluster       the plan, readable for people and for all processes of the cluster
//   DIR/S1 ...        a member's log and snapshots, and its roster (roster.h)
//   DIR/S1.starts     1 or more once it has taken part, and its incarnation
//   DIR/S1.process    the id of its process, while that runs
//   DIR/S1.down       while this file exists, the member is not restarted (supervisor.h)
//   DIR/S1.removed    the member was removed from the cluster, and is not started (removals.h)
//   DIR/logs/S1.log   the member's event log (event_log.h)

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "raft/types.h"

namespace cluster {

namespace base = raftarium::base;
namespace raft = raftarium::raft;

inline constexpr std::uint64_t kLastId = 15;  // sessions of members have their id in 4 bits (node.cpp)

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
  // Random number of the last forcing; 0 if there was none. A folder with another number has another history.
  std::uint64_t forced = 0;

  const Place* find(std::uint64_t id) const {
    const auto at = std::ranges::find(members, id, &Place::id);
    return at == members.end() ? nullptr : &*at;
  }
  // Removes all other members, and locks them out with a new secret. Their ids are not given again.
  void keep_only(std::uint64_t id, std::string new_secret) {
    for (const Place& place : members) last = std::max(last, place.id);
    std::erase_if(members, [id](const Place& place) { return place.id != id; });
    first = 1;
    secret = std::move(new_secret);
  }
  std::string file() const { return directory + "/cluster"; }
  std::string directory_of(std::uint64_t id) const { return directory + "/S" + std::to_string(id); }
  std::string process_file(std::uint64_t id) const { return directory_of(id) + ".process"; }
  std::string down_file(std::uint64_t id) const { return directory_of(id) + ".down"; }
  std::string removed_file(std::uint64_t id) const { return directory_of(id) + ".removed"; }
  bool is_removed(std::uint64_t id) const;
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

// Calls Plan::keep_only() with a random secret, and writes the plan.
base::Status keep_only(Plan& plan, std::uint64_t id);

// Compares two secrets in constant time.
bool is_secret(const std::string& word, const std::string& secret);

// The contents of DIR/S1.starts.
struct Starts {
  bool has_file = false;
  std::optional<std::uint32_t>
      count{};                // 0 is written by operators; nullopt if the file is missing or empty
  raft::Epoch incarnation{};  // raft::Config::incarnation of a folder without member.machine
  bool had_machine_file = false;
  bool has_run() const { return count.value_or(0) > 0; }
};
Starts starts_of(const Plan& plan, std::uint64_t id);
// Call once the member is admitted. From then on it is refused if its folder or its member.machine is missing. Writes
// only the first time, so that a member can restart on a full disk.
base::Status note_started(const Plan& plan, std::uint64_t id);

}  // namespace cluster
