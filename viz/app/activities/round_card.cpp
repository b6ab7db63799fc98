#include "viz/app/activities/round_card.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answers/answer_check.h"
#include "classroom/catalog/course.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

void describe_puzzle(const classroom::PlayedAnswer& round, RoundScene scene, const RoundView& view,
                     Card& card) {
  const lab::Puzzle& puzzle = round.puzzle();
  const classroom::Attack& attack = *round.attack;
  const sim::Names& names = round.run.scenario.cluster.names;
  const std::optional<std::size_t> hint = round.position.hint;
  const lab::BoardSwitch* off = round.switched_off();
  card.puzzle = Card::Puzzle{round.moves_so_far(), puzzle.par, scene == RoundScene::FailedAttack,
                             scene == RoundScene::Consequences};
  card.title =
      (round.position.friends_moves.empty() ? "Your turn: " : "A friend dares you to ") + puzzle.task;
  card.verdict = attack.variant.steps[round.stop().step - (view.is_playing ? 1 : 0)].says;
  card.button.clear();
  card.waits = card.harms = false;
  if (scene == RoundScene::Consequences) {
    if (view.is_paused) card.verdict += " (Paused. Press Space to continue.)";
  } else if (hint && (!puzzle.is_open() || off != nullptr)) {
    const std::vector<std::string> hints = off != nullptr ? std::vector{off->hint} : puzzle.hints;
    const lab::Moves& solution = off != nullptr ? off->attack : puzzle.solution;
    card.verdict =
        "Hint: " + (*hint < hints.size() ? hints[*hint]
                                         : "One attack begins with " + solution.front().label(names) + '.');
  } else if (scene == RoundScene::FailedAttack) {
    card.verdict += " That did not work. " + attack.failure + " Undo, and try again.";
  } else if (attack.moves.empty()) {
    card.verdict += base::text(' ', !view.stake.empty() ? view.stake : "Nothing happens until you move.");
  } else if (view.is_promise_broken && !puzzle.is_open()) {
    card.verdict +=
        " The server's memory is gone, but a client sees the loss only after the server restarts.";
  }
}

// Whether an election has followed a write, and is over.
bool has_tried_election(const Card::Puzzle& puzzle) {
  const auto is = [](sim::Command::Kind kind) {
    return [kind](const lab::Move& move) { return move.action == kind; };
  };
  const auto end = puzzle.made.end() - (puzzle.is_playing && !puzzle.made.empty() ? 1 : 0);
  return std::any_of(std::find_if(puzzle.made.begin(), end, is(sim::Command::Kind::Put)), end,
                     is(sim::Command::Kind::Timeout));
}

// The argument for Leader Completeness once an attack has failed, or what takes its place while a rule is off.
void argue(const classroom::PlayedAnswer& round, const RoundView& view, Card::Puzzle& puzzle) {
  const classroom::Outlook outlook = view.outlook.value_or(classroom::Outlook());
  const classroom::Prospect* threat = outlook.threat();
  const lab::BoardSwitch* off = round.switched_off();
  puzzle.warns = threat != nullptr;
  if (puzzle.warns) {
    puzzle.argument = base::text(round.run.scenario.cluster.names.of(threat->server), " lacks the ",
                                 threat->lacks_confirmed ? "acknowledged write " : "committed write ",
                                 threat->lacks, ", but could win an election.");
  } else if (off != nullptr) {
    puzzle.argument = base::text(classroom::name_of_rule(*view.chapter, *off), " is off. ", off->without,
                                 " Our attack takes ", off->attack.size(), " moves.");
  } else if (!outlook.confirmed.empty() && !round.position.on && has_tried_election(puzzle)) {
    puzzle.argument = base::text(
        "A majority stored ", outlook.confirmed,
        " in the term in which it was written, and any later leader needs a vote from one of those servers. They "
        "reject a candidate whose log is behind, so that leader has ",
        outlook.confirmed, " too, if servers do not lie and disks keep what they synced.");
  }
}

// The moves of a win, against the whole protocol.
void describe_defence(const classroom::PlayedAnswer& round, const RoundView& view, bool is_playing,
                      Card& card) {
  const std::optional<std::size_t> on = round.position.on;
  card.title = is_playing ? "The same moves, with the rule on." : "With the rule on, the same moves fail.";
  if (is_playing || !on) return;
  card.verdict =
      "The rule is " + classroom::name_of_rule(*view.chapter, round.puzzle().switches.at(*on)) + '.';
  if (!round.rule_effect.empty()) card.verdict += ' ' + round.rule_effect;
}

void describe_open_board(const lab::Answer& answer, const classroom::PlayedAnswer& round, RoundScene scene,
                         const RoundView& view, Card& card) {
  using Solver = classroom::AnswerPosition::Solver;
  describe_puzzle(round, scene, view, card);
  const classroom::AnswerPosition& position = round.position;
  const lab::BoardSwitch* off = round.switched_off();
  const classroom::Outlook outlook = view.outlook.value_or(classroom::Outlook());
  Card::Puzzle& puzzle = card.puzzle.emplace(Card::Puzzle{.made = round.moves_so_far(),
                                                          .par = 0,
                                                          .has_failed = scene == RoundScene::FailedAttack,
                                                          .is_playing = scene == RoundScene::Consequences,
                                                          .is_open = true,
                                                          .has_won = scene == RoundScene::Broken,
                                                          .is_rule_off = off != nullptr,
                                                          .is_for_stranger = view.is_stranger});
  const std::string moves = base::counted(round.attack->moves.size(), "move");
  const classroom::Prospect* threat = outlook.threat();
  const std::string write = threat != nullptr           ? threat->lacks
                            : outlook.confirmed.empty() ? "an acknowledged write"
                                                        : outlook.confirmed;
  if (puzzle.has_won) {
    card.title =
        (position.solver == Solver::Reader ? "You broke it in " : "This breaks it in ") + moves + '.';
    if (off != nullptr && position.solver == Solver::Reader)
      card.title += base::text(" Our attack takes ", off->attack.size(), '.');
    if (off != nullptr)
      puzzle.argument = "The rule " + classroom::name_of_rule(*view.chapter, *off) + " is off.";
    card.harms = true;
    return;
  }
  card.title = off != nullptr ? "One rule is off. Make the protocol lose " + write + '.'
                              : "Make Raft lose " + write + ". Every move is allowed.";
  if (!position.friends_moves.empty())
    card.title = base::text(off != nullptr ? "With one rule off, a friend" : "A friend", " broke this in ",
                            base::counted(position.friends_moves.size(), "move"), ". Can you?");
  if (off == nullptr && (position.on || position.solver != Solver::Unknown) && !round.attack->moves.empty())
    describe_defence(round, view, puzzle.is_playing, card);
  if (!view.is_promise_broken) argue(round, view, puzzle);
  if (view.is_stranger && round.attack->moves.empty() && !position.hint)
    card.verdict = answer.run->puzzle->context;
}

std::string evidence_of(const lab::RuleVerdict& verdict) {
  return verdict.run ? verdict.headline
                     : base::text("Nothing broke in ", base::grouped(verdict.random_runs),
                                  " random runs. That is evidence, but not a proof.");
}

void describe_question(const classroom::PlayedAnswer& round, const RoundView& view, Card& card) {
  const lab::AnswerRunSpec& spec = *round.spec;
  const classroom::AnswerPosition& position = round.position;
  card.button.clear();
  card.verdict = position.first ? spec.second_question : spec.control;
  const bool is_at_attack = round.attack && position.variant == spec.usual;
  const lab::AnswerVariant& played = spec.variants[position.variant - (round.variant().is_sequel ? 1 : 0)];
  if (position.first && played.first_answer != spec.variants[*position.first].first_answer) {
    card.title = "You chose: " + spec.variants[*position.first].first_answer + '.';
    card.harms = false;
  } else if (is_at_attack && position.solver == classroom::AnswerPosition::Solver::Reader) {
    card.title = "You broke it. " + card.title;
  }
  if (is_at_attack && !position.first) card.back = "Undo";
  for (const classroom::PlayedAnswer::Option& one : round.options()) {
    const lab::AnswerVariant& option = spec.variants[one.variant];
    const Card::Choice::Mark mark =
        view.highlighted == card.choices.size() ? Card::Choice::Mark::Chosen
        : one.has_failed ? (option.is_partly_right ? Card::Choice::Mark::Right : Card::Choice::Mark::Wrong)
                         : Card::Choice::Mark::None;
    card.choices.push_back({mark,
                            one.asks_more    ? option.first_answer
                            : position.first ? option.second_answer
                                             : option.name,
                            one.has_failed ? "You tried this: " + option.verdict : ""});
  }
}

void describe_search(const lab::Answer& answer, const RoundView& view, Card& card) {
  if (view.can_search) {
    card.button = "Attack my protocol";
    card.busy = view.search_progress.has_value();
    card.verdict = view.search_progress.value_or(
        "The search keeps your rules, but chooses its own servers, timers and faults.");
  } else if (view.verdict) {
    card.harms = view.verdict->run.has_value();
    card.title = evidence_of(*view.verdict);
    std::string harm;
    for (const std::string& sentence : view.verdict->sentences)
      harm += (harm.empty() ? "" : " ") + sentence;
    card.verdict = card.harms ? harm : answer.run->attack;
  } else {
    card.verdict = classroom::attack_refusal(answer);
  }
}

}  // namespace

RoundScene scene_of(const classroom::PlayedAnswer& round, bool is_playing) {
  using Kind = classroom::NextMove::Kind;
  if (round.is_at_opening()) return RoundScene::Opening;
  const classroom::AnswerStop at = round.stop();
  if (round.attack && at.variant == round.spec->usual &&
      at.step >= round.prepared_step() + (is_playing ? 1 : 0)) {
    if (is_playing || at.step < round.last_step()) return RoundScene::Consequences;
    if (!round.attack->wins)
      return round.attack->next.empty() ? RoundScene::FailedAttack : RoundScene::AwaitsMove;
    if (round.is_open_board()) return RoundScene::Broken;
  }
  const Kind next = classroom::move_after(*round.spec, at).kind;
  if (is_playing || next == Kind::Play) return RoundScene::Step;
  if (!round.spec->has_choice) return RoundScene::Search;
  return next == Kind::Finish ? RoundScene::Solved : RoundScene::Question;
}

void describe_round(const lab::Answer& answer, const classroom::PlayedAnswer& round, const RoundView& view,
                    Card& card) {
  const RoundScene scene = scene_of(round, view.is_playing);
  if (scene != RoundScene::Opening) card.back = text::kCardBack;
  card.can_dare = round.attack && scene != RoundScene::Opening;
  switch (scene) {
    case RoundScene::Opening:
      card.title = answer.lead;
      card.text = answer.text;
      card.button = round.attack && round.prepared_step() == 0 ? "Your turn" : "Watch";
      card.hint.clear();
      card.harms = false;
      return;
    case RoundScene::Step:
      return;
    case RoundScene::Consequences:
    case RoundScene::AwaitsMove:
    case RoundScene::FailedAttack:
    case RoundScene::Broken:
      return round.is_open_board() ? describe_open_board(answer, round, scene, view, card)
                                   : describe_puzzle(round, scene, view, card);
    case RoundScene::Question:
      return describe_question(round, view, card);
    case RoundScene::Solved:
      card.verdict = round.variant().verdict;
      card.is_good = true;
      card.finding = "Solved";
      return;
    case RoundScene::Search:
      return describe_search(answer, view, card);
  }
}

void describe_ending(const std::optional<std::string>& search_progress,
                     const std::optional<lab::RuleVerdict>& verdict, bool can_share, Card& card) {
  if (search_progress)
    card.verdict = "The computer is attacking Raft with random faults. " + *search_progress;
  if (verdict) card.verdict = "The computer has attacked Raft too. " + evidence_of(*verdict);
  card.can_dare = can_share;
  if (can_share) card.hint = "Dare a friend";
}

}  // namespace raftarium::viz
