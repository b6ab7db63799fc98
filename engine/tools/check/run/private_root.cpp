#include "check/run/private_root.h"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <system_error>

namespace raftarium::check {

namespace {

// Through /proc, a process reaches no files of a process in another user namespace, or of another user.
constexpr std::array kSystemFolders{"/usr",   "/bin", "/sbin", "/lib", "/lib32",
                                    "/lib64", "/etc", "/proc", "/sys"};
constexpr std::array kDevices{"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"};

// From linux/mount.h, which clashes with sys/mount.h. That header has them only since glibc 2.36.
constexpr unsigned kCloneTree = 1;       // OPEN_TREE_CLONE
constexpr unsigned kWholeTree = 0x8000;  // AT_RECURSIVE
constexpr unsigned kMoveDescriptor = 4;  // MOVE_MOUNT_F_EMPTY_PATH
struct ReadOnlyAttributes {              // mount_attr
  std::uint64_t set = 1;                 // MOUNT_ATTR_RDONLY
  std::array<std::uint64_t, 3> others{};
};

bool is_inside(const std::string& path, const std::string& folder) {
  return (path + "/").starts_with(folder + "/");
}

void make_parents(std::string& path) {
  for (std::size_t at = path.find('/', 1); at != path.npos; at = path.find('/', at + 1)) {
    path[at] = '\0';
    ::mkdir(path.c_str(), 0755);
    path[at] = '/';
  }
}

}  // namespace

bool FileAccess::covers(const std::string& path) const {
  const auto has_it = [&](const std::string& folder) { return is_inside(path, folder); };
  return std::ranges::any_of(kSystemFolders, has_it) || std::ranges::any_of(readable, has_it);
}

PrivateRoot::PrivateRoot(const FileAccess& access) {
  namespace fs = std::filesystem;
  using Kind = Mount::Kind;
  mounts_ = {{"/tmp", Kind::Empty},
             {"/dev/shm", Kind::Empty},
             {"/dev/fd", Kind::Link, "/proc/self/fd"},
             {"/dev/stdin", Kind::Link, "fd/0"},
             {"/dev/stdout", Kind::Link, "fd/1"},
             {"/dev/stderr", Kind::Link, "fd/2"}};
  std::error_code error;
  for (const char* folder : kSystemFolders) {
    if (fs::is_symlink(folder, error)) {
      mounts_.push_back({folder, Kind::Link, fs::read_symlink(folder, error).string()});
    } else if (fs::exists(folder, error)) {
      mounts_.push_back({folder, Kind::ReadOnly});
    }
  }
  for (const char* device : kDevices) {
    if (fs::exists(device, error)) mounts_.push_back({device, Kind::Device});
  }
  for (const std::string& folder : access.readable) mounts_.push_back({folder, Kind::ReadOnly});
  for (const std::string& folder : access.hidden) {
    if (access.covers(fs::path(folder).parent_path().string())) mounts_.push_back({folder, Kind::Empty});
  }
  for (const std::string& folder : access.writable) mounts_.push_back({folder, Kind::Writable});
  std::ranges::stable_sort(mounts_, {}, &Mount::path);
}

bool PrivateRoot::enter() {
  // Otherwise the mounts would propagate to the whole system.
  if (::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) return false;
  for (Mount& mount : mounts_) {
    if (mount.kind == Mount::Kind::Empty || mount.kind == Mount::Kind::Link) continue;
    mount.tree = static_cast<int>(
        ::syscall(SYS_open_tree, AT_FDCWD, mount.path.c_str(), kCloneTree | kWholeTree | O_CLOEXEC));
    if (mount.tree < 0) return false;
    const ReadOnlyAttributes attributes;
    if (mount.kind == Mount::Kind::ReadOnly &&
        ::syscall(SYS_mount_setattr, mount.tree, "", AT_EMPTY_PATH | kWholeTree, &attributes,
                  sizeof attributes) != 0)
      return false;
  }
  // pivot_root(".", ".") stacks the old root on the new one, from where it is unmounted. See pivot_root(2).
  if (::mount("tmpfs", "/tmp", "tmpfs", MS_NOSUID | MS_NODEV, "size=1m,mode=755") != 0 ||
      ::chdir("/tmp") != 0 || ::syscall(SYS_pivot_root, ".", ".") != 0 || ::umount2(".", MNT_DETACH) != 0 ||
      ::chdir("/") != 0)
    return false;
  ::umask(022);  // the program may run as another user, who has to enter the folders made here
  return std::ranges::all_of(mounts_, attach);
}

bool PrivateRoot::attach(Mount& mount) {
  make_parents(mount.path);
  const char* path = mount.path.c_str();
  if (mount.kind == Mount::Kind::Link) return ::symlink(mount.target.c_str(), path) == 0;
  if (mount.kind == Mount::Kind::Device) {
    ::mknod(path, S_IFREG | 0644, 0);
  } else {
    ::mkdir(path, 0755);
  }
  if (mount.kind == Mount::Kind::Empty)
    return ::mount("tmpfs", path, "tmpfs", MS_NOSUID | MS_NODEV, "size=256m,mode=1777") == 0;
  return ::syscall(SYS_move_mount, mount.tree, "", AT_FDCWD, path, kMoveDescriptor) == 0 &&
         ::close(mount.tree) == 0;
}

}  // namespace raftarium::check
