// Says which operations have not reached their goal, and what they wait for.

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "sim/quorum.h"
#include "sim/world.h"

namespace raftarium::sim {

using base::text;
using raft::NodeId;

std::string World::awaited_by(const OperatorTask& operation) const {
  return operation.command.kind == Command::Kind::Configure ? awaited_by_settings(operation)
                                                            : awaited_by_change(operation);
}

std::string World::awaited_by_operator() const {
  for (const std::vector<OperatorTask>& queue : operations_) {
    if (!queue.empty()) return awaited_by(queue.front());
  }
  return {};
}

std::vector<UnfinishedOperation> World::unfinished_operations() const {
  std::vector<UnfinishedOperation> all = failed_operations_;
  const auto add = [&](std::uint32_t action, std::string why) {
    const auto is_it = [&](const UnfinishedOperation& listed) { return listed.action == action; };
    if (action != 0 && std::ranges::none_of(all, is_it)) all.push_back({action, std::move(why)});
  };
  for (const std::vector<OperatorTask>& queue : operations_) {
    if (queue.empty()) continue;
    const OperatorTask& first = queue.front();
    const std::string awaited = awaited_by(first);
    if (!awaited.empty()) add(first.action, "it still waits for " + awaited);
    const std::string ahead = awaited.empty()     ? awaited_leader()
                              : first.action == 0 ? text("an earlier ", describe(first.command.kind))
                                                  : text("action ", first.action);
    for (std::size_t i = 1; i < queue.size(); ++i)
      add(queue[i].action, "it has not begun: it waits for " + (ahead.empty() ? "its turn" : ahead));
  }
  for (const NodeId node : members()) {
    for (const Replica::SettingsAction& action : replica(node).settings_actions) {
      if (action.is_rolling && !planned_configuration().has(node))
        continue;  // the cluster no longer needs it
      add(action.number,
          text("it still waits for ", name(node), " to start with the new settings", obstacles({node})));
    }
  }
  return all;
}

std::string World::obstacles(const std::vector<NodeId>& nodes) const {
  std::vector<std::string> all;
  for (const NodeId node : nodes) {
    const Health state = is_member(node) ? health(node) : Health::Down;
    if (state == Health::Down) all.push_back(name(node) + " is down");
    if (state == Health::Paused) all.push_back(name(node) + " is paused");
    if (state == Health::CutOffFromLeader) all.push_back(name(node) + " is cut off from " + name(leader()));
  }
  return all.empty() ? "" : ", but " + base::listed(all);
}

std::string World::commit_obstacles(const raft::ConfState& configuration) const {
  const auto works = [&](NodeId voter) { return is_member(voter) && health(voter) == Health::Working; };
  return is_quorum(configuration, works) ? "" : obstacles(configuration.voters);
}

// Empty if there is a ready_leader().
std::string World::awaited_leader() const {
  const NodeId leads = leader();
  const raft::ConfState newest = newest_configuration();
  if (leads == raft::kNone)
    return has_working_majority(newest)
               ? "a leader"
               : "a leader, but no majority of the voters is running and connected";
  if (ready_leader() == leads) return "";
  const raft::Status status = member(leads).status();
  if (status.lead_transferee != raft::kNone) {
    return text(name(leads), " to transfer leadership to ", name(status.lead_transferee),
                obstacles({status.lead_transferee}));
  }
  if (status.conf_state != newest || !newest.has_voter(leads))
    return "a leader of the newest configuration";
  if (!newest.voters_outgoing.empty()) return "the cluster to leave its joint configuration";
  return text(name(leads), " to commit an entry of its term", commit_obstacles(newest));
}

std::string World::awaited_by_change(const OperatorTask& operation) const {
  const NodeId node = operation.command.node;
  const bool adds = operation.command.kind == Command::Kind::AddServer;
  const raft::ConfState now = newest_configuration();
  if (adds ? now.has_voter(node) : !now.has(node)) return "";
  const NodeId leads = ready_leader();
  if (leads == raft::kNone) return awaited_leader();
  if (node == leads) return text("another voter to take over from ", name(node), obstacles(now.voters));
  const auto& last = operation.last_attempt;
  const bool is_promoting = adds && last && last->term == member(leads).node().term() &&
                            last->step.changes.front().kind == Change::Kind::Promote;
  if (adds && now.has(node) && !is_promoting) return text(name(node), " to catch up", obstacles({node}));
  return text(name(leads), " to commit the ",
              !adds          ? "removal"
              : is_promoting ? "promotion"
                             : "addition",
              " of ", name(node), commit_obstacles(now));
}

std::string World::awaited_by_settings(OperatorTask operation) const {
  const NodeId only = operation.command.node;
  const NodeId restarting = operation.restarting;
  std::vector<std::string> left;
  for (const NodeId node : members()) {
    if ((only == raft::kNone || only == node) && !contains(operation.configured, node))
      left.push_back(name(node));
  }
  const std::string rest = left.empty() ? "" : "; not restarted yet: " + base::listed(left);
  if (operation.is_stopped && process(restarting) == ProcessState::Crashed)
    return text(name(restarting), " to start again", rest);
  if (only == raft::kNone) {
    if (leader() == raft::kNone) return awaited_leader() + rest;
    if (restarting != raft::kNone && !is_back(operation))
      return text(name(restarting), " to catch up after its restart", obstacles({restarting}), rest);
    if (left.size() == 1 && !contains(operation.configured, leader()))
      return text("another voter to take over from ", name(leader()), rest);
  }
  return left.empty() ? "" : base::listed(left) + " to restart";
}

}  // namespace raftarium::sim
