// How a core starts: it checks its configuration, and loads the persistent state.

#include <string>

#include "raft/bug_switches.h"

namespace raftarium::raft {

base::Status check(const Config& config) {
  const auto refuse = [](const std::string& what) { return base::Error{"raft configuration: " + what}; };
  if (config.id == kNone) return refuse("id: expected a member from 1, got 0");
  if (is_storage_thread(config.id)) return refuse("id: this number is reserved for a storage thread");
  if (config.heartbeat_ticks <= 0) {
    return refuse("heartbeat_ticks: expected more than 0, got " + std::to_string(config.heartbeat_ticks));
  }
  if (config.election_ticks <= config.heartbeat_ticks) {
    return refuse("election_ticks: expected more than heartbeat_ticks (" +
                  std::to_string(config.heartbeat_ticks) + "), got " +
                  std::to_string(config.election_ticks));
  }
  if (config.election_max_ticks != 0 && config.election_max_ticks < config.election_ticks) {
    return refuse("election_max_ticks: expected 0, or at least election_ticks (" +
                  std::to_string(config.election_ticks) + "), got " +
                  std::to_string(config.election_max_ticks));
  }
  if (config.max_inflight_msgs <= 0) {
    return refuse("max_inflight_msgs: expected more than 0, got " +
                  std::to_string(config.max_inflight_msgs));
  }
  if (config.max_inflight_bytes != 0 && config.max_inflight_bytes < config.max_size_per_msg) {
    return refuse("max_inflight_bytes: expected at least max_size_per_msg (" +
                  std::to_string(config.max_size_per_msg) + "), got " +
                  std::to_string(config.max_inflight_bytes));
  }
  if (config.read_only == ReadOnlyMode::LeaseBased && !config.check_quorum) {
    return refuse("read_only: lease-based reads need check_quorum, which is off");
  }
  if (config.hook != nullptr && config.dialect != Dialect::paper())
    return refuse("hook: needs the paper's dialect, without options");
  if (config.wait_after_restart && !config.check_quorum) {
    return refuse("wait_after_restart: needs check_quorum, which is off");
  }
  return {};
}

namespace {

Config with_defaults(Config config) {
  if (config.max_committed_size_per_ready == 0) {
    config.max_committed_size_per_ready = std::max<std::uint64_t>(config.max_size_per_msg, 1);
  }
  if (config.max_uncommitted_size == 0) config.max_uncommitted_size = kNoLimit;
  if (config.max_inflight_bytes == kNoLimit) config.max_inflight_bytes = 0;
  if (!config.dialect.has(DialectOption::AnnounceCommits)) config.announce_commits = false;
  if (config.read_only == ReadOnlyMode::LeaseBased) config.wait_after_restart = true;
  BugSwitches::weaken(config);
  return config;
}

}  // namespace

Core::Core(const Config& config, const Storage& storage, Observer* observer)
    : config_(with_defaults(config)),
      observer_(observer),
      prng_(config.seed, config.id.value()),
      log_(storage, config_.max_committed_size_per_ready),
      tracker_(config_.max_inflight_msgs, config_.max_inflight_bytes),
      read_only_(config_.election_ticks) {
  set_incarnation(config.incarnation);
  choose_rules();
}

base::Result<std::unique_ptr<Core>> Core::create(const Config& config, const Storage& storage,
                                                 Observer* observer) {
  if (auto status = check(config); !status) return status.error();
  if (const Index last = storage.last_index(); last > kMaxIndex) {
    return base::Error{"raft storage: expected entries up to " + std::to_string(kMaxIndex.value()) +
                       " at most, got " + std::to_string(last.value())};
  }
  std::unique_ptr<Core> raft(new Core(config, storage, observer));
  const auto initial = storage.initial_state();
  auto configured = restore_configuration(raft->tracker_, raft->log_.last_index(), initial.conf_state);
  if (!configured) {
    return base::Error{"raft storage: configuration " + describe(initial.conf_state) + ": " +
                       configured.error().message};
  }
  raft->switch_to(std::move(*configured), std::max(config.applied, raft->log_.applied()));
  if (!initial.hard_state.is_empty()) {
    if (auto status = raft->load_state(initial.hard_state); !status) return status.error();
  }
  if (!config.applied.is_zero()) {
    if (config.applied < raft->log_.applied() || config.applied > raft->log_.last_index()) {
      return base::Error{"raft configuration: applied: expected " +
                         std::to_string(raft->log_.applied().value()) + " to " +
                         std::to_string(raft->log_.last_index().value()) + " (the last index), got " +
                         std::to_string(config.applied.value())};
    }
    raft->log_.commit_to(config.applied);
    raft->log_.applied_to(config.applied, 0);
  }
  const bool was_there = !raft->term_.is_zero();
  if (was_there && raft->config_.wait_after_restart) raft->vote_holdoff_ticks_ = config.election_ticks;
  raft->commit_to_store_ = raft->searched_for_changes_ = raft->log_.committed();
  raft->become_follower(raft->term_, kNone);
  raft->report(&Reporter::started);
  return raft;
}

// The stored commit index may be behind the snapshot and Config::applied, because it is not synced, and the paper does
// not store it at all.
base::Status Core::load_state(const HardState& state) {
  if (state.commit > log_.last_index()) {
    return base::Error{
        "raft storage: hard state says commit " + std::to_string(state.commit.value()) +
        ", but the log reaches from " + std::to_string(log_.committed().value()) + " to " +
        std::to_string(log_.last_index().value()) +
        ": entries were lost; keep these files; start the other members if they are stopped; if they have a majority, "
        "replace the member, because an older copy of its files is not safe"};
  }
  log_.commit_to(state.commit);
  term_ = state.term;
  vote_ = state.vote;
  has_durable_term_ = !state.term.is_zero();
  durable_commit_ = state.commit;
  return {};
}

std::unique_ptr<Core> Core::clone() const {
  std::unique_ptr<Core> copy(new Core(*this));
  copy->choose_rules();
  return copy;
}

void Core::rebind(const Storage& storage, Observer* observer) {
  log_.rebind(storage);
  observer_ = observer;
}

void Core::bootstrap(const std::vector<NodeId>& peers) {
  become_follower(Term(1), kNone);
  std::vector<Entry> entries;
  for (const NodeId peer : peers) {
    ConfChange change;
    change.v1 = true;
    change.changes = {{ConfChangeType::AddNode, peer}};
    entries.push_back({Term(1), Index(entries.size() + 1), EntryType::ConfChange, encode(change)});
  }
  log_.append(Entries(entries));
  log_.commit_to(Index(entries.size()));
  for (const NodeId peer : peers) apply_conf_change({.changes = {{ConfChangeType::AddNode, peer}}});
}

}  // namespace raftarium::raft
