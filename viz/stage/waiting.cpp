// The messages that wait while the clock is paused. Each link has one label at a fixed place, however far its messages
// have come, and a count if there are several.

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>

#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/frame/waiting.h"
#include "viz/stage/parts.h"
#include "viz/stage/waiting_places.h"

namespace raftarium::viz {
namespace {

constexpr float kCostOfCoveringWay = 20;
constexpr float kCostOfCoveringLabel = 60;
constexpr float kCostOfCoveringMove = 180;  // while the user delivers by hand, a brief callout is better

// The move that the user is about to make with "Deliver the next", or null.
const sim::Command* previewed_move(const Stage& stage) {
  const std::optional<sim::Command>& next = stage.frame.waiting.next;
  return stage.selection.stage.previews_next && next ? &*next : nullptr;
}

bool is_previewed(const Stage& stage, const WaitingStack& stack) {
  const sim::Command* move = previewed_move(stage);
  if (move == nullptr) return false;
  if (stack.message != nullptr) return move->message == stack.message->id;
  return *move == move_for(sim::Command::Kind::Deliver, *stack.client);
}

bool are_alike(const raft::Message& a, const raft::Message& b) {
  const auto gist = [](const raft::Message& m) {
    return std::tuple(raft::apparent_type(m), m.term, m.index, m.reject, m.entries.size(), m.snapshot);
  };
  return gist(a) == gist(b);
}

void stack_server_messages(Stage& stage) {
  const sim::Command* move = previewed_move(stage);
  // Of the messages on one link, the one with the highest rank is shown. A heartbeat does not hide an entry,
  // and a message that will be lost hides none that will arrive.
  const auto rank = [&](const MessageView& view) {
    return std::tuple(move != nullptr && move->message == view.id, view.id == stage.selection.message,
                      !view.doomed, !is_routine(view), !view.is_held && !view.is_delayed);
  };
  StackIndex index;
  for (const MessageView& view : stage.frame.messages) {
    const Route* route = view.waits ? route_of(stage, view.message.from, view.message.to) : nullptr;
    if (route == nullptr) continue;
    std::optional<std::uint16_t>& place = index.of(view);
    if (!place) {
      place = static_cast<std::uint16_t>(stage.stacks.size());
      stage.stacks.push_back({route->curve, &view, nullptr, 1, end_of_way(view, *route)});
      continue;
    }
    WaitingStack* stack = &stage.stacks[*place];
    ++stack->count;
    stack->is_mixed = stack->is_mixed || !are_alike(view.message, stack->message->message);
    if (rank(view) <= rank(*stack->message)) continue;
    stack->message = &view;
    stack->end = end_of_way(view, *route);
  }
}

bool is_on_same_way(const ClientMessageView& a, const ClientMessageView& b) {
  return a.server == b.server && a.is_reply == b.is_reply;
}

// A line that passes behind another server would seem to come from that one, so it rather passes behind words.
Curve way_from_client(const Stage& stage, std::size_t server) {
  const Vec2 to = stage.at[server];
  const auto passes_server = [&](const Curve& curve) {
    const Passing<Vec2> points = curve.points();
    return std::ranges::any_of(stage.at, [&](Vec2 other) {
      for (std::size_t i = 1; i < points.size() && !(other == to); ++i) {
        if (distance_to_segment(other, points[i - 1], points[i]) < stage.radius * kServerReach) return true;
      }
      return false;
    });
  };
  const Curve& usual = stage.route_from_client(server).curve;
  if (stage.rows || stage.placer.is_clear(usual.points(0.1F)) || !passes_server(usual)) return usual;
  for (const bool needs_clear_tip : {true, false}) {
    for (const float bend : {0.0F, 0.1F, -0.1F, 0.2F, -0.2F, 0.4F, -0.4F, 0.6F, -0.6F}) {
      const Vec2 middle = mix(usual.from, to, 0.5F) + left_of(to - usual.from) * bend;
      const Curve curve = Curve::through(usual.from, middle,
                                         to + normalised(middle - to) * (stage.radius * kServerReach + 1));
      if (!passes_server(curve) && stage.area.contains(curve.at(0.5F)) &&
          (!needs_clear_tip || stage.placer.is_clear(curve.points(0.9F))))
        return curve;
    }
  }
  return usual;
}

void stack_client_messages(Stage& stage) {
  if (std::exchange(stage.selection.stage.wants_client_message, false)) {
    for (const ClientMessageView& view : stage.frame.waiting.clients) {
      if (view.request == stage.selection.request) stage.kept.client_message = view;
    }
  }
  if (stage.client.empty()) return;
  for (const ClientMessageView& view : stage.frame.waiting.clients) {
    const auto stack = std::ranges::find_if(stage.stacks, [&](const WaitingStack& other) {
      return other.client != nullptr && is_on_same_way(*other.client, view);
    });
    if (stack == stage.stacks.end()) {
      const Curve way = way_from_client(stage, stage.index_of(view.server));
      stage.stacks.push_back({view.is_reply ? way.reversed() : way, nullptr, &view});
      continue;
    }
    ++stack->count;
    stack->is_mixed = true;
    if (stage.kept.client_message == view) stack->client = &view;
  }
}

// The point of its link that is nearest to a stack.
Vec2 foot_of(const WaitingStack& stack) {
  constexpr int kSteps = 64;
  Vec2 foot;
  float nearest = std::numeric_limits<float>::max();
  for (int step = 0; step <= kSteps && nearest > 0; ++step) {
    const Vec2 point = stack.curve.at(stack.end * static_cast<float>(step) / kSteps);
    const float away = distance_to(point, stack.box);
    if (away < std::exchange(nearest, std::min(nearest, away))) foot = point;
  }
  return foot;
}

Rgb colour_of_stack(const Stage& stage, const WaitingStack& stack) {
  const Theme& theme = stage.ui.theme();
  return stack.client != nullptr ? theme.text : message_line_color(theme, stack.message->message);
}

// A request is a box, and a reply a pill.
void draw_stack(const Stage& stage, const WaitingStack& stack, bool is_chosen, bool is_hovered) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Rgb color = colour_of_stack(stage, stack);
  const float corner = is_reply(stack) || stack.label.empty() ? stack.box.h / 2 : kCellCorner;
  const float share = stack.label.empty() ? 1 : is_reply(stack) ? 0 : 0.2F;
  fill(ui.list(), stack.box, ink(blend(theme.ground, color, share)), corner);
  outline(ui.list(), stack.box, ink(is_chosen || is_hovered ? theme.accent : color), corner,
          is_chosen ? 3.0F : 1.5F);
  Rect rest = stack.box;
  if (stack.count > 1 && !stack.label.empty()) rest.cut_right(4);
  const Rect count = rest.cut_right(width_of_count(stage, stack, stack.label));
  draw_text(ui.list(), stack_pen(stage, stack.end < 1 ? theme.muted : theme.text), rest.center(),
            stack.label, Align::Center);
  if (stack.count == 1) return;
  fill(ui.list(), box_around(count.center(), {count.w, 16 * stage.scale()}), ink(theme.text),
       8 * stage.scale());
  draw_text(ui.list(), count_pen(stage), count.center(), count_in_words(stage, stack, stack.label),
            Align::Center);
}

// Lines pass behind the room of a log. If that is empty, the gap would hide where a client's line comes from.
void draw_across_empty_logs(const Stage& stage, const WaitingStack& stack) {
  if (stage.rows || stage.half != Stage::Half::Whole || shows_disks(stage)) return;
  const Passing<Vec2> points = stack.curve.points();
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const StatePlaces& state = stage.states[i];
    const MemberView& member = stage.frame.members[i];
    if (state.words.empty() || !member.status.last_index.is_zero() || !shown_losses(stage, member).empty())
      continue;
    for (std::size_t k = 1; k < points.size(); ++k) {
      if (const auto part = part_within(points[k - 1], points[k], state.log.inset(-2, 0)))
        line(stage.ui.list(), mix(points[k - 1], points[k], part->first),
             mix(points[k - 1], points[k], part->second), ink(colour_of_stack(stage, stack)), 1.5F);
    }
  }
}

}  // namespace

void lay_out_waiting(Stage& stage) {
  if (stage.frame.waiting.is_shown) {
    stack_client_messages(stage);
    stack_server_messages(stage);
  }
  if (chosen_client_stack(stage) == nullptr) stage.kept.client_message.reset();
  if (stage.stacks.empty()) return stage.kept.stack_places.clear();
  LabelPlacer trial = stage.placer;
  place_stacks(stage, trial);
  for (const WaitingStack& stack : stage.stacks) {
    stage.placer.reserve(stack.curve.points(0, stack.end), kCostOfCoveringWay);
    if (stack.box.empty()) continue;
    const Rect& box = stack.box;
    const std::array<Vec2, 5> around{
        box.min(), {box.right(), box.y}, box.max(), {box.x, box.bottom()}, box.min()};
    stage.placer.reserve(around,
                         stage.frame.waiting.is_by_hand ? kCostOfCoveringMove : kCostOfCoveringLabel);
  }
}

void settle_waiting(Stage& stage) {
  const auto is_displaced = [&](const WaitingStack& stack) {
    return !stack.box.empty() && !stage.placer.is_free(stack.box.inset(-1, -1));
  };
  if (std::ranges::any_of(stage.stacks, is_displaced)) {
    for (WaitingStack& stack : stage.stacks) {
      if (is_displaced(stack)) stack.label.clear();
    }
    place_stacks(stage, stage.placer);
  } else {
    for (const WaitingStack& stack : stage.stacks) stage.placer.reserve(stack.box);
  }
  stage.kept.stack_places.clear();
  for (WaitingStack& stack : stage.stacks) {
    if (!stack.label.empty())
      stage.kept.stack_places.push_back({stack.curve.at(0), stack.curve.at(1), stack.at, stack.is_named});
    stack.has_cross = stack.end < 1 && stage.placer.is_free(box_of_loss(stack));
    if (stack.has_cross) stage.placer.reserve(box_of_loss(stack));
  }
}

const WaitingStack* chosen_client_stack(const Stage& stage) {
  const auto found = std::ranges::find_if(stage.stacks, [&](const WaitingStack& stack) {
    return stack.client != nullptr && stage.kept.client_message == *stack.client;
  });
  const bool is_selected = found != stage.stacks.end() && stage.selection.request_shown &&
                           stage.selection.request == found->client->request;
  return is_selected ? &*found : nullptr;
}

// Choosing it again chooses the next of its stack.
void choose_client_message(const Stage& stage, const WaitingStack& stack) {
  const std::vector<ClientMessageView>& all = stage.frame.waiting.clients;
  const ClientMessageView* chosen = stack.client;
  for (std::size_t step = 1; step < all.size() && &stack == chosen_client_stack(stage); ++step) {
    const ClientMessageView& next =
        all[(static_cast<std::size_t>(stack.client - all.data()) + step) % all.size()];
    if (chosen == stack.client && is_on_same_way(next, *stack.client)) chosen = &next;
  }
  stage.kept.client_message = *chosen;
  stage.kept.bar = {};
  stage.selection.select(chosen->server);
  stage.selection.select_request(chosen->request);
  stage.selection.stage.offers_for = stage.selection.subject();
}

void draw_waiting(const Stage& stage, const Hovered& hovered) {
  for (const WaitingStack& stack : stage.stacks) {
    const bool is_lost = stack.end < 1;
    if (stack.client != nullptr) draw_across_empty_logs(stage, stack);
    draw_stage_line(
        stage, stack.curve.points(0, stack.end),
        {ink(colour_of_stack(stage, stack), is_lost ? 0.6F : 1), 1.5F, is_lost ? 0 : 11 * stage.scale()});
    if (stack.has_cross) draw_lost_cross(stage.ui, stack.curve.at(stack.end), 5.5F);
    // A label beside its link could be taken for that of another one.
    if (stack.box.empty()) continue;
    if (const Vec2 foot = foot_of(stack); distance_to(foot, stack.box) > 2) {
      draw_stage_line(stage, std::array{foot, nearest_in(stack.box, foot)},
                      {ink(colour_of_stack(stage, stack)), 1.5F});
      if (stage.placer.is_free(box_around(foot, {2, 2})))
        stage.ui.list()->AddCircleFilled(im(foot), 3, ink(colour_of_stack(stage, stack)));
    }
  }
  for (const WaitingStack& stack : stage.stacks) {
    const MessageView* view = stack.message;
    const Rect box = stack.box.empty() ? box_around(stack.at, {12, 12}) : stack.box;
    if (is_previewed(stage, stack)) {
      const Rect ring = box.inset(-4, -4);
      outline(stage.ui.list(), ring, ink(stage.ui.theme().accent),
              is_reply(stack) ? ring.h / 2 : kCellCorner + 4, 2.5F);
      stage.ui.region("next_message", ring);
    }
    if (!stack.box.empty())
      draw_stack(
          stage, stack,
          view != nullptr ? view->id == stage.selection.message : &stack == chosen_client_stack(stage),
          view != nullptr ? hovered.message == view : hovered.client == &stack);
    const Words name =
        view != nullptr ? digits(view->message.from.value()) + "." + digits(view->message.to.value())
                        : (is_reply(stack) ? "reply." : "request.") + digits(stack.client->server.value());
    stage.ui.reachable("waiting." + name, box, reach_of(stage, kMessageRadius));
  }
  stage.selection.stage.previews_next = false;
}

}  // namespace raftarium::viz
