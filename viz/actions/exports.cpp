#include "viz/actions/exports.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "lab/exports/export.h"

namespace raftarium::viz {

std::string export_text(const lab::Timeline& timeline, const std::string& word, const SequenceView& shown) {
  if (word == "session") return lab::to_json(timeline.recording(true), true);
  const lab::Scenario session = timeline.recording(false);
  const bool is_diagram = word == "svg";
  if (!is_diagram && word != "markdown") return "";
  lab::ExportOptions options;
  options.heartbeats = true;  // the interface draws them too
  options.until_us = timeline.now_us();
  if (is_diagram) {
    const double begins_us = shown.begins_us(static_cast<double>(timeline.now_us()));
    const auto from_us = static_cast<sim::TimeUs>(std::max(0.0, begins_us));
    const auto until_us = static_cast<sim::TimeUs>(std::max(0.0, begins_us + shown.span_us));
    options.until_us = std::min(timeline.now_us(), until_us);
    options.from_us = std::min(from_us, options.until_us);
    if (const auto moves = timeline.moves(); moves->columns_by(timeline.event_count()) > 0) {
      const std::optional<lab::NamedMoment>& start = session.start;
      options.from_us = start ? start->at_us : moves->columns.front().time_us;
      options.until_us = timeline.now_us();
    }
  }
  std::string text;
  const auto take = [&text](std::string_view piece) { text += piece; };
  {
    lab::ExportText out(take);
    (is_diagram ? lab::write_diagram : lab::write_markdown)(session, options, out);
  }
  return text;
}

std::string whole_branch(const lab::Timeline& timeline) {
  lab::Timeline ahead = timeline.copy();
  ahead.seek_last_act();
  const auto moves = ahead.moves();
  const auto go_on_to = [&](const std::optional<lab::Position>& position) {
    if (position &&
        std::pair(position->time_us, position->event) > std::pair(ahead.now_us(), ahead.event_count()))
      ahead.seek(*position);
  };
  for (const lab::MoveList::Note& note : moves->notes) {
    if (moves->scenario->moments[note.moment].is_note()) go_on_to(note.position);
  }
  return lab::to_json(ahead.recording(false), false);
}

std::string other_branches_note(const lab::Timeline& timeline, char compared_run) {
  if (compared_run != 0)
    return std::string(". It contains only run ") + compared_run +
           ". For the other run, select it in Compare first.";
  const std::size_t count = timeline.branches().size();
  if (count < 2) return "";
  return ". It contains only this branch out of " + std::to_string(count) +
         ". Use \"Save workspace\" to keep the others.";
}

}  // namespace raftarium::viz
