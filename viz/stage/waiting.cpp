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
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kCostOfCoveringWay = 20;
constexpr float kCostOfCoveringLabel = 60;
constexpr float kCostOfCoveringMove = 180;  // while the user delivers by hand, a brief callout is better
constexpr std::size_t kCrowd = 16;          // more stacks than this cannot all have a label
// How many places beside its link a label tries. They alternate between the sides, half its height apart.
constexpr int kNearAside = 4;
constexpr int kFarAside = 16;

Pen stack_pen(const Stage& stage, Rgb color = 0) { return stage.ui.semibold(stage.font, color); }

bool is_reply(const WaitingStack& stack) {
  return stack.client != nullptr ? stack.client->is_reply : raft::is_response(stack.message->message.type);
}

// The index in Stage::stacks of each link's stack. Under load, there are thousands of messages to look up.
class StackIndex {
 public:
  std::optional<std::uint16_t>& of(const MessageView& view) {
    return places_.at(static_cast<std::size_t>(view.message.from.value() * kIds + view.message.to.value()));
  }

 private:
  static constexpr std::size_t kIds = sim::kMaxMembers + 1;
  std::array<std::optional<std::uint16_t>, kIds * kIds> places_{};
};

// The move that the user is about to make with "Deliver the next", or null.
const sim::Command* previewed_move(const Stage& stage) {
  const std::optional<sim::Command>& next = stage.frame.waiting.next;
  return stage.selection.stage.previews_next && next ? &*next : nullptr;
}

bool is_previewed(const Stage& stage, const WaitingStack& stack) {
  const sim::Command* move = previewed_move(stage);
  if (move == nullptr) return false;
  if (stack.message != nullptr) return move->message == stack.message->id;
  return (stack.client->is_reply ? move->reply : move->request) == stack.client->request;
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
    return std::any_of(stage.at.begin(), stage.at.end(), [&](Vec2 other) {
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
  if (stage.client.empty()) return;
  for (const ClientMessageView& view : stage.frame.waiting.clients) {
    const auto stack =
        std::find_if(stage.stacks.begin(), stage.stacks.end(), [&](const WaitingStack& other) {
          return other.client != nullptr && is_on_same_way(*other.client, view);
        });
    if (stack == stage.stacks.end()) {
      const Curve way = way_from_client(stage, stage.index_of(view.server));
      stage.stacks.push_back({view.is_reply ? way.reversed() : way, nullptr, &view});
      continue;
    }
    ++stack->count;
    if (stage.kept.client_message == view) stack->client = &view;
  }
}

Words whole_label_of(const Stage& stage, const WaitingStack& stack) {
  if (stack.client != nullptr) return Words(stack.client->label);
  return waiting_label_of(stage.frame, *stack.message) + state_in_snapshot(stage, stack.message->message);
}

Pen count_pen(const Stage& stage) {
  return stage.ui.semibold(type::kSmall * stage.scale(), stage.ui.theme().ground);
}

float width_of_count(const Stage& stage, const WaitingStack& stack) {
  return stack.count > 1
             ? std::max(16 * stage.scale(), text_width(count_pen(stage), digits(stack.count)) + 8)
             : 0;
}

// Requests and replies both stand nearer to the follower, where a broadcast has the most room.
float home_of(const WaitingStack& stack) {
  return stack.end * (stack.client != nullptr || stack.end < 1 ? 0.5F : is_reply(stack) ? 0.42F : 0.58F);
}

// 0, -1, 1, -2, 2 …
int alternating(int step) { return step % 2 == 0 ? step / 2 : -(step + 1) / 2; }

float distance_to_way(Vec2 point, const WaitingStack& stack) {
  const Passing<Vec2> points = stack.curve.points(0, stack.end);
  float nearest = std::numeric_limits<float>::max();
  for (std::size_t i = 1; i < points.size(); ++i)
    nearest = std::min(nearest, distance_to_segment(point, points[i - 1], points[i]));
  return nearest;
}

bool is_on_same_link(const WaitingStack& a, const WaitingStack& b) {
  if (a.client != nullptr || b.client != nullptr)
    return a.client != nullptr && b.client != nullptr && a.client->server == b.client->server;
  const raft::Message& one = a.message->message;
  const raft::Message& other = b.message->message;
  return std::minmax(one.from, one.to) == std::minmax(other.from, other.to);
}

// Whether a label there would be taken for that of another link, whose line runs through it.
bool misleads(const Stage& stage, const WaitingStack& stack, const Rect& box) {
  if (!stage.frame.waiting.is_by_hand || stage.stacks.size() > kCrowd) return false;
  const float nearer = std::min(box.h / 2, distance_to_way(box.center(), stack) - 2);
  return nearer > 0 &&
         std::any_of(stage.stacks.begin(), stage.stacks.end(), [&](const WaitingStack& other) {
           return !is_on_same_link(stack, other) && distance_to_way(box.center(), other) < nearer;
         });
}

// For a label that is far from its link: "x=1 → S4", "S4: ok".
Words with_follower(const Stage& stage, const WaitingStack& stack, const Words& label) {
  if (stack.message == nullptr) return label;
  const raft::Message& message = stack.message->message;
  return is_reply(stack) ? server_name(stage.frame, message.from) + ": " + label
                         : label + " → " + server_name(stage.frame, message.to);
}

enum class Length : std::uint8_t { Whole, Bare, Shortest };

// Finds a place for one stack. Its label moves along its link if its place is taken, then beside it, and then gets
// shorter.
class StackPlacer {
 public:
  StackPlacer(const Stage& stage, LabelPlacer& placer, WaitingStack& stack)
      : stage_(stage),
        placer_(placer),
        stack_(stack),
        whole_(whole_label_of(stage, stack)),
        bare_(whole_.substr(0, whole_.starts_with("snapshot")
                                   ? whole_.find(':')
                                   : std::min(whole_.find(" ("), whole_.find(", ")))),
        shortest_(shortest_label()),
        named_(with_follower(stage, stack, shortest_)) {
    stack.box = {};
    stack.label.clear();
  }

  // Leaves it without a label if there is no room.
  void place_at_link(Length length) {
    const Words& longest = length == Length::Whole ? whole_ : length == Length::Bare ? bare_ : shortest_;
    const std::array<Words, 3> forms{longest, length == Length::Whole ? bare_ : longest, shortest_};
    // A stack stays under the pointer while clicks go through its messages.
    const StackPlace* last = last_place();
    for (std::size_t i = 0; last != nullptr && !last->is_named && i < (stack_.count > 1 ? forms.size() : 1);
         ++i) {
      if (stays(forms.at(i), last->at)) return;
    }
    for (std::size_t i = 0; i < forms.size(); ++i) {
      if ((i == 0 || forms.at(i) != forms.at(i - 1)) && takes(forms.at(i), 0, usual_aside())) return;
    }
  }

  // Far from its link, a label is harder to read than a dot, but the user has to choose among these messages.
  void place_anywhere() {
    if (stage_.frame.waiting.is_by_hand && !is_crowded()) {
      const StackPlace* last = last_place();
      if (last != nullptr && last->is_named && stays(named_, last->at)) return;
      if (takes(named_, 0, kFarAside) || takes(shortest_, usual_aside() + 1, kFarAside)) return;
    }
    takes({}, 0, usual_aside());
  }

 private:
  Words shortest_label() const {
    const Words brief = stack_.client != nullptr ? (is_reply(stack_) ? "reply" : "request")
                                                 : brief_label_of(stack_.message->message);
    return !brief.empty() && brief.size() < bare_.size() ? brief : bare_;
  }
  // In a crowd most places are taken, and trying all of them would slow the frame.
  bool is_crowded() const { return stage_.stacks.size() > kCrowd; }
  // Only the clients' messages are white, so they can be told from others even far from their line.
  int usual_aside() const {
    return stack_.client != nullptr ? kFarAside : is_crowded() ? kNearAside / 2 : kNearAside;
  }
  const StackPlace* last_place() const {
    for (const StackPlace& place : stage_.kept.stack_places) {
      if (place.from == stack_.curve.at(0) && place.to == stack_.curve.at(1)) return &place;
    }
    return nullptr;
  }
  Vec2 size_of(const Words& label) const {
    const float count = width_of_count(stage_, stack_);
    return label.empty()
               ? Vec2{std::max(count, 12 * stage_.scale()), (count > 0 ? 16.0F : 12.0F) * stage_.scale()}
               : Vec2{text_width(stack_pen(stage_), label) + 1.2F * stage_.font + count,
                      1.8F * stage_.font};
  }
  bool is_named(const Words& label) const { return stack_.message != nullptr && label == named_; }
  bool fits(const Words& label, const Rect& box) const {
    return placer_.is_free(box) && (is_named(label) || !misleads(stage_, stack_, box));
  }
  void take(const Words& label, const Rect& box) {
    stack_.label = label;
    stack_.is_named = is_named(label);
    placer_.reserve(stack_.box = box);
  }
  bool stays(const Words& label, Vec2 at) {
    const Rect box = box_around(at, size_of(label));
    if (!fits(label, box.inset(-1, -1))) return false;
    take(label, box);
    return true;
  }
  // Takes the free place that is nearest to the link, and there to the stack's home.
  bool takes(const Words& label, int first_aside, int last_aside) {
    const int steps = is_crowded() ? 8 : 32;
    const Vec2 size = size_of(label);
    const Curve& curve = stack_.curve;
    const Vec2 way = normalised(curve.at(1) - curve.at(0));
    for (int aside = first_aside; aside <= last_aside; ++aside) {
      const Vec2 offset = Vec2{-way.y, way.x} * (static_cast<float>(alternating(aside)) * size.y / 2);
      for (int step = 0; step <= steps; ++step) {
        const float at =
            home_of(stack_) + static_cast<float>(alternating(step)) / static_cast<float>(steps);
        if (at < 0 || at > 1) continue;
        const Rect box = placer_.inside(box_around(curve.at(at) + offset, size + Vec2{4, 4}));
        if (!fits(label, box) || distance_to(curve.at(stack_.end), box) < 6) continue;
        take(label, box.inset(2, 2));
        return true;
      }
    }
    return false;
  }

  const Stage& stage_;
  LabelPlacer& placer_;
  WaitingStack& stack_;
  Words whole_;
  Words bare_;  // without its term and its state
  Words shortest_;
  Words named_;
};

void locate_messages(Stage& stage) {
  StackIndex index;
  for (std::size_t i = 0; i < stage.stacks.size(); ++i) {
    WaitingStack& stack = stage.stacks[i];
    stack.at = stack.box.empty() ? stack.curve.at(home_of(stack)) : stack.box.center();
    if (stack.message != nullptr) index.of(*stack.message) = static_cast<std::uint16_t>(i);
  }
  for (std::size_t i = 0; i < stage.frame.messages.size(); ++i) {
    const MessageView& view = stage.frame.messages[i];
    if (!view.waits || route_of(stage, view.message.from, view.message.to) == nullptr) continue;
    stage.message_at[i] = stage.stacks[index.of(view).value()].at;
  }
}

Rect box_of_loss(const WaitingStack& stack) { return box_around(stack.curve.at(stack.end), {13, 13}); }

bool lacks_label(const WaitingStack& stack) { return stack.label.empty(); }

// Places the stacks that have no label yet, and reserves their room. If one is left with a dot, all of them begin again
// with shorter words.
void place_stacks(Stage& stage, LabelPlacer& placer) {
  const auto place_all = [&](LabelPlacer& room, Length length) {
    for (const WaitingStack& stack : stage.stacks) {
      if (!lacks_label(stack)) room.reserve(stack.box);
      if (stack.end < 1 && stage.stacks.size() <= kCrowd) room.reserve(box_of_loss(stack));
    }
    for (WaitingStack& stack : stage.stacks) {
      if (lacks_label(stack)) StackPlacer(stage, room, stack).place_at_link(length);
    }
    // These come last, so that they take no other label's place at its link.
    for (WaitingStack& stack : stage.stacks) {
      if (lacks_label(stack)) StackPlacer(stage, room, stack).place_anywhere();
    }
    return std::count_if(stage.stacks.begin(), stage.stacks.end(), lacks_label);
  };
  // Under load, that would take a quarter of the frame, and the labels change with every step anyway.
  const bool is_loaded = stage.stacks.size() > kCrowd || stage.frame.waiting.messages > 3 * kCrowd;
  LabelPlacer room = placer;
  auto fewest_dots = place_all(room, Length::Whole);
  for (const Length length : {Length::Bare, Length::Shortest}) {
    if (fewest_dots == 0 || is_loaded) break;
    const Passing<WaitingStack> best = stage.stacks;
    for (WaitingStack& stack : stage.stacks) stack.label.clear();
    room = placer;
    const auto dots = place_all(room, length);
    if (dots >= fewest_dots) stage.stacks = best;
    fewest_dots = std::min(fewest_dots, dots);
  }
  for (const WaitingStack& stack : stage.stacks) placer.reserve(stack.box);
  locate_messages(stage);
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
  const Rect count = rest.cut_right(width_of_count(stage, stack));
  draw_text(ui.list(), stack_pen(stage, stack.end < 1 ? theme.muted : theme.text), rest.center(),
            stack.label, Align::Center);
  if (stack.count == 1) return;
  fill(ui.list(), box_around(count.center(), {count.w, 16 * stage.scale()}), ink(theme.text),
       8 * stage.scale());
  draw_text(ui.list(), count_pen(stage), count.center(), digits(stack.count), Align::Center);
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
  if (std::any_of(stage.stacks.begin(), stage.stacks.end(), is_displaced)) {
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
  const auto found = std::find_if(stage.stacks.begin(), stage.stacks.end(), [&](const WaitingStack& stack) {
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
