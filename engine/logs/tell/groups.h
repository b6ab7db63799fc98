#pragma once
// Tells about logs with many Raft groups: the stores, and the groups that had trouble.

#include <ostream>
#include <string>

#include "logs/merge/history.h"

namespace raftarium::logs {

// "2 of 20100 regions had trouble, …". REQUIRES: history.survey().groups > 0.
std::string summary_of_groups(const History& history);
// "region 12", for the group that the history covers.
std::string name_of_group(const History& history);
// Writes a table of the stores, and one of the groups with trouble. Both are valid Markdown. Writes nothing unless the
// logs have many groups.
void write_groups(const History& history, std::ostream& out);
// The same as a JSON object, with all troubled groups. REQUIRES: history.survey().groups > 0.
std::string groups_as_json(const History& history);

}  // namespace raftarium::logs
