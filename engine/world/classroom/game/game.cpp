#include "classroom/game/game.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/sort.h"
#include "base/text.h"

namespace raftarium::classroom {

namespace {

// Returns why the recording is not a game of this level, or an empty text.
std::string replay_game(const Exercise& level, const lab::Scenario& recording,
                        std::vector<PlayedPoint>& played) {
  if (recording.end_us() > level.scenario.duration_us) return "the recording is longer than its game";
  const lab::Journal journal = lab::journal_of(recording);
  lab::Run run(std::make_shared<const lab::Scenario>(recording));
  run.stop_telling();
  for (; run.has_due(recording.end_us(), journal); run.step(journal)) {
    const lab::JournalItem* item = run.due(journal);
    if (item == nullptr) continue;
    std::optional<DecisionPoint> point = decision_point_of(run.world(), level.player);
    const bool is_next =
        point && played.size() < level.decisions.size() && point->id == level.decisions[played.size()].id;
    if (!is_next || item->command != recorded(*point, item->command.choice))
      return "an action is not the next decision of this game: the file was edited";
    played.push_back({std::move(*point), item->command.choice});
  }
  run.advance_to(recording.end_us());
  if (run.world().digest() == recording.recording->digest) return {};
  return replay_differs(*recording.recording);
}

}  // namespace

std::vector<const MissedRule*> missed_rules(const std::vector<PlayedPoint>& decisions) {
  std::vector<const MissedRule*> missed;
  for (const PlayedPoint& played : decisions) {
    const Prompt* mistake = first_mistake(played.point, played.choice);
    if (mistake == nullptr) continue;
    const MissedRule* rule = &missed_in(played.choice == sim::Choice{} ? main_prompt(played.point).situation
                                                                       : mistake->situation);
    if (!std::ranges::contains(missed, rule)) missed.push_back(rule);
  }
  return missed;
}

Judgement judge_game(const Exercise& level, const lab::Scenario& recording) {
  Judgement judgement;
  std::vector<PlayedPoint> played;
  judgement.refused = replay_game(level, recording, played);
  if (!judgement.refused.empty()) return judgement;
  judgement.reached = static_cast<std::size_t>(std::ranges::count_if(
      played, [](const PlayedPoint& one) { return first_mistake(one.point, one.choice) == nullptr; }));
  judgement.solved = judgement.reached == level.decisions.size();
  judgement.says = base::text(judgement.reached, " of ", level.decisions.size(), " decisions were right.");
  if (played.size() < level.decisions.size()) judgement.says += " The game is not finished.";
  for (const MissedRule* rule : missed_rules(played))
    judgement.says += base::text(" Missed: ", rule->name, '.');
  return judgement;
}

std::optional<DecisionPoint> run_to_decision(lab::Timeline& timeline, raft::NodeId player,
                                             sim::TimeUs until_us, std::uint64_t most_steps,
                                             base::FunctionRef<bool(const DecisionPoint&)> is_asked) {
  for (; most_steps > 0; --most_steps) {
    const sim::TimeUs next_us = timeline.run().next_due_us(timeline.journal());
    if (next_us > until_us) {
      timeline.run_until(until_us);
      break;
    }
    if (timeline.run().due(timeline.journal()) == nullptr) {
      if (std::optional<DecisionPoint> point = decision_point_of(timeline.world(), player);
          point && is_asked(*point)) {
        if (next_us - 1 > timeline.now_us()) timeline.run_until(next_us - 1);
        return point;
      }
    }
    const std::uint64_t steps = timeline.world().steps();
    timeline.run_until(next_us, 1);
    // A recording holds back the events that are due at its very end.
    if (timeline.world().steps() == steps) timeline.run_until(next_us + 1, 1);
  }
  return std::nullopt;
}

lab::Scenario play_game(const Exercise& level, const std::vector<sim::Choice>& choices) {
  lab::Timeline timeline(level.scenario);
  for (std::size_t i = 0; i < std::min(choices.size(), level.decisions.size()); ++i) {
    const auto is_next = [&](const DecisionPoint& point) { return point.id == level.decisions[i].id; };
    const auto point =
        run_to_decision(timeline, level.player, level.scenario.duration_us, raft::kNoLimit, is_next);
    if (!point || !timeline.act(recorded(*point, choices[i]))) break;
  }
  return timeline.recording(false);
}

std::optional<lab::Scenario> with_choice_enforced(const lab::Timeline& timeline, const DecisionPoint& point,
                                                  const sim::Choice& choice) {
  lab::Scenario so_far{.name = "decision",
                       .title = "A decision",
                       .cluster = timeline.scenario().cluster,
                       .duration_us = point.arrives_us};
  const auto add = [&](const sim::Command& command, sim::TimeUs at_us) {
    if (at_us <= timeline.now_us() && command.judged == sim::Judged::No)
      so_far.actions.push_back({command, at_us});
  };
  // The journal's actions come last among the marks, which name their messages in another way.
  const lab::Journal& journal = timeline.journal();
  const lab::ActionMarks& marks = *timeline.action_marks();
  for (std::size_t i = 0; i + journal.size() < marks.size(); ++i) {
    const lab::ActionMark& mark = marks[i];
    const bool lacks_message =
        sim::is_about_message(mark.action.command.kind) && mark.action.command.message == 0;
    if (mark.state == lab::ActionMark::State::Done && mark.time_us && !lacks_message)
      add(mark.action.command, *mark.time_us);
  }
  for (const lab::JournalItem& item : journal) add(item.command, item.time_us);
  base::sort_stably(so_far.actions,
                    [](const lab::Action& a, const lab::Action& b) { return a.at_us < b.at_us; });
  lab::Timeline again(so_far);
  const auto same = run_to_decision(again, point.message.to, point.arrives_us, raft::kNoLimit,
                                    [&](const DecisionPoint& one) { return one.id == point.id; });
  if (!same || !repeats(*same, point)) return std::nullopt;
  add(enforced(point, choice), timeline.now_us());
  return so_far;
}

}  // namespace raftarium::classroom
