#include "hunt/explore/members.h"

#include <string>

#include "raft/message.h"
#include "sim/safety_rules.h"

namespace raftarium::hunt {

namespace {

using InputKind = Input::Kind;

// Measured with heaptrack, rounded up. Most of a state is the part of its disk that it has changed.
constexpr std::uint64_t kBytesOfAState = 24'000;
constexpr std::uint64_t kBytesOfAnEntry = 400;
constexpr std::uint64_t kBytesOfAStep = sizeof(Step) + 100;
constexpr std::uint64_t kBytesOfAMessage = sizeof(raft::Message) + 1000;

// As sim::Clients makes it of request_of(), so that a world's members get the same entries.
kv::Command write_of(Input input, const member::Member& leader, sim::Fixes fixes) {
  const sim::Command request = request_of(input, raft::kNone);
  kv::Command command{.key = request.key, .value = request.value};
  command.client = 1 + input.number;
  command.sequence = 1;
  command.since = sim::session_start(leader, fixes);
  return command;
}

void lose_power(member::Machine& machine) {
  base::Prng unused(0);
  machine.crash(member::Unsynced::Lost, unused);
}

void finish_sync(MemberState& state) {
  state.machine.member().finish_sync(*state.sync, state.machine.disk().sync(state.sync->file));
  state.sync.reset();
}

void note_news(const MemberState& before, const member::Member& member, const member::Output& output,
               Input input, bool checks_causes, News& news) {
  sim::visit_departures(member, output, [&](const sim::Departure& departure) {
    if (departure.missing != 0 && (checks_causes || !departure.rule.is_cause))
      news.broken = departure.rule.property;
    const raft::Message* message = departure.message;
    if (message != nullptr && sim::grants_vote(*message))
      news.votes.emplace_back(message->term, message->to);
  });
  for (const raft::Event& event : output.events) {
    news.elected = news.elected || event.kind == raft::Event::Kind::BecameLeader;
  }
  for (const raft::Entry& entry : output.committed) news.applied.emplace_back(entry.index, mark_of(entry));
  for (const member::Applied& write : output.applied) {
    if (write.command.client > 1)
      news.writes.emplace_back(write.id.index, static_cast<std::uint32_t>(write.command.client - 1));
  }
  for (const member::Answer& answer : output.answers) {
    const bool is_answered = answer.end == member::RequestEnd::Committed;
    news.reads.emplace_back(answer.ticket, is_answered ? std::optional(answer.applied) : std::nullopt);
  }
  if (!before.running || !member.running() || input.kind == InputKind::Crash) return;
  const raft::RawNode& was = before.member().node();
  const raft::RawNode& is = member.node();
  news.committed = is.role() == raft::Role::Leader && is.commit() > was.commit();
  if (is.term() < was.term()) news.broken = sim::Property::MonotonicTerm;
  if (is.commit() < was.commit()) news.broken = sim::Property::MonotonicCommit;
}

}  // namespace

Mark mark_of(const raft::Entry& entry) {
  base::Hasher hasher;
  hasher.add(entry.term.value(), static_cast<std::uint64_t>(entry.type));
  hasher.add(entry.data.view());
  return {entry.term, hasher.digest()};
}

std::uint64_t fingerprint_of(const raft::Message& message) {
  base::Hasher hasher;
  hasher.add(raft::encode(message).view());
  return hasher.digest();
}

int ticks_to_heartbeat(const member::Member& leader) {
  return leader.config().heartbeat_ticks - leader.node().status().heartbeat_elapsed_ticks;
}

sim::Command request_of(Input input, raft::NodeId through) {
  if (input.kind == InputKind::Read) return {.kind = sim::Command::Kind::Read, .node = through, .key = "x"};
  return {
      .kind = sim::Command::Kind::Put, .node = through, .key = "x", .value = std::to_string(input.number)};
}

MessageNumber Members::add(const raft::Message& message) {
  const std::uint64_t fingerprint = fingerprint_of(message);
  if (const MessageNumber* known = messages_by_fingerprint_.find(fingerprint)) return *known;
  const auto number = static_cast<MessageNumber>(messages_.size());
  messages_by_fingerprint_.add(fingerprint, number);
  messages_.push_back(message);
  links_.push_back(
      static_cast<std::uint32_t>(message.to.value() * (sim::kMaxMembers + 1) + message.from.value()));
  return number;
}

std::uint64_t Members::fingerprint(const MemberState& state) const {
  const member::Member& member = state.member();
  base::Hasher hasher;
  hasher.add(member.fingerprint(), static_cast<std::uint64_t>(member.store().revision()));
  if (state.sync) hasher.add(member.storage().wal().last_save() - state.sync->save);
  if (!may_crash_ || !member.running()) return hasher.digest();
  // The member itself does not know which of its unsynced writes the disk has.
  member::Machine survivor = state.machine;
  lose_power(survivor);
  if (survivor.restart()) {
    hasher.add(survivor.member().fingerprint(),
               static_cast<std::uint64_t>(survivor.member().store().revision()));
  }
  return hasher.digest();
}

MemberNumber Members::add(MemberState state) {
  const std::uint64_t key = fingerprint(state);
  if (const MemberNumber* known = states_by_fingerprint_.find(key)) return *known;
  const member::Member& member = state.member();
  state.running = member.running();
  state.log.clear();
  state.leads = state.may_stand = false;
  if (state.running) {
    const raft::RawNode& node = member.node();
    state.leads = node.role() == raft::Role::Leader;
    state.may_stand = !state.leads && node.conf_state().has_voter(node.id());
    state.term = node.term();
    state.first = node.first_index();
    if (node.last_index() >= state.first) {
      for (const raft::Entry& entry :
           node.entries(state.first, node.last_index() + 1, raft::kNoLimit).entries)
        state.log.push_back(mark_of(entry));
    }
  }
  bytes_of_states_ += kBytesOfAState + state.log.size() * kBytesOfAnEntry;
  const auto number = static_cast<MemberNumber>(states_.size());
  states_by_fingerprint_.add(key, number);
  states_.push_back(std::move(state));
  return number;
}

bool Members::feed(MemberState& state, Input input, News& news) const {
  member::Member& member = state.machine.member();
  switch (input.kind) {
    case InputKind::Message:
      member.step(messages_[input.number]);
      return true;
    case InputKind::Timeout:
      return state.machine.time_out() == raft::Refusal::None;
    case InputKind::Heartbeat:
      for (int ticks = ticks_to_heartbeat(member); ticks > 0; --ticks) member.tick();
      return true;
    case InputKind::Write:
      return member.propose(write_of(input, member, fixes_)) == raft::Refusal::None;
    case InputKind::Read:
      news.asked = member.read(member::ReadMode::Linearizable, {.from = "x", .to = kv::key_end("x")});
      return true;
    case InputKind::Crash:
      lose_power(state.machine);
      state.sync.reset();
      return state.machine.restart().ok();
    case InputKind::Restart:
      return state.machine.restart().ok();
    case InputKind::Sync:
      finish_sync(state);
      return true;
    case InputKind::Report:
      member.report_snapshot(raft::NodeId(input.number / 2), input.number % 2 == 1);
      return true;
  }
  return false;
}

// As sim::World::run().
void Members::settle(MemberState& state, member::Output& output) const {
  member::Member& member = state.machine.member();
  member.pump(output);
  while (member.wants_sync()) {
    state.sync = member.begin_sync();
    if (slow_disks_) return;
    finish_sync(state);
    member.pump(output);
  }
}

const Step& Members::step(MemberNumber from, Input input) {
  if (const Step* known = known_step(from, input)) return *known;
  Step& step = steps_.emplace_back();
  steps_by_key_.add(key_of(from, input), &step);
  MemberState state{states_[from].machine, states_[from].sync};
  step.possible = feed(state, input, step.news);
  member::Output output;
  if (step.possible) settle(state, output);
  if (!state.member().running() || state.member().failure()) {
    step.possible = false;
    ++failed_steps_;
  }
  if (!step.possible) return step;
  note_news(states_[from], state.member(), output, input, fixes_.has("check_causes"), step.news);
  for (const raft::Message& message : output.messages) step.sent.push_back(add(message));
  step.after = add(std::move(state));
  return step;
}

std::uint64_t Members::bytes() const {
  constexpr std::size_t kSoon = 1000;
  return bytes_of_states_ + steps_.size() * kBytesOfAStep + messages_.size() * kBytesOfAMessage +
         states_by_fingerprint_.bytes(kSoon) + messages_by_fingerprint_.bytes(kSoon) +
         steps_by_key_.bytes(kSoon);
}

}  // namespace raftarium::hunt
