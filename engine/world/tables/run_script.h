#pragma once
// RunScript: writes a scenario by playing it. Each action is carried out in a world and noted with its time, so the
// scenario repeats exactly what was observed.

#include <cstddef>
#include <string>

#include "base/function_ref.h"
#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "sim/world.h"

namespace raftarium::tables {

class RunScript {
 public:
  // `start` is from scenario_of(). Latencies become fixed, and no server times out by itself.
  explicit RunScript(lab::Scenario start);

  static raft::NodeId node_of(std::size_t row) { return raft::NodeId(row + 1); }
  const sim::World& world() const { return world_; }
  const raft::RawNode& node(std::size_t row) const { return world_.member(node_of(row)).node(); }
  std::string name(std::size_t row) const { return world_.name(node_of(row)); }

  void act(const sim::Command& command);
  // Plays until `is_done`, which is called after each step. Returns false if that takes more than `most_us`.
  bool play_until(base::FunctionRef<bool()> is_done, sim::TimeUs most_us = 10'000'000);
  // Lets the server time out until it leads the latest term, and stops before its first AppendEntries arrive.
  bool elect(std::size_t row);
  void name_moment(std::string name, const std::string& say);
  // REQUIRES: `predicate` is valid.
  void expect_now(const std::string& predicate);
  lab::Scenario finish(std::string title, std::string description) &&;

 private:
  bool stand_for_election(std::size_t row);
  // Brings the server to the term of `teacher`, without letting it win an election.
  bool learn_term(std::size_t row, std::size_t teacher);
  void expect(lab::Expectation::Kind kind, const std::string& predicate, sim::TimeUs from_us);

  lab::Scenario scenario_;
  sim::World world_;
};

}  // namespace raftarium::tables
