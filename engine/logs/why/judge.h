#pragma once
// Judge: finds rules of Raft that a cluster has broken, as proved by two contradicting lines. The rules and their names
// are those of sim/checkers.h. memories.h explains when lines are not compared.

#include <vector>

#include "logs/why/facts.h"

namespace raftarium::logs {

// Returns one fact per mistake, however often it occurs, with the two lines. The details are the name of the rule and
// what the members did.
std::vector<Fact> find_broken_rules(const History& history);

}  // namespace raftarium::logs
