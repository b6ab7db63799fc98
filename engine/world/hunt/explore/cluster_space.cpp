#include "hunt/explore/cluster_space.h"

#include <algorithm>
#include <array>
#include <utility>

namespace raftarium::hunt {

namespace {

// Places in a state.
constexpr std::size_t kBudgetsAt = 0;
constexpr std::size_t kPastAt = 1;
constexpr std::size_t kMembersAt = 2;

// Each budget has four bits, in the order of kBudgetNames.
enum class Budget : std::uint8_t { Timeouts, Heartbeats, Writes, Reads, Crashes, Drops, Duplicates, None };
constexpr unsigned kBudgetBits = 4;
std::uint32_t unit_of(Budget budget) {
  return budget == Budget::None ? 0 : 1U << (kBudgetBits * static_cast<unsigned>(budget));
}
std::uint32_t left_of(State state, Budget budget) {
  return budget == Budget::None
             ? 1
             : (state[kBudgetsAt] >> (kBudgetBits * static_cast<unsigned>(budget))) & kMaxBudget;
}

// A move is its kind, the kind of its input, and the position of its member or message.
Move move_of(Transition::Kind kind, Input::Kind input, std::size_t position) {
  return static_cast<Move>(position << 8U) | static_cast<Move>(input) << 2U | static_cast<Move>(kind);
}

std::uint64_t hash_of(State state) {
  base::Hasher hasher;
  std::size_t at = 0;
  for (; at + 4 <= state.size(); at += 4) {
    hasher.add(std::uint64_t{state[at]} << 32U | state[at + 1],
               std::uint64_t{state[at + 2]} << 32U | state[at + 3]);
  }
  for (; at < state.size(); ++at) hasher.add(state[at]);
  hasher.add(state.size());
  return hasher.digest();
}

std::uint64_t key_of_step(std::uint32_t past, MemberNumber from, Input input, bool durable) {
  return hash_of(
      std::array{past, from, input.number, static_cast<std::uint32_t>(input.kind) * 2 + (durable ? 1 : 0)});
}

using MemberStates = std::array<const MemberState*, sim::kMaxMembers>;
std::span<const MemberState* const> states_in(State state, std::size_t size, const Members& members,
                                              MemberStates& room) {
  for (std::size_t i = 0; i < size; ++i) room.at(i) = &members.state(state[kMembersAt + i]);
  return {room.data(), size};
}

}  // namespace

// Makes the successors of one state. `Self` is const for threads that may only look steps up.
template <class Self>
class ClusterSpace::Expansion {
 public:
  Expansion(Self& space, State state, Successors& out)
      : space_(space),
        state_(state),
        out_(out),
        next_(out.scratch()),
        flights_at_(kMembersAt + space.size_) {}

  // Returns false if a step is not known yet.
  bool run() {
    for (std::size_t at = flights_at_; at < state_.size() && is_known_; ++at) move_message(at);
    for (std::size_t i = 0; i < space_.size_ && is_known_; ++i) move_member(i);
    return is_known_;
  }

 private:
  using In = Input::Kind;

  const MemberState& member(std::size_t i) const { return space_.members_.state(state_[kMembersAt + i]); }
  static std::size_t position(raft::NodeId node) { return static_cast<std::size_t>(node.value() - 1); }
  bool listens(std::size_t i) const {
    const MemberState& state = member(i);
    return state.running &&
           !(state.sync && space_.world_.config().of(raft::NodeId(i + 1)).blocking_storage);
  }

  bool begin(Budget budget) {
    if (left_of(state_, budget) == 0) return false;
    next_.assign_range(state_);
    next_[kBudgetsAt] -= unit_of(budget);
    return true;
  }
  void end(Transition::Kind kind, In input, std::size_t at) {
    out_.add(move_of(kind, input, at), next_, hash_of(next_));
  }

  // Returns false if the member refuses the input, or if the step is not known.
  bool feed(std::size_t i, Input input) {
    const MemberNumber from = next_[kMembersAt + i];
    const Step* step = space_.step(from, input);
    is_known_ = is_known_ && step != nullptr;
    if (step == nullptr || !step->possible) return false;
    const bool is_request = input.kind == In::Write || input.kind == In::Read || input.kind == In::Crash;
    if (step->news.any() || step->news.committed || is_request) {
      MemberStates room;
      const Members& members = space_.members_;
      const bool durable =
          !step->news.committed || Past::is_durable(members.state(from), members.state(step->after),
                                                    states_in(next_, space_.size_, members, room));
      const auto past = space_.past_after(next_[kPastAt], from, input, durable);
      is_known_ = is_known_ && past;
      if (!past) return false;
      next_[kPastAt] = *past;
    }
    next_[kMembersAt + i] = step->after;
    for (const MessageNumber sent : step->sent) space_.add_message(next_, sent);
    return true;
  }

  // The sender of a snapshot learns what became of it.
  bool report(const raft::Message& message, bool arrived) {
    const std::size_t sender = position(message.from);
    if (message.type != raft::MessageType::MsgSnap || !member(sender).running) return true;
    return feed(sender,
                {In::Report, static_cast<std::uint32_t>(message.to.value() * 2 + (arrived ? 1 : 0))});
  }

  void move_message(std::size_t at) {
    const MessageNumber number = state_[at];
    const bool follows = at > flights_at_;
    if (!space_.ordered_ && follows && state_[at - 1] == number) return;
    const bool may_pass = !space_.ordered_ || !follows ||
                          space_.members_.link_of(state_[at - 1]) != space_.members_.link_of(number);
    const raft::Message& message = space_.members_.message(number);
    const auto take = [&] { next_.erase(next_.begin() + static_cast<std::ptrdiff_t>(at)); };
    if (may_pass && listens(position(message.to)) && begin(Budget::None)) {
      take();
      if (feed(position(message.to), {In::Message, number}) && report(message, true))
        end(Transition::Kind::Deliver, In::Message, at);
    }
    // On other links, losing a message is like never delivering it, unless its sender is told.
    const bool loss_matters = space_.ordered_ || message.type == raft::MessageType::MsgSnap;
    if (may_pass && loss_matters && begin(Budget::Drops)) {
      take();
      if (report(message, false)) end(Transition::Kind::Drop, In::Message, at);
    }
    if (message.type != raft::MessageType::MsgSnap && begin(Budget::Duplicates)) {
      space_.add_message(next_, number);
      end(Transition::Kind::Duplicate, In::Message, at);
    }
  }

  void give(std::size_t i, Budget budget, Input input) {
    if (begin(budget) && feed(i, input)) end(Transition::Kind::Input, input.kind, i);
  }

  void move_member(std::size_t i) {
    const MemberState& state = member(i);
    if (!state.running) return give(i, Budget::None, {In::Restart});
    if (state.sync) give(i, Budget::None, {In::Sync});
    if (begin(Budget::Crashes) && feed(i, {In::Crash}) && end_streams(raft::NodeId(i + 1)))
      end(Transition::Kind::Input, In::Crash, i);
    if (!listens(i)) return;
    if (state.may_stand) give(i, Budget::Timeouts, {In::Timeout});
    if (!state.leads) return;
    give(i, Budget::Heartbeats, {In::Heartbeat});
    give(i, Budget::Writes, {In::Write, space_.next_request(state_)});
    give(i, Budget::Reads, {In::Read});
  }

  // Snapshots from and to a member that crashes are lost, see sim/fixes.h.
  bool end_streams(raft::NodeId node) {
    for (std::size_t at = next_.size(); space_.world_.config().has("streams_end") && at-- > flights_at_;) {
      const raft::Message& message = space_.members_.message(next_[at]);
      if (message.type != raft::MessageType::MsgSnap || (message.from != node && message.to != node))
        continue;
      next_.erase(next_.begin() + static_cast<std::ptrdiff_t>(at));
      if (!report(message, false)) return false;
    }
    return true;
  }

  Self& space_;
  State state_;
  Successors& out_;
  std::vector<std::uint32_t>& next_;
  std::size_t flights_at_;
  bool is_known_ = true;
};

ClusterSpace::ClusterSpace(const sim::World& world, const Exploration& exploration, bool slow_disks)
    : world_(world),
      goal_(exploration.target.goal),
      budgets_(exploration.budgets),
      size_(world.config().members),
      ordered_(world.config().ordered_links),
      members_(world.config().fixes(), slow_disks, budgets_.crashes > 0) {}

void ClusterSpace::begin(Successors& out) {
  std::vector<std::uint32_t> words{0, add(Past(world_))};
  for (std::size_t i = 0; i < std::size(kBudgetNames); ++i)
    words[kBudgetsAt] += budgets_.*kBudgetNames[i].amount * unit_of(static_cast<Budget>(i));
  for (const raft::NodeId node : world_.members()) words.push_back(members_.add(world_.machine(node)));
  for (const auto& [id, flight] : world_.flights()) add_message(words, members_.add(flight.message));
  out.add(0, words, hash_of(words));
}

bool ClusterSpace::try_to_expand(State state, Successors& out) const {
  return Expansion<const ClusterSpace>(*this, state, out).run();
}

void ClusterSpace::expand(State state, Successors& out) {
  Expansion<ClusterSpace>(*this, state, out).run();
}

bool ClusterSpace::is_wanted(State state) {
  MemberStates room;
  const auto states = states_in(state, size_, members_, room);
  if (!goal_) {
    broken_ = pasts_[state[kPastAt]].broken(states);
    return broken_.has_value();
  }
  std::array<const member::Member*, sim::kMaxMembers> members{};
  for (std::size_t i = 0; i < size_; ++i) members.at(i) = &states[i]->member();
  return goal_->holds(world_, {members.data(), size_});
}

std::uint64_t ClusterSpace::bytes() const {
  constexpr std::size_t kSoon = 1000;
  return members_.bytes() + bytes_of_pasts_ + pasts_by_fingerprint_.bytes(kSoon) +
         pasts_by_step_.bytes(kSoon);
}

void ClusterSpace::add_message(std::vector<std::uint32_t>& words, MessageNumber message) const {
  const raft::Message& sent = members_.message(message);
  if (world_.network().link(sent.from, sent.to).cut) return;  // Exploration::keeps_cuts
  const auto flights = words.begin() + static_cast<std::ptrdiff_t>(kMembersAt + size_);
  const auto comes_before = [&](MessageNumber a, MessageNumber b) {
    return ordered_ ? members_.link_of(a) < members_.link_of(b) : a < b;
  };
  words.insert(std::upper_bound(flights, words.end(), message, comes_before), message);
}

// Requests are numbered as their world will number them.
std::uint32_t ClusterSpace::next_request(State state) const {
  const std::uint32_t made =
      budgets_.writes - left_of(state, Budget::Writes) + budgets_.reads - left_of(state, Budget::Reads);
  return static_cast<std::uint32_t>(world_.requests().size()) + made + 1;
}

std::uint32_t ClusterSpace::add(Past past) {
  const std::uint64_t fingerprint = past.fingerprint();
  if (const std::uint32_t* known = pasts_by_fingerprint_.find(fingerprint)) return *known;
  const auto number = static_cast<std::uint32_t>(pasts_.size());
  pasts_by_fingerprint_.add(fingerprint, number);
  bytes_of_pasts_ += past.bytes();
  pasts_.push_back(std::move(past));
  return number;
}

std::optional<std::uint32_t> ClusterSpace::past_after(std::uint32_t past, MemberNumber from, Input input,
                                                      bool durable) const {
  if (goal_) return past;  // no rule is checked, so nothing has to be remembered
  const std::uint32_t* known = pasts_by_step_.find(key_of_step(past, from, input, durable));
  return known == nullptr ? std::nullopt : std::optional(*known);
}

std::optional<std::uint32_t> ClusterSpace::past_after(std::uint32_t past, MemberNumber from, Input input,
                                                      bool durable) {
  if (const auto known = std::as_const(*this).past_after(past, from, input, durable)) return known;
  const Step& made = members_.step(from, input);
  Past next = pasts_[past];
  if (!durable) next.note_broken(sim::Property::Durability);
  next.note(members_.state(made.after), input, made.news);
  const std::uint32_t number = add(std::move(next));
  pasts_by_step_.add(key_of_step(past, from, input, durable), number);
  return number;
}

std::vector<Transition> ClusterSpace::transitions_of(const std::vector<Move>& moves) {
  std::vector<Transition> transitions;
  Successors all;
  begin(all);
  std::vector<std::uint32_t> state(all.state(all[0]).begin(), all.state(all[0]).end());
  for (const Move move : moves) {
    Transition& transition = transitions.emplace_back();
    transition.kind = static_cast<Transition::Kind>(move & 3U);
    transition.input = {static_cast<Input::Kind>((move & 0xffU) >> 2U), next_request(state)};
    const std::size_t at = move >> 8U;
    if (transition.kind == Transition::Kind::Input) {
      transition.node = raft::NodeId(at + 1);
    } else {
      transition.message = fingerprint_of(members_.message(state[at]));
      for (std::size_t i = kMembersAt + size_; i < at; ++i) transition.nth += state[i] == state[at] ? 1 : 0;
    }
    all.truncate(0);
    expand(state, all);
    std::size_t chosen = 0;
    while (all[chosen].move != move) ++chosen;
    state.assign_range(all.state(all[chosen]));
  }
  return transitions;
}

}  // namespace raftarium::hunt
