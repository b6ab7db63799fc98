#pragma once
// The panels of the experiment's view. They choose what the study shows, and change the question by commands.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "viz/experiment/study.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {

// Texts that the user is typing, and why they were refused.
struct ExperimentDraft {
  std::string sweeps{};
  std::string runs{};
  measure::Question question = measure::Question::Time;
  std::string from{};
  std::string until{};
  std::string of{};
  std::string error{};
};

// What the user has chosen in this frame. The study changes only after all panels have drawn it.
struct StudyChoice {
  std::optional<std::size_t> row{};
  std::optional<std::size_t> metric{};
  bool toggles_runs = false;  // cancels them, or begins them again
};

// The state of the panels.
struct StudyDesk {
  StudyChoice choice{};
  std::optional<RunId> tapped{};  // by a finger, which cannot hover
  ExperimentDraft draft{};
};

struct QuestionRoom {
  const measure::Experiment& question;  // with A's scenario, and without the rows of B
  StudyDesk& desk;
  Selection& selection;  // for its `open_popup`
  CommandSink& commands;
  Ui& ui;

  float control() const { return ui.narrow() ? kTouchTarget : 30; }  // the height of a button
  void ask(measure::Experiment next) const {
    commands.steer(cmd::SetQuestion{std::make_shared<const measure::Experiment>(std::move(next))});
  }
};

struct StudyRoom : QuestionRoom {
  const Study& study;

  void watch(const measure::RunDetail& run) const {
    commands.steer(
        cmd::ShowRun{std::make_shared<const ShownRun>(ShownRun{run.scenario, run.story, run.begin_us}),
                     ui.reduced_motion()});
  }
};

// The sentence, the chart or the losses, and the buttons below them.
void draw_answer(const StudyRoom& room, Rect area);

// The least height of the chart with its axis.
float chart_height(const StudyRoom& room);
// `visible`: the part of the window in which the chart is scrolled. The axis stays in it.
void draw_chart(const StudyRoom& room, Rect area, const Rect& visible);
Rgb tone_color(const Theme& theme, std::size_t tone);
// A run: a disc in the colour of its cause, or a cross if it has a violation.
void draw_run_mark(Ui& ui, Vec2 at, float radius, measure::Cause cause, float opacity);

// Returns the height that it took.
float draw_losses(const StudyRoom& room, const Rect& area);

float question_list_height(const QuestionRoom& room);
// Returns true if a question without options was chosen.
bool draw_question_list(const QuestionRoom& room, Rect area);
// "The leader crashes"; empty if the question has no options.
Words options_in_words(const measure::Experiment& question);
// The same experiment with another question. It loses what only fits the former one.
measure::Experiment with_question(measure::Experiment experiment, measure::Question question);

// "questions", "variants", "own" and "limits".
void draw_experiment_popups(const QuestionRoom& room);

}  // namespace raftarium::viz
