#pragma once
// Evidence: the lines that explain a finding. They are found by following causes back from the lines that show it: a
// commit leads to the replies that were counted and to the history of its entry, a leader to its votes, a reply to its
// request, and each of them to the faults that were in force.

#include <map>
#include <string>
#include <vector>

#include "check/record/recording.h"

namespace raftarium::check {

struct Evidence {
  std::map<std::size_t, std::string> lines;  // by index, each with a note that may be empty
  std::vector<std::string> causes;           // the mistakes that these lines show, the earliest first
};

// REQUIRES: the recording has a finding.
Evidence gather_evidence(const Recording& recording);

}  // namespace raftarium::check
