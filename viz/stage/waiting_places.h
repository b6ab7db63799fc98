#pragma once
// Where the labels of the waiting messages stand, and the measures that their drawing shares with that.

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "viz/stage/parts.h"

namespace raftarium::viz {

inline constexpr std::size_t kCrowd = 16;  // more stacks than this cannot all have a label

// Whether the user chooses among a few messages. Their labels then get more care, which a crowd has no time for.
inline bool is_choosing(const Stage& stage) {
  return stage.frame.waiting.is_by_hand && stage.stacks.size() <= kCrowd;
}

inline Pen stack_pen(const Stage& stage, Rgb color = 0) { return stage.ui.semibold(stage.font, color); }

inline bool is_reply(const WaitingStack& stack) {
  return stack.client != nullptr ? stack.client->is_reply : raft::is_response(stack.message->message.type);
}

inline Pen count_pen(const Stage& stage) {
  return stage.ui.semibold(type::kSmall * stage.scale(), stage.ui.theme().ground);
}

// For a user who chooses: "×2" for copies of one message, and "+1" if the label tells of only one of two.
inline Words count_in_words(const Stage& stage, const WaitingStack& stack, const Words& label) {
  if (label.empty() || !is_choosing(stage)) return digits(stack.count);
  return stack.is_mixed ? "+" + digits(stack.count - 1) : "×" + digits(stack.count);
}

inline float width_of_count(const Stage& stage, const WaitingStack& stack, const Words& label) {
  if (stack.count == 1) return 0;
  return std::max(16 * stage.scale(),
                  text_width(count_pen(stage), count_in_words(stage, stack, label)) + 8);
}

inline Rect box_of_loss(const WaitingStack& stack) {
  return box_around(stack.curve.at(stack.end), {13, 13});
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

// Places the stacks that have no label yet, and reserves their room. If one is left with a dot, all of them begin again
// with shorter words.
void place_stacks(Stage& stage, LabelPlacer& placer);

}  // namespace raftarium::viz
