#include "measure/tolerance.h"

#include <algorithm>
#include <utility>

#include "base/sort.h"
#include "base/text.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/sites.h"
#include "measure/driver.h"

namespace raftarium::measure {

namespace {

constexpr std::size_t kMaxSitesInPairs = 6;

std::size_t quorum_of(raft::Condition condition, const sim::WorldConfig& cluster) {
  return lab::quorum_for(condition, cluster, voters_of(cluster).size());
}

Loss loss_of_sites(const sim::WorldConfig& cluster, const std::vector<std::size_t>& sites) {
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  Loss loss{"", {}, voters.size(), voters.size(), voters_needed(cluster)};
  std::vector<std::string> labels;
  labels.reserve(sites.size());
  for (const std::size_t site : sites)
    labels.emplace_back(lab::site_label(cluster.sites.table().names[site]));
  loss.label = base::listed(labels);
  for (raft::NodeId node(1); node.value() <= cluster.members; ++node) {
    if (!std::ranges::contains(sites, cluster.sites.of(node))) continue;
    loss.servers.push_back(node);
    if (raft::contains(voters, node)) --loss.voters_left;
  }
  return loss;
}

// Continues a sentence about voters.
std::string sites_in_words(const sim::WorldConfig& cluster) {
  std::vector<std::size_t> sites = lab::occupied_sites(cluster);
  if (sites.empty()) return "";
  const auto left_without = [&](std::size_t site) { return loss_of_sites(cluster, {site}).voters_left; };
  base::sort_stably(sites, [&](std::size_t a, std::size_t b) { return left_without(a) < left_without(b); });
  std::vector<std::size_t> largest;
  do {
    largest.push_back(sites[largest.size()]);
  } while (loss_of_sites(cluster, largest).survives());
  if (largest.size() > 1)
    return largest.size() == 2 ? ", and so can any one site"
                               : base::text(", and so can any ", largest.size() - 1, " sites");
  std::vector<std::string> needed;
  for (const std::size_t site : sites) {
    if (const Loss loss = loss_of_sites(cluster, {site}); !loss.survives()) needed.push_back(loss.label);
  }
  const bool leader_may_go_on = quorum_of(raft::Condition::MayCommit, cluster) < voters_needed(cluster);
  return "; losing " + base::listed(needed, "or") + " stops the cluster" +
         (leader_may_go_on ? ", at the latest when it needs a new leader" : "");
}

}  // namespace

std::size_t voters_needed(const sim::WorldConfig& cluster) {
  return std::max(quorum_of(raft::Condition::WinsElection, cluster),
                  quorum_of(raft::Condition::MayCommit, cluster));
}

std::vector<Loss> losses_of(const sim::WorldConfig& cluster) {
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  std::vector<Loss> all;
  for (std::size_t lost = 1; all.empty() || all.back().survives(); ++lost) {
    all.push_back({base::text("Any ", lost, lost == 1 ? " voter" : " voters"),
                   {voters.begin(), voters.begin() + static_cast<std::ptrdiff_t>(lost)},
                   voters.size() - lost,
                   voters.size(),
                   voters_needed(cluster)});
  }
  const std::vector<std::size_t> sites = lab::occupied_sites(cluster);
  for (const std::size_t site : sites) all.push_back(loss_of_sites(cluster, {site}));
  for (std::size_t a = 0; sites.size() > 2 && sites.size() <= kMaxSitesInPairs && a < sites.size(); ++a) {
    for (std::size_t b = a + 1; b < sites.size(); ++b)
      all.push_back(loss_of_sites(cluster, {sites[a], sites[b]}));
  }
  return all;
}

std::string tolerance_in_words(const sim::WorldConfig& cluster) {
  const std::size_t voters = voters_of(cluster).size();
  if (voters_needed(cluster) > voters)
    return "Under the changed rules, the cluster does not work even with all voters.";
  const std::size_t spare = voters - voters_needed(cluster);
  return (spare == 0 ? "No voter can be lost"
                     : base::text("Any ", spare, " of the ", voters, " voters can be lost")) +
         sites_in_words(cluster) + '.';
}

RunDetail inspect_loss(const Plan& plan, std::size_t row, const Loss& loss) {
  Row chosen = plan.rows[row];
  std::vector<raft::NodeId> lost_leaders = chosen.first_leaders;
  std::erase_if(lost_leaders, [&](raft::NodeId node) { return !raft::contains(loss.servers, node); });
  if (!lost_leaders.empty()) chosen.first_leaders = std::move(lost_leaders);
  RunDetail detail{.scenario = chosen.scenario};
  detail.scenario.cluster.seed = plan.seed_of(0);
  detail.scenario.title = loss.label + " lost";
  detail.scenario.description =
      base::text(loss.voters_left, " of ", loss.voters, " voters are left, and the cluster needs ",
                 loss.needed, loss.survives() ? ", so the write commits." : ", so no write can commit.");
  const RunRequest request{plan, chosen, plan.seed_of(0), &detail};
  Driver driver(request);
  driver.elect();
  driver.tell(detail.scenario.description, driver.now_us());
  for (const raft::NodeId node : loss.servers)
    driver.act({.kind = sim::Command::Kind::Crash, .node = node});
  const sim::TimeUs lost_us = driver.now_us();
  const sim::TimeUs patience_us =
      loss.survives() ? chosen.limit_us : 3 * driver.world().config().longest_election_us();
  if (driver.world().leader() == raft::kNone)
    driver.run_until(lost_us + patience_us, [](const sim::Event& event) {
      return is_raft(event, raft::Event::Kind::BecameLeader);
    });
  driver.act({.kind = sim::Command::Kind::Put, .node = driver.world().leader(), .key = "x", .value = "1"});
  driver.run_until(driver.now_us() + patience_us,
                   [](const sim::Event& event) { return event.kind == sim::Event::Kind::RequestDone; });
  driver.finish({});
  return detail;
}

}  // namespace raftarium::measure
