// The pop-ups of the experiment's view.

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/text.h"
#include "measure/variants.h"
#include "viz/actions/link_view.h"
#include "viz/experiment/experiment_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kFieldLabel = 22;
constexpr float kRemarkHeight = 66;

// Returns the area inside its margins, or nullopt while it is closed. Otherwise call Ui::close_popup().
std::optional<Rect> open_dialog(const QuestionRoom& room, const char* name, const char* title, Vec2 size) {
  Ui& ui = room.ui;
  size = {std::min(size.x, ImGui::GetIO().DisplaySize.x - 16), size.y + room.control() + 32};
  if (!ui.open_popup(name, room.selection.open_popup == name, {}, size, true)) return std::nullopt;
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  ImGui::Dummy({1, size.y - 1});  // a low window scrolls
  Rect rest = Rect{corner.x, corner.y, size.x, size.y}.inset(16, 12);
  walk_fields(ui);
  Rect head = rest.cut_top(room.control());
  if (ui.button(head.cut_right(head.h),
                {"experiment.close_popup", "", "", "", Icon::Close, Button::Style::Ghost}))
    ImGui::CloseCurrentPopup();
  ui.call("Close");
  draw_text(ui.list(), ui.semibold(type::kLarge, ui.theme().text), {head.x, head.center().y}, title);
  rest.cut_top(6);
  return rest;
}

// Returns true if Enter was pressed in it.
bool labelled_field(const QuestionRoom& room, Rect& rest, const char* name, const char* label,
                    const char* hint, std::string& text) {
  Ui& ui = room.ui;
  const Rect above = rest.cut_top(kFieldLabel);
  draw_text(ui.list(), ui.medium(type::kSmall, ui.theme().muted), {above.x, above.center().y}, label);
  const Pen pen = ui.mono(type::kBody, ui.theme().text);
  const Rect area = rest.cut_top(room.control());
  rest.cut_top(6);
  return keyboard_field(ui, area, {name, pen, ui.theme().ground, hint, false, label}, text).entered;
}

// The error, or else the help, and the button that runs the experiment. Returns true if that was pressed.
bool end_form(const QuestionRoom& room, Rect rest, std::string_view help) {
  Ui& ui = room.ui;
  const std::string& error = room.desk.draft.error;
  const bool runs = ui.button(rest.cut_bottom(room.control()).cut_right(110),
                              {"experiment.apply", "Run", "", "Enter", Icon::None, Button::Style::Primary});
  const Pen pen = ui.regular(type::kSmall, error.empty() ? ui.theme().muted : ui.theme().bad);
  draw_wrapped(ui.list(), pen, rest.min(), rest.w,
               fitted_lines(pen, error.empty() ? help : error, rest.w, 4));
  ui.region(error.empty() ? "experiment.help" : "experiment.error", rest);
  return runs;
}

// Closes the pop-up unless the experiment is refused.
void submit_experiment(const QuestionRoom& room, base::Result<measure::Experiment> experiment) {
  const auto plan = experiment ? measure::plan_of(*experiment) : experiment.error();
  room.desk.draft.error = plan ? "" : plan.error().message;
  if (!plan) return;
  room.ask(std::move(*experiment));
  ImGui::CloseCurrentPopup();
}

// "election_timeout=300ms,1s" if the variants are such a sweep, otherwise empty.
std::string sweep_of(const std::vector<measure::Variant>& variants) {
  if (variants.empty() || variants.front().changes.empty()) return "";
  const std::string& first = variants.front().changes.front();
  const std::string name = first.substr(0, first.find('=') + 1);
  std::string values;
  for (const measure::Variant& variant : variants) {
    if (variant.changes.size() != 1 || !variant.changes.front().starts_with(name)) return "";
    values += (values.empty() ? "" : "|") + variant.changes.front().substr(name.size());
  }
  if (!values.contains(',')) std::ranges::replace(values, '|', ',');
  return name + values;
}

base::Result<measure::Experiment> with_draft_variants(measure::Experiment experiment,
                                                      const ExperimentDraft& draft) {
  std::string plain = draft.runs;
  std::erase_if(plain, [](char c) { return c == ',' || c == ' '; });
  const std::uint64_t runs = number_in(plain).value_or(0);
  if (experiment.question != measure::Question::Tolerance && (runs < 1 || runs > measure::kMaxRuns)) {
    return base::Error{base::text("Runs: expected 1 to ", base::grouped(measure::kMaxRuns), ", got \"",
                                  base::printable(base::beginning(draft.runs, 30)), '"')};
  }
  experiment.runs = std::min(runs, measure::kMaxRuns);
  if (draft.sweeps == sweep_of(experiment.variants)) return experiment;
  std::vector<std::string> sweeps;
  for (std::size_t at = 0; (at = draft.sweeps.find_first_not_of("; ", at)) != std::string::npos;) {
    sweeps.push_back(draft.sweeps.substr(at, draft.sweeps.find(';', at) - at));
    at += sweeps.back().size();
  }
  auto variants = measure::variants_of(sweeps);
  if (!variants) return variants.error();
  experiment.variants = std::move(*variants);
  experiment.slider.clear();
  if (const auto status = measure::check_new_variants(experiment); !status) return status.error();
  return experiment;
}

struct Suggestion {
  const char* name;
  const char* label;
  std::string sweep;
};

std::array<Suggestion, 6> suggestions_for(const sim::WorldConfig& cluster) {
  const sim::TimeUs timeout_us = cluster.shortest_election_us();
  const bool can_halve =
      timeout_us / 2 > cluster.heartbeat_ticks * cluster.tick_us && timeout_us / 2 % cluster.tick_us == 0;
  const sim::TimeUs least_us = can_halve ? timeout_us / 2 : timeout_us;
  const std::string timeouts =
      base::text("election_timeout=", base::format_duration(least_us), ',',
                 base::format_duration(2 * least_us), ',', base::format_duration(4 * least_us));
  return {{{"election_timeout", "Timeout", timeouts},
           {"members", "Servers", "members=3,5,7"},
           {"pre_vote", "PreVote", "pre_vote=true,false"},
           {"latency", "Latency", "latency=1ms,10ms,50ms"},
           {"sync", "Sync time", "sync_median=1ms,10ms,100ms"},
           {"none", "None", ""}}};
}

void draw_variants_popup(const QuestionRoom& room) {
  const measure::Experiment& experiment = room.question;
  ExperimentDraft& draft = room.desk.draft;
  if (room.selection.open_popup == "variants")
    draft = {.sweeps = sweep_of(experiment.variants),
             .runs = base::grouped(experiment.runs > 0 ? experiment.runs
                                                       : measure::info_of(experiment.question).usual_runs)};
  const float row = room.control() + 6;
  std::optional<Rect> rest =
      open_dialog(room, "variants", "Rows", {480, 5 * row + 2 * kFieldLabel + kRemarkHeight});
  if (!rest) return;
  const std::array<Suggestion, 6> suggestions = suggestions_for(experiment.scenario.cluster);
  Rect buttons;
  for (std::size_t i = 0; i < suggestions.size(); ++i) {
    if (i % 3 == 0) buttons = {rest->x, rest->cut_top(row).y, rest->w, room.control()};
    const Suggestion& one = suggestions[i];
    if (!room.ui.button(share_of(buttons, i % 3, 3),
                        {Words("experiment.vary.") + one.name, one.label, one.sweep, ""}))
      continue;
    measure::Experiment plain = experiment;
    plain.variants.clear();
    draft.sweeps = one.sweep;
    submit_experiment(room, with_draft_variants(std::move(plain), draft));
    return room.ui.close_popup();
  }
  bool runs = labelled_field(room, *rest, "experiment.sweeps", "Or any setting and its values",
                             "election_timeout=300ms,1s,2.5s", draft.sweeps);
  runs = labelled_field(room, *rest, "experiment.runs", "Runs of each variant", "1000", draft.runs) || runs;
  if (end_form(room, *rest,
               "Each value is one row of dots, and all rows use the same seeds. Put a semicolon between "
               "two settings to try every combination.") ||
      runs)
    submit_experiment(room, with_draft_variants(experiment, draft));
  room.ui.close_popup();
}

void draw_own_popup(const QuestionRoom& room) {
  using measure::Question;
  const measure::Experiment& experiment = room.question;
  ExperimentDraft& draft = room.desk.draft;
  if (room.selection.open_popup == "own") {
    draft = {.question = measure::plays_actions(experiment.question) ? experiment.question : Question::Time,
             .from = experiment.from,
             .until = experiment.until,
             .of = experiment.of};
  }
  const float row = room.control() + 6;
  std::optional<Rect> rest =
      open_dialog(room, "own", "Measure this scenario", {480, 4 * row + 2 * kFieldLabel + kRemarkHeight});
  if (!rest) return;
  constexpr std::array kKinds{"Time between", "Count", "Share of time"};
  const Rect kinds{rest->x, rest->cut_top(row).y, rest->w, room.control()};
  for (std::size_t i = 0; i < kKinds.size(); ++i) {
    const auto kind = static_cast<Question>(static_cast<std::size_t>(Question::Time) + i);
    if (choice_button(room.ui, share_of(kinds, i, kKinds.size()),
                      Words("experiment.own.") + measure::info_of(kind).name, kKinds[i],
                      measure::info_of(kind).words, kind == draft.question))
      draft.question = kind;
  }
  bool runs = false;
  if (draft.question == Question::Time) {
    runs = labelled_field(room, *rest, "experiment.from", "From (empty: the start)", "leaders == 0",
                          draft.from);
    runs = labelled_field(room, *rest, "experiment.until", "Until", "leader_elected", draft.until) || runs;
  } else {
    const bool counts = draft.question == Question::Count;
    runs = labelled_field(room, *rest, "experiment.of", counts ? "Event or predicate" : "Predicate",
                          counts ? "leader_elected" : "leaders == 0", draft.of);
  }
  if (end_form(room, *rest,
               "Plays the scenario's actions with many seeds. Name an event, such as leader_elected, or "
               "write a predicate, such as leaders == 0.") ||
      runs) {
    measure::Experiment asked = with_question(experiment, draft.question);
    asked.from = draft.from;
    asked.until = draft.until;
    asked.of = draft.of;
    submit_experiment(room, std::move(asked));
  }
  room.ui.close_popup();
}

void draw_questions_popup(const QuestionRoom& room) {
  const std::optional<Rect> rest =
      open_dialog(room, "questions", "Question", {400, question_list_height(room)});
  if (!rest) return;
  if (draw_question_list(room, *rest)) ImGui::CloseCurrentPopup();
  room.ui.close_popup();
}

constexpr const char* kModelLimits =
    "The engine follows etcd's Raft library. Other systems have other timers, so their presets are approximate.\n\n"
    "Processors are infinitely fast, and there is no garbage collection unless you add stalls.\n\n"
    "Links have no TCP: no connection set-up, retransmission or congestion.\n\n"
    "Delays are independent of each other. Real networks and disks are slow in bursts.\n\n"
    "Clients find a new leader at once. Load balancers, DNS and back-off add to a real outage.\n\n"
    "The round trips between regions are medians of one provider. Type in your own.";

void draw_limits_popup(const QuestionRoom& room) {
  const Pen pen = room.ui.regular(type::kBody, room.ui.theme().text);
  const float width = std::min(520.0F, ImGui::GetIO().DisplaySize.x - 16);
  const std::optional<Rect> rest = open_dialog(room, "limits", "Limits of the model",
                                               {width, wrapped_height(pen, width - 32, kModelLimits) + 8});
  if (!rest) return;
  draw_wrapped(room.ui.list(), pen, rest->min(), rest->w, kModelLimits);
  room.ui.close_popup();
}

}  // namespace

void draw_experiment_popups(const QuestionRoom& room) {
  draw_questions_popup(room);
  draw_variants_popup(room);
  draw_own_popup(room);
  draw_limits_popup(room);
}

}  // namespace raftarium::viz
