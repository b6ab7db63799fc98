#include "viz/panels/compare/side_by_side.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/settings/settings_parts.h"
#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {
namespace {

constexpr std::array kSideLetters{"A", "B"};
// Heights of a run's heading in px. On a phone, the sentence under the title has two lines.
constexpr float kHighHeading = 58;
constexpr float kTwoLineHeading = 52;
constexpr float kLowHeading = 38;

// Messages have other numbers in each run, so an act on one makes its run the current one first.
class ActsOfOther : public CommandSink {
 public:
  explicit ActsOfOther(CommandSink& both) : both_(both) {}
  void act(sim::Command command) override {
    if (command.message != 0) both_.steer(cmd::FocusOtherRun{});
    both_.act(std::move(command));
  }
  void steer(Steering steering) override { both_.steer(std::move(steering)); }

 private:
  CommandSink& both_;
};

raft::Term highest_term(const Frame& frame) {
  raft::Term highest;
  for (const MemberView& member : frame.members) highest = std::max(highest, member.status.hard_state.term);
  return highest;
}

lab::LeaderChange leadership_of(const SideView& side) {
  lab::LeaderChange now;
  for (const lab::LeaderChange& change : side.leaders) {
    if (change.event <= side.frame->event) now = change;
  }
  return now;
}

// The newest line of the story that tells of a turning point or of the end of a leadership.
std::string_view last_turn_of(const SideView& side) {
  const Frame& frame = *side.frame;
  const std::uint64_t change_event = leadership_of(side).event;
  const auto turn = std::ranges::find_if(
      frame.story | std::views::reverse,
      [&](const lab::StoryLine& line) { return line.turns || line.event == change_event; });
  if (turn != frame.story.rend()) return turn->what;
  return frame.story.empty() ? std::string_view() : frame.story.back().what;
}

// Says what is different in this run. Both runs often have the same last turn, such as a healed network. The run whose
// leadership is older then says that it has lasted.
Words caption_of(const SideView& side, const SideView& other) {
  const lab::LeaderChange own = leadership_of(side);
  const bool has_lasted = own.leader != raft::kNone && own.term < highest_term(*other.frame) &&
                          own.term == highest_term(*side.frame) &&
                          own.time_us < leadership_of(other).time_us;
  if (!has_lasted) return Words(last_turn_of(side));
  return server_name(*side.frame, own.leader) + " still leads term " + digits(own.term.value()) + ". " +
         last_turn_of(side);
}

void draw_side_heading(const SideView& side, const SideView& other, std::size_t which, Ui& ui, Rect area) {
  const Theme& theme = ui.theme();
  area = area.inset(ui.narrow() ? 10 : 20, 0);
  const bool is_low = area.h < kHighHeading;
  const Pen title = ui.semibold(is_low ? type::kBody : type::kLarge + 1, theme.text);
  const Pen story =
      ui.regular(is_low ? type::kSmall : type::kBody, side.frame->broken.empty() ? theme.muted : theme.bad);
  const bool is_copy = side.title.empty() && which == 1;
  const Frame& frame = *side.frame;
  const bool was_resized = other.frame->cluster->members != frame.cluster->members && frame.cluster_now &&
                           frame.cluster_now->members != frame.cluster->members;
  const Words words = Words(kSideLetters.at(which)) + "   " +
                      (is_copy ? "The same as A" : side.title.c_str()) +
                      (was_resized ? " at the start" : "");
  const float height = is_low ? kLowHeading : area.h;
  draw_text(ui.list(), title, {area.x, area.y + height * 0.36F}, fitted(title, words, area.w));
  draw_wrapped(
      ui.list(), story, {area.x, area.y + height * 0.78F - story.size / 2}, area.w + 1,
      fitted_lines(story,
                   is_copy ? "Change a setting above. It applies only to B." : caption_of(side, other),
                   area.w, area.h > height ? 2 : 1));
  ui.region("side.heading", area);
}

// Fewer elections are better, but none at all is not.
bool is_worse(const lab::OutcomeRow& row, const lab::OutcomeRow& other) {
  return row.value > other.value && (other.value > 0 || std::string_view(row.key) != "elections_won");
}

// The outcomes that have room, by their keys. Two dialects differ mainly in what they send.
using OutcomeKeys = std::array<std::string_view, 6>;
constexpr OutcomeKeys kUsualOutcomes{"elections_won", "leaderless_us", "slowest_write_us",
                                     "lost_writes",   "violations",    "messages"};
constexpr OutcomeKeys kDialectOutcomes{"messages",    "rejected_appends", "entries_sent",
                                       "lost_writes", "violations",       "slowest_write_us"};

// In a row. The worse value of the two is red.
void draw_outcomes(const SideView& side, const SideView& other, Ui& ui, Rect area) {
  const Theme& theme = ui.theme();
  const bool compares_dialects = side.frame->cluster->dialect != other.frame->cluster->dialect;
  const OutcomeKeys& keys = compares_dialects ? kDialectOutcomes : kUsualOutcomes;
  const auto row_of = [&](const SideView& run, std::size_t i) -> const lab::OutcomeRow& {
    return *std::ranges::find_if(run.outcomes,
                                 [&](const lab::OutcomeRow& row) { return row.key == keys.at(i); });
  };
  const std::size_t count = keys.size();
  const Pen label = ui.regular(type::kSmall, theme.muted);
  ui.region("side.outcomes", area.inset(-4, 0));
  // A row that lacks room leaves out the later outcomes that are zero in both runs, and then the last one.
  float of_first_five = 0;
  for (std::size_t i = 0; i + 1 < count; ++i) of_first_five += text_width(label, row_of(side, i).label) + 8;
  const bool is_brief = of_first_five > area.w;
  const auto label_of = [&](std::size_t i) {
    return is_brief ? row_of(side, i).brief : row_of(side, i).label;
  };
  const auto width_of = [&](std::size_t i) {
    constexpr float kOfValue = 46;  // "gave up"
    return std::max(text_width(label, label_of(i)), i == 1 || i == 2 ? kOfValue : 0) + 8;
  };
  std::vector<bool> is_shown(count, true);
  float wanted = 0;
  for (std::size_t i = 0; i < count; ++i) wanted += width_of(i);
  for (std::size_t i = 3; i < count && wanted > area.w; ++i) {
    is_shown[i] = i + 1 < count && row_of(side, i).value + row_of(other, i).value > 0;
    if (!is_shown[i]) wanted -= width_of(i);
  }
  const float stretch = area.w / wanted;
  for (std::size_t i = 0; i < count; ++i) {
    if (!is_shown[i]) continue;
    const lab::OutcomeRow& row = row_of(side, i);
    // A cluster that is down sends the fewest messages.
    const bool is_judged = compares_dialects || keys.at(i) != "messages";
    const Pen value =
        ui.semibold(type::kBody, is_judged && is_worse(row, row_of(other, i)) ? theme.bad : theme.text);
    const Rect cell = area.cut_left(width_of(i) * stretch);
    draw_text(ui.list(), label, {cell.x, cell.center().y - 8}, fitted(label, label_of(i), cell.w - 4));
    draw_text(ui.list(), value, {cell.x, cell.center().y + 8}, row.text);
  }
}

struct SidesRoom {
  const Sides& sides;
  CommandSink& commands;
  Ui& ui;
  bool can_focus;
  bool needs_logs;
  bool has_captions;       // false if a card tells the story
  std::optional<Tab> tab;  // of a narrow window
};

// The current run is marked, because the side panel is about it.
void draw_side_top(const SidesRoom& room, std::size_t which, const Rect& area) {
  Ui& ui = room.ui;
  const bool is_current = which == room.sides.current;
  fill(ui.list(), area, ink(ui.theme().ground));
  if (room.can_focus && is_current) fill(ui.list(), {area.x, area.y, area.w, 2}, ink(ui.theme().accent));
  if (room.can_focus && !is_current) {
    const Words name = Words("Inspect ") + kSideLetters.at(which);
    const Item it = ui.narrow() ? ui.unseen_item("side.focus", name) : ui.item("side.focus", area);
    ui.call(name);
    if (it.hovered) fill(ui.list(), area, ink(ui.theme().hover));
    if (it.clicked) room.commands.steer(cmd::FocusOtherRun{});
  }
  draw_side_heading(room.sides.runs.at(which), room.sides.runs.at(1 - which), which, ui, area);
}

bool has_entries(const SideView& side) {
  const std::vector<MemberView>& members = side.frame->members;
  return std::ranges::any_of(members, [](const MemberView& one) { return !one.entries.empty(); });
}

void draw_side_caption(const SidesRoom& room, std::size_t which, Selection& selection,
                       CommandSink& commands, const Rect& area) {
  if (area.empty()) return;
  const SideView& side = room.sides.runs.at(which);
  const DecisionMark* decision = shown_decision(*side.frame, selection, room.ui, side.differing.get());
  Caption caption = caption_for(*side.frame, decision, room.ui.live() || room.ui.frozen());
  if (decision != nullptr && decision == side.differing.get())
    caption.why = "A and B differ here. " + caption.why;
  draw_caption(caption, nullptr, selection, commands, room.ui, area);
  if (decision != nullptr) room.ui.region("stage.decision", area);
}

void draw_run(const SidesRoom& room, std::size_t which, Selection& selection, CommandSink& commands,
              Rect area) {
  constexpr float kMinForLogs = 400;  // px of height
  constexpr float kMinStage = 150;
  constexpr float kOutcomesHeight = 40;
  Ui& ui = room.ui;
  const SideView& side = room.sides.runs.at(which);
  const SideView& other = room.sides.runs.at(1 - which);
  const bool is_high = area.h >= kMinForLogs && area.w >= 280;
  const auto servers =
      static_cast<float>(std::max(side.frame->members.size(), other.frame->members.size()));
  draw_side_top(room, which,
                area.cut_top(is_high                        ? kHighHeading
                             : ui.narrow() && area.h >= 240 ? kTwoLineHeading
                                                            : kLowHeading));
  // The logs that a lesson is about take the place of the outcomes, unless the stage has room to spare.
  const bool adds_logs =
      room.needs_logs && !selection.stage.rows && (has_entries(side) || has_entries(other));
  const float logs = !adds_logs ? 0 : 22 + servers * (is_high ? 20.0F : 15.0F);
  const bool has_outcomes = !adds_logs || area.h - logs - kOutcomesHeight >= kMinStage;
  const bool has_only_logs = room.tab == Tab::Logs || (adds_logs && area.h - logs < 20 + 14 * servers);
  Rect below = area.cut_bottom(has_only_logs ? area.h : logs + (has_outcomes ? kOutcomesHeight : 0));
  const Rect caption = area.cut_bottom(room.has_captions && is_high ? caption_height(area) : 0);
  if (area.h > 0)
    draw_stage(*side.frame, selection, commands, ui, area,
               {.gives_hints = false, .shows_logs = !adds_logs, .differing = side.differing.get()});
  draw_side_caption(room, which, selection, commands, caption);
  fill(ui.list(), below, ink(ui.theme().panel));
  line(ui.list(), below.min(), {below.right(), below.y}, ink(ui.theme().line));
  below.cut_top(1);
  if (has_outcomes) draw_outcomes(side, other, ui, below.cut_bottom(kOutcomesHeight - 1).inset(10, 0));
  if (below.h > 1) draw_logs(*side.frame, selection, commands, ui, below);
}

void draw_other_run(const SidesRoom& room, Selection& current, Selection& other, const Rect& area) {
  const std::size_t which = 1 - room.sides.current;
  ActsOfOther acts(room.commands);
  other.member = find_member(*room.sides.runs.at(which).frame, current.member) != nullptr ? current.member
                                                                                          : raft::kNone;
  other.pointed = current.pointed;
  other.pointed_entry = current.pointed_entry;
  other.chosen = current.chosen;
  const raft::NodeId shared = other.member;
  other.stage.rows = current.stage.rows;
  other.stage.shows_disks = current.stage.shows_disks;
  other.stage.hides_disks = current.stage.hides_disks;
  other.stage.offers_actions = current.stage.offers_actions;
  draw_run(room, which, other, acts, area);
  current.stage.rows = other.stage.rows;
  current.stage.shows_disks = other.stage.shows_disks;
  current.stage.hides_disks = other.stage.hides_disks;
  if (other.member != shared || other.chosen != current.chosen) current.select(other.member);
  // Selecting something opens its inspector. A gesture or a menu belongs to this selection until it has ended.
  const bool is_busy = other.stage.gesture.kind != Gesture::Kind::None || !other.open_popup.empty() ||
                       ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopupId);
  if (room.can_focus && other.side == Tab::Member && !is_busy) room.commands.steer(cmd::FocusOtherRun{});
}

// A click goes there.
void draw_first_difference(const Sides& sides, const TimeScale& scale, CommandSink& commands, Ui& ui,
                           const Rect& row) {
  const Theme& theme = ui.theme();
  const float y = row.center().y;
  if (!sides.difference)
    return draw_text(ui.list(), ui.regular(type::kSmall, theme.muted), {row.x, y}, "No difference so far.");
  const Pen pen = ui.medium(type::kSmall, theme.accent);
  const lab::Position& position = sides.difference->positions.at(sides.current);
  const float x = scale.playhead(position.time_us, position.event);
  const std::string_view whole = sides.difference->sentence;
  // A phone leaves out the time, which the triangle shows.
  const Words sentence =
      ui.narrow() ? Words(whole.substr(whole.find(" s ") + 3)) : Words("First difference: ") + whole;
  const Words words = fitted(pen, sentence, row.w - 12);
  const float width = text_width(pen, words);
  const Rect box{std::max(row.x, std::min(x + 10, row.right() - width)), row.y, width, row.h};
  const Item it =
      ui.narrow() ? ui.unseen_item("first_difference", sentence) : ui.item("first_difference", box);
  if (it.clicked) commands.steer(cmd::Seek{position});
  polygon(ui.list(), triangle({x, row.y + 3}, 5), ink(theme.accent), 0, 0);
  draw_text(ui.list(), pen, {box.x, y + 3}, words);
}

}  // namespace

void draw_sides(const Sides& sides, Selection& current, Selection& other, CommandSink& commands, Ui& ui,
                const Rect& area, bool can_focus, bool needs_logs) {
  const SidesRoom room{sides,
                       commands,
                       ui,
                       can_focus,
                       needs_logs,
                       !current.guide.leads(),
                       ui.narrow() ? current.compared : std::nullopt};
  const bool is_stacked = area.h > area.w && area.w < 600;
  Rect second = area;
  const Rect first = is_stacked ? second.cut_top(area.h / 2) : second.cut_left(area.w / 2);
  for (std::size_t which = 0; which < 2; ++which) {
    std::optional<Ui::Scope> scope;
    if (which == 1) scope.emplace(ui, "b.");
    const Rect& place = which == 0 ? first : second;
    which == sides.current ? draw_run(room, which, current, commands, place)
                           : draw_other_run(room, current, other, place);
  }
  line(ui.list(), second.min(),
       is_stacked ? Vec2{second.right(), second.y} : Vec2{second.x, second.bottom()}, ink(ui.theme().line));
}

void draw_side_by_side_tabs(Selection& current, Ui& ui, Rect area) {
  constexpr std::array<std::optional<Tab>, 6> kTabs{std::nullopt, Tab::Logs,  Tab::Story,
                                                    Tab::Member,  Tab::Rules, Tab::Code};
  draw_tabs_ground(ui, area);
  const float width = area.w / kTabs.size();
  for (const std::optional<Tab> tab : kTabs) {
    if (!draw_tab(ui, area.cut_left(width), Words("tab.") + (tab ? dock_tab(*tab).name : "stages"),
                  tab ? dock_tab(*tab).brief : "Stages", tab == current.compared))
      continue;
    current.compared = tab;
    if (tab) current.open(*tab);
  }
}

void draw_side_choice(const Sides& sides, CommandSink& commands, Ui& ui, const Rect& area) {
  draw_top_bar_ground(ui, area);
  for (std::size_t which = 0; which < 2; ++which) {
    const Words label = Words(kSideLetters.at(which)) + "   " + sides.runs.at(which).title;
    if (choice_button(ui, share_of(area.inset(6, 4), which, 2), which == 0 ? "side.a" : "side.b", label, "",
                      which == sides.current) &&
        which != sides.current)
      commands.steer(cmd::FocusOtherRun{});
  }
}

void draw_other_menu(const Sides& sides, Selection& other, CommandSink& commands, Ui& ui) {
  const Ui::Scope scope(ui, sides.current == 0 ? "b." : "a.");
  ActsOfOther acts(commands);
  draw_stage_menu(*sides.runs.at(1 - sides.current).frame, other, acts, ui);
  other.open_popup = std::exchange(other.wanted_popup, {});
  draw_form(other, acts, ui);
  other.open_popup.clear();
}

void draw_lanes(const Sides& sides, CommandSink& commands, Ui& ui, const Rect& area, bool hides_future) {
  const Theme& theme = ui.theme();
  const Frame& frame = *sides.runs.at(sides.current).frame;
  fill(ui.list(), area, ink(theme.panel));
  line(ui.list(), area.min(), {area.right(), area.y}, ink(theme.line));
  Rect rest = area.inset(ui.narrow() ? 10 : 20, 3);
  const Rect letters = rest.cut_left(20);
  const TimeScale scale = scale_of(frame, rest.x, rest.w, sides.runs.at(1 - sides.current).frame);
  const Rect below = rest.cut_bottom(22);
  if (!hides_future || !sides.difference || sides.difference->time_us <= frame.time_us)
    draw_first_difference(sides, scale, commands, ui, below);
  const Item it = ui.item("timeline", rest.inset(-8, 0), false);
  const Rect band = Rect(rest).cut_top(18).inset(-2, 0);
  const bool is_taken = draw_actions(frame, scale, horizon_of(frame, hides_future), it, commands, ui, band);
  if (!is_taken && (it.dragged || it.clicked)) commands.steer(scale.seek(ImGui::GetIO().MousePos.x));
  const float x = scale.playhead(frame.time_us, frame.event);
  const Rect playhead{x - 1.5F, rest.y + 12, 3, rest.h - 10};
  rest.cut_top(band.h);
  const float height = rest.h / 2;
  for (std::size_t which = 0; which < 2; ++which) {
    const Rect lane = rest.cut_top(height).inset(0, 1.5F);
    draw_text(ui.list(), ui.semibold(type::kSmall, theme.text), {letters.x, lane.center().y},
              kSideLetters.at(which));
    const SideView& side = sides.runs.at(which);
    const Ui::Scope scope(ui, which == 0 ? "a." : "b.");
    TimeScale own = scale;
    if (own.moves != nullptr) own.moves = side.frame->moves;
    draw_leader_lanes(*side.frame, own, horizon_of(*side.frame, hides_future), ui, lane);
  }
  fill(ui.list(), playhead, ink(theme.text), 1.5F);
  ui.region("playhead", playhead);
}

}  // namespace raftarium::viz
