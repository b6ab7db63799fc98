#include "viz/film/scene.h"

#include <algorithm>
#include <utility>

#include "viz/actions/link_view.h"
#include "viz/drawing/text.h"
#include "viz/figure/parts.h"
#include "viz/frame/find.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

base::Status Scene::set(const Take& take, std::int64_t time_us) {
  take_ = take;
  timeline_.seek_time(time_us);
  const Motif& motif = *motif_named(take.motif);
  const DockTab::Needs needs = dock_tab(motif.tab).needs;
  Looking looking;
  looking.trace = needs == DockTab::Needs::Trace;
  frame_ = build_frame(timeline_, looking, std::move(frame_));
  selection_ = {};
  base::Status looked = look_as_linked(take.view, frame_, selection_);
  selection_.chosen = true;  // or the stage would give hints for the pointer
  selection_.tab = motif.tab;
  const bool is_of_one = motif.tab == Tab::Member || needs == DockTab::Needs::Disk;
  if (is_of_one && selection_.member == raft::kNone) {
    const MemberView* leader = current_leader(frame_);
    selection_.member = (leader != nullptr ? *leader : frame_.members.front()).id;
  }
  if (needs == DockTab::Needs::Disk) {
    looking.disk_of = selection_.member;
    frame_ = build_frame(timeline_, looking, std::move(frame_));
  }
  frame_.version = ++frames_;
  return looked;
}

void Scene::draw_caption(Ui& ui, const Rect& area) const {
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  fill(ui.list(), {area.x, area.y, area.w, 1}, ink(theme.line));
  Rect rest = area.inset(14, 0);
  const float middle = area.center().y;
  const Pen clock = ui.mono(type::kBody, theme.muted);
  const Words time = text::seconds(frame_.time_us) + " s";
  draw_text(ui.list(), clock, {rest.x, middle}, time);
  rest.cut_left(text_width(clock, time) + 16);
  const lab::StoryLine* told = caption_of(frame_, take_.from_us < take_.to_us ? take_.speed : 0);
  if (told == nullptr) return;
  const Pen what = ui.medium(type::kLarge, theme.text);
  const Pen why = ui.regular(type::kSmall, theme.muted);
  draw_text(ui.list(), what, {rest.x, middle - (told->why.empty() ? 0.0F : 9.0F)},
            fitted(what, told->what, rest.w));
  draw_text(ui.list(), why, {rest.x, middle + 11}, fitted(why, told->why, rest.w));
}

void Scene::draw(Ui& ui, Rect area) {
  constexpr float kCaption = 54;
  const Motif& motif = *motif_named(take_.motif);
  if (take_.captions) draw_caption(ui, area.cut_bottom(kCaption));
  const Rect panel = area.cut_bottom(!motif.panel ? 0 : motif.stage ? logs_height(frame_, area.h) : area.h);
  if (motif.stage) draw_stage(frame_, selection_, *this, ui, area);
  if (!motif.panel) return;
  const Chrome chrome;
  fill(ui.list(), panel, ink(ui.theme().panel));
  draw_dock({frame_, chrome, selection_, *this, ui, panel});
}

}  // namespace raftarium::viz
