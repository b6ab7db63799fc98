#include "member/startup.h"

#include <algorithm>
#include <string>

#include "base/text.h"

namespace raftarium::member {

base::Result<storage::DurableStorage> open_or_create_log(const raft::Config& config, storage::Disk& disk,
                                                         const Options& options) {
  using storage::DurableStorage;
  const auto refuse = [&](const char* what) {
    return base::Error{base::text("member ", config.id, ": ", what)};
  };
  // Before the log exists, or the corrected program would no longer be at its first start.
  if (auto status = raft::check(config); !status) return status.error();
  if (options.first == nullptr)
    return refuse("Options::first: expected the cluster's first snapshot at every start, got null");
  if (options.clock.now_us && options.clock.tick_us <= 0)
    return refuse("Options::clock.tick_us: expected the time between two ticks, got none");
  if (auto status = disk.lock(); !status) return status.error();
  const auto exists = DurableStorage::exists(disk);
  if (!exists) return exists.error();
  const storage::Identity identity{options.cluster, config.id};
  if (options.must_exist) {
    if (*exists)
      return DurableStorage::open(disk, identity, options.wal, DurableStorage::LostSaves::Refuse);
    return refuse(
        "expected its log, got an empty disk; check the folder, and that its volume is mounted. If this is the "
        "member's first start, set Options::must_exist to false for this start only. If the log is lost, remove the "
        "member from the configuration, and add a new one");
  }
  // Otherwise the setting could stay in a start script, and hide the loss of the disk.
  if (*exists) {
    return refuse(
        "expected an empty disk at its first start, got a log; leave Options::must_exist true at every later start");
  }
  if (!options.needs_admission) {
    return DurableStorage::create(disk, identity, options.wal, options.first,
                                  DurableStorage::VoteCopy::Keep, storage::kNeedsVoteFile);
  }
  const bool may_found = options.first->conf_state.has_voter(config.id) && config.incarnation.is_zero();
  if (may_found && options.first_start == FirstStart::Unspecified) {
    return refuse(
        "Options::first_start: expected FirstStart::Found to begin a new cluster, or FirstStart::Join to replace a "
        "member of an existing one, got neither");
  }
  const bool founds = may_found && options.first_start == FirstStart::Found;
  // An existing cluster may have the number 0, and must be able to take new members.
  if (founds && options.cluster == 0) {
    return refuse(
        "Options::cluster: expected a number that only this cluster's members have, got 0; draw one at random for "
        "each new cluster");
  }
  const auto earlier = AdmissionFile::load(disk);
  if (!earlier) return earlier.error();
  const auto names = disk.list();
  if (!names) return names.error();
  if ((*earlier && (*earlier)->is_admitted) || std::ranges::binary_search(*names, storage::kVoteFileName))
    return refuse("expected an empty disk at its first start, got the files of a member whose log is lost");
  // First, because a log without this file counts as admitted.
  if (auto status = Admission::create(disk, *options.first, founds); !status) return status.error();
  return DurableStorage::create(disk, identity, options.wal, options.first, DurableStorage::VoteCopy::Keep,
                                storage::kNeedsVoteFile | storage::kNeedsAdmissionFile);
}

}  // namespace raftarium::member
