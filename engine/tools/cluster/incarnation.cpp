#include "cluster/incarnation.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <optional>
#include <sstream>
#include <thread>

#include "cluster/client.h"

namespace cluster {

namespace {

constexpr std::chrono::seconds kAnswerTimeout{1};
constexpr std::chrono::milliseconds kRetryPause{100};
constexpr std::chrono::seconds kSilentWait{3};  // long enough for an election

// Returns 0 if the answer has no such number.
std::uint64_t number_named(const Answer& answer, const std::string& name) {
  const std::string key = '"' + name + "\":";
  std::uint64_t number = 0;
  if (const std::size_t at = answer.body.find(key); at != std::string::npos)
    std::istringstream(answer.body.substr(at + key.size())) >> number;
  return number;
}

// Returns nullopt if a member that has not answered may know more.
std::optional<raft::Epoch> ask_for_incarnation(const Plan& plan, std::uint64_t id,
                                               const std::string& token) {
  raft::Epoch newest;
  bool all_answered = true;
  bool has_history = id > plan.first;  // the initial members must be able to start one after the other
  for (const Place& other : plan.members) {
    if (other.id == id || plan.is_removed(other.id)) continue;
    const auto get = [&](const std::string& path) {
      return ask({other.http, "GET " + path, "", token}, kAnswerTimeout);
    };
    const Answer status = get("/status");
    if (status.status != 200) {
      all_answered = false;
      continue;
    }
    has_history = has_history || number_named(status, "commit") > plan.first_snapshot().index.value();
    // After a linearizable read of any key, this member has applied every earlier removal.
    const int read = get("/kv/raftarium-incarnation").status;
    const Answer members = get("/members?id=" + std::to_string(id));
    newest = std::max(newest, raft::Epoch(number_named(members, "incarnation")));
    if (members.status == 0) {
      all_answered = false;
    } else if (read == 200 || read == 404) {
      return newest;
    }
  }
  return all_answered || !has_history ? std::optional(newest) : std::nullopt;
}

}  // namespace

raft::Epoch find_incarnation(const Plan& plan, std::uint64_t id, const std::string& token) {
  const auto began = std::chrono::steady_clock::now();
  for (bool has_told = false;; std::this_thread::sleep_for(kRetryPause)) {
    if (const auto stored = incarnation_of(plan, id)) return *stored;
    if (const auto told = ask_for_incarnation(plan, id, token)) return *told;
    if (has_told || std::chrono::steady_clock::now() < began + kSilentWait) continue;
    has_told = true;
    std::cerr
        << "member " + std::to_string(id) +
               ": waits until a member with a majority answers over HTTP, to learn whether this id was used "
               "before. If it never was, you can write 0 into " +
               plan.directory_of(id) + ".starts\n";
  }
}

}  // namespace cluster
