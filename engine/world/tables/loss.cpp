#include "tables/loss.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "tables/run_script.h"
#include "tables/safety.h"

namespace raftarium::tables {

namespace {

using LossAct = sim::Command::Kind;

bool node_holds(const raft::RawNode& node, raft::EntryId entry) {
  return node.last_index() >= entry.index && node.term_of(entry.index).term == entry.term;
}

// The leader reaches only the chosen followers, each until it has taken one entry that conflicts with its log.
bool play_partial_repair(RunScript& script, const PartialRepair& turn, std::size_t servers) {
  const raft::NodeId leader = RunScript::node_of(turn.leader);
  if (!script.elect(turn.leader)) return false;
  script.name_moment(
      "A short-lived leader",
      base::text(
          script.name(turn.leader), " leads term ", script.node(turn.leader).term(),
          turn.writes
              ? ". It appends an entry that nobody receives, which makes its log the most up to date."
              : ". It sends its log one entry at a time, and will crash before it is done."));
  const auto cut = [&](std::size_t row) {
    script.act({.kind = LossAct::Cut, .node = leader, .peer = RunScript::node_of(row)});
  };
  std::vector<PartialRepair::Overwrite> left = turn.overwrites;
  for (std::size_t row = 0; row < servers; ++row) {
    const bool is_chosen = std::ranges::any_of(left, [&](const auto& one) { return one.row == row; });
    if (!is_chosen && row != turn.leader) cut(row);
  }
  const raft::RawNode& node = script.node(turn.leader);
  for (PartialRepair::Overwrite& one : left) one.last.term = node.term_of(one.last.index).term;
  if (turn.writes) {
    script.act({.kind = LossAct::Put, .node = leader, .key = "x", .value = "unsent"});
    const auto is_durable = [&] {
      const raft::Storage& disk = script.world().member(leader).storage();
      return disk.term(disk.last_index()).term == node.term();
    };
    if (!script.play_until(is_durable)) return false;
    script.play_until([] { return false; }, script.world().config().latency_min_us);
  }
  std::string say;
  while (!left.empty()) {
    auto done = left.end();
    const auto finds_one = [&] {
      done = std::ranges::find_if(
          left, [&](const auto& one) { return node_holds(script.node(one.row), one.last); });
      return done != left.end();
    };
    if (!finds_one() && !script.play_until(finds_one)) return false;
    cut(done->row);
    say += base::text(script.name(done->row), "'s log now ends at index ", done->last.index, " with term ",
                      done->last.term, ". ");
    left.erase(done);
  }
  if (!turn.writes)
    script.name_moment("Partly overwritten",
                       say + "The last entry decides who gets a server's vote (§5.4.1).");
  script.act({.kind = LossAct::Crash, .node = leader});
  script.play_until([] { return false; }, 3 * script.world().config().latency_min_us);
  script.act({.kind = LossAct::HealAll});
  script.act({.kind = LossAct::Restart, .node = leader});
  return true;
}

}  // namespace

base::Result<lab::Scenario> run_that_loses(const Table& table, raft::EntryId entry) {
  auto start = scenario_of(table.restarted());
  if (!start) return start;
  const std::string words = base::text("entry ", entry.index, " of term ", entry.term);
  const std::vector<UnsafeEntry> unsafe = safety(table).unsafe;
  const auto found = std::ranges::find(unsafe, entry, &UnsafeEntry::entry);
  if (found == unsafe.end())
    return base::Error{"No run loses " + words + ": it is not among the unsafe entries."};
  const std::size_t rival = found->rival;
  const std::vector<PartialRepair> turns =
      succession_to(table, rival).value_or(std::vector<PartialRepair>());
  if (!turns.empty()) {
    start->cluster.max_size_per_msg = 0;
    start->cluster.max_inflight_msgs = 1;
  }
  start->cluster.request_deadline_us = start->cluster.request_timeout_us;  // a retry would append again
  RunScript script(std::move(*start));
  const base::Error failed{"The engine did not play the run that should lose " + words + '.'};
  const std::string held = base::text("any(term_at(", entry.index, ") == ", entry.term, ")");
  script.expect_now(held);
  script.name_moment("Not safe", base::text("Watch ", words, ", which is on ", found->holders.size(),
                                            " of ", table.rows.size(), " servers. ", found->why));
  for (const PartialRepair& turn : turns) {
    if (!play_partial_repair(script, turn, table.rows.size())) return failed;
  }
  if (!script.elect(rival)) return failed;
  script.name_moment(
      "A leader without the entry",
      base::text(script.name(rival), " wins term ", script.node(rival).term(),
                 ", because its log is at least as up to date as those of a majority (§5.4.1)."));
  // Followers keep surplus entries until one of the leader's conflicts with them.
  script.act({.kind = LossAct::Put, .node = RunScript::node_of(rival), .key = "x", .value = "new"});
  const bool is_lost = script.play_until([&] {
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
      if (!table.rows[row].unknown && node_holds(script.node(row), entry)) return false;
    }
    return true;
  });
  if (!is_lost) return failed;
  script.expect_now("not " + held);
  script.name_moment("Lost", base::text(script.name(rival), " has overwritten the last copy of ", words,
                                        ". No rule is broken, because the entry was never committed."));
  return std::move(script).finish("How " + words + " is lost",
                                  "The logs at the start: " + to_text(table.restarted()));
}

}  // namespace raftarium::tables
