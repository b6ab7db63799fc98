#pragma once
// The rule for all text that the other stages discard: if it could be part of a log, the table is refused.
//
// Text could be part of a log if it stands in an entry's place, has a name followed by terms, or names a server that
// has no row. So a stage that takes a log for a title or a remark causes a refusal, never an answer about other logs.
// Beside a log, in a remark, a field's value or an ignored column, so could any word that is not known to be harmless.

#include <vector>

#include "base/result.h"
#include "tables/reader/servers.h"

namespace raftarium::tables::reader {

// Checks Sheet::discards. The error shows a form that works.
base::Status check_discards(Sheet& sheet, const std::vector<ServerRow>& servers);

}  // namespace raftarium::tables::reader
