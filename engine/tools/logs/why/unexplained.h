#pragma once
// Accounts for every warning and error: a finding quotes the line, or its template is in Diagnosis::unexplained or in
// Diagnosis::passing.

#include <cstddef>
#include <span>
#include <string>

#include "logs/why/diagnosis.h"

namespace raftarium::logs {

// Fills Diagnosis::unexplained and passing, and corrects the verdict. REQUIRES: the findings are complete.
void add_unexplained(const History& history, const Chronicle& chronicle, const Knowledge& knowledge,
                     Diagnosis& diagnosis);

// The few templates that a report for people shows.
std::span<const Template* const> most_telling(const Diagnosis& diagnosis);
// "600 errors and 1 warning", without those that are known to be harmless. Empty if there are none.
std::string count_unexplained(const Diagnosis& diagnosis);
// The time of the template's first line, by the clock and in the zone of the history. REQUIRES: it has a time.
TimeUs onset_us(const History& history, const Template& lines);

}  // namespace raftarium::logs
