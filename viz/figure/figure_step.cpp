#include "viz/figure/figure_step.h"

#include "base/text.h"
#include "viz/actions/link_view.h"
#include "viz/figure/figure.h"

namespace raftarium::viz {

std::string figure_step_query(const lab::AnswerRunSpec& spec, std::size_t variant,
                              const classroom::AnswerRun& run, std::size_t step) {
  const lab::AnswerStep& marks = spec.variants[variant].steps[step];
  const classroom::StepEnd begin = step == 0 ? classroom::StepEnd{run.from_us} : run.ends[step - 1];
  std::string query =
      base::text("show=", spec.shows, spec.has_rows ? "&rows" : "", "&begin=", begin.time_us,
                 "&begin_event=", begin.event.value_or(0), "&end=", run.ends[step].time_us,
                 "&end_event=", run.ends[step].event.value_or(0), "&rule=", marks.until.rule,
                 "&server=", marks.until.server.value(), marks.shows_decision ? "&decision" : "",
                 marks.shows_timer ? "&timer" : "", "&details=", spec.details.bits,
                 "&step_details=", marks.details.bits);
  const lab::HiddenParts& hidden = spec.variants[variant].hidden;
  if (spec.is_round())
    query += base::text("&round", hidden.terms ? "&no_terms" : "", hidden.timers ? "&no_timers" : "",
                        hidden.votes ? "&no_votes" : "");
  for (std::size_t i = 0; i < marks.points.size(); ++i) {
    const lab::StepPoint& point = marks.points[i];
    query += base::text("&point", i, '=', point.server.value(), "&first", i, '=', point.first.value(),
                        "&last", i, '=', point.last.value(), "&to", i, '=', point.to.value(),
                        point.is_value ? base::text("&value", i) : "");
  }
  return query;
}

FigureStep read_figure_step(const std::string& query, std::size_t servers) {
  constexpr std::uint64_t kMaxCount = 100'000;  // of events and entries
  const LinkParts parts{query, {}};
  const auto number = [&](const std::string& name, std::uint64_t max) {
    const std::uint64_t value = number_in(parts.value(name)).value_or(0);
    return value <= max ? value : 0;
  };
  const auto place = [&](const std::string& name) {
    const std::uint64_t event = number(name + "_event", kMaxCount);
    return classroom::StepEnd{static_cast<sim::TimeUs>(number(name, Figure::kLatestUs)),
                              event == 0 ? std::nullopt : std::optional(event)};
  };
  FigureStep step;
  step.look.has_rows = parts.has("rows");
  step.look.shows = parts.value("show");
  step.look.details.bits = number_in(parts.value("details")).value_or(0);
  step.look.has_choice = parts.has("round");
  step.look.variants.emplace_back().hidden = {parts.has("no_terms"), parts.has("no_timers"),
                                              parts.has("no_votes")};
  step.marks.details.bits = number_in(parts.value("step_details")).value_or(0);
  step.marks.says = parts.value("say");
  step.marks.until.rule = parts.value("rule");
  step.marks.until.server = raft::NodeId(number("server", servers));
  step.marks.shows_decision = parts.has("decision");
  step.marks.shows_timer = parts.has("timer");
  for (std::size_t i = 0;; ++i) {
    const std::uint64_t server = number(base::text("point", i), servers);
    if (server == 0) break;
    step.marks.points.push_back(
        {raft::NodeId(server), raft::Index(number(base::text("first", i), kMaxCount)),
         raft::Index(number(base::text("last", i), kMaxCount)), parts.has(base::text("value", i)),
         raft::NodeId(number(base::text("to", i), servers))});
  }
  step.begin = place("begin");
  step.end = place("end");
  step.plays = parts.has("plays");
  return step;
}

}  // namespace raftarium::viz
