// Presets of raft::Config.

#include "raft/raw_node.h"

namespace raftarium::raft {

Config Config::recommended(NodeId id) {
  Config config;
  config.id = id;
  config.use_fixes(Fixes::all());
  config.pre_vote = true;
  config.check_quorum = true;
  config.wait_after_restart = true;
  config.step_down_on_removal = true;
  config.batch_appends = true;
  config.max_inflight_bytes = 32U << 20U;
  config.max_uncommitted_size = 64U << 20U;
  return config;
}

// Only the fixes that were released as flags have one. The core reads all others from `fixes`.
void Config::use_fixes(Fixes chosen) {
  fixes = chosen;
  see_successors_through = chosen.has("see_successors_through");
  answer_older_leaders = chosen.has("answer_older_leaders");
  number_stays = chosen.has("number_stays");
  patient_probes = chosen.has("patient_probes");
  number_setbacks = chosen.has("number_setbacks");
  join_caught_up = chosen.has("join_caught_up");
  merge_held_reads = chosen.has("merge_held_reads");
}

}  // namespace raftarium::raft
