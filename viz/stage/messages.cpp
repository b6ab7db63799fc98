// Messages in flight at their current position: a label with a trail, in the colour of the term. In a crowd they fall
// back to shapes, and heartbeats do so first.

#include <algorithm>
#include <array>
#include <cmath>

#include "viz/frame/message_words.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kApart = 17;              // px between shapes that do not overlap
constexpr std::size_t kMostLabels = 14;   // more could not be read while they move
constexpr std::size_t kMostRoutine = 12;  // bundles; beyond that, heartbeats have no labels
constexpr std::size_t kMostTrails = 40;

void bundle_messages(Stage& stage) {
  Passing<MessageBundle>& all = stage.bundles;
  const std::size_t count = stage.at.size();
  const bool is_crowded = stage.frame.messages.size() > kMostRoutine;
  Passing<Passing<std::size_t>> on_link(count * count);  // for each direction: positions in `all`
  for (const MessageView& message : stage.frame.messages) {
    const Vec2 at = message_at(stage, message);
    if (!stage.area.contains(at)) continue;
    const raft::Message& m = message.message;
    const bool lost = message.doomed && travelled(stage, message) >= lost_at(stage, message);
    auto& here = on_link[stage.index_of(m.from) * count + stage.index_of(m.to)];
    const auto joined = std::find_if(here.begin(), here.end(), [&](std::size_t i) {
      const raft::Message& other = all[i].first->message;
      return same_shape(other, m) && (is_crowded || other.index == m.index) && all[i].lost == lost &&
             length(all[i].at - at) < kApart;
    });
    if (joined == here.end()) {
      here.push_back(all.size());
      all.push_back({&message, at, 1, lost});
      continue;
    }
    ++all[*joined].count;
    if (all[*joined].first->message.index != m.index) all[*joined].is_mixed = true;
    // Draws the selected message on top.
    if (stage.selection.message == message.id) all[*joined].first = &message;
  }
}

bool has_pill(const MessageBundle& bundle) { return !bundle.label.empty() && !bundle.lost; }

Flightpath path_of(const Stage& stage, const MessageBundle& bundle) {
  const raft::Message& m = bundle.first->message;
  return flightpath(stage, stage.index_of(m.from), stage.index_of(m.to));
}

// Takes the nearest free place for a label: on the message's position, or else just above or below another label.
// Returns false if there is none.
bool place_label(Stage& stage, MessageBundle& bundle) {
  const float scale = stage.scale;
  Words label = bundle.lost ? Words("lost") : label_of(stage.frame, *bundle.first);
  // "append x=8" would be wrong for the others, so keep only the verb.
  if (bundle.is_mixed) label.resize(std::min(label.size(), label.find_first_of(" ,")));
  if (bundle.count > 1 && !bundle.lost) label += " ×" + digits(bundle.count);
  const Vec2 size = message_label_size(stage.ui, label, scale);
  // The word for a lost message stands beside its cross, clear of its trail.
  const Vec2 way = path_of(stage, bundle).way;
  const Vec2 beside{std::copysign(size.x / 2 + 2, way.x), way.y < -0.2F ? size.y / 2 : -size.y / 2};
  Vec2 middle = bundle.lost ? bundle.at + beside : bundle.at;
  if (stage.rows)
    middle.x = std::max(stage.area.x + 3,
                        std::min(middle.x - size.x / 2, stage.area.x + stage.matrix.lane - size.x)) +
               size.x / 2;
  static constexpr std::array<Vec2, 9> kShifts{{{0, 0},
                                                {0.2F, 0},
                                                {-0.2F, 0},
                                                {0, 0.45F},
                                                {0, -0.45F},
                                                {0.4F, 0},
                                                {-0.4F, 0},
                                                {0, 1.05F},
                                                {0, -1.05F}}};
  for (const Vec2 shift : kShifts) {
    if (std::fabs(shift.y) > 1 && is_routine(*bundle.first)) break;
    const Rect box{middle.x + size.x * (shift.x - 0.5F), middle.y + size.y * (shift.y - 0.5F), size.x,
                   size.y};
    // With reduced motion, messages stand side by side so that each can be clicked.
    const auto is_covered = [&](const MessageBundle& other) {
      return &other != &bundle && distance_to(other.at, box) < 6;
    };
    if (!stage.is_free(box) ||
        (stage.ui.reduced_motion() && std::any_of(stage.bundles.begin(), stage.bundles.end(), is_covered)))
      continue;
    stage.taken.push_back(box);
    bundle.label = std::move(label);
    bundle.box = box;
    return true;
  }
  return false;
}

// Only what the decision has sent stays in front.
float strength_of(const Stage& stage, const MessageView& view) {
  const DecisionMark* decision = stage.decision;
  return decision == nullptr ||
                 (decision->title.empty() && !is_routine(view) && decision->involves(view.message.from)) ||
                 (view.sent_us == decision->time_us && view.message.from == decision->server) ||
                 stage.selection.message == view.id
             ? 1
             : kSteppedBack;
}

// Fades towards the sender, so that a still picture shows the direction too.
void draw_trail(const Stage& stage, const MessageBundle& bundle, Rgb color) {
  constexpr int kPieces = 5;
  const Flightpath path = path_of(stage, bundle);
  const Vec2 from_sender = bundle.at - path.from;
  const float head = from_sender.x * path.way.x + from_sender.y * path.way.y;
  const Vec2 off_path = bundle.at - path.at(head);
  const float scale = stage.scale;
  const float hidden = !has_pill(bundle) ? 5
                                         : std::min(bundle.box.w / std::max(0.01F, std::fabs(path.way.x)),
                                                    bundle.box.h / std::max(0.01F, std::fabs(path.way.y))) *
                                               0.4F;
  const float piece = (bundle.label.empty() ? 5.0F : 9.0F) * scale;
  for (int i = 0; i < kPieces; ++i) {
    const float near = head - (i == 0 ? 0 : hidden + piece * static_cast<float>(i));
    const float far = std::max(0.0F, head - hidden - piece * static_cast<float>(i + 1));
    if (near <= far) break;
    const float strength = 1 - static_cast<float>(i) / kPieces;
    line(stage.ui.list(), path.at(near) + off_path, path.at(far) + off_path,
         ink(color, 0.75F * strength * strength_of(stage, *bundle.first)), (1 + 3.5F * strength) * scale);
  }
}

void draw_bundle(const Stage& stage, const MessageBundle& bundle, const Under& under) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const MessageView& message = *bundle.first;
  const raft::Message& m = message.message;
  const Faded faded(ui, strength_of(stage, message));
  const bool chosen = stage.selection.message == message.id;
  const bool pointed =
      annotate(stage, {Annotated::Message, {}, {}, message.id}, bundle.at, kMessageRadius + 2);
  if (chosen || pointed || under.message == &message) {
    const Rect around =
        has_pill(bundle) ? bundle.box.inset(-4, -4) : Rect{bundle.at.x - 13, bundle.at.y - 13, 26, 26};
    outline(ui.list(), around, ink(theme.accent), around.h / 2, chosen ? 2.0F : 1.25F);
  }
  if (bundle.lost) {
    draw_lost_cross(ui, bundle.at);
    draw_text(ui.list(), ui.semibold(type::kSmall * stage.scale, theme.bad), bundle.box.center(),
              bundle.label, Align::Center);
  } else if (has_pill(bundle)) {
    draw_message_label(ui, bundle.box, bundle.label, color_of_message(theme, m), raft::is_response(m.type),
                       stage.scale);
  } else {
    draw_message_shape(ui, m, bundle.at, color_of_message(theme, m));
  }
}

}  // namespace

void place_message_labels(Stage& stage) {
  bundle_messages(stage);
  const bool routine_too = stage.bundles.size() <= (stage.rows ? stage.at.size() - 1 : kMostRoutine);
  const auto rank_of = [&](const MessageBundle& bundle) {
    if (stage.selection.message == bundle.first->id) return 0;
    if (bundle.lost) return 3;
    if (is_routine(*bundle.first)) return 2;
    return stage.decision != nullptr && strength_of(stage, *bundle.first) == 1 ? 0 : 1;
  };
  // In a crowd, other labels would bury the decision.
  const bool only_decided = stage.decision != nullptr && stage.decision->time_us == stage.frame.time_us &&
                            stage.bundles.size() > (stage.rows ? 4 : kMostRoutine);
  std::size_t tried = 0;
  for (int rank = 0; rank <= (only_decided ? 0 : routine_too ? 3 : 1); ++rank) {
    for (MessageBundle& bundle : stage.bundles) {
      if (rank_of(bundle) != rank || tried++ >= (stage.rows ? kMostLabels / 2 : kMostLabels)) continue;
      // One word is enough for all messages that end at a cut.
      if (place_label(stage, bundle) && bundle.lost) return;
    }
  }
}

void draw_messages(const Stage& stage, const Under& under) {
  for (const MessageView& message : stage.frame.messages) {
    const Vec2 at = message_at(stage, message);
    if (stage.area.contains(at))
      stage.ui.reachable("message." + digits(message.id), {at.x - 8, at.y - 8, 16, 16},
                         reach_of(stage, kMessageRadius));
  }
  if (stage.bundles.size() <= kMostTrails) {
    for (const MessageBundle& bundle : stage.bundles)
      draw_trail(stage, bundle, color_of_message(stage.ui.theme(), bundle.first->message));
  }
  for (const MessageBundle& bundle : stage.bundles) {
    if (!has_pill(bundle)) draw_bundle(stage, bundle, under);
  }
}

void draw_message_labels(const Stage& stage, const Under& under) {
  for (const MessageBundle& bundle : stage.bundles) {
    if (has_pill(bundle)) draw_bundle(stage, bundle, under);
  }
}

}  // namespace raftarium::viz
