#pragma once

namespace raftarium::test {

// The root of the checkout that this program was built from. Tests run there and name their files by relative paths, so
// that a compiler cache can serve checkouts in different folders.
const char* checkout();

}  // namespace raftarium::test
