#pragma once
// Random histories of a member's storage, with a model in memory, and views to compare a storage with the model.

#include <memory>
#include <string>
#include <vector>

#include "raft/storage.h"
#include "storage/durable_storage.h"
#include "storage/memory_disk.h"

namespace raftarium::storage::test {

inline constexpr Identity kIdentity{7, raft::NodeId(2)};
inline constexpr WalOptions kSmall{4096};  // segments of eight sectors, so that histories cross them

raft::Entry entry(std::uint64_t index, std::uint64_t term, const std::string& data = "payload");
raft::Entries run(std::uint64_t first, std::uint64_t count, std::uint64_t term, std::size_t bytes = 8);
raft::HardState hard_state(std::uint64_t term, std::uint64_t vote, std::uint64_t commit);
std::shared_ptr<const raft::Snapshot> snapshot(std::uint64_t index, std::uint64_t term,
                                               const std::string& data = "state");

// The state that a restarted member has.
struct View {
  raft::HardState hard_state;
  Mark snapshot;
  std::string state;
  std::vector<raft::Entry> entries;  // after the snapshot
  friend bool operator==(const View&, const View&) = default;
};
std::string describe(const View& view);
View view_of(const raft::Storage& storage);

struct Step {
  Save save;
  raft::Index snapshot_at{};  // if not 0, make a snapshot of the log here instead of saving
};
// Performs the step and returns the storage's status. A save without must_sync is written but not synced.
base::Status perform(const Step& step, DurableStorage& storage);
void perform(const Step& step, raft::MemoryStorage& model);

// `count` steps: saves of one or many entries, votes, commits without a sync, overwritten tails, and snapshots of the
// log or from a leader. Entries have up to `max_bytes`. Equal seeds give equal histories.
std::vector<Step> make_history(std::size_t count, std::uint64_t seed, std::uint32_t max_bytes = 68);
// The views before the first step and after each one.
std::vector<View> views_of(const std::vector<Step>& history);

DurableStorage create(Disk& disk, const WalOptions& options = kSmall,
                      DurableStorage::VoteCopy votes = DurableStorage::VoteCopy::Keep);
base::Result<DurableStorage> open(Disk& disk, const WalOptions& options = kSmall,
                                  DurableStorage::VoteCopy votes = DurableStorage::VoteCopy::Keep);

}  // namespace raftarium::storage::test
