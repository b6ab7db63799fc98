// The questions that an experiment can ask, with the options of the chosen one below it.

#include <algorithm>
#include <array>
#include <utility>

#include "viz/experiment/experiment_parts.h"

namespace raftarium::viz {
namespace {

using measure::Question;

constexpr std::array kListedQuestions{Question::Failover, Question::Latency, Question::Stability,
                                      Question::Tolerance, Question::Time};

// A row of buttons for one of measure::RunOptions. A null value leaves a gap.
struct OptionRow {
  const char* name;
  const char* label;
  struct Choice {
    const char* value = nullptr;
    const char* label = "";
    const char* tip = "";
  };
  std::array<Choice, 3> choices;
};
constexpr OptionRow kViaRow{"via",
                            "Send to",
                            {{{"leader", "Leader"},
                              {"follower", "Follower", "A follower forwards each write to the leader."},
                              {"nearest", "Nearest", "The server that is closest to the client."}}}};
// By Question.
constexpr std::array<std::array<OptionRow, 2>, 3> kOptionRows{{
    {{{"fault", "Failure", {{{"crash", "Crash"}, {"pause", "Pause"}, {"isolate", "Isolate"}}}},
      {"fault",
       "",
       {{{"graceful", "Graceful", "The leader transfers leadership before it stops."},
         {"site", "Lose site", "All servers in the leader's site crash."}}}}}},
    {{kViaRow, {"writes_per_second", "Writes/s", {{{"0", "Idle"}, {"100", "100"}, {"1000", "1,000"}}}}}},
    {{kViaRow, {"writes_per_second", "Writes/s", {{{"10", "10"}, {"100", "100"}, {"1000", "1,000"}}}}}},
}};

float question_row(const Ui& ui) { return ui.narrow() ? kTouchRow : 34; }
float option_row(const Ui& ui) { return ui.narrow() ? kTouchTarget + 8 : 34; }

bool draw_question(Ui& ui, const Rect& row, std::string_view name, std::string_view words, bool chosen) {
  const Theme& theme = ui.theme();
  const Item it = ui.item(Words("experiment.question.") + name, row);
  ui.call(words, chosen);
  if (chosen || it.hovered)
    fill(ui.list(), row, chosen ? ink(theme.accent, 0.12F) : ink(theme.hover), kCorner);
  const Vec2 sign{row.x + 20, row.center().y};
  ui.list()->AddCircle(im(sign), 6.5F, ink(chosen ? theme.accent : theme.muted), 20, chosen ? 4.0F : 1.25F);
  const Pen pen = chosen ? ui.semibold(type::kBody, theme.text) : ui.regular(type::kBody, theme.text);
  draw_text(ui.list(), pen, {row.x + 38, sign.y}, fitted(pen, words, row.w - 44));
  return it.clicked;
}

// Of variants that are equal afterwards, one stays.
template <typename Predicate>
void drop_changes(measure::Experiment& experiment, const Predicate& is_dropped) {
  for (measure::Variant& variant : experiment.variants) {
    if (std::erase_if(variant.changes, is_dropped) > 0) variant.label.clear();
    variant.note.clear();
  }
  std::vector<measure::Variant> all = std::exchange(experiment.variants, {});
  for (measure::Variant& variant : all) {
    const auto is_same = [&](const measure::Variant& kept) { return kept.changes == variant.changes; };
    if (std::ranges::none_of(experiment.variants, is_same))
      experiment.variants.push_back(std::move(variant));
  }
  if (experiment.variants.size() == 1 && experiment.variants.front().changes.empty())
    experiment.variants.clear();
  if (experiment.variants.empty()) experiment.slider.clear();
}

bool all_rows_have(const measure::Experiment& experiment, const char* name, const char* value) {
  measure::RunOptions its = experiment.options;
  if (its.via.empty()) its.via = "leader";
  its.writes_per_second =
      its.writes_per_second.value_or(measure::info_of(experiment.question).usual_writes_per_second);
  measure::RunOptions chosen = its;
  return !measure::varies_option(experiment, name) && set_run_option(name, value, chosen) && chosen == its;
}

void draw_option(const QuestionRoom& room, Question question, const OptionRow& option, Rect row) {
  const measure::Experiment& experiment = room.question;
  Ui& ui = room.ui;
  row.cut_left(38);
  draw_text(ui.list(), ui.regular(type::kSmall, ui.theme().muted), {row.cut_left(56).x, row.center().y},
            option.label);
  for (std::size_t i = 0; i < option.choices.size() && option.choices[i].value != nullptr; ++i) {
    const OptionRow::Choice& choice = option.choices[i];
    const bool is_chosen =
        experiment.question == question && all_rows_have(experiment, option.name, choice.value);
    if (!choice_button(ui, share_of(row, i, option.choices.size()),
                       Words("experiment.") + option.name + "." + choice.value, choice.label, choice.tip,
                       is_chosen) ||
        is_chosen)
      continue;
    measure::Experiment next = with_question(experiment, question);
    next.description.clear();
    drop_changes(next,
                 [&](const std::string& change) { return measure::option_name_in(change) == option.name; });
    if (set_run_option(option.name, choice.value, next.options)) room.ask(std::move(next));
  }
}

}  // namespace

measure::Experiment with_question(measure::Experiment experiment, Question question) {
  if (question == experiment.question) return experiment;
  measure::Experiment asked{.name = std::move(experiment.name),
                            .question = question,
                            .scenario = std::move(experiment.scenario),
                            .first_seed = experiment.first_seed,
                            .variants = std::move(experiment.variants),
                            .slider = std::move(experiment.slider)};
  // These answers hardly depend on the timers, and have several rows for each variant already.
  const bool ignores_timers = question == Question::Latency || question == Question::Tolerance;
  drop_changes(asked, [&](const std::string& change) {
    const std::string name = measure::option_name_in(change);
    return measure::is_run_option(name) ||
           (ignores_timers && (name == "election_timeout" || name == "heartbeat"));
  });
  return asked;
}

Words options_in_words(const measure::Experiment& question) {
  Words words;
  if (question.question > Question::Stability) return words;
  for (const OptionRow& option : kOptionRows.at(static_cast<std::size_t>(question.question))) {
    for (const OptionRow::Choice& choice : option.choices) {
      if (choice.value != nullptr && all_rows_have(question, option.name, choice.value))
        words += Words(words.empty() ? "" : " · ") + (*option.label != 0 ? option.label : "Failure") +
                 ": " + choice.label;
    }
  }
  return words;
}

float question_list_height(const QuestionRoom& room) {
  return question_row(room.ui) * kListedQuestions.size() + option_row(room.ui) * kOptionRows.front().size();
}

bool draw_question_list(const QuestionRoom& room, Rect area) {
  Ui& ui = room.ui;
  const measure::Experiment& experiment = room.question;
  const Question with_options =
      experiment.question <= Question::Stability ? experiment.question : Question::Failover;
  bool has_chosen = false;
  for (const Question question : kListedQuestions) {
    const bool is_own = measure::plays_actions(question);
    const bool is_asked =
        is_own ? measure::plays_actions(experiment.question) : question == experiment.question;
    const measure::QuestionInfo& info = measure::info_of(question);
    if (draw_question(ui, area.cut_top(question_row(ui)), is_own ? "own" : info.name,
                      is_own ? "My own scenario and measure …" : info.words, is_asked)) {
      has_chosen = question > Question::Stability;
      if (is_own) room.selection.wanted_popup = "own";
      if (!is_own && !is_asked) room.ask(with_question(experiment, question));
    }
    if (question != with_options) continue;
    for (const OptionRow& option : kOptionRows.at(static_cast<std::size_t>(question)))
      draw_option(room, question, option, area.cut_top(option_row(ui)).inset(0, 4));
  }
  return has_chosen;
}

}  // namespace raftarium::viz
