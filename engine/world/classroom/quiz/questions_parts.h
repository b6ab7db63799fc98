#pragma once
// Helpers for the questions. Private to classroom/.

#include <optional>
#include <string>
#include <vector>

#include "base/prng.h"
#include "classroom/quiz/questions.h"

namespace raftarium::classroom {

// The world that a question is about, and the source of random choices.
struct Asker {
  const sim::World& world;
  base::Prng& prng;

  template <class T>
  const T& any(const std::vector<T>& of) const {
    return of[prng.below(static_cast<std::uint32_t>(of.size()))];
  }
  bool runs(raft::NodeId node) const { return world.process(node) == sim::ProcessState::Running; }
  bool leads(raft::NodeId node) const {
    return runs(node) && world.member(node).node().role() == raft::Role::Leader;
  }
  std::vector<raft::NodeId> running() const;
  raft::Term highest_term() const;
};

// Adds the choices in random order: the right one, and up to three different ones from `wrong`. Returns nullopt if
// there is no wrong one.
std::optional<Question> finished(Question question, const std::string& right,
                                 const std::vector<std::string>& wrong, base::Prng& prng);

// For a choice: "S1, S2 or S3", or "Nobody" for an empty list.
std::string one_of(const sim::World& world, const std::vector<raft::NodeId>& nodes);
std::string number(std::uint64_t value);
// "its log ends at entry 5 of term 2", or "its log is empty".
std::string log_end(const sim::World& world, raft::NodeId node);
// The term of the entry that `node` has at `index`. Returns nullopt if it has none, or if a snapshot has replaced it.
std::optional<raft::Term> term_at(const sim::World& world, raft::NodeId node, raft::Index index);
// "x=5"; "no change" for a leader's first entry. REQUIRES: term_at().
std::string content_at(const sim::World& world, raft::NodeId node, raft::Index index);

std::optional<Question> next_leader(const Asker& asker);
std::optional<Question> gets_vote(const Asker& asker);
std::optional<Question> term_after_timeout(const Asker& asker);
std::optional<Question> leader_cut_off(const Asker& asker);
std::optional<Question> entry_lost(const Asker& asker);
std::optional<Question> log_after_restart(const Asker& asker);
std::optional<Question> commit_after_restart(const Asker& asker);
std::optional<Question> append_accepted(const Asker& asker);
std::optional<Question> commit_with_one(const Asker& asker);
std::optional<Question> failures_left(const Asker& asker);
std::optional<Question> write_through(const Asker& asker);
std::optional<Question> read_at(const Asker& asker);
std::optional<Question> write_after_crash(const Asker& asker);

}  // namespace raftarium::classroom
