// What an experiment measures, what it assumes, and how far that was compared with a real system.

#include <algorithm>
#include <set>

#include "base/duration.h"
#include "base/text.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/overriding_actions.h"
#include "lab/scenario/scripted_cluster.h"
#include "lab/scenario/settings.h"
#include "lab/scenario/sites.h"
#include "measure/answer.h"
#include "measure/numbers.h"
#include "measure/tolerance.h"

namespace raftarium::measure {

namespace {

using base::text;

std::string given_time(sim::TimeUs time_us) {
  return base::duration_for_people(time_us, time_us >= 1'000'000);
}

std::string stability_metric(const Row& row, std::size_t metric) {
  const std::string stall = text(" (over ", time_text(row.stall_us), " without an acknowledged write)");
  if (metric == 1) return "Elections won";
  if (metric == 2) return "Writes that clients gave up on";
  if (metric == 3) return "The longest stall" + stall;
  return "The time between leaders" +
         (row.scenario.cluster.has("stalls_count") ? " and in stalls" + stall : "");
}

std::string what_is_measured(const Plan& plan, const Row& row, std::size_t metric) {
  const Experiment& experiment = plan.experiment;
  const std::string limit = given_time(row.limit_us);
  switch (experiment.question) {
    case Question::Failover:
      return text("From ", info_of(row.options.fault).moment, " until a new leader ",
                  metric == 0 ? "is elected." : "has acknowledged a write.");
    case Question::Latency:
      return text("From the client to ",
                  via_in_words(metric == 3 && row.options.via.empty() ? "nearest" : row.options.via),
                  " and back",
                  metric == kLeaseRead                              ? ", with leases and CheckQuorum on."
                  : metric == 1 && row.scenario.cluster.lease_reads ? ", with leases off."
                                                                    : ".");
    case Question::Stability:
      return text(stability_metric(row, metric), ", in ", limit, " without injected faults.");
    case Question::Tolerance:
      if (lab::changed_rules(row.scenario.cluster).empty())
        return "Exact, from the configuration: a majority of the voters must be left.";
      return text(
          "From the rules wins_election and may_commit alone: ", voters_needed(row.scenario.cluster),
          " of the voters must be left. This does not show that the changed rules are safe, or make progress.");
    case Question::Time:
      return text("From ", experiment.from.empty() ? "the start" : "“" + experiment.from + "”", " until “",
                  experiment.until, "”, in a scenario of ", limit, '.');
    case Question::Count:
      return text("The count in ", limit, " of the scenario, including its start.");
    case Question::Share:
      break;
  }
  if (!row.scenario.cluster.has("settled_start"))
    return text("The share of the scenario's ", limit, ", including the time before the first leader.");
  return row.scenario.actions.empty()
             ? text("The share of ", limit, " after the first election.")
             : text("The share of the time from the first leader or fault until ", limit, '.');
}

std::string with_tail(sim::TimeUs usual_us, const sim::Tail& tail) {
  return given_time(usual_us) +
         (tail.p99_us > tail.median_us ? " (99 %: " + given_time(tail.p99_us) + ')' : "");
}

std::string assumed_latency(const sim::WorldConfig& cluster) {
  std::set<sim::TimeUs> round_trips_us;
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  const bool has_sites = lab::occupied_sites(cluster).size() > 1;
  for (const raft::NodeId a : voters) {
    for (const raft::NodeId b : voters) {
      if (has_sites && cluster.sites.of(a) != cluster.sites.of(b))
        round_trips_us.insert(2 * (cluster.sites.distance_us(a, b) + cluster.usual_latency_us()));
    }
  }
  if (round_trips_us.empty()) {
    const sim::TimeUs client_us = cluster.client_latency_us(voters.front());  // without jitter
    return "a one-way latency of " + with_tail(cluster.usual_latency_us(), cluster.latency_tail()) +
           (client_us == cluster.usual_latency_us() ? "" : " (" + given_time(client_us) + " for clients)");
  }
  return text("round trips of ",
              interval_text(*round_trips_us.begin(), *round_trips_us.rbegin(), Unit::Microseconds),
              " between sites and ", time_text(2 * cluster.usual_latency_us()), " within one");
}

std::string assumed_syncs(const sim::WorldConfig& cluster) {
  std::vector<std::pair<std::string, std::string>> disks;  // each kind, and the servers that have it
  for (raft::NodeId node(1); node.value() <= cluster.members; ++node) {
    const sim::WorldConfig& own = cluster.of(node);
    const std::string kind = own.usual_sync_us() == 0
                                 ? "syncs that take no time"
                                 : text(own.blocking_storage ? "blocking " : "", "syncs of ",
                                        with_tail(own.usual_sync_us(), own.sync_tail()));
    const auto known = std::ranges::find_if(disks, [&](const auto& disk) { return disk.first == kind; });
    (known == disks.end() ? disks.emplace_back(kind, " on ").second : known->second += '/') +=
        cluster.names.of(node);
  }
  if (disks.size() == 1) return disks.front().first;
  std::string all;
  for (const auto& [kind, servers] : disks) all += text(all.empty() ? "" : ", ", kind, servers);
  return all;
}

std::string assumed_load(Question question, const Row& row) {
  const std::vector<lab::Action>& actions = row.scenario.actions;
  const auto has_settings = [](const lab::Action& action) {
    return !lab::settings_of_action(action).empty();
  };
  if (std::ranges::any_of(actions, has_settings))
    return "the scenario's actions, which change some of these settings";
  if (plays_actions(question)) return actions.empty() ? "no load" : "the scenario's load and faults";
  if (row.writes_per_second() == 0) return "no other load";
  const std::string load = base::counted(row.writes_per_second(), "write") + " a second";
  if (question == Question::Latency) return text(load, " since ", time_text(row.warm_up_us), " before");
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const bool has_server = cluster.has("stalls_count") || !row.options.via.empty();
  return text(load, has_server ? " to " + via_in_words(row.options.via) : "", "; clients ",
              cluster.request_timeout_us < cluster.request_deadline_us
                  ? "retry after " + given_time(cluster.request_timeout_us) + " and "
                  : "",
              "give up after ", given_time(cluster.request_deadline_us));
}

// Real servers drift apart. Without any jitter, a message can just miss every sync of its receiver.
bool syncs_in_lockstep(const Row& row) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const auto varies = [](const sim::Tail& tail, sim::TimeUs mean_us) {
    return tail.is_set() ? tail.p99_us > tail.median_us : mean_us > 0;
  };
  return row.writes_per_second() > 0 && cluster.blocking_storage && cluster.usual_sync_us() > 0 &&
         !varies(cluster.sync_tail(), cluster.sync_mean_us) &&
         !varies(cluster.latency_tail(), cluster.latency_mean_us);
}

// The range of tests/measure/etcd_test.py.
bool is_validated(Question question, const Row& row) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const sim::WorldConfig etcd =
      *lab::with_settings(lab::default_cluster(), (*lab::preset_named("etcd"))->changes);
  for (const lab::SettingDifference& difference : lab::setting_differences(cluster, etcd)) {
    const std::string& name = difference.setting->name;
    const bool may_differ = name == "members" || name == "seed" || name.starts_with("latency") ||
                            name.starts_with("sync") || name.starts_with("request_");
    if (!may_differ || name.ends_with("p99") || difference.server != raft::kNone) return false;
  }
  if (plays_actions(question) || cluster.members != 3 || !cluster.has("group_commit") ||
      cluster.usual_latency_us() > 21'000 || syncs_in_lockstep(row))
    return false;
  if (question != Question::Failover)
    return cluster.usual_sync_us() >= 2000 && cluster.usual_sync_us() <= 200'000 &&
           row.writes_per_second() <= 300;
  return cluster.usual_sync_us() == 0 &&
         (row.options.fault == LeaderFault::Crash || row.options.fault == LeaderFault::Graceful);
}

// Only for clusters that are set up like etcd, which ticks once per heartbeat.
bool is_refused_by_etcd(const sim::WorldConfig& cluster) {
  return cluster.base_dialect != sim::BaseDialect::Paper && cluster.blocking_storage &&
         cluster.heartbeat_ticks == 1 && cluster.election_ticks < 5;
}

// A leader takes at least one step for a write, and one for each follower's reply.
bool is_overloaded(const Row& row) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  return std::ranges::any_of(voters, [&](raft::NodeId node) {
    const sim::WorldConfig& own = cluster.of(node);
    return std::max<sim::TimeUs>(own.apply_median_us, own.step_us * std::ssize(voters)) *
               row.writes_per_second() >=
           1'000'000;
  });
}

}  // namespace

std::string caption_of(const Plan& plan, std::size_t row, std::uint64_t runs, std::size_t metric) {
  std::string what = what_is_measured(plan, plan.rows[row], metric);
  if (plan.metrics().empty()) return what;
  return text(what, ' ', grouped(runs), runs == 1 ? " simulated run" : " simulated runs",
              plan.rows.size() > 1 ? " each" : "", "; ranges are 95 % confidence intervals.");
}

std::string assumptions_of(const Plan& plan, std::size_t row) {
  if (plan.metrics().empty()) return "";
  const sim::WorldConfig& cluster = plan.rows[row].scenario.cluster;
  return text(
      "Assumes ", lab::setting_phrase(cluster, "members"), ", ", assumed_latency(cluster), ", ",
      cluster.loss_per_million > 0 ? lab::setting_text(cluster, "loss_per_million") + " loss, " : "",
      assumed_syncs(cluster),
      cluster.apply_median_us > 0 ? ", " + given_time(cluster.apply_median_us) + " to apply a write" : "",
      ", and ", assumed_load(plan.experiment.question, plan.rows[row]), '.');
}

std::string caveats_of(const Plan& plan, std::size_t row) {
  if (plan.metrics().empty()) return "";
  const Row& its = plan.rows[row];
  const sim::WorldConfig& cluster = its.scenario.cluster;
  std::string all = lab::preset_caveat(cluster);
  const auto add = [&](const std::string& sentence) { all += (all.empty() ? "" : " ") + sentence; };
  for (const lab::ChangeableRule* rule : lab::changed_rules(cluster))
    add(text("This is not Raft's rule: ", rule->name, " = ", lab::expression_in_force(*rule, cluster),
             '.'));
  // A product with a long timeout, such as TiKV, has slow heartbeats too.
  constexpr int kMaxUsualHeartbeats = 10;
  if (plan.experiment.question == Question::Failover && lab::has_staged_timers(cluster) &&
      cluster.election_ticks / kMaxUsualHeartbeats > cluster.heartbeat_ticks)
    add("The election timeout is 10 s or more, as in staged runs. Usual ones are 150 ms to a few seconds, and make "
        "failovers that much shorter.");
  if (is_refused_by_etcd(cluster))
    add("etcd itself does not start with an election timeout of less than five heartbeat intervals.");
  if (is_overloaded(its))
    add("The load is more than a server can handle, so its queue grows for as long as a run lasts.");
  const std::vector<raft::NodeId> voters = voters_of(cluster);
  const auto blocks = [&](raft::NodeId node) { return cluster.of(node).blocking_storage; };
  if (its.writes_per_second() > 0 && !cluster.has("group_commit") && std::ranges::any_of(voters, blocks))
    add(text("This scenario has version ", cluster.version,
             ", whose blocking storage syncs once for each write. Version ", sim::kNewestVersion,
             " commits in groups, as etcd does."));
  const auto has_other_timeout = [&](raft::NodeId node) {
    return cluster.of(node).shortest_election_us() !=
           cluster.of(its.first_leaders.front()).shortest_election_us();
  };
  if (!plays_actions(plan.experiment.question) && std::ranges::any_of(its.first_leaders, has_other_timeout))
    add("The first leader is chosen at random, whatever its election timeout; to choose it, give a server a priority.");
  const auto is_elsewhere = [&](raft::NodeId node) {
    return cluster.sites.of(node) != cluster.sites.of(its.first_leaders.front());
  };
  if (plan.experiment.question == Question::Stability && !cluster.sites.empty() &&
      std::ranges::any_of(its.first_leaders, is_elsewhere))
    add(text("Runs begin with leaders in different sites, and the clients are in ",
             lab::site_label(cluster.sites.table().names[cluster.sites.of_clients()]), '.'));
  if (syncs_in_lockstep(its))
    add("Without jitter in links or disks, servers sync in lockstep, and a write may wait for two more syncs.");
  if (!is_validated(plan.experiment.question, its)) add("Not validated against a real cluster.");
  return all;
}

}  // namespace raftarium::measure
