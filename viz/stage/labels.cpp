// Texts on the stage that belong to no server: a lesson's line, a joint configuration, a hint for new users. Each
// takes a free corner, or is left out.

#include <algorithm>
#include <array>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr const char* kLineLabel = "stage.line";
constexpr const char* kCutLabel = "cut.label";

// Tries narrower and narrower boxes in each corner, beginning with the upper left.
void place_in_corner(Stage& stage, const char* name, const Words& text, const Pen& pen, float widest) {
  const Rect in =
      stage.area.w < 560 || stage.area.h < 320 ? stage.area.inset(10, 6) : stage.area.inset(28, 24);
  for (const float share : {1.0F, 0.75F, 0.55F, 0.3F}) {
    const float width = std::min({text_width(pen, text) + 1, std::max(widest * share, 100.0F), in.w});
    const float height = wrapped_height(pen, width, text);
    const float right = in.right() - width;
    const float low = in.bottom() - height;
    for (const Vec2 corner : {in.min(), Vec2{in.x, low}, Vec2{right, low}, Vec2{right, in.y}}) {
      const Rect box{corner.x, corner.y, width, height};
      const auto is_under = [&](const SiteBox& site) { return overlap(site.box, box); };
      if (!stage.is_free(box.inset(-6, -3)) ||
          std::any_of(stage.sites.begin(), stage.sites.end(), is_under))
        continue;
      stage.taken.push_back(box.inset(-6, -3));
      return stage.labels.push_back({name, text, pen, box});
    }
  }
}

bool wants_first_hint(const Stage& stage) {
  const Selection& selection = stage.selection;
  const auto is_cut = [](const LinkView& link) { return link.cut; };
  const bool is_beside_chart = !stage.ui.narrow() && stage.area.w < 520;
  return stage.options.gives_hints && !stage.rows && !is_beside_chart &&
         (!selection.chosen || selection.guide.quiet) && !selection.guide.led && !selection.guide.asked &&
         !selection.presenting && has_pointer() && !stage.frame.read_only &&
         stage.frame.members.size() >= 2 &&
         std::none_of(stage.frame.links.begin(), stage.frame.links.end(), is_cut);
}

}  // namespace

bool has_urgent_labels(const Stage& stage) {
  return stage.selection.guide.quiet ||
         (!stage.frame.configuration.voters_outgoing.empty() && !stage.rows && !stage.ui.narrow());
}

void place_corner_labels(Stage& stage) {
  const Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Frame& frame = stage.frame;
  const float scale = stage.scale;
  const float third = std::max(stage.area.w * 0.3F, 150.0F);
  if (const Annotation* partition = find_annotation(frame, {Annotated::Partition}))
    place_in_corner(stage, kCutLabel, Words(partition->label), ui.medium(type::kSmall * scale, theme.bad),
                    third);
  if (!frame.configuration.voters_outgoing.empty()) {
    const Words halves = "Joint configuration: old " +
                         server_set(frame, frame.configuration.voters_outgoing) + ", new " +
                         server_set(frame, frame.configuration.voters);
    place_in_corner(stage, "joint.label", halves, ui.medium(type::kSmall * scale, theme.text), third);
  }
  // On a phone the card is near enough.
  if (!stage.selection.guide.line.empty() && !ui.narrow() && stage.area.h >= 320)
    place_in_corner(stage, kLineLabel, Words(stage.selection.guide.line),
                    ui.semibold(type::kLarge * scale, theme.text), third);
  if (wants_first_hint(stage)) {
    place_in_corner(stage, "stage.hint", ui.narrow() ? text::kFirstHintTouch : text::kFirstHint,
                    ui.regular(ui.narrow() ? type::kSmall : type::kBody, theme.muted), stage.area.w * 0.5F);
  }
}

void draw_labels(const Stage& stage) {
  for (const StageLabel& label : stage.labels) {
    fill(stage.ui.list(), label.box.inset(-2, -1), label.background);
    draw_wrapped(stage.ui.list(), label.pen, label.box.min(), label.box.w, label.text);
    stage.ui.region(label.name, label.box);
    if (std::string_view(label.name) == kCutLabel) annotate(stage, {Annotated::Partition}, label.box);
  }
}

}  // namespace raftarium::viz
