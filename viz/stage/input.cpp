// Everything that the pointer can do on the stage.

#include <algorithm>
#include <cmath>

#include "lab/telling/message_words.h"
#include "viz/actions/acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kDragStarts = 5;  // px until a press becomes a drag
constexpr float kCutReach = 26;   // px added to both ends of a stroke
constexpr float kLinkReach = 8;   // px from a link within which a click counts for it
constexpr double kHoldS = 0.5;    // a press this long opens the menu

// The link direction closest to `at`, or null if none is near.
const LinkView* link_beside(const Stage& stage, Vec2 at) {
  const LinkView* found = nullptr;
  float nearest = kLinkReach;
  for (const LinkView& link : stage.frame.links) {
    const Route* route = route_of(stage, link.from, link.to);
    if (route == nullptr) continue;
    const Passing<Vec2> points = route->curve.points();
    const float away = distance_to(at, Polyline(points.begin(), points.end()));
    if (away >= nearest) continue;
    nearest = away;
    found = &link;
  }
  return found;
}

// In the reader's turn a message is drawn as a whole arrow, all of which can be clicked.
const MessageView* message_beside(const Stage& stage, Vec2 at) {
  const MessageView* found = nullptr;
  float nearest = reach_of(stage, 2 * kMessageRadius);
  for (const MessageView& view : stage.frame.messages) {
    const Route* route = route_of(stage, view.message.from, view.message.to);
    if (route == nullptr) continue;
    const Passing<Vec2> points = route->curve.points();
    const float away = distance_to(at, Polyline(points.begin(), points.end()));
    if (away < std::exchange(nearest, std::min(nearest, away))) found = &view;
  }
  return found;
}

void ask_about_link(Selection& selection, const LinkView& link, Vec2 at) {
  selection.menu.link = {link.from, link.to};
  selection.select_link(selection.menu.link);
  selection.ask_for_menu(MenuPage::Link, raft::kNone, at);
}

// Opens the menu of the thing under the pointer, or of the network.
void ask_for_menu(const Stage& stage, const Hovered& hovered, Vec2 at) {
  Selection& selection = stage.selection;
  selection.stage.gesture = {};
  selection.stage.offers_for = {};
  if (hovered.member != SIZE_MAX) {
    const raft::NodeId member = stage.frame.members[hovered.member].id;
    selection.ask_for_menu(MenuPage::Acts, member, at);
    selection.select(member);
  } else if (hovered.message != nullptr) {
    selection.menu.message = hovered.message->id;
    selection.select_message(hovered.message->id);
    selection.ask_for_menu(MenuPage::Message, raft::kNone, at);
  } else if (hovered.request != nullptr) {
    choose_request(*hovered.request->request, selection);
    selection.ask_for_menu(MenuPage::Ask, raft::kNone, at);
  } else if (hovered.link_end != nullptr) {
    ask_about_link(selection, *hovered.link_end, at);
  } else if (hovered.site != nullptr) {
    ask_about_site(stage, *hovered.site, at);
  } else if (const LinkView* link = hovered.cut == nullptr ? link_beside(stage, at) : nullptr) {
    ask_about_link(selection, *link, at);
  } else {
    selection.ask_for_menu(MenuPage::Acts, raft::kNone, at);
  }
}

// The wheel zooms around the pointer. Dragging with the middle button, or with Shift, moves the view.
void zoom_and_pan(const Stage& stage, const Item& item, Vec2 pointer) {
  StageView& view = stage.selection.stage;
  const ImGuiIO& io = ImGui::GetIO();
  if (item.hovered && io.MouseWheel != 0 && stage.selection.stage.gesture.kind == Gesture::Kind::None) {
    const Vec2 place = stage.place_of(pointer);
    view.zoom = std::clamp(view.zoom * std::exp2(io.MouseWheel * 0.25F), 1.0F, StageView::kMostZoom);
    view.pan = pointer - stage.area.center() - (place - stage.area.center()) * view.zoom;
  }
  const bool grabbed = item.hovered && ImGui::IsMouseDragging(ImGuiMouseButton_Middle, 0);
  if (grabbed) view.pan = view.pan + vec(io.MouseDelta);
  // Measured from the start of the drag, because a quick drag may end between two pictures.
  const Gesture& gesture = stage.selection.stage.gesture;
  if (gesture.kind == Gesture::Kind::Pan) view.pan = gesture.grip + pointer - gesture.start;
  // Keeps a part of the field in sight.
  const Vec2 most = Vec2{stage.area.w, stage.area.h} * ((view.zoom - 1) * 0.6F);
  view.pan = {std::clamp(view.pan.x, -most.x, most.x), std::clamp(view.pan.y, -most.y, most.y)};
}

// For messages on top of each other: clicking the selected one selects the next.
std::uint64_t next_under(const Stage& stage, const MessageView& message) {
  const std::vector<MessageView>& all = stage.frame.messages;
  // The label of the selected one may have given way to its buttons, so their places on the link count.
  const auto on_link = [&](const MessageView& one) {
    return stage.message_at.at(static_cast<std::size_t>(&one - all.data()));
  };
  const auto here = [&](const MessageView& other) { return length(on_link(other) - on_link(message)) < 1; };
  const auto selected =
      std::ranges::find_if(all, [&](const MessageView& m) { return m.id == stage.selection.message; });
  if (selected == all.end() || !here(*selected)) return message.id;
  const auto next = std::find_if(selected + 1, all.end(), here);
  return next != all.end() ? next->id : std::ranges::find_if(all, here)->id;
}

void click(const Stage& stage, const Stage* logs, const Hovered& hovered, CommandSink& commands) {
  if (hovered.client != nullptr) return choose_client_message(stage, *hovered.client);
  Selection& selection = stage.selection;
  selection.stage.offers_for = {};
  stage.kept.bar = {};
  stage.kept.client_message.reset();
  // A click that closes a server's buttons must not cut a link that it happens to hit.
  const bool only_closes = !stage.offers.empty() && hovered.link_end != nullptr;
  if (logs != nullptr && logs->area.contains(vec(ImGui::GetIO().MousePos)))
    return click_on_logs_beside(*logs);
  if (only_closes) return selection.clear();
  if (hovered.member != SIZE_MAX) {
    selection.select(stage.frame.members[hovered.member].id);
    selection.stage.offers_for = selection.subject();
  } else if (const MessageView* message =
                 selection.guide.moves ? message_beside(stage, vec(ImGui::GetIO().MousePos)) : nullptr) {
    selection.select_message(message->id);
    selection.stage.offers_for = selection.subject();
  } else if (hovered.message != nullptr) {
    selection.select_message(next_under(stage, *hovered.message));
    selection.stage.offers_for = selection.subject();
    // Otherwise it would arrive before the user has chosen.
    if (stage.ui.live()) commands.steer(cmd::TogglePlay{});
  } else if (hovered.request != nullptr) {
    choose_mark(stage, *hovered.request);
    if (stage.ui.narrow()) selection.open(Tab::Member);
  } else if (hovered.link_end != nullptr && stage.ui.narrow()) {
    // A tap is too imprecise to cut a link at once.
    ask_for_menu(stage, hovered, link_end(stage, *hovered.link_end));
  } else if (hovered.link_end != nullptr) {
    sim::Command command;
    command.kind = hovered.link_end->cut ? sim::Command::Kind::Heal : sim::Command::Kind::Cut;
    command.node = hovered.link_end->from;
    command.peer = hovered.link_end->to;
    commands.act(std::move(command));
  } else if (hovered.cut != nullptr) {
    commands.act(heal_border(stage.kept.sides, static_cast<std::size_t>(hovered.cut->group_a),
                             static_cast<std::size_t>(hovered.cut->group_b)));
  } else if (hovered.site != nullptr) {
    ask_about_site(stage, *hovered.site, vec(ImGui::GetIO().MousePos));
  } else if (!stage.rows || !stage.matrix.clip.contains(vec(ImGui::GetIO().MousePos)) ||
             !click_on_logs(stage.matrix, selection)) {
    selection.clear();
  }
}

// Name of the action for Ui::counts(), so that the second half of a double click does not undo the first.
const char* what_click_does(const Hovered& hovered) {
  if (hovered.link_end == nullptr) return hovered.cut != nullptr ? "stage.heal" : "stage";
  return hovered.link_end->cut ? "stage.heal" : "stage.cut";
}

// The island into whose region a dragged member has been moved, or -1 if it is still in its own.
int island_across(const Stage& stage, const Gesture& gesture, Vec2 to) {
  const std::size_t member = stage.index_of(gesture.member);
  const IslandRegion* region = region_at(stage, nearest_in(stage.area.inset(1, 1), to));
  if (member >= stage.island.size() || region == nullptr) return -1;
  const auto island = static_cast<int>(region->island);
  return island == stage.island[member] ? -1 : island;
}

// The places between which a stroke cuts. A line between two rows cuts them apart wherever it is drawn.
std::vector<Vec2> places_for(const Stage& stage, const Polyline& stroke) {
  std::vector<Vec2> places = stage.at;
  const Vec2 way = stroke.back() - stroke.front();
  for (Vec2& place : places) {
    if (stage.rows && std::fabs(way.x) > std::max(kCutReach, std::fabs(way.y)))
      place.x = stroke.front().x + way.x / 2;
  }
  return places;
}

void press_and_drag(Stage& stage, const Stage* logs, const Hovered& hovered, const Item& item, Vec2 pointer,
                    CommandSink& commands) {
  Gesture& gesture = stage.selection.stage.gesture;
  if (item.held && gesture.kind == Gesture::Kind::None && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
    gesture = {};
    gesture.kind = Gesture::Kind::Press;
    gesture.start = pointer;
    if (hovered.member != SIZE_MAX) {
      gesture.member = stage.frame.members[hovered.member].id;
      gesture.grip = stage.at[hovered.member] - pointer;
    } else if (ImGui::GetIO().KeyShift) {
      gesture.kind = Gesture::Kind::Pan;
      gesture.grip = stage.selection.stage.pan;
    }
  }
  if (gesture.kind == Gesture::Kind::Press && length(pointer - gesture.start) > kDragStarts) {
    gesture.kind = gesture.member == raft::kNone ? Gesture::Kind::DrawCut : Gesture::Kind::MoveMember;
    gesture.stroke = {gesture.start};
  }
  // The first picture after a press may have taken long, so its time does not count as holding.
  if (gesture.kind == Gesture::Kind::Press && item.held && !ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
    gesture.held_s += stage.ui.real_s();
    if (gesture.held_s >= kHoldS) {
      ask_for_menu(stage, hovered, pointer);
      return;
    }
  }
  // A quick drag may end between two pictures, so the position at its end counts too.
  if (gesture.kind == Gesture::Kind::MoveMember && !stage.rows) {
    Vec2 to = stage.place_of(pointer + gesture.grip);
    keep_inside(to, stage.area, stage.plain_radius);
    stage.selection.stage.placed[gesture.member.value()] = {(to.x - stage.area.x) / stage.area.w,
                                                            (to.y - stage.area.y) / stage.area.h};
  }
  if (gesture.kind == Gesture::Kind::DrawCut && length(pointer - gesture.stroke.back()) > 4) {
    gesture.stroke.push_back(pointer);
  }
  if (item.held || gesture.kind == Gesture::Kind::None) return;
  if (gesture.kind == Gesture::Kind::Press && stage.ui.counts(what_click_does(hovered)))
    click(stage, logs, hovered, commands);
  if (gesture.kind == Gesture::Kind::DrawCut) {
    for (sim::Command& command :
         commands_for_stroke(stage.frame, gesture.stroke, places_for(stage, gesture.stroke), kCutReach,
                             stage.selection.offers(sim::Command::Kind::Partition))) {
      commands.act(std::move(command));
    }
  }
  if (gesture.kind == Gesture::Kind::MoveMember) {
    const std::size_t member = stage.index_of(gesture.member);
    const int to = island_across(stage, gesture, pointer + gesture.grip);
    if (to >= 0 && member < stage.island.size() && to != stage.island[member]) {
      commands.act(move_to_island(stage.kept.sides, gesture.member, static_cast<std::size_t>(to)));
      stage.selection.stage.placed.erase(gesture.member.value());  // its new region makes room for it
    }
  }
  gesture = {};
}

void draw_gesture(const Stage& stage) {
  const Gesture& gesture = stage.selection.stage.gesture;
  ImDrawList* list = stage.ui.list();
  const Theme& theme = stage.ui.theme();
  if (gesture.kind == Gesture::Kind::MoveMember) {
    const std::size_t member = stage.index_of(gesture.member);
    if (member >= stage.at.size() || island_across(stage, gesture, stage.at[member]) < 0) return;
    dashed_circle(list, stage.at[member], outer_radius(stage.radius) + 6, ink(theme.bad), 2);
    const Vec2 below = stage.at[member] + Vec2{0, outer_radius(stage.radius) + 22};
    draw_text(list, stage.ui.medium(stage.small, theme.bad), below, "joins this side", Align::Center);
    return;
  }
  if (gesture.kind != Gesture::Kind::DrawCut) return;
  dashed(list, gesture.stroke, ink(theme.bad), 2.5F, 8, 5);
  const std::size_t count = stage.at.size();
  const Severed severed = sever(gesture.stroke, places_for(stage, gesture.stroke),
                                std::vector<bool>(count * count, true), kCutReach);
  for (const auto& [i, j] : severed.links) {
    line(list, stage.at[static_cast<std::size_t>(i)], stage.at[static_cast<std::size_t>(j)],
         ink(theme.bad, 0.45F), 2);
  }
}

void hint(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  if (ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen || ui.popup_is_open()) return;
  if (hint_of_badge(stage, vec(ImGui::GetIO().MousePos))) return;
  if (hovered.link_end != nullptr) {
    const LinkView& link = *hovered.link_end;
    const Words what = link_name(stage.frame, link.from, link.to);
    ui.tooltip_now(link.cut ? text::kHealLink : text::kCutLink, what);
  } else if (hovered.cut != nullptr) {
    ui.tooltip_now("Click to heal this cut, or drag a server across it.", "H heals all");
  } else if (hovered.message != nullptr) {
    if (hovered.message->id == stage.kept.bar.subject.message)
      return;  // it would cover the message's buttons
    const raft::Message& m = hovered.message->message;
    const Words way = link_name(stage.frame, m.from, m.to) + "  ";
    ui.tooltip_now(lab::voice_of(m), way + label_of(stage.frame, *hovered.message) +
                                         (hovered.message->doomed ? ", " : "") +
                                         fate_in_words(*hovered.message));
  } else if (hovered.request != nullptr) {
    hint_of_mark(stage, *hovered.request);
  } else if (hovered.site != nullptr &&
             hovered.site->name.inset(-12, -6).contains(vec(ImGui::GetIO().MousePos))) {
    hint_of_site(stage, *hovered.site);
  }
}

// Labels of waiting messages and Heal come first, then members, then whatever is nearest. At equal distances a message
// wins over a request, a request over the end of a link, and that over a cut.
Hovered pick(const Stage& stage, Vec2 pointer) {
  for (const WaitingStack& stack : stage.stacks) {
    if (stack.box.empty() || !stack.box.inset(-2, -2).contains(pointer)) continue;
    return stack.message != nullptr ? Hovered{.message = stack.message} : Hovered{.client = &stack};
  }
  for (const Border& cut : stage.kept.cuts) {
    if (heal_button(stage, cut).contains(pointer)) return {.cut = &cut};
  }
  Hovered hovered;
  float nearest = reach_of(stage, stage.radius);
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const float away = length(pointer - stage.at[i]);
    if (away > nearest) continue;
    nearest = away;
    hovered.member = i;
  }
  if (hovered.member != SIZE_MAX) return hovered;
  if (stage.leading.message != nullptr && stage.placer.placed(stage.leading.handle).box.contains(pointer))
    return {.message = stage.leading.message};
  nearest = reach_of(stage, kMessageRadius);
  for (const MessageView& message : stage.frame.messages) {
    const float away = length(pointer - message_at(stage, message));
    if (away > nearest) continue;
    nearest = away;
    hovered.message = &message;
  }
  for (const WaitingStack& stack : stage.stacks) {
    if (stack.client == nullptr || length(pointer - stack.at) >= nearest) continue;
    nearest = length(pointer - stack.at);
    hovered = {.client = &stack};
  }
  if (hovered.message == nullptr && hovered.client == nullptr) nearest = reach_of(stage, kRequestRadius);
  for (const RequestMark& mark : stage.asked) {
    const float away = length(pointer - mark.at);
    if (away >= nearest) continue;
    nearest = away;
    hovered = {};
    hovered.request = &mark;
  }
  nearest = std::min(nearest, reach_of(stage, kLinkEndRadius));
  for (const LinkView& link : stage.frame.links) {
    const float away = length(pointer - link_end(stage, link));
    if (away >= nearest) continue;
    nearest = away;
    hovered = {};
    hovered.link_end = &link;
  }
  nearest = std::min(nearest, reach_of(stage, kCutRadius));
  for (const Border& cut : stage.kept.cuts) {
    const float away = distance_to(pointer, cut.line);
    if (away >= nearest) continue;
    nearest = away;
    hovered = {};
    hovered.cut = &cut;
  }
  // The ends of links are not drawn until the pointer is near, so a site's name wins over them.
  for (const SiteBox& site : stage.sites) {
    const Rect& box = hovered.link_end != nullptr ? site.name : site.box;
    if (hovered.message == nullptr && hovered.request == nullptr && hovered.client == nullptr &&
        site.server != SIZE_MAX && box.contains(pointer))
      return {.site = &site};
  }
  return hovered;
}

// A pointer that rests where messages pass is not after one.
bool aims_at_message(const Stage& stage, Vec2 pointer) {
  constexpr float kNear = 28;  // px
  constexpr double kRestS = 0.8;
  double& rests_s = stage.kept.pointer_rests_s;
  rests_s = vec(ImGui::GetIO().MouseDelta) == Vec2{} ? rests_s + stage.ui.real_s() : 0;
  return rests_s < kRestS &&
         std::ranges::any_of(stage.message_at, [&](Vec2 at) { return length(at - pointer) < kNear; });
}

}  // namespace

float reach_of(const Stage& stage, float radius) {
  return stage.ui.narrow() ? std::max(radius + 10, kTouchTarget / 2) : radius + 4;
}

StageInput take_input(Stage& stage, const Stage* logs, CommandSink& commands) {
  StageInput input;
  list_stage(stage);
  press_offers(stage, commands);
  input.lists = walk_stage(stage);
  input.client = client_item(stage, commands);
  draw_membership(stage, commands);
  input.stage = stage.ui.item("stage", stage.panel, false);
  const Vec2 pointer = vec(ImGui::GetIO().MousePos);
  const bool is_on_logs = logs != nullptr && logs->area.contains(pointer);
  if ((input.stage.hovered || input.stage.held) && !is_on_logs) input.hovered = pick(stage, pointer);
  if (!stage.rows && !is_on_logs) zoom_and_pan(stage, input.stage, pointer);
  stage.selection.stage.is_aiming = aims_at_message(stage, pointer) && input.stage.hovered;
  press_and_drag(stage, logs, input.hovered, input.stage, pointer, commands);
  if (!ImGui::IsMouseClicked(ImGuiMouseButton_Right)) return input;
  if (input.client.hovered) {
    stage.selection.ask_for_menu(MenuPage::Ask, raft::kNone, pointer);
  } else if (input.stage.hovered) {
    ask_for_menu(stage, input.hovered, pointer);
  }
  return input;
}

void draw_input(const Stage& stage, const StageInput& input) {
  draw_gesture(stage);
  if (input.stage.hovered && stage.selection.stage.gesture.kind == Gesture::Kind::None)
    hint(stage, input.hovered);
}

}  // namespace raftarium::viz
