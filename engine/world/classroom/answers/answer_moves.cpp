#include "classroom/answers/answer_moves.h"

#include <algorithm>

namespace raftarium::classroom {

std::size_t variant_without_rule(const lab::AnswerRunSpec& run) {
  std::size_t variant = run.usual;
  for (std::size_t i = run.variants.size(); i-- > 0;) {
    if (variant == run.usual || run.variants[i].harms) variant = i;
  }
  return variant;
}

AnswerStop first_stop(const lab::AnswerRunSpec& run, std::size_t variant) {
  return {variant, run.has_choice ? run.variants.at(variant).shared : 0};
}

NextMove move_after(const lab::AnswerRunSpec& run, AnswerStop at, SliderTour tour) {
  using Kind = NextMove::Kind;
  const lab::AnswerVariant& variant = run.variants.at(at.variant);
  if (at.step + 1 < variant.steps.size()) return {Kind::Play, {at.variant, at.step + 1}, "Next"};
  if (run.has_choice) {
    const std::size_t next = at.variant + 1;
    if (next < run.variants.size() && run.variants[next].is_sequel)
      return {Kind::Play, first_stop(run, next), "Next"};
    return {variant.adds.empty() ? Kind::Choose : Kind::Finish};
  }
  if (run.control.empty() || (at.variant != run.usual && tour == SliderTour::One)) return {Kind::Finish};
  const std::size_t first = variant_without_rule(run);
  std::size_t other = first;
  if (at.variant != run.usual) {
    other = at.variant == first ? 0 : at.variant + 1;
    while (other == first || other == run.usual) ++other;
    if (other >= run.variants.size()) return {Kind::Finish};
  }
  const lab::AnswerVariant& changed = run.variants[other];
  const AnswerStop to = stop_after_choosing(run, {at.variant, at.step + 1}, other);
  if (run.has_slider)
    return {Kind::Play, to, "Now try " + changed.name,
            run.control + ": what do you expect with " + changed.name + "?"};
  return {Kind::Play, to, changed.harms ? "Now break the rule" : "Now switch it off",
          "What do you expect without \"" + run.control + "\"?"};
}

std::optional<AnswerStop> stop_before(const lab::AnswerRunSpec& run, AnswerStop at) {
  const lab::AnswerVariant& variant = run.variants.at(at.variant);
  if (run.has_choice && at.variant != run.usual && at.step <= variant.shared) {
    const std::size_t before = variant.is_sequel ? at.variant - 1 : run.usual;
    return AnswerStop{before, run.variants[before].steps.size() - 1};
  }
  return at.step == 0 ? std::nullopt : std::optional(AnswerStop{at.variant, at.step - 1});
}

AnswerStop stop_after_choosing(const lab::AnswerRunSpec& run, AnswerStop unseen, std::size_t variant) {
  if (run.has_choice) return first_stop(run, variant);
  std::size_t step = std::min(unseen.step, run.variants.at(variant).steps.size() - 1);
  for (const std::size_t one : {unseen.variant, variant}) {
    if (one != run.usual) step = std::min(step, run.variants[one].shared);
  }
  return {variant, step};
}

}  // namespace raftarium::classroom
