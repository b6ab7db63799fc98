#include "cluster/backup.h"

#include <filesystem>
#include <system_error>

#include "base/text.h"
#include "storage/posix_disk.h"

namespace cluster {

namespace {

namespace fs = std::filesystem;
using raftarium::storage::PosixDisk;

base::Status sync_tree(const fs::path& folder) {
  const auto disk = PosixDisk::open_directory(folder);
  const auto names = disk ? (*disk)->list() : disk.error();
  if (!names) return names.error();
  for (const std::string& name : *names) {
    const auto file = (*disk)->open(name, false);
    if (auto status = file ? (*disk)->sync(*file) : sync_tree(folder / name); !status) return status;
  }
  return {};
}

base::Status copy_durably(const Plan& plan, std::uint64_t id, const fs::path& to) {
  std::error_code error;
  fs::create_directory(to, plan.directory, error);
  for (const fs::path from : {plan.file(), plan.directory_of(id), plan.directory_of(id) + ".starts"}) {
    if (!error && fs::exists(from, error))
      fs::copy(from, to / from.filename(), fs::copy_options::recursive, error);
  }
  return error ? base::Error{error.message()} : sync_tree(to);
}

}  // namespace

base::Result<std::string> back_up(const Plan& plan, std::uint64_t id) {
  const auto root = PosixDisk::open_existing(plan.directory);
  if (!root) return root.error();
  std::error_code ignored;
  std::string name = "before-force-1";
  for (int number = 2; fs::exists(fs::path(plan.directory) / name, ignored); ++number)
    name = base::text("before-force-", number);
  // Under a temporary name, so that an interrupted copy is never taken for a whole one.
  std::string folder = plan.directory + '/' + name;
  fs::remove_all(folder + ".tmp", ignored);
  base::Status status = copy_durably(plan, id, folder + ".tmp");
  if (status) status = (*root)->rename(name + ".tmp", name);
  if (status) status = (*root)->sync_directory();
  if (status) return folder;
  fs::remove_all(folder + ".tmp", ignored);
  return base::Error{"cannot keep a copy in " + folder +
                     ", so nothing was changed: " + status.error().message};
}

}  // namespace cluster
