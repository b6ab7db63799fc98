#pragma once
// Clues for servers that do not report their logs, such as solutions of the 6.5840 labs. The logs are inferred
// from the messages, whose fields are recognized by the names in Figure 2 of the Raft paper.

#include "check/record/clues.h"

namespace raftarium::check {

// REQUIRES: the recording has a finding.
void add_clues_of_hidden_logs(const Recording& recording, const Steps& steps, Clues& clues);

}  // namespace raftarium::check
