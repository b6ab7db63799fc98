#include "viz/frame/marks/caption.h"

#include <algorithm>

#include "lab/telling/rules.h"
#include "viz/drawing/sentences.h"
#include "viz/drawing/text.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

// A link or an image tells of the gravest violation, however long ago it was. A step tells only of its own.
const ViolationView* violation_to_tell(const Frame& frame, const DecisionMark* decision) {
  const auto own = std::find_if(frame.broken.begin(), frame.broken.end(), [&](const ViolationView& one) {
    return decision != nullptr && one.event == decision->event;
  });
  if (own != frame.broken.end()) return &*own;
  return frame.broken.empty() || (decision != nullptr && decision->is_stepped_to) ? nullptr
                                                                                  : &frame.broken.front();
}

}  // namespace

const DecisionMark* decision_to_mark(const Frame& frame) {
  const DecisionMark* decision = frame.decision.get();
  if (decision == nullptr || decision->is_routine) return nullptr;
  const ViolationView* violation = violation_to_tell(frame, decision);
  return violation == nullptr || violation->event == decision->event ? decision : nullptr;
}

Caption caption_for(const Frame& frame, const DecisionMark* decision, double speed) {
  const auto ago = [&](std::int64_t time_us) {
    return speed == 0 && time_us < frame.time_us ? text::duration(frame.time_us - time_us) + " ago"
                                                 : Words();
  };
  if (const ViolationView* violation = speed == 0 ? violation_to_tell(frame, decision) : nullptr)
    return {Words("Violated: ") + violation->property, Words(first_sentence(violation->why)),
            Caption::Tone::Harm, ago(violation->time_us)};
  if (decision != nullptr && !decision->gist.what.empty()) {
    const DecisionMark::Sentence& gist = decision->gist;
    return {Words(gist.what), gist.rule ? Words(gist.why) : Words(first_sentence(gist.why)),
            Caption::Tone::Normal, ago(decision->time_us), gist.rule ? lab::cite(*gist.rule) : ""};
  }
  const lab::StoryLine* line = caption_of(frame, speed);
  if (line == nullptr)
    return {Words(frame.scenario_title), Words(first_sentence(frame.scenario_description))};
  // Such a line has the numbers of the first time, which no longer hold. The frame has added how often it came.
  if (line->times > 1 && line->varies && line->why.find(". (") != std::string::npos)
    return {Words(line->what),
            Words(first_sentence(line->why)) + " The first of " + digits(line->times) + " like it.",
            line->is_violation ? Caption::Tone::Harm : Caption::Tone::Normal, ago(line->time_us),
            line->rule};
  return {Words(line->what), Words(first_sentence(line->why)),
          line->is_violation ? Caption::Tone::Harm : Caption::Tone::Normal,
          ago(std::max(line->time_us, line->last_us)), line->rule};
}

}  // namespace raftarium::viz
