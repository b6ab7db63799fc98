#pragma once
// The input of `raftarium film`: a scenario, a document, a link, an answer, or a step of a lesson.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "lab/scenario/scenario.h"
#include "viz/video/answer_video.h"

namespace raftarium::viz {

struct VideoSource {
  lab::Scenario scenario;
  // Defaults, which the options of the command replace.
  std::int64_t from_us = 0;
  std::int64_t to_us = 0;
  std::int64_t still_us = 0;
  double speed = 0;  // 0: the usual one
  std::string view{};
  bool is_replay = false;               // a video has automatic speed and captions
  std::optional<AnswerVideo> answer{};  // without its shots
  std::optional<std::size_t>
      answer_step{};  // counted from 0; nullopt: all steps, or the last one in an image
};

// `given`: a file, "-" or a link. `step`: of an answer or a lesson, from 1. In a lesson, 0 means its turning point, the
// last step that asks a question and then lets time run.
// `answer`: in a chapter's file, what follows "answer=" in a link.
base::Result<VideoSource> read_video_source(const std::string& given, std::size_t step,
                                            const std::string& answer = {});

}  // namespace raftarium::viz
