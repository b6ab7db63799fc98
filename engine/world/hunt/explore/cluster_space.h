#pragma once
// ClusterSpace: the states of a cluster of real members. A state is a few numbers:
//
//   budgets left | the Past | each member's state | the messages in flight
//
// The messages are sorted by their link. Within a link they keep their order if links do, and are sorted otherwise.

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "hunt/explore/explore.h"
#include "hunt/explore/members.h"
#include "hunt/explore/rules.h"

namespace raftarium::hunt {

// A move, in terms that a world understands.
struct Transition {
  enum class Kind : std::uint8_t { Input, Deliver, Drop, Duplicate };
  Kind kind = Kind::Input;
  raft::NodeId node{};  // Input: the receiver
  Input input{};
  std::uint64_t message = 0;  // its fingerprint_of()
  std::size_t nth = 0;        // of the equal messages in flight, from 0
};

class ClusterSpace : public Space {
 public:
  // REQUIRES: `world` is frozen (replay.h), and outlives this.
  ClusterSpace(const sim::World& world, const Exploration& exploration, bool slow_disks);

  void begin(Successors& out) override;
  bool try_to_expand(State state, Successors& out) const override;
  void expand(State state, Successors& out) override;
  bool is_wanted(State state) override;
  std::uint64_t bytes() const override;

  const Members& members() const { return members_; }
  // The rule that the wanted state breaks. Nullopt if it meets the goal.
  std::optional<sim::Property> broken() const { return broken_; }
  std::vector<Transition> transitions_of(const std::vector<Move>& moves);

 private:
  template <class Self>
  class Expansion;

  std::uint32_t add(Past past);
  // The number of the past after a step. The first returns nullopt if that has not been worked out yet.
  std::optional<std::uint32_t> past_after(std::uint32_t past, MemberNumber from, Input input,
                                          bool durable) const;
  std::optional<std::uint32_t> past_after(std::uint32_t past, MemberNumber from, Input input, bool durable);
  const Step* step(MemberNumber from, Input input) const { return members_.known_step(from, input); }
  const Step* step(MemberNumber from, Input input) { return &members_.step(from, input); }
  std::uint32_t next_request(State state) const;
  void add_message(std::vector<std::uint32_t>& words, MessageNumber message) const;

  const sim::World& world_;
  std::optional<lab::Predicate> goal_;
  Budgets budgets_;
  std::size_t size_;  // number of members
  bool ordered_;
  Members members_;
  std::deque<Past> pasts_;
  Table<std::uint32_t> pasts_by_fingerprint_;
  Table<std::uint32_t> pasts_by_step_;
  std::uint64_t bytes_of_pasts_ = 0;
  std::optional<sim::Property> broken_;
};

}  // namespace raftarium::hunt
