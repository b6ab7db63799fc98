#pragma once
// Roster: the newest machine that is known for each member id. Also the two forms in which a roster is passed on: the
// file that a machine keeps, and the introduction that it sends. admission.h says what they are for.
//
// A machine is one member folder, from its creation until it is lost. It may move to another computer.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "raft/types.h"
#include "storage/disk.h"

namespace cluster {

namespace base = raftarium::base;
namespace raft = raftarium::raft;
namespace storage = raftarium::storage;

inline constexpr std::uint64_t kContestedToken = 0;  // several machines claim this generation
// Shared by all folders that an older release has created. So an upgrade needs no write, and members can record such a
// machine without hearing from it.
inline constexpr std::uint64_t kOlderToken = 1;

// Ends every error that refuses a folder. It begins with the steps that lose nothing. The guard cannot know which
// history is wanted: after a restore without forcing, it stops the healthy members, and not the outdated one.
inline constexpr const char* kKeepTheData =
    "Keep this folder. Start the other members if they are stopped, except those that an earlier forcing left out. "
    "If a majority then runs with the data that you want, remove this member, and add one with a new id. Only if "
    "that is impossible, follow \"Restore a cluster\" in the manual, which can lose acknowledged writes. Force "
    "the member whose data you want to keep, which need not be one that still runs";

struct Machine {
  raft::NodeId id{};
  std::uint64_t generation = 0;  // 1 for the first machine with this id; 0 until it claims the id
  std::uint64_t token = 0;       // random
  bool is_admitted = false;      // it may have sent Raft messages
  std::uint64_t run = 0;         // random number of the process that has reported `batches`
  std::uint64_t batches = 0;     // durable in its log
  // Tells machines with kOlderToken apart: a successor's is higher. nullopt for others, and from release 6.
  std::optional<raft::Epoch> incarnation{};
  friend bool operator==(const Machine&, const Machine&) = default;
};
// The record for a member that has run release 5 or older. A machine's own record outranks it.
inline Machine older_machine(raft::NodeId id) { return {id, 1, kOlderToken}; }

enum class Standing : std::uint8_t {
  Good,
  Rival,       // another machine has the same or a better claim to its id
  RolledBack,  // it has reported batches that its log has lost
};

class Roster {
 public:
  // Keeps the higher generation, then the admitted machine, then the higher incarnation, then the report with more
  // batches. Two machines of equal rank become kContestedToken, so that neither hides the other.
  // Returns whether the id has another machine now.
  bool merge(const Machine& machine);
  Standing judge(const Machine& machine, std::uint64_t found_batches) const;
  // The same for this process, which also knows that it has never reported more than `self.batches`.
  Standing judge_self(const Machine& self, std::uint64_t found_batches) const;
  // The generation that `machine` would have to claim.
  std::uint64_t generation_for(const Machine& machine) const;
  const std::map<raft::NodeId, Machine>& machines() const { return machines_; }
  friend bool operator==(const Roster&, const Roster&) = default;

 private:
  std::map<raft::NodeId, Machine> machines_;
};

// The file DIR/S1/member.machine. A copy is in base/codec.h's encoding: "RAFTMACH", the version, the fields, and a
// CRC-32C. Version 2 has two copies of kMachineCopyBytes each, which are overwritten in turn, so a store needs no free
// space. Version 1 is one copy without the last two fields and the machines' incarnations.
struct MachineFile {
  std::uint64_t cluster = 0;
  Machine self{};
  raft::Epoch incarnation{};  // raft::Config::incarnation
  Roster roster{};            // for the own id: what others have reported
  std::uint64_t forced = 0;   // Plan::forced of the cluster to which the folder belongs
  std::uint64_t stores = 0;   // successful ones so far; 0 if the file of version 2 is yet to be created
  friend bool operator==(const MachineFile&, const MachineFile&) = default;

  // Returns nullopt if there is no such file.
  static base::Result<std::optional<MachineFile>> load(storage::Disk& disk);
  // Increment `stores` after a success, and only then, so that the last good copy is never overwritten.
  base::Status store(storage::Disk& disk) const;
};
inline constexpr const char* kMachineFileName = "member.machine";
inline constexpr std::size_t kMachineCopyBytes = 4096;  // so that no disk has both in one sector
std::string encode(const MachineFile& file);            // one copy
// Returns the newest intact copy.
base::Result<MachineFile> decode_machine_file(std::string_view bytes);

// What two members tell each other. Request and reply have the same form.
struct Introduction {
  Machine sender{};
  std::uint64_t found_batches = 0;  // in the sender's log when its process started
  Roster roster{};
  // The rest matters only in a reply to a machine that is not admitted yet.
  raft::Epoch epoch{};                   // of the configuration
  std::vector<raft::Address> members{};  // of the configuration
  raft::Epoch incarnation{};             // for the machine that has asked
  bool has_majority = false;             // a linearizable read has succeeded since the request was recorded
  raft::Epoch sender_incarnation{};  // in older configurations, the sender's id means an earlier machine
  friend bool operator==(const Introduction&, const Introduction&) = default;
};
inline constexpr std::size_t kMaxRosterBytes = 64U << 10U;  // of the file, and of an introduction
std::string encode(const Introduction& introduction);
// Ignores further bytes, so that a later release can add fields. Returns nullopt if some are missing.
std::optional<Introduction> decode_introduction(std::string_view bytes);

}  // namespace cluster
