#include "cluster/plan.h"

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <random>
#include <sstream>

#include "cluster/sockets.h"
#include "storage/posix_disk.h"

namespace cluster {

namespace {

using raftarium::storage::PosixDisk;

constexpr const char* kName = "cluster";
constexpr std::size_t kMostMembers = 9;
constexpr std::uint64_t kLastId = 15;  // sessions of members have their number in 4 bits (server.cpp)
constexpr unsigned kToMembers = 100;

std::string starts_file(std::uint64_t id) { return "S" + std::to_string(id) + ".starts"; }

// Replaces a small file atomically: a crash leaves either the old or the new text.
base::Status write_whole(const std::string& directory, const std::string& name, const std::string& text) {
  auto disk = PosixDisk::open_directory(directory);
  if (!disk) return disk.error();
  const std::string temporary = name + ".tmp";
  if (std::ifstream(directory + "/" + temporary)) {
    if (auto status = (*disk)->remove(temporary); !status) return status;
  }
  const auto file = (*disk)->create(temporary);
  if (!file) return file.error();
  const std::span bytes(reinterpret_cast<const std::uint8_t*>(text.data()), text.size());
  if (auto status = (*disk)->write(*file, 0, bytes); !status) return status;
  if (auto status = (*disk)->sync(*file); !status) return status;
  (*disk)->close(*file);
  if (auto status = (*disk)->rename(temporary, name); !status) return status;
  return (*disk)->sync_directory();
}

std::string text_of(const Plan& plan) {
  std::ostringstream out;
  out << "raftarium-cluster 1\ncluster " << plan.cluster << "\nsecret " << plan.secret << "\nfirst "
      << plan.first << "\n"
      << (plan.last > 0 ? "last " + std::to_string(plan.last) + "\n" : "") << (plan.begun ? "begun\n" : "")
      << (plan.guarded ? "token\n" : "");
  for (const Place& place : plan.members) {
    out << "member " << place.id << " " << place.raft << " " << place.http << "\n";
  }
  return out.str();
}

std::string random_hex() {
  std::random_device device;
  std::ostringstream out;
  for (int i = 0; i < 4; ++i) out << std::hex << device();
  return out.str();
}

// Chooses ports for clients from `port` on, and ports for members 100 above them. Skips ports that are in use.
base::Status add_members(Plan& plan, std::size_t members, const std::string& address, unsigned port) {
  const std::string host = address.find(':') == std::string::npos ? address : "[" + address + "]";
  while (plan.members.size() < members) {
    const unsigned last = port + 1000;
    while (port < last && !(is_free(address, port) && is_free(address, port + kToMembers))) ++port;
    if (port == last) {
      return base::Error{"found no free port at " + address + " from " + std::to_string(port - 1000) +
                         " on"};
    }
    const std::uint64_t id = 1 + std::max(plan.last, plan.members.empty() ? 0 : plan.members.back().id);
    if (id > kLastId)
      return base::Error{"all numbers of members up to " + std::to_string(kLastId) + " are used"};
    plan.members.push_back(
        {id, host + ":" + std::to_string(port + kToMembers), host + ":" + std::to_string(port)});
    ++port;
  }
  return {};
}

}  // namespace

const Place* Plan::find(std::uint64_t id) const {
  const auto at =
      std::find_if(members.begin(), members.end(), [id](const Place& place) { return place.id == id; });
  return at == members.end() ? nullptr : &*at;
}

raft::Snapshot Plan::first_snapshot() const {
  raft::Snapshot snapshot;
  snapshot.index = raft::Index(1);
  snapshot.term = raft::Term(1);
  for (std::size_t i = 0; i < first; ++i) {
    const raft::NodeId id(members[i].id);
    snapshot.conf_state.voters.push_back(id);
    snapshot.conf_state.addresses.push_back({id, members[i].raft});
  }
  return snapshot;
}

base::Result<Plan> read_plan(const std::string& directory) {
  const std::string name = directory + "/" + kName;
  std::ifstream in(name);
  if (!in) return base::Error{directory + ": expected a cluster, found no file \"" + kName + "\" there"};
  Plan plan;
  plan.directory = directory;
  std::string word;
  int version = 0;
  in >> word >> version;
  if (word != "raftarium-cluster" || version != 1)
    return base::Error{name + ": expected \"raftarium-cluster 1\" first"};
  while (in >> word) {
    Place place;
    if (word == "cluster") in >> plan.cluster;
    if (word == "secret") in >> plan.secret;
    if (word == "first") in >> plan.first;
    if (word == "last") in >> plan.last;
    if (word == "begun") plan.begun = true;
    if (word == "token") plan.guarded = true;
    if (word == "member" && in >> place.id >> place.raft >> place.http) plan.members.push_back(place);
  }
  const bool whole =
      plan.cluster != 0 && !plan.secret.empty() && plan.first > 0 && plan.first <= plan.members.size();
  if (!whole)
    return base::Error{
        name +
        ": expected the lines cluster, secret and first, and at least as many members as first says"};
  for (const Place& place : plan.members) {
    for (const std::string& address : {place.raft, place.http}) {
      if (auto reached = endpoint_of(address); !reached)
        return base::Error{name + ": " + reached.error().message};
    }
  }
  return plan;
}

base::Result<Plan> open_plan(const std::string& directory, std::size_t members, const std::string& address,
                             unsigned port) {
  Plan plan;
  const bool is_new = !std::ifstream(directory + "/" + kName);
  if (!is_new) {
    auto read = read_plan(directory);
    if (!read) return read;
    plan = std::move(*read);
  }
  const std::size_t before = plan.members.size();
  if (members == 0) members = is_new ? 3 : before;
  if (members < before || members > kMostMembers) {
    return base::Error{"--members: expected " + std::to_string(std::max<std::size_t>(1, before)) + " to " +
                       std::to_string(kMostMembers) + (is_new ? "" : " for the cluster in " + directory) +
                       ", got " + std::to_string(members)};
  }
  if (members == before) return plan;
  asio::error_code error;
  asio::ip::make_address(address, error);
  if (error) return base::Error{"--listen: expected an address such as 127.0.0.1, got \"" + address + "\""};
  ++port;
  if (!is_new) {  // new members get the ports after the existing ones
    port = endpoint_of(plan.members.back().http)->port() + 1U;
  } else {
    plan.directory = directory;
    plan.secret = random_hex();
    plan.cluster = std::hash<std::string>()(plan.secret) | 1U;
    plan.first = members;
  }
  if (auto status = add_members(plan, members, address, port); !status) return status.error();
  if (auto status = write_whole(directory, kName, text_of(plan)); !status) return status.error();
  return plan;
}

base::Status note_token(Plan& plan, bool needed) {
  if (plan.guarded || !needed) return {};
  plan.guarded = true;
  return write_whole(plan.directory, kName, text_of(plan));
}

base::Status note_begun(Plan& plan) {
  if (plan.begun) return {};
  for (std::size_t i = 0; i < plan.first; ++i) {
    // Do not overwrite the file: a running member may be updating it. An empty file means no start yet.
    const std::string file = plan.directory + "/" + starts_file(plan.members[i].id);
    if (std::FILE* made = std::fopen(file.c_str(), "wx"); made != nullptr) std::fclose(made);
  }
  plan.begun = true;
  return write_whole(plan.directory, kName, text_of(plan));
}

base::Status keep_only(Plan& plan, std::uint64_t id) {
  for (const Place& place : plan.members) plan.last = std::max(plan.last, place.id);
  std::erase_if(plan.members, [id](const Place& place) { return place.id != id; });
  plan.first = 1;
  plan.secret = random_hex();
  return write_whole(plan.directory, kName, text_of(plan));
}

base::Status may_begin(const Plan& plan, std::uint64_t id) {
  const bool is_first = plan.find(id) < plan.members.data() + plan.first;
  if (!plan.begun || !is_first || std::ifstream(plan.directory + "/" + starts_file(id))) return {};
  const std::string name = "S" + std::to_string(id);
  return base::Error{"expected " + name + " and " + name + ".starts in " + plan.directory +
                     ": this cluster was started before, and a member without its log could break promises "
                     "that it has made. Copy both from the machine where it ran, or add a new member"};
}

bool is_secret(const std::string& word, const std::string& secret) {
  unsigned difference = word.size() == secret.size() ? 0 : 1;
  for (std::size_t i = 0; i < secret.size(); ++i) {
    difference |= static_cast<unsigned>(secret[i] ^ (i < word.size() ? word[i] : '\0'));
  }
  return difference == 0;
}

std::uint32_t starts_of(const Plan& plan, std::uint64_t id) {
  std::uint32_t starts = 0;
  std::ifstream(plan.directory + "/" + starts_file(id)) >> starts;
  return starts;
}

base::Status count_start(const Plan& plan, std::uint64_t id) {
  return write_whole(plan.directory, starts_file(id), std::to_string(starts_of(plan, id) + 1) + "\n");
}

}  // namespace cluster
