// Chooses the step to show, and plays it again. A world keeps neither its decisions nor the messages that have arrived.

#include "viz/frame/marks/decision.h"

#include <algorithm>
#include <tuple>

#include "lab/telling/rulebook.h"
#include "viz/drawing/sentences.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/focus.h"
#include "viz/frame/marks/step.h"
#include "viz/frame/step_weight.h"

namespace raftarium::viz {
namespace {

constexpr std::uint64_t kEventsLookedBack = 64;

struct ChosenStep {
  std::uint64_t number = 0;  // 0: none
  int weight = 0;
};

// The step that matters most: the most telling one of the last instant at which something notable happened. An
// acknowledgement does not displace it, and nothing displaces a violation. Only steps after which `counts` is true.
template <class Counts>
ChosenStep choose_step(lab::Run run, const lab::Journal& journal, std::uint64_t last_event,
                       const Counts& counts) {
  const sim::World& world = run.world();
  ChosenStep chosen;
  std::int64_t chosen_us = 0;
  raft::NodeId rejecter;  // if the chosen step has rejected entries
  const auto server_with = [&](raft::Event::Kind kind) {
    const auto found = std::ranges::find_if(

        world.events(),
        [&](const sim::Event& one) { return one.kind == sim::Event::Kind::Raft && one.raft.kind == kind; });
    return found == world.events().end() ? raft::kNone : found->node;
  };
  while (world.moments() < last_event) {
    const int weight = weigh_next_step(run, journal);
    // The picture would contradict a rejection once its server has the entries.
    const bool is_outdated =
        rejecter != raft::kNone && rejecter == server_with(raft::Event::Kind::EntriesAppended);
    const bool is_news = (is_outdated || (weight >= kNotableStep && world.now_us() > chosen_us)) &&
                         chosen.weight < kViolatingStep;
    if (world.events().empty() || (weight < chosen.weight && !is_news) || !counts(world)) continue;
    chosen = {world.steps(), weight};
    chosen_us = world.now_us();
    rejecter = server_with(raft::Event::Kind::AppendRejected);
  }
  return chosen;
}

void add_story_line(const ReplayedStep& step, DecisionMark& mark) {
  const lab::Records<lab::StoryLine> story = step.timeline.story(SIZE_MAX);
  auto line = std::ranges::partition_point(
      story, [&](const lab::StoryLine& one) { return one.event < mark.event; });
  int highest = -1;
  for (; line != story.end() && line->event == mark.event && line->time_us == mark.time_us; ++line) {
    const bool is_its = line->node == mark.server || (line->request != 0 && line->request == mark.request);
    if (line->topic == lab::Topic::Detail || line->violation != nullptr || !is_its) continue;
    const int priority = traits_of(event_of(*line, step.after).topic).priority;
    if (priority <= highest) continue;
    highest = priority;
    mark.told = {kept_without_padding(line->what), kept_without_padding(first_sentences(line->why)),
                 line->rule};
  }
}

std::shared_ptr<DecisionMark> mark_step(const lab::Timeline& timeline, lab::LastStep played) {
  const sim::World& before = played.before;
  const sim::World& after = played.after;
  DecisionMark mark;
  mark.event = after.moments();
  mark.time_us = after.now_us();
  mark.server =
      played.decisions.empty() ? after.events().front().node : played.decisions.front().decision.node;
  ReplayedStep step{{after}, timeline, before};
  for (lab::TimedDecision& one : played.decisions) {
    if (one.decision.node == mark.server && !one.decision.ruling)
      step.decisions.push_back(std::move(one.decision));
  }
  std::size_t arrived = 0;
  for (const sim::Event& event : after.events()) {
    if (event.kind != sim::Event::Kind::Delivered) continue;
    const auto flight = before.flights().find(event.message_id);
    step.message = ++arrived == 1 && flight != before.flights().end() ? &flight->second.message : nullptr;
  }
  if (!contains(after.members(), mark.server)) mark.server = raft::kNone;  // it is yet to be added
  if (contains(before.members(), mark.server) && before.member(mark.server).running() &&
      after.member(mark.server).running())
    mark.change = {before.member(mark.server).status(), after.member(mark.server).status()};
  for (const lab::Mark& one : lab::marks_of(after)) {
    if (one.kind == lab::Mark::Kind::Mistake && one.node == mark.server && one.time_us == mark.time_us &&
        mark.mistake.empty())
      mark.mistake = one.text;
  }
  step.server = mark.server;
  step.change = mark.change;
  step.has_mistake = !mark.mistake.empty();
  if (contains(before.members(), mark.server) && before.member(mark.server).running())
    step.member_before = &before.member(mark.server);
  add_cause(step, mark);
  add_verdict(step, mark);
  add_evidence(step, mark);
  // The story tells of a skipped duplicate only when the client has its reply.
  const bool skips_duplicate = mark.gist.rule == raft::Rule::Apply && !mark.gist.tag.empty();
  if (mark.mistake.empty() && !skips_duplicate) add_story_line(step, mark);
  return std::make_shared<DecisionMark>(std::move(mark));
}

std::shared_ptr<DecisionMark> mark_step(const lab::Timeline& timeline, lab::Run run, std::uint64_t number) {
  if (number == 0) return nullptr;
  while (run.world().steps() + 1 < number) run.step(timeline.journal());
  const sim::World before = run.world();
  lab::DecisionLog log;
  log.observe_step(run, run.world(), [&] { run.step(timeline.journal()); });
  return mark_step(timeline, {before, run.world(), std::move(log.decisions)});
}

// The most telling step of `server` in an instant that has been played.
std::shared_ptr<const DecisionMark> decision_at(const lab::Timeline& timeline, std::int64_t time_us,
                                                raft::NodeId server) {
  lab::Timeline cursor = timeline.cursor(timeline.branch());
  if (time_us > 0) cursor.seek_time(time_us - 1);
  const lab::Run start = cursor.run();
  cursor.seek_time(time_us);
  const auto is_its = [&](const sim::World& world) {
    return server == raft::kNone || world.events().front().node == server;
  };
  if (auto mark = mark_step(cursor, start,
                            choose_step(start, cursor.journal(), cursor.event_count(), is_its).number))
    return mark;
  DecisionMark nothing;
  nothing.time_us = time_us;
  nothing.server = contains(cursor.world().members(), server) ? server : raft::kNone;
  nothing.title = nothing.gist.what = "Nothing happens here.";
  return std::make_shared<const DecisionMark>(std::move(nothing));
}

// The event that matters most in the move that the last event has ended, or else the last event.
std::uint64_t gist_of_move(const lab::Timeline& timeline) {
  const auto list = timeline.moves();
  const std::uint64_t last = timeline.event_count();
  const std::size_t made = list->made_by(last);
  if (made == 0) return last;
  const lab::MoveList::Move& move = list->move_of(made - 1);
  return list->action(move.last()).event == last && list->action(move.gist).report
             ? list->action(move.gist).event
             : last;
}

}  // namespace

std::shared_ptr<const DecisionMark> last_decision(const lab::Timeline& timeline, bool sums_up_moves) {
  const std::uint64_t last = timeline.event_count();
  if (last == 0) return nullptr;
  if (const std::uint64_t gist = sums_up_moves && timeline.is_at_event() ? gist_of_move(timeline) : last;
      gist != last)
    return decision_of_event(timeline, gist);
  if (timeline.is_at_event()) return mark_step(timeline, timeline.last_step());
  const lab::Run start = timeline.run_at(last - std::min(last, kEventsLookedBack));
  const ChosenStep chosen =
      choose_step(start, timeline.journal(), last, [](const sim::World&) { return true; });
  const std::shared_ptr<DecisionMark> mark = mark_step(timeline, start, chosen.number);
  if (mark == nullptr) return nullptr;
  mark->is_stepped_to = false;
  // A stall is told between two steps, and is newer than the step before it.
  const lab::Records<lab::StoryLine> told = timeline.story(1);
  mark->is_routine = chosen.weight == 0 || (!told.empty() && told.back().topic == lab::Topic::Stall &&
                                            told.back().time_us > mark->time_us);
  mark->is_current = mark->event == last || mark->time_us == timeline.now_us();
  return mark;
}

std::shared_ptr<const DecisionMark> decision_of_event(const lab::Timeline& timeline, std::uint64_t event) {
  const lab::Run start = timeline.run_at(event - 1);
  const ChosenStep chosen =
      choose_step(start, timeline.journal(), event, [](const sim::World&) { return true; });
  const std::shared_ptr<DecisionMark> mark = mark_step(timeline, start, chosen.number);
  if (mark != nullptr) mark->is_stepped_to = false;
  return mark;
}

std::array<std::shared_ptr<const DecisionMark>, 2> differing_decisions(
    const lab::Timeline& a, const lab::Timeline& b, const lab::FirstDifference& difference) {
  if (const auto [of_a, of_b] = difference.actions; of_a != 0 || of_b != 0) {
    const auto mark_of = [](const lab::Timeline& run,
                            std::uint64_t event) -> std::shared_ptr<const DecisionMark> {
      if (event == 0) return nullptr;
      lab::Timeline cursor = run.cursor(run.branch());
      cursor.seek_event(event);
      return decision_of_event(cursor, event);
    };
    return {mark_of(a, of_a), mark_of(b, of_b)};
  }
  const auto last_mistake = [&](const lab::Timeline& run) {
    const auto found = std::find_if(run.marks().rbegin(), run.marks().rend(), [&](const lab::Mark& one) {
      return one.kind == lab::Mark::Kind::Mistake && one.time_us <= difference.time_us;
    });
    return found == run.marks().rend() ? std::pair(sim::TimeUs{-1}, raft::kNone)
                                       : std::pair(found->time_us, found->node);
  };
  // A mistake of only one run is the cause, even if it shows later.
  const auto [time_us, server] = last_mistake(a) == last_mistake(b)
                                     ? std::pair(difference.time_us, difference.node)
                                     : std::max(last_mistake(a), last_mistake(b));
  const auto in_a = decision_at(a, time_us, server);
  const auto in_b = decision_at(b, time_us, server);
  const auto words_of = [](const DecisionMark& mark) {
    return std::tie(mark.title, mark.fields, mark.gist.what, mark.gist.why, mark.mistake);
  };
  if (words_of(*in_a) == words_of(*in_b)) return {};
  return {in_a, in_b};
}

}  // namespace raftarium::viz
