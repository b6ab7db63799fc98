#include <sys/xattr.h>

#include <cerrno>
#include <cstddef>
#include <string>

#include "platform/acl.h"

namespace raftarium::platform {

bool copy_acl(const std::filesystem::path& old, int descriptor) {
  constexpr const char* kName = "system.posix_acl_access";
  const auto has_no_acl = [] { return errno == ENODATA || errno == ENOTSUP; };
  constexpr std::size_t kMaxBytes = 65536;  // of any attribute: see xattr(7)
  std::string acl(kMaxBytes, '\0');
  const ssize_t size = ::getxattr(old.c_str(), kName, acl.data(), acl.size());
  if (size >= 0) return ::fsetxattr(descriptor, kName, acl.data(), static_cast<std::size_t>(size), 0) == 0;
  // A new file inherits its folder's default ACL.
  return has_no_acl() && (::fremovexattr(descriptor, kName) == 0 || has_no_acl());
}

}  // namespace raftarium::platform
