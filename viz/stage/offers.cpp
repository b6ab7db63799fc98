// The main actions of a server or a message, as buttons at the place where it was clicked.

#include <algorithm>
#include <array>

#include "viz/actions/acts.h"
#include "viz/actions/controls.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr std::array kMainActs{Act::Crash, Act::Restart, Act::Resume, Act::Isolate, Act::Timeout};

Pen offer_pen(const Stage& stage, Rgb color = 0) { return stage.ui.medium(stage.small, color); }

bool is_isolated(const Frame& frame, raft::NodeId id) {
  return std::all_of(frame.links.begin(), frame.links.end(),
                     [&](const LinkView& link) { return link.cut || (link.from != id && link.to != id); });
}

// Returns where the thing is, or nullopt if it has gone.
std::optional<Vec2> add_offers(Stage& stage) {
  const Subject subject = stage.selection.subject();
  for (const MessageView& message : stage.frame.messages) {
    if (message.id != subject.message) continue;
    for (const Offer& offer : message_offers(message)) {
      const sim::Command::Kind kind = offer.command.kind;
      if (!offer.asks && (kind == sim::Command::Kind::Drop || kind == sim::Command::Kind::Delay))
        stage.offers.push_back({Words("offer.") + offer.name, Words(offer.label), offer.command});
    }
    return message_at(stage, message);
  }
  const MemberView* member = find_member(stage.frame, subject.member);
  if (member == nullptr) return std::nullopt;
  for (const Act act : acts_for(*member)) {
    if (std::find(kMainActs.begin(), kMainActs.end(), act) == kMainActs.end()) continue;
    if (act == Act::Isolate && is_isolated(stage.frame, member->id)) continue;
    const Control& control = control_of(act);
    sim::Command command = command_for(stage.frame, act, member->id);
    if (stage.selection.offers(command.kind))
      stage.offers.push_back({Words("offer.") + control.name, control.words(), std::move(command)});
  }
  return stage.at[stage.index_of(member->id)];
}

}  // namespace

void lay_out_offers(Stage& stage) {
  const StageView& view = stage.selection.stage;
  if (!view.offers_actions || view.offers_for == Subject{} ||
      view.offers_for != stage.selection.subject() || view.gesture.kind == Gesture::Kind::MoveMember ||
      view.gesture.kind == Gesture::Kind::DrawCut)
    return;
  const std::optional<Vec2> at = add_offers(stage);
  if (!at) return;
  stage.offers.push_back({"offer.more", "More …", std::nullopt});
  Vec2 size{0, stage.ui.narrow() ? kTouchTarget : 32 * stage.scale()};
  for (StageOffer& offer : stage.offers) {
    offer.box = {size.x, 0, std::max(kTouchTarget, text_width(offer_pen(stage), offer.label) + 20), size.y};
    size.x += offer.box.w;
  }
  // Towards the middle first, where nothing else has its home.
  const float away = view.offers_for.message != 0 ? 18 * stage.scale() : outer_radius(stage.radius) + 4;
  const float down = at->y <= stage.area.center().y ? 1 : -1;
  const float right = at->x <= stage.area.center().x ? 1 : -1;
  const Vec2 step{right * (away + size.x / 2), down * (away + size.y / 2)};
  LabelRequest request{"offers", Priority::Offer, {}, true};
  for (const Vec2 side : {Vec2{0, 1}, {1, 0}, {0.75F, 0.9F}, {0, -1}, {-1, 0}, {0.75F, -0.9F}}) {
    const Rect box = box_around(*at + Vec2{side.x * step.x, side.y * step.y}, size);
    request.candidates.push_back({stage.placer.inside(box), static_cast<float>(request.candidates.size())});
  }
  // Without a free place they cover something, like a menu.
  for (StageOffer& offer : stage.offers) offer.box = offer.box.moved(request.candidates.front().box.min());
  stage.offers_handle = stage.placer.request(std::move(request));
}

void press_offers(Stage& stage, CommandSink& commands) {
  if (stage.offers.empty()) return;
  const Rect& placed = stage.placer.placed(stage.offers_handle).box;
  const Vec2 shift = placed.empty() ? Vec2{} : placed.min() - stage.offers.front().box.min();
  Selection& selection = stage.selection;
  for (StageOffer& offer : stage.offers) {
    offer.box = offer.box.moved(shift);
    offer.item = stage.ui.item(offer.name, offer.box);
    stage.ui.call(offer.label);
    if (!offer.item.clicked) continue;
    selection.stage.offers_for = {};
    selection.menu.wanted = !offer.command;
    if (offer.command) commands.act(*offer.command);
  }
}

void draw_offers(const Stage& stage) {
  if (stage.offers.empty()) return;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Rect whole = bounds_of(stage.offers.front().box, stage.offers.back().box);
  fill(ui.list(), whole, ink(theme.raised), kCorner + 2);
  for (const StageOffer& offer : stage.offers) {
    if (offer.item.hovered) fill(ui.list(), offer.box, ink(theme.hover), kCorner + 2);
    draw_text(ui.list(), offer_pen(stage, offer.command ? theme.text : theme.muted), offer.box.center(),
              offer.label, Align::Center);
    if (offer.item.focused) ui.ring(offer.box);
  }
  outline(ui.list(), whole, ink(theme.accent), kCorner + 2);
}

}  // namespace raftarium::viz
