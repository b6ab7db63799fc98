#include "cluster/plan.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <random>
#include <sstream>
#include <system_error>

#include "base/text.h"
#include "cluster/addresses.h"
#include "cluster/plan_text.h"
#include "cluster/roster.h"
#include "cluster/sockets.h"
#include "storage/posix_disk.h"

namespace cluster {

namespace {

using raftarium::storage::PosixDisk;

constexpr std::size_t kMaxMembers = 9;
constexpr std::size_t kMaxPlanBytes = 1U << 20U;
constexpr unsigned kToMembers = 100;

std::string starts_file(std::uint64_t id) { return "S" + std::to_string(id) + ".starts"; }

base::Status write_whole(const std::string& directory, const std::string& name, const std::string& text) {
  auto disk = PosixDisk::open_directory(directory);
  return disk ? replace_file(**disk, name, text) : disk.error();
}

// Updates the plan's text and line numbers, too. If its file is a symbolic link, replaces the link's target.
base::Status write_plan(Plan& plan) {
  auto written = parse_plan(plan.directory, format_plan(plan));
  if (!written) return written.error();
  std::error_code error;
  std::filesystem::path file = std::filesystem::canonical(plan.file(), error);
  if (error) file = plan.file();
  if (auto status = write_whole(file.parent_path(), file.filename(), written->text); !status) return status;
  plan = std::move(*written);
  return {};
}

std::string random_hex() {
  std::random_device device;
  std::ostringstream out;
  for (int i = 0; i < 4; ++i) out << std::hex << device();
  return out.str();
}

// Chooses ports for clients from `port` on, and ports for members 100 above them. Skips ports that are in use, and
// those of members that are not running.
base::Status add_members(Plan& plan, std::size_t members, const std::string& host, unsigned port) {
  if (!parse_address(address_of(host, 1)))
    return base::Error{"--listen: expected an IP address or a host name, got \"" + base::one_line(host) +
                       '"'};
  const auto endpoint = resolve(address_of(host, 1));
  if (!endpoint) return base::Error{"--listen: " + endpoint.error().message};
  const auto is_usable = [&](unsigned wanted) {
    const std::string ending = base::text(':', wanted);
    const auto has_it = [&](const Place& one) {
      return one.raft.ends_with(ending) || one.http.ends_with(ending);
    };
    return wanted <= UINT16_MAX && std::ranges::none_of(plan.members, has_it) &&
           is_free(endpoint->address(), wanted);
  };
  while (plan.members.size() < members) {
    const unsigned last = port + 1000;
    while (port < last && !(is_usable(port) && is_usable(port + kToMembers))) ++port;
    if (port == last)
      return base::Error{base::text("found no free port at ", host, " from ", port - 1000, " on")};
    std::uint64_t highest = plan.last;
    for (const Place& place : plan.members) highest = std::max(highest, place.id);
    if (highest >= kLastId)
      return base::Error{base::text("all numbers of members up to ", kLastId, " are used")};
    plan.members.push_back({highest + 1, address_of(host, port + kToMembers), address_of(host, port)});
    ++port;
  }
  return {};
}

}  // namespace

bool Plan::is_removed(std::uint64_t id) const {
  std::error_code error;
  return std::filesystem::exists(removed_file(id), error);
}

base::Result<Plan> read_plan(const std::string& directory) {
  Plan plan;
  plan.directory = directory;
  std::FILE* const file = std::fopen(plan.file().c_str(), "rb");
  if (file == nullptr && errno == ENOENT)
    return base::Error{directory + ": expected a cluster, found no file \"cluster\" there"};
  if (file == nullptr)
    return base::Error{plan.file() + ": cannot be opened: " + std::generic_category().message(errno)};
  std::string bytes(kMaxPlanBytes + 1, '\0');
  bytes.resize(std::fread(bytes.data(), 1, bytes.size(), file));
  const int error = std::ferror(file) == 0 ? 0 : errno;
  std::fclose(file);
  if (error != 0)
    return base::Error{plan.file() + ": cannot be read: " + std::generic_category().message(error)};
  if (bytes.size() > kMaxPlanBytes)
    return base::Error{base::text(plan.file(), ": expected at most ", kMaxPlanBytes, " bytes")};
  return parse_plan(directory, bytes);
}

base::Result<Plan> open_plan(const std::string& directory, std::size_t members, const std::string& address,
                             unsigned port) {
  Plan plan;
  plan.directory = directory;
  // A plan that exists but cannot be opened must not be replaced by a new one.
  std::error_code error;
  const bool is_new =
      std::filesystem::symlink_status(plan.file(), error).type() == std::filesystem::file_type::not_found;
  if (!is_new) {
    auto read = read_plan(directory);
    if (!read) return read;
    plan = std::move(*read);
  }
  const std::size_t before = plan.members.size();
  if (members == 0) members = is_new ? 3 : before;
  if (members < before || members > kMaxMembers) {
    return base::Error{"--members: expected " + std::to_string(std::max<std::size_t>(1, before)) + " to " +
                       std::to_string(kMaxMembers) + (is_new ? "" : " for the cluster in " + directory) +
                       ", got " + std::to_string(members)};
  }
  if (members == before) return plan;
  ++port;
  if (!is_new) {  // new members get the ports after the existing ones
    port = parse_address(plan.members.back().http)->port + 1U;
  } else {
    plan.secret = random_hex();
    plan.cluster = std::hash<std::string>()(plan.secret) | 1U;
    plan.first = members;
  }
  if (auto status = add_members(plan, members, address, port); !status) return status.error();
  if (auto status = write_plan(plan); !status) return status.error();
  return plan;
}

base::Status note_token(Plan& plan, bool needed) {
  if (plan.guarded || !needed) return {};
  plan.guarded = true;
  return write_plan(plan);
}

base::Status note_begun(Plan& plan) {
  if (plan.begun) return {};
  for (std::size_t i = 0; i < plan.first; ++i) {
    // Do not overwrite the file: a running member may be updating it. An empty file means no start yet.
    const std::string file = plan.directory + "/" + starts_file(plan.members[i].id);
    if (std::FILE* made = std::fopen(file.c_str(), "wx"); made != nullptr) std::fclose(made);
  }
  plan.begun = true;
  return write_plan(plan);
}

base::Status keep_only(Plan& plan, std::uint64_t id) {
  plan.keep_only(id, random_hex());
  std::remove(plan.removed_file(id).c_str());
  return write_plan(plan);
}

bool is_secret(const std::string& word, const std::string& secret) {
  unsigned difference = word.size() == secret.size() ? 0 : 1;
  for (std::size_t i = 0; i < secret.size(); ++i) {
    difference |= static_cast<unsigned>(secret[i] ^ (i < word.size() ? word[i] : '\0'));
  }
  return difference == 0;
}

Starts starts_of(const Plan& plan, std::uint64_t id) {
  std::ifstream file(plan.directory + "/" + starts_file(id));
  Starts starts{.has_file = file.is_open()};
  if (std::uint32_t count = 0; file >> count) starts.count = count;
  std::string word;
  file >> word;
  starts.had_machine_file = word == kMachineFileName;
  if (std::uint64_t incarnation = 0; std::istringstream(word) >> incarnation)
    starts.incarnation = raft::Epoch(incarnation);
  return starts;
}

base::Status note_started(const Plan& plan, std::uint64_t id) {
  if (starts_of(plan, id).has_run()) return {};
  return write_whole(plan.directory, starts_file(id), base::text("1 ", kMachineFileName, '\n'));
}

}  // namespace cluster
