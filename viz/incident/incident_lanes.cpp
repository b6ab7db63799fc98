#include "viz/incident/incident_lanes.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "logs/why/wording.h"
#include "viz/drawing/layout.h"

namespace raftarium::viz {

namespace {

constexpr float kHours = 26;  // px above the lanes
constexpr float kPadding = 4;
constexpr float kMinLane = 15;
constexpr float kMaxLane = 30;
constexpr float kNames = 132;     // px beside the lanes
constexpr float kLeaderBar = 15;  // px, height of a leader's bar
constexpr float kHatch = 8;       // px between the lines that mark unknown times
constexpr logs::TimeUs kSecondUs = 1'000'000;
constexpr logs::TimeUs kNewestUs = 60 * kSecondUs;  // visible span at first, if the cluster is running
constexpr logs::TimeUs kAllUs = std::numeric_limits<logs::TimeUs>::max();
constexpr logs::TimeUs kClosestUs = kSecondUs / 20;
constexpr float kSnap = 5;   // px around a moment within which a click selects it
constexpr float kGrip = 10;  // px around the playhead within which a press takes it

}  // namespace

IncidentLanes::IncidentLanes(IncidentSource& source, bool grows, bool briefly)
    : source_(source), grows_(grows), wanted_us_(briefly ? kNewestUs : kAllUs) {
  show_newest();
}

float IncidentLanes::wanted_height() const {
  constexpr float kAllLanes = 120;  // px, if that leaves each lane a height between the two limits
  const auto count = static_cast<float>(std::max<std::size_t>(history().members().size(), 1));
  return kHours + 2 * kPadding + count * std::clamp(kAllLanes / count, kMinLane, kMaxLane);
}

void IncidentLanes::show_newest() {
  newest_ = true;
  if (grows_) source_.set_time(history().end_us());
  const logs::TimeUs length_us = model().axis.length_us();
  if (!grows_) wanted_us_ = length_us;
  span_us_ = std::min(length_us, wanted_us_);
  from_us_ = length_us - span_us_;
}

void IncidentLanes::look_at(logs::TimeUs from_us, logs::TimeUs span_us) {
  const logs::TimeUs length_us = model().axis.length_us();
  span_us_ = std::clamp(span_us, std::min(kClosestUs, length_us), length_us);
  from_us_ = std::clamp<logs::TimeUs>(from_us, 0, length_us - span_us_);
  wanted_us_ = span_us_ == length_us ? kAllUs : span_us_;
  newest_ = grows_ ? from_us_ + span_us_ >= length_us : span_us_ == length_us;
}

void IncidentLanes::zoom(float factor, float at) {
  const auto span_us = static_cast<logs::TimeUs>(static_cast<float>(span_us_) * factor);
  look_at(from_us_ + static_cast<logs::TimeUs>(static_cast<float>(span_us_ - span_us) * at), span_us);
}

void IncidentLanes::scroll(Direction direction) {
  look_at(from_us_ + (direction == Direction::Forward ? span_us_ : -span_us_) / 4, span_us_);
}

void IncidentLanes::follow_playhead() {
  if (std::exchange(moves_, source_.moves()) == source_.moves()) return;
  const logs::TimeUs now_us = source_.time_us();
  if (!in_sight(now_us, now_us)) look_at(model().axis.folded(now_us) - span_us_ / 2, span_us_);
  newest_ = newest_ && !grows_;
}

// Snaps to the nearest event, if it is close enough.
void IncidentLanes::go_to_place(float place, const Rect& area) {
  using Turn = logs::Moments::Turn;
  place = std::clamp(place, area.x, area.right());
  const auto share = static_cast<double>((place - area.x) / area.w);
  const logs::TimeUs time_us =
      model().axis.unfolded(from_us_ + static_cast<logs::TimeUs>(share * static_cast<double>(span_us_)));
  const std::vector<Turn>& turns = model().moments.turns();
  const auto next = std::ranges::lower_bound(turns, time_us, {}, &Turn::time_us);
  const Turn* near = nullptr;
  float least = kSnap;
  const auto consider = [&](const Turn& turn) {
    const float away = std::abs(x(area, turn.time_us) - place);
    if (away < least) near = &turn;
    least = std::min(least, away);
  };
  if (next != turns.end()) consider(*next);
  if (next != turns.begin()) consider(*std::prev(next));
  if (near != nullptr) return source_.seek_event(static_cast<std::uint64_t>(near - turns.data()) + 1);
  source_.seek_time(time_us);
}

float IncidentLanes::x(const Rect& area, logs::TimeUs time_us) const {
  const auto from_us = static_cast<double>(model().axis.folded(time_us) - from_us_);
  return area.x +
         static_cast<float>(from_us / static_cast<double>(std::max<logs::TimeUs>(span_us_, 1))) * area.w;
}

Rgb IncidentLanes::colour(std::uint64_t term) const { return term_color(theme(), raft::Term(term)); }

bool IncidentLanes::in_sight(logs::TimeUs from_us, logs::TimeUs until_us) const {
  return model().axis.folded(until_us) >= from_us_ && model().axis.folded(from_us) <= from_us_ + span_us_;
}

void IncidentLanes::draw(Ui& ui, Rect area) {
  ui_ = &ui;
  ImDrawList* list = ui.list();
  item_ = ui.item("incident.lanes", area, false);
  area = area.inset(16, kPadding);
  const auto members = static_cast<std::uint32_t>(history().members().size());
  if (members == 0) {
    draw_text(list, ui.regular(type::kBody, theme().muted),
              area.inset(8, 0).center() - Vec2{area.w / 2 - 8, 0}, "No log lines yet.");
    return;
  }
  Rect names = area.cut_left(ui.narrow() ? 76 : kNames);
  const bool chosen = move(area);
  const Rect hours = area.cut_top(kHours);
  names.cut_top(kHours);
  const float lane = std::min(kMaxLane, area.h / static_cast<float>(members));
  draw_hours(hours, area);
  const auto middle = [&](std::uint32_t member) {
    return area.y + (static_cast<float>(member) + 0.5F) * lane;
  };
  for (std::uint32_t member = 0; member < members; ++member) draw_name(member, names, middle(member));
  list->PushClipRect(im({area.x - 1, area.y - 8}), im({area.right() + 1, area.bottom() + 1}), true);
  for (std::uint32_t member = 0; member < members; ++member) draw_lane(member, area, middle(member));
  for (const logs::Outage& outage : account().chronicle.outages) {
    if (!in_sight(outage.from_us, outage.until_us)) continue;
    for (const std::uint32_t member : outage.members)
      draw_outage(outage, member, area, middle(member), lane);
  }
  draw_votes(area, lane);
  for (const logs::LeaderTerm& tenure : account().chronicle.leader_terms) {
    if (in_sight(tenure.from_us, tenure.until_us)) draw_leader_term(tenure, area, middle(tenure.member));
  }
  if (chosen && marked_ != nullptr) source_.show_line(*marked_);
  // A line may be written later than the event that it reports.
  if (const logs::Event* shown = source_.line()) {
    const float at = x(area, shown->time_us);
    dashed(list, {{at, area.y}, {at, area.bottom()}}, ink(theme().accent, 0.8F), 1, 3, 4);
  }
  list->PopClipRect();
  draw_playhead(area, hours);
}

void IncidentLanes::draw_hours(const Rect& hours, const Rect& area) {
  const Pen small = ui_->regular(type::kSmall, theme().muted);
  const Rect now = playhead(hours).inset(-6, 0);
  float free = hours.x;
  for (const logs::Sentence& sentence : account().story) {
    const float at = x(area, sentence.time_us);
    if (at < free || at > hours.right()) continue;
    const std::string text = when(history(), sentence.time_us);
    const float width = text_width(small, text);
    const Rect place{at, hours.y, width, hours.h};
    if (place.right() > hours.right() || overlap(place, now)) continue;
    draw_text(ui_->list(), small, {at, hours.center().y}, text);
    line(ui_->list(), {at, area.y - 4}, {at, area.bottom()}, ink(theme().line));
    free = at + width + 14;
  }
}

// The wheel zooms. A press moves the playhead, and a drag beside it scrolls if not everything is visible. Returns
// true if the user chose a place.
bool IncidentLanes::move(const Rect& area) {
  const ImGuiIO& io = ImGui::GetIO();
  const Vec2 pointer = vec(io.MousePos);
  marked_ = nullptr;
  if (item_.hovered && io.MouseWheel != 0)
    zoom(io.MouseWheel > 0 ? 0.8F : 1.25F, std::clamp((pointer.x - area.x) / area.w, 0.0F, 1.0F));
  const bool whole = span_us_ >= model().axis.length_us();
  if (item_.held && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
    const bool at_it =
        std::abs(pointer.x - x(area, source_.time_us())) < (ui_->narrow() ? kTouchTarget / 2 : kGrip);
    takes_playhead_ = whole || at_it || pointer.y < area.y + kHours;
  }
  if (item_.dragged && !takes_playhead_) {
    const auto moved = static_cast<logs::TimeUs>(io.MouseDelta.x / area.w * static_cast<float>(span_us_));
    look_at(from_us_ - moved, span_us_);
  }
  const bool chosen = item_.clicked && !item_.dragged;
  if ((item_.gripped && takes_playhead_) || chosen) go_to_place(pointer.x, area);
  return chosen;
}

Rect IncidentLanes::playhead(const Rect& hours) const {
  const Pen pen = ui_->medium(type::kSmall, theme().on_accent);
  const float wide = text_width(pen, when(history(), source_.time_us())) + 12;
  const float at = x(hours, source_.time_us());
  if (at < hours.x - 1 || at > hours.right() + 1) return {};
  return {std::clamp(at - wide / 2, hours.x, hours.right() - wide), hours.center().y - 8, wide, 16};
}

void IncidentLanes::draw_playhead(const Rect& area, const Rect& hours) {
  const Rect label = playhead(hours);
  if (label.empty()) return;
  const float at = x(area, source_.time_us());
  line(ui_->list(), {at, label.bottom()}, {at, area.bottom()}, ink(theme().accent), 2);
  fill(ui_->list(), label, ink(theme().accent), 4);
  draw_text(ui_->list(), ui_->medium(type::kSmall, theme().on_accent), label.center(),
            when(history(), source_.time_us()), Align::Center);
  ui_->region("incident.playhead", label);
}

// Arrows from candidates to voters.
void IncidentLanes::draw_votes(const Rect& area, float lane) {
  const auto middle = [&](std::uint32_t member) {
    return area.y + (static_cast<float>(member) + 0.5F) * lane;
  };
  for (const auto& [asked, answered] : model().votes) {
    if (!in_sight(asked->time_us, answered->time_us)) continue;
    const Vec2 from{x(area, asked->time_us), middle(asked->self)};
    const Vec2 to{x(area, answered->time_us), middle(answered->self)};
    const bool granted = answered->is(logs::Kind::CastVote);
    const ImU32 color = ink(granted ? theme().text : theme().muted, granted ? 0.55F : 0.35F);
    line(ui_->list(), from, to, color);
    arrow_head(ui_->list(), to, normalised(to - from), 5, color);
  }
}

void IncidentLanes::draw_name(std::uint32_t member, const Rect& names, float y) {
  const Pen pen = ui_->medium(type::kSmall, theme().text);
  const float room = names.w - 10;
  const std::string& name = history().member(member).name;
  const bool fits = text_width(pen, name) <= room;
  draw_text(ui_->list(), pen, {names.x + 2, y},
            fitted(pen, fits ? name : short_name(history(), member), room));
}

// Draws a server's line in the colours of its terms, as far as its own log reaches.
void IncidentLanes::draw_lane(std::uint32_t member, const Rect& area, float y) {
  if (!history().member(member).has_log()) {
    draw_text(ui_->list(), ui_->regular(type::kSmall, theme().muted), {area.x + 4, y},
              "no log from this server");
    return;
  }
  for (const IncidentModel::Stretch& stretch : model().lanes[member]) {
    if (!in_sight(stretch.from_us, stretch.until_us)) continue;
    line(ui_->list(), {x(area, stretch.from_us), y}, {x(area, stretch.until_us), y},
         ink(colour(stretch.term), stretch.term == 0 ? 0.3F : 0.6F), 3);
  }
}

void IncidentLanes::draw_outage(const logs::Outage& outage, std::uint32_t member, const Rect& area, float y,
                                float lane) {
  const float from = x(area, outage.from_us);
  const Rect box{from, y - lane * 0.38F, std::max(x(area, outage.until_us) - from, 3.0F), lane * 0.76F};
  const bool down = outage.kind == logs::Outage::Kind::Down;
  const bool still = outage.kind == logs::Outage::Kind::StoodStill;
  if (!outage.is_beginning_seen()) return draw_unseen(outage, member, area, box);
  ImDrawList* list = ui_->list();
  fill(list, box, ink(down ? theme().panel : still ? theme().muted : theme().bad, down ? 1.0F : 0.16F), 3);
  if (down || still) {
    outline(list, box, ink(down ? theme().bad : theme().muted), 3);
  } else {
    dashed_outline(list, box, ink(theme().bad), 1);
  }
  const char* words = down ? "down" : still ? "paused" : "unreachable";
  // A leader's bar may lie on a server that still runs.
  const bool has_bar =
      !down && std::ranges::any_of(account().chronicle.leader_terms, [&](const logs::LeaderTerm& term) {
        return term.member == member && term.from_us < outage.until_us && term.until_us > outage.from_us;
      });
  const Pen pen = ui_->medium(type::kSmall, still ? theme().muted : theme().bad);
  const Rect seen = common(box, area);
  if (!has_bar && box.h >= 14 && text_width(pen, words) + 12 < seen.w) {
    fill(list, {seen.x + 3, y - 6, text_width(pen, words) + 6, 12}, ink(theme().panel), 3);
    draw_text(list, pen, {seen.x + 6, y}, words);
  }
  if (!item_.hovered || !box.contains(vec(ImGui::GetIO().MousePos))) return;
  if (!outage.signs.empty()) marked_ = outage.signs.front();
  ui_->tooltip_now(history().member(member).name + " is " + words);
}

// The server was down at the end of this stretch. Its logs do not show since when.
void IncidentLanes::draw_unseen(const logs::Outage& outage, std::uint32_t member, const Rect& area,
                                const Rect& box) {
  ImDrawList* list = ui_->list();
  const Rect seen = common(box, area);
  list->PushClipRect(im(seen.min()), im(seen.max()), true);
  for (float at = seen.x + std::fmod(box.x - seen.x, kHatch); at < seen.right() + box.h; at += kHatch)
    line(list, {at, box.y}, {at - box.h, box.bottom()}, ink(theme().dim, 0.35F));
  list->PopClipRect();
  dashed_outline(list, box, ink(theme().muted), 1);
  const std::string words = "down for " + logs::length_of(outage);
  const Pen pen = ui_->regular(type::kSmall, theme().muted);
  const float width = text_width(pen, words) + 8;
  if (width + 8 < seen.w) {
    fill(list, {seen.x + 4, box.center().y - 7, width, 14}, ink(theme().panel), 3);
    draw_text(list, pen, {seen.x + 8, box.center().y}, words);
  }
  if (!item_.hovered || !box.contains(vec(ImGui::GetIO().MousePos))) return;
  ui_->tooltip_now(history().member(member).name + " was " + words + ": no log shows when it stopped");
}

void IncidentLanes::draw_leader_term(const logs::LeaderTerm& tenure, const Rect& area, float y) {
  const float from = x(area, tenure.from_us);
  const Rect bar{from, y - kLeaderBar / 2, std::max(x(area, tenure.until_us) - from, 3.0F), kLeaderBar};
  fill(ui_->list(), bar, ink(term_fill(raft::Term(tenure.term))), 3);
  const std::string text = tenure.term == 0 ? "leads" : "leads term " + std::to_string(tenure.term);
  const Pen pen = ui_->semibold(type::kSmall, kOnTerm);
  const float left = std::max(bar.x, area.x);
  const float room = std::min(bar.right(), area.right()) - left - 10;
  const std::string_view words =
      text_width(pen, text) < room || tenure.term == 0 ? text : std::string_view(text).substr(6);
  if (text_width(pen, words) < room) draw_text(ui_->list(), pen, {left + 5, y}, words);
  if (!item_.hovered || !bar.contains(vec(ImGui::GetIO().MousePos))) return;
  marked_ = tenure.begun;
  ui_->tooltip_now(history().member(tenure.member).name + " " + text);
}

}  // namespace raftarium::viz
