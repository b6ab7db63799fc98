#include "classroom/attack.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <memory>
#include <utility>

#include "base/text.h"
#include "classroom/attack_words.h"
#include "classroom/trial.h"
#include "lab/scenario/settings.h"

namespace raftarium::classroom {
namespace {

using Action = sim::Command::Kind;

// Each move comes this much later than a round number, so that nothing else happens in its instant.
constexpr sim::TimeUs kMoveOffsetUs = 1;
constexpr std::size_t kMaxLines = 20'000;

// A run of the puzzle's scenario to which moves can be added. It is a value.
class Board {
 public:
  // REQUIRES: the scenario has no actions after `at_us`.
  Board(const lab::Puzzle& puzzle, const lab::Scenario& scenario, sim::TimeUs at_us)
      : puzzle_(&puzzle),
        run_(std::make_shared<const lab::Scenario>(scenario)),
        end_us_(scenario.duration_us) {
    run_.stop_telling();
    run_.run_until(at_us, {});
  }

  const sim::World& world() const { return run_.world(); }
  const lab::Moves& moves() const { return moves_; }
  const std::vector<lab::Action>& actions() const { return actions_; }
  bool has_won() const { return has_won_; }

  lab::Moves possible_moves() const {
    lab::Moves all;
    if (has_won_ || moves_.size() == puzzle_->par) return all;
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
           world().steps() < lab::kMaxAnswerWorldSteps) {
      const sim::TimeUs next_us = std::min(until_us, run_.next_due_us({}));
      teller != nullptr ? teller->play_instant(run_, next_us) : run_.run_until(next_us, {});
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

void keep_actions_until(lab::Scenario& scenario, sim::TimeUs at_us) {
  std::erase_if(scenario.actions,
                [&](const lab::Action& action) { return action.when || action.at_us > at_us; });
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

bool search_from(const Board& board, base::FunctionRef<bool(const lab::Moves&, bool)> visit) {
  const lab::Moves moves = board.possible_moves();
  if (moves.empty()) return visit(board.moves(), board.has_won());
  return std::all_of(moves.begin(), moves.end(), [&](const lab::Move& move) {
    Board next = board;
    next.make(move);
    return search_from(next, visit);
  });
}

base::Status search_lines(const Board& board, base::FunctionRef<bool(const lab::Moves&, bool wins)> visit) {
  std::size_t lines = 0;
  search_from(board, [&](const lab::Moves& moves, bool wins) {
    return ++lines <= kMaxLines && visit(moves, wins);
  });
  if (lines > kMaxLines)
    return base::Error{base::text("expected at most ", kMaxLines,
                                  R"( lines of moves; shorten "solution", or allow less)")};
  return {};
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

Defence defend(const lab::Answer& answer, lab::AnswerVariant variant, sim::TimeUs at_us,
               const lab::Moves& moves) {
  const auto scenario = scenario_of_answer(answer, variant);
  if (!scenario) return {std::move(variant)};
  Board board(*answer.run->puzzle, *scenario, at_us);
  ConsequenceTeller teller(board.world(), {});
  for (const lab::Move& move : moves) {
    if (!board.has_won()) board.make(move, &teller);
  }
  append_actions(*variant.scenario, board);
  Defence defence{std::move(variant), !board.has_won(),
                  teller.told().empty() ? at_us : teller.told().back().time_us};
  for (const sim::Violation& one : board.world().violations()) {
    if (sim::does_harm(one.property)) defence.violation = one.why;
  }
  const sim::Request* write = promised_write(*answer.run->puzzle, board.world());
  if (write != nullptr && write->state != sim::RequestState::Committed)
    defence.unconfirmed = assignment_in_words(*write);
  return defence;
}

// A comparison with a server that does not exist is false, so under "not" it would pass.
void check_servers(const std::string& field, const lab::Predicate& predicate, const sim::World& world,
                   std::vector<std::string>& problems) {
  const auto again = lab::Predicate::parse(predicate.text(), world.members().size());
  if (!again) problems.push_back(field + ": " + again.error().message);
}

std::vector<std::string> false_claims(const lab::AnswerVariant& variant, const AnswerRun& run) {
  std::vector<std::string> problems;
  for (std::size_t i = 0; i < run.ends.size(); ++i) {
    const lab::Timeline timeline = run.at_step(i);
    const lab::Predicate& claim = *variant.steps[i].holds;
    check_servers(base::text("step ", i + 1, ", check"), claim, timeline.world(), problems);
    if (!claim.holds(timeline.world()))
      problems.push_back(base::text("at step ", i + 1, ", this is false: ", claim.text(), "; ",
                                    server_states(claim.text(), timeline.world())));
  }
  return problems;
}

void check_defence(const lab::Answer& answer, const lab::Moves& moves, std::vector<std::string>& problems) {
  const Defence defence = against_repair(answer, moves);
  const auto report = [&](const std::string& words) {
    problems.push_back(base::text("after ", lab::labels_of(moves), ", ", words));
  };
  if (!defence.holds) return report("the goal is reached with the right option too");
  if (!defence.violation.empty())
    return report("the right option misses the goal, but is not safe: " + defence.violation);
  const auto run = run_of(answer, defence.variant);
  if (!run) return report("stopped: " + run.error().message);
  for (const std::string& problem : false_claims(defence.variant, *run)) report("stopped: " + problem);
}

// A repair may stop the lines that won before, and open a hole of its own.
void check_other_lines(const lab::Answer& answer, std::vector<std::string>& problems) {
  const Position position = position_of(answer).value();
  const auto scenario = scenario_of_answer(answer, repaired(answer, position));
  if (!scenario) return problems.push_back(scenario.error().message);
  const base::Status searched = search_lines(
      Board(*answer.run->puzzle, *scenario, position.at_us()), [&](const lab::Moves& moves, bool wins) {
        if (wins)
          problems.push_back("with the right option, another line reaches the goal: " +
                             lab::labels_of(moves));
        return !wins;
      });
  if (!searched) problems.push_back(searched.error().message);
}

void check_solution(const lab::Puzzle& puzzle, const Attack& solved, std::vector<std::string>& problems) {
  const lab::Timeline end = solved.run.at_step(solved.run.ends.size() - 1);
  const sim::World& world = end.world();
  const std::string& goal = puzzle.goal.reached.text();
  check_servers("goal.when", puzzle.goal.reached, world, problems);
  for (std::size_t i = 0; i < puzzle.advice.size(); ++i)
    check_servers(base::text("advice[", i, "].if"), puzzle.advice[i].holds, world, problems);
  if (!solved.wins)
    problems.push_back(base::text("the solution does not reach the goal: ", goal, "; at the end, ",
                                  server_states(goal, world)));
  if (puzzle.promise > world.requests().size())
    problems.push_back(base::text("promise: expected one of the solution's ", world.requests().size(),
                                  " requests, got ", puzzle.promise));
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
                                                       : "one of " + lab::labels_of(possible),
                                    ", got ", move.label())};
    ConsequenceTeller teller(board.world(), attack.variant.hidden);
    board.make(move, &teller);
    attack.first_steps.push_back(steps.size());
    for (const Consequence& one : teller.told()) add_step(one.time_us, one.says, one.points);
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
  if (attack.wins || !attack.next.empty()) return attack;
  const auto advice = std::find_if(puzzle.advice.begin(), puzzle.advice.end(),
                                   [&](const lab::Advice& one) { return one.holds.holds(board.world()); });
  attack.failure = advice != puzzle.advice.end() ? advice->says : "These moves do not reach the goal.";
  return attack;
}

base::Status search_attacks(const lab::Answer& answer,
                            base::FunctionRef<bool(const lab::Moves&, bool wins)> visit) {
  const auto position = position_of(answer);
  if (!position) return position.error();
  return search_lines(Board(*answer.run->puzzle, position->run.scenario, position->at_us()), visit);
}

Defence against_repair(const lab::Answer& answer, const lab::Moves& moves) {
  const Position position = position_of(answer).value();
  return defend(answer, repaired(answer, position), position.at_us(), moves);
}

Defence against_settings(const lab::Answer& answer, const lab::Moves& moves, const std::string& settings) {
  Position position = position_of(answer).value();
  position.variant.changes = settings;
  position.variant.hidden = {};
  position.variant.from_us = position.at_us();
  position.variant.shared = 0;
  position.variant.steps.clear();
  return defend(answer, std::move(position.variant), position.at_us(), moves);
}

std::optional<lab::Answer> as_challenge(const lab::Chapter& chapter, const lab::Answer& round) {
  const auto is_attack = [&](const lab::Answer& one) {
    return &one > &round && one.run && !one.run->attack.empty();
  };
  const auto last = std::find_if(chapter.answers.begin(), chapter.answers.end(), is_attack);
  if (!round.run || !round.run->puzzle || last == chapter.answers.end()) return std::nullopt;
  lab::Answer challenge = round;
  lab::AnswerRunSpec& spec = *challenge.run;
  const std::string& repair = spec.right_option()->changes;
  // A repair that is no setting cannot be taken out of the finished protocol, so that round keeps its own.
  if (repair.empty()) return challenge;
  const lab::Protocol& repaired = spec.right_option()->adds;
  const auto is_repaired = [&](const lab::ProtocolLine& line) {
    return std::any_of(repaired.begin(), repaired.end(),
                       [&](const lab::ProtocolLine& one) { return one.id == line.id; });
  };
  lab::Protocol kept = last->run->protocol;
  std::erase_if(kept, is_repaired);
  std::erase_if(spec.protocol, std::not_fn(is_repaired));
  spec.protocol = lab::with_lines(std::move(kept), spec.protocol);
  spec.settings = last->run->settings;
  std::string_view before = round.run->settings;
  while (!before.empty()) {
    const std::string_view line = before.substr(0, before.find('\n'));
    before.remove_prefix(std::min(line.size() + 1, before.size()));
    if (('\n' + repair).find(base::text('\n', line.substr(0, line.find('=')), '=')) != std::string::npos)
      spec.settings += base::text('\n', line);
  }
  return challenge;
}

std::vector<std::string> check_setup(const lab::Answer& answer) {
  const auto position = position_of(answer);
  if (!position) return {position.error().message};
  return false_claims(position->variant, position->run);
}

std::vector<std::string> check_puzzle(const lab::Answer& answer) {
  const lab::Puzzle& puzzle = *answer.run->puzzle;
  if (const auto position = position_of(answer);
      position &&
      puzzle.goal.reached.holds(Board(puzzle, position->run.scenario, position->at_us()).world()))
    return {"the goal holds before the first move: " + puzzle.goal.reached.text()};
  const auto solved = play_attack(answer, puzzle.solution);
  if (!solved) return {"solution: " + solved.error().message};
  std::vector<std::string> problems = check_setup(answer);
  check_solution(puzzle, *solved, problems);
  std::size_t lines = 0;
  std::size_t winning = 0;
  const base::Status searched = search_attacks(answer, [&](const lab::Moves& moves, bool wins) {
    ++lines;
    winning += wins ? 1U : 0U;
    if (wins) check_defence(answer, moves, problems);
    return problems.size() < 3;
  });
  if (!searched) problems.push_back(searched.error().message);
  if (problems.empty()) check_other_lines(answer, problems);
  if (problems.empty() && 2 * winning >= lines)
    problems.push_back(
        base::text("expected that most lines fail, but ", winning, " of ", lines, " reach the goal"));
  return problems;
}

}  // namespace raftarium::classroom
