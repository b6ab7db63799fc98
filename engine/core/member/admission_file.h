#pragma once
// AdmissionFile: what a member has stored about its admission (admission.h). storage/FORMAT.md describes the bytes.

#include <cstdint>
#include <optional>
#include <vector>

#include "base/result.h"
#include "raft/types.h"
#include "storage/disk.h"
#include "storage/wal_format.h"

namespace raftarium::member {

using storage::kAdmissionFileName;

// The defaults describe a member without this file, which has taken part from its first start.
struct AdmissionFile {
  bool is_admitted = true;
  std::uint64_t token = 0;  // a random number that names this disk
  // Names the cluster; 0 if only Options::cluster does. Before admission: the one that a first member has proposed.
  std::uint64_t origin = 0;
  std::uint64_t first_hash = 0;  // of Options::first; 0: a new member may have any older than the log
  raft::EntryId vote_floor{};    // see raft::RawNode::set_vote_floor()
  bool may_found = false;        // as of its first start
  // The other origins that this founder has proposed, oldest first.
  std::vector<std::uint64_t> earlier_origins{};
  static constexpr std::size_t kMaxEarlierOrigins = 32;

  // Returns nullopt if there is no file.
  static base::Result<std::optional<AdmissionFile>> load(storage::Disk& disk);
  base::Status store(storage::Disk& disk) const;
};

}  // namespace raftarium::member
