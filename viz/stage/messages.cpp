// Messages. One leads, with a label and an arrow to its server: the one that has just arrived, or else the most telling
// one in flight. A broadcast leads as a whole. All others are small dots.

#include <algorithm>
#include <cmath>

#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using Cause = DecisionMark::Cause;

constexpr float kDropsAt = 0.55F;          // share of the way at which the network drops a message
constexpr std::size_t kMaxQuietLines = 6;  // in a crowded ring, dots have no lines
constexpr float kCostOfCoveringArrow = 25;
constexpr int kPointedRank = 8;

// How far a message has come, and where it ends. Reduced motion has three steps.
FeaturedMessage::Arrow arrow_of(const Stage& stage, const MessageView& message, const Route& route,
                                std::int64_t shown_us) {
  const double total = std::max(1.0, static_cast<double>(message.deliver_us - message.sent_us));
  float share = std::clamp(
      static_cast<float>(message.times_known ? static_cast<double>(shown_us - message.sent_us) / total
                                             : message.travelled),
      0.0F, 1.0F);
  if (stage.ui.reduced_motion()) share = (std::floor(std::min(share, 0.99F) * 3) + 0.5F) / 3;
  const float end = end_of_way(message, route);
  // A dot keeps clear of both servers, so that it can be told whose it is.
  return {route.curve, std::min(0.08F + 0.82F * share, end), end};
}

bool shows_step(const Stage& stage) {
  return stage.decision != nullptr && !stage.decision->title.empty() && stage.decision->is_current;
}

bool is_sent_in_step(const Stage& stage, const MessageView& view) {
  return view.sent_us == stage.decision->time_us && view.message.from == stage.decision->server;
}

// Of the messages on one link, the oldest that is more than a heartbeat.
bool is_pointed_at(const Stage& stage, const MessageView& view) {
  const std::pair link(view.message.from, view.message.to);
  if (stage.decision == nullptr) return false;
  const auto& links = stage.decision->pointed.messages;
  if (std::find(links.begin(), links.end(), link) == links.end()) return false;
  const auto order = [](const MessageView& one) {
    return std::pair(is_routine(one) || one.message.heartbeat, one.id);
  };
  return std::none_of(
      stage.frame.messages.begin(), stage.frame.messages.end(), [&](const MessageView& other) {
        return std::pair(other.message.from, other.message.to) == link && order(other) < order(view);
      });
}

bool is_in_vain(const Stage& stage, const MessageView& view) {
  const MemberView* receiver = find_member(stage.frame, view.message.to);
  return view.doomed || (receiver != nullptr && receiver->process == Process::Crashed);
}

// 0 for a message that may not lead.
int rank_of(const Stage& stage, const MessageView& view) {
  const raft::Message& m = view.message;
  const DecisionMark* decision = stage.decision;
  if (is_stacked(stage, view)) return 0;
  if (stage.selection.message == view.id) return kPointedRank + 1;
  if (stage.frame.waiting.is_shown && !stage.ui.frozen()) return 0;
  if (decision != nullptr && !decision->pointed.messages.empty())
    return is_pointed_at(stage, view) ? kPointedRank : 0;
  // While time runs, the caption is that of the focus, unless a card has its own.
  const Guidance& guide = stage.selection.guide;
  const bool follows_focus = stage.frame.focus != nullptr && (stage.frame.clock || stage.ui.frozen()) &&
                             decision == nullptr && guide.line.empty() && !guide.asked;
  if (follows_focus && !names_message(*stage.frame.focus, stage.frame, view)) return 0;
  const bool is_reply = raft::is_response(m.type);
  const bool is_verdict =
      m.reject || m.type == raft::MessageType::MsgVoteResp || m.type == raft::MessageType::MsgPreVoteResp;
  if (shows_step(stage) && (!stage.arrived.arrows.empty() || !is_sent_in_step(stage, view))) return 0;
  if (decision != nullptr && decision->title.empty()) {
    // A step of an answer is rarely about heartbeats or acknowledgements, or about messages if it marks entries.
    const bool is_chatter = m.heartbeat || is_routine(view) || (is_reply && !is_verdict) ||
                            (!decision->cells.empty() && m.entries.empty());
    const bool is_asked = view.confirms_read || stage.asks_for(lab::StageDetail::Timers) ||
                          stage.asks_for(lab::StageDetail::Fields);
    if (!decision->involves(m.from) || (is_chatter && !is_asked)) return 0;
  }
  const bool is_lost = is_in_vain(stage, view);
  if (is_routine(view)) return is_reply || is_lost ? 0 : 1;
  if (m.type == raft::MessageType::MsgSnap && !is_lost) return kPointedRank - 1;
  // A message that is lost says less than any that arrives.
  return is_lost ? (is_reply ? 2 : 3) : !is_reply ? 6 : is_verdict ? 5 : 4;
}

// A step shows only the requests that it has sent. The others appear when the pointer comes near.
bool is_in_sight(const Stage& stage, const MessageView& view, Vec2 at) {
  constexpr float kNear = 70;  // px
  // While a run plays, its stops only dim the others, or the picture would cut.
  const bool is_still =
      stage.decision != nullptr && stage.decision->is_current && !stage.frame.clock && !stage.ui.frozen();
  if (!is_still || stage.frame.waiting.is_shown || length(vec(ImGui::GetIO().MousePos) - at) < kNear)
    return true;
  if (!shows_step(stage) || !stage.decision->pointed.messages.empty()) return rank_of(stage, view) > 0;
  return is_sent_in_step(stage, view) && !raft::is_response(view.message.type) && !is_routine(view) &&
         !view.message.heartbeat && !stage.rows;
}

// What a step is about is drawn from end to end, however far it has come. It is dashed, since it has not arrived.
bool has_whole_arrows(const Stage& stage) {
  const MessageView& view = *stage.leading.message;
  return stage.selection.message != view.id &&
         (is_pointed_at(stage, view) || (shows_step(stage) && is_sent_in_step(stage, view)));
}

bool is_same_broadcast(const MessageView& a, const MessageView& b) {
  return a.sent_us == b.sent_us && a.message.from == b.message.from && a.message.type == b.message.type &&
         a.message.index == b.message.index && a.message.entries.size() == b.message.entries.size() &&
         !raft::is_response(a.message.type);
}

Pen lead_pen(const Stage& stage, Rgb color = 0) { return stage.ui.semibold(stage.font, color); }

// The sender still has the same snapshot, unless it has taken another one meanwhile.
void add_snapshot_state(const Stage& stage, const raft::Message& message, FeaturedMessage& lead) {
  lead.is_snapshot = message.type == raft::MessageType::MsgSnap && message.snapshot != nullptr;
  lead.label += state_in_snapshot(stage, message);
}

// Texts that refer to a message quote its label, so entries travel as cells only where no text leads.
void add_cargo(const Stage& stage, const raft::Message& message, FeaturedMessage& lead) {
  constexpr std::size_t kMaxCells = 3;
  const MemberView* sender = find_member(stage.frame, message.from);
  if (message.type != raft::MessageType::MsgApp || sender == nullptr || !stage.has_brief_cells() ||
      message.term != sender->status.hard_state.term || message.entries.size() > kMaxCells)
    return;
  for (const raft::Entry& entry : message.entries) {
    const EntryView* own = entry_at(*sender, entry.index);
    if (own == nullptr || own->term != entry.term) return lead.cargo.clear();
    lead.cargo.push_back(own);
  }
}

float width_of_cargo_cell(const Stage& stage, const EntryView& entry) {
  const std::string_view text = entry.kind == EntryView::Kind::NoOp      ? "no-op"
                                : entry.kind == EntryView::Kind::Initial ? "term 0"
                                                                         : std::string_view(entry.text);
  return std::min(text_width(stage.ui.semibold(stage.small, 0), text), 6 * stage.small) +
         1.4F * stage.small;
}

Vec2 size_of_cargo(const Stage& stage, const FeaturedMessage& lead) {
  float width = 0;
  for (const EntryView* entry : lead.cargo) width += width_of_cargo_cell(stage, *entry);
  return {width, 2 * stage.small};
}

void draw_cargo(const Stage& stage, const FeaturedMessage& lead, Rect box) {
  fill(stage.ui.list(), box, ink(stage.ui.theme().ground), kCellCorner);
  for (const EntryView* entry : lead.cargo) {
    const Rect cell = box.cut_left(width_of_cargo_cell(stage, *entry)).inset(1, 0);
    draw_cell(stage.ui, entry->kind == EntryView::Kind::Initial ? *entry : without_term(*entry), cell,
              stage.small);
  }
}

// On the first arrow, as near to `share` as there is room, or else on another arrow.
void request_label(Stage& stage, FeaturedMessage& lead, const char* name, float share, Priority priority) {
  constexpr int kSteps = 24;
  LabelRequest request{name, priority, {}, true};
  for (const std::size_t form : {0U, 1U}) {
    const std::string_view text = form == 0 ? std::string_view(lead.label) : lead.brief;
    const Vec2 size = form == 0 && !lead.cargo.empty()
                          ? size_of_cargo(stage, lead)
                          : Vec2{text_width(lead_pen(stage), text) + 1.3F * stage.font, 1.8F * stage.font};
    for (std::size_t i = 0; i < std::min<std::size_t>(lead.arrows.size(), 3) && !text.empty(); ++i) {
      const FeaturedMessage::Arrow& arrow = lead.arrows[i];
      for (int step = 0; step <= 2 * kSteps; ++step) {
        const int away = step % 2 == 0 ? step / 2 : -(step + 1) / 2;
        const float at = share * arrow.end + static_cast<float>(away) / kSteps;
        const Rect box =
            stage.placer.inside(box_around(arrow.curve.at(at), size + Vec2{12, 0})).inset(6, 0);
        // It must hide neither the arrowhead nor the cross.
        if (at < 0 || at > arrow.end || distance_to(arrow.curve.at(arrow.end), box) < 13) continue;
        request.candidates.push_back(
            {box, static_cast<float>(step + 100 * static_cast<int>(i + 4 * form)), form});
      }
      // A short arrow has its label beside it.
      for (const Vec2 side : {Vec2{0, -1}, {0, 1}, {-1, 0}, {1, 0}}) {
        const Vec2 at =
            arrow.curve.at(arrow.end / 2) + Vec2{side.x * (size.x / 2 + 8), side.y * (size.y / 2 + 8)};
        request.candidates.push_back(
            {stage.placer.inside(box_around(at, size)), 350 + 400 * static_cast<float>(form), form});
      }
    }
  }
  lead.handle = stage.placer.request(std::move(request));
}

Words label_of_arrived(const Stage& stage, const DecisionMark& mark) {
  if (mark.cause == Cause::Loss)
    return mark.message ? label_of(stage.frame, {.message = *mark.message}) + ": lost" : Words("lost");
  const auto request = std::find_if(stage.frame.requests.begin(), stage.frame.requests.end(),
                                    [&](const RequestView& one) { return one.id == mark.request; });
  const bool is_known = request != stage.frame.requests.end();
  if (mark.cause == Cause::Request) return is_known ? request_in_short(*request) : Words("request");
  if (mark.redirects_to != raft::kNone) return "ask " + server_name(stage.frame, mark.redirects_to);
  if (mark.cause == Cause::Reply)
    return mark.is_rejected            ? "rejected"
           : is_known && request->read ? Words(request->value)
                                       : Words("done");
  if (!mark.message) return "snapshot part";
  const raft::Message& message = *mark.message;
  const bool brings_term = mark.change && mark.change->before.hard_state.term < message.term &&
                           (message.reject || message.type == raft::MessageType::MsgAppResp);
  const Words label =
      brings_term ? (message.reject || message.index.is_zero() ? "no: term is " : "ok, but term is ") +
                        digits(message.term.value())
                  : label_of(stage.frame,
                             {.message = message,
                              .reason = message.type == raft::MessageType::MsgPreVoteResp
                                            ? reason_of_rejection(stage.frame, message, mark.time_us)
                                            : raft::Refusal::None,
                              .is_probe = message.heartbeat && !mark.comparison.empty(),
                              .confirms_read =
                                  mark.counted == Counted::Read && mark.tally.voters.any() &&
                                  raft::apparent_type(message) == raft::MessageType::MsgHeartbeatResp});
  if (message.type == raft::MessageType::MsgApp && stage.asks_for(lab::StageDetail::Previous))
    return "after index " + digits(message.index.value()) + ", term " + digits(message.log_term.value());
  const bool brings_commit =
      mark.gist.rule == raft::Rule::AppendCommit || mark.gist.rule == raft::Rule::HeartbeatCommit;
  if (brings_commit && mark.change &&
      mark.change->before.hard_state.commit < mark.change->after.hard_state.commit)
    return (message.entries.empty() ? Words() : label + ", ") + "commit " + digits(message.commit.value());
  const MemberView* sender = find_member(stage.frame, message.from);
  const bool is_late =
      (message.type == raft::MessageType::MsgVote || message.type == raft::MessageType::MsgPreVote) &&
      sender != nullptr && sender->process == Process::Running &&
      sender->status.soft_state.role == raft::Role::Follower && stage.frame.player == raft::kNone &&
      stage.frame.shows_terms;
  if (is_late) return label + (mark.is_ignored ? " (old election: ignored)" : " (old election)");
  const bool is_stale = mark.change && message.term < mark.change->before.hard_state.term;
  if (is_stale && !mark.is_ignored && !mark.mistake.empty() && !message.term.is_zero())
    return label + " (term " + digits(message.term.value()) + ")";
  if (!mark.is_ignored) return label;
  return label + (is_stale ? " (term " + digits(message.term.value()) + ": ignored)" : Words(" (ignored)"));
}

void lay_out_arrived(Stage& stage) {
  const DecisionMark* mark = stage.decision;
  const std::size_t server = mark != nullptr ? stage.index_of(mark->server) : SIZE_MAX;
  if (server >= stage.at.size() || !mark->is_current || stage.arrival < 1) return;
  // A snapshot that leaves says more than the reply that has called for it.
  if (std::any_of(stage.frame.messages.begin(), stage.frame.messages.end(), [&](const MessageView& view) {
        return view.message.type == raft::MessageType::MsgSnap && is_sent_in_step(stage, view);
      }))
    return;
  // After a move by hand the user knows what has arrived, and what waits needs the link.
  const auto shares_link = [&](const MessageView& view) {
    return is_stacked(stage, view) &&
           std::minmax(view.message.from, view.message.to) == std::minmax(mark->server, mark->peer);
  };
  if (stage.frame.waiting.is_by_hand &&
      std::any_of(stage.frame.messages.begin(), stage.frame.messages.end(), shares_link))
    return;
  FeaturedMessage& lead = stage.arrived;
  const bool is_lost = mark->cause == Cause::Loss;
  if (const Route* route =
          is_lost ? route_of(stage, mark->server, mark->peer) : route_of(stage, mark->peer, mark->server)) {
    const bool at_wall = stage.island[server] != stage.island[stage.index_of(mark->peer)];
    const float end = !is_lost ? 1 : at_wall ? route->cut_at : 0.8F;
    lead.arrows.push_back({route->curve, end, end});
  } else if (!stage.client.empty() && (mark->cause == Cause::Request || mark->cause == Cause::Reply)) {
    const Curve& curve = stage.route_from_client(server).curve;
    lead.arrows.push_back({mark->cause == Cause::Reply ? curve.reversed() : curve, 1, 1});
  } else {
    return;
  }
  lead.label = label_of_arrived(stage, *mark);
  lead.brief = is_lost ? "lost" : mark->message ? brief_label_of(*mark->message) : "";
  if (!is_lost && mark->message) add_snapshot_state(stage, *mark->message, lead);
  lead.color = is_lost ? stage.ui.theme().bad : stage.ui.theme().text;
  stage.placer.reserve(lead.arrows.front().curve.points(), kCostOfCoveringArrow);
  request_label(stage, lead, "arrived", 0.5F, Priority::Decision);
}

// A request is filled, and a reply hollow.
void draw_lead_label(const Stage& stage, const FeaturedMessage& lead, bool is_hollow, const char* region) {
  const Candidate& placed = stage.placer.placed(lead.handle);
  if (placed.box.empty()) return;
  Ui& ui = stage.ui;
  if (!lead.cargo.empty() && placed.form == 0) {
    draw_cargo(stage, lead, placed.box);
    return ui.region(region, placed.box);
  }
  // Among the messages that wait, one that is gone must not look like another.
  if (&lead == &stage.arrived && !stage.stacks.empty()) {
    draw_text(ui.list(), lead_pen(stage, lead.color), placed.box.center(),
              placed.form == 0 ? std::string_view(lead.label) : lead.brief, Align::Center);
    return ui.region(region, placed.box);
  }
  if (lead.is_snapshot) {
    draw_snapshot_shape(ui, placed.box);
    draw_text(ui.list(), lead_pen(stage, ui.theme().text), placed.box.center() + Vec2{2, 0},
              placed.form == 0 ? std::string_view(lead.label) : lead.brief, Align::Center);
    return ui.region(region, placed.box);
  }
  fill(ui.list(), placed.box, ink(is_hollow ? ui.theme().panel : lead.color), placed.box.h / 2);
  if (is_hollow) outline(ui.list(), placed.box, ink(lead.color), placed.box.h / 2, 1.5F);
  draw_text(ui.list(), lead_pen(stage, is_hollow ? ui.theme().text : ink_on(lead.color)),
            placed.box.center(), placed.form == 0 ? std::string_view(lead.label) : lead.brief,
            Align::Center);
  ui.region(region, placed.box);
}

void draw_loss(const Stage& stage, const FeaturedMessage::Arrow& arrow, float radius) {
  const Vec2 at = arrow.curve.at(arrow.end);
  if (stage.placer.is_free(box_around(at, {2 * radius, 2 * radius}))) draw_lost_cross(stage.ui, at, radius);
}

void draw_arrived(const Stage& stage) {
  const FeaturedMessage::Arrow& arrow = stage.arrived.arrows.front();
  const bool is_lost = arrow.end < 1;
  draw_stage_line(stage, arrow.curve.points(0, arrow.end),
                  {ink(stage.arrived.color), 2.5F * stage.scale(), is_lost ? 0 : 13 * stage.scale()});
  if (is_lost) draw_loss(stage, arrow, 7);
  draw_lead_label(stage, stage.arrived, false, "stage.arrived");
}

// The way behind a message is bright, and the way ahead faint.
void draw_leading(const Stage& stage) {
  const FeaturedMessage& lead = stage.leading;
  const raft::Message& message = lead.message->message;
  const Rgb color = message_line_color(stage.ui.theme(), message);
  const Rgb faint = blend(stage.ui.theme().ground, color, 0.45F);
  for (const FeaturedMessage::Arrow& arrow : lead.arrows) {
    const bool is_lost = arrow.end < 1;
    if (has_whole_arrows(stage)) {
      draw_stage_line(stage, arrow.curve.points(0, arrow.end),
                      {ink(color), 2, is_lost ? 0 : 11 * stage.scale(), true});
      if (is_lost) draw_loss(stage, arrow, 5.5F);
      continue;
    }
    draw_stage_line(stage, arrow.curve.points(arrow.head, arrow.end),
                    {ink(faint), 1.5F, is_lost ? 0 : 10 * stage.scale()});
    draw_stage_line(stage, arrow.curve.points(0, arrow.head), {ink(color), 2});
    const Vec2 head = arrow.curve.at(arrow.head);
    const bool has_label = &arrow == &lead.arrows.front() && !stage.placer.placed(lead.handle).box.empty();
    if (is_lost && arrow.head == arrow.end) {
      draw_loss(stage, arrow, 5.5F);
    } else if (!arrow.cargo.empty()) {
      draw_cargo(stage, lead, arrow.cargo);
    } else if (!has_label && stage.placer.is_free(box_around(head, {4, 4}))) {
      draw_message_dot(stage.ui, message, head, 5 * stage.scale());
    }
  }
  draw_lead_label(stage, lead, raft::is_response(message.type),
                  message.entries.empty() ? "stage.leading" : "cargo");
}

void draw_quiet(const Stage& stage) {
  Ui& ui = stage.ui;
  const Faded faded(ui, stage.arrived.arrows.empty() && stage.leading.arrows.empty() ? 1 : kSteppedBack);
  const bool has_lines = stage.rows || stage.quiet.size() <= kMaxQuietLines;
  Passing<std::pair<raft::NodeId, raft::NodeId>> tracks;  // one for each link
  for (const QuietMessage& one : stage.quiet) {
    const Vec2 at = one.arrow.curve.at(one.arrow.head);
    const std::pair link(one.first->message.from, one.first->message.to);
    const bool is_new = has_lines && std::find(tracks.begin(), tracks.end(), link) == tracks.end();
    if (is_new) tracks.push_back(link);
    if (is_new) draw_stage_line(stage, one.arrow.curve.points(0, one.arrow.end), {ink(ui.theme().line), 1});
    if (!stage.placer.is_free(box_around(at, {6, 6}))) continue;
    const bool is_lost = one.arrow.end < 1 && one.arrow.head == one.arrow.end;
    if (is_lost) cross(ui.list(), at, 3.5F, ink(ui.theme().bad, 0.7F), 1.5F);
    if (!is_lost) draw_message_dot(ui, one.first->message, at, 4 * stage.scale());
  }
}

}  // namespace

Words state_in_snapshot(const Stage& stage, const raft::Message& message) {
  const bool is_snapshot = message.type == raft::MessageType::MsgSnap && message.snapshot != nullptr;
  const MemberView* sender = is_snapshot ? find_member(stage.frame, message.from) : nullptr;
  if (sender == nullptr || sender->saved_index != message.snapshot->index || sender->saved_store.empty())
    return {};
  return ": " + newest_values(sender->saved_store, lead_pen(stage), 6 * stage.font);
}

float end_of_way(const MessageView& message, const Route& route) {
  return !message.doomed ? 1 : message.link_cut ? route.cut_at : kDropsAt;
}

Vec2 message_at(const Stage& stage, const MessageView& message) {
  const Rect& label = &message == stage.leading.message && stage.placer.is_placed()
                          ? stage.placer.placed(stage.leading.handle).box
                          : Rect();
  return label.empty()
             ? stage.message_at.at(static_cast<std::size_t>(&message - stage.frame.messages.data()))
             : label.center();
}

void lay_out_cargo(Stage& stage) {
  FeaturedMessage& lead = stage.leading;
  if (lead.cargo.empty() || has_whole_arrows(stage)) return;
  for (FeaturedMessage::Arrow& arrow : lead.arrows) {
    const Rect box = box_around(arrow.curve.at(arrow.head), size_of_cargo(stage, lead));
    const bool has_label = &arrow == &lead.arrows.front() && !stage.placer.placed(lead.handle).box.empty();
    if (has_label || (arrow.end < 1 && arrow.head == arrow.end) || !stage.placer.is_free(box)) continue;
    stage.placer.reserve(arrow.cargo = box);
  }
}

void lay_out_messages(Stage& stage) {
  constexpr float kDotsOnLink = 16;
  const Frame& frame = stage.frame;
  // After a step, messages glide to their new positions. While time runs, they move anyway.
  const std::int64_t shown_us =
      frame.time_us - static_cast<std::int64_t>(stage.ui.lag(static_cast<double>(frame.time_us)));
  lay_out_arrived(stage);
  FeaturedMessage& lead = stage.leading;
  int best = 0;
  for (const MessageView& view : frame.messages) {
    const int rank = stage.arrival < 1 ? 0 : rank_of(stage, view);
    if (rank <= best || route_of(stage, view.message.from, view.message.to) == nullptr) continue;
    best = rank;
    lead.message = &view;
  }
  Passing<std::uint32_t> dotted(
      stage.kept.routes.size());  // for each route: a bit for each stretch with a dot
  stage.message_at.reserve(frame.messages.size());
  for (const MessageView& view : frame.messages) {
    const Route* route = route_of(stage, view.message.from, view.message.to);
    stage.message_at.push_back(kNowhere);
    if (route == nullptr || is_stacked(stage, view)) continue;
    const FeaturedMessage::Arrow arrow = arrow_of(stage, view, *route, shown_us);
    stage.message_at.back() = arrow.curve.at(arrow.head);
    std::uint32_t& dots = dotted[static_cast<std::size_t>(route - stage.kept.routes.data())];
    const std::uint32_t bit = 1U << static_cast<unsigned>(arrow.head * kDotsOnLink);
    if (&view == lead.message) {
      lead.arrows.insert(lead.arrows.begin(), arrow);
    } else if (lead.message != nullptr && stage.selection.message != lead.message->id &&
               (is_pointed_at(stage, view) ||
                (best != kPointedRank && is_same_broadcast(view, *lead.message)))) {
      lead.arrows.push_back(arrow);
    } else if (is_in_sight(stage, view, stage.message_at.back()) &&
               (std::exchange(dots, dots | bit) & bit) == 0) {
      stage.quiet.push_back({&view, arrow});
    }
  }
  if (lead.message == nullptr) return;
  const raft::Message& message = lead.message->message;
  lead.label = label_of(frame, *lead.message);
  // Its sender has moved on, and would not say that now.
  if (!message.term.is_zero() &&
      message.term < frame.members[stage.index_of(message.from)].status.hard_state.term &&
      frame.player == raft::kNone)
    lead.label += " (term " + digits(message.term.value()) + ")";
  if (!stage.arrived.arrows.empty() && lead.label == stage.arrived.label &&
      stage.decision->peer == message.from)
    lead.label += " (copy)";
  add_snapshot_state(stage, message, lead);
  if (stage.arrived.arrows.empty() && stage.selection.message == 0) add_cargo(stage, message, lead);
  lead.brief = brief_label_of(message);
  lead.color = color_of_message(stage.ui.theme(), message);
  const bool is_whole = has_whole_arrows(stage);
  for (const FeaturedMessage::Arrow& arrow :
       std::span(lead.arrows).first(is_whole ? lead.arrows.size() : 0))
    stage.placer.reserve(arrow.curve.points(0, arrow.end), kCostOfCoveringArrow);
  request_label(stage, lead, "message",
                is_whole ? 0.5F : lead.arrows.front().head / lead.arrows.front().end,
                is_whole ? Priority::Decision : Priority::Message);
}

void draw_messages(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  draw_quiet(stage);
  if (stage.leading.message != nullptr) draw_leading(stage);
  if (!stage.arrived.arrows.empty()) draw_arrived(stage);
  const float reach = reach_of(stage, kMessageRadius);
  Words name = "message.";
  const std::size_t prefix = name.size();
  for (const MessageView& message : stage.frame.messages) {
    const Vec2 at = message_at(stage, message);
    if (!stage.area.contains(at)) continue;
    name.resize(prefix);
    ui.reachable(name += digits(message.id), box_around(at, {16, 16}), reach);
    const bool pointed = !stage.frame.annotations.empty() &&
                         annotate(stage, {Annotated::Message, {}, {}, message.id}, at, kMessageRadius + 2);
    const bool chosen = stage.selection.message == message.id;
    if ((!chosen && !pointed && hovered.message != &message) || is_stacked(stage, message)) continue;
    const Rect label =
        &message == stage.leading.message ? stage.placer.placed(stage.leading.handle).box : Rect();
    const Rect around = label.empty() ? box_around(at, {22, 22}) : label.inset(-3, -3);
    outline(ui.list(), around, ink(ui.theme().accent), around.h / 2, chosen ? 2.0F : 1.25F);
  }
}

}  // namespace raftarium::viz
