#include "viz/stage/waiting_places.h"

#include <utility>

#include "viz/frame/find.h"
#include "viz/frame/message_words.h"

namespace raftarium::viz {
namespace {

// How many places beside its link a label tries. They alternate between the sides, half its height apart.
constexpr int kNearAside = 4;
constexpr int kFarAside = 16;

Words whole_label_of(const Stage& stage, const WaitingStack& stack) {
  if (stack.client != nullptr) return Words(stack.client->label);
  return waiting_label_of(stage.frame, *stack.message) + state_in_snapshot(stage, stack.message->message);
}

// Requests and replies both stand nearer to the follower, where a broadcast has the most room.
float home_of(const WaitingStack& stack) {
  return stack.end * (stack.client != nullptr || stack.end < 1 ? 0.5F : is_reply(stack) ? 0.42F : 0.58F);
}

// 0, -1, 1, -2, 2 …
int alternating(int step) { return step % 2 == 0 ? step / 2 : -(step + 1) / 2; }

float distance_to_way(Vec2 point, const WaitingStack& stack) {
  return distance_to(point, stack.curve.points(0, stack.end));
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
  if (!is_choosing(stage)) return false;
  const float nearer = std::min(box.h / 2, distance_to_way(box.center(), stack) - 2);
  return nearer > 0 && std::ranges::any_of(stage.stacks, [&](const WaitingStack& other) {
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

  // If there is no room, it gets a dot, or is left to place_anywhere().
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
    if (!is_choosing(stage_)) takes({}, 0, usual_aside());
  }

  // Far from its link, a label is harder to read than a dot, but the user has to choose among these messages.
  void place_anywhere() {
    const StackPlace* last = last_place();
    if (last != nullptr && last->is_named && stays(named_, last->at)) return;
    if (takes(named_, 0, kFarAside) || takes(shortest_, usual_aside() + 1, kFarAside)) return;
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
    const float count = width_of_count(stage_, stack_, label);
    const float padding = count > 0 && is_choosing(stage_) ? 0.8F : 1.2F;  // that count is wider
    return label.empty()
               ? Vec2{std::max(count, 12 * stage_.scale()), (count > 0 ? 16.0F : 12.0F) * stage_.scale()}
               : Vec2{text_width(stack_pen(stage_), label) + padding * stage_.font + count,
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

bool lacks_label(const WaitingStack& stack) { return stack.label.empty(); }

}  // namespace

void place_stacks(Stage& stage, LabelPlacer& placer) {
  const auto place_all = [&](LabelPlacer& room, Length length) {
    for (const WaitingStack& stack : stage.stacks) {
      if (!lacks_label(stack)) room.reserve(stack.box);
      if (stack.end < 1 && is_choosing(stage)) room.reserve(box_of_loss(stack));
    }
    for (WaitingStack& stack : stage.stacks) {
      if (lacks_label(stack)) StackPlacer(stage, room, stack).place_at_link(length);
    }
    // These come last, so that they take no other label's place at its link.
    for (WaitingStack& stack : stage.stacks) {
      if (lacks_label(stack) && is_choosing(stage)) StackPlacer(stage, room, stack).place_anywhere();
    }
    return std::ranges::count_if(stage.stacks, lacks_label);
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

}  // namespace raftarium::viz
