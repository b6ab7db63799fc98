#include "simulation/node_process.h"

#include <algorithm>
#include <utility>

#include "raft/inspection.h"
#include "raft/message.h"
#include "simulation/run.h"

namespace raftarium::simulation {

NodeProcess::NodeProcess(Run& run, Host& host, raft::Config config, member::Options options,
                         std::uint32_t life, std::shared_ptr<AppliedState> database)
    : Process(run, host),
      config_(std::move(config)),
      options_(std::move(options)),
      applied_(database != nullptr ? std::move(database) : std::make_shared<AppliedState>()),
      waiting_(life, options_.request_timeout_ticks),
      max_apply_lag_(run.dice.one_of({0U, 100U, 3000U})) {
  // A plain loop stops at a full disk, and has no thread for syncs.
  options_.wal.waits_for_room = options_.wal.syncs_beside = false;
}

raft::Storage::InitialState NodeProcess::Log::initial_state() const {
  return {process_.storage_->hard_state(), process_.applied_->configurations.back().configuration};
}

base::Status NodeProcess::start() {
  const auto exists = storage::DurableStorage::exists(disk_);
  if (!exists) return exists.error();
  const storage::Identity identity{options_.cluster, config_.id};
  auto opened = *exists ? storage::DurableStorage::open(disk_, identity, options_.wal)
                        : storage::DurableStorage::create(disk_, identity, options_.wal, options_.first);
  if (!opened) return opened.error();
  storage_ = std::move(*opened);
  const raft::Snapshot& snapshot = *storage_->snapshot().snapshot;
  if (applied_->configurations.empty() || snapshot.index > applied_->index) load(snapshot);
  config_.applied = applied_->index;
  auto node = raft::RawNode::create(config_, log_, this);
  if (!node) return node.error();
  node_ = std::move(*node);
  after(0, [this] { publish(); });
  return {};
}

void NodeProcess::observe(const raft::Event& event) {
  output_.events.push_back(event);
  if (event.kind == raft::Event::Kind::SnapshotRestored) restored_ = event.entry.index;
}

// The checks take a restarted member to begin at its snapshot.
void NodeProcess::tell_what_was_applied() {
  member::Output earlier;
  const raft::Index snapshot = storage_->report().snapshot.index;
  if (config_.applied <= snapshot) return;
  for (const raft::Entry& entry :
       storage_->entries(snapshot + 1, config_.applied + 1, raft::kNoLimit).entries)
    earlier.committed.push_back(entry);
  for (const member::Configured& configured : applied_->configurations) {
    if (configured.index > snapshot) earlier.configurations.push_back(configured);
  }
  run_.publish(*this, earlier);
}

// Call after each call of the core, so that the checks see its events together with their effects.
void NodeProcess::publish() {
  if (!std::exchange(has_told_applied_, true)) tell_what_was_applied();
  if (waiting_.has_unasked()) {
    waiting_.ask_reads([this](member::ReadMode /*mode*/, std::uint64_t context) {
      node_->read_index(context);
      return raft::Index();
    });
  }
  raft::Index first_new = node_->last_index() + 1;
  for (const raft::Event& event : output_.events) {
    if (event.kind == raft::Event::Kind::EntriesAppended)
      first_new = std::min(first_new, event.entry.index + 1 - event.count);
  }
  for (const raft::Entry& entry :
       node_->entries(first_new, node_->last_index() + 1, raft::kNoLimit).entries)
    output_.appended.push_back(entry);
  waiting_.read_from(applied_->machine, applied_->index);
  waiting_.take(output_.finished, output_.answers);
  run_.publish(*this, std::exchange(output_, {}));
  if (node_->has_ready() && !std::exchange(is_handling_ready_, true))
    after(run_.thread_time(), [this] { handle_ready(); });
}

void NodeProcess::handle_ready() {
  const raft::Ready ready = node_->ready();
  for (const raft::ReadState& read : ready.read_states) waiting_.answered(read.context, read.index);
  if (!config_.async_storage_writes) {
    enqueue(writes_, [this, ready] {
      save(storage::save_of(ready));
      if (!is_alive()) return;
      output_.messages = ready.messages;
      enqueue(applies_, [this, entries = ready.committed_entries] {
        apply(entries);
        publish();
        node_->advance();
        is_handling_ready_ = false;
      });
    });
    return publish();
  }
  for (const raft::Message& message : ready.messages) {
    if (message.to == raft::kAppendThread) {
      enqueue(writes_, [this, message] {
        save(storage::save_of(message));
        if (is_alive()) deliver(message.responses);
      });
    } else if (message.to == raft::kApplyThread) {
      enqueue(applies_, [this, message] {
        apply(message.entries);
        deliver(message.responses);
      });
    } else {
      output_.messages.push_back(message);
    }
  }
  is_handling_ready_ = false;
  publish();
}

void NodeProcess::enqueue(Queue& queue, std::function<void()> work) {
  queue.push_back(std::move(work));
  if (queue.size() == 1) work_on(queue);
}

void NodeProcess::work_on(Queue& queue) {
  const bool lags = &queue == &applies_ && run_.dice.one_in(config_.async_storage_writes ? 2 : 16);
  after(lags ? run_.lag(max_apply_lag_) : run_.disk_time() / 4, [this, &queue] {
    queue.front()();
    queue.pop_front();
    if (!queue.empty()) work_on(queue);
    publish();
  });
}

void NodeProcess::save(const storage::Save& save) {
  // Other storage writes the entries first, and then the hard state. This one needs their term before them.
  storage::Save rest = save;
  if (!save.snapshot && !save.entries.empty() && !save.hard_state.is_empty() && !run_.dice.one_in(4)) {
    storage::Save first = save;
    first.hard_state.commit = std::max(saved_commit_, storage_->hard_state().commit);
    if (auto status = storage_->save(first); !status) return give_up(status.error());
    rest.entries = {};
  }
  if (auto status = storage_->save(rest); !status) return give_up(status.error());
  saved_commit_ = std::max(saved_commit_, save.hard_state.commit);
  if (save.snapshot != nullptr) load(*save.snapshot);
}

void NodeProcess::load(const raft::Snapshot& snapshot) {
  base::WholePart source(snapshot.data);
  const bool is_first = snapshot.index == options_.first->index;
  *applied_ = {is_first ? Register() : *Register::load(source),
               snapshot.index,
               {{snapshot.index, snapshot.conf_state}}};
  waiting_.restored(snapshot.index, applied_->machine);
}

void NodeProcess::apply(const raft::Entries& entries) {
  for (const raft::Entry& entry : entries) {
    std::optional<raft::ConfState> configuration;
    if (entry.type != raft::EntryType::Normal)
      configuration =
          node_->apply_conf_change(*raft::decode_conf_change(entry.data, entry.type), entry.index);
    if (entry.index <= restored_) continue;  // a snapshot has overtaken it
    output_.committed.push_back(entry);
    applied_->index = entry.index;
    waiting_.committed(entry.id());
    if (configuration) {
      applied_->configurations.push_back({entry.index, *configuration});
      output_.configurations.push_back(applied_->configurations.back());
    } else if (!entry.data.empty()) {
      const kv::Command command = *kv::decode(entry.data);
      waiting_.applied(entry.id(), command, applied_->machine.apply(entry.index.value(), command));
    }
  }
}

void NodeProcess::deliver(const raft::Responses& responses) {
  for (const raft::Message& response : responses) {
    if (response.to == config_.id) {
      publish();
      node_->step(response);
    } else {
      output_.messages.push_back(response);
    }
  }
}

// The guide asks for a snapshot from after each change, if the log has been compacted.
void NodeProcess::make_snapshot() {
  const raft::Index index = applied_->index;
  const bool is_new = index > storage_->snapshot().snapshot->index && index <= node_->applied();
  // tell_what_was_applied() needs the log as it was at the start.
  if (!is_new || !has_told_applied_ || raft::is_installing_snapshot(*node_)) return;
  base::GatheredParts data;
  static_cast<void>(applied_->machine.save(data));
  const base::Status status = storage_->create_snapshot(
      index, applied_->configurations.back().configuration, base::Bytes(data.take()));
  if (storage_->failed()) return give_up(*storage_->failure());
  if (status) storage_->compact(index - std::min(index.value(), options_.snapshot.keep_entries));
}

void NodeProcess::tick() {
  node_->tick();
  waiting_.tick();
  if (run_.dice.one_in(10)) waiting_.ask_again();
  publish();
  const raft::Index snapshot = storage_->snapshot().snapshot->index;
  const bool is_due = options_.snapshot.entries > 0 && applied() >= snapshot + options_.snapshot.entries;
  const bool is_outdated =
      snapshot > options_.first->index && snapshot < applied_->configurations.back().index;
  if (is_due || is_outdated) make_snapshot();
}

void NodeProcess::receive(const raft::Message& message) {
  node_->step(message);
  publish();
}

member::Ticket NodeProcess::write(const kv::Command& command) {
  const base::Bytes data = kv::encode(command);
  if (data.size() > storage::kMaxEntryBytes) return waiting_.refuse_write(raft::Refusal::TooLarge);
  // No-op entries fill up the batch.
  std::vector<base::Bytes> batch(1 +
                                 (run_.dice.one_in(8) ? run_.dice.below(raft::kMaxMessageEntries + 2) : 0));
  batch.back() = data;
  const raft::Refusal refusal = node_->propose(std::move(batch));
  std::optional<raft::EntryId> entry;
  if (node_->role() == raft::Role::Leader) entry = {node_->term(), node_->last_index()};
  publish();
  return refusal == raft::Refusal::None ? waiting_.wait_for_write(command, entry)
                                        : waiting_.refuse_write(refusal);
}

member::Ticket NodeProcess::read(member::ReadMode mode, const kv::Range& range) {
  after(0, [this] { publish(); });
  return waiting_.wait_for_read(mode, range);
}

raft::Refusal NodeProcess::propose_conf_change(const raft::ConfChange& change) {
  // Without the core's check, the program must itself allow only one change at a time.
  if (config_.disable_conf_change_validation) return raft::Refusal::ConfChangePending;
  const raft::Refusal refusal = node_->propose_conf_change(change);
  publish();
  return refusal;
}

void NodeProcess::report_snapshot(raft::NodeId peer, bool ok) {
  node_->report_snapshot(peer, ok);
  publish();
}

void NodeProcess::call_anything() {
  const raft::NodeId peer = run_.any_host();
  switch (run_.dice.below(5)) {
    case 0:
      node_->transfer_leadership(peer);
      break;
    case 1:
      node_->report_unreachable(peer);
      break;
    case 2:
      node_->forget_leader();
      break;
    case 3:
      make_snapshot();
      break;
    default:
      if (may_campaign(config_, *node_)) node_->campaign();
  }
  publish();
}

void NodeProcess::check_machine() const {
  run_.referee.check_machine(config_.id, applied_->machine, applied());
}

}  // namespace raftarium::simulation
