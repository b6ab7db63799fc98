#pragma once
// AnswerVideo: the frames that show steps of an answer, at the pace of its player.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "classroom/answers/answer_run.h"
#include "lab/scenario/link_parts.h"

namespace raftarium::viz {

// The usual size, in px of the interface.
inline constexpr int kAnswerWidth = 1280;
inline constexpr int kAnswerHeight = 720;

struct AnswerVideo {
  struct Shot {
    std::size_t step;  // counted from 0
    std::int64_t time_us;
    bool is_reached;  // the step has ended, and its marks are shown
  };

  std::shared_ptr<const lab::AnswerRunSpec> spec;
  std::size_t variant;
  classroom::AnswerRun run;
  std::vector<Shot> shots{};
  std::string question{};                       // for the caption
  std::optional<std::size_t> linked_step{};     // that the link names
  std::shared_ptr<const lab::Chapter> owner{};  // a teacher's chapter; null if the answer is built in

  void add_image(std::size_t step) { shots.push_back({step, run.ends.at(step).time_us, true}); }
  // Its movement, and then the time to read its sentence. `rate`: frames per second.
  void add_step(std::size_t step, int rate);
};

// The run that a link names with "without", "position" or "moves". It has no shots yet.
base::Result<AnswerVideo> video_of_answer(const lab::Answer& answer, const lab::LinkParts& link);
// The same in a chapter's text. Without "answer", it is the first one with a run.
base::Result<AnswerVideo> video_of_chapter(const std::string& file, std::string_view markdown,
                                           const lab::LinkParts& link);

struct CaptureOptions;
// Makes `capture` show this step, or else all steps. An image of all steps shows the last one.
void capture_steps(AnswerVideo video, std::optional<std::size_t> step, bool moves, CaptureOptions& capture);

}  // namespace raftarium::viz
