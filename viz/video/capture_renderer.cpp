#include "viz/video/capture_renderer.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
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

namespace {

lab::Position position_at(const CaptureOptions& capture, std::int64_t time_us) {
  const auto viewed = position_in_link({capture.view, {}});
  return viewed && viewed->time_us == time_us ? *viewed : lab::Position{time_us};
}

bool has_notes(const lab::Scenario& scenario) {
  return std::ranges::contains(scenario.moments, "", &lab::NamedMoment::name);
}

}  // namespace

base::Status CaptureRenderer::follow_link(const std::string& view) {
  return follow_settings_link(view, timeline_, side_by_side_, [this](const std::string& name) {
    return classroom::scenario_beside(timeline_.scenario(), name);
  });
}

base::Status CaptureRenderer::set(const CaptureOptions& capture, std::int64_t time_us) {
  return show(capture, position_at(capture, time_us), std::nullopt);
}

base::Status CaptureRenderer::show(const CaptureOptions& capture, const lab::Position& position,
                                   std::optional<PlayClock> clock) {
  capture_ = capture;
  if (!linked_) linked_ = follow_link(capture.view);
  const bool plays = capture.plays();
  const std::int64_t time_us = position.time_us;
  const std::shared_ptr<const LitRules> lit = plays && frame_.time_us < time_us ? frame_.rules : nullptr;
  position.event == raft::kNoLimit ? timeline_.seek_time(time_us) : timeline_.seek(position);
  const CaptureTarget& target = *capture_target_named(capture.target);
  const DockTab::Needs needs = dock_tab(target.tab).needs;
  Looking looking;
  looking.trace = needs == DockTab::Needs::Trace || target.is_sequence ||
                  capture.view.contains("=sequence") || capture.view.contains(kSequenceAsTab);
  looking.decision = !plays || time_us >= capture.to_us || position.event != raft::kNoLimit;
  looking.sums_up_moves = !plays;  // or a step would seem to happen twice
  looking.waiting = looking.shows_waiting =
      !side_by_side_ && ((plays && position.is_at_event) || (looking.decision && is_at_move(timeline_)));
  frame_ = build_frame(timeline_, looking, std::move(frame_));
  selection_ = {};
  base::Status looked = look_as_linked(capture.view, frame_, selection_);
  selection_.chosen = true;  // or the stage would give hints for the pointer
  selection_.tab = target.tab;
  selection_.stage.sequence = target.is_sequence || selection_.stage.sequence;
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

base::Result<std::pair<lab::Position, lab::Position>> CaptureRenderer::range_of(
    const CaptureOptions& capture) {
  const LinkParts view{capture.view, {}};
  timeline_.seek_time(view.has("range") ? std::max(capture.to_us, timeline_.scenario().end_us())
                                        : capture.to_us);
  const auto moves = timeline_.moves();
  if (view.has("range")) {
    const std::string range = view.value("range");
    const std::size_t dash = std::min(range.find('-'), range.size());
    const auto last = static_cast<std::uint64_t>(moves->last_number());
    const std::uint64_t from = number_in(range.substr(0, dash)).value_or(0);
    const std::uint64_t to = number_in(range.substr(std::min(dash + 1, range.size()))).value_or(0);
    if (from == 0 || from > to || to > last || !moves->after_move(static_cast<int>(to)))
      return base::Error{base::text("moves: expected a range within 1-", last, ", got \"",
                                    base::printable(base::beginning(range, 40)), '"')};
    return std::pair(*moves->after_move(static_cast<int>(from - 1)),
                     *moves->after_move(static_cast<int>(to)));
  }
  lab::Position from{capture.from_us};
  if (moves->has_column_at(from.time_us))
    from = moves->before(moves->moves[moves->columns[moves->columns_before(from.time_us)].move].first);
  if (moves->start && moves->start->position->time_us == from.time_us) from = *moves->start->position;
  return std::pair(from, position_at(capture, capture.to_us));
}

std::string CaptureRenderer::note_here(const CaptureOptions& capture) const {
  const auto moves = timeline_.moves();
  const lab::MoveList::Note* note = moves->note_at(timeline_.position());
  if (note == nullptr) return "";
  const lab::NamedMoment& moment = moves->scenario->moments[note->moment];
  return moment.is_note() || LinkParts{capture.view, {}}.has("replay") ? moment.say : "";
}

base::Status CaptureRenderer::plan(CaptureOptions& capture) {
  if (capture.answer || !capture.plays()) return {};
  if (!capture.is_auto && !has_moves(timeline_, capture.from_us, capture.to_us) &&
      !has_notes(timeline_.scenario()) && !LinkParts{capture.view, {}}.has("range"))
    return {};
  if (!linked_) linked_ = follow_link(capture.view);
  const auto range = range_of(capture);
  if (!range) return range.error();
  const auto [from, to] = *range;
  capture.from_us = from.time_us;
  capture.to_us = to.time_us;
  constexpr double kLongestStepS = 0.25;  // that Playback takes
  constexpr double kBytesPerS = 14;       // of reading
  const int steps = capture.is_auto ? static_cast<int>(std::ceil(1 / kLongestStepS / capture.rate)) : 1;
  const double step_s = 1.0 / capture.rate / steps;
  Playback playback;
  ReplayedMove last_move;
  std::vector<CaptureOptions::Paced> pace;
  CaptureOptions::Paced now{from, playback.clock().value_or(PlayClock())};
  // Camera::check_view() reports what is wrong.
  const auto go = [&] { static_cast<void>(show(capture, now.position, now.clock)); };
  go();
  for (double shown_s = from.event != raft::kNoLimit ? 1 : 0; std::ssize(pace) < kMostPictures;) {
    if (const std::string note = note_here(capture); !note.empty())
      shown_s += 1.5 + static_cast<double>(note.size()) / kBytesPerS;
    pace.insert(pace.end(), std::max<std::size_t>(1, static_cast<std::size_t>(shown_s * capture.rate)),
                now);
    if (timeline_.now_us() == to.time_us &&
        (timeline_.event_count() >= to.event || !next_replayed_move(timeline_, to.time_us))) {
      if (now.position.is_at_event && to.event != raft::kNoLimit && timeline_.event_count() >= to.event)
        break;
      if (now.position.event == raft::kNoLimit || now.position == to || !timeline_.has_more_now()) break;
    }
    std::optional<ReplayedMove> move;
    for (int step = 0; step < steps && !move && (step == 0 || note_here(capture).empty()); ++step) {
      const std::int64_t forward_us = capture.is_auto
                                          ? playback.advance(step_s, &timeline_, to.time_us, &focus_timer_)
                                          : std::llround(step_s * capture.speed * 1e6);
      std::int64_t until_us = std::min(to.time_us, now.position.time_us + forward_us);
      for (const lab::MoveList::Note& note : timeline_.moves()->notes) {
        const bool is_note = timeline_.scenario().moments[note.moment].is_note();
        if (is_note && note.position && note.position->time_us > now.position.time_us)
          until_us = std::min(until_us, note.position->time_us);
      }
      move = next_replayed_move(timeline_, until_us);
      if (move && move->event > to.event) move.reset();
      // The picture before the first move of an instant may have a note.
      const lab::Position before{until_us, move ? move->event - 1 : 0};
      if (move && timeline_.now_us() < move->time_us &&
          timeline_.moves()->note_at({move->time_us, before.event}) != nullptr) {
        now.position = {move->time_us, before.event};
        move.reset();
      } else {
        now.position = move                     ? lab::Position{move->time_us, move->event, true}
                       : until_us == to.time_us ? to
                                                : lab::Position{until_us};
      }
      now.clock = playback.clock().value_or(PlayClock());
      go();
    }
    shown_s = move ? seconds_to_show(*move, std::exchange(last_move, *move)) : 0;
  }
  capture.pace = std::make_shared<const std::vector<CaptureOptions::Paced>>(std::move(pace));
  return {};
}

void CaptureRenderer::set_picture(const CaptureOptions& capture, int picture) {
  const auto number = static_cast<std::size_t>(picture);
  if (capture.answer) return set_shot(capture, number);
  const CaptureOptions::Paced* paced = capture.pace ? &capture.pace->at(number) : nullptr;
  // Camera::check_view() reports what is wrong.
  static_cast<void>(paced == nullptr ? set(capture, capture.time_of(picture))
                                     : show(capture, paced->position,
                                            capture.is_auto ? std::optional(paced->clock) : std::nullopt));
}

// The room for the longest note stays free, so that the stage keeps its size.
void CaptureRenderer::draw_title_and_note(Ui& ui, Rect& area) const {
  const lab::Scenario& scenario = timeline_.scenario();
  const LinkParts view{capture_.view, {}};
  const bool is_replay = view.has("replay");
  if (!scenario.start && !has_notes(scenario) && !(is_replay && capture_.captions)) return;
  const Pen title = ui.semibold(type::kLarge, ui.theme().text);
  const Pen pen = ui.medium(type::kBody + 1, ui.theme().text);
  const float width = area.w - 56;
  const std::string note = note_here(capture_);
  float height = wrapped_height(pen, width, note);
  for (const lab::NamedMoment& moment : scenario.moments) {
    if (capture_.plays() && (is_replay || moment.is_note()))
      height = std::max(height, wrapped_height(pen, width, moment.say));
  }
  Rect band = area.cut_top(std::min(area.h / 3, 32 + (height > 0 ? height + 18 : 0)));
  fill(ui.list(), band, ink(ui.theme().panel));
  const std::string given = replay_title(view.value("replay"));
  draw_text(ui.list(), title, {band.x + 16, band.cut_top(32).center().y},
            fitted(title, given.empty() ? scenario.title : given, band.w - 32));
  if (note.empty()) return;
  const Rect box{band.x + 16, band.y, band.w - 32, band.h - 6};
  fill(ui.list(), box, ink(ui.theme().raised), kCorner);
  fill(ui.list(), {box.x, box.y, 3, box.h}, ink(ui.theme().accent));
  draw_wrapped(ui.list(), pen, {box.x + 12, box.y + 6}, width + 1,
               fitted_lines(pen, note, width, std::max(1, static_cast<int>((box.h - 11) / pen.size))));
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
  draw_title_and_note(ui, area);
  // An image of the stage always says what it shows.
  if (capture_.captions || (target.stage && !target.is_sequence && !capture_.plays())) {
    Caption caption =
        caption_for(frame_, target.stage ? decision_to_mark(frame_) : nullptr, frame_.clock.has_value());
    if (capture_.captions && is_at_move(timeline_)) {
      const int number = frame_.moves->number_at(frame_.event);
      caption.when = number == 0 ? Words() : "move " + digits(number);
    } else if (capture_.captions) {
      caption.when += (caption.when.empty() ? "" : " · now ") + text::seconds(frame_.time_us) + " s";
    }
    draw_caption(caption, nullptr, selection_, *this, ui,
                 area.cut_bottom(std::max(caption_height(area), capture_.captions ? 56.0F : 0.0F)));
  }
  const bool has_panel = target.panel && !(target.stage && selection_.stage.rows);
  const Rect panel = area.cut_bottom(!has_panel ? 0 : target.stage ? logs_share(frame_, area.h) : area.h);
  if (target.stage)
    draw_stage(frame_, selection_, *this, ui, area, {.shows_logs = !has_panel, .offers_sequence = true});
  if (!has_panel) return;
  const Chrome chrome;
  fill(ui.list(), panel, ink(ui.theme().panel));
  draw_dock({frame_, chrome, selection_, *this, ui, panel});
}

}  // namespace raftarium::viz
