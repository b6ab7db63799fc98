#include "cluster/removals.h"

#include <cstdio>
#include <fstream>
#include <iterator>

namespace cluster {

void Removals::update(const raft::ConfState& configuration, raft::Index commit, raft::Index applied) {
  members_.insert_range(configuration.voters);
  members_.insert_range(configuration.learners);
  for (auto member = members_.begin(); member != members_.end();) {
    const std::string file = plan_.removed_file(member->value());
    bool is_recorded = false;
    if (configuration.has(*member)) {
      std::uint64_t removed_by = 0;
      if (std::ifstream(file) >> removed_by && applied.value() > removed_by) std::remove(file.c_str());
    } else {
      // Not synced, because that would delay heartbeats. If the file is lost, the member is only started in vain.
      is_recorded = static_cast<bool>(std::ofstream(file) << commit.value() << '\n' << std::flush);
    }
    member = is_recorded ? members_.erase(member) : std::next(member);
  }
}

void Removals::recall_voters(const raft::ConfState& configuration) const {
  if (plan_.is_removed(self_)) return;  // a removed member has no leader either
  for (const raft::NodeId voter : configuration.voters)
    std::remove(plan_.removed_file(voter.value()).c_str());
}

}  // namespace cluster
