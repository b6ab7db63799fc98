#pragma once
// Access control lists, which give single users and groups rights beyond a file's mode.

#include <filesystem>

namespace raftarium::platform {

// Gives the open file the ACL of `old`, or none if `old` has none. Returns false if the two may still differ.
bool copy_acl(const std::filesystem::path& old, int descriptor);

}  // namespace raftarium::platform
