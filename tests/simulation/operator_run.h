#pragma once
// Random runs of an ordinary operator, who follows the library's guide while servers die and lose their disks. Besides
// being safe, the cluster must make progress:
//
// - It takes writes whenever a majority of the committed configuration runs and can talk.
// - A change of members alone never stops it.
// - A member that waits says for what.

#include <cstdint>
#include <string>

namespace raftarium::simulation {

struct OperatorResult {
  std::string failure;                   // empty if nothing was wrong
  std::uint64_t checks_with_losses = 0;  // writes that had to succeed while a voter was down
  std::uint64_t changes_of_voters = 0;
  std::uint64_t refused_changes = 0;  // because too few servers ran
  std::uint64_t reused_ids = 0;
};

OperatorResult play_operator_run(std::uint64_t seed);

}  // namespace raftarium::simulation
