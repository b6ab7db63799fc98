#include "lab/scenario/scenario_words.h"

namespace raftarium::lab {

std::string name_with_unit(std::string_view field) {
  constexpr std::string_view kSuffix = "_us";
  if (!field.ends_with(kSuffix)) return {};
  if (field == "step_us") return "step_time";  // "step" places an action of a recording
  return std::string(field.substr(0, field.size() - kSuffix.size()));
}

const std::vector<TriggerWord>& trigger_words() {
  using Kind = Trigger::Kind;
  static const std::vector<TriggerWord> kWords{
      {"leader_elected", Kind::LeaderElected, {"node", "term", "nth"}},
      {"candidate_stood", Kind::CandidateStood, {"node", "term", "nth"}},
      {"stepped_down", Kind::SteppedDown, {"node", "term", "nth"}},
      {"committed", Kind::Committed, {"node", "index", "nth"}},
      {"log_truncated", Kind::LogTruncated, {"node", "nth"}},
      {"snapshot_sent", Kind::SnapshotSent, {"from", "to", "nth"}},
      {"snapshot_restored", Kind::SnapshotRestored, {"node", "nth"}},
      {"message_sent", Kind::MessageSent, {"type", "from", "to", "nth"}},
      {"message_delivered", Kind::MessageDelivered, {"type", "from", "to", "nth"}},
      {"message_lost", Kind::MessageLost, {"type", "from", "to", "nth"}},
      {"request_done", Kind::RequestDone, {"request", "nth"}},
      {"crashed", Kind::Crashed, {"node", "nth"}},
      {"restarted", Kind::Restarted, {"node", "nth"}},
      {"snapshot_made", Kind::SnapshotMade, {"node", "index", "nth"}},
      {"storage_failed", Kind::StorageFailed, {"node", "nth"}},
      {"violated", Kind::Violated, {"nth"}},
      {"configuration_changed", Kind::ConfigurationChanged, {"node", "nth"}},
      {"change_refused", Kind::ChangeRefused, {"node", "nth"}},
  };
  return kWords;
}

}  // namespace raftarium::lab
