#pragma once
// The pace of moves by hand. They take no virtual time, so each needs real time to be seen: in a replay, and while
// "Deliver all" makes them.

#include <cstdint>
#include <optional>

#include "lab/timeline/timeline.h"

namespace raftarium::viz {

struct ReplayedMove {
  std::uint64_t event = 0;
  std::int64_t time_us = 0;
  int weight = 0;  // as in step_weight.h
  // Of the message that it delivers or loses; MsgHup if there is none.
  raft::MessageType type = raft::MessageType::MsgHup;
};

// The next move until `until_us`. Other actions count too if they share their instant, or their script, with moves.
std::optional<ReplayedMove> next_replayed_move(const lab::Timeline& timeline, std::int64_t until_us);
// Whether next_replayed_move() may find one between these times.
bool has_moves(const lab::Timeline& timeline, std::int64_t from_us, std::int64_t to_us);
// Whether a move was made at the present instant. A picture of it needs the messages that wait.
bool is_at_move(const lab::Timeline& timeline);
// Goes to where a replay that ends at `end` begins: the scenario's start, or else this time, before its moves.
void seek_start_of_replay(lab::Timeline& timeline, std::int64_t from_us, const lab::Position& end);
// The rest of a broadcast goes quicker than its first message.
double seconds_to_show(const ReplayedMove& move, const ReplayedMove& before);

// "Deliver all": one move after the other, quicker and quicker.
class Deliveries {
 public:
  static constexpr int kMaxMoves = 300;

  void start() {
    *this = {};
    is_running_ = true;
  }
  void stop() { is_running_ = false; }
  bool is_running() const { return is_running_; }
  int made() const { return made_; }
  // Returns true if it is time for another move, and counts that.
  bool is_due(double real_s);
  // The last move has brought something that the user should see.
  void linger() { wait_s_ = 1.2; }

 private:
  bool is_running_ = false;
  int made_ = 0;
  double wait_s_ = 0;
};

}  // namespace raftarium::viz
