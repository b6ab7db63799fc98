#include "classroom/exercises/generated_case.h"

#include <algorithm>
#include <bit>
#include <string>
#include <string_view>
#include <vector>

#include "base/prng.h"
#include "base/text.h"
#include "json/json_text.h"
#include "tables/elections.h"
#include "tables/safety.h"

namespace raftarium::classroom {

namespace {

constexpr unsigned kRows = 5;
constexpr unsigned kQuorum = 3;
constexpr unsigned kMostColumns = 11;  // fit a phone
constexpr unsigned kNumbers = 10;      // a numeric question offers 0 to 9
constexpr unsigned kSpread = 8;        // right numbers, all equally likely

using tables::Row;
using tables::Table;
using RowSet = unsigned;  // a bit for each server

bool has_row(RowSet rows, unsigned row) { return (rows >> row & 1U) != 0; }
unsigned count_rows(RowSet rows) { return static_cast<unsigned>(std::popcount(rows)); }

// "S1, S2 and S4", or "S1, S2, S4" as in a submission.
std::string row_names(RowSet rows, bool as_answer = false) {
  std::vector<std::string> names;
  std::string answer;
  for (unsigned row = 0; row < kRows; ++row) {
    if (!has_row(rows, row)) continue;
    names.push_back(base::text("S", row + 1));
    answer += (answer.empty() ? "" : ", ") + names.back();
  }
  return as_answer ? answer : base::listed(names);
}

unsigned log_length(const Row& row) { return static_cast<unsigned>(row.log.size()); }
unsigned log_last_term(const Row& row) { return static_cast<unsigned>(row.last().term.value()); }
unsigned shared_prefix(const Row& a, const Row& b) { return static_cast<unsigned>(a.shared_with(b)); }

RowSet voters_of(const Table& logs, unsigned candidate) {
  return static_cast<RowSet>(tables::voters_for(logs, candidate).to_ulong());
}

template <class Test>
RowSet rows_where(const Test& test) {
  RowSet rows = 0;
  for (unsigned row = 0; row < kRows; ++row) rows |= test(row) ? 1U << row : 0;
  return rows;
}

RowSet electable_rows(const Table& logs) {
  return rows_where([&](unsigned row) { return count_rows(voters_of(logs, row)) >= kQuorum; });
}

// The answer of a student who compares logs by this number alone.
RowSet winners_by_shortcut(const Table& logs, unsigned (*number)(const Row&)) {
  return rows_where([&](unsigned row) {
    return count_rows(rows_where([&](unsigned voter) {
             return number(logs.rows[voter]) <= number(logs.rows[row]);
           })) >= kQuorum;
  });
}

unsigned first_row(RowSet rows) { return static_cast<unsigned>(std::countr_zero(rows)); }

unsigned draw_row(RowSet rows, base::Prng& prng) {
  unsigned row = prng.below(kRows);
  while (!has_row(rows, row)) row = prng.below(kRows);
  return row;
}

// REQUIRES: `rows` is not empty.
unsigned longest_row(const Table& logs, RowSet rows) {
  unsigned best = first_row(rows);
  for (unsigned row = 0; row < kRows; ++row) {
    if (has_row(rows, row) && log_length(logs.rows[row]) > log_length(logs.rows[best])) best = row;
  }
  return best;
}

unsigned longest_length(const Table& logs) { return log_length(logs.rows[longest_row(logs, ~0U)]); }

// In each term a server that can be elected appends entries, and some followers get its log up to one of them.
Table draw_history(base::Prng& prng) {
  for (;;) {
    Table logs{std::vector<Row>(kRows)};
    const unsigned terms = 3 + prng.below(3);
    for (unsigned term = 1; term <= terms; ++term) {
      Row& leader = logs.rows[draw_row(electable_rows(logs), prng)];
      const unsigned before = log_length(leader);
      const unsigned added = 1 + prng.below(4);
      leader.log.insert(leader.log.end(), added, raft::Term(term));
      for (Row& row : logs.rows) {
        if (&row == &leader || (term > 1 && prng.below(3) != 0)) continue;
        row.log = leader.log;
        row.log.resize(before + 1 + prng.below(added));
      }
    }
    if (longest_length(logs) <= kMostColumns) return logs;
  }
}

class CaseWriter {
 public:
  explicit CaseWriter(bool needs_write) : needs_write_(needs_write) {}

  void answer(const std::string& says, bool right, const std::string& why) {
    add(answers_,
        R"({"says":")" + says + R"(","right":)" + (right ? "true" : "false") + R"(,"why":")" + why + "\"}");
    if (right) add(solution_, says);
  }
  void wrong(const std::string& answer, const char* hears) {
    add(wrong_, R"({"answer":")" + answer + R"(","hears":")" + hears + "\"}");
  }
  void point(unsigned row, unsigned first, unsigned last) {
    add(points_, base::text("\"S", row + 1, '[', first, '-', last, "]\""));
  }
  void point(unsigned row) { add(points_, base::text("\"S", row + 1, '"')); }
  void timeout(unsigned at_ms, unsigned row) {
    add(actions_, base::text(R"({"at_ms":)", at_ms, R"(,"do":"timeout","node":"S)", row + 1, R"("})"));
  }
  // Elects `row`, which then replicates an entry of its own term.
  void lead(unsigned row) {
    timeout(20, row);
    if (needs_write_)
      add(actions_,
          base::text(R"({"at_ms":250,"do":"put","key":"y","value":"1","through":"S)", row + 1, R"("})"));
  }
  // `more`: further fields, each followed by a comma.
  std::string finish(const Table& logs, const std::string& because, const std::string& more = "") const {
    std::string table;
    for (unsigned row = 0; row < kRows; ++row) {
      std::string terms;
      for (const raft::Term term : logs.rows[row].log) add(terms, base::text(term));
      add(table, base::text(R"("S)", row + 1, R"(":[)") + terms + "]");
    }
    return "{" + more + R"("point":[)" + points_ + R"(],"answers":[)" + answers_ + R"(],"because":")" +
           because + R"(","solution":{"answer":")" + solution_ + R"("},"wrong":[)" + wrong_ +
           R"(],"scenario":{"cluster":{"members":5,"logs":{)" + table + R"(}},"actions":[)" + actions_ +
           "]}}";
  }

 private:
  static void add(std::string& list, const std::string& item) { list += (list.empty() ? "" : ", ") + item; }

  bool needs_write_;  // a new leader appends no no-op entry
  std::string answers_;
  std::string solution_;
  std::string wrong_;
  std::string actions_;
  std::string points_;
};

std::string who_wins_case(base::Prng& prng, CaseWriter out) {
  Table logs;
  RowSet winners = 0;
  // Neither the lengths nor the last terms alone may give the answer.
  do {
    logs = draw_history(prng);
    winners = electable_rows(logs);
  } while (count_rows(winners) == kRows || winners == winners_by_shortcut(logs, log_length) ||
           winners == winners_by_shortcut(logs, log_last_term));
  for (unsigned row = 0; row < kRows; ++row) {
    const RowSet voters = voters_of(logs, row);
    if (has_row(winners, row)) out.point(row, log_length(logs.rows[row]), log_length(logs.rows[row]));
    const std::string ends = base::text("S", row + 1, " ends with term ", log_last_term(logs.rows[row]),
                                        " at index ", log_length(logs.rows[row]), ". ");
    out.answer(row_names(1U << row), has_row(winners, row),
               has_row(winners, row)
                   ? ends + "It can be elected: " + row_names(voters) + " would vote for it, a majority."
                   : ends + "It cannot be elected: " + row_names(~voters) + " are more up to date.");
  }
  const RowSet newest = rows_where([&](unsigned row) { return count_rows(voters_of(logs, row)) == kRows; });
  out.wrong(row_names(1U << first_row(newest), true), "can be elected");
  out.wrong(row_names(~0U, true), "cannot be elected");
  const unsigned loser = longest_row(logs, ~winners);
  const unsigned winner = draw_row(winners, prng);
  out.timeout(20, loser);
  out.timeout(150, winner);
  return out.finish(logs,
                    "Right. " + row_names(winners) +
                        base::text(" are each at least as up to date as a majority. Press Play to watch S",
                                   loser + 1, " fail and S", winner + 1, " win."),
                    R"("several":true,)");
}

struct SafePrefix {
  unsigned safe = 0;
  unsigned on_majority = 0;
  unsigned usurper = 0;  // can be elected, and lacks the majority's entry after `safe`
};

// Returns false unless a majority stores an entry that is not safe, as in Figure 8.
bool find_safe_prefix(const Table& logs, SafePrefix& out) {
  const auto holders = [&](unsigned row, unsigned index) {
    return rows_where(
        [&](unsigned other) { return shared_prefix(logs.rows[row], logs.rows[other]) >= index; });
  };
  unsigned holder = 0;
  out = {};
  for (unsigned row = 0; row < kRows; ++row) {
    for (; count_rows(holders(row, out.on_majority + 1)) >= kQuorum; ++out.on_majority) holder = row;
  }
  const RowSet usurpers = electable_rows(logs) & ~holders(holder, out.on_majority);
  if (usurpers == 0) return false;
  out.safe = static_cast<unsigned>(tables::safety(logs).safe_through.value());
  // The feedback speaks only of the next election. So one of its winners must lack the first unsafe entry, and each log
  // without the safe entries must be older than they are.
  const RowSet lacking = usurpers & ~holders(holder, out.safe + 1);
  const RowSet with_prefix = holders(holder, out.safe);
  if (lacking == 0 || count_rows(with_prefix) == kRows) return false;
  out.usurper = first_row(lacking);
  const raft::EntryId last_safe{logs.rows[holder].log[out.safe - 1], raft::Index(out.safe)};
  return with_prefix ==
         rows_where([&](unsigned row) { return tables::is_up_to_date(logs.rows[row].last(), last_safe); });
}

std::string safe_through_case(base::Prng& prng, CaseWriter out) {
  const unsigned wanted = 2 + prng.below(kSpread - 1);
  Table logs;
  SafePrefix found;
  const auto fits = [&] {
    if (!find_safe_prefix(logs, found) || found.safe > wanted) return false;
    // An earlier leader that has reached every server moves the answer to the wanted index.
    const unsigned earlier = wanted - found.safe;
    for (Row& row : logs.rows) {
      for (raft::Term& term : row.log) term = term + (earlier > 0 ? 1U : 0U);
      row.log.insert(row.log.begin(), earlier, raft::Term(1));
    }
    found.safe = wanted;
    found.on_majority += earlier;
    return longest_length(logs) <= kMostColumns && found.on_majority < kNumbers;
  };
  do {
    logs = draw_history(prng);
  } while (!fits());
  const RowSet electable = electable_rows(logs);
  const std::string winners = row_names(electable);
  for (unsigned row = 0; row < kRows; ++row) {
    if (has_row(electable, row)) out.point(row, 1, wanted);
  }
  const std::string danger =
      base::text("S", found.usurper + 1, " lacks the majority's entry at index ", wanted + 1, ", and ") +
      row_names(voters_of(logs, found.usurper)) + " would elect it.";
  for (unsigned index = 0; index < kNumbers; ++index) {
    out.answer(std::to_string(index), index == wanted,
               index <= wanted
                   ? "More is safe. Only " + winners +
                         base::text(" can be elected, and they share the entry at index ", index + 1, ".")
               : index <= found.on_majority
                   ? "A majority is not enough. " + danger
                   : base::text("No entry at index ", index, " is even on a majority."));
  }
  out.wrong(std::to_string(found.on_majority), "A majority is not enough");
  out.wrong(std::to_string(wanted - 1), "More is safe");
  out.lead(found.usurper);
  return out.finish(logs,
                    "Right. Only " + winners +
                        base::text(" can be elected, and they agree through index ", wanted, ". ") +
                        danger + " Press Play to watch it overwrite that entry.",
                    R"("indexes":true,)");
}

std::string deleted_entries_case(base::Prng& prng, CaseWriter out) {
  const unsigned wanted = 2 + prng.below(kSpread);
  Table logs;
  unsigned leader = 0;
  unsigned beyond = 0;  // entries behind the end of the leader's log
  RowSet unharmed = 0;
  for (unsigned deleted = 0; deleted != wanted || beyond == 0 || beyond == wanted || unharmed == 0;) {
    logs = draw_history(prng);
    leader = draw_row(electable_rows(logs), prng);
    deleted = beyond = unharmed = 0;
    for (unsigned row = 0; row < kRows; ++row) {
      const unsigned length = log_length(logs.rows[row]);
      const unsigned kept = shared_prefix(logs.rows[row], logs.rows[leader]);
      deleted += length - kept;
      beyond += length - std::min(length, log_length(logs.rows[leader]));
      if (kept == length && row != leader) unharmed |= 1U << row;
    }
  }
  std::vector<std::string> losses;
  for (unsigned row = 0; row < kRows; ++row) {
    const unsigned kept = shared_prefix(logs.rows[row], logs.rows[leader]);
    if (kept == log_length(logs.rows[row])) continue;
    out.point(row, kept + 1, log_length(logs.rows[row]));
    losses.push_back(
        base::text("S", row + 1, " deletes ", log_length(logs.rows[row]) - kept, " from index ", kept + 1));
  }
  const unsigned longest = longest_row(logs, ~0U);
  const unsigned first_lost = shared_prefix(logs.rows[longest], logs.rows[leader]) + 1;
  const std::string too_few = base::text(
      "Too few. A follower deletes its first entry that the leader lacks and all after it, "
      "even beyond the leader's log. S",
      longest + 1, " does so from index ", first_lost, ".");
  const std::string too_many =
      "Too many. A follower keeps the entries that it shares with the leader, so nothing is deleted on " +
      row_names(unharmed) + ".";
  for (unsigned count = 0; count < kNumbers; ++count)
    out.answer(std::to_string(count), count == wanted, count < wanted ? too_few : too_many);
  out.wrong(std::to_string(wanted - beyond), "even beyond");
  out.wrong("0", "Too few");
  out.point(leader);
  out.lead(leader);
  return out.finish(logs, "Right. " + base::listed(losses) + ". Press Play to watch it.",
                    base::text(R"("question":"S)", leader + 1,
                               R"( is elected. How many entries do its followers delete in total?",)"));
}

// The exercise is not validated yet, so any field may be missing or of another type.
bool lacks_no_op(const nlohmann::json& exercise) {
  const nlohmann::json* cluster = &exercise;
  for (const char* field : {"scenario", "cluster"}) {
    if (!cluster->contains(field)) return false;
    cluster = &(*cluster)[field];
  }
  const auto has = [&](const char* field, const nlohmann::json& value) {
    return cluster->contains(field) && (*cluster)[field] == value;
  };
  // Released exercises name no dialect, and their cases must not change.
  return has("dialect", "paper") && !has("no_op_entry", true);
}

}  // namespace

nlohmann::json with_generated_case(nlohmann::json exercise, std::uint64_t seed) {
  static constexpr std::array kCases{who_wins_case, safe_through_case, deleted_entries_case};
  static_assert(kCases.size() == kGenerators.size());
  base::Prng prng(seed, 2);
  const std::string name = exercise["generator"].get<std::string>();
  const auto place = std::ranges::find(kGenerators, name) - kGenerators.begin();
  const std::string patch =
      kCases.at(static_cast<std::size_t>(place))(prng, CaseWriter(lacks_no_op(exercise)));
  exercise.merge_patch(json::JsonText::read(name, patch)->root());
  exercise.erase("generator");
  return exercise;
}

}  // namespace raftarium::classroom
