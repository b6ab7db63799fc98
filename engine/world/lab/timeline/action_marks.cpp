#include "lab/timeline/action_marks.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "sim/moves.h"

namespace raftarium::lab {

namespace {

// In another run, another server may lead at that moment. A pause keeps its server, because `resume` has to find it.
raft::NodeId stand_in_for(const sim::Command& command, const sim::World& world) {
  using Does = sim::Command::Kind;
  const Does kind = command.kind;
  if (kind == Does::Crash || kind == Does::Isolate || kind == Does::Transfer)
    return command.node == world.leader() ? sim::kTheLeader : raft::kNone;
  if (kind != Does::Restart && kind != Does::Wipe) return raft::kNone;
  for (const raft::NodeId node : world.members()) {
    if (world.process(node) == sim::ProcessState::Crashed)
      return node == command.node ? sim::kTheCrashed : raft::kNone;
  }
  return raft::kNone;
}

struct Sending {
  Trigger trigger;
  sim::TimeUs time_us = 0;
};
using Sendings = std::map<std::uint64_t, std::optional<Sending>>;  // by message

// Messages get other numbers in another run, so an action waits for the same one of its type on its link.
Sendings sendings_in(Sendings sendings, const Records<TracedMessage>& messages) {
  if (sendings.empty() || messages.empty() || messages.front().id > 1) return sendings;
  std::map<std::tuple<raft::NodeId, raft::NodeId, raft::MessageType>, std::uint32_t> counts;
  for (const TracedMessage& message : messages) {
    if (message.id > sendings.rbegin()->first) break;
    const std::uint32_t nth = ++counts[{message.from, message.to, message.type}];
    if (const auto wanted = sendings.find(message.id); wanted != sendings.end()) {
      wanted->second = {{.kind = Trigger::Kind::MessageSent,
                         .node = message.from,
                         .peer = message.to,
                         .message_type = message.type,
                         .nth = nth},
                        message.sent_us};
    }
  }
  return sendings;
}

void wait_for_message(Action& action, const std::optional<Sending>& sending) {
  if (!sending) {
    action.skip = "its message cannot be identified in another run";
    return;
  }
  action.when = sending->trigger;
  action.at_us -= sending->time_us;
  action.command.message = 0;
  action.follows = action.follows.value_or(sim::Place{});  // only timed actions come first by default
}

struct ListedMark {
  ActionMark mark;
  std::uint32_t number = 0;  // in the scenario; 0 if done by hand
  std::uint64_t step = 0;    // that carried it out
};

// Actions of one instant take place in the order of the list. So this one goes before action `precedes`, which was
// still due, together with those that came before it in its instant.
void insert_by_hand(ListedMark own, std::uint32_t precedes, std::vector<ListedMark>& listed) {
  auto at = precedes == 0 ? listed.end() : std::ranges::find(listed, precedes, &ListedMark::number);
  for (auto later = at; later != listed.end(); ++later) {
    const Action& action = later->mark.action;
    const bool has_place = action.when ? action.follows.has_value() : action.at_us == own.mark.time_us;
    if (has_place && later->mark.time_us == own.mark.time_us && later->step < own.step)
      std::rotate(at++, later, later + 1);
  }
  listed.insert(at, std::move(own));
}

}  // namespace

sim::Command with_named_message(sim::Command command, const sim::World& world) {
  const auto found = world.flights().find(command.message);
  const bool has_names =
      command.kind == sim::Command::Kind::Deliver || command.kind == sim::Command::Kind::Drop;
  if (!has_names || found == world.flights().end() || world.is_held(found->second)) return command;
  const raft::Message& message = found->second.message;
  command.node = message.from;
  command.peer = message.to;
  command.message_type = raft::apparent_type(message);
  for (const auto& [id, flight] : world.flights()) {
    if (id == command.message) break;
    command.nth += sim::is_named_by(flight.message, command) && !world.is_held(flight) ? 1U : 0U;
  }
  command.message = 0;
  return command;
}

// While the clock runs, a change of settings moves a message in time, which only a trigger can follow.
void ActionLog::before(const JournalItem& item, const sim::World& world) {
  const sim::Place place = world.places().current(item.time_us);
  Context& context = contexts_[item.step] = {stand_in_for(item.command, world), place.after_actions(0),
                                             world.first_action_due(item.time_us), world.moments() + 1};
  if (item.command.message == 0 || (!sim::is_move(item.command) && place.actions == 0)) return;
  if (sim::Command named = with_named_message(item.command, world); named.message == 0)
    context.named = std::make_shared<const sim::Command>(std::move(named));
}

bool ActionLog::note(const sim::World& world, std::span<const StoryLine> story,
                     const MessageTrace& messages) {
  bool has_action = false;
  Result* last = nullptr;
  const auto report = [&](const sim::Event& acted) {
    return std::make_shared<const ActionReport>(report_on(world, acted, story, messages));
  };
  for (const sim::Event& event : world.events()) {
    const bool is_done = event.kind == sim::Event::Kind::Acted;
    if (is_done && !has_action) {
      if (const auto recorded = contexts_.find(world.steps() - 1); recorded != contexts_.end())
        recorded->second.report = report(event);
    }
    has_action = has_action || is_done || event.action != 0;
    if (event.action != 0) {
      settled_.reset();
      last = &results_[event.action];
      *last = {world.steps(),   world.now_us(),
               event.node,      is_done ? "" : event.error().reason(),
               world.moments(), is_done ? report(event) : nullptr};
    } else if (last != nullptr && event.kind == sim::Event::Kind::ActRefused) {
      last->why = event.error().reason();
    }
  }
  return has_action;
}

ActionLog ActionLog::until(std::uint64_t step) const {
  ActionLog log = *this;
  log.settled_.reset();
  std::erase_if(log.results_, [&](const auto& result) { return result.second.step > step; });
  log.contexts_.erase(log.contexts_.lower_bound(step), log.contexts_.end());
  return log;
}

ActionMarks ActionLog::marks(const Scenario& scenario, const Journal& journal,
                             const Records<TracedMessage>& messages) {
  const Context unplayed;
  const auto context_of = [&](const JournalItem& item) -> const Context& {
    const auto found = contexts_.find(item.step);
    return found == contexts_.end() ? unplayed : found->second;
  };
  const auto comes_last = [&](const JournalItem& item) { return context_of(item).precedes == 0; };
  if (settled_ && !std::ranges::all_of(std::span(journal).subspan(settled_->items), comes_last))
    settled_.reset();
  const auto items = std::span(journal).subspan(settled_ ? settled_->items : 0);
  std::vector<ListedMark> listed;
  std::uint32_t number = 0;
  for (const Action& action : settled_ ? std::span<const Action>() : scenario.actions) {
    const auto result = results_.find(++number);
    if (action.step) continue;
    ActionMark mark{action, action.when ? std::nullopt : std::optional(action.at_us)};
    mark.why = action.skip;
    if (result != results_.end()) {
      mark.time_us = result->second.time_us;
      mark.state = ActionMark::State::Done;
      mark.why = result->second.why;
      mark.node = result->second.node;
      mark.event = result->second.event;
      mark.report = result->second.report;
    }
    if (!mark.why.empty()) mark.state = ActionMark::State::Failed;
    listed.push_back(
        {std::move(mark), number, result != results_.end() ? result->second.step : raft::kNoLimit});
  }
  Sendings sendings;
  for (const JournalItem& item : items) {
    if (item.command.message != 0 && context_of(item).named == nullptr)
      sendings.try_emplace(item.command.message);
  }
  sendings = sendings_in(std::move(sendings), messages);
  listed.reserve(listed.size() + items.size());
  for (const JournalItem& item : items) {
    const Context& context = context_of(item);
    ActionMark mark{{context.named ? *context.named : item.command, item.time_us},
                    item.time_us,
                    ActionMark::State::Done,
                    "",
                    item.command.node,
                    context.event,
                    context.report,
                    true};
    mark.action.press = item.press;
    if (context.stand_in != raft::kNone) mark.action.command.node = context.stand_in;
    if (!context.place.is_start()) mark.action.follows = context.place;
    if (mark.action.command.message != 0) wait_for_message(mark.action, sendings.at(item.command.message));
    insert_by_hand({std::move(mark), 0, item.step + 1}, context.precedes, listed);
  }
  ActionMarks all = settled_ ? std::move(settled_->marks) : ActionMarks();
  for (ListedMark& one : listed) all.push_back(std::move(one.mark));
  settled_.reset();
  if (journal.empty() || contexts_.contains(journal.back().step)) settled_ = {all, journal.size()};
  return all;
}

}  // namespace raftarium::lab
