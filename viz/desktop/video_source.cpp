#include "viz/desktop/video_source.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "classroom/former.h"
#include "classroom/lesson_check.h"
#include "json/given_file.h"
#include "lab/scenario/lesson.h"
#include "lab/scenario/link.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace {

// Returns its number from 1, or 0 if time runs in no step.
std::size_t turning_point(const lab::Lesson& lesson) {
  std::size_t runs = 0;
  std::size_t asks = 0;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    if (!lesson.steps[i].goal) continue;
    runs = i + 1;
    if (!lesson.steps[i].answers.empty()) asks = i + 1;
  }
  return asks != 0 ? asks : runs;
}

base::Result<VideoSource> source_of_lesson(const std::string& name, const std::string& text,
                                           std::size_t step) {
  const auto lesson = lab::parse_lesson(name, text);
  if (!lesson) return lesson.error();
  if (step == 0) step = turning_point(*lesson);
  if (step == 0) return base::Error{name + ": no step of this lesson runs the simulation"};
  if (step > lesson->steps.size()) {
    return base::Error{"--step: expected 1 to " + std::to_string(lesson->steps.size()) + ", got " +
                       std::to_string(step)};
  }
  auto played = classroom::play_step(*lesson, step - 1);
  if (!played) return played.error();
  // Steps last from milliseconds to seconds. Each takes five seconds here, and one more shows what follows.
  const std::int64_t span_us = std::max<std::int64_t>(played->session.end_us() - played->from_us, 50'000);
  const std::int64_t reached_us = played->session.end_us();
  return VideoSource{std::move(played->session), played->from_us, played->from_us + span_us * 6 / 5,
                     reached_us, std::min(10.0, static_cast<double>(span_us) / 5e6)};
}

VideoSource source_of(lab::Scenario scenario) {
  const std::int64_t end_us = scenario.end_us();
  return {std::move(scenario), 0, end_us, end_us};
}

base::Result<VideoSource> source_of_link(const std::string& link) {
  const LinkParts parts = parts_of_link(link);
  const bool contains_it = lab::is_link(parts.fragment);
  if (!contains_it && !parts.has("scenario")) {
    return base::Error{
        "link: expected ?scenario=NAME or #s=; for a lesson, give its file, such as assets/lessons/elections.md"};
  }
  auto scenario = contains_it ? lab::from_link(link) : classroom::linked_scenario(parts.query);
  if (!scenario) return scenario.error();
  const auto time_us = parts.time_us();
  if (!time_us) return time_us.error();
  VideoSource source = source_of(std::move(scenario).value());
  if (parts.has("t")) source.from_us = source.still_us = *time_us;
  source.view = parts.query;
  return source;
}

}  // namespace

base::Result<VideoSource> read_video_source(const std::string& given, std::size_t step) {
  const auto text = is_any_link(given) ? base::Result<std::string>(given) : json::read_given_file(given);
  if (!text) return text.error();
  if (lab::is_lesson(*text)) return source_of_lesson(json::given_name(given), *text, step);
  if (step != 0) return base::Error{"--step: only lessons have steps"};
  if (is_any_link(*text)) return source_of_link(*text);
  auto scenario = lab::open_given(json::given_name(given), *text);
  if (!scenario) return scenario.error();
  return source_of(std::move(scenario).value());
}

}  // namespace raftarium::viz
