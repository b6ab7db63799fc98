#include "viz/video/capture_renderer.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "classroom/catalog/former.h"
#include "viz/actions/link_view.h"
#include "viz/actions/playback.h"
#include "viz/drawing/text.h"
#include "viz/figure/parts.h"
#include "viz/frame/find.h"
#include "viz/frame/lit_rules.h"
#include "viz/panels/compare/side_by_side.h"
#include "viz/panels/panels.h"
#include "viz/video/answer_video.h"

namespace raftarium::viz {

base::Status CaptureRenderer::follow_link(const std::string& view) {
  return follow_settings_link(view, timeline_, side_by_side_, [this](const std::string& name) {
    return classroom::scenario_beside(timeline_.scenario(), name);
  });
}

base::Status CaptureRenderer::set(const CaptureOptions& capture, std::int64_t time_us,
                                  std::optional<PlayClock> clock, std::uint64_t move) {
  capture_ = capture;
  if (!linked_) linked_ = follow_link(capture.view);
  const bool plays = capture.from_us < capture.to_us;
  const std::shared_ptr<const LitRules> lit = plays && frame_.time_us < time_us ? frame_.rules : nullptr;
  const LinkParts view{capture.view, {}};
  if (move != 0) {
    timeline_.seek_event(move);
  } else if (view.has("event") && view.value("t") == std::to_string(time_us)) {
    // The screen has stood between two events of that time.
    timeline_.seek_place(time_us, sim::Place{});
    const std::uint64_t event = number_in(view.value("event")).value_or(0);
    while (timeline_.event_count() < event && timeline_.place())
      timeline_.seek_place(time_us, std::nullopt, 1);
  } else {
    timeline_.seek_time(time_us);
  }
  const CaptureTarget& target = *capture_target_named(capture.target);
  const DockTab::Needs needs = dock_tab(target.tab).needs;
  Looking looking;
  looking.decision = !plays || time_us >= capture.to_us || move != 0;
  looking.waiting = looking.shows_waiting =
      !side_by_side_ && (move != 0 || (looking.decision && is_at_move(timeline_)));
  looking.trace = needs == DockTab::Needs::Trace;
  frame_ = build_frame(timeline_, looking, std::move(frame_));
  selection_ = {};
  base::Status looked = look_as_linked(capture.view, frame_, selection_);
  selection_.chosen = true;  // or the stage would give hints for the pointer
  selection_.tab = target.tab;
  const bool is_of_one = target.tab == Tab::Member || needs == DockTab::Needs::Disk;
  if (is_of_one && selection_.member == raft::kNone) {
    const MemberView* leader = current_leader(frame_);
    selection_.member = (leader != nullptr ? *leader : frame_.members.front()).id;
  }
  if (needs == DockTab::Needs::Disk || selection_.may_show_disks()) {
    if (needs == DockTab::Needs::Disk) looking.disk_of = selection_.member;
    looking.disks = selection_.may_show_disks();
    frame_ = build_frame(timeline_, looking, std::move(frame_));
  }
  if (!clock)
    clock = PlayClock{static_cast<double>(time_us - capture.from_us) / 1e6 / capture.speed, capture.speed};
  focus_timer_.direct(timeline_, looking.decision ? std::nullopt : clock, frame_);
  if (target.tab == Tab::Rules) {
    const auto hold_us = static_cast<std::int64_t>(plays ? clock->speed * RulesLooking::kHoldS * 1e6 : 0);
    add_lit_rules(timeline_, {true, selection_.member, selection_.message, hold_us}, lit, frame_);
  }
  if (side_by_side_) side_by_side_->follow(timeline_, frame_);
  return *linked_ ? looked : *linked_;
}

void CaptureRenderer::plan(CaptureOptions& capture) {
  if (capture.answer || capture.from_us >= capture.to_us) return;
  if (!capture.is_auto && !has_moves(timeline_, capture.from_us, capture.to_us)) return;
  constexpr double kLongestStepS = 0.25;  // that Playback takes
  const int steps = capture.is_auto ? static_cast<int>(std::ceil(1 / kLongestStepS / capture.rate)) : 1;
  const double step_s = 1.0 / capture.rate / steps;
  Playback playback;
  ReplayedMove last_move;
  std::vector<CaptureOptions::Paced> pace{{capture.from_us, playback.clock().value_or(PlayClock())}};
  while (std::ssize(pace) < kMostPictures) {
    CaptureOptions::Paced now = pace.back();
    std::optional<ReplayedMove> move;
    for (int step = 0; step < steps && !move; ++step) {
      static_cast<void>(set(capture, now.time_us, now.clock, now.move));  // Camera::check_view() reports it
      const std::int64_t forward_us =
          capture.is_auto ? playback.advance(step_s, &timeline_, capture.to_us, &focus_timer_)
                          : std::llround(step_s * capture.speed * 1e6);
      const std::int64_t to_us = std::min(capture.to_us, now.time_us + forward_us);
      move = next_replayed_move(timeline_, to_us);
      now = {move ? move->time_us : to_us, playback.clock().value_or(PlayClock()), move ? move->event : 0};
    }
    if (!move && pace.back().time_us == capture.to_us) break;
    const double shown_s = move ? seconds_to_show(*move, std::exchange(last_move, *move)) : 0;
    pace.insert(pace.end(), std::max<std::size_t>(1, static_cast<std::size_t>(shown_s * capture.rate)),
                now);
  }
  capture.pace = std::make_shared<const std::vector<CaptureOptions::Paced>>(std::move(pace));
}

void CaptureRenderer::set_picture(const CaptureOptions& capture, int picture) {
  const auto number = static_cast<std::size_t>(picture);
  if (capture.answer) return set_shot(capture, number);
  const CaptureOptions::Paced* paced = capture.pace ? &capture.pace->at(number) : nullptr;
  static_cast<void>(set(capture, capture.time_of(picture),  // Camera::check_view() reports it
                        paced != nullptr && capture.is_auto ? std::optional(paced->clock) : std::nullopt,
                        paced != nullptr ? paced->move : 0));
}

void CaptureRenderer::set_shot(const CaptureOptions& capture, std::size_t shot) {
  capture_ = capture;
  shot_ = shot;
  const AnswerVideo& video = *capture.answer;
  const auto [number, time_us, is_reached] = video.shots.at(shot);
  const lab::AnswerStep& step = video.spec->variants[video.variant].steps[number];
  classroom::seek_step_end(timeline_, is_reached ? video.run.ends[number] : classroom::StepEnd{time_us});
  selection_ = answer_selection(*video.spec, video.variant, step);
  frame_ = answer_frame(timeline_, selection_, is_reached ? &step : nullptr, std::move(frame_));
}

void CaptureRenderer::draw_shot(Ui& ui, Rect area) {
  const AnswerVideo& video = *capture_.answer;
  const AnswerVideo::Shot& shot = video.shots[shot_];
  const lab::AnswerVariant& variant = video.spec->variants[video.variant];
  const Rect caption = area.cut_bottom(!capture_.captions ? 0.0F : ui.narrow() ? 96.0F : 80.0F);
  ui.set_live(!shot.is_reached);
  const Rect panel = draw_answer_stage(frame_, selection_, *this, ui, area);
  if (!panel.empty()) draw_dock({frame_, Chrome(), selection_, *this, ui, panel});
  if (caption.empty()) return;
  const bool harms = variant.harms && shot.is_reached && shot.step + 1 == variant.steps.size();
  Words place = digits(shot.step + 1) + " of " + digits(variant.steps.size());
  if (video.spec->has_choice && video.variant != video.spec->usual) place = place + " · " + variant.name;
  if (!video.spec->control.empty() && !video.spec->has_choice)
    place = place + " · " + video.spec->control + ": " + variant.name;
  if (!video.question.empty()) place = place + " · " + video.question;
  draw_caption(
      {Words(variant.steps[shot.step].says), place, harms ? Caption::Tone::Harm : Caption::Tone::Normal},
      nullptr, selection_, *this, ui, caption);
}

void CaptureRenderer::draw(Ui& ui, Rect area) {
  const Ui::Scope scope(ui, "capture.");  // a preview shares its Ui with the laboratory
  if (capture_.answer) return draw_shot(ui, area);
  if (frame_.waiting.is_shown) ui.set_live(false);
  const CaptureTarget& target = *capture_target_named(capture_.target);
  if (side_by_side_ && target.stage) {
    if (capture_.captions) draw_lanes(side_by_side_->sides(), *this, ui, area.cut_bottom(kLanesHeight));
    return draw_sides(side_by_side_->sides(), selection_, side_by_side_->selection(), *this, ui, area);
  }
  // An image of the stage always says what it shows.
  const bool plays = capture_.from_us < capture_.to_us;
  if (capture_.captions || (target.stage && !plays)) {
    Caption caption =
        caption_for(frame_, target.stage ? decision_to_mark(frame_) : nullptr, frame_.clock.has_value());
    if (capture_.captions)
      caption.when += (caption.when.empty() ? "" : " · now ") + text::seconds(frame_.time_us) + " s";
    draw_caption(caption, nullptr, selection_, *this, ui,
                 area.cut_bottom(std::max(caption_height(area), capture_.captions ? 56.0F : 0.0F)));
  }
  const bool has_panel = target.panel && !(target.stage && selection_.stage.rows);
  const Rect panel = area.cut_bottom(!has_panel ? 0 : target.stage ? logs_share(frame_, area.h) : area.h);
  if (target.stage) draw_stage(frame_, selection_, *this, ui, area, {.shows_logs = !has_panel});
  if (!has_panel) return;
  const Chrome chrome;
  fill(ui.list(), panel, ink(ui.theme().panel));
  draw_dock({frame_, chrome, selection_, *this, ui, panel});
}

}  // namespace raftarium::viz
