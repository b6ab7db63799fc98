#pragma once
// Machine: a member together with its disk. It can be copied if the disk is simulated, and then the copy is
// independent. With a real disk it can only be moved.

#include <functional>
#include <memory>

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

class Machine {
 public:
  // Opens the directory of a real disk. Called again at each restart.
  using OpenDisk = std::function<base::Result<std::unique_ptr<storage::Disk>>()>;

  // Starts on the disk that `open` returns, or on a new simulated disk without `open`.
  static base::Result<Machine> start(const raft::Config& config, const Options& options,
                                     const OpenDisk& open = {});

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
  Machine(const Options& options, OpenDisk open) : options_(options), open_(std::move(open)) {}
  base::Status open_disk();

  Options options_;
  OpenDisk open_;
  std::unique_ptr<storage::MemoryDisk> simulated_;
  std::unique_ptr<storage::Disk> real_;  // null while the member is not running
  std::unique_ptr<Member> member_;       // on the heap, so that its address does not change
};

}  // namespace raftarium::member
