#include "lab/telling/leases.h"

#include <algorithm>

#include "base/text.h"
#include "lab/telling/narration_parts.h"
#include "sim/new_settings.h"

namespace raftarium::lab {

using base::text;

namespace {

// How long a member surely follows its leader, and how long a lease can last: members do not tick at the same moment,
// so one tick does not count.
sim::TimeUs sure_us(const sim::WorldConfig& own) { return (own.election_ticks - 1) * own.tick_us; }

// First voters, by the scenario.
std::vector<raft::NodeId> first_voters(const sim::WorldConfig& cluster) {
  std::vector<raft::NodeId> voters;
  for (std::size_t i = 1; i <= cluster.members; ++i) {
    const raft::NodeId node(i);
    if (!contains(cluster.learners, node) && !contains(cluster.spares, node)) voters.push_back(node);
  }
  return voters;
}

// Settings that break a lease only if a restart or a stall comes at the wrong moment. Empty if there are none.
std::string other_lease_risk(const Scenario& scenario, const std::vector<raft::NodeId>& voters) {
  const sim::WorldConfig& cluster = scenario.cluster;
  const auto has_leases = [&](raft::NodeId node) { return cluster.of(node).lease_reads; };
  const bool has_any = std::ranges::any_of(voters, has_leases);
  for (const Action& action : scenario.actions) {
    const auto changes = [&](const char* setting) {
      return sim::new_setting_field(setting).is_said(action.command);
    };
    const bool changes_timing =
        changes(sim::kNewElectionTimeout) || changes("election_ticks") || changes("tick_us");
    if (changes("lease_reads") || (has_any && changes_timing))
      return "during `configure`, members disagree on how long to wait after a restart.";
  }
  if (!has_any || voters.size() < 3) return "";  // among fewer, no election succeeds without the leader
  for (const raft::NodeId voter : voters) {
    const sim::WorldConfig& own = cluster.of(voter);
    const std::string name = cluster.names.of(voter);
    if (!own.lease_reads)
      return name + " may vote right after a restart. Turn on lease_reads for all members.";
    if (own.blocking_storage || own.step_us > 0 || own.stall_per_million > 0)
      return name + " misses ticks while its disk or its process stalls, so its lease can last too long.";
  }
  return "";
}

}  // namespace

bool may_hold_lease(const sim::WorldConfig& cluster, raft::NodeId node) {
  const sim::WorldConfig& own = cluster.of(node);
  return own.check_quorum && (own.lease_reads || !cluster.has("lease_needs_wait"));
}

std::optional<UnsafeLease> unsafe_lease(const sim::WorldConfig& cluster, raft::NodeId leader,
                                        const std::vector<raft::NodeId>& voters) {
  if (!may_hold_lease(cluster, leader)) return std::nullopt;
  UnsafeLease lease{leader, sure_us(cluster.of(leader)), {}, 0};
  lease.patience_us = lease.lease_us;
  for (const raft::NodeId voter : voters) {
    const sim::WorldConfig& own = cluster.of(voter);
    const sim::TimeUs patience_us = own.check_quorum ? sure_us(own) : 0;
    if (voter == leader || patience_us >= lease.lease_us) continue;
    lease.voters.push_back(voter);
    lease.patience_us = std::min(lease.patience_us, patience_us);
  }
  return lease.voters.empty() ? std::nullopt : std::optional(std::move(lease));
}

std::string describe(const UnsafeLease& lease, const sim::Names& names) {
  return text("lasts up to ", duration_text(lease.lease_us), ", and ", listed_names(names, lease.voters),
              " may vote for another leader ",
              lease.patience_us == 0 ? std::string("at any time")
                                     : text("after ", duration_text(lease.patience_us)));
}

std::string warning_about(const Scenario& scenario) {
  const sim::WorldConfig& cluster = scenario.cluster;
  const bool asked = std::ranges::any_of(scenario.actions, [](const Action& action) {
    return action.command.mode == member::ReadMode::Lease;
  });
  const std::vector<raft::NodeId> voters = first_voters(cluster);
  std::optional<UnsafeLease> worst;
  for (const raft::NodeId leader : voters) {
    if (!asked && !cluster.of(leader).lease_reads) continue;
    const auto lease = unsafe_lease(cluster, leader, voters);
    if (lease && (!worst || lease->lease_us > worst->lease_us)) worst = lease;
  }
  if (!worst) {
    const std::string risk = other_lease_risk(scenario, voters);
    return risk.empty() ? risk : "Lease reads are not safe here: " + risk;
  }
  return text("Lease reads are not safe here: the lease of ", cluster.names.of(worst->leader), " ",
              describe(*worst, cluster.names),
              worst->patience_us == 0 ? ". Turn on check_quorum for all members."
                                      : ". Give all members the same election timeout.");
}

}  // namespace raftarium::lab
