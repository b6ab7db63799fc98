#include "cluster/admission.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/text.h"

namespace cluster {

namespace {

constexpr int kRepeatTicks = 20;  // between introductions to a peer, and between stores of the roster
constexpr int kRetryTicks = 2;    // after a failed call or an inconclusive round
constexpr int kReadTicks =
    10;  // a reply waits so long for its read, and a conclusive round for other replies
constexpr int kGiveUpTicks = 100;  // by then, nobody waits for a reply or a held message

constexpr const char* kBreaksPromises = ". It could break promises that were made under this id. ";

// A new cluster has no majority that could remove a member, and no log from which it could be forced.
constexpr const char* kStartOver =
    ". But if this cluster is new and has never had a leader, start over: stop all members, and use a new folder "
    "for --data on every machine";

std::vector<raft::Address> members_of(const raft::ConfState& configuration,
                                      const std::vector<raft::Address>& addresses) {
  std::map<raft::NodeId, std::string> all;
  for (const auto* ids : {&configuration.voters, &configuration.voters_outgoing, &configuration.learners}) {
    for (const raft::NodeId id : *ids) all[id];
  }
  for (const raft::Address& address : addresses) {
    if (all.contains(address.node)) all[address.node] = address.text;
  }
  std::vector<raft::Address> members;
  members.reserve(all.size());
  for (const auto& [id, text] : all) members.push_back({id, text});
  return members;
}

// RawNode::epoch() may be the leader's. For an id outside the configuration, this is the configuration's own.
raft::Epoch epoch_of(const member::Member& member) { return member.node().incarnation_for(raft::kNone); }

// Whether a reply comes from the machine that has the sender's id in the configuration of `epoch`. Only that machine
// would know of a later configuration. For example, the sole initial member is removed and replaced. Its successor
// begins with the first configuration, and would confirm all alone that nobody else is a member.
bool is_from_holder(const Introduction& reply, raft::Epoch epoch) {
  return reply.sender.is_admitted ? reply.sender_incarnation <= epoch : reply.sender.generation <= 1;
}

// A heartbeat or its reply without the commit index and the round, so that it says only that its sender is alive.
std::optional<raft::Message> keep_alive_for(const raft::Message& message) {
  using Type = raft::MessageType;
  if (message.type != Type::MsgHeartbeat && message.type != Type::MsgHeartbeatResp) return std::nullopt;
  return raft::Message{.type = message.type,
                       .to = message.to,
                       .from = message.from,
                       .term = message.term,
                       .epoch = message.epoch,
                       .lease_us = message.lease_us,
                       .cluster = message.cluster};
}

}  // namespace

Admission::Admission(const Plan& plan, MachineFile file, bool is_upgrade, member::Member& member)
    : plan_(plan),
      member_(member),
      file_(std::move(file)),
      is_upgrade_(is_upgrade),
      stored_(file_.roster),
      epoch_(epoch_of(member)),
      members_(member.addresses()) {
  file_.self.batches = batches();
  // A torn batch is what a crash leaves, so the log's own recovery decides about it.
  found_batches_ = batches() + (member.storage().report().torn ? 1 : 0);
  wants_store_ = file_.stores == 0 && !is_upgrade;  // reserves the file's room while there is some
  check_self(stored_);
}

bool Admission::is_member() const {
  return member_.node().match(file_.self.id).has_value() && epoch_of(member_) >= file_.incarnation;
}

std::string Admission::problem() const {
  if (store_error_)
    return "cannot record the other machines, so it may miss a lost or restored folder: " +
           store_error_->message;
  if (!is_waiting()) return {};
  std::vector<std::string> names;
  names.reserve(missing_.size());
  for (const raft::NodeId id : missing_) names.push_back(base::text("member ", id));
  const std::string waits =
      "waits until it hears from " + base::listed(names) + ", or from a member with a majority";
  if (file_.roster.generation_for(file_.self) > 1)
    return waits + ", to learn whether the earlier machine with this id was removed";
  return waits +
         ", to learn whether this id was used before. Start the missing members. Only if you cannot, and this id "
         "has never run, write 0 into " +
         plan_.directory_of(file_.self.id.value()) + ".starts";
}

void Admission::admit(storage::Disk& disk) {
  file_.self.is_admitted = true;
  file_.incarnation = *std::exchange(granted_, std::nullopt);
  file_.stores = 0;  // replaces both copies, so that neither says that the machine is blank
  wants_store_ = true;
  store_now(disk);
  if (!store_error_) return;
  file_.self.is_admitted = false;
  stop(*store_error_);
}

void Admission::stop(base::Error why) {
  if (!stopped_) stopped_ = std::move(why);
  granted_.reset();
}

bool Admission::tick() {
  bool has_work = !is_admitted() || !pending_.empty();
  if (++ticks_ % kRepeatTicks == 0 && !stopped_ && (store_error_ || file_.roster != stored_))
    has_work = wants_store_ = true;
  for (auto& [peer, gate] : gates_) {
    if (gate.pause_ticks > 0 && --gate.pause_ticks == 0) has_work = true;
    gate.closed_ticks = gate.confirmed == version_ ? 0 : std::min(gate.closed_ticks + 1, kGiveUpTicks);
    // A peer that has replied before is probably busy with its store, and nobody repeats a forwarded write.
    const int patience = gate.confirmed != 0 ? kGiveUpTicks : kRepeatTicks;
    if (!gate.held.empty() && ++gate.held_ticks > patience) drop_held(peer, gate);
  }
  std::erase_if(pending_, [](const Pending& pending) { return pending.ticks > kGiveUpTicks; });
  for (Pending& pending : pending_) ++pending.ticks;
  return has_work;
}

void Admission::record(const Machine& machine) {
  if (!file_.roster.merge(machine) || machine.id == file_.self.id) return;
  ++version_;
  wants_store_ = true;
}

void Admission::learn(const Introduction& from) {
  // Recording an impostor would turn the roster against the rightful machine, or erase the proof of a rollback.
  if (file_.roster.judge(from.sender, from.found_batches) == Standing::Good) record(from.sender);
  for (const auto& [id, machine] : from.roster.machines()) {
    if (id != from.sender.id) record(machine);
  }
  check_self(from.roster);
  // Only after that check. A process that is resumed from a snapshot of its memory must not write its way past the
  // proof, or erase it with a higher report.
  file_.self.batches = batches();
}

void Admission::check_self(const Roster& roster) {
  const Standing standing = roster.judge_self(file_.self, found_batches_);
  // A blank machine may have a predecessor. end_round() decides about that.
  if (standing == Standing::Good || (standing == Standing::Rival && !is_admitted())) return;
  retire(standing);
}

void Admission::retire(Standing standing) {
  const Machine& self = file_.self;
  stop({base::text(
      standing == Standing::Rival
          ? "another machine has taken this id, or this folder is outdated or has lost its file member.machine"
          : "this folder has lost writes, as a restored backup would: its log was longer before",
      kBreaksPromises, kKeepTheData)});
  // So the next start fails too, even if it reaches only members that know less.
  if (is_admitted() && file_.roster.judge(self, found_batches_) != Standing::Rival)
    file_.roster.merge({self.id, file_.roster.generation_for(self) + 1, kContestedToken, true});
  wants_store_ = file_.roster != stored_;
}

// Calls and replies.

std::uint64_t Admission::hear(const Introduction& request) {
  if (!stopped_) learn(request);
  Pending pending{++last_number_, request.sender.id, version_};
  pending.is_for_blank = !request.sender.is_admitted;
  if (is_active() && pending.is_for_blank)
    pending.read = member_.read(member::ReadMode::Linearizable, {.from = "a", .to = "a"});
  pending_.push_back(pending);
  return pending.number;
}

void Admission::reply(const std::vector<raft::Address>& addresses, Output& output) {
  for (auto pending = pending_.begin(); pending != pending_.end();) {
    const bool has_tried = store_error_ && is_admitted() && !pending->is_for_blank;
    if ((pending->version > durable_version_ && !has_tried) ||
        (pending->read != 0 && pending->ticks < kReadTicks)) {
      ++pending;
      continue;
    }
    Introduction introduction = introduce();
    introduction.epoch = epoch_of(member_);
    introduction.members = members_of(member_.node().conf_state(), addresses);
    introduction.incarnation = member_.node().incarnation_for(pending->peer);
    introduction.has_majority = pending->has_majority;
    introduction.sender_incarnation = file_.incarnation;
    output.replies.push_back({pending->number, std::move(introduction)});
    pending = pending_.erase(pending);
  }
}

void Admission::hear_reply(std::uint64_t number, const std::optional<Introduction>& reply) {
  if (reply && !stopped_) learn(*reply);
  if (std::erase(open_calls_, number) > 0 && reply) answers_.push_back(*reply);
  for (auto& [peer, gate] : gates_) {
    if (gate.call != number) continue;
    gate.call = 0;
    gate.pause_ticks = reply ? kRepeatTicks : kRetryTicks;
    if (!reply) continue;
    gate.confirmed = gate.introduced;
    gate.closed_ticks = 0;
  }
}

void Admission::pump(const std::vector<raft::Address>& addresses, Output& output) {
  if (std::exchange(is_upgrade_, false)) {
    // Older releases kept no record, so any member may have run. The next start can conclude that again, so nothing
    // waits for this store, and a full disk does not prevent an upgrade.
    for (const raft::Address& member : members_of(member_.node().conf_state(), {}))
      file_.roster.merge(older_machine(member.node));
    wants_store_ = true;
  }
  for (Pending& pending : pending_) {
    for (const member::Answer& answer : output.answers) {
      if (answer.ticket != pending.read) continue;
      pending.read = 0;
      pending.has_majority = answer.end == member::RequestEnd::Committed;
    }
  }
  if (!is_active()) output.messages.clear();
  if (stopped_) return;
  reply(addresses, output);
  if (is_admitted()) return pass_gates(output);
  while (!stopped_ && !granted_ && (asked_.empty() ? ticks_ >= round_tick_ : is_round_over())) {
    if (asked_.empty()) {
      begin_round(output);
    } else {
      end_round();
    }
  }
}

// Rules 1 and 4: the gates.

void Admission::set_connected(raft::NodeId peer, bool is_connected) {
  Gate& gate = gates_[peer];
  gate.is_connected = is_connected;
  gate.call = gate.introduced = gate.confirmed = 0;  // another machine may be at that address now
  if (!is_connected) drop_held(peer, gate);
}

void Admission::drop_held(raft::NodeId peer, Gate& gate) {
  for (const raft::Message& message : std::exchange(gate.held, {})) {
    if (message.snapshot != nullptr) member_.report_snapshot(peer, false);
  }
  gate.held_ticks = 0;
}

void Admission::pass_gates(Output& output) {
  std::vector<raft::Message>& messages = output.messages;
  const auto is_open = [this](const Gate& gate) { return gate.confirmed == version_ && gate.held.empty(); };
  if (!std::ranges::all_of(messages,
                           [&](const raft::Message& message) { return is_open(gates_[message.to]); })) {
    for (raft::Message& message : std::exchange(messages, {})) {
      Gate& gate = gates_[message.to];
      // Before its first reply, the peer may know that this machine is outdated.
      const bool awaits_store =
          gate.confirmed != 0 && gate.confirmed != version_ && gate.closed_ticks < kGiveUpTicks;
      if (auto keep_alive = awaits_store ? keep_alive_for(message) : std::nullopt)
        messages.push_back(std::move(*keep_alive));
      gate.held.push_back(std::move(message));
    }
  }
  for (auto& [peer, gate] : gates_) {
    if (gate.confirmed == version_ && !gate.held.empty()) {
      for (raft::Message& message : std::exchange(gate.held, {})) messages.push_back(std::move(message));
      gate.held_ticks = 0;
    }
    if (!gate.is_connected || gate.call != 0 || (gate.pause_ticks > 0 && gate.introduced == version_))
      continue;
    gate.call = ++last_number_;
    gate.introduced = version_;
    output.calls.push_back({gate.call, peer, {}, introduce()});
  }
}

// Rule 2: the rounds of a blank machine.

void Admission::begin_round(Output& output) {
  for (const raft::Address& member : members_) asked_[member.node] = member.text;
  for (const Place& place : plan_.members) asked_[raft::NodeId(place.id)] = place.raft;
  round_tick_ = ticks_;
  for (const auto& [peer, address] : asked_) {
    if (peer == file_.self.id || address.empty()) continue;
    open_calls_.push_back(++last_number_);
    output.calls.push_back({last_number_, peer, address, introduce()});
  }
}

// Other replies get some time even after a conclusive one, because their rosters may know more.
bool Admission::is_round_over() const {
  const auto has_majority = [](const Introduction& answer) { return answer.has_majority; };
  return open_calls_.empty() ||
         (ticks_ >= round_tick_ + kReadTicks && std::ranges::any_of(answers_, has_majority));
}

void Admission::end_round() {
  Machine& self = file_.self;
  const auto asked = std::exchange(asked_, {});
  std::vector<Introduction> answers = std::exchange(answers_, {});
  open_calls_.clear();
  // A machine that has lost its folder has lost its roster too.
  std::erase_if(answers, [this](const Introduction& answer) {
    return file_.roster.judge(answer.sender, answer.found_batches) != Standing::Good;
  });
  bool has_majority = false;
  raft::Epoch incarnation;
  for (const Introduction& answer : answers) {
    has_majority = has_majority || answer.has_majority;
    incarnation = std::max(incarnation, answer.incarnation);
    if (answer.epoch > epoch_) std::tie(epoch_, members_) = std::tie(answer.epoch, answer.members);
  }
  std::vector<raft::NodeId> answered{self.id};
  for (const Introduction& answer : answers) {
    if (is_from_holder(answer, epoch_)) answered.push_back(answer.sender.id);
  }
  bool is_in_use = false;
  missing_.clear();
  for (const raft::Address& member : members_) {
    is_in_use = is_in_use || member.node == self.id;
    if (has_majority || raft::contains(answered, member.node)) continue;
    if (!asked.contains(member.node)) return missing_.clear();  // the next round asks it too
    missing_.push_back(member.node);
  }
  // A forced cluster began with data, so the replacement of its only initial member must not begin it again.
  const auto is_admitted = [](const Introduction& answer) { return answer.sender.is_admitted; };
  const bool would_found =
      plan_.forced != 0 && missing_.empty() && std::ranges::none_of(answers, is_admitted);
  if (would_found) {
    for (const auto& [peer, address] : asked) {
      if (peer != self.id) missing_.push_back(peer);
    }
    if (missing_.empty())
      return stop({base::text("expected the folder that was forced, got an empty one. Check --data. ",
                              kKeepTheData)});
  }

  const std::uint64_t generation = file_.roster.generation_for(self);
  const bool has_claimed = std::exchange(self.generation, generation) == generation;
  if (!missing_.empty() && (would_found || !may_skip_wait_ || generation != 1)) {
    self.generation = 0;
    round_tick_ = ticks_ + kRetryTicks;
  } else if (generation > 1 && is_in_use) {
    const Machine& earlier = file_.roster.machines().at(self.id);
    const bool may_be_new = !has_majority && epoch_ == epoch_of(member_) && !earlier.is_admitted &&
                            earlier.token != kOlderToken;
    stop({base::text("another machine has run as member ", self.id,
                     ", which is still in the configuration, and this one is without its log",
                     kBreaksPromises, "Check --data, and that its volume is mounted. ", kKeepTheData,
                     may_be_new ? kStartOver : "")});
  } else if (has_claimed) {
    granted_ = incarnation;
  }
}

// The disk.

MachineFile Admission::begin_store() {
  wants_store_ = false;
  is_storing_ = true;
  storing_version_ = version_;
  stored_ = file_.roster;
  return file_;
}

void Admission::finish_store(const base::Status& result) {
  is_storing_ = false;
  store_error_ = result ? std::nullopt : std::optional(result.error());
  if (!result) return;
  durable_version_ = storing_version_;
  ++file_.stores;
}

void Admission::store_now(storage::Disk& disk) {
  if (wants_store()) finish_store(begin_store().store(disk));
}

}  // namespace cluster
