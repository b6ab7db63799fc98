#include "sim/old_versions/known_bugs.h"

#include <array>
#include <cstddef>

namespace raftarium::sim {

namespace {

struct KnownBugRow {
  const char* name;
  Fix fix;
  const char* explanation;
  bool breaks_safety = true;
};

// In the order of KnownBug.
constexpr std::array<KnownBugRow, 11> kKnownBugs{{
    {"campaign_before_sync", "sync_before_campaign",
     "a candidate sends RequestVote before its term is on disk"},
    {"change_before_sync", "sync_before_change",
     "a membership change takes effect before its commit index is on disk"},
    {"mistaken_identity", "incarnations", "a new machine is mistaken for the one that it replaces"},
    {"broken_lease", "lease_needs_wait", "a follower votes although the leader's lease relies on it"},
    {"expired_session", "sessions_expire",
     "a retried write is applied again after its session has expired"},
    {"repeated_change", "change_once", "a duplicate of a forwarded membership change is applied again"},
    {"stale_pre_vote", "pre_votes_expire",
     "a pre-vote that was granted for one term is counted for the next", false},
    {"follower_outside", "follower_is_member",
     "\"follower\" can mean a server that is outside the configuration or leaving it", false},
    {"healthy_server_removed", "remove_failed_first",
     "a removal takes a healthy server by default, although another is down or cut off", false},
    {"priority_ignored", "prefer_under_load",
     "a preferred leader is passed over while writes commit without it", false},
    {"no_group_commit", "group_commit",
     "blocking storage syncs once for each write, so work piles up under load", false},
}};

const KnownBugRow& known_bug_row(KnownBug bug) { return kKnownBugs.at(static_cast<std::size_t>(bug)); }

}  // namespace

const char* describe(KnownBug bug) { return known_bug_row(bug).name; }
const char* explain(KnownBug bug) { return known_bug_row(bug).explanation; }
bool breaks_safety(KnownBug bug) { return known_bug_row(bug).breaks_safety; }
bool is_fixed(KnownBug bug, Fixes fixes) { return fixes.has(known_bug_row(bug).fix); }

}  // namespace raftarium::sim
