#pragma once
// The verdict: the broken rule, and the few lines that led there (evidence.h), and the mistakes that they suggest.

#include <string>

#include "check/record/recording.h"

namespace raftarium::check {

// Returns the finding's reason as a printable sentence, with its capital and its full stop.
std::string sentence_of(const Finding& finding);
// "Broken: one vote a term. n3 votes in term 2 for n1 and for n2." REQUIRES: the recording has a finding.
std::string headline_of(const Recording& recording);
// Several lines, each with its end. REQUIRES: the same.
std::string verdict_of(const Recording& recording);
// "  1.234 s  n1 leads term 2"
std::string timed_words(const Recording& recording, const Line& line);

}  // namespace raftarium::check
