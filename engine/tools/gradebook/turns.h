#pragma once
// TurnJudge: grades the turns of a submission by playing their moves again. Private to the gradebook.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "gradebook/grade.h"

namespace raftarium::gradebook {

// The turn's column in the table.
inline std::string column_of_turn(const classroom::AssignedRound& turn) { return "turn:" + turn.name; }

class TurnJudge {
 public:
  // Returns `blank` filled in for each submitted turn that is one of `assigned`. If `blank` is refused, nothing is
  // played. All turns of one submission share an EventBudget.
  std::vector<Grade> grades_of(const classroom::Submission& submission,
                               const std::vector<classroom::AssignedRound>& assigned, const Grade& blank);

 private:
  struct Replay {
    std::string refused;  // empty if the moves win
    std::uint64_t events = 0;
  };
  static Replay replay(const lab::Answer& round, const lab::Moves& moves);

  std::map<std::string, Replay>
      replays_;  // by round and moves, because a class finds few different attacks
};

}  // namespace raftarium::gradebook
