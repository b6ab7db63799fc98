#pragma once
// Programs: members as a user's program has them, with Config::recommended() and only the options that start() demands.
// Messages are encoded, and arrive at once.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "member/basic_member_inl.h"
#include "member/member.h"
#include "raft/message.h"
#include "storage/memory_disk.h"
#include "support/test.h"

namespace raftarium::member {

inline std::shared_ptr<const raft::Snapshot> first_with(const std::vector<std::uint64_t>& voters) {
  raft::Snapshot first;
  for (const std::uint64_t id : voters) first.conf_state.voters.emplace_back(id);
  return std::make_shared<const raft::Snapshot>(std::move(first));
}

inline std::vector<std::uint64_t> ids_up_to(std::uint64_t count) {
  std::vector<std::uint64_t> ids;
  for (std::uint64_t id = 1; id <= count; ++id) ids.push_back(id);
  return ids;
}

class Programs {
 public:
  using Id = std::uint64_t;
  struct Program {
    storage::MemoryDisk disk;
    std::optional<Member> member;
    Output output;
  };

  // Starts nobody.
  Programs() = default;
  // Founds a cluster of the members 1 to `count`, which member 1 leads.
  explicit Programs(Id count) { found(count); }

  void found(Id count) {
    options.first = first_with(ids_up_to(count));
    for (Id id = 1; id <= count; ++id) start_new(id);
    (*this)[1].campaign();
    settle();
    REQUIRE(leader() == 1);
  }

  Member& operator[](Id id) { return *programs.at(id).member; }
  base::Status try_start(Id id, bool is_first) {
    raft::Config config = raft::Config::recommended(raft::NodeId(id));
    Options own = options;
    if (is_first) own.must_exist = false;
    adjust(config, own);
    auto started = Member::start(config, programs[id].disk, own);
    if (!started) return started.error();
    programs[id].member = std::move(*started);
    return {};
  }
  void start(Id id, bool is_first = false) {
    const base::Status status = try_start(id, is_first);
    REQUIRE_MESSAGE(status.ok(), status.error().message);
  }
  // With an empty disk.
  void start_new(Id id) {
    stop(id);
    programs[id].disk.wipe();
    start(id, true);
  }
  void stop(Id id) {
    programs[id].member.reset();
    programs[id].disk.kill();
    programs[id].output.clear();
  }
  // Only these members reach each other from now on, and only the others each other.
  void split(std::set<Id> side) {
    loses = [side = std::move(side)](const raft::Message& message) {
      return side.contains(message.from.value()) != side.contains(message.to.value());
    };
  }
  void heal() { split({}); }

  void settle() {
    for (bool has_sent = true; std::exchange(has_sent, false);) {
      for (auto& [id, program] : programs) has_sent = (runs(id) && work(program)) || has_sent;
    }
  }
  void tick(int ticks) {
    for (; ticks > 0; --ticks) {
      now_us += kTickUs;
      for (auto& [id, program] : programs) {
        if (runs(id)) program.member->tick();
      }
      settle();
    }
  }
  // The one with the highest term, or 0.
  Id leader() {
    Id newest = 0;
    for (auto& [id, program] : programs) {
      if (leads(id) && (newest == 0 || program.member->node().term() > (*this)[newest].node().term()))
        newest = id;
    }
    return newest;
  }
  bool leads(Id id) { return runs(id) && (*this)[id].node().role() == raft::Role::Leader; }

  Finished write(Id id, const kv::Command& command) {
    return await((*this)[id].submit(command), programs[id].output.finished);
  }
  bool put(Id id, const std::string& key, const std::string& value) {
    return write(id, {.key = key, .value = value}).end == RequestEnd::Committed;
  }
  Answer read(Id id, const std::string& key, ReadMode mode = ReadMode::Linearizable) {
    return await((*this)[id].read(mode, {.from = key, .to = kv::key_end(key)}),
                 programs[id].output.answers);
  }
  // The value, "(none)" or "(no answer)".
  std::string get(Id id, const std::string& key, ReadMode mode = ReadMode::Linearizable) {
    const Answer answer = read(id, key, mode);
    if (answer.end != RequestEnd::Committed) return "(no answer)";
    return answer.result.found.empty() ? "(none)" : answer.result.found[0].value;
  }
  raft::Refusal change(Id through, raft::ConfChangeType type, Id id) {
    const raft::Refusal refusal =
        (*this)[through].propose_conf_change({.changes = {{type, raft::NodeId(id)}}});
    tick(3);
    return refusal;
  }
  void add(Id id) { REQUIRE(change(leader(), raft::ConfChangeType::AddNode, id) == raft::Refusal::None); }
  void remove(Id id) {
    REQUIRE(change(leader(), raft::ConfChangeType::RemoveNode, id) == raft::Refusal::None);
  }

  static constexpr std::int64_t kTickUs = 100'000;
  std::int64_t now_us = 0;
  std::map<Id, Program> programs;
  std::set<Id> paused;  // they get neither ticks nor messages
  Options options{.first = first_with({1, 2, 3}),
                  .cluster = 42,
                  .wal = {.segment_bytes = 1U << 16U},
                  .first_start = FirstStart::Found};
  std::function<void(raft::Config&, Options&)> adjust = [](raft::Config&, Options&) {};
  // May also change the message.
  std::function<bool(raft::Message&)> loses = [](raft::Message&) { return false; };

 private:
  bool runs(Id id) const { return programs.contains(id) && programs.at(id).member && !paused.contains(id); }
  bool work(Program& program) {
    Member& member = *program.member;
    for (member.pump(program.output); member.wants_sync(); member.pump(program.output)) member.sync_now();
    std::vector<raft::Message> messages = std::exchange(program.output.messages, {});
    for (raft::Message& message : messages) {
      const bool arrives = runs(message.to.value()) && !loses(message);
      if (arrives) (*this)[message.to.value()].step(raft::decode_message(raft::encode(message)).value());
      if (message.snapshot != nullptr) member.report_snapshot(message.to, arrives);
    }
    return !messages.empty();
  }
  template <class Result>
  Result await(Ticket ticket, const std::vector<Result>& results) {
    for (settle();; tick(1)) {
      for (const Result& result : results) {
        if (result.ticket == ticket) return result;
      }
    }
  }
};

inline bool mentions(const std::string& text, const char* part) { return text.contains(part); }

}  // namespace raftarium::member
