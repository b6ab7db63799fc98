// Presets of raft::Config.

#include "raft/raw_node.h"

namespace raftarium::raft {

Config Config::recommended(NodeId id) {
  Config config;
  config.id = id;
  config.pre_vote = true;
  config.check_quorum = true;
  config.wait_after_restart = true;
  config.step_down_on_removal = true;
  config.batch_appends = true;
  config.max_inflight_bytes = 32U << 20U;
  config.max_uncommitted_size = 64U << 20U;
  return config;
}

}  // namespace raftarium::raft
