#pragma once
// The first difference between two runs that matters to a person: an action, a step of an election, a commit, an answer
// to a client or a violation. Single messages do not count. Timeline::compare() finds the first differing event.

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "lab/timeline/timeline.h"

namespace raftarium::lab {

struct FirstDifference {
  sim::TimeUs time_us = 0;
  std::string sentence;  // "At 1.200 s S3 starts an election in A, but only starts a pre-vote in B."
  raft::NodeId node{};   // the server that it is about, or kNone
  // If it is an action: its event in A and in B, or 0 in a run that has no action there.
  std::array<std::uint64_t, 2> actions{};
  std::array<Position, 2> positions{{{time_us}, {time_us}}};  // at which each run shows it
};

// The first move by hand in which two branches differ, as far as both have been simulated.
std::optional<FirstDifference> first_differing_move(const Timeline& a, const Timeline& b);

// Something that happened in one run, as a part of a sentence.
struct Milestone {
  // If several differ at the same time, the first topic is reported.
  enum class Topic : std::uint8_t { Action, Violation, Role, Vote, Request, Log };
  Topic topic = Topic::Action;
  sim::TimeUs time_us = 0;
  raft::NodeId node;
  std::string subject;    // "S3"
  std::string predicate;  // "starts an election"
  std::uint64_t event = 0;
};

// Plays the current branches of two timelines in step, on cursors of its own and in portions, so that it never freezes
// a tab. They may be branches of one timeline, and their clusters may differ.
class DifferenceSearch {
 public:
  // REQUIRES: neither branch is deleted while the search is used.
  DifferenceSearch(const Timeline& a, const Timeline& b);

  // Takes at most `most_steps`, and simulates nothing beyond `until_us`. Returns true if the difference is found, or if
  // the runs are equal until then. It may be called again with a later time.
  bool advance(sim::TimeUs until_us, std::uint64_t most_steps);
  const std::optional<FirstDifference>& found() const { return found_; }

 private:
  struct Side {
    Timeline cursor;
    std::deque<Milestone> pending{};  // not compared yet, in order of time
    sim::TimeUs complete_us = -1;     // all milestones up to this time have been collected
  };
  void step(Side& side, sim::TimeUs until_us);
  void compare_until(sim::TimeUs time_us);

  Side a_;
  Side b_;
  sim::Names names_;  // for both sides, so that other names alone make no difference
  std::optional<FirstDifference> found_;
};

}  // namespace raftarium::lab
