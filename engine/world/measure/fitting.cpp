#include "measure/fitting.h"

#include <algorithm>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "json/did_you_mean.h"
#include "lab/scenario/settings.h"
#include "lab/scenario/sites.h"

namespace raftarium::measure {

namespace {

constexpr sim::TimeUs kSecondUs = 1'000'000;

// The voters of the highest priority, because leadership would move to one of them anyway.
std::vector<raft::NodeId> preferred_voters(const sim::WorldConfig& cluster) {
  std::vector<raft::NodeId> voters = voters_of(cluster);
  int highest = 0;
  for (const raft::NodeId node : voters) highest = std::max(highest, cluster.of(node).priority);
  std::erase_if(voters, [&](raft::NodeId node) { return cluster.of(node).priority < highest; });
  return voters;
}

base::Status check_via(const Row& row) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const std::string& via = row.options.via;
  if (via == "follower" && voters_of(cluster).size() < 2)
    return base::Error{"via: expected a cluster that has a follower, got one voter"};
  std::vector<std::string> known{"leader", "follower", "nearest"};
  for (raft::NodeId node(1); node.value() <= cluster.members; ++node) {
    if (!raft::contains(cluster.spares, node)) known.push_back(cluster.names.of(node));
  }
  if (via.empty() || std::ranges::contains(known, via)) return {};
  return base::Error{base::text("via: expected ", base::listed(known, "or"), ", got \"",
                                base::printable(base::beginning(via, 40)), '"',
                                json::did_you_mean(via, known))};
}

base::Status check_failover(const Experiment& experiment, const Row& row) {
  const std::size_t voters = voters_of(row.scenario.cluster).size();
  if (experiment.behind >= voters)
    return base::Error{
        base::text("behind: expected fewer than the ", voters, " voters, got ", experiment.behind)};
  if (row.options.fault == LeaderFault::Site && lab::occupied_sites(row.scenario.cluster).empty())
    return base::Error{
        "fault site: expected a cluster with sites, got one without; give its servers sites first"};
  return {};
}

// Whether nobody has chosen this setting, so that the question may. A cluster cannot tell if its default was typed in.
bool is_left_open(const Row& row, std::string_view name) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const auto sets_it = [&](const std::string& line) {
    const auto change = lab::parse_setting_change(line, cluster);
    return change && change->name == name && cluster.has("one_value_per_quantity");
  };
  return lab::setting_value(cluster, name) == lab::setting_value(lab::default_cluster(), name) &&
         std::ranges::none_of(row.changes, sets_it);
}

// A minute, or less if that would be over 60,000 writes. REQUIRES: the row has a load.
sim::TimeUs usual_load_us(const Row& row) {
  return std::min(60U, 60'000 / row.writes_per_second()) * kSecondUs;
}

// Queues take several of the slowest writes to reach their usual length.
sim::TimeUs warm_up_us(const Row& row) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  sim::TimeUs slowest_us = 0;
  for (const raft::NodeId node : voters_of(cluster)) {
    const sim::WorldConfig& own = cluster.of(node);
    slowest_us = std::max(slowest_us, lab::round_trip_to_majority_us(cluster, node) +
                                          std::max(own.usual_sync_us(), own.sync_tail().p99_us) +
                                          own.apply_tail().p99_us);
  }
  return std::clamp(10 * slowest_us, kSecondUs / 2, usual_load_us(row) / 2);
}

// Half a second, unless distance alone takes half of that.
sim::TimeUs shortest_stall_us(const sim::WorldConfig& cluster) {
  sim::TimeUs stall_us = kSecondUs / 2;
  for (const raft::NodeId node : voters_of(cluster))
    stall_us = std::max(stall_us, 2 * (2 * cluster.client_latency_us(node) +
                                       lab::round_trip_to_majority_us(cluster, node)));
  return stall_us;
}

base::Status fit_to_stability(const Experiment& experiment, Row& row) {
  if (row.writes_per_second() == 0)
    return base::Error{"writes_per_second: expected at least 1, because stability measures writes, got 0"};
  row.limit_us = experiment.limit_us > 0 ? experiment.limit_us : usual_load_us(row);
  if (const std::int64_t writes = row.limit_us / kSecondUs * row.writes_per_second();
      writes > sim::kMaxLoadRequests)
    return base::Error{base::text("expected at most ", sim::kMaxLoadRequests, " writes in a run, got ",
                                  writes, "; use more runs that are shorter")};
  row.stall_us = shortest_stall_us(row.scenario.cluster);
  // Like etcd's clients, these do not retry a write that may have been applied.
  sim::WorldConfig& cluster = row.scenario.cluster;
  if (cluster.has("stalls_count") && is_left_open(row, "request_timeout"))
    cluster.request_timeout_us = cluster.request_deadline_us;
  return {};
}

}  // namespace

base::Result<bool> take_run_option(Question question, const std::string& change, RunOptions& options) {
  const std::string name = option_name_in(change);
  if (!is_run_option(name)) return false;
  if (!takes_field(question, name))
    return base::Error{base::text(name, " has no effect on ", info_of(question).name)};
  if (auto status = set_run_option(name, change.substr(change.find('=') + 1), options); !status)
    return status.error();
  return true;
}

base::Status fit_to_question(const Experiment& experiment, Row& row) {
  sim::WorldConfig& cluster = row.scenario.cluster;
  row.first_leaders = preferred_voters(cluster);
  row.limit_us = row.scenario.duration_us;
  if (plays_actions(experiment.question)) return {};
  row.scenario.actions.clear();
  if (!row.options.writes_per_second)
    row.options.writes_per_second = info_of(experiment.question).usual_writes_per_second;
  if (auto status =
          experiment.question == Question::Failover ? check_failover(experiment, row) : check_via(row);
      !status)
    return status;
  if (experiment.question == Question::Stability) return fit_to_stability(experiment, row);
  row.limit_us = experiment.limit_us > 0 ? experiment.limit_us
                                         : std::min(100 * cluster.shortest_election_us(), kMaxLimitUs);
  if (row.writes_per_second() > 0) row.warm_up_us = warm_up_us(row);
  // The default would make clients give up on distant sites, and measure their retries instead of the cluster.
  if (!is_left_open(row, "request_timeout")) return {};
  if (is_left_open(row, "request_deadline") || !cluster.has("one_value_per_quantity"))
    cluster.request_deadline_us = std::max(row.limit_us, cluster.request_deadline_us);
  cluster.request_timeout_us = cluster.request_deadline_us;
  return {};
}

}  // namespace raftarium::measure
