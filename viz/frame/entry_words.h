#pragma once
// Short texts for entries and values.

#include <string>
#include <string_view>

#include "raft/types.h"
#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// Its text is "x=5", "add learner S4", or a dash for a leader's no-op entry. An entry of the scenario's `logs` has no
// text, because its command is made up. It is not marked as committed.
EntryView view_of_entry(const raft::Entry& entry, const sim::WorldConfig& cluster);

// Replaces a repeated letter at the end of a value by its size: "k1=vvvvvvvv" becomes "k1=[8 B]". Scenarios use such
// values to fill logs and links.
Words without_padding(std::string_view text);
std::string kept_without_padding(std::string_view text);

}  // namespace raftarium::viz
