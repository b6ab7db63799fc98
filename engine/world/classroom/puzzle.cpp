#include "classroom/puzzle.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>

#include "base/text.h"
#include "classroom/puzzle_words.h"
#include "classroom/trial.h"

namespace raftarium::classroom {
namespace {

using Action = sim::Command::Kind;

// Each move comes this much later than a round number, so that nothing else happens in its instant.
constexpr sim::TimeUs kMoveOffsetUs = 1;
// In a cluster without a leader, a move is followed by one election after another.
constexpr std::size_t kMaxCaptionsOfMove = 12;

// A run of the puzzle's scenario to which moves can be added. It is a value.
class Board {
 public:
  // REQUIRES: the scenario has no actions after `at_us`.
  Board(const lab::Puzzle& puzzle, const lab::Scenario& scenario, sim::TimeUs at_us)
      : puzzle_(&puzzle),
        run_(std::make_shared<const lab::Scenario>(scenario)),
        end_us_(scenario.duration_us),
        events_(run_.world()) {
    run_.stop_telling();
    for (; !is_too_long() && run_.has_due(at_us, {}); events_.count(world())) run_.step();
    if (!is_too_long()) run_.run_until(at_us, {});
  }

  const sim::World& world() const { return run_.world(); }
  const lab::Moves& moves() const { return moves_; }
  const std::vector<lab::Action>& actions() const { return actions_; }
  bool has_won() const { return has_won_; }
  std::uint64_t events() const { return events_.total(); }
  bool is_too_long() const { return !has_won_ && events() >= lab::kMaxAnswerWorldSteps; }

  lab::Moves possible_moves() const {
    lab::Moves all;
    if (has_won_ || is_too_long() || moves_.size() == puzzle_->par) return all;
    for (const lab::MoveKind& kind : lab::kMoveKinds) {
      const auto made = std::count_if(moves_.begin(), moves_.end(),
                                      [&](const lab::Move& one) { return one.action == kind.action; });
      const auto allows = [&](const lab::Allowance& one) {
        return one.kind == kind.action && std::cmp_less(made, one.times);
      };
      if (std::none_of(puzzle_->allowed.begin(), puzzle_->allowed.end(), allows)) continue;
      for (const raft::NodeId id : world().members()) {
        if (kind.action != Action::Drop && makes_sense(kind.action, id)) all.push_back({kind.action, id});
        for (const raft::NodeId to : world().members()) {
          if (kind.action == Action::Drop && !commands_of({kind.action, id, to}).empty())
            all.push_back({kind.action, id, to});
        }
      }
    }
    return all;
  }

  // Makes the move, and plays what follows. `teller` may be null.
  void make(const lab::Move& move, ConsequenceTeller* teller = nullptr) {
    moves_.push_back(move);
    const sim::TimeUs at_us = world().now_us() + kMoveOffsetUs;
    run_.run_until(at_us, {});
    for (const sim::Command& command : commands_of(move)) {
      if (run_.act(command)) actions_.push_back({command, at_us});
    }
    if (teller != nullptr) teller->tell_move(move, world());
    const sim::TimeUs wait_us = at_us + puzzle_->wait_us + kMoveOffsetUs;
    const sim::TimeUs until_us = moves_.size() == puzzle_->par ? std::max(wait_us, end_us_) : wait_us;
    while (!(has_won_ = puzzle_->goal.reached.holds(world())) && world().now_us() < until_us &&
           !is_too_long()) {
      const sim::TimeUs next_us = std::min(until_us, run_.next_due_us({}));
      teller != nullptr ? teller->play_instant(run_, next_us) : run_.run_until(next_us, {});
      events_.count(world());
    }
  }

 private:
  bool is_cut(raft::NodeId from, raft::NodeId to) const { return world().network().link(from, to).cut; }
  bool is_isolated(raft::NodeId id) const {
    const std::vector<raft::NodeId> all = world().members();
    return std::all_of(all.begin(), all.end(),
                       [&](raft::NodeId other) { return other == id || is_cut(id, other); });
  }
  bool runs(raft::NodeId id) const { return world().process(id) == sim::ProcessState::Running; }
  bool leads(raft::NodeId id) const {
    return runs(id) && world().member(id).status().soft_state.role == raft::Role::Leader;
  }

  // A client writes at whoever acts as a leader, and at any server if nobody does.
  bool makes_sense(Action action, raft::NodeId id) const {
    if (action == Action::Restart || !runs(id)) return action == Action::Restart && !runs(id);
    if (const std::vector<raft::NodeId> all = world().members(); action == Action::Put)
      return leads(id) ||
             std::none_of(all.begin(), all.end(), [&](raft::NodeId one) { return leads(one); });
    if (action == Action::Timeout) return !leads(id);
    return action == Action::Crash ||
           (action == Action::Heal ? !commands_of({action, id}).empty() : !is_isolated(id));
  }

  std::vector<sim::Command> commands_of(const lab::Move& move) const {
    std::vector<sim::Command> commands;
    if (move.action == Action::Put) return {put("x", next_value(), move.server)};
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

  std::string next_value() const {
    std::uint64_t highest = 0;
    for (std::size_t i = 0; i < world().requests().size(); ++i)
      highest = std::max<std::uint64_t>(
          highest, std::strtoull(world().requests()[i].written().c_str(), nullptr, 10));
    return std::to_string(highest + 1);
  }

  const lab::Puzzle* puzzle_;
  lab::Run run_;
  sim::TimeUs end_us_;
  EventCounter events_;
  lab::Moves moves_;
  std::vector<lab::Action> actions_;
  bool has_won_ = false;
};

// The prepared position.
struct Position {
  lab::AnswerVariant variant;  // its scenario has only the actions up to the position
  AnswerRun run;
  sim::TimeUs at_us() const { return run.ends.back().time_us; }
};

bool is_after(const lab::Action& action, sim::TimeUs at_us) { return action.when || action.at_us > at_us; }

void keep_actions_until(lab::Scenario& scenario, sim::TimeUs at_us) {
  std::erase_if(scenario.actions, [&](const lab::Action& action) { return is_after(action, at_us); });
  scenario.expectations.clear();
}

base::Result<Position> position_of(const lab::Answer& answer) {
  Position position{answer.run->puzzle->setup, {}};
  auto scenario = given_scenario(answer, position.variant);
  if (!scenario) return scenario.error();
  keep_actions_until(*scenario, lab::kMaxAnswerUs);
  position.variant.scenario = std::move(*scenario);
  auto run = run_of(answer, position.variant);
  if (!run) return run.error();
  position.run = std::move(*run);
  position.run.ends.back().event.reset();
  keep_actions_until(*position.variant.scenario, position.at_us());
  keep_actions_until(position.run.scenario, position.at_us());
  position.run.scenario.moments.clear();
  return position;
}

void append_actions(lab::Scenario& scenario, const Board& board) {
  scenario.actions.insert(scenario.actions.end(), board.actions().begin(), board.actions().end());
  scenario.duration_us = std::max(scenario.duration_us, board.world().now_us());
}

// Returns false if the search is over. `status` then says whether it was given up.
bool search_from(const Board& board, EventBudget& budget,
                 base::FunctionRef<bool(const lab::Moves&, bool)> visit, base::Status& status) {
  // A copy of a world takes about as long as this many of its events.
  constexpr std::uint64_t kEventsPerCopy = 50;
  if (board.is_too_long())
    status = base::Error{base::text("after ", lab::labels_of(board.moves(), board.world().config().names),
                                    ", the run has more than ", base::grouped(lab::kMaxAnswerWorldSteps),
                                    R"( events; shorten "wait" or the scenario's "duration")")};
  if (budget.is_spent()) status = base::Error{budget.refusal()};
  if (!status) return false;
  const lab::Moves moves = board.possible_moves();
  if (moves.empty()) return visit(board.moves(), board.has_won());
  return std::all_of(moves.begin(), moves.end(), [&](const lab::Move& move) {
    Board next = board;
    next.make(move);
    budget.spend(kEventsPerCopy + next.events() - board.events());
    return search_from(next, budget, visit, status);
  });
}

// The position with the right option, and the steps of `stopped`.
lab::AnswerVariant repaired(const lab::Answer& answer, const Position& position) {
  const lab::AnswerVariant& right = *answer.run->right_option();
  lab::AnswerVariant variant = right;
  variant.scenario = position.variant.scenario;
  // The repair may lie in the scenario, such as more servers.
  if (right.changes.empty() && right.scenario) {
    variant.scenario = right.scenario;
    keep_actions_until(*variant.scenario, position.at_us());
  }
  variant.acts = position.variant.acts;
  variant.from_us = answer.run->puzzle->stopped_from_us.value_or(position.at_us());
  variant.shared = 0;
  variant.steps = answer.run->puzzle->stopped;
  return variant;
}

}  // namespace

const sim::Request* promised_write(const lab::Puzzle& puzzle, const sim::World& world) {
  const sim::RequestList& requests = world.requests();
  return puzzle.promise != 0 && puzzle.promise <= requests.size() ? &requests[puzzle.promise - 1] : nullptr;
}

base::Result<Attack> play_attack(const lab::Answer& answer, const lab::Moves& moves) {
  const lab::Puzzle& puzzle = *answer.run->puzzle;
  auto position = position_of(answer);
  if (!position) return position.error();
  Board board(puzzle, position->run.scenario, position->at_us());
  Attack attack{moves, std::move(position->variant), std::move(position->run)};
  std::vector<lab::AnswerStep>& steps = attack.variant.steps;
  const sim::Names& names = attack.run.scenario.cluster.names;
  const auto add_step = [&](sim::TimeUs time_us, std::string says, std::vector<lab::StepPoint> points) {
    attack.run.ends.push_back({time_us});
    steps.push_back({.says = std::move(says),
                     .points = std::move(points),
                     .shows_decision = false,
                     .details = puzzle.setup.steps.back().details});
  };
  for (const lab::Move& move : moves) {
    const lab::Moves possible = board.possible_moves();
    if (std::find(possible.begin(), possible.end(), move) == possible.end())
      return base::Error{base::text("move ", board.moves().size() + 1, ": expected ",
                                    board.has_won()    ? "no more, because the goal is reached"
                                    : possible.empty() ? "no more"
                                                       : "one of " + lab::labels_of(possible, names),
                                    ", got ", move.label(names))};
    ConsequenceTeller teller(board.world(), attack.variant.hidden);
    board.make(move, &teller);
    attack.first_steps.push_back(steps.size());
    std::vector<Consequence> told = teller.told();
    if (told.size() > kMaxCaptionsOfMove) {
      told.erase(told.begin() + kMaxCaptionsOfMove - 1, told.end() - 1);
      told.back().says.insert(0, "Later: ");
    }
    for (Consequence& one : told) add_step(one.time_us, std::move(one.says), std::move(one.points));
    if (board.has_won()) {
      add_step(board.world().now_us(), puzzle.goal.says, steps.back().points);
    } else if (!board.possible_moves().empty()) {
      add_step(board.world().now_us(), steps.back().says, {});
    }
  }
  append_actions(attack.run.scenario, board);
  append_actions(*attack.variant.scenario, board);
  attack.next = board.possible_moves();
  attack.wins = attack.variant.harms = board.has_won();
  attack.is_too_long = board.is_too_long();
  if (attack.is_too_long)
    attack.failure = "The run was stopped after " + base::grouped(lab::kMaxAnswerWorldSteps) + " events.";
  if (attack.wins || attack.is_too_long || !attack.next.empty()) return attack;
  const auto advice = std::find_if(puzzle.advice.begin(), puzzle.advice.end(),
                                   [&](const lab::Advice& one) { return one.holds.holds(board.world()); });
  attack.failure = advice != puzzle.advice.end() ? advice->says : "These moves do not reach the goal.";
  return attack;
}

base::Status search_attacks(const lab::Answer& answer, Rules rules, EventBudget& budget,
                            base::FunctionRef<bool(const lab::Moves&, bool wins)> visit) {
  const auto position = position_of(answer);
  if (!position) return position.error();
  const auto scenario = rules == Rules::Repaired ? scenario_of_answer(answer, repaired(answer, *position))
                                                 : position->run.scenario;
  if (!scenario) return scenario.error();
  const Board board(*answer.run->puzzle, *scenario, position->at_us());
  budget.spend(position->run.events + board.events());
  base::Status status;
  search_from(board, budget, visit, status);
  return status;
}

Defence against_repair(const lab::Answer& answer, const lab::Moves& moves) {
  const Position position = position_of(answer).value();
  Defence defence{repaired(answer, position)};
  const auto scenario = scenario_of_answer(answer, defence.variant);
  if (!scenario) return defence;
  Board board(*answer.run->puzzle, *scenario, position.at_us());
  for (const lab::Move& move : moves) {
    if (!board.has_won() && !board.is_too_long()) board.make(move);
  }
  append_actions(*defence.variant.scenario, board);
  defence.is_too_long = board.is_too_long();
  defence.holds = !board.has_won() && !defence.is_too_long;
  defence.events = position.run.events + board.events();
  for (const sim::Violation& one : board.world().violations()) {
    if (sim::does_harm(one.property)) defence.violation = one.why;
  }
  return defence;
}

std::string left_out_actions(const lab::Answer& answer, sim::TimeUs position_us) {
  const auto scenario = given_scenario(answer, answer.run->puzzle->setup);
  std::string listed;
  for (std::size_t i = 0; scenario && i < scenario->actions.size(); ++i) {
    const lab::Action& action = scenario->actions[i];
    if (is_after(action, position_us))
      listed += base::text(listed.empty() ? "" : ", ", "actions[", i, "] (",
                           sim::describe(action.command.kind), action.when ? R"(, with "when"))" : ")");
  }
  return listed;
}

}  // namespace raftarium::classroom
