// The core in the paper's dialect against figure_2_model.h. Both get the same random schedule, and after each step all
// messages and the whole state must agree.

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "figure_2_model.h"
#include "raft/message.h"
#include "raft/raft.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::raft {
namespace {

using figure_2::Rpc;

// What a server and a message come to in both. Numbers are cheaper than texts, and 10,000 schedules have many steps.
using Facts = std::vector<std::uint64_t>;

Facts facts_of(const Rpc& rpc) {
  const bool is_vote = rpc.kind == Rpc::Kind::RequestVote;
  if (rpc.is_reply) {
    const auto type = is_vote ? MessageType::MsgVoteResp : MessageType::MsgAppResp;
    // The core has no calls, so its reply names the request by an index.
    const bool has_index = !is_vote && rpc.term == rpc.reply_term;
    const std::uint64_t index = rpc.log_index + (rpc.success ? rpc.entries.size() : 0);
    return {static_cast<std::uint64_t>(type),
            rpc.to,
            rpc.from,
            rpc.reply_term,
            has_index ? index : 0,
            rpc.success};
  }
  const auto type = is_vote ? MessageType::MsgVote : MessageType::MsgApp;
  Facts facts{static_cast<std::uint64_t>(type),
              rpc.from,
              rpc.to,
              rpc.term,
              rpc.log_index,
              rpc.log_term,
              rpc.leader_commit};
  for (const figure_2::LogEntry& entry : rpc.entries)
    facts.insert(facts.end(), {entry.term, std::stoull(entry.command)});
  return facts;
}

Facts facts_of(const Message& message) {
  Facts facts{static_cast<std::uint64_t>(message.type), message.from.value(), message.to.value(),
              message.term.value(), message.index.value()};
  if (is_response(message.type)) {
    facts.push_back(message.reject ? 0 : 1);
    return facts;
  }
  facts.insert(facts.end(), {message.log_term.value(),
                             message.type == MessageType::MsgApp ? message.commit.value() : 0});
  for (const Entry& entry : message.entries)
    facts.insert(facts.end(), {entry.term.value(), entry.data.empty() ? 0 : std::stoull(entry.data.str())});
  return facts;
}

Facts facts_of(const figure_2::Server& server) {
  Facts facts{static_cast<std::uint64_t>(server.state),
              server.current_term,
              server.voted_for,
              server.commit_index,
              server.last_applied,
              server.timer,
              server.last_log_index()};
  for (std::size_t index = 1; index < server.log.size(); ++index)
    facts.insert(facts.end(), {server.log[index].term, std::stoull(server.log[index].command)});
  for (const std::string& command : server.state_machine) facts.push_back(std::stoull(command));
  if (server.state != figure_2::State::Leader) return facts;
  for (const auto& [follower, next] : server.next_index)
    facts.insert(facts.end(), {next, server.match_index.at(follower)});
  return facts;
}

// A core with a disk that is synced after each step.
class CoreServer {
 public:
  CoreServer(const Config& config, std::size_t servers) : config_(config) {
    Snapshot first;
    for (std::size_t id = 1; id <= servers; ++id) first.conf_state.voters.emplace_back(id);
    storage_.apply_snapshot(std::make_shared<const Snapshot>(first));
    restart();
  }

  RawNode& node() { return *node_; }
  void restart() {
    applied_.clear();
    node_ = RawNode::create(config_, storage_).value();
  }

  // Returns the messages of the last step, as they come off the wire.
  std::vector<Message> work() {
    std::vector<Message> sent;
    while (node_->has_ready()) {
      const Ready ready = node_->ready();
      storage_.append(ready.entries);
      if (!ready.hard_state.is_empty()) storage_.set_hard_state(ready.hard_state);
      for (const Entry& entry : ready.committed_entries)
        applied_.push_back(entry.data.empty() ? 0 : std::stoull(entry.data.str()));
      for (const Message& message : ready.messages) route(message, sent);
      if (!config_.async_storage_writes) node_->advance();
    }
    return sent;
  }

  Facts facts() const {
    const Status status = node_->status();
    const bool leads = status.soft_state.role == Role::Leader;
    const int timer = leads ? status.heartbeat_elapsed_ticks : status.election_elapsed_ticks;
    Facts facts{static_cast<std::uint64_t>(status.soft_state.role),
                status.hard_state.term.value(),
                status.hard_state.vote.value(),
                status.hard_state.commit.value(),
                status.applied.value(),
                static_cast<std::uint64_t>(timer),
                status.last_index.value()};
    for (const Entry& entry : node_->entries(Index(1), status.last_index + 1, kNoLimit).entries)
      facts.insert(facts.end(),
                   {entry.term.value(), entry.data.empty() ? 0 : std::stoull(entry.data.str())});
    facts.append_range(applied_);
    for (const ProgressView& peer : status.progress) {
      if (peer.id != status.id) facts.insert(facts.end(), {peer.next.value(), peer.match.value()});
    }
    return facts;
  }

 private:
  void route(const Message& message, std::vector<Message>& sent) {
    if (is_storage_thread(message.to)) {
      for (const Message& response : message.responses) route(response, sent);
    } else if (message.to == node_->id()) {
      node_->step(message);
    } else {
      sent.push_back(decode_message(encode(message)).value());
    }
  }

  Config config_;
  MemoryStorage storage_;
  std::optional<RawNode> node_;
  std::vector<std::uint64_t> applied_;
};

// How often the schedules have reached the cases that matter.
using Reached = std::map<std::string, std::uint64_t>;

class Lockstep {
 public:
  Lockstep(std::uint64_t seed, Dialect dialect, Reached& reached) : prng_(seed), reached_(reached) {
    const std::size_t servers = 1 + prng_.below(5);
    for (std::size_t id = 1; id <= servers; ++id) {
      Config config;
      config.id = NodeId(id);
      config.election_ticks = 4 + static_cast<int>(prng_.below(6));
      config.heartbeat_ticks = 2;
      config.election_max_ticks = config.election_ticks;
      config.async_storage_writes = seed % 2 == 0;
      config.dialect = dialect;
      config.no_op_entry = false;
      cores_.push_back(std::make_unique<CoreServer>(config, servers));
      models_.push_back({id, servers, static_cast<std::size_t>(config.election_ticks), 2});
    }
    loss_percent_ = prng_.below(30);
    tick_percent_ = 5 + prng_.below(30);
  }

  // Returns the first step after which the two differ, or nullopt.
  std::optional<int> play(int steps) {
    for (int step = 0; step < steps; ++step) {
      if (!compare(take_step())) return step;
    }
    return std::nullopt;
  }

 private:
  // Returns the position of the server that has taken the step.
  std::size_t take_step() {
    const std::size_t at = prng_.below(static_cast<std::uint32_t>(models_.size()));
    const std::uint32_t dice = prng_.below(100);
    if (dice < 1) {
      ++reached_["restart"];
      models_[at].restart();
      cores_[at]->restart();
    } else if (dice < 3) {
      isolated_ = isolated_ == 0 ? at + 1 : 0;
    } else if (dice < 12) {
      const std::string command = std::to_string(++commands_);
      models_[at].submit(command);
      cores_[at]->node().propose(base::Bytes(command));
    } else if (dice < 12 + tick_percent_ || network_.empty()) {
      models_[at].tick();
      cores_[at]->node().tick();
    } else {
      return deliver().value_or(at);
    }
    return at;
  }

  // Mostly takes one of the newest messages, so that others get very old.
  std::optional<std::size_t> deliver() {
    const auto size = static_cast<std::uint32_t>(network_.size());
    const std::size_t chosen = size - 1 - prng_.below(prng_.below(6) == 0 ? size : std::min(size, 6U));
    const auto [rpc, message] = network_[chosen];
    const bool is_duplicated = prng_.below(10) == 0;
    if (!is_duplicated) network_.erase(network_.begin() + static_cast<std::ptrdiff_t>(chosen));
    if (prng_.below(100) < loss_percent_ || rpc.from == isolated_ || rpc.to == isolated_)
      return std::nullopt;
    figure_2::Server& model = models_[rpc.receiver() - 1];
    const figure_2::Server before = model;
    model.receive(rpc);
    cores_[model.id - 1]->node().step(message);
    note(before, rpc, model);
    return model.id - 1;
  }

  void note(const figure_2::Server& before, const Rpc& rpc, const figure_2::Server& after) {
    const bool is_append = rpc.kind == Rpc::Kind::AppendEntries;
    if (after.commit_index > before.commit_index) ++reached_["commit"];
    if (rpc.is_reply) {
      if (is_append && !after.outbox.empty()) ++reached_["step back"];
      return;
    }
    const bool success = after.outbox.back().success;
    if (rpc.term < before.current_term) ++reached_[is_append ? "stale AppendEntries" : "stale RequestVote"];
    if (!is_append && !success && rpc.term > before.current_term) ++reached_["vote refused for the log"];
    if (is_append && success && rpc.log_index < before.commit_index) ++reached_["below commitIndex"];
    const std::size_t last = before.last_log_index();
    if (after.last_log_index() < last || after.log[last].term != before.log[last].term)
      ++reached_["truncation"];
  }

  bool compare(std::size_t at) {
    const std::vector<Message> sent = cores_[at]->work();
    const std::vector<Rpc> expected = std::exchange(models_[at].outbox, {});
    if (sent.size() != expected.size() || cores_[at]->facts() != facts_of(models_[at])) return false;
    for (std::size_t i = 0; i < sent.size(); ++i) {
      if (facts_of(sent[i]) != facts_of(expected[i])) return false;
      network_.emplace_back(expected[i], sent[i]);
    }
    return true;
  }

  base::Prng prng_;
  Reached& reached_;
  std::vector<figure_2::Server> models_;
  std::vector<std::unique_ptr<CoreServer>> cores_;
  std::vector<std::pair<Rpc, Message>> network_;
  std::size_t isolated_ = 0;  // the id of a server whose messages are all lost, or 0
  std::uint32_t loss_percent_ = 0;
  std::uint32_t tick_percent_ = 0;
  std::uint64_t commands_ = 0;
};

constexpr int kLockstepSteps = 300;

TEST_CASE("in the paper's dialect, every message and every state is that of Figure 2") {
  const std::uint64_t schedules = test::sized(300, 10'000, 100'000);
  Reached reached;
  for (std::uint64_t seed = 1; seed <= schedules; ++seed) {
    const std::optional<int> step = Lockstep(seed, Dialect::paper(), reached).play(kLockstepSteps);
    REQUIRE_MESSAGE(!step.has_value(), "seed ", seed, " differs in step ", step.value_or(0));
  }
  EXPECT(reached.size() == 8);
  for (const auto& one : reached) EXPECT_MESSAGE(one.second > schedules / 20, one.first, ": ", one.second);
}

TEST_CASE("Figure 2 notices each of etcd's options on elections and replication") {
  // These two concern snapshots and clocks, which the figure does not have.
  const auto is_beyond = [](DialectOption option) {
    return option == DialectOption::SkipKnownSnapshots || option == DialectOption::CoarseTimers;
  };
  for (std::size_t i = 0; i < kDialectOptionCount; ++i) {
    const auto option = static_cast<DialectOption>(i);
    if (is_beyond(option)) continue;
    Reached reached;
    std::uint64_t seed = 1;
    while (seed < 2000 && !Lockstep(seed, Dialect::paper().with(option), reached).play(kLockstepSteps))
      ++seed;
    EXPECT_MESSAGE(seed < 2000, std::string(row_of(option).name));
  }
}

}  // namespace
}  // namespace raftarium::raft
