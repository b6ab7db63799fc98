#pragma once
// The implementation of BasicMember. Include it only to use your own state machine. For our store, member.cpp has
// compiled it already.

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include "base/assertion.h"
#include "member/basic_member.h"
#include "member/startup.h"
#include "storage/snapshot_file.h"

namespace raftarium::member {

template <class T>
void move_out(std::vector<T>& from, std::vector<T>& to) {
  if (from.empty()) return;
  std::move(from.begin(), from.end(), std::back_inserter(to));
  from.clear();
}

// Notes how much of a snapshot load() takes. A machine that expects all of its state in one part would lose the rest
// without an error.
class WatchedSource : public base::PartSource {
 public:
  explicit WatchedSource(base::PartSource& source) : source_(source) {}
  std::uint64_t size() const override { return source_.size(); }
  base::Result<std::string_view> next() override {
    auto part = source_.next();
    if (part) taken_ += part->size();
    return part;
  }
  base::Status is_whole() const {
    if (taken_ == size()) return {};
    return base::Error{"the state machine's load() must take the whole snapshot: expected " +
                       std::to_string(size()) + " bytes, got " + std::to_string(taken_)};
  }

 private:
  base::PartSource& source_;
  std::uint64_t taken_ = 0;
};

template <StateMachine M>
void BasicOutput<M>::clear() {
  messages.clear();
  appended.clear();
  committed.clear();
  applied.clear();
  events.clear();
  finished.clear();
  answers.clear();
  compactions.clear();
  configurations.clear();
  refused_snapshots.clear();
  not_understood.clear();
  mistakes.clear();
}

template <StateMachine M>
BasicMember<M>::BasicMember(const raft::Config& config, storage::Disk& disk,
                            storage::DurableStorage storage, const Options& options)
    : config_(config),
      options_(options),
      disk_(&disk),
      storage_(std::move(storage)),
      machine_(new_machine<M>()),
      requests_(0, options.request_timeout_ticks, options.fixes.has("repeat_reads_together")) {
  config_.async_storage_writes = true;
  config_.fixes = options.fixes;
}

template <StateMachine M>
base::Result<BasicMember<M>> BasicMember<M>::start(const raft::Config& config, storage::Disk& disk,
                                                   const Options& options) noexcept {
  auto storage = open_or_create_log(config, disk, options);
  if (!storage) return storage.error();
  BasicMember member(config, disk, std::move(*storage), options);
  member.random_ = random_token();
  member.requests_.guard();
  if (auto status = member.start_core(); !status) return status.error();
  return member;
}

// NOLINTBEGIN(bugprone-use-after-move): each field is taken once
template <StateMachine M>
template <class Other>
BasicMember<M>::BasicMember(std::in_place_t /*tag*/, Other&& other)
    : config_(std::forward<Other>(other).config_),
      options_(std::forward<Other>(other).options_),
      simulated_(std::forward<Other>(other).simulated_),
      random_(std::forward<Other>(other).random_),
      admission_(std::forward<Other>(other).admission_),
      guards_(std::forward<Other>(other).guards_),
      disk_(std::forward<Other>(other).disk_),
      storage_(std::forward<Other>(other).storage_),
      unwritten_(std::forward<Other>(other).unwritten_),
      writes_(std::forward<Other>(other).writes_),
      answers_(std::forward<Other>(other).answers_),
      syncing_(std::forward<Other>(other).syncing_),
      failure_(std::forward<Other>(other).failure_),
      machine_(no_throw("constructor", [&] { return std::forward<Other>(other).machine_; })),
      applied_(std::forward<Other>(other).applied_),
      addresses_(std::forward<Other>(other).addresses_),
      received_(std::forward<Other>(other).received_),
      received_index_(std::forward<Other>(other).received_index_),
      offered_(std::forward<Other>(other).offered_),
      cached_(std::forward<Other>(other).cached_),
      refused_snapshots_(std::forward<Other>(other).refused_snapshots_),
      recorder_(std::forward<Other>(other).recorder_),
      requests_(std::forward<Other>(other).requests_),
      applied_bytes_(std::forward<Other>(other).applied_bytes_),
      snapshot_tried_(std::forward<Other>(other).snapshot_tried_),
      snapshot_wanted_(std::forward<Other>(other).snapshot_wanted_),
      snapshot_begun_(std::forward<Other>(other).snapshot_begun_),
      forgotten_to_(std::forward<Other>(other).forgotten_to_),
      joiner_waits_(std::forward<Other>(other).joiner_waits_),
      ticks_(std::forward<Other>(other).ticks_),
      commit_at_crash_(std::forward<Other>(other).commit_at_crash_),
      node_(std::forward<Other>(other).node_) {
  if (node_) node_->rebind(storage_, &recorder_);
}
// NOLINTEND(bugprone-use-after-move)

template <StateMachine M>
BasicMember<M>::BasicMember(const BasicMember& other) noexcept : BasicMember(std::in_place, other) {}

template <StateMachine M>
BasicMember<M>::BasicMember(BasicMember&& other) noexcept : BasicMember(std::in_place, std::move(other)) {}

template <StateMachine M>
BasicMember<M>& BasicMember<M>::operator=(BasicMember other) noexcept {
  config_ = std::move(other.config_);
  options_ = std::move(other.options_);
  simulated_ = other.simulated_;
  random_ = other.random_;
  admission_ = std::move(other.admission_);
  guards_ = std::move(other.guards_);
  disk_ = other.disk_;
  storage_ = std::move(other.storage_);
  unwritten_ = std::move(other.unwritten_);
  writes_ = std::move(other.writes_);
  answers_ = std::move(other.answers_);
  syncing_ = other.syncing_;
  failure_ = std::move(other.failure_);
  machine_ = std::move(other.machine_);
  applied_ = other.applied_;
  addresses_ = std::move(other.addresses_);
  received_ = std::move(other.received_);
  received_index_ = other.received_index_;
  offered_ = std::move(other.offered_);
  cached_ = std::move(other.cached_);
  refused_snapshots_ = std::move(other.refused_snapshots_);
  recorder_ = other.recorder_;
  requests_ = std::move(other.requests_);
  applied_bytes_ = other.applied_bytes_;
  snapshot_tried_ = other.snapshot_tried_;
  snapshot_wanted_ = other.snapshot_wanted_;
  snapshot_begun_ = other.snapshot_begun_;
  forgotten_to_ = other.forgotten_to_;
  joiner_waits_ = other.joiner_waits_;
  ticks_ = other.ticks_;
  commit_at_crash_ = other.commit_at_crash_;
  node_ = std::move(other.node_);
  if (node_) node_->rebind(storage_, &recorder_);
  return *this;
}

template <StateMachine M>
void BasicMember<M>::rebind(storage::Disk& disk) {
  disk_ = &disk;
  storage_.rebind(disk);
}

template <StateMachine M>
void BasicMember<M>::crash() noexcept {
  if (node_) commit_at_crash_ = node_->commit();
  node_.reset();
  unwritten_.clear();
  writes_.clear();
  answers_.clear();
  syncing_ = false;
  failure_.reset();
  machine_ = new_machine<M>();
  applied_ = {};
  addresses_.clear();
  received_.reset();
  offered_.reset();
  refused_snapshots_.clear();
  recorder_.events.clear();
  recorder_.mistakes.clear();
  requests_.begin_life();
  applied_bytes_ = 0;
  snapshot_tried_ = {};
  snapshot_wanted_ = false;
  snapshot_begun_ = false;
  guards_ = {};
  forgotten_to_ = {};
  joiner_waits_ = false;
}

template <StateMachine M>
base::Result<M> BasicMember<M>::restore(const raft::Snapshot& snapshot) const {
  const std::uint64_t index = snapshot.index.value();
  const bool is_empty = snapshot.data.empty() && snapshot.stored_bytes == 0;
  const auto initial = [index] {
    M first = new_machine<M>();
    member::skip_to(first, index);
    return first;
  };
  // A later state may really have no bytes.
  if (is_empty && snapshot.index <= options_.first->index) return initial();
  const auto load = [](base::PartSource& source) -> base::Result<M> {
    WatchedSource watched(source);
    auto machine = no_throw("load()", [&] { return M::load(watched); });
    if (!machine) return machine;
    if (auto status = watched.is_whole(); !status) return status.error();
    return machine;
  };
  auto machine = [&]() -> base::Result<M> {
    if (snapshot.stored_bytes == 0) {
      base::WholePart source(snapshot.data);
      return load(source);
    }
    auto file = storage::SnapshotFile::open(*disk_, {snapshot.term, snapshot.index}, std::nullopt);
    if (!file) return file.error();
    return load(*file);
  }();
  if (!machine && is_empty && index == 1) return initial();  // older data directories begin at entry 1
  if constexpr (requires { machine->applied(); }) {
    // Without skip_to(), a machine does not hear of no-op entries and membership changes.
    constexpr bool kSeesEveryIndex = requires { machine->skip_to(index); };
    if (!machine) return machine;
    const auto applied = no_throw("applied()", [&] { return machine->applied(); });
    if (kSeesEveryIndex ? applied != index : applied > index) {
      return base::Error{"snapshot " + std::to_string(index) +
                         ": expected the store as of this index, got it as of " + std::to_string(applied)};
    }
  }
  return machine;
}

template <StateMachine M>
base::Status BasicMember<M>::restart() noexcept {
  RAFTARIUM_CHECK(!running(), "member ", id(), " is running already");
  using LostSaves = storage::DurableStorage::LostSaves;
  auto storage = storage::DurableStorage::open(*disk_, identity(), options_.wal,
                                               is_guarded() ? LostSaves::Refuse : LostSaves::Report,
                                               storage_.vote_copy());
  if (!storage) return storage.error();
  storage_ = std::move(*storage);
  if (auto status = keep_persistent_state(); !status) return status;
  return start_core();
}

template <StateMachine M>
base::Status BasicMember<M>::start_core() {
  const auto life = storage_.begin_life(requests_.life());
  if (!life) return life.error();
  requests_.begin_life(static_cast<std::uint32_t>(*life));
  const raft::Snapshot& snapshot = *storage_.snapshot().snapshot;
  const bool is_cached = cached_ && cached_->snapshot.view() == snapshot.data.view();
  auto machine = is_cached ? base::Result<M>(copy_machine(cached_->machine)) : restore(snapshot);
  if (!machine) return machine.error();
  if (!is_cached) cache_machine(snapshot.data, *machine);
  machine_ = std::move(*machine);
  applied_ = storage_.snapshot().snapshot->index;
  addresses_ = storage_.snapshot().snapshot->conf_state.addresses;
  if (options_.snapshot.beside) storage_.leave_unneeded();
  base::Status status = create_node();
  if (status && is_guarded()) status = start_guards();
  if (!status) node_.reset();
  return status;
}

template <StateMachine M>
base::Status BasicMember<M>::create_node() {
  // The log may begin before the snapshot. Do not apply entries again that the machine already has.
  raft::Config config = config_;
  config.applied = applied_;
  // The core would trust a lease by its ticks alone.
  if (is_guarded() && std::exchange(config.read_only, raft::ReadOnlyMode::Safe) != raft::ReadOnlyMode::Safe)
    config.wait_after_restart = true;
  auto node = raft::RawNode::create(config, storage_, &recorder_);
  if (!node) return node.error();
  node_ = std::move(*node);
  return {};
}

template <StateMachine M>
auto BasicMember<M>::try_to_propose(const Command& command) -> Proposal {
  using raft::Refusal;
  if (const base::Status status = check<M>(command); !status) {
    if (!is_too_large<M>(command)) return {Refusal::NotUnderstood, status.error().message};
    return {Refusal::TooLarge, "the command is too large: " + status.error().message};
  }
  auto data = is_guarded() ? SessionGuard<M>::encode(command, *node_)
                           : no_throw("encode()", [&] { return M::encode(command); });
  if (!data) return {Refusal::NotUnderstood, data.error().message};
  if (data->empty())
    return {Refusal::NotUnderstood,
            "expected a command of at least one byte, got none: an empty entry is a leader's no-op"};
  if (data->size() > storage::kMaxEntryBytes) {  // the log could not keep it
    return {Refusal::TooLarge, "the command is too large: expected at most " +
                                   std::to_string(storage::kMaxEntryBytes) + " bytes, got " +
                                   std::to_string(data->size())};
  }
  if (!is_guarded()) return {node_->propose(std::move(*data))};
  if (failure_) return {Refusal::Stopped, problem()};
  // Every member would stop at such an entry. For our store, check() has ruled that out.
  if constexpr (!std::same_as<M, StoreMachine>) {
    if (const auto decoded = no_throw("decode()", [&] { return M::decode(*data); }); !decoded)
      return {Refusal::NotUnderstood,
              "decode() does not accept what encode() gives: " + decoded.error().message};
  }
  const bool has_session = session_of<M>(command).client != 0;
  if (node_->leader() == raft::kNone) {
    if (!is_admitted()) return {Refusal::NotAdmitted, problem()};
    return {node_->propose(std::move(*data)), problem()};
  }
  // The network may duplicate a forwarded command.
  if (!has_session && node_->role() != raft::Role::Leader) return {Refusal::NeedsSession};
  const std::uint64_t hash = has_session ? SessionGuard<M>::hash_of(*data) : 0;
  return {node_->propose(std::move(*data)), {}, hash};
}

template <StateMachine M>
raft::Refusal BasicMember<M>::refuse(const raft::Message& message, raft::Refusal refusal) {
  recorder_.events.push_back({.kind = raft::Event::Kind::MessageIgnored,
                              .node = id(),
                              .term = node_->term(),
                              .peer = message.from,
                              .message_type = message.type,
                              .seen_term = message.term,
                              .refusal = refusal});
  return refusal;
}

template <StateMachine M>
raft::Refusal BasicMember<M>::refuse_snapshot(const raft::Message& message, const base::Error& why) {
  const raft::Snapshot& snapshot = *message.snapshot;
  std::string text = "the snapshot of entry " + std::to_string(snapshot.index.value()) + " from member " +
                     std::to_string(message.from.value()) + " is not taken: " + why.message;
  const bool in_file = snapshot.stored_bytes > 0;
  if (in_file) {
    text += "; its " + std::to_string(snapshot.stored_bytes) +
            " bytes do not travel in the message, so copy its file before step()";
  }
  refused_snapshots_.push_back(std::move(text));
  return refuse(message, in_file ? raft::Refusal::SnapshotNotHere : raft::Refusal::NotUnderstood);
}

template <StateMachine M>
raft::Refusal BasicMember<M>::step(const raft::Message& message) noexcept {
  if (const auto refusal = is_guarded() ? screen(message) : std::nullopt) return *refusal;
  for (const raft::Entry& entry : message.entries) {
    if (entry.data.size() > storage::kMaxEntryBytes) return refuse(message, raft::Refusal::Malformed);
    // Reject unreadable commands before they are in the log, where they would stop this member.
    const bool proposed =
        message.type == raft::MessageType::MsgProp && entry.type == raft::EntryType::Normal;
    if (!proposed || entry.data.empty()) continue;
    const auto command = no_throw("decode()", [&] { return M::decode(entry.data); });
    if (!command) return refuse(message, raft::Refusal::NotUnderstood);
    if (!is_guarded() || message.entries.size() > 1) continue;
    if (auto corrected = SessionGuard<M>::correct_forwarded(*command, *node_)) [[unlikely]] {
      raft::Message proposal = message;
      proposal.entries = std::vector<raft::Entry>{{.data = std::move(*corrected)}};
      return node_->step(proposal);
    }
  }
  const raft::Snapshot* snapshot =
      message.type == raft::MessageType::MsgSnap ? message.snapshot.get() : nullptr;
  if (snapshot == nullptr) return node_->step(message);
  const auto own = node_->term_of(snapshot->index);
  const bool in_log = own.error == raft::StorageError::None && own.term == snapshot->term;
  if (in_log || snapshot->index <= node_->commit()) return step_known_snapshot(message);
  auto machine = restore(*snapshot);
  if (!machine) return refuse_snapshot(message, machine.error());
  const raft::Refusal refusal = node_->step(message);
  if (node_->commit() == snapshot->index) {
    received_ = std::move(*machine);
    received_index_ = snapshot->index;
  }
  return refusal;
}

template <StateMachine M>
Ticket BasicMember<M>::submit(const Command& command) noexcept {
  const bool leads = node_->role() == raft::Role::Leader;
  // Only the leader can recognise a write without a session (requests.h).
  if (!leads && session_of<M>(command).client == 0 && node_->leader() != raft::kNone && !failure_)
    return requests_.refuse_write(raft::Refusal::NeedsSession);
  Proposal proposal = try_to_propose(command);
  if (proposal.refusal != raft::Refusal::None)
    return requests_.refuse_write(proposal.refusal, std::move(proposal.why));
  if (!leads) return requests_.wait_for_write(command, std::nullopt, options_.propose_again, proposal.hash);
  return requests_.wait_for_write(command, raft::EntryId{node_->term(), node_->last_index()}, false,
                                  proposal.hash);
}

template <StateMachine M>
Ticket BasicMember<M>::read(ReadMode mode, const Query& query) noexcept {
  if (failure_) return requests_.refuse_read(mode, raft::Refusal::Stopped, problem());
  if (!is_admitted()) return requests_.refuse_read(mode, raft::Refusal::NotAdmitted, problem());
  const bool alone = node_->leader() == raft::kNone;
  if (mode != ReadMode::Serializable && alone)
    return requests_.refuse_read(mode, raft::Refusal::NoLeader, problem());
  const bool redirects =
      node_->role() != raft::Role::Leader && !config_.dialect.has(raft::DialectOption::ForwardRequests);
  if (mode != ReadMode::Serializable && redirects) return requests_.refuse_read(mode, node_->read_index(0));
  return requests_.wait_for_read(mode, query);
}

template <StateMachine M>
bool BasicMember<M>::tick() noexcept {
  requests_.tick();
  if (!keeps_disk()) return true;
  bool something = (!is_guarded() || counts_tick()) && node_->tick();
  // Requests or answers may be lost, so repeat them.
  if (++ticks_ >= static_cast<std::uint64_t>(config_.election_ticks)) {
    ticks_ = 0;
    requests_.ask_again();
    something = write_waiting() || something;
    something = retry_joiner_snapshot() || something;
  }
  return something || admission_.has_messages() || !requests_.is_quiet() || (failure_ && is_guarded());
}

// Whether a read can be started. A leader must first commit in its term to know what is committed (§8; etcd 7331).
template <StateMachine M>
bool BasicMember<M>::may_ask() const {
  if (node_->role() != raft::Role::Leader) return node_->leader() != raft::kNone;
  // Without a no-op entry, the core appends one when it is asked, and holds the read until then.
  return !config_.no_op_entry || knows_commit();
}

// Returns the read index if a lease allows it, or 0 if it will come in a later Ready.
template <StateMachine M>
raft::Index BasicMember<M>::ask(ReadMode mode, std::uint64_t context) {
  if (mode == ReadMode::Lease && lease_holds()) {
    report_lease_read();
    return node_->commit();
  }
  node_->read_index(context);
  return {};
}

template <StateMachine M>
raft::ConfState BasicMember<M>::configuration() const {
  raft::ConfState configuration = node_->conf_state();
  configuration.addresses = addresses_;
  return configuration;
}

template <StateMachine M>
void BasicMember<M>::skip_to(raft::Index index) {
  member::skip_to(machine_, index.value());
  applied_ = index;
}

// Going on without the entry would make this replica differ from those that know the command.
template <StateMachine M>
void BasicMember<M>::stop_at(const raft::Entry& entry, const base::Error& why, Output& output) {
  if (options_.tell_entries) output.committed.pop_back();
  output.not_understood.push_back({entry.id(), why.message});
  fail({"member " + std::to_string(id().value()) + " cannot decode entry " +
        std::to_string(entry.index.value()) + ": " + why.message +
        "; upgrade this member, and start it again"});
}

template <StateMachine M>
void BasicMember<M>::take_addresses(const std::vector<raft::Address>& news,
                                    const raft::ConfState& configuration) {
  for (const raft::Address& address : news) {
    const auto at = std::ranges::lower_bound(addresses_, address,
                                             [](const auto& a, const auto& b) { return a.node < b.node; });
    if (at != addresses_.end() && at->node == address.node) {
      at->text = address.text;
    } else {
      addresses_.insert(at, address);
    }
  }
  std::erase_if(addresses_, [&](const raft::Address& address) { return !configuration.has(address.node); });
}

template <StateMachine M>
void BasicMember<M>::apply_change(const raft::Entry& entry, Output& output) {
  const auto change = raft::decode_conf_change(entry.data, entry.type);
  if (!change) return stop_at(entry, change.error(), output);
  raft::ConfState configuration = node_->apply_conf_change(
      *change, config_.fixes.has("snapshot_after_joining") ? entry.index : raft::Index());
  take_addresses(raft::addresses_in(change->context), configuration);
  configuration.addresses = addresses_;
  output.configurations.push_back({entry.index, std::move(configuration)});
  note_joiners(output.configurations.back().configuration);
  if (!config_.fixes.has("sync_before_change")) want_sync();
  skip_to(entry.index);
}

// The member cannot stand for election in this configuration, because the change that added it is still to be applied
// (the fix "join_caught_up").
template <StateMachine M>
void BasicMember<M>::recall_former_self(Output& output) {
  raft::ConfState configuration = node_->apply_conf_change({.changes = {*simulated_->former_self}});
  configuration.addresses = addresses_;
  output.configurations.push_back({options_.first->index, std::move(configuration)});
}

template <StateMachine M>
void BasicMember<M>::want_sync() {
  // A write that waits for room may hold the commit index that this sync is for.
  if (!unwritten_.empty()) unwritten_.back().must_sync = true;
  if (storage_.wal().last_save() == storage_.wal().durable_save()) return;
  writes_.push_back({.save = storage_.wal().last_save()});
}

template <StateMachine M>
void BasicMember<M>::apply(const raft::Entry& entry, Output& output) {
  if (simulated_ && simulated_->former_self && entry.index == options_.first->index + 1)
    recall_former_self(output);
  if (options_.tell_entries) output.committed.push_back(entry);
  applied_bytes_ += entry.size();
  requests_.committed(entry.id());
  if (entry.type != raft::EntryType::Normal) return apply_change(entry, output);
  if (entry.data.empty()) {  // the first entry of a new leader
    skip_to(entry.index);
    return;
  }
  auto command = no_throw("decode()", [&] { return M::decode(entry.data); });
  if (!command) return stop_at(entry, command.error(), output);
  before_apply(entry.index, output);
  const Session session = session_of<M>(*command);
  const std::uint64_t index = entry.index.value();
  SessionCheck check;
  const bool is_checked = session.client != 0 && is_guarded();
  if (is_checked) check = guards_.sessions.before_apply(machine_, *command, session, entry.data);
  const bool told = options_.tell_entries;
  const Outcome outcome = no_throw("apply()", [&] {
    return told ? machine_.apply(index, *command) : machine_.apply(index, std::move(*command));
  });
  applied_ = entry.index;
  if (is_checked) SessionGuard<M>::after_apply(outcome, check);
  requests_.took_effect(entry.id(), session, outcome, check);
  if (told) output.applied.push_back({entry.id(), std::move(*command), outcome});
}

// Returns false if it has stopped at one of them.
template <StateMachine M>
bool BasicMember<M>::apply_all(const raft::Entries& entries, Output& output) {
  for (const raft::Entry& entry : entries) {
    apply(entry, output);
    if (applied_ != entry.index) return false;
  }
  return true;
}

template <StateMachine M>
void BasicMember<M>::fail(const base::Error& why) {
  if (!failure_) failure_ = why;
}

// A reply that promises something, such as a vote, is not among the messages that leave here. It travels with its
// write, and release_writes() sends it after the sync (Figure 2: persistent state is updated before responding).
template <StateMachine M>
void BasicMember<M>::handle(raft::Ready& ready, Output& output) {
  if (options_.tell_entries) {
    output.appended.append_range(ready.entries);
  }
  for (raft::Message& message : ready.messages) {
    if (message.to == raft::kAppendThread) {
      write_or_wait(std::move(message), ready.must_sync);
      if (failure_) return;
    } else if (message.to == raft::kApplyThread) {
      if (!apply_all(message.entries, output)) return;
      for (const raft::Message& response : message.responses) node_->step(response);
    } else {
      output.messages.push_back(std::move(message));
    }
  }
  for (const raft::ReadState& state : ready.read_states) requests_.answered(state.context, state.index);
  if (ready.soft_state) ask_again(ready.soft_state->leader);
}

template <StateMachine M>
void BasicMember<M>::ask_again(raft::NodeId leader) {
  requests_.ask_again();
  if (options_.propose_again && leader != raft::kNone) {
    requests_.propose_again([this](const Command& command) { propose(command); });
  }
}

template <StateMachine M>
void BasicMember<M>::report_reconnected(raft::NodeId peer) noexcept {
  if (peer == node_->leader()) ask_again(peer);
}

// The Ready loop. The core does no I/O: it collects what must be written, applied and sent, and hands that out as a
// Ready. Doing this work can cause more, so the loop runs until the core has none.
template <StateMachine M>
void BasicMember<M>::pump(Output& output) noexcept {
  if (!keeps_disk()) answers_.clear();
  forget(kForgottenAtATime);
  const std::size_t earlier_messages = output.messages.size();
  if (owes_snapshot() && !failure_) make_snapshot(output);
  while (!failure_) {
    if (is_guarded() && guards_.changes.has_work(*node_)) [[unlikely]]
      guards_.changes.advance(*node_, storage_, guards_.contacts, recorder_.events);
    if (requests_.has_unasked() && may_ask()) {
      if (config_.fixes.has("reads_carry_epoch")) requests_.use_epoch(node_->epoch());
      requests_.ask_reads([this](ReadMode mode, std::uint64_t context) { return ask(mode, context); });
    }
    if (!node_->has_ready()) break;
    node_->ready(ready_);
    handle(ready_, output);
    // Release the entries, so that the core can reuse their memory.
    ready_.messages.clear();
    ready_.entries.clear();
    ready_.committed_entries.clear();
    ready_.snapshot = nullptr;
    if (!failure_) snapshot_if_due(output);
  }
  if (offered_ != nullptr && !failure_) save_offered_snapshot(output);
  move_out(answers_, output.messages);
  if (is_guarded()) mark_messages(output.messages, earlier_messages);
  if (!failure_) requests_.read_from(machine_, applied_);
  requests_.take(output.finished, output.answers);
  move_out(recorder_.events, output.events);
  move_out(recorder_.mistakes, output.mistakes);
  move_out(refused_snapshots_, output.refused_snapshots);
}

template <StateMachine M>
raft::Status BasicMember<M>::status() const {
  if (node_) return node_->status();
  const auto initial = storage_.initial_state();
  raft::Status status;
  status.id = config_.id;
  status.hard_state = initial.hard_state;
  status.conf_state = initial.conf_state;
  status.first_index = storage_.first_index();
  status.last_index = storage_.last_index();
  status.last_term = storage_.term(status.last_index).term;
  return status;
}

}  // namespace raftarium::member

#include "member/member_fingerprint_inl.h"
#include "member/member_forcing_inl.h"
#include "member/member_guards_inl.h"
#include "member/member_seam_inl.h"
#include "member/member_snapshots_inl.h"
#include "member/member_writes_inl.h"
