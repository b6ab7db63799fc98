#include "viz/video/answer_video.h"

#include <utility>

#include "base/encoding.h"
#include "classroom/answers/played_answer.h"
#include "viz/actions/playback.h"
#include "viz/actions/step_look.h"
#include "viz/video/capture_options.h"

namespace raftarium::viz {

void AnswerVideo::add_step(std::size_t step, int rate) {
  constexpr int kPartsOfFrame = 4;  // Playback advances by a quarter of a second at most
  const std::int64_t end_us = run.ends.at(step).time_us;
  lab::Timeline timeline(run.scenario);
  timeline.seek_time(step == 0 ? run.from_us : run.ends[step - 1].time_us);
  Playback playback;
  playback.aim_at(timeline, end_us, longest_step_s(run.ends.size()));
  for (int part = 0; timeline.now_us() < end_us; ++part) {
    if (part % kPartsOfFrame == 0) shots.push_back({step, timeline.now_us(), false});
    timeline.run_until(timeline.now_us() + playback.advance(1.0 / (rate * kPartsOfFrame), &timeline));
  }
  for (int i = 0; i < kStepReadingS * rate; ++i) add_image(step);
}

base::Result<AnswerVideo> video_of_answer(const lab::Answer& answer, const lab::LinkParts& link) {
  if (!answer.run) return base::Error{"the answer \"" + answer.id + "\" is only text, and has no run"};
  auto position = classroom::position_in_link(answer, link);
  if (!position) return position.error();
  // Without moves, a round has the steps of its chapter, and not the opening of its puzzle.
  const bool names_step = position->step || (position->moves && position->variant == answer.run->usual);
  if (!names_step) position->step = 0;
  auto played = classroom::play_answer(answer, std::move(*position));
  if (!played) return played.error();
  return AnswerVideo{played->spec,           played->position.variant,
                     std::move(played->run), {},
                     answer.question,        names_step ? played->position.step : std::nullopt};
}

base::Result<AnswerVideo> video_of_chapter(const std::string& file, std::string_view markdown,
                                           const lab::LinkParts& link) {
  const auto chapter = lab::parse_chapter(file, markdown);
  if (!chapter) return chapter.error();
  std::string ids;
  for (const lab::Answer& answer : chapter->answers) {
    if (answer.run) ids += (ids.empty() ? "" : ", ") + answer.id;
    if (link.has("answer") ? answer.id != link.value("answer") : !answer.run) continue;
    auto video = video_of_answer(answer, link);
    if (video) video->owner = std::make_shared<const lab::Chapter>(*chapter);
    return video;
  }
  if (ids.empty()) return base::Error{file + ": no answer of this chapter has a run"};
  return base::Error{"answer: expected one of " + ids + "; got \"" + base::printable(link.value("answer")) +
                     '"'};
}

void capture_steps(AnswerVideo video, std::optional<std::size_t> step, bool moves,
                   CaptureOptions& capture) {
  const std::size_t last = step.value_or(video.run.ends.size() - 1);
  for (std::size_t one = step.value_or(0); moves && one <= last; ++one) video.add_step(one, capture.rate);
  if (!moves) video.add_image(last);
  capture.from_us = video.shots.front().time_us;
  capture.to_us = video.shots.back().time_us;
  capture.captions = true;
  capture.answer = std::make_shared<const AnswerVideo>(std::move(video));
}

}  // namespace raftarium::viz
