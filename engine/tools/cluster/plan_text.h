#pragma once
// The text of a plan (DIR/cluster), which people may edit. README.md describes its lines.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "cluster/addresses.h"
#include "cluster/plan.h"

namespace cluster {

// Reads the bytes of the plan in `directory`: UTF-8 or UTF-16, with any line ends. Looks no host name up. An error
// begins with "DIR/cluster:LINE: ".
base::Result<Plan> parse_plan(const std::string& directory, std::string_view bytes);

// Returns the text of `plan`, in UTF-8. Comments, line ends and unchanged lines of `plan.text` are kept.
std::string format_plan(const Plan& plan);

// Refuses host names that cannot be resolved, and names that resolve to an address that is already taken. `only`: the
// member to check, or 0 for all.
base::Status check_host_names(const Plan& plan, std::uint64_t only,
                              const Resolver& resolver = system_resolver);

}  // namespace cluster
