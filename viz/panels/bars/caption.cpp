// Chooses what the caption under the stage says.

#include "viz/actions/answer_card.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

void draw_stage_caption(const DockRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const bool runs = ui.live() || ui.frozen();
  const DecisionMark* decision = runs ? nullptr : shown_decision(frame, selection, ui);
  Caption caption =
      selection.guide.asked ? Caption{Words(frame.scenario_title)} : caption_for(frame, decision, runs);
  // An exercise's first caption only says how to begin, and must not compete with its question.
  if (chrome.shows_exercise() && std::string_view(caption.what) == frame.scenario_title)
    caption.tone = Caption::Tone::Pending;
  const bool has_line = !selection.guide.line.empty();
  if (has_line) {
    const bool is_now = decision != nullptr && decision->is_current;
    caption = {Words(selection.guide.line), is_now ? caption.what : Words(),
               is_now ? caption.tone : Caption::Tone::Normal};
  }
  draw_caption(caption, decision, selection, commands, ui, area, has_line ? "stage.line" : "caption.what");
}

// The sentence is faint until the run has reached what it says.
void draw_step_sentence(const DockRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Card& card = *chrome.card;
  const Caption::Tone tone = card.harms   ? Caption::Tone::Harm
                             : card.waits ? Caption::Tone::Pending
                                          : Caption::Tone::Normal;
  ui.begin_drawing();
  ui.read(card.title);
  // A projector shows the short answer nowhere else.
  const std::string& below =
      selection.presenting && card.finishes && !ui.narrow() ? selection.answer->answer->lead : card.verdict;
  ui.read(below);
  draw_caption({Words(card.title), Words(below), tone},
               ui.narrow() ? nullptr : shown_decision(frame, selection, ui), selection, commands, ui, area,
               "card.text");
  if (const Rect* why = ui.find_region("caption.why")) ui.region("card.verdict", Rect(*why));
}

}  // namespace raftarium::viz
