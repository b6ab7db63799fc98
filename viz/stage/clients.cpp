// The clients on the stage: their box, and a line to each member that a request waits for.

#include <algorithm>

#include "base/encoding.h"
#include "viz/actions/acts.h"
#include "viz/actions/site_acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/focus.h"
#include "viz/frame/message_words.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kDotRadius = 5;  // px
constexpr float kCostOfCoveringRequest = 15;

// The request shown in the clients' box: that of the decision, the newest open one, or the one that ended last. A stale
// read stays for as long as the caption tells of it, or until another request is sent. In an answer, a
// request that has just ended is what the step is about.
const RequestView* shown_request(const Stage& stage) {
  const Frame& frame = stage.frame;
  const DecisionMark* decision = stage.decision;
  const RequestView* open = nullptr;
  const RequestView* ended = nullptr;
  for (const RequestView& request : frame.requests) {
    if (decision != nullptr && decision->request == request.id &&
        (request.open || decision->time_us == frame.time_us))
      return &request;
    if (request.open) open = &request;
    if (!request.open && (ended == nullptr || request.done_us >= ended->done_us)) ended = &request;
  }
  // Moves by hand end several requests in one instant.
  for (auto line = frame.story.rbegin();
       ended != nullptr && line != frame.story.rend() && line->time_us >= ended->done_us; ++line) {
    if (line->topic != lab::Topic::Reply) continue;
    const auto last = std::ranges::find(frame.requests, line->request, &RequestView::id);
    if (last == frame.requests.end() || last->open || last->done_us != ended->done_us) continue;
    ended = &*last;
    break;
  }
  const bool stays =
      ended != nullptr && ended->stale && open != nullptr &&
      (open->sent_us < ended->done_us || (frame.focus != nullptr && frame.focus->request == ended->id));
  const bool ends_step = stage.selection.guide.is_answer() && ended != nullptr &&
                         ended->done_us == frame.time_us &&
                         (open == nullptr || open->sent_us < frame.time_us);
  return open == nullptr || stays || ends_step ? ended : open;
}

bool waits_for(const RequestView& request, raft::NodeId member) {
  return request.open && request.node == member;
}

// The two lines of the clients' box.
struct ClientWords {
  Words title;
  Words state;
  bool is_bad = false;
};

ClientWords words_of_box(const Stage& stage, const RequestView* request) {
  const Frame& frame = stage.frame;
  const int buttons = count_client_buttons(stage);
  if (request == nullptr && buttons == 1) return {"Client", "Write"};
  if (request == nullptr)
    return {"Client", !has_pointer() || buttons > 0 || !stage.selection.allows(sim::Command::Kind::Put)
                          ? "idle"
                      : is_touched() ? "tap to write"
                                     : "click to write"};
  const Words what = request_in_short(*request);
  const std::size_t waiting = count_waiting(frame);
  const auto other = std::find_if(frame.requests.begin(), frame.requests.end(),
                                  [&](const RequestView& one) { return one.open && &one != request; });
  if (request->open && waiting == 2 && other != frame.requests.end() && request->written &&
      other->written) {
    constexpr std::size_t kRoom = 14;  // bytes
    const Words both =
        Words(other->key) + "=" + *other->written + ", " + request->key + "=" + *request->written;
    if (both.size() <= kRoom) return {"2 clients wait", both};
  }
  if (request->open) return {waiting > 1 ? digits(waiting) + " clients wait" : Words("Client waits"), what};
  if (request->status != sim::RequestState::Committed)
    return {request->status == sim::RequestState::Refused ? "Client: rejected" : "Client: no reply", what,
            true};
  if (request->stale)
    return {"Client: stale read", Words(request->value) + ", not " + request->missed, true};
  if (buttons == 1) return {request->read ? Words("read ") + request->value : "done: " + what, "Write"};
  if (request->read) return {"Client read", Words(request->value)};
  if (request->written && request->key.size() + request->written->size() < 10)
    return {"Acknowledged", Words(request->key) + "=" + *request->written};
  return {"Client: done", what};
}

void press_client_buttons(const Stage& stage, CommandSink& commands) {
  const int buttons = count_client_buttons(stage);
  Rect rest = stage.client;
  rest.cut_left(box_of_client(stage).w);
  const float width = rest.w / static_cast<float>(std::max(1, buttons));
  const auto is_pressed = [&](const char* name, const char* label, const char* tooltip) {
    Rect box = rest.cut_left(width);
    box.cut_left(4);
    const bool is_next = stage.selection.guide.suggests_write && std::string_view(name) == "stage.write";
    const bool pressed = stage.ui.button(
        box, {name, "", tooltip, "", Icon::None, is_next ? Button::Style::Primary : Button::Style::Plain});
    stage.ui.call(label);
    draw_text(
        stage.ui.list(),
        stage.ui.semibold(stage.small, is_next ? ink_on(stage.ui.theme().accent) : stage.ui.theme().text),
        box.center(), label, Align::Center);
    return pressed;
  };
  const bool writes = buttons > 1 && is_pressed("stage.write", "Write", text::kClient);
  const bool reads = buttons > 0 && is_pressed("stage.read", "Read", text::kRead);
  if (!writes && !reads) return;
  if (stage.selection.guide.has_few_controls) stage.selection.stage.offers_for = {};
  commands.act(writes ? next_put(stage.frame, raft::kNone) : next_read(stage.frame, raft::kNone));
}

// The decision's arrow takes its place.
bool shares_path(const Stage& stage, const RequestMark& mark) {
  const DecisionMark* decision = stage.decision;
  return !stage.arrived.arrows.empty() && decision->server == mark.request->node &&
         (decision->cause == DecisionMark::Cause::Reply || decision->cause == DecisionMark::Cause::Request);
}

// The clients step back while a step is about the servers alone.
float strength_of_clients(const Stage& stage) {
  const DecisionMark* decision = stage.decision;
  return decision == nullptr || !decision->is_current || decision->title.empty() ||
                 (stage.frame.waiting.is_shown && stage.frame.waiting.is_by_hand) ||
                 decision->request != 0 || decision->cause == DecisionMark::Cause::Client ||
                 decision->cause == DecisionMark::Cause::Request
             ? 1
             : kSteppedBack;
}

// On the way from the clients, clear of all labels. On a phone the whole way may be behind the server's words and log,
// and then it is at their upper edge. REQUIRES: the labels are placed.
Vec2 place_of_request(const Stage& stage, std::size_t member) {
  const Curve& way = stage.route_from_client(member).curve;
  const StatePlaces& state = stage.states[member];
  const Rect cells = bounds_of(stage.cell_of(member, state.first), stage.cell_of(member, state.last));
  const float reach = stage.ui.narrow() ? kTouchTarget / 2 + 1 : 8;
  const Rect touched = stage.client.inset(-reach, -reach);
  // Labels may cover all of a short way, and then it is beside them.
  for (const auto& [aside, avoids_labels] : {std::pair(0.0F, true), {24.0F, true}, {-24.0F, true},  {0.0F, false}}) {
    for (const float share : {0.72F, 0.6F, 0.48F, 0.36F, 0.24F, 0.12F}) {
      const Rect box = box_around(way.at(share) + left_of(normalised(way.to - way.from)) * aside, {16, 16});
      const auto is_near = [&](Vec2 at) { return length(at - box.center()) < stage.radius + 20; };
      if (stage.rows || (!overlap(state.words, box) && !overlap(cells, box) && !touched.contains(box.center()) &&
                         std::ranges::none_of(stage.at, is_near) && (!avoids_labels || stage.placer.is_free(box))))
        return box.center();
    }
  }
  const Vec2 at{way.at(0.72F).x, bounds_of(state.words, cells).y - 8};
  return touched.contains(at) ? Vec2{touched.right(), at.y} : at;
}

}  // namespace

Rect box_of_client(const Stage& stage) {
  Rect box = stage.client;
  box.cut_right(kClientButton * box.h / kTouchTarget * static_cast<float>(count_client_buttons(stage)));
  return box;
}

// Without a read's mode or a write's token.
Words request_in_short(const RequestView& request) {
  constexpr std::size_t kMaxText = 24;  // bytes
  const Words words = request.read      ? Words("read ") + request.key
                      : request.written ? Words("write ") + request.key + "=" + *request.written
                                        : Words(request.text);
  return words.size() <= kMaxText ? words : Words(base::beginning(words, kMaxText)) + " …";
}

void choose_request(const RequestView& request, Selection& selection) {
  if (request.node != raft::kNone) selection.select(request.node);
  selection.select_request(request.id);
  if (!request.index.is_zero()) selection.entry = request.index;
}

void lay_out_requests(Stage& stage) {
  if (stage.frame.read_only || stage.client.empty()) return;
  const Waiting& waiting = stage.frame.waiting;
  const auto is_in_flight = [&](const RequestView& request) {
    return waiting.is_shown &&
           std::any_of(waiting.clients.begin(), waiting.clients.end(),
                       [&](const ClientMessageView& one) { return one.request == request.id; });
  };
  Passing<bool> asked(stage.at.size(), false);
  for (const RequestView& request : stage.frame.requests) {
    const std::size_t member =
        request.open && !is_in_flight(request) ? stage.index_of(request.node) : asked.size();
    if (member < asked.size()) asked[member] = true;
  }
  for (std::size_t member = 0; member < stage.at.size(); ++member) {
    const raft::NodeId id = stage.frame.members[member].id;
    if (!asked[member]) continue;
    RequestMark mark{member, nullptr, 0, {}};
    for (const RequestView& request : stage.frame.requests) {
      if (!waits_for(request, id)) continue;
      ++mark.count;
      const bool shown = stage.selection.request_shown && mark.request != nullptr &&
                         stage.selection.request == mark.request->id;
      if (!shown) mark.request = &request;  // the selected request, or else the newest
    }
    stage.asked.push_back(mark);
    if (!stage.rows)
      stage.placer.reserve(stage.route_from_client(member).curve.points(0.6F, 0.85F),
                           kCostOfCoveringRequest);
  }
}

void place_requests(Stage& stage) {
  for (RequestMark& mark : stage.asked) mark.at = place_of_request(stage, mark.member);
}

void choose_mark(const Stage& stage, const RequestMark& mark) {
  const RequestView* next = mark.request;
  // Clicking a mark again selects an older request that waits for the same member, and wraps around.
  if (stage.selection.request_shown && stage.selection.request == mark.request->id) {
    const std::vector<RequestView>& all = stage.frame.requests;
    const auto here = static_cast<std::size_t>(mark.request - all.data());
    for (std::size_t i = 1; i < all.size(); ++i) {
      next = &all[(here + all.size() - i) % all.size()];
      if (waits_for(*next, mark.request->node)) break;
      next = mark.request;
    }
  }
  choose_request(*next, stage.selection);
}

void hint_of_mark(const Stage& stage, const RequestMark& mark) {
  const RequestView& request = *mark.request;
  Words words =
      Words(request.text) + ": has waited " + text::duration(stage.frame.time_us - request.sent_us) + ".";
  if (mark.count > 1)
    words += " So have " + digits(mark.count - 1) + (mark.count == 2 ? " other." : " others.");
  stage.ui.tooltip_now(words, "client → " + server_name(stage.frame, request.node));
}

// The clients' box says what they wait for, so the line needs no label. It gives way to a step about something else.
void draw_requests(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const bool is_busy =
      !stage.frame.clock && !ui.frozen() &&
      (strength_of_clients(stage) < 1 || !stage.arrived.arrows.empty() || !stage.stacks.empty() ||
       (stage.leading.message != nullptr && !is_routine(*stage.leading.message) &&
        stage.decision != nullptr));
  for (const RequestMark& mark : stage.asked) {
    const bool chosen = stage.selection.request_shown && stage.selection.request == mark.request->id;
    ui.reachable("asked." + digits(stage.frame.members[mark.member].id.value()),
                 box_around(mark.at, {14, 14}), reach_of(stage, kRequestRadius));
    const bool is_wanted = chosen || hovered.request == &mark;
    if (shares_path(stage, mark) || (is_busy && !is_wanted)) continue;
    draw_stage_line(stage, stage.route_from_client(mark.member).curve.points(), {ink(theme.dim), 1.5F, 9});
    // A dot on a line reads as a message in flight, so the handle waits for the pointer.
    if (!is_wanted || !stage.placer.is_free(box_around(mark.at, Vec2{2, 2} * kDotRadius))) continue;
    ui.list()->AddCircleFilled(im(mark.at), kDotRadius, ink(theme.muted));
    ui.list()->AddCircle(im(mark.at), 2 * kDotRadius, ink(theme.accent), 0, chosen ? 2.0F : 1.25F);
  }
}

// A client's messages take almost no virtual time, so they cross in real time, while the caption tells of them.
// The label stays on the longest stretch of the way that is free of texts.
void lay_out_travelling_request(Stage& stage) {
  constexpr int kSteps = 20;
  Ui& ui = stage.ui;
  const Focus* focus = stage.frame.focus.get();
  if (focus == nullptr || stage.client.empty()) return;
  const float share = ui.changed("client.travel", focus->serial, static_cast<float>(kClientTravelS));
  const auto& all = stage.frame.requests;
  const auto request = std::find_if(all.begin(), all.end(),
                                    [&](const RequestView& one) { return one.id == focus->request; });
  if (!stage.frame.clock || request == all.end() || focus->topic == lab::Topic::Load ||
      stage.decision != nullptr)
    return;
  const bool is_reply = request->status == sim::RequestState::Committed;
  const std::size_t server = stage.index_of(request->node);
  if (server >= stage.at.size() || is_reply != (focus->topic == lab::Topic::Reply) ||
      (!is_reply && !request->open) || (share >= 1 && (!is_reply || focus->time_us != stage.frame.time_us)))
    return;
  const Curve& way = stage.route_from_client(server).curve;
  const Curve curve = is_reply ? way.reversed() : way;
  const Words words = !is_reply       ? request_in_short(*request)
                      : request->read ? Words(request->value)
                                      : Words("ack");
  const Pen pen = ui.semibold(stage.small, 0);
  TravellingRequest& travelling =
      stage.travelling.emplace(TravellingRequest{curve, fitted(pen, words, 9 * stage.small), is_reply});
  if (share >= 1) return;  // the client's box has the result
  const auto box_at = [&](float step) {
    return stage.placer.inside(box_around(
        curve.at(step / kSteps), {text_width(pen, travelling.label) + stage.small, 1.8F * stage.small}));
  };
  int last = 0;
  int longest = 0;
  for (int step = 0, free = 0; step <= kSteps; ++step) {
    free = stage.placer.is_free(box_at(static_cast<float>(step))) ? free + 1 : 0;
    if (free > longest) last = step;
    longest = std::max(longest, free);
  }
  if (longest == 0) return;
  travelling.box = box_at(static_cast<float>(last) - static_cast<float>(longest - 1) * (1 - eased(share)));
  stage.placer.reserve(travelling.box);
}

void draw_travelling_request(const Stage& stage) {
  if (!stage.travelling) return;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const auto& [curve, label, is_reply, box] = *stage.travelling;
  draw_stage_line(stage, curve.points(), {ink(theme.text), 2, 11 * stage.scale()});
  if (is_reply) ui.region("client.reply_arrow", box_around(curve.at(1), {8, 8}));
  if (box.empty()) return;
  fill(ui.list(), box, ink(is_reply ? theme.panel : theme.text), box.h / 2);
  outline(ui.list(), box, ink(theme.text), box.h / 2, 1.5F);
  draw_text(ui.list(), ui.semibold(stage.small, is_reply ? theme.text : theme.ground), box.center(), label,
            Align::Center);
  ui.region(is_reply ? "client.reply" : "client.request", box);
}

int count_client_buttons(const Stage& stage) {
  const Guidance& guide = stage.selection.guide;
  if (!has_pointer() || guide.plain || guide.is_answer() || stage.frame.player != raft::kNone) return 0;
  if (!stage.selection.allows(sim::Command::Kind::Put) || !stage.selection.allows(sim::Command::Kind::Read))
    return 0;
  constexpr float kMinForRead = 600;  // px; beside a chart, the buttons for servers need the room
  constexpr float kMinForBoth = 700;
  if (sites_in(stage.frame) != nullptr && (stage.ui.narrow() || stage.panel.w >= kMinForRead)) return 1;
  if (guide.has_few_controls) return 2;
  if (!stage.ui.narrow() && stage.panel.w < kMinForRead) return 0;
  return stage.ui.narrow() || stage.panel.w < kMinForBoth ? 1 : 2;
}

Item client_item(const Stage& stage, CommandSink& commands) {
  if (stage.client.empty() || stage.selection.guide.hides_client()) return {};
  if (!stage.selection.allows(sim::Command::Kind::Put)) return {};
  // Beside the button Write, the box is no second stop for the keyboard.
  const bool has_write = count_client_buttons(stage) > 1;
  const Item it = stage.ui.item("client", box_of_client(stage), !has_write);
  stage.ui.call(has_write ? "Client" : "Write");
  const RequestView* shown = shown_request(stage);
  stage.ui.tooltip(shown == nullptr ? Words(text::kClient)
                                    : Words(shown->text) + ": " + shown->state + ". " + text::kClient,
                   "P");
  if (it.clicked) commands.act(next_put(stage.frame, raft::kNone));
  press_client_buttons(stage, commands);
  return it;
}

bool shows_client(const Stage& stage) {
  if (stage.client.empty() || stage.frame.read_only || stage.selection.guide.hides_client()) return false;
  if ((has_pointer() && !stage.selection.guide.round) || !stage.sites.empty()) return true;
  // In an image, the box is not a control, so it is shown only if it counts.
  const RequestView* shown = shown_request(stage);
  return shown != nullptr && (words_of_box(stage, shown).is_bad || strength_of_clients(stage) == 1 ||
                              stage.selection.guide.is_answer());
}

void draw_client(const Stage& stage, const Item& item) {
  if (!shows_client(stage)) return;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Rect box = box_of_client(stage);
  const RequestView* shown = shown_request(stage);
  const ClientWords words = words_of_box(stage, shown);
  const Faded faded(ui, words.is_bad || item.hovered ? 1 : strength_of_clients(stage));
  fill(list, box, ink(item.hovered ? theme.hover : theme.raised), 10);
  outline(list, box, ink(words.is_bad ? theme.bad : theme.line), 10, words.is_bad ? 2.0F : 1.0F);
  const Pen title = ui.regular(stage.small, words.is_bad ? theme.bad : theme.muted);
  const Pen state = ui.semibold(
      stage.small, shown == nullptr && count_client_buttons(stage) == 0 ? theme.accent : theme.text);
  const float step = box.h * 0.2F;
  draw_text(list, title, box.center() - Vec2{0, step}, fitted(title, words.title, box.w - 4),
            Align::Center);
  draw_text(list, state, box.center() + Vec2{0, step}, fitted(state, words.state, box.w - 8),
            Align::Center);
  if (item.focused) ui.ring(box);
}

}  // namespace raftarium::viz
