#include "viz/desktop/video_source.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/answers/answers.h"
#include "classroom/catalog/content_runs.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/catalog/reading.h"
#include "classroom/lessons/lesson.h"
#include "classroom/lessons/lesson_check.h"
#include "embedded/lessons.h"
#include "lab/scenario/link.h"
#include "lab/timeline/replay_settings.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace {

// Returns its number from 1, or 0 if time runs in no step.
std::size_t turning_point(const lab::Lesson& lesson) {
  std::size_t runs = 0;
  std::size_t asks = 0;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    if (!lesson.steps[i].until.holds) continue;
    runs = i + 1;
    if (!lesson.steps[i].answers.empty()) asks = i + 1;
  }
  return asks != 0 ? asks : runs;
}

base::Result<VideoSource> source_of_steps(base::Result<AnswerVideo> video, std::size_t step) {
  if (!video) return video.error();
  if (step > video->run.ends.size())
    return base::Error{base::text("--step: expected 1 to ", video->run.ends.size(), ", got ", step)};
  VideoSource source{video->run.scenario};
  source.answer_step = step == 0 ? video->linked_step : step - 1;
  source.answer = std::move(*video);
  return source;
}

base::Result<VideoSource> source_of_lesson(const std::string& name, const std::string& text,
                                           std::size_t step, const LinkParts& link = {}) {
  if (lab::is_chapter(text)) return source_of_steps(video_of_chapter(name, text, link), step);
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

base::Result<VideoSource> source_of_linked_lesson(const std::string& link, std::size_t step) {
  const LinkParts parts = parts_of_link(link);
  if (step == 0 && parts.has("step")) {
    const auto linked = step_in_link(parts);
    if (!linked) return linked.error();
    step = *linked;
  }
  const std::string file = parts.value("lesson") + ".md";
  if (classroom::brings_tasks(link)) {
    const auto tasks = classroom::tasks_in(link);
    if (!tasks) return tasks.error();
    for (const classroom::OwnTask& task : *tasks) {
      if (task.is_lesson && task.name + ".md" == file)
        return source_of_lesson(file, task.text, step, parts);
    }
  }
  if (classroom::names_reading(parts.value("lesson"))) {
    const auto reading = classroom::built_in_reading(parts.value("lesson"));
    const auto place = reading ? reading->answer_in(parts) : reading.error();
    return place ? source_of_steps(video_of_answer(*place->answer, parts), step) : place.error();
  }
  for (const embedded::File& built_in : embedded::lessons::files()) {
    if (built_in.name == file) return source_of_lesson(file, std::string(built_in.text()), step);
  }
  return base::Error{"link: unknown lesson \"" + base::printable(parts.value("lesson")) + '"'};
}

base::Result<VideoSource> source_of_answer(const LinkParts& link, std::size_t step) {
  const lab::Answer* answer = classroom::find_answer(link.value("answer")).answer;
  if (answer == nullptr) return classroom::unknown_answer(link.value("answer"));
  return source_of_steps(video_of_answer(*answer, link), step);
}

base::Result<VideoSource> source_of_runs(classroom::ContentRuns runs) {
  if (runs.shows_both) {
    if (runs.other_is_a) std::swap(runs.shown, *runs.other);
    const auto b = lab::to_link(*runs.other);
    if (!b)
      return base::Error{"run B is too long to be drawn beside A; save the document in the view Watch"};
    runs.query = "compare=" + std::string(lab::kWholeScenario) + *b;
  }
  const LinkParts parts{runs.query, {}};
  const auto time_us = parts.time_us();
  if (!time_us) return time_us.error();
  std::int64_t still_us = parts.has("t") ? *time_us : runs.shown.end_us();
  if (runs.position) {
    still_us = runs.position->time_us;
    // The count of events is that of the document's current run.
    if (!runs.shows_both || !runs.other_is_a)
      runs.query += base::text("&t=", still_us, "&event=", runs.position->event);
  }
  const std::int64_t end_us = runs.shown.end_us() > 0 ? runs.shown.end_us() : runs.shown.duration_us;
  if (parts.has("replay")) {
    const auto replay = replay_in_link(parts);
    if (!replay) return replay.error();
    const std::int64_t shared_us = runs.shown.end_us();
    return VideoSource{std::move(runs.shown), replay->from_us, shared_us, still_us, 0, runs.query, true};
  }
  const std::optional<lab::NamedMoment> start = runs.shown.start;
  const bool is_annotated = start || std::ranges::contains(runs.shown.moments, "", &lab::NamedMoment::name);
  return VideoSource{std::move(runs.shown),
                     start && !parts.has("t") ? start->at_us : *time_us,
                     end_us,
                     still_us,
                     0,
                     runs.query,
                     is_annotated};
}

}  // namespace

base::Result<VideoSource> read_video_source(const std::string& given, std::size_t step,
                                            const std::string& answer) {
  const auto content = classroom::read_content(given);
  if (!content) return content.error();
  if (!answer.empty()) {
    if (!content->link.empty() || !lab::is_chapter(content->bytes))
      return base::Error{"--answer is for the file of a chapter; a link names its answer itself"};
    return source_of_lesson(content->name, content->bytes, step, {"answer=" + answer, {}});
  }
  if (content->kind == classroom::ContentKind::Lesson) {
    return content->link.empty() ? source_of_lesson(content->name, content->bytes, step)
                                 : source_of_linked_lesson(content->link, step);
  }
  if (content->kind == classroom::ContentKind::Answer)
    return source_of_answer(parts_of_link(content->link), step);
  if (step != 0) return base::Error{"--step: only answers and lessons have steps"};
  auto runs = classroom::runs_in(*content, classroom::RunEnd::LastAction);
  return runs ? source_of_runs(std::move(*runs)) : runs.error();
}

}  // namespace raftarium::viz
