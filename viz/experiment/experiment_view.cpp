#include "viz/experiment/experiment_view.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/scenario/settings.h"
#include "measure/result_files.h"
#include "viz/screen/side_by_side.h"

namespace raftarium::viz {
namespace {

// Repeats the experiment's variants for A and for B. Returns a remark if B's rows are not quite B.
std::string add_rows_of_b(const lab::Scenario& b, measure::Experiment& experiment) {
  sim::WorldConfig other = b.cluster;
  const sim::WorldConfig& cluster = experiment.scenario.cluster;
  other.seed = cluster.seed;  // every run has its own
  const std::vector<std::string> changes = changes_between(cluster, other);
  if (changes.empty()) return "B has no row, because it has the same settings as A.";
  std::vector<measure::Variant> own = std::exchange(experiment.variants, {});
  const bool is_plain = own.empty();
  if (is_plain) own.emplace_back();
  for (const bool is_b : {false, true}) {
    const std::string letter = is_b ? "B" : "A";
    const std::string difference =
        is_b ? lab::describe_differences(other, cluster) : lab::describe_differences(cluster, other);
    for (measure::Variant variant : own) {
      // A setting that the variant changes keeps that value in both.
      for (const std::string& change : is_b ? changes : changes_between(other, cluster)) {
        const auto is_same = [&](const std::string& one) {
          return one.starts_with(change.substr(0, change.find('=') + 1));
        };
        if (std::ranges::none_of(variant.changes, is_same) && (is_b || changes.size() == 1))
          variant.changes.push_back(change);
      }
      variant.label = is_plain ? letter : variant.label.empty() ? "" : letter + ", " + variant.label;
      variant.note = base::beginning(is_plain ? difference : base::text(letter, ": ", difference), 100);
      experiment.variants.push_back(std::move(variant));
    }
  }
  experiment.slider.clear();
  const bool acts_alike =
      lab::has_same_script(lab::with_cluster(b, cluster), lab::with_cluster(experiment.scenario, cluster));
  return acts_alike || !measure::plays_actions(experiment.question)
             ? ""
             : "B's rows use A's actions instead of B's.";
}

}  // namespace

void ExperimentView::ask(measure::Experiment question, const std::optional<lab::Scenario>& b) {
  question_ = experiment_ = std::move(question);
  const std::string remark = b ? add_rows_of_b(*b, experiment_) : "";
  varied_.clear();
  for (const measure::Variant& variant : question_.variants) {
    for (const std::string& change : variant.changes) {
      if (const auto parsed = lab::parse_setting_change(change, question_.scenario.cluster))
        varied_.push_back(parsed->name);
    }
  }
  const bool resumes = std::exchange(was_interrupted_, false);
  if (std::string asked = to_json(experiment_, false) + remark; std::exchange(asked_, asked) == asked) {
    if (resumes) study_->restart();
    return;
  }
  desk_.tapped.reset();
  tell_results("");
  auto plan = measure::plan_of(experiment_);
  if (!plan) {
    refusal_ = plan.error().message;
    return study_.reset();
  }
  if (!remark.empty()) plan->warnings.insert(plan->warnings.begin(), remark);
  study_ ? study_->change(std::move(*plan)) : void(study_.emplace(*runner_, std::move(*plan)));
}

void ExperimentView::hide() {
  tell_results("");
  if (!study_ || !study_->is_running()) return;
  study_->cancel();
  was_interrupted_ = true;
}

void ExperimentView::tell_results(const std::string& table) {
  if (table.empty()) tabulated_ = {0, 0};
  if (std::exchange(told_, table) != table && tabulate_) tabulate_(table);
}

base::Result<std::string> ExperimentView::file(std::string_view word) const {
  if (word == "experiment") return to_json(experiment_, true);
  if (!study_) return base::Error{"There are no results to save."};
  if (word == "csv") return to_csv(study_->plan(), study_->results());
  if (word == "figures") return to_json(study_->plan(), study_->results()) + '\n';
  return to_svg(study_->plan(), study_->results(), study_->metric(), study_->row());
}

std::string ExperimentView::file_suffix(std::string_view word) const {
  const bool is_partial = word != "experiment" && study_ && study_->results().runs() < study_->plan().runs;
  return std::string("_") + measure::info_of(experiment_.question).name + (is_partial ? ".partial" : "");
}

void ExperimentView::draw_choosers(const QuestionRoom& room, Rect& rest, std::string_view task) {
  Ui& ui = room.ui;
  ui.begin_area(Area::Card);
  const auto next_row = [&] {
    return rest.cut_top(room.control() + (ui.narrow() ? 6.0F : 22.0F))
        .inset(ui.narrow() ? 6 : 24, 0)
        .cut_bottom(room.control());
  };
  Rect row = next_row();
  const auto press = [&](const Button& button) {
    const bool pressed = ui.button(row.cut_right(ui.button_width(button.label)), button);
    row.cut_right(6);
    return pressed;
  };
  if (!task.empty()) {
    if (press(
            {"experiment.back", "Back to the " + Words(task), "", "", Icon::None, Button::Style::Primary}))
      room.commands.steer(cmd::ShowView{View::Watch});
    if (ui.narrow()) row = next_row();
  }
  if (!ui.narrow() && press({"experiment.variants", "Add rows …",
                             "Compare several values of a setting, or change the number of runs.", ""}))
    room.selection.open_popup = "variants";
  if (study_ && study_->results().runs() < study_->plan().runs) {
    const bool runs = study_->is_running();
    const Words done = Words(base::grouped(study_->results().runs())) + " of " +
                       base::grouped(study_->plan().runs) + " runs";
    if (press({runs ? "experiment.cancel" : "experiment.restart", runs ? "Cancel" : "Run all", done, ""}))
      desk_.choice.toggles_runs = true;
  } else if (ui.narrow() && press({"experiment.variants", "Rows …", "", ""})) {
    room.selection.open_popup = "variants";
  }
  const char* words = measure::info_of(question_.question).words;
  const Words options = options_in_words(question_);
  const float width =
      text_width(ui.medium(type::kBody, 0), words) + text_width(ui.regular(type::kSmall, 0), options) + 52;
  if (draw_picker(ui, row.cut_left(std::min(row.w, width)), "experiment.question", words, options,
                  "Choose the question and its options."))
    room.selection.open_popup = "questions";
  ui.call(Words("Question: ") + words + " " + options);
}

void ExperimentView::draw_refusal(const QuestionRoom& room, const Rect& area) const {
  Ui& ui = room.ui;
  const Words words = "This question does not fit the cluster: " + Words(refusal_);
  const float height =
      draw_wrapped(ui.list(), ui.medium(type::kLarge, ui.theme().warning), area.min(), area.w, words);
  ui.region("experiment.refusal", {area.x, area.y, area.w, height});
  const char* label = "Use default question";
  if (ui.button({area.x, area.y + height + 12, ui.button_width(label), room.control()},
                {"experiment.reset", label, "", ""}))
    room.commands.steer(cmd::SetQuestion{});
}

void ExperimentView::draw(Selection& selection, CommandSink& commands, Ui& ui, Rect area,
                          std::string_view task) {
  const QuestionRoom room{question_, desk_, selection, commands, ui};
  if (study_) study_->collect();
  fill(ui.list(), area, ink(ui.theme().panel));
  const Rect progress{area.x, area.y, area.w, 3};
  draw_choosers(room, area, task);
  ui.begin_area(Area::Dock);
  if (!study_) return draw_refusal(room, area.inset(ui.narrow() ? 12 : 32, 20));
  draw_answer({room, *study_}, area);
  const StudyChoice choice = std::exchange(desk_.choice, {});
  if (choice.row) study_->choose_row(*choice.row);
  if (choice.metric) study_->choose_metric(*choice.metric);
  if (choice.toggles_runs) study_->is_running() ? study_->cancel() : study_->restart();
  if (study_->is_running()) {
    const float share =
        static_cast<float>(study_->results().runs()) / static_cast<float>(study_->plan().runs);
    fill(ui.list(), Rect(progress).cut_left(progress.w * share), ink(ui.theme().accent));
    return tell_results("");
  }
  const std::pair shown(study_->shown_runs(), study_->metric());
  if (std::exchange(tabulated_, shown) != shown) tell_results(study_->table());
}

void ExperimentView::draw_popups(Selection& selection, CommandSink& commands, Ui& ui) {
  draw_experiment_popups({question_, desk_, selection, commands, ui});
}

}  // namespace raftarium::viz
