#pragma once
// Machine: the simulator's member, together with its disk. It can be copied if the disk is simulated, and then the copy
// is independent. With a real disk it can only be moved.
//
// Lessons show what goes wrong without precautions, so its member lacks the guards that BasicMember::start() gives
// every program: it starts on any disk, takes part at once, trusts leases and sessions, and names no cluster in its
// messages. This header is not installed.

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "base/prng.h"
#include "base/result.h"
#include "member/member.h"
#include "storage/disk.h"
#include "storage/memory_disk.h"

namespace raftarium::member {

// How much of the unsynced data survives a crash.
enum class Unsynced : std::uint8_t {
  Lost,  // power failure: nothing
  Torn,  // power failure: any combination of sectors and names
  Kept,  // only the process ends: everything, because the page cache survives
};
const char* describe(Unsynced unsynced);  // "lost"

// What a simulation chooses beyond Options.
struct MachineOptions {
  // Further entries of the initial log, in order and not committed, and the member's initial term. If the term is 0,
  // there are none.
  std::vector<raft::Entry> first_entries{};
  raft::Term first_term{};
  std::uint32_t life =
      0;  // the lowest number for this run of the member, which tells its reads from earlier ones
  bool has_vote_file = true;
  // A simulation restarts a member thousands of times. It keeps the machine of the newest snapshot if that has at
  // least this many bytes. A restart still reads and checks the file, but does not decode it again. 0: off.
  std::uint64_t cache_from_bytes = 0;
  // A wiped machine with a founder's id starts outside the configuration. With this, it applies the log's changes to
  // the configuration that all others had.
  bool recalls_former_self = true;
};

class Machine {
 public:
  // Opens the directory of a real disk. Called again at each restart.
  using OpenDisk = std::function<base::Result<std::unique_ptr<storage::Disk>>()>;

  // Starts on the disk that `open` returns, or on a new simulated disk without `open`.
  static base::Result<Machine> start(const raft::Config& config, const Options& options,
                                     const MachineOptions& own = {}, const OpenDisk& open = {});

  // REQUIRES: simulated().
  Machine(const Machine& other);
  Machine(Machine&&) noexcept = default;
  Machine& operator=(Machine other) noexcept;
  ~Machine() = default;

  Member& member() { return *member_; }
  const Member& member() const { return *member_; }
  storage::Disk& disk() { return simulated_ ? *simulated_ : *real_; }

  // Returns the simulated disk, or null if the disk is real.
  storage::MemoryDisk* simulated() { return simulated_.get(); }
  const storage::MemoryDisk* simulated() const { return simulated_.get(); }

  // Makes the member's election timer run out, even if that breaks a leader's lease.
  raft::Refusal time_out();
  // For the other timers of the core. REQUIRES: the member is running.
  raft::Core& core();
  // Stops the member at once. `prng` chooses what survives with Torn. A real disk always behaves as with Kept.
  void crash(Unsynced unsynced, base::Prng& prng);
  // REQUIRES: the member is not running. Returns an error if the disk prevents the start; calling again may succeed.
  base::Status restart();
  // Same, but as the only voter (Member::force_alone()).
  base::Status restart_alone();
  // Replaces the disk with an empty one, so that the member starts from its first snapshot. `joins`: that snapshot's
  // configuration lacks it, because it will be added later. `incarnation`: as in raft::Config.
  // REQUIRES: the member is not running.
  base::Status wipe(bool joins = false, raft::Epoch incarnation = {});

 private:
  Machine(Options options, MachineOptions own, OpenDisk open)
      : options_(std::move(options)), own_(std::move(own)), open_(std::move(open)) {}
  base::Status open_disk();

  Options options_;
  MachineOptions own_;
  OpenDisk open_;
  std::unique_ptr<storage::MemoryDisk> simulated_;
  std::unique_ptr<storage::Disk> real_;  // null while the member is not running
  std::unique_ptr<Member> member_;       // on the heap, so that its address does not change
};

}  // namespace raftarium::member
