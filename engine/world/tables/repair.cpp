#include "tables/repair.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "tables/elections.h"
#include "tables/reader/words.h"
#include "tables/run_script.h"

namespace raftarium::tables {

namespace {

Table before_election_of(Table table, std::size_t leader) {
  std::optional<raft::Term>& term = table.rows[leader].term;
  const auto is_later = [&](const Row& row) { return row.term > term; };
  if (term && *term > table.highest_log_term() && std::ranges::none_of(table.rows, is_later))
    term = *term - 1;
  return table;
}

// Heartbeats make a leader repeat its probe. The repetitions are left out.
void note_repair_event(const sim::Event& event, const raft::RawNode& leader, FollowerRepair& follower) {
  if (event.node != RunScript::node_of(follower.row)) return;
  std::vector<Probe>& probes = follower.probes;
  if (event.kind == sim::Event::Kind::Delivered && event.message_type == raft::MessageType::MsgApp) {
    const raft::Index prev = event.message_index;
    if (!probes.empty() && (probes.back().accepted || probes.back().prev.index == prev)) return;
    if (!probes.empty()) probes.back().retry_from = prev + 1;
    probes.push_back({{leader.term_of(prev).term, prev}, true, {}, event.message_entries});
  }
  if (event.kind != sim::Event::Kind::Raft) return;
  if (event.raft.kind == raft::Event::Kind::AppendRejected && !probes.empty() &&
      probes.back().prev == event.raft.entry)
    probes.back().accepted = false;
  if (event.raft.kind == raft::Event::Kind::LogTruncated) follower.truncated_from = event.raft.entry.index;
}

std::string repair_in_words(const Table& table, std::size_t leader, const FollowerRepair& follower) {
  std::vector<std::string> rejected;
  for (const Probe& probe : follower.probes) {
    if (!probe.accepted) rejected.push_back(base::text(probe.prev.index));
  }
  std::string words = table.name(follower.row);
  if (!rejected.empty()) words += " rejects prevLogIndex " + base::listed(rejected) + ", then";
  words += base::text(" accepts prevLogIndex ", follower.probes.back().prev.index, ". ");
  if (!follower.surplus_from.is_zero()) {
    words += base::text("It deletes nothing yet, because no entry conflicts. Its entries from index ",
                        follower.surplus_from, " stay until the leader sends a new entry for that index.");
  } else if (follower.truncated_from.is_zero()) {
    words += "It deletes nothing.";
  } else {
    const bool is_surplus = follower.truncated_from.value() > table.rows[leader].log.size();
    words += base::text("It deletes its entries from index ", follower.truncated_from,
                        is_surplus ? ", where the no-op entry conflicts with them." : ".");
  }
  if (follower.probes_one_by_one != follower.probes.size()) {
    words += base::text(" Going back one index at a time, as in the paper, takes ",
                        follower.probes_one_by_one, " probes instead of ", follower.probes.size(), ".");
  }
  return words;
}

// Only an entry of the leader's own term removes surplus entries, and lets it commit (§5.4.2).
bool finish_with_write(RunScript& script, std::size_t leader, const Repair& repair) {
  script.name_moment("Matched", "Every running follower has the leader's entries. Next, a client writes.");
  script.act(
      {.kind = sim::Command::Kind::Put, .node = RunScript::node_of(leader), .key = "x", .value = "new"});
  const raft::Index index = script.node(leader).last_index() + 1;
  const auto has_it = [&](std::size_t row) { return script.node(row).term_of(index).term == repair.term; };
  return script.play_until([&] {
    return has_it(leader) && std::ranges::all_of(repair.followers, [&](const FollowerRepair& follower) {
             return has_it(follower.row);
           });
  });
}

}  // namespace

std::string describe(const Probe& probe) {
  const raft::Index first = probe.prev.index + 1;
  const std::string entries = probe.entries == 0 ? "no entries"
                              : probe.entries == 1
                                  ? base::text("entry ", first)
                                  : base::text("entries ", first, " to ", probe.prev.index + probe.entries);
  return base::text("prevLogIndex ", probe.prev.index, ", prevLogTerm ", probe.prev.term, ", ", entries,
                    probe.accepted ? ": accepted" : ": rejected");
}

std::string describe(const Repair& repair) {
  return base::text("It leads term ", repair.term,
                    repair.has_no_op ? " and appends a no-op entry."
                                     : ", and sends each follower an empty AppendEntries.");
}

base::Result<lab::Scenario> scenario_to_play(const Table& table) {
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (reader::lower_case(table.rows[row].name) != "leader" || !elections(table)[row].wins) continue;
    auto scenario = scenario_of(before_election_of(table, row));
    if (scenario)
      scenario->actions.push_back({{.kind = sim::Command::Kind::Timeout, .node = raft::NodeId(row + 1)}});
    return scenario;
  }
  return scenario_of(table);
}

base::Result<Repair> repair(const Table& table, std::size_t leader, const sim::WorldConfig& rules) {
  if (leader >= table.rows.size())
    return base::Error{
        base::text("leader: expected a row from 1 to ", table.rows.size(), ", got ", leader + 1)};
  if (table.rows[leader].unknown) return base::Error{"The log of " + table.name(leader) + " is unknown."};
  auto start = scenario_of(before_election_of(table, leader));
  if (!start) return start.error();
  if (const Candidacy candidacy = elections(table)[leader]; !candidacy.wins)
    return base::Error{candidacy.why};
  start->cluster.base_dialect = rules.base_dialect;
  start->cluster.dialect = rules.dialect;
  start->cluster.no_op_entry = rules.no_op_entry;
  RunScript script(std::move(*start));
  const base::Error failed{"The engine did not finish the repair by " + table.name(leader) + '.'};
  if (!script.elect(leader)) return failed;
  const raft::RawNode& node = script.node(leader);
  Repair result{.term = node.term(), .has_no_op = rules.no_op_entry};
  script.name_moment("Elected", base::text(script.name(leader), " leads term ", result.term,
                                           result.has_no_op ? " and appends a no-op entry" : "",
                                           ". It now looks for the last entry that it "
                                           "shares with each follower (§5.3)."));
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (row != leader && !table.rows[row].unknown && !table.rows[row].crashed)
      result.followers.push_back({.row = row});
  }
  const bool is_done = script.play_until([&] {
    bool all_match = true;
    for (FollowerRepair& follower : result.followers) {
      for (const sim::Event& event : script.world().events()) note_repair_event(event, node, follower);
      all_match =
          all_match && !follower.probes.empty() && follower.probes.back().accepted &&
          script.node(follower.row).term_of(node.last_index()).term == node.term_of(node.last_index()).term;
    }
    return all_match;
  });
  if (!is_done) return failed;
  const Table after = table_of(script.world());
  const Row& own = table.rows[leader];
  for (FollowerRepair& follower : result.followers) {
    follower.final_log = after.rows[follower.row].log;
    if (script.node(follower.row).last_index() > node.last_index())
      follower.surplus_from = node.last_index() + 1;
    follower.probes_one_by_one = own.log.size() - own.shared_with(table.rows[follower.row]) + 1;
    follower.words = repair_in_words(table, leader, follower);
  }
  if (!result.has_no_op && !finish_with_write(script, leader, result)) return failed;
  script.expect_now(base::text("count(last_term == ", result.term, ") == ", result.followers.size() + 1));
  script.name_moment("Repaired", "Every running follower now has the leader's log.");
  result.run = std::move(script).finish(base::text("The leader of term ", result.term, " repairs the logs"),
                                        "The logs at the start: " + to_text(table));
  return result;
}

}  // namespace raftarium::tables
