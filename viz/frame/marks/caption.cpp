#include "viz/frame/marks/caption.h"

#include <algorithm>

#include "lab/telling/rules.h"
#include "lab/timeline/move_list.h"
#include "viz/drawing/sentences.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// A link or an image tells of the gravest violation, however long ago it was. A step tells only of its own.
const ViolationView* violation_to_tell(const Frame& frame, const DecisionMark* decision) {
  const auto own = std::ranges::find_if(frame.broken, [&](const ViolationView& one) {
    return decision != nullptr && one.event == decision->event;
  });
  if (own != frame.broken.end()) return &*own;
  return frame.broken.empty() || (decision != nullptr && decision->is_stepped_to) ? nullptr
                                                                                  : &frame.broken.front();
}

// A move of several steps ends on the one that mattered most.
Words when_of(const DecisionMark& decision, const Frame& frame) {
  const bool is_recalled = decision.event < frame.event && frame.moves != nullptr &&
                           frame.moves->column_at(decision.event) != nullptr &&
                           frame.moves->number_at(decision.event) == frame.moves->number_at(frame.event);
  return is_recalled && decision.time_us == frame.time_us ? Words("earlier in this move")
                                                          : time_ago(frame, decision.time_us);
}

}  // namespace

const DecisionMark* decision_to_mark(const Frame& frame) {
  const DecisionMark* decision = frame.decision.get();
  if (decision == nullptr || decision->is_routine) return nullptr;
  const ViolationView* violation = violation_to_tell(frame, decision);
  return violation == nullptr || violation->event == decision->event ? decision : nullptr;
}

Words time_ago(const Frame& frame, std::int64_t time_us) {
  const std::int64_t age_us = frame.time_us - time_us;
  if (age_us < 1000) return {};
  return (frame.clock && age_us >= 1'000'000 ? text::seconds(age_us, 1) + " s" : text::duration(age_us)) +
         " ago";
}

Caption caption_for(const Frame& frame, const DecisionMark* decision, bool runs) {
  if (const ViolationView* violation = runs ? nullptr : violation_to_tell(frame, decision))
    return {Words("Violated: ") + violation->property, Words(first_sentence(violation->why)),
            Caption::Tone::Harm, time_ago(frame, violation->time_us)};
  if (!runs && decision != nullptr && !decision->told.what.empty())
    return {Words(decision->told.what), Words(decision->told.why), Caption::Tone::Normal,
            when_of(*decision, frame), decision->told.citation};
  if (!runs && decision != nullptr && !decision->gist.what.empty()) {
    const DecisionMark::Sentence& gist = decision->gist;
    return {Words(gist.what), Words(gist.rule ? gist.why : first_sentence(gist.why)), Caption::Tone::Normal,
            when_of(*decision, frame), gist.rule ? lab::cite(*gist.rule) : ""};
  }
  if (frame.focus != nullptr) return caption_of(*frame.focus, frame);
  // A task hides the focus, and leaves in the story what may be told.
  // A repeated line has the numbers of its first time.
  if (frame.story.empty()) return caption_of(Focus(), frame);
  const lab::StoryLine& line = frame.story.back();
  return {Words(line.what), Words(first_sentences(line.why)),
          line.violation != nullptr ? Caption::Tone::Harm : Caption::Tone::Normal,
          time_ago(frame, line.varies ? line.time_us : std::max(line.time_us, line.last_us)), line.rule};
}

}  // namespace raftarium::viz
