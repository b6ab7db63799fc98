// The caption at the foot of the stage: what has happened, and why.

#include <algorithm>
#include <array>

#include "viz/drawing/sentences.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kWhyGap = 4;

// Sizes of type for the two parts. The first pair that fits is used, so a long reason shrinks before the headline does.
constexpr std::array<Vec2, 8> kCaptionTypes{
    {{24, 19}, {24, 15}, {24, 13}, {19, 15}, {19, 13}, {15, 15}, {15, 13}, {13, 13}}};

bool caption_link(Ui& ui, Rect& row, const char* name, const char* words, const char* tip) {
  const Pen pen = ui.medium(type::kBody, ui.theme().accent);
  const Rect at = box_around(row.cut_right(text_width(pen, words) + 18).center(),
                             {text_width(pen, words) + 18, ui.narrow() ? kTouchTarget : 30});
  const Item it = ui.item(name, at);
  ui.call(words);
  if (it.hovered) fill(ui.list(), at, ink(ui.theme().hover), kCorner);
  draw_text(ui.list(), pen, at.center(), words, Align::Center);
  ui.tooltip(tip);
  return it.clicked;
}

// A narrow caption has only Details. `has_details`: it is about a decision that the user can look into.
void draw_caption_links(const Caption& caption, bool has_details, Selection& selection,
                        CommandSink& commands, Ui& ui, Rect& row) {
  if (row.w >= 700 && *caption.citation != '\0' && selection.story.offers_answers &&
      !selection.guide.is_calm()) {
    if (has_details && selection.code.offered && !selection.guide.has_few_controls &&
        caption_link(ui, row, "caption.code", "Code", "The line of the engine that has decided."))
      selection.open(Tab::Code);
    if (caption_link(ui, row, "caption.answer", "Why?", "Read the answer that explains this."))
      commands.steer(cmd::ExplainLine{caption.citation});
  }
  if (has_details && caption_link(ui, row, "caption.details", "Details",
                                  "The fields of the message, and what else the server did."))
    selection.open_popup = "details";
}

}  // namespace

void draw_caption(const Caption& caption, const DecisionMark* decision, Selection& selection,
                  CommandSink& commands, Ui& ui, const Rect& area, const char* region) {
  if (area.empty()) return;
  const Theme& theme = ui.theme();
  const bool is_harm = caption.tone == Caption::Tone::Harm;
  fill(ui.list(), area, ink(is_harm ? blend(theme.panel, theme.bad, 0.08F) : theme.panel));
  fill(ui.list(), {area.x, area.y, area.w, 1}, ink(is_harm ? theme.bad : theme.line));
  ui.region("panel.caption", area);
  Rect room = area.inset(area.w < kSmallStage ? 10 : 22, 4);
  const bool has_decision = decision != nullptr && !decision->title.empty();
  if (has_decision) ui.region("stage.decision", area);
  const bool has_few = selection.guide.has_few_controls;
  if (has_pointer() && (has_decision || has_few))
    draw_caption_links(caption, has_decision && !(has_few && ui.live()), selection, commands, ui, room);
  // Its width stays while its digits change, so that the text beside it is not wrapped anew. A narrow caption has it
  // before the reason.
  const bool has_room_for_time =
      room.w >= 300 && text_width(ui.regular(type::kBody, theme.muted), caption.when) <= room.w / 3;
  if (const Pen pen = ui.regular(type::kBody, theme.muted); !caption.when.empty() && has_room_for_time) {
    const float width =
        std::max(text_width(pen, caption.when), ui.live() ? text_width(pen, "444 ms ago") : 0);
    const Rect box = room.cut_right(width + 16);
    draw_text(ui.list(), pen, {box.right() - 6, box.center().y}, caption.when, Align::Right);
    ui.region("caption.when", box);
  }
  Words reason =
      caption.when.empty() || has_room_for_time ? caption.why : "(" + caption.when + ") " + caption.why;
  const Rgb color = is_harm ? theme.bad : caption.tone == Caption::Tone::Pending ? theme.muted : theme.text;
  const auto pens_of = [&](Vec2 sizes) {
    return std::pair(ui.semibold(sizes.x, color), ui.regular(sizes.y, theme.text));
  };
  const auto fits = [&](Vec2 sizes) {
    const auto [what, why] = pens_of(sizes);
    const Vec2 heights{wrapped_height(what, room.w, caption.what), wrapped_height(why, room.w, reason)};
    // Two lines at most, unless the stage is too narrow for that.
    const bool is_short = heights.x / what.size + heights.y / why.size < 2.5F ||
                          (room.w < kSmallStage && sizes.x <= type::kLarge);
    return is_short && heights.x + kWhyGap + heights.y <= room.h && (sizes.x < 24 || area.h >= 96) &&
           (sizes.x <= type::kLarge || room.w >= 440);
  };
  if (!fits(kCaptionTypes.back())) reason.resize(first_sentence(reason).size());
  const auto [what, why] = pens_of(*std::find_if(kCaptionTypes.begin(), kCaptionTypes.end() - 1, fits));
  const Words first = fitted_lines(what, caption.what, room.w, static_cast<int>(room.h / what.size));
  const float above = wrapped_height(what, room.w + 1, first);
  const int lines = static_cast<int>((room.h - above - kWhyGap) / why.size);
  const Words second = lines > 0 ? fitted_lines(why, reason, room.w, lines) : Words();
  const float below = wrapped_height(why, room.w + 1, second);
  const float y = room.center().y - (above + (below > 0 ? kWhyGap + below : 0)) / 2;
  draw_wrapped(ui.list(), what, {room.x, y}, room.w + 1, first);
  draw_wrapped(ui.list(), why, {room.x, y + above + kWhyGap}, room.w + 1, second);
  ui.region(region, {room.x, y, room.w, above});
  ui.region("caption.why", {room.x, y + above + kWhyGap, room.w, below});
}

}  // namespace raftarium::viz
