#include "viz/screen/side_by_side.h"

#include <algorithm>
#include <utility>

#include "lab/scenario/link.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/replay_settings.h"
#include "viz/actions/link_view.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

const lab::BranchView& current_of(const Frame& frame) {
  return *std::ranges::find(frame.branches, frame.branch, &lab::BranchView::id);
}

void update_side(const lab::Timeline& timeline, const Frame& frame, SideView& side) {
  side.frame = &frame;
  side.outcomes = lab::rows_of(lab::outcomes_of(timeline));
  side.leaders = timeline.leader_changes();
  side.end_us = std::max(frame.time_us, current_of(frame).end_us);
}

}  // namespace

std::vector<std::string> changes_between(const sim::WorldConfig& from, const sim::WorldConfig& to) {
  std::vector<std::string> changes;
  for (const lab::SettingDifference& one : lab::setting_differences(from, to)) {
    if (lab::is_replaced(*one.setting, to, one.server)) continue;
    changes.push_back((one.server == raft::kNone ? "" : sim::name(one.server) + '.') + one.setting->name +
                      '=' + lab::setting_value(to, one.setting->name, one.server));
  }
  if (from.base_dialect == to.base_dialect) return changes;
  // The new dialect resets these, even where both clusters agree.
  for (const lab::SettingInfo& info : lab::setting_infos()) {
    if (!lab::goes_with_dialect(info)) continue;
    const std::string value = lab::setting_value(to, info.name);
    if (value == lab::setting_value(from, info.name) &&
        value != lab::setting_value(lab::default_of_dialect(to), info.name))
      changes.insert(changes.begin(), info.name + '=' + value);
  }
  return changes;
}

std::string name_of_revision(const lab::Timeline& timeline, const lab::Scenario& revised) {
  const std::string name = lab::describe_differences(revised.cluster, timeline.scenario().cluster);
  return name.empty() ? "copy" : name;
}

SideBySide::SideBySide(const lab::Timeline& current, lab::BranchId other, bool other_is_a)
    : other_(current.cursor(other)), other_is_a_(other_is_a) {
  selection_.chosen = true;
}

SideBySide::SideBySide(const lab::Timeline& a, lab::Scenario b, const std::string& name)
    : SideBySide(a, a.branch()) {
  other_.revise(std::move(b), name);
}

base::Result<std::string> SideBySide::link_value(const lab::Timeline& current) const {
  std::string changes;
  for (const std::string& change :
       changes_between(a(current).scenario().cluster, b(current).scenario().cluster))
    changes += (changes.empty() ? "" : ";") + change;
  const auto replayed = lab::replay_with_link(a(current), changes);
  if (replayed && lab::has_same_script(*replayed, b(current).script())) return changes;
  lab::Scenario whole = b(current).recording(false);
  whole.moments.clear();
  const auto link = lab::to_link(whole);
  if (!link) return link.error();
  return std::string(lab::kWholeScenario) + *link;
}

lab::Timeline& SideBySide::change_other() {
  search_.reset();  // its cursor may be on a branch that is about to go
  is_behind_ = true;
  frame_ = Frame();
  focus_timer_ = {};
  return other_;
}

void SideBySide::swap_with(lab::Timeline& current) {
  keep_up(current);
  std::swap(current, change_other());
  other_is_a_ = !other_is_a_;
}

void SideBySide::update_titles(const lab::Timeline& current) {
  const std::array<const lab::Scenario*, 2> scenarios{&a(current).scenario(), &b(current).scenario()};
  const bool is_copy = lab::has_same_script(current.script(), other_.script());
  for (std::size_t which = 0; which < 2; ++which) {
    SideView& side = sides_.runs.at(which);
    const lab::Scenario& own = *scenarios.at(which);
    const lab::Scenario& other = *scenarios.at(1 - which);
    side.title = lab::describe_differences(own.cluster, other.cluster);
    if (own.cluster.version != other.cluster.version)
      side.title += (side.title.empty() ? "scenario version " : ", scenario version ") +
                    std::to_string(own.cluster.version);
    if (!side.title.empty() || is_copy) continue;
    side.title = own.title != other.title ? own.title : current_of(*side.frame).name;
  }
}

// The other run keeps to the place within the instant too, so that an action falls between the same events in both.
bool SideBySide::keep_up(const lab::Timeline& current, std::uint64_t most_steps) {
  other_.skip_towards(current.now_us());
  return other_.seek_place(current.now_us(), current.place(), most_steps);
}

void SideBySide::follow(const lab::Timeline& current, const Frame& frame, std::uint64_t most_steps) {
  const bool is_current =
      !is_behind_ && followed_version_ == frame.version && followed_entry_ == selection_.logs.from;
  if (is_current) return;
  followed_version_ = frame.version;
  followed_entry_ = selection_.logs.from;
  is_behind_ = !keep_up(current, most_steps);
  frame_ = build_frame(other_,
                       {raft::kNone,
                        selection_.logs.from,
                        false,
                        false,
                        false,
                        {},
                        frame.decision != nullptr,
                        {},
                        selection_.may_show_disks()},
                       std::move(frame_));
  std::optional<PlayClock> clock = frame.clock;
  if (clock) clock->waits = false;  // the speed follows the current run
  focus_timer_.direct(other_, clock, frame_);
  sides_.current = other_is_a_ ? 1 : 0;
  update_side(current, frame, sides_.runs.at(sides_.current));
  update_side(other_, frame_, sides_.runs.at(1 - sides_.current));
  if (!search_ || searched_ != current.branch()) {
    search_.emplace(a(current), b(current));
    searched_ = current.branch();
    update_titles(current);
    differing_.reset();
  }
  // Plays nothing at the end of either, because an action there must not start a new branch.
  const std::int64_t end_us = std::min(sides_.runs[0].end_us, sides_.runs[1].end_us);
  const auto has_played_end = [&](const lab::Timeline& run) {
    return run.now_us() >= end_us && run.world().next_due_us() > end_us;
  };
  const std::int64_t until_us = has_played_end(current) && has_played_end(other_) ? end_us : end_us - 1;
  if (!is_behind_ && !search_->found()) is_behind_ = !search_->advance(until_us, most_steps);
  std::optional<lab::FirstDifference> found = search_->found();
  if (auto move = lab::first_differing_move(a(current), b(current));
      move && move->time_us <= end_us && (!found || move->time_us <= found->time_us))
    found = std::move(move);
  if (!found || !sides_.difference || found->sentence != sides_.difference->sentence) differing_.reset();
  sides_.difference = std::move(found);
  if (sides_.difference && !differing_)
    differing_ = differing_decisions(a(current), b(current), *sides_.difference);
  for (std::size_t which = 0; which < 2; ++which) {
    const auto mark = differing_ ? differing_->at(which) : nullptr;
    const Frame& own = *sides_.runs.at(which).frame;
    sides_.runs.at(which).differing =
        mark && mark->time_us <= own.time_us && mark->event <= own.event ? mark : nullptr;
  }
}

base::Status follow_settings_link(const std::string& query, lab::Timeline& a,
                                  std::optional<SideBySide>& runs, const lab::BuiltInScenario& built_in) {
  const LinkParts parts{query, {}};
  if (parts.has("with")) {
    auto scenario = lab::replay_with_link(a, parts.value("with"));
    if (!scenario) return base::Error{"with: " + scenario.error().message};
    a.revise(std::move(*scenario), "A");
  }
  if (!parts.has("compare")) return {};
  auto scenario = lab::compared_in_link(a, parts.value("compare"), built_in);
  if (!scenario) return scenario.error();
  runs.emplace(a, std::move(*scenario), "B");
  return {};
}

}  // namespace raftarium::viz
