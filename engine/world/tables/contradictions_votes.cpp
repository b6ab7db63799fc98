#include "tables/contradictions_votes.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "tables/log_tree.h"

namespace raftarium::tables {

namespace {

// A log that some server must have held, or have extended. The table shows it in `row`, perhaps as a prefix.
struct HeldLog {
  LogId log = 0;
  std::size_t row = 0;
  raft::Term elected_in{};  // the term whose leader needed it; zero if it is the row's whole log
  // The server's log was at least as up to date as this one. If that is another log, the server needed more entries to
  // win an election, and an earlier leader must have made them.
  LogId at_least = log;
};
using HeldLogs = std::vector<HeldLog>;

bool needs_more_entries(const HeldLogs& held) {
  return std::ranges::any_of(held, [](const HeldLog& one) { return one.at_least != one.log; });
}

// Whether each log of `fewer` has its own log in `more` that asks for as much.
bool includes(const HeldLogs& more, const HeldLogs& fewer) {
  return fewer.size() <= more.size() && std::ranges::all_of(fewer, [&](const HeldLog& one) {
           const auto covers = [&](const HeldLog& other) {
             return other.log == one.log && other.at_least >= one.at_least;
           };
           return std::ranges::count_if(fewer, covers) <= std::ranges::count_if(more, covers);
         });
}

// Keeps only the cases that ask for least. Returns false if `held` is not one of them.
bool add_case(std::vector<HeldLogs>& cases, HeldLogs held) {
  if (std::ranges::any_of(cases, [&](const HeldLogs& other) { return includes(held, other); }))
    return false;
  std::erase_if(cases, [&](const HeldLogs& other) { return includes(other, held); });
  cases.push_back(std::move(held));
  return true;
}

// Takes `held` back to before a term without entries, whose leader could do without `spare_votes` votes.
HeldLogs before_term(const LogTree& tree, const HeldLogs& held, const HeldLog& leader,
                     std::size_t spare_votes) {
  HeldLogs before = held;
  std::erase_if(before, [&](const HeldLog& one) { return tree.is_prefix(one.log, leader.log); });
  std::vector<LogId> voters;
  voters.reserve(before.size());
  for (const HeldLog& one : before) voters.push_back(one.at_least);
  std::ranges::sort(voters, std::greater());
  before.push_back(leader);
  before.back().at_least = std::max(leader.log, spare_votes < voters.size() ? voters[spare_votes] : 0);
  return before;
}

// Takes the cases back through a period without entries, with one leader for each term. Returns true if one more term
// would have explained more copies.
bool undo_period(const LogTree& tree, const Period& period, std::size_t spare_votes,
                 std::vector<HeldLogs>& cases) {
  std::vector<HeldLogs> newest = cases;
  for (std::uint64_t later = 0; !newest.empty(); ++later) {
    const bool is_extra = later > period.last - period.first;
    for (const HeldLogs& held : std::exchange(newest, {})) {
      for (const HeldLog& leader : held) {
        HeldLogs before = before_term(tree, held, leader, spare_votes);
        const bool has_copied =
            leader.log != 0 && before.size() < held.size() && !needs_more_entries(before);
        if (is_extra && has_copied) return true;
        if (!is_extra && add_case(cases, before)) newest.push_back(std::move(before));
      }
    }
  }
  return false;
}

std::string entry_in_words(raft::EntryId id) {
  return base::text("entry ", id.index, " of term ", id.term);
}

Contradiction lost_election(const Table& table, const LogTree& tree, const Period& period, std::size_t row,
                            const std::vector<std::size_t>& absent, const HeldLogs& ahead,
                            bool lacks_terms) {
  const raft::EntryId last = tree.entry(period.base);
  Contradiction found{ahead.empty() ? "Majority vote (§5.2)" : "Election restriction (§5.4.1)",
                      "",
                      {{row, last.index + 1}}};
  found.why =
      base::text("The first entry of term ", period.first, " has index ", last.index + 1,
                 ", so its leader was elected with ",
                 period.base == 0 ? "an empty log" : "a log that ended with " + entry_in_words(last),
                 ". It needed ", tree.majority(), " of ", tree.servers(), " votes, but could get at most ",
                 tree.servers() - absent.size() - ahead.size(), ".");
  if (!absent.empty())
    found.why += base::text(" ", table.names(absent), " never reached term ", period.first, ".");
  for (const std::size_t other : absent) found.cells.push_back({other, raft::Index()});
  if (ahead.empty()) return found;

  std::vector<std::string> logs;
  bool has_copies = false;
  for (const HeldLog& held : ahead) {
    const auto is_copy = [&](const HeldLog& other) {
      return &other != &held && tree.is_prefix(held.log, other.log);
    };
    has_copies = has_copies || std::ranges::any_of(ahead, is_copy);
    const Cell cell{held.row, tree.entry(held.log).index};
    if (!std::ranges::contains(found.cells, cell)) found.cells.push_back(cell);
    logs.push_back(base::text(entry_in_words(tree.entry(held.log)), " (",
                              held.elected_in.is_zero()
                                  ? "see " + table.name(held.row)
                                  : base::text("the later leader of term ", held.elected_in),
                              ")"));
  }
  found.why +=
      base::text(" By then ", ahead.size() == 1 ? "a server" : base::text(ahead.size(), " servers"),
                 " had a more up-to-date log, with ", base::listed(logs), ".");
  if (has_copies && lacks_terms)
    found.why +=
        " A term has only one leader, so the later terms are too few to make the copies of every branch.";
  else if (has_copies)
    found.why += " No later leader can have made these copies.";
  return found;
}

}  // namespace

std::optional<Contradiction> impossible_election(const Table& table) {
  const LogTree tree(table);
  std::vector<HeldLogs> cases(1);
  bool lacks_terms = false;
  std::optional<Contradiction> found;
  std::vector<std::size_t> absent(tree.servers());
  for (std::size_t row = 0; row < absent.size(); ++row) absent[row] = row;
  for (std::size_t at = tree.periods().size(); at-- > 0;) {
    const Period& period = tree.periods()[at];
    const auto reaches = [&](std::size_t row) { return tree.reaches(row, period.last); };
    for (const std::size_t row : absent) {
      if (!reaches(row)) continue;
      for (HeldLogs& held : cases) held.push_back({tree.log_of(row), row});
    }
    std::erase_if(absent, reaches);
    const std::size_t present = tree.servers() - absent.size();
    if (period.tip == 0) {
      if (present >= tree.majority())
        lacks_terms |= undo_period(tree, period, present - tree.majority(), cases);
      continue;
    }
    std::size_t row = 0;
    while (!tree.is_prefix(period.tip, tree.log_of(row))) ++row;
    std::optional<HeldLogs> fewest_ahead;
    for (HeldLogs& held : std::exchange(cases, {})) {
      std::erase_if(held, [&](const HeldLog& one) { return tree.is_prefix(one.log, period.tip); });
      // No earlier leader can make an entry that is as recent as one of this term.
      if (std::ranges::any_of(
              held, [&](const HeldLog& one) { return tree.entry(one.at_least).term >= period.first; }))
        continue;
      HeldLogs ahead = held;
      std::erase_if(ahead, [&](const HeldLog& one) { return one.at_least <= period.base; });
      if (!needs_more_entries(held) && (!fewest_ahead || ahead.size() < fewest_ahead->size()))
        fewest_ahead = ahead;
      held.push_back({period.base, row, period.first});
      if (ahead.size() + tree.majority() <= present) add_case(cases, std::move(held));
    }
    // The reason is the failure of the plainest case: one without entries that the table does not show.
    if (fewest_ahead && fewest_ahead->size() + tree.majority() > present)
      found = lost_election(table, tree, period, row, absent, *fewest_ahead, lacks_terms);
    if (cases.empty()) return found;
  }
  return std::nullopt;
}

}  // namespace raftarium::tables
