#include "viz/app/round_card.h"

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answer_check.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

void describe_puzzle(const classroom::PlayedAnswer& round, RoundScene scene, const RoundView& view,
                     Card& card) {
  const lab::Puzzle& puzzle = round.puzzle();
  const classroom::Attack& attack = *round.attack;
  const sim::Names& names = round.run.scenario.cluster.names;
  const std::optional<std::size_t> hint = round.position.hint;
  card.puzzle = Card::Puzzle{round.moves_so_far(), puzzle.par, scene == RoundScene::FailedAttack,
                             scene == RoundScene::Consequences};
  card.title =
      (round.position.friends_moves.empty() ? "Your turn: " : "A friend dares you to ") + puzzle.task;
  card.verdict = attack.variant.steps[round.stop().step - (view.is_playing ? 1 : 0)].says;
  card.button.clear();
  card.waits = card.harms = false;
  if (scene == RoundScene::Consequences) {
    if (view.is_paused) card.verdict += " (Paused. Press Space to continue.)";
  } else if (hint) {
    card.verdict =
        "Hint: " + (*hint < puzzle.hints.size()
                        ? puzzle.hints[*hint]
                        : "One attack begins with " + puzzle.solution.front().label(names) + '.');
  } else if (scene == RoundScene::FailedAttack) {
    card.verdict = "That did not work. " + attack.failure + " Undo, and try again.";
  } else if (attack.moves.empty()) {
    card.verdict += " Nothing happens until you move.";
  }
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
    const Card::Choice::Mark mark = view.highlighted == card.choices.size() ? Card::Choice::Mark::Chosen
                                    : one.has_failed                        ? Card::Choice::Mark::Wrong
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
    card.title = card.harms ? view.verdict->headline
                            : base::text("Nothing broke in ", base::grouped(view.verdict->random_runs),
                                         " random runs. That is evidence, but not a proof.");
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
      return describe_puzzle(round, scene, view, card);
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

}  // namespace raftarium::viz
