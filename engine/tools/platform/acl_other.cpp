#include "platform/acl.h"

namespace raftarium::platform {

// Only Linux's ACLs are copied. Those of macOS are separate from the mode, so the mode means the same without them.
bool copy_acl(const std::filesystem::path& /*old*/, int /*descriptor*/) { return true; }

}  // namespace raftarium::platform
