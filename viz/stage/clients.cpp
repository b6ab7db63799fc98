// The clients on the stage: their box, and a mark for waiting requests on the way to each member.

#include <algorithm>
#include <cmath>
#include <optional>

#include "viz/actions/acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kDotRadius = 7;  // px of a mark without a label

// The request shown in the clients' box: that of the decision, the newest open one, or the one that ended last. A stale
// read stays until another request ends, because it must not be missed.
const RequestView* shown_request(const Frame& frame) {
  const DecisionMark* decision = frame.decision.get();
  const RequestView* open = nullptr;
  const RequestView* ended = nullptr;
  for (const RequestView& request : frame.requests) {
    if (decision != nullptr && decision->request == request.id &&
        (request.open || decision->time_us == frame.time_us))
      return &request;
    if (request.open) open = &request;
    if (!request.open && (ended == nullptr || request.done_us >= ended->done_us)) ended = &request;
  }
  return open == nullptr || (ended != nullptr && ended->stale) ? ended : open;
}

bool waits_for(const RequestView& request, raft::NodeId member) {
  return request.open && request.node == member;
}

// Without a read's mode or a write's token.
Words in_short(const RequestView& request) {
  if (request.read) return Words("read ") + request.key;
  return request.written ? Words("write ") + request.key + "=" + *request.written : Words(request.text);
}

// The two lines of the clients' box.
struct ClientWords {
  Words title;
  Words state;
  bool is_bad = false;
};

ClientWords words_of_box(const Frame& frame, const RequestView* request) {
  if (request == nullptr)
    return {"Client", !has_pointer() ? "idle" : is_touched() ? "tap to write" : "click to write"};
  const Words what = in_short(*request);
  const std::size_t waiting = count_waiting(frame);
  if (request->open)
    return {waiting > 1 ? digits(waiting) + " clients wait" : Words("Client waits"), what + " …"};
  if (request->status != sim::RequestState::Committed)
    return {request->status == sim::RequestState::Refused ? "Client: rejected" : "Client: no reply", what,
            true};
  if (request->stale)
    return {"Client: stale read", Words(request->value) + ", not " + request->missed, true};
  if (request->read) return {"Client read", Words(request->value)};
  return {"Client: done", what};
}

// The path would seem to point both ways, and a label on it would seem to be the reply's.
bool shares_path_with_reply(const Stage& stage, const RequestMark& mark) {
  return stage.decision != nullptr && stage.decision->cause == DecisionMark::Cause::Reply &&
         stage.decision->server == mark.request->node;
}

// Puts the mark at the first free place on its way, with a label if there is room for one.
void place_mark(Stage& stage, RequestMark& mark) {
  constexpr float kStep = 10;
  const Vec2 way = mark.path.way;
  const float total = mark.path.total;
  const float scale = stage.scale;
  const Words label = mark.count > 1 ? digits(mark.count) + " requests"
                                     : fitted(stage.ui.semibold(type::kSmall * scale, 0),
                                              in_short(*mark.request), 110 * scale);
  // The box would get a touch that is meant for the mark.
  const Rect near_client = stage.client.inset(-kTouchTarget / 2, -kTouchTarget / 2);
  const auto take = [&](Vec2 at, Vec2 size) {
    const Rect box{at.x - size.x / 2, at.y - size.y / 2, size.x, size.y};
    if (near_client.contains(at) || !stage.is_free(box.inset(-6, -4))) return false;
    mark.box = box;
    stage.taken.push_back(box);
    return true;
  };
  const auto take_on_line = [&](Vec2 size) {
    for (int step = 0; static_cast<float>(step) * kStep < total; ++step) {
      // In the rows, the beginning of the way is beside another server.
      const float along = static_cast<float>(step) * kStep;
      if (take(mark.path.at(stage.rows ? total - along : along), size)) return true;
    }
    return false;
  };
  const Vec2 dot{2 * kDotRadius, 2 * kDotRadius};
  if (!shares_path_with_reply(stage, mark) && take_on_line(message_label_size(stage.ui, label, scale))) {
    mark.label = label;
    return;
  }
  if (take_on_line(dot)) return;
  // Goes around the server, beginning on the clients' side.
  for (int step = 1; step <= 12; ++step) {
    const int turns = step % 2 == 0 ? step / 2 : -(step + 1) / 2;
    const float angle = static_cast<float>(turns) * 0.5F;
    const Vec2 out = way * -std::cos(angle) + left_of(way) * std::sin(angle);
    if (take(stage.at[mark.member] + out * (stage.radius * 1.2F + 20), dot)) return;
  }
  const Vec2 edge = stage.at[mark.member] - way * outer_radius(stage.radius);
  mark.box = {edge.x - kDotRadius, edge.y - kDotRadius, dot.x, dot.y};
}

// A path through another server would look like a message of that server. It stays straight if no arc is clear.
Flightpath bent_around_servers(const Stage& stage, const Flightpath& straight, std::size_t to) {
  const float clearance = outer_radius(stage.radius) + 6;
  const auto is_clear = [&](const Flightpath& path) {
    for (std::size_t other = 0; other < stage.at.size(); ++other) {
      const float along = dot_product(stage.at[other] - path.from, path.way);
      if (other != to && along > 0 && along < path.total &&
          length(path.at(along) - stage.at[other]) < clearance)
        return false;
    }
    return stage.area.contains(path.at(path.total / 2));
  };
  const auto crosses_log = [&](const Flightpath& path) {
    for (const Vec2 point : path.points()) {
      for (std::size_t other = 0; other < stage.states.size(); ++other) {
        if (other != to && stage.states[other].whole.contains(point)) return true;
      }
    }
    return false;
  };
  std::optional<Flightpath> across_log;
  // A server's log is below it, so arcs above come first.
  const float up = left_of(straight.way).y > 0 ? 1 : -1;
  for (const float side : {up, -up}) {
    for (int step = 0; step <= 12; ++step) {
      Flightpath path = straight;
      path.bend = side * static_cast<float>(step) * path.total / 60;
      if (!is_clear(path)) continue;
      if (!crosses_log(path)) return path;
      if (!across_log) across_log = path;
    }
  }
  return across_log.value_or(straight);
}

}  // namespace

void choose_request(const RequestView& request, Selection& selection) {
  if (request.node != raft::kNone) selection.select(request.node);
  selection.select_request(request.id);
  if (!request.index.is_zero()) selection.entry = request.index;
}

void place_requests(Stage& stage) {
  if (stage.frame.read_only) return;
  Passing<bool> asked(stage.at.size(), false);
  for (const RequestView& request : stage.frame.requests) {
    const std::size_t member = request.open ? stage.index_of(request.node) : asked.size();
    if (member < asked.size()) asked[member] = true;
  }
  for (std::size_t member = 0; member < stage.at.size(); ++member) {
    const raft::NodeId id = stage.frame.members[member].id;
    if (!asked[member]) continue;
    RequestMark mark{member, nullptr, 0, path_from_client(stage, member), {}};
    for (const RequestView& request : stage.frame.requests) {
      if (!waits_for(request, id)) continue;
      ++mark.count;
      const bool shown = stage.selection.request_shown && mark.request != nullptr &&
                         stage.selection.request == mark.request->id;
      if (!shown) mark.request = &request;  // the selected request, or else the newest
    }
    place_mark(stage, mark);
    mark.at = mark.box.center();
    stage.asked.push_back(mark);
  }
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

Flightpath path_from_client(const Stage& stage, std::size_t to) {
  const Rect& box = stage.client;
  const Vec2 server = stage.at[to];
  const Vec2 from = stage.rows ? Vec2{box.x, box.bottom()}
                               : Vec2{std::clamp(server.x, box.x, box.right()),
                                      std::clamp(server.y, box.y, box.bottom())};
  const Vec2 tip = server - (stage.rows ? Vec2{0.9F, 0.45F} : normalised(server - from)) *
                                (outer_radius(stage.radius) + 2);
  const float total = length(tip - from);
  if (!stage.rows) return bent_around_servers(stage, {from, normalised(tip - from), total}, to);
  return {from, normalised(tip - from), total, std::min(total * 0.3F, stage.matrix.lane * 0.6F)};
}

void draw_request_lines(const Stage& stage) {
  for (const RequestMark& mark : stage.asked) {
    if (shares_path_with_reply(stage, mark)) continue;
    draw_path(stage, mark.path, ink(stage.ui.theme().dim, 0.75F), 1.5F, 8);
  }
}

void draw_requests(const Stage& stage, const Under& under) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  for (const RequestMark& mark : stage.asked) {
    const Rect& box = mark.box;
    const bool chosen = stage.selection.request_shown && stage.selection.request == mark.request->id;
    if (chosen || under.request == &mark)
      outline(list, box.inset(-4, -4), ink(theme.accent), box.h, chosen ? 2.0F : 1.25F);
    draw_message_label(ui, box, mark.label, color_of_message(theme, {}), false, stage.scale);
    ui.reachable("asked." + digits(stage.frame.members[mark.member].id.value()), box,
                 reach_of(stage, kRequestRadius));
  }
}

Item client_item(const Stage& stage, CommandSink& commands) {
  if (stage.client.empty()) return {};
  const Item it = stage.ui.item("client", stage.client);
  stage.ui.call("Write");
  const RequestView* shown = shown_request(stage.frame);
  stage.ui.tooltip(shown == nullptr ? Words(text::kClient)
                                    : Words(shown->text) + ": " + shown->state + ". " + text::kClient,
                   "P");
  if (it.clicked) commands.act(next_put(stage.frame, raft::kNone));
  return it;
}

void draw_client(const Stage& stage, const Item& item) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Rect box = stage.client;
  const RequestView* shown = shown_request(stage.frame);
  if (box.empty() || (shown == nullptr && !has_pointer() && stage.sites.empty())) return;
  const ClientWords words = words_of_box(stage.frame, shown);
  fill(list, box, ink(item.hovered ? theme.hover : theme.raised), 10);
  outline(list, box, ink(words.is_bad ? theme.bad : theme.line), 10, words.is_bad ? 2.0F : 1.0F);
  const float scale = box.h > 60 ? 1.3F : 1;
  const bool is_small = box.w < 120;
  const Pen title = ui.medium(type::kSmall * scale, words.is_bad ? theme.bad : theme.muted);
  const Pen state = ui.semibold(is_small ? type::kSmall : type::kBody * scale,
                                shown == nullptr ? theme.accent : theme.text);
  const float step = box.h * 0.19F;
  draw_text(list, title, box.center() - Vec2{0, step}, fitted(title, words.title, box.w - 4),
            Align::Center);
  draw_text(list, state, box.center() + Vec2{0, step}, fitted(state, words.state, box.w - 8),
            Align::Center);
  if (item.focused) ui.ring(box);
}

}  // namespace raftarium::viz
