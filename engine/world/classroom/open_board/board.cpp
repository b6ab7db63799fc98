#include "classroom/open_board/board.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>

#include "classroom/answers/answer_run.h"
#include "classroom/open_board/outlook.h"
#include "classroom/quiz/trial.h"

namespace raftarium::classroom {
namespace {

using Action = sim::Command::Kind;

// Each move comes this much later than a round number, so that nothing else happens in its instant.
constexpr sim::TimeUs kMoveOffsetUs = 1;

}  // namespace

Board::Board(const lab::Puzzle& puzzle, const lab::Scenario& scenario)
    : puzzle_(&puzzle),
      run_(std::make_shared<const lab::Scenario>(scenario)),
      end_us_(scenario.duration_us),
      events_(run_.world()) {
  run_.stop_telling();
}

lab::Resumable<Board> Board::set_up(const lab::Puzzle& puzzle, const lab::Scenario& scenario,
                                    sim::TimeUs at_us) {
  Board board(puzzle, scenario);
  const lab::Journal no_actions;
  const bool has_begun = co_await skip_in_parts(board.run_, board.run_, no_actions, at_us, board.events_);
  if (has_begun) board.run_.run_until(at_us, no_actions);
  co_return std::move(board);
}

bool Board::is_in_force(const lab::Move& fault) const { return std::ranges::contains(faults_, fault); }

bool Board::is_isolated(raft::NodeId id) const {
  if (puzzle_->is_open()) return is_in_force({Action::Isolate, id});
  const std::vector<raft::NodeId> all = world().members();
  return std::ranges::all_of(all, [&](raft::NodeId other) { return other == id || is_cut(id, other); });
}

bool Board::leads(raft::NodeId id) const {
  return runs(id) && world().member(id).status().soft_state.role == raft::Role::Leader;
}

// A client writes at whoever acts as a leader. In a turn it may try any server if nobody does.
const char* Board::obstacle_to(const lab::Move& move) const {
  const auto [action, id, to] = move;
  const std::vector<raft::NodeId> all = world().members();
  const bool is_open = puzzle_->is_open();
  const auto unless = [](bool is_possible, const char* obstacle) {
    return is_possible ? nullptr : obstacle;
  };
  if (std::max(id, to).value() > all.size()) return "does not exist";
  if (action == Action::Drop)
    return unless(is_open ? id != to && !is_cut(id, to) : !commands_of(move).empty(),
                  "gets nothing through there anyway");
  if (is_open && action == Action::Heal) return unless(is_isolated(id), "is not cut off");
  if (action == Action::Restart) return unless(!runs(id), "is running");
  if (!runs(id)) return "is down";
  if (action == Action::Put)
    return unless(
        leads(id) || (!is_open && std::ranges::none_of(all, [&](raft::NodeId one) { return leads(one); })),
        "is not a leader");
  if (action == Action::Timeout) return unless(!leads(id), "is a leader");
  if (action == Action::Heal) return unless(!commands_of(move).empty(), "is not cut off");
  return unless(action == Action::Crash || !is_isolated(id), "is cut off already");
}

lab::Moves Board::possible_moves() const {
  lab::Moves all;
  if (has_won_ || is_too_long() || (!puzzle_->is_open() && moves_.size() == puzzle_->par)) return all;
  for (const lab::MoveKind& kind : lab::kMoveKinds) {
    const auto used = std::ranges::count(moves_, kind.action, &lab::Move::action);
    if (std::cmp_greater_equal(used, puzzle_->limit_of(kind.action))) continue;
    for (const raft::NodeId id : world().members()) {
      for (const raft::NodeId to :
           kind.action == Action::Drop ? world().members() : std::vector{raft::kNone}) {
        if (makes_sense({kind.action, id, to})) all.push_back({kind.action, id, to});
      }
    }
  }
  return all;
}

sim::Command Board::next_write(raft::NodeId through) const {
  constexpr std::string_view kKeys = "xyzabcdefghijklmnopqrstuvw";
  const sim::RequestList& requests = world().requests();
  std::uint64_t highest = 0;
  std::string unused(kKeys);
  for (std::size_t i = 0; i < requests.size(); ++i) {
    highest = std::max<std::uint64_t>(highest, std::strtoull(requests[i].written().c_str(), nullptr, 10));
    if (puzzle_->has_new_keys && requests[i].key().size() == 1)
      std::erase(unused, requests[i].key().front());
  }
  const std::string value = std::to_string(highest + 1);
  return put(unused.empty() ? "k" + value : unused.substr(0, 1), value, through);
}

std::vector<sim::Command> Board::commands_of(const lab::Move& move) const {
  std::vector<sim::Command> commands;
  if (move.action == Action::Put) return {next_write(move.server)};
  if (move.action != Action::Drop && move.action != Action::Heal) return {act(move.action, move.server)};
  for (const auto& [id, flight] : world().flights()) {
    if (move.action != Action::Drop || flight.from() != move.server || flight.to() != move.to) continue;
    commands.push_back(act(Action::Drop));
    commands.back().message = id;
  }
  // Other servers that are cut off stay so.
  for (const raft::NodeId other : world().members()) {
    if (move.action != Action::Heal || other == move.server || !is_cut(move.server, other) ||
        !is_isolated(move.server) || (is_isolated(other) && world().members().size() > 2))
      continue;
    commands.push_back(act(Action::Heal, move.server, other));
    commands.push_back(act(Action::Heal, other, move.server));
  }
  return commands;
}

// Cuts and heals links until they agree with `faults_`.
std::vector<sim::Command> Board::commands_for_faults() const {
  std::vector<sim::Command> commands;
  for (const raft::NodeId from : world().members()) {
    for (const raft::NodeId to : world().members()) {
      const bool is_wanted = is_isolated(from) || is_isolated(to) || is_in_force({Action::Drop, from, to});
      if (from != to && is_wanted != is_cut(from, to))
        commands.push_back(act(is_wanted ? Action::Cut : Action::Heal, from, to));
    }
  }
  return commands;
}

void Board::carry_out(const std::vector<sim::Command>& commands) {
  for (const sim::Command& command : commands) {
    if (run_.act(command)) actions_.push_back({command, world().now_us()});
  }
}

// One instant at most. Returns its cost in events.
std::uint64_t Board::play_until(sim::TimeUs time_us, ConsequenceTeller* teller) {
  const sim::TimeUs next_us = std::min(time_us, run_.next_due_us({}));
  teller != nullptr ? teller->play_instant(run_, next_us) : run_.run_until(next_us, {});
  constexpr std::uint64_t kCostOfTelling = 4;
  return events_.count(world()) * (teller != nullptr ? kCostOfTelling : 1);
}

lab::Resumable<> Board::make_in_parts(lab::Move move, ConsequenceTeller* teller) {
  moves_.push_back(move);
  run_.run_until(world().now_us() + kMoveOffsetUs, {});
  if (puzzle_->is_open()) co_return co_await make_on_open_board(move, teller);
  const sim::TimeUs wait_us = world().now_us() + puzzle_->wait_us + kMoveOffsetUs;
  carry_out(commands_of(move));
  if (teller != nullptr) teller->tell_move(move, world());
  const sim::TimeUs until_us = moves_.size() == puzzle_->par ? std::max(wait_us, end_us_) : wait_us;
  while (!(has_won_ = puzzle_->goals_reached(world()) > 0) && world().now_us() < until_us && !is_too_long())
    co_yield play_until(until_us, teller);
}

// Also ends the drops. Servers whose logs are damaged may exchange rejections for ever, so a won board has a limit too.
lab::Resumable<> Board::deliver_all(ConsequenceTeller* teller) {
  constexpr std::uint64_t kMaxEventsAfterWin = 2000;
  const std::uint64_t most = events() + kMaxEventsAfterWin;
  for (sim::TimeUs quiet_us = world().now_us() + puzzle_->wait_us;
       world().now_us() < quiet_us && !is_too_long() && (!has_won_ || events() < most);) {
    if (!world().flights().empty()) quiet_us = world().now_us() + puzzle_->wait_us;
    co_yield play_until(quiet_us, teller);
  }
  std::erase_if(faults_, [](const lab::Move& fault) { return fault.action == Action::Drop; });
  carry_out(commands_for_faults());
}

lab::Resumable<> Board::read_in_parts(std::string key, raft::NodeId through, ConsequenceTeller* teller) {
  run_.run_until(world().now_us() + kMoveOffsetUs, {});
  sim::Command read = act(Action::Read, through);
  read.key = key;
  carry_out(std::vector(1, read));
  if (teller != nullptr) teller->tell_read(key, through, world());
  co_await deliver_all(teller);
}

// All messages arrive before the next move, so a drop waits for the next move that sends any. A move may have been made
// under other rules, and then it may have no effect.
lab::Resumable<> Board::make_on_open_board(const lab::Move& move, ConsequenceTeller* teller) {
  if (const char* obstacle = obstacle_to(move)) {
    if (teller != nullptr) teller->tell_left_out(move, obstacle, world());
    co_return;
  }
  const bool is_of_network =
      move.action == Action::Isolate || move.action == Action::Heal || move.action == Action::Drop;
  if (move.action == Action::Heal) std::erase(faults_, lab::Move{Action::Isolate, move.server});
  if (is_of_network && move.action != Action::Heal) faults_.push_back(move);
  carry_out(is_of_network ? commands_for_faults() : commands_of(move));
  if (teller != nullptr) teller->tell_move(move, world());
  if (move.action == Action::Put || move.action == Action::Timeout) co_await deliver_all(teller);
  has_won_ = !world().violations().empty() || lost_write(world()) != nullptr;
  co_yield world().requests().size() / 2;  // the search for a lost write takes as long as that many events
}

}  // namespace raftarium::classroom
