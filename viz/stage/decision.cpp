// The last decision on the stage: a card near its server, and an arrow for what has arrived there.

#include <algorithm>
#include <cmath>
#include <numbers>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using CardDetail = DecisionCard::Detail;
constexpr Vec2 kCardPadding{10, 6};

// Lays the parts of a card out like words. It draws them only if it has a corner.
class CardFlow {
 public:
  CardFlow(const Stage& stage, float width, const Vec2* corner)
      : stage_(stage), width_(width), corner_(corner) {}

  // Returns the part's place, which is empty while it only measures.
  Rect add(Vec2 size, float gap = 12) {
    if (at_.x > 0 && at_.x + size.x > width_) end_line();
    const Vec2 place = at_;
    at_.x += size.x + gap;
    size_ = {std::max(size_.x, place.x + size.x), std::max(size_.y, place.y + size.y)};
    return corner_ == nullptr ? Rect() : Rect{corner_->x + place.x, corner_->y + place.y, size.x, size.y};
  }
  void write(const Pen& pen, std::string_view words, float gap = 12) {
    if (words.empty()) return;
    const float width = std::min(width_, text_width(pen, words) + 1);
    const float height = wrapped_height(pen, width, words);
    const Rect place = add({width, std::max(height + 2, 19 * stage_.scale)}, gap);
    if (!place.empty())
      draw_wrapped(stage_.ui.list(), pen, {place.x, place.center().y - height / 2}, width, words);
  }
  void end_line() { at_ = {0, size_.y}; }
  Vec2 size() const { return size_; }

 private:
  const Stage& stage_;
  float width_;
  const Vec2* corner_;
  Vec2 at_;
  Vec2 size_;
};

// Returns the size of the card's content.
Vec2 flow_card(const Stage& stage, CardDetail detail, float width, const Vec2* corner = nullptr) {
  const DecisionMark& mark = *stage.decision;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const float small = type::kSmall * stage.scale;
  const float size = stage.area.w < 560 || detail != CardDetail::Whole ? small : type::kBody * stage.scale;
  CardFlow flow(stage, width, corner);
  if (detail == CardDetail::Verdict) {  // the arrow shows what has arrived
    const bool has_verdict = *mark.rule != '\0' && mark.server != raft::kNone && !mark.has_restarted;
    flow.write(
        ui.medium(small, theme.text),
        has_verdict ? server_name(stage.frame, mark.server) + " · " + mark.verdict : Words(mark.title));
    return flow.size();
  }
  if (&mark == stage.options.differing)
    flow.write(ui.semibold(size, theme.warning), "A and B differ here.");
  flow.write(ui.semibold(size, theme.text), mark.title);
  if (mark.time_us < stage.frame.time_us)
    flow.write(ui.regular(small, theme.muted), text::duration(stage.frame.time_us - mark.time_us) + " ago");
  if (detail <= CardDetail::Small) {
    for (const auto& [name, value] : mark.fields)
      flow.write(ui.mono(small, theme.text), Words(name) + " " + value);
    for (const EntryView& entry : mark.entries) {
      const Rect cell = flow.add(Vec2{72, 19} * stage.scale, 4);
      if (!cell.empty()) draw_cell(ui, stage.frame, entry, cell);
    }
  }
  flow.end_line();
  flow.write(ui.medium(size, theme.text), mark.verdict, 6);
  if (detail == CardDetail::Gist) {
    if (mark.tally.voters.any() && mark.tally.old_voters.none())
      flow.write(ui.regular(small, theme.muted), in_words(mark.tally.share(mark.tally.voters)));
    if (!mark.mistake.empty()) flow.write(ui.medium(small, theme.warning), "Against the rules.");
    return flow.size();
  }
  if (detail == CardDetail::Whole) flow.write(ui.regular(small, theme.muted), mark.besides);
  flow.write(ui.medium(small, theme.warning), mark.mistake);
  if (const Tally& tally = mark.tally; tally.voters.any()) {
    if (detail == CardDetail::Whole) flow.end_line();
    const Words count =
        tally.old_voters.any() ? Words() : ": " + count_in_words(stage.frame, tally, tally.voters);
    flow.write(ui.semibold(small, theme.text), Words(mark.tally_title) + count);
    const Rect dots = flow.add(draw_tally(stage, tally, width));
    const Vec2 at = dots.min();
    if (!dots.empty()) {
      draw_tally(stage, tally, width, &at,
                 term_fill(stage.frame.members[stage.index_of(mark.server)].status.hard_state.term));
      ui.region(Words(mark.counted) + "." + digits(mark.server.value()), dots);
    }
  }
  return flow.size();
}

bool is_at_client(const Stage& stage) {
  const DecisionMark::Cause cause = stage.decision->cause;
  return !stage.client.empty() &&
         (cause == DecisionMark::Cause::Reply || cause == DecisionMark::Cause::Client);
}

// What the card points at. Returns nullopt for a step of the network.
std::optional<Vec2> card_anchor(const Stage& stage) {
  if (is_at_client(stage)) return stage.client.center();
  const std::size_t server = stage.index_of(stage.decision->server);
  return server < stage.at.size() ? std::optional(stage.at[server]) : std::nullopt;
}

// The way that the message or the request has come.
std::optional<Flightpath> decided_path(const Stage& stage) {
  using Cause = DecisionMark::Cause;
  const DecisionMark& mark = *stage.decision;
  const std::size_t server = stage.index_of(mark.server);
  const std::size_t peer = stage.index_of(mark.peer);
  if (server >= stage.at.size()) return std::nullopt;
  if (peer < stage.at.size() && peer != server)
    return mark.cause == Cause::Loss ? flightpath(stage, server, peer) : flightpath(stage, peer, server);
  if (stage.client.empty() || (mark.cause != Cause::Request && mark.cause != Cause::Reply))
    return std::nullopt;
  const Flightpath path = path_from_client(stage, server);
  return mark.cause == Cause::Request
             ? path
             : Flightpath{path.at(path.total), path.way * -1, path.total, -path.bend};
}

// Returns an empty text if the arrow needs no label.
Words arrived_label(const Stage& stage) {
  const DecisionMark& mark = *stage.decision;
  // The arrow may pass other servers, so the label names the sender.
  if (mark.cause == DecisionMark::Cause::Reply)
    return server_name(stage.frame, mark.server) + (mark.is_rejected ? " rejects" : " replies");
  if (!mark.message) return {};
  const raft::Message& message = *mark.message;
  const bool brings_term = mark.change && mark.change->before.hard_state.term < message.term &&
                           (message.reject || message.type == raft::MessageType::MsgAppResp);
  const Words label =
      brings_term ? "no: term is " + digits(message.term.value())
                  : label_of(stage.frame, {.message = message,
                                           .is_probe = message.heartbeat && !mark.comparison.empty()});
  return mark.is_ignored ? label + " (ignored)" : label;
}

// The message stays on its arrow. It leaves the place next to its receiver to the reply.
Rect place_arrived(Stage& stage) {
  const std::optional<Flightpath> path = decided_path(stage);
  const Words label = arrived_label(stage);
  if (!path || label.empty()) return {};
  const Vec2 size = message_label_size(stage.ui, label, stage.scale);
  for (const float share : {0.5F, 0.62F, 0.38F, 0.75F, 0.25F}) {
    const Vec2 corner = path->at(path->total * share) - size * 0.5F;
    const Rect box{std::max(corner.x, stage.area.x + 3), corner.y, size.x, size.y};
    if (!stage.is_free(box) || box.inset(-8, -8).contains(path->at(path->total))) continue;
    stage.taken.push_back(box);
    return box;
  }
  return {};
}

// The search takes a while, so its result is kept for as long as nothing moves.
struct KeptCard {
  std::uint64_t version = 0;
  Rect area;
  std::vector<Rect> taken;
  std::vector<Vec2> at;
  DecisionCard card;
};

// Tries every free place. Costs are in px of distance from the anchor.
void search_card(const Stage& stage, CardDetail detail, float width, const Passing<Vec2>& spared,
                 float& least, DecisionCard& best) {
  constexpr int kStep = 6;
  constexpr float kCostOfCovering = 45;
  const Vec2 size = flow_card(stage, detail, width - 2 * kCardPadding.x) + kCardPadding * 2 + Vec2{1, 0};
  const Vec2 anchor = card_anchor(stage).value_or(Vec2{stage.area.center().x, stage.area.bottom()});
  if (size.y > 0.75F * size.x && detail < CardDetail::NoFields) return;  // a column of single words
  const Rect room = stage.area.inset(4, 4);
  const float left =
      stage.rows && !is_at_client(stage) && room.w > 600 ? stage.at.front().x + stage.radius : room.x;
  for (int up = 0; static_cast<float>(up) <= room.h - size.y; up += kStep) {
    const Rect band{room.x, std::floor(room.bottom() - size.y) - static_cast<float>(up), room.w, size.y};
    if (distance_to(anchor, band) + 0.6F * size.y >= least) continue;
    float free_from = 0;  // x
    for (int along = 0; left + static_cast<float>(along) + size.x <= room.right(); along += 2 * kStep) {
      const Rect box{std::floor(left) + static_cast<float>(along), band.y, size.x, size.y};
      if (box.x < free_from) continue;
      for (const Rect& other : stage.taken) {
        if (overlap(other, box)) free_from = std::max(free_from, other.right());
      }
      if (box.x < free_from) continue;
      float cost = distance_to(anchor, box) + 0.1F * length(box.center() - anchor) + 0.6F * size.y;
      // In the rows, a card beside another log would seem to be about that one.
      if (stage.rows && box.y < stage.matrix.clip.bottom())
        cost +=
            12 * std::max({0.0F, anchor.y - box.center().y, box.y - anchor.y - stage.matrix.pitch * 0.6F});
      if (cost >= least || distance_to(anchor, box) < outer_radius(stage.radius) + 8 ||
          !stage.is_free(box.inset(-1.5F, -1.5F)))
        continue;
      for (const Vec2 point : spared) cost += box.inset(-10, -10).contains(point) ? kCostOfCovering : 0;
      if (cost >= least) continue;
      least = cost;
      best = {detail, box, width - 2 * kCardPadding.x};
    }
  }
}

DecisionCard find_card(const Stage& stage) {
  constexpr std::size_t kMaxSpared = 48;
  Passing<Vec2> spared;
  if (const auto path = decided_path(stage)) {
    for (const Vec2 point : path->points()) spared.push_back(point);
  }
  for (const MessageView& message : stage.frame.messages) {
    const std::size_t from = stage.index_of(message.message.from);
    const std::size_t to = stage.index_of(message.message.to);
    if (is_routine(message) || spared.size() > kMaxSpared || from == to ||
        std::max(from, to) >= stage.at.size())
      continue;
    // Where it comes to rest, because it may still be gliding.
    const Flightpath path = flightpath(stage, from, to);
    spared.insert(spared.end(), 2,
                  path.at(path.total * (0.1F + 0.8F * static_cast<float>(message.travelled))));
  }
  if (!stage.rows) spared.insert(spared.end(), 2, stage.field.center());  // where links cross
  for (const Border& cut : stage.cuts) {
    for (int step = 0; step <= 16 && !stage.rows && spared.size() < 2 * kMaxSpared; ++step)
      spared.push_back(mix(cut.line.front(), cut.line.back(), static_cast<float>(step) / 16));
  }
  DecisionCard card;
  float least = FLT_MAX;
  for (const CardDetail detail : {CardDetail::Whole, CardDetail::Small, CardDetail::NoFields,
                                  CardDetail::Gist, CardDetail::Verdict}) {
    if (detail < CardDetail::NoFields && stage.selection.guide.basics())
      continue;  // they have not been introduced

    for (const float width : {900.0F, 640.0F, 440.0F, 330.0F, 270.0F, 244.0F, 220.0F, 180.0F, 140.0F})
      search_card(stage, detail, std::min(width * stage.scale, stage.area.w - 10), spared, least, card);
    if (!card.box.empty()) break;
  }
  return card;
}

// The labels in the corners give way only if the card would otherwise lose more than its fields.
DecisionCard find_card_beside_labels(const Stage& stage) {
  Stage labelled = stage;
  if (!has_urgent_labels(stage)) place_corner_labels(labelled);
  const DecisionCard card = find_card(labelled);
  const bool is_cramped = card.box.empty() || card.detail >= CardDetail::Gist;
  return is_cramped && labelled.taken.size() > stage.taken.size() ? find_card(stage) : card;
}

Rgb arrow_color(const Stage& stage) {
  return stage.decision->is_rejected ? stage.ui.theme().bad : stage.ui.theme().text;
}

// Thick for a timer that has run out, and open where it would run into the server's log.
void draw_decision_ring(const Stage& stage, float outside) {
  constexpr float kHalfTurn = std::numbers::pi_v<float>;
  const std::size_t server = stage.index_of(stage.decision->server);
  const Vec2 middle = stage.at[server];
  const Rect& plate = stage.states[server].whole;
  const float width = stage.decision->cause == DecisionMark::Cause::Timer ? 6 : 2;
  const float below = plate.y - middle.y;
  const ImU32 color = ink(stage.ui.theme().text);
  ImDrawList* list = stage.ui.list();
  if (stage.rows || plate.empty() || below >= outside - 1)
    return list->AddCircle(im(middle), outside - width / 2, color, 0, width);
  const float gap = std::acos((below - 2) / outside);
  list->PathArcTo(im(middle), outside - width / 2, kHalfTurn / 2 + gap, kHalfTurn * 5 / 2 - gap);
  stroke_path(list, color, width);
}

}  // namespace

DecisionCard place_decision(Stage& stage) {
  if (stage.decision == nullptr || stage.decision->title.empty() || stage.arrival < 1 ||
      stage.selection.stage.gesture.kind == Gesture::Kind::MoveMember)
    return {};
  const Rect message = place_arrived(stage);
  KeptCard& kept = stage.ui.kept<KeptCard>();
  if (kept.version != stage.frame.version || !(kept.area == stage.area) || kept.at != stage.at ||
      !std::equal(kept.taken.begin(), kept.taken.end(), stage.taken.begin(), stage.taken.end()))
    kept = {stage.frame.version,
            stage.area,
            {stage.taken.begin(), stage.taken.end()},
            stage.at,
            find_card_beside_labels(stage)};
  if (!kept.card.box.empty()) stage.taken.push_back(kept.card.box.inset(-2, -2));
  DecisionCard card = kept.card;
  card.message = message;
  return card;
}

void draw_decision_lines(const Stage& stage, const DecisionCard& card) {
  if (stage.decision == nullptr || stage.arrival < 1) return;
  Ui& ui = stage.ui;
  const ImU32 color = ink(ui.theme().text, 0.75F);
  const bool is_lost = stage.decision->cause == DecisionMark::Cause::Loss;
  if (const auto path = decided_path(stage)) {
    draw_path(stage, *path, ink(arrow_color(stage), 0.75F), 2, is_lost ? 0 : 12, is_lost);
    if (is_lost) draw_lost_cross(ui, path->at(path->total / 2));
  }
  const std::optional<Vec2> anchor = card_anchor(stage);
  if (!anchor) return;
  const MemberView* server = find_member(stage.frame, stage.decision->server);
  const bool has_corners = server != nullptr && !stage.rows && !is_leader(*server) &&
                           server->status.soft_state.role != raft::Role::Follower;
  const float around = outer_radius(stage.radius) + (has_corners ? 6.0F : 1.0F);
  if (is_at_client(stage)) draw_spotlight(ui, stage.client, ui.theme().text);
  if (!is_at_client(stage)) draw_decision_ring(stage, around + 1);
  const Rect& box = card.box;
  if (box.empty()) return;
  const Vec2 nearest{std::clamp(anchor->x, box.x + 4, box.right() - 4),
                     std::clamp(anchor->y, box.y + 4, box.bottom() - 4)};
  if (!stage.rows || is_at_client(stage)) {
    // A line that would run through something is left out. The card names its server anyway.
    const Vec2 start = *anchor + normalised(nearest - *anchor) * (is_at_client(stage) ? 0 : around);
    for (const float share : {0.15F, 0.3F, 0.5F, 0.7F}) {
      const Vec2 point = mix(start, nearest, share);
      if (length(nearest - start) > 20 && !stage.client.inset(-4, -4).contains(point) &&
          !stage.is_free({point.x, point.y, 1, 1}))
        return;
    }
    if (length(nearest - start) < 200) line(ui.list(), start, nearest, color);
    return;
  }
  // Between the servers and their words. A card beside the log needs no line.
  const float x = anchor->x + around + 3;
  if (nearest.y == anchor->y) return;
  line(ui.list(), *anchor + Vec2{around, 0}, {x, anchor->y}, color);
  line(ui.list(), {x, anchor->y}, {x, nearest.y}, color);
  if (nearest.x > x) line(ui.list(), {x, nearest.y}, nearest, color);
}

void draw_decision(const Stage& stage, const DecisionCard& card) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  for (std::size_t i = 0; stage.decision != nullptr && i < stage.at.size(); ++i) {
    const raft::NodeId server = stage.frame.members[i].id;
    const auto id = static_cast<std::size_t>(server.value());
    if (stage.decision->marked_servers[id] && server != stage.decision->server)
      ui.list()->AddCircle(im(stage.at[i]), outer_radius(stage.radius) + 1, ink(theme.text), 0, 2);
    if (stage.decision->marked_values[id] && !stage.states[i].values.empty())
      draw_spotlight(ui, stage.states[i].values, theme.text);
  }
  if (!card.message.empty() && stage.decision != nullptr) {
    fill(ui.list(), card.message, ink(arrow_color(stage)), card.message.h / 2);
    draw_text(ui.list(), ui.semibold(type::kSmall * stage.scale, theme.ground), card.message.center(),
              arrived_label(stage), Align::Center);
    ui.region("stage.arrived", card.message);
  }
  if (card.box.empty()) return;
  fill(ui.list(), card.box, ink(theme.dark ? theme.raised : theme.panel), 8);
  outline(ui.list(), card.box, ink(stage.decision->mistake.empty() ? theme.text : theme.warning), 8);
  const Vec2 corner = card.box.min() + kCardPadding;
  flow_card(stage, card.detail, card.width, &corner);
  ui.region("stage.decision", card.box);
}

}  // namespace raftarium::viz
