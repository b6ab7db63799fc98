#pragma once
// One action as JSON, for programs that steer a world: {"do": "crash", "node": "S1"}. It is written as in a scenario,
// but without a time.

#include <cstddef>
#include <string_view>

#include "base/result.h"
#include "sim/command.h"
#include "sim/names.h"

namespace raftarium::lab {

// `members`: the number of servers that it may mention, as S1 or by their `names`. The error says the field, and
// what was expected and found.
base::Result<sim::Command> parse_action(std::string_view json, std::size_t members,
                                        const sim::Names& names = {});

}  // namespace raftarium::lab
