#pragma once
// The history that sim/safety_rules.h needs of an explored schedule. sim::Checkers also remembers when each thing
// happened, so with it no two schedules would lead to the same state.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "hunt/explore/members.h"
#include "sim/safety_rules.h"

namespace raftarium::hunt {

// The facts of a schedule that rules remember, beyond the members' states.
class Past {
 public:
  // Takes leaders, votes, applied entries and answered requests from the world.
  explicit Past(const sim::World& world);

  // `state` has taken a step with this input and these news.
  void note(const MemberState& state, Input input, const News& news);
  // A leader has committed an entry. It must be on the disks of a quorum.
  static bool is_durable(const MemberState& before, const MemberState& leader,
                         std::span<const MemberState* const> all);
  void note_broken(sim::Property property) {
    if (!only_harm_ || sim::does_harm(property)) broken_ = broken_.value_or(property);
  }

  // Returns a rule that the past or these states break.
  std::optional<sim::Property> broken(std::span<const MemberState* const> all) const;
  std::uint64_t fingerprint() const;
  std::uint64_t bytes() const;

 private:
  struct Committed {
    Mark mark;
    raft::Term in_term;                      // of the member that applied it first
    std::optional<kv::Revision> revision{};  // of the store after it, if a member was seen there
  };
  void note_applied(const MemberState& state, const News& news);
  void note_requests(const MemberState& state, Input input, const News& news);
  bool lacks_committed(const MemberState& leader) const;
  bool logs_match(const MemberState& a, const MemberState& b) const;

  std::optional<sim::Property> broken_;
  bool only_harm_;  // counts, as in sim::Checkers::report_only_harm()
  bool checks_causes_;
  raft::Index settled_;  // entries up to here were the same everywhere when the search began
  sim::Elections elections_;
  std::map<raft::Index, Committed> committed_;
  // For reads: the newest entry as of which a client was answered, and what it was when each open read began.
  raft::Index acknowledged_;
  std::map<std::uint32_t, raft::NodeId> open_writes_;  // by request: the member that will answer
  std::map<std::pair<raft::NodeId, member::Ticket>, raft::Index> open_reads_;
};

}  // namespace raftarium::hunt
