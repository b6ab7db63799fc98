#pragma once
// Tells who can win the next election, and with whose votes (§5.4.1).
// Current terms do not decide: a candidate can always time out again until its term is higher than every voter's.
// A crashed server neither votes nor campaigns, but counts towards the size of the cluster.

#include <bitset>
#include <cstddef>
#include <string>
#include <vector>

#include "raft/rules.h"
#include "tables/table.h"

namespace raftarium::tables {

inline constexpr auto& is_up_to_date = raft::Rules::is_up_to_date;  // NOLINT(*-naming): a function

// The rows that are certain to vote for this one, including itself. REQUIRES: it runs, and its log is known.
std::bitset<kMaxServers> voters_for(const Table& table, std::size_t candidate);

struct Ballot {
  bool granted = false;
  std::string why{};    // a clause about the voter: "its last term is higher (3 > 2)"
  bool certain = true;  // false if it depends on an unknown log; `granted` is then false
};

struct Candidacy {
  bool wins = false;
  std::size_t votes = 0;  // that are certain, including its own
  std::size_t needed = 0;
  std::vector<Ballot> ballots{};  // by row
  bool certain = true;            // false if it depends on unknown logs; `wins` is then false
  std::string why{};              // in sentences
};

std::vector<Candidacy> elections(const Table& table);  // by row

}  // namespace raftarium::tables
