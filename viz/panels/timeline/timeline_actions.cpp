// The words above the lanes of the timeline: the scenario's actions, random faults and violations. In free play, a
// click edits an action and a drag moves it.

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "lab/telling/action_words.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kWidestLabel = 220;  // px
constexpr float kLabelGap = 4;       // px between a tick and its words

// In the order in which they get room for their words.
enum class TickTone : std::uint8_t { Violation, Skipped, Fault, Other, Request, Delivery };

struct TimeTick {
  std::size_t index;  // in the frame's actions, or in its marks
  bool is_action;
  TickTone tone;
  sim::TimeUs time_us;
  std::uint64_t event;
  std::string label;
  const char* noun = "";  // for several requests of its kind
  float x = 0;
  float from = 0;  // of the tick with its words
  float to = 0;
  std::string words{};  // its label or a summary; empty: a tick only
  float last_x = 0;     // of the ticks that `words` stands for
};

TimeTick tick_of(const sim::Command& command, TimeTick tick) {
  using Does = sim::Command::Kind;
  tick.tone = is_fault(command)                  ? TickTone::Fault
              : sim::is_of_clients(command.kind) ? TickTone::Request
                                                 : TickTone::Other;
  if (tick.tone == TickTone::Request)
    tick.noun = command.kind == Does::Put ? "writes" : command.kind == Does::Read ? "reads" : "requests";
  return tick;
}

Pen tick_pen(const Ui& ui, Rgb color) { return ui.medium(ui.narrow() ? 10.0F : type::kSmall, color); }

// Kept between pictures.
struct PlacedTicks {
  struct Source {
    std::shared_ptr<const lab::ActionMarks> actions;
    TimeScale scale;
    lab::BranchId branch = 0;
    std::optional<std::uint64_t> horizon;  // event; nullopt: the future is shown
    friend bool operator==(const Source&, const Source&) = default;
  };
  Source source;
  std::size_t marks = 0;  // number of the frame's marks that were looked at
  std::uint64_t last_event = 0;
  std::vector<TimeTick> all;       // by time
  std::vector<std::size_t> drawn;  // indexes in `all`: those with words, and at most one more for each px
  bool is_gripped = false;
  std::optional<std::size_t> held;  // index of the action on which the present press began

  void update(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, const Pen& pen,
              const Rect& band) {
    const Source now{frame.actions, scale, frame.branch,
                     horizon.hides_future() ? std::optional(horizon.event) : std::nullopt};
    bool is_changed = !(now == source) || marks > frame.marks.size() ||
                      (marks > 0 && frame.marks[marks - 1].event != last_event);
    if (is_changed) {
      source = now;
      all.clear();
      marks = 0;
      add_actions(frame, horizon);
    }
    for (; marks < frame.marks.size() && frame.marks[marks].event <= horizon.event; ++marks) {
      last_event = frame.marks[marks].event;
      is_changed = add_mark(frame, marks) || is_changed;
    }
    if (!is_changed) return;
    place(pen, band);
    drawn.clear();
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (drawn.empty() || all[i].x - all[drawn.back()].x >= 1 || !all[i].words.empty()) drawn.push_back(i);
    }
  }

  void add_actions(const Frame& frame, const TimeHorizon& horizon) {
    constexpr float kLeastNamedColumn = 56;
    const lab::MoveList* list = frame.moves.get();
    for (std::size_t at = 0; list != nullptr && at < list->order.size(); ++at) {
      const lab::ActionMark& mark = list->action(at);
      if (!mark.time_us || *mark.time_us > source.scale.end_us) continue;
      if (horizon.hides_future() && *mark.time_us > horizon.time_us) continue;
      const bool has_failed = mark.state == lab::ActionMark::State::Failed;
      TimeTick tick{list->order[at],
                    true,
                    TickTone::Delivery,
                    *mark.time_us,
                    mark.event != 0 ? mark.event : raft::kNoLimit,
                    {}};
      if (sim::stands_in_for_time(mark.action.command) && source.scale.moves != nullptr) {
        if (mark.action.press == lab::Press::Same || has_failed || source.scale.column < 2) continue;
        if (source.scale.column >= kLeastNamedColumn) tick.label = list->label_of(list->move_of(at));
        tick.label.resize(std::min(tick.label.size(), tick.label.find(':')));
      } else {
        tick.label = kept(action_label(mark, frame.names));
        tick = tick_of(mark.action.command, std::move(tick));
        if (has_failed) tick.tone = TickTone::Skipped;
        if (has_failed && source.scale.moves == nullptr) tick.label += ": " + mark.why;
      }
      all.push_back(std::move(tick));
    }
  }

  // Returns false if the mark needs no tick of its own.
  bool add_mark(const Frame& frame, std::size_t index) {
    using Kind = lab::Mark::Kind;
    const lab::Mark& mark = frame.marks[index];
    if (mark.kind == Kind::Leader || mark.kind == Kind::Commit) return false;
    TimeTick tick{index, false, TickTone::Fault, mark.time_us, mark.event, {}};
    if (mark.command != nullptr) {
      if (source.scale.moves != nullptr && source.scale.moves->column_at(mark.event) != nullptr)
        return false;
      // The restarts that apply new settings are part of their action.
      if (!mark.command->settings.empty() && mark.command->kind != sim::Command::Kind::Configure)
        return false;
      tick.label = kept(command_label(*mark.command, frame.names));
      tick = tick_of(*mark.command, std::move(tick));
    } else {
      tick.label = mark.kind == Kind::Violation ? "violation"
                   : mark.kind == Kind::Mistake ? mark.label
                                                : kept(server_name(frame, mark.node) + " stops");
      if (mark.kind == Kind::Violation) tick.tone = TickTone::Violation;
    }
    const auto after = std::ranges::partition_point(all, [&](const TimeTick& other) {
      return other.time_us < tick.time_us || (other.time_us == tick.time_us &&
                                              (source.scale.moves == nullptr || other.event <= tick.event));
    });
    const float x = source.scale.x(tick.time_us);
    for (auto other = after; other != all.begin() && x - source.scale.x((--other)->time_us) < 1;) {
      const bool is_its_action =
          other->is_action && mark.command != nullptr && other->time_us == tick.time_us;
      if (is_its_action || (!other->is_action && other->label == tick.label)) return false;
    }
    all.insert(after, std::move(tick));
    return true;
  }

  // Gives each tick its label. Several whose labels would cover each other get one: "20 writes", "crash S1 +3".
  void summarise(const Pen& pen, float widest) {
    constexpr float kSamePlace = 12;  // px; two actions further apart can have their words on either side
    for (auto first = all.begin(); first != all.end();) {
      const bool is_request = first->tone == TickTone::Request;
      const float reach = std::min(widest, text_width(pen, first->label)) + 2 * kLabelGap;
      const char* noun = first->noun;
      auto end = first + 1;
      for (; end != all.end() && first->tone >= TickTone::Fault && first->tone != TickTone::Delivery;
           ++end) {
        if (end->tone < TickTone::Fault || end->tone == TickTone::Delivery ||
            (source.scale.column > 12 && end->x > first->x) ||
            (end->tone == TickTone::Request) != is_request)
          break;
        // A run of requests may be any length.
        if (end->x - (is_request ? end - 1 : first)->x > reach) break;
        if (std::string_view(end->noun) != noun) noun = "requests";
      }
      if (end - first == 2 && (end - 1)->x - first->x > kSamePlace) --end;
      TimeTick& named = *std::min_element(
          first, end, [](const TimeTick& a, const TimeTick& b) { return a.tone < b.tone; });
      const auto count = end - first;
      named.words = kept(fitted(pen, named.label, widest));
      if (count > 1)
        named.words =
            kept(is_request ? digits(count) + " " + noun : Words(named.words) + " +" + digits(count - 1));
      named.last_x = is_request ? (end - 1)->x : named.x;
      first = end;
    }
  }

  void place(const Pen& pen, const Rect& band) {
    for (TimeTick& one : all) {
      one.last_x = one.x = source.scale.x(one.time_us, one.event);
      one.from = one.x - 1;
      one.to = one.x + 1;
      one.words.clear();
    }
    summarise(pen, std::min(kWidestLabel, band.w / 2));
    Passing<std::pair<float, float>> taken;
    const auto is_free = [&](float from, float to) {
      return from >= band.x && to <= band.right() && std::ranges::none_of(taken, [&](const auto& other) {
               return from < other.second + kLabelGap && other.first < to + kLabelGap;
             });
    };
    for (int tone = 0; tone <= static_cast<int>(TickTone::Delivery); ++tone) {
      for (auto one = all.begin(); one != all.end(); ++one) {
        if (static_cast<int>(one->tone) != tone || one->words.empty()) continue;
        const float width = kLabelGap + text_width(pen, one->words);
        const bool fits_after = is_free(one->from, one->x + width);
        const bool fits_before = is_free(one->x - width, one->to);
        // Leaves the room after it to the next words, if it can.
        const auto next =
            std::find_if(one + 1, all.end(), [](const TimeTick& t) { return !t.words.empty(); });
        const bool is_in_the_way = next != all.end() && next->x < one->x + width + kLabelGap;
        if (fits_before && source.scale.moves == nullptr &&
            (!fits_after || (is_in_the_way && one->last_x == one->x))) {
          one->from = one->x - width;
        } else if (fits_after) {
          one->to = one->x + width;
        } else {
          // The summary of a run may begin at any of its ticks.
          if (one->last_x > one->x) {
            (one + 1)->words = one->words;
            (one + 1)->last_x = one->last_x;
          }
          one->words.clear();
          continue;
        }
        taken.emplace_back(one->from, one->to);
      }
    }
  }

  // A tick under the pointer comes before the words that run over it.
  const TimeTick* at(Vec2 pointer, const Rect& band, float reach) const {
    if (!band.contains(pointer)) return nullptr;
    const TimeTick* found = nullptr;
    float nearest = reach;
    for (const TimeTick& one : all) {
      const float outside = std::max({one.from - pointer.x, pointer.x - one.to, 0.0F});
      const float away = std::min(std::fabs(pointer.x - one.x), outside + 3);
      if (away >= nearest) continue;
      nearest = away;
      found = &one;
    }
    return found;
  }
};

// Rounds to a power of ten that is finer than a pixel, but at least to a millisecond.
sim::TimeUs dragged_time(const TimeScale& scale, float x) {
  sim::TimeUs step = 1000;
  while (static_cast<float>(step * 10) * scale.width <= static_cast<float>(scale.end_us)) step *= 10;
  return (scale.time(x) + step / 2) / step * step;
}

// A tick with words is as high as they are. The others stay below all words.
void draw_tick(const TimeTick& one, bool is_lit, Ui& ui, const Rect& band) {
  const Theme& theme = ui.theme();
  const Rgb color = is_lit                          ? theme.text
                    : one.tone == TickTone::Skipped ? theme.warning
                    : one.tone <= TickTone::Fault   ? theme.bad
                                                    : theme.muted;
  const Pen pen = tick_pen(ui, color);
  const bool is_violation = one.tone == TickTone::Violation;
  const float top = one.words.empty() ? band.bottom() - 4 : band.y + 3;
  line(ui.list(), {one.x - 0.5F, top}, {one.x - 0.5F, band.bottom() - 1}, pen.color, is_violation ? 2 : 1);
  const float left = one.to > one.x + kLabelGap ? one.x + kLabelGap : one.from;
  draw_text(ui.list(), pen, {left, band.center().y - 2}, one.words);
  if (one.is_action || !one.words.empty())
    ui.region((one.is_action ? "timeline.action." : "timeline.mark.") + digits(one.index),
              {one.from, band.y, one.to - one.from, band.h});
}

// Shows where the held action would go, and moves it there when it is dropped.
void drag_action(const TimeTick& held, const TimeScale& scale, const Item& grip, CommandSink& commands,
                 Ui& ui, const Rect& band) {
  const ImGuiIO& io = ImGui::GetIO();
  const sim::TimeUs time_us = dragged_time(scale, held.x + io.MousePos.x - io.MouseClickedPos[0].x);
  if (!grip.held) return commands.steer(cmd::MoveAction{held.index, time_us});
  const float x = scale.x(time_us);
  const Pen pen = tick_pen(ui, ui.theme().accent);
  const Words words = "to " + text::seconds(time_us) + " s";
  const float width = text_width(pen, words) + 2 * kLabelGap;
  const Rect place{x + width > band.right() ? x - width : x, band.y, width, band.h};
  fill(ui.list(), place, ink(ui.theme().panel));
  draw_text(ui.list(), pen, place.center(), words, Align::Center);
  line(ui.list(), {x, band.y}, {x, band.bottom() + 8}, pen.color, 2);
}

}  // namespace

bool draw_actions(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, const Item& grip,
                  CommandSink& commands, Ui& ui, const Rect& band) {
  PlacedTicks& placed = ui.kept<PlacedTicks>();
  const bool begins = !std::exchange(placed.is_gripped, grip.gripped) && grip.gripped;
  if (!grip.gripped || !frame.editable) placed.held.reset();
  placed.update(frame, scale, horizon, tick_pen(ui, 0), band);
  const ImGuiIO& io = ImGui::GetIO();
  const float reach = ui.narrow() ? kTouchTarget / 2 : 7;
  const Rect reached = ui.narrow() ? band.inset(0, -2) : band;
  // The list of moves changes those, because they have no time of their own.
  const auto is_in_column = [&](const TimeTick& tick) {
    return scale.moves != nullptr && scale.moves->column_at(tick.event) != nullptr;
  };
  if (begins && frame.editable) {
    const TimeTick* pressed = placed.at(vec(io.MouseClickedPos[0]), reached, reach);
    if (pressed != nullptr && pressed->is_action && !is_in_column(*pressed)) placed.held = pressed->index;
  }
  const TimeTick* pointed =
      grip.hovered && !grip.dragged ? placed.at(vec(io.MousePos), reached, reach) : nullptr;
  const TimeTick* held = nullptr;
  for (std::size_t i = 0; placed.held && i < placed.all.size(); ++i) {
    if (placed.all[i].is_action && placed.held == placed.all[i].index) held = &placed.all[i];
  }
  for (const std::size_t i : placed.drawn) {
    const TimeTick& one = placed.all[i];
    draw_tick(one, &one == pointed || &one == held, ui, band);
  }
  if (pointed != nullptr && pointed->is_action && is_in_column(*pointed)) pointed = nullptr;
  if (pointed != nullptr && !ui.popup_is_open() && io.MouseSource != ImGuiMouseSource_TouchScreen) {
    ui.tooltip_now(!pointed->is_action ? Words(frame.marks[pointed->index].text)
                   : frame.editable    ? Words(pointed->label) + ". Click to edit, or drag to another time."
                                       : Words(pointed->label),
                   text::seconds(pointed->time_us) + " s");
  }
  if (held != nullptr && grip.dragged) {
    drag_action(*held, scale, grip, commands, ui, band);
  } else if (held != nullptr && grip.clicked) {
    commands.steer(cmd::EditAction{held->index});
  } else if (pointed != nullptr && !pointed->is_action && grip.clicked) {
    commands.steer(cmd::SeekEvent{frame.marks[pointed->index].event});
    return true;
  }
  return placed.held.has_value();
}

}  // namespace raftarium::viz
