#pragma once
// The verdict: the broken rule, and the few lines that led there, with the program's standard error beside them.

#include <string>
#include <vector>

#include "check/record/recording.h"

namespace raftarium::check {

// Indexes of the lines that matter, in order. REQUIRES: the recording has a finding.
std::vector<std::size_t> evidence_of(const Recording& recording);
// "Broken: one vote a term. n3 votes in term 2 for n1 and for n2." REQUIRES: the same.
std::string headline_of(const Recording& recording);
// Several lines, each with its end. REQUIRES: the same.
std::string verdict_of(const Recording& recording);
// "  1.234 s  n1 leads term 2"
std::string timed_words(const Recording& recording, const Line& line);

}  // namespace raftarium::check
