#pragma once

#include <string_view>

namespace raftarium::test {

// Counts the running test case as skipped instead of passed, and prints why. The caller then returns. A case that has
// failed an assertion still counts as failed.
void skip(std::string_view why);

}  // namespace raftarium::test
