#pragma once
// The rules of the answers' player: where Next, Back and the control lead. The laboratory calls these functions, and
// the chapters' pages get their results as tables (web/answers/main.cpp).

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "classroom/answers/chapter.h"

namespace raftarium::classroom {

struct AnswerStop {
  std::size_t variant = 0;
  std::size_t step = 0;  // counted from 0
  friend bool operator==(const AnswerStop&, const AnswerStop&) = default;
};

struct NextMove {
  enum class Kind : std::uint8_t { Play, Choose, Finish } kind;
  AnswerStop to{};      // of Play
  std::string label{};  // of the main button, for Play
  std::string cue{};    // what to think about before pressing it; may be empty
};

// The position that the link's "without" and the main button lead to. REQUIRES: the run has a switch or a slider.
std::size_t variant_without_rule(const lab::AnswerRunSpec& run);

// The step with which Replay begins. An option has those before it in common with the failure.
AnswerStop first_stop(const lab::AnswerRunSpec& run, std::size_t variant);
// The main button tries one other position of a slider, or else all of them.
enum class SliderTour : std::uint8_t { One, All };
NextMove move_after(const lab::AnswerRunSpec& run, AnswerStop at, SliderTour tour = SliderTour::One);
// Returns nullopt at the first step, before which a round has its opening.
std::optional<AnswerStop> stop_before(const lab::AnswerRunSpec& run, AnswerStop at);
// The step to play when the control moves to `variant`: the first one that differs, or an earlier one that the reader
// has not seen yet. `unseen`: the step after the last one seen.
AnswerStop stop_after_choosing(const lab::AnswerRunSpec& run, AnswerStop unseen, std::size_t variant);

}  // namespace raftarium::classroom
