// Compares the answers with exhaustive exploration of the real core (explorer.h).

#include <algorithm>
#include <array>

#include "base/prng.h"
#include "explorer.h"
#include "lab/timeline/play.h"
#include "support/seeds.h"
#include "support/test.h"
#include "tables/elections.h"
#include "tables/history.h"
#include "tables/loss.h"
#include "tables/repair.h"
#include "tables/safety.h"

namespace raftarium::tables {
namespace {

struct ExploredBounds {
  std::size_t servers;
  std::size_t terms;
  std::size_t entries;
};

Table table_of_explored(const explored::Servers& servers) {
  Table table;
  table.rows.reserve(servers.size());
  for (const explored::Server& server : servers) {
    Row& row = table.rows.emplace_back(Row{.log = server.log});
    if (server.term != explored::kLateTerm) row.term = server.term;
  }
  return table;
}

template <class Item>
Item later_one_of(const std::vector<Item>& items, base::Prng& prng) {
  const auto count = static_cast<std::uint32_t>(items.size());
  const std::uint32_t first = prng.below(count);
  return items[std::max(first, prng.below(count))];
}

// Each term's entries continue one of the earlier logs, so the servers obey Log Matching.
explored::Servers servers_on_branches(std::vector<explored::Log> logs, raft::Term first_term,
                                      const ExploredBounds& bounds, base::Prng& prng) {
  for (raft::Term term = first_term; term.value() <= bounds.terms; ++term) {
    explored::Log log = later_one_of(logs, prng);
    for (std::uint32_t count = (prng.below(6) + 2) / 3; count > 0 && log.size() < bounds.entries; --count) {
      log.push_back(term);
      logs.push_back(log);
    }
  }
  explored::Servers servers(bounds.servers);
  for (explored::Server& server : servers) server = {later_one_of(logs, prng), explored::kLateTerm};
  return servers;
}

// Returns the number of entries with which the logs of all winners begin.
std::size_t expect_same_winners(const explored::Servers& servers) {
  const std::vector<Candidacy> answers = elections(table_of_explored(servers));
  std::optional<explored::Log> shared;
  for (std::size_t row = 0; row < servers.size(); ++row) {
    const bool wins = explored::can_win(servers, row);
    EXPECT(answers[row].wins == wins);
    if (!wins) continue;
    const explored::Log& log = servers[row].log;
    if (!shared) shared = log;
    shared->erase(std::mismatch(shared->begin(), shared->end(), log.begin(), log.end()).first,
                  shared->end());
  }
  return shared.value().size();
}

TEST_CASE("on random small tables, all answers agree with exhaustive exploration of the real core") {
  const std::array all_bounds{ExploredBounds{2, 4, 3}, ExploredBounds{3, test::sized(3, 5, 6), 3},
                              ExploredBounds{4, test::sized(3, 4, 5), test::sized(2, 3, 3)},
                              ExploredBounds{5, test::sized(3, 4, 5), test::sized(1, 2, 2)}};
  base::Prng prng(1);
  for (const ExploredBounds& bounds : all_bounds) {
    explored::Explorer explorer(bounds.servers);
    explorer.explore_from_empty(raft::Term(bounds.terms), bounds.entries);
    std::size_t reached = 0;
    explorer.for_each_reached([&](const explored::Servers& servers) {
      const Table table = table_of_explored(servers);
      if (!contradictions(table).empty()) FAIL("called impossible: ", to_text(table));
      ++reached;
    });
    const std::size_t tables = test::sized(15, 250, 2500);
    std::size_t possible = 0;
    std::size_t count = 0;
    // A small sample goes on until it has an impossible table.
    for (; count < tables || (possible == count && count < 2500); ++count) {
      explored::Servers servers = servers_on_branches({explored::Log()}, raft::Term(1), bounds, prng);
      const auto some_term = [&] {
        return raft::Term(1 + prng.below(static_cast<std::uint32_t>(bounds.terms)));
      };
      const bool has_typo = count % 5 == 0 && !servers[0].log.empty();
      if (has_typo) servers[0].log[0] = some_term();
      for (explored::Server& server : servers) {
        if (count % 2 == 0) continue;
        server.term = server.log.empty() ? some_term() : std::max(server.log.back(), some_term());
      }
      const Table table = table_of_explored(servers);
      INFO(to_text(table));
      const bool is_reached = explorer.has_reached(servers);
      possible += is_reached ? 1 : 0;
      EXPECT(can_occur(table).possible == std::optional(is_reached));
      expect_same_winners(servers);
      if (has_typo) continue;  // AppendEntries relies on Log Matching
      EXPECT(safety(table).safe_through.value() == explorer.safe_prefix(servers, 1));
    }
    MESSAGE(bounds.servers, " servers: ", reached, " tables can occur, and ", possible, " of ", count,
            " random ones");
    EXPECT(possible > 0);
    EXPECT(possible < count);
  }
}

TEST_CASE("whatever the current terms, every winner repairs the logs, and every unsafe entry is lost") {
  base::Prng prng(1);
  for (std::size_t count = 0; count < test::sized(10, 200, 5000); ++count) {
    Table table = table_of_explored(
        servers_on_branches({explored::Log()}, raft::Term(1), {2 + count % 6, 6, 4}, prng));
    for (Row& row : table.rows) {
      if (prng.below(3) > 0) row.term = row.last().term + prng.below(prng.below(2) == 0 ? 3 : 40);
      row.crashed = prng.below(10) == 0;
    }
    INFO(to_text(table));
    if (!scenario_of(table)) {
      EXPECT(can_occur(table).possible == std::optional(false));
      continue;
    }
    const std::vector<Candidacy> answers = elections(table);
    for (std::size_t row = 0; row < answers.size(); ++row) {
      for (const sim::WorldConfig& rules : {lab::paper_cluster(), lab::default_cluster()})
        EXPECT(repair(table, row, rules).ok() == answers[row].wins);
    }
    for (const UnsafeEntry& unsafe : safety(table).unsafe) EXPECT(run_that_loses(table, unsafe.entry).ok());
  }
}

TEST_CASE("with crashed servers, the winners are those of the real core") {
  base::Prng prng(1);
  for (std::size_t count = 0; count < test::sized(20, 200, 2000); ++count) {
    const explored::Servers servers =
        servers_on_branches({explored::Log()}, raft::Term(1), {3 + count % 4, 5, 3}, prng);
    const std::size_t crashed = 1 + prng.below(3);
    Table table = table_of_explored(servers);
    for (std::size_t row = 0; row < crashed; ++row) table.rows[row].crashed = true;
    INFO(to_text(table));
    const std::vector<Candidacy> answers = elections(table);
    for (std::size_t row = 0; row < servers.size(); ++row)
      EXPECT(answers[row].wins == explored::can_win(servers, row, crashed));
  }
}

// The first terms fork so that one server can often win only after others have been overwritten in part.
TEST_CASE("safety agrees with exhaustive exploration where it takes several leaders to lose an entry") {
  const explored::Log lone{raft::Term(3)};
  const std::vector<explored::Log> forks{lone, {raft::Term(1)}, {raft::Term(1), raft::Term(2)}};
  const std::size_t tables = test::sized(15, 300, 3000);
  base::Prng prng(1);
  std::size_t subtle = 0;
  for (const std::size_t size : {3U, 4U, 5U, 6U}) {
    explored::Explorer explorer(size);
    for (std::size_t count = 0; count < tables; ++count) {
      explored::Servers servers = servers_on_branches(forks, raft::Term(4), {size, 7, 4}, prng);
      servers[prng.below(static_cast<std::uint32_t>(size))].log = lone;
      const Table table = table_of_explored(servers);
      INFO(to_text(table));
      const std::size_t safe = explorer.safe_prefix(servers, size <= 4 ? 2 : 1);
      const Safety answer = safety(table);
      EXPECT(answer.safe_through.value() == safe);
      if (safe == expect_same_winners(servers)) continue;
      ++subtle;
      const auto run = run_that_loses(table, answer.unsafe.at(0).entry);
      REQUIRE_MESSAGE(run.ok(), run.error().message);
      EXPECT(lab::play(*run, {}).ok);
    }
  }
  MESSAGE(subtle, " of ", 4 * tables, " tables lose an entry that all present winners have");
  EXPECT(subtle > 0);
}

}  // namespace
}  // namespace raftarium::tables
