// The main actions of a server or a message, as buttons at the place where it was clicked. They stay there,
// and labels give way to them. An action that is no longer possible keeps its place, and is disabled. Only Crash
// and Restart share a place.

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "viz/actions/acts.h"
#include "viz/actions/controls.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr std::array kMainActs{Act::Crash,   Act::Restart, Act::Resume,
                               Act::Isolate, Act::Timeout, Act::Propose};
constexpr double kLateClickS =
    0.5;  // a click this soon after a button has changed was meant for the old one

Pen offer_pen(const Stage& stage, Rgb color = 0) { return stage.ui.medium(stage.small, color); }

bool is_isolated(const Frame& frame, raft::NodeId id) {
  return std::ranges::all_of(
      frame.links, [&](const LinkView& link) { return link.cut || (link.from != id && link.to != id); });
}

std::uint32_t bit_of(Act act) { return 1U << static_cast<unsigned>(act); }

std::uint32_t possible_acts(const Stage& stage, const MemberView& member) {
  std::uint32_t acts = 0;
  for (const Act act : acts_for(member)) acts |= bit_of(act);
  if (is_isolated(stage.frame, member.id)) acts &= ~bit_of(Act::Isolate);
  if (stage.client.empty()) acts &= ~bit_of(Act::Propose);
  return acts;
}

bool is_free_play(const Stage& stage) { return stage.frame.editable && !stage.selection.guide.leads(); }

// A tear is offered only while the disks are in view.
void add_disk_offers(Stage& stage, const MemberView& member, bool is_opening) {
  using Kind = sim::Command::Kind;
  OfferBar& bar = stage.kept.bar;
  const bool runs = member.process == Process::Running;
  if (is_opening && runs && is_free_play(stage)) {
    bar.has_snapshot = !stage.ui.narrow();  // or the bar would cover other servers
    bar.has_tear = shows_disks(stage);
  }
  if (bar.has_snapshot)
    stage.offers.push_back({"offer.snapshot", "Snapshot", about(Kind::Snapshot, member.id),
                            runs && member.status.applied > member.saved_index});
  if (bar.has_tear)
    stage.offers.push_back({"offer.tear_write", "Tear a write", about(Kind::TearWrite, member.id), runs});
}

void add_read_offer(Stage& stage, const MemberView& member, bool is_opening) {
  OfferBar& bar = stage.kept.bar;
  if (is_opening) bar.has_read = (bar.acts & bit_of(Act::Propose)) != 0 && !stage.selection.guide.plain;
  if (bar.has_read)
    stage.offers.push_back(
        {"offer.read", "Read", next_read(stage.frame, member.id), member.process == Process::Running});
}

void add_timer_offers(Stage& stage, const MemberView& member, bool is_opening) {
  OfferBar& bar = stage.kept.bar;
  const std::vector<Offer> now =
      stage.frame.waiting.is_shown ? timer_offers(stage.frame, member) : std::vector<Offer>();
  if (is_opening) bar.timers = now;
  for (const Offer& offer : bar.timers) {
    stage.offers.push_back({Words("offer.") + offer.name, Words(offer.label), offer.command,
                            std::ranges::contains(now, offer.command, &Offer::command)});
  }
}

void add_member_offers(Stage& stage, const MemberView& member, bool is_opening) {
  OfferBar& bar = stage.kept.bar;
  const bool is_down = member.process == Process::Crashed;
  if (is_down != std::exchange(bar.is_down, is_down) && !is_opening) bar.swapped_s = ImGui::GetTime();
  const std::uint32_t possible = possible_acts(stage, member);
  for (const Act act : kMainActs) {
    const bool is_power = act == Act::Crash || act == Act::Restart;
    const std::uint32_t bit = bit_of(is_power ? Act::Crash : act);
    const bool is_possible = (possible & bit_of(act)) != 0;
    if ((!is_possible && (is_opening || is_power)) || (!is_opening && (bar.acts & bit) == 0)) continue;
    sim::Command command = command_for(stage.frame, act, member.id);
    const bool is_enabled = is_possible && stage.selection.offers(command.kind);
    if (is_opening && !is_enabled) continue;
    bar.acts |= bit;
    const Control& control = control_of(act);
    stage.offers.push_back(
        {Words("offer.") + control.name, control.words(), std::move(command), is_enabled, is_power});
  }
  add_read_offer(stage, member, is_opening);
  add_timer_offers(stage, member, is_opening);
  add_disk_offers(stage, member, is_opening);
}

// In the reader's turn, the bar has only the moves.
void add_moves(Stage& stage, raft::NodeId server, raft::NodeId to = raft::kNone) {
  for (const lab::Move& move : *stage.selection.guide.moves) {
    if (move.server == server && move.to == to)
      stage.offers.push_back(
          {Words("offer.") + sim::describe(move.action), move.kind().button, command_of(move)});
    if (move.to == server && to == raft::kNone)
      stage.offers.push_back({"offer.drop." + digits(move.server.value()),
                              Words(move.label(stage.frame.names)), command_of(move)});
  }
  const char* none = stage.selection.guide.moves->empty() ? "No move now" : "No move here";
  if (stage.offers.empty()) stage.offers.push_back({"offer.none", none, std::nullopt, false});
}

// Returns where the thing is, or nullopt if it has gone.
std::optional<Vec2> add_offers(Stage& stage, bool is_opening) {
  const Subject subject = stage.selection.subject();
  if (const WaitingStack* stack = chosen_client_stack(stage)) {
    for (const Offer& offer : client_message_offers(*stack->client))
      stage.offers.push_back({Words("offer.") + offer.name, Words(offer.label), offer.command});
    return stack->at;
  }
  for (const MessageView& message : stage.frame.messages) {
    if (message.id != subject.message) continue;
    if (stage.selection.guide.moves) {
      add_moves(stage, message.message.from, message.message.to);
      return message_at(stage, message);
    }
    for (const Offer& offer : message_offers(stage.frame, message)) {
      const sim::Command::Kind kind = offer.command.kind;
      if (kind == sim::Command::Kind::Deliver || kind == sim::Command::Kind::Drop)
        stage.offers.push_back(
            {Words("offer.") + offer.name, Words(offer.label), offer.command, !message.is_held});
    }
    return message_at(stage, message);
  }
  const MemberView* member = find_member(stage.frame, subject.member);
  if (member == nullptr) return std::nullopt;
  stage.selection.guide.moves ? add_moves(stage, member->id)
                              : add_member_offers(stage, *member, is_opening);
  return stage.at[stage.index_of(member->id)];
}

// Gives the buttons their boxes, in lines of equal width. Returns the size of the bar.
Vec2 arrange_offers(Stage& stage, std::size_t lines, Vec2 corner = {}) {
  const float height = stage.ui.narrow() ? kTouchTarget : 32 * stage.scale();
  const float padding = stage.ui.narrow() ? 14 : 20;
  const std::size_t in_a_line = (stage.offers.size() + lines - 1) / lines;
  Passing<float> widths(lines, 0);
  for (std::size_t i = 0; i < stage.offers.size(); ++i) {
    StageOffer& offer = stage.offers[i];
    const std::size_t line = i / in_a_line;
    const std::string_view widest =
        offer.is_power ? control_of(Act::Restart).words() : std::string_view(offer.label);
    offer.box = {widths[line], height * static_cast<float>(line),
                 std::max(kTouchTarget, text_width(offer_pen(stage), widest) + padding), height};
    widths[line] += offer.box.w;
  }
  const float width = *std::ranges::max_element(widths);
  for (std::size_t i = 0; i < stage.offers.size(); ++i) {
    Rect& box = stage.offers[i].box;
    const float stretch = width / widths[i / in_a_line];
    box = Rect{box.x * stretch, box.y, box.w * stretch, box.h}.moved(corner);
  }
  return {width, height * static_cast<float>(lines)};
}

// Like a menu, the bar may cover things: rather labels than logs, and rather those than what can be clicked.
float cost_of_covering(const Stage& stage, const Rect& box, Vec2 subject, float radius) {
  float cost = stage.placer.is_free(box) ? 0 : 60;
  if (distance_to(subject, box) < radius) cost += 5000;
  for (const Vec2 server : stage.at) {
    if (const float depth = stage.radius - distance_to(server, box); depth > 0) cost += 100 + 10 * depth;
    if (box.contains(server)) cost += 1000;
  }
  for (const Rect& button :
       {stage.client, stage.switcher, stage.disks_button, stage.add_server, stage.remove_server}) {
    if (!button.empty() && overlap(button, box)) cost += 200;
  }
  if (!stage.stacks.empty() && !stage.placer.is_free(box)) cost += 30;
  for (const WaitingStack& stack : stage.stacks) {
    if (overlap(stack.box, box)) cost += 150;
  }
  const Priority least = stage.kept.bar.subject.message != 0 ? Priority::Message : Priority::Count;
  for (const LastPlace& label : stage.kept.last_places) {
    if (label.priority <= least && !label.box.empty() && overlap(label.box.inset(-2, -2), box)) cost += 25;
  }
  return cost;
}

// A phone's rows leave no room beside a server, and the reader needs its log to choose a move.
bool place_after_log(Stage& stage) {
  OfferBar& bar = stage.kept.bar;
  const MemberView* member = find_member(stage.frame, bar.subject.member);
  if (!stage.ui.narrow() || !stage.rows || !stage.selection.guide.moves || member == nullptr) return false;
  const float x = stage.matrix.x(member->status.last_index + 1) + 6;
  const float y = stage.matrix.row_of(stage.index_of(member->id)).center().y;
  for (bar.lines = 1; bar.lines <= stage.offers.size(); ++bar.lines) {
    const Vec2 size = arrange_offers(stage, bar.lines);
    bar.box = stage.placer.inside(box_around({x + size.x / 2, y}, size));
    if (x + size.x <= stage.area.right()) return true;
  }
  return false;
}

// Towards the middle first, where nothing else has a fixed position.
void place_bar(Stage& stage, Vec2 at) {
  constexpr std::array<Vec2, 13> kSides{{{0, 1},
                                         {1, 0},
                                         {0.4F, 1},
                                         {0.75F, 0.9F},
                                         {1, 0.4F},
                                         {0, -1},
                                         {-1, 0},
                                         {0.75F, -0.9F},
                                         {1, -0.4F},
                                         {-0.75F, 0.9F},
                                         {0, 1.4F},
                                         {0, -1.4F},
                                         {0, -1.8F}}};
  OfferBar& bar = stage.kept.bar;
  const auto stack = std::ranges::find(stage.stacks, at, &WaitingStack::at);
  const bool is_of_message = bar.subject.message != 0 || stack != stage.stacks.end();
  const float radius = is_of_message ? kMessageRadius : stage.radius;
  const Vec2 away =
      stack != stage.stacks.end()
          ? Vec2{stack->box.w / 2 + 8, stack->box.h / 2 + 8}
          : Vec2{1, 1} * (is_of_message ? 18 * stage.scale() : outer_radius(stage.radius) + 4);
  const float down = at.y <= stage.area.center().y ? 1 : -1;
  const float right = at.x <= stage.area.center().x ? 1 : -1;
  float best = std::numeric_limits<float>::max();
  float rank = 0;
  const std::size_t count = stage.offers.size();
  for (std::size_t lines = count > 6 ? 2 : 1; lines <= (count > 6 ? 3U : count > 3 ? 2U : 1U); ++lines) {
    const Vec2 size = arrange_offers(stage, lines);
    const Vec2 step{right * (away.x + size.x / 2), down * (away.y + size.y / 2)};
    for (const Vec2 side : kSides) {
      const Rect box = stage.placer.inside(box_around(at + Vec2{side.x * step.x, side.y * step.y}, size));
      const float cost =
          rank++ + cost_of_covering(stage, box, at, radius) + (size.x > stage.area.w ? 1e4F : 0);
      if (cost >= best) continue;
      best = cost;
      bar.box = box;
      bar.lines = lines;
    }
  }
}

Rect box_of_offers(const Stage& stage) {
  return bounds_of(stage.offers.front().box, stage.offers.back().box);
}

}  // namespace

void lay_out_offers(Stage& stage) {
  const StageView& view = stage.selection.stage;
  OfferBar& bar = stage.kept.bar;
  const bool is_wanted =
      view.offers_actions && view.offers_for != Subject{} && view.offers_for == stage.selection.subject() &&
      view.gesture.kind != Gesture::Kind::MoveMember && view.gesture.kind != Gesture::Kind::DrawCut;
  const bool is_opening = bar.subject != view.offers_for;
  if (is_opening) bar = {};
  const bool was_down = bar.is_down;
  const std::optional<Vec2> at = is_wanted ? add_offers(stage, is_opening) : std::nullopt;
  // A folded bar has done its work when the server runs again.
  if (bar.is_folded && was_down && !bar.is_down) {
    stage.selection.stage.offers_for = {};
    stage.offers.clear();
  }
  bar.subject = at ? view.offers_for : Subject{};
  if (bar.subject == Subject{}) return;
  std::erase_if(

      stage.offers, [&](const StageOffer& offer) {
        return offer.command && !stage.selection.allows(offer.command->kind);
      });
  // An exercise that is only to be watched offers nothing, and others may allow nothing at a client's message.
  const bool is_watched = stage.selection.guide.allowed_acts == std::uint64_t{0};
  if (!is_watched && !stage.selection.guide.moves && !stage.kept.client_message)
    stage.offers.push_back({"offer.more", "More …", std::nullopt});
  if (is_watched || stage.offers.empty()) {
    bar.subject = {};
    return;
  }
  const OfferBar::View now{stage.area, stage.rows, view.zoom, view.pan};
  const bool follows = !is_opening && (bar.view != now || (bar.follows && !(*bar.follows == *at)));
  if ((is_opening || follows) && !place_after_log(stage)) place_bar(stage, *at);
  bar.view = now;
  bar.follows = follows ? at : std::nullopt;
  arrange_offers(stage, bar.lines, bar.box.min());
  if (bar.is_folded) stage.offers.resize(1);
  stage.placer.reserve(box_of_offers(stage));
}

void press_offers(Stage& stage, CommandSink& commands) {
  Selection& selection = stage.selection;
  OfferBar& bar = stage.kept.bar;
  for (StageOffer& offer : stage.offers) {
    offer.item = stage.ui.item(offer.name, offer.box);
    stage.ui.call(offer.label);
    stage.ui.listed().disabled = !offer.is_enabled;
    if (!offer.item.clicked || !offer.is_enabled) continue;
    if (offer.is_power && ImGui::GetTime() < bar.swapped_s + kLateClickS) continue;
    // The other buttons would cover what the crash causes.
    bar.is_folded = offer.is_power && !bar.is_down && is_free_play(stage);
    if (!bar.is_folded) selection.stage.offers_for = {};
    selection.menu.wanted = !offer.command;
    if (offer.command) commands.act(*offer.command);
  }
}

void draw_offers(const Stage& stage) {
  if (stage.offers.empty()) return;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Rect whole = box_of_offers(stage);
  fill(ui.list(), whole, ink(theme.raised), kCorner + 2);
  for (const StageOffer& offer : stage.offers) {
    const Faded faded(ui, offer.is_enabled ? 1 : 0.4F);
    if (offer.item.hovered && offer.is_enabled) fill(ui.list(), offer.box, ink(theme.hover), kCorner + 2);
    draw_text(ui.list(), offer_pen(stage, offer.command ? theme.text : theme.muted), offer.box.center(),
              offer.label, Align::Center);
    if (offer.item.focused) ui.ring(offer.box);
  }
  outline(ui.list(), whole, ink(theme.accent), kCorner + 2);
}

}  // namespace raftarium::viz
