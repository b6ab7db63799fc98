#pragma once
// Tells about logs with many Raft groups: the stores, and the groups that had trouble.
// REQUIRES, for all functions: history.survey().groups > 0.

#include <ostream>
#include <string>

#include "logs/merge/history.h"

namespace raftarium::logs {

// "2 of 20100 regions had trouble, …".
std::string summary_of_groups(const History& history);
// "region 12", for the group that the history covers.
std::string name_of_group(const History& history);
// Writes the summary, a table of the stores, and one of the groups with trouble, all as valid Markdown.
void write_groups(const History& history, std::ostream& out);
// The same as a JSON object, with all troubled groups.
std::string groups_as_json(const History& history);

}  // namespace raftarium::logs
