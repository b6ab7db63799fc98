#pragma once
// Finds an election that the table needs, but that no majority can have granted.
//
// A server's term never decreases, and it accepts entries and grants votes only in its current term. So the events of
// any run can be sorted by term, which covers delayed messages and deposed leaders that go on. The proof then walks
// back from the table, and keeps a list of logs that different servers must have held, or have extended. A leader can
// have sent any prefix of its log to anybody, so its term replaces all such prefixes by the one log with which it was
// elected. Every other log is older than that term. Whatever is in doubt is dropped from the list. If a term has no
// entries, each log that its leader may have had is a case with its own list, and the election must fail in all cases.

#include <optional>

#include "tables/contradictions.h"

namespace raftarium::tables {

// REQUIRES: what LogTree requires, and no entry is above its server's current term.
std::optional<Contradiction> impossible_election(const Table& table);

}  // namespace raftarium::tables
