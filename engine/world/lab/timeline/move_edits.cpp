#include "lab/timeline/move_edits.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "lab/timeline/move_list.h"

namespace raftarium::lab {
namespace {

bool takes_place_at(const ActionMark& mark, const NamedMoment& note) {
  const Action& action = mark.action;
  return mark.time_us == note.at_us && action.skip.empty() && (action.follows || !action.when) &&
         action.follows.value_or(sim::Place{}) == note.follows->after_actions(0);
}

// Calls `shift` with the count of actions before each note that comes after `mark`, if that has this index in `marks`.
template <class Shift>
void shift_notes(const ActionMarks& marks, std::size_t index, const ActionMark& mark, Scenario& script,
                 const Shift& shift) {
  const auto visit = [&](NamedMoment& note) {
    if (!note.follows || !takes_place_at(mark, note)) return;
    const auto earlier = std::count_if(marks.begin(), marks.begin() + static_cast<std::ptrdiff_t>(index),
                                       [&](const ActionMark& one) { return takes_place_at(one, note); });
    if (std::cmp_less(earlier, note.follows->actions)) shift(note.follows->actions);
  };
  std::ranges::for_each(script.moments, visit);
  if (script.start) visit(*script.start);
}

// The rest of a press that is divided before action `index` becomes a press of its own.
void begin_press(Scenario& script, std::size_t index) {
  std::size_t head = index;
  while (head > 0 && head < script.actions.size() && script.actions[head].press == Press::Same) --head;
  if (index < script.actions.size()) script.actions[index].press = script.actions[head].press;
}

}  // namespace

void close_gap(const ActionMarks& marks, std::size_t index, Scenario& changed) {
  shift_notes(marks, index, marks[index], changed, [](std::uint32_t& count) { --count; });
}

Scenario without_actions(const Timeline& timeline, std::span<const std::size_t> actions) {
  Scenario script = timeline.script();
  const auto list = timeline.moves();
  std::vector<std::size_t> indexes;
  std::vector<std::uint64_t> requests;
  for (const std::size_t at : actions) {
    indexes.push_back(list->order[at]);
    if (const auto& report = list->action(at).report; report && report->request != 0)
      requests.push_back(report->request);
  }
  std::ranges::sort(indexes, std::greater());
  for (const std::size_t index : indexes) {
    close_gap(*list->marks, index, script);
    if (script.actions[index].press != Press::Same) begin_press(script, index + 1);
    script.actions.erase(script.actions.begin() + static_cast<std::ptrdiff_t>(index));
  }
  ActionMarks left;
  for (std::size_t index = 0; index < list->marks->size(); ++index) {
    if (!std::ranges::binary_search(indexes, index, std::greater())) left.push_back((*list->marks)[index]);
  }
  for (std::size_t index = script.actions.size(); index-- > 0;) {
    Action& action = script.actions[index];
    std::uint64_t& request = action.command.reply != 0 ? action.command.reply : action.command.request;
    if (std::ranges::contains(requests, request) && action.skip.empty()) {
      close_gap(left, index, script);
      action.skip = "its request was deleted";
    } else {
      request -= static_cast<std::uint64_t>(
          std::ranges::count_if(requests, [&](auto one) { return one < request; }));
    }
  }
  return script;
}

Scenario with_action_here(const Timeline& timeline, const sim::Command& command, Press press) {
  Scenario script = timeline.script();
  const auto list = timeline.moves();
  const sim::World& world = timeline.world();
  Action action{with_named_message(command, world), world.now_us()};
  action.press = press;
  if (const sim::Place place = world.places().current(world.now_us()); !place.is_start())
    action.follows = place.after_actions(0);
  const std::size_t next = list->made_by(timeline.event_count());
  const bool has_next = next < list->order.size() && list->action(next).time_us >= world.now_us();
  const std::size_t index = has_next ? list->order[next] : script.actions.size();
  shift_notes(*list->marks, index, {action, action.at_us}, script, [](std::uint32_t& count) { ++count; });
  if (sim::is_of_clients(command.kind) && command.kind != sim::Command::Kind::Load) {
    for (Action& later : script.actions) {
      for (std::uint64_t* request : {&later.command.request, &later.command.reply})
        *request += *request > world.requests().size() ? 1U : 0U;
    }
  }
  begin_press(script, index);
  script.actions.insert(script.actions.begin() + static_cast<std::ptrdiff_t>(index), std::move(action));
  return script;
}

}  // namespace raftarium::lab
