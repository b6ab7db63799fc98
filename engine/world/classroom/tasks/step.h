#pragma once
// The steps of lessons, answers and exercises. Their readers produce these types, and interpreter.h plays them.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/predicate.h"
#include "lab/scenario/scenario.h"

namespace raftarium::lab {

// Time runs until `holds` is true and `server` applies `rule`. Either may be missing.
struct Until {
  enum class Check : std::uint8_t {
    EachInstant,  // before time runs, and after all events of each instant
    EachEvent,    // after each event, so that time can stop between two events of one instant
  };
  Check check = Check::EachInstant;
  std::optional<Predicate> holds{};
  raft::NodeId server{};  // kNone: no decision is needed. Otherwise `check` must be EachEvent.
  std::string rule{};
  std::optional<bool> taken{};  // whether the server does what the rule says; nullopt: either
};

// A turning point on the way. Time stops there until the student continues.
struct TaskStop {
  Predicate when;
  std::string says;
  std::string title{};  // may be empty
};

// A possible answer to a question. Exactly one of the fields from `holds` on decides whether it is right.
struct TaskChoice {
  std::string says;
  std::string why{};      // explanation for students who choose it
  std::size_t place = 0;  // its position in the file, from 0; a student's variant has another order
  std::optional<Predicate> holds{};  // when time has stopped
  std::optional<raft::Bug> bug{};    // that the cluster has
  std::size_t row = 0;               // of an experiment's chart, from 1, which has to win; 0: none
  std::optional<bool> right{};       // stated by the file, for a question that no single run decides
};

// Its parts take place in this order. Each may be missing.
struct TaskStep {
  // The starting position. Without one, the previous run continues.
  std::string opens;                 // the name of a built-in scenario
  std::optional<int> version;        // of that scenario, when the step was written; older lessons have none
  std::optional<Scenario> scenario;  // or a scenario in the file itself
  // A change of one setting, "pre_vote=true". It adds a second run, until a step opens another scenario. Actions apply
  // to both runs, and predicates to the first.
  std::string compares;
  std::vector<sim::Command> acts;
  bool by_hand = false;  // the student acts to reach `until`, and `acts` are the solution
  std::vector<TaskStop> stops;
  Until until;
  // It is asked before time runs, and judged when time has stopped.
  std::string question;
  std::vector<TaskChoice> answers;

  bool opens_scenario() const { return scenario || !opens.empty(); }
};

}  // namespace raftarium::lab
