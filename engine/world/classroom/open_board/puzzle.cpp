#include "classroom/open_board/puzzle.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/open_board/aftermath.h"
#include "classroom/open_board/outlook.h"

namespace raftarium::classroom {
namespace {

// In a cluster without a leader, a move is followed by one election after another.
constexpr std::size_t kMaxCaptionsOfMove = 12;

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

lab::Resumable<base::Result<Position>> position_of(const lab::Answer& answer,
                                                   std::optional<std::size_t> off) {
  Position position{answer.run->puzzle->setup, {}};
  if (off) position.variant.changes = answer.run->puzzle->switches.at(*off).changes;
  auto scenario = given_scenario(answer, position.variant);
  if (!scenario) co_return scenario.error();
  keep_actions_until(*scenario, lab::kMaxAnswerUs);
  position.variant.scenario = std::move(*scenario);
  auto run = co_await run_in_parts(answer, position.variant);
  if (!run) co_return run.error();
  position.run = std::move(*run);
  position.run.ends.back().event.reset();
  keep_actions_until(*position.variant.scenario, position.at_us());
  keep_actions_until(position.run.scenario, position.at_us());
  position.run.scenario.moments.clear();
  position.run.played = nullptr;
  co_return std::move(position);
}

void append_actions(lab::Scenario& scenario, const Board& board, std::size_t from = 0) {
  scenario.actions.insert(scenario.actions.end(),
                          board.actions().begin() + static_cast<std::ptrdiff_t>(from),
                          board.actions().end());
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
  return std::ranges::all_of(moves, [&](const lab::Move& move) {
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

// REQUIRES: the attack has a move.
void add_step(Attack& attack, Consequence told) {
  lab::StageDetails details = attack.variant.steps[attack.first_steps.front() - 1].details;
  if (told.shows_disk) details.add(lab::StageDetail::Disks);
  attack.run.ends.push_back({told.time_us, std::nullopt, told.rules});
  attack.variant.steps.push_back({.says = std::move(told.says),
                                  .points = std::move(told.points),
                                  .shows_decision = false,
                                  .details = details});
}

// Returns the caption that stays until the next move: the last one, with all rules that have acted, and after the loss
// of entries if there was one.
Consequence add_captions(Attack& attack, std::vector<Consequence> told, sim::TimeUs end_us) {
  Consequence summary{end_us, {}, {}};
  for (const Consequence& one : told) {
    summary.rules.bits |= one.rules.bits;
    if (!one.erasure.empty()) summary.says = &one == &told.back() ? "" : one.erasure + ' ';
  }
  if (told.size() > kMaxCaptionsOfMove) {
    told.erase(told.begin() + kMaxCaptionsOfMove - 1, told.end() - 1);
    told.back().says.insert(0, "Later: ");
  }
  summary.says += told.back().says;
  for (Consequence& one : told) add_step(attack, std::move(one));
  return summary;
}

lab::Resumable<Consequence> add_consequences(Attack& attack, Board& board, const lab::Move& move,
                                             bool is_open) {
  ConsequenceTeller teller(board.world(), attack.variant.hidden, is_open);
  co_await board.make_in_parts(move, &teller);
  co_return add_captions(attack, teller.told(), board.world().now_us());
}

// The steps from a win on the open board to its harm.
lab::Resumable<> add_aftermath(Attack& attack, Board& board) {
  const Aftermath aftermath = co_await find_aftermath(board);
  if (!aftermath.empty())
    add_step(attack, {board.world().now_us(), harm_in_words(board.world()) + " See where that leads.", {}});
  for (const lab::Move& move : aftermath.moves) co_await add_consequences(attack, board, move, true);
  if (!aftermath.key.empty()) {
    ConsequenceTeller teller(board.world(), attack.variant.hidden, true);
    co_await board.read_in_parts(aftermath.key, aftermath.reader, &teller);
    add_captions(attack, teller.told(), board.world().now_us());
  }
  add_step(attack, {board.world().now_us(), harm_in_words(board.world()), {}});
}

// Whether the last move has taken no time. Its only caption then stays, so that the next move need not wait for it.
bool is_instant(const Attack& attack, const Board& board) {
  return attack.first_steps.back() + 1 == attack.run.ends.size() &&
         attack.run.ends.back().time_us == board.world().now_us();
}

std::vector<std::string> captions_of_move(const Attack& attack, std::size_t move) {
  const std::vector<lab::AnswerStep>& steps = attack.variant.steps;
  const std::size_t end =
      move + 1 < attack.first_steps.size() ? attack.first_steps[move + 1] : steps.size();
  std::vector<std::string> captions;
  for (std::size_t i = attack.first_steps[move]; i < end; ++i) captions.push_back(steps[i].says);
  return captions;
}

// The first of `captions` that `others` lacks, or empty.
std::string first_new(const std::vector<std::string>& captions, const std::vector<std::string>& others) {
  const auto found = std::ranges::find_if(
      captions, [&](const std::string& one) { return !std::ranges::contains(others, one); });
  return found == captions.end() ? "" : *found;
}

std::string first_difference(const Attack& broken, const Attack& whole) {
  for (std::size_t move = 0; move < std::min(broken.moves.size(), whole.moves.size()); ++move) {
    const std::vector<std::string> before = captions_of_move(broken, move);
    const std::vector<std::string> now = captions_of_move(whole, move);
    if (const std::string added = first_new(now, before); !added.empty())
      return base::text("The rule first affects move ", move + 1, ": ", added);
    // The winning move always has more captions, which tell of the harm.
    if (move + 1 < broken.moves.size() && !first_new(before, now).empty())
      return base::text("The rule first affects move ", move + 1, '.');
  }
  return {};
}

// What has become of a write that was harmed in another run.
std::string fate_of(const sim::Request& harmed, const sim::World& world) {
  bool is_confirmed = false;
  for (std::size_t i = 0; i < world.requests().size(); ++i) {
    const sim::Request& request = world.requests()[i];
    is_confirmed = is_confirmed || (request.state == sim::RequestState::Committed && !request.is_read() &&
                                    assignment_in_words(request) == assignment_in_words(harmed));
  }
  if (!is_confirmed) return "The write " + assignment_in_words(harmed) + " was never acknowledged.";
  if (outlook_of(world).threat() != nullptr) return {};
  return "Every server that could win an election has " + assignment_in_words(harmed) + '.';
}

lab::Resumable<base::Result<Attack>> attack_without_moves(const lab::Answer& answer,
                                                          std::optional<std::size_t> off) {
  auto position = co_await position_of(answer, off);
  if (!position) co_return position.error();
  Board board = co_await Board::set_up(*answer.run->puzzle, position->run.scenario, position->at_us());
  Attack attack{{}, std::move(position->variant), std::move(position->run)};
  attack.run.events += board.events();
  attack.board = std::make_shared<const Board>(std::move(board));
  attack.off = off;
  co_return std::move(attack);
}

}  // namespace

bool Attack::leads_to(const lab::Moves& more, std::optional<std::size_t> with_off) const {
  return with_off == off && !next.empty() && more.size() > moves.size() &&
         std::equal(moves.begin(), moves.end(), more.begin());
}

const sim::Request* promised_write(const lab::Puzzle& puzzle, const sim::World& world) {
  const sim::RequestList& requests = world.requests();
  return puzzle.promise != 0 && puzzle.promise <= requests.size() ? &requests[puzzle.promise - 1] : nullptr;
}

lab::Resumable<base::Result<Attack>> play_attack_in_parts(const lab::Answer& answer, lab::Moves moves,
                                                          std::optional<std::size_t> off,
                                                          const Attack* earlier) {
  const lab::Puzzle& puzzle = *answer.run->puzzle;
  const bool continues = earlier != nullptr && earlier->leads_to(moves, off);
  base::Result<Attack> begun = continues ? *earlier : Attack();
  if (!continues) begun = co_await attack_without_moves(answer, off);
  if (!begun) co_return begun.error();
  Attack& attack = *begun;
  Board board = *attack.board;
  moves.erase(moves.begin(), moves.begin() + static_cast<std::ptrdiff_t>(attack.moves.size()));
  std::vector<lab::AnswerStep>& steps = attack.variant.steps;
  const sim::Names& names = attack.run.scenario.cluster.names;
  for (const lab::Move& move : moves) {
    if (puzzle.is_open() && (board.has_won() || board.is_too_long())) break;
    const lab::Moves possible = board.possible_moves();
    if (!puzzle.is_open() && !std::ranges::contains(possible, move))
      co_return base::Error{base::text("move ", board.moves().size() + 1, ": expected ",
                                       board.has_won()    ? "no more, because the goal is reached"
                                       : possible.empty() ? "no more"
                                                          : "one of " + lab::labels_of(possible, names),
                                       ", got ", move.label(names))};
    if (std::max(move.server, move.to).value() > board.world().members().size())
      co_return base::Error{base::text("move ", attack.moves.size() + 1, ": expected one of ",
                                       board.world().members().size(), " servers, got ",
                                       move.label(names))};
    attack.moves.push_back(move);
    attack.first_steps.push_back(steps.size());
    Consequence summary = co_await add_consequences(attack, board, move, puzzle.is_open());
    if (board.has_won() && puzzle.is_open()) {
      co_await add_aftermath(attack, board);
    } else if (board.has_won()) {
      add_step(attack, {board.world().now_us(), puzzle.goals.front().says, steps.back().points});
    } else if (!board.possible_moves().empty() && !(puzzle.is_open() && is_instant(attack, board))) {
      add_step(attack, std::move(summary));
    }
  }
  append_actions(attack.run.scenario, board, attack.board->actions().size());
  append_actions(*attack.variant.scenario, board, attack.board->actions().size());
  attack.run.events += board.events() - attack.board->events();
  attack.board = std::make_shared<const Board>(board);
  attack.next = board.possible_moves();
  attack.wins = attack.variant.harms = board.has_won();
  attack.is_too_long = board.is_too_long();
  if (attack.is_too_long)
    attack.failure = "The run was stopped after " + base::grouped(lab::kMaxAnswerWorldSteps) + " events.";
  if (attack.wins || attack.is_too_long || !attack.next.empty()) co_return std::move(attack);
  attack.failure = puzzle.advice_for(board.world(), "These moves do not reach the goal.");
  co_return std::move(attack);
}

std::string effect_of_rule(const Attack& broken, const Attack& whole) {
  const std::string difference = first_difference(broken, whole);
  const sim::Request* harmed = harmed_write(broken.board->world());
  const std::string fate = harmed != nullptr ? fate_of(*harmed, whole.board->world()) : "";
  return difference + (difference.empty() || fate.empty() ? "" : " ") + fate;
}

base::Status search_attacks(const lab::Answer& answer, Rules rules, EventBudget& budget,
                            base::FunctionRef<bool(const lab::Moves&, bool wins)> visit) {
  const auto position = position_of(answer, std::nullopt).finish();
  if (!position) return position.error();
  const auto scenario = rules == Rules::Repaired ? scenario_of_answer(answer, repaired(answer, *position))
                                                 : position->run.scenario;
  if (!scenario) return scenario.error();
  const Board board = Board::set_up(*answer.run->puzzle, *scenario, position->at_us()).finish();
  budget.spend(position->run.events + board.events());
  base::Status status;
  search_from(board, budget, visit, status);
  return status;
}

lab::Resumable<Defence> against_repair(const lab::Answer& answer, const lab::Moves& moves) {
  const auto found = co_await position_of(answer, std::nullopt);
  const Position& position = found.value();
  Defence defence{repaired(answer, position)};
  const auto scenario = scenario_of_answer(answer, defence.variant);
  if (!scenario) co_return std::move(defence);
  Board board = co_await Board::set_up(*answer.run->puzzle, *scenario, position.at_us());
  for (const lab::Move& move : moves) {
    if (!board.has_won() && !board.is_too_long()) co_await board.make_in_parts(move);
  }
  append_actions(*defence.variant.scenario, board);
  defence.is_too_long = board.is_too_long();
  defence.holds = !board.has_won() && !defence.is_too_long;
  defence.events = position.run.events + board.events();
  for (const sim::Violation& one : board.world().violations()) {
    if (sim::does_harm(one.property)) defence.violation = one.why;
  }
  co_return std::move(defence);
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
