// Presets of raft::Config.

#include <array>

#include "raft/raw_node.h"

namespace raftarium::raft {

namespace {

// Only the fixes that were released as flags have one. The core reads all others from `fixes`.
struct FixFlag {
  Fix fix;
  bool Config::*flag;
};
constexpr std::array<FixFlag, 7> kFlags{{
    {"see_successors_through", &Config::see_successors_through},
    {"answer_older_leaders", &Config::answer_older_leaders},
    {"number_stays", &Config::number_stays},
    {"patient_probes", &Config::patient_probes},
    {"number_setbacks", &Config::number_setbacks},
    {"join_caught_up", &Config::join_caught_up},
    {"merge_held_reads", &Config::merge_held_reads},
}};

}  // namespace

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

void Config::use_fixes(Fixes chosen) {
  fixes = fixes_in_flags = chosen;
  for (const auto& [fix, flag] : kFlags) this->*flag = chosen.has(fix);
}

void Config::update_flags() {
  for (const auto& [fix, flag] : kFlags) {
    if (fixes.has(fix) != fixes_in_flags.has(fix)) this->*flag = fixes.has(fix);
  }
  fixes_in_flags = fixes;
}

}  // namespace raftarium::raft
