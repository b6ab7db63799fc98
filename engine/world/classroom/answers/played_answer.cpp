#include "classroom/answers/played_answer.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/text.h"

namespace raftarium::classroom {
namespace {

// A teacher's repair may not stop this attack as the chapter says. Then the option keeps its own run.
lab::Resumable<> meet_attack_with_repair(const lab::Answer& answer, const lab::Moves& moves,
                                         lab::AnswerRunSpec& spec) {
  Defence defence = co_await against_repair(answer, moves);
  if (!defence.holds) co_return;
  const auto run = co_await run_in_parts(answer, defence.variant);
  if (run)
    spec.variants[static_cast<std::size_t>(spec.right_option() - spec.variants.data())] =
        std::move(defence.variant);
}

// A link may name a rule without which these moves do not win.
lab::Resumable<> compare_with_rule_off(const lab::Answer& answer, PlayedAnswer& played) {
  const std::optional<std::size_t> on = std::exchange(played.position.on, std::nullopt);
  if (!on || !played.attack || played.attack->wins) co_return;
  const auto broken = co_await play_attack_in_parts(answer, played.attack->moves, on);
  if (!broken || !broken->wins) co_return;
  played.position.on = on;
  played.rule_effect = effect_of_rule(*broken, *played.attack);
}

}  // namespace

std::vector<PlayedAnswer::Option> PlayedAnswer::options() const {
  const std::vector<lab::AnswerVariant>& all = spec->variants;
  std::vector<Option> found;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool asks_more = !position.first && !all[i].first_answer.empty();
    const auto shares_first = [&](std::size_t other) {
      return all[other].first_answer == all[i].first_answer;
    };
    const bool is_listed =
        std::ranges::any_of(found, [&](const Option& one) { return shares_first(one.variant); });
    if (i == spec->usual || all[i].is_sequel || (position.first && !shares_first(*position.first)) ||
        (asks_more && is_listed))
      continue;
    // A sequel has the name of its option.
    const bool has_failed = std::ranges::any_of(
        position.tried, [&](std::size_t tried) { return all[tried].name == all[i].name; });
    found.push_back({i, asks_more, has_failed && !asks_more});
  }
  return found;
}

const lab::BoardSwitch* PlayedAnswer::switched_off() const {
  return position.off ? &puzzle().switches.at(*position.off) : nullptr;
}

lab::Moves PlayedAnswer::moves_so_far() const {
  const std::vector<std::size_t>& firsts = attack->first_steps;
  return {attack->moves.begin(),
          attack->moves.begin() + (std::ranges::upper_bound(firsts, stop().step) - firsts.begin())};
}

void PlayedAnswer::move_to(AnswerPosition to) {
  position = std::move(to);
  if (!is_at_opening()) position.step = stop().step;
  check_invariants();
}

void PlayedAnswer::check_invariants() const {
  CHECK(position.variant < spec->variants.size(), "variant ", position.variant);
  CHECK(run.ends.size() == variant().steps.size() && stop().step < run.ends.size(), "step ", stop().step,
        " of ", run.ends.size());
  CHECK(position.moves ? attack && attack->moves == *position.moves : !attack || is_at_opening(),
        "the attack is of other moves");
  CHECK(!attack || attack->wins || position.variant == spec->usual,
        "an option follows an attack that fails");
}

lab::Resumable<base::Result<PlayedAnswer>> play_answer_in_parts(const lab::Answer& answer,
                                                                AnswerPosition position,
                                                                const Attack* earlier) {
  auto spec = std::make_shared<lab::AnswerRunSpec>(*answer.run);
  const bool is_usual = position.variant == spec->usual;
  std::optional<Attack> attack;
  if (spec->puzzle && (position.moves || (is_usual && !position.step))) {
    auto played =
        co_await play_attack_in_parts(answer, position.moves.value_or(lab::Moves()), position.off, earlier);
    // If a teacher's puzzle cannot be played at all, the round's own steps show its failure.
    if (!played && position.moves) co_return played.error();
    if (played) attack = std::move(*played);
  }
  if (attack) spec->variants[spec->usual] = attack->variant;
  if (attack && position.moves) position.moves = attack->moves;
  if (attack && !attack->wins && !is_usual)
    co_return base::Error{"link: position: expected moves that reach the goal before an option is played"};
  if (attack && attack->wins && spec->has_choice)
    co_await meet_attack_with_repair(answer, attack->moves, *spec);
  base::Result<AnswerRun> run = attack && is_usual ? attack->run : AnswerRun();
  if (!attack || !is_usual) run = co_await run_in_parts(answer, spec->variants[position.variant]);
  if (!run) co_return run.error();
  if (position.moves && is_usual && !position.step) position.step = run->ends.size() - 1;
  if (position.step.value_or(0) >= run->ends.size())
    co_return base::Error{
        base::text("link: step: expected 1 to ", run->ends.size(), ", got ", *position.step + 1)};
  PlayedAnswer played{std::move(position), std::move(spec), std::move(*run), std::move(attack)};
  played.check_invariants();
  co_await compare_with_rule_off(answer, played);
  co_return std::move(played);
}

lab::Resumable<NearestAnswer> play_nearest(const lab::Answer& answer, AnswerPosition position) {
  const AnswerPosition start{answer.run->usual};
  std::vector<AnswerPosition> fallbacks;
  for (const lab::Moves& moves : {position.moves.value_or(lab::Moves()), lab::Moves()}) {
    if (position.moves)
      fallbacks.push_back({.variant = start.variant,
                           .moves = moves,
                           .friends_moves = position.friends_moves,
                           .off = position.off});
  }
  if (position != start) fallbacks.push_back(start);
  auto played = co_await play_answer_in_parts(answer, position);
  const base::Status mistake = played ? base::Status() : played.error();
  for (std::size_t i = 0; !played && i < fallbacks.size(); ++i)
    played = co_await play_answer_in_parts(answer, fallbacks[i]);
  if (!played) played = base::Error{name_in_errors(answer) + ": " + played.error().message};
  co_return NearestAnswer{std::move(played), mistake};
}

}  // namespace raftarium::classroom
