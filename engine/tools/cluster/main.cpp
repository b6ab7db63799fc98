// raftarium-cluster: members as processes of their own, on this machine. README.md has the map of this folder.

#include <sys/file.h>
#include <unistd.h>

#include <climits>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>
#include <asio/awaitable.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <asio/use_awaitable.hpp>

#include "base/decimal.h"
#include "cluster/addresses.h"
#include "cluster/api.h"
#include "cluster/http.h"
#include "cluster/plan.h"
#include "cluster/plan_text.h"
#include "cluster/server.h"
#include "cluster/supervisor.h"
#include "storage/posix_disk.h"

namespace {

using namespace cluster;  // NOLINT(google-build-using-namespace): this is the whole program

constexpr const char* kTokenVariable = "RAFTARIUM_TOKEN";
// Settings for the members' malloc: cache 2000 freed blocks of each size, enough for all requests in progress. The
// default is 7.
constexpr const char* kMemory = "glibc.malloc.tcache_count=2000:glibc.malloc.hugetlb=1";
constexpr const char* kNeedsToken = ": reachable from other machines, so a --token is required";
constexpr const char* kHasToken = ": this cluster needs its token, as --token or in ";

int fail(const std::string& why) {
  std::cerr << "raftarium cluster: " << why << "\n";
  return 2;
}

// True if other machines could use this address without a token.
bool is_open(const std::string& place, const std::string& token) {
  if (!token.empty()) return false;
  const auto reached = resolve(place);
  return reached && !reached->address().is_loopback();
}

// Waits until no other process has locked the folder, then locks it until the file is closed.
std::FILE* lock_folder(const std::string& directory) {
  std::FILE* folder = std::fopen(directory.c_str(), "r");
  if (folder == nullptr || ::flock(::fileno(folder), LOCK_EX) == 0) return folder;
  std::fclose(folder);
  return nullptr;
}

// The plan for a member that runs alone. Other members may be starting in the same folder.
base::Result<Plan> plan_of_one(const std::string& directory, std::uint64_t id, const std::string& token) {
  std::FILE* const folder = lock_folder(directory);
  auto plan = read_plan(directory);
  if (plan && plan->find(id) == nullptr)
    plan = base::Error{"--member: there is no member " + std::to_string(id)};
  if (plan && plan->guarded && token.empty()) plan = base::Error{directory + kHasToken + kTokenVariable};
  if (plan) {
    if (auto status = check_host_names(*plan, id); !status) plan = status.error();
  }
  if (plan && is_open(plan->find(id)->http, token))
    plan = base::Error{"member " + std::to_string(id) + ": " + plan->find(id)->http + kNeedsToken};
  if (plan) {
    base::Status status = may_begin(*plan, id, starts_of(*plan, id));
    if (status) status = note_begun(*plan);
    if (!status) plan = base::Error{"member " + std::to_string(id) + ": " + status.error().message};
  }
  if (folder != nullptr) std::fclose(folder);
  return plan;
}

// SIGTERM ends one member, and its cluster goes on. Ctrl+C and a closed terminal end all of them.
asio::awaitable<void> stop_when_told(asio::io_context& context, asio::signal_set& stop, Server& server) {
  const int signal = co_await stop.async_wait(asio::use_awaitable);
  if (signal == SIGTERM) co_await server.leave();
  context.stop();
}

// Runs one member until it is stopped or its disk fails.
int run_member(const std::string& directory, std::uint64_t id, const std::string& token) {
  const auto plan = plan_of_one(directory, id, token);
  if (!plan) return fail(plan.error().message);
  if (plan->is_removed(id)) {
    return fail("member " + std::to_string(id) +
                " was removed from the cluster; add a new member with --members. " +
                "To start this one anyway, delete " + plan->removed_file(id));
  }
  const std::string& place = plan->find(id)->http;
  asio::io_context context(1);
  asio::signal_set stop(context);
  for (const int signal : stop_signals()) stop.add(signal);
  auto server = Server::start(context, *plan, id);
  if (!server) return fail("member " + std::to_string(id) + ": " + server.error().message);
  asio::co_spawn(context, stop_when_told(context, stop, **server), asio::detached);
  Api api(**server, *plan);
  HttpServer http(context, token, [&](Request& request) { return api.handle(request); });
  while (!(*server)->is_ready() && !context.stopped())
    context.run_one();  // a refused member answers no client
  if (!context.stopped()) {
    if (auto status = http.listen(place); !status) std::_Exit(fail(status.error().message));
    // So that users and the desktop program can find it.
    std::ofstream(plan->process_file(id)) << ::getpid() << "\n";
    context.run();
    std::remove(plan->process_file(id).c_str());
  }
  const std::string& why = (*server)->failure();
  if (why.empty()) (*server)->event_log().stopping();
  // Exit without cleaning up, as in a crash: all promises are on the disk, and unfinished work need not be awaited.
  std::_Exit(why.empty() ? 0 : fail("member " + std::to_string(id) + ": " + why));
}

constexpr const char* kLosses =
    "Entries that it did not know to be committed are lost, and so are those it never received.\n"
    "The last acknowledged writes can be among them. Never start the other members with their old data.";

// Makes a member the only one of its cluster.
int force_new_cluster(const std::string& directory, std::uint64_t id, const std::string& token) {
  if (id == 0)
    return fail("--force-new-cluster: expected --member N, the member whose data you want to keep");
  auto disk = raftarium::storage::PosixDisk::open_existing(directory);
  if (!disk) return fail(disk.error().message);
  if (auto status = (*disk)->lock(); !status) return fail(status.error().message);
  auto plan = plan_of_one(directory, id, token);
  if (!plan) return fail(plan.error().message);
  const std::string name = "member " + std::to_string(id);
  if (auto status = force_alone(*plan, id); !status) return fail(name + ": " + status.error().message);
  std::cerr << name << " is the only member of its cluster now. " << kLosses
            << "\nTo start new members: raftarium cluster --data " << directory << " --members 3\n";
  return 0;
}

// The client addresses to show in examples: those of members that were not removed, initial members first.
std::vector<std::string> example_addresses(const Plan& plan) {
  std::vector<std::string> addresses;
  for (std::size_t i = 0; i < plan.members.size() && (i < plan.first || addresses.empty()); ++i) {
    if (!plan.is_removed(plan.members[i].id)) addresses.push_back(plan.members[i].http);
  }
  if (addresses.empty()) addresses.push_back(plan.members.front().http);
  return addresses;
}

int run_all(const Plan& plan) {
  std::string self(PATH_MAX, '\0');
  const ssize_t size = ::readlink("/proc/self/exe", self.data(), self.size());
  if (size <= 0) return fail("cannot find this program in /proc");
  self.resize(static_cast<std::size_t>(size));
  const std::vector<std::string> addresses = example_addresses(plan);
  const std::string& first = addresses.front();
  const std::string curl =
      plan.guarded ? std::string("curl -H \"Authorization: Bearer $") + kTokenVariable + "\"" : "curl";
  std::cout << "write   " << curl << " -X PUT --data hello http://" << first << "/kv/greeting\n"
            << "read    " << curl << " http://" << addresses.back() << "/kv/greeting\n"
            << "look    " << curl << " http://" << first << "/status\n"
            << "Ctrl+C stops all members; the same command continues with the data in " << plan.directory
            << "\n"
            << std::endl;
  return Supervisor(plan, self).run();
}

// Adds members to the plan of a running cluster, whose supervisor then starts them. `busy`: the error that names the
// process which runs it.
int add_to_running(const std::string& directory, std::size_t members, const std::string& address,
                   const std::string& busy) {
  if (lock_folder(directory) == nullptr) return fail(directory + ": cannot be locked");
  const auto before = read_plan(directory);
  if (!before && members > 0) return fail(before.error().message);
  if (!before || members <= before->members.size()) return fail(busy);
  const auto plan = open_plan(directory, members, address, 0);
  if (!plan) return fail(plan.error().message);
  for (std::size_t i = before->members.size(); i < plan->members.size(); ++i) {
    const Place& added = plan->members[i];
    std::cout << "member " << added.id << "  http://" << added.http
              << "  is started by the running cluster; to add it:\n"
              << "  curl -X POST 'http://" << example_addresses(*plan).front() << "/members?id=" << added.id
              << "'\n";
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App program{"Runs a real cluster on this machine: each member is a process with an HTTP interface."};
  program.name("raftarium cluster");
  std::size_t members = 0;
  std::uint64_t member = 0;
  unsigned port = 8100;
  std::string directory;
  std::string address = "127.0.0.1";
  std::string token;
  program.add_option("--members", members,
                     "Number of members (default: 3 for a new cluster); a larger number adds members");
  program.add_option("--data", directory, "Directory for the members' logs and snapshots")->required();
  program
      .add_option("--port", port,
                  "New clusters only: member N serves clients on this port plus N, or on the next free one "
                  "(default: 8100)")
      ->check(CLI::Range(0U, 65000U));
  program.add_option(
      "--listen", address,
      "New clusters only: an IP address or host name of this machine for other machines; needs --token "
      "(default: 127.0.0.1)");
  program
      .add_option("--token", token, "Token that every request must send, as Authorization: Bearer TOKEN")
      ->envname(kTokenVariable);
  program.add_option("--member", member, "Run only this member, in this process");
  bool only_plan = false;
  program.add_flag("--plan", only_plan,
                   "Only write the cluster's plan, to run members on separate machines");
  bool forces = false;
  program.add_flag(
      "--force-new-cluster", forces,
      "The last resort, to restore a backup or if no majority can be started again: makes --member N the only member, "
      "and exits. The new cluster can lack acknowledged writes. The member's old files are kept in DIR/before-force-1");
  for (const char* name : {"--members", "--port", "--member"})
    program.get_option(name)->transform(CLI::Validator(raftarium::base::make_decimal, ""));
  try {
    program.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return error.get_exit_code() == 0 ? program.exit(error) : (program.exit(error), 2);
  }
  if (forces) return force_new_cluster(directory, member, token);
  if (member != 0) return run_member(directory, member, token);
  // Check this before writing anything.
  if (is_open(address_of(address, 1), token)) return fail("--listen " + address + kNeedsToken);
  auto disk = raftarium::storage::PosixDisk::open_directory(directory);
  if (!disk) return fail(disk.error().message);
  if (auto status = (*disk)->lock(); !status)
    return add_to_running(directory, members, address, status.error().message);
  auto plan = open_plan(directory, members, address, port);
  if (!plan) return fail(plan.error().message);
  if (plan->guarded && token.empty()) return fail(directory + kHasToken + kTokenVariable);
  if (auto status = note_token(*plan, !token.empty()); !status) return fail(status.error().message);
  if (only_plan) {
    std::cout << "wrote " << directory
              << "/cluster: set the members' addresses in it, and copy it to each member's machine\n";
    return 0;
  }
  if (auto status = check_host_names(*plan, 0); !status) return fail(status.error().message);
  if (auto status = note_begun(*plan); !status) return fail(status.error().message);
  ::setenv(kTokenVariable, token.c_str(), 1);  // other users can read command lines
  ::setenv("GLIBC_TUNABLES", kMemory, 0);
  return run_all(*plan);
}
