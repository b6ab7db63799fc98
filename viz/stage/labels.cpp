// Plain texts that the placer positions, and those among them that belong to no server.

#include <algorithm>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kPointerTip = 7;     // px of height
constexpr float kPointerMargin = 5;  // px, so that two do not read as one

bool wants_first_hint(const Stage& stage) {
  const Selection& selection = stage.selection;
  if (!stage.options.gives_hints || stage.rows || !has_pointer() || stage.frame.read_only) return false;
  const bool is_beside_chart = !stage.ui.narrow() && stage.panel.w < kSmallStage;
  const bool is_invited = !selection.guide.leads() && !selection.guide.asked && !selection.presenting;
  const auto is_cut = [](const LinkView& link) { return link.cut; };
  const bool has_tried = selection.chosen || std::ranges::any_of(stage.frame.links, is_cut);
  return is_invited && !has_tried && !is_beside_chart && stage.at.size() >= 2 &&
         (stage.decision == nullptr || !stage.decision->is_stepped_to);
}

Words names_of(const Frame& frame, const std::vector<raft::NodeId>& servers) {
  Words names;
  for (const raft::NodeId id : servers) names += (names.empty() ? "" : ", ") + server_name(frame, id);
  return names;
}

}  // namespace

Vec2 size_of_label(const StageLabel& label, std::string_view text) {
  const Vec2 size{text_width(label.pen, text) + 1, wrapped_height(label.pen, 1e6F, text)};
  return size + (label.pill != 0 ? Vec2{14, 6}
                 : label.tip     ? Vec2{2 * kPointerMargin, kPointerTip}
                                 : Vec2{});
}

Passing<Vec2> places_at_edges(const Stage& stage, Vec2 size) {
  constexpr float kStep = 12;
  const float margin = stage.area.w < kSmallStage ? 8 : 16;
  const Rect in = stage.area.inset(size.x / 2 + margin, size.y / 2 + margin * 0.75F);
  Passing<Vec2> places;
  if (in.w < 0) return places;
  const auto steps = static_cast<int>(in.h / 2 / kStep);
  for (int step = 0; step <= steps; ++step) {
    const float inwards = kStep * static_cast<float>(step);
    for (const float x : {in.right(), in.x})
      places.insert(places.end(), {{x, in.y + inwards}, {x, in.bottom() - inwards}});
  }
  for (const float share : {0.75F, 0.25F, 0.5F}) {
    for (const float y : {in.y, in.bottom(), in.y + kTouchTarget})
      places.push_back({in.x + in.w * share, y});
  }
  return places;
}

void lay_out_corner_labels(Stage& stage) {
  const Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Frame& frame = stage.frame;
  // The lower left corner is the furthest from the buttons.
  const auto at_foot = [&stage](Vec2 size) {
    Passing<Vec2> places = places_at_edges(stage, size);
    if (places.size() >= 4) std::reverse(places.begin(), places.begin() + 4);
    return places;
  };
  if (const Annotation* partition = find_annotation(frame, {Annotated::Partition})) {
    const Pen pen = ui.medium(stage.small, theme.bad);
    const float width = std::max(stage.area.w * 0.3F, 150.0F);
    add_label(stage,
              {"cut.label", 0, pen, fitted_lines(pen, partition->label, width, 6),
               fitted_lines(pen, partition->label, 100, 9)},
              {"partition", Priority::Count}, at_foot);
    stage.labels.back().annotated = Annotation::Target{Annotated::Partition};
  }
  if (const DecisionMark* step = stage.decision;
      step != nullptr && step->is_current && step->server == raft::kNone && !step->gist.tag.empty())
    add_label(stage, {"network.label", 0, ui.semibold(stage.small, theme.text), Words(step->gist.tag)},
              {"network", Priority::Corner}, at_foot);
  const auto counts_both = [](const CalloutPanel& panel) {
    return panel.rows.front().tally.old_voters.any();
  };
  if (const raft::ConfState& now = frame.configuration;
      !now.voters_outgoing.empty() && std::ranges::none_of(stage.callouts, counts_both)) {
    const Words halves =
        "old: " + names_of(frame, now.voters_outgoing) + "\nnew: " + names_of(frame, now.voters);
    add_label(stage,
              {"joint.label", 0, ui.regular(stage.small, theme.text), "Joint configuration\n" + halves,
               "Joint\nconfiguration"},
              {"joint", Priority::Corner}, at_foot);
  }
  if (wants_first_hint(stage))
    add_label(stage,
              {"stage.hint", 0, ui.regular(type::kBody, theme.muted),
               ui.narrow() ? text::kFirstHintTouch : text::kFirstHint,
               ui.narrow() ? "Tap a server." : "Click a server."},
              {"hint", Priority::Corner}, at_foot);
}

void draw_labels(const Stage& stage) {
  ImDrawList* list = stage.ui.list();
  for (const StageLabel& label : stage.labels) {
    const Candidate& placed = stage.placer.placed(label.handle);
    Rect box = placed.box;
    if (box.empty()) continue;
    stage.ui.region(label.region, box);
    if (label.annotated) annotate(stage, *label.annotated, box);
    if (label.pill != 0) {
      fill(list, box, label.pill, box.h / 2);
      box = box.inset(7, 3);
    }
    if (label.tip && label.tip->x >= box.x && label.tip->x <= box.right() &&
        box.y - label.tip->y < kPointerTip)
      arrow_head(list, {label.tip->x, box.y}, {0, -1}, kPointerTip, label.pen.color);
    if (label.tip)
      box = Rect{box.x, box.y + kPointerTip, box.w, box.h - kPointerTip}.inset(kPointerMargin, 0);
    draw_wrapped(list, label.pen, box.min(), box.w + 1, placed.form == 0 ? label.text : label.brief);
  }
}

}  // namespace raftarium::viz
