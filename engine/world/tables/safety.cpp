#include "tables/safety.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "tables/elections.h"

namespace raftarium::tables {

namespace {

// Plans how a candidate gains the votes that it lacks.
//
// Call a server that refuses its vote an opponent, and the longest prefix of its log that would grant the vote its
// stem. As long as the candidate cannot win, all leaders are opponents. A leader wins an opponent over by replacing its
// first conflicting entry with one from the leader's own stem. So if all servers that can ever lead have the same stem,
// none of them is won over, and the candidate never wins. With two different stems, two leaders can take turns until
// a single opponent is left. A leader that would lose its votes during the other's turn first writes an entry, which
// makes its log the most up to date.
class SuccessionPlanner {
 public:
  explicit SuccessionPlanner(const Table& table) : table_(table.restarted()) {
    for (Row& one : table_.rows) one.commands.clear();  // overwrite() copies only terms
  }

  // NOLINTNEXTLINE(misc-no-recursion): each call is for a more up-to-date log, so there are at most kMaxServers.
  bool make_electable(std::size_t candidate) {
    while (votes_for(candidate) < table_.majority()) {
      const auto first = strongest_opponent(candidate, std::nullopt);
      const auto second = first ? strongest_opponent(candidate, first) : std::nullopt;
      if (!second) return false;
      if (votes_for(*second) >= table_.majority()) {
        take_turn(candidate, *first, *second);
      } else if (!make_electable(*second)) {
        return false;
      }
    }
    return true;
  }

  std::vector<PartialRepair> take_plan() { return std::move(plan_); }

 private:
  const Row& row(std::size_t at) const { return table_.rows[at]; }
  raft::EntryId entry_of(std::size_t at, std::size_t index) const {
    return {row(at).log[index - 1], raft::Index(index)};
  }
  bool opposes(std::size_t voter, std::size_t candidate) const {
    return !row(voter).unknown && !is_up_to_date(row(candidate).last(), row(voter).last());
  }
  std::size_t votes_for(std::size_t candidate) const { return voters_for(table_, candidate).count(); }
  // The last entry of `follower` once `leader` has replaced its first conflicting entry. REQUIRES: there is one.
  raft::EntryId after_overwrite(std::size_t leader, std::size_t follower) const {
    return entry_of(leader, row(leader).shared_with(row(follower)) + 1);
  }
  bool wins_over(std::size_t leader, std::size_t opponent, std::size_t candidate) const {
    return opposes(opponent, candidate) &&
           row(leader).shared_with(row(opponent)) < row(leader).log.size() &&
           is_up_to_date(row(candidate).last(), after_overwrite(leader, opponent));
  }
  // The most up-to-date one. With `unlike`, only those count whose stem differs from that server's.
  std::optional<std::size_t> strongest_opponent(std::size_t candidate,
                                                std::optional<std::size_t> unlike) const {
    std::optional<std::size_t> strongest;
    for (std::size_t at = 0; at < table_.rows.size(); ++at) {
      if (!opposes(at, candidate) || (strongest && !opposes(at, *strongest))) continue;
      if (!unlike || wins_over(at, *unlike, candidate) || wins_over(*unlike, at, candidate)) strongest = at;
    }
    return strongest;
  }
  std::vector<std::size_t> won_over_by(std::size_t leader, std::size_t candidate) const {
    std::vector<std::size_t> all;
    for (std::size_t at = 0; at < table_.rows.size(); ++at) {
      if (wins_over(leader, at, candidate)) all.push_back(at);
    }
    return all;
  }

  void overwrite(std::size_t leader, std::size_t follower) {
    const raft::EntryId last = after_overwrite(leader, follower);
    table_.rows[follower].log.assign(
        row(leader).log.begin(), row(leader).log.begin() + static_cast<std::ptrdiff_t>(last.index.value()));
    if (plan_.empty() || plan_.back().leader != leader || plan_.back().writes) plan_.push_back({leader});
    plan_.back().overwrites.push_back({follower, last});
  }

  void write(std::size_t leader) {
    table_.rows[leader].log.push_back(table_.highest_log_term() + 1);
    plan_.push_back({.leader = leader, .writes = true});
  }

  // REQUIRES: `deep` and `other` can both win, and have different stems.
  void take_turn(std::size_t candidate, std::size_t deep, std::size_t other) {
    if (!wins_over(deep, other, candidate)) std::swap(deep, other);
    const std::size_t missing = table_.majority() - votes_for(candidate);
    std::vector<std::size_t> followers = won_over_by(deep, candidate);
    if (followers.size() >= missing) {
      followers.resize(missing);
    } else {
      std::erase(followers, other);  // it has to lead again
    }
    for (const std::size_t follower : followers) overwrite(deep, follower);
    if (!followers.empty()) return;
    // The remaining opponents share the stem of `deep`. Only `other` can take it from them, and `deep` must stay able
    // to win.
    std::size_t spare_votes = votes_for(deep) - table_.majority();
    std::size_t moved = 0;
    bool lacks_votes = false;
    for (std::size_t at = 0; at < table_.rows.size() && moved + 1 < missing; ++at) {
      if (at == deep || at == other || !opposes(at, candidate)) continue;
      if (!opposes(at, deep) && !is_up_to_date(row(deep).last(), after_overwrite(other, at))) {
        lacks_votes = spare_votes == 0;
        if (lacks_votes) continue;
        --spare_votes;
      }
      overwrite(other, at);
      ++moved;
    }
    if (moved > 0) return;
    if (lacks_votes) return write(deep);
    overwrite(deep, other);
  }

  Table table_;
  std::vector<PartialRepair> plan_;
};

bool row_holds(const Row& row, raft::EntryId entry) {
  return entry.index.value() <= row.log.size() &&
         row.log[static_cast<std::size_t>(entry.index.value() - 1)] == entry.term;
}

std::vector<std::size_t> holders_in(const Table& table, raft::EntryId entry) {
  std::vector<std::size_t> holders;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (row_holds(table.rows[row], entry)) holders.push_back(row);
  }
  return holders;
}

// An unknown log could be from a later leader and lack any entry, unless the current terms rule such a leader out.
raft::Index safe_despite_unknown_logs(const Table& table) {
  const raft::Term newest = table.highest_log_term();
  const auto may_be_later =
      std::ranges::count_if(table.rows, [&](const Row& row) { return !row.term || *row.term > newest; });
  if (static_cast<std::size_t>(may_be_later) >= table.majority()) return {};
  raft::Index safe;
  for (const Row& row : table.rows) {
    if (row.log.empty() || row.last().term != newest) continue;
    if (holders_in(table, row.last()).size() >= table.majority()) safe = std::max(safe, row.last().index);
  }
  return safe;
}

struct FutureLeader {
  std::size_t row;
  std::vector<PartialRepair> after;
};

std::string why_unsafe(const Table& table, const FutureLeader& rival) {
  const std::string name = table.name(rival.row);
  if (rival.after.empty()) {
    const bool wins_now =
        !table.rows[rival.row].crashed && voters_for(table, rival.row).count() >= table.majority();
    return name + " lacks it and can be elected" + (wins_now ? "." : " once the crashed servers restart.");
  }
  const PartialRepair& last = rival.after.back();
  std::vector<std::size_t> voters;
  voters.reserve(last.overwrites.size());
  for (const PartialRepair::Overwrite& one : last.overwrites) voters.push_back(one.row);
  return base::text(name, " lacks it. ", name, " cannot win now, but it can after a leader (",
                    table.name(last.leader), ") has overwritten ", table.names(voters),
                    " with only the beginning of its log",
                    rival.after.size() > 1 ? ", which takes several elections." : ".");
}

std::string who_can_lead(const Table& table, const std::vector<FutureLeader>& leaders) {
  std::vector<std::size_t> next;
  std::vector<std::size_t> later;
  for (const FutureLeader& leader : leaders) (leader.after.empty() ? next : later).push_back(leader.row);
  std::ranges::sort(later);
  std::string words = base::text(table == table.restarted() ? "" : "Once the crashed servers restart, ",
                                 table.names(next), " can win the next election. ");
  if (!later.empty())
    words +=
        table.names(later) + " can win only a later one, after a leader has overwritten a voter's log. ";
  return words +
         (leaders.size() < table.rows.size() ? "No other server can ever win with its present log. " : "");
}

// REQUIRES: `leaders` has those with the shortest succession first.
std::vector<UnsafeEntry> unsafe_entries(const Table& table, const std::vector<FutureLeader>& leaders) {
  std::size_t longest = 0;
  for (const Row& row : table.rows) longest = std::max(longest, row.log.size());
  std::vector<UnsafeEntry> all;
  for (std::size_t index = 1; index <= longest; ++index) {
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
      if (table.rows[row].log.size() < index) continue;
      const raft::EntryId entry{table.rows[row].log[index - 1], raft::Index(index)};
      std::vector<std::size_t> holders = holders_in(table, entry);
      const auto rival = std::ranges::find_if(
          leaders, [&](const FutureLeader& one) { return !row_holds(table.rows[one.row], entry); });
      if (holders.front() == row && rival != leaders.end())
        all.push_back({entry, std::move(holders), why_unsafe(table, *rival), rival->row});
    }
  }
  return all;
}

}  // namespace

std::optional<std::vector<PartialRepair>> succession_to(const Table& table, std::size_t row) {
  SuccessionPlanner planner(table);
  if (!planner.make_electable(row)) return std::nullopt;
  return planner.take_plan();
}

Safety safety(const Table& table) {
  if (table.rows.empty()) return {};
  if (!table.is_well_formed()) {
    std::size_t shared = table.rows[0].log.size();
    for (const Row& row : table.rows) {
      for (const Row& other : table.rows) shared = std::min(shared, row.shared_with(other));
    }
    return {
        .safe_through = raft::Index(shared),
        .why =
            "Raft cannot produce these logs, so only the entries with which all of them begin count as safe.",
        .exact = false};
  }
  std::vector<FutureLeader> leaders;
  std::vector<std::size_t> rows;
  bool is_known = true;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    is_known = is_known && !table.rows[row].unknown;
    auto after = table.rows[row].unknown ? std::nullopt : succession_to(table, row);
    if (!after) continue;
    const auto later = std::ranges::find_if(
        leaders, [&](const FutureLeader& one) { return one.after.size() > after->size(); });
    leaders.insert(later, {row, std::move(*after)});
    rows.push_back(row);
  }
  Safety result{.unsafe = unsafe_entries(table, leaders), .exact = is_known};
  if (!is_known) {
    result.safe_through = safe_despite_unknown_logs(table);
    result.why =
        result.safe_through.is_zero()
            ? "No entry is certainly safe, because a server with an unknown log may be elected without it."
            : base::text("A majority has entry ", result.safe_through,
                         ", and no later term has had a leader. Unknown logs decide about the rest.");
    return result;
  }
  std::size_t shared = table.rows[rows[0]].log.size();
  for (const std::size_t row : rows)
    shared = std::min(shared, table.rows[row].shared_with(table.rows[rows[0]]));
  result.safe_through = raft::Index(shared);
  result.why =
      who_can_lead(table, leaders) +
      (shared == 0 ? "No entry is in the logs of all possible leaders."
                   : base::text("So every future leader has the entries through index ", shared, "."));
  return result;
}

}  // namespace raftarium::tables
