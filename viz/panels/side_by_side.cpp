#include "viz/panels/side_by_side.h"

#include <algorithm>
#include <array>
#include <utility>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/timeline_parts.h"

namespace raftarium::viz {
namespace {

constexpr std::array kSideLetters{"A", "B"};
constexpr float kOutcomeRow = 22;

// Messages have other numbers in each run, and only those of A reach the world.
class ActsOfB : public CommandSink {
 public:
  explicit ActsOfB(CommandSink& both) : both_(both) {}
  void act(sim::Command command) override {
    if (command.message == 0) return both_.act(std::move(command));
    both_.steer({Steering::Kind::Say, 0, "Keep B to act on its messages."});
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
  const auto turn = std::find_if(frame.story.rbegin(), frame.story.rend(), [&](const lab::StoryLine& line) {
    return line.turns || line.event == change_event;
  });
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
  fill(ui.list(), area, ink(theme.ground));
  area = area.inset(ui.narrow() ? 10 : 20, 0);
  const bool is_low = area.h < 50;
  const Pen title = ui.semibold(is_low ? type::kBody : type::kLarge + 1, theme.text);
  const Pen story = ui.regular(is_low ? type::kSmall : type::kBody, theme.muted);
  const bool is_copy = side.title.empty() && which == 1;
  const Words words =
      Words(kSideLetters.at(which)) + "   " + (is_copy ? "The same as A" : side.title.c_str());
  draw_text(ui.list(), title, {area.x, area.y + area.h * 0.36F}, fitted(title, words, area.w));
  draw_text(
      ui.list(), story, {area.x, area.y + area.h * 0.78F},
      fitted(story, is_copy ? "Change a setting above. It applies to B alone." : caption_of(side, other),
             area.w));
  ui.region("side.heading", area);
}

// Fewer elections are better, but none at all is not.
bool is_worse(const lab::OutcomeRow& row, const lab::OutcomeRow& other) {
  return row.value > other.value && (other.value > 0 || std::string_view(row.key) != "elections_won");
}

// In a column, or in a row if `area` is low. The worse value of the two is red.
void draw_outcomes(const SideView& side, const SideView& other, Ui& ui, Rect area) {
  const Theme& theme = ui.theme();
  const std::size_t count = side.outcomes.size();
  const bool is_row = area.h < 3 * kOutcomeRow;
  const Pen label = ui.regular(is_row ? type::kSmall : type::kBody, theme.muted);
  ui.region("side.outcomes", area.inset(-4, 0));
  // A row has room only for three, so the last two take the place of others when they are not zero.
  const auto is_shown = [&](std::size_t i) {
    return !is_row || i < 3 || side.outcomes[i].value + other.outcomes[i].value > 0;
  };
  float wanted = 0;
  for (std::size_t i = 0; i < count; ++i)
    wanted += is_shown(i) ? text_width(label, side.outcomes[i].label) + 8 : 0;
  const float stretch = area.w / wanted;
  const float height = std::min(kOutcomeRow + 4, area.h / static_cast<float>(count));
  for (std::size_t i = 0; i < count; ++i) {
    if (!is_shown(i)) continue;
    const lab::OutcomeRow& row = side.outcomes[i];
    const Pen value = ui.semibold(is_row ? type::kBody : type::kLarge - 1,
                                  is_worse(row, other.outcomes[i]) ? theme.bad : theme.text);
    const Rect cell =
        is_row ? area.cut_left((text_width(label, row.label) + 8) * stretch) : area.cut_top(height);
    const float y = cell.center().y;
    if (is_row) {
      draw_text(ui.list(), label, {cell.x, y - 8}, fitted(label, row.label, cell.w - 4));
      draw_text(ui.list(), value, {cell.x, y + 8}, row.text);
    } else {
      draw_text(ui.list(), label, {cell.x, y},
                fitted(label, row.label, cell.w - text_width(value, row.text) - 6));
      draw_text(ui.list(), value, {cell.right(), y}, row.text, Align::Right);
    }
  }
}

void draw_run(const Sides& sides, std::size_t which, Selection& selection, CommandSink& commands, Ui& ui,
              Rect area) {
  constexpr float kMinForLogs = 400;  // px of width and of height
  constexpr float kOutcomesWidth = 268;
  const SideView& side = sides.runs.at(which);
  const SideView& other = sides.runs.at(1 - which);
  const bool has_logs = area.h >= kMinForLogs && area.w >= kMinForLogs;
  const auto servers =
      static_cast<float>(std::max(side.frame->members.size(), other.frame->members.size()));
  const float least = kOutcomeRow * static_cast<float>(side.outcomes.size()) + 16;
  Rect below = area.cut_bottom(
      has_logs ? std::clamp(32 + 24 * servers, least, std::max(least, area.h * 0.34F)) : 40);
  draw_side_heading(side, other, which, ui, area.cut_top(has_logs ? 58 : 38));
  const bool asked = std::exchange(selection.asked, true);  // no hints for new users
  draw_stage(*side.frame, selection, commands, ui, area);
  selection.asked = asked;
  fill(ui.list(), below, ink(ui.theme().panel));
  line(ui.list(), below.min(), {below.right(), below.y}, ink(ui.theme().line));
  below.cut_top(1);
  if (!has_logs) return draw_outcomes(side, other, ui, below.inset(10, 0));
  draw_outcomes(side, other, ui, below.cut_right(kOutcomesWidth).inset(14, 8));
  draw_logs(*side.frame, selection, commands, ui, below);
}

// A click goes there.
void draw_first_difference(const Sides& sides, const TimeScale& scale, CommandSink& commands, Ui& ui,
                           const Rect& row) {
  const Theme& theme = ui.theme();
  const float y = row.center().y;
  if (!sides.difference)
    return draw_text(ui.list(), ui.regular(type::kSmall, theme.muted), {row.x, y}, "No difference so far.");
  const Pen pen = ui.medium(type::kSmall, theme.accent);
  const float x = scale.x(sides.difference->time_us);
  const std::string_view whole = sides.difference->sentence;
  // A phone leaves out the time, which the triangle shows.
  const Words sentence =
      ui.narrow() ? Words(whole.substr(whole.find(" s ") + 3)) : Words("First difference: ") + whole;
  const Words words = fitted(pen, sentence, row.w - 12);
  const float width = text_width(pen, words);
  const Rect box{std::max(row.x, std::min(x + 10, row.right() - width)), row.y, width, row.h};
  const Item it =
      ui.narrow() ? ui.unseen_item("first_difference", sentence) : ui.item("first_difference", box);
  if (it.clicked) commands.steer({Steering::Kind::SeekTime, sides.difference->time_us, {}});
  polygon(ui.list(), triangle({x, row.y + 3}, 5), ink(theme.accent), 0, 0);
  draw_text(ui.list(), pen, {box.x, y + 3}, words);
}

}  // namespace

void draw_sides(const Sides& sides, Selection& a, Selection& b, CommandSink& commands, Ui& ui,
                const Rect& area) {
  const bool is_stacked = area.h > area.w;
  Rect second = area;
  const Rect first = is_stacked ? second.cut_top(area.h / 2) : second.cut_left(area.w / 2);
  draw_run(sides, 0, a, commands, ui, first);
  {
    const Ui::Scope scope(ui, "b.");
    ActsOfB acts(commands);
    const raft::NodeId shared =
        find_member(*sides.runs[1].frame, a.member) != nullptr ? a.member : raft::kNone;
    b.member = shared;
    b.pointed = a.pointed;
    b.pointed_entry = a.pointed_entry;
    draw_run(sides, 1, b, acts, ui, second);
    if (b.member != shared) a.select(b.member);
  }
  line(ui.list(), second.min(),
       is_stacked ? Vec2{second.right(), second.y} : Vec2{second.x, second.bottom()}, ink(ui.theme().line));
}

void draw_menu_of_b(const Sides& sides, Selection& b, CommandSink& commands, Ui& ui) {
  const Ui::Scope scope(ui, "b.");
  ActsOfB acts(commands);
  draw_stage_menu(*sides.runs[1].frame, b, acts, ui);
  b.open_popup = std::exchange(b.wanted_popup, {});
  draw_form(b, acts, ui);
  b.open_popup.clear();
}

void draw_lanes(const Sides& sides, CommandSink& commands, Ui& ui, const Rect& area, bool hides_future) {
  const Theme& theme = ui.theme();
  const Frame& frame = *sides.runs[0].frame;
  fill(ui.list(), area, ink(theme.panel));
  line(ui.list(), area.min(), {area.right(), area.y}, ink(theme.line));
  Rect rest = area.inset(ui.narrow() ? 10 : 20, 3);
  const Rect letters = rest.cut_left(20);
  const TimeScale scale{rest.x, rest.w, rounded_end(frame)};
  const Rect below = rest.cut_bottom(22);
  if (!hides_future || !sides.difference || sides.difference->time_us <= frame.time_us)
    draw_first_difference(sides, scale, commands, ui, below);
  const Item it = ui.item("timeline", rest.inset(-8, 0), false);
  if (it.dragged || it.clicked)
    commands.steer({Steering::Kind::SeekTime, scale.time(ImGui::GetIO().MousePos.x), {}});
  const float x = scale.x(frame.time_us);
  const Rect playhead{x - 1.5F, rest.y + 12, 3, rest.h - 10};
  draw_actions(frame, scale, horizon_of(frame, hides_future), {}, commands, ui,
               rest.cut_top(18).inset(-2, 0));
  const float height = rest.h / 2;
  for (std::size_t which = 0; which < 2; ++which) {
    const Rect lane = rest.cut_top(height).inset(0, 1.5F);
    draw_text(ui.list(), ui.semibold(type::kSmall, theme.text), {letters.x, lane.center().y},
              kSideLetters.at(which));
    const SideView& side = sides.runs.at(which);
    const Ui::Scope scope(ui, which == 0 ? "a." : "b.");
    draw_leader_lanes(*side.frame, scale, horizon_of(*side.frame, hides_future), ui, lane);
  }
  fill(ui.list(), playhead, ink(theme.text), 1.5F);
  ui.region("playhead", playhead);
}

}  // namespace raftarium::viz
