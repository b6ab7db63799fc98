#include "logs/lines/event.h"

#include <array>

namespace raftarium::logs {

namespace {

constexpr std::array<const char*, kKinds> kNames = {
    "started",        "restored",      "stopping",      "failed",
    "refused_start",  "advertises",    "follower",      "pre_candidate",
    "candidate",      "leader",        "timed_out",     "no_quorum",
    "follows",        "lost_leader",   "no_leader",     "cannot_stand",
    "asked_vote",     "got_vote",      "got_refusal",   "cast_vote",
    "refused_vote",   "higher_term",   "lower_term",    "transfer_begun",
    "transfer_asked", "transfer_done", "configuration", "added",
    "promoted",       "removed",       "removed_self",  "refused_removed",
    "peer_up",        "peer_down",     "slow_sync",     "slow_apply",
    "late_heartbeat", "overloaded",    "clock_apart",   "alarm",
    "alarm_cleared",  "sign",          "snapshot_sent", "snapshot_restored",
    "appended",       "committed",     "sent",          "received"};
constexpr std::array<const char*, kReasons> kReasonNames = {
    "",
    "timeout",
    "refused",
    "closed",
    "no_route",
    "unresolved",
    "certificate",
    "certificate_expired",
    "certificate_authority",
    "certificate_name",
    "not_tls",
    "other_cluster",
    "has_leader",
    "older_log",
    "already_voted",
    "not_a_voter",
    "not_in_configuration",
    "no_peers",
    "sealed",
    "no_space",
    "damaged",
    "lost_log",
    "already_bootstrapped",
    "member_count",
    "bad_settings",
    "address_in_use",
    "locked",
    "permission",
    "version",
    "panic",
    "relayed",
};

}  // namespace

const char* name_of(Kind kind) { return kNames[static_cast<std::size_t>(kind)]; }

std::optional<Kind> kind_named(std::string_view name) { return position_in<Kind>(kNames, name); }

const char* name_of(Reason reason) { return kReasonNames[static_cast<std::size_t>(reason)]; }

std::optional<Reason> reason_named(std::string_view name) {
  return position_in<Reason>(kReasonNames, name);
}

void Reading::clear() {
  is_event = known = begins_copy = ends_copy = has_error_words = passes_on_error = has_unknown_error =
      false;
  level_if_incomplete = Level::Unknown;
  product = 0;
  saying = Saying();
  settings = Settings();
  voters.clear();
  outgoing.clear();
  learners.clear();
  silent.clear();
  peers.clear();
  introductions.clear();
  rows.clear();
}

}  // namespace raftarium::logs
