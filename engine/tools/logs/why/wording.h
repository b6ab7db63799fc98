#pragma once
// Formats members, times and numbers, and fills the sentences of assets/logs with them.

#include <functional>

#include "base/strings.h"
#include "logs/why/facts.h"

namespace raftarium::logs {

using base::counted;

// "350 ms", "3.9 s", "12 min", "2 h 5 min"
std::string duration(TimeUs us);
// The duration of an outage: "3.9 s", or "at most 3.9 s" if its start is unknown.
std::string length_of(const Outage& outage);
// "once", "twice", "5 times"
std::string times(std::uint64_t count);
// "n1, n2 and n3"
std::string names(const History& history, const MemberList& members);
// "n1", or "a member"
std::string name(const History& history, MemberId member);
// A time in the zone of the logs: "19:03:19.311", or "12-17 19:03:19.311" if they span several days. Empty if the logs
// have no times. It has no fraction if the lines have none.
std::string when(const History& history, TimeUs time_us);
// Whether the logs give this time only in whole seconds.
bool is_in_seconds(const History& history, TimeUs time_us);
// "2026-12-17, times in UTC+08:00". Empty if the logs have no times.
std::string date_and_zone(const History& history);

using Phrases = std::map<std::string, std::string, std::less<>>;
using Ask = std::function<Answer(std::string_view)>;
// Fills a template, as assets/logs/README.md describes it. `fact` answers a question; the empty one means the
// principal fact. REQUIRES: check_template() finds no mistake.
std::string fill(std::string_view words, const History& history, const Phrases& phrases, const Ask& fact);
// Returns the first mistake, or an empty text.
std::string check_template(std::string_view words, const Phrases& phrases);

}  // namespace raftarium::logs
