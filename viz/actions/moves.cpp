#include "viz/actions/moves.h"

#include <algorithm>
#include <cmath>

#include "lab/timeline/run.h"
#include "viz/frame/step_weight.h"

namespace raftarium::viz {
namespace {

// One stroke across the stage may cut many links.
bool is_of_one_link(const lab::JournalItem& item) {
  return item.command.kind == sim::Command::Kind::Cut || item.command.kind == sim::Command::Kind::Heal;
}

bool is_among_moves(const lab::Journal& journal, const lab::JournalItem& item) {
  if (sim::is_move(item.command)) return true;
  const auto [first, last] = std::ranges::equal_range(
      journal, item,
      [](const lab::JournalItem& a, const lab::JournalItem& b) { return a.time_us < b.time_us; });
  return last - first > 1 && !std::all_of(first, last, is_of_one_link);
}

bool has_moves(const lab::Scenario& scenario) {
  return std::ranges::any_of(scenario.actions, [](const lab::Action& action) {
    return !action.step && sim::is_move(action.command);
  });
}

}  // namespace

bool has_moves(const lab::Timeline& timeline, std::int64_t from_us, std::int64_t to_us) {
  const auto is_between = [&](const lab::JournalItem& item) {
    return item.time_us >= from_us && item.time_us <= to_us && is_among_moves(timeline.journal(), item);
  };
  return has_moves(timeline.scenario()) || std::ranges::any_of(timeline.journal(), is_between);
}

std::optional<ReplayedMove> next_replayed_move(const lab::Timeline& timeline, std::int64_t until_us) {
  constexpr int kMaxSteps = 20'000;
  const lab::Journal& journal = timeline.journal();
  const bool has_scripted_moves = has_moves(timeline.scenario());
  auto item = std::ranges::partition_point(
      journal, [&](const lab::JournalItem& one) { return one.step < timeline.world().steps(); });
  while (item != journal.end() && item->time_us <= until_us && !is_among_moves(journal, *item)) ++item;
  if (!has_scripted_moves && (item == journal.end() || item->time_us > until_us)) return std::nullopt;

  lab::Run run = timeline.run();
  run.stop_telling();
  const sim::World& world = run.world();
  for (int step = 0; step < kMaxSteps && run.has_due(until_us, journal); ++step) {
    const lab::JournalItem* due = run.due(journal);
    const int weight = weigh_next_step(run, journal);
    if (world.events().empty() || world.events().front().kind != sim::Event::Kind::Acted) continue;
    if (due != nullptr ? !is_among_moves(journal, *due)
                       : !has_scripted_moves || world.events().front().action == 0)
      continue;
    const auto message = std::ranges::find_if(world.events(), [](const sim::Event& event) {
      return event.kind == sim::Event::Kind::Delivered || event.kind == sim::Event::Kind::Lost;
    });
    return ReplayedMove{
        world.moments(), world.now_us(), weight,
        message != world.events().end() ? message->apparent_type() : raft::MessageType::MsgHup};
  }
  return std::nullopt;
}

bool is_at_move(const lab::Timeline& timeline) {
  return timeline.moves()->has_column_at(timeline.now_us());
}

void seek_start_of_replay(lab::Timeline& timeline, std::int64_t from_us, const lab::Position& end) {
  if (const std::optional<lab::NamedMoment>& start = timeline.scenario().start;
      start && start->at_us <= end.time_us) {
    timeline.seek_moment({0, start->at_us, 0, start->follows});
    if (timeline.event_count() <= end.event) return;
  }
  timeline.seek({from_us, from_us == 0 ? 0 : raft::kNoLimit});
}

double seconds_to_show(const ReplayedMove& move, const ReplayedMove& before) {
  const bool repeats = move.type != raft::MessageType::MsgHup && move.type == before.type &&
                       move.time_us == before.time_us && move.weight <= before.weight;
  if (repeats) return 0.5;
  return move.weight > kNotableStep ? 2.8 : move.weight == kNotableStep ? 2 : 1.2;
}

bool Deliveries::is_due(double real_s) {
  constexpr double kFirstS = 0.7;
  constexpr double kQuickestS = 0.04;
  if (!is_running_ || (wait_s_ -= real_s) > 0) return false;
  wait_s_ = std::max(kQuickestS, kFirstS * std::pow(0.86, made_++));
  return true;
}

}  // namespace raftarium::viz
