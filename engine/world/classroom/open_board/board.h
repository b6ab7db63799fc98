#pragma once
// Board: a run of a puzzle's scenario to which moves can be added. It is a value.

#include <cstdint>
#include <string>
#include <vector>

#include "classroom/answers/chapter.h"
#include "classroom/catalog/event_budget.h"
#include "classroom/open_board/puzzle_words.h"
#include "lab/timeline/resumable.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {

class Board {
 public:
  // Plays the scenario until `at_us`. REQUIRES: it has no actions after that.
  static lab::Resumable<Board> set_up(const lab::Puzzle& puzzle, const lab::Scenario& scenario,
                                      sim::TimeUs at_us);

  const sim::World& world() const { return run_.world(); }
  const lab::Moves& moves() const { return moves_; }
  const std::vector<lab::Action>& actions() const { return actions_; }
  bool has_won() const { return has_won_; }
  std::uint64_t events() const { return events_.total(); }
  bool is_too_long() const { return !has_won_ && events() >= lab::kMaxAnswerWorldSteps; }

  lab::Moves possible_moves() const;
  // Whether the move would do anything, even if the puzzle does not allow it.
  bool makes_sense(const lab::Move& move) const { return obstacle_to(move) == nullptr; }
  // Makes the move, and plays what follows. `teller` may be null.
  lab::Resumable<> make_in_parts(lab::Move move, ConsequenceTeller* teller = nullptr);
  void make(const lab::Move& move) { make_in_parts(move).finish(); }
  // On the open board, a client reads the key at this server. That is not a move. `teller` may be null.
  lab::Resumable<> read_in_parts(std::string key, raft::NodeId through,
                                 ConsequenceTeller* teller = nullptr);
  bool leads(raft::NodeId id) const;

 private:
  Board(const lab::Puzzle& puzzle, const lab::Scenario& scenario);

  bool is_cut(raft::NodeId from, raft::NodeId to) const { return world().network().link(from, to).cut; }
  bool is_isolated(raft::NodeId id) const;
  bool runs(raft::NodeId id) const { return world().process(id) == sim::ProcessState::Running; }
  // What follows the name of the move's server in the reason, or null if the move makes sense.
  const char* obstacle_to(const lab::Move& move) const;
  bool is_in_force(const lab::Move& fault) const;
  std::vector<sim::Command> commands_of(const lab::Move& move) const;
  std::vector<sim::Command> commands_for_faults() const;
  sim::Command next_write(raft::NodeId through) const;
  void carry_out(const std::vector<sim::Command>& commands);
  std::uint64_t play_until(sim::TimeUs time_us, ConsequenceTeller* teller);
  lab::Resumable<> deliver_all(ConsequenceTeller* teller);
  lab::Resumable<> make_on_open_board(const lab::Move& move, ConsequenceTeller* teller);

  const lab::Puzzle* puzzle_;
  lab::Run run_;
  sim::TimeUs end_us_;
  lab::EventCounter events_;
  lab::Moves moves_;
  lab::Moves faults_;  // on the open board: the moves "isolate" and "drop" that are in force
  std::vector<lab::Action> actions_;
  bool has_won_ = false;
};

}  // namespace raftarium::classroom
